//! The changes of a fix as kubectl commands and as JSON, which is a stable API.

use serde_json::{Value, json};

use crate::base::shell::shell_quote;
use crate::cli::inputs::kubectl::ClusterFlags;
use crate::cli::report::ReportedObject;
use crate::risk::{Action, Change};
use crate::run::supervise::stop::kubectl_name;

pub(super) fn command(change: &Change, flags: &ClusterFlags) -> String {
    let object = kubectl_name(&change.object);
    let quoted = |value: &Value| shell_quote(&value.to_string());
    match &change.action {
        Action::MergePatch(patch) => {
            format!("kubectl{flags} patch {object} --type merge -p {}", quoted(patch))
        }
        Action::JsonPatch(patch) => {
            format!("kubectl{flags} patch {object} --type json -p {}", quoted(patch))
        }
        Action::Create(manifest) => {
            format!("echo {} | kubectl{flags} create -f -", quoted(manifest))
        }
        Action::Delete => format!("kubectl{flags} delete {object}"),
    }
}

pub(super) fn to_json(change: &Change, flags: &ClusterFlags) -> Value {
    let mut record = match &change.action {
        Action::MergePatch(patch) => {
            json!({"operation": "Patch", "patchType": "merge", "patch": patch})
        }
        Action::JsonPatch(patch) => {
            json!({"operation": "Patch", "patchType": "json", "patch": patch})
        }
        Action::Create(manifest) => json!({"operation": "Create", "manifest": manifest}),
        Action::Delete => json!({"operation": "Delete"}),
    };
    record["object"] = json!(ReportedObject::from(&change.object));
    record["command"] = json!(command(change, flags));
    record
}
