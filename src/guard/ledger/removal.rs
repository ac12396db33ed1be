//! Short reservations for pods and claims that are being removed. They last until every replica's cache
//! shows the removal, so that concurrent requests cannot add up to a breach.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::json;

use super::reservation::{Reservation, State};
use super::{RELEASE_TIMEOUT, TENTATIVE_TIMEOUT};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Operation, Request};
use crate::guard::judge::Verdict;
use crate::model::assessment::age_of;
use crate::model::inventory::{CLAIM, ClaimState, DisruptionBudget, GroupId, Inventory, PodId};

/// Time after which the API server can no longer carry out a request that firebreak has admitted. It calls all webhooks
/// at once, and waits for the slowest for at most 30 seconds.
const ADMISSION_TIMEOUT: Duration = Duration::from_secs(33);
/// Time after which an eviction counts as refused if a budget holds its pod. It is shorter than the five seconds after
/// which a drain retries, or that eviction would keep all other members from going.
pub(crate) const REFUSAL_TIMEOUT: Duration = Duration::from_secs(3);
/// Time for which a removal stays reserved, so that every cache can show it.
pub(crate) const REMOVAL_TIMEOUT: Duration = Duration::from_secs(45);

/// Kind of the holder for a pod, however that is removed. A Pod would be read as a workload.
const EVICTION: &str = "Eviction";

/// Key in the holder's spec. The eviction names no UID, so it takes whichever pod has the name when it is carried out.
const BY_NAME: &str = "byName";
/// Key in the holder's spec. Another request for the pod was admitted while this eviction may have been held up, so
/// the end of the pod does not show that this one is over.
const OVERTAKEN: &str = "overtaken";

