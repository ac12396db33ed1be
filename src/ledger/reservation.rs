//! Ledgers and their reservations. Each ledger covers one database, workload or
//! PodDisruptionBudget.
//!
//! A reservation stores the chaos object itself, which is then read like any other live object.
//! That way the worst case is computed by a single code path.

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;
use serde_json::Value;

use super::spec::{BlastLedgerSpec, HolderSpec, ReservationSpec};
use crate::inventory::{Active, GroupId, Inventory, Live, PodId, live};
use crate::judge::Verdict;
use crate::object::{Object, ObjectRef};
use crate::policy::PolicySet;
use crate::request::Request;

/// Maximum length of a Kubernetes object name.
const LONGEST_NAME: usize = 253;

const BUDGET: &str = "PodDisruptionBudget";

/// Maximum number of pods listed in a reservation.
const PODS_NAMED: usize = 20;

pub use super::spec::StateWord as State;

/// The reservation held by one admitted experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Reservation {
    /// The chaos object as it was admitted, without its status.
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
fn ledger_name(of: [&str; 3]) -> String {
    let fits = |c: char| c.is_ascii_alphanumeric() || c == '.';
    let name: String = of
        .join(".")
        .to_ascii_lowercase()
        .chars()
        .map(|c| if fits(c) { c } else { '-' })
        .take(LONGEST_NAME)
        .collect();
    name.trim_end_matches(['.', '-']).to_owned()
}

/// Returns the ledgers in which a verdict must be reserved: those of everything it may hit. Each is
/// a pair of object name and display name, sorted by object name.
#[must_use]
pub fn ledgers_of(
    verdict: &Verdict,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<(String, String)> {
    let assessment = verdict.assessment.iter();
    let impacts = assessment.flat_map(|it| &it.blast.impacts);
    let hit: BTreeSet<GroupId> = impacts.map(|impact| impact.group).collect();
    ledgers_about(&hit, inventory, policies)
}

/// Returns the ledgers that cover these databases and workloads: their own, and those of the
/// PodDisruptionBudgets they share with others, since hitting them leaves less of the budget for
/// the others. Resources that no policy protects have no ledger.
#[must_use]
pub fn ledgers_about(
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
        ledger([&group.kind, &group.namespace, &group.name])
    });
    let places = hit.iter().map(|id| inventory.group(*id).namespace.as_str());
    let places: BTreeSet<&str> = places.collect();
    let near = places
        .into_iter()
        .filter_map(|place| inventory.budgets().get(inventory.budgets_in(place)));
    let shared = near.flatten().filter(|budget| {
        let pods = budget.pods.iter();
        let groups: BTreeSet<GroupId> = pods.map(|pod| inventory.pod(*pod).group).collect();
        groups.len() > 1 && !groups.is_disjoint(hit) && groups.iter().any(is_protected)
    });
    let shared = shared.map(|it| ledger([BUDGET, &it.namespace, &it.name]));
    let mut ledgers: Vec<(String, String)> = own.chain(shared).collect();
    ledgers.sort();
    ledgers.dedup_by(|b, a| a.0 == b.0);
    ledgers
}

/// Returns the object name and display name of a resource's ledger. All units of a database share
/// one ledger.
fn ledger(of: [&str; 3]) -> (String, String) {
    let [kind, namespace, name] = of;
    (ledger_name(of), format!("{kind} {namespace}/{name}"))
}

