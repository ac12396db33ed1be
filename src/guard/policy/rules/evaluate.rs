//! Evaluates a policy's expressions against a case. Evaluation fails closed: an error or an
//! exceeded cost limit is a violation.

use std::cell::OnceCell;

use super::compile::{CompiledRules, Rule};
use super::inputs::{RuleInputs, VARIABLES};
use crate::cel::{CostBudget, EvalError, EvalResult, Program, Scope, Value};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::{Reason, Violation};

/// Maximum number of steps for one rule, including the variables that it is the first to read.
pub(crate) const MAX_STEPS_PER_RULE: u64 = 1_000_000;

/// Maximum total number of steps for all rules of one policy.
pub(crate) const MAX_STEPS_PER_POLICY: u64 = 10_000_000;

/// Maximum length of the result of a `messageExpression`, in bytes.
const MAX_MESSAGE_BYTES: usize = 5 * 1024;

/// Maximum length of an expression that is quoted in a message, in characters.
const MAX_QUOTED_CHARS: usize = 200;

/// Evaluation of one policy's expressions against one case.
pub(in crate::guard::policy) struct RuleEvaluator<'a, 'c> {
    rules: &'a CompiledRules,
    scope: PolicyScope<'a, 'c>,
    /// Remaining steps of the policy.
    remaining_steps: u64,
}

/// Resolves the variables in a policy's expressions.
struct PolicyScope<'a, 'c> {
    inputs: &'a RuleInputs<'c>,
    rules: &'a CompiledRules,
    /// Values of the policy's own variables, computed on first use.
    cache: Vec<OnceCell<EvalResult<'a>>>,
}

impl<'a> Scope<'a> for PolicyScope<'a, '_> {
    fn variable(&self, slot: usize, budget: &mut CostBudget) -> EvalResult<'a> {
        if let Some(result) = self.inputs.value(slot) {
            return result;
        }
        let index = slot.saturating_sub(VARIABLES.len());
        let (Some(variable), Some(cache)) =
            (self.rules.variables.get(index), self.cache.get(index))
        else {
            return Err(EvalError::Wrong("undeclared variable".into()));
        };
        if let Some(result) = cache.get() {
            return result.clone();
        }
        match variable.compile_expression.evaluate(self, budget) {
            // Not cached: another rule may have enough steps to evaluate it.
            Err(EvalError::Exhausted) => Err(EvalError::Exhausted),
            result => cache.get_or_init(|| with_variable_name(&variable.name, result)).clone(),
        }
    }
}

/// Adds the name of a variable to its evaluation error.
fn with_variable_name<'a>(name: &str, result: EvalResult<'a>) -> EvalResult<'a> {
    result.map_err(|failure| EvalError::Wrong(format!("variable \"{name}\": {failure}").into()))
}

impl<'a, 'c> RuleEvaluator<'a, 'c> {
    pub(in crate::guard::policy) fn new(
        rules: &'a CompiledRules,
        inputs: &'a RuleInputs<'c>,
    ) -> Self {
        let cache = rules.variables.iter().map(|_| OnceCell::new());
        Self {
            rules,
            scope: PolicyScope { inputs, rules, cache: cache.collect() },
            remaining_steps: MAX_STEPS_PER_POLICY,
        }
    }

    /// Evaluates the match conditions. Returns `None` if the policy does not apply, and otherwise a
    /// violation for each condition that failed to evaluate. As in Kubernetes, a false condition
    /// takes precedence over an error.
    pub(in crate::guard::policy) fn conditions(
        &mut self,
        context: &LimitContext<'_>,
    ) -> Option<Vec<Violation>> {
        let mut failures = Vec::new();
        for condition in &self.rules.conditions {
            match self.evaluate_bool(&condition.compile_expression).0 {
                Ok(true) => {}
                Ok(false) => return None,
                Err(failure) => {
                    let name = format!("condition {}", condition.name);
                    let violation = context.violation(Reason::RuleFailed, &name);
                    failures.push(self.error_violation(
                        &condition.compile_expression,
                        &failure,
                        violation,
                    ));
                }
            }
        }
        Some(failures)
    }

    /// Whether a match condition excludes the user by username alone. The rest of the request may
    /// not be known yet.
    pub(in crate::guard::policy) fn excludes_user(&mut self) -> bool {
        let rules = self.rules;
        let mut by_name =
            rules.conditions.iter().filter(|it| reads_only_username(&it.compile_expression));
        by_name.any(|it| self.evaluate_bool(&it.compile_expression).0 == Ok(false))
    }

