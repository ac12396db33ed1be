//! `firebreak check`: computes the webhook's verdicts for files.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::Arc;
use std::time::Duration;

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};

use super::own_kinds;
use crate::admit::run_verdict::judge_runs;
use crate::inputs::location::{InputFailure, SourceLocation};
use crate::inputs::policies::{ActivePolicies, PolicyOverride};
use crate::inputs::project::ProjectArgs;
use crate::inputs::repository::RepositoryArgs;
use crate::inputs::repository::overlays::OverlayInventories;
use crate::inputs::{InputArgs, InputRequest, LoadedInputs, SubmitterArgs};
use crate::judge::{PODS_NOT_IN_FILES, Verdict, judge_again};
use crate::policy::PolicySet;
use crate::report::backups::{self, BackupPreview};
use crate::report::footer;
use crate::report::formats::arguments::{VerdictFormat, parse_base_url};
use crate::report::formats::location::RepoRoot;
use crate::report::formats::{Findings, ReportEntry, ReportFormat};
use crate::report::{self, CheckReport, Summary, VERSION};
use crate::request::User;
use crate::terminal::sanitize::write_sanitized;
use crate::terminal::style::Paint;
use crate::terminal::{Format, Outcome};

pub use crate::compat::cli_paths::cli_check::*;

/// Warning for an object whose pods are not in the files.
const NOT_EVALUATED: &str = "limits that depend on its pods (primary, quorum, healthy pods, \
    PodDisruptionBudgets) were not evaluated; specify --world or --context to evaluate them";

/// Arguments of `check`.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Files or directories to check, or `-` for standard input. Accepts YAML, JSON, Lists,
    /// kustomizations and Helm charts. Defaults to the paths of the project file
    paths: Vec<String>,
    #[command(flatten)]
    project: ProjectArgs,
    #[command(flatten)]
    verdict_args: VerdictArgs,
}

/// Arguments shared by `check` and `audit`: the cluster, policies, user and output format.
#[derive(Debug, Clone, Args)]
pub(super) struct VerdictArgs {
    #[command(flatten)]
    pub(super) inputs: InputArgs,
    #[command(flatten)]
    pub(super) repository: RepositoryArgs,
    /// Files or directories with policies and exemptions to use instead of those in the world or
    /// live cluster. If omitted, the cluster's policies apply, or the built-in default if it has
    /// none
    #[arg(long)]
    pub(super) policy: Vec<String>,
    #[command(flatten)]
    submitter: SubmitterArgs,
    /// Fail instead of warning if a chaos object's pods are not in the files and no cluster is given
    #[arg(long)]
    require_world: bool,
    /// Output format
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: VerdictFormat,
    /// Base URL of firebreak's `docs` directory, for links in SARIF and Markdown output
    #[arg(long, value_name = "URL", value_parser = parse_base_url)]
    docs: Option<String>,
}

/// The objects to judge and the policies to judge them with.
pub(super) struct JudgeInput {
    /// Name of the calling command.
    pub(super) command: &'static str,
    /// Policies that override those loaded from the cluster.
    pub(super) overrides: PolicyOverride,
    /// The loaded inputs.
    pub(super) loaded: LoadedInputs,
    /// Inventories that replace that of `loaded` for some files.
    pub(super) overlays: OverlayInventories,
    /// Additional subjects to judge. None of them is a database.
    pub(super) extra_subjects: Vec<InputRequest>,
}

/// A verdict and the location of its object.
struct LocatedVerdict {
    source: SourceLocation,
    verdict: Verdict,
}

impl CheckArgs {
    /// Judges all objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the world or a policy cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let (mut paths, mut args) = (self.paths.clone(), self.verdict_args.clone());
        let project = self.project.load()?;
        args.require_world |= project.require_world;
        project.fill(
            &mut paths,
            &mut args.policy,
            &mut args.inputs,
            &mut args.repository,
        )?;
        let mut overrides = PolicyOverride::read(&args.policy)?;
        let (user, with_policies) = (args.user(), !overrides.has_policies());
        let inputs = &args.inputs;
        let (loaded, overlays, files) =
            inputs.load_repository(&args.repository, &paths, &user, overrides.read_options())?;
        if inputs.meant.is_absent()? && !with_policies {
            files.validate_each()?;
        }
        overrides.files.merge(files);
        let input = JudgeInput {
            command: "firebreak check",
            overrides,
            loaded,
            overlays,
            extra_subjects: Vec::new(),
        };
        args.judge_and_write(input, webhook_verdict, out)
    }
}

