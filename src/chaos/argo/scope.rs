//! Substitutes `{{…}}` variables with their run-time values, as far as the object determines them.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::{Map, Value};

use crate::chaos::shell::RUNTIME_VALUE;

/// Bytes that substitution may still produce. Bounds the growth of strings that reference each
/// other.
pub(super) struct ByteBudget(pub(super) usize);

impl ByteBudget {
    fn take(&mut self, bytes: usize) -> bool {
        let enough = self.0 >= bytes;
        self.0 = self.0.saturating_sub(bytes);
        enough
    }
}

/// Values by variable name; `None` if a value is only known at run time.
pub(super) type Values = BTreeMap<String, Option<String>>;

/// Variables that a string may reference.
#[derive(Debug, Clone, Default)]
pub(super) struct Scope {
    /// Variables of the entire workflow.
    global: Rc<Values>,
    /// Variables of one call.
    pub(super) local: Values,
}

/// Budget that each variable costs in addition to its text.
const ENTRY_COST: usize = 64;

impl Scope {
    /// Creates the scope that all templates of a workflow share. If both lists define a parameter,
    /// the first wins.
    pub(super) fn of_workflow(
        namespace: &str,
        lists: [&Value; 2],
        budget: &mut ByteBudget,
    ) -> Self {
        let mut scope = Self::default();
        if !namespace.is_empty() {
            scope.set("workflow.namespace", Some(namespace.to_owned()));
        }
        // A parameter may reference earlier ones.
        let is_defined = |it: &&Value| has_value(it) || it.get("default").is_some();
        for parameter in lists.into_iter().flat_map(parameters).filter(is_defined) {
            let Some(name) = name_of(parameter) else {
                continue;
            };
            let name = format!("workflow.parameters.{name}");
            if !scope.local.contains_key(&name) && budget.take(ENTRY_COST) {
                let value = scope.parameter_value(parameter, budget);
                scope.local.insert(name, value);
            }
        }
        Self { global: Rc::new(scope.local), local: Values::new() }
    }

    /// Returns the scope of a template: the workflow's variables and the arguments of the call.
    pub(super) fn for_template(
        &self,
        template: &Value,
        arguments: &Value,
        budget: &mut ByteBudget,
    ) -> Self {
        let mut inner = self.globals_only();
        let inputs = template.get("inputs").unwrap_or(&Value::Null);
        let mut passed: BTreeMap<&str, &Value> = BTreeMap::new();
        for argument in parameters(arguments).filter(|it| has_value(it)) {
            passed.entry(name_of(argument).unwrap_or_default()).or_insert(argument);
        }
        for declared in parameters(inputs) {
            let Some(name) = name_of(declared) else {
                continue;
            };
            if !budget.take(ENTRY_COST) {
                break;
            }
            let passed = passed.get(name).copied();
            let value = self.globals_only().parameter_value(passed.unwrap_or(declared), budget);
            inner.local.insert(input_variable(name), value);
        }
        inner
    }

    /// Returns the scope of an inline template: the variables of its step and the arguments of the
    /// call. A variable that the two define differently is unknown.
    pub(super) fn for_inline(&self, inner: Self) -> Self {
        let mut merged = self.clone();
        for (name, value) in inner.local {
            let differs = merged.local.get(&name).is_some_and(|outer| *outer != value);
            merged.local.insert(name, value.filter(|_| !differs));
        }
        merged
    }

    /// Returns this scope with the variables of one loop item added.
    pub(super) fn with_item(&self, item: &Value, budget: &mut ByteBudget) -> Self {
        let mut scope = self.clone();
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        for (key, value) in item.as_object().into_iter().flatten() {
            if !budget.take(ENTRY_COST) {
                break;
            }
            let value = self.substitute(&text(value), budget);
            scope.set(&format!("item.{key}"), Some(value));
        }
        let item_value = self.substitute(&text(item), budget);
        scope.set("item", Some(item_value));
        scope
    }

    /// Returns a scope with only the workflow's variables.
    fn globals_only(&self) -> Self {
        Self { global: Rc::clone(&self.global), local: Values::new() }
    }

    fn set(&mut self, name: &str, value: Option<String>) {
        let value = value.filter(|value| !value.contains(RUNTIME_VALUE));
        self.local.insert(name.to_owned(), value);
    }

    /// Returns the `value` or `default` of a parameter; `None` if it is only known at run time.
    fn parameter_value(&self, parameter: &Value, budget: &mut ByteBudget) -> Option<String> {
        let field = |key: &str| parameter.get(key).filter(|value| !value.is_null());
        if field("valueFrom").is_some() {
            return None;
        }
        let value = match field("value").or_else(|| field("default"))? {
            Value::String(text) => self.substitute(text, budget),
            Value::Number(number) => number.to_string(),
            Value::Bool(flag) => flag.to_string(),
            Value::Null | Value::Array(_) | Value::Object(_) => return None,
        };
        (!value.contains(RUNTIME_VALUE)).then_some(value)
    }

