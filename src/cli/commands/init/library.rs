//! `firebreak init experiment --library`: lists the library's experiments for one database, or prints one.

use std::io::Write;

use anyhow::{Context as _, bail};
use include_dir::{Dir, include_dir};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::database::write_with_steps;
use super::related::{NEEDS, Related};
use super::retarget::{DATABASES, Retarget};
use crate::admit::obstacles::obstacles;
use crate::admit::{Context, admit};
use crate::base::advice::{Advice, AdvisedError, Command, Destination, Shell, advice, command};
use crate::base::object::{Object, ObjectRef, escape_to_one_line};
use crate::base::request::{Request, User};
use crate::base::yaml;
use crate::cli::commands::exempt::for_experiment;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::error_text;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::{comment, document};
use crate::guard::policy::{Enforcement, PolicySet, Reason, Violation};
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::{Group, Inventory};
use crate::run::disaster::PROBE_SECRET;
use crate::run::sanctioned::{CompiledExperiment, MAX_NAME_LEN};

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/manifests/experiments");

/// Annotation with a file's verdict under the library's policies, and the reasons that it accepts.
const EXPECTS: &str = "firebreak.dev/expects";
/// Annotation with further reasons for which other policies deny the same risk.
const ACCEPTS: &str = "firebreak.dev/accepts";
/// Annotation with the values that the delay or loss of a file steps through.
const STEPS: &str = "firebreak.dev/steps";
/// Annotation with what a user must check in a file.
const NOTE: &str = "firebreak.dev/note";

pub(super) struct Library<'a> {
    pub(super) group: &'a Group,
    pub(super) inventory: &'a Inventory,
    pub(super) policies: &'a PolicySet,
    pub(super) application: Option<&'a str>,
    pub(super) now: Timestamp,
    pub(super) destination: &'a Destination,
}

/// An experiment for the database, with what it needs.
struct Draft {
    experiment: Object,
    /// The ServiceAccount of its Job, with its Role and RoleBinding.
    account: Vec<Object>,
    exemption: Option<String>,
    warnings: Vec<Advice>,
}

fn objects() -> Vec<Value> {
    let texts = FILES.files().filter_map(include_dir::File::contents_utf8);
    texts
        .flat_map(|text| yaml::read(text, usize::MAX))
        .flatten()
        .map(|document| document.value)
        .collect()
}

