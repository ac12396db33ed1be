//! Merges the verdicts of a repository's clusters, so that what several of them share is shown once.

use std::collections::{BTreeMap, BTreeSet};

use super::NOT_EVALUATED;
use super::verdicts::{CheckOutput, ClusterVerdicts};
use crate::base::advice::{Command, Destination};
use crate::base::object::short_list;
use crate::base::source::PolicySource;
use crate::cli::inputs::location::{InputFailure, PolicyOrigin};
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::report::backup_defaults::BackupPreview;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::gate::{self, Finding};

/// Keeps the verdict on each object only in the clusters that know most about it.
pub(super) fn keep_best_informed(clusters: &mut [ClusterVerdicts]) {
    let mut verdicts: Vec<_> =
        clusters.iter_mut().map(|cluster| (&cluster.identity, &mut cluster.judged)).collect();
    gate::keep_best_informed(&mut verdicts);
}

fn merge_verdicts(clusters: &mut [ClusterVerdicts]) -> Vec<Finding> {
    if let [only] = clusters {
        return std::mem::take(&mut only.judged);
    }
    keep_best_informed(clusters);
    let has_names =
        clusters.iter().any(|cluster| cluster.identity.name != clusters[0].identity.name);
    let mut all = BTreeMap::new();
    for cluster in clusters {
        for judged in std::mem::take(&mut cluster.judged) {
            let verdict = &judged.verdict;
            // The text gives only examples of long lists, in which clusters can differ too.
            let messages: Vec<_> = verdict.violations.iter().map(|it| &it.message).collect();
            let lists = (&verdict.warnings, &verdict.headline, messages);
            let said = format!("{} {lists:?}", verdict.explain());
            let (_, names) = all.entry((judged.place(), said)).or_insert((judged, Vec::new()));
            names.push(cluster.identity.label());
        }
    }
    let with_names = |(mut judged, names): (Finding, Vec<&str>)| {
        judged
            .verdict
            .headline
            .extend(has_names.then(|| format!("in {}", short_list(names)).as_str().into()));
        judged
    };
    all.into_values().map(with_names).collect()
}

fn distinct(mut lines: Vec<String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    lines.retain(|line| seen.insert(line.clone()));
    lines
}

/// Returns the names of the policies by their source.
fn policy_sources(clusters: &[ClusterVerdicts]) -> BTreeMap<PolicySource, Vec<String>> {
    let mut sources = BTreeMap::<_, Vec<String>>::new();
    let selections = clusters.iter().map(|cluster| &cluster.selection);
    for policy in selections.flat_map(PolicySelection::applied).filter(|found| found.is_policy()) {
        let names = sources.entry(policy.source).or_default();
        if names.iter().all(|name| name != policy.name()) {
            names.push(policy.name().to_owned());
        }
    }
    sources
}

impl CheckOutput {
    /// Takes at least one cluster, and prints the warnings about their policies.
    pub(in crate::cli) fn of(
        mut clusters: Vec<ClusterVerdicts>,
        objects: RepositoryObjects,
    ) -> Self {
        let judged = merge_verdicts(&mut clusters);
        let policies = clusters.iter().flat_map(|cluster| cluster.rules.set.policies());
        let names = distinct(policies.map(|policy| policy.name.clone()).collect());
        let origin = clusters
            .iter()
            .map(|cluster| cluster.rules.origin)
            .find(|origin| *origin != PolicyOrigin::Shipped);
        let has_assumed_pods = clusters.iter().any(|cluster| cluster.loaded.inventory.assumed());
        let policy_sources = policy_sources(&clusters);
        let depends_on_all_inputs = clusters
            .iter()
            .any(|cluster| cluster.selection.uses_repository() || cluster.declared.is_some());
        let mut first = clusters.remove(0);
        let mut shown: BTreeSet<String> =
            first.previews.iter().map(BackupPreview::outline).collect();
        for other in clusters {
            first.previews.extend(
                other.previews.into_iter().filter(|preview| shown.insert(preview.outline())),
            );
            first.loaded.places.extend(other.loaded.places);
            first.loaded.failures.extend(other.loaded.failures);
            first.remarks.extend(other.remarks);
            first.diagnostics.extend(other.diagnostics);
        }
        let diagnostics = distinct(first.diagnostics);
        for line in &diagnostics {
            print_diagnostic(line);
        }
        first.remarks.extend(objects.undeployed_line());
        let mut output = Self {
            command: "firebreak check",
            exempt: Command::default(),
            destination: Destination::default(),
            unrendered: objects.unrendered,
            judged,
            previews: first.previews,
            loaded: first.loaded,
            policies: (names, origin.unwrap_or(PolicyOrigin::Shipped)),
            has_assumed_pods,
            diagnostics: diagnostics.len(),
            base: None,
            remarks: distinct(first.remarks),
            notes: Vec::new(),
            policy_sources,
            depends_on_all_inputs,
            unjudged_failures: 0,
            risks: None,
        };
        output.fail_on_unjudged();
        output
    }

    /// Reports each object that could not be judged as a failure.
    fn fail_on_unjudged(&mut self) {
        for judged in &self.judged {
            let cause = match judged.failing_gap() {
                Some(gap) => gap.to_string(),
                None if judged.verdict.lacks_pods() => NOT_EVALUATED.to_owned(),
                None => continue,
            };

            let message = format!("{}: {cause}", judged.verdict.subject);
            self.loaded.failures.push(InputFailure::at(judged.source.clone(), message));
            self.unjudged_failures += 1;
        }
    }
}
