//! Substitutes `{{…}}` variables with their run-time values, as far as the object determines them.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::{Map, Value};

pub(super) use crate::fault::shell::RUNTIME_VALUE as UNTOLD;

/// Bytes that substitution may still produce. Bounds the growth of strings that reference each
/// other.
pub(super) struct Room(pub(super) usize);

impl Room {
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
    pub(super) own: Values,
}

/// Budget that each variable costs in addition to its text.
const ENTRY: usize = 64;

impl Scope {
    /// Creates the scope that all templates of a workflow share. If both lists define a parameter,
    /// the first wins.
    pub(super) fn of_workflow(namespace: &str, lists: [&Value; 2], room: &mut Room) -> Self {
        let mut scope = Self::default();
        if !namespace.is_empty() {
            scope.set("workflow.namespace", Some(namespace.to_owned()));
        }
        // A parameter may reference earlier ones.
        let says = |it: &&Value| is_given(it) || it.get("default").is_some();
        for parameter in lists.into_iter().flat_map(parameters).filter(says) {
            let Some(name) = name_of(parameter) else {
                continue;
            };
            let name = format!("workflow.parameters.{name}");
            if !scope.own.contains_key(&name) && room.take(ENTRY) {
                let value = scope.written(parameter, room);
                scope.own.insert(name, value);
            }
        }
        Self {
            global: Rc::new(scope.own),
            own: Values::new(),
        }
    }

    /// Returns the scope of a template: the workflow's variables and the arguments of the call.
    pub(super) fn inside(&self, template: &Value, given: &Value, room: &mut Room) -> Self {
        let mut inner = self.outside();
        let inputs = template.get("inputs").unwrap_or(&Value::Null);
        let mut by_caller: BTreeMap<&str, &Value> = BTreeMap::new();
        for argument in parameters(given).filter(|it| is_given(it)) {
            by_caller
                .entry(name_of(argument).unwrap_or_default())
                .or_insert(argument);
        }
        for declared in parameters(inputs) {
            let Some(name) = name_of(declared) else {
                continue;
            };
            if !room.take(ENTRY) {
                break;
            }
            let by_caller = by_caller.get(name).copied();
            let value = self.outside().written(by_caller.unwrap_or(declared), room);
            inner.own.insert(input(name), value);
        }
        inner
    }

    /// Returns the scope of an inline template: the variables of its step and the arguments of the
    /// call. A variable that the two define differently is unknown.
    pub(super) fn inline(&self, inner: Self) -> Self {
        let mut both = self.clone();
        for (name, value) in inner.own {
            let differs = both.own.get(&name).is_some_and(|outer| *outer != value);
            both.own.insert(name, value.filter(|_| !differs));
        }
        both
    }

    /// Returns this scope with the variables of one loop item added.
    pub(super) fn with_item(&self, item: &Value, room: &mut Room) -> Self {
        let mut scope = self.clone();
        let text = |value: &Value| {
            value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned)
        };
        for (key, value) in item.as_object().into_iter().flatten() {
            if !room.take(ENTRY) {
                break;
            }
            let value = self.fill(&text(value), room);
            scope.set(&format!("item.{key}"), Some(value));
        }
        let whole = self.fill(&text(item), room);
        scope.set("item", Some(whole));
        scope
    }

    /// Returns a scope with only the workflow's variables.
    fn outside(&self) -> Self {
        Self {
            global: Rc::clone(&self.global),
            own: Values::new(),
        }
    }

    fn set(&mut self, name: &str, value: Option<String>) {
        let value = value.filter(|value| !value.contains(UNTOLD));
        self.own.insert(name.to_owned(), value);
    }

    /// Returns the `value` or `default` of a parameter; `None` if it is only known at run time.
    fn written(&self, parameter: &Value, room: &mut Room) -> Option<String> {
        let set = |key: &str| parameter.get(key).filter(|value| !value.is_null());
        if set("valueFrom").is_some() {
            return None;
        }
        let value = match set("value").or_else(|| set("default"))? {
            Value::String(text) => self.fill(text, room),
            Value::Number(number) => number.to_string(),
            Value::Bool(truth) => truth.to_string(),
            Value::Null | Value::Array(_) | Value::Object(_) => return None,
        };
        (!value.contains(UNTOLD)).then_some(value)
    }

    /// Replaces each `{{…}}` variable in a string with its value.
    pub(super) fn fill(&self, text: &str, room: &mut Room) -> String {
        let mut filled = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once("{{") {
            // Unclosed braces are not a variable.
            let Some((name, behind)) = after.split_once("}}") else {
                break;
            };
            let name = name.trim();
            let name = name.strip_prefix('=').map_or(name, str::trim);
            let known = self.own.get(name).or_else(|| self.global.get(name));
            let known = known.and_then(Option::as_deref);
            let value = known.unwrap_or(UNTOLD);
            if !room.take(before.len().saturating_add(value.len())) {
                return UNTOLD.to_owned();
            }
            filled.push_str(before);
            filled.push_str(value);
            rest = behind;
        }
        if !room.take(rest.len()) {
            return UNTOLD.to_owned();
        }
        filled.push_str(rest);
        filled
    }

    /// Substitutes variables in all strings of a value.
    pub(super) fn fill_all(&self, value: &Value, room: &mut Room) -> Value {
        match value {
            Value::String(text) => Value::String(self.fill(text, room)),
            Value::Array(items) => {
                let items = items.iter().map(|item| self.fill_all(item, room));
                Value::Array(items.collect())
            }
            Value::Object(map) => {
                let member =
                    |(key, value): (&String, &Value)| (key.clone(), self.fill_all(value, room));
                Value::Object(map.iter().map(member).collect::<Map<_, _>>())
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
        }
    }
}