/// Returns the comment at the top of a file, which says what its fault does to others.
fn opening_comment(file: &Value) -> Option<String> {
    let prefix = format!("{}-", id_of(file).to_lowercase());
    let source =
        FILES.files().find(|source| source.path().to_string_lossy().starts_with(&prefix))?;
    let lines = source.contents_utf8()?.lines().map_while(|line| line.strip_prefix('#'));
    let comment = lines.map(str::trim).collect::<Vec<_>>().join(" ");
    (!comment.is_empty()).then_some(comment)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn id_of(file: &Value) -> &str {
    text(&file["metadata"]["labels"]["firebreak.dev/library"])
}

fn expectation(file: &Value) -> &str {
    text(&file["metadata"]["annotations"][EXPECTS])
}

/// Whether a violation is the risk that a file is about. Its objective for downtime bounds a stall.
fn accepts(file: &Value, denial: &Violation) -> bool {
    let lists = [expectation(file), text(&file["metadata"]["annotations"][ACCEPTS])];
    denial.reason == Reason::WritesCanStall
        || lists
            .iter()
            .flat_map(|list| list.split([' ', ',']))
            .any(|reason| reason == denial.reason_name())
}

impl Library<'_> {
    /// Prints the experiment with this ID or name, or lists all if it is empty.
    pub(super) fn print(&self, id: &str, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let group = self.group;
        let retarget = Retarget::to(Related { database: group, inventory: self.inventory, application: self.application }).with_context(|| format!(
            "the library has faults for CloudNativePG, Percona XtraDB Cluster and MySQL, and none for {group}; leave out --library for those that fit any target"
        ))?;
        let all = objects();
        let mut fitting =
            all.iter().filter(|file| retarget.fits(file) && !expectation(file).starts_with("Deny"));
        if id.is_empty() {
            for file in fitting {
                let state = match self.drafts(file, &all, &retarget) {
                    Ok(drafts) => self.describe_needs(file, &drafts),
                    Err(cause) => format!(
                        "cannot run: {}",
                        escape_to_one_line(cause.to_string().lines().next().unwrap_or_default())
                    ),
                };
                let (_, title) =
                    text(&file["metadata"]["name"]).split_once('-').unwrap_or_default();
                let tool = file["spec"]["template"]["kind"].as_str().unwrap_or("native");
                writeln!(out, "{}  {title:<30}{tool:<14}{state}", id_of(file))?;
            }
            writeln!(out, "\nTo print one, add its ID after --library.")?;
            return Ok(Outcome::Fine);
        }
        let file = fitting
            .find(|file| id_of(file).eq_ignore_ascii_case(id) || file["metadata"]["name"] == id)
            .with_context(|| format!("the library has no experiment {id:?} for {group}; --library without an ID lists them, except those that only demonstrate a denial"))?;
        match self.drafts(file, &all, &retarget) {
            Ok(drafts) => write(&drafts, self.destination, out).map(|()| Outcome::Fine),
            Err(cause) => {
                let cause = error_text(&cause, self.destination);
                print_diagnostic(&format!("{id} cannot run on {group}: {cause}"));
                Ok(Outcome::Denied)
            }
        }
    }

    /// Says what a file lacks before it can run.
    fn describe_needs(&self, file: &Value, drafts: &[Draft]) -> String {
        let (api_group, _) =
            text(&file["spec"]["template"]["apiVersion"]).split_once('/').unwrap_or_default();
        let missing_tool = self
            .inventory
            .chaos_controllers(api_group)
            .filter(|(_, controllers)| controllers.is_empty())
            .map(|(tool, _)| tool);
        let backup = self.lacks_backup(file).then_some("a backup");
        let exemption =
            drafts.iter().any(|draft| draft.exemption.is_some()).then_some("an Exemption");
        let needs: Vec<&str> = [missing_tool, backup, exemption].into_iter().flatten().collect();
        if needs.is_empty() {
            "allowed".to_owned()
        } else {
            format!("needs {}", needs.join(" and "))
        }
    }

    /// Whether a file is a restore drill, and the database has no backup that counts.
    fn lacks_backup(&self, file: &Value) -> bool {
        file["spec"]["native"]["restore"].is_object()
            && matches!(
                Assessment::of(self.inventory, self.group, self.now).map(Assessment::latest),
                Some(Err(NoBackup::Missing | NoBackup::Unusable(_)))
            )
    }

    /// Returns one experiment for each step of a file, the mildest first.
    fn drafts(
        &self,
        file: &Value,
        all: &[Value],
        retarget: &Retarget<'_>,
    ) -> anyhow::Result<Vec<Draft>> {
        let Some(steps) = file["metadata"]["annotations"][STEPS].as_str() else {
            return Ok(vec![self.draft(file, all, retarget)?]);
        };
        steps
            .split(", ")
            .zip(1..)
            .map(|(value, number)| {
                let mut step = file.clone();
                step["metadata"]["name"] =
                    json!(format!("{}-step{number}", id_of(file).to_lowercase()));
                for field in ["/delay/latency", "/loss/loss"] {
                    super::related::replace(
                        &mut step["spec"]["template"]["spec"],
                        field,
                        json!(value),
                    );
                }
                self.draft(&step, all, retarget)
            })
            .collect()
    }

    /// Aims a file at the database. Fails if it cannot run there, or is denied for a risk that is not its purpose.
    fn draft(&self, file: &Value, all: &[Value], retarget: &Retarget<'_>) -> anyhow::Result<Draft> {
        if let Some(premise) = retarget.unmet_premise(file) {
            bail!(premise);
        }
        let mut value = retarget.experiment(file)?;
        value["metadata"]["name"] = json!(self.name_for(file));
        if let Some(annotations) = value["metadata"]["annotations"].as_object_mut() {
            annotations.retain(|key, _| {
                ![EXPECTS, ACCEPTS, NEEDS, DATABASES, STEPS, NOTE].contains(&key.as_str())
            });
        }
        value["spec"].as_object_mut().and_then(|spec| spec.remove("suspend"));
        let experiment = Object::new(value)?;
        let account_name = file.pointer("/spec/template/spec/template/spec/serviceAccountName");
        let account: Vec<Object> = all
            .iter()
            .filter(|object| Some(&object["metadata"]["name"]) == account_name)
            .map(|object| Object::new(retarget.rename(object)))
            .collect::<Result<_, _>>()?;
        // The listing and the printed steps name the tool that a file needs.
        let inventory = self.inventory.clone().with_chaos_tools();
        let inventory = inventory.with_input(&account.iter().collect::<Vec<_>>(), false);
        let compiled = CompiledExperiment::compile(&experiment, inventory.referenced_objects());
        if let Some(obstacle) =
            compiled.iter().flat_map(|compiled| obstacles(compiled, &inventory)).next()
        {
            bail!(obstacle.message);
        }
        let context = Context::preview(&inventory, self.policies);
        let request = Request::create(experiment.clone(), User::default());
        let verdict = admit(context, &request, self.now);
        if let Some(cause) = verdict.no_run() {
            bail!("{cause}");
        }
        let denials: Vec<_> = verdict.enforced(Enforcement::Deny).collect();
        if let Some(denial) = denials.iter().find(|denial| !accepts(file, denial)) {
            let Violation { policy, message, remedy, .. } = denial;
            let advice = denials
                .iter()
                .find(|other| other.reason == Reason::PrimaryAtRisk)
                .map_or(remedy, |other| &other.remedy);
            let denier =
                if policy.is_empty() { "firebreak".to_owned() } else { format!("policy {policy}") };
            let denial = format!("{denier} denies it, {}: {message}", denial.reason_name());
            bail!(AdvisedError(Advice::from(denial).next(advice!["  ", advice])));
        }
        let reason = format!("test of the hypothesis: {}", text(&file["spec"]["hypothesis"]));
        let exemption = denials
            .first()
            .map(|_| for_experiment(context, &request, &reason, self.now))
            .transpose()?;
        let mut warnings = verdict.warnings;
        warnings.extend(opening_comment(file).map(Advice::from));
        warnings.extend(file["metadata"]["annotations"][NOTE].as_str().map(Advice::from));
        Ok(Draft { experiment, account, exemption, warnings })
    }

    /// Returns the name of the database with that of the file, or with its start if both do not fit.
    fn name_for(&self, file: &Value) -> String {
        let full = format!("{}-{}", self.group.name, text(&file["metadata"]["name"]));
        if full.len() <= MAX_NAME_LEN {
            return full;
        }
        crate::cli::terminal::yaml_text::UniqueNames::default().next(
            &self.group.name,
            &text(&file["metadata"]["name"]).split('-').take(2).collect::<Vec<_>>().join("-"),
            MAX_NAME_LEN,
        )
    }
}

