//! The CEL expressions of a profile: their variables, result types and cost budget.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, LazyLock, OnceLock};
use std::time::Duration;

use jiff::Timestamp;

use super::variables::{CompiledVariables, Variables};
use crate::base::object::{Object, Unreadable};
use crate::cel::{
    CostBudget, Declaration, Environment, EvalError, EvalResult, List, ListView, Map, Program,
    RecordDecl, RecordView, Scope, Type, Value,
};
use crate::model::inventory::{Labels, Node, Pod, SharedStr};

/// Maximum cost of one evaluation, as for a policy rule.
pub(super) const MAX_STEPS_PER_EXPRESSION: u64 = 1_000_000;
/// Maximum cost of one profile for all of its databases, as for a policy.
const MAX_STEPS_PER_PROFILE: u64 = 10_000_000;

pub(super) const fn declare(name: &'static str, kind: &'static str) -> Declaration {
    Declaration { name, kind, says: "", example: "" }
}

const MEMBER: RecordDecl = RecordDecl {
    name: "Member",
    says: "",
    fields: &[
        declare("annotations", "map(string, string)"),
        declare("ip", "string"),
        declare("labels", "map(string, string)"),
        declare("name", "string"),
        declare("namespace", "string"),
        declare("ordinal", "int"),
        declare("ready", "bool"),
        declare("workload", "string"),
        declare("zone", "string"),
    ],
};

/// The variables, in the order of their slots.
const VARIABLES: [Declaration; INPUTS] = [
    declare("pod", "Member"),
    declare("members", "list(Member)"),
    declare("resource", "dyn"),
    declare("related", "list(dyn)"),
    declare("leaders", "list(Member)"),
    declare("database", "string"),
    declare("voters", "int"),
];
pub(super) const INPUTS: usize = 7;
const RESOURCE_SLOT: usize = 2;
const RELATED_SLOT: usize = 3;

pub(super) static ENVIRONMENT: LazyLock<Environment> =
    LazyLock::new(|| Environment::new(&[MEMBER], &VARIABLES));

/// The variables that an expression may read, and the types that it may return.
#[derive(Debug, PartialEq)]
pub(super) struct Signature {
    pub(super) variables: Vec<&'static str>,
    pub(super) results: &'static [Type],
}

/// An expression. It is compiled on first use, so that unused shipped profiles cost nothing.
#[derive(Debug)]
pub(crate) struct Expression {
    /// Path of its field.
    field: String,
    source: String,
    signature: Signature,
    values: Arc<Variables>,
    /// Its program, and the inputs that it reads.
    program: OnceLock<Result<(Program, [bool; INPUTS]), Unreadable>>,
}

impl PartialEq for Expression {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source
    }
}

impl fmt::Display for Expression {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tokens: Vec<&str> = self.source.split_whitespace().collect();
        write!(f, "`{}`", tokens.join(" "))
    }
}

impl Expression {
    pub(super) fn new(
        field: &str,
        source: &str,
        signature: Signature,
        values: Arc<Variables>,
    ) -> Self {
        Self {
            field: field.to_owned(),
            source: source.to_owned(),
            signature,
            values,
            program: OnceLock::new(),
        }
    }

    pub(super) fn program(&self) -> Result<&Program, &Unreadable> {
        Ok(&self.compiled()?.0)
    }

    fn compiled(&self) -> Result<&(Program, [bool; INPUTS]), &Unreadable> {
        self.program.get_or_init(|| self.compile()).as_ref()
    }

    pub(in crate::model::inventory) fn reads_related(&self) -> bool {
        self.compiled().is_ok_and(|(_, inputs)| inputs[RELATED_SLOT])
    }

    pub(in crate::model::inventory) fn reads_resource(&self) -> bool {
        self.compiled().is_ok_and(|(_, inputs)| inputs[RESOURCE_SLOT])
    }

    fn compile(&self) -> Result<(Program, [bool; INPUTS]), Unreadable> {
        let error = |found: String, expected: String| Unreadable::new(&self.field, found, expected);
        let values = self.values.compiled().map_err(Clone::clone)?;
        let program = values.environment.compile(&self.source);
        let program = program.map_err(|it| error(it.to_string(), String::new()))?;
        let inputs = values.inputs_of(&program);
        let Signature { variables, results } = &self.signature;
        let mut declared = VARIABLES.iter().enumerate();
        match declared.find(|(slot, input)| inputs[*slot] && !variables.contains(&input.name)) {
            Some((RESOURCE_SLOT | RELATED_SLOT, variable)) if variables.contains(&"members") => {
                Err(error(
                    format!("the variable `{}`", variable.name),
                    format!("spec.{} to name its group and kind", variable.name),
                ))
            }
            Some((_, it)) => Err(error(
                format!("the variable `{}`", it.name),
                format!("only {} here", variables.join(", ")),
            )),
            None if *program.output() == Type::Dyn || results.contains(program.output()) => {
                Ok((program, inputs))
            }
            None => {
                Err(error(format!("a result of type {}", program.output()), self.result_types()))
            }
        }
    }