fn input(name: &str) -> String {
    format!("inputs.parameters.{name}")
}

/// Returns true if a parameter has `value` or `valueFrom`.
fn is_given(parameter: &Value) -> bool {
    let is_set = |key: &&str| parameter.get(*key).is_some_and(|value| !value.is_null());
    ["value", "valueFrom"].iter().any(is_set)
}

fn name_of(parameter: &Value) -> Option<&str> {
    parameter.get("name").and_then(Value::as_str)
}

/// Returns the parameters of `arguments` or `inputs`.
fn parameters(holder: &Value) -> impl Iterator<Item = &Value> {
    let list = holder.get("parameters").and_then(Value::as_array);
    list.into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_parameter_without_a_value_is_left_to_the_next_list() {
        let own = json!({"parameters": [{"name": "app"}]});
        let base = json!({"parameters": [{"name": "app", "value": "pg"}]});
        let mut room = Room(1 << 20);
        let scope = Scope::of_workflow("db", [&own, &base], &mut room);
        assert_eq!(scope.fill("{{workflow.parameters.app}}", &mut room), "pg");
    }

    #[test]
    fn a_text_may_take_all_the_room_that_is_left() {
        let fill = |room: usize| Scope::default().fill("pg", &mut Room(room));
        assert_eq!([1, 2].map(fill), [UNTOLD, "pg"]);
    }

    #[test]
    fn a_value_that_two_templates_name_is_known_where_they_agree() {
        let mut room = Room(1 << 20);
        let scope = |app: &str| {
            let mut scope = Scope::default();
            scope.set(&input("app"), Some(app.to_owned()));
            scope
        };
        for (inner, expected) in [("pg", "pg"), ("web", UNTOLD)] {
            let both = scope("pg").inline(scope(inner));
            let filled = both.fill("{{inputs.parameters.app}}", &mut room);
            assert_eq!(filled, expected, "pg and {inner}");
        }
    }

    #[test]
    fn a_value_for_which_there_is_no_room_is_untold() {
        let template = json!({"inputs": {"parameters": [{"name": "app", "value": "pg"}]}});
        for (room, expected) in [(ENTRY - 1, UNTOLD), (1 << 20, "pg")] {
            let called = Scope::default().inside(&template, &Value::Null, &mut Room(room));
            let scope = called.with_item(&json!({"app": "pg"}), &mut Room(room));
            for name in ["{{inputs.parameters.app}}", "{{item.app}}"] {
                assert_eq!(scope.fill(name, &mut Room(1 << 20)), expected, "{name}");
            }
        }
    }

    #[test]
    fn braces_that_are_not_closed_stand_for_themselves() {
        let filled = Scope::default().fill("{{a}} and {{b", &mut Room(1 << 20));
        assert_eq!(filled.strip_prefix(UNTOLD), Some(" and {{b"));
    }
}
