//! Prints the verdicts of `check` and `audit`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;

use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::advice::{Command, Destination, advice, command};
use crate::base::object::short_list;
use crate::base::source::PolicySource;
use crate::chaos::{Fault, Namespaces};
use crate::cli::commands::risks::NewRisks;
use crate::cli::inputs::LoadedInputs;
use crate::cli::inputs::location::PolicyOrigin;
use crate::cli::inputs::policies::ActivePolicies;
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::cli::report::backup_defaults::{self, BackupPreview};
use crate::cli::report::{Passes, Summary, footer};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::style::Paint;
use crate::gate::{ClusterIdentity, Finding};
use crate::guard::judge::{CANNOT_RUN, COULD_NOT_BE_JUDGED, Decision, Verdict};
use crate::guard::policy::{Enforcement, Violation, did_you_mean, nearest};
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;
use crate::run::{sanctioned, suite};

/// Says so if an object matches no pods, and selects a namespace that the cluster lacks. That is no
/// error, because the same change may add the namespace.
pub(super) fn missing_namespace(verdict: &Verdict, inventory: &Inventory) -> Option<String> {
    let assessment = verdict.assessment.as_ref()?;
    if !assessment.blast.candidates.is_empty() {
        return None;
    }
    let targets = assessment.experiment.faults.iter().filter_map(Fault::pod_target);
    let queries = targets.flat_map(|target| &target.selection.queries);
    let mut named = queries.flat_map(|query| match &query.namespaces {
        Namespaces::Named(names) => names.as_slice(),
        Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { .. } => &[],
    });
    let missing = named.find(|name| inventory.namespace(name).is_none())?;
    let hint = did_you_mean(nearest(missing, inventory.namespaces().map(|(name, _)| name)));
    let subject = &verdict.subject;
    Some(format!("warning: {subject} matches no pods: namespace {missing:?} not found{hint}"))
}

/// The verdicts in one cluster.
pub(in crate::cli) struct ClusterVerdicts {
    pub(in crate::cli::commands) identity: ClusterIdentity,
    pub(in crate::cli::commands) judged: Vec<Finding>,
    pub(in crate::cli::commands) previews: Vec<BackupPreview>,
    pub(in crate::cli::commands) loaded: LoadedInputs,
    /// The world of the inputs alone, if they declare a database that the cluster lacks.
    pub(super) declared: Option<Inventory>,
    pub(in crate::cli) rules: ActivePolicies,
    pub(super) selection: PolicySelection,
    /// The policies and Exemptions that are named or among the inputs.
    pub(super) written: PolicyFiles,
    /// Those, and the ones of a snapshot.
    pub(in crate::cli::commands) policy_files: PolicyFiles,
    pub(in crate::cli::commands) remarks: Vec<String>,
    /// Warnings about the policies, for standard error.
    pub(super) diagnostics: Vec<String>,
}

/// All output of one invocation.
pub(in crate::cli::commands) struct CheckOutput {
    /// The command that prints an Exemption for a denied object.
    pub(in crate::cli) exempt: Command,
    /// The cluster that printed commands are for.
    pub(in crate::cli::commands) destination: Destination,
    pub(in crate::cli::commands) unrendered: Vec<Unrendered>,
    pub(in crate::cli) command: &'static str,
    pub(in crate::cli::commands) judged: Vec<Finding>,
    pub(in crate::cli::commands) previews: Vec<BackupPreview>,
    pub(in crate::cli::commands) loaded: LoadedInputs,
    /// The names of the policies of all clusters, and their origin.
    pub(in crate::cli::commands) policies: (Vec<String>, PolicyOrigin),
    pub(in crate::cli::commands) has_assumed_pods: bool,
    /// The number of warnings that went to standard error.
    pub(in crate::cli::commands) diagnostics: usize,
    /// The revision that it was compared with.
    pub(in crate::cli::commands) base: Option<String>,
    /// What the verdicts as a whole rest on, or leave out.
    pub(in crate::cli::commands) remarks: Vec<String>,
    /// Further remarks, which JSON does not have.
    pub(in crate::cli::commands) notes: Vec<String>,
    /// The names of the policies by their source, if they add up.
    pub(in crate::cli::commands) policy_sources: BTreeMap<PolicySource, Vec<String>>,
    /// Whether the inputs add policies or databases to the cluster.
    pub(in crate::cli::commands) depends_on_all_inputs: bool,
    /// Number of the failures that stand for an object which could not be judged.
    pub(in crate::cli::commands) unjudged_failures: usize,
    /// The risks that a change adds, if those were compared.
    pub(in crate::cli::commands) risks: Option<NewRisks>,
}

