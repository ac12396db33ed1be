//! Suggests changes that would get a denied request allowed. Each suggestion is verified first: the
//! changed object is parsed, measured and evaluated like any other.

use std::time::Duration;

use serde_json::Value;

use super::{Court, reading};
use crate::calendar::duration::{format_duration, parse_duration};
use crate::fault::{Aim, Experiment, Fault, Lifetime, Target, Tool};
use crate::inventory::View;
use crate::object::Object;
use crate::policy::{Enforcement, Reason, Violation};
use crate::request::Request;

/// A new value for one field.
#[derive(Debug, Clone, PartialEq)]
pub struct Change {
    /// Path of the field.
    pub field: String,
    /// The verified value.
    pub value: Value,
}

impl Change {
    fn new(field: &str, value: impl Into<Value>) -> Self {
        Self {
            field: field.to_owned(),
            value: value.into(),
        }
    }
}

/// A set of changes with which the request would be allowed.
#[derive(Debug, Clone, PartialEq)]
pub struct Suggestion {
    /// The changes, which must be applied together.
    pub changes: Vec<Change>,
}

/// Reasons that targeting fewer pods may resolve.
const COUNTED: &[Reason] = &[
    Reason::StandbysTooFew,
    Reason::QuorumLost,
    Reason::MinHealthyBreached,
    Reason::BudgetExceeded,
    Reason::MaxShareExceeded,
    Reason::MaxPodsExceeded,
];

/// Reasons that a shorter duration may resolve.
const TIMED: &[Reason] = &[
    Reason::DurationExceeded,
    Reason::DurationMissing,
    Reason::NoTarget,
    Reason::OutsideWindow,
    Reason::Blackout,
];

/// Maximum number of targets for which each is first reduced on its own, before all are reduced
/// together.
const APART: usize = 3;

/// Maximum duration to suggest so that an experiment ends before a window closes, in minutes.
const LONGEST: u64 = 24 * 60;

/// Returns the smallest change of counts and durations with which the object would not be denied,
/// if there is one.
pub(super) fn suggest(
    court: Court<'_>,
    experiment: &Experiment,
    object: &Object,
    violations: &[Violation],
) -> Option<Suggestion> {
    let denied: Vec<&Violation> = violations.iter().filter(|it| counts(it)).collect();
    let any = |reasons: &[Reason]| denied.iter().any(|it| reasons.contains(&it.reason));
    let curable = |it: &&Violation| COUNTED.contains(&it.reason) || TIMED.contains(&it.reason);
    if !denied.iter().all(curable) {
        return None;
    }
    let trial = Trial { court, object };
    let mut changes = Vec::new();
    if any(TIMED) {
        changes = trial.shorter(experiment, &denied)?;
    }
    if any(COUNTED) {
        return trial.fewer(experiment, &changes);
    }
    trial.allows(&changes).then_some(Suggestion { changes })
}

fn counts(violation: &Violation) -> bool {
    violation.enforcement == Enforcement::Deny && violation.exempted_by.is_none()
}

/// An object and the context in which changes to it are evaluated.
#[derive(Clone, Copy)]
struct Trial<'a> {
    court: Court<'a>,
    object: &'a Object,
}

impl Trial<'_> {
    /// Returns the denying violations of the object with these changes, or `None` if the changed
    /// object cannot be parsed.
    fn against(self, changes: &[Change]) -> Option<Vec<Violation>> {
        let changed = apply(self.object, changes)?;
        let experiment = reading::read(self.court, &changed).ok()??;
        // CEL rules read the object from the request.
        let request = Request {
            object: Some(changed),
            ..self.court.request.clone()
        };
        let court = Court {
            request: &request,
            ..self.court
        };
        let (_, mut violations) = court.violations(&experiment);
        violations.retain(counts);
        Some(violations)
    }

    fn allows(self, changes: &[Change]) -> bool {
        !changes.is_empty()
            && self
                .against(changes)
                .is_some_and(|against| against.is_empty())
    }

    /// Returns changes that shorten durations enough to satisfy every time limit.
    fn shorter(self, experiment: &Experiment, denied: &[&Violation]) -> Option<Vec<Change>> {
        let bounds = denied.iter().filter(|it| TIMED.contains(&it.reason));
        let bound = bounds
            .filter_map(|it| parse_duration(&it.permitted).ok())
            .min();
        let timed = |changes: &[Change]| {
            let against = self.against(changes);
            against.is_none_or(|all| all.iter().any(|it| TIMED.contains(&it.reason)))
        };
        let minutes = |count: u64| Duration::from_secs(count * 60);
        let within = bound.map(|bound| shortened(experiment, bound));
        if let Some(changes) = within.filter(|changes| !timed(changes)) {
            return Some(changes);
        }
        // A closing window does not report a maximum duration, so search for the time that is left.
        let most = bound.map_or(LONGEST, |bound| bound.as_secs() / 60);
        let best = largest_below(most.saturating_add(1), |count| {
            let changes = shortened(experiment, minutes(count));
            (!timed(&changes)).then_some(changes)
        });
        best.filter(|changes| !changes.is_empty())
    }

    /// Suggests the largest allowed number of pods below the current one.
    fn fewer(self, experiment: &Experiment, changes: &[Change]) -> Option<Suggestion> {
        let targets = self.targets(experiment);
        let apart = if targets.len() <= APART {
            targets.len()
        } else {
            0
        };
        let mut ways: Vec<&[Draws]> = targets.chunks(1).take(apart).collect();
        ways.push(&targets);
        ways.into_iter().find_map(|draws| {
            let most = draws.iter().map(Draws::most).max()?;
            largest_below(most, |count| {
                let lessened = draws.iter().flat_map(|draws| draws.at_most(count));
                let changes: Vec<Change> = changes.iter().cloned().chain(lessened).collect();
                self.allows(&changes).then_some(Suggestion { changes })
            })
        })
    }

    /// Returns the distinct targets of the experiment that have yet to draw their pods.
    fn targets(self, experiment: &Experiment) -> Vec<Draws<'_>> {
        let mut found: Vec<Draws> = Vec::new();
        let all = experiment.faults.iter().flat_map(targets);
        for target in all.filter(|it| !it.is_drawn()) {
            let draws = Draws::of(target, self.court, experiment.tool);
            if !found
                .iter()
                .any(|other| other.target.mode_field == target.mode_field)
            {
                found.push(draws);
            }
        }
        found
    }
}

