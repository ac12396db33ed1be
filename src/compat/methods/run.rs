//! Old methods of the types in `run`.

use crate::api::experiment::sanctioned::{
    SanctionedExperimentSpec, SanctionedExperimentStatus, SubjectSpec,
};
use crate::api::experiment::status::RunPhase;
use crate::base::object::ObjectRef;
use crate::chaos::Experiment;
use crate::run::disaster::{Scenario, ScenarioFinding, ScenarioList};
use crate::run::observed::Observation;
use crate::run::plan::Plan;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::tick::{TickContext, TickDecision, Timetable};
use jiff::Timestamp;
use serde_json::Value;
use std::time::Duration;

impl ScenarioList {
    deprecated! {
        pub fn error(&self, scenario: &Scenario) -> Option<&ScenarioFinding> { self.first_error(scenario) }
    }
}

impl Scenario {
    deprecated! {
        pub fn keeps_data(&self) -> bool { self.forbids_data_loss() }
        pub fn experiment(&self, namespace: &str, (key, kind, name): (&str, &str, &str)) -> Value { self.to_experiment(namespace, key, kind, name) }
        pub fn words(&self, name: &str) -> Vec<&str> { self.list_items(name) }
        pub fn why_not(&self) -> &str { self.manual_reason() }
    }
}

impl<T> Observation<T> {
    deprecated! {
        pub fn seen(&self) -> Option<&T> { self.value() }
    }
}

impl Plan {
    deprecated! {
        pub fn of(spec: &SanctionedExperimentSpec, experiment: &Experiment) -> Self { Self::new(spec, experiment) }
        pub fn longest(&self) -> Duration { self.max_duration() }
        pub fn longest_from(&self, phase: RunPhase) -> Duration { self.max_remaining(phase) }
        pub fn latest(&self) -> Duration { self.max_time_to_injection() }
        pub fn in_effect(&self) -> Duration { self.active_duration() }
    }
}

impl CompiledExperiment {
    deprecated! {
        pub fn makes(&self, (namespace, name): (&str, &str)) -> ObjectRef { self.judged_object(namespace, name) }
    }
}

impl SanctionedExperimentSpec {
    deprecated! {
        pub fn aimed_at(&self) -> Option<&SubjectSpec> { self.subject() }
    }
}

impl Timetable {
    deprecated! {
        pub fn turn(&self, status: &SanctionedExperimentStatus, context: &TickContext, now: Timestamp) -> TickDecision { self.decide(status, context, now) }
    }
}
