//! Template calls: the callee, its arguments and the number of copies.

use std::fmt;

use serde_json::Value;

use super::scope::{ByteBudget, Scope};
use crate::chaos::Overlap;

/// Maximum number of loop items that are expanded individually. Longer lists are only counted.
const MAX_ITEMS: usize = 64;

/// Maximum number of calls that are followed from one template.
const MAX_CALLS: usize = 4_000;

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
    pub(super) fn entrypoint(arguments: Value) -> Self {
        Self {
            site: String::new(),
            callee: Callee::Local(String::new()),
            arguments,
            copies: Overlap::AtMost(1),
        }
    }
}

/// Target of a call.
pub(super) enum Callee {
    /// A template of the same spec.
    Local(String),
    /// A template of another object, named by `templateRef`.
    External(TemplateRef),
    /// An inline template, with the scope of the calling step.
    Inline(Value, Scope),
}

/// Reference to a WorkflowTemplate or ClusterWorkflowTemplate.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TemplateRef {
    /// True for a ClusterWorkflowTemplate.
    pub(super) cluster: bool,
    pub(super) name: String,
    pub(super) template: String,
}

impl TemplateRef {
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
        if self.cluster { "ClusterWorkflowTemplate" } else { "WorkflowTemplate" }
    }
}

impl fmt::Display for TemplateRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind(), self.name)
    }
}

/// Returns the calls in a template's steps, DAG tasks and their hooks.
pub(super) fn of_template(
    template: &Value,
    path: &str,
    scope: &Scope,
    budget: &mut ByteBudget,
) -> Vec<Call> {
    let mut collector = CallCollector::new(budget);
    for (site, step) in steps(template, path) {
        if collector.budget.0 == 0 {
            break;
        }
        for iteration in iterations(step, scope, collector.budget) {
            let site = format!("{site}{}", iteration.suffix);
            collector.add_step(step, &site, &iteration);
        }
    }
    collector.calls
}

/// Returns the calls of a workflow other than its entrypoint: lifecycle hooks and the exit handler.
pub(super) fn of_spec(
    spec: &Value,
    path: &str,
    scope: &Scope,
    budget: &mut ByteBudget,
) -> Vec<Call> {
    let mut collector = CallCollector::new(budget);
    collector.add_hooks(spec, path, &Iteration::single(scope.clone()));
    collector.calls
}

fn steps<'a>(template: &'a Value, path: &str) -> Vec<(String, &'a Value)> {
    let mut steps = Vec::new();
    let lists = template.get("steps").and_then(Value::as_array);
    for (outer, list) in lists.into_iter().flatten().enumerate() {
        let site = format!("{path}.steps[{outer}]");
        match list.as_array() {
            Some(list) => {
                let indexed = list.iter().enumerate();
                steps.extend(indexed.map(|(inner, step)| (format!("{site}[{inner}]"), step)));
            }
            None => steps.push((site, list)),
        }
    }
    let tasks = template.get("dag").and_then(|dag| dag.get("tasks"));
    let tasks = tasks.and_then(Value::as_array).into_iter().flatten();
    let task = |(index, task)| (format!("{path}.dag.tasks[{index}]"), task);
    steps.extend(tasks.enumerate().map(task));
    steps
}

/// Collects the calls in steps.
struct CallCollector<'r> {
    calls: Vec<Call>,
    budget: &'r mut ByteBudget,
}

impl<'r> CallCollector<'r> {
    fn new(budget: &'r mut ByteBudget) -> Self {
        let calls = Vec::new();
        Self { calls, budget }
    }

    fn add_step(&mut self, step: &Value, site: &str, iteration: &Iteration) {
        self.add_named(step, site, iteration);
        if let Some(inline) = step.get("inline").filter(|inline| inline.is_object()) {
            let callee = Callee::Inline(inline.clone(), iteration.scope.clone());
            self.add_call(callee, step, site, iteration);
        }
        self.add_hooks(step, site, iteration);
    }

