//! mariadb-operator: a standalone server, a primary with replicas, or Galera.

use std::time::Duration;

use serde_json::Value;

use super::backups;
use super::pods::expand;
use super::replicas::{
    SECONDS_BEHIND, has_relay_backlog, is_left_behind, is_replicating, left_behind, replica_status,
};
use crate::base::object::Object;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::replication::{CommitWait, Replication, SoleWriter};
use crate::model::inventory::database::{Evidence, Family, SupportedVersions, ordinal};
use crate::model::inventory::objects::lenient::{condition, count, is_true, list, text};
use crate::model::inventory::{Database, Pod, PodFacts, PodId, Quorum, Writer};
use crate::operators::mariadb::{MARIADB, MAX_SCALE};

pub(super) const FAMILY: Family = Family {
    resource: MARIADB,
    supported: SupportedVersions {
        api: &["v1alpha1"],
        version_sources: &[],
        newest: (26, 6),
        status_agrees,
    },
    member_of,
    size: |resource| Some(count(resource, "/spec/replicas").unwrap_or(1)),
    units: None,
    database,
    expand,
};

pub(super) const NAME: &str = "app.kubernetes.io/name";
pub(super) const INSTANCE: &str = "app.kubernetes.io/instance";
pub(super) const ROLE: &str = "k8s.mariadb.com/role";
pub(super) const GALERA: &str = "k8s.mariadb.com/galera";
pub(super) const REPLICATION: &str = "k8s.mariadb.com/replication";

/// Returns the MariaDB that a pod is a member of. Exporters and proxies have a different name
/// label, but Helm charts use the same labels, and a Job that restores a volume has all the labels
/// of that volume's member. So either the resource must exist, or one of the pods must have the
/// role label, which is set on ready pods.
fn member_of<'p>(world: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let of_job = pod.owner.as_ref().is_some_and(|it| it.kind == "Job");
    let name = pod.label(INSTANCE);
    let ordinal = pod.name.strip_prefix(name)?.strip_prefix('-')?;
    let numbered = !name.is_empty() && ordinal.parse::<u32>().is_ok();
    if pod.label(NAME) != "mariadb" || of_job || !numbered {
        return None;
    }
    let same_instance = |it: &PodFacts| it.label(NAME) == "mariadb" && it.label(INSTANCE) == name;
    let mut pods = world.pods_in(&pod.namespace);
    let confirmed = world.find(FAMILY.resource, &pod.namespace, name).is_some()
        || pods.any(|it| same_instance(it) && it.labels.contains_key(ROLE));
    confirmed.then_some(name)
}

/// Replication topology of a MariaDB.
#[derive(Clone, Copy, PartialEq)]
enum Topology {
    Standalone,
    Replication,
    Galera,
    /// The resource is missing and the pods have no topology annotation.
    Unknown,
}

fn topology(evidence: &Evidence<'_>) -> Topology {
    let resource = evidence.value();
    let annotated = |key: &str| {
        let mut members = evidence.members();
        evidence.resource.is_none() && members.any(|(_, pod)| pod.annotations.contains_key(key))
    };
    if is_true(resource, "/spec/galera/enabled") || annotated(GALERA) {
        Topology::Galera
    } else if is_true(resource, "/spec/replication/enabled") || annotated(REPLICATION) {
        Topology::Replication
    } else if evidence.resource.is_some() {
        Topology::Standalone
    } else {
        Topology::Unknown
    }
}

fn database(evidence: &Evidence<'_>) -> Database {
    let topology = topology(evidence);
    let writer = writer(evidence, topology);
    Database {
        engine: "mariadb".to_owned(),
        recognised_by: evidence.recognised_by("app.kubernetes.io/name and k8s.mariadb.com/role"),
        standbys: standbys(evidence, topology, &writer),
        quorum: match topology {
            Topology::Standalone => Quorum::None,
            Topology::Replication => Quorum::Standbys(evidence.size.saturating_sub(1).min(1)),
            Topology::Galera | Topology::Unknown => Quorum::Majority(evidence.votes()),
        },
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence, &writer)),
        operation: busy(evidence),
        paused: is_suspended(evidence.value()),
        replication: Replication {
            is_switching: condition(evidence.value(), "PrimarySwitched") == Some("False"),
            sole_writer: (topology == Topology::Galera).then_some(SoleWriter::Routed),
            reported_faults: left_behind(evidence),
            ..commit_wait(evidence, topology).into()
        },
        lag: lag(evidence, topology, &writer),
        restored: backups::restored(evidence),
        writer,
        ..Database::with_backups(backups::facts(evidence))
    }
}

