//! Remedies: the field to change so that a limit is satisfied, and how to change it.

use super::context::{LimitContext, ReachedGroup};
use super::tool_remedy;
use super::violation::quantity;
use crate::base::advice::{Advice, advice};
use crate::base::calendar::format_duration;
use crate::chaos::{Fault, FaultTarget, Mode, Overlap, Target, Tool, is_litmus_fault};
use crate::model::inventory::{Group, PodId, SelectionTime, Writer};
use crate::operators::DatabaseOperator;

/// Remedy for a taint that removes pods. `drains` replaces it for evictions and pod deletions.
pub(super) const DRAIN_INSTEAD: &str =
    "drain the node instead, which respects PodDisruptionBudgets";

/// A field of the chaos object and advice on how to change it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Remedy {
    pub(super) field: String,
    pub(super) advice: Advice,
}

/// The fault to change: the one that hits the most pods among those given.
#[derive(Clone, Copy)]
pub(super) struct LargestFault<'a> {
    index: usize,
    pub(super) fault: &'a Fault,
    /// Maximum number of pods that it hits at once.
    hits: u32,
    alone: bool,
    is_removal: bool,
}

impl<'a> LargestFault<'a> {
    pub(super) fn of(context: &LimitContext<'a>, faults: &[usize]) -> Option<Self> {
        let all = faults.iter().filter_map(|index| {
            let fault = context.case.experiment.faults.get(*index)?;
            Some((*index, fault, context.reach(*index)?.hits))
        });
        let (index, fault, hits) =
            all.reduce(|max, next| if next.2 > max.2 { next } else { max })?;
        Some(Self {
            index,
            fault,
            hits,
            alone: faults.len() == 1,
            is_removal: context.is_removal(),
        })
    }

    /// Like [`Self::of`], among the faults that can hit the primary of a group, if any can.
    pub(super) fn on_primary(
        context: &LimitContext<'a>,
        reached: ReachedGroup<'_>,
    ) -> Option<Self> {
        let faults = &reached.impact.faults;
        let Some(Writer::Known(primaries)) = reached.group.database.as_ref().map(|it| &it.writer)
        else {
            return Self::of(context, faults);
        };
        let can_hit = |index: &usize| {
            let mut candidates = context.reach(*index).into_iter().flat_map(|it| &it.candidates);
            candidates.any(|pod| primaries.contains(pod))
        };
        let hitting: Vec<usize> = faults.iter().copied().filter(can_hit).collect();
        Self::of(context, &hitting).or_else(|| Self::of(context, faults))
    }

    /// Returns the path of the field that selects the pods.
    pub(super) fn selector_field(&self) -> String {
        if self.is_removal {
            return String::new();
        }
        let field = match &self.fault.aim {
            FaultTarget::Pods(target)
            | FaultTarget::Each { target, .. }
            | FaultTarget::Cut { from: target, .. } => &target.selector_field,
            FaultTarget::Nodes(nodes) => &nodes.field,
            FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => &self.fault.field,
        };
        non_empty_or(field, &self.fault.field)
    }

    /// Returns a remedy that makes the fault hit at most `permitted` of `size` pods.
    pub(super) fn reduce_pods(
        &self,
        context: &LimitContext<'_>,
        permitted: u32,
        size: u32,
    ) -> Remedy {
        if let Some(remedy) = tool_remedy::fewer_pods(context, self.index, permitted, size) {
            return remedy;
        }
        let pods = format!("at most {permitted} of {size} pods");
        match &self.fault.aim {
            _ if self.is_removal => {
                Remedy { field: String::new(), advice: DRAIN_INSTEAD.into() }
            }
            _ if self.is_node_wide(context) => {
                Remedy { field: self.selector_field(), advice: node_wide_advice(permitted, size).into() }
            }
            _ if permitted == 0 => Remedy {
                field: self.selector_field(),
                advice: advice_for_no_spare_pod(context, size).into(),
            },
            FaultTarget::Pods(target) if target.is_recorded() => Remedy {
                field: self.selector_field(),
                advice: format!(
                    "its pods have already been selected; create a new experiment that targets {pods}"
                ).into(),
            },
            FaultTarget::Pods(target) if self.alone => {
                self.reduce_pods_per_draw(context, target, permitted, size)
            }
            // No fault is too large by itself, so hitting fewer pods with this one would not help.
            _ if !self.alone && self.hits <= permitted && self.is_step(context) => Remedy {
                field: self.fault.field.clone(),
                advice: format!(
                    "all steps count as concurrent, and together they may hit {pods}; move this one into an experiment of its own"
                ).into(),
            },
            FaultTarget::Pods(target)
            | FaultTarget::Each { target, .. }
            | FaultTarget::Cut { from: target, .. } => Remedy {
                field: amount_field(target, &self.fault.field),
                advice: format!("target {pods}").into(),
            },
            FaultTarget::Nodes(_) | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => {
                Remedy { field: self.selector_field(), advice: format!("target {pods}").into() }
            }
        }
    }

