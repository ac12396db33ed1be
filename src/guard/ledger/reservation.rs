//! Ledgers and their reservations. Each ledger covers one database, workload or
//! PodDisruptionBudget.
//!
//! A reservation stores the chaos object itself, which is then read like any other live object.
//! That way the worst case is computed by a single code path.

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;

use crate::api::ledger::{BlastLedgerSpec, HolderSpec, ReservationSpec};
use crate::base::calendar::format_duration;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::Request;
use crate::guard::judge::Verdict;
use crate::guard::policy::PolicySet;
use crate::guard::policy::runs::FENCE_ANNOTATION;
use crate::model::inventory::{ActiveExperiment, GroupId, Inventory, LiveChaos, PodId, find_live};
use crate::model::redact;

/// Maximum length of a Kubernetes object name.
const MAX_NAME_LEN: usize = 253;

const PDB_KIND: &str = "PodDisruptionBudget";

/// Maximum number of pods listed in a reservation.
const MAX_LISTED_PODS: usize = 20;

pub use crate::api::ledger::ReservationState as State;

/// The reservation held by one admitted experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Reservation {
    /// The chaos object as it was admitted, without its status and its possible credentials.
    pub object: Object,
    /// UID of the chaos object; empty if unknown.
    pub uid: String,
    /// Lifecycle state of the reservation.
    pub state: State,
    /// Time of admission, by the clock of the replica that admitted the object.
    pub since: String,
    /// Pods that the experiment may hit in the worst case.
    pub pods: Vec<String>,
}

/// The reservations on one database, workload or PodDisruptionBudget.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Ledger {
    /// Display name of the resource that the ledger covers, such as `StatefulSet payments/ledger`.
    pub of: String,
    /// Number of healthy pods before the first reservation; `None` if it was not recorded.
    pub healthy: Option<u32>,
    /// The reservations, oldest first.
    pub reservations: Vec<Reservation>,
}

/// Builds a ledger's object name from the kind, namespace and name of a resource.
///
/// Two resources whose names truncate to the same string share a ledger. That is harmless, because
/// each reservation is judged against whatever it actually reaches.
fn ledger_name(resource: [&str; 3]) -> String {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || c == '.';
    let name: String = resource
        .join(".")
        .to_ascii_lowercase()
        .chars()
        .map(|c| if is_allowed(c) { c } else { '-' })
        .take(MAX_NAME_LEN)
        .collect();
    name.trim_end_matches(['.', '-']).to_owned()
}

