//! Observes the replica cluster of a region drill, and exports how far each drill has come.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use super::{ReplicaRole, Scheduler};
use crate::api::experiment::status::{CheckOutcome, RunPhase};
use crate::cluster::k8s::run_target;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::model::inventory::{Group, Inventory};
use crate::run::observed::{Check, Observation, Observed};
use crate::run::region::{self, REGION_LABEL};

const FAMILIES: [Family; 3] =
    [Family::RegionIsolated, Family::RegionPromoted, Family::RegionRedirected];

/// The labels of a drill's series in each of the [`FAMILIES`], if it has one.
type Series = [Option<Vec<String>>; 3];

/// The series of the open drills, by run UID.
#[derive(Default)]
pub(super) struct RegionGauges(Mutex<BTreeMap<String, Series>>);

impl RegionGauges {
    pub(super) fn update(
        &self,
        loaded: &LoadedRun,
        observed: &Observed,
        group: &Group,
        inventory: &Inventory,
    ) {
        if region::is_drill(&loaded.spec) {
            self.set(&loaded.run.uid, series(loaded, observed, group, inventory));
        }
    }

    pub(super) fn forget(&self, uid: &str) {
        self.set(uid, None);
    }

    fn set(&self, uid: &str, series: Option<Series>) {
        let mut drills = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        drills.remove(uid);
        drills.extend(series.map(|series| (uid.to_owned(), series)));
        for (index, family) in FAMILIES.into_iter().enumerate() {
            let labels: Vec<_> =
                drills.values().filter_map(|series| series[index].clone()).collect();
            metrics().replace_with_ones(family, &labels);
        }
    }
}

fn series(
    loaded: &LoadedRun,
    observed: &Observed,
    group: &Group,
    inventory: &Inventory,
) -> Option<Series> {
    let status = &loaded.run.status;
    let targets = status
        .pinned
        .as_ref()
        .filter(|_| (RunPhase::Active..=RunPhase::Verifying).contains(&status.phase))?;
    let region_of = |name: &str| {
        let node = inventory.nodes().find(|(_, node)| node.name == name);
        node.and_then(|(_, node)| node.labels.get(REGION_LABEL)).unwrap_or("unknown")
    };
    let database = format!("{} {}/{}", group.kind, group.namespace, group.name);
    let labels = |regions: &[&str]| {
        [group.namespace.as_str(), &database]
            .iter()
            .chain(regions)
            .map(ToString::to_string)
            .collect()
    };
    let source = region_of(&targets.first()?.node);
    let subject = observed.subject.value()?;
    let is_target = |name: &String| targets.iter().any(|target| target.name == *name);
    let is_isolated = !subject.members.iter().any(|member| member.ready && is_target(&member.name));
    let promoted = subject
        .members
        .iter()
        .find(|member| member.ready && member.primary && !is_target(&member.name))
        .filter(|_| targets.iter().any(|target| target.primary))
        .map(|member| region_of(&member.node));
    let is_served = !observed.probes.is_empty()
        && observed.probes.iter().all(|probe| probe.result == CheckOutcome::Good);
    Some([
        is_isolated.then(|| labels(&[source])),
        promoted.map(|target| labels(&[target])),
        promoted.filter(|_| is_served).map(|target| labels(&[source, target])),
    ])
}

impl Scheduler {
    /// Reads the servers of both clusters. From the fault on, the run takes them for one database.
    pub(super) async fn add_replica_cluster(
        &self,
        loaded: &LoadedRun,
        group: &Group,
        inventory: &Inventory,
        role: ReplicaRole,
        into: &mut Observed,
    ) {
        let Observation::Seen(mut own) = into.subject.clone() else { return };
        let name = region::replica_cluster(&loaded.spec).unwrap_or_default();
        let id = inventory
            .groups_in(&group.namespace)
            .find(|(_, other)| {
                other.kind == group.kind && other.name == name && other.name != group.name
            })
            .map(|(id, _)| id)
            .ok_or_else(|| {
                format!("the replica cluster {}/{name} does not exist", group.namespace)
            });
        let replica =
            match run_target::observe(&self.client, &loaded.spec, inventory, id, &[], (self.now)())
                .await
            {
                Observation::Seen(replica) => replica,
                blind @ Observation::Blind(_) => {
                    into.subject = blind;
                    return;
                }
            };
        into.subject = Observation::Seen(region::join(own.clone(), replica));
        if role == ReplicaRole::Leader {
            self.add_replication(loaded, group, into);
        }
        let Observation::Seen(joined) = &mut into.subject else { return };
        if loaded.run.status.phase >= RunPhase::Active {
            return region::keep_one_primary(joined);
        }
        // A second primary would go unnoticed on a server that cannot be read.
        let unread = joined
            .members
            .iter()
            .find(|member| !self.prober.has_read(&loaded.run.uid, &member.name));
        into.checks.extend(unread.map(|member| Check {
            name: "ReplicationUnsettled".to_owned(),
            result: CheckOutcome::Waiting,
            seen: format!(
                "waiting for the probe to log in to {}; it uses one login for both clusters",
                member.name
            ),
        }));
        own.unhealthy = joined.unhealthy.take().or_else(|| {
            (!joined.has_all_members()).then(|| {
                format!(
                    "{} of the {} members of both clusters are ready",
                    joined.ready(),
                    joined.size
                )
            })
        });
        if let Some(health) = joined.replication.take() {
            own.set_replication(health);
        }
        *joined = own;
    }
}