    fn result_types(&self) -> String {
        let types = self.signature.results.iter().map(ToString::to_string);
        types.collect::<Vec<_>>().join(" or ")
    }
}

/// A pod as expressions see it.
#[derive(Clone, Copy)]
pub(in crate::model::inventory) struct MemberView<'p> {
    pub(crate) pod: &'p Pod,
    pub(crate) nodes: &'p BTreeMap<SharedStr, Node>,
}

impl RecordView for MemberView<'_> {
    fn names(&self) -> Vec<&str> {
        MEMBER.fields.iter().map(|it| it.name).collect()
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        let pod = self.pod;
        Some(match name {
            "annotations" => Value::Map(Map::View(&pod.annotations)),
            "ip" => Value::text(pod.ip.as_str()),
            "labels" => Value::Map(Map::View(&pod.labels)),
            "name" => Value::text(pod.name.as_str()),
            "namespace" => Value::text(pod.namespace.as_str()),
            "ordinal" => Value::Int(pod.ordinal().map_or(-1, i64::from)),
            "ready" => Value::Bool(pod.healthy),
            "workload" => Value::text(pod.owner.as_ref().map_or(&pod.name, |it| &it.name).as_str()),
            "zone" => {
                Value::text(self.nodes.get(&pod.node_name).map_or("", |node| node.zone.as_str()))
            }
            _ => return None,
        })
    }
}

impl RecordView for Labels {
    fn names(&self) -> Vec<&str> {
        self.iter().map(|(key, _)| key).collect()
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        Self::get(self, name).map(Value::text)
    }
}

/// A custom resource: the object if it exists, or the reason why that is unknown.
pub(in crate::model::inventory) type Resource<'w> = Result<Option<&'w Object>, String>;

/// The objects of a profile's related kinds in one namespace.
pub(in crate::model::inventory) struct Related<'w>(pub(crate) Vec<&'w Object>);

impl ListView for Related<'_> {
    fn len(&self) -> usize {
        self.0.len()
    }

    fn get(&self, index: usize) -> Option<Value<'_>> {
        Some(Value::from_json(self.0.as_slice().get(index)?.value()))
    }
}

/// The values of the variables for one evaluation.
#[derive(Clone, Copy, Default)]
pub(in crate::model::inventory) struct Bindings<'a> {
    pub(crate) pod: Option<&'a MemberView<'a>>,
    pub(crate) members: Option<&'a (dyn ListView + 'a)>,
    pub(crate) resource: Option<&'a Resource<'a>>,
    pub(in crate::model::inventory) related: Option<&'a Result<Related<'a>, String>>,
    pub(in crate::model::inventory) leaders: Option<&'a (dyn ListView + 'a)>,
    pub(crate) database: &'a str,
    pub(crate) voters: u32,
}

impl<'a> Scope<'a> for Bindings<'a> {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        let list = |view| Value::List(List::View(view));
        let value = match (slot, self.resource, self.related) {
            (0, ..) => self.pod.map(|pod| Value::Map(Map::View(pod))),
            (1, ..) => self.members.map(list),
            (RESOURCE_SLOT, Some(Err(reason)), _) | (RELATED_SLOT, _, Some(Err(reason))) => {
                return Err(EvalError::Wrong(reason.clone().into()));
            }
            (RESOURCE_SLOT, Some(Ok(Some(object))), _) => Some(Value::from_json(object.value())),
            (RELATED_SLOT, _, Some(Ok(related))) => Some(Value::List(List::View(related))),
            (RESOURCE_SLOT | RELATED_SLOT, ..) => None,
            (4, ..) => self.leaders.map(list),
            (5, ..) => Some(Value::text(self.database)),
            _ => Some(Value::Int(self.voters.into())),
        };
        Ok(value.unwrap_or(Value::Null))
    }
}

/// The inputs of one evaluation, and the named values that are computed from them.
struct FullScope<'a> {
    inputs: Bindings<'a>,
    values: &'a CompiledVariables,
    /// The values that were read so far, by slot.
    known: RefCell<BTreeMap<usize, Value<'a>>>,
}

