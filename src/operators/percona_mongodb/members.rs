//! Percona Server for MongoDB. The voters of a replica set elect its primary, and a sharded cluster
//! has several replica sets.

use serde_json::Value;

use super::replset::{
    ARBITER, CONFIG, HIDDEN, NON_VOTING, REPLSET, ROLES, desired_units, expand, non_voting_unit,
    replsets,
};
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::assumed::{COMPONENT, INSTANCE, NAME};
use crate::model::inventory::database::family::Units;
use crate::model::inventory::database::replication::Replication;
use crate::model::inventory::database::{
    Evidence, Family, SupportedVersions, VersionSource, ordinal, supported,
};
use crate::model::inventory::objects::lenient::{is_true, text};
use crate::model::inventory::{
    BackupStore, Database, EncryptionKey, LogArchive, Pod, PodId, Quorum, Writer, has_finalizer,
};
use crate::operators::percona::backups::BackupHistory;
use crate::operators::percona::members as percona;
use crate::operators::percona_mongodb::{PSMDB, PSMDB_BACKUP, PSMDB_RESTORE};

pub(crate) const FAMILY: Family = Family {
    resource: PSMDB,
    supported: SupportedVersions {
        api: &[
            "v1", "v1-12-0", "v1-11-0", "v1-10-0", "v1-9-0", "v1-8-0", "v1-7-0", "v1-6-0",
            "v1-5-0", "v1-4-0", "v1-3-0", "v1-2-0",
        ],
        version_sources: &[VersionSource::Field("/spec/crVersion")],
        newest: (1, 23),
        status_agrees,
    },
    member_of,
    size: |_| None,
    units: Some(Units { desired: desired_units, unit_of: unit }),
    database,
    expand,
};

const BACKUPS: OperationSchema = OperationSchema {
    kind: PSMDB_BACKUP,
    database_name: "/spec/clusterName",
    state: "/status/state",
    succeeded: "ready",
    failed: &["error"],
    finished_at: "/status/completed",
};

const RESTORES: OperationSchema =
    OperationSchema { kind: PSMDB_RESTORE, failed: &["error", "rejected"], ..BACKUPS };

/// Returns the cluster of a member. Excludes mongos pods, which are proxies, and backup jobs, which
/// have no replica set.
fn member_of<'p>(_: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let component = pod.label(COMPONENT);
    let is_member_component =
        component == CONFIG || ROLES.iter().any(|it| it.component == component);
    let member = pod.label(NAME) == "percona-server-mongodb" && is_member_component;
    let name = pod.label(INSTANCE);
    (member && !pod.label(REPLSET).is_empty() && !name.is_empty()).then_some(name)
}

/// Returns the unit of a member: its replica set, or a separate unit for non-voting members.
fn unit(pod: &Pod) -> String {
    let replset = pod.label(REPLSET);
    if pod.label(COMPONENT) == NON_VOTING.component {
        return non_voting_unit(replset);
    }
    replset.to_owned()
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let mut history = BackupHistory::of(evidence, &BACKUPS, &RESTORES);
    let log = log_archive(evidence, &history);
    let mut storages =
        resource["spec"]["backup"]["storages"].as_object().into_iter().flat_map(|all| all.values());
    history.facts.log_store =
        storages.find(|storage| is_true(storage, "/main")).map(BackupStore::of);
    history.facts.is_log_finalized =
        evidence.resource.is_some_and(|own| has_finalizer(own, "percona.com/delete-pitr-chunks"));
    let schedules = percona::schedules(resource, "/spec/backup/tasks", |task| {
        is_true(resource, "/spec/backup/enabled") && is_true(task, "/enabled")
    });
    let primaries = primaries(evidence);
    let busy = busy(evidence, &primaries);
    let recognised_by = "app.kubernetes.io/name, component and replset";
    let base = Database {
        engine: "mongodb".to_owned(),
        recognised_by: evidence.recognised_by(recognised_by),
        writer: Writer::Known(Vec::new()),
        standbys: Vec::new(),
        quorum: Quorum::None,
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        is_repairing: percona::is_recovering(evidence, busy.as_deref(), &stateful_sets(evidence)),
        operation: busy,
        paused: percona::paused(resource),
        restored: history.restored,
        ..Database::with_backups(history.into_facts(log, schedules))
    };
    if evidence.replset() != evidence.unit {
        return base;
    }
    Database {
        standbys: standbys(evidence, &primaries),
        quorum: Quorum::Majority(votes(evidence)),
        writer: writer(evidence, primaries),
        replication: Replication {
            reported_faults: unreachable(evidence),
            ..Replication::default()
        },
        ..base
    }
}