/// Returns the ledgers in which a verdict must be reserved: those of everything it may hit. Each is
/// a pair of object name and display name, sorted by object name.
#[must_use]
pub fn ledgers_for_verdict(
    verdict: &Verdict,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<(String, String)> {
    let assessment = verdict.assessment.iter();
    let impacts = assessment.flat_map(|it| &it.blast.impacts);
    let hit: BTreeSet<GroupId> = impacts.map(|impact| impact.group).collect();
    ledgers_for_groups(&hit, inventory, policies)
}

/// Returns the ledgers that cover these databases and workloads: their own, and those of the
/// PodDisruptionBudgets they share with others, since hitting them leaves less of the budget for
/// the others. Resources that no policy protects have no ledger.
#[must_use]
pub(crate) fn ledgers_for_groups(
    hit: &BTreeSet<GroupId>,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<(String, String)> {
    let is_protected = |id: &GroupId| {
        let mut policies = policies.policies().iter();
        policies.any(|policy| policy.protects.covers(inventory.group(*id), &[], inventory))
    };
    let protected = hit.iter().copied().filter(is_protected);
    let own = protected.map(|id| {
        let group = inventory.group(id);
        ledger_identity([&group.kind, &group.namespace, &group.name])
    });
    let namespaces = hit.iter().map(|id| inventory.group(*id).namespace.as_str());
    let namespaces: BTreeSet<&str> = namespaces.collect();
    let budgets = namespaces.into_iter().flat_map(|namespace| inventory.budgets_of(namespace));
    let shared = budgets.filter(|budget| {
        let pods = budget.pods.iter();
        let groups: BTreeSet<GroupId> = pods.map(|pod| inventory.pod(*pod).group).collect();
        groups.len() > 1 && !groups.is_disjoint(hit) && groups.iter().any(is_protected)
    });
    let shared = shared.map(|it| ledger_identity([PDB_KIND, &it.namespace, &it.name]));
    let mut ledgers: Vec<(String, String)> = own.chain(shared).collect();
    ledgers.sort();
    ledgers.dedup_by(|b, a| a.0 == b.0);
    ledgers
}

/// Returns the object name and display name of a resource's ledger. All units of a database share
/// one ledger.
fn ledger_identity(resource: [&str; 3]) -> (String, String) {
    let [kind, namespace, name] = resource;
    (ledger_name(resource), format!("{kind} {namespace}/{name}"))
}

/// Returns the healthy and the desired pod count of the resource that a ledger covers, or `None` if
/// the resource no longer exists.
#[must_use]
pub fn pod_health(resource: &str, inventory: &Inventory) -> Option<(u32, u32)> {
    let (kind, qualified_name) = resource.split_once(' ')?;
    let (namespace, name) = qualified_name.split_once('/')?;
    let count = |pods: &[PodId]| {
        let healthy = pods.iter().filter(|pod| inventory.pod(**pod).healthy);
        let narrow = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        (narrow(healthy.count()), narrow(pods.len()))
    };
    if kind == PDB_KIND {
        let budgets = inventory.budgets_of(namespace);
        let budget = budgets.iter().find(|it| it.name == name)?;
        return Some(count(&budget.pods));
    }
    let groups = inventory.groups_in(namespace).map(|(_, group)| group);
    let units = groups.filter(|it| it.kind == kind && it.name == name);
    let counts = units.map(|unit| {
        let (healthy, pods) = count(&unit.members);
        (healthy, pods.max(unit.size))
    });
    counts.reduce(|one, other| (one.0 + other.0, one.1 + other.1))
}

/// Builds the reservation for the object of an admitted request. Returns `None` if the object would
/// not be live by itself, such as a schedule, whose runs are separate objects.
#[must_use]
pub fn build_reservation(
    request: &Request,
    verdict: &Verdict,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<Reservation> {
    let object =
        redact::for_reservation(strip_for_storage(request)?, inventory.referenced_objects());
    let chaos = find_live(std::slice::from_ref(&object), inventory);
    if chaos.experiments.is_empty() && chaos.unread.is_empty() {
        return None;
    }
    let blast = verdict.assessment.as_ref().map(|it| &it.blast);
    let witness = blast.into_iter().flat_map(|blast| &blast.witness);
    let pods = witness.take(MAX_LISTED_PODS).map(|id| inventory.pod(*id));
    Some(Reservation {
        uid: object.uid().unwrap_or_default().to_owned(),
        pods: pods.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect(),
        object,
        state: State::Tentative,
        since: now.to_string(),
    })
}

impl Ledger {
    /// Parses a stored ledger.
    ///
    /// # Errors
    /// Returns a message if a stored chaos object is not a valid object. What it reserved is then
    /// unknown.
    pub fn from_spec(spec: BlastLedgerSpec) -> Result<Self, String> {
        let reservation = |it: ReservationSpec| {
            let object = Object::new(it.object).map_err(|problem| {
                format!("invalid reservation of {} {}: {problem}", it.holder.kind, it.holder.name)
            })?;
            Ok(Reservation {
                object,
                uid: it.holder.uid,
                state: it.state,
                since: it.since,
                pods: it.pods,
            })
        };
        let reservations = spec.reservations.into_iter().map(reservation);
        Ok(Self {
            of: spec.of,
            healthy: spec.healthy,
            reservations: reservations.collect::<Result<_, String>>()?,
        })
    }

    /// Converts the ledger to its stored form.
    #[must_use]
    pub fn to_spec(&self) -> BlastLedgerSpec {
        let reservation = |it: &Reservation| ReservationSpec {
            holder: holder_spec(&it.object, &it.uid),
            state: it.state,
            since: it.since.clone(),
            pods: it.pods.clone(),
            object: it.object.value().clone(),
        };
        BlastLedgerSpec {
            of: self.of.clone(),
            healthy: self.healthy,
            reservations: self.reservations.iter().map(reservation).collect(),
        }
    }

    /// Adds a reservation, replacing any that it supersedes. Otherwise a retry would be denied
    /// because of its own earlier attempt, whose response was lost or whose object was never
    /// persisted. Only the latest eviction that may still be under way stays.
    pub fn insert(&mut self, new: Reservation) {
        let superseded = self.reservations.extract_if(.., |earlier| earlier.is_superseded_by(&new));
        let overtaken = superseded.filter_map(|earlier| earlier.overtaken_by(&new)).last();

        self.reservations.extend(overtaken);
        self.reservations.push(new);
    }

    /// Removes the reservation of a request that was denied after all. Only an exact match is
    /// removed, because another request for the same object may have succeeded.
    pub fn withdraw(&mut self, new: &Reservation) {
        self.reservations.retain(|it| it != new);
    }

    /// Returns the reservations that count against `new`: all except those it supersedes and those
    /// the inventory already counts as live.
    pub(crate) fn others<'l>(
        &'l self,
        new: &'l Reservation,
        inventory: &'l Inventory,
    ) -> impl Iterator<Item = &'l Reservation> {
        let others = self.reservations.iter().filter(|it| !it.is_superseded_by(new));
        others.filter(|other| !other.is_live_in(inventory) && !other.is_removal_seen_in(inventory))
    }
}

impl Reservation {
    /// Returns the chaos object that holds the reservation.
    #[must_use]
    pub fn holder(&self) -> &ObjectRef {
        self.object.reference()
    }

    /// Whether `other` replaces this reservation. Both must have the same holder, and either the
    /// same known UID (an update), or the same spec while this one is still tentative (a retry).
    /// Without a matching UID, a different spec under the same name is a different experiment, and
    /// either one may be the one that exists.
    fn is_superseded_by(&self, other: &Self) -> bool {
        let same_uid = !self.uid.is_empty() && self.uid == other.uid;
        // The API server adds to the spec of a Job, so that of a run is known by its fence.
        let content = |Self { object, .. }: &Self| {
            let fence = object.annotation(FENCE_ANNOTATION).filter(|_| object.is("batch", "Job"));
            fence.map(Into::into).or_else(|| object.value().get("spec").cloned())
        };
        self.holder() == other.holder()
            && (same_uid
                || self.is_removal()
                || self.state == State::Tentative && content(self) == content(other))
    }

    /// Whether the object has not yet been observed in the form that was admitted. The name alone
    /// is not enough: an object that is resumed, updated or recreated has the name of one that is
    /// already cached.
    pub(crate) fn is_unobserved_in(&self, inventory: &Inventory) -> bool {
        let seen = inventory.has_chaos_object(self.holder()) && !inventory.is_behind(&self.object);
        self.state == State::Tentative && !seen
    }

    /// Whether the inventory already counts the object as live.
    fn is_live_in(&self, inventory: &Inventory) -> bool {
        inventory.is_live(self.holder()) && !self.is_unobserved_in(inventory)
    }

    /// Whether both reservations are for the same object, as recorded in two ledgers.
    #[must_use]
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.uid == other.uid && self.object == other.object
    }

    /// Reads the experiments of the reserved object, as far as it is readable.
    #[must_use]
    pub fn live(&self, inventory: &Inventory) -> LiveChaos {
        find_live(std::slice::from_ref(&self.object), inventory)
    }
}

