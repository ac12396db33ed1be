//! Applies the policies among the inputs that a cluster or snapshot does not have yet.
//!
//! They remove no limit of the cluster, because nothing shows that they will reach it.

use std::collections::BTreeMap;

use anyhow::Context as _;
use serde_json::Value;

use crate::api::crds::spec_schema;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::cli::commands::review::weakening;
use crate::cli::inputs::ClusterInputs;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::policies::{PolicyOverride, default_policies};
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::terminal::columns::short_list;
use crate::guard::policy::PolicySet;

/// The policies and Exemptions among the inputs that differ from those of the cluster.
#[derive(Default)]
pub(in crate::cli::commands) struct Undeployed {
    applied: PolicyFiles,
    /// The real names of the applied policies that were renamed to compile beside their namesakes.
    real_names: BTreeMap<String, String>,
    /// The names of the Exemptions that do not apply.
    ignored: Vec<String>,
}

impl Undeployed {
    /// Exemptions apply only if the cluster has no policy, as in a snapshot from before the installation.
    ///
    /// # Errors
    /// Fails if two of those that apply share a name.
    pub(in crate::cli) fn find(
        cluster: &ClusterInputs,
        given: &PolicyOverride,
    ) -> anyhow::Result<Self> {
        let mut undeployed = Self::default();
        let world = &cluster.loaded.permitted;
        if given.has_policies() || world.is_unknown() {
            return Ok(undeployed);
        }
        let has_policy = world.found.iter().any(|object| object.is(GROUP, POLICY));
        let defaults = if has_policy { Vec::new() } else { default_policies()? };
        // The cluster would refuse an invalid one, and its own verdict says so.
        let is_valid = |manifest: &&Manifest| PolicySet::compile([&manifest.object]).is_ok();
        for manifest in cluster.own_policies.manifests().iter().filter(is_valid) {
            let object = &manifest.object;
            let is_namesake = |other: &&Object| other.reference() == object.reference();
            let deployed = world.found.iter().find(is_namesake);
            if given.added().iter().any(|added| is_namesake(&added))
                || deployed.is_some_and(|deployed| stored_spec(deployed) == stored_spec(object))
            {
                continue;
            }
            if object.is(GROUP, POLICY) {
                let in_force = deployed.or_else(|| defaults.iter().find(is_namesake));
                if is_weaker(manifest, in_force)? {
                    undeployed.add_besides(manifest)?;
                } else {
                    undeployed.applied.add(manifest.clone());
                }
            } else if object.is(GROUP, EXEMPTION) && has_policy {
                undeployed.ignored.push(object.reference().name.clone());
            } else if object.is(GROUP, EXEMPTION) {
                undeployed.applied.add(manifest.clone());
            }
        }
        undeployed.applied.validate().context(
            "the policies of the repository cannot apply together; correct them, or check only the paths of this cluster",
        )?;
        Ok(undeployed)
    }

    /// Adds a policy without replacing the one of its name.
    fn add_besides(&mut self, policy: &Manifest) -> anyhow::Result<()> {
        let name = &policy.object.reference().name;
        let other_name = format!("{name}-in-repository");
        let mut value = policy.object.value().clone();
        value["metadata"]["name"] = other_name.as_str().into();
        self.applied.add(Manifest { object: Object::new(value)?, ..policy.clone() });
        self.real_names.insert(other_name, name.clone());
        Ok(())
    }

    pub(in crate::cli::commands) fn applies(&self) -> bool {
        !self.applied.manifests().is_empty()
    }

    pub(in crate::cli::commands) fn add_to(&self, given: &PolicyOverride) -> PolicyOverride {
        let mut in_force = given.clone();
        in_force.add(self.applied.objects().cloned());
        in_force.real_names.clone_from(&self.real_names);
        in_force
    }

    pub(in crate::cli::commands) fn remarks(&self) -> Vec<String> {
        let mut remarks = Vec::new();
        if self.applies() {
            let names = self.applied.objects().map(|object| &object.reference().name);
            let names = short_list(names.map(|name| self.real_names.get(name).unwrap_or(name)));
            remarks.push(format!(
                "note: these of the repository apply too, because the cluster lacks them or has another version: {names}"
            ));
        }
        if !self.ignored.is_empty() {
            remarks.push(format!(
                "note: these Exemptions apply once they have synced, and you have replaced the snapshot if you use one: {}",
                short_list(&self.ignored)
            ));
        }
        remarks
    }
}

/// Whether a policy allows more than the one in force.
fn is_weaker(policy: &Manifest, in_force: Option<&Object>) -> anyhow::Result<bool> {
    let as_stored = |object: &Object| -> anyhow::Result<Manifest> {
        let mut value = object.value().clone();
        value["spec"] = stored_spec(object);
        Ok(Manifest { object: Object::new(value)?, ..policy.clone() })
    };
    let before = in_force.map(as_stored).transpose()?;
    Ok(!weakening::find(before.as_slice(), &[as_stored(&policy.object)?]).is_empty())
}

/// Returns the spec with the defaults that the API server adds.
fn stored_spec(object: &Object) -> Value {
    let mut spec = object.value()["spec"].clone();
    if let Some(schema) = spec_schema(&object.reference().kind) {
        add_defaults(&mut spec, schema);
    }
    spec
}

fn add_defaults(value: &mut Value, schema: &Value) {
    match value {
        Value::Array(items) => {
            for item in items {
                add_defaults(item, &schema["items"]);
            }
        }
        Value::Object(fields) => {
            for (name, property) in schema["properties"].as_object().into_iter().flatten() {
                if let Some(default) = property.get("default") {
                    fields.entry(name).or_insert_with(|| default.clone());
                }
                if let Some(field) = fields.get_mut(name) {
                    add_defaults(field, property);
                }
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
