//! The interpreter. Every step is charged to the cost budget, and the input object is never copied.

mod blame;
mod comprehension;
mod select;

use super::budget::{CostBudget, EvalError, EvalResult, eval_error};
use super::functions::Function;
use super::functions::elements::display_value;
use super::map::{Map, MapKey};
use super::program::{CheckedExpr, Op, Program};
use super::signature::format_call;
use super::stack;
use super::value::Value;

/// Values of an environment's variables for one evaluation.
pub trait Scope<'a> {
    /// Returns the value of the variable in `slot`.
    ///
    /// # Errors
    ///
    /// Fails if the value cannot be computed.
    fn variable(&self, slot: usize, budget: &mut CostBudget) -> EvalResult<'a>;
}

impl Program {
    /// Evaluates the expression.
    ///
    /// # Errors
    ///
    /// Fails on a runtime error, or if the cost limit is exceeded.
    pub fn evaluate<'a>(
        &'a self,
        scope: &dyn Scope<'a>,
        budget: &mut CostBudget,
    ) -> EvalResult<'a> {
        stack::for_evaluation(self.nesting, || Evaluator::new(scope, budget).eval(&self.root))
    }

    /// Returns the source of the smallest subexpression that made the expression false or made it
    /// fail.
    pub fn blame<'a>(&'a self, scope: &dyn Scope<'a>, budget: &mut CostBudget) -> Option<&'a str> {
        let expr =
            stack::for_evaluation(self.nesting, || Evaluator::new(scope, budget).blame(&self.root));
        self.source.get(expr.span.start..expr.span.end)
    }
}

/// State of one evaluation.
struct Evaluator<'s, 'a> {
    scope: &'s dyn Scope<'a>,
    budget: &'s mut CostBudget,
    /// Variables bound by the enclosing macros, outermost first.
    locals: Vec<Value<'a>>,
}

impl<'s, 'a> Evaluator<'s, 'a> {
    fn new(scope: &'s dyn Scope<'a>, budget: &'s mut CostBudget) -> Self {
        Self { scope, budget, locals: Vec::new() }
    }

    fn eval(&mut self, expr: &'a CheckedExpr) -> EvalResult<'a> {
        self.budget.charge(1)?;
        match &expr.op {
            Op::Constant(value) => Ok(value.clone()),
            Op::Global(slot) => self.scope.variable(*slot, self.budget),
            Op::Local(index) => self.local(*index),
            Op::Field(operand, name) => {
                let operand = self.eval(operand)?;
                select::field(&operand, name)
            }
            Op::OptionalField(operand, name) => {
                let operand = self.eval(operand)?;
                select::optional_field(&operand, name)
            }
            Op::Has(operand, name) => {
                let operand = self.eval(operand)?;
                select::has(&operand, name).map(Value::Bool)
            }
            Op::Index(pair, is_optional) => self.index(pair, *is_optional),
            Op::And(pair) => self.logical(pair, false).map(Value::Bool),
            Op::Or(pair) => self.logical(pair, true).map(Value::Bool),
            Op::Conditional(parts) => {
                let [condition, yes, no] = &**parts;
                let branch = if self.eval_bool(condition)? { yes } else { no };
                self.eval(branch)
            }
            Op::Call(name, function, arguments) => self.call(name, function, arguments),
            Op::List(items) => self.list(items),
            Op::Map(entries) => self.map(entries),
            Op::Comprehension(comprehension) => self.comprehension(comprehension),
            Op::OptMap(pair, flat) => self.opt_map(pair, *flat),
        }
    }

    fn local(&self, index: usize) -> EvalResult<'a> {
        let value = self.locals.get(index).cloned();
        value.ok_or_else(|| eval_error("local variable is not bound"))
    }

    fn eval_bool(&mut self, expr: &'a CheckedExpr) -> Result<bool, EvalError> {
        match self.eval(expr)? {
            Value::Bool(boolean) => Ok(boolean),
            other => Err(not_bool(&other)),
        }
    }

    /// Evaluates `a && b` (`decisive` is false) or `a || b` (`decisive` is true). An operand that
    /// decides the result absorbs an error in the other, in either order.
    fn logical(&mut self, pair: &'a [CheckedExpr; 2], decisive: bool) -> Result<bool, EvalError> {
        let [a, b] = pair;
        let first = self.eval_bool(a);
        match first {
            Ok(boolean) if boolean == decisive => return first,
            Err(EvalError::Exhausted) => return first,
            _ => {}
        }
        match (first, self.eval_bool(b)) {
            (_, Ok(second)) if second == decisive => Ok(decisive),
            (_, Err(EvalError::Exhausted)) => Err(EvalError::Exhausted),
            (Err(error), _) | (Ok(_), Err(error)) => Err(error),
            (Ok(_), Ok(second)) => Ok(second),
        }
    }

