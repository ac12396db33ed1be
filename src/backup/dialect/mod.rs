//! The interface through which backup defaults are added to an operator's databases.

pub(crate) mod context;
pub(crate) mod names;
mod prerequisites;
pub(crate) mod release;

use std::fmt;

use serde_json::Value;

pub(crate) use context::Companions;
pub(crate) use context::{DialectContext, Proposal};
pub(crate) use names::is_companion_name;
pub(crate) use prerequisites::{
    Prerequisites, VERIFY_STORAGE, enabling_step, needs_verified_storage, storage_step,
};

use super::cadence::CronSyntax;
use super::context::ClusterLookup;
use super::injection::{BackupSkip, Injection};
use super::merge::is_blank;
use crate::api::backup_defaults::BackupDefaultsSpec;
use crate::base::object::{Field, Object};
use crate::base::request::Request;
use crate::operators::DatabaseOperator;

/// The backup configuration format of one operator.
#[derive(Clone, Copy)]
pub(crate) struct Dialect {
    /// API group.
    pub(crate) group: &'static str,
    /// Kind.
    pub(crate) kind: &'static str,
    /// Supported API versions.
    pub(crate) versions: &'static [&'static str],
    /// Cron syntax that the operator accepts.
    pub(crate) cron_syntax: CronSyntax,
    /// Database kinds that create objects of this kind as their components.
    pub(crate) parent_kinds: &'static [&'static str],
    /// Objects that restore a database of this kind in place.
    pub(crate) restores: Option<RestoreKind>,
    /// Returns why a database is inactive, for example paused or a standby.
    pub(crate) inactive_reason: fn(&Object) -> Option<String>,
    /// Returns a field of the defaults that the operator can never support, and the accepted
    /// values.
    pub(crate) unsupported_setting: fn(&BackupDefaultsSpec) -> Option<(&'static str, &'static str)>,
    /// Returns a caveat about how the operator handles the defaults.
    pub(crate) caveat: fn(&BackupDefaultsSpec) -> Option<String>,
    /// Computes the additions to a database.
    pub(crate) propose: fn(&DialectContext<'_>) -> Result<Proposal, BackupSkip>,
    /// Computes the companion objects that schedule the backups of a database.
    pub(crate) companions: fn(&DialectContext<'_>) -> Result<Companions, BackupSkip>,
    /// Returns a conflict between the backup fields of a `spec` that the operator would reject.
    /// Conflicts arise when the user changes some fields after others were injected.
    pub(crate) find_conflict: fn(&Field<'_>) -> Option<String>,
    /// Interprets a database without its injected settings. The second argument is the stored
    /// database with them.
    pub(crate) owner_settings: fn(&Object, &Object) -> OwnerSettings,
    /// Returns why the backups that a database names cannot work in this cluster.
    pub(crate) check_prerequisites: Option<DatabaseCheck>,
    /// Looks up `spec.backup.image`, if the operator has that field.
    pub(crate) backup_image: Option<ImageLookup>,
    /// Returns why a database has no backups.
    pub(crate) unprotected_reason: fn(&Object, &dyn ClusterLookup) -> Option<String>,
    pub(crate) extras: Extras,
}

/// The parts of a dialect that only some operators have.
#[derive(Clone, Copy)]
pub(crate) struct Extras {
    /// Keys of the storage Secret. One that starts with `*` is a suffix.
    pub(crate) secret_keys: &'static [&'static str],
    /// Whether it gets no backups before its storage is verified, because its log would fill the disk.
    pub(crate) needs_verified_storage: bool,
    /// Returns the steps of its own that the defaults lack for all namespaces.
    pub(crate) missing_everywhere: fn(Prerequisites<'_>) -> Vec<String>,
    /// Returns the steps that the defaults lack in one namespace.
    pub(crate) missing_in: fn(Prerequisites<'_>, &str) -> Vec<String>,
    /// Returns the object that describes the store of a namespace, if one is needed and missing.
    pub(crate) missing_store: fn(Prerequisites<'_>, &str) -> Option<Value>,
    /// API group and kind of its companion objects.
    pub(crate) companion_kinds: &'static [(&'static str, &'static str)],
    /// JSON pointers to the fields in the spec of a companion that the operator lets no update change.
    pub(crate) immutable_fields: &'static [&'static str],
    /// Whether a companion has to wait until the operator has restarted the members of this database.
    pub(crate) awaits_rollout: fn(&Object, &Value) -> bool,
    /// API group and kind of the other objects that it looks up.
    pub(crate) other_kinds: &'static [(&'static str, &'static str)],
    /// JSON pointers to the versions that the backup image depends on.
    pub(crate) image_depends_on: &'static [&'static str],
    /// End of the JSON pointer to a list whose entries server-side apply merges by name.
    pub(crate) merged_list: Option<&'static str>,
    /// Adds the warnings about the object of a request as it will be stored, which may be of any kind.
    pub(crate) warn: fn(&Request, &dyn ClusterLookup, &mut Injection),
}

/// The keys in which most operators expect their S3 credentials.
pub(crate) const SECRET_KEYS: &[&str] = &["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"];

impl Extras {
    pub(crate) const NONE: Self = Self {
        secret_keys: SECRET_KEYS,
        needs_verified_storage: false,
        missing_everywhere: |_| Vec::new(),
        missing_in: |needs, namespace| Vec::from_iter(needs.storage_secret_step(namespace)),
        missing_store: |_, _| None,
        companion_kinds: &[],
        immutable_fields: &[],
        awaits_rollout: |_, _| false,
        other_kinds: &[],
        image_depends_on: &[],
        merged_list: None,
        warn: |_, _, _| {},
    };
}

/// Whether a companion has to wait until the operator has restarted the members of a database.
pub(crate) fn plugin_rollout(database: &Object, companion: &Value) -> bool {
    Dialect::all().any(|dialect| (dialect.extras.awaits_rollout)(database, companion))
}

pub(crate) type DatabaseCheck = fn(&Object, &dyn ClusterLookup) -> Option<String>;
pub(crate) type ImageLookup = for<'a> fn(&DialectContext<'a>) -> Result<&'a str, BackupSkip>;

/// The meaning of the backup settings that the owner of a database wrote.
#[derive(Debug, Default)]
pub(crate) struct OwnerSettings {
    pub(crate) intent: Intent,
    /// JSON pointers of the fields that cannot be removed, because these settings or the operator
    /// need them.
    pub(crate) needs: Vec<String>,
}

/// The owner's decision about backups.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Intent {
    /// The owner has no settings, or only adjusts the injected ones.
    #[default]
    Unspecified,
    /// The owner has configured backups to a storage of their own.
    Own,
    /// The owner has turned backups off.
    Disabled,
}

