//! The interpreter. Every step is charged to the cost budget, and the input object is never copied.

mod blame;
mod fold;
mod select;

use super::budget::{Answer, Budget, Failure, wrong};
use super::functions::Function;
use super::functions::elements::written;
use super::map::{Key, Map};
use super::program::{Code, Program, Step};
use super::signature::called;
use super::value::Value;

/// Values of an environment's variables for one evaluation.
pub trait Scope<'a> {
    /// Returns the value of the variable in `slot`.
    ///
    /// # Errors
    ///
    /// Fails if the value cannot be computed.
    fn variable(&self, slot: usize, budget: &mut Budget) -> Answer<'a>;
}

impl Program {
    /// Evaluates the expression.
    ///
    /// # Errors
    ///
    /// Fails on a runtime error, or if the cost limit is exceeded.
    pub fn evaluate<'a>(&'a self, scope: &dyn Scope<'a>, budget: &mut Budget) -> Answer<'a> {
        Run::new(scope, budget).step(&self.step)
    }

    /// Returns the source of the smallest subexpression that made the expression false or made it
    /// fail.
    pub fn blame<'a>(&'a self, scope: &dyn Scope<'a>, budget: &mut Budget) -> Option<&'a str> {
        let step = Run::new(scope, budget).blame(&self.step);
        self.source.get(step.span.start..step.span.end)
    }
}

/// State of one evaluation.
struct Run<'s, 'a> {
    scope: &'s dyn Scope<'a>,
    budget: &'s mut Budget,
    /// Variables bound by the enclosing macros, outermost first.
    locals: Vec<Value<'a>>,
}

impl<'s, 'a> Run<'s, 'a> {
    fn new(scope: &'s dyn Scope<'a>, budget: &'s mut Budget) -> Self {
        Self {
            scope,
            budget,
            locals: Vec::new(),
        }
    }

    fn step(&mut self, step: &'a Step) -> Answer<'a> {
        self.budget.charge(1)?;
        match &step.code {
            Code::Constant(value) => Ok(value.clone()),
            Code::Global(slot) => self.scope.variable(*slot, self.budget),
            Code::Local(index) => self.local(*index),
            Code::Field(operand, name) => {
                let operand = self.step(operand)?;
                select::field(&operand, name)
            }
            Code::OptionalField(operand, name) => {
                let operand = self.step(operand)?;
                select::optional_field(&operand, name)
            }
            Code::Has(operand, name) => {
                let operand = self.step(operand)?;
                select::has(&operand, name).map(Value::Bool)
            }
            Code::Index(pair, maybe) => self.index(pair, *maybe),
            Code::And(pair) => self.connective(pair, false).map(Value::Bool),
            Code::Or(pair) => self.connective(pair, true).map(Value::Bool),
            Code::Choice(parts) => {
                let [condition, yes, no] = &**parts;
                let branch = if self.truth(condition)? { yes } else { no };
                self.step(branch)
            }
            Code::Call(name, function, arguments) => self.call(name, function, arguments),
            Code::List(items) => self.list(items),
            Code::Map(entries) => self.map(entries),
            Code::Fold(fold) => self.fold(fold),
            Code::Inside(pair, flat) => self.inside(pair, *flat),
        }
    }

    fn local(&self, index: usize) -> Answer<'a> {
        let value = self.locals.get(index).cloned();
        value.ok_or_else(|| wrong("local variable is not bound"))
    }

    fn truth(&mut self, step: &'a Step) -> Result<bool, Failure> {
        match self.step(step)? {
            Value::Bool(truth) => Ok(truth),
            other => Err(no_truth(&other)),
        }
    }

    /// Evaluates `a && b` (`decisive` is false) or `a || b` (`decisive` is true). An operand that
    /// decides the result absorbs an error in the other, in either order.
    fn connective(&mut self, pair: &'a [Step; 2], decisive: bool) -> Result<bool, Failure> {
        let [a, b] = pair;
        let first = self.truth(a);
        match first {
            Ok(truth) if truth == decisive => return first,
            Err(Failure::Exhausted) => return first,
            _ => {}
        }
        match (first, self.truth(b)) {
            (_, Ok(second)) if second == decisive => Ok(decisive),
            (_, Err(Failure::Exhausted)) => Err(Failure::Exhausted),
            (Err(error), _) | (Ok(_), Err(error)) => Err(error),
            (Ok(_), Ok(second)) => Ok(second),
        }
    }

