//! `firebreak check`: computes the webhook's verdicts for files.

mod own_kinds;
mod merge;
mod removals;
mod earlier_violations;
mod gate;
pub(super) mod undeployed;
pub(super) mod verdicts;
mod weakened;
mod removed_objects;
mod removed_databases;
mod removal_fallback;
mod live_objects;

use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use jiff::Timestamp;

use crate::admit::{Context, Ruling, admit};
use crate::api::policy::GROUP;
use crate::backup;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::base::shell::shell_quote;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::project::{HasInputs, Inputs, ProjectArgs};
use crate::cli::inputs::repository::RepositoryArgs;
use crate::cli::inputs::repository::recognize::is_chaos_or_policy;
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::inputs::time::FileTime;
use crate::cli::inputs::{ClusterInputs, InputArgs, InputRequest, LoadedInputs, SubmitterArgs};
use crate::cli::report::backup_defaults;
use crate::cli::report::formats::arguments::{VerdictFormat, parse_base_url};
use crate::cli::report::formats::{CiFormat, ReportFormat};
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cli::terminal::{Format, Outcome};
use crate::cluster::k8s::probe_secrets;
use crate::guard::judge::{Decision, Verdict};
use crate::run::logins;
use gate::Gate;
use undeployed::Undeployed;
use verdicts::{CheckOutput, ClusterVerdicts, LocatedVerdict, missing_namespace};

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
    /// Git revision to compare the files with, such as origin/main. Only what the change makes worse
    /// fails the check. Also reports removed databases, new major versions and weakened policies
    #[arg(long, value_name = "REVISION")]
    base: Option<String>,
    /// Fail on chaos whose targets are unknown, and apply the policies among the files besides those of
    /// the cluster. With --base, also fail on a removed database or volume, a new major version and a
    /// weakened policy, whatever the policies say
    #[arg(long)]
    strict: bool,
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
    /// Files or directories with policies and exemptions to use instead of those in the world or
    /// live cluster. If omitted, the cluster's policies apply, or the built-in default if it has
    /// none
    #[arg(long)]
    pub(in crate::cli) policy: Vec<String>,
    /// Files or directories with policies to use in addition. Each replaces only the one of its name
    #[arg(long, value_name = "POLICY")]
    pub(super) add_policy: Vec<String>,
    #[command(flatten)]
    submitter: SubmitterArgs,
    /// Fail instead of warning if a chaos object's pods are not in the files and no cluster is given
    #[arg(long)]
    pub(super) require_world: bool,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: VerdictFormat,
    /// Base URL of firebreak's `docs` directory, for links in SARIF and Markdown output
    #[arg(long, value_name = "URL", value_parser = parse_base_url)]
    docs: Option<String>,
}

/// The revision to compare with, and what to read of it.
pub(super) struct Base {
    pub(super) checkout: Checkout,
    pub(in crate::cli) paths: Vec<String>,
    /// The `policies` of its project file, if the change has edited that file's scope.
    pub(super) policies: Option<Vec<String>>,
}

/// The objects that exist in a cluster, and are not about to be applied. None of them is a database.
pub(super) type Existing = Option<Vec<InputRequest>>;

