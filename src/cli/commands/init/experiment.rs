//! `firebreak init experiment`: prints SanctionedExperiments whose runs the policies allow.

use std::collections::BTreeSet;
use std::io::Write;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use super::library::Library;
use super::{JudgeArgs, comment_list};
use crate::admit::obstacles::ineffective_fault;
use crate::admit::{Context, admit};
use crate::api::experiment::probe::SqlEngine;
use crate::base::advice::command;
use crate::base::request::{Request, User};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::{UniqueNames, scalar};
use crate::guard::policy::{PolicySet, Violation, did_you_mean, nearest};
use crate::model::inventory::{Group, Inventory};
use crate::run::default_probe::DefaultProbe;
use crate::run::sanctioned::{CompiledExperiment, MAX_NAME_LEN};
use crate::run::sql_endpoint::may_serve;
use crate::run::target::subject_of;

const INTRODUCTION: &str = "\
# No run of these experiments violates a policy, even one in Audit mode. Windows and intervals are
# checked when a run starts. They need no chaos tool, and nothing runs until you start it.
# Apply this file first, and then:
";

const CHECKS: &str = "  # The run fails unless the target is healthy again in time.
  recovery: {deadline: 5m}
  # To run every Tuesday:
  # schedules: [{schedule: \"0 10 * * 2\", timeZone: UTC}]
";

/// A fault to propose.
struct Proposal {
    /// End of the name of the experiment.
    suffix: &'static str,
    /// Value of `spec.native`.
    native: &'static str,
    /// What happens to one pod, for the hypothesis.
    event: &'static str,
    only_databases: bool,
}

const PROPOSALS: [Proposal; 2] = [
    Proposal {
        suffix: "pod-delete",
        native: "{podDelete: {count: 1}}",
        event: "is deleted",
        only_databases: false,
    },
    Proposal {
        suffix: "partition",
        native: "{partition: {count: 1, duration: 1m}}  # Inconclusive if the network plugin leaves replication connected",
        event: "is cut off from the network",
        only_databases: true,
    },
];

/// Arguments of `init experiment`.
#[derive(Debug, Clone, Args)]
pub(super) struct ExperimentArgs {
    /// Database or workload to target, as NAME or NAMESPACE/NAME. Defaults to all
    target: Option<String>,

    /// Print this experiment of the library, such as C02, for the target database, with the account and
    /// the Exemption that it needs. Without an ID, list those that fit
    #[arg(long, value_name = "ID", num_args = 0..=1, default_missing_value = "", requires = "target")]
    library: Option<String>,

    /// For the library's faults of an application: an endpoint of it that fails while it cannot reach the database
    #[arg(long, value_name = "URL", requires = "library")]
    application: Option<String>,

    #[command(flatten)]
    pub(super) judge: JudgeArgs,
}

impl ExperimentArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let (inventory, policies) = self.judge.read()?;
        let now = self.judge.now.unwrap_or_else(Timestamp::now);
        if let Some(id) = &self.library {
            let [group] = self.targets(&inventory)?[..] else {
                bail!("the target is ambiguous; name it as NAMESPACE/NAME");
            };
            return Library {
                group,
                inventory: &inventory,
                policies: &policies,
                application: self.application.as_deref(),
                now,
                destination: &self.judge.scope.cluster.live.destination(),
            }
            .print(id, out);
        }
        let mut names = UniqueNames::default();
        let mut allowed = Vec::new();
        let mut omitted = Vec::new();
        for group in self.targets(&inventory)? {
            let suits = |it: &&Proposal| group.database.is_some() || !it.only_databases;
            for proposal in PROPOSALS.iter().filter(suits) {
                let text = experiment(group, proposal, &mut names);
                match verify(&text, &inventory, &policies, now) {
                    Ok(()) => allowed.push(text),
                    Err(cause) => omitted.push(format!("{} of {group}: {cause}", proposal.suffix)),
                }
            }
        }
        if allowed.is_empty() {
            let causes = omitted.join("\n  ");
            print_diagnostic(&format!("the policies allow none of the experiments:\n  {causes}"));
            return Ok(Outcome::Denied);
        }

        write!(out, "{INTRODUCTION}")?;
        for is_dry_run in [true, false] {
            let run = command!("firebreak run NAMESPACE/NAME").switch("--dry-run", is_dry_run);
            writeln!(
                out,
                "#   {}",
                run.arg("--wait").line(&self.judge.scope.cluster.live.destination())
            )?;
        }
        writeln!(out, "# To list more faults for one database, name it and add --library.")?;
        if !omitted.is_empty() {
            write!(out, "#\n# Left out:\n{}", comment_list(omitted.into_iter()))?;
        }
        for text in allowed {
            write!(out, "---\n{text}")?;
        }
        Ok(Outcome::Fine)
    }

    /// Returns the databases and workloads to target, of which there is at least one.
    fn targets<'i>(&self, inventory: &'i Inventory) -> anyhow::Result<Vec<&'i Group>> {
        let all = self.judge.scope.groups(inventory);
        let is_wanted = |group: &&Group| {
            self.target.as_ref().is_none_or(|target| match target.split_once('/') {
                Some((namespace, name)) => group.namespace == namespace && group.name == name,
                None => *target == group.name,
            })
        };
        let targets: Vec<&Group> = all.iter().copied().filter(is_wanted).collect();
        match &self.target {
            _ if !targets.is_empty() => Ok(targets),
            None => bail!("found no database, Deployment or StatefulSet to target"),
            Some(name) => {
                let hint = did_you_mean(nearest(name, all.iter().map(|it| it.name.as_str())));
                bail!("found no database, Deployment or StatefulSet named {name:?}{hint}")
            }
        }
    }
}

