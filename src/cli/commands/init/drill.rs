//! `firebreak init drill`: prints a restore drill for one database.

use std::io::Write;

use anyhow::anyhow;
use clap::Args;
use jiff::Timestamp;
use serde::Deserialize as _;
use serde_json::json;

use super::database::{DatabaseArgs, parse, write_with_steps};
use crate::api::experiment::restore::RestoreMethod;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::base::advice::{Advice, Destination, command};
use crate::base::object::Object;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::yaml_text::{UniqueNames, document, scalar};
use crate::cluster::k8s::dynamic::kind_ref;
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::{Group, Inventory};
use crate::recover::dumps::{DumpDrill, move_keys_to_secret};
use crate::run::drill::warnings::{login, missing_roles};
use crate::run::logins::with_real_names;
use crate::run::sanctioned::{CompiledExperiment, MAX_NAME_LEN};
use crate::run::target;

const RPO: &str = "      # The drill does not pass with older data.
      rpo: 26h
";

const DATA_TIME: &str =
    "      # To measure that by the newest row, and not by the time of the backup:
      # dataTimeQuery: SELECT max(created_at) FROM orders
";

const JOB: &str = r#"      # The pod of this Job is the scratch instance. Mount only backups, and read-only.
      job:
        template:
          spec:
            containers:
              # Add a container with a readinessProbe that runs the server. Then `sql` and `assertions` can check its data.
              - name: restore
                image: busybox
                command: [sh, -c, "echo 'replace this with a restore into /data' >/dev/termination-log; exit 1"]
                volumeMounts: [{name: data, mountPath: /data}]
            volumes: [{name: data, emptyDir: {}}]
"#;

const FETCH_STEP: &str = "replace the command of the container `fetch` with one that writes the latest dump to /dump/dump.sql";
const DATABASE_STEP: &str =
    "replace DATABASE with the one to check: the dump has its databases under their own names";

/// Arguments of `init drill`.
#[derive(Debug, Clone, Args)]
pub(super) struct DrillArgs {
    #[command(flatten)]
    pub(super) database: DatabaseArgs,
}

impl DrillArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let inventory = self.database.read()?;
        let group = self.database.find(&inventory)?;
        let namespace = group.namespace.as_str();
        let rbac = inventory.referenced_objects();
        let (name, existing) = self.unused_name(group, &inventory);
        let cron_jobs = self.database.list(&kind_ref("batch", "v1", "CronJob", namespace));
        let mut dump = DumpDrill::of(group, &cron_jobs.unwrap_or_default(), &name, &inventory);
        let key_secret = format!("{name}-s3");
        let moved_keys = dump
            .as_mut()
            .map_or_else(Vec::new, |dump| move_keys_to_secret(&mut dump.job, &key_secret));
        let text =
            drill(group, &name, dump.as_ref(), &self.database.scope.cluster.live.destination());
        let compiled = CompiledExperiment::compile(&parse(&text)?, rbac).map_err(|errors| {
            let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
            anyhow!("failed to write a drill for {group}: {}", errors.join("; "))
        })?;
        let spec = with_real_names(&compiled.spec, namespace, &inventory);
        let roles = missing_roles(&spec, namespace, rbac).unwrap_or_else(|| {
            vec![Advice::from(format!(
                "check that namespace {namespace} has the label firebreak.dev/runs=enabled: found no RBAC objects of firebreak"
            ))]
        });

        let mut steps = Vec::new();
        let restore = spec.restore();
        match restore.and_then(|restore| login(restore, &spec, namespace)) {
            Some(login) => {
                let username = login.username.is_none().then_some(login.username_key.as_str());
                let keys: Vec<&str> = username.into_iter().chain([&*login.password_key]).collect();
                steps.extend(self.database.secret_gap(namespace, &login.secret, &keys));
            }
            None => steps.push(format!(
                "replace the Job's command: firebreak cannot restore {group} by itself"
            )),
        }
        if !moved_keys.is_empty() {
            steps.push(format!(
                "create Secret {namespace}/{key_secret} with the keys {}: the CronJob has their values in plain text, which a draft must not hold",
                moved_keys.join(" and ")
            ));
        }
        steps.extend(backup_step(group, &inventory));
        if dump.as_ref().is_some_and(|dump| !dump.has_download) {
            steps.push(FETCH_STEP.to_owned());
        }
        if dump.as_ref().is_some_and(DumpDrill::needs_database) {
            steps.push(DATABASE_STEP.to_owned());
        }
        steps.extend(existing);

        let steps = roles.into_iter().chain(steps.iter().map(Advice::from));
        write_with_steps(out, &text, steps, &self.database.scope.cluster.destination())?;
        Ok(Outcome::Fine)
    }

    /// Returns a name that replaces no experiment, and a step for each drill that the database has already.
    fn unused_name(&self, group: &Group, inventory: &Inventory) -> (String, Vec<String>) {
        let namespace = &group.namespace;
        let mut names = UniqueNames::default();
        let mut name = names.next(&group.name, "restore", MAX_NAME_LEN);
        let experiments = match self.database.experiments(namespace) {
            Ok(experiments) => experiments,
            Err(error) => {
                let step = format!(
                    "check that this replaces no SanctionedExperiment {namespace}/{name}: {error}"
                );
                return (name, vec![step]);
            }
        };
        while experiments.iter().any(|experiment| experiment.reference().name == name) {
            name = names.next(&group.name, "restore", MAX_NAME_LEN);
        }
        let is_its_drill = |experiment: &&Object| {
            SanctionedExperimentSpec::deserialize(&experiment.value()["spec"]).is_ok_and(|spec| {
                spec.restore().is_some()
                    && target::find(&spec, namespace, inventory).ok() == inventory.id_of(group)
            })
        };
        let steps = experiments.iter().filter(is_its_drill).map(|drill| {
            format!("check that you need another drill: {group} already has {}", drill.reference())
        });
        (name, steps.collect())
    }
}