impl fmt::Display for Reservation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(object) = self.removed_object() {
            return write!(
                f,
                "{object} counts as gone: its removal was reserved at {}",
                self.since
            );
        }
        if self.is_update() {
            let ObjectRef { namespace, name, .. } = self.holder();
            return write!(f, "an update of {namespace}/{name} was reserved at {}", self.since);
        }

        let state = match self.state {
            State::Tentative => "it was admitted and has not been observed yet",
            State::Confirmed => "it exists in the cluster",
            State::Releasing => &format!(
                "it has ended, but not all of its victims have recovered; they are awaited for {} at most",
                format_duration(super::RELEASE_TIMEOUT)
            ),
        };
        write!(f, "{} (admitted at {}) counts as live: {state}", self.holder(), self.since)
    }
}

/// Returns a copy of the inventory in which the reserved experiments count as live, and the reserved pods
/// and claims as gone.
#[must_use]
pub(crate) fn with_reservations<'r>(
    inventory: &Inventory,
    reservations: impl IntoIterator<Item = &'r Reservation>,
) -> Inventory {
    let mut more: Vec<ActiveExperiment> = Vec::new();
    let mut unread = Vec::new();
    let (removals, experiments): (Vec<&Reservation>, Vec<&Reservation>) =
        reservations.into_iter().partition(|reservation| reservation.is_removal());
    for reservation in experiments {
        let live = reservation.live(inventory);
        more.extend(live.experiments);
        unread.extend(live.unread);
    }
    let mut reserved = inventory.with_reserved(more, unread);
    for removal in removals {
        removal.apply_removal(&mut reserved);
    }
    reserved
}

