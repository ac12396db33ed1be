//! `firebreak exempt`: prints the narrowest Exemption that admits an object, creates an override, or lifts
//! the webhooks.

mod dry_run;
mod overrides;
mod text;
mod webhooks;

use std::collections::BTreeSet;
use std::io::Write;
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use clap::Args;
use jiff::Timestamp;

use crate::admit::{Context, admit};
use crate::api::policy::GROUP;
use crate::base::advice::{Advice, AdvisedError, advice};
use crate::base::calendar::parse_own_duration;
use crate::base::identity::{APPROVER, AUTHOR};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::Request;
use crate::base::yaml;
use crate::chaos::Experiment;
use crate::cli::inputs::list_errors::ClusterForbidden;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_search::unread_policies;
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::project::{HasInputs, Inputs, Project};
use crate::cli::inputs::repository::RepositoryArgs;
use crate::cli::inputs::{InputArgs, LACKS_PODS, LoadedInputs, SubmitterArgs};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::UniqueNames;
use crate::guard::policy::{
    Enforcement, MAX_VALIDITY, NOT_APPROVED, PolicySet, Violation, exemption_targets, schema_errors,
};
use crate::model::inventory::Inventory;
use crate::run::sanctioned::{self, CompiledExperiment};
use text::Terms;

/// Maximum length of the name of an Exemption that is generated.
const MAX_NAME_LEN: usize = 63;
/// What printed commands, manuals and people in a hurry have in place of a reason. Case is ignored.
const PLACEHOLDERS: [&str; 6] = ["text", "reason", "...", "todo", "tbd", "xxx"];

/// Arguments of `exempt`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct ExemptArgs {
    /// Files or directories with the objects to admit, or `-` for standard input. Defaults to the
    /// paths of the project file
    paths: Vec<String>,
    /// How long the Exemption is valid, such as 2h or 1d; at most 30d, or 1d for an override. It starts at --now
    #[arg(long = "for", value_name = "DURATION", value_parser = parse_validity, required_unless_present = "webhooks")]
    validity: Option<Duration>,
    /// Justification, for the audit trail
    #[arg(long, value_name = "TEXT", value_parser = parse_text, required_unless_present = "webhooks")]
    reason: Option<String>,
    #[command(flatten)]
    overriding: overrides::OverrideArgs,
    /// Lift every webhook of firebreak in the live cluster, or restore them. This is for an
    /// administrator, works while firebreak is down, and does not expire
    #[arg(long, value_enum, value_name = "ACTION", conflicts_with_all = ["paths", "validity", "reason", "is_override", "world", "namespace"])]
    webhooks: Option<webhooks::Action>,
    /// Name of the approver
    #[arg(long, value_name = "NAME", value_parser = parse_text, default_value = NOT_APPROVED)]
    approved_by: String,
    #[command(flatten)]
    inputs: InputArgs,
    #[command(flatten)]
    repository: RepositoryArgs,
    /// Files or directories with policies and exemptions to apply besides those of the cluster and the
    /// built-in ones
    #[arg(long)]
    policy: Vec<String>,
    #[arg(skip)]
    project_settings: Box<Project>,
    #[command(flatten)]
    submitter: SubmitterArgs,
}

fn parse_validity(text: &str) -> Result<Duration, String> {
    let validity = parse_own_duration(text).ok();
    let validity = validity.filter(|it| (Duration::from_secs(1)..=MAX_VALIDITY).contains(it));
    validity.ok_or_else(|| "expected a duration from 1s to 30d, such as 90m, 2h or 1w".to_owned())
}

fn parse_text(text: &str) -> Result<String, &'static str> {
    let is_blank = text.trim().is_empty();
    (!is_blank).then(|| text.to_owned()).ok_or("must not be empty")
}

