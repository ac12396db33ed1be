//! Template calls: the callee, its arguments and the number of copies.

use std::fmt;

use serde_json::Value;

use super::scope::{Room, Scope};
use crate::fault::Overlap;

/// Maximum number of loop items that are expanded individually. Longer lists are only counted.
const MOST_ITEMS: usize = 64;

/// Maximum number of calls that are followed from one template.
const MOST_CALLS: usize = 4_000;

/// A call of a template.
pub(super) struct Call {
    /// Path of the call, including the loop item.
    pub(super) site: String,
    pub(super) callee: Callee,
    /// Arguments passed to the callee.
    pub(super) arguments: Value,
    pub(super) copies: Overlap,
}

impl Call {
    /// Creates the workflow's call of its entrypoint.
    pub(super) fn of_workflow(arguments: Value) -> Self {
        Self {
            site: String::new(),
            callee: Callee::Near(String::new()),
            arguments,
            copies: Overlap::AtMost(1),
        }
    }
}

/// Target of a call.
pub(super) enum Callee {
    /// A template of the same spec.
    Near(String),
    /// A template of another object, named by `templateRef`.
    Far(Reference),
    /// An inline template, with the scope of the calling step.
    Inline(Value, Scope),
}

/// Reference to a WorkflowTemplate or ClusterWorkflowTemplate.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Reference {
    /// True for a ClusterWorkflowTemplate.
    pub(super) cluster: bool,
    pub(super) name: String,
    pub(super) template: String,
}

impl Reference {
    /// Reads `templateRef` or `workflowTemplateRef`.
    pub(super) fn read(value: &Value) -> Option<Self> {
        let text = |key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default();
        value.is_object().then(|| Self {
            cluster: value.get("clusterScope") == Some(&Value::Bool(true)),
            name: text("name").to_owned(),
            template: text("template").to_owned(),
        })
    }

    /// Returns the kind of the referenced object.
    pub(super) fn kind(&self) -> &'static str {
        if self.cluster {
            "ClusterWorkflowTemplate"
        } else {
            "WorkflowTemplate"
        }
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind(), self.name)
    }
}

/// Returns the calls in a template's steps, DAG tasks and their hooks.
pub(super) fn of_template(
    template: &Value,
    path: &str,
    scope: &Scope,
    room: &mut Room,
) -> Vec<Call> {
    let mut finder = Finder::new(room);
    for (site, step) in steps(template, path) {
        if finder.room.0 == 0 {
            break;
        }
        for copy in copies(step, scope, finder.room) {
            let site = format!("{site}{}", copy.suffix);
            finder.step(step, &site, &copy);
        }
    }
    finder.calls
}

/// Returns the calls of a workflow other than its entrypoint: lifecycle hooks and the exit handler.
pub(super) fn of_spec(spec: &Value, path: &str, scope: &Scope, room: &mut Room) -> Vec<Call> {
    let mut finder = Finder::new(room);
    finder.hooks(spec, path, &Copy::single(scope.clone()));
    finder.calls
}

fn steps<'a>(template: &'a Value, path: &str) -> Vec<(String, &'a Value)> {
    let mut found = Vec::new();
    let lists = template.get("steps").and_then(Value::as_array);
    for (outer, list) in lists.into_iter().flatten().enumerate() {
        let site = format!("{path}.steps[{outer}]");
        match list.as_array() {
            Some(list) => {
                let each = list.iter().enumerate();
                found.extend(each.map(|(inner, step)| (format!("{site}[{inner}]"), step)));
            }
            None => found.push((site, list)),
        }
    }
    let tasks = template.get("dag").and_then(|dag| dag.get("tasks"));
    let tasks = tasks.and_then(Value::as_array).into_iter().flatten();
    let task = |(index, task)| (format!("{path}.dag.tasks[{index}]"), task);
    found.extend(tasks.enumerate().map(task));
    found
}

/// Collects the calls in steps.
struct Finder<'r> {
    calls: Vec<Call>,
    room: &'r mut Room,
}

