//! `firebreak check`: computes the webhook's verdicts for files.

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use jiff::Timestamp;

use super::own_kinds;
use super::removals::Revisions;
use super::verdicts::{CheckOutput, LocatedVerdict, missing_namespace};
use crate::admit::{Context, Ruling, admit};
use crate::backup;
use crate::inputs::location::InputFailure;
use crate::inputs::manifest::ManifestReader;
use crate::inputs::policies::PolicyOverride;
use crate::inputs::project::{HasInputs, Inputs, ProjectArgs};
use crate::inputs::repository::RepositoryArgs;
use crate::inputs::repository::overlays::OverlayInventories;
use crate::inputs::time::FileTime;
use crate::inputs::{Extras, InputArgs, InputRequest, LoadedInputs, SubmitterArgs};
use crate::k8s::probe_secrets;
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::report::formats::arguments::{VerdictFormat, parse_base_url};
use crate::report::formats::{CiFormat, ReportFormat};
use crate::report::{Summary, backups};
use crate::request::{Request, User};
use crate::review::git::resolve_commit;
use crate::run::logins;
use crate::shell::shell_quote;
use crate::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::terminal::{Format, Outcome};

pub use crate::compat::cli_paths::cli_check::*;

/// Warning for an object whose pods are not in the files.
pub(super) const NOT_EVALUATED: &str = "limits that depend on its pods (primary, quorum, healthy pods, \
    PodDisruptionBudgets) were not evaluated; specify --world or --context to evaluate them";

/// Arguments of `check`.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Files or directories to check, or `-` for standard input. Accepts YAML, JSON, Lists,
    /// kustomizations and Helm charts. Defaults to the paths of the project file
    paths: Vec<String>,
    /// Git revision to compare the files with, such as origin/main. Reports each database that a sync
    /// of the difference would delete, and each that its deployer may delete and recreate
    #[arg(long, value_name = "REVISION")]
    base: Option<String>,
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
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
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
    pub(super) extras: Extras,
    /// The command that prints an Exemption for a denied object.
    pub(super) exempt: String,
    /// Additional subjects to judge. None of them is a database.
    pub(super) extra_subjects: Vec<InputRequest>,
    pub(super) revisions: Option<Revisions>,
    /// Whether the subjects exist in the cluster, and are not about to be applied.
    pub(super) subjects_exist: bool,
}

impl CheckArgs {
    /// Judges all objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the world or a policy cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let mut paths = self.paths.clone();
        let mut args = self.verdict_args.clone();
        let project = self.project.load()?;
        args.require_world |= project.require_world;
        project.fill(Inputs { paths: Some(&mut paths), needs_paths: true, ..args.inputs() })?;
        let commit = self.base.as_deref().map(resolve_base).transpose()?;
        args.repository.places_objects = commit.is_some();
        let mut overrides = PolicyOverride::read(&args.policy)?;
        let user = args.user();
        let with_policies = !overrides.has_policies();
        let inputs = &args.inputs;
        let (loaded, mut extras) =
            inputs.load_repository(&args.repository, &paths, &user, overrides.read_options())?;
        if inputs.meant.is_absent()? && !with_policies {
            extras.policy_files.validate_each()?;
        }
        overrides.files.merge(std::mem::take(&mut extras.policy_files));
        let mut revisions = None;
        if let Some((name, commit)) = self.base.clone().zip(commit) {
            anyhow::ensure!(!paths.is_empty(), "--base compares files, expected PATHS");
            let namespace = inputs.default_namespace()?;
            let reader = ManifestReader::with_namespace(&namespace);
            let base =
                args.repository.read_commit(&commit, &reader, &paths, &inputs.meant.world)?;
            let head = std::mem::take(&mut extras.placed);
            revisions =
                Some(Revisions { name, base, head, profiles: overrides.profiles().to_vec() });
        }
        // Without a cluster, a verdict depends on all inputs.
        let file = ["FILE".to_owned()];
        let subject: &[String] = if inputs.meant.is_absent()? { &self.paths } else { &file };
        let input = JudgeInput {
            command: "firebreak check",
            exempt: self.verdict_args.exempt_command(subject, self.project.flags()),
            overrides,
            loaded,
            extras,
            extra_subjects: Vec::new(),
            subjects_exist: false,
            revisions,
        };
        args.judge_and_write(input, admit, out)
    }
}