    /// Adds the calls of lifecycle hooks and of `onExit`.
    fn add_hooks(&mut self, parent: &Value, site: &str, iteration: &Iteration) {
        let hooks = parent.get("hooks").and_then(Value::as_object);
        for (name, hook) in hooks.into_iter().flatten() {
            self.add_named(hook, &format!("{site}.hooks.{name}"), iteration);
        }
        if let Some(name) = parent.get("onExit").and_then(Value::as_str) {
            let callee = Callee::Local(iteration.scope.substitute(name, self.budget));
            self.add_call(callee, parent, &format!("{site}.onExit"), iteration);
        }
    }

    /// Adds the calls by `template` and `templateRef`.
    fn add_named(&mut self, parent: &Value, site: &str, iteration: &Iteration) {
        let local = parent.get("template").and_then(Value::as_str);
        if let Some(name) = local.filter(|name| !name.is_empty()) {
            let callee = Callee::Local(iteration.scope.substitute(name, self.budget));
            self.add_call(callee, parent, site, iteration);
        }
        let external = parent.get("templateRef");
        let external = external.map(|it| iteration.scope.substitute_all(it, self.budget));
        if let Some(reference) = external.as_ref().and_then(TemplateRef::read) {
            self.add_call(Callee::External(reference), parent, site, iteration);
        }
    }

    fn add_call(&mut self, callee: Callee, parent: &Value, site: &str, iteration: &Iteration) {
        if self.calls.len() >= MAX_CALLS {
            // Too many calls. Exhausting the budget makes the caller report the workflow as too
            // large.
            self.budget.0 = 0;
            return;
        }
        let arguments = parent.get("arguments").unwrap_or(&Value::Null);
        self.calls.push(Call {
            site: site.to_owned(),
            callee,
            arguments: iteration.scope.substitute_all(arguments, self.budget),
            copies: iteration.count,
        });
    }
}

/// A group of identical iterations of a step.
struct Iteration {
    suffix: String,
    scope: Scope,
    count: Overlap,
}

impl Iteration {
    fn single(scope: Scope) -> Self {
        Self::repeated(scope, Overlap::AtMost(1))
    }

    fn repeated(scope: Scope, number: Overlap) -> Self {
        Self { suffix: String::new(), scope, count: number }
    }
}

/// Returns the iterations of a step. `parallelism` does not bound them, because a step may end
/// before the chaos it applies does.
fn iterations(step: &Value, scope: &Scope, budget: &mut ByteBudget) -> Vec<Iteration> {
    let field = |key: &str| step.get(key).filter(|value| !value.is_null());
    if let Some(items) = field("withItems") {
        let items = scope.substitute_all(items, budget);
        return item_iterations("withItems", items.as_array(), scope, budget);
    }
    if let Some(list) = field("withParam") {
        let text = scope.substitute(list.as_str().unwrap_or_default(), budget);
        let list: Option<Value> = serde_json::from_str(&text).ok();
        return item_iterations(
            "withParam",
            list.as_ref().and_then(Value::as_array),
            scope,
            budget,
        );
    }
    if let Some(sequence) = field("withSequence") {
        return sequence_iterations(&scope.substitute_all(sequence, budget), scope, budget);
    }
    vec![Iteration::single(scope.clone())]
}

fn item_iterations(
    key: &str,
    items: Option<&Vec<Value>>,
    scope: &Scope,
    budget: &mut ByteBudget,
) -> Vec<Iteration> {
    let Some(items) = items else {
        return vec![Iteration::repeated(scope.clone(), Overlap::Unbounded)];
    };
    if items.is_empty() || items.len() > MAX_ITEMS {
        let number = u32::try_from(items.len().max(1)).map_or(Overlap::Unbounded, Overlap::AtMost);
        return vec![Iteration::repeated(scope.clone(), number)];
    }
    let iteration = |(index, item)| Iteration {
        suffix: format!(".{key}[{index}]"),
        scope: scope.with_item(item, budget),
        count: Overlap::AtMost(1),
    };
    items.iter().enumerate().map(iteration).collect()
}

