//! Previews the policy verdicts on future runs of an experiment. Each candidate is pinned as a run
//! would pin it, and the result goes through the same `judge`.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::json;

use super::obstacles::{NOT_PINNED, Obstacle, ObstacleKind, obstacles, pin_preview};
use crate::api::experiment::native::NativeSpec;
use crate::api::experiment::sanctioned::PreRunBackup;
use crate::api::reason_traits::DependsOn;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::guard::judge::{Verdict, judge, judge_without_object};
use crate::guard::policy::{PolicySet, Reason, Violation};
use crate::model::inventory::Inventory;
use crate::run::native;
use crate::run::observed::TargetingError;
use crate::run::pin::Victim;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::selection::{Selection, as_victims, cached_members};
use crate::run::target::find;

const NO_TEMPLATE: &str = "the experiment has no chaos object";

/// Whether a violation of a run that is judged now also holds when a run starts. One that takes its
/// own backup is judged after that.
pub(super) fn holds_at_run_time(violation: &Violation, sanctioned: &CompiledExperiment) -> bool {
    let takes_backup = sanctioned.spec.backup.before != PreRunBackup::Never;
    let is_about_backup = [Reason::BackupStale, Reason::BackupUnknown].contains(&violation.reason);
    // The schedules of an experiment determine when it runs, not the time of the preview.
    let is_about_time = violation.reason.traits().depends_on == DependsOn::Time;
    !(is_about_time || takes_backup && is_about_backup)
}

/// Policy verdicts on the possible runs of an experiment.
#[derive(Debug, Default)]
pub(crate) struct PolicyPreview {
    /// Violations of any possible run, except those that depend only on the time, or on a backup that
    /// the run takes itself.
    pub(crate) violations: Vec<Violation>,
    /// Names of the policies that would apply.
    pub(crate) asked: BTreeSet<String>,
}

/// Inputs for judging the runs of an experiment.
#[derive(Clone, Copy)]
pub(super) struct PreviewContext<'a> {
    pub(super) sanctioned: &'a CompiledExperiment,
    pub(super) inventory: &'a Inventory,
    pub(super) policies: &'a PolicySet,
    pub(super) user: &'a str,
    pub(super) now: Timestamp,
}

/// Previews the policy verdicts on the runs of an experiment, as created by `user`.
///
/// # Errors
/// Returns a message if the experiment has no eligible target, or its targets cannot be determined.
pub(crate) fn preview_policies(
    sanctioned: &CompiledExperiment,
    user: &str,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Result<PolicyPreview, String> {
    let context = PreviewContext { sanctioned, inventory, policies, user, now };
    let mut preview = PolicyPreview::default();
    let add = |verdict: Verdict, _| {
        preview.asked.extend(verdict.policies);
        for violation in verdict.violations {
            if holds_at_run_time(&violation, sanctioned) && !preview.violations.contains(&violation)
            {
                preview.violations.push(violation);
            }
        }
    };
    context.runs(usize::MAX, add).map_err(|obstacle| obstacle.message)?;
    Ok(preview)
}

/// The verdict on one possible run, and the request that it would make.
type JudgedRun = Result<(Verdict, Request), String>;

impl PreviewContext<'_> {
    /// Judges up to `limit` possible runs, which together target every eligible member.
    pub(super) fn runs(
        self,
        limit: usize,
        mut each: impl FnMut(Verdict, Request),
    ) -> Result<(), Obstacle> {
        let sanctioned = self.sanctioned;
        let inventory = self.inventory;
        let group = find(&sanctioned.spec, &sanctioned.namespace, inventory)
            .map_err(|message| Obstacle::new(ObstacleKind::TargetNotFound, message))?;
        if sanctioned.spec.restore().is_some() {
            // A restore drill hits nothing, so policies have nothing to judge.
            return Ok(());
        }
        let group = inventory.group(group);
        let members = cached_members(group, inventory);
        let explain =
            |error: TargetingError| obstacles(sanctioned, inventory).pop().unwrap_or(error.into());
        let selection = Selection::of(sanctioned, group, &members, inventory).map_err(explain)?;
        if selection.draw(0).is_empty() {
            selection.check().map_err(explain)?;
        }
        for offset in 1..=selection.candidates.len().min(limit) {
            let run = self.judge_run(&as_victims(&selection.draw(offset)));
            let (verdict, request) = run.map_err(|message| Obstacle::new(NOT_PINNED, message))?;
            each(verdict, request);
        }
        Ok(())
    }

    /// Judges a run whose target is not in the inventory: a template as it is written, and a native
    /// fault on a placeholder pod in the target's namespace.
    pub(super) fn run_without_target(self) -> Result<Verdict, String> {
        let CompiledExperiment { spec, namespace, .. } = self.sanctioned;
        let own = spec.subject().and_then(|subject| subject.namespace.as_deref());
        let placeholder = Victim { namespace: own.unwrap_or(namespace), name: "", node: "" };
        let Some(native) = &spec.native else {
            let template = self.template()?;
            if template.is("batch", "Job") {
                return Ok(self.judge_run(&[placeholder])?.0);
            }
            return Ok(self.judge_object(template.clone()).0);
        };
        let (mut verdict, _) = self.judge_native_run(native, &[placeholder])?;
        // The intensity of a native fault depends on the size of the node.
        verdict.violations.retain(|it| it.reason != Reason::IntensityExceeded);
        Ok(verdict)
    }

    fn template(&self) -> Result<&Object, String> {
        let template = self.sanctioned.template.as_ref();
        template.ok_or_else(|| NO_TEMPLATE.to_owned())
    }

    /// Judges a run with these targets.
    fn judge_run(self, targets: &[Victim<'_>]) -> JudgedRun {
        if let Some(spec) = &self.sanctioned.spec.native {
            return self.judge_native_run(spec, targets);
        }
        let pinned = pin_preview(self.sanctioned, targets, self.inventory).ok_or(NO_TEMPLATE)?;
        Ok(self.judge_object(pinned.map_err(|error| error.to_string())?))
    }

    fn judge_object(self, object: Object) -> (Verdict, Request) {
        let request = Request::create(object, User::named(self.user));
        let inventory = self.inventory.without_stops();
        (judge(&inventory, self.policies, &request, self.now), request)
    }

    /// Like `judge_run`, for a native fault.
    fn judge_native_run(self, spec: &NativeSpec, targets: &[Victim<'_>]) -> JudgedRun {
        let run = self.sanctioned.judged_object(&self.sanctioned.namespace, &self.sanctioned.name);
        let mut experiment = native::experiment(spec, &run, targets);
        native::size_stress(&mut experiment, spec, self.inventory);
        let value = json!({"apiVersion": run.api_version(), "kind": run.kind,
            "metadata": {"namespace": run.namespace, "name": run.name}, "spec": {"experiment": run.name}});
        let object = Object::new(value).map_err(|error| error.to_string())?;
        let request = Request::create(object, User::named(self.user));
        let verdict =
            judge_without_object(experiment, &request, self.inventory, self.policies, self.now);
        Ok((verdict, request))
    }
}
