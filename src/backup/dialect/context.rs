//! Input and output types of dialects.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::Dialect;
use super::names::{companion_name, is_companion_name};
use super::release::Release;
use crate::api::backup_defaults::{MissingSecret, ScheduleSpec};
use crate::backup::context::STORAGE_REACHABLE;
use crate::backup::context::{ClusterLookup, SecretState};
use crate::backup::defaults::CompiledDefaults;
use crate::backup::injection::{BackupSkip, BackupSkipReason, truncate_warning};
use crate::backup::merge::Additions;
use crate::backup::schema::Schema;
use crate::backup::validate::is_path_segment;
use crate::backup::{cadence, stamp};
use crate::base::object::{Field, Object, Unreadable};
use crate::base::request::Request;

/// Annotation that overrides `storage.epoch` for one database.
const BACKUP_PATH_EPOCH_ANNOTATION: &str = "firebreak.dev/backup-epoch";

/// Label that marks the objects that firebreak creates.
const MANAGED_BY: &str = "app.kubernetes.io/managed-by";

/// A database that is a candidate for injection, with its defaults, CRD schema and cluster state.
#[derive(Clone, Copy)]
pub(crate) struct DialectContext<'a> {
    pub(crate) dialect: &'static Dialect,
    pub(crate) object: &'a Object,
    /// The stored database on update, and otherwise `object`.
    stored: &'a Object,
    pub(crate) namespace: &'a str,
    pub(crate) name: &'a str,
    pub(crate) defaults: &'a CompiledDefaults,
    pub(crate) schema: &'a Schema,
    pub(crate) cluster: &'a dyn ClusterLookup,
}

/// The additions that a dialect proposes.
#[derive(Debug, Default)]
pub(crate) struct Proposal {
    pub(crate) additions: Additions,
    pub(crate) warnings: Vec<String>,
    /// Whether the operator restarts a running database to apply the additions.
    pub(crate) restarts: bool,
    /// Whether the additions are hard to take back, so that `onUpdate: Inject` does not add them to
    /// a database that is older than its defaults.
    pub(crate) is_permanent: bool,
    /// Reason to report if there are no additions.
    pub(crate) skip: Option<BackupSkip>,
}

/// Separate objects that schedule the backups of a database.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Companions {
    /// Manifests of the objects.
    pub objects: Vec<Value>,
    /// Name of the BackupDefaults that they are generated from.
    pub(crate) defaults: Option<String>,
    /// Warnings for the owner of the database, each a single line of fewer than 256 characters.
    pub warnings: Vec<String>,
}

impl Companions {
    pub(crate) fn warn(&mut self, warning: impl Into<String>) {
        self.warnings.push(truncate_warning(warning.into()));
    }
}

impl Proposal {
    pub(crate) fn add(&mut self, path: &[&str], value: Value) {
        self.additions.add(path, value);
    }

    pub(crate) fn warn(&mut self, warning: impl Into<String>) {
        self.warnings.push(warning.into());
    }

    /// Records that a field is left unchanged, and warns the user with `reason`.
    pub(crate) fn warn_unchanged(&mut self, reason: impl Into<String>) {
        let reason = reason.into();
        self.warnings.push(reason.clone());
        self.skip.get_or_insert(BackupSkip::new(BackupSkipReason::Off, reason));
    }
}

impl From<Unreadable> for BackupSkip {
    fn from(problem: Unreadable) -> Self {
        Self::new(BackupSkipReason::Unreadable, problem.to_string())
    }
}

/// Returns the skip for a backup section that the operator would reject because of `field`.
pub(crate) fn incomplete(field: &Field<'_>, reason: &str) -> BackupSkip {
    let message = format!("{}: {reason}", field.path());
    BackupSkip::new(BackupSkipReason::Incomplete, message)
}

impl<'a> DialectContext<'a> {
    pub(crate) fn new(
        request: &'a Request,
        object: &'a Object,
        dialect: &'static Dialect,
        defaults: &'a CompiledDefaults,
        schema: &'a Schema,
        cluster: &'a dyn ClusterLookup,
    ) -> Self {
        let name = match object.reference().name.as_str() {
            "" => &request.target.name,
            name => name,
        };
        Self {
            dialect,
            object,
            stored: request.old_object.as_ref().unwrap_or(object),
            namespace: &request.target.namespace,
            name,
            defaults,
            schema,
            cluster,
        }
    }