fn resolve_base(revision: &str) -> anyhow::Result<String> {
    resolve_commit(revision).map_err(|error| {
        anyhow::anyhow!(
            "--base {revision:?} is not a revision of this repository; in a shallow clone, fetch it first: {}",
            error.root_cause()
        )
    })
}

impl HasInputs for VerdictArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs {
            policies: Some(&mut self.policy),
            ..Inputs::of_files(&mut self.inputs, &mut self.repository)
        }
    }
}

impl VerdictArgs {
    /// Returns the user who would submit the objects.
    pub(super) fn user(&self) -> User {
        self.submitter.user()
    }

    /// Returns the `exempt` command that judges `paths` with the same inputs.
    pub(super) fn exempt_command(&self, paths: &[String], mut flags: Vec<String>) -> String {
        let cluster = &self.inputs.meant;
        let repository = &self.repository;
        let user = self.user();
        let mut add = |flag: &str, values: &mut dyn Iterator<Item = String>| {
            flags.extend(values.map(|value| format!("--{flag}={value}")));
        };
        let display = |path: &PathBuf| path.display().to_string();
        add("world", &mut cluster.world.iter().cloned());
        add("kubeconfig", &mut cluster.live.kubeconfig.iter().map(display));
        add("context", &mut cluster.live.context.iter().cloned());
        add("policy", &mut self.policy.iter().cloned());
        add("namespace", &mut self.inputs.namespace.iter().cloned());
        add("now", &mut self.inputs.now.iter().map(ToString::to_string));
        add("as", &mut Some(user.name).into_iter().filter(|name| !name.is_empty()));
        add("as-group", &mut user.groups.into_iter());
        add("exclude", &mut repository.exclude.iter().cloned());
        add("values", &mut repository.values.iter().map(display));
        add("release", &mut repository.release.iter().cloned());
        let quoted = |words: &[String]| -> String {
            words.iter().flat_map(|word| [" ".to_owned(), shell_quote(word)]).collect()
        };
        let file = ["FILE".to_owned()];
        let paths =
            if paths.is_empty() && !cluster.is_absent().unwrap_or(true) { &file } else { paths };
        format!("firebreak exempt{} --for 2h --reason TEXT{}", quoted(paths), quoted(&flags))
    }

