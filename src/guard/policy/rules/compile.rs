//! Compiles the expressions of a policy into programs that can be evaluated against a case.

use super::names::{IDENTIFIER, NAME, NameFormat, REASON};
use super::shapes::environment;
use crate::api::policy::permit::RULE;
use crate::api::policy::{BlastRadiusPolicySpec, ConditionSpec, RuleSpec, VariableSpec};
use crate::base::object::Unreadable;
use crate::cel::{Environment, Program, Type};

/// Maximum number of variables, of rules, and of conditions in a policy.
const MAX_ENTRIES: usize = 64;

/// Maximum length of a message, in bytes.
const MAX_MESSAGE_BYTES: usize = 1024;

/// Field that Kubernetes exposes to expressions but firebreak does not. Treating it as absent would
/// give a different result, so expressions that mention it are rejected.
const UNSUPPORTED_FIELD: &str = "managedFields";

/// The compiled expressions of one policy.
#[derive(Debug, Default)]
pub(in crate::guard::policy) struct CompiledRules {
    /// Match conditions. The policy applies only if all are true.
    pub(super) conditions: Vec<NamedProgram>,
    /// The policy's own variables. Each may read the preceding ones.
    pub(super) variables: Vec<NamedProgram>,
    /// Rules that must evaluate to true.
    pub(super) rules: Vec<Rule>,
}

/// A named program.
#[derive(Debug)]
pub(super) struct NamedProgram {
    pub(super) name: String,
    pub(super) compile_expression: Program,
}

/// A compiled rule.
#[derive(Debug)]
pub(super) struct Rule {
    pub(super) name: String,
    pub(super) compile_expression: Program,
    pub(super) message: Option<String>,
    /// Compiled `messageExpression`.
    pub(super) message_program: Option<Program>,
    /// Custom reason that the policy specifies for a violation.
    pub(super) reason: Option<String>,
}

impl CompiledRules {
    /// Returns the names under which an Exemption can permit the rules.
    pub(in crate::guard::policy) fn permits(&self) -> impl Iterator<Item = String> {
        let names = self.rules.iter().map(|it| format!("{RULE}{}", it.name));
        names.chain(self.rules.iter().filter_map(|it| it.reason.clone()))
    }

    /// Compiles the expressions of a policy.
    ///
    /// # Errors
    ///
    /// Returns every validation and compile error.
    pub(in crate::guard::policy) fn compile(
        spec: &BlastRadiusPolicySpec,
    ) -> Result<Self, Vec<Unreadable>> {
        let mut compiler = Compiler { environment: environment(), errors: Vec::new() };
        // Conditions are compiled first because, as in Kubernetes, they cannot read the policy's
        // variables.
        let rules = Self {
            conditions: compiler.conditions(&spec.match_conditions),
            variables: compiler.variables(&spec.variables),
            rules: compiler.rules(&spec.rules),
        };
        if compiler.errors.is_empty() { Ok(rules) } else { Err(compiler.errors) }
    }
}

/// Compiles expressions one by one and collects their errors.
struct Compiler {
    environment: Environment,
    errors: Vec<Unreadable>,
}

/// Location of an expression: its field path, and the kind and name of its list entry.
struct ExpressionLocation<'a> {
    field: String,
    kind: &'static str,
    name: &'a str,
}

impl Compiler {
    fn reject(&mut self, field: String, found: impl Into<String>, expected: &str) {
        let error = Unreadable::new(field, found, expected);
        self.errors.push(error);
    }

    /// Rejects a list that is too long, and names that are invalid or duplicated.
    fn validate_names(&mut self, list: &str, names: &[&String], format: &NameFormat) {
        if names.len() > MAX_ENTRIES {
            let expected = format!("at most {MAX_ENTRIES}");
            self.reject(list.to_owned(), format!("{} entries", names.len()), &expected);
        }
        for (index, name) in names.iter().enumerate() {
            let field = || format!("{list}[{index}].name");
            if !(format.is_valid)(name) {
                self.reject(field(), format!("{name:?}"), format.expected);
            } else if names.iter().take(index).any(|other| other == name) {
                self.reject(field(), format!("duplicate name {name:?}"), "a unique name");
            }
        }
    }

    fn compile_expression(
        &mut self,
        location: &ExpressionLocation<'_>,
        source: &str,
    ) -> Option<Program> {
        if source.contains(UNSUPPORTED_FIELD) {
            let found = format!("{} {:?} reads {UNSUPPORTED_FIELD}", location.kind, location.name);
            let expected = "an expression that does not use this field, which is dropped when objects are parsed";
            self.reject(location.field.clone(), found, expected);
            return None;
        }
        match self.environment.compile(source) {
            Ok(program) => Some(program),
            Err(error) => {
                let found = format!("{} {:?}, {error}", location.kind, location.name);
                self.reject(location.field.clone(), found, "");
                None
            }
        }
    }

    /// Compiles an expression that must return exactly this type, as Kubernetes requires.
    fn compile_typed(
        &mut self,
        location: &ExpressionLocation<'_>,
        source: &str,
        result: ResultType,
    ) -> Option<Program> {
        let program = self.compile_expression(location, source)?;
        let ResultType { kind, expected } = result;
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
        let found = format!("{} {:?} {found}", location.kind, location.name);
        self.reject(location.field.clone(), found, expected);
        None
    }

