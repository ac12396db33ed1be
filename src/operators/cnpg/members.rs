//! CloudNativePG: one primary, standbys that the operator promotes, synchronous replication.

use serde_json::Value;

use super::backups::{self, ARCHIVE_FAILS, ARCHIVING};
use super::pods::expand;
use super::restores::{HEALTHY, restored};
use crate::base::object::Object;
use crate::model::inventory::database::replication::CommitWait;
use crate::model::inventory::database::{Evidence, Family, SupportedVersions, VersionSource};
use crate::model::inventory::objects::lenient::{condition, count, is_true, list, text};
use crate::model::inventory::{Database, Pod, PodId, Quorum, Writer, to_u32};
use crate::operators::cnpg::{CNPG, FAILOVER_QUORUM};

pub(super) const FAMILY: Family = Family {
    resource: CNPG,
    supported: SupportedVersions {
        api: &["v1"],
        version_sources: &[VersionSource::Annotation("cnpg.io/operatorVersion")],
        newest: (1, 30),
        status_agrees,
    },
    member_of: |_, pod| member_of(pod),
    size: |resource| Some(count(resource, "/spec/instances").unwrap_or(1)),
    units: None,
    database,
    expand,
};

/// Prefixes of the phases in which the operator is changing the cluster.
const BUSY_PHASES: &[&str] = &[
    "Applying configuration",
    "Cluster is restarting",
    "Creating",
    "Failing over",
    "Online upgrade",
    "Primary instance is being restarted",
    "Setting up",
    "Switchover",
    "Upgrading",
    "Waiting for the instances",
];

/// The subset of those in which it is replacing missing instances.
const RECOVERY_PHASES: &[&str] = &["Creating", "Failing over", "Waiting for the instances"];

pub(super) const CLUSTER: &str = "cnpg.io/cluster";
const FENCED: &str = "cnpg.io/fencedInstances";
pub(super) const POD_ROLE: &str = "cnpg.io/podRole";
pub(super) const ROLE: &str = "cnpg.io/instanceRole";

/// Returns the cluster of an instance pod. Poolers, jobs and instances are labelled as such, except
/// for the instances of old operator versions.
fn member_of(pod: &Pod) -> Option<&str> {
    let owned = pod.owner.as_ref().is_some_and(|it| it.resource() == FAMILY.resource);
    let unlabelled = pod.label("cnpg.io/jobRole").is_empty() && owned;
    let member = match pod.label(POD_ROLE) {
        "instance" => true,
        "" => unlabelled,
        _ => false,
    };
    let name = pod.label(CLUSTER);
    (member && !name.is_empty()).then_some(name)
}

fn database(evidence: &Evidence<'_>) -> Database {
    let writers = writers(evidence);
    let standbys = standbys(evidence, &writers);
    let mut database = Database {
        engine: "postgresql".to_owned(),
        recognised_by: evidence.recognised_by("cnpg.io/cluster and podRole"),
        writer: if writers.is_empty() {
            Writer::Unknown { probable: None }
        } else {
            Writer::Known(writers)
        },
        standbys,
        quorum: Quorum::Standbys(standbys_needed(evidence)),
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        operation: busy(evidence),
        is_repairing: is_recovering(evidence),
        paused: evidence.annotation("cnpg.io/hibernation") == "on",
        replication: commit_wait(evidence).into(),
        restored: restored(evidence),
        ..Database::with_backups(backups::facts(evidence))
    };
    if database.unhealthy.is_none() && condition(evidence.value(), ARCHIVING) == Some("False") {
        database.unhealthy = Some(ARCHIVE_FAILS.to_owned());
        database.backup_facts.is_log_sole_problem = true;
    }
    let synchronous = &evidence.value()["spec"]["postgresql"]["synchronous"];
    database.replication.is_relaxed =
        synchronous.is_null() || synchronous["dataDurability"] == "preferred";
    database.replication.topology = super::topology::of(evidence).map(Box::new);
    super::timeline::apply(evidence, &mut database);
    database
}