    /// Judges all subjects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if a policy is invalid, or the output cannot be written.
    pub(super) fn judge_and_write(
        &self,
        input: JudgeInput,
        judge: impl Fn(Context<'_>, &Request, Timestamp) -> Ruling,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let JudgeInput { command, exempt, overrides, mut loaded, extras, revisions, .. } = input;
        let no_cluster = self.inputs.meant.is_absent()?;
        if no_cluster && !self.policy.is_empty() {
            // Policies among the inputs were passed in to be checked, so validate them even though
            // `--policy` overrides them.
            loaded.permitted.validate()?;
        }
        let pending: Vec<Object> = overrides.files.objects().cloned().collect();
        let (mut rules, checks) = own_kinds::choose_policies(overrides, &mut loaded)?;
        let mut remarks = Vec::new();
        if let Some(time) = FileTime::of(&self.inputs)? {
            remarks = time.remarks(&rules.set);
            rules.set = time.adjust(&rules.set);
            loaded.now = time.now;
        }
        let mut previews = loaded.inspect_databases(&rules, backups::preview)?;
        if input.subjects_exist {
            remarks.extend(super::audit::assess_backups(&mut previews, &loaded));
        }
        loaded.subjects.extend(input.extra_subjects);
        let policies = pending.iter().filter(|object| !object.is(GROUP, backup::KIND));
        let alongside: Vec<&Object> = rules.defaults.iter().chain(policies).collect();
        let mut judged =
            judge_all(&mut loaded, &extras.overlays, &mut remarks, |subject, loaded| {
                let context = Context {
                    alongside: &alongside,
                    ..Context::preview(&loaded.inventory, &rules.set)
                };
                let mut ruling = judge(context, &subject.request, loaded.now);
                ruling.verdict = checks.complete(ruling.verdict, subject, loaded, &rules.set);
                ruling.verdict.warnings.extend(self.missing_secrets(&subject.request, loaded));
                ruling
            });
        if let Some(revisions) = revisions {
            let cluster = (!no_cluster).then_some(&loaded.inventory);
            judged.extend(revisions.judge(cluster, &rules.set, loaded.now, &mut remarks));
        }
        self.report_missing_pods(&mut judged, &mut loaded.failures);
        let summary = summary(&judged, &loaded);
        let outcome = Outcome::from_counts(summary.denied, summary.failed);
        let output = CheckOutput {
            command,
            exempt,
            requires_world: self.require_world,
            unrendered: extras.unrendered,
            judged,
            previews,
            loaded,
            rules,
            summary,
            remarks,
        };
        self.write(output, out)?;
        Ok(outcome)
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

    fn report_missing_pods(&self, judged: &mut [LocatedVerdict], failures: &mut Vec<InputFailure>) {
        for LocatedVerdict { source, verdict, .. } in
            judged.iter_mut().filter(|judged| judged.lacks_pods)
        {
            if self.require_world {
                let message = format!("{}: {NOT_EVALUATED}", verdict.subject);
                failures.push(InputFailure::at(source.clone(), message));
            } else {
                verdict.warnings.push(NOT_EVALUATED.to_owned());
            }
        }
    }

    fn write(&self, output: CheckOutput, out: &mut dyn Write) -> anyhow::Result<()> {
        match self.format {
            VerdictFormat::Common(ReportFormat::In(form)) => {
                // These formats have no place for what concerns no object.
                if [CiFormat::Junit, CiFormat::Gitlab].contains(&form) {
                    output.remarks.iter().for_each(|remark| print_diagnostic(remark));
                }
                output.findings(self.docs.clone()).write(out, form)?;
            }
            VerdictFormat::Common(ReportFormat::Plain(Format::Json)) => output.write_json(out)?,
            VerdictFormat::Common(ReportFormat::Plain(Format::Text)) | VerdictFormat::Diff => {
                write_sanitized(out, |out| {
                    output.write_text(out, self.format == VerdictFormat::Diff)
                })?;
            }
        }
        Ok(())
    }
}

fn judge_all(
    loaded: &mut LoadedInputs,
    overlays: &OverlayInventories,
    remarks: &mut Vec<String>,
    judge: impl Fn(&InputRequest, &LoadedInputs) -> Ruling,
) -> Vec<LocatedVerdict> {
    let bar = progress_bar(loaded.subjects.len());
    let subjects = std::mem::take(&mut loaded.subjects).into_iter();
    let judged = subjects.map(|subject| {
        bar.inc(1);
        let own = overlays.get(&subject.source.file).cloned();
        let common = own.map(|it| std::mem::replace(&mut loaded.inventory, it));
        let ruling = judge(&subject, loaded);
        let lacks_pods = ruling.lacks_pods();
        let mut verdict = ruling.verdict;
        if !lacks_pods {
            remarks.extend(missing_namespace(&verdict, &loaded.inventory));
        }
        // The assessment is large, and no report needs it.
        verdict.assessment = None;
        if let Some(common) = common {
            loaded.inventory = common;
        }
        let source = subject.source;
        LocatedVerdict { source, verdict, lacks_pods }
    });
    let judged = judged.collect();
    bar.finish_and_clear();
    judged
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
    for LocatedVerdict { verdict, lacks_pods, .. } in judged {
        summary.count(verdict);
        summary.partly_judged += usize::from(*lacks_pods);
    }
    summary
}
