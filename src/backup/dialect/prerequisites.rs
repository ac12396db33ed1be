//! Everything that BackupDefaults need before they add backups to a kind of database. Injection
//! stops at the first obstacle; this lists them all, as instructions.

use serde_json::Value;

use super::Dialect;
use crate::api::backup_defaults::MissingSecret;
use crate::backup::context::{ClusterLookup, STORAGE_REACHABLE, SecretState};
use crate::backup::defaults::CompiledDefaults;
use crate::base::advice::{Advice, command};
use crate::base::gitops::FIELD_MANAGER;
use crate::base::object::Object;

/// Annotation of a BackupDefaults that enables the test of its storage.
pub(crate) const VERIFY_STORAGE: &str = "firebreak.dev/verify-storage";

/// Whether a kind gets no backups before its storage is verified, because its log would fill the disk.
pub(crate) fn needs_verified_storage(kind: &str) -> bool {
    Dialect::all().any(|dialect| dialect.kind == kind && dialect.extras.needs_verified_storage)
}

/// The prerequisites of one BackupDefaults for one kind of database.
#[derive(Clone, Copy)]
pub(crate) struct Prerequisites<'a> {
    dialect: &'static Dialect,
    pub(crate) defaults: &'a CompiledDefaults,
    pub(crate) cluster: &'a dyn ClusterLookup,
}

impl<'a> Prerequisites<'a> {
    /// Returns `None` if BackupDefaults do not support the kind.
    pub(crate) fn of(
        (group, kind): (&str, &str),
        defaults: &'a CompiledDefaults,
        cluster: &'a dyn ClusterLookup,
    ) -> Option<Self> {
        let dialect =
            Dialect::all().find(|dialect| dialect.group == group && dialect.kind == kind)?;
        Some(Self { dialect, defaults, cluster })
    }

    /// Returns what is missing for all namespaces. `object` is the BackupDefaults with its status.
    pub(crate) fn missing_everywhere(self, object: &Object) -> Vec<String> {
        let spec = &self.defaults.spec;
        let kind = self.dialect.kind;
        let mut steps = (self.dialect.extras.missing_everywhere)(self);
        let has_images = spec.images.keys().any(|name| self.dialect.is_named(name));
        if self.dialect.backup_image.is_some() && !has_images {
            steps.push(format!(
                r#"set spec.images.{kind} to {{"*": IMAGE}}, with the backup image for your server or operator release"#
            ));
        }
        if needs_verified_storage(kind) && !self.cluster.is_reachable(&self.defaults.name) {
            steps.extend(storage_step(object));
        }
        steps
    }

    /// Returns what is missing in one namespace.
    pub(crate) fn missing_in(self, namespace: &str) -> Vec<String> {
        (self.dialect.extras.missing_in)(self, namespace)
    }

    /// Returns what the storage Secret lacks in a namespace, if the operator needs one.
    pub(crate) fn storage_secret_step(self, namespace: &str) -> Option<String> {
        let keys = self.secret_keys();
        if keys.is_empty() {
            return None;
        }
        self.secret_step(namespace, &self.defaults.spec.storage.s3.credentials_secret, keys)
    }

    /// Returns the keys of the storage Secret. One that starts with `*` is a suffix.
    pub(crate) fn secret_keys(self) -> &'static [&'static str] {
        self.dialect.extras.secret_keys
    }

    /// Returns the object that describes the store of a namespace, if one is needed and missing.
    pub(crate) fn missing_object_store(self, namespace: &str) -> Option<Value> {
        (self.dialect.extras.missing_store)(self, namespace)
    }

    /// Returns a field of the `overrides` for this kind.
    pub(crate) fn overridden(self, field: &str) -> Option<&'a Value> {
        self.defaults.overrides_for(self.dialect)?.get(field)
    }

    /// Returns what a Secret lacks. A key that starts with `*` is a suffix.
    pub(crate) fn secret_step(self, namespace: &str, name: &str, keys: &[&str]) -> Option<String> {
        let secret = format!("Secret {namespace}/{name}");
        let keys: Vec<&str> = keys.iter().copied().chain(self.defaults.ca_key_in(name)).collect();
        let all = keys.join(" and ");
        match self.cluster.secret(namespace, name) {
            SecretState::Keyless => None,
            SecretState::Absent => Some(format!("create {secret} with {all}")),
            SecretState::Unknown if self.defaults.spec.missing_secret == MissingSecret::Inject => {
                None
            }
            SecretState::Unknown => Some(format!(
                "add {name} to the chart value backups.secrets, so that firebreak may check {secret}, which needs {all}"
            )),
            SecretState::Present(present) => {
                let is_present = |key: &str| match key.strip_prefix('*') {
                    Some(suffix) => present.iter().any(|found| found.ends_with(suffix)),
                    None => present.contains(key),
                };
                let missing: Vec<&str> =
                    keys.iter().copied().filter(|key| !is_present(key)).collect();
                (!missing.is_empty()).then(|| format!("add {} to {secret}", missing.join(" and ")))
            }
        }
    }
}

/// Returns the step that turns the test of the storage on, unless it is on.
pub(crate) fn enabling_step(object: &Object) -> Option<Advice> {
    if object.annotation(VERIFY_STORAGE) == Some("true") {
        return None;
    }

    let annotate = command!(
        "kubectl annotate backupdefaults {} {}=true --overwrite --field-manager {}",
        object.reference().name,
        VERIFY_STORAGE,
        FIELD_MANAGER
    );
    Some(Advice::run("to test the storage, run", annotate))
}

/// Returns what a BackupDefaults needs for the test of its storage to pass. A draft that enables the
/// test needs nothing.
pub(crate) fn storage_step(object: &Object) -> Option<String> {
    if let Some(step) = enabling_step(object) {
        return Some(step.for_any_reader());
    }

    let conditions = object.at(&["status", "conditions"]).and_then(Value::as_array);
    let failure = conditions
        .into_iter()
        .flatten()
        .find(|condition| condition["type"] == STORAGE_REACHABLE && condition["status"] == "False");
    match failure.and_then(|condition| condition["message"].as_str()) {
        Some(message) => Some(format!("repair the test of the storage: {message}")),
        None if object.uid().is_none() => None,
        None => Some("wait for the test of the storage, which takes a few seconds".to_owned()),
    }
}
