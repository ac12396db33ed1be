//! The mutating webhook that keeps a GitOps sync from starting stopped chaos. It fails open, and
//! leaves the request to the validating webhook and the ValidatingAdmissionPolicy for stops.

use serde_json::{Value, json};

use super::webhooks::{base_webhook, rule};
use crate::base::gitops::{ACCOUNTS, MANAGERS};
use crate::cluster::k8s::resources::{ANY, Scope};
use crate::run::supervise::stop::STOPPED_BY;

const TIMEOUT_SECONDS: u32 = 2;

pub(super) fn webhook() -> Value {
    let writes = ["CREATE", "UPDATE"];
    let rules = json!([
        rule("argoproj.io", ANY, &["UPDATE"], &["cronworkflows", "workflows"], Scope::Namespaced),
        rule("batch", "v1", &["UPDATE"], &["cronjobs", "jobs"], Scope::Namespaced),
        rule("chaos-mesh.org", ANY, &writes, &[ANY], Scope::Namespaced),
        rule(
            "litmuschaos.io",
            ANY,
            &writes,
            &["chaosengines", "chaosschedules"],
            Scope::Namespaced
        ),
    ]);
    let is_sync = format!(
        "request.userInfo.username.matches('^system:serviceaccount:.*({})$') || request.?options.?fieldManager.orValue('') in {}",
        ACCOUNTS.join("|"),
        json!(MANAGERS)
    );
    let may_be_stopped = format!(
        "oldObject == null || request.kind.kind == 'ChaosEngine' || has(oldObject.metadata.annotations) && '{STOPPED_BY}' in oldObject.metadata.annotations"
    );
    let mut webhook = base_webhook("hold.chaos", "/mutate", &rules, false, TIMEOUT_SECONDS);
    webhook["sideEffects"] = json!("None");
    webhook["reinvocationPolicy"] = json!("IfNeeded");
    webhook["matchConditions"] = json!([
        {"name": "is-a-sync", "expression": is_sync},
        {"name": "may-be-stopped", "expression": may_be_stopped},
    ]);
    webhook
}
