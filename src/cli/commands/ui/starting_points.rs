//! Writes the chaos objects with which What if starts for a database.

use serde::Serialize;

use super::databases::leaders;
use crate::cli::terminal::yaml_text::{list, scalar};
use crate::model::inventory::{Group, Inventory, PodId};
use crate::operators::DatabaseOperator;

#[derive(Clone, Copy)]
enum Targets {
    All,
    Primary,
    /// One member that is not known to be the primary.
    Replica,
    /// The members in the zone that has the most. Of several, that is the zone of the primary.
    Zone,
}

#[derive(Serialize)]
pub(super) struct StartingPoint {
    /// Name of the chaos object, and value of the parameter `start`.
    pub(super) name: &'static str,
    label: &'static str,
    #[serde(skip)]
    targets: Targets,
    #[serde(skip)]
    kind: &'static str,
    /// The fields before the selector.
    #[serde(skip)]
    spec: &'static str,
}

const KILL: &str = "action: pod-kill\n  mode: one";

pub(super) const KILL_ANY: StartingPoint =
    point("kill-one", "Kill any member", Targets::All, "PodChaos", KILL);

pub(super) const ALL: [StartingPoint; 7] = [
    KILL_ANY,
    point("kill-replica", "Kill a replica", Targets::Replica, "PodChaos", KILL),
    point("kill-primary", "Kill the primary", Targets::Primary, "PodChaos", KILL),
    point(
        "zone-outage",
        "Lose a zone",
        Targets::Zone,
        "PodChaos",
        "action: pod-failure\n  mode: all\n  duration: 2m",
    ),
    point(
        "isolate-replica",
        "Isolate a replica",
        Targets::Replica,
        "NetworkChaos",
        "action: partition\n  mode: one\n  duration: 1m",
    ),
    point(
        "slow-replica",
        "Slow a replica's network",
        Targets::Replica,
        "NetworkChaos",
        "action: delay\n  mode: one\n  duration: 5m\n  delay: {latency: 100ms}",
    ),
    point(
        "stress-replica",
        "Stress a replica's CPU",
        Targets::Replica,
        "StressChaos",
        "mode: one\n  duration: 5m\n  stressors: {cpu: {workers: 1, load: 80}}",
    ),
];

const fn point(
    name: &'static str,
    label: &'static str,
    targets: Targets,
    kind: &'static str,
    spec: &'static str,
) -> StartingPoint {
    StartingPoint { name, label, targets, kind, spec }
}

impl StartingPoint {
    /// Returns the members that it selects. There are none if it does not apply to the database.
    pub(super) fn members(&self, group: &Group, inventory: &Inventory) -> Vec<PodId> {
        let members = group.members.iter().copied();
        match self.targets {
            Targets::All => members.collect(),
            Targets::Primary => leaders(group).iter().copied().take(1).collect(),
            Targets::Replica => members.filter(|id| !leaders(group).contains(id)).take(1).collect(),
            Targets::Zone => {
                let zone = |id: &PodId| {
                    inventory.pod(*id).node.map_or("", |node| &*inventory.node(node).zone)
                };
                let mut placed: Vec<_> = members.filter(|id| !zone(id).is_empty()).collect();
                placed.sort_by_key(zone);
                let zones = placed.chunk_by(|a, b| zone(a) == zone(b));
                let has_primary =
                    |members: &[PodId]| members.iter().any(|id| leaders(group).contains(id));
                zones
                    .max_by_key(|members| (members.len(), has_primary(members)))
                    .unwrap_or_default()
                    .to_vec()
            }
        }
    }

    /// Writes the chaos object for these members. All members are selected by a label, if one fits.
    pub(super) fn manifest(
        &self,
        group: &Group,
        inventory: &Inventory,
        members: &[PodId],
    ) -> String {
        let pods = || members.iter().map(|id| inventory.pod(*id));
        let namespace = scalar(&group.namespace);
        let labels = pods().take(1).flat_map(|pod| pod.labels.iter());
        let mut shared = labels.filter(|(key, value)| {
            *value == &*group.name && pods().all(|pod| pod.label(key) == *value)
        });
        // The label would also select the other units of the resource.
        let is_whole = members.len() > 1 && members == group.members && group.unit.is_empty();
        // An operator may give the label of a database to its proxies too.
        let mut roles = DatabaseOperator::all().filter_map(|operator| operator.pods.member_role);
        let role = roles.find(|(key, value)| pods().all(|pod| pod.label(key) == *value));
        let role = role.map(|(key, value)| format!("\n      {key}: {value}")).unwrap_or_default();
        let selector = match shared.next() {
            Some((key, value)) if is_whole => format!(
                "namespaces: [{namespace}]\n    labelSelectors:\n      {}: {}{role}",
                scalar(key),
                scalar(value)
            ),
            Some(_) | None => {
                format!("pods:\n      {namespace}: {}", list(pods().map(|pod| &*pod.name)))
            }
        };
        let Self { name, kind, spec, .. } = self;
        format!(
            "apiVersion: chaos-mesh.org/v1alpha1\nkind: {kind}\nmetadata:\n  name: {name}\n  namespace: {namespace}\n\
             spec:\n  {spec}\n  selector:\n    {selector}\n"
        )
    }
}
