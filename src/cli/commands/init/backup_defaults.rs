//! `firebreak init backup-defaults`: prints BackupDefaults for the kind and namespace of a database.

use std::io::Write;

use anyhow::{anyhow, bail};
use clap::Args;

use super::backup_lookup::DraftLookup;
use super::database::{DatabaseArgs, parse, write_with_steps};
use crate::admit::DEFAULT_NAMESPACE;
use crate::backup::{self, Defaults, Prerequisites, VERIFY_STORAGE, needs_verified_storage};
use crate::base::advice::{Advice, advice, command};
use crate::base::object::Object;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::yaml_text::{UniqueNames, scalar, to_yaml};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::model::inventory::{Group, Inventory};
use crate::run::drill::warnings::may_read_secret;
use crate::run::sanctioned::MAX_NAME_LEN;

/// Arguments of `init backup-defaults`.
#[derive(Debug, Clone, Args)]
pub(super) struct BackupDefaultsArgs {
    #[command(flatten)]
    pub(super) database: DatabaseArgs,
    /// Name of the S3 bucket
    #[arg(long, value_parser = parse_bucket)]
    bucket: String,
    /// URL of an S3-compatible server. Defaults to Amazon S3
    #[arg(long, value_name = "URL")]
    endpoint_url: Option<String>,
    /// Region of the bucket
    #[arg(long, default_value = "us-east-1")]
    region: String,
    /// Name of the Secret with the bucket's credentials, in the database's namespace
    #[arg(long, value_name = "NAME", default_value = crate::server::manifests::rbac::BACKUP_SECRET)]
    secret: String,
}

fn parse_bucket(text: &str) -> Result<String, &'static str> {
    if text.is_empty() || text.contains("://") {
        return Err("expected the bucket's name alone, such as `backups` for s3://backups");
    }
    Ok(text.to_owned())
}

