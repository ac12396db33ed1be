//! The liveness probes that reach their container over the network, and so fail under a network fault.

use std::time::Duration;

use serde_json::{Value, json};

use super::lenient::count;

const DEFAULT_PERIOD: u32 = 10;
const DEFAULT_THRESHOLD: u32 = 3;
const DEFAULT_TIMEOUT: u32 = 1;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct LivenessProbe {
    protocol: Protocol,
    timeout_seconds: u32,
    /// The time for which it fails before the kubelet restarts the container.
    patience_seconds: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Protocol {
    Tcp,
    Http,
    Https,
}

impl LivenessProbe {
    /// Returns `None` if the container has no such probe, or one that runs a command.
    pub(in crate::model::inventory) fn of(container: &Value) -> Option<Self> {
        let probe = container.get("livenessProbe")?;
        let protocol = if probe["httpGet"]["scheme"] == "HTTPS" {
            Protocol::Https
        } else if probe["httpGet"].is_object() || probe["grpc"].is_object() {
            Protocol::Http
        } else if probe["tcpSocket"].is_object() {
            Protocol::Tcp
        } else {
            return None;
        };

        let period = count(probe, "/periodSeconds").unwrap_or(DEFAULT_PERIOD);
        let threshold = count(probe, "/failureThreshold").unwrap_or(DEFAULT_THRESHOLD);
        Some(Self {
            protocol,
            timeout_seconds: count(probe, "/timeoutSeconds").unwrap_or(DEFAULT_TIMEOUT),
            patience_seconds: period.saturating_mul(threshold),
        })
    }

    /// Returns a probe that reads the same. It has no address, because that may hold credentials.
    pub(in crate::model::inventory) fn trimmed(self) -> Value {
        let mut probe = match self.protocol {
            Protocol::Tcp => json!({"tcpSocket": {}}),
            Protocol::Http => json!({"httpGet": {}}),
            Protocol::Https => json!({"httpGet": {"scheme": "HTTPS"}}),
        };
        probe["timeoutSeconds"] = json!(self.timeout_seconds);
        probe["periodSeconds"] = json!(self.patience_seconds);
        probe["failureThreshold"] = json!(1);
        probe
    }

    pub(crate) fn patience(self) -> Duration {
        Duration::from_secs(self.patience_seconds.into())
    }

    pub(crate) fn timeout(self) -> Duration {
        Duration::from_secs(self.timeout_seconds.into())
    }

    /// Whether it times out if each packet of the pod is this late. The kubelet opens a new connection for each
    /// attempt, so it waits for the handshakes too.
    pub(crate) fn times_out_under(self, delay: Duration) -> bool {
        let round_trips = match self.protocol {
            Protocol::Tcp => 1,
            Protocol::Http => 2,
            Protocol::Https => 3,
        };
        delay.saturating_mul(round_trips) >= self.timeout()
    }
}
