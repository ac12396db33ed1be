//! What a run can hit besides its target, for the rules about teams.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::access::remote_namespaces;
use super::view::View;
use super::{Context, admit};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::guard::policy::{self, PolicySet};
use crate::model::inventory::{GroupId, Inventory};
use crate::run::target;

/// Returns the databases and workloads that a run of an experiment can hit. A fault on a node may land
/// on that of any member.
pub(crate) fn groups(experiment: &Object, view: &View, now: Timestamp) -> BTreeSet<GroupId> {
    let inventory = &*view.inventory;
    let request = Request::create(experiment.clone(), User::default());
    let verdict = admit(Context::preview(inventory, &view.policies), &request, now);
    let impacts = verdict.assessment.iter().flat_map(|assessment| &assessment.blast.impacts);
    let mut groups: BTreeSet<GroupId> = impacts.map(|impact| impact.group).collect();
    let Ok(spec) = policy::read::<SanctionedExperimentSpec>(experiment) else {
        return groups;
    };
    let target = target::find(&spec, &experiment.reference().namespace, inventory).ok();
    groups.extend(target);
    if spec.native.iter().any(|native| native.drain.is_some() || native.stress.is_some()) {
        let members = target.into_iter().flat_map(|id| &inventory.group(id).members);
        let nodes = members.filter_map(|member| inventory.pod(*member).node);
        let neighbours = nodes.flat_map(|node| &inventory.node(node).pods);
        groups.extend(neighbours.map(|pod| inventory.pod(*pod).group));
    }
    groups
}

/// Returns a namespace that a run of an experiment can hit, and that is isolated from the experiment's own.
pub(crate) fn foreign_namespace(
    experiment: &Object,
    view: &View,
    now: Timestamp,
) -> Option<String> {
    let inventory = &*view.inventory;
    let own = &experiment.reference().namespace;
    let hit =
        groups(experiment, view, now).into_iter().map(|id| inventory.group(id).namespace.as_str());
    let mut all = named_namespaces(experiment).chain(hit);
    all.find(|namespace| view.policies.excludes(namespace, own, inventory)).map(str::to_owned)
}

/// Returns a namespace that an experiment names, and that has not consented to it.
pub(crate) fn unwilling_namespace<'e>(
    experiment: &'e Object,
    policies: &PolicySet,
    inventory: &Inventory,
) -> Option<&'e str> {
    let own = &experiment.reference().namespace;
    named_namespaces(experiment).find(|target| policies.lacks_consent(target, own, inventory))
}

/// Returns a namespace that an experiment names, and that has not consented to it, whether or not a policy asks for that.
pub(crate) fn namespace_without_consent<'e>(
    experiment: &'e Object,
    view: &View,
) -> Option<&'e str> {
    let own = &experiment.reference().namespace;
    named_namespaces(experiment)
        .find(|target| !view.policies.has_consent(target, own, &view.inventory))
}

fn named_namespaces(experiment: &Object) -> impl Iterator<Item = &str> {
    let spec = &experiment.value()["spec"];
    let subjects = ["database", "workload"].into_iter();
    let named = subjects.filter_map(|key| spec[key]["namespace"].as_str());
    named.chain(remote_namespaces(&spec["template"]))
}