/// Returns the members that a commit waits for. Replication is semi-synchronous by default.
fn commit_wait(evidence: &Evidence<'_>, topology: Topology) -> CommitWait {
    let is_asynchronous = evidence.value()["spec"]["replication"]["semiSyncEnabled"] == false;
    match topology {
        Topology::Galera => CommitWait::All,
        Topology::Replication if !is_asynchronous => CommitWait::Any(1),
        Topology::Replication | Topology::Standalone | Topology::Unknown => CommitWait::Never,
    }
}

/// Determines the primary. The label is set only on ready pods and may lag, so if label and status
/// disagree, both pods count.
fn writer(evidence: &Evidence<'_>, topology: Topology) -> Writer {
    let named = reported_primaries(evidence);
    let primary =
        |pod: &Pod| pod.label(ROLE) == "primary" || named.iter().any(|it| pod.name == *it);
    let primaries = evidence.members_where(primary);
    let first = || evidence.members().min_by_key(|(_, pod)| ordinal(pod));
    let probable = primaries.first().copied().or(first().map(|(id, _)| id));
    // If the pod of a named primary is missing, another member is about to take over.
    let present = |name: &String| evidence.members().any(|(_, pod)| pod.name == *name);
    match topology {
        Topology::Galera => Writer::Any { probable },
        Topology::Standalone if evidence.members.len() == 1 => {
            Writer::Known(evidence.members.clone())
        }
        _ if primaries.is_empty() || !named.iter().all(present) => Writer::Unknown { probable },
        Topology::Standalone | Topology::Replication | Topology::Unknown => {
            Writer::Known(primaries)
        }
    }
}

/// Whether the status names a member as the primary, and with replication its role label does too.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    let current = text(evidence.value(), "/status/currentPrimary");
    let needs_label = topology(evidence) == Topology::Replication;
    let mut members = evidence.members();
    members.any(|(_, pod)| pod.name == current && (!needs_label || pod.label(ROLE) == "primary"))
}

/// Returns the names of the pods that the resource, or the MaxScale that handles its failover,
/// names as the current or target primary.
fn reported_primaries(evidence: &Evidence<'_>) -> Vec<String> {
    let resource = evidence.value();
    let current = text(resource, "/status/currentPrimary").to_owned();
    let other = match MaxScale::of(evidence) {
        Some(proxy) => proxy.primary().to_owned(),
        None => count(resource, "/spec/replication/primary/podIndex")
            .map(|index| format!("{}-{index}", evidence.name))
            .unwrap_or_default(),
    };
    let roles = resource.pointer("/status/replication/roles");
    let roles = roles.and_then(Value::as_object).into_iter().flatten();
    let primary = roles.filter(|(_, role)| *role == "Primary");
    let primary = primary.map(|(pod, _)| pod.clone());
    let mut named: Vec<String> = primary.chain([current, other]).collect();
    named.retain(|name| !name.is_empty());
    named
}

/// A MaxScale proxy that takes part in failover, with its object if that is in the inventory.
struct MaxScale<'e>(Option<&'e Object>);

impl<'e> MaxScale<'e> {
    /// Returns the MaxScale that failover is delegated to, if any.
    fn of(evidence: &Evidence<'e>) -> Option<Self> {
        let resource = evidence.value();
        let (name, ns) = match text(resource, "/spec/maxScaleRef/name") {
            "" if is_true(resource, "/spec/maxScale/enabled") => {
                (format!("{}-maxscale", evidence.name), evidence.namespace)
            }
            "" => return None,
            name => match text(resource, "/spec/maxScaleRef/namespace") {
                "" => (name.to_owned(), evidence.namespace),
                ns => (name.to_owned(), ns),
            },
        };
        Some(Self(evidence.world.find(MAX_SCALE, ns, &name)))
    }