/// The violations that deny an object, and how an Exemption selects it.
struct Denial {
    violations: Vec<Violation>,
    /// The object as policies see it.
    object: ObjectRef,
    /// Patterns for `objects.names`.
    names: Vec<String>,
    /// Name of the object, if it is a SanctionedExperiment.
    sanctioned: Option<String>,
    /// Entries for `only.targets`.
    targets: BTreeSet<String>,
    /// Entries for `only.actions`.
    actions: BTreeSet<&'static str>,
    /// The faults, unless the object cannot be read or is a SanctionedExperiment.
    experiment: Option<Experiment>,
    /// Name of the user who submits the object; empty if unknown.
    user: String,
    /// Whether limits were not evaluated, because the files do not define the pods of the object.
    lacks_pods: bool,
}

/// A violation, as far as an Exemption names it.
struct Lifted {
    policy: String,
    permits: Vec<String>,
    message: String,
}

impl From<&Violation> for Lifted {
    fn from(violation: &Violation) -> Self {
        Self {
            policy: violation.policy.clone(),
            permits: violation.narrowest_permits(),
            message: describe(violation),
        }
    }
}

impl ExemptArgs {
    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.webhooks {
            Some(action) => action.run(&self.inputs.meant.live, out),
            None if self.overriding.is_override => self.create_override(out),
            None => self.draft(out),
        }
    }

    /// Prints an Exemption for each denied object, after judging the object again with it.
    fn draft(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.reject_placeholder()?;
        let overrides = PolicyOverride::read(&self.policy)?.expecting_sync(true);
        let user = self.submitter.user();
        let options = overrides.read_options();
        let mut objects = self.inputs.read_repository(&self.repository, &self.paths)?;
        let mut clusters =
            match self.inputs.load_clusters(&mut objects, &self.paths, &user, options) {
                Err(error) if error.is::<ClusterForbidden>() => {
                    return self.ask_webhook(error, out);
                }
                loaded => loaded?,
            };
        let failures: Vec<String> =
            clusters[0].loaded.failures.iter().map(ToString::to_string).collect();
        if !failures.is_empty() {
            bail!("{}", failures.join("\n"));
        }
        let has_cluster = !self.inputs.meant.is_absent()?;
        let mut worlds = Vec::new();
        for cluster in &mut clusters {
            let given = overrides.with_repository(cluster.own_policies.clone(), has_cluster);
            let loaded = &mut cluster.loaded;
            let selection = PolicySelection::of(&given, std::mem::take(&mut loaded.permitted));
            for remark in selection.remarks() {
                print_diagnostic(&remark);
            }
            loaded.now = Timestamp::from_second(loaded.now.as_second())?;
            let policies = selection.compile()?.set;
            let loaded = &*loaded;
            worlds.push((policies.clone(), loaded, &loaded.inventory));
            worlds.extend(
                cluster.declared.iter().map(|declared| (policies.clone(), loaded, declared)),
            );
        }
        let outcome = self.write_drafts(&worlds, out)?;
        if let Some(warning) = unread_policies(&self.project_settings, &self.paths) {
            print_diagnostic(&warning);
        }
        if !has_cluster {
            print_diagnostic(
                "warning: no cluster was given, so the cluster may deny more: specify --world or --context",
            );
        }
        Ok(outcome)
    }

    /// The outcome counts the objects that no Exemption can admit, and those that could not be judged.
    fn write_drafts(
        &self,
        worlds: &[(PolicySet, &LoadedInputs, &Inventory)],
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let mut unjudged = BTreeSet::new();
        let mut seen = BTreeSet::new();
        let mut names = UniqueNames::default();
        let mut denied = 0;
        let mut refused = 0;
        for ((policies, loaded, inventory), subject) in worlds
            .iter()
            .flat_map(|world| world.1.subjects.iter().map(move |subject| (world, subject)))
        {
            let context = Context::preview(inventory, policies);
            let denial = judge(context, &subject.request, loaded.now);
            if denial.as_ref().is_ok_and(|it| it.lacks_pods) {
                unjudged.insert(format!("{}{}", subject.source.prefix(), subject.request.target));
            }
            if denial.as_ref().is_ok_and(|it| it.violations.is_empty()) {
                continue;
            }
            let messages: Vec<String> =
                denial.iter().flat_map(|own| &own.violations).map(describe).collect();
            if !seen.insert((subject.source.to_string(), subject.request.target.clone(), messages))
            {
                continue;
            }
            denied += 1;
            let remaining = match denial {
                Ok(denial) => {
                    let lifted: Vec<Lifted> = denial.violations.iter().map(Lifted::from).collect();
                    let text = self.terms().exemption(&lifted, &denial, &mut names, loaded.now)?;
                    let remaining = verify(&text, &denial, context, &subject.request, loaded.now)?;
                    if remaining.is_empty() {
                        write!(out, "---\n{text}")?;
                        continue;
                    }
                    remaining
                }
                Err(problems) => problems.iter().map(Advice::from).collect(),
            };
            refused += 1;
            let prefix = subject.source.prefix();
            let object = &subject.request.target;
            let destination = self.inputs.meant.destination();
            let remaining: Vec<String> =
                remaining.iter().map(|problem| problem.text(&destination)).collect();
            let remaining = remaining.join("\n  ");
            print_diagnostic(&format!("{prefix}no Exemption can admit {object}:\n  {remaining}"));
        }
        for object in &unjudged {
            print_diagnostic(&format!("{object} {LACKS_PODS}"));
        }
        if denied == 0 && unjudged.is_empty() {
            print_diagnostic("no object is denied, so no Exemption is needed");
        }
        Ok(Outcome::from_counts(refused, unjudged.len()))
    }

    fn reject_placeholder(&self) -> anyhow::Result<()> {
        let reason = self.reason.as_deref().unwrap_or_default().trim();
        let bare = reason.trim_matches(['<', '>']);
        if PLACEHOLDERS.iter().any(|placeholder| bare.eq_ignore_ascii_case(placeholder)) {
            bail!(
                "--reason {reason} is a placeholder; say why, as in --reason 'the disk of worker-2 is failing'"
            );
        }
        Ok(())
    }

    fn terms(&self) -> Terms<'_> {
        Terms {
            validity: self.validity.unwrap_or_default(),
            reason: self.reason.as_deref().unwrap_or_default(),
            approved_by: &self.approved_by,
        }
    }
}

