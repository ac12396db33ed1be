//! Values of the built-in CEL variables. Each is computed once, when a rule first reads it.

use std::sync::OnceLock;

use jiff::Timestamp;

use super::blast::BlastView;
use super::experiment::ExperimentView;
use super::namespace_object::NamespaceView;
use super::record::{map_value, timestamp};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::cel::{Declaration, EvalError, EvalResult, Value};
use crate::chaos::Experiment;
use crate::guard::blast::BlastRadius;
use crate::guard::policy::PolicyCase;
use crate::model::inventory::Inventory;

/// Values of the built-in CEL variables for one case.
#[derive(Debug)]
pub struct RuleInputs<'c> {
    request: &'c Request,
    inventory: &'c Inventory,
    experiment: MaybeKnown<&'c Experiment>,
    blast: MaybeKnown<&'c BlastRadius>,
    now: Timestamp,
    experiment_view: OnceLock<ExperimentView<'c>>,
    blast_view: OnceLock<BlastView<'c>>,
    namespace_view: OnceLock<NamespaceView<'c>>,
}

/// A value, or a phrase that explains why it is unknown.
pub(crate) type MaybeKnown<T> = Result<T, String>;

impl<'c> RuleInputs<'c> {
    /// Creates the inputs for a case.
    #[must_use]
    pub(crate) fn of(case: &PolicyCase<'c>) -> Self {
        let experiment = Ok(case.experiment);
        let blast = Ok(case.blast);
        Self::for_request(case.request, case.inventory, case.now, experiment, blast)
    }

    /// Creates the inputs for a request whose experiment or blast radius may be unknown.
    #[must_use]
    pub fn for_request(
        request: &'c Request,
        inventory: &'c Inventory,
        now: Timestamp,
        experiment: MaybeKnown<&'c Experiment>,
        blast: MaybeKnown<&'c BlastRadius>,
    ) -> Self {
        Self {
            request,
            inventory,
            experiment,
            blast,
            now,
            experiment_view: OnceLock::new(),
            blast_view: OnceLock::new(),
            namespace_view: OnceLock::new(),
        }
    }

    fn object(object: Option<&Object>) -> Value<'_> {
        object.map_or(Value::Null, |object| Value::from_json(object.value()))
    }

    fn namespace(&self) -> EvalResult<'_> {
        let name = self.request.target.namespace.as_str();
        if name.is_empty() {
            return Ok(Value::Null);
        }
        if let Some(reason) = self.inventory.unavailable() {
            return unknown("namespaceObject", reason);
        }
        let found = self.inventory.namespace(name);
        match found.and_then(|namespace| namespace.object.as_ref()) {
            Some(object) => {
                Ok(map_value(self.namespace_view.get_or_init(|| NamespaceView::new(object))))
            }
            None => unknown("namespaceObject", &format!("namespace \"{name}\" not found")),
        }
    }

    fn experiment(&self) -> EvalResult<'_> {
        match &self.experiment {
            Ok(experiment) => {
                Ok(map_value(self.experiment_view.get_or_init(|| ExperimentView::new(experiment))))
            }
            Err(reason) => unknown("experiment", reason),
        }
    }

    fn blast(&self) -> EvalResult<'_> {
        let build = |blast| BlastView::new(blast, self.inventory, self.now);
        match &self.blast {
            Ok(blast) => Ok(map_value(self.blast_view.get_or_init(|| build(blast)))),
            Err(reason) => unknown("blast", reason),
        }
    }
}

fn unknown<'v>(variable: &str, reason: &str) -> EvalResult<'v> {
    Err(EvalError::Wrong(format!("{variable} is unavailable: {reason}").into()))
}

macro_rules! variables {
    ($($name:literal: $kind:literal, $get:expr, $says:literal, $example:literal;)+) => {
        /// The built-in variables available to every rule, in slot order.
        pub const VARIABLES: &[Declaration] = &[$(Declaration {
            name: $name,
            kind: $kind,
            says: $says,
            example: $example,
        }),+];

        impl RuleInputs<'_> {
            /// Returns the value of the variable in this slot, or `None` if the slot is not a
            /// built-in variable.
            pub(super) fn value(&self, slot: usize) -> Option<EvalResult<'_>> {
                type Get = for<'v> fn(&'v RuleInputs<'_>) -> EvalResult<'v>;
                let values: &[Get] = &[$($get),+];
                values.get(slot).map(|get| get(self))
            }
        }
    };
}

variables! {
    "object": "dyn", |it| Ok(RuleInputs::object(it.request.object.as_ref())),
        "The incoming object, without `metadata.managedFields`; `null` for DELETE requests.",
        "object.metadata.?labels.team.orValue('') != ''";
    "oldObject": "dyn", |it| Ok(RuleInputs::object(it.request.old_object.as_ref())),
        "The existing object, without `metadata.managedFields`; `null` for CREATE requests.",
        "oldObject == null || oldObject.spec == object.spec";
    "request": "AdmissionRequest", |it| Ok(map_value(it.request)),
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
    "now": "timestamp", |it| Ok(timestamp(it.now).unwrap_or(Value::Null)),
        "Time of the verdict. Rules have no other clock.",
        "now.getHours('Europe/Prague') < 16";
}