    fn value(&self) -> &'e Value {
        const ABSENT: &Value = &Value::Null;
        self.0.map_or(ABSENT, Object::value)
    }

    /// Returns the pod name of MaxScale's primary server. A server may have a custom name, but its
    /// address starts with the pod name.
    fn primary(&self) -> &'e str {
        let name = text(self.value(), "/status/primaryServer");
        let mut servers = list(self.value(), "/spec/servers").iter();
        let server = servers.find(|it| text(it, "/name") == name);
        let address = server.map_or("", |it| text(it, "/address"));
        match address.split_once('.') {
            Some((pod, _)) => pod,
            None => name,
        }
    }

    /// Whether the MaxScale resource enables automatic failover.
    fn fails_over(&self) -> bool {
        const YES: &[&str] = &["true", "safe", "on", "yes", "1"];
        let value = self.value();
        let suspended = is_true(value, "/spec/suspend") || is_true(value, "/spec/monitor/suspend");
        let auto_failover = text(value, "/spec/monitor/params/auto_failover");
        !suspended && YES.contains(&auto_failover)
    }
}

/// Whether another member is promoted automatically when the primary is lost.
fn fails_over(evidence: &Evidence<'_>, topology: Topology) -> bool {
    let resource = evidence.value();
    let section = match topology {
        Topology::Galera => "galera",
        Topology::Replication => "replication",
        Topology::Standalone | Topology::Unknown => return false,
    };
    if let Some(proxy) = MaxScale::of(evidence) {
        return topology == Topology::Galera || proxy.fails_over();
    }
    let auto_failover = resource.pointer(&format!("/spec/{section}/primary/autoFailover"));
    let off = auto_failover == Some(&Value::Bool(false));
    let restoring = condition(resource, "BackupRestored") == Some("False");
    evidence.resource.is_some() && !off && !restoring && !is_suspended(resource)
}

/// Returns the members eligible for promotion. A replica must be replicating, and for the operator also
/// within its lag limit and without a backlog. MaxScale lets it catch up instead.
fn standbys(evidence: &Evidence<'_>, topology: Topology, writer: &Writer) -> Vec<PodId> {
    if !fails_over(evidence, topology) {
        return Vec::new();
    }
    let resource = evidence.value();
    let max_lag = match MaxScale::of(evidence) {
        Some(_) => u32::MAX,
        None => count(resource, "/spec/replication/replica/maxLagSeconds").unwrap_or(0),
    };
    let eligible = |pod: &Pod| match topology {
        Topology::Replication if evidence.has_status() => {
            let replica = replica_status(resource, pod);
            let lag = count(replica, SECONDS_BEHIND);
            let must_catch_up = max_lag != u32::MAX && has_relay_backlog(replica);
            is_replicating(replica)
                && !is_left_behind(replica, resource)
                && lag.is_some_and(|lag| lag <= max_lag)
                && !must_catch_up
        }
        Topology::Replication | Topology::Galera | Topology::Standalone | Topology::Unknown => true,
    };
    let mut standbys = evidence.members_where(eligible);
    standbys.retain(|id| !is_primary(writer, *id));
    standbys
}

fn is_primary(writer: &Writer, id: PodId) -> bool {
    matches!(writer, Writer::Known(primaries) if primaries.contains(&id))
}

/// Returns the highest replica lag. It is zero for a standalone server, and unknown if any replica
/// does not report it.
fn lag(evidence: &Evidence<'_>, topology: Topology, writer: &Writer) -> Option<Duration> {
    match topology {
        Topology::Galera | Topology::Unknown => return None,
        Topology::Standalone if evidence.votes() <= 1 => return Some(Duration::ZERO),
        Topology::Standalone | Topology::Replication => {}
    }
    let followers = evidence.members().filter(|(id, _)| !is_primary(writer, *id));
    let behind =
        |(_, pod): (PodId, &Pod)| count(replica_status(evidence.value(), pod), SECONDS_BEHIND);
    let lags: Option<Vec<u32>> = followers.map(behind).collect();
    let worst = lags?.into_iter().max()?;
    Some(Duration::from_secs(u64::from(worst)))
}

