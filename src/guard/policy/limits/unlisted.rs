//! Limits that a chaos object violates whichever pods it selects. They apply to targets whose pods
//! are not in the manifests.

use crate::chaos::{Effect, Mode, Tool};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::remedy::amount_field;
use crate::guard::policy::unlisted::UnlistedTarget;
use crate::guard::policy::{Reason, Violation};

pub(super) fn protected(context: &LimitContext<'_>) -> Vec<Violation> {
    let violation = |target: &UnlistedTarget<'_>| Violation {
        measured: "unknown".to_owned(),
        permitted: "0".to_owned(),
        message: format!("{} are protected from all chaos", target.describe()),
        field: match target.selection {
            Some((selection, _)) => selection.selector_field.clone(),
            None => target.fault.field.clone(),
        },
        remedy: match target.namespace {
            Some(namespace) => {
                format!("change the target so that it excludes namespace {namespace}").into()
            }
            None => "limit the target to namespaces that are not protected".into(),
        },
        ..context.violation(Reason::ProtectedTarget, "protected")
    };
    context.unlisted.iter().map(violation).collect()
}

pub(super) fn max_share(context: &LimitContext<'_>, limit: u32) -> Vec<Violation> {
    let violation = |target: &UnlistedTarget<'_>| {
        let percent = target.share_percent().filter(|it| *it > limit)?;
        let violation = Violation {
            measured: percent.to_string(),
            permitted: limit.to_string(),
            message: format!("{percent}% of {} exceeds the limit of {limit}%", target.describe()),
            ..context.violation(Reason::MaxShareExceeded, "maxSharePercent")
        };
        with_smaller_share(context, target, limit, violation)
    };
    context.unlisted.iter().filter_map(violation).collect()
}

/// Returns a violation for each fault that takes down all of its pods, if at least one must remain.
pub(super) fn min_healthy(context: &LimitContext<'_>, minimum: u32) -> Vec<Violation> {
    let violation = |target: &UnlistedTarget<'_>| {
        let takes_all_down =
            target.share_percent() == Some(100) && target.fault.effect == Effect::Down;
        let violation = (takes_all_down && minimum > 0).then(|| Violation {
            measured: "0".to_owned(),
            permitted: minimum.to_string(),
            message: format!(
                "none of {} would remain, below the minimum of {minimum}",
                target.describe()
            ),
            ..context.violation(Reason::MinHealthyBreached, "minHealthy")
        })?;
        let limit = context.policy.limits.max_share_percent.unwrap_or(50);
        with_smaller_share(context, target, limit.min(99), violation)
    };
    context.unlisted.iter().filter_map(violation).collect()
}

fn with_smaller_share(
    context: &LimitContext<'_>,
    target: &UnlistedTarget<'_>,
    limit: u32,
    violation: Violation,
) -> Option<Violation> {
    let (selection, _) = target.selection?;
    let remedy = match selection.mode {
        Mode::All if context.case.experiment.tool == Tool::ChaosMesh => {
            format!("use mode one, or mode fixed-percent with a value of \"{limit}\" or less")
        }
        Mode::All => format!("target at most {limit}% of the pods"),
        Mode::One
        | Mode::Fixed(_)
        | Mode::Percent(_)
        | Mode::UpToPercent(_)
        | Mode::AtLeastOne(_)
        | Mode::Nearest { .. } => format!("reduce the value to {limit} or less"),
    };
    Some(Violation {
        field: amount_field(selection, &target.fault.field),
        remedy: remedy.into(),
        ..violation
    })
}