    fn index(&mut self, pair: &'a [CheckedExpr; 2], is_optional: bool) -> EvalResult<'a> {
        let [operand, key] = pair;
        let operand = self.eval(operand)?;
        let key = self.eval(key)?;
        if is_optional {
            select::optional_index(&operand, &key, self.budget)
        } else {
            select::index(&operand, &key, self.budget)
        }
    }

    fn call(
        &mut self,
        name: &str,
        function: &'static Function,
        arguments: &'a [CheckedExpr],
    ) -> EvalResult<'a> {
        // Most calls have one or two arguments; avoid allocating for those.
        match arguments {
            [a] => {
                let args = [self.eval(a)?];
                self.invoke(name, function, &args)
            }
            [a, b] => {
                let first = self.eval(a)?;
                if let Some(value) =
                    function.short_circuit.and_then(|short_circuit| short_circuit(&first))
                {
                    return Ok(value);
                }
                let args = [first, self.eval(b)?];
                self.invoke(name, function, &args)
            }
            more => {
                let args = more.iter().map(|expr| self.eval(expr));
                let args: Vec<Value<'a>> = args.collect::<Result<_, _>>()?;
                self.invoke(name, function, &args)
            }
        }
    }

    fn invoke(
        &mut self,
        name: &str,
        function: &'static Function,
        args: &[Value<'a>],
    ) -> EvalResult<'a> {
        (function.run)(args, self.budget).map_err(|error| match error {
            EvalError::Unfit => {
                let types: Vec<_> = args.iter().map(Value::type_name).collect();
                eval_error(format!("no matching overload for `{}`", format_call(name, &types)))
            }
            error => error,
        })
    }

    fn list(&mut self, items: &'a [(bool, CheckedExpr)]) -> EvalResult<'a> {
        let mut values = Vec::with_capacity(items.len());
        for (is_optional, item) in items {
            let value = self.eval(item)?;
            values.extend(unwrap_element(*is_optional, value)?);
        }
        Ok(Value::list(values))
    }

    fn map(&mut self, entries: &'a [(bool, CheckedExpr, CheckedExpr)]) -> EvalResult<'a> {
        let mut built = Vec::with_capacity(entries.len());
        for (is_optional, key, value) in entries {
            let key = to_key(self.eval(key)?)?;
            let value = self.eval(value)?;
            built.extend(unwrap_element(*is_optional, value)?.map(|value| (key, value)));
        }
        // The last duplicate key wins, as in Kubernetes. The CEL specification would reject it.
        Ok(Value::Map(Map::last_wins(built)))
    }

    fn opt_map(&mut self, pair: &'a [CheckedExpr; 2], flat: bool) -> EvalResult<'a> {
        let [optional, body] = pair;
        let inner = match self.eval(optional)? {
            Value::Optional(Some(inner)) => inner,
            Value::Optional(None) => return Ok(Value::Optional(None)),
            other => return Err(type_mismatch(&other, "an optional")),
        };
        self.locals.push((*inner).clone());
        let result = self.eval(body);
        self.locals.pop();
        match (flat, result?) {
            (false, value) => Ok(value.some()),
            (true, value @ Value::Optional(_)) => Ok(value),
            (true, other) => Err(type_mismatch(&other, "an optional")),
        }
    }
}

/// Unwraps an optional element of a list or map literal. Other elements pass through.
fn unwrap_element(is_optional: bool, value: Value<'_>) -> Result<Option<Value<'_>>, EvalError> {
    match (is_optional, value) {
        (false, value) => Ok(Some(value)),
        (true, Value::Optional(inner)) => Ok(inner.map(|inner| (*inner).clone())),
        (true, other) => Err(type_mismatch(&other, "an optional")),
    }
}

fn to_key(value: Value<'_>) -> Result<MapKey<'_>, EvalError> {
    let name = value.type_name();
    MapKey::new(value).ok_or_else(|| eval_error(format!("unsupported map key type {name}")))
}

fn build_map<'a>(entries: Vec<(MapKey<'a>, Value<'a>)>) -> EvalResult<'a> {
    let map = Map::build(entries);
    map.map(Value::Map)
        .map_err(|key| eval_error(format!("duplicate map key {}", display_value(key.value()))))
}

fn type_mismatch(value: &Value<'_>, expected: &str) -> EvalError {
    eval_error(format!("expected {expected}, found {}", value.type_name()))
}

fn not_bool(value: &Value<'_>) -> EvalError {
    type_mismatch(value, "bool")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicate_key_error_quotes_the_key() {
        let entry = || (to_key(Value::text("a")).unwrap(), Value::Null);
        let error = build_map(vec![entry(), entry()]).unwrap_err();
        assert_eq!(error.to_string(), "duplicate map key \"a\"");
    }
}