/// Returns the narrowest Exemption that admits the runs of an experiment for a day, as YAML.
pub(super) fn for_experiment(
    context: Context<'_>,
    request: &Request,
    reason: &str,
    now: Timestamp,
) -> anyhow::Result<String> {
    let now = Timestamp::from_second(now.as_second())?;
    let denial = judge(context, request, now).map_err(|problems| anyhow!(problems.join("; ")))?;
    let lifted: Vec<Lifted> = denial.violations.iter().map(Lifted::from).collect();
    let terms = Terms { validity: Duration::from_hours(24), reason, approved_by: NOT_APPROVED };
    let text = terms.exemption(&lifted, &denial, &mut UniqueNames::default(), now)?;
    match verify(&text, &denial, context, request, now)?.first() {
        Some(remaining) => bail!(AdvisedError(advice!["no Exemption can admit it: ", remaining])),
        None => Ok(text),
    }
}

fn describe(violation: &Violation) -> String {
    format!("{}: {}", violation.reason_name(), violation.message)
}

/// Judges an object as `check` does.
///
/// # Errors
/// Returns the problems of an object that no Exemption can select.
fn judge(context: Context<'_>, request: &Request, now: Timestamp) -> Result<Denial, Vec<String>> {
    let inventory = context.inventory;
    let written = request.object.as_ref();
    let verdict = admit(context, request, now);
    if let Some(cause) = verdict.no_run() {
        let object = &request.target;
        print_diagnostic(&format!("warning: the runs of {object} may be denied for more: {cause}"));
    }
    let lacks_pods = verdict.lacks_pods();
    let violations: Vec<Violation> = verdict.enforced(Enforcement::Deny).cloned().collect();
    let targets = violations
        .iter()
        .zip(verdict.assessment.iter().cycle())
        .flat_map(|(violation, assessed)| exemption_targets(violation, &assessed.blast, inventory))
        .collect();
    let faults = verdict.assessment.iter().flat_map(|assessed| &assessed.experiment.faults);
    let actions = faults.map(|fault| fault.action.name()).collect();
    let compiled = written.filter(|object| object.is(GROUP, sanctioned::KIND)).and_then(|object| {
        CompiledExperiment::compile(object, inventory.referenced_objects()).ok()
    });
    let denial = if let Some(compiled) = compiled {
        let name = &compiled.name;
        Denial {
            violations,
            targets,
            actions,
            sanctioned: Some(name.clone()),
            object: compiled.judged_object(&compiled.namespace, name),
            names: vec![name.clone(), format!("{name}-*")],
            experiment: None,
            user: String::new(),
            lacks_pods,
        }
    } else {
        let experiment = verdict.assessment.map(|it| it.experiment);
        let mut object = experiment.as_ref().map_or(verdict.subject, |it| it.object.clone());
        let prefix = written.and_then(|it| it.at(&["metadata", "generateName"])?.as_str());
        let prefix = prefix.filter(|_| object.name.is_empty());
        object.name += prefix.unwrap_or_default();
        Denial {
            violations,
            targets,
            actions,
            sanctioned: None,
            names: vec![format!("{}{}", object.name, prefix.map_or("", |_| "*"))],
            object,
            experiment,
            user: request.user.name.clone(),
            lacks_pods,
        }
    };
    let name = &denial.object.name;
    if !denial.violations.is_empty() && (name.is_empty() || name.contains('*')) {
        return Err(vec![format!("{name:?} is not a valid name")]);
    }
    Ok(denial)
}

