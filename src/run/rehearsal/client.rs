//! The pod that writes to a twin as the application would: through its Service, with the application's login.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::base::object::Object;
use crate::operators::{DatabaseOperator, DefaultLogin};
use crate::recover::fields::{merged, pick};

/// The time between two writes, as in the script.
pub(crate) const PAUSE: Duration = Duration::from_millis(200);

pub(crate) const CREATE_TABLE: &str = "CREATE SCHEMA firebreak_rehearsal; \
    CREATE TABLE firebreak_rehearsal.writes (id bigint PRIMARY KEY); \
    GRANT USAGE ON SCHEMA firebreak_rehearsal TO PUBLIC; \
    GRANT INSERT ON firebreak_rehearsal.writes TO PUBLIC";
pub(crate) const SELECT_ROWS: &str = "SELECT id FROM firebreak_rehearsal.writes";

/// The application's login. The twin has the original's passwords, so the client's pod refers to the original's Secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Login {
    pub(crate) database: String,
    secret: String,
    user_key: &'static str,
    /// The name of the Service to the primary, with `{name}` for the database.
    service: &'static str,
}

impl Login {
    pub(crate) fn of(original: &Object) -> Option<Self> {
        let defaults = DatabaseOperator::of_resource(original)?.sql.as_ref()?;
        let DefaultLogin::Application(user_key) = defaults.login else { return None };

        let own = (defaults.own_names)(original.value());
        let by_default = |pattern: &str| pattern.replace("{name}", &original.reference().name);
        Some(Self {
            database: own.database.unwrap_or_else(|| by_default(defaults.database)),
            secret: own.secret.unwrap_or_else(|| by_default(defaults.secret)),
            user_key,
            service: defaults.service,
        })
    }
}

pub(crate) fn name_for(twin: &str) -> String {
    format!("{twin}-client")
}

pub(super) fn resources() -> Value {
    json!({"requests": {"cpu": "50m", "memory": "32Mi"}, "limits": {"cpu": "500m", "memory": "128Mi"}})
}

/// Returns the client's pod. It has the image and the security settings of a member, which the namespace admits, and it
/// ends by itself after `lifetime`.
pub(crate) fn pod(twin: &Object, member: &Object, login: &Login, lifetime: Duration) -> Value {
    let name = &twin.reference().name;
    let from_secret = |key| json!({"secretKeyRef": {"name": login.secret, "key": key}});
    let port = twin.value()["spec"]["port"].as_u64().unwrap_or(5432);
    let env = json!([
        {"name": "PGHOST", "value": login.service.replace("{name}", name)},
        {"name": "PGPORT", "value": port.to_string()},
        {"name": "PGDATABASE", "value": login.database},
        {"name": "PGUSER", "valueFrom": from_secret(login.user_key)},
        {"name": "PGPASSWORD", "valueFrom": from_secret("password")},
        {"name": "PGCONNECT_TIMEOUT", "value": "2"},
    ]);

    let of_member = &member.value()["spec"];
    let container = merged(
        pick(&of_member["containers"][0], &["image", "imagePullPolicy", "securityContext"]),
        &json!({"name": "client", "command": ["sh", "-c", include_str!("client.sh")], "env": env, "resources": resources()}),
    );
    let spec = merged(
        pick(of_member, &["imagePullSecrets", "nodeSelector", "securityContext", "tolerations"]),
        &json!({
            "activeDeadlineSeconds": lifetime.as_secs(),
            "automountServiceAccountToken": false,
            "containers": [container],
            "enableServiceLinks": false,
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 1,
        }),
    );

    let metadata = json!({"name": name_for(name), "namespace": twin.reference().namespace,
        "annotations": {"firebreak.dev/database": "none"}});
    json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
}

/// One write of the client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Attempt {
    pub(crate) row: u64,
    /// The time at which it ended, by the clock of the client's node.
    pub(crate) time: Timestamp,
    /// `None` if it was acknowledged.
    pub(crate) error: Option<String>,
}

impl Attempt {
    /// Reads a line of the client's log, which starts with the kubelet's timestamp.
    pub(crate) fn parse(line: &str) -> Option<Self> {
        let mut words = line.splitn(4, ' ');
        let (time, result, row) = (words.next()?, words.next()?, words.next()?);
        let error = match result {
            "ok" => None,
            "failed" => Some(words.next()?.to_owned()),
            _ => return None,
        };
        Some(Self { row: row.parse().ok()?, time: time.parse().ok()?, error })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_line_of_the_script_is_an_attempt() {
        let parts =
            ["2027-01-08T10:00:00.5Z", "ok", "failed", "12", "FATAL: no entry", "", "é", "-1"];
        let mut attempts = 0;

        // Each number stands for four parts.
        for number in 0..parts.len().pow(4) {
            let words =
                [0, 1, 2, 3].map(|place| parts[number / parts.len().pow(place) % parts.len()]);
            let Some(attempt) = Attempt::parse(&words.join(" ")) else { continue };

            assert_eq!((words[0], attempt.row), (parts[0], 12), "{words:?}");
            assert_eq!(attempt.error.as_deref(), (words[1] == "failed").then_some(words[3]));
            attempts += 1;
        }
        assert_eq!(attempts, 2 * parts.len());
    }
}