/// Says what to do if a database has no backup that a drill could restore.
fn backup_step(group: &Group, inventory: &Inventory) -> Option<String> {
    match Assessment::of(inventory, group, Timestamp::now())?.latest() {
        Err(NoBackup::Missing) => Some(format!("take a backup: {group} has none")),
        Err(NoBackup::Unusable(flaw)) => {
            Some(format!("{}: {flaw}", flaw.remedy().unwrap_or("take a backup")))
        }
        Ok(_) | Err(NoBackup::Unknown(_)) => None,
    }
}

/// Returns a SanctionedExperiment as YAML.
fn drill(group: &Group, name: &str, dump: Option<&DumpDrill>, destination: &Destination) -> String {
    let method = RestoreMethod::of_operators().into_iter().find(|method| {
        let first = method.kinds().first();
        first.is_some_and(|(api_group, _, kind)| {
            group.api_group == *api_group && group.kind == *kind
        })
    });
    let checks = |query: &str| {
        format!(
            "      # Add queries that only complete data can pass. Each returns one value.\n      \
             assertions:\n        - {{name: has-tables, min: 1, query: {}}}\n{RPO}{DATA_TIME}",
            scalar(query)
        )
    };
    let body = match method.and_then(RestoreMethod::drill) {
        Some(drill) => checks(drill.tables_query),
        None => match dump {
            Some(dump) => checks(dump.tables_query) + &dump_fields(dump),
            None => format!("{RPO}{JOB}"),
        },
    };
    let unit = match group.unit.as_str() {
        "" => String::new(),
        unit => format!(", unit: {}", scalar(unit)),
    };
    let kind = format!("{}.{}", group.kind, group.api_group);
    let start = command!("firebreak run {}/{} --wait", group.namespace, name);
    let start = crate::base::object::escape_to_one_line(&start.line(destination));
    format!(
        "# Each run restores the latest backup into a scratch instance, checks it, and deletes it. To start one:
#   {start}
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: {}
  namespace: {}
spec:
  hypothesis: The latest backup restores within an hour.
  database: {{kind: {}, name: {}{unit}}}
  # To run every Monday:
  # schedules: [{{schedule: \"0 4 * * 1\", timeZone: UTC}}]
  native:
    restore:
      rto: 1h
{body}",
        scalar(name),
        scalar(&group.namespace),
        scalar(kind.trim_end_matches('.')),
        scalar(&group.name),
    )
}

/// Returns the fields `sql` and `job` as YAML, indented for their place in the drill.
fn dump_fields(dump: &DumpDrill) -> String {
    let mut text = document(&json!({"sql": dump.sql}));
    text.push_str(
        "# The pod of this Job is the scratch instance. Mount only backups, and read-only.\n",
    );
    if !dump.has_download {
        text.push_str(
            "# The library's R04 fetches a dump from S3, and R05 reads one from a volume.\n",
        );
    }
    text.push_str(&document(&json!({"job": dump.job})));

    let indent = |line: &str| format!("{}\n", format!("      {line}").trim_end());
    text.lines().map(indent).collect()
}
