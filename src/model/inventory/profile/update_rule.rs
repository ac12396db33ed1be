//! A harm of an update that a CEL expression finds.

use std::sync::{LazyLock, OnceLock};

use super::expression::{MAX_STEPS_PER_EXPRESSION, declare};
use super::updates::patterns;
use crate::api::reason::Reason;
use crate::base::changes::FieldPattern;
use crate::base::object::{Field, Object, Unreadable};
use crate::cel::{CostBudget, Declaration, Environment, EvalResult, Program, Scope, Value};

const VARIABLES: [Declaration; 2] = [declare("object", "dyn"), declare("oldObject", "dyn")];

const REASONS: [Reason; 4] = [
    Reason::BackupsStopped,
    Reason::DatabaseRemoved,
    Reason::FixedFieldChanged,
    Reason::QuorumLost,
];

static ENVIRONMENT: LazyLock<Environment> = LazyLock::new(|| Environment::new(&[], &VARIABLES));

#[derive(Debug)]
pub(crate) struct UpdateRule {
    /// It is evaluated only if one of these has changed.
    pub(crate) fields: Vec<FieldPattern>,
    pub(crate) effect: String,
    pub(crate) safe_way: String,
    /// `None` for a warning.
    pub(crate) reason: Option<Reason>,
    source: String,
    /// Path of the field with the source.
    location: String,
    program: OnceLock<Result<Program, Unreadable>>,
}

impl PartialEq for UpdateRule {
    fn eq(&self, other: &Self) -> bool {
        (&self.fields, &self.effect, &self.safe_way, self.reason, &self.source)
            == (&other.fields, &other.effect, &other.safe_way, other.reason, &other.source)
    }
}

/// The values of the variables, in the order of their slots.
struct Versions<'a>([&'a Object; 2]);

impl<'a> Scope<'a> for Versions<'a> {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(self.0.get(slot).map_or(Value::Null, |object| Value::from_json(object.value())))
    }
}

impl UpdateRule {
    pub(super) fn read(field: &Field<'_>) -> Result<Self, Unreadable> {
        let written = field.get("reason");
        let reason =
            match written.string()? {
                Some(name) => {
                    let known = REASONS.into_iter().find(|reason| reason.name() == name);
                    Some(known.ok_or_else(|| {
                        written.unreadable(REASONS.map(Reason::name).join(" or "))
                    })?)
                }
                None => None,
            };

        let when = field.get("when");
        Ok(Self {
            fields: patterns(&field.get("fields"))?,
            effect: field.get("effect").required_string()?.to_owned(),
            safe_way: field.get("safeWay").string()?.unwrap_or_default().to_owned(),
            reason,
            source: when.required_string()?.to_owned(),
            location: when.path().to_owned(),
            program: OnceLock::new(),
        })
    }

    pub(super) fn program(&self) -> Result<&Program, &Unreadable> {
        let compile = || {
            let program = ENVIRONMENT.compile(&self.source);
            program
                .map_err(|error| Unreadable::new(&self.location, error.to_string(), String::new()))
        };
        self.program.get_or_init(compile).as_ref()
    }

    /// Whether an update brings the harm. `None` if the expression fails.
    pub(crate) fn is_broken_by(&self, old: &Object, new: &Object) -> Option<bool> {
        Some(self.holds(old, new)? && self.holds(old, old) != Some(true))
    }

    fn holds(&self, old: &Object, new: &Object) -> Option<bool> {
        let mut budget = CostBudget::new(MAX_STEPS_PER_EXPRESSION);
        let versions = Versions([new, old]);
        let result = self.program().ok()?.evaluate(&versions, &mut budget).ok()?;
        if let Value::Bool(holds) = result { Some(holds) } else { None }
    }
}
