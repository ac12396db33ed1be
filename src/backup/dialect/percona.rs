//! Logic shared by the Percona operators for MySQL and MongoDB, which have named storages and
//! schedule entries that refer to them.

use serde_json::{Map, Value, json};

use super::case::{Case, Proposal};
use super::release::Release;
use crate::backup::injection::{Left, Why};
use crate::object::{Field, Unreadable};

/// Keys that backup jobs read from the storage Secret.
pub(super) const KEYS: &[&str] = &["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"];

/// The storage that backups are written to.
pub(super) enum Storage<'a> {
    /// The storage that firebreak injects.
    Ours,
    /// A storage that the user defined.
    Theirs(&'a str, Field<'a>),
}

impl Storage<'_> {
    pub(super) fn name<'n>(&'n self, case: &'n Case<'_>) -> &'n str {
        match self {
            Self::Ours => &case.one.spec.storage.name,
            Self::Theirs(name, _) => name,
        }
    }
}

/// Selects a user-defined storage: the one with the name from the defaults, or else the only one.
pub(super) fn theirs<'a>(
    case: &Case<'_>,
    backup: &Field<'a>,
    list: &str,
    proposal: &mut Proposal,
) -> Result<Option<Storage<'a>>, Left> {
    let found = backup.get("storages").entries()?;
    let ours = case.one.spec.storage.name.as_str();
    let named = found.iter().find(|(name, _)| *name == ours);
    match (named, found.as_slice()) {
        (Some((name, field)), _) | (None, [(name, field)]) => {
            Ok(Some(Storage::Theirs(name, field.clone())))
        }
        (None, several) => {
            if !backup.get(list).is_set() {
                proposal.off(format!(
                    "{}: not added, because spec.backup.storages has {} storages and none is named {ours:?}",
                    backup.get(list).path(),
                    several.len()
                ));
            }
            Ok(None)
        }
    }
}

/// Checks that every storage that `list` or `pitr` refers to is defined. Otherwise the operator
/// rejects the database.
pub(super) fn names_known_storages(backup: &Field<'_>, list: &str) -> Result<(), Left> {
    match dangling(backup, list)? {
        Some(problem) => {
            let message = format!("{problem}; no backups are added");
            Err(Left::new(Why::Incomplete, message))
        }
        None => Ok(()),
    }
}

/// Describes a reference to an undefined storage, unless backups are disabled.
pub(super) fn unknown_storage(backup: &Field<'_>, list: &str) -> Option<String> {
    let off = backup.get("enabled").boolean() == Ok(Some(false));
    let found = dangling(backup, list).ok().flatten();
    found.filter(|_| !off)
}

fn dangling(backup: &Field<'_>, list: &str) -> Result<Option<String>, Unreadable> {
    let storages = backup.get("storages").entries()?;
    let entries = backup.get(list).items()?;
    let mut named: Vec<Field<'_>> = entries.iter().map(|it| it.get("storageName")).collect();
    let pitr = backup.get("pitr");
    if pitr.get("enabled").boolean()? == Some(true) {
        named.push(pitr.get("storageName"));
    }
    for field in named {
        if let Some(name) = field.text()?
            && !name.is_empty()
            && storages.iter().all(|(known, _)| *known != name)
        {
            let path = field.path();
            let problem = format!("{path}: {name:?} is not in spec.backup.storages");
            return Ok(Some(problem));
        }
    }
    Ok(None)
}

/// Whether the user set `list` to an empty list. That means they want no backups, and logs alone
/// cannot restore anything.
pub(super) fn is_declined(list: &Field<'_>, proposal: &mut Proposal) -> Result<bool, Left> {
    let declined = list.is_set() && list.items()?.is_empty();
    if declined {
        proposal.off(format!(
            "{} is empty: left unchanged, so no backups are taken",
            list.path()
        ));
    }
    Ok(declined)
}

/// Whether both the CRD schema and this `crVersion` support `retention`. If not, entries use
/// `keep`.
pub(super) fn retains(case: &Case<'_>, list: &str, since: Release) -> Result<bool, Left> {
    Ok(case.schema.has(&format!("{list}[].retention.count"))
        && case.cr_version_is_at_least(since)?)
}

/// Builds `storages` with a single entry, whose `prefix` is the path of this database.
pub(super) fn storages(case: &Case<'_>, proposal: &mut Proposal) -> Result<Value, Left> {
    proposal.warnings.extend(case.secret(KEYS)?);
    let storage = &case.one.spec.storage;
    let mut s3 = case.s3();
    s3.insert("bucket".to_owned(), json!(storage.s3.bucket));
    s3.insert("prefix".to_owned(), json!(case.place()?));
    let mut entry = Map::new();
    entry.insert("type".to_owned(), json!("s3"));
    if let Some(verify) = storage.s3.verify_tls {
        if case.schema.has("spec.backup.storages{}.verifyTLS") {
            entry.insert("verifyTLS".to_owned(), json!(verify));
        } else if case
            .schema
            .has("spec.backup.storages{}.s3.insecureSkipTLSVerify")
        {
            s3.insert("insecureSkipTLSVerify".to_owned(), json!(!verify));
        } else {
            proposal.warn("spec.backup.storages: storage.s3.verifyTls is ignored, because this release has no field for it");
        }
    }
    entry.insert("s3".to_owned(), Value::Object(s3));
    let mut storages = Map::new();
    storages.insert(storage.name.clone(), Value::Object(entry));
    Ok(Value::Object(storages))
}

/// Adds the `overrides` for this kind to an existing section, if anything else is being added to
/// it.
pub(super) fn fill_overrides(case: &Case<'_>, proposal: &mut Proposal) {
    if proposal.additions.is_empty() {
        return;
    }
    let (overrides, unknown) = case.overrides(&["spec", "backup"]);
    for (key, value) in overrides {
        proposal.add(&["spec", "backup", &key], value);
    }
    proposal.warnings.extend(unknown);
}

/// Adds the complete section, including `overrides`, as a single addition.
pub(super) fn add_section(
    case: &Case<'_>,
    mut section: Map<String, Value>,
    proposal: &mut Proposal,
) {
    let (overrides, unknown) = case.overrides(&["spec", "backup"]);
    section.extend(overrides);
    proposal.warnings.extend(unknown);
    proposal.add(&["spec", "backup"], Value::Object(section));
}
