//! Reads the network policies around a scratch instance, and tests whether its own are enforced.

use std::io::ErrorKind;
use std::net::IpAddr;

use futures::future::join;
use serde_json::Value;
use tokio::net::TcpStream;
use tokio::time::timeout;

use super::evidence::CONNECT_TIMEOUT;
use crate::base::object::Object;
use crate::recover::Scratch;
use crate::recover::network::{
    BLOCKED_PORT, CONTROL_PORT, Direction, Isolation, NamespacePolicies,
};

/// Returns those of an instance's policies that widen another for one of its pods, and any news
/// about its isolation. `is_verified` is whether an earlier call has returned `Enforced`.
pub(super) async fn review_isolation(
    scratch: Scratch<'_>,
    all: &[Object],
    pods: &[Object],
    is_verified: bool,
) -> (Vec<Object>, Option<Isolation>) {
    let policies = NamespacePolicies { scratch, all };
    let labels: Vec<&Value> = pods.iter().map(|pod| &pod.value()["metadata"]["labels"]).collect();
    let [egress, ingress] = Direction::BOTH.map(|direction| {
        let own = policies.own(direction)?;
        Some((own, policies.widened(direction, &labels)))
    });
    let isolation = match (egress, ingress) {
        (Some((_, Some(widened))), _) => Some(Isolation::widening(widened)),
        (Some(_), Some((_, None))) if !is_verified => test_enforcement(pods).await,
        (None, _) if is_verified => {
            Some(Isolation::NotInForce("the run's NetworkPolicy was deleted".to_owned()))
        }
        _ => None,
    };
    let widening = egress.into_iter().chain(ingress);
    let widening = widening.filter_map(|(own, widened)| widened.and(Some(own.clone())));
    (widening.collect(), isolation)
}

/// Connects to two closed ports of a running scratch pod, of which its policy blocks one.
async fn test_enforcement(pods: &[Object]) -> Option<Isolation> {
    let mut statuses = pods.iter().map(|pod| &pod.value()["status"]);
    let running = statuses.find(|status| status["phase"] == "Running")?;
    let ip: IpAddr = running["podIP"].as_str()?.parse().ok()?;
    let connect = |port| async move {
        let connected = timeout(CONNECT_TIMEOUT, TcpStream::connect((ip, port))).await;
        connected.map_or(Some(ErrorKind::TimedOut), |result| result.err().map(|error| error.kind()))
    };
    match join(connect(CONTROL_PORT), connect(BLOCKED_PORT)).await {
        (Some(ErrorKind::ConnectionRefused), Some(ErrorKind::TimedOut)) => {
            Some(Isolation::Enforced)
        }
        // Some plugins reject what others drop.
        (Some(ErrorKind::ConnectionRefused), Some(ErrorKind::ConnectionRefused)) => {
            Some(Isolation::NotInForce(
                "a port that the run's NetworkPolicy blocks still answered, so the network plugin seems to ignore NetworkPolicies".to_owned(),
            ))
        }
        _ => None,
    }
}