    /// Replaces each `{{…}}` variable in a string with its value.
    pub(super) fn substitute(&self, text: &str, budget: &mut ByteBudget) -> String {
        let mut output = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once("{{") {
            // Unclosed braces are not a variable.
            let Some((name, tail)) = after.split_once("}}") else {
                break;
            };
            let name = name.trim();
            let name = name.strip_prefix('=').map_or(name, str::trim);
            let resolved = self.local.get(name).or_else(|| self.global.get(name));
            let resolved = resolved.and_then(Option::as_deref);
            let value = resolved.unwrap_or(RUNTIME_VALUE);
            if !budget.take(before.len().saturating_add(value.len())) {
                return RUNTIME_VALUE.to_owned();
            }
            output.push_str(before);
            output.push_str(value);
            rest = tail;
        }
        if !budget.take(rest.len()) {
            return RUNTIME_VALUE.to_owned();
        }
        output.push_str(rest);
        output
    }

    /// Substitutes variables in all strings of a value.
    pub(super) fn substitute_all(&self, value: &Value, budget: &mut ByteBudget) -> Value {
        match value {
            Value::String(text) => Value::String(self.substitute(text, budget)),
            Value::Array(items) => {
                let items = items.iter().map(|item| self.substitute_all(item, budget));
                Value::Array(items.collect())
            }
            Value::Object(map) => {
                let member = |(key, value): (&String, &Value)| {
                    (key.clone(), self.substitute_all(value, budget))
                };
                Value::Object(map.iter().map(member).collect::<Map<_, _>>())
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
        }
    }
}

fn input_variable(name: &str) -> String {
    format!("inputs.parameters.{name}")
}

/// Returns true if a parameter has `value` or `valueFrom`.
fn has_value(parameter: &Value) -> bool {
    let is_set = |key: &&str| parameter.get(*key).is_some_and(|value| !value.is_null());
    ["value", "valueFrom"].iter().any(is_set)
}

fn name_of(parameter: &Value) -> Option<&str> {
    parameter.get("name").and_then(Value::as_str)
}

/// Returns the parameters of `arguments` or `inputs`.
fn parameters(parent: &Value) -> impl Iterator<Item = &Value> {
    let list = parent.get("parameters").and_then(Value::as_array);
    list.into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn parameter_without_a_value_falls_back_to_the_next_list() {
        let own = json!({"parameters": [{"name": "app"}]});
        let base = json!({"parameters": [{"name": "app", "value": "pg"}]});
        let mut budget = ByteBudget(1 << 20);
        let scope = Scope::of_workflow("db", [&own, &base], &mut budget);
        assert_eq!(scope.substitute("{{workflow.parameters.app}}", &mut budget), "pg");
    }

    #[test]
    fn string_may_use_the_entire_remaining_budget() {
        let fill = |budget: usize| Scope::default().substitute("pg", &mut ByteBudget(budget));
        assert_eq!([1, 2].map(fill), [RUNTIME_VALUE, "pg"]);
    }

    #[test]
    fn inline_variable_is_known_only_if_both_scopes_agree() {
        let mut budget = ByteBudget(1 << 20);
        let scope = |app: &str| {
            let mut scope = Scope::default();
            scope.set(&input_variable("app"), Some(app.to_owned()));
            scope
        };
        for (inner, expected) in [("pg", "pg"), ("web", RUNTIME_VALUE)] {
            let merged = scope("pg").for_inline(scope(inner));
            let output = merged.substitute("{{inputs.parameters.app}}", &mut budget);
            assert_eq!(output, expected, "pg and {inner}");
        }
    }

    #[test]
    fn value_over_budget_is_unresolved() {
        let template = json!({"inputs": {"parameters": [{"name": "app", "value": "pg"}]}});
        for (budget, expected) in [(ENTRY_COST - 1, RUNTIME_VALUE), (1 << 20, "pg")] {
            let called =
                Scope::default().for_template(&template, &Value::Null, &mut ByteBudget(budget));
            let scope = called.with_item(&json!({"app": "pg"}), &mut ByteBudget(budget));
            for name in ["{{inputs.parameters.app}}", "{{item.app}}"] {
                assert_eq!(scope.substitute(name, &mut ByteBudget(1 << 20)), expected, "{name}");
            }
        }
    }

    #[test]
    fn unclosed_braces_are_literal() {
        let output = Scope::default().substitute("{{a}} and {{b", &mut ByteBudget(1 << 20));
        assert_eq!(output.strip_prefix(RUNTIME_VALUE), Some(" and {{b"));
    }
}
