//! Old methods of the types in `policy`.

#![allow(clippy::disallowed_types, reason = "`Reason` has a deprecated method")]

use crate::api::common::condition::Condition;
use crate::base::request::Request;
use crate::chaos::Experiment;
use crate::guard::blast::BlastRadius;
use crate::guard::policy::rules::{CompiledExpression, MaybeKnown, RuleInputs};
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::Inventory;
use jiff::Timestamp;
use serde_json::Value;

impl Reason {
    deprecated! {
        pub fn is_of_rules(self) -> bool { self.is_from_cel() }
    }
}

impl Violation {
    deprecated! {
        pub fn word(&self) -> &str { self.reason_name() }
    }
}

impl<'c> RuleInputs<'c> {
    deprecated! {
        pub fn new((request, inventory, now): (&'c Request, &'c Inventory, Timestamp), experiment: MaybeKnown<&'c Experiment>, blast: MaybeKnown<&'c BlastRadius>) -> Self { Self::for_request(request, inventory, now, experiment, blast) }
    }
}

impl CompiledExpression {
    deprecated! {
        pub fn read(expression: &str) -> Result<Self, String> { Self::compile(expression) }
        pub fn answer(&self, inputs: &RuleInputs<'_>) -> Result<Value, String> { self.evaluate(inputs) }
    }
}

impl Condition {
    deprecated! {
        pub fn new(type_: &str, is_true: bool, (reason, message): (&str, &str), (generation, now): (Option<i64>, Timestamp)) -> Self { Self::with_status(type_, is_true, reason, message, generation, now) }
        pub fn as_before(self, before: &[Self]) -> Self { self.preserve_transition_time(before) }
    }
}
