//! Reads the API server's audit log.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Seek as _, SeekFrom};
use std::path::Path;

use serde_json::Value;

use super::TestCluster;
use super::control_plane::lock;

/// Username of the guard's ServiceAccount.
pub(crate) const ACCOUNT: &str = "system:serviceaccount:firebreak:firebreak";

/// Username of a read-only ServiceAccount.
pub(crate) const VIEWER: &str = "system:serviceaccount:firebreak:viewer";

/// One request in the audit log.
#[derive(Clone)]
pub(crate) struct AuditEvent {
    pub(crate) user: String,
    pub(crate) verb: String,
    pub(crate) group: String,
    /// Resource including its subresource, such as `pods/eviction`.
    pub(crate) resource: String,
    pub(crate) name: String,
    pub(crate) code: u64,
    /// Whether authorization denied the request.
    pub(crate) forbidden: bool,
    /// Whether the request was a dry run.
    pub(crate) dry_run: bool,
    /// UID precondition of the request, if the guard deleted a pod.
    pub(crate) uid: String,
    /// Audit annotations added by the guard.
    pub(crate) annotations: BTreeMap<String, String>,
}

impl AuditEvent {
    pub(crate) fn is_write(&self) -> bool {
        !["get", "list", "watch"].contains(&self.verb.as_str())
    }
}

/// The events read so far. The log is read incrementally, because it grows large and tests poll it.
#[derive(Default)]
pub(super) struct AuditLog {
    offset: u64,
    events: Vec<AuditEvent>,
}

impl AuditLog {
    fn read_new_events(&mut self, log: &Path) -> std::io::Result<()> {
        let mut log = File::open(log)?;
        log.seek(SeekFrom::Start(self.offset))?;
        let mut log = BufReader::new(log);
        let mut line = Vec::new();
        while log.read_until(b'\n', &mut line)? > 0 {
            // The last line may be only partly written.
            if !line.ends_with(b"\n") {
                break;
            }
            self.offset += u64::try_from(line.len()).expect("the line length should fit in u64");
            let event = serde_json::from_slice(&line).ok();
            self.events.extend(event.map(|it| parse_event(&it)));
            line.clear();
        }
        Ok(())
    }
}

impl TestCluster {
    /// Returns every write, and every request of [`ACCOUNT`] and [`VIEWER`], in order.
    pub(crate) fn audit_events(&self) -> Vec<AuditEvent> {
        let mut audit_log = lock(&self.audit_log);
        let log = self.dir().join("audit.log");
        audit_log.read_new_events(&log).expect("the audit log should be readable");
        audit_log.events.clone()
    }
}

fn parse_event(event: &Value) -> AuditEvent {
    let text = |pointer: &str| {
        let text = event.pointer(pointer).and_then(Value::as_str);
        text.unwrap_or_default().to_owned()
    };
    let mut resource = text("/objectRef/resource");
    let subresource = text("/objectRef/subresource");
    if !subresource.is_empty() {
        resource = format!("{resource}/{subresource}");
    }
    AuditEvent {
        user: text("/user/username"),
        verb: text("/verb"),
        group: text("/objectRef/apiGroup"),
        resource,
        name: text("/objectRef/name"),
        code: event["responseStatus"]["code"].as_u64().unwrap_or_default(),
        forbidden: event["annotations"]["authorization.k8s.io/decision"] == "forbid",
        dry_run: text("/requestURI").contains("dryRun=")
            || event["requestObject"]["dryRun"].is_array(),
        uid: text("/requestObject/preconditions/uid"),
        annotations: webhook_annotations(&event["annotations"]),
    }
}

/// Returns the audit annotations of firebreak's webhooks, without the webhook name prefix.
fn webhook_annotations(annotations: &Value) -> BTreeMap<String, String> {
    let all = annotations.as_object().into_iter().flatten();
    let selected = all.filter_map(|(key, text)| {
        let (webhook, key) = key.split_once('/')?;
        let is_firebreak = webhook.ends_with(".firebreak.dev");
        is_firebreak.then(|| (key.to_owned(), text.as_str().unwrap_or_default().to_owned()))
    });
    selected.collect()
}