/// Returns every member that a label or the status names as the current or target primary.
fn writers(evidence: &Evidence<'_>) -> Vec<PodId> {
    let named = ["/status/currentPrimary", "/status/targetPrimary"];
    let named = named.map(|pointer| text(evidence.value(), pointer));
    evidence.members_where(|pod| role(pod) == "primary" || named.contains(&pod.name.as_str()))
}

/// Whether the status and the role label name the same primary.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    let current = text(evidence.value(), "/status/currentPrimary");
    let mut members = evidence.members();
    members.any(|(_, pod)| pod.name == current && role(pod) == "primary")
}

/// Returns the role label of a pod, falling back to the label of older operator versions.
fn role(pod: &Pod) -> &str {
    match pod.label(ROLE) {
        "" => pod.label("role"),
        role => role,
    }
}

/// Returns the members eligible for promotion: unfenced replicas, provided that reconciliation is
/// enabled. A pod without a role has not joined yet.
fn standbys(evidence: &Evidence<'_>, writers: &[PodId]) -> Vec<PodId> {
    let disabled = evidence.annotation("cnpg.io/reconciliationLoop") == "disabled";
    let quorum = failover_quorum(evidence);
    if disabled || quorum.is_some_and(|it| !lists_standbys(it)) {
        return Vec::new();
    }
    let fenced = |pod: &Pod| evidence.resource.is_some_and(|cluster| is_fenced(cluster, &pod.name));
    let mut standbys = evidence.members_where(|pod| role(pod) == "replica" && !fenced(pod));
    standbys.retain(|id| !writers.contains(id));
    standbys
}

/// Returns the standbys that a commit waits for. `dataDurability: preferred` makes no difference,
/// because a standby that is cut off may stay ready.
fn commit_wait(evidence: &Evidence<'_>) -> CommitWait {
    let spec = &evidence.value()["spec"];
    let settings = &spec["postgresql"]["synchronous"];
    let (number, is_any) = if settings.is_null() {
        let number = count(spec, "/maxSyncReplicas").max(count(spec, "/minSyncReplicas"));
        let is_constrained = is_true(spec, "/postgresql/syncReplicaElectionConstraint/enabled");
        (number.unwrap_or(0), !is_constrained)
    } else {
        let listed = count(settings, "/maxStandbyNamesFromCluster");
        let lists_all = listed.is_none_or(|listed| listed >= evidence.size.saturating_sub(1));
        let number = count(settings, "/number").unwrap_or(evidence.size);
        (number, lists_all && text(settings, "/method") == "any")
    };
    match number {
        0 => CommitWait::Never,
        _ if is_any => CommitWait::Any(number),
        _ => CommitWait::Chosen,
    }
}

/// Returns the fenced instances, or `*` (all) if the annotation cannot be parsed.
fn fenced(annotation: &str) -> Vec<String> {
    if annotation.is_empty() {
        return Vec::new();
    }
    serde_json::from_str(annotation).unwrap_or_else(|_| vec!["*".to_owned()])
}

pub(super) fn is_fenced(cluster: &Object, pod: &str) -> bool {
    let names = fenced(cluster.annotation(FENCED).unwrap_or_default());
    names.iter().any(|name| name == "*" || name == pod)
}

/// Returns how many standbys must remain in addition to the primary (one more if it is lost):
/// enough to acknowledge each commit, and enough for a safe promotion.
fn standbys_needed(evidence: &Evidence<'_>) -> u32 {
    let resource = evidence.value();
    let synchronous = "/spec/postgresql/synchronous";
    let Some(settings) = resource.pointer(synchronous).filter(|it| !it.is_null()) else {
        // The operator lowers `minSyncReplicas` to the number of standbys that are ready.
        return 0;
    };
    let number = count(settings, "/number").unwrap_or(evidence.size);
    // With `dataDurability: preferred`, commits wait only for the standbys that are available.
    let confirming = match text(settings, "/dataDurability") {
        "preferred" => 0,
        _ => number,
    };
    let quorum_enabled = is_true(settings, "/failoverQuorum")
        || evidence.annotation("alpha.cnpg.io/failoverQuorum") == "true";
    if quorum_enabled {
        return confirming.max(standbys_for_promotion(evidence, settings));
    }
    confirming
}

