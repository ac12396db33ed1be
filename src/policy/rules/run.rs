//! Evaluates a policy's expressions against a case. Evaluation fails closed: an error or an
//! exceeded cost limit is a violation.

use std::cell::OnceCell;

use super::compile::{Rule, Rules};
use super::facts::{Facts, VARIABLES};
use crate::cel::{Answer, Budget, Failure, Program, Scope, Value};
use crate::policy::context::LimitContext;
use crate::policy::{Reason, Violation};

/// Maximum number of steps for one rule, including the variables that it is the first to read.
pub const STEPS_OF_A_RULE: u64 = 1_000_000;

/// Maximum total number of steps for all rules of one policy.
pub const STEPS_OF_A_POLICY: u64 = 10_000_000;

/// Maximum length of the result of a `messageExpression`, in bytes.
const LONGEST_MESSAGE: usize = 5 * 1024;

/// Maximum length of an expression that is quoted in a message, in characters.
const LONGEST_SHOWN: usize = 200;

/// Evaluation of one policy's expressions against one case.
pub(in crate::policy) struct Trial<'a, 'c> {
    rules: &'a Rules,
    names: Names<'a, 'c>,
    /// Remaining steps of the policy.
    left: u64,
}

/// Resolves the variables in a policy's expressions.
struct Names<'a, 'c> {
    facts: &'a Facts<'c>,
    rules: &'a Rules,
    /// Values of the policy's own variables, computed on first use.
    known: Vec<OnceCell<Answer<'a>>>,
}

impl<'a> Scope<'a> for Names<'a, '_> {
    fn variable(&self, slot: usize, budget: &mut Budget) -> Answer<'a> {
        if let Some(answer) = self.facts.value(slot) {
            return answer;
        }
        let index = slot.saturating_sub(VARIABLES.len());
        let (Some(variable), Some(known)) =
            (self.rules.variables.get(index), self.known.get(index))
        else {
            return Err(Failure::Wrong("undeclared variable".into()));
        };
        if let Some(answer) = known.get() {
            return answer.clone();
        }
        match variable.program.evaluate(self, budget) {
            // Not cached: another rule may have enough steps to evaluate it.
            Err(Failure::Exhausted) => Err(Failure::Exhausted),
            answer => known.get_or_init(|| named(&variable.name, answer)).clone(),
        }
    }
}

/// Adds the name of a variable to its evaluation error.
fn named<'a>(name: &str, answer: Answer<'a>) -> Answer<'a> {
    answer.map_err(|failure| Failure::Wrong(format!("variable \"{name}\": {failure}").into()))
}

impl<'a, 'c> Trial<'a, 'c> {
    pub(in crate::policy) fn new(rules: &'a Rules, facts: &'a Facts<'c>) -> Self {
        let known = rules.variables.iter().map(|_| OnceCell::new());
        Self {
            rules,
            names: Names {
                facts,
                rules,
                known: known.collect(),
            },
            left: STEPS_OF_A_POLICY,
        }
    }

    /// Evaluates the match conditions. Returns `None` if the policy does not apply, and otherwise a
    /// violation for each condition that failed to evaluate. As in Kubernetes, a false condition
    /// takes precedence over an error.
    pub(in crate::policy) fn conditions(
        &mut self,
        context: &LimitContext<'_>,
    ) -> Option<Vec<Violation>> {
        let mut failures = Vec::new();
        for condition in &self.rules.conditions {
            match self.truth(&condition.program).0 {
                Ok(true) => {}
                Ok(false) => return None,
                Err(failure) => {
                    let name = format!("condition {}", condition.name);
                    let violation = context.violation(Reason::RuleFailed, &name);
                    failures.push(self.failed(&condition.program, &failure, violation));
                }
            }
        }
        Some(failures)
    }

    /// Whether a match condition excludes the user by username alone. The rest of the request may
    /// not be known yet.
    pub(in crate::policy) fn excuses(&mut self) -> bool {
        let rules = self.rules;
        let mut by_name = rules.conditions.iter().filter(|it| asks_who(&it.program));
        by_name.any(|it| self.truth(&it.program).0 == Ok(false))
    }

    /// Returns a violation for each rule that is false or fails to evaluate. The responsible
    /// subexpressions are searched for only after all rules have run, so that one violation cannot
    /// use up the steps of another rule.
    pub(in crate::policy) fn rules(&mut self, context: &LimitContext<'_>) -> Vec<Violation> {
        let rules = self.rules.musts.iter();
        let broken: Vec<_> = rules.filter_map(|rule| self.broken(rule)).collect();
        let broken = broken.into_iter();
        broken.map(|it| self.violation(context, it)).collect()
    }

    /// Evaluates a rule. If it is violated, returns it with its message or its evaluation error.
    fn broken(&mut self, rule: &'a Rule) -> Option<(&'a Rule, Result<String, Failure>)> {
        let (truth, mut budget) = self.truth(&rule.program);
        match truth {
            Ok(true) => None,
            Ok(false) => Some((rule, Ok(self.message(rule, &mut budget)))),
            Err(failure) => Some((rule, Err(failure))),
        }
    }