    pub(crate) fn spec(&self) -> Field<'a> {
        self.object.spec()
    }

    /// Returns the name of the database. Fails if the API server has not generated it yet.
    pub(crate) fn require_name(&self) -> Result<&'a str, BackupSkip> {
        if self.name.is_empty() {
            let message = "metadata.name: empty, but required for a unique backup path";
            return Err(BackupSkip::new(BackupSkipReason::Unknown, message));
        }
        Ok(self.name)
    }

    /// Returns the epoch from the database's annotation or else from the defaults, or `None` if
    /// neither sets one.
    pub(crate) fn pinned_epoch(&self) -> Result<Option<&'a str>, BackupSkip> {
        let annotated = self.object.annotation(BACKUP_PATH_EPOCH_ANNOTATION);
        let epoch = annotated.or(self.defaults.spec.storage.epoch.as_deref());
        match epoch {
            Some(epoch) if !is_path_segment(epoch) => {
                let message = format!(
                    "metadata.annotations[{BACKUP_PATH_EPOCH_ANNOTATION:?}]: {epoch:?}, expected letters, digits, '-', '_' and '.'"
                );
                Err(BackupSkip::new(BackupSkipReason::Unreadable, message))
            }
            Some(epoch) => Ok(Some(epoch)),
            None => Ok(None),
        }
    }

    /// Returns the path segment that distinguishes this database from others of the same name.
    pub(crate) fn unique_segment(&self) -> Result<String, BackupSkip> {
        let epoch = self.pinned_epoch()?.map(|it| format!("{it}-"));
        Ok(epoch.unwrap_or_default() + &stamp::of(self.stored))
    }

    /// Returns the path of this database within the bucket.
    pub(crate) fn storage_path(&self) -> Result<String, BackupSkip> {
        self.path_ending_in(&self.unique_segment()?)
    }

    /// Returns the path that the prefix of the defaults and `segment` form.
    pub(crate) fn path_ending_in(&self, segment: &str) -> Result<String, BackupSkip> {
        let prefix = self.defaults.spec.storage.s3.prefix.as_deref();
        let prefix = prefix.unwrap_or("{namespace}/{name}");
        let prefix =
            prefix.replace("{namespace}", self.namespace).replace("{name}", self.require_name()?);
        Ok(format!("{prefix}/{segment}"))
    }

    /// Checks that the storage Secret exists and has `keys`. If not, returns a warning with
    /// `missingSecret: Inject`, and fails otherwise.
    pub(crate) fn check_secret(&self, keys: &[&str]) -> Result<Option<String>, BackupSkip> {
        self.check_named_secret(&self.defaults.spec.storage.s3.credentials_secret, keys)
    }

    /// Checks that the Secret `name` exists and has `keys`.
    pub(crate) fn check_named_secret(
        &self,
        name: &str,
        keys: &[&str],
    ) -> Result<Option<String>, BackupSkip> {
        self.check_secret_with(name, |present| {
            let missing = keys.iter().filter(|key| !present.contains(**key));
            let missing: Vec<&str> = missing.copied().collect();
            (!missing.is_empty()).then(|| format!("has no key {}", missing.join(" and ")))
        })
    }

    /// Checks that the storage Secret has a key that ends in `suffix`. Other files are not read.
    pub(crate) fn check_secret_file(&self, suffix: &str) -> Result<Option<String>, BackupSkip> {
        self.check_secret_with(&self.defaults.spec.storage.s3.credentials_secret, |present| {
            let any = present.iter().any(|key| key.ends_with(suffix));
            (!any).then(|| format!("has no key that ends in {suffix}, and other keys are ignored"))
        })
    }

    fn check_secret_with(
        &self,
        name: &str,
        check_keys: impl Fn(&BTreeSet<String>) -> Option<String>,
    ) -> Result<Option<String>, BackupSkip> {
        let secret = format!("Secret {}/{name}", self.namespace);
        let check_ca = |present: &BTreeSet<String>| {
            let key = self.defaults.ca_key_in(name)?;
            (!present.contains(key)).then(|| format!("has no key {key}"))
        };
        let problem = match self.cluster.secret(self.namespace, name) {
            SecretState::Absent => format!("{secret} does not exist"),
            SecretState::Unknown => format!("cannot determine whether {secret} exists"),
            SecretState::Keyless => return Ok(None),
            SecretState::Present(present) => {
                match check_keys(&present).or_else(|| check_ca(&present)) {
                    None => return Ok(None),
                    Some(missing) => format!("{secret} {missing}"),
                }
            }
        };
        match self.defaults.spec.missing_secret {
            MissingSecret::Skip => {
                let message = problem.clone();
                Err(BackupSkip::new(BackupSkipReason::Secret, message))
            }
            MissingSecret::Inject => {
                Ok(Some(format!("{problem}; backups will fail without the credentials")))
            }
        }
    }

    /// Builds a companion object without its spec. The labels of the database are not copied,
    /// because a tool that tracks objects by label would adopt the companion and prune it.
    pub(crate) fn companion(&self, api_version: &str, kind: &str, schedule: &str) -> Value {
        let mut metadata = json!({
            "name": companion_name(self.name, schedule),
            "namespace": self.namespace,
            "labels": {MANAGED_BY: "firebreak"},
        });
        let uid = self.object.root().get("metadata").get("uid");
        // An owner reference without a UID would be rejected.
        if let Ok(Some(uid)) = uid.string() {
            metadata["ownerReferences"] = json!([{
                "apiVersion": self.object.reference().api_version(),
                "kind": self.dialect.kind,
                "name": self.name,
                "uid": uid,
                "controller": false,
                "blockOwnerDeletion": false,
            }]);
        }
        json!({"apiVersion": api_version, "kind": kind, "metadata": metadata})
    }

    /// Whether `object` is a companion that firebreak created for this database.
    pub(crate) fn is_managed(&self, object: &Object) -> bool {
        object.label(MANAGED_BY) == Some("firebreak")
            && is_companion_name(&object.reference().name, self.name)
    }

    /// Checks that the user has none of their own among the scheduled backup objects `existing`.
    /// Only one that is not suspended replaces the companions.
    pub(crate) fn check_no_own_schedule<'o>(
        &self,
        existing: impl Iterator<Item = &'o Object>,
        is_suspended: fn(&Object) -> bool,
    ) -> Result<(), BackupSkip> {
        let own = existing.filter(|it| !self.is_managed(it));
        let Some(own) = own.min_by_key(|it| is_suspended(it)) else {
            return Ok(());
        };
        let reason =
            if is_suspended(own) { BackupSkipReason::Off } else { BackupSkipReason::Complete };
        let own = own.reference();
        let message = format!("the database already has {} {}", own.kind, own.name);
        Err(BackupSkip::new(reason, message))
    }

    /// Checks that the storage was verified to be reachable. Logs that cannot be archived fill the
    /// disk until the database stops.
    pub(crate) fn check_storage_reachable(&self) -> Result<(), BackupSkip> {
        if self.cluster.is_reachable(&self.defaults.name) {
            return Ok(());
        }
        let message = format!(
            "the storage of {} has not been verified to be reachable, and logs that cannot be \
             archived fill the disk; apply the BackupDefaults, and wait for their condition {STORAGE_REACHABLE}",
            self.defaults
        );
        Err(BackupSkip::new(BackupSkipReason::Storage, message))
    }

    /// Renders a schedule of the defaults in the operator's cron syntax, with jitter applied.
    pub(crate) fn cron(&self, schedule: &ScheduleSpec) -> Result<String, BackupSkip> {
        let jitter = self.defaults.spec.jitter_minutes;
        let offset = cadence::jitter_offset(self.namespace, self.name, jitter);
        let rendered = self.dialect.cron_syntax.render(&schedule.schedule, offset);
        rendered.map_err(|accepted| {
            let message = format!(
                "schedule {:?} of {} is not supported by {}, expected {accepted}",
                schedule.schedule, self.defaults, self.dialect.kind
            );
            BackupSkip::new(BackupSkipReason::Impossible, message)
        })
    }

    /// Returns a field of the `overrides` for this kind, verbatim.
    pub(crate) fn override_field(&self, key: &str) -> Option<&'a Value> {
        self.defaults.overrides_for(self.dialect)?.get(key)
    }

    /// Returns the `overrides` for this kind that are valid under `section` of the CRD schema, and
    /// a warning for each one that is not.
    pub(crate) fn overrides(&self, section: &[&str]) -> (Map<String, Value>, Vec<String>) {
        let mut valid = Map::new();
        let mut warnings = Vec::new();
        for (key, value) in self.defaults.overrides_for(self.dialect).into_iter().flatten() {
            let mut path: Vec<String> = section.iter().map(|key| (*key).to_owned()).collect();
            path.push(key.clone());
            if self.schema.violations(&path, value).is_empty() {
                valid.insert(key.clone(), value.clone());
            } else {
                let path = path.join(".");
                warnings.push(format!(
                    "override {path} of {} does not match the CRD schema of this database and is not added",
                    self.defaults
                ));
            }
        }
        (valid, warnings)
    }

    /// Returns the credentials, region and endpoint in the format of the Percona operators' S3
    /// storage.
    pub(crate) fn s3_settings(&self) -> Map<String, Value> {
        let s3 = &self.defaults.spec.storage.s3;
        let mut map = Map::new();
        map.insert("credentialsSecret".to_owned(), json!(s3.credentials_secret));
        for (key, value) in [("region", &s3.region), ("endpointUrl", &s3.endpoint_url)] {
            if let Some(value) = value {
                map.insert(key.to_owned(), json!(value));
            }
        }
        map.extend(self.defaults.ca_selector().map(|ca| ("caBundle".to_owned(), ca)));
        map
    }

    /// Returns the interval between log uploads, in seconds.
    pub(crate) fn pitr_interval_secs(&self) -> Option<u64> {
        let interval = self.defaults.spec.point_in_time.as_ref()?.interval?;
        Some(interval.0.as_secs().max(1))
    }

    /// Builds the `retention` field that keeps `keep` backups. With `deleteFromStorage`, any
    /// deletion of a Backup object deletes its data, also that of its namespace.
    pub(crate) fn retention(&self, keep: u32) -> Value {
        let deletes = self.defaults.spec.storage.delete_data.unwrap_or(false);
        json!({"type": "count", "count": keep, "deleteFromStorage": deletes})
    }

    /// Whether `spec.crVersion` is at least `minimum`. An unset value means the operator's own
    /// version, and passes.
    pub(crate) fn cr_version_is_at_least(&self, minimum: Release) -> Result<bool, BackupSkip> {
        let field = self.spec().get("crVersion");
        match field.string()? {
            None | Some("") => Ok(true),
            Some(text) => Release::parse(text)
                .map(|release| release >= minimum)
                .ok_or_else(|| field.unreadable("a release such as \"1.19.0\"").into()),
        }
    }
}
