//! `firebreak check`: computes the webhook's verdicts for files.

mod own_kinds;
mod judge;
mod merge;
pub(super) mod verdicts;
mod formats;
mod show_policies;
mod exclusions;

// The comparison with a base revision.
mod base;
mod gate;
mod old_findings;
mod unread;
mod project_edit;

use std::io::Write;
use std::path::PathBuf;

use clap::Args;

use crate::admit::admit;
use crate::base::advice::{Command, command};
use crate::base::request::User;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_search::unread_policies;
use crate::cli::inputs::project::{HasInputs, Inputs, Project};
use crate::cli::inputs::project_lookup::ProjectArgs;
use crate::cli::inputs::repository::RepositoryArgs;
use crate::cli::inputs::{InputArgs, SubmitterArgs};
use crate::cli::report::formats::arguments::{VerdictFormat, parse_base_url};
use crate::cli::report::formats::{CiFormat, ReportFormat};
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cli::terminal::{Format, Outcome};
use crate::risk::AcceptedRisk;
use base::Base;
use gate::Gate;
use verdicts::CheckOutput;

/// The failure of an object whose pods are not in the files.
pub(super) const NOT_EVALUATED: &str = "limits that depend on its pods (primary, quorum, healthy pods, \
    PodDisruptionBudgets) were not evaluated; specify --world or --context to evaluate them";

/// Arguments of `check`.
#[derive(Debug, Clone, Args)]
pub(crate) struct CheckArgs {
    /// Files or directories to check, or `-` for standard input. Accepts YAML, JSON, Lists,
    /// kustomizations and Helm charts. Defaults to the paths of the project file
    paths: Vec<String>,
    /// What to compare the files with: a Git revision such as origin/main, or a directory or a file with their
    /// earlier version. Only what the change makes worse fails the check. Also reports removed databases, new
    /// major versions, weakened policies and new risks
    #[arg(long, value_name = "BASE")]
    base: Option<String>,
    /// Print the policies instead of verdicts: which apply, with every default filled in, where each is
    /// from, and which are set aside
    #[arg(long, conflicts_with = "base")]
    show_policies: bool,
    #[command(flatten)]
    project: ProjectArgs,
    #[command(flatten)]
    verdict_args: VerdictArgs,
}

/// Arguments shared by `check` and `audit`: the cluster, policies, user and output format.
#[derive(Debug, Clone, Args)]
pub(super) struct VerdictArgs {
    #[command(flatten)]
    pub(in crate::cli) inputs: InputArgs,
    #[command(flatten)]
    pub(super) repository: RepositoryArgs,
    /// Files or directories with policies and exemptions to apply besides those of the cluster and the
    /// built-in ones
    #[arg(long)]
    pub(in crate::cli) policy: Vec<String>,
    #[command(flatten)]
    submitter: SubmitterArgs,
    /// Fail if a chaos object's pods are not in the files and no cluster is given. This is the default
    #[arg(long, hide = true)]
    require_world: bool,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: VerdictFormat,
    /// Base URL of firebreak's `docs` directory, for links in SARIF and Markdown output
    #[arg(long, value_name = "URL", value_parser = parse_base_url)]
    docs: Option<String>,
}

/// The arguments of `check`, completed from a project file.
struct CheckRun {
    args: VerdictArgs,
    paths: Vec<String>,
    project: Project,
    accepted_risks: Vec<AcceptedRisk>,
}

impl CheckArgs {
    /// Judges all objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the world or a policy cannot be read, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let project = self.project.load()?;
        let mut run = self.in_project(project)?;
        let base =
            self.base.as_deref().map(|revision| Base::of(revision, self, &mut run)).transpose()?;