impl Draft {
    fn steps(&self) -> Vec<Advice> {
        let namespace = &self.experiment.reference().namespace;
        let probes =
            || self.experiment.value()["spec"]["safety"]["probes"].as_array().into_iter().flatten();
        let mut steps = self.warnings.clone();
        if self.experiment.value()["spec"]["template"]["apiVersion"] == "chaos-mesh.org/v1alpha1" {
            steps.push(advice![
                "check that ",
                command!("firebreak doctor"),
                " finds Chaos Mesh, which injects this fault"
            ]);
        }
        let template = &self.experiment.value()["spec"]["template"]["spec"];
        let pod = &template["template"]["spec"];
        let mut account =
            pod["serviceAccountName"].as_str().or(template["chaosServiceAccount"].as_str());
        // Even the default account must be listed for a pod that reaches its node.
        if pod["hostPID"] == true {
            account = account.or(Some("default"));
        }
        if let Some(account) = account {
            steps.push(crate::run::enabling::account_advice(namespace, account).into());
        }
        if probes().any(|probe| probe["exec"].is_object()) {
            steps.push("set the chart value runs.probeExec=true, because a probe runs a command in the target".into());
        }
        if probes().any(|probe| probe["sql"]["credentialsSecret"] == PROBE_SECRET) {
            steps.extend([
                "create the probe's user once, with a PASSWORD of your own: CREATE DATABASE firebreak; CREATE USER firebreak IDENTIFIED BY 'PASSWORD'; GRANT ALL ON firebreak.* TO firebreak; GRANT REPLICATION CLIENT ON *.* TO firebreak;".into(),
                Advice::run(
                    "store its login",
                    command!("kubectl create secret generic {}", PROBE_SECRET)
                        .namespace(namespace)
                        .args(["--from-literal=username=firebreak", "--from-literal=password=PASSWORD"]),
                ),
            ]);
        }
        if let Some(other) = self.experiment.value()["spec"]["workload"]["namespace"]
            .as_str()
            .filter(|other| other != namespace)
        {
            steps.push(advice![
                format!("check that the namespaces {namespace} and {other}"),
                " both have the label firebreak.dev/runs=enabled"
            ]);
        }
        if self.exemption.is_some() {
            steps.push("review the Exemption, which lasts for a day, and have it applied by a user who may create Exemptions; `firebreak check` counts it from then on".into());
        }
        steps
    }
}

fn write(drafts: &[Draft], destination: &Destination, out: &mut dyn Write) -> anyhow::Result<()> {
    let first = drafts.first().context("the file has no steps")?;
    let mut start_all = Command::default();
    for (position, draft) in drafts.iter().enumerate() {
        if position > 0 {
            start_all = start_all.shell(Shell::And);
        }
        let ObjectRef { namespace, name, .. } = draft.experiment.reference();
        start_all = start_all.append(command!("firebreak run {}/{} --wait", namespace, name));
    }

    let mut start = comment(&Advice::run("To start it", start_all).sentence(destination));
    if first.experiment.value()["spec"]["approval"] == "Required" {
        let approve = command!("firebreak approve NAMESPACE/RUN");
        start += &comment(&advice!["Each run then waits for ", approve, "."].sentence(destination));
    }

    let objects = first.account.iter().chain(drafts.iter().map(|draft| &draft.experiment));
    let documents: Vec<String> = drafts
        .iter()
        .filter_map(|draft| draft.exemption.clone())
        .chain(objects.map(|object| document(object.value())))
        .collect();
    write_with_steps(out, &(start + &documents.join("---\n")), first.steps(), destination)
}