fn is_suspended(resource: &Value) -> bool {
    let in_status = is_not_ready_because(resource, "Suspended")
        || condition(resource, "Suspended") == Some("True");
    is_true(resource, "/spec/suspend") || in_status
}

/// Whether the resource has a Ready condition that is not True, with this reason.
fn is_not_ready_because(resource: &Value, reason: &str) -> bool {
    let mut conditions = list(resource, "/status/conditions").iter();
    conditions.any(|it| {
        text(it, "/type") == "Ready"
            && text(it, "/status") != "True"
            && text(it, "/reason") == reason
    })
}

fn describe_not_ready(resource: &Value) -> String {
    let mut conditions = list(resource, "/status/conditions").iter();
    let Some(ready) = conditions.find(|it| text(it, "/type") == "Ready") else {
        return "its Ready condition is not set".to_owned();
    };
    let status = text(ready, "/status");
    let reason = text(ready, "/reason");
    format!("its Ready condition is {status} ({reason})")
}

fn unhealthy(evidence: &Evidence<'_>, writer: &Writer) -> Option<String> {
    if !evidence.has_status() {
        return None;
    }
    let resource = evidence.value();
    let since = text(resource, "/status/currentPrimaryFailingSince");
    if !since.is_empty() {
        return Some(format!("its primary has been failing since {since}"));
    }
    if condition(resource, "Ready") != Some("True") {
        return Some(describe_not_ready(resource));
    }
    if condition(resource, "GaleraReady") == Some("False") {
        return Some("its GaleraReady condition is False".to_owned());
    }
    let stopped = |(id, pod): &(PodId, &Pod)| {
        let replica = replica_status(resource, pod);
        !is_primary(writer, *id) && !replica.is_null() && !is_replicating(replica)
    };
    let (_, pod) = evidence.members().find(stopped)?;
    Some(format!("{} is not replicating", pod.name))
}

/// Conditions that are False during an operation, each with a description.
const PROGRESS_CONDITIONS: &[(&str, &str)] = &[
    ("PrimarySwitched", "its primary is being switched"),
    ("ReplicaRecovered", "a replica is being recovered"),
    ("ScaledOut", "it is being scaled out"),
    ("BackupRestored", "a backup is being restored"),
    ("StorageResized", "its storage is being resized"),
    ("Initialized", "it is being initialized"),
];

/// Operations reported as a reason of the Ready condition or as a condition that is True, each with
/// a description.
const BUSY_REASONS: &[(&str, &str)] = &[
    ("Maintenance", "it is in maintenance"),
    ("Cordoned", "it is cordoned"),
    ("ScalingOut", "it is being scaled out"),
    ("ReplicaRecovering", "a replica is being recovered"),
    ("Updating", "it is being updated"),
];

/// Flags under `spec.maintenance` that a user may set, each with a description.
const MAINTENANCE_FLAGS: &[(&str, &str)] =
    &[("enabled", "it is in maintenance"), ("cordon", "it is cordoned")];

fn busy(evidence: &Evidence<'_>) -> Option<String> {
    let resource = evidence.value();
    let recovered = text(resource, "/status/replication/replicaToRecover");
    if !recovered.is_empty() {
        return Some(format!("the replica {recovered} is being recovered"));
    }
    let maintenance = |(field, description): &(&str, &'static str)| {
        is_true(resource, &format!("/spec/maintenance/{field}")).then_some(*description)
    };
    let in_progress = |(kind, description): &(&str, &'static str)| {
        (condition(resource, kind) == Some("False")).then_some(*description)
    };
    let busy_reason = |(reason, description): &(&str, &'static str)| {
        let found =
            condition(resource, reason) == Some("True") || is_not_ready_because(resource, reason);
        found.then_some(*description)
    };
    let found = MAINTENANCE_FLAGS.iter().find_map(maintenance);
    let found = found.or_else(|| PROGRESS_CONDITIONS.iter().find_map(in_progress));
    let found = found.or_else(|| BUSY_REASONS.iter().find_map(busy_reason));
    found.map(str::to_owned).or_else(|| backups::unfinished(evidence))
}