    fn violation(
        &mut self,
        context: &LimitContext<'_>,
        (rule, said): (&'a Rule, Result<String, Failure>),
    ) -> Violation {
        let name = format!("rule {}", rule.name);
        match said {
            Ok(message) => {
                let blamed = self.blamed(&rule.program);
                Violation {
                    message,
                    remedy: format!("evaluated to false: {blamed}"),
                    measured: blamed,
                    permitted: shown(rule.program.source()),
                    own_reason: rule.reason.clone(),
                    ..context.violation(Reason::RuleNotKept, &name)
                }
            }
            Err(failure) => {
                let violation = context.violation(Reason::RuleFailed, &name);
                self.failed(&rule.program, &failure, violation)
            }
        }
    }

    /// Evaluates a boolean program, and returns the result and the remaining budget.
    fn truth(&mut self, program: &'a Program) -> (Result<bool, Failure>, Budget) {
        let mut budget = Budget::new(STEPS_OF_A_RULE.min(self.left));
        let answer = self.spend(program, &mut budget);
        let truth = answer.and_then(|value| {
            if let Value::Bool(truth) = value {
                return Ok(truth);
            }
            let found = value.type_name();
            Err(Failure::Wrong(
                format!("expression returned {found}, expected bool").into(),
            ))
        });
        (truth, budget)
    }

    /// Evaluates a program and also charges its steps to the policy.
    fn spend(&mut self, program: &'a Program, budget: &mut Budget) -> Answer<'a> {
        let before = budget.left();
        let answer = program.evaluate(&self.names, budget);
        self.pay(before, budget.left());
        answer
    }

    /// Charges the policy for the steps used from a budget that went from `before` to `remaining`.
    fn pay(&mut self, before: u64, left: u64) {
        let spent = before.saturating_sub(left);
        self.left = self.left.saturating_sub(spent);
    }

    /// Builds the violation for an expression that failed to evaluate.
    fn failed(
        &mut self,
        program: &'a Program,
        failure: &Failure,
        violation: Violation,
    ) -> Violation {
        let why = match failure {
            Failure::Exhausted => format!(
                "cost limit exceeded: at most {STEPS_OF_A_RULE} steps per rule and \
                 {STEPS_OF_A_POLICY} per policy"
            ),
            Failure::Wrong(_) | Failure::Unfit => {
                format!(
                    "evaluation failed: {failure}, in `{}`",
                    self.blamed(program)
                )
            }
        };
        Violation {
            measured: why.clone(),
            permitted: shown(program.source()),
            message: why,
            ..violation
        }
    }

    /// Returns the smallest subexpression that made a program false or fail, or the entire
    /// expression if the search costs too much.
    fn blamed(&mut self, program: &'a Program) -> String {
        let most = STEPS_OF_A_RULE.min(self.left);
        let mut budget = Budget::new(most);
        let part = program.blame(&self.names, &mut budget);
        self.pay(most, budget.left());
        let found = part.filter(|_| budget.left() > 0);
        shown(found.unwrap_or(program.source()))
    }

    /// Returns the message of a violated rule: the result of `messageExpression`, else `message`,
    /// else the expression itself.
    fn message(&mut self, rule: &'a Rule, budget: &mut Budget) -> String {
        let told = rule.teller.as_ref();
        let told = told.and_then(|teller| match self.spend(teller, budget) {
            Ok(Value::String(text)) => Some(text.trim().to_owned()),
            _ => None,
        });
        let usable = |text: &String| {
            !text.is_empty() && !text.contains(['\n', '\r']) && text.len() <= LONGEST_MESSAGE
        };
        let told = told.filter(usable).or_else(|| rule.message.clone());
        told.unwrap_or_else(|| format!("failed expression: {}", shown(rule.program.source())))
    }
}

/// Whether an expression reads nothing but `request.userInfo.username`.
fn asks_who(program: &Program) -> bool {
    const NAME: &str = ".userInfo.username";
    let others = VARIABLES.iter().enumerate();
    let mut others = others.filter(|(_, it)| it.name != "request");
    let mut read = program.source().split("request").skip(1);
    !others.any(|(slot, _)| program.reads(slot)) && read.all(|it| it.starts_with(NAME))
}

/// Formats an expression on one line, truncated if it is too long.
fn shown(source: &str) -> String {
    let words: Vec<&str> = source.split_whitespace().collect();
    let line = words.join(" ");
    match line.char_indices().nth(LONGEST_SHOWN) {
        Some((end, _)) => format!("{}…", line.get(..end).unwrap_or_default()),
        None => line,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use crate::policy::fixture::{Fixture, policy};
    use crate::policy::{PolicySet, Reason, evaluate};

    #[test]
    fn what_is_to_blame_is_looked_for_with_the_steps_of_the_policy() {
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
    fn an_expression_may_give_a_message_as_long_as_is_said() {
        let text = "a".repeat(super::LONGEST_MESSAGE);
        let rule = json!({"name": "few", "expression": "blast.hits > 5",
            "messageExpression": format!("'{text}'")});
        let policies = PolicySet::compile(&[policy(&json!({"rules": [rule]}))]).unwrap();
        let found = evaluate(&policies, &Fixture::new(3, 1).case());
        assert_eq!(found[0].message, text);
    }

    #[test]
    fn a_rule_fails_that_gives_no_bool_after_all() {
        let rule = json!({"name": "odd", "expression": "([true] + dyn([1]))[1]"});
        let policies = PolicySet::compile(&[policy(&json!({"rules": [rule]}))]).unwrap();
        let found = evaluate(&policies, &Fixture::new(3, 1).case());
        assert_eq!(found[0].reason, Reason::RuleFailed);
        assert!(
            found[0]
                .message
                .contains("expression returned int, expected bool")
        );
    }

    #[test]
    fn a_long_expression_is_cut_between_its_letters() {
        let most = "ž".repeat(super::LONGEST_SHOWN);
        assert_eq!(super::shown(&most), most);
        assert_eq!(super::shown(&format!("{most}ž")), format!("{most}…"));
    }
}