impl CheckOutput {
    /// The user of `check` often does not apply the files, so that user's permissions would prove nothing.
    pub(super) fn unchecked_author(&self, paths: &[String]) -> Option<String> {
        let is_experiment = |judged: &&Finding| {
            [sanctioned::KIND, suite::KIND].contains(&judged.verdict.subject.kind.as_str())
        };
        let experiments = self.judged.iter().filter(is_experiment);
        let files: BTreeSet<&str> = experiments.map(|judged| judged.source.file.as_str()).collect();
        let first = files.first()?;
        let command = |file: &str| command!("kubectl apply --dry-run=server --filename {}", file);
        // A file that was found in a directory may be a template, or may be changed by a kustomization.
        let advice = if files.len() == 1 && *first != "-" && paths.iter().any(|path| path == first)
        {
            advice!["run ", command(first)]
        } else {
            advice!["run ", command("FILE"), " on the manifest of each experiment"]
        };
        Some(format!(
            "not checked: whether the user who applies an experiment may do what it does; to check your own permissions, {}",
            advice.text(&self.destination)
        ))
    }

    pub(super) fn summary(&self) -> Summary {
        let mut summary = Summary {
            failed: self.loaded.failures.len(),
            skipped: self.loaded.skipped.len(),
            ..Summary::default()
        };
        for Finding { verdict, .. } in &self.judged {
            summary.count(verdict);
            summary.partly_judged += usize::from(verdict.lacks_pods());
        }
        summary
    }

    /// Adds the findings of a comparison. They say more than the verdict on the same object alone.
    pub(super) fn add_findings(&mut self, findings: Vec<Finding>) {
        let is_repeated = |judged: &Finding| {
            let verdict = &judged.verdict;
            let is_about_data = !verdict.violations.is_empty()
                && verdict.violations.iter().all(Violation::is_about_deletion);
            is_about_data
                && findings.iter().any(|finding| {
                    finding.verdict.subject == verdict.subject
                        && finding.verdict.decision >= verdict.decision
                        && finding.verdict.violations.iter().any(Violation::is_about_deletion)
                })
        };
        self.judged.retain(|judged| !is_repeated(judged));
        self.judged.extend(findings);
    }

    fn denied(&self) -> impl Iterator<Item = &Verdict> {
        self.judged
            .iter()
            .map(|judged| &judged.verdict)
            .filter(|verdict| verdict.decision == Decision::Deny)
    }

    pub(in crate::cli) fn outcome(&self) -> Outcome {
        Outcome::from_counts(
            self.denied().count() + self.failing_risks().count(),
            self.loaded.failures.len(),
        )
    }

    fn failing_risks(&self) -> impl Iterator<Item = &String> {
        self.risks.iter().flat_map(|risks| &risks.failing)
    }

    /// Names what fails a comparison.
    pub(super) fn gate_line(&self) -> Option<String> {
        let base = self.base.as_ref()?;
        let denied = self.denied().map(|verdict| {
            format!(
                "{} ({})",
                verdict.subject,
                short_list(verdict.enforced(Enforcement::Deny).map(Violation::reason_name))
            )
        });
        let unread =
            self.loaded.failures.iter().map(|failure| format!("{} (not checked)", failure.file));
        Some(footer::gate_line(base, denied.chain(self.failing_risks().cloned()).chain(unread)))
    }

    /// Unlike the JSON summary, which counts decisions, this counts each object by what its text says.
    pub(super) fn counts_line(&self) -> String {
        let mut summary = self.summary();
        let allowed = self.judged.iter().filter(|judged| {
            let verdict = &judged.verdict;
            verdict.passed.is_none() && verdict.decision != Decision::Deny && !judged.is_unjudged()
        });
        let has_warnings = |judged: &&Finding| {
            judged.verdict.decision == Decision::Warn || !judged.verdict.warnings.is_empty()
        };
        summary.warned = allowed.clone().filter(has_warnings).count();
        summary.allowed = allowed.count();
        summary.failed -= self.unjudged_failures;
        let others = self.diagnostics
            + self.remarks.iter().filter(|remark| remark.starts_with("warning: ")).count();
        let unjudged = |label: &'static str| {
            let gaps = self.judged.iter().filter_map(Finding::failing_gap);
            (gaps.filter(|gap| gap.label() == label).count(), label)
        };

        // An object with a gap is counted by that.
        let mut passes = Passes::default();
        for Finding { verdict, .. } in &self.judged {
            if let (Some(pass), None, None) = (verdict.passed, &verdict.gap, &self.base) {
                passes.count(pass, &verdict.subject.kind);
            }
        }

