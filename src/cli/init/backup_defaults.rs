//! `firebreak init backup-defaults`: prints BackupDefaults for the kind and namespace of a database.

use std::io::Write;

use anyhow::{anyhow, bail};
use clap::Args;
use clap::builder::NonEmptyStringValueParser;

use super::database::{DatabaseArgs, parse, write_with_steps};
use crate::backup::{Defaults, Prerequisites};
use crate::inventory::Group;
use crate::run::restore::warnings::may_read_secret;
use crate::run::sanctioned::MAX_NAME_LEN;
use crate::terminal::Outcome;
use crate::terminal::yaml_text::{UniqueNames, scalar};

/// Arguments of `init backup-defaults`.
#[derive(Debug, Clone, Args)]
pub(super) struct BackupDefaultsArgs {
    #[command(flatten)]
    pub(super) database: DatabaseArgs,
    /// Name of the S3 bucket
    #[arg(long, value_parser = NonEmptyStringValueParser::new())]
    bucket: String,
    /// URL of an S3-compatible server. Defaults to Amazon S3
    #[arg(long, value_name = "URL")]
    endpoint_url: Option<String>,
    /// Region of the bucket
    #[arg(long, default_value = "us-east-1")]
    region: String,
    /// Name of the Secret with the bucket's credentials, in the database's namespace
    #[arg(long, value_name = "NAME", default_value = "backup-credentials")]
    secret: String,
}

impl BackupDefaultsArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let inventory = self.database.read()?;
        let group = self.database.find(&inventory)?;
        let Some(needs) = Prerequisites::of(&group.api_group, &group.kind) else {
            bail!(
                "{group} has no operator that BackupDefaults support; back it up with a CronJob that has the annotation firebreak.dev/backs-up"
            );
        };
        let text = self.defaults(group);
        Defaults::compile([&parse(&text)?]).map_err(|errors| {
            let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
            anyhow!("{}", errors.join("; "))
        })?;
        let mut steps = Vec::new();
        if !needs.secret_keys.is_empty() {
            let namespace = group.namespace.as_str();
            let secret = self.secret.as_str();
            steps.extend(self.database.secret_gap(namespace, secret, needs.secret_keys));
            let rbac = inventory.referenced_objects();
            let may_read = |verb| may_read_secret(verb, namespace, secret, rbac) == Some(true);
            if !may_read("list") && !may_read("get") {
                steps.push(format!(
                    "let firebreak get the Secret: add {secret} to the chart value backups.secrets"
                ));
            }
        }
        steps.extend(needs.step.map(str::to_owned));
        write_with_steps(out, &text, steps)?;
        Ok(Outcome::Fine)
    }

    fn defaults(&self, group: &Group) -> String {
        let name =
            UniqueNames::default().next(&group.namespace, &group.kind.to_lowercase(), MAX_NAME_LEN);
        let endpoint = self.endpoint_url.as_deref();
        let endpoint = endpoint.map(|url| format!("      endpointUrl: {}\n", scalar(url)));
        format!(
            "# Databases of this kind that are created in this namespace without backups get these. For those that exist:
#   firebreak plan --backup --context --backup-defaults THIS_FILE
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  name: {}
spec:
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
  # To archive the log of MySQL or MongoDB, as PostgreSQL always does:
  # pointInTime: {{enabled: true}}
",
            scalar(&name),
            scalar(&group.namespace),
            scalar(&format!("{}.{}", group.kind, group.api_group)),
            scalar(&self.bucket),
            scalar(&self.region),
            endpoint.unwrap_or_default(),
            scalar(&self.secret),
        )
    }
}