impl CheckArgs {
    /// Judges all objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the world or a policy cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let mut paths = self.paths.clone();
        let mut args = self.verdict_args.clone();
        let project = self.project.load()?;
        args.require_world |= project.require_world || self.strict;
        let project_file = project.file.clone();
        project.fill(Inputs { paths: Some(&mut paths), needs_paths: true, ..args.inputs() })?;
        args.repository.places_objects = self.base.is_some();
        let overrides = args.overrides()?;
        let mut gate = None;
        if let Some(revision) = &self.base {
            let base = self.base_of(revision, project_file.as_deref(), &paths)?;
            let is_present = |path: &&String| paths.contains(path) || Path::new(path).exists();
            paths = base.paths.iter().filter(is_present).cloned().collect();
            let project = project_file.iter().map(|file| file.display().to_string()).collect();
            let settings = [project, args.policy.clone(), args.add_policy.clone()].concat();
            let namespace = args.inputs.default_namespace()?;
            let reader = ManifestReader::with_namespace(&namespace);
            let (repository, world) = (&mut args.repository, &args.inputs.meant.world);
            base.checkout.leave_out_untouched(repository, &reader, &base.paths, world, &settings);
            gate = Some(Gate::read(base, self.strict, &args, &overrides)?);
        }
        let mut objects = args.inputs.read_repository(&args.repository, &paths)?;
        let clusters = args.inputs.load_clusters(
            &mut objects,
            &paths,
            &args.user(),
            overrides.read_options(),
        )?;
        let expects_sync = self.strict || gate.is_some();
        let has_undeployed = |cluster: &ClusterInputs| {
            Undeployed::find(cluster, &overrides).is_ok_and(|undeployed| undeployed.applies())
        };
        let uses_own_policies = expects_sync && clusters.iter().any(has_undeployed);
        let mut output = if let Some(gate) = gate {
            gate.judge(clusters, objects, &overrides, project_file.as_deref())?
        } else {
            let judged = clusters.into_iter().map(|cluster| {
                let undeployed = expects_sync.then(|| Undeployed::find(&cluster, &overrides));
                let undeployed = undeployed.transpose()?.unwrap_or_default();
                let mut judged = args.judge(cluster, undeployed.add_to(&overrides), None, admit)?;
                judged.remarks.extend(undeployed.remarks());
                Ok(judged)
            });
            CheckOutput::of(judged.collect::<anyhow::Result<_>>()?, objects, args.require_world)
        };
        // Without a cluster, or with their policies, a verdict depends on all inputs.
        let file = ["FILE".to_owned()];
        let subject: &[String] = if args.inputs.meant.is_absent()? {
            &self.paths
        } else if uses_own_policies {
            &paths
        } else {
            &file
        };
        output.exempt = self.verdict_args.exempt_command(subject, self.project.flags());
        args.write(output, out)
    }

    /// Checks out the base. A change that edits the scope of the project file could hide a part of
    /// itself, so the whole project is then compared, and the base keeps its own policies.
    fn base_of(
        &self,
        revision: &str,
        project_file: Option<&Path>,
        paths: &[String],
    ) -> anyhow::Result<Base> {
        let checkout = Checkout::of(revision)?;
        let Some(earlier) = project_file.and_then(|file| checkout.changed_scope(file)) else {
            return Ok(Base { checkout, paths: paths.to_vec(), policies: None });
        };
        let mut paths = paths.to_vec();
        if self.paths.is_empty() {
            let dir = project_file.and_then(Path::parent).filter(|dir| !dir.as_os_str().is_empty());
            let whole = dir.map_or(".".to_owned(), |dir| dir.display().to_string());
            paths = checkout.union(&checkout.union(&paths, &earlier.paths), &[whole]);
        }
        let policies = self.verdict_args.policy.is_empty().then_some(earlier.policies);
        Ok(Base { checkout, paths, policies })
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
    pub(super) fn exempt_command(&self, paths: &[String], mut flags: Vec<String>) -> String {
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
        add("add-policy", &mut self.add_policy.iter().cloned());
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

    pub(super) fn overrides(&self) -> anyhow::Result<PolicyOverride> {
        PolicyOverride::read_with_added(&self.policy, &self.add_policy)
    }

    /// Judges the subjects of one cluster, and fails if a policy is invalid.
    pub(super) fn judge(
        &self,
        ClusterInputs { identity, mut loaded, policy_files, .. }: ClusterInputs,
        mut overrides: PolicyOverride,
        existing: Existing,
        judge: impl Fn(Context<'_>, &Request, Timestamp) -> Ruling,
    ) -> anyhow::Result<ClusterVerdicts> {
        let no_cluster = self.inputs.meant.is_absent()?;
        if no_cluster && !self.policy.is_empty() {
            // Policies among the inputs were passed in to be checked, so validate them even though
            // `--policy` overrides them.
            policy_files.validate_each()?;
        }
        overrides.files.merge(policy_files);
        let policy_files = overrides.files.clone();
        let (mut rules, checks, diagnostics) = own_kinds::choose_policies(overrides, &mut loaded)?;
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
        let policies = policy_files.objects().filter(|object| !object.is(GROUP, backup::KIND));
        let alongside: Vec<&Object> = rules.defaults.iter().chain(policies).collect();
        let judged = judge_all(&mut loaded, &mut remarks, |subject, loaded| {
            let context = Context {
                alongside: &alongside,
                ..Context::preview(&loaded.inventory, &rules.set)
            };
            let mut ruling = judge(context, &subject.request, loaded.now);
            ruling.verdict = checks.complete(ruling.verdict, subject, loaded, &rules.set);
            if no_cluster {
                only_warn_of_network_policy(&mut ruling.verdict, &subject.request);
            }
            ruling.verdict.warnings.extend(self.missing_secrets(&subject.request, loaded));
            ruling
        });
        Ok(ClusterVerdicts {
            identity,
            judged,
            previews,
            loaded,
            rules,
            policy_files,
            remarks,
            diagnostics,
        })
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
        Ok(outcome)
    }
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
            verdict.warnings.push(format!("{}; {}", violation.message, violation.remedy));
        }
    }
}

fn judge_all(
    loaded: &mut LoadedInputs,
    remarks: &mut Vec<String>,
    judge: impl Fn(&InputRequest, &LoadedInputs) -> Ruling,
) -> Vec<LocatedVerdict> {
    let bar = progress_bar(loaded.subjects.len());
    let subjects = std::mem::take(&mut loaded.subjects).into_iter();
    let judged = subjects.map(|subject| {
        bar.inc(1);
        let ruling = judge(&subject, loaded);
        let lacks_pods = ruling.lacks_pods();
        let mut verdict = ruling.verdict;
        if !lacks_pods {
            remarks.extend(missing_namespace(&verdict, &loaded.inventory));
        }
        // The assessment is large, and no report needs it.
        verdict.assessment = None;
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
