//! Verifies that the storage of a BackupDefaults accepts backups. The leader does this if an
//! annotation requests it.
//!
//! Some operators stop a database whose first backup fails, so those databases get backups only
//! after an object has been written to the bucket and deleted again. The credentials are needed for
//! this check alone and are never cached. They are read from a Secret in firebreak's own namespace
//! that has the same name as the Secret in the databases' namespaces.

use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Secret;
use kube::Client;
use serde_json::json;

use super::bucket::{BucketError, S3Credentials, probe};
use super::reconcile::CacheVersion;
use crate::backup::spec::{BackupDefaultsSpec, BackupDefaultsStatus};
use crate::backup::{STORAGE_REACHABLE, VERIFY_STORAGE};
use crate::controller::passes::{Pace, Passes};
use crate::controller::queue::Requeue;
use crate::k8s::backup::RawClient;
use crate::k8s::backup_cache::BackupCache;
use crate::k8s::changes::Changes;
use crate::k8s::dynamic::{ApiError, DynamicClient};
use crate::object::Object;
use crate::policy::spec::condition::Condition;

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

/// Verifies storage whenever it is due, until cancelled.
pub async fn verify(client: Client, namespace: String, cache: impl Fn() -> Arc<BackupCache>) {
    verify_on(Changes::default(), client, namespace, cache).await;
}

/// Like [`verify`], with notifications of changes to the cache.
pub(crate) async fn verify_on(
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
                    && let Err(error) = verify_one(&client, &namespace, defaults).await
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

async fn verify_one(client: &Client, namespace: &str, defaults: &Object) -> Result<(), ApiError> {
    let name = &defaults.reference().name;
    let value = defaults.spec().value().cloned().unwrap_or_default();
    let Ok(spec) = serde_json::from_value::<BackupDefaultsSpec>(value) else {
        // The `Ready` condition reports the invalid spec.
        return Ok(());
    };
    let result = probe_storage(client, namespace, &spec).await;
    let mut conditions = stored_status(defaults).conditions;
    let new = condition(&result, defaults.generation(), Timestamp::now());
    let is_repeated = conditions.iter().any(|old| {
        old.type_ == new.type_ && old.reason == new.reason && old.message == new.message
    });
    if is_repeated && !is_due(defaults, Timestamp::now()) {
        return Ok(());
    }
    match &result {
        Ok(()) => tracing::info!(name, "verified storage of BackupDefaults"),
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

async fn probe_storage(
    client: &Client,
    namespace: &str,
    spec: &BackupDefaultsSpec,
) -> Result<(), BucketError> {
    let s3 = &spec.storage.s3;
    let api = RawClient(client.clone());
    let missing = |message: String| BucketError { reason: "NoKeys", message };
    let secret_name = format!("Secret {namespace}/{}", s3.credentials_secret);
    let secret = api.storage_secret::<Secret>(namespace, &s3.credentials_secret, false).await;
    let needed = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    let secret = secret.map_err(|error| {
        let kube::Error::Api(status) = &error else {
            return missing(format!("{secret_name}: {error}"));
        };
        missing(if status.code == 403 {
            format!(
                "firebreak may not read {secret_name}; add {} to the chart value backups.secrets, and create that Secret with {needed}",
                s3.credentials_secret
            )
        } else {
            format!("{secret_name}: {}", status.message)
        })
    })?;
    let secret = secret
        .ok_or_else(|| missing(format!("{secret_name} not found; create it with {needed}")))?;
    let data = secret.data.unwrap_or_default();
    let key = |key: &str| {
        let value = data.get(key).and_then(|it| String::from_utf8(it.0.clone()).ok());
        value.ok_or_else(|| missing(format!("{secret_name} has no UTF-8 value for key {key}")))
    };
    let credentials =
        S3Credentials { id: key("AWS_ACCESS_KEY_ID")?, secret: key("AWS_SECRET_ACCESS_KEY")? };
    probe(s3, credentials, &spec.storage.name).await
}

/// Builds the storage condition. `lastTransitionTime` is the time of this check, not of the last
/// change, because it determines when the result expires.
fn condition(
    result: &Result<(), BucketError>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let (reason, message) = match result {
        Ok(()) => ("WrittenAndDeleted", "wrote and deleted a test object"),
        Err(error) => (error.reason, error.message.as_str()),
    };
    Condition::with_status(STORAGE_REACHABLE, result.is_ok(), reason, message, generation, now)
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
        assert_eq!(condition(&Ok(()), None, now).status, "True");
    }
}