impl<'a> Scope<'a> for FullScope<'a> {
    fn variable(&self, slot: usize, budget: &mut CostBudget) -> EvalResult<'a> {
        let Some(program) = self.values.program(slot) else {
            return self.inputs.variable(slot, budget);
        };
        if let Some(value) = self.known.borrow().get(&slot) {
            return Ok(value.clone());
        }
        let value = program.evaluate(self, budget)?;
        self.known.borrow_mut().insert(slot, value.clone());
        Ok(value)
    }
}

/// Evaluates the expressions of one profile within its cost budget. An error is a message that
/// names the field.
pub(in crate::model::inventory) struct Evaluator {
    remaining_steps: Cell<u64>,
}

impl Default for Evaluator {
    fn default() -> Self {
        Self { remaining_steps: Cell::new(MAX_STEPS_PER_PROFILE) }
    }
}

#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "each method accepts a few types and rejects every other value"
)]
impl Evaluator {
    fn evaluate<'a, T>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
        convert: impl FnOnce(&Value<'a>) -> Option<T>,
    ) -> Result<T, String> {
        let program = expression.program().map_err(ToString::to_string)?;
        let limit = self.remaining_steps.get().min(MAX_STEPS_PER_EXPRESSION);
        let mut budget = CostBudget::new(limit);
        let values = expression.values.compiled().map_err(ToString::to_string)?;
        let scope = FullScope { inputs: bindings, values, known: RefCell::default() };
        let result = program.evaluate(&scope, &mut budget);
        let spent = limit.saturating_sub(budget.remaining());
        self.remaining_steps.update(|it| it.saturating_sub(spent));
        let field = &expression.field;
        let value = result.map_err(|error| match bindings.resource {
            Some(Ok(None)) if expression.reads_resource() => {
                format!("{field} failed: its custom resource was not found")
            }
            _ => format!("{field} failed: {error}"),
        })?;
        convert(&value).ok_or_else(|| {
            let found = value.type_name();
            let expected = expression.result_types();
            format!("{field} returned an invalid {found}, expected {expected}")
        })
    }

    pub(in crate::model::inventory) fn boolean<'a>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
    ) -> Result<bool, String> {
        self.evaluate(expression, bindings, |value| match value {
            Value::Bool(boolean) => Some(*boolean),
            _ => None,
        })
    }

    /// Returns a string; empty for `false` and `null`, and the expression itself for `true`.
    pub(crate) fn text<'a>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
    ) -> Result<String, String> {
        self.evaluate(expression, bindings, |value| match value {
            Value::String(text) => Some(text.chars().take(253).collect()),
            Value::Bool(true) => Some(format!("{expression} is true")),
            Value::Bool(false) | Value::Null => Some(String::new()),
            _ => None,
        })
    }

    /// Returns a count, or `None` for `null`.
    pub(crate) fn count<'a>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
    ) -> Result<Option<u32>, String> {
        self.evaluate(expression, bindings, |value| match value {
            Value::Int(count) => u32::try_from(*count).ok().map(Some),
            Value::Uint(count) => u32::try_from(*count).ok().map(Some),
            Value::Null => Some(None),
            _ => None,
        })
    }

    /// Returns a duration, or `None` for `null`. A number counts as seconds.
    pub(in crate::model::inventory) fn duration<'a>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
    ) -> Result<Option<Duration>, String> {
        self.evaluate(expression, bindings, |value| {
            Some(Some(match value {
                Value::Duration(nanos) => Duration::from_nanos(u64::try_from(*nanos).ok()?),
                Value::Int(seconds) => Duration::from_secs(u64::try_from(*seconds).ok()?),
                Value::Double(seconds) => Duration::try_from_secs_f64(*seconds).ok()?,
                Value::Null => return Some(None),
                _ => return None,
            }))
        })
    }

    /// Returns a timestamp, or `None` for `null` and the empty string.
    pub(crate) fn time<'a>(
        &self,
        expression: &'a Expression,
        bindings: Bindings<'a>,
    ) -> Result<Option<Timestamp>, String> {
        self.evaluate(expression, bindings, |value| match value {
            Value::Timestamp(at) => Timestamp::new(at.seconds(), at.nanos()).ok().map(Some),
            Value::String(text) if !text.is_empty() => text.parse().ok().map(Some),
            Value::String(_) | Value::Null => Some(None),
            _ => None,
        })
    }
}
