//! Remedies: the field to change so that a limit is satisfied, and how to change it.

use super::context::LimitContext;
use crate::calendar::format_duration;
use crate::fault::{Aim, Fault, Mode, Overlap, Target, Tool};

/// A field of the chaos object and advice on how to change it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Remedy {
    pub(super) field: String,
    pub(super) phrase: String,
}

/// The fault to change: the one that hits the most pods among those given.
#[derive(Clone, Copy)]
pub(super) struct Culprit<'a> {
    index: usize,
    pub(super) fault: &'a Fault,
    alone: bool,
}

impl<'a> Culprit<'a> {
    pub(super) fn of(context: &LimitContext<'a>, faults: &[usize]) -> Option<Self> {
        let all = faults.iter().filter_map(|index| {
            let fault = context.case.experiment.faults.get(*index)?;
            Some((*index, fault, context.reach(*index)?.hits))
        });
        let (index, fault, _) =
            all.reduce(|most, next| if next.2 > most.2 { next } else { most })?;
        Some(Self {
            index,
            fault,
            alone: faults.len() == 1,
        })
    }

    /// Returns the path of the field that selects the pods.
    pub(super) fn selector_field(&self) -> String {
        let field = match &self.fault.aim {
            Aim::Pods(target) | Aim::Each { target, .. } | Aim::Cut { from: target, .. } => {
                &target.selector_field
            }
            Aim::Nodes(nodes) => &nodes.field,
            Aim::Isolation(_) | Aim::Unknown(_) => &self.fault.field,
        };
        or(field, &self.fault.field)
    }

    /// Returns a remedy that makes the fault hit at most `permitted` of `size` pods.
    pub(super) fn fewer(&self, context: &LimitContext<'_>, permitted: u32, size: u32) -> Remedy {
        let pods = format!("at most {permitted} of {size} pods");
        match &self.fault.aim {
            _ if self.is_felt_around(context) => Remedy {
                field: self.selector_field(),
                phrase: around(permitted, size),
            },
            _ if permitted == 0 => Remedy {
                field: self.selector_field(),
                phrase: "change the target so that it excludes these pods".to_owned(),
            },
            Aim::Pods(target) if target.is_drawn() => Remedy {
                field: self.selector_field(),
                phrase: format!(
                    "its pods have already been selected; create a new experiment that targets {pods}"
                ),
            },
            Aim::Pods(target) if self.alone => self.draw(context, target, (permitted, size)),
            Aim::Pods(target) | Aim::Each { target, .. } | Aim::Cut { from: target, .. } => {
                Remedy {
                    field: amount_field(target, &self.fault.field),
                    phrase: format!("target {pods}"),
                }
            }
            Aim::Nodes(_) | Aim::Isolation(_) | Aim::Unknown(_) => Remedy {
                field: self.selector_field(),
                phrase: format!("target {pods}"),
            },
        }
    }

    /// Returns true if the fault affects every pod on the nodes of the selected pods, so that
    /// neither the number nor the labels of the selected pods bound it.
    pub(super) fn is_felt_around(&self, context: &LimitContext<'_>) -> bool {
        let selects_pods = !matches!(self.fault.aim, Aim::Nodes(_));
        let reach = context.reach(self.index);
        selects_pods && reach.is_some_and(|reach| !reach.nodes.is_empty())
    }

    /// Returns a remedy that keeps a single draw within `permitted`, in terms of the target's mode.
    fn draw(
        &self,
        context: &LimitContext<'_>,
        target: &Target,
        (permitted, size): (u32, u32),
    ) -> Remedy {
        let Some(draws) = self.each_draw(permitted) else {
            return self.rarer(context, (permitted, size));
        };
        let listed = context.listed(self.index, target);
        let tool = context.case.experiment.tool;
        Remedy {
            field: amount_field(target, &self.fault.field),
            phrase: bound(target.mode, draws, listed, tool)
                .unwrap_or_else(|| format!("target at most {draws} of {size} pods")),
        }
    }