impl<'e> Evidence<'e> {
    /// Returns the replica set that the unit belongs to.
    fn replset(&self) -> &'e str {
        let non_voting = self.unit.strip_suffix(NON_VOTING.component);
        non_voting.map_or(self.unit, str::trim_end)
    }

    /// Returns the status of the replica set.
    fn replset_status(&self) -> Option<&'e Value> {
        let sets = self.value().pointer("/status/replsets")?;
        sets.get(self.replset())
    }
}

/// The state of a member from which the others get no heartbeat. Its pod stays Ready.
const UNREACHABLE: &str = "(not reachable/healthy)";

fn primaries(evidence: &Evidence<'_>) -> Vec<PodId> {
    members_in_state(evidence, "PRIMARY")
}

fn unreachable(evidence: &Evidence<'_>) -> Vec<(PodId, String)> {
    let cut_off = members_in_state(evidence, UNREACHABLE);
    let ready = evidence.members().filter(|(id, pod)| pod.healthy && cut_off.contains(id));
    ready.map(|(id, _)| (id, "the other members cannot reach it".to_owned())).collect()
}

/// Returns the members that the status reports in this state, matched by name or host.
fn members_in_state(evidence: &Evidence<'_>, state: &str) -> Vec<PodId> {
    let members = evidence.replset_status().and_then(|it| it.get("members")?.as_object());
    let has_state = |pod: &Pod| {
        let mut members = members.into_iter().flatten();
        members.any(|(name, member)| {
            let host = text(member, "/name").split(['.', ':']).next();
            let named = *name == pod.name || host == Some(pod.name.as_str());
            named && text(member, "/stateStr") == state
        })
    };
    evidence.members_where(has_state)
}

/// Determines the primary. If none is reported, or the reported one is unhealthy, any data-bearing
/// member may be the primary.
fn writer(evidence: &Evidence<'_>, primaries: Vec<PodId>) -> Writer {
    let mut members = evidence.members();
    let stale = members.any(|(id, pod)| primaries.contains(&id) && !pod.healthy);
    if !primaries.is_empty() && !stale {
        return Writer::Known(primaries);
    }
    let data = evidence.members().filter(|(_, pod)| is_electable(pod));
    let first = data.min_by_key(|(_, pod)| ordinal(pod));
    let probable = primaries.first().copied().or(first.map(|(id, _)| id));
    Writer::Unknown { probable }
}

/// Whether a member can be elected. Arbiters hold no data, and hidden members are not candidates.
fn is_electable(pod: &Pod) -> bool {
    ![ARBITER.component, HIDDEN.component].contains(&pod.label(COMPONENT))
}

fn standbys(evidence: &Evidence<'_>, primaries: &[PodId]) -> Vec<PodId> {
    let mut standbys = evidence.members_where(is_electable);
    standbys.retain(|id| !primaries.contains(id));
    standbys
}

/// Maximum number of votes in a replica set.
const MAX_VOTES: u32 = 7;

/// Returns a vote count whose majority equals the number of members that must remain. The operator
/// removes votes until an odd number of at most seven is left. It is unknown whose, so the members
/// that remain may include those without a vote.
fn votes(evidence: &Evidence<'_>) -> u32 {
    let resource = evidence.value();
    let mut replsets = replsets(resource).into_iter();
    let replset = replsets.find(|it| it.name == evidence.unit);
    let external = replset.map_or(0, |it| it.external_votes(resource));
    let voters = evidence.votes().saturating_add(external);
    let capped = voters.min(MAX_VOTES);
    let odd = capped.saturating_sub(u32::from(capped % 2 == 0));
    let voteless = voters.saturating_sub(odd);
    odd.saturating_add(voteless.saturating_mul(2))
}

/// States of healthy members.
const SERVING_STATES: &[&str] = &["PRIMARY", "SECONDARY", "ARBITER"];

/// Whether the replica set is up or replacing members. Its primary comes from the same status.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    let status = evidence.replset_status();
    status.is_some_and(|it| percona::RUNNING.contains(&text(it, "/status")))
}

fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    if !evidence.has_status() {
        return None;
    }
    let replset = evidence.replset();
    let status = evidence.replset_status();
    let of_replset = || match status.map_or("", |it| text(it, "/status")) {
        "ready" if !reports_members(evidence.value(), status?) => None,
        "ready" => unhealthy_members(replset, status?),
        "" => Some(format!("its status has no entry for {replset}")),
        state => Some(format!("{replset} is \"{state}\"")),
    };
    percona::unhealthy(evidence).or_else(of_replset)
}

/// Whether the operator reports the state of each member, which it does since 1.19. It may be newer
/// than `spec.crVersion`.
fn reports_members(resource: &Value, status: &Value) -> bool {
    let release = supported::parse_major_minor(text(resource, "/spec/crVersion"));
    release.is_none_or(|it| it >= (1, 19)) || status["members"].is_object()
}

/// Returns why a replica set that is reported as ready may not be: it has no primary, or a member
/// has no role yet. A pod is ready as soon as its port is open.
fn unhealthy_members(replset: &str, status: &Value) -> Option<String> {
    let members = status.get("members").and_then(Value::as_object);
    let members = members.into_iter().flatten();
    let mut states = members.map(|(name, member)| (name, text(member, "/stateStr")));
    let not_serving = states.clone().find(|(_, state)| !SERVING_STATES.contains(state));
    if let Some((name, state)) = not_serving {
        return Some(format!("{name} of {replset} is \"{state}\""));
    }
    let has_primary = states.any(|(_, state)| state == "PRIMARY");
    (!has_primary).then(|| format!("no member of {replset} is reported as primary"))
}

/// Returns the names of the replica set's StatefulSets.
fn stateful_sets(evidence: &Evidence<'_>) -> Vec<String> {
    let stem = format!("{}-{}", evidence.name, evidence.replset());
    let roles = ROLES.iter();
    roles.map(|role| format!("{stem}{}", role.suffix)).collect()
}

fn busy(evidence: &Evidence<'_>, primaries: &[PodId]) -> Option<String> {
    let busy = percona::busy(evidence, &RESTORES, &stateful_sets(evidence));
    let multiple_primaries = || match primaries {
        [] | [_] => None,
        [_, _, ..] => {
            Some("its primary is switching: more than one member is reported as primary".to_owned())
        }
    };
    busy.or_else(multiple_primaries)
}

/// Returns the state of the oplog archive, which needs a sole or a main storage.
fn log_archive(evidence: &Evidence<'_>, history: &BackupHistory) -> LogArchive {
    let resource = evidence.value();
    let on = ["/spec/backup/enabled", "/spec/backup/pitr/enabled"];
    let storages = resource.pointer("/spec/backup/storages").and_then(Value::as_object);
    let storages = storages.into_iter().flatten();
    let main = storages.clone().filter(|(_, storage)| is_true(storage, "/main"));
    let stored =
        storages.clone().count() == 1 || (supports_main_storage(resource) && main.count() == 1);
    if !on.iter().all(|field| is_true(resource, field)) {
        LogArchive::Off
    } else if !stored {
        LogArchive::broken("it has no main storage for the oplog")
    } else if evidence.is_recorded() {
        history.reported_log()
    } else {
        LogArchive::Working
    }
}

/// Whether the operator supports a main storage among several, which it does since 1.20. Earlier
/// versions stored no oplog in that case.
fn supports_main_storage(resource: &Value) -> bool {
    let version = text(resource, "/spec/crVersion");
    version.is_empty()
        || supported::parse_major_minor(version).is_some_and(|release| release >= (1, 20))
}

/// Returns the key of a backup that copies the data files, which the operator encrypts by default.
pub(in crate::operators) fn encryption_key(
    evidence: &Evidence<'_>,
    backup: &Value,
) -> Option<EncryptionKey> {
    let resource = evidence.resource.filter(|resource| resource.is(PSMDB.group(), PSMDB.name()))?;
    if ["", "logical"].contains(&text(backup, "/spec/type")) {
        return None;
    }
    let key = super::restart::encryption_key(resource)?;
    Some(EncryptionKey { holder: format!("Secret {}", key.name), is_owned: key.goes_with_resource })
}