    /// Returns a violation for each rule that is false or fails to evaluate. The responsible
    /// subexpressions are searched for only after all rules have run, so that one violation cannot
    /// use up the steps of another rule.
    pub(in crate::guard::policy) fn rules(&mut self, context: &LimitContext<'_>) -> Vec<Violation> {
        let compiled = self.rules;
        let unknown = compiled.unknown_slots(context);
        let is_decidable =
            |rule: &&Rule| !unknown.iter().any(|it| rule.compile_expression.reads(*it));
        let rules = compiled.rules.iter().filter(is_decidable);
        let violated: Vec<_> = rules.filter_map(|rule| self.check_rule(rule)).collect();
        let violated = violated.into_iter();
        violated.map(|(rule, outcome)| self.violation(context, rule, outcome)).collect()
    }

    /// Evaluates a rule. If it is violated, returns it with its message or its evaluation error.
    fn check_rule(&mut self, rule: &'a Rule) -> Option<(&'a Rule, Result<String, EvalError>)> {
        let (holds, mut budget) = self.evaluate_bool(&rule.compile_expression);
        match holds {
            Ok(true) => None,
            Ok(false) => Some((rule, Ok(self.message(rule, &mut budget)))),
            Err(failure) => Some((rule, Err(failure))),
        }
    }

    fn violation(
        &mut self,
        context: &LimitContext<'_>,
        rule: &'a Rule,
        outcome: Result<String, EvalError>,
    ) -> Violation {
        let name = format!("rule {}", rule.name);
        match outcome {
            Ok(message) => {
                let subexpression = self.responsible_subexpression(&rule.compile_expression);
                Violation {
                    message,
                    remedy: format!("evaluated to false: {subexpression}").into(),
                    measured: subexpression,
                    permitted: abbreviate(rule.compile_expression.source()),
                    custom_reason: rule.reason.clone(),
                    ..context.violation(Reason::RuleNotKept, &name)
                }
            }
            Err(failure) => {
                let violation = context.violation(Reason::RuleFailed, &name);
                self.error_violation(&rule.compile_expression, &failure, violation)
            }
        }
    }

    /// Evaluates a boolean program, and returns the result and the remaining budget.
    fn evaluate_bool(&mut self, program: &'a Program) -> (Result<bool, EvalError>, CostBudget) {
        let mut budget = CostBudget::new(MAX_STEPS_PER_RULE.min(self.remaining_steps));
        let result = self.evaluate(program, &mut budget);
        let holds = result.and_then(|value| {
            if let Value::Bool(holds) = value {
                return Ok(holds);
            }
            let found = value.type_name();
            Err(EvalError::Wrong(format!("expression returned {found}, expected bool").into()))
        });
        (holds, budget)
    }

    /// Evaluates a program and also charges its steps to the policy.
    fn evaluate(&mut self, program: &'a Program, budget: &mut CostBudget) -> EvalResult<'a> {
        let before = budget.remaining();
        let result = program.evaluate(&self.scope, budget);
        self.charge(before, budget.remaining());
        result
    }

    /// Charges the policy for the steps used from a budget that went from `before` to `remaining`.
    fn charge(&mut self, before: u64, remaining: u64) {
        let spent = before.saturating_sub(remaining);
        self.remaining_steps = self.remaining_steps.saturating_sub(spent);
    }

    /// Builds the violation for an expression that failed to evaluate.
    fn error_violation(
        &mut self,
        program: &'a Program,
        failure: &EvalError,
        violation: Violation,
    ) -> Violation {
        let reason = match failure {
            EvalError::Exhausted => format!(
                "cost limit exceeded: at most {MAX_STEPS_PER_RULE} steps per rule and \
                 {MAX_STEPS_PER_POLICY} per policy"
            ),
            EvalError::Wrong(_) | EvalError::Unfit => {
                format!(
                    "evaluation failed: {failure}, in `{}`",
                    self.responsible_subexpression(program)
                )
            }
        };
        Violation {
            measured: reason.clone(),
            permitted: abbreviate(program.source()),
            message: reason,
            ..violation
        }
    }

    /// Returns the smallest subexpression that made a program false or fail, or the entire
    /// expression if the search costs too much.
    fn responsible_subexpression(&mut self, program: &'a Program) -> String {
        let limit = MAX_STEPS_PER_RULE.min(self.remaining_steps);
        let mut budget = CostBudget::new(limit);
        let part = program.blame(&self.scope, &mut budget);
        self.charge(limit, budget.remaining());
        let found = part.filter(|_| budget.remaining() > 0);
        abbreviate(found.unwrap_or(program.source()))
    }

    /// Returns the message of a violated rule: the result of `messageExpression`, else `message`,
    /// else the expression itself.
    fn message(&mut self, rule: &'a Rule, budget: &mut CostBudget) -> String {
        let message = rule.message_program.as_ref();
        let message = message.and_then(|program| match self.evaluate(program, budget) {
            Ok(Value::String(text)) => Some(text.trim().to_owned()),
            _ => None,
        });
        let usable = |text: &String| {
            !text.is_empty() && !text.contains(['\n', '\r']) && text.len() <= MAX_MESSAGE_BYTES
        };
        let message = message.filter(usable).or_else(|| rule.message.clone());
        message.unwrap_or_else(|| {
            format!("failed expression: {}", abbreviate(rule.compile_expression.source()))
        })
    }
}

impl CompiledRules {
    /// Returns the slots of the variables that have no value because the policy applies only to pods
    /// that are not in the manifests. Rules that read them are not evaluated.
    fn unknown_slots(&self, context: &LimitContext<'_>) -> Vec<usize> {
        if context.unlisted.is_empty() || !context.reached.is_empty() {
            return Vec::new();
        }
        let namespace = &context.case.request.target.namespace;
        let namespace = context.inventory().namespace(namespace);
        let has_namespace = namespace.is_some_and(|it| it.object.is_some());
        let is_unknown = |name| name == "blast" || name == "namespaceObject" && !has_namespace;
        let built_in = VARIABLES.iter().enumerate();
        let built_in = built_in.filter(|(_, it)| is_unknown(it.name));
        let mut slots: Vec<usize> = built_in.map(|(slot, _)| slot).collect();
        for (slot, variable) in (VARIABLES.len()..).zip(&self.variables) {
            if slots.iter().any(|it| variable.compile_expression.reads(*it)) {
                slots.push(slot);
            }
        }
        slots
    }

