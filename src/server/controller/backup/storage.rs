//! Verifies that the storage of a BackupDefaults accepts backups. The leader does this if an
//! annotation requests it.
//!
//! Some operators stop a database whose first backup fails, so those databases get backups only
//! after an object has been written to the bucket and deleted again. The credentials are needed for
//! this check alone and are never cached. They are read from the Secret in the databases' namespaces,
//! or else from one of the same name in firebreak's own.

use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use kube::Client;
use serde_json::json;

use super::bucket::{BucketError, S3Credentials, probe};
use super::credentials::{StorageKeys, read_keys, selected_namespaces};
use super::reconcile::CacheVersion;
use crate::api::backup_defaults::BackupDefaultsStatus;
use crate::api::common::condition::Condition;
use crate::backup::{CompiledDefaults, STORAGE_REACHABLE, VERIFY_STORAGE};
use crate::base::object::Object;
use crate::cluster::k8s::backup::RawClient;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::changes::Changes;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::server::controller::passes::{Pace, Passes};
use crate::server::controller::queue::Requeue;

/// Interval at which the age of the results is checked, while any verification is enabled.
const EXPIRY_INTERVAL: Duration = Duration::from_secs(10);
const PACE: Pace = Pace {
    timeout: Duration::from_mins(10),
    ..Pace::new("backup storage", Duration::from_secs(5))
};
/// Time for which a successful verification is valid.
const SUCCESS_TTL: SignedDuration = SignedDuration::from_hours(24);
/// Time for which a failure is not recorded again, and the delay after one that left a test object
/// in the bucket. Any other is tried again in each pass.
const RETRY_DELAY: SignedDuration = SignedDuration::from_mins(5);
/// Maximum number of different credentials from the databases' namespaces that one test tries.
const MAX_CREDENTIALS: usize = 3;

/// Verifies storage whenever it is due, until cancelled.
pub(crate) async fn verify(
    changes: Changes,
    client: Client,
    namespace: String,
    cache: impl Fn() -> Arc<BackupCache>,
) {
    let mut passes = Passes::new(PACE, [changes]);
    let mut version = CacheVersion::default();
    loop {
        let pass = async {
            let cache = cache();
            let mut requeue = Requeue::Never;
            for defaults in cache.defaults_objects() {
                if defaults.annotation(VERIFY_STORAGE).is_some() {
                    requeue = Requeue::After(EXPIRY_INTERVAL);
                }
                if (is_due(defaults, Timestamp::now()) || may_be_repaired(defaults))
                    && let Err(error) = verify_one(&client, &namespace, defaults, &cache).await
                {
                    let name = &defaults.reference().name;
                    tracing::warn!(name, %error, "failed to record storage verification in BackupDefaults status");
                }
            }
            requeue
        };
        passes.run(|| version.of(cache()), pass).await;
    }
}

/// Whether verification is enabled, and its last result is missing, expired or for another
/// generation.
fn is_due(defaults: &Object, now: Timestamp) -> bool {
    if defaults.annotation(VERIFY_STORAGE) != Some("true") {
        return false;
    }
    let conditions = stored_status(defaults).conditions;
    let last = conditions.iter().find(|it| it.type_ == STORAGE_REACHABLE);
    last.is_none_or(|last| {
        let ttl = if last.status == "True" { SUCCESS_TTL } else { RETRY_DELAY };
        let age = now.duration_since(last.last_transition_time.0);
        last.observed_generation != defaults.generation() || age > ttl || age.is_negative()
    })
}

/// Whether verification is enabled, and has failed in a way that is harmless to repeat.
fn may_be_repaired(defaults: &Object) -> bool {
    defaults.annotation(VERIFY_STORAGE) == Some("true")
        && stored_status(defaults).conditions.iter().any(|condition| {
            condition.type_ == STORAGE_REACHABLE
                && condition.status == "False"
                && condition.reason != "DeleteRefused"
        })
}

async fn verify_one(
    client: &Client,
    namespace: &str,
    defaults: &Object,
    cache: &BackupCache,
) -> Result<(), ApiError> {
    let name = &defaults.reference().name;
    let Some(compiled) = cache.defaults().all().iter().find(|compiled| compiled.name == *name)
    else {
        // The `Ready` condition reports the invalid spec.
        return Ok(());
    };
    let result = probe_storage(client, namespace, compiled, cache).await;
    let mut conditions = stored_status(defaults).conditions;
    let new = condition(&result, defaults.generation(), Timestamp::now());
    let is_repeated = conditions.iter().any(|old| {
        old.type_ == new.type_ && old.reason == new.reason && old.message == new.message
    });
    if is_repeated && !is_due(defaults, Timestamp::now()) {
        return Ok(());
    }
    match &result {
        Ok(_) => tracing::info!(name, "verified storage of BackupDefaults"),
        Err(why) => {
            let reason = why.reason;
            let why = &why.message;
            tracing::warn!(name, reason, why, "failed to verify storage of BackupDefaults");
        }
    }
    conditions.retain(|it| it.type_ != STORAGE_REACHABLE);
    conditions.push(new);
    // The precondition keeps this write and the writer of the rest of the status from overwriting
    // each other.
    let client = DynamicClient::new(client.clone());
    let status = json!({"conditions": conditions});
    match client.merge_status(defaults, &status, true).await {
        // The next pass verifies the updated object.
        Err(error) if error.is_conflict() => Ok(()),
        result => result,
    }
}