/// Returns the iterations of `withSequence`: `count` of them, or from `start` to `end`.
fn sequence_iterations(sequence: &Value, scope: &Scope, budget: &mut ByteBudget) -> Vec<Iteration> {
    let number = |key: &str| -> Option<Option<i64>> {
        match sequence.get(key).filter(|value| !value.is_null()) {
            None => Some(None),
            Some(Value::String(text)) => text.trim().parse().ok().map(Some),
            Some(value) => value.as_i64().map(Some),
        }
    };
    let bounds = || {
        let start = number("start")?;
        let end = number("end")?;
        let count = number("count")?;
        let start = start.unwrap_or(0);
        let last = |count: i64| match count {
            // A count of zero is treated as one.
            0 => start,
            _ => start.saturating_add(count).saturating_sub(1),
        };
        Some((start, end.or(count.map(last))?))
    };
    let Some((start, end)) = bounds() else {
        return vec![Iteration::repeated(scope.clone(), Overlap::Unbounded)];
    };
    let length = end.abs_diff(start).saturating_add(1);
    let formatted = sequence.get("format").is_some_and(|format| !format.is_null());
    if formatted || length > MAX_ITEMS as u64 {
        let number = u32::try_from(length).map_or(Overlap::Unbounded, Overlap::AtMost);
        return vec![Iteration::repeated(scope.clone(), number)];
    }
    let numbers: Vec<Value> = (start.min(end)..=start.max(end)).map(Value::from).collect();
    item_iterations("withSequence", Some(&numbers), scope, budget)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Asserts the number of iteration groups and the size of each.
    fn assert_iterations(groups: &[Iteration], copies: usize, number: u32) {
        let numbers: Vec<Overlap> = groups.iter().map(|iteration| iteration.count).collect();
        assert_eq!(numbers, vec![Overlap::AtMost(number); copies]);
    }

    #[test]
    fn empty_list_counts_as_one_and_long_list_is_only_counted() {
        for (length, copies, number) in [(0, 1, 1), (64, 64, 1), (65, 1, 65)] {
            let items = vec![Value::Null; length];
            let mut budget = ByteBudget(1 << 20);
            let found = item_iterations("withItems", Some(&items), &Scope::default(), &mut budget);
            assert_iterations(&found, copies, number);
        }
    }

    #[test]
    fn sequence_is_expanded_unless_long_or_formatted() {
        for (sequence, copies, number) in [
            (json!({"count": 0}), 1, 1),
            (json!({"count": 3}), 3, 1),
            (json!({"count": "64", "format": null}), 64, 1),
            (json!({"start": 1, "end": 65}), 1, 65),
            (json!({"count": 3, "format": "pg-%d"}), 1, 3),
        ] {
            let found = sequence_iterations(&sequence, &Scope::default(), &mut ByteBudget(1 << 20));
            assert_iterations(&found, copies, number);
        }
    }

    #[test]
    fn too_many_calls_exhaust_the_budget() {
        let has_budget = |steps: usize| {
            let steps = vec![json!({"template": "t"}); steps];
            let template = json!({"steps": [steps]});
            let mut budget = ByteBudget(1 << 20);
            let calls = of_template(&template, "", &Scope::default(), &mut budget);
            assert_eq!(calls.len(), MAX_CALLS);
            budget.0 > 0
        };
        assert!(has_budget(MAX_CALLS));
        assert!(!has_budget(MAX_CALLS + 1));
    }

    #[test]
    fn no_step_is_followed_once_the_budget_is_exhausted() {
        let template = json!({"steps": [[{"template": "a"}, {"template": "b"}]]});
        let calls =
            |budget| of_template(&template, "", &Scope::default(), &mut ByteBudget(budget)).len();
        assert_eq!([0, 1 << 20].map(calls), [0, 2]);
    }
}