/// Returns the FailoverQuorum that the operator uses to decide whether a promotion is safe, if
/// there is one.
fn failover_quorum<'e>(evidence: &Evidence<'e>) -> Option<&'e Value> {
    let world = evidence.world;
    let found = world.find(FAILOVER_QUORUM, evidence.namespace, evidence.name);
    found.map(Object::value)
}

const STANDBYS: &str = "/status/standbyNames";

/// Whether a failover quorum is in force. During reconfiguration it lists no standbys, and none is
/// promoted.
fn lists_standbys(quorum: &Value) -> bool {
    !list(quorum, STANDBYS).is_empty()
}

/// Returns how many standbys a promotion needs under a failover quorum, so that at least one of
/// them has every commit.
fn standbys_for_promotion(evidence: &Evidence<'_>, settings: &Value) -> u32 {
    let live = failover_quorum(evidence).filter(|it| lists_standbys(it));
    let standbys = match live {
        Some(quorum) => to_u32(list(quorum, STANDBYS).len()),
        None => potential_standbys(evidence, settings),
    };
    let confirming = live.and_then(|it| count(it, "/status/standbyNumber"));
    let confirming = confirming.or_else(|| count(settings, "/number"));
    standbys.saturating_sub(confirming.unwrap_or(0))
}

/// Counts the potentially synchronous standbys: all other instances, plus the named external ones.
fn potential_standbys(evidence: &Evidence<'_>, settings: &Value) -> u32 {
    let named = ["/standbyNamesPre", "/standbyNamesPost"];
    let named = named.map(|names| to_u32(list(settings, names).len()));
    let others = evidence.size.saturating_sub(1);
    named.into_iter().fold(others, u32::saturating_add)
}

fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    if !fenced(evidence.annotation(FENCED)).is_empty() {
        return Some("some of its instances are fenced".to_owned());
    }
    if evidence.annotation("cnpg.io/reconciliationLoop") == "disabled" {
        return Some("reconciliation is disabled, so there would be no failover".to_owned());
    }
    if !evidence.has_status() {
        return None;
    }
    let resource = evidence.value();
    let phase = text(resource, "/status/phase");
    let ready = condition(resource, "Ready").unwrap_or("not set");
    if phase != HEALTHY {
        Some(format!("its phase is \"{phase}\""))
    } else if ready != "True" {
        Some(format!("its Ready condition is {ready}"))
    } else if count(resource, "/status/readyInstances").unwrap_or(0) == 0 {
        Some("none of its instances is ready".to_owned())
    } else if evidence.members_where(|pod| pod.healthy && role(pod) == "primary").len() > 1 {
        Some("several of its instances are labelled as the primary".to_owned())
    } else {
        None
    }
}

fn busy(evidence: &Evidence<'_>) -> Option<String> {
    let resource = evidence.value();
    let [current, target, phase] = ["currentPrimary", "targetPrimary", "phase"]
        .map(|it| text(resource, &format!("/status/{it}")));
    if !target.is_empty() && current != target {
        return Some(format!("its primary is switching from \"{current}\" to \"{target}\""));
    }
    let is_busy = BUSY_PHASES.iter().any(|prefix| phase.starts_with(prefix));
    is_busy.then(|| format!("its phase is \"{phase}\""))
}

fn is_recovering(evidence: &Evidence<'_>) -> bool {
    let phase = text(evidence.value(), "/status/phase");
    let mut prefixes = RECOVERY_PHASES.iter();
    prefixes.any(|it| phase.starts_with(it))
}
