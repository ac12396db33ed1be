//! Chaos Mesh kinds whose targets are not pods in this cluster: cloud instances, machines with an
//! agent, and remote clusters.

use super::kinds::action;
use super::lint::lacks;
use super::site::{Found, Harm, Site};
use crate::fault::{
    Action, Aim, Effect, Fault, Intensity, Mode, NodeQuery, NodeTarget, Reading, Unreadable,
};
use crate::object::{Field, Object};

/// Suffix of a Node's `spec.providerID` for each cloud kind. Names in braces are fields of the
/// chaos object.
const MACHINES: &[(&str, &str)] = &[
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
pub(super) fn read_cloud(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let row = action(site)?;
    let harm = Harm {
        action: row.action,
        effect: row.effect,
        intensity: Intensity::default(),
        one_shot: row.one_shot,
    };
    let nodes = NodeQuery {
        machines: vec![machine(site)?],
        ..NodeQuery::default()
    };
    let target = NodeTarget {
        nodes: Some(nodes),
        hosting: None,
        mode: Mode::All,
        field: site.spec.path().to_owned(),
    };
    found.hit(site, harm, Aim::Nodes(target));
    Ok(())
}

/// Returns the provider ID suffix of the instance that `chaos` targets.
fn machine(site: &Site<'_>) -> Result<String, Unreadable> {
    let rows = MACHINES.iter().filter(|(kind, _)| *kind == site.kind.name);
    let pattern = rows.map(|(_, pattern)| *pattern).collect::<String>();
    let mut name = String::new();
    for (index, part) in pattern.split(['{', '}']).enumerate() {
        // Odd parts are field names.
        name += if index % 2 == 0 {
            part
        } else {
            let field = site.spec.get(part);
            let written = field.required_text()?;
            if written.is_empty() {
                return Err(field.unreadable("the cloud provider's identifier of the instance"));
            }
            written
        };
    }
    Ok(name.to_lowercase())
}

/// Reads a PhysicalMachineChaos. No Kubernetes object describes its machines any further.
pub(super) fn read_machine(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let action = site.spec.get("action").required_text()?;
    let selector = site.spec.get("selector");
    let what = match (shown(&site.spec.get("address")), selector.is_set()) {
        (Some(address), _) => format!("{action} targets the machines at {address}"),
        (None, true) => format!("{action} targets machines by selector"),
        (None, false) => return Err(selector.unreadable("a selector or addresses")),
    };
    let everywhere = ["namespaces", "physicalMachines"];
    if selector.is_set() && everywhere.iter().all(|key| lacks(&selector.get(key))) {
        found.note(
            selector.get("namespaces").path(),
            "without namespaces, machines in all namespaces are selected",
        );
    }
    let harm = Harm::new(Action::MachineFault, Effect::Down, Intensity::default());
    found.hit(site, harm, Aim::Unknown(what));
    Ok(())
}

/// Returns an unknown target if `spec` sets `remoteCluster`.
pub(super) fn remote_cluster(spec: &Field<'_>) -> Result<Option<Aim>, Unreadable> {
    let field = spec.get("remoteCluster");
    let name = field.text()?.filter(|name| !name.is_empty());
    Ok(name.map(|name| {
        Aim::Unknown(format!(
            "the experiment runs in the remote cluster \"{name}\""
        ))
    }))
}

fn shown(field: &Field<'_>) -> Option<String> {
    if let Ok(Some(text)) = field.text() {
        return (!text.is_empty()).then(|| text.to_owned());
    }
    let texts = field.texts().ok()??;
    (!texts.is_empty()).then(|| texts.join(" "))
}

/// Reads a RemoteCluster, which lets other objects inject faults into a cluster that firebreak
/// cannot observe.
pub(in crate::fault) fn read_cluster(object: &Object) -> Reading {
    let spec = object.spec();
    let place = spec.get("namespace").text()?.unwrap_or_default();
    let what = format!(
        "the RemoteCluster lets experiments run in another cluster, from its namespace \"{place}\""
    );
    let mut found = Found::default();
    found.faults.push(Fault::untold(spec.path(), what));
    Ok(Some(found.experiment(object)))
}

/// Reads a kind that injects no fault by itself.
pub(in crate::fault) fn read_harmless(object: &Object) -> Reading {
    let mut found = Found::default();
    let address = object.spec().get("address");
    if address.text()?.is_some() {
        found.note(
            address.path(),
            "experiments that are already running will be recovered at this address",
        );
    }
    Ok(Some(found.experiment(object)))
}

/// Reads a StatusCheck, whose HTTP request may have side effects.
pub(in crate::fault) fn read_check(object: &Object) -> Reading {
    let mut found = Found::default();
    found.faults.extend(request(&object.spec())?);
    Ok(Some(found.experiment(object)))
}

/// Returns a fault if a status check uses a method other than GET. For example, a POST makes
/// Patroni and similar tools change the primary.
pub(super) fn request(check: &Field<'_>) -> Result<Option<Fault>, Unreadable> {
    let http = check.get("http");
    let method = http.get("method").text()?.unwrap_or_default();
    if ["", "GET"].contains(&method) {
        return Ok(None);
    }
    let url = http.get("url").text()?.unwrap_or_default();
    let what = format!("the effect of {method} {url} is unknown (only GET is read-only)");
    Ok(Some(Fault::untold(http.path(), what)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn addresses_are_one_text_or_several() {
        for (written, expected) in [
            (json!("10.0.0.1:31767"), Some("10.0.0.1:31767")),
            (json!(["10.0.0.1", "10.0.0.2"]), Some("10.0.0.1 10.0.0.2")),
            (json!(""), None),
            (json!([]), None),
        ] {
            let found = shown(&Field::at("spec.address", &written));
            assert_eq!(found.as_deref(), expected, "{written}");
        }
    }
}
