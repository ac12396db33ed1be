//! Compiles the expressions of a policy into programs that can be evaluated against a case.

use super::shapes::environment;
use super::words::{IDENTIFIER, NAME, REASON, Spelling};
use crate::cel::{Environment, Program, Type};
use crate::object::Unreadable;
use crate::policy::spec::{BlastRadiusPolicySpec, ConditionSpec, RuleSpec, VariableSpec};

/// Maximum number of variables, of rules, and of conditions in a policy.
const MOST: usize = 64;

/// Maximum length of a message, in bytes.
const LONGEST_MESSAGE: usize = 1024;

/// Field that Kubernetes exposes to expressions but firebreak does not. Treating it as absent would
/// give a different result, so expressions that mention it are rejected.
const UNREAD: &str = "managedFields";

/// The compiled expressions of one policy.
#[derive(Debug, Default)]
pub(in crate::policy) struct Rules {
    /// Match conditions. The policy applies only if all are true.
    pub(super) conditions: Vec<Named>,
    /// The policy's own variables. Each may read the preceding ones.
    pub(super) variables: Vec<Named>,
    /// Rules that must evaluate to true.
    pub(super) musts: Vec<Rule>,
}

/// A named program.
#[derive(Debug)]
pub(super) struct Named {
    pub(super) name: String,
    pub(super) program: Program,
}

/// A compiled rule.
#[derive(Debug)]
pub(super) struct Rule {
    pub(super) name: String,
    pub(super) program: Program,
    pub(super) message: Option<String>,
    /// Compiled `messageExpression`.
    pub(super) teller: Option<Program>,
    /// Custom reason that the policy specifies for a violation.
    pub(super) reason: Option<String>,
}

impl Rules {
    /// Compiles the expressions of a policy.
    ///
    /// # Errors
    ///
    /// Returns every validation and compile error.
    pub(in crate::policy) fn compile(
        written: &BlastRadiusPolicySpec,
    ) -> Result<Self, Vec<Unreadable>> {
        let mut compiler = Compiler {
            environment: environment(),
            problems: Vec::new(),
        };
        // Conditions are compiled first because, as in Kubernetes, they cannot read the policy's
        // variables.
        let rules = Self {
            conditions: compiler.conditions(&written.match_conditions),
            variables: compiler.variables(&written.variables),
            musts: compiler.rules(&written.rules),
        };
        if compiler.problems.is_empty() {
            Ok(rules)
        } else {
            Err(compiler.problems)
        }
    }
}

/// Compiles expressions one by one and collects their errors.
struct Compiler {
    environment: Environment,
    problems: Vec<Unreadable>,
}

/// Location of an expression: its field path, and the kind and name of its list entry.
struct Place<'a> {
    field: String,
    what: &'static str,
    name: &'a str,
}

impl Compiler {
    fn refuse(&mut self, field: String, found: impl Into<String>, expected: &str) {
        let problem = Unreadable::new(field, found, expected);
        self.problems.push(problem);
    }

    /// Rejects a list that is too long, and names that are invalid or duplicated.
    fn names(&mut self, list: &str, names: &[&String], spelling: &Spelling) {
        if names.len() > MOST {
            let expected = format!("at most {MOST}");
            self.refuse(
                list.to_owned(),
                format!("{} entries", names.len()),
                &expected,
            );
        }
        for (index, name) in names.iter().enumerate() {
            let field = || format!("{list}[{index}].name");
            if !(spelling.fits)(name) {
                self.refuse(field(), format!("{name:?}"), spelling.expected);
            } else if names.iter().take(index).any(|other| other == name) {
                self.refuse(field(), format!("duplicate name {name:?}"), "a unique name");
            }
        }
    }

    fn program(&mut self, place: &Place<'_>, source: &str) -> Option<Program> {
        if source.contains(UNREAD) {
            let found = format!("{} {:?} reads {UNREAD}", place.what, place.name);
            let expected = "an expression that does not use this field, which is dropped when objects are parsed";
            self.refuse(place.field.clone(), found, expected);
            return None;
        }
        match self.environment.compile(source) {
            Ok(program) => Some(program),
            Err(refusal) => {
                let found = format!("{} {:?}, {refusal}", place.what, place.name);
                self.refuse(place.field.clone(), found, "");
                None
            }
        }
    }

    /// Compiles an expression that must return exactly this type, as Kubernetes requires.
    fn typed(
        &mut self,
        place: &Place<'_>,
        source: &str,
        (kind, expected): (&Type, &str),
    ) -> Option<Program> {
        let program = self.program(place, source)?;
        if program.output() == kind {
            return Some(program);
        }
        let found = match program.output() {
            Type::Dyn => "returns `dyn`".to_owned(),
            Type::Null
            | Type::Bool
            | Type::Int
            | Type::Uint
            | Type::Double
            | Type::String
            | Type::Bytes
            | Type::Timestamp
            | Type::Duration
            | Type::List(_)
            | Type::Map(..)
            | Type::Optional(_)
            | Type::Type(_)
            | Type::Opaque(_)
            | Type::Record(_)
            | Type::Param(_) => format!("returns `{}`", program.output()),
        };
        let found = format!("{} {:?} {found}", place.what, place.name);
        self.refuse(place.field.clone(), found, expected);
        None
    }

