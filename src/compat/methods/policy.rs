//! Old methods of the types in `policy`.

#![allow(clippy::disallowed_types, reason = "`Reason` has a deprecated method")]

use crate::blast::BlastRadius;
use crate::fault::Experiment;
use crate::inventory::Inventory;
use crate::policy::rules::{CompiledExpression, MaybeKnown, RuleInputs};
use crate::policy::spec::condition::Condition;
use crate::policy::{Reason, Violation};
use crate::request::Request;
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