    /// Returns a remedy for a fault that draws again before the previous pods have recovered.
    fn rarer(&self, context: &LimitContext<'_>, (permitted, size): (u32, u32)) -> Remedy {
        let experiment = context.case.experiment;
        let lifetime = self.fault.lifetime;
        let schedule = experiment.schedule.as_ref();
        let (field, how) = match schedule.and_then(|it| Some((it, it.lacking_gap(lifetime)?))) {
            Some((schedule, gap)) => {
                let how = format!("; leave at least {} between runs", format_duration(gap));
                (&schedule.field, how)
            }
            None if experiment.tool == Tool::Litmus => {
                let how = "; set CHAOS_INTERVAL to at least this duration so that pods are selected only once";
                (&self.fault.duration_field, how.to_owned())
            }
            None => (&self.fault.duration_field, String::new()),
        };
        Remedy {
            field: field.clone(),
            phrase: format!(
                "at most {permitted} of {size} pods may be hit at once, but new pods are \
                 selected before the previous ones have recovered{how}"
            ),
        }
    }

    /// Returns the number of pods that each draw may take when several draws overlap.
    fn each_draw(&self, permitted: u32) -> Option<u32> {
        match self.fault.overlap {
            Overlap::AtMost(draws) => permitted.checked_div(draws.max(1)).filter(|each| *each > 0),
            Overlap::Unbounded => None,
        }
    }
}

/// Returns the advice for making a node-wide fault hit at most `permitted` of `size` pods.
fn around(permitted: u32, size: u32) -> String {
    let few = if permitted == 0 {
        "none of these pods".to_owned()
    } else {
        format!("at most {permitted} of these {size} pods")
    };
    format!("this fault affects every pod on the selected nodes; target only nodes that run {few}")
}

/// Returns advice with the largest value of `mode` that draws at most `draws` pods from a list of
/// `listed`.
fn bound(mode: Mode, draws: u32, listed: usize, tool: Tool) -> Option<String> {
    match mode {
        Mode::One | Mode::All => (tool == Tool::ChaosMesh)
            .then(|| format!("use mode fixed and set the value to \"{draws}\" or less")),
        Mode::Fixed(_)
        | Mode::Percent(_)
        | Mode::UpToPercent(_)
        | Mode::AtLeastOne(_)
        | Mode::Nearest { .. } => mode
            .at_most(draws.into(), listed)
            .map(|number| format!("reduce the value to {number} or less")),
    }
}

/// Returns the path of the field that sets how many pods are drawn.
fn amount_field(target: &Target, whole: &str) -> String {
    let field = match target.mode {
        Mode::One | Mode::All => &target.mode_field,
        Mode::Fixed(_)
        | Mode::Percent(_)
        | Mode::UpToPercent(_)
        | Mode::AtLeastOne(_)
        | Mode::Nearest { .. } => &target.value_field,
    };
    or(field, whole)
}

