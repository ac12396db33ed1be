//! Evaluates comprehensions over lists and maps.

use super::super::ast::ComprehensionKind;
use super::super::budget::{EvalError, EvalResult};
use super::super::functions::ordered::sort_by_keys;
use super::super::program::Comprehension;
use super::super::value::Value;
use super::{Evaluator, build_map, to_key, type_mismatch};

/// Values of the iteration variables. The second is set only in two-variable comprehensions.
type Bindings<'a> = (Value<'a>, Option<Value<'a>>);

impl<'a> Evaluator<'_, 'a> {
    pub(super) fn comprehension(&mut self, comprehension: &'a Comprehension) -> EvalResult<'a> {
        let range = self.eval(&comprehension.range)?;
        match comprehension.kind {
            ComprehensionKind::All => self.quantifier(comprehension, &range, false),
            ComprehensionKind::Exists => self.quantifier(comprehension, &range, true),
            ComprehensionKind::ExistsOne => self.exists_one(comprehension, &range),
            ComprehensionKind::Filter | ComprehensionKind::List => {
                self.collect_list(comprehension, &range)
            }
            ComprehensionKind::Map | ComprehensionKind::Entries => {
                self.collect_map(comprehension, &range)
            }
            ComprehensionKind::Sort => self.sort_by(comprehension, &range),
        }
    }

    /// Calls `each` for every element, with the iteration variables bound, until it returns false.
    fn iterate(
        &mut self,
        comprehension: &'a Comprehension,
        range: &Value<'a>,
        mut each: impl FnMut(&mut Self, Bindings<'a>) -> Result<bool, EvalError>,
    ) -> Result<(), EvalError> {
        let outer = self.locals.len();
        let mut visit = |evaluator: &mut Self, bindings: Bindings<'a>| {
            evaluator.budget.charge(1)?;
            evaluator.locals.push(bindings.0.clone());
            evaluator.locals.extend(bindings.1.clone());
            let proceed = each(evaluator, bindings);
            evaluator.locals.truncate(outer);
            proceed
        };
        match range {
            Value::List(list) => {
                for (index, value) in list.iter().enumerate() {
                    let bindings = if comprehension.two_variables {
                        (Value::Int(i64::try_from(index).unwrap_or(i64::MAX)), Some(value))
                    } else {
                        (value, None)
                    };
                    if !visit(self, bindings)? {
                        break;
                    }
                }
            }
            Value::Map(map) => {
                for key in map.keys() {
                    let value = comprehension.two_variables.then(|| map.get(&key)).flatten();
                    if !visit(self, (key, value))? {
                        break;
                    }
                }
            }
            other => return Err(type_mismatch(other, "a list or map")),
        }
        Ok(())
    }

    /// Evaluates `all` and `exists`. An element that decides the result absorbs errors from the
    /// others.
    fn quantifier(
        &mut self,
        comprehension: &'a Comprehension,
        range: &Value<'a>,
        decisive: bool,
    ) -> EvalResult<'a> {
        let mut error = None;
        let mut decided = false;
        self.iterate(comprehension, range, |evaluator, _| {
            match evaluator.eval_bool(&comprehension.body) {
                Err(EvalError::Exhausted) => Err(EvalError::Exhausted),
                Err(failure) => {
                    error = Some(failure);
                    Ok(true)
                }
                Ok(boolean) => {
                    decided = boolean == decisive;
                    Ok(!decided)
                }
            }
        })?;
        match (decided, error) {
            (true, _) => Ok(Value::Bool(decisive)),
            (false, Some(failure)) => Err(failure),
            (false, None) => Ok(Value::Bool(!decisive)),
        }
    }

    fn exists_one(
        &mut self,
        comprehension: &'a Comprehension,
        range: &Value<'a>,
    ) -> EvalResult<'a> {
        let mut count = 0_usize;
        self.iterate(comprehension, range, |evaluator, _| {
            count += usize::from(evaluator.eval_bool(&comprehension.body)?);
            Ok(true)
        })?;
        Ok(Value::Bool(count == 1))
    }

    fn passes_filter(&mut self, comprehension: &'a Comprehension) -> Result<bool, EvalError> {
        match &comprehension.filter {
            Some(filter) => self.eval_bool(filter),
            None => Ok(true),
        }
    }

    fn collect_list(
        &mut self,
        comprehension: &'a Comprehension,
        range: &Value<'a>,
    ) -> EvalResult<'a> {
        let mut values = Vec::new();
        self.iterate(comprehension, range, |evaluator, (first, _)| {
            if comprehension.kind == ComprehensionKind::Filter {
                values.extend(evaluator.eval_bool(&comprehension.body)?.then_some(first));
            } else if evaluator.passes_filter(comprehension)? {
                values.push(evaluator.eval(&comprehension.body)?);
            }
            Ok(true)
        })?;
        Ok(Value::list(values))
    }

    fn collect_map(
        &mut self,
        comprehension: &'a Comprehension,
        range: &Value<'a>,
    ) -> EvalResult<'a> {
        let mut entries = Vec::new();
        self.iterate(comprehension, range, |evaluator, (first, _)| {
            if !evaluator.passes_filter(comprehension)? {
                return Ok(true);
            }
            let value = evaluator.eval(&comprehension.body)?;
            if comprehension.kind == ComprehensionKind::Map {
                entries.push((to_key(first)?, value));
                return Ok(true);
            }
            let Value::Map(map) = value else {
                return Err(type_mismatch(&value, "a map of entries"));
            };
            for (key, value) in map.entries() {
                evaluator.budget.charge(1)?;
                entries.push((to_key(key)?, value));
            }
            Ok(true)
        })?;
        build_map(entries)
    }

    fn sort_by(&mut self, comprehension: &'a Comprehension, range: &Value<'a>) -> EvalResult<'a> {
        if let Value::Map(_) = range {
            return Err(type_mismatch(range, "a list"));
        }
        let mut values: Vec<(Value<'a>, Value<'a>)> = Vec::new();
        self.iterate(comprehension, range, |evaluator, (first, _)| {
            values.push((evaluator.eval(&comprehension.body)?, first));
            Ok(true)
        })?;
        sort_by_keys(values, self.budget)
    }
}
