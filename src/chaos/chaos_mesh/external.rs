//! Chaos Mesh kinds whose targets are not pods in this cluster: cloud instances, machines with an
//! agent, and remote clusters.

use super::chaos_spec::{ChaosSpec, Impact, SpecFindings};
use super::kinds::lookup_action;
use super::lint::is_empty;
use crate::base::address::without_credentials;
use crate::base::object::{Field, Object};
use crate::chaos::{
    Action, Effect, Fault, FaultTarget, Intensity, Mode, NodeQuery, NodeTarget, ReadResult,
    Unreadable,
};

/// Suffix of a Node's `spec.providerID` for each cloud kind. Names in braces are fields of the
/// chaos object.
const PROVIDER_ID_PATTERNS: &[(&str, &str)] = &[
    ("AWSChaos", "/{ec2Instance}"),
    (
        "AzureChaos",
        "/subscriptions/{subscriptionID}/resourceGroups/{resourceGroupName}\
         /providers/Microsoft.Compute/virtualMachines/{vmName}",
    ),
    ("GCPChaos", "//{project}/{zone}/{instance}"),
];

/// Reads AWSChaos, AzureChaos and GCPChaos. Each names an instance (for disk actions, the one the
/// disk is attached to), and every pod on that instance is a candidate.
pub(super) fn read_cloud(
    chaos: &ChaosSpec<'_>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let row = lookup_action(chaos)?;
    let impact = Impact {
        action: row.action,
        effect: row.effect,
        intensity: Intensity::default(),
        one_shot: row.one_shot,
    };
    let nodes = NodeQuery { machines: vec![provider_id_suffix(chaos)?], ..NodeQuery::default() };
    let target = NodeTarget {
        nodes: Some(nodes),
        hosting: None,
        mode: Mode::All,
        field: chaos.spec.path().to_owned(),
    };
    findings.add_fault(chaos, impact, FaultTarget::Nodes(target));
    Ok(())
}

/// Returns the provider ID suffix of the instance that `chaos` targets.
fn provider_id_suffix(chaos: &ChaosSpec<'_>) -> Result<String, Unreadable> {
    let rows = PROVIDER_ID_PATTERNS.iter().filter(|(kind, _)| *kind == chaos.kind.name);
    let pattern = rows.map(|(_, pattern)| *pattern).collect::<String>();
    let mut name = String::new();
    for (index, part) in pattern.split(['{', '}']).enumerate() {
        // Odd parts are field names.
        name += if index % 2 == 0 {
            part
        } else {
            let field = chaos.spec.get(part);
            let value = field.required_string()?;
            if value.is_empty() {
                return Err(field.unreadable("the cloud provider's identifier of the instance"));
            }
            value
        };
    }
    Ok(name.to_lowercase())
}

/// Reads a PhysicalMachineChaos. No Kubernetes object describes its machines any further.
pub(super) fn read_machine(
    chaos: &ChaosSpec<'_>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let action = chaos.spec.get("action").required_string()?;
    let selector = chaos.spec.get("selector");
    let description = match (format_addresses(&chaos.spec.get("address")), selector.is_set()) {
        (Some(address), _) => format!("{action} targets the machines at {address}"),
        (None, true) => format!("{action} targets machines by selector"),
        (None, false) => return Err(selector.unreadable("a selector or addresses")),
    };
    let everywhere = ["namespaces", "physicalMachines"];
    if selector.is_set() && everywhere.iter().all(|key| is_empty(&selector.get(key))) {
        findings.note(
            selector.get("namespaces").path(),
            "without namespaces, machines in all namespaces are selected",
        );
    }
    let impact = Impact::new(Action::MachineFault, Effect::Down, Intensity::default());
    findings.add_fault(chaos, impact, FaultTarget::Unknown(description));
    Ok(())
}

/// Returns an unknown target if `spec` sets `remoteCluster`.
pub(super) fn remote_cluster(spec: &Field<'_>) -> Result<Option<FaultTarget>, Unreadable> {
    let field = spec.get("remoteCluster");
    let name = field.string()?.filter(|name| !name.is_empty());
    Ok(name.map(|name| {
        FaultTarget::Unknown(format!("the experiment runs in the remote cluster \"{name}\""))
    }))
}

fn format_addresses(field: &Field<'_>) -> Option<String> {
    if let Ok(Some(text)) = field.string() {
        return (!text.is_empty()).then(|| without_credentials(text));
    }
    let texts = field.strings().ok()??;
    let addresses: Vec<String> = texts.iter().map(|text| without_credentials(text)).collect();
    (!addresses.is_empty()).then(|| addresses.join(" "))
}

/// Reads a RemoteCluster, which lets other objects inject faults into a cluster that firebreak
/// cannot observe.
pub(in crate::chaos) fn read_cluster(object: &Object) -> ReadResult {
    let spec = object.spec();
    let namespace = spec.get("namespace").string()?.unwrap_or_default();
    let description = format!(
        "the RemoteCluster lets experiments run in another cluster, from its namespace \"{namespace}\""
    );
    let mut findings = SpecFindings::default();
    findings.faults.push(Fault::unresolved(spec.path(), description));
    Ok(Some(findings.into_experiment(object)))
}

/// Reads a kind that injects no fault by itself.
pub(in crate::chaos) fn read_harmless(object: &Object) -> ReadResult {
    let mut findings = SpecFindings::default();
    let address = object.spec().get("address");
    if address.string()?.is_some() {
        findings.note(
            address.path(),
            "experiments that are already running will be recovered at this address",
        );
    }
    Ok(Some(findings.into_experiment(object)))
}

/// Reads a StatusCheck, whose HTTP request may have side effects.
pub(in crate::chaos) fn read_check(object: &Object) -> ReadResult {
    let mut findings = SpecFindings::default();
    findings.faults.extend(status_check_fault(&object.spec())?);
    Ok(Some(findings.into_experiment(object)))
}

/// Returns a fault if a status check uses a method other than GET. For example, a POST makes
/// Patroni and similar tools change the primary.
pub(super) fn status_check_fault(check: &Field<'_>) -> Result<Option<Fault>, Unreadable> {
    let http = check.get("http");
    let method = http.get("method").string()?.unwrap_or_default();
    if ["", "GET"].contains(&method) {
        return Ok(None);
    }

    // The URL of a webhook is a credential, so it is not quoted.
    let description =
        format!("the effect of a {method} request is unknown (only GET is read-only)");
    Ok(Some(Fault::unresolved(http.path(), description)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn address_is_a_string_or_a_list() {
        for (value, expected) in [
            (json!("10.0.0.1:31767"), Some("10.0.0.1:31767")),
            (json!(["10.0.0.1", "10.0.0.2"]), Some("10.0.0.1 10.0.0.2")),
            (json!(""), None),
            (json!([]), None),
        ] {
            let formatted = format_addresses(&Field::at("spec.address", &value));
            assert_eq!(formatted.as_deref(), expected, "{value}");
        }
    }
}
