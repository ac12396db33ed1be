//! The changes of a fix as kubectl commands and as JSON, which is a stable API.

use serde_json::{Value, json};

use crate::base::advice::{Destination, command};
use crate::cli::report::ReportedObject;
use crate::risk::{Action, Change};

pub(super) fn command(change: &Change, destination: &Destination) -> String {
    let kubectl = |verb: &str| command!("kubectl {}", verb).object(&change.object);
    let command = match &change.action {
        Action::MergePatch(patch) => kubectl("patch").append(command!("--type merge -p {}", patch)),
        Action::JsonPatch(patch) => kubectl("patch").append(command!("--type json -p {}", patch)),
        Action::Create(manifest) => command!("echo {} | kubectl create -f -", manifest),
        Action::Delete => kubectl("delete"),
    };
    command.line(destination)
}

pub(super) fn to_json(change: &Change, destination: &Destination) -> Value {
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
    record["command"] = json!(command(change, destination));
    record
}