    /// Whether the fault is one of several steps, and not one side or effect of a single step.
    fn is_step(&self, context: &LimitContext<'_>) -> bool {
        let mut faults = context.case.experiment.faults.iter();
        let has_steps = context.case.experiment.object.kind.ends_with("Workflow")
            || is_litmus_fault(self.fault);
        has_steps && faults.any(|other| other.field != self.fault.field)
    }

    /// Returns true if the fault affects every pod on its nodes, so that neither the number nor
    /// the labels of the selected pods bound it.
    pub(super) fn is_node_wide(&self, context: &LimitContext<'_>) -> bool {
        let reach = context.reach(self.index);
        reach.is_some_and(|reach| !reach.nodes.is_empty())
    }

    /// Returns a remedy for a network fault that would cut the primary off even if it selected only
    /// replicas.
    pub(super) fn reconnect_primary(
        &self,
        context: &LimitContext<'_>,
        group: &Group,
    ) -> Option<Remedy> {
        let inventory = context.inventory();
        let reach = context.reach(self.index)?;
        let Writer::Known(primaries) = &group.database.as_ref()?.writer else {
            return None;
        };
        let primary = primaries.iter().find(|it| reach.candidates.contains(it))?;
        let pod = inventory.pod(*primary);
        let name = &pod.name;
        let (from, to) = match &self.fault.aim {
            _ if pod.node.is_some_and(|it| reach.nodes.contains(&it)) => return None,
            FaultTarget::Cut { from, to } => (from, to),
            FaultTarget::Isolation(isolation) => {
                let selects =
                    |id: &PodId| isolation.policy.pods.matches(&inventory.pod(*id).labels);
                let mut selected = group.members.iter().filter(|it| selects(it));
                let hits_selected =
                    selects(primary) && selected.all(|it| reach.candidates.contains(it));
                return (!hits_selected).then(|| Remedy {
                    field: self.selector_field(),
                    advice: format!("allow the traffic to and from {name} that this policy blocks")
                        .into(),
                });
            }
            FaultTarget::Pods(_)
            | FaultTarget::Each { .. }
            | FaultTarget::Nodes(_)
            | FaultTarget::Unknown(_) => return None,
        };
        let time = SelectionTime::of(self.fault);
        let [near, far] = [from, to].map(|it| inventory.select(&it.selection, time).pods);
        if self.is_node_wide(context) || !group.members.iter().any(|it| near.contains(it)) {
            // The selected pods include an API server that the primary needs.
            return Some(Remedy {
                field: non_empty_or(&to.selector_field, &self.fault.field),
                advice: format!("exclude {name} from this end of the affected traffic").into(),
            });
        }
        let is_at_far_end = far.contains(primary) || !near.contains(primary);
        (is_at_far_end && group.size > 2).then(|| Remedy {
            field: self.selector_field(),
            advice: format!(
                "select at most {} and no other pod, so that {name} still reaches a majority",
                quantity((group.size - 1) / 2, "replica")
            )
            .into(),
        })
    }

    /// Returns a remedy that keeps a single draw within `permitted`, in terms of the target's mode.
    fn reduce_pods_per_draw(
        &self,
        context: &LimitContext<'_>,
        target: &Target,
        permitted: u32,
        size: u32,
    ) -> Remedy {
        let listed = context.list_size(self.index, target);
        let field = amount_field(target, &self.fault.field);

        // A script that draws its pods by itself cannot be read, so it would only become suspect.
        let is_script =
            field.rsplit('.').next().is_some_and(|last| last.starts_with("containers["));
        let how = if is_script { ", by name" } else { "" };
        let fewer = |draws| Remedy {
            field: field.clone(),
            advice: mode_advice(target.mode, draws, listed, context.case.experiment.tool)
                .unwrap_or_else(|| format!("target at most {draws} of {size} pods{how}"))
                .into(),
        };
        if let Some(draws) = self.pods_per_draw(permitted) {
            return fewer(draws);
        }
        let slower = self.reduce_frequency(context, permitted, size);
        if target.mode.max_draws(listed) <= permitted as usize {
            return slower;
        }
        // Even a single draw takes too many pods, so both changes are needed.
        let Remedy { field, advice } = fewer(permitted);
        Remedy {
            field,
            advice: advice.and(advice![format!("also, at {}: ", slower.field), slower.advice]),
        }
    }

