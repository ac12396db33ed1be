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
use crate::cli::inputs::time::FileTime;
use crate::cli::inputs::{ClusterInputs, InputRequest, LoadedInputs};
use crate::cli::report::backup_defaults;
use crate::cluster::k8s::probe_secrets;
use crate::gate::{Behavior, Finding, only_warn_of_network_policy, unprotected, with_declared};
use crate::guard::judge::Verdict;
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
        let (checks, mut diagnostics) =
            own_kinds::lint_all(&all_files, &selection, &rules.set, &loaded.inventory);
        diagnostics.extend(own_kinds::lint_profiles(overrides.profiles(), &loaded));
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