impl BackupDefaultsArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let inventory = self.database.read()?;
        let group = self.database.find(&inventory)?;
        if !backup::kinds().any(|kind| group.api_group == kind.group && group.kind == kind.kind) {
            bail!(
                "{group} has no operator that BackupDefaults support; back it up with a CronJob that has the annotation firebreak.dev/backs-up"
            );
        }
        let mut text = self.defaults(group);
        let object = parse(&text)?;
        let defaults = Defaults::compile([&object]).map_err(|errors| {
            let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
            anyhow!("{}", errors.join("; "))
        })?;
        let namespace = group.namespace.as_str();
        let mut lookup = DraftLookup::read(&self.database, namespace)?;
        let kind = (group.api_group.as_str(), group.kind.as_str());
        let compiled =
            defaults.all().first().ok_or_else(|| anyhow!("failed to compile the draft"))?;
        let store = Prerequisites::of(kind, compiled, &lookup)
            .and_then(|needs| needs.missing_object_store(namespace));
        if let Some(store) = store {
            let store = Object::new(store)?;
            text.push_str("---\n# Each Cluster gets a path of its own in it. This retention applies in place of `keep`.\n");
            text.push_str(&to_yaml(&store)?);
            lookup.add_store(store);
        }
        let mut steps = Vec::new();
        if let Some(needs) = Prerequisites::of(kind, compiled, &lookup) {
            steps.extend(needs.missing_in(namespace));
            steps.extend(self.secret_steps(group, needs.secret_keys(), &inventory));
            steps.extend(needs.missing_everywhere(&object));
            steps
                .extend(self.port_step(&inventory).filter(|_| needs_verified_storage(&group.kind)));
        }

        let steps =
            self.replacement_step(&object).into_iter().chain(steps.iter().map(Advice::from));
        write_with_steps(out, &text, steps, &self.database.scope.cluster.destination())?;
        Ok(Outcome::Fine)
    }

    /// Returns a step if BackupDefaults with the name of the draft exist.
    fn replacement_step(&self, draft: &Object) -> Option<Advice> {
        let name = &draft.reference().name;
        let existing = self.database.list(&firebreak_ref("BackupDefaults", "", "")).ok()?;
        existing.iter().any(|object| object.reference().name == *name).then(|| {
            advice![
                format!("applying this replaces the existing BackupDefaults {name}; to see what they already add, run "),
                command!("firebreak plan --backup --context")
            ]
        })
    }

    /// Returns the steps for a Secret that the user or firebreak may not read.
    fn secret_steps(&self, group: &Group, keys: &[&str], inventory: &Inventory) -> Vec<String> {
        let namespace = group.namespace.as_str();
        let secret = self.secret.as_str();
        let mut steps = Vec::new();
        if keys.is_empty() {
            return steps;
        }
        if self.database.secret_keys(namespace, secret).is_err() {
            steps.extend(self.database.secret_gap(namespace, secret, keys));
        }
        let rbac = inventory.referenced_objects();
        let may_read = |verb| may_read_secret(verb, namespace, secret, rbac) == Some(true);
        if !may_read("list") && !may_read("get") {
            steps.push(format!(
                "let firebreak get the Secret: add {secret} to the chart value backups.secrets"
            ));
        }
        steps
    }

    /// Returns the step that lets the test of the storage pass the chart's NetworkPolicy.
    fn port_step(&self, inventory: &Inventory) -> Option<String> {
        let endpoint: http::Uri = self.endpoint_url.as_deref()?.parse().ok()?;
        let port = endpoint.port_u16().or((endpoint.scheme_str() == Some("http")).then_some(80))?;
        (port != 443 && !is_port_open(port, inventory)).then(|| {
            format!(
                "let firebreak reach the storage: add {port} to the chart value networkPolicy.egressPorts"
            )
        })
    }

    fn defaults(&self, group: &Group) -> String {
        let name =
            UniqueNames::default().next(&group.namespace, &group.kind.to_lowercase(), MAX_NAME_LEN);
        let endpoint = self.endpoint_url.as_deref();
        let endpoint = endpoint.map(|url| format!("      endpointUrl: {}\n", scalar(url)));
        let verification = needs_verified_storage(&group.kind).then(|| {
            format!("  # firebreak writes a test object to the bucket before it lets PostgreSQL archive there.\n  annotations: {{{VERIFY_STORAGE}: \"true\"}}\n")
        });
        let plan = command!("firebreak plan --backup --context --backup-defaults THIS_FILE");
        let plan = plan.line(&self.database.scope.cluster.live.destination());
        format!(
            "# Databases of this kind that are created in this namespace without backups get these. For those that exist:
#   {plan}
# BackupDefaults belong to no namespace, so the platform team has to apply this file first.
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  name: {}
{}spec:
  appliesTo:
    namespaces: [{}]
    databases: [{}]
  storage:
    name: backups
    s3:
      # Each database gets a path of its own in the bucket.
      bucket: {}
      region: {}
{}      credentialsSecret: {}
  schedules:
    - {{name: daily, schedule: \"0 2 * * *\", keep: 7}}
  # Spreads the backups of several databases over half an hour.
  jitterMinutes: 30
  # Adds backups that were missed at creation even if the operator then restarts the database:
  # allowRestart: true
  # To archive the log of MySQL or MongoDB, as PostgreSQL always does:
  # pointInTime: {{enabled: true}}
",
            scalar(&name),
            verification.unwrap_or_default(),
            scalar(&group.namespace),
            scalar(&format!("{}.{}", group.kind, group.api_group)),
            scalar(&self.bucket),
            scalar(&self.region),
            endpoint.unwrap_or_default(),
            scalar(&self.secret),
        )
    }
}

/// Whether firebreak's NetworkPolicy is known to open a TCP port to every host.
fn is_port_open(port: u16, inventory: &Inventory) -> bool {
    inventory
        .network_policies_in(DEFAULT_NAMESPACE)
        .iter()
        .filter(|policy| policy.name == "firebreak")
        .flat_map(|policy| policy.egress.iter().flatten())
        .filter(|rule| rule.peers.is_empty())
        .flat_map(|rule| &rule.ports)
        .filter(|open| open.protocol == "TCP")
        .any(|open| open.number.includes(port.into()))
}