/// Returns the reservation for a request that removes a pod or a claim of a database, and that database.
pub(crate) fn reserve_removal(
    request: &Request,
    verdict: &Verdict,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<(Reservation, GroupId)> {
    let (holder, group) = if verdict
        .assessment
        .iter()
        .any(|assessed| assessed.experiment.is_removal())
    {
        let ObjectRef { namespace, name, .. } = &request.target;
        let pod = inventory.pod(inventory.find_pod(namespace, name)?);
        let created = request.old_object.as_ref().and_then(creation_time).or(pod.created);
        let metadata = json!({"namespace": namespace, "name": name, "creationTimestamp": created});
        let mut holder = json!({"apiVersion": "policy/v1", "kind": EVICTION, "metadata": metadata});
        if evicts_by_name(request) {
            holder["spec"] = json!({BY_NAME: true});
        }
        (holder, pod.group)
    } else {
        let claim = request.old_object.as_ref().filter(|old| {
            old.is("", CLAIM) && request.operation == Operation::Delete && verdict.passed.is_none()
        })?;
        let ObjectRef { namespace, name, .. } = claim.reference();
        let metadata = json!({"namespace": namespace, "name": name, "creationTimestamp": creation_time(claim)});
        (
            json!({"apiVersion": "v1", "kind": CLAIM, "metadata": metadata}),
            inventory.database_with_claim(namespace, name)?,
        )
    };
    let reservation = Reservation {
        object: Object::new(holder).ok()?,
        uid: String::new(),
        state: State::Tentative,
        since: now.to_string(),
        pods: Vec::new(),
    };
    Some((reservation, group))
}

fn evicts_by_name(request: &Request) -> bool {
    let eviction = request.object.as_ref().filter(|object| object.is("policy", EVICTION));
    eviction
        .is_some_and(|eviction| eviction.at(&["deleteOptions", "preconditions", "uid"]).is_none())
}

fn creation_time(object: &Object) -> Option<Timestamp> {
    object.value()["metadata"]["creationTimestamp"].as_str()?.parse().ok()
}

/// Returns the pod of this name, if an inventory shows it as healthy, and it is not a newer one.
pub(super) fn still_running(
    inventory: &Inventory,
    namespace: &str,
    name: &str,
    created: Option<Timestamp>,
) -> Option<PodId> {
    inventory.find_pod(namespace, name).filter(|id| {
        let pod = inventory.pod(*id);
        pod.healthy && pod.created <= created
    })
}

impl Reservation {
    /// Returns the pod or the claim that is being removed, unless the reservation is one of chaos.
    pub(crate) fn removed_object(&self) -> Option<ObjectRef> {
        let kind = match self.holder().kind.as_str() {
            EVICTION => "Pod",
            CLAIM => CLAIM,
            _ => return None,
        };
        Some(ObjectRef { group: String::new(), kind: kind.to_owned(), ..self.holder().clone() })
    }

    /// Whether it is the reservation of maintenance or of an update, and not of chaos.
    pub(crate) fn is_removal(&self) -> bool {
        self.removed_object().is_some() || self.is_update()
    }

    /// Returns the member that loses its pod or its claim.
    pub(crate) fn removed_member(&self, inventory: &Inventory) -> Option<PodId> {
        let ObjectRef { kind, namespace, name, .. } = self.removed_object()?;
        if kind != CLAIM {
            return inventory.find_pod(&namespace, &name);
        }
        let data = inventory.data(inventory.database_with_claim(&namespace, &name)?)?;
        data.volumes.iter().find(|volume| volume.claim == *name)?.member
    }

    /// Whether it is that of a removal so long ago that no leader can be maintaining the ledger.
    pub(crate) fn has_outlasted_removal(&self, now: Timestamp) -> bool {
        let age = self.since.parse().ok().and_then(|since| age_of(since, now));
        let is_releasing = self.state == State::Releasing;
        let limit = TENTATIVE_TIMEOUT + if is_releasing { RELEASE_TIMEOUT } else { Duration::ZERO };
        self.is_removal() && age.is_some_and(|age| age > limit)
    }

    /// Whether the `current` pod or claim shows that the API server has not carried out the removal so far.
    pub(crate) fn is_outstanding(&self, current: &Object) -> bool {
        !current.is_terminating() && creation_time(current) == creation_time(&self.object)
    }

    /// Returns the time after which a removal that has not happened never will.
    pub(crate) fn refusal_timeout(&self, inventory: &Inventory) -> Duration {
        if self.holding_budget(inventory).is_some() { REFUSAL_TIMEOUT } else { ADMISSION_TIMEOUT }
    }

    /// Returns a PodDisruptionBudget for which the API server would refuse the eviction of its pod.
    pub(crate) fn holding_budget<'i>(
        &self,
        inventory: &'i Inventory,
    ) -> Option<&'i DisruptionBudget> {
        let pod = self.unseen_pod(inventory)?;
        inventory.budgets_of(&self.holder().namespace).iter().find(|budget| {
            let healthy = budget.pods.iter().filter(|pod| inventory.pod(**pod).healthy).count();
            budget.pods.contains(&pod) && healthy <= budget.min_healthy as usize
        })
    }

    fn has_flag(&self, key: &str) -> bool {
        self.object.value()["spec"][key] == true
    }

    /// Returns what must stay of this reservation when `new`, for the same pod, replaces it.
    pub(super) fn overtaken_by(&self, new: &Self) -> Option<Self> {
        if self.has_flag(OVERTAKEN) {
            return Some(self.clone());
        }
        // If the pod is a newer one, nothing but this eviction has removed the earlier one.
        if !self.has_flag(BY_NAME) || creation_time(&self.object) != creation_time(&new.object) {
            return None;
        }

        let mut holder = self.object.value().clone();
        holder["spec"][OVERTAKEN] = true.into();
        Some(Self { object: Object::new(holder).ok()?, ..self.clone() })
    }

    /// Returns the pod that the request can still take.
    fn unseen_pod(&self, inventory: &Inventory) -> Option<PodId> {
        let holder = Some(self.holder()).filter(|holder| holder.kind == EVICTION)?;
        let created = creation_time(&self.object);
        if !self.has_flag(BY_NAME) {
            return still_running(inventory, &holder.namespace, &holder.name, created);
        }

        // A pod that is down for another reason may be back before its eviction is carried out.
        let id = inventory.find_pod(&holder.namespace, &holder.name)?;
        let pod = inventory.pod(id);
        let is_same_pod = pod.created <= created && !pod.is_terminating();
        (is_same_pod || self.has_flag(OVERTAKEN)).then_some(id)
    }

    /// Whether it is the removal of a pod that an inventory shows already.
    pub(super) fn is_removal_seen_in(&self, inventory: &Inventory) -> bool {
        self.holder().kind == EVICTION && self.unseen_pod(inventory).is_none()
    }

    /// Changes an inventory as the removal will.
    pub(super) fn apply_removal(&self, inventory: &mut Inventory) {
        if self.is_update() {
            return self.apply_update(inventory);
        }

        if let Some(pod) = self.unseen_pod(inventory) {
            inventory.mark_reserved(pod);
        }

        let ObjectRef { kind, namespace, name, .. } = self.holder();
        if let Some(id) = inventory.database_with_claim(namespace, name).filter(|_| kind == CLAIM) {
            *inventory = inventory.with_claim_states(id, |volume| {
                if volume.claim == *name { ClaimState::Terminating } else { volume.state }
            });
        }
    }
}