/// Judges the subject with the Exemption in `text`, and describes the violations that remain.
fn verify(
    text: &str,
    denial: &Denial,
    context: Context<'_>,
    request: &Request,
    now: Timestamp,
) -> anyhow::Result<Vec<Advice>> {
    let with_remedy =
        |violation: &Violation| Advice::from(describe(violation)).and(&violation.remedy);
    let unconditional = denial.violations.iter().filter(|it| it.reason.needs_no_policy());
    let unconditional: Vec<Advice> = unconditional.map(with_remedy).collect();
    if !unconditional.is_empty() {
        return Ok(unconditional);
    }
    let document = yaml::read(text, usize::MAX).pop().and_then(Result::ok);
    let mut value = document.context("failed to parse the Exemption")?.value;
    // Judge it as it will be once a second person has approved it.
    value["metadata"]["annotations"][AUTHOR] = "author".into();
    value["metadata"]["annotations"][APPROVER] = "approver".into();
    let exemption = Object::new(value)?;
    let mut policies = context.policies.clone();
    let mut errors = schema_errors(&exemption);
    errors.extend(policies.add_exemption(&exemption).err().unwrap_or_default());
    if let Some(error) = errors.first() {
        return Err(anyhow!("the Exemption would be invalid: {error}"));
    }
    let remaining = judge(Context { policies: &policies, ..context }, request, now);
    Ok(match remaining {
        Ok(denial) => denial.violations.iter().map(with_remedy).collect(),
        Err(problems) => problems.iter().map(Advice::from).collect(),
    })
}

impl HasInputs for ExemptArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        if self.overriding.is_override || self.webhooks.is_some() {
            return Inputs::of_live(&mut self.inputs.meant.live);
        }
        Inputs {
            paths: Some(&mut self.paths),
            needs_paths: true,
            policies: Some(&mut self.policy),
            project: Some(&mut *self.project_settings),
            // An Exemption starts now, whatever time the project checks at.
            now: None,
            ..Inputs::of_files(&mut self.inputs, &mut self.repository)
        }
    }
}
