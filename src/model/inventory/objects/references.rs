//! The Secrets, ConfigMaps and ServiceAccounts without which a database does not start again. Only their names are known.

use std::collections::BTreeSet;
use std::fmt;

use serde_json::{Value, json};

use super::lenient::list;
use crate::base::object::Object;
use crate::operators::DatabaseOperator;

/// ConfigMaps that the cluster puts into every namespace.
const EVERYWHERE: [&str; 3] =
    ["istio-ca-root-cert", "kube-root-ca.crt", "openshift-service-ca.crt"];

/// An object in the namespace of a database that it needs besides its volumes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Need {
    pub(crate) purpose: Purpose,
    pub(crate) kind: &'static str,
    pub(crate) name: String,
    /// Whether the deletion of the database's resource deletes it too.
    pub(crate) goes_with_resource: bool,
}

/// What a database needs an object for, from the gravest loss to the mildest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Purpose {
    /// The volumes are unreadable without it.
    Key,
    /// The volumes have the same passwords, and new ones do not work until they are set there.
    Passwords,
    /// A manifest refers to it.
    Start,
    /// The operator makes a new password without it, and sets that in the database.
    ClientLogin,
}

impl Need {
    pub(crate) fn secret(
        name: impl Into<String>,
        purpose: Purpose,
        goes_with_resource: bool,
    ) -> Self {
        Self { purpose, kind: "Secret", name: name.into(), goes_with_resource }
    }

    /// Returns what a workload, the resource of an operator or one of its companions needs.
    pub(crate) fn all_of(object: &Object) -> BTreeSet<Self> {
        let mut needs = BTreeSet::new();
        if let Some(operator) = DatabaseOperator::of_resource(object) {
            needs.extend((operator.data.restart.secrets)(object));
            // The resources of the other operators also name Secrets that they generate, or that need not exist.
            if operator.undelete.is_none() {
                return needs;
            }
        }
        add_references("", &object.value()["spec"], &mut needs);
        // A chart makes the rest again, but not the passwords that it has made up.
        if object.reference().group == "apps"
            && object.label("app.kubernetes.io/managed-by") == Some("Helm")
        {
            let secrets = needs.into_iter().filter(|need| need.kind == "Secret");
            // `helm uninstall` deletes them together with the workload.
            return secrets.map(|need| Self { goes_with_resource: true, ..need }).collect();
        }
        needs
    }

    /// Returns what a workload needs if it has claims, and so may be a database.
    pub(super) fn of_workload(workload: &Object) -> BTreeSet<Self> {
        let spec = &workload.value()["spec"];
        let mut volumes = list(spec, "/template/spec/volumes").iter();
        let has_claims = !list(spec, "/volumeClaimTemplates").is_empty()
            || volumes.any(|volume| volume["persistentVolumeClaim"].is_object());
        if has_claims && workload.reference().group == "apps" {
            Self::all_of(workload)
        } else {
            BTreeSet::new()
        }
    }
}

impl fmt::Display for Need {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind, self.name)?;
        match self.purpose {
            Purpose::Key => f.write_str(" (its encryption key)"),
            Purpose::Passwords => f.write_str(" (its passwords)"),
            Purpose::Start | Purpose::ClientLogin => Ok(()),
        }
    }
}

/// Returns the kind of object that a field of this name and value refers to.
fn referenced_kind(field: &str, value: &Value) -> Option<&'static str> {
    let field = field.to_lowercase();
    if field == "serviceaccountname" && value != "default" {
        Some("ServiceAccount")
    } else if field.contains("configmap") {
        Some("ConfigMap")
    } else if field.contains("secret") && field != "secretproviderclass" || value["key"].is_string()
    {
        Some("Secret")
    } else {
        None
    }
}

fn add_references(field: &str, value: &Value, found: &mut BTreeSet<Need>) {
    // The keys of these fields are free text, and a database runs without its monitoring.
    if value["optional"] == true
        || ["annotations", "labels", "matchLabels", "monitoring", "parameters", "selector"]
            .contains(&field)
    {
        return;
    }

    // An option such as `repo1-s3-key-secret` is the credential itself, and no name.
    let is_name = ["Name", "CASecret", "TLSSecret"].iter().any(|end| field.ends_with(end));
    let name = if is_name && value.is_string() { value } else { &value["name"] };
    if let Some(name) = name.as_str()
        && let Some(kind) = referenced_kind(field, value)
        && !name.is_empty()
        && !EVERYWHERE.contains(&name)
    {
        found.insert(Need {
            purpose: Purpose::Start,
            kind,
            name: name.to_owned(),
            goes_with_resource: false,
        });
    }
    for entry in value.as_array().into_iter().flatten() {
        add_references(field, entry, found);
    }
    for (key, nested) in value.as_object().into_iter().flatten() {
        add_references(key, nested, found);
    }
}

/// Lets the trimmed template of a workload name them as volumes, because it has lost its variables and its mounts.
pub(in crate::model::inventory) fn record(workload: &Object, trimmed: &mut Value) {
    let mut volumes = list(trimmed, "/spec/volumes").to_vec();
    let before = volumes.len();
    for need in Need::of_workload(workload) {
        match need.kind {
            "Secret" => volumes.push(json!({"secret": {"secretName": need.name}})),
            "ConfigMap" => volumes.push(json!({"configMap": {"name": need.name}})),
            _ => {}
        }
    }
    if volumes.len() > before && trimmed["spec"].is_object() {
        trimmed["spec"]["volumes"] = volumes.into();
    }
}
