//! The Pod Security Standards, as far as the pods of databases meet them.

use serde_json::Value;

use super::lenient::{list, text};

/// Label of a namespace with the level below which its pods are refused.
pub(super) const ENFORCE: &str = "pod-security.kubernetes.io/enforce";

const BASELINE_CAPABILITIES: [&str; 13] = [
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];

const RESTRICTED_VOLUMES: [&str; 9] = [
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "image",
    "persistentVolumeClaim",
    "projected",
    "secret",
];

/// Returns the rest of a sentence that says what a pod template does against a level.
pub(super) fn violation(level: &str, template: &Value) -> Option<&'static str> {
    match level {
        "baseline" => of_baseline(template),
        "restricted" => of_baseline(template).or_else(|| of_restricted(template)),
        _ => None,
    }
}

fn containers(template: &Value) -> impl Iterator<Item = &Value> {
    list(template, "/spec/initContainers").iter().chain(list(template, "/spec/containers"))
}

fn added_capabilities(container: &Value) -> impl Iterator<Item = &str> {
    list(container, "/securityContext/capabilities/add").iter().filter_map(Value::as_str)
}

/// Returns a field of a container's security context, or else of its pod's.
fn inherited<'t>(template: &'t Value, container: &'t Value, field: &str) -> &'t Value {
    container["securityContext"].get(field).unwrap_or(&template["spec"]["securityContext"][field])
}

fn of_baseline(template: &Value) -> Option<&'static str> {
    if ["hostNetwork", "hostPID", "hostIPC"].iter().any(|field| template["spec"][field] == true) {
        return Some("shares a namespace of its node");
    }
    if list(template, "/spec/volumes").iter().any(|volume| volume["hostPath"].is_object()) {
        return Some("has a hostPath volume");
    }

    for container in containers(template) {
        if container["securityContext"]["privileged"] == true {
            return Some("has a privileged container");
        }
        if added_capabilities(container).any(|name| !BASELINE_CAPABILITIES.contains(&name)) {
            return Some("adds a capability that is not allowed");
        }
        if list(container, "/ports").iter().any(|port| port["hostPort"].as_u64() > Some(0)) {
            return Some("has a hostPort");
        }
        if inherited(template, container, "seccompProfile")["type"] == "Unconfined" {
            return Some("has an unconfined seccompProfile");
        }
    }
    None
}

fn of_restricted(template: &Value) -> Option<&'static str> {
    let is_allowed =
        |volume: &Value| RESTRICTED_VOLUMES.iter().any(|kind| volume[kind].is_object());
    if !list(template, "/spec/volumes").iter().all(is_allowed) {
        return Some("has a type of volume that is not allowed");
    }

    for container in containers(template) {
        if container["securityContext"]["allowPrivilegeEscalation"] != false {
            return Some("does not set allowPrivilegeEscalation to false");
        }
        if !list(container, "/securityContext/capabilities/drop").iter().any(|name| name == "ALL")
            || added_capabilities(container).any(|name| name != "NET_BIND_SERVICE")
        {
            return Some("does not drop all capabilities");
        }
        if inherited(template, container, "runAsNonRoot") != true
            || inherited(template, container, "runAsUser") == 0
        {
            return Some("may run as root");
        }
        if text(inherited(template, container, "seccompProfile"), "/type").is_empty() {
            return Some("has no seccompProfile");
        }
    }
    None
}
