//! Values of the built-in CEL variables. Each is computed once, when a rule first reads it.

use std::sync::OnceLock;

use jiff::Timestamp;

use super::place::Place;
use super::plan::Plan;
use super::reach::Reach;
use super::record::{moment, seen};
use crate::blast::BlastRadius;
use crate::cel::{Answer, Declared, Failure, Value};
use crate::fault::Experiment;
use crate::inventory::Inventory;
use crate::object::Object;
use crate::policy::Case;
use crate::request::Request;

/// Values of the built-in CEL variables for one case.
#[derive(Debug)]
pub struct Facts<'c> {
    request: &'c Request,
    inventory: &'c Inventory,
    experiment: Known<&'c Experiment>,
    blast: Known<&'c BlastRadius>,
    now: Timestamp,
    plan: OnceLock<Plan<'c>>,
    reach: OnceLock<Reach<'c>>,
    place: OnceLock<Place<'c>>,
}

/// A value, or a phrase that explains why it is unknown.
pub type Known<T> = Result<T, String>;

impl<'c> Facts<'c> {
    /// Creates the inputs for a case.
    #[must_use]
    pub fn of(case: &Case<'c>) -> Self {
        let (experiment, blast) = (Ok(case.experiment), Ok(case.blast));
        Self::new((case.request, case.inventory, case.now), experiment, blast)
    }

    /// Creates the inputs for a request whose experiment or blast radius may be unknown.
    #[must_use]
    pub fn new(
        (request, inventory, now): (&'c Request, &'c Inventory, Timestamp),
        experiment: Known<&'c Experiment>,
        blast: Known<&'c BlastRadius>,
    ) -> Self {
        Self {
            request,
            inventory,
            experiment,
            blast,
            now,
            plan: OnceLock::new(),
            reach: OnceLock::new(),
            place: OnceLock::new(),
        }
    }

    fn object(object: Option<&Object>) -> Value<'_> {
        object.map_or(Value::Null, |object| Value::of(object.value()))
    }

    fn namespace(&self) -> Answer<'_> {
        let name = self.request.target.namespace.as_str();
        if name.is_empty() {
            return Ok(Value::Null);
        }
        if let Some(why) = self.inventory.unavailable() {
            return unknown("namespaceObject", why);
        }
        let found = self.inventory.namespace(name);
        match found.and_then(|namespace| namespace.object.as_ref()) {
            Some(object) => Ok(seen(self.place.get_or_init(|| Place::new(object)))),
            None => unknown(
                "namespaceObject",
                &format!("namespace \"{name}\" not found"),
            ),
        }
    }

    fn experiment(&self) -> Answer<'_> {
        match &self.experiment {
            Ok(experiment) => Ok(seen(self.plan.get_or_init(|| Plan::new(experiment)))),
            Err(why) => unknown("experiment", why),
        }
    }

    fn blast(&self) -> Answer<'_> {
        let make = |blast| Reach::new(blast, self.inventory, self.now);
        match &self.blast {
            Ok(blast) => Ok(seen(self.reach.get_or_init(|| make(blast)))),
            Err(why) => unknown("blast", why),
        }
    }
}

fn unknown<'v>(what: &str, why: &str) -> Answer<'v> {
    Err(Failure::Wrong(
        format!("{what} is unavailable: {why}").into(),
    ))
}

macro_rules! variables {
    ($($name:literal: $kind:literal, $get:expr, $says:literal, $example:literal;)+) => {
        /// The built-in variables available to every rule, in slot order.
        pub const VARIABLES: &[Declared] = &[$(Declared {
            name: $name,
            kind: $kind,
            says: $says,
            example: $example,
        }),+];

        impl Facts<'_> {
            /// Returns the value of the variable in this slot, or `None` if the slot is not a
            /// built-in variable.
            pub(super) fn value(&self, slot: usize) -> Option<Answer<'_>> {
                type Get = for<'v> fn(&'v Facts<'_>) -> Answer<'v>;
                let values: &[Get] = &[$($get),+];
                values.get(slot).map(|get| get(self))
            }
        }
    };
}

variables! {
    "object": "dyn", |it| Ok(Facts::object(it.request.object.as_ref())),
        "The incoming object, without `metadata.managedFields`; `null` for DELETE requests.",
        "object.metadata.?labels.team.orValue('') != ''";
    "oldObject": "dyn", |it| Ok(Facts::object(it.request.old_object.as_ref())),
        "The existing object, without `metadata.managedFields`; `null` for CREATE requests.",
        "oldObject == null || oldObject.spec == object.spec";
    "request": "AdmissionRequest", |it| Ok(seen(it.request)),
        "The admission request, as in a ValidatingAdmissionPolicy.",
        "request.operation == 'CREATE'";
    "namespaceObject": "Namespace", |it| it.namespace(),
        "The Namespace of the object; `null` for cluster-scoped objects.",
        "namespaceObject != null && 'team' in namespaceObject.metadata.?labels.orValue({})";
    "experiment": "Experiment", |it| it.experiment(),
        "The faults and targets of the chaos object, in a form that is the same for all tools.",
        "experiment.duration != null";
    "blast": "Blast", |it| it.blast(),
        "The blast radius: the computed worst case of the experiment.",
        "blast.hits <= 3";
    "now": "timestamp", |it| Ok(moment(it.now).unwrap_or(Value::Null)),
        "Time of the verdict. Rules have no other clock.",
        "now.getHours('Europe/Prague') < 16";
}
