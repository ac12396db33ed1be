//! Finds the subexpression that made an expression false or made it fail.

use super::super::budget::EvalError;
use super::super::program::{CheckedExpr, Op};
use super::Evaluator;

impl<'a> Evaluator<'_, 'a> {
    /// Returns the smallest subexpression that fails, or that is false and makes `expr` false.
    pub(super) fn blame(&mut self, expr: &'a CheckedExpr) -> &'a CheckedExpr {
        if self.fails(expr) {
            return self.innermost_failure(expr);
        }
        match &expr.op {
            Op::And(pair) => {
                let [a, b] = &**pair;
                let part = if self.is_false(a) { a } else { b };
                self.blame(part)
            }
            Op::Conditional(parts) => {
                let [condition, yes, no] = &**parts;
                let taken = if self.is_false(condition) { no } else { yes };
                self.blame(taken)
            }
            _ => expr,
        }
    }

    fn is_false(&mut self, expr: &'a CheckedExpr) -> bool {
        self.eval_bool(expr) == Ok(false)
    }

    fn fails(&mut self, expr: &'a CheckedExpr) -> bool {
        matches!(self.eval(expr), Err(EvalError::Wrong(_)))
    }

    /// Returns the smallest failing subexpression of a failing expression.
    fn innermost_failure(&mut self, expr: &'a CheckedExpr) -> &'a CheckedExpr {
        let mut parts = match &expr.op {
            // Only the branch that was taken can be the cause.
            Op::Conditional(parts) => {
                let [condition, yes, no] = &**parts;
                let taken = if self.is_false(condition) { no } else { yes };
                vec![condition, taken]
            }
            _ => children(expr),
        }
        .into_iter();
        match parts.find(|part| self.fails(part)) {
            Some(part) => self.innermost_failure(part),
            None => expr,
        }
    }
}

/// Returns the children that are evaluated in the same scope as `expr`.
fn children(expr: &CheckedExpr) -> Vec<&CheckedExpr> {
    match &expr.op {
        Op::Constant(_) | Op::Global(_) | Op::Local(_) | Op::Conditional(_) => Vec::new(),
        Op::Field(operand, _) | Op::OptionalField(operand, _) | Op::Has(operand, _) => {
            vec![operand]
        }
        Op::Index(pair, _) | Op::And(pair) | Op::Or(pair) => pair.iter().collect(),
        Op::OptMap(pair, _) => pair.iter().take(1).collect(),
        Op::Call(_, _, arguments) => arguments.iter().collect(),
        Op::List(items) => items.iter().map(|(_, item)| item).collect(),
        Op::Map(entries) => entries.iter().flat_map(|(_, key, value)| [key, value]).collect(),
        Op::Comprehension(comprehension) => vec![&comprehension.range],
    }
}

#[cfg(test)]
mod tests {
    use crate::cel::{CostBudget, Environment, EvalResult, Scope};

    struct EmptyScope;

    impl<'a> Scope<'a> for EmptyScope {
        fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
            unreachable!("no variable is declared")
        }
    }

    #[test]
    fn smallest_subexpression_is_blamed() {
        let blamed = [
            ("1 < 2 && 2 < 1", "2 < 1"),
            ("(true && (1 > 2 || 2 > 3)) && true", "1 > 2 || 2 > 3"),
            ("true ? 1 > 2 : 2 > 1", "1 > 2"),
            ("false ? 1 / 0 == 1 : size([]) > 0", "size([]) > 0"),
            ("!(1 < 2)", "!(1 < 2)"),
            ("[1, 2].all(x, x < 2) && true", "[1, 2].all(x, x < 2)"),
            ("size(['ab'][dyn(3)]) + 1 > 0", "['ab'][dyn(3)]"),
            ("{'a': 1}.b == 1 && true", "{'a': 1}.b"),
            ("true ? {'a': 1}['c'] > 0 : 1 / 0 == 1", "{'a': 1}['c']"),
            ("[1, 0].map(x, 1 / x).size() > 0", "[1, 0].map(x, 1 / x)"),
            ("optional.of(1 / 0).optMap(x, x).hasValue()", "1 / 0"),
            ("[1, 1 / 0].size() > 0", "1 / 0"),
            ("{1: 1 / 0}.size() > 0", "1 / 0"),
            ("{1 / 0: 1}.size() > 0", "1 / 0"),
        ];
        for (expression, part) in blamed {
            let program = Environment::default().compile(expression).unwrap();
            let found = program.blame(&EmptyScope, &mut CostBudget::new(1_000));
            assert_eq!(found, Some(part), "{expression}");
        }
    }
}