    /// Whether a match condition reads the admission request.
    pub(in crate::guard::policy) fn conditions_read_request(&self) -> bool {
        let slot = VARIABLES.iter().position(|it| it.name == "request");
        let mut conditions = self.conditions.iter();
        conditions.any(|it| slot.is_some_and(|slot| it.compile_expression.reads(slot)))
    }

    pub(in crate::guard::policy) fn has_conditions(&self) -> bool {
        !self.conditions.is_empty()
    }
}

/// Whether an expression reads nothing but `request.userInfo.username`.
fn reads_only_username(program: &Program) -> bool {
    const NAME: &str = ".userInfo.username";
    let others = VARIABLES.iter().enumerate();
    let mut others = others.filter(|(_, it)| it.name != "request");
    let mut read = program.source().split("request").skip(1);
    !others.any(|(slot, _)| program.reads(slot)) && read.all(|it| it.starts_with(NAME))
}

/// Formats an expression on one line, truncated if it is too long.
fn abbreviate(source: &str) -> String {
    let words: Vec<&str> = source.split_whitespace().collect();
    let line = words.join(" ");
    match line.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => format!("{}…", line.get(..end).unwrap_or_default()),
        None => line,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use crate::guard::policy::fixture::{Fixture, policy};
    use crate::guard::policy::{PolicySet, Reason, evaluate};

    #[test]
    fn subexpression_search_is_charged_to_the_policy() {
        let slow = "lists.range(200).all(a, lists.range(200).all(b, a + b >= 0)) && blast.hits > 5";
        let rule = |at: usize| json!({"name": format!("slow-{at}"), "expression": slow});
        let rules: Vec<Json> = (0..20).map(rule).collect();
        let policies = PolicySet::compile(&[policy(&json!({"rules": rules}))]).unwrap();
        let found = evaluate(&policies, &Fixture::new(3, 1).case());
        assert_eq!(found.len(), 20);
        assert!(found.iter().all(|it| it.reason == Reason::RuleNotKept));
        // Twenty rules leave less than half of the steps, and each search takes twice as many as
        // its rule.
        assert!(found.iter().any(|it| it.measured == "blast.hits > 5"));
        assert!(found.iter().any(|it| it.measured == slow));
    }

    #[test]
    fn message_expression_may_reach_max_length() {
        let text = "a".repeat(super::MAX_MESSAGE_BYTES);
        let rule = json!({"name": "few", "expression": "blast.hits > 5",
            "messageExpression": format!("'{text}'")});
        let policies = PolicySet::compile(&[policy(&json!({"rules": [rule]}))]).unwrap();
        let found = evaluate(&policies, &Fixture::new(3, 1).case());
        assert_eq!(found[0].message, text);
    }

    #[test]
    fn rule_returning_non_bool_at_runtime_fails() {
        let rule = json!({"name": "odd", "expression": "([true] + dyn([1]))[1]"});
        let policies = PolicySet::compile(&[policy(&json!({"rules": [rule]}))]).unwrap();
        let found = evaluate(&policies, &Fixture::new(3, 1).case());
        assert_eq!(found[0].reason, Reason::RuleFailed);
        assert!(found[0].message.contains("expression returned int, expected bool"));
    }

    #[test]
    fn long_expression_is_truncated_at_char_boundary() {
        let limit = "ž".repeat(super::MAX_QUOTED_CHARS);
        assert_eq!(super::abbreviate(&limit), limit);
        assert_eq!(super::abbreviate(&format!("{limit}ž")), format!("{limit}…"));
    }
}