    fn conditions(&mut self, written: &[ConditionSpec]) -> Vec<Named> {
        const LIST: &str = "spec.matchConditions";
        let names: Vec<&String> = written.iter().map(|it| &it.name).collect();
        self.names(LIST, &names, &NAME);
        let mut conditions = Vec::new();
        for (index, it) in written.iter().enumerate() {
            let place = Place {
                field: format!("{LIST}[{index}].expression"),
                what: "condition",
                name: &it.name,
            };
            let program = self.typed(&place, &it.expression, TRUTH);
            conditions.extend(program.map(|program| Named {
                name: it.name.clone(),
                program,
            }));
        }
        conditions
    }

    fn variables(&mut self, written: &[VariableSpec]) -> Vec<Named> {
        const LIST: &str = "spec.variables";
        let names: Vec<&String> = written.iter().map(|it| &it.name).collect();
        self.names(LIST, &names, &IDENTIFIER);
        let mut variables = Vec::new();
        for (index, it) in written.iter().enumerate() {
            let place = Place {
                field: format!("{LIST}[{index}].expression"),
                what: "variable",
                name: &it.name,
            };
            // Declare a placeholder for a variable that does not compile, to avoid follow-on
            // errors.
            let program = self.program(&place, &it.expression);
            let stand_in = || self.environment.compile("dyn(null)").ok();
            let Some(program) = program.or_else(stand_in) else {
                continue;
            };
            let name = it.name.clone();
            self.environment
                .declare(&format!("variables.{name}"), &program);
            variables.push(Named { name, program });
        }
        variables
    }

    fn rules(&mut self, written: &[RuleSpec]) -> Vec<Rule> {
        const LIST: &str = "spec.rules";
        let names: Vec<&String> = written.iter().map(|it| &it.name).collect();
        self.names(LIST, &names, &NAME);
        let rules = written.iter().enumerate();
        let rules = rules.filter_map(|(index, it)| self.rule(&format!("{LIST}[{index}]"), it));
        rules.collect()
    }

    fn rule(&mut self, field: &str, written: &RuleSpec) -> Option<Rule> {
        let place = |part: &str| Place {
            field: format!("{field}.{part}"),
            what: "rule",
            name: &written.name,
        };
        self.words(&place, written);
        let expression = written.expression.as_str();
        let program = self.typed(&place("expression"), expression, TRUTH);
        let told = written.message_expression.as_deref();
        let teller = told.and_then(|it| self.typed(&place("messageExpression"), it, TEXT));
        Some(Rule {
            name: written.name.clone(),
            program: program?,
            message: written.message.clone(),
            teller,
            reason: written.reason.clone(),
        })
    }

    /// Rejects an invalid reason or message.
    fn words<'a>(&mut self, place: &impl Fn(&str) -> Place<'a>, written: &RuleSpec) {
        let reason = written.reason.as_deref();
        if let Some(reason) = reason.filter(|it| !(REASON.fits)(it)) {
            self.refuse(
                place("reason").field,
                format!("{reason:?}"),
                REASON.expected,
            );
        }
        let message = written.message.as_deref();
        if let Some(message) = message.filter(|it| !is_message(it)) {
            let expected = format!("a single line of at most {LONGEST_MESSAGE} bytes");
            self.refuse(place("message").field, format!("{message:?}"), &expected);
        }
    }
}

const TRUTH: (&Type, &str) = (&Type::Bool, "a bool expression, such as `value == true`");

const TEXT: (&Type, &str) = (
    &Type::String,
    "a string expression, such as `string(value)`",
);

fn is_message(text: &str) -> bool {
    !text.trim().is_empty() && !text.contains(['\n', '\r']) && text.len() <= LONGEST_MESSAGE
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::policy::PolicySet;
    use crate::policy::fixture::policy;

    #[test]
    fn as_many_rules_as_are_permitted_compile_and_one_more_does_not() {
        let compiles = |count: usize| {
            let rule =
                |at: usize| json!({"name": format!("few-{at}"), "expression": "blast.hits > 5"});
            let rules: Vec<Value> = (0..count).map(rule).collect();
            PolicySet::compile(&[policy(&json!({"rules": rules}))]).is_ok()
        };
        assert!(compiles(MOST));
        assert!(!compiles(MOST + 1));
    }

    #[test]
    fn a_message_may_be_as_long_as_is_said() {
        assert!(is_message(&"a".repeat(LONGEST_MESSAGE)));
        assert!(!is_message(&"a".repeat(LONGEST_MESSAGE + 1)));
    }
}