fn holder_spec(object: &Object, uid: &str) -> HolderSpec {
    let reference = object.reference();
    HolderSpec {
        api_version: reference.api_version(),
        kind: reference.kind.clone(),
        namespace: reference.namespace.clone(),
        name: reference.name.clone(),
        uid: uid.to_owned(),
    }
}

/// Metadata fields that a reader may use. `resourceVersion` is the version that an update replaces.
const RETAINED_METADATA: &[&str] = &[
    "name",
    "namespace",
    "uid",
    "resourceVersion",
    "labels",
    "annotations",
    "creationTimestamp",
    "ownerReferences",
];

/// Key in the metadata of a reserved object for the user of the admitted request. An annotation could be forged,
/// because the releases that record no user store the author's annotations.
pub(crate) const ADMITTED_USER: &str = "admittedUser";

/// Returns the object of a request as its author wrote it, under its assigned name. The status is dropped
/// because it would describe an earlier object.
fn strip_for_storage(request: &Request) -> Option<Object> {
    let object = request.object.as_ref()?;
    let mut value = object.value().clone();
    let fields = value.as_object_mut()?;
    fields.remove("status");
    let metadata = fields.get_mut("metadata")?.as_object_mut()?;
    metadata.retain(|key, _| RETAINED_METADATA.contains(&key.as_str()));
    metadata.insert("name".to_owned(), request.target.name.as_str().into());
    metadata.insert(ADMITTED_USER.to_owned(), request.user.name.as_str().into());
    let stripped = Object::new(value).ok()?;
    Some(stripped.in_namespace(&object.reference().namespace))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a confirmed reservation with the given UID and mode.
    fn pod_kill_reservation(uid: &str, mode: &str) -> Reservation {
        let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "kill", "namespace": "db"}, "spec": {"mode": mode}});
        Reservation {
            object: Object::new(object).unwrap(),
            uid: uid.to_owned(),
            state: State::Confirmed,
            since: "ten".to_owned(),
            pods: Vec::new(),
        }
    }

    #[test]
    fn display_shows_holder_state_and_admission_time() {
        let expected =
            "PodChaos db/kill (admitted at ten) counts as live: it exists in the cluster";
        assert_eq!(pod_kill_reservation("", "one").to_string(), expected);
        let over = Reservation { state: State::Releasing, ..pod_kill_reservation("", "one") };
        let expected = "(admitted at ten) counts as live: it has ended, but not all of its victims have recovered; they are awaited for 30m at most";
        assert_eq!(over.to_string(), format!("PodChaos db/kill {expected}"));
    }

    #[test]
    fn job_of_a_run_supersedes_its_reservation_despite_defaults() {
        let job = |fence: &str, spec| {
            let object = json!({"apiVersion": "batch/v1", "kind": "Job", "spec": spec,
                "metadata": {"name": "lock", "namespace": "db", "annotations": {FENCE_ANNOTATION: fence}}});
            Reservation {
                object: Object::new(object).unwrap(),
                state: State::Tentative,
                ..pod_kill_reservation("", "one")
            }
        };
        assert!(job("1", json!({})).is_superseded_by(&job("1", json!({"parallelism": 1}))));
        assert!(!job("1", json!({})).is_superseded_by(&job("2", json!({}))));
    }

    #[test]
    fn update_supersedes_reservation_with_same_uid() {
        // Without a UID the two cannot be identified as the same object.
        for (before, after, expected) in [("a", "a", true), ("a", "b", false), ("", "", false)] {
            let superseded = pod_kill_reservation(before, "one")
                .is_superseded_by(&pod_kill_reservation(after, "all"));
            assert_eq!(superseded, expected, "{before:?} {after:?}");
        }
    }

    #[test]
    fn is_same_compares_uid_and_content() {
        let one = pod_kill_reservation("a", "one");
        for (uid, mode, expected) in [("a", "one", true), ("b", "one", false), ("a", "all", false)]
        {
            assert_eq!(one.is_same(&pod_kill_reservation(uid, mode)), expected, "{uid} {mode}");
        }
    }

    #[test]
    fn ledger_name_replaces_invalid_characters() {
        let name = ledger_name(["StatefulSet", "db", "a:b_c-d"]);
        assert_eq!(name, "statefulset.db.a-b-c-d");
    }
}