fn or(field: &str, otherwise: &str) -> String {
    if field.is_empty() { otherwise } else { field }.to_owned()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::fault::{Lifetime, Recurrence};
    use crate::inventory::NodeId;
    use crate::policy::PolicySet;
    use crate::policy::context::Common;
    use crate::policy::fixture::{Fixture, policy};

    #[test]
    fn what_a_whole_node_feels_is_bounded_by_who_runs_there() {
        let mut fixture = Fixture::new(10, 6);
        fixture.blast.faults[0].nodes = vec![NodeId(0)];
        for (limit, few) in [
            (25, "at most 2 of these 10 pods"),
            (5, "none of these pods"),
        ] {
            let found = fixture.only(&json!({"maxSharePercent": limit}));
            assert_eq!(found.field, "spec.selector");
            let phrase = format!("target only nodes that run {few}");
            assert!(found.remedy.ends_with(&phrase), "{}", found.remedy);
        }
    }

    #[test]
    fn what_draws_again_too_soon_is_told_how_not_to() {
        let mut fixture = Fixture::new(10, 6);
        fixture.fault().overlap = Overlap::Unbounded;
        fixture.fault().lifetime = Lifetime::Instant;
        fixture.experiment.tool = Tool::Litmus;
        let mut told = |schedule| {
            fixture.experiment.schedule = schedule;
            let found = fixture.only(&json!({"minHealthy": 6}));
            let how = found.remedy.rsplit("; ").next().map(str::to_owned);
            (found.field, how.unwrap_or_default())
        };
        let every = |minutes| Recurrence {
            schedules: Vec::new(),
            field: "spec.schedule".to_owned(),
            time_zone: None,
            shortest_gap: Duration::from_mins(minutes),
        };
        let (field, how) = told(Some(every(1)));
        assert_eq!(field, "spec.schedule");
        assert_eq!(how, "leave at least 5m between runs");
        let once =
            "set CHAOS_INTERVAL to at least this duration so that pods are selected only once";
        for schedule in [None, Some(every(5))] {
            let (field, how) = told(schedule);
            assert_eq!((field.as_str(), how.as_str()), ("spec.duration", once));
        }
        // Only Litmus has such a field.
        fixture.experiment.tool = Tool::ChaosMesh;
        let remedy = fixture.only(&json!({"minHealthy": 6})).remedy;
        let end = "new pods are selected before the previous ones have recovered";
        assert!(remedy.ends_with(end), "{remedy}");
    }

    #[test]
    fn the_bound_is_the_largest_value_that_draws_no_more() {
        for listed in 1..40_usize {
            for draws in 1..=u32::try_from(listed).unwrap() {
                let nearest = |percent| Mode::Nearest {
                    percent,
                    most: u64::MAX,
                };
                for mode in [Mode::Percent, Mode::UpToPercent, Mode::AtLeastOne, nearest] {
                    let phrase = bound(mode(1), draws, listed, Tool::ChaosMesh).unwrap();
                    let value: u32 = phrase.split(' ').nth(4).unwrap().parse().unwrap();
                    let most = |value| mode(value).most_draws(listed);
                    assert!(most(value) <= draws as usize, "{value} of {listed}");
                    assert!(
                        value == 100 || most(value + 1) > draws as usize,
                        "{value} of {listed}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_percentage_below_one_is_not_proposed() {
        assert_eq!(bound(Mode::Percent(5), 1, 101, Tool::ChaosMesh), None);
    }

    #[test]
    fn mode_all_becomes_a_fixed_number_where_the_tool_has_one() {
        let fixed = "use mode fixed and set the value to \"2\" or less";
        assert_eq!(
            bound(Mode::All, 2, 3, Tool::ChaosMesh).as_deref(),
            Some(fixed)
        );
        assert_eq!(bound(Mode::All, 2, 3, Tool::Litmus), None);
    }

    #[test]
    fn of_several_faults_the_first_that_hits_most_is_to_change() {
        let mut fixture = Fixture::new(10, 6);
        let (fault, reach) = (fixture.fault().clone(), fixture.blast.faults[0].clone());
        fixture.experiment.faults.push(fault);
        fixture.blast.faults.push(reach);
        let set = PolicySet::compile(&[policy(&json!({}))]).unwrap();
        for (hits, index) in [([6, 6], 0), ([6, 5], 0), ([5, 6], 1)] {
            for (reach, most) in fixture.blast.faults.iter_mut().zip(hits) {
                reach.hits = most;
            }
            let case = fixture.case();
            let common = Common::of(&case, &set);
            let context = LimitContext::new(&set.policies()[0], &common);
            let culprit = Culprit::of(&context, &[0, 1]).unwrap();
            assert_eq!(culprit.index, index, "{hits:?}");
            // The allowed value of one fault's mode depends on the other faults.
            let remedy = culprit.fewer(&context, 2, 10);
            assert_eq!(remedy.phrase, "target at most 2 of 10 pods");
        }
    }
}