    fn index(&mut self, pair: &'a [Step; 2], maybe: bool) -> Answer<'a> {
        let [operand, key] = pair;
        let operand = self.step(operand)?;
        let key = self.step(key)?;
        if maybe {
            select::optional_index(&operand, &key, self.budget)
        } else {
            select::index(&operand, &key, self.budget)
        }
    }

    fn call(
        &mut self,
        name: &str,
        function: &'static Function,
        arguments: &'a [Step],
    ) -> Answer<'a> {
        // Most calls have one or two arguments; avoid allocating for those.
        match arguments {
            [a] => {
                let given = [self.step(a)?];
                self.run(name, function, &given)
            }
            [a, b] => {
                let first = self.step(a)?;
                if let Some(value) = function.early.and_then(|early| early(&first)) {
                    return Ok(value);
                }
                let given = [first, self.step(b)?];
                self.run(name, function, &given)
            }
            more => {
                let given = more.iter().map(|step| self.step(step));
                let given: Vec<Value<'a>> = given.collect::<Result<_, _>>()?;
                self.run(name, function, &given)
            }
        }
    }

    fn run(&mut self, name: &str, function: &'static Function, given: &[Value<'a>]) -> Answer<'a> {
        (function.run)(given, self.budget).map_err(|failure| match failure {
            Failure::Unfit => {
                let types: Vec<_> = given.iter().map(Value::type_name).collect();
                wrong(format!(
                    "no matching overload for `{}`",
                    called(name, &types)
                ))
            }
            failure => failure,
        })
    }

    fn list(&mut self, items: &'a [(bool, Step)]) -> Answer<'a> {
        let mut values = Vec::with_capacity(items.len());
        for (maybe, item) in items {
            let value = self.step(item)?;
            values.extend(present(*maybe, value)?);
        }
        Ok(Value::list(values))
    }

    fn map(&mut self, entries: &'a [(bool, Step, Step)]) -> Answer<'a> {
        let mut built = Vec::with_capacity(entries.len());
        for (maybe, key, value) in entries {
            let key = key_of(self.step(key)?)?;
            let value = self.step(value)?;
            built.extend(present(*maybe, value)?.map(|value| (key, value)));
        }
        // The last duplicate key wins, as in Kubernetes. The CEL specification would reject it.
        Ok(Value::Map(Map::latest(built)))
    }

    fn inside(&mut self, pair: &'a [Step; 2], flat: bool) -> Answer<'a> {
        let [optional, body] = pair;
        let inner = match self.step(optional)? {
            Value::Optional(Some(inner)) => inner,
            Value::Optional(None) => return Ok(Value::Optional(None)),
            other => return Err(not(&other, "an optional")),
        };
        self.locals.push((*inner).clone());
        let result = self.step(body);
        self.locals.pop();
        match (flat, result?) {
            (false, value) => Ok(value.some()),
            (true, value @ Value::Optional(_)) => Ok(value),
            (true, other) => Err(not(&other, "an optional")),
        }
    }
}

/// Unwraps an optional element of a list or map literal. Other elements pass through.
fn present(maybe: bool, value: Value<'_>) -> Result<Option<Value<'_>>, Failure> {
    match (maybe, value) {
        (false, value) => Ok(Some(value)),
        (true, Value::Optional(inner)) => Ok(inner.map(|inner| (*inner).clone())),
        (true, other) => Err(not(&other, "an optional")),
    }
}

fn key_of(value: Value<'_>) -> Result<Key<'_>, Failure> {
    let name = value.type_name();
    Key::of(value).ok_or_else(|| wrong(format!("unsupported map key type {name}")))
}

fn build<'a>(entries: Vec<(Key<'a>, Value<'a>)>) -> Answer<'a> {
    let map = Map::build(entries);
    map.map(Value::Map)
        .map_err(|key| wrong(format!("duplicate map key {}", written(key.value()))))
}

fn not(value: &Value<'_>, what: &str) -> Failure {
    wrong(format!("expected {what}, found {}", value.type_name()))
}

fn no_truth(value: &Value<'_>) -> Failure {
    not(value, "bool")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_stands_twice_is_named_as_it_is_written() {
        let entry = || (key_of(Value::text("a")).unwrap(), Value::Null);
        let failure = build(vec![entry(), entry()]).unwrap_err();
        assert_eq!(failure.to_string(), "duplicate map key \"a\"");
    }
}