/// Returns the verdict that the webhook would give, which for a SanctionedExperiment is that on its
/// runs. As in the webhook, BackupDefaults have their own validation.
fn webhook_verdict(subject: &InputRequest, loaded: &LoadedInputs, policies: &PolicySet) -> Verdict {
    let request = &subject.request;
    let verdict = crate::webhook::backup_defaults::verdict(request, Arc::default);
    let verdict = verdict.or_else(|| judge_runs(request, &loaded.inventory, policies, loaded.now));
    verdict.unwrap_or_else(|| judge_again(&loaded.inventory, policies, request, loaded.now))
}

impl VerdictArgs {
    /// Returns the user who would submit the objects.
    pub(super) fn user(&self) -> User {
        self.submitter.user()
    }

    /// Judges all subjects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if a policy is invalid, or the output cannot be written.
    pub(super) fn judge_and_write(
        &self,
        input: JudgeInput,
        judge: impl Fn(&InputRequest, &LoadedInputs, &PolicySet) -> Verdict,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let JudgeInput {
            command,
            overrides,
            mut loaded,
            overlays,
            extra_subjects,
        } = input;
        let no_cluster = self.inputs.meant.is_absent()?;
        if no_cluster && !self.policy.is_empty() {
            // Policies among the inputs were passed in to be checked, so validate them even though
            // `--policy` overrides them.
            loaded.permitted.validate()?;
        }
        let (rules, checks) = own_kinds::choose_policies(overrides, &mut loaded)?;
        let judge = |subject: &_, loaded: &_, policies: &_| {
            checks.complete(judge(subject, loaded, policies), subject, loaded, policies)
        };
        let previews = loaded.inspect_databases(&rules, backups::preview)?;
        loaded.subjects.extend(extra_subjects);
        let mut judged = judge_all(&mut loaded, &overlays, |it, loaded| {
            judge(it, loaded, &rules.set)
        });
        for LocatedVerdict { source, verdict } in
            judged.iter_mut().filter(|it| lacks_pods(&it.verdict))
        {
            if self.require_world {
                let message = format!("{}: {NOT_EVALUATED}", verdict.subject);
                loaded
                    .failures
                    .push(InputFailure::at(source.clone(), message));
            } else {
                verdict.warnings.push(NOT_EVALUATED.to_owned());
            }
        }
        let summary = summary(&judged, &loaded);
        let outcome = Outcome::from_counts(summary.denied, summary.failed);
        let output = CheckOutput {
            command,
            judged,
            previews,
            loaded,
            rules,
            summary,
        };
        match self.format {
            VerdictFormat::Common(ReportFormat::In(form)) => {
                output.findings(self.docs.clone()).write(out, form)?;
            }
            VerdictFormat::Common(ReportFormat::Plain(Format::Json)) => output.write_json(out)?,
            VerdictFormat::Common(ReportFormat::Plain(Format::Text)) | VerdictFormat::Diff => {
                write_sanitized(out, |out| {
                    output.write_text(out, self.format == VerdictFormat::Diff)
                })?;
            }
        }
        Ok(outcome)
    }
}

fn judge_all(
    loaded: &mut LoadedInputs,
    overlays: &OverlayInventories,
    judge: impl Fn(&InputRequest, &LoadedInputs) -> Verdict,
) -> Vec<LocatedVerdict> {
    let bar = progress_bar(loaded.subjects.len());
    let subjects = std::mem::take(&mut loaded.subjects).into_iter();
    let judged = subjects.map(|subject| {
        bar.inc(1);
        let own = overlays.get(&subject.source.file).cloned();
        let common = own.map(|it| std::mem::replace(&mut loaded.inventory, it));
        let mut verdict = judge(&subject, loaded);
        // The assessment is large, and no report needs it.
        verdict.assessment = None;
        if let Some(common) = common {
            loaded.inventory = common;
        }
        let source = subject.source;
        LocatedVerdict { source, verdict }
    });
    let judged = judged.collect();
    bar.finish_and_clear();
    judged
}

