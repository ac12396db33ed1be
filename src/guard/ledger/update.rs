//! Short reservations for what an admitted update takes: members, and archives.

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
use crate::guard::members::ToReserve;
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
        let starts_rollout = departure.is_rollout();
        if starts_rollout {
            taken.rollouts.push(inventory.group(departure.database).name.to_string());
        }

        for pod in departure.members.iter().map(|member| inventory.pod(*member)) {
            name.extend([if starts_rollout { ", rolls out from " } else { ", stops " }, &pod.name]);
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

    /// Changes an inventory as the update will.
    pub(super) fn apply_update(&self, inventory: &mut Inventory) {
        let taken = Taken::deserialize(&self.object.value()["spec"]).unwrap_or_default();
        let namespace = &self.holder().namespace;

        for member in taken.members {
            if let Some(pod) = still_running(inventory, namespace, &member.name, member.created) {
                inventory.mark_reserved(pod);
            }
        }

        let databases = inventory.groups_in(namespace);
        let rolling: Vec<GroupId> = databases
            .filter(|(_, group)| taken.rollouts.iter().any(|name| group.name == *name))
            .map(|(id, _)| id)
            .collect();
        for database in rolling {
            inventory.mark_rolling_out(database);
        }

        inventory.claim_archives(taken.archives);
    }
}
