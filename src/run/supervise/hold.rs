//! Keeps ended chaos ended when a GitOps controller applies it again.
//!
//! A denial would fail the whole sync, and with it the fix of an incident. So the object is admitted
//! in its stopped state, wherever it has one.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::existing::{ChaosObject, ExistingChaos};
use super::stop::{STOPPED_BY, StopCause, StopMethod};
use crate::base::advice::{advice, command};
use crate::base::gitops::Deployer;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::Request;
use crate::chaos::{self, ReferencedObjects};
use crate::guard::judge::is_in_scope;
use crate::model::inventory::Inventory;
use crate::model::inventory::STOPPED_BY_STOP;
use crate::run::state::STOP_REASON;

/// API groups of the objects that can be held. The first two are also held when they are created.
pub(crate) const HELD_GROUPS: [&str; 4] =
    ["chaos-mesh.org", "litmuschaos.io", "argoproj.io", "batch"];

/// A change to the object of a request, and the warning that explains it.
#[derive(Debug)]
pub(crate) struct Hold {
    pub(crate) patch: json_patch::Patch,
    pub(crate) warning: String,
}

/// Returns the change that keeps a sync from starting stopped or finished chaos.
pub(crate) fn hold(request: &Request, inventory: &Inventory) -> Option<Hold> {
    let sent = request.object.as_ref().filter(|sent| !sent.is_terminating())?;
    let judged = request.old_object.as_ref().unwrap_or(sent);
    let existing = ExistingChaos::find([judged].into_iter(), inventory);
    let chaos = existing.get(judged.reference())?;
    let method = StopMethod::of(chaos);
    if !matches!(method, StopMethod::Set(_)) || method.is_requested(sent) {
        return None;
    }
    let (change, state) = match &request.old_object {
        Some(stored) if !method.is_requested(stored) => return None,
        Some(stored) => match recorded_cause(stored) {
            Some(cause) => (method.patch(stored, &cause), format!("stopped by {}", cause.by)),
            None if is_same_engine(stored, sent) => {
                (json!({"spec": {"engineState": "stop"}}), "finished or stopped".to_owned())
            }
            None => return None,
        },
        None => {
            let cause = covering_stop(chaos, inventory)?;
            (method.patch(sent, &cause), format!("stopped by {}", cause.by))
        }
    };
    let mut held = sent.value().clone();
    json_patch::merge(&mut held, &change);
    let ObjectRef { kind, namespace, name, .. } = &request.target;
    Some(Hold {
        patch: json_patch::diff(sent.value(), &held),
        warning: advice![
            format!("a sync does not start {kind} {namespace}/{name}; to start it, run "),
            command!("firebreak resume {}/{}/{}", kind, namespace, name),
            format!(". It is {state}")
        ]
        .plain(),
    })
}

fn recorded_cause(stored: &Object) -> Option<StopCause> {
    Some(StopCause {
        by: stored.annotation(STOPPED_BY)?.to_owned(),
        reason: stored.annotation(STOP_REASON).unwrap_or_default().to_owned(),
        stop: stored.annotation(STOPPED_BY_STOP).map(str::to_owned),
    })
}

/// Whether an update would only run a ChaosEngine again. Litmus sets `engineState: stop` when it
/// has finished, and rewrites the rest of the spec, so their faults are compared.
fn is_same_engine(stored: &Object, sent: &Object) -> bool {
    let faults = |engine: &Object| {
        let mut active = engine.value().clone();
        active["spec"]["engineState"] = json!("active");
        active["status"] = Value::Null;
        let active = Object::new(active).ok()?.in_namespace(&stored.reference().namespace);
        Some(chaos::read(&active, ReferencedObjects::NONE).ok()??.faults)
    };
    stored.is("litmuschaos.io", "ChaosEngine") && faults(stored) == faults(sent)
}

/// Returns the stop that covers new chaos, if that can be created in a stopped state. A stop for
/// this one object comes first, because it lasts longest.
fn covering_stop(chaos: &ChaosObject<'_>, inventory: &Inventory) -> Option<StopCause> {
    if !can_be_created_stopped(chaos) || inventory.unavailable().is_some() {
        return None;
    }
    let stop = inventory
        .stops()
        .iter()
        .filter(|stop| is_in_scope(stop, chaos.object, &chaos.reading, inventory))
        .max_by_key(|stop| stop.names(chaos.reference()))?;
    Some(StopCause {
        by: format!("EmergencyStop {}", stop.name),
        reason: stop.reason.clone(),
        stop: Some(stop.name.clone()),
    })
}

fn can_be_created_stopped(chaos: &ChaosObject<'_>) -> bool {
    HELD_GROUPS[..2].contains(&chaos.reference().group.as_str())
        && StopMethod::of(chaos).resume_patch(chaos.object).is_some()
}

/// What stopped chaos means for the syncs that apply it.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SyncNotes(BTreeMap<ObjectRef, (Deployer, bool)>);

impl SyncNotes {
    pub(crate) fn add(&mut self, chaos: &ChaosObject<'_>) {
        if let Some(deployer) = Deployer::of(chaos.object) {
            let is_denied = StopMethod::of(chaos) == StopMethod::Delete;
            self.0.insert(chaos.reference().clone(), (deployer, is_denied));
        }
    }

    /// Returns a line for each sync that is denied, with the way out. Others are denied only while
    /// the webhook does not respond.
    pub(crate) fn lines(&self, webhook_responds: bool) -> Vec<String> {
        let mut blocked = BTreeMap::<&Deployer, Vec<String>>::new();
        for (object, (deployer, is_denied)) in &self.0 {
            if *is_denied || !webhook_responds {
                blocked.entry(deployer).or_default().push(object.to_string());
            }
        }
        let line = |(deployer, objects): (&Deployer, Vec<String>)| {
            format!(
                "a sync ({deployer}) can be denied while it applies {}, and may then deploy nothing else; remove that from Git in the commit with your fix",
                objects.join(", ")
            )
        };
        blocked.into_iter().map(line).collect()
    }
}

/// Returns the reason of the EmergencyStop that remembers deleted chaos, if a sync would create that again.
pub(crate) fn memory_reason(
    object: &Object,
    can_be_paused: bool,
    cause: &StopCause,
) -> Option<String> {
    let deployer = Deployer::of(object)?;
    let effect = if can_be_paused {
        "creates it again only paused"
    } else {
        "is denied, and may deploy nothing else, until you remove it from Git or release this stop"
    };
    Some(format!(
        "{} was ended by {}; its sync ({deployer}) {effect}",
        object.reference(),
        cause.by
    ))
}