    /// Returns a remedy for a fault that draws again before the previous pods have recovered.
    fn reduce_frequency(&self, context: &LimitContext<'_>, permitted: u32, size: u32) -> Remedy {
        let experiment = context.case.experiment;
        let lifetime = self.fault.lifetime;
        let schedule = experiment.schedule.as_ref();
        let (field, hint) = match schedule.and_then(|it| Some((it, it.required_gap(lifetime)?))) {
            Some((schedule, gap)) => {
                let hint = format!("; leave at least {} between runs", format_duration(gap));
                (&schedule.field, hint)
            }
            None if experiment.tool == Tool::Litmus
                && context
                    .case
                    .request
                    .object
                    .iter()
                    .any(|object| crate::chaos::has_random_interval(object.value())) =>
            {
                let hint = "; turn RANDOMNESS off, and set CHAOS_INTERVAL to at least this duration so that pods are selected only once";
                (&self.fault.duration_field, hint.to_owned())
            }
            None if experiment.tool == Tool::Litmus => {
                let hint = "; set CHAOS_INTERVAL to at least this duration so that pods are selected only once";
                (&self.fault.duration_field, hint.to_owned())
            }
            None => (&self.fault.duration_field, String::new()),
        };
        Remedy {
            field: field.clone(),
            advice: format!(
                "at most {permitted} of {size} pods may be hit at once, but new pods are \
                 selected before the previous ones have recovered{hint}"
            )
            .into(),
        }
    }

    /// Returns the number of pods that each draw may take when several draws overlap.
    fn pods_per_draw(&self, permitted: u32) -> Option<u32> {
        match self.fault.overlap {
            Overlap::AtMost(draws) => permitted.checked_div(draws.max(1)).filter(|each| *each > 0),
            Overlap::Unbounded => None,
        }
    }
}

/// Returns the advice for making a node-wide fault hit at most `permitted` of `size` pods.
fn node_wide_advice(permitted: u32, size: u32) -> String {
    let amount = if permitted == 0 {
        "none of these pods".to_owned()
    } else {
        format!("at most {permitted} of these {size} pods")
    };
    format!(
        "this fault affects every pod on the selected nodes; target only nodes that run {amount}"
    )
}

/// Returns advice with the largest value of `mode` that draws at most `draws` pods from a list of
/// `listed`.
fn mode_advice(mode: Mode, draws: u32, listed: usize, tool: Tool) -> Option<String> {
    match mode {
        Mode::One | Mode::All => (tool == Tool::ChaosMesh)
            .then(|| format!("use mode fixed and set the value to \"{draws}\" or less")),
        Mode::Fixed(_)
        | Mode::Percent(_)
        | Mode::UpToPercent(_)
        | Mode::AtLeastOne(_)
        | Mode::Nearest { .. } => mode
            .max_value_for(draws.into(), listed)
            .map(|number| format!("reduce the value to {number} or less")),
    }
}

/// Returns the path of the field that sets how many pods are drawn.
pub(super) fn amount_field(target: &Target, fallback: &str) -> String {
    let field = match target.mode {
        Mode::One | Mode::All => &target.mode_field,
        Mode::Fixed(_)
        | Mode::Percent(_)
        | Mode::UpToPercent(_)
        | Mode::AtLeastOne(_)
        | Mode::Nearest { .. } => &target.value_field,
    };
    non_empty_or(field, fallback)
}

fn non_empty_or(field: &str, otherwise: &str) -> String {
    if field.is_empty() { otherwise } else { field }.to_owned()
}