fn targets(fault: &Fault) -> Vec<&Target> {
    match &fault.aim {
        Aim::Pods(target) => vec![target],
        Aim::Cut { from, to } => vec![from, to],
        Aim::Each { .. } | Aim::Nodes(_) | Aim::Isolation(_) | Aim::Unknown(_) => Vec::new(),
    }
}

/// Returns the result of `attempt` for the largest count in `1..denied` for which it succeeds. A
/// smaller count never does more harm, so a binary search works.
fn largest_below<T>(mut refused: u64, attempt: impl Fn(u64) -> Option<T>) -> Option<T> {
    let (mut allowed, mut best) = (0, None);
    while refused > allowed + 1 {
        let middle = allowed + (refused - allowed) / 2;
        match attempt(middle) {
            Some(found) => (allowed, best) = (middle, Some(found)),
            None => refused = middle,
        }
    }
    best
}

/// Returns changes that set the duration to `bound` for each fault that lasts longer and has a
/// duration field.
fn shortened(experiment: &Experiment, bound: Duration) -> Vec<Change> {
    let mut changes: Vec<Change> = Vec::new();
    for fault in &experiment.faults {
        let longer = match fault.lifetime {
            Lifetime::For(duration) => duration > bound,
            Lifetime::Forever => true,
            Lifetime::Instant | Lifetime::Never => false,
        };
        let change = Change::new(&fault.duration_field, format_duration(bound));
        if longer && !change.field.is_empty() && !changes.contains(&change) {
            changes.push(change);
        }
    }
    changes
}

/// A target and the size of the list that it draws from.
struct Draws<'a> {
    target: &'a Target,
    listed: usize,
    tool: Tool,
}

impl<'a> Draws<'a> {
    fn of(target: &'a Target, court: Court<'_>, tool: Tool) -> Self {
        let listed = |view| court.inventory.select(&target.selection, view).listed;
        Self {
            target,
            listed: listed(View::Now).max(listed(View::Later)),
            tool,
        }
    }

    fn most(&self) -> u64 {
        u64::try_from(self.target.mode.most_draws(self.listed)).unwrap_or(u64::MAX)
    }

    /// Returns the changes that make the target draw at most `count` pods, keeping the current mode
    /// if it can express that.
    fn at_most(&self, count: u64) -> Vec<Change> {
        if self.most() <= count {
            return Vec::new();
        }
        let value = |number: u64| Change::new(&self.target.value_field, number.to_string());
        match self.target.mode.at_most(count, self.listed) {
            Some(number) => vec![value(number)],
            None if self.tool == Tool::ChaosMesh => {
                vec![Change::new(&self.target.mode_field, "fixed"), value(count)]
            }
            None => Vec::new(),
        }
    }
}

/// Returns the object with the changes applied, or `None` if the parent of a field does not exist.
#[must_use]
pub fn apply(object: &Object, changes: &[Change]) -> Option<Object> {
    let mut value = object.value().clone();
    for change in changes {
        let (parent, key) = change.field.rsplit_once('.')?;
        let pointer = format!("/{}", parent.replace(['.', '['], "/").replace(']', ""));
        let parent = value.pointer_mut(&pointer)?.as_object_mut()?;
        parent.insert(key.to_owned(), change.value.clone());
    }
    let changed = Object::new(value).ok()?;
    Some(changed.in_namespace(&object.reference().namespace))
}