/// Returns a SanctionedExperiment as YAML.
fn experiment(group: &Group, proposal: &Proposal, names: &mut UniqueNames) -> String {
    let Proposal { native, event, .. } = proposal;
    let base = [group.name.as_str(), &group.unit].join("-");
    let name = scalar(&names.next(&base, proposal.suffix, MAX_NAME_LEN));
    let (field, pod, kind, targets) = match group.database {
        Some(_) => (
            "database",
            "replica",
            [&*group.kind, &group.api_group].join("."),
            "  # Each run chooses a member that is not the primary.\n  targets: Replicas\n",
        ),
        None => ("workload", "pod", group.kind.to_string(), ""),
    };
    let unit = match group.unit.as_str() {
        "" => String::new(),
        unit => format!(", unit: {}", scalar(unit)),
    };
    let hypothesis = scalar(&format!("{} stays available when one {pod} {event}", group.name));
    let text = format!(
        "apiVersion: firebreak.dev/v1alpha1\nkind: SanctionedExperiment\n\
         metadata:\n  name: {name}\n  namespace: {}\n\
         spec:\n  hypothesis: {hypothesis}\n  {field}: {{kind: {}, name: {}{unit}}}\n\
         {targets}  native: {native}\n{CHECKS}",
        scalar(&group.namespace),
        scalar(kind.trim_end_matches('.')),
        scalar(&group.name),
    );
    with_probe(&text, group)
}

/// Adds the best SQL probe with which an experiment is valid, or else an example as a comment.
fn with_probe(experiment: &str, group: &Group) -> String {
    let names = group.login.as_deref().cloned().unwrap_or_default();
    let Some(probe) = DefaultProbe::of(&subject_of(group), &group.namespace, &names) else {
        return format!(
            "{experiment}  # Without a probe, a run does not measure availability. To add one:\n  \
             # safety:\n  #   probes:\n  #     - {}\n",
            example_probe(group)
        );
    };

    let mut settings = Vec::new();
    let (name, comment) = if probe.writes {
        settings.push("mode: WriteThenRead".to_owned());
        (
            "writes",
            "Measures availability by writing rows to a table that it creates, firebreak_probe.",
        )
    } else {
        (
            "reads",
            "Measures reads. For writes, set mode: WriteThenRead, database and credentialsSecret.",
        )
    };
    settings.extend(probe.tls.map(|tls| format!("tls: {tls}")));

    format!(
        "{experiment}  # {comment}\n  \
         # It uses the database's own Service and Secret. To let firebreak read that Secret, add\n  \
         # the label firebreak.dev/runs=enabled to this namespace. It may then read every Secret here, delete pods and run Jobs.\n  \
         safety:\n    probes:\n      - {{name: {name}, interval: 1s, sql: {{{}}}}}\n  \
         # The run also fails if clients are not served for longer than this in total.\n  \
         objectives: {{maxDowntime: 10s}}\n",
        settings.join(", ")
    )
}

fn example_probe(group: &Group) -> String {
    let serves =
        |protocol| group.database.iter().any(|database| may_serve(&database.engine, protocol));
    let engine = match [SqlEngine::PostgreSQL, SqlEngine::MySQL].map(serves) {
        [true, false] => "PostgreSQL",
        [false, true] => "MySQL",
        _ => return r#"{name: health, http: {url: "https://example.com/health"}}"#.to_owned(),
    };
    format!(
        "{{name: writes, sql: {{mode: WriteThenRead, engine: {engine}, host: HOST, database: DATABASE, credentialsSecret: SECRET}}}}"
    )
}

/// Judges every possible run of the experiment in `text`. A violation that is only audited or is
/// exempted counts too, because the experiment outlives both.
///
/// # Errors
/// Returns the reasons of the violations, or why the experiment cannot run.
fn verify(
    text: &str,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Result<(), String> {
    let object = super::database::parse(text).map_err(|error| error.to_string())?;
    let compiled = CompiledExperiment::compile(&object, inventory.referenced_objects());
    if let Some(obstacle) =
        compiled.ok().and_then(|compiled| ineffective_fault(&compiled, inventory))
    {
        return Err(obstacle.message);
    }
    let request = Request::create(object, User::default());
    let verdict = admit(Context::preview(inventory, policies), &request, now);
    if let Some(cause) = verdict.no_run() {
        return Err(cause.to_owned());
    }
    let violations = verdict.violations.iter();
    let reasons: BTreeSet<&str> = violations.map(Violation::reason_name).collect();
    if reasons.is_empty() {
        return Ok(());
    }
    Err(Vec::from_iter(reasons).join(", "))
}
