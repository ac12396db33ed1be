//! The pages of the ledger: who holds how much of one database or workload.
//!
//! A reservation keeps the chaos object itself, and what it may do is read from it as from any other
//! live object, so that there is no second way to compute a worst case.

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

/// Longest name of an object in Kubernetes.
const LONGEST_NAME: usize = 253;

/// The kind of a budget.
const BUDGET: &str = "PodDisruptionBudget";

/// How many pods a reservation names.
const PODS_NAMED: usize = 20;

pub use super::spec::StateWord as State;

/// What one experiment is promised.
#[derive(Debug, Clone, PartialEq)]
pub struct Reservation {
    /// The chaos object as it was admitted, without its status.
    pub object: Object,
    /// Its uid, empty where it is not known.
    pub uid: String,
    /// Where it is in its life.
    pub state: State,
    /// When it was admitted, by the clock of whoever admitted it.
    pub since: String,
    /// Pods that it may hit at worst.
    pub pods: Vec<String>,
}

/// What is promised of one database or workload.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Ledger {
    /// Which, as people call it.
    pub of: String,
    /// How many of its pods were healthy before anything was promised; `None` where that was not written down.
    pub healthy: Option<u32>,
    /// The reservations, oldest first.
    pub reservations: Vec<Reservation>,
}

/// The name of the ledger of a resource: its kind, namespace and name. Two whose names are cut to the same share one,
/// which is harmless: what is in it is judged against whatever it reaches.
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

/// The ledgers in which a verdict has to be entered, by name and in order, and what each is of: those about all that it
/// may hit.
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

/// The ledgers that are about these databases and workloads: their own, and those of the budgets that they share with
/// others, of which less is left for them when these are hit. Where no policy protects what a ledger is about, there is none.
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

/// The ledger of a resource: its name, and what people call what it is of. The units of a database have one together.
fn ledger(of: [&str; 3]) -> (String, String) {
    let [kind, namespace, name] = of;
    (ledger_name(of), format!("{kind} {namespace}/{name}"))
}

/// How many pods are healthy of what a ledger is of, and how many there should be; none where it is there no more.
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

/// What the object of an admitted request has to be promised; `None` where it would not be live in the
/// cluster by itself, such as a schedule, whose runs are objects of their own.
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
    /// The ledger as it is kept.
    ///
    /// # Errors
    /// When an object in it is none; a phrase says so. What it was promised is not known then.
    pub fn read(spec: BlastLedgerSpec) -> Result<Self, String> {
        let reservation = |it: ReservationSpec| {
            let object = Object::new(it.object).map_err(|problem| {
                format!(
                    "the reservation of {} {}: {problem}",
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

    /// How it is kept.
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

    /// Enters a reservation. The same one, entered for a request that was never answered or never
    /// carried out, makes way for it: nobody is denied by his own ghost.
    pub fn enter(&mut self, new: Reservation) {
        self.reservations.retain(|it| !it.is_ghost_of(&new));
        self.reservations.push(new);
    }

    /// Takes back what was entered for a request that is denied after all, and nothing else: another
    /// request for the same object may have been carried out.
    pub fn withdraw(&mut self, new: &Reservation) {
        self.reservations.retain(|it| it != new);
    }

    /// What the ledger holds against `new`: everything but its own ghosts, and what the inventory knows
    /// to be live anyway.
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
    /// The chaos object.
    #[must_use]
    pub fn holder(&self) -> &ObjectRef {
        self.object.reference()
    }

    /// Whether this was entered for the same request as `other`, or for an earlier try of it: the same
    /// object with the same content, that nobody has seen in the cluster. Another content under the same
    /// name is another experiment, of which either may be the one that exists.
    fn is_ghost_of(&self, other: &Self) -> bool {
        let known = !self.uid.is_empty() && self.uid == other.uid;
        let content = |it: &Self| it.object.value().get("spec").cloned();
        self.holder() == other.holder()
            && (known || self.state == State::Tentative && content(self) == content(other))
    }

    /// Whether nobody has seen the object yet as it was admitted. One that goes on, was changed or was made anew has
    /// the name of one that is known.
    pub(crate) fn is_awaited_in(&self, inventory: &Inventory) -> bool {
        let seen = inventory.has_seen(self.holder()) && !inventory.is_behind(&self.object);
        self.state == State::Tentative && !seen
    }

    /// Whether the inventory counts it as live already.
    fn is_live_in(&self, inventory: &Inventory) -> bool {
        inventory.is_live(self.holder()) && !self.is_awaited_in(inventory)
    }

    /// Whether the two are of one object, entered in two ledgers.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.uid == other.uid && self.object == other.object
    }

    /// What it does, as far as that can be read.
    #[must_use]
    pub fn live(&self, inventory: &Inventory) -> Live {
        live(std::slice::from_ref(&self.object), inventory)
    }
}

impl fmt::Display for Reservation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = match self.state {
            State::Tentative => "was admitted",
            State::Confirmed => "is in the cluster",
            State::Releasing => "is over, and its victims are not all back,",
        };
        write!(
            f,
            "{} {state} since {} and counts as live",
            self.holder(),
            self.since
        )
    }
}

/// The inventory with what `reservations` hold live in it.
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

/// What of an object's metadata a reader may look at. Its version is that which a change takes the place of.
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

/// The object as its author wrote it, under the name that it was given: a status would say what became
/// of an earlier one.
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

    /// The reservation of an experiment that is in the cluster, with this uid and mode.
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
        let told = "PodChaos db/kill is in the cluster since ten and counts as live";
        assert_eq!(kill("", "one").to_string(), told);
        let over = Reservation {
            state: State::Releasing,
            ..kill("", "one")
        };
        let told = "is over, and its victims are not all back, since ten and counts as live";
        assert_eq!(over.to_string(), format!("PodChaos db/kill {told}"));
    }

    #[test]
    fn a_change_takes_the_place_of_what_is_known_to_be_the_same_object() {
        // Without a uid nobody knows that.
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