impl<'r> Finder<'r> {
    fn new(room: &'r mut Room) -> Self {
        let calls = Vec::new();
        Self { calls, room }
    }

    fn step(&mut self, step: &Value, site: &str, copy: &Copy) {
        self.direct(step, site, copy);
        if let Some(inline) = step.get("inline").filter(|inline| inline.is_object()) {
            let callee = Callee::Inline(inline.clone(), copy.scope.clone());
            self.call(callee, step, (site, copy));
        }
        self.hooks(step, site, copy);
    }

    /// Adds the calls of lifecycle hooks and of `onExit`.
    fn hooks(&mut self, holder: &Value, site: &str, copy: &Copy) {
        let hooks = holder.get("hooks").and_then(Value::as_object);
        for (name, hook) in hooks.into_iter().flatten() {
            self.direct(hook, &format!("{site}.hooks.{name}"), copy);
        }
        if let Some(name) = holder.get("onExit").and_then(Value::as_str) {
            let callee = Callee::Near(copy.scope.fill(name, self.room));
            self.call(callee, holder, (&format!("{site}.onExit"), copy));
        }
    }

    /// Adds the calls by `template` and `templateRef`.
    fn direct(&mut self, holder: &Value, site: &str, copy: &Copy) {
        let near = holder.get("template").and_then(Value::as_str);
        if let Some(name) = near.filter(|name| !name.is_empty()) {
            let callee = Callee::Near(copy.scope.fill(name, self.room));
            self.call(callee, holder, (site, copy));
        }
        let far = holder.get("templateRef");
        let far = far.map(|it| copy.scope.fill_all(it, self.room));
        if let Some(reference) = far.as_ref().and_then(Reference::read) {
            self.call(Callee::Far(reference), holder, (site, copy));
        }
    }

    fn call(&mut self, callee: Callee, holder: &Value, (site, copy): (&str, &Copy)) {
        if self.calls.len() >= MOST_CALLS {
            // Too many calls. Exhausting the budget makes the caller report the workflow as too
            // large.
            self.room.0 = 0;
            return;
        }
        let written = holder.get("arguments").unwrap_or(&Value::Null);
        self.calls.push(Call {
            site: site.to_owned(),
            callee,
            arguments: copy.scope.fill_all(written, self.room),
            copies: copy.number,
        });
    }
}

/// A group of identical iterations of a step.
struct Copy {
    suffix: String,
    scope: Scope,
    number: Overlap,
}

impl Copy {
    fn single(scope: Scope) -> Self {
        Self::alike(scope, Overlap::AtMost(1))
    }

    fn alike(scope: Scope, number: Overlap) -> Self {
        Self {
            suffix: String::new(),
            scope,
            number,
        }
    }
}

/// Returns the iterations of a step. `parallelism` does not bound them, because a step may end
/// before the chaos it applies does.
fn copies(step: &Value, scope: &Scope, room: &mut Room) -> Vec<Copy> {
    let set = |key: &str| step.get(key).filter(|value| !value.is_null());
    if let Some(items) = set("withItems") {
        let items = scope.fill_all(items, room);
        return each("withItems", items.as_array(), scope, room);
    }
    if let Some(list) = set("withParam") {
        let text = scope.fill(list.as_str().unwrap_or_default(), room);
        let list: Option<Value> = serde_json::from_str(&text).ok();
        return each(
            "withParam",
            list.as_ref().and_then(Value::as_array),
            scope,
            room,
        );
    }
    if let Some(sequence) = set("withSequence") {
        return counted(&scope.fill_all(sequence, room), scope, room);
    }
    vec![Copy::single(scope.clone())]
}

fn each(key: &str, items: Option<&Vec<Value>>, scope: &Scope, room: &mut Room) -> Vec<Copy> {
    let Some(items) = items else {
        return vec![Copy::alike(scope.clone(), Overlap::Unbounded)];
    };
    if items.is_empty() || items.len() > MOST_ITEMS {
        let number = u32::try_from(items.len().max(1)).map_or(Overlap::Unbounded, Overlap::AtMost);
        return vec![Copy::alike(scope.clone(), number)];
    }
    let copy = |(index, item)| Copy {
        suffix: format!(".{key}[{index}]"),
        scope: scope.with_item(item, room),
        number: Overlap::AtMost(1),
    };
    items.iter().enumerate().map(copy).collect()
}

