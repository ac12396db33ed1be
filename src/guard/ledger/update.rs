//! Reservations for what an admitted update takes: members, and archives.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::removal::still_running;
use super::reservation::{Reservation, State, ledgers_for_groups};
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::case;
use crate::guard::members::{Departure, Manner, ToReserve};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{ArchiveClaim, GroupId, Inventory};

/// Kind of the holder. The updated object itself would be read as a workload, and may hold credentials.
const KIND: &str = "Update";

/// The spec of the holder.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
struct Taken {
    members: Vec<Member>,
    /// Names of the databases whose other members will follow.
    rollouts: Vec<String>,
    archives: Vec<ArchiveClaim>,
    quorums: Vec<QuorumBefore>,
    /// Names of the pods that a scale-down takes. A rollout stops waiting for them, also if they are down.
    leaving: Vec<String>,
}

/// The quorum of a database before a scale-down whose members keep their votes, and leave no claim. Once their pods
/// are gone, only the ledger knows of them.
#[derive(Debug, Serialize, Deserialize)]
struct QuorumBefore {
    database: String,
    votes: u32,
    members: Vec<String>,
}

impl QuorumBefore {
    fn of(departure: &Departure, inventory: &Inventory) -> Option<Self> {
        let group = inventory.group(departure.database);
        // After a scale to zero, no member is left that remembers the others.
        if departure.manner != (Manner::ScaleDown { leaves_membership: false })
            || departure.members.len() >= group.members.len()
        {
            return None;
        }

        let pods = departure.members.iter().map(|member| inventory.pod(*member));
        Some(Self {
            database: group.name.to_string(),
            votes: group.database.as_ref()?.votes_that_leave_no_trace()?,
            members: pods.map(|pod| pod.name.to_string()).collect(),
        })
    }
}

#[derive(Debug, Serialize, Deserialize)]
struct Member {
    name: String,
    created: Option<Timestamp>,
}

/// Returns the reservation for an update, and the name and the subject of each ledger that it goes into.
pub(crate) fn reserve_update(
    request: &Request,
    to_reserve: &ToReserve,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Option<(Reservation, Vec<(String, String)>)> {
    let ToReserve { departures, archives } = to_reserve;
    let databases: BTreeSet<GroupId> =
        departures.iter().map(|departure| departure.database).collect();
    let mut ledgers = ledgers_for_groups(&databases, inventory, policies);
    for ArchiveClaim { archive, .. } in archives {
        ledgers.push((format!("archive.{archive}"), format!("Archive {archive}")));
    }
    ledgers.sort();
    ledgers.dedup();
    if ledgers.is_empty() {
        return None;
    }

    // A reservation replaces one of the same name, which must happen only for a retry.
    let subject = case::subject(request);
    let mut name = subject.name;
    let mut taken = Taken { archives: archives.clone(), ..Taken::default() };
    for departure in departures {
        taken.quorums.extend(QuorumBefore::of(departure, inventory));

        let starts_rollout = departure.is_rollout();
        if starts_rollout {
            taken.rollouts.push(inventory.group(departure.database).name.to_string());
        }

        for pod in departure.members.iter().map(|member| inventory.pod(*member)) {
            name.extend([if starts_rollout { ", rolls out from " } else { ", stops " }, &pod.name]);
            if matches!(departure.manner, Manner::ScaleDown { .. }) {
                taken.leaving.push(pod.name.to_string());
            }
            taken.members.push(Member { name: pod.name.to_string(), created: pod.created });
        }
    }

    let holder = json!({
        "apiVersion": format!("{GROUP}/v1alpha1"),
        "kind": KIND,
        "metadata": {"namespace": subject.namespace, "name": name},
        "spec": taken,
    });
    let reservation = Reservation {
        object: Object::new(holder).ok()?,
        uid: String::new(),
        state: State::Tentative,
        since: now.to_string(),
        pods: Vec::new(),
    };
    Some((reservation, ledgers))
}

impl Reservation {
    pub(crate) fn is_update(&self) -> bool {
        self.object.is(GROUP, KIND)
    }

    fn taken(&self) -> Taken {
        Taken::deserialize(&self.object.value()["spec"]).unwrap_or_default()
    }

    fn databases_named(&self, name: &str, inventory: &Inventory) -> Vec<GroupId> {
        let groups = inventory.groups_in(&self.holder().namespace);
        groups.filter(|(_, group)| group.name == name).map(|(id, _)| id).collect()
    }

    /// Whether it is that of a scale-down that has taken voters which an inventory does not count.
    pub(super) fn has_uncounted_voters(&self, inventory: &Inventory) -> bool {
        self.is_update()
            && self.taken().quorums.iter().any(|before| {
                let databases = self.databases_named(&before.database, inventory);
                databases.into_iter().any(|id| inventory.has_fewer_votes(id, before.votes))
            })
    }

    /// Changes an inventory as the update will.
    pub(super) fn apply_update(&self, inventory: &mut Inventory) {
        let taken = self.taken();

        for before in &taken.quorums {
            for database in self.databases_named(&before.database, inventory) {
                inventory.mark_scaled_down(database, before.votes, &before.members);
            }
        }
        // By now the cache shows everything else.
        if self.state == State::Releasing {
            return;
        }

        for Member { name, created } in taken.members {
            if let Some(pod) = still_running(inventory, &self.holder().namespace, &name, created) {
                inventory.mark_reserved(pod);
            }
        }

        for name in &taken.leaving {
            // One that works is reserved.
            if let Some(pod) = inventory.find_pod(&self.holder().namespace, name) {
                inventory.mark_leaving_if_down(pod);
            }
        }

        for name in &taken.rollouts {
            for database in self.databases_named(name, inventory) {
                inventory.mark_rolling_out(database);
            }
        }

        inventory.claim_archives(taken.archives);
    }
}
