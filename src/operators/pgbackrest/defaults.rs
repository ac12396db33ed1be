//! pgBackRest configuration, shared by the Crunchy and Percona operators for PostgreSQL.
//!
//! pgBackRest requires TLS, takes a host instead of a URL, and retains a single count of full
//! backups. Archiving starts with the database, so unreachable storage fills the disk until the
//! primary stops.

use serde_json::{Map, Value, json};

use crate::backup::Prerequisites;
use crate::backup::cadence::by_frequency;
use crate::backup::dialect::Extras;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::{Intent, OwnerSettings};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::{Field, Object};

/// Builds the `pgbackrest` section with one repository.
pub(in crate::operators) fn build_section(
    ctx: &DialectContext<'_>,
    proposal: &mut Proposal,
) -> Result<Map<String, Value>, BackupSkip> {
    let s3 = &ctx.defaults.spec.storage.s3;
    let endpoint = endpoint(ctx)?;
    let region = s3.region.as_deref().ok_or_else(|| {
        let message =
            format!("storage.s3.region of {}: missing, and pgBackRest requires one", ctx.defaults);
        BackupSkip::new(BackupSkipReason::Impossible, message)
    })?;
    ctx.check_storage_reachable()?;
    proposal.warnings.extend(ctx.check_secret_file(".conf")?);
    let path = format!("/{}", ctx.storage_path()?);
    let mut global = Map::new();
    let mut option = |name: &str, value: &str| {
        global.insert(format!("repo1-{name}"), json!(value));
    };
    option("path", &path);
    if s3.endpoint_url.is_some() {
        option("s3-uri-style", "path");
    }
    if s3.verify_tls == Some(false) {
        option("s3-verify-tls", "n");
    }
    if let Some(key) = ctx.defaults.ca_key() {
        // The operator mounts every key of the Secret in this directory.
        option("storage-ca-file", &format!("/etc/pgbackrest/conf.d/{key}"));
    }
    let (schedules, keep) = schedules(ctx, proposal)?;
    option("retention-full", &keep.to_string());
    option("retention-full-type", "count");
    let mut section = Map::new();
    section.insert("global".to_owned(), Value::Object(global));
    section
        .insert("configuration".to_owned(), json!([{"secret": {"name": s3.credentials_secret}}]));
    section.insert(
        "repos".to_owned(),
        json!([{
            "name": "repo1",
            "s3": {"bucket": s3.bucket, "endpoint": endpoint, "region": region},
            "schedules": schedules,
        }]),
    );
    Ok(section)
}

/// Adds the section, with the `overrides` as its siblings. This makes the operator restart the
/// database.
pub(in crate::operators) fn add_section(
    ctx: &DialectContext<'_>,
    section: Map<String, Value>,
    proposal: &mut Proposal,
) {
    let (overrides, warnings) = ctx.overrides(&["spec", "backups"]);
    let mut backups = Map::new();
    backups.insert("pgbackrest".to_owned(), Value::Object(section));
    backups.extend(overrides);
    proposal.warnings.extend(warnings);
    proposal.add(&["spec", "backups"], Value::Object(backups));
    proposal.restarts = true;
}

/// Returns the host of the S3 endpoint.
fn endpoint(ctx: &DialectContext<'_>) -> Result<String, BackupSkip> {
    let s3 = &ctx.defaults.spec.storage.s3;
    let Some(url) = s3.endpoint_url.as_deref() else {
        let region = s3.region.as_deref().unwrap_or("us-east-1");
        return Ok(format!("s3.{region}.amazonaws.com"));
    };
    let host = url.strip_prefix("https://").ok_or_else(|| {
        let message =
            format!("storage.s3.endpointUrl {url:?} of {}: pgBackRest requires TLS", ctx.defaults);
        BackupSkip::new(BackupSkipReason::Storage, message)
    })?;
    Ok(host.trim_end_matches('/').to_owned())
}

/// Returns the repository's schedules and the number of full backups to keep. The most frequent
/// schedule takes incremental backups, and the next one takes full backups. A single schedule takes
/// full backups.
fn schedules(
    ctx: &DialectContext<'_>,
    proposal: &mut Proposal,
) -> Result<(Value, u32), BackupSkip> {
    let sorted = by_frequency(&ctx.defaults.spec.schedules);
    let cron = |index: usize| sorted.get(index).map(|it| ctx.cron(it)).transpose();
    let Some(full) = sorted.get(1).or(sorted.first()) else {
        return Ok((json!({}), 1));
    };
    let schedules = match (cron(0)?, cron(1)?) {
        (Some(most_frequent), Some(full)) => json!({"incremental": most_frequent, "full": full}),
        (most_frequent, _) => json!({"full": most_frequent}),
    };
    if sorted.len() > 1 {
        let unused: Vec<&str> = sorted.iter().skip(2).map(|it| it.name.as_str()).collect();
        let suffix = if unused.is_empty() {
            String::new()
        } else {
            format!("; {} cannot be configured", unused.join(" and "))
        };
        proposal.warn(format!(
            "repo1: keeps {} full backups of schedule {} and their incremental backups of schedule {}{suffix}",
            full.keep, full.name, sorted[0].name
        ));
    }
    Ok((schedules, full.keep))
}