impl Intent {
    pub(crate) fn new(is_disabled: bool, has_own: bool) -> Self {
        match (is_disabled, has_own) {
            (true, _) => Self::Disabled,
            (false, true) => Self::Own,
            (false, false) => Self::Unspecified,
        }
    }
}

/// Whether a field is neither missing nor an empty list or map.
pub(crate) fn has_content(field: &Field<'_>) -> bool {
    field.value().is_some_and(|it| !is_blank(it))
}

/// A kind of object that restores a database in place.
#[derive(Clone, Copy)]
pub(crate) struct RestoreKind {
    /// Kind, in the same API group as the database.
    pub(crate) kind: &'static str,
    /// JSON pointer to the name of the database.
    pub(crate) database_pointer: &'static str,
    /// Returns whether a restore has finished.
    pub(crate) is_finished: fn(&Object) -> bool,
}

impl Dialect {
    /// Returns the dialects of all operators that support backup injection.
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> + Clone {
        DatabaseOperator::all().filter_map(|operator| operator.dialect.as_ref())
    }

    pub(super) fn missing_prerequisite(
        &self,
        database: &Object,
        cluster: &dyn ClusterLookup,
    ) -> Option<String> {
        self.check_prerequisites?(database, cluster)
    }

    /// Returns the dialect for the group and kind of `object`, regardless of its version.
    pub(crate) fn of(object: &Object) -> Option<&'static Self> {
        Self::all().find(|it| object.is(it.group, it.kind))
    }

    /// Whether `text` is `Kind` or `Kind.group` for this dialect.
    pub(crate) fn is_named(&self, text: &str) -> bool {
        let group = text.strip_prefix(self.kind);
        group.is_some_and(|rest| rest.is_empty() || rest.strip_prefix('.') == Some(self.group))
    }
}

impl PartialEq for Dialect {
    fn eq(&self, other: &Self) -> bool {
        (self.group, self.kind) == (other.group, other.kind)
    }
}

impl Eq for Dialect {}

impl fmt::Debug for Dialect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.kind, self.group)
    }
}

/// Whether the state of a restore, at `pointer`, is one of `states`.
pub(crate) fn has_state(restore: &Object, pointer: &str, states: &[&str]) -> bool {
    let state = restore.value().pointer(pointer).and_then(Value::as_str);
    state.is_some_and(|state| states.contains(&state))
}

/// For operators that support every setting of the defaults.
pub(crate) fn no_unsupported_setting(
    _: &BackupDefaultsSpec,
) -> Option<(&'static str, &'static str)> {
    None
}

/// For operators without caveats.
pub(crate) fn no_caveat(_: &BackupDefaultsSpec) -> Option<String> {
    None
}

/// For operators whose injected fields refer to no other fields.
pub(crate) fn no_conflict(_: &Field<'_>) -> Option<String> {
    None
}

/// For operators that need no companion objects.
#[expect(
    clippy::unnecessary_wraps,
    reason = "must match the signature of `Dialect::companions`, which can fail for other operators"
)]
pub(crate) fn no_companions(_: &DialectContext<'_>) -> Result<Companions, BackupSkip> {
    Ok(Companions::default())
}

/// Returns a reason if `spec.pause` is true.
pub(crate) fn paused_reason(object: &Object) -> Option<String> {
    let paused = object.spec().get("pause").boolean() == Ok(Some(true));
    paused.then(|| "spec.pause is true".to_owned())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn empty_spec_has_no_conflict_in_any_dialect() {
        let value = json!({});
        let spec = Field::at("spec", &value);
        for dialect in Dialect::all() {
            assert_eq!((dialect.find_conflict)(&spec), None, "{dialect:?}");
        }
    }

    #[test]
    fn debug_output_is_a_valid_kind_name() {
        for dialect in Dialect::all() {
            let shown = format!("{dialect:?}");
            assert!(dialect.is_named(&shown), "{} as {shown:?}", dialect.kind);
        }
    }
}
