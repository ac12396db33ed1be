//! Judges the subjects of one cluster, for `check` and `audit`.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};
use jiff::Timestamp;

use super::verdicts::{ClusterVerdicts, missing_namespace};
use super::{VerdictArgs, own_kinds};
use crate::admit::Context;
use crate::api::policy::GROUP;
use crate::backup;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::repository::recognize::is_chaos_or_policy;
use crate::cli::inputs::time::FileTime;
use crate::cli::inputs::{ClusterInputs, InputRequest, LoadedInputs, is_ahead_of};
use crate::cli::report::backup_defaults;
use crate::cluster::k8s::probe_secrets;
use crate::gate::unprotected;
use crate::gate::{Behavior, Finding};
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Reason;
use crate::model::inventory::Inventory;
use crate::run::logins;

/// The objects that exist in a cluster, and are not about to be applied. None of them is a database.
type Existing = Option<Vec<InputRequest>>;

impl VerdictArgs {
    /// Judges the subjects of one cluster, and fails if a policy is invalid.
    pub(in crate::cli::commands) fn judge(
        &self,
        ClusterInputs { identity, mut loaded, policy_files, own_policies, declared }: ClusterInputs,
        overrides: &PolicyOverride,
        existing: Existing,
        judge: impl Fn(Context<'_>, &Request, Timestamp) -> Verdict,
    ) -> anyhow::Result<ClusterVerdicts> {
        let no_cluster = self.inputs.meant.is_absent()?;
        let mut written = overrides.files.clone();
        written.merge(own_policies.clone());
        let mut all_files = written.clone();
        all_files.merge(policy_files);
        let given = overrides.with_repository(own_policies, !no_cluster);
        let selection = PolicySelection::of(&given, std::mem::take(&mut loaded.permitted));
        let mut rules = selection.compile()?;
        let (checks, diagnostics) =
            own_kinds::lint_all(&all_files, &selection, &rules.set, &loaded.inventory);
        let mut remarks = Vec::new();
        if let Some(time) = FileTime::of(&self.inputs, loaded.now)? {
            remarks = time.remarks(&rules.set);
            rules.set = time.adjust(&rules.set);
            loaded.now = time.now;
        }
        let mut previews = loaded.inspect_databases(&rules, backup_defaults::preview)?;
        if let Some(subjects) = existing {
            remarks.extend(crate::cli::commands::audit::assess_backups(&mut previews, &loaded));
            loaded.subjects.extend(subjects);
        }
        let policies = all_files.objects().filter(|object| !object.is(GROUP, backup::KIND));
        let alongside: Vec<&Object> = rules.defaults.iter().chain(policies).collect();
        let judged = self.judge_all(&mut loaded, &mut remarks, |subject, loaded| {
            let judge_in = |inventory| {
                let context =
                    Context { alongside: &alongside, ..Context::preview(inventory, &rules.set) };
                judge(context, &subject.request, loaded.now)
            };
            let mut verdict = judge_in(&loaded.inventory);
            verdict = checks.complete(verdict, subject, loaded, &rules.set);
            if let Some(declared) = &declared {
                verdict = with_declared(verdict, judge_in(declared), declared, &loaded.inventory);
            }
            if no_cluster {
                only_warn_of_network_policy(&mut verdict, &subject.request);
            }
            let missing = self.missing_secrets(&subject.request, loaded);
            verdict.warnings.extend(missing.into_iter().map(Advice::from));
            verdict
        });
        remarks.extend(selection.remarks());
        if !identity.is_manual && selection.list_error.is_none() {
            remarks.extend(unprotected(&loaded.inventory, &rules.set));
        }
        Ok(ClusterVerdicts {
            identity,
            judged,
            previews,
            loaded,
            declared,
            rules,
            selection,
            written,
            policy_files: all_files,
            remarks,
            diagnostics,
        })
    }

    fn judge_all(
        &self,
        loaded: &mut LoadedInputs,
        remarks: &mut Vec<String>,
        judge: impl Fn(&InputRequest, &LoadedInputs) -> Verdict,
    ) -> Vec<Finding> {
        let bar = progress_bar(loaded.subjects.len());
        let subjects = std::mem::take(&mut loaded.subjects).into_iter();
        let judged = subjects.map(|subject| {
            bar.inc(1);
            let mut verdict = judge(&subject, loaded);
            if !verdict.lacks_pods() {
                remarks.extend(missing_namespace(&verdict, &loaded.inventory));
            }
            // Only a comparison of revisions needs this.
            let behavior =
                self.repository.places_objects.then(|| Behavior::of(&subject.request, &verdict));
            // The assessment is large, and no report needs it.
            verdict.assessment = None;
            Finding { source: subject.source, verdict, behavior: behavior.flatten() }
        });
        let judged = judged.collect();
        bar.finish_and_clear();
        judged
    }

    /// Warns of the Secrets of an experiment's probes that a live cluster lacks.
    fn missing_secrets(&self, request: &Request, loaded: &LoadedInputs) -> Vec<String> {
        let cluster = &self.inputs.meant;
        let is_live =
            || cluster.world.is_empty() && cluster.is_absent().is_ok_and(|is_absent| !is_absent);
        let has_logins = |object: &&Object| !logins::secrets(object, &loaded.inventory).is_empty();
        let Some(object) = request.object.as_ref().filter(has_logins).filter(|_| is_live()) else {
            return Vec::new();
        };
        let lookup =
            async |client| probe_secrets::missing(&client, object, &loaded.inventory).await;
        cluster.live.with_client(lookup).unwrap_or_default()
    }
}

/// Returns the verdict in the world of the inputs, if it is worse for a database that only they have, or that they shrink.
/// A snapshot that is older than a database must not hide it.
fn with_declared(
    in_cluster: Verdict,
    mut own: Verdict,
    declared: &Inventory,
    cluster: &Inventory,
) -> Verdict {
    let is_ahead = |group| is_ahead_of(cluster, declared.group(group));
    let mut impacts = own.assessment.iter().flat_map(|assessed| &assessed.blast.impacts);
    let Some(impact) = impacts.find(|impact| is_ahead(impact.group)) else {
        return in_cluster;
    };
    let database = declared.group(impact.group);
    let mut violations = std::mem::take(&mut own.violations);
    violations.retain(|violation| violation.group.is_none_or(is_ahead));
    own.set_violations(violations);
    // That the cluster has no target for it is no finding, if the files bring one.
    let lacks_only_targets =
        in_cluster.assessment.iter().all(|assessed| assessed.blast.candidates.is_empty())
            && in_cluster.violations.iter().all(|violation| violation.reason == Reason::NoTarget);
    if own.decision <= in_cluster.decision && !lacks_only_targets {
        return in_cluster;
    }
    // The ids of these groups would mean others in the cluster.
    own.assessment.iter_mut().for_each(|assessed| assessed.blast.impacts.clear());
    own.violations.iter_mut().for_each(|violation| violation.group = None);
    own.warnings.push(
        format!(
            "the cluster lacks {database} as the files declare it, so it was judged by the files"
        )
        .into(),
    );
    own
}

/// Turns the denial of a NetworkPolicy that does not declare itself as chaos into warnings. Files show neither all
/// labels of the pods nor the other NetworkPolicies of a cluster, so no cut is certain.
fn only_warn_of_network_policy(verdict: &mut Verdict, request: &Request) {
    let is_ordinary = request.object.as_ref().is_some_and(|object| {
        object.is("networking.k8s.io", "NetworkPolicy") && !is_chaos_or_policy(object)
    });
    if is_ordinary && verdict.decision == Decision::Deny {
        verdict.decision = Decision::Warn;
        verdict.suggestion = None;
        for violation in verdict.violations.drain(..) {
            verdict.warnings.push(Advice::from(violation.message).and(violation.remedy));
        }
    }
}

/// Creates a progress bar on stderr. It is drawn only on a terminal, and only if judging takes
/// long.
fn progress_bar(length: usize) -> ProgressBar {
    let bar = ProgressBar::new(length as u64);
    let style = ProgressStyle::with_template("{pos} of {len} objects judged {wide_bar}");
    if let Ok(style) = style {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_secs(1));
    bar
}