        // With a base, only an input that the change touches has to render.
        run.args.repository.require_rendered |= base.is_none();
        run.args.repository.reports_gaps = true;
        run.args.repository.places_objects = base.is_some();
        let overrides = run.args.overrides()?.expecting_sync(true);
        if self.show_policies {
            return show_policies::write(&run, &overrides, out);
        }
        let mut output = match base {
            Some(base) => Gate::read(base, &run, &overrides)?.judge(&overrides)?,
            None => run.judge(&overrides)?,
        };
        output.destination = run.args.inputs.meant.live.destination();
        output.remarks.extend(unread_policies(&run.project, &run.paths));
        output.notes.extend(exclusions::summary(&run.project)?);
        if run.args.inputs.meant.is_live()? {
            output.notes.extend(output.unchecked_author(&self.paths));
        }

        // Without a cluster, or with their policies, a verdict depends on all inputs.
        let file = ["FILE".to_owned()];
        let subject: &[String] = if run.args.inputs.meant.is_absent()? {
            &self.paths
        } else if output.depends_on_all_inputs {
            &run.paths
        } else {
            &file
        };
        output.exempt = self.verdict_args.exempt_command(subject, self.project.flags());
        run.args.write(output, out)
    }

    /// Completes the arguments from a project file.
    fn in_project(&self, project: Project) -> anyhow::Result<CheckRun> {
        let mut paths = self.paths.clone();
        let mut args = self.verdict_args.clone();
        let mut accepted_risks = Vec::new();
        project.clone().fill(Inputs {
            paths: Some(&mut paths),
            needs_paths: !self.show_policies,
            accepted_risks: Some(&mut accepted_risks),
            ..args.inputs()
        })?;
        Ok(CheckRun { args, paths, project, accepted_risks })
    }
}

impl CheckRun {
    /// Judges all objects, whether or not they are new.
    fn judge(&self, overrides: &PolicyOverride) -> anyhow::Result<CheckOutput> {
        let Self { args, paths, .. } = self;
        let mut objects = args.inputs.read_repository(&args.repository, paths)?;
        let clusters = args.inputs.load_clusters(
            &mut objects,
            paths,
            &args.user(),
            overrides.read_options(),
        )?;
        let judged =
            clusters.into_iter().map(|cluster| args.judge(cluster, overrides, None, admit));
        Ok(CheckOutput::of(judged.collect::<anyhow::Result<_>>()?, objects))
    }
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
    pub(super) fn exempt_command(&self, paths: &[String], mut flags: Vec<String>) -> Command {
        let cluster = &self.inputs.meant;
        let repository = &self.repository;
        let user = self.user();
        let mut add = |flag: &str, values: &mut dyn Iterator<Item = String>| {
            flags.extend(values.map(|value| format!("--{flag}={value}")));
        };
        let display = |path: &PathBuf| path.display().to_string();
        // The chaos of a repository is inside that world, which would not judge it.
        let is_own_world = paths.is_empty()
            && cluster
                .world
                .iter()
                .all(|path| crate::cli::inputs::repository::world::is_repository(path));
        let paths = if is_own_world { &cluster.world } else { paths };
        add("world", &mut cluster.world.iter().filter(|_| !is_own_world).cloned());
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
        let file = ["FILE".to_owned()];
        let paths =
            if paths.is_empty() && !cluster.is_absent().unwrap_or(true) { &file } else { paths };
        command!("firebreak exempt")
            .args(paths)
            .append(command!("--for 2h --reason TEXT"))
            .args(flags)
    }

    pub(super) fn overrides(&self) -> anyhow::Result<PolicyOverride> {
        PolicyOverride::read(&self.policy)
    }

    pub(in crate::cli) fn write(
        &self,
        output: CheckOutput,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let outcome = output.outcome();
        match self.format {
            VerdictFormat::Common(ReportFormat::In(form)) => {
                // These formats have no place for what concerns no object.
                if [CiFormat::Junit, CiFormat::Gitlab].contains(&form) {
                    output
                        .remarks
                        .iter()
                        .chain(&output.notes)
                        .for_each(|remark| print_diagnostic(remark));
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
        Ok(outcome)
    }
}