        let [harmless, no_database, not_checked] = passes.totals();
        let further = [
            harmless,
            no_database,
            not_checked,
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
            unjudged(COULD_NOT_BE_JUDGED),
            unjudged(CANNOT_RUN),
            (self.unrendered.len(), "not rendered"),
            (self.risks.as_ref().map_or(0, |risks| risks.count), "new high or critical risks"),
            (others, if others == 1 { "other warning" } else { "other warnings" }),
        ];
        counts_line(&summary, &further)
    }

    pub(super) fn policies_line(&self) -> String {
        if self.policies.0.is_empty() {
            return "policies: unknown".to_owned();
        }

        let list = |(source, names): (&PolicySource, &Vec<String>)| {
            format!("{} ({})", names.join(", "), source.label())
        };
        format!("policies: {}", self.policy_sources.iter().map(list).collect::<Vec<_>>().join("; "))
    }

    pub(in crate::cli::commands) fn write_text(
        &self,
        out: &mut dyn Write,
        with_diff: bool,
    ) -> anyhow::Result<()> {
        for judged in &self.judged {
            // That a policy is valid is no news in a comparison, and would contradict a finding that it is weakened.
            let is_valid_policy = judged.is_policy() && judged.verdict.decision == Decision::Allow;
            if judged.verdict.passed.is_none() && !(self.base.is_some() && is_valid_policy) {
                judged.write_text(out, &self.exempt, &self.destination)?;
            }

            let Finding { source, verdict, .. } = judged;
            if !verdict.unchecked_fields.is_empty() {
                let fields = verdict.unchecked_fields.join(", ");
                writeln!(out, "{}not checked in {}: {fields}", source.prefix(), verdict.subject)?;
                if can_be_rehearsed(verdict) {
                    let rehearsal =
                        advice!["  try it on a twin with ", command!("firebreak rehearse -f FILE")];
                    writeln!(out, "{}", rehearsal.text(&self.destination))?;
                }
            }
        }
        for line in self.risks.iter().flat_map(|risks| &risks.lines) {
            writeln!(out, "{line}")?;
        }
        if with_diff {
            for preview in &self.previews {
                preview.write_diff(out, &self.destination)?;
            }
        } else {
            backup_defaults::write_notices(out, &self.previews, &self.destination)?;
        }
        if let Some(violation) =
            self.denied().find_map(|verdict| verdict.enforced(Enforcement::Deny).next())
        {
            writeln!(
                out,
                "`firebreak explain {}` says more about a reason.",
                violation.reason.name()
            )?;
        }
        footer::write_skipped(out, &self.loaded.skipped, &self.loaded.failures)?;
        writeln!(out, "{}", self.policies_line())?;
        for remark in self.remarks.iter().chain(&self.notes) {
            writeln!(out, "{remark}")?;
        }
        // A comparison has judged the databases among these, and says so itself.
        if self.base.is_none() {
            self.summary().passes.write(out)?;
        }
        writeln!(out, "{}", self.counts_line())?;
        if let Some(line) = self.gate_line() {
            writeln!(out, "{line}")?;
        }
        Ok(())
    }
}

impl Finding {
    fn is_policy(&self) -> bool {
        let subject = &self.verdict.subject;
        subject.group == GROUP && [POLICY, EXEMPTION].contains(&subject.kind.as_str())
    }

    fn write_text(
        &self,
        out: &mut dyn Write,
        exempt: &Command,
        destination: &Destination,
    ) -> anyhow::Result<()> {
        let prefix = self.source.prefix();
        let verdict = &self.verdict;
        let text = verdict.explain_with(exempt, destination);
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let least = if self.is_unjudged() { Decision::Warn } else { Decision::Allow };
        let first = Paint::decision(verdict.decision.max(least), first);
        writeln!(out, "{prefix}{first}\n{rest}")?;
        // Those about a policy have gone to standard error, with their positions.
        if self.is_policy() {
            return Ok(());
        }
        for warning in verdict.short_warnings(destination) {
            writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        if !verdict.warnings.is_empty() {
            writeln!(out)?;
        }
        Ok(())
    }
}

fn counts_line(summary: &Summary, further: &[(usize, &str)]) -> String {
    let unreadable = format!("denied ({} not understood)", summary.unreadable);
    let denied = match summary.unreadable {
        0 => "denied",
        _ => &unreadable,
    };
    let allowed = match summary.warned {
        0 => "allowed".to_owned(),
        warned => format!("allowed ({warned} with warnings)"),
    };
    footer::counts_line(
        summary.read,
        &[(summary.denied, denied), (summary.allowed, &allowed)],
        &[
            &[
                (summary.would_be_denied, "would be denied without Audit mode"),
                (summary.partly_judged, "could not be judged without pods"),
            ],
            further,
        ]
        .concat(),
    )
}

/// Whether a twin could try the settings that a verdict lists without a warning. A warning has that advice itself.
fn can_be_rehearsed(verdict: &Verdict) -> bool {
    let drill =
        DatabaseOperator::of(&verdict.subject.group).and_then(|operator| operator.drill.as_ref());
    let twin = drill.and_then(|drill| drill.twin.as_ref());
    verdict.passed.is_some()
        && twin.is_some_and(|twin| verdict.unchecked_fields.iter().all(|field| twin.takes(field)))
}