/// Returns the advice for a group of `size` pods of which none may be hit.
fn advice_for_no_spare_pod(context: &LimitContext<'_>, size: u32) -> &'static str {
    let inventory = context.case.inventory;
    let id = match &context.case.blast.impacts[..] {
        [only] if size == 1 && inventory.group(only.group).members.len() == 1 => only.group,
        _ => return "change the target so that it excludes these pods",
    };
    let group = inventory.group(id);
    let holds_data = group.database.is_some()
        || inventory.engine_without_volume(id).is_some()
        || inventory.is_unrecognized(id)
        || inventory.is_other_store(id);
    // Otherwise another pod is a second server, on the same files or on empty ones.
    let new_pods_join = DatabaseOperator::of(&group.api_group)
        .is_some_and(|operator| operator.settings.size.is_some());
    if !holds_data || new_pods_join {
        "this is its only pod: give it a second replica, or ask for an Exemption if it may go down"
    } else if inventory.is_operated(id) {
        "this is its only pod: have its operator add a member that replicates, or ask for an Exemption if it may go down"
    } else {
        "this is its only pod, and scaling it up would not copy the data: set up replication with an operator or a chart, or ask for an Exemption if it may go down"
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::chaos::{Lifetime, Recurrence};
    use crate::guard::policy::PolicySet;
    use crate::guard::policy::context::SharedContext;
    use crate::guard::policy::fixture::{Fixture, policy};
    use crate::model::inventory::NodeId;

    #[test]
    fn node_wide_fault_remedy_is_to_select_other_nodes() {
        let mut fixture = Fixture::new(10, 6);
        fixture.blast.faults[0].nodes = vec![NodeId(0)];
        for (limit, amount) in [(25, "at most 2 of these 10 pods"), (5, "none of these pods")] {
            let violation = fixture.single_violation(&json!({"maxSharePercent": limit}));
            assert_eq!(violation.field, "spec.selector");
            let advice = format!("target only nodes that run {amount}");
            assert!(violation.remedy.plain().ends_with(&advice), "{}", violation.remedy.plain());
        }
    }

    #[test]
    fn overlapping_draws_remedy_is_a_longer_interval() {
        let mut fixture = Fixture::new(10, 6);
        fixture.target().mode = Mode::One;
        fixture.fault().overlap = Overlap::Unbounded;
        fixture.fault().lifetime = Lifetime::Instant;
        fixture.experiment.tool = Tool::Litmus;
        let mut remedy_for = |schedule| {
            fixture.experiment.schedule = schedule;
            let violation = fixture.single_violation(&json!({"minHealthy": 6}));
            let hint = violation.remedy.plain().rsplit("; ").next().map(str::to_owned);
            (violation.field, hint.unwrap_or_default())
        };
        let every = |minutes| Recurrence {
            schedules: Vec::new(),
            field: "spec.schedule".to_owned(),
            time_zone: None,
            shortest_gap: Duration::from_mins(minutes),
        };
        let (field, hint) = remedy_for(Some(every(1)));
        assert_eq!(field, "spec.schedule");
        assert_eq!(hint, "leave at least 5m between runs");
        let once =
            "set CHAOS_INTERVAL to at least this duration so that pods are selected only once";
        for schedule in [None, Some(every(5))] {
            let (field, hint) = remedy_for(schedule);
            assert_eq!((field.as_str(), hint.as_str()), ("spec.duration", once));
        }
        // Only Litmus has such a field.
        fixture.experiment.tool = Tool::ChaosMesh;
        let remedy = fixture.single_violation(&json!({"minHealthy": 6})).remedy;
        let end = "new pods are selected before the previous ones have recovered";
        assert!(remedy.plain().ends_with(end), "{remedy:?}");
    }

    #[test]
    fn advised_value_is_the_largest_within_the_limit() {
        for listed in 1..40_usize {
            for draws in 1..=u32::try_from(listed).unwrap() {
                let nearest = |percent| Mode::Nearest { percent, most: u64::MAX };
                for mode in [Mode::Percent, Mode::UpToPercent, Mode::AtLeastOne, nearest] {
                    let advice = mode_advice(mode(1), draws, listed, Tool::ChaosMesh).unwrap();
                    let value: u32 = advice.split(' ').nth(4).unwrap().parse().unwrap();
                    let max = |value| mode(value).max_draws(listed);
                    assert!(max(value) <= draws as usize, "{value} of {listed}");
                    assert!(value == 100 || max(value + 1) > draws as usize, "{value} of {listed}");
                }
            }
        }
    }

    #[test]
    fn percentage_below_one_is_not_advised() {
        assert_eq!(mode_advice(Mode::Percent(5), 1, 101, Tool::ChaosMesh), None);
    }

    #[test]
    fn mode_all_becomes_a_fixed_number_where_the_tool_has_one() {
        let fixed = "use mode fixed and set the value to \"2\" or less";
        assert_eq!(mode_advice(Mode::All, 2, 3, Tool::ChaosMesh).as_deref(), Some(fixed));
        assert_eq!(mode_advice(Mode::All, 2, 3, Tool::Litmus), None);
    }

    #[test]
    fn remedy_applies_to_first_fault_with_most_hits() {
        let mut fixture = Fixture::new(10, 6);
        let fault = fixture.fault().clone();
        let reach = fixture.blast.faults[0].clone();
        fixture.experiment.faults.push(fault);
        fixture.blast.faults.push(reach);
        let set = PolicySet::compile(&[policy(&json!({}))]).unwrap();
        for (hits, index) in [([6, 6], 0), ([6, 5], 0), ([5, 6], 1)] {
            for (reach, max) in fixture.blast.faults.iter_mut().zip(hits) {
                reach.hits = max;
            }
            let case = fixture.case();
            let shared = SharedContext::of(&case, &set);
            let context = LimitContext::new(&set.policies()[0], &shared);
            let largest = LargestFault::of(&context, &[0, 1]).unwrap();
            assert_eq!(largest.index, index, "{hits:?}");
            // The allowed value of one fault's mode depends on the other faults.
            let remedy = largest.reduce_pods(&context, 2, 10);
            assert_eq!(remedy.advice, "target at most 2 of 10 pods".into());
        }
    }
}