/// Returns the iterations of `withSequence`: `count` of them, or from `start` to `end`.
fn counted(sequence: &Value, scope: &Scope, room: &mut Room) -> Vec<Copy> {
    let number = |key: &str| -> Option<Option<i64>> {
        match sequence.get(key).filter(|value| !value.is_null()) {
            None => Some(None),
            Some(Value::String(text)) => text.trim().parse().ok().map(Some),
            Some(value) => value.as_i64().map(Some),
        }
    };
    let told = || {
        let (start, end, count) = (number("start")?, number("end")?, number("count")?);
        let start = start.unwrap_or(0);
        let last = |count: i64| match count {
            // A count of zero is treated as one.
            0 => start,
            _ => start.saturating_add(count).saturating_sub(1),
        };
        Some((start, end.or(count.map(last))?))
    };
    let Some((start, end)) = told() else {
        return vec![Copy::alike(scope.clone(), Overlap::Unbounded)];
    };
    let length = end.abs_diff(start).saturating_add(1);
    let formatted = sequence
        .get("format")
        .is_some_and(|format| !format.is_null());
    if formatted || length > MOST_ITEMS as u64 {
        let number = u32::try_from(length).map_or(Overlap::Unbounded, Overlap::AtMost);
        return vec![Copy::alike(scope.clone(), number)];
    }
    let numbers: Vec<Value> = (start.min(end)..=start.max(end)).map(Value::from).collect();
    each("withSequence", Some(&numbers), scope, room)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Asserts the number of iteration groups and the size of each.
    fn assert_copies(found: &[Copy], copies: usize, number: u32) {
        let numbers: Vec<Overlap> = found.iter().map(|copy| copy.number).collect();
        assert_eq!(numbers, vec![Overlap::AtMost(number); copies]);
    }

    #[test]
    fn no_items_count_as_one_and_many_by_their_number() {
        for (length, copies, number) in [(0, 1, 1), (64, 64, 1), (65, 1, 65)] {
            let items = vec![Value::Null; length];
            let mut room = Room(1 << 20);
            let found = each("withItems", Some(&items), &Scope::default(), &mut room);
            assert_copies(&found, copies, number);
        }
    }

    #[test]
    fn the_numbers_of_a_sequence_are_told_apart_unless_there_are_many_or_they_are_formatted() {
        for (sequence, copies, number) in [
            (json!({"count": 0}), 1, 1),
            (json!({"count": 3}), 3, 1),
            (json!({"count": "64", "format": null}), 64, 1),
            (json!({"start": 1, "end": 65}), 1, 65),
            (json!({"count": 3, "format": "pg-%d"}), 1, 3),
        ] {
            let found = counted(&sequence, &Scope::default(), &mut Room(1 << 20));
            assert_copies(&found, copies, number);
        }
    }

    #[test]
    fn more_calls_than_anybody_follows_leave_no_room() {
        let has_room = |steps: usize| {
            let steps = vec![json!({"template": "t"}); steps];
            let template = json!({"steps": [steps]});
            let mut room = Room(1 << 20);
            let calls = of_template(&template, "", &Scope::default(), &mut room);
            assert_eq!(calls.len(), MOST_CALLS);
            room.0 > 0
        };
        assert!(has_room(MOST_CALLS));
        assert!(!has_room(MOST_CALLS + 1));
    }

    #[test]
    fn no_step_is_followed_once_the_room_is_used_up() {
        let template = json!({"steps": [[{"template": "a"}, {"template": "b"}]]});
        let calls = |room| of_template(&template, "", &Scope::default(), &mut Room(room)).len();
        assert_eq!([0, 1 << 20].map(calls), [0, 2]);
    }
}