/// Interprets the owner's part of `spec.backups`. `is_optional` is whether the operator accepts the
/// removal of that section.
pub(crate) fn owner_settings(own: &Object, stored: &Object, is_optional: bool) -> OwnerSettings {
    let backups = own.spec().get("backups");
    let section = backups.get("pgbackrest");
    let repos = section.get("repos").items().unwrap_or_default();
    let is_disabled = backups.get("enabled").boolean() == Ok(Some(false));
    let is_own = |repo: &Field<'_>| is_independent(repo, &section, stored);
    let has_own = !repos.is_empty() && repos.iter().all(is_own);
    let needs = if has_own {
        Some("/spec/backups/pgbackrest/image")
    } else if repos.is_empty() && is_disabled || is_optional && !backups.is_set() {
        None
    } else {
        Some("/spec/backups")
    };
    OwnerSettings {
        intent: Intent::new(is_disabled, has_own),
        needs: needs.map(str::to_owned).into_iter().collect(),
    }
}

/// Whether a repository in the owner's `section` works without the injected credentials and path.
fn is_independent(repo: &Field<'_>, section: &Field<'_>, stored: &Object) -> bool {
    let name = repo.get("name").string().ok().flatten().unwrap_or_default();
    let options = section.get("global").entries().unwrap_or_default();
    let has_option = |part: &str| {
        let mut keys = options.iter().map(|(key, _)| key);
        keys.any(|key| key.starts_with(name) && key.contains(part))
    };
    let s3 = repo.get("s3");
    let is_remote = ["bucket", "endpoint", "region"].iter().all(|key| s3.get(key).is_set())
        || ["gcs", "azure"].iter().any(|key| repo.get(key).is_set());
    let has_credentials = section.get("configuration").is_set() || has_option("-key");
    let injected = stored.value().pointer("/spec/backups/pgbackrest/repos/0/s3");
    let uses_injected_path =
        name == "repo1" && s3.is_set() && s3.value() == injected && !has_option("-path");
    repo.get("volume").is_set() || is_remote && has_credentials && !uses_injected_path
}

/// Warns about a user-defined section that takes no backups. Nothing is ever added inside a user's
/// list.
pub(in crate::operators) fn check_user_section(
    pgbackrest: &Field<'_>,
    proposal: &mut Proposal,
) -> Result<(), BackupSkip> {
    let repos = pgbackrest.get("repos").items()?;
    if repos.is_empty() {
        proposal.warn_unchanged(format!(
            "{}: has no repository and is left unchanged",
            pgbackrest.path()
        ));
    } else if !repos.iter().any(is_scheduled) {
        proposal.warn_unchanged(format!(
            "{}.repos: no repository has schedules; left unchanged, so no further backups are taken",
            pgbackrest.path()
        ));
    }
    Ok(())
}

fn is_scheduled(repo: &Field<'_>) -> bool {
    let schedules = repo.get("schedules").entries().unwrap_or_default();
    schedules.iter().any(|(_, schedule)| schedule.is_set())
}

/// Returns why a `backups` section takes no backups.
pub(crate) fn unprotected_reason(backups: &Field<'_>) -> Option<String> {
    let repos = backups.get("pgbackrest").get("repos").items().unwrap_or_default();
    if repos.is_empty() {
        return Some("spec.backups.pgbackrest.repos has no entry".to_owned());
    }
    let none_scheduled = !repos.iter().any(is_scheduled);
    none_scheduled.then(|| "spec.backups.pgbackrest.repos: no repository has schedules".to_owned())
}

pub(in crate::operators) const EXTRAS: Extras = Extras {
    secret_keys: &["*.conf"],
    needs_verified_storage: true,
    missing_everywhere,
    merged_list: Some("/pgbackrest/repos"),
    ..Extras::NONE
};

fn missing_everywhere(needs: Prerequisites<'_>) -> Vec<String> {
    let s3 = &needs.defaults.spec.storage.s3;
    let mut steps = Vec::new();
    if s3.endpoint_url.as_deref().unwrap_or_default().starts_with("http://") {
        steps.push(
            "use an https URL in spec.storage.s3.endpointUrl, as pgBackRest requires".to_owned(),
        );
    }
    if s3.region.is_none() {
        steps.push("set spec.storage.s3.region, as pgBackRest requires".to_owned());
    }
    steps
}
