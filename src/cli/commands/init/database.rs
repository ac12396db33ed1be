//! The database that `init drill` and `init backup-defaults` write an object for, and what that
//! object still needs in the cluster.

use std::collections::BTreeSet;
use std::io::Write;

use anyhow::{anyhow, bail};
use clap::Args;
use k8s_openapi::api::core::v1::Secret;
use kube::Api;

use super::{ScopeArgs, comment_list};
use crate::base::advice::{Advice, Destination};
use crate::base::object::{Object, ObjectRef};
use crate::base::yaml;
use crate::cli::inputs::cluster::read_world;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::policies::ReadOptions;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, with_timeout};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{Group, Inventory};

/// Arguments that select one database.
#[derive(Debug, Clone, Args)]
pub(super) struct DatabaseArgs {
    /// Database, as NAME or NAMESPACE/NAME
    database: String,
    #[command(flatten)]
    pub(super) scope: ScopeArgs,
}

impl DatabaseArgs {
    /// Reads the world, or else the live cluster.
    pub(super) fn read(&self) -> anyhow::Result<Inventory> {
        if self.scope.cluster.is_absent()? {
            return self.scope.cluster.read_inventory(&[]);
        }
        Ok(self.scope.read(ReadOptions::new(false))?.0)
    }

    pub(super) fn find<'i>(&self, inventory: &'i Inventory) -> anyhow::Result<&'i Group> {
        let mut all = self.scope.groups(inventory);
        all.retain(|group| group.database.is_some() && !group.is_scratch);
        let qualified = |group: &Group| format!("{}/{}", group.namespace, group.name);
        let wanted = &self.database;
        let found: Vec<&Group> = all
            .iter()
            .copied()
            .filter(|group| group.name == **wanted || qualified(group) == *wanted)
            .collect();
        let names: BTreeSet<String> = found.iter().map(|group| qualified(group)).collect();
        if names.len() > 1 {
            bail!("{wanted:?} is ambiguous, expected one of: {}", Vec::from_iter(names).join(", "));
        }
        found.first().copied().ok_or_else(|| {
            let hint = did_you_mean(nearest(wanted, all.iter().map(|group| group.name.as_str())));
            anyhow!("found no database named {wanted:?}{hint}")
        })
    }

    /// Returns the SanctionedExperiments of a namespace.
    pub(super) fn experiments(&self, namespace: &str) -> anyhow::Result<Vec<Object>> {
        self.list(&firebreak_ref("SanctionedExperiment", namespace, ""))
    }

    /// Returns the objects of a kind in its namespace.
    pub(super) fn list(&self, kind: &ObjectRef) -> anyhow::Result<Vec<Object>> {
        let cluster = &self.scope.cluster;
        if cluster.world.is_empty() {
            let listed = cluster.live.with_client(async |client| {
                DynamicClient::new(client).list(kind, "", Consistency::Latest).await
            })?;
            return listed.map_err(|error| anyhow!("{error}"));
        }
        let world = read_world(&ManifestReader::default(), &cluster.world)?;
        let objects = world.manifests.into_iter().map(|manifest| manifest.object);
        Ok(objects
            .filter(|object| {
                object.is(&kind.group, &kind.kind) && object.reference().namespace == kind.namespace
            })
            .collect())
    }

    /// Describes what a Secret lacks, or why that is unknown. A key that starts with `*` is a suffix.
    pub(super) fn secret_gap(&self, namespace: &str, name: &str, keys: &[&str]) -> Option<String> {
        let secret = format!("Secret {namespace}/{name}");
        let present = match self.secret_keys(namespace, name) {
            Ok(Some(present)) => present,
            Ok(None) => return Some(format!("create {secret} with {}", keys.join(" and "))),
            Err(error) => {
                return Some(format!("check that {secret} has {}: {error}", keys.join(" and ")));
            }
        };
        let is_present = |key: &str| match key.strip_prefix('*') {
            Some(suffix) => present.iter().any(|found| found.ends_with(suffix)),
            None => present.contains(key),
        };
        let missing: Vec<&str> = keys.iter().copied().filter(|key| !is_present(key)).collect();
        (!missing.is_empty()).then(|| format!("add {} to {secret}", missing.join(" and ")))
    }

    /// Returns the keys of a Secret, or `None` if it does not exist.
    pub(super) fn secret_keys(
        &self,
        namespace: &str,
        name: &str,
    ) -> anyhow::Result<Option<BTreeSet<String>>> {
        let cluster = &self.scope.cluster;
        if cluster.world.is_empty() {
            let secret = cluster.live.with_client(async |client| {
                with_timeout(Api::<Secret>::namespaced(client, namespace).get_opt(name)).await
            })?;
            let secret = secret.map_err(|error| anyhow!("{error}"))?;
            return Ok(secret.map(|secret| secret.data.unwrap_or_default().into_keys().collect()));
        }
        let world = read_world(&ManifestReader::default(), &cluster.world)?;
        let mut objects = world.manifests.iter().map(|manifest| &manifest.object);
        let secret = objects.find(|object| {
            let found = object.reference();
            object.is("", "Secret") && found.namespace == namespace && found.name == name
        });
        let secret = secret.ok_or_else(|| anyhow!("it is not in the world"))?;
        let data = ["data", "stringData"].map(|field| secret.value()[field].as_object());
        Ok(Some(data.into_iter().flatten().flat_map(|map| map.keys().cloned()).collect()))
    }
}

/// Parses an object that a command has written.
pub(super) fn parse(text: &str) -> anyhow::Result<Object> {
    let document = yaml::read(text, usize::MAX).pop().and_then(Result::ok);
    let object = document.and_then(|document| Object::new(document.value).ok());
    object.ok_or_else(|| anyhow!("failed to parse the generated object"))
}

/// Writes an object after a comment with what remains to be done. That also goes to standard error,
/// for whoever redirects the output.
pub(super) fn write_with_steps(
    out: &mut dyn Write,
    text: &str,
    steps: impl IntoIterator<Item = impl Into<Advice>>,
    destination: &Destination,
) -> anyhow::Result<()> {
    let steps: Vec<String> =
        steps.into_iter().map(|step| step.into().sentence(destination)).collect();
    for step in &steps {
        print_diagnostic(&format!("note: {step}"));
    }
    if !steps.is_empty() {
        write!(out, "# Before you apply this:\n{}", comment_list(steps.into_iter()))?;
    }
    Ok(write!(out, "{text}")?)
}