/// Whether limits could not be evaluated, because the files do not define the pods of the object.
fn lacks_pods(verdict: &Verdict) -> bool {
    let mut lines = verdict.headline.iter();
    lines.any(|it| it.sentence == PODS_NOT_IN_FILES)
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

fn summary(judged: &[LocatedVerdict], loaded: &LoadedInputs) -> Summary {
    let mut summary = Summary {
        failed: loaded.failures.len(),
        skipped: loaded.skipped.len(),
        ..Summary::default()
    };
    for LocatedVerdict { verdict, .. } in judged {
        summary.count(verdict);
        summary.partly_judged += usize::from(lacks_pods(verdict));
    }
    summary
}

/// All output of one invocation.
struct CheckOutput {
    command: &'static str,
    judged: Vec<LocatedVerdict>,
    previews: Vec<BackupPreview>,
    loaded: LoadedInputs,
    rules: ActivePolicies,
    summary: Summary,
}

impl CheckOutput {
    fn policy_names(&self) -> Vec<String> {
        let policies = self.rules.set.policies().iter();
        policies.map(|policy| policy.name.clone()).collect()
    }

    fn write_json(self, out: &mut dyn Write) -> anyhow::Result<()> {
        let policies = self.policy_names();
        let assumed = self.loaded.inventory.assumed();
        let chaos = self.judged.into_iter();
        let results = chaos
            .filter(|judged| judged.verdict.passed.is_none())
            .map(|judged| report::build_check_result(judged.source, &judged.verdict, assumed))
            .collect();
        let report = CheckReport {
            version: VERSION,
            policies,
            policies_from: self.rules.origin,
            results,
            unprotected: self
                .previews
                .iter()
                .filter_map(BackupPreview::unprotected)
                .collect(),
            skipped: self.loaded.skipped,
            failures: self.loaded.failures,
            summary: self.summary,
        };
        report::write(out, &report)
    }

    /// Converts the results to `Findings` for the CI output formats.
    fn findings(&self, docs: Option<String>) -> Findings {
        let tree = RepoRoot::discover();
        let unprotected = self.previews.iter().filter_map(BackupPreview::unprotected);
        let key = |source: &SourceLocation, name: &str| {
            (source.file.clone(), source.line, name.to_owned())
        };
        let unprotected = unprotected.map(|it| (key(&it.source, &it.object.name), it));
        let unprotected: BTreeMap<_, _> = unprotected.collect();
        let judged = self
            .judged
            .iter()
            .map(|LocatedVerdict { source, verdict }| {
                let location = (source.file.clone(), source.line);
                let positions = self.loaded.places.get(&location);
                let entry = ReportEntry::from_verdict(&tree, source, positions, verdict);
                match unprotected.get(&key(source, &verdict.subject.name)) {
                    Some(database) => entry.without_backups(database),
                    None => entry,
                }
            });
        let skipped = self.loaded.skipped.iter();
        let skipped = skipped.map(|it| ReportEntry::skipped(&tree, it, "not a Kubernetes object"));
        let failures = self.loaded.failures.iter();
        let failures = failures.map(|it| ReportEntry::from_failure(&tree, it));
        let mut entries: Vec<ReportEntry> = judged.chain(skipped).chain(failures).collect();
        entries.sort_by(|a, b| a.place.cmp(&b.place));
        Findings {
            command: self.command,
            entries,
            counts: counts_line(&self.summary),
            remarks: vec![footer::policies_line(
                &self.policy_names(),
                self.rules.origin,
            )],
            docs,
        }
    }

    fn write_text(&self, out: &mut dyn Write, with_diff: bool) -> anyhow::Result<()> {
        for judged in &self.judged {
            if judged.verdict.passed.is_none() {
                judged.write_text(out)?;
            }
        }
        if with_diff {
            for preview in &self.previews {
                preview.write_diff(out)?;
            }
        } else {
            backups::write_notices(out, &self.previews)?;
        }
        footer::write_skipped(out, &self.loaded.skipped, &self.loaded.failures)?;
        let policies = footer::policies_line(&self.policy_names(), self.rules.origin);
        writeln!(out, "{policies}")?;
        footer::write_not_judged(out, "not judged", &self.summary.not_judged)?;
        writeln!(out, "{}", counts_line(&self.summary))?;
        Ok(())
    }
}

impl LocatedVerdict {
    fn write_text(&self, out: &mut dyn Write) -> anyhow::Result<()> {
        let (prefix, verdict) = (self.source.prefix(), &self.verdict);
        let text = verdict.explain();
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let first = Paint::decision(verdict.decision, first);
        writeln!(out, "{prefix}{first}\n{rest}")?;
        for warning in &verdict.warnings {
            writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        if !verdict.warnings.is_empty() {
            writeln!(out)?;
        }
        Ok(())
    }
}

fn counts_line(summary: &Summary) -> String {
    let unreadable = format!("denied ({} not understood)", summary.unreadable);
    let denied = match summary.unreadable {
        0 => "denied",
        _ => &unreadable,
    };
    footer::counts_line(
        summary.read,
        &[
            (summary.denied, denied),
            (summary.warned, "with warnings"),
            (summary.allowed, "allowed"),
        ],
        &[
            (
                summary.would_be_denied,
                "would be denied without Audit mode",
            ),
            (summary.partly_judged, "judged without pods"),
            (footer::total(&summary.not_judged), "not judged"),
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
        ],
    )
}
