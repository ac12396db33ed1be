//! Chaos tools whose kinds are recognized but whose specs are not read. Their objects count as able
//! to do anything.

use super::workload::experiment;
use super::{Fault, ReadResult, Tool};
use crate::base::object::{Object, ObjectRef};

pub(super) const DATADOG: &str = "chaos.datadoghq.com";
pub(super) const CHAOS_TOOLKIT: &str = "chaostoolkit.org";
pub(super) const CHAOSMETA: &str = "chaosmeta.io";
pub(super) const CHAOSMETA_LEGACY: &str = "inject.chaosmeta.io";
pub(super) const KHAOS: &str = "khaos.stackzoo.io";

/// A namespaced kind of a chaos tool that has no reader.
pub(crate) struct UnsupportedKind {
    /// Name of the tool.
    tool: &'static str,
    pub(crate) group: &'static str,
    /// Kind, or `*` for every kind of the group.
    pub(crate) kind: &'static str,
    /// Plural resource name, or `*`.
    pub(crate) plural: &'static str,
}

/// The kinds, as their CRDs define them.
pub(crate) const UNSUPPORTED_KINDS: &[UnsupportedKind] = &[
    row("Datadog", DATADOG, "Disruption", "disruptions"),
    row("Datadog", DATADOG, "DisruptionCron", "disruptioncrons"),
    row("Datadog", DATADOG, "DisruptionRollout", "disruptionrollouts"),
    row("Chaos Toolkit", CHAOS_TOOLKIT, "ChaosToolkitExperiment", "chaosexperiments"),
    row("ChaosMeta", CHAOSMETA, "Experiment", "experiments"),
    row("ChaosMeta", CHAOSMETA, "LoadTest", "loadtests"),
    row("ChaosMeta", CHAOSMETA_LEGACY, "Experiment", "experiments"),
    row("Khaos", KHAOS, "*", "*"),
];

const fn row(
    tool: &'static str,
    group: &'static str,
    kind: &'static str,
    plural: &'static str,
) -> UnsupportedKind {
    UnsupportedKind { tool, group, kind, plural }
}

fn find(object: &ObjectRef) -> Option<&'static UnsupportedKind> {
    let mut rows = UNSUPPORTED_KINDS.iter();
    rows.find(|it| it.group == object.group && ["*", &object.kind].contains(&it.kind))
}

/// Whether an object belongs to a chaos tool that has no reader.
pub(crate) fn is_unsupported(object: &ObjectRef) -> bool {
    find(object).is_some()
}

/// Reads an object as one fault with an unknown target.
#[expect(clippy::unnecessary_wraps, reason = "must match the signature of a reader")]
pub(super) fn read(object: &Object) -> ReadResult {
    let kind = &object.reference().kind;
    Ok(find(object.reference()).map(|UnsupportedKind { tool, .. }| {
        let cause =
            format!("{kind} is a chaos object of {tool}, which firebreak does not understand");
        let faults = vec![Fault::unresolved("spec", cause)];
        experiment(object, Tool::Kubernetes, faults)
    }))
}

/// Whether an update saves a status or changes finalizers. A controller that does so writes the
/// spec back in its own form, and no reader can confirm that both forms mean the same.
pub(crate) fn saves_state_of_unsupported(old: &Object, new: &Object) -> bool {
    let differs = |path: &[&str]| old.at(path) != new.at(path);
    let saves_status = new.at(&["status"]).is_some() && differs(&["status"]);
    is_unsupported(new.reference()) && (saves_status || differs(&["metadata", "finalizers"]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::TOOL_GROUPS;

    #[test]
    fn every_group_is_a_tool_group() {
        for row in UNSUPPORTED_KINDS {
            assert!(TOOL_GROUPS.contains(&row.group), "{}", row.group);
        }
    }
}