/// Returns the healthy and the desired pod count of the resource that a ledger covers, or `None` if
/// the resource no longer exists.
#[must_use]
pub fn healthy_of(of: &str, inventory: &Inventory) -> Option<(u32, u32)> {
    let (kind, place) = of.split_once(' ')?;
    let (namespace, name) = place.split_once('/')?;
    let count = |pods: &[PodId]| {
        let healthy = pods.iter().filter(|pod| inventory.pod(**pod).healthy);
        let narrow = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        (narrow(healthy.count()), narrow(pods.len()))
    };
    if kind == BUDGET {
        let near = inventory.budgets().get(inventory.budgets_in(namespace))?;
        let budget = near.iter().find(|it| it.name == name)?;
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
pub fn reservation(
    request: &Request,
    verdict: &Verdict,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<Reservation> {
    let object = as_written(request.object.as_ref()?, &request.target.name)?;
    let found = live(std::slice::from_ref(&object), inventory);
    if found.experiments.is_empty() && found.unread.is_empty() {
        return None;
    }
    let blast = verdict.assessment.as_ref().map(|it| &it.blast);
    let witness = blast.into_iter().flat_map(|blast| &blast.witness);
    let pods = witness.take(PODS_NAMED).map(|id| inventory.pod(*id));
    Some(Reservation {
        uid: object.uid().unwrap_or_default().to_owned(),
        pods: pods
            .map(|pod| format!("{}/{}", pod.namespace, pod.name))
            .collect(),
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
    pub fn read(spec: BlastLedgerSpec) -> Result<Self, String> {
        let reservation = |it: ReservationSpec| {
            let object = Object::new(it.object).map_err(|problem| {
                format!(
                    "invalid reservation of {} {}: {problem}",
                    it.holder.kind, it.holder.name
                )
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
    pub fn write(&self) -> BlastLedgerSpec {
        let reservation = |it: &Reservation| ReservationSpec {
            holder: holder(&it.object, &it.uid),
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
    /// persisted.
    pub fn enter(&mut self, new: Reservation) {
        self.reservations.retain(|it| !it.is_ghost_of(&new));
        self.reservations.push(new);
    }

    /// Removes the reservation of a request that was denied after all. Only an exact match is
    /// removed, because another request for the same object may have succeeded.
    pub fn withdraw(&mut self, new: &Reservation) {
        self.reservations.retain(|it| it != new);
    }

    /// Returns the reservations that count against `new`: all except those it supersedes and those
    /// the inventory already counts as live.
    pub fn others<'l>(
        &'l self,
        new: &'l Reservation,
        inventory: &'l Inventory,
    ) -> impl Iterator<Item = &'l Reservation> {
        let others = self.reservations.iter().filter(|it| !it.is_ghost_of(new));
        others.filter(|it| !it.is_live_in(inventory))
    }
}

impl Reservation {
    /// Returns the chaos object that holds the reservation.
    #[must_use]
    pub fn holder(&self) -> &ObjectRef {
        self.object.reference()
    }

    /// Whether this reservation comes from the same request as `other`, or from an earlier attempt
    /// of it: the same object with the same spec, not yet observed in the cluster. A different spec
    /// under the same name is a different experiment, and either one may be the one that exists.
    fn is_ghost_of(&self, other: &Self) -> bool {
        let known = !self.uid.is_empty() && self.uid == other.uid;
        let content = |it: &Self| it.object.value().get("spec").cloned();
        self.holder() == other.holder()
            && (known || self.state == State::Tentative && content(self) == content(other))
    }

    /// Whether the object has not yet been observed in the form that was admitted. The name alone
    /// is not enough: an object that is resumed, updated or recreated has the name of one that is
    /// already cached.
    pub(crate) fn is_awaited_in(&self, inventory: &Inventory) -> bool {
        let seen = inventory.has_seen(self.holder()) && !inventory.is_behind(&self.object);
        self.state == State::Tentative && !seen
    }

    /// Whether the inventory already counts the object as live.
    fn is_live_in(&self, inventory: &Inventory) -> bool {
        inventory.is_live(self.holder()) && !self.is_awaited_in(inventory)
    }

    /// Whether both reservations are for the same object, as recorded in two ledgers.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.uid == other.uid && self.object == other.object
    }

    /// Reads the experiments of the reserved object, as far as it is readable.
    #[must_use]
    pub fn live(&self, inventory: &Inventory) -> Live {
        live(std::slice::from_ref(&self.object), inventory)
    }
}

impl fmt::Display for Reservation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = match self.state {
            State::Tentative => "it was admitted and has not been observed yet",
            State::Confirmed => "it exists in the cluster",
            State::Releasing => "it has ended, but not all of its victims have recovered",
        };
        write!(
            f,
            "{} (admitted at {}) counts as live: {state}",
            self.holder(),
            self.since
        )
    }
}

/// Returns a copy of the inventory in which the reserved experiments count as live.
#[must_use]
pub fn promised<'r>(
    inventory: &Inventory,
    reservations: impl IntoIterator<Item = &'r Reservation>,
) -> Inventory {
    let mut more: Vec<Active> = Vec::new();
    let mut unread = Vec::new();
    for reservation in reservations {
        let live = reservation.live(inventory);
        more.extend(live.experiments);
        unread.extend(live.unread);
    }
    inventory.with_reserved(more, unread)
}

fn holder(object: &Object, uid: &str) -> HolderSpec {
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
const METADATA: &[&str] = &[
    "name",
    "namespace",
    "uid",
    "resourceVersion",
    "labels",
    "annotations",
    "creationTimestamp",
    "ownerReferences",
];

/// Returns the object as its author wrote it, under its assigned name. The status is dropped
/// because it would describe an earlier object.
fn as_written(object: &Object, name: &str) -> Option<Object> {
    let mut value = object.value().clone();
    let fields = value.as_object_mut()?;
    fields.remove("status");
    let metadata = fields.get_mut("metadata")?.as_object_mut()?;
    metadata.retain(|key, _| METADATA.contains(&key.as_str()));
    metadata.insert("name".to_owned(), Value::from(name));
    let written = Object::new(value).ok()?;
    Some(written.in_namespace(&object.reference().namespace))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a confirmed reservation with the given UID and mode.
    fn kill(uid: &str, mode: &str) -> Reservation {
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
    fn a_reservation_says_whose_it_is_and_since_when() {
        let told = "PodChaos db/kill (admitted at ten) counts as live: it exists in the cluster";
        assert_eq!(kill("", "one").to_string(), told);
        let over = Reservation {
            state: State::Releasing,
            ..kill("", "one")
        };
        let told = "(admitted at ten) counts as live: it has ended, but not all of its victims have recovered";
        assert_eq!(over.to_string(), format!("PodChaos db/kill {told}"));
    }

    #[test]
    fn a_change_takes_the_place_of_what_is_known_to_be_the_same_object() {
        // Without a UID the two cannot be identified as the same object.
        for (before, after, expected) in [("a", "a", true), ("a", "b", false), ("", "", false)] {
            let is_ghost = kill(before, "one").is_ghost_of(&kill(after, "all"));
            assert_eq!(is_ghost, expected, "{before:?} {after:?}");
        }
    }

    #[test]
    fn what_stands_in_two_ledgers_is_the_same_by_its_uid_and_its_content() {
        let one = kill("a", "one");
        for (uid, mode, expected) in [("a", "one", true), ("b", "one", false), ("a", "all", false)]
        {
            assert_eq!(one.is_same(&kill(uid, mode)), expected, "{uid} {mode}");
        }
    }

    #[test]
    fn the_name_of_a_ledger_has_nothing_in_it_that_no_object_may_be_called() {
        let name = ledger_name(["StatefulSet", "db", "a:b_c-d"]);
        assert_eq!(name, "statefulset.db.a-b-c-d");
    }
}