fn stored_status(defaults: &Object) -> BackupDefaultsStatus {
    let status = defaults.value().get("status").cloned().unwrap_or(json!({}));
    serde_json::from_value(status).unwrap_or_default()
}

/// Returns the first Secret with which the test passes. One team's wrong Secret thus does not keep
/// backups from the others.
async fn probe_storage(
    client: &Client,
    own_namespace: &str,
    defaults: &CompiledDefaults,
    cache: &BackupCache,
) -> Result<String, BucketError> {
    let storage = &defaults.spec.storage;
    let name = &storage.s3.credentials_secret;
    let api = RawClient(client.clone());
    let mut namespaces = selected_namespaces(defaults, cache);
    namespaces.push(own_namespace.to_owned());
    let mut tried: Vec<StorageKeys> = Vec::new();
    let mut unreadable: Option<String> = None;
    let mut failure: Option<BucketError> = None;
    for namespace in namespaces {
        if tried.len() >= MAX_CREDENTIALS && namespace != own_namespace {
            continue;
        }
        let keys = match read_keys(&api, &namespace, defaults).await {
            Ok(Some(keys)) if !tried.contains(&keys) => keys,
            other => {
                unreadable = unreadable.or(other.err());
                continue;
            }
        };
        tried.push(keys.clone());
        let secret = format!("Secret {namespace}/{name}");
        let credentials = S3Credentials { id: keys.id, secret: keys.secret };
        let ca = keys.ca.as_deref();
        let Err(error) = probe(&storage.s3, credentials, &storage.name, ca).await else {
            return Ok(secret);
        };
        // A test object that stays in the bucket must delay the next test.
        if failure.is_none() || error.reason == "DeleteRefused" {
            let message = format!("with {secret}: {}", error.message);
            failure = Some(BucketError { reason: error.reason, message });
        }
    }
    let message = unreadable.unwrap_or_else(|| {
        format!("Secret {name} not found; create it in the namespace of each database")
    });
    Err(failure.unwrap_or(BucketError { reason: "NoKeys", message }))
}

/// Builds the storage condition. `lastTransitionTime` is the time of this check, not of the last
/// change, because it determines when the result expires.
fn condition(
    result: &Result<String, BucketError>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let (reason, message) = match result {
        Ok(secret) => {
            ("WrittenAndDeleted", format!("wrote and deleted a test object with {secret}"))
        }
        Err(error) => (error.reason, error.message.clone()),
    };
    Condition::with_status(STORAGE_REACHABLE, result.is_ok(), reason, &message, generation, now)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn defaults(enabled: &str, conditions: &serde_json::Value) -> Object {
        Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "store", "generation": 2, "annotations": {VERIFY_STORAGE: enabled}},
            "status": {"conditions": conditions},
        }))
        .unwrap()
    }

    fn stored_conditions(status: &str, observed: i64, at: &str) -> serde_json::Value {
        json!([{"type": STORAGE_REACHABLE, "status": status, "observedGeneration": observed,
            "reason": "Any", "message": "", "lastTransitionTime": at}])
    }

    #[test]
    fn verification_is_due_if_enabled_and_result_is_outdated() {
        let now = "2026-11-21T12:00:00Z".parse().unwrap();
        let due =
            |enabled, conditions: &serde_json::Value| is_due(&defaults(enabled, conditions), now);
        assert!(due("true", &json!([])));
        assert!(!due("false", &json!([])));
        let cases = [
            ("True", 2, "2026-11-20T12:00:01Z", false),
            ("True", 2, "2026-11-20T11:59:59Z", true),
            ("True", 1, "2026-11-21T11:59:59Z", true),
            ("False", 2, "2026-11-21T11:55:01Z", false),
            ("False", 2, "2026-11-21T11:54:59Z", true),
            ("True", 2, "2026-11-21T13:00:00Z", true),
        ];
        for (status, observed, at, expected) in cases {
            assert_eq!(
                due("true", &stored_conditions(status, observed, at)),
                expected,
                "{status} {observed} {at}"
            );
        }
    }

    #[test]
    fn condition_reports_result_with_time_of_check() {
        let now = "2026-11-21T12:00:00Z".parse().unwrap();
        let why = BucketError { reason: "WriteRefused", message: "PUT: 403 Forbidden".to_owned() };
        let reported = condition(&Err(why), Some(2), now);
        assert_eq!((reported.status.as_str(), reported.reason.as_str()), ("False", "WriteRefused"));
        assert_eq!((reported.observed_generation, reported.last_transition_time.0), (Some(2), now));
        assert_eq!(condition(&Ok("Secret shop/keys".to_owned()), None, now).status, "True");
    }
}