    fn conditions(&mut self, specs: &[ConditionSpec]) -> Vec<NamedProgram> {
        const LIST: &str = "spec.matchConditions";
        let names: Vec<&String> = specs.iter().map(|it| &it.name).collect();
        self.validate_names(LIST, &names, &NAME);
        let mut conditions = Vec::new();
        for (index, it) in specs.iter().enumerate() {
            let location = ExpressionLocation {
                field: format!("{LIST}[{index}].expression"),
                kind: "condition",
                name: &it.name,
            };
            let program = self.compile_typed(&location, &it.expression, BOOL_RESULT);
            conditions.extend(program.map(|program| NamedProgram {
                name: it.name.clone(),
                compile_expression: program,
            }));
        }
        conditions
    }

    fn variables(&mut self, specs: &[VariableSpec]) -> Vec<NamedProgram> {
        const LIST: &str = "spec.variables";
        let names: Vec<&String> = specs.iter().map(|it| &it.name).collect();
        self.validate_names(LIST, &names, &IDENTIFIER);
        let mut variables = Vec::new();
        for (index, it) in specs.iter().enumerate() {
            let location = ExpressionLocation {
                field: format!("{LIST}[{index}].expression"),
                kind: "variable",
                name: &it.name,
            };
            // Declare a placeholder for a variable that does not compile, to avoid follow-on
            // errors.
            let program = self.compile_expression(&location, &it.expression);
            let placeholder = || self.environment.compile("dyn(null)").ok();
            let Some(program) = program.or_else(placeholder) else {
                continue;
            };
            let name = it.name.clone();
            self.environment.declare(&format!("variables.{name}"), &program);
            variables.push(NamedProgram { name, compile_expression: program });
        }
        variables
    }

    fn rules(&mut self, specs: &[RuleSpec]) -> Vec<Rule> {
        const LIST: &str = "spec.rules";
        let names: Vec<&String> = specs.iter().map(|it| &it.name).collect();
        self.validate_names(LIST, &names, &NAME);
        let rules = specs.iter().enumerate();
        let rules = rules.filter_map(|(index, it)| self.rule(&format!("{LIST}[{index}]"), it));
        rules.collect()
    }

    fn rule(&mut self, field: &str, spec: &RuleSpec) -> Option<Rule> {
        let location = |part: &str| ExpressionLocation {
            field: format!("{field}.{part}"),
            kind: "rule",
            name: &spec.name,
        };
        self.validate_reason_and_message(&location, spec);
        let expression = spec.expression.as_str();
        let program = self.compile_typed(&location("expression"), expression, BOOL_RESULT);
        let message_source = spec.message_expression.as_deref();
        let message_program = message_source
            .and_then(|it| self.compile_typed(&location("messageExpression"), it, STRING_RESULT));
        Some(Rule {
            name: spec.name.clone(),
            compile_expression: program?,
            message: spec.message.clone(),
            message_program,
            reason: spec.reason.clone(),
        })
    }

    /// Rejects an invalid reason or message.
    fn validate_reason_and_message<'a>(
        &mut self,
        location: &impl Fn(&str) -> ExpressionLocation<'a>,
        spec: &RuleSpec,
    ) {
        let reason = spec.reason.as_deref();
        if let Some(reason) = reason.filter(|it| !(REASON.is_valid)(it)) {
            self.reject(location("reason").field, format!("{reason:?}"), REASON.expected);
        }
        let message = spec.message.as_deref();
        if let Some(message) = message.filter(|it| !is_valid_message(it)) {
            let expected = format!("a single line of at most {MAX_MESSAGE_BYTES} bytes");
            self.reject(location("message").field, format!("{message:?}"), &expected);
        }
    }
}

/// Type that an expression must return.
#[derive(Clone, Copy)]
struct ResultType {
    kind: &'static Type,
    /// Description of a valid expression, for error messages.
    expected: &'static str,
}

const BOOL_RESULT: ResultType =
    ResultType { kind: &Type::Bool, expected: "a bool expression, such as `value == true`" };

const STRING_RESULT: ResultType =
    ResultType { kind: &Type::String, expected: "a string expression, such as `string(value)`" };

fn is_valid_message(text: &str) -> bool {
    !text.trim().is_empty() && !text.contains(['\n', '\r']) && text.len() <= MAX_MESSAGE_BYTES
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::guard::policy::PolicySet;
    use crate::guard::policy::fixture::policy;

    #[test]
    fn number_of_rules_is_limited() {
        let compiles = |count: usize| {
            let rule =
                |at: usize| json!({"name": format!("few-{at}"), "expression": "blast.hits > 5"});
            let rules: Vec<Value> = (0..count).map(rule).collect();
            PolicySet::compile(&[policy(&json!({"rules": rules}))]).is_ok()
        };
        assert!(compiles(MAX_ENTRIES));
        assert!(!compiles(MAX_ENTRIES + 1));
    }

    #[test]
    fn message_length_is_limited() {
        assert!(is_valid_message(&"a".repeat(MAX_MESSAGE_BYTES)));
        assert!(!is_valid_message(&"a".repeat(MAX_MESSAGE_BYTES + 1)));
    }
}
