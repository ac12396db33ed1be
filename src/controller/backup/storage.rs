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
use kube::api::{Patch, PatchParams};
use kube::{Api, Client};
use serde_json::json;
use tokio::time::sleep;

use super::bucket::{Keys, Unreachable, probe};
use super::reconcile::version;
use crate::backup::STORAGE_REACHABLE;
use crate::backup::spec::{BackupDefaults, BackupDefaultsSpec, BackupDefaultsStatus};
use crate::k8s::backup_cache::Beside;
use crate::object::Object;
use crate::policy::spec::condition::Condition;

/// Annotation of a BackupDefaults that enables verification.
const WANTED: &str = "firebreak.dev/verify-storage";
/// Interval at which the loop checks whether a verification is due.
const EVERY: Duration = Duration::from_secs(15);
/// Time for which a successful verification is valid.
const GOOD: SignedDuration = SignedDuration::from_hours(24);
/// Delay before an unreachable bucket is tried again.
const AGAIN: SignedDuration = SignedDuration::from_mins(5);

/// Verifies storage whenever it is due, until cancelled.
pub async fn verify(client: Client, namespace: String, beside: impl Fn() -> Arc<Beside>) {
    loop {
        for defaults in beside().written().filter(|it| is_due(it, Timestamp::now())) {
            if let Err(error) = verify_one(&client, &namespace, defaults).await {
                let name = &defaults.reference().name;
                tracing::warn!(name, %error, "failed to record storage verification in BackupDefaults status");
            }
        }
        sleep(EVERY).await;
    }
}

/// Whether verification is enabled, and its last result is missing, expired or for another
/// generation.
fn is_due(defaults: &Object, now: Timestamp) -> bool {
    if defaults.annotation(WANTED) != Some("true") {
        return false;
    }
    let conditions = status(defaults).conditions;
    let known = conditions.iter().find(|it| it.type_ == STORAGE_REACHABLE);
    known.is_none_or(|known| {
        let good = if known.status == "True" { GOOD } else { AGAIN };
        let age = now.duration_since(known.last_transition_time.0);
        known.observed_generation != defaults.generation() || age > good || age.is_negative()
    })
}

async fn verify_one(client: &Client, namespace: &str, defaults: &Object) -> kube::Result<()> {
    let name = &defaults.reference().name;
    let written = defaults.spec().value().cloned().unwrap_or_default();
    let Ok(spec) = serde_json::from_value::<BackupDefaultsSpec>(written) else {
        // The `Ready` condition reports the invalid spec.
        return Ok(());
    };
    let found = ask(client, namespace, &spec).await;
    match &found {
        Ok(()) => tracing::info!(name, "verified storage of BackupDefaults"),
        Err(why) => {
            let (reason, why) = (why.reason, &why.message);
            tracing::warn!(
                name,
                reason,
                why,
                "failed to verify storage of BackupDefaults"
            );
        }
    }
    let mut conditions = status(defaults).conditions;
    conditions.retain(|it| it.type_ != STORAGE_REACHABLE);
    conditions.push(condition(&found, defaults.generation(), Timestamp::now()));
    // The precondition keeps this write and the writer of the rest of the status from overwriting
    // each other.
    let patch = json!({"metadata": version(defaults), "status": {"conditions": conditions}});
    let (all, how) = (
        Api::<BackupDefaults>::all(client.clone()),
        PatchParams::default(),
    );
    match all.patch_status(name, &how, &Patch::Merge(patch)).await {
        // The next pass verifies the updated object.
        Err(kube::Error::Api(status)) if status.code == 409 => Ok(()),
        written => written.map(drop),
    }
}

fn status(defaults: &Object) -> BackupDefaultsStatus {
    let status = defaults.value().get("status").cloned().unwrap_or(json!({}));
    serde_json::from_value(status).unwrap_or_default()
}

async fn ask(
    client: &Client,
    namespace: &str,
    spec: &BackupDefaultsSpec,
) -> Result<(), Unreachable> {
    let s3 = &spec.storage.s3;
    let secrets: Api<Secret> = Api::namespaced(client.clone(), namespace);
    let missing = |message: String| Unreachable {
        reason: "NoKeys",
        message,
    };
    let place = format!("Secret {namespace}/{}", s3.credentials_secret);
    let secret = secrets.get(&s3.credentials_secret).await;
    let secret = secret.map_err(|error| missing(format!("{place}: {error}")))?;
    let data = secret.data.unwrap_or_default();
    let key = |key: &str| {
        let value = data
            .get(key)
            .and_then(|it| String::from_utf8(it.0.clone()).ok());
        value.ok_or_else(|| missing(format!("{place} has no UTF-8 value for key {key}")))
    };
    let keys = Keys {
        id: key("AWS_ACCESS_KEY_ID")?,
        secret: key("AWS_SECRET_ACCESS_KEY")?,
    };
    probe(s3, keys, &spec.storage.name).await
}

/// Builds the storage condition. `lastTransitionTime` is the time of this check, not of the last
/// change, because it determines when the result expires.
fn condition(
    found: &Result<(), Unreachable>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let said = match found {
        Ok(()) => ("WrittenAndDeleted", "wrote and deleted a test object"),
        Err(why) => (why.reason, why.message.as_str()),
    };
    Condition::new(STORAGE_REACHABLE, found.is_ok(), said, (generation, now))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn defaults(wanted: &str, conditions: &serde_json::Value) -> Object {
        Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "store", "generation": 2, "annotations": {WANTED: wanted}},
            "status": {"conditions": conditions},
        }))
        .unwrap()
    }

    fn known(status: &str, observed: i64, at: &str) -> serde_json::Value {
        json!([{"type": STORAGE_REACHABLE, "status": status, "observedGeneration": observed,
            "reason": "Any", "message": "", "lastTransitionTime": at}])
    }

    #[test]
    fn it_is_asked_where_that_is_wanted_and_again_when_it_is_old() {
        let now = "2026-11-21T12:00:00Z".parse().unwrap();
        let due =
            |wanted, conditions: &serde_json::Value| is_due(&defaults(wanted, conditions), now);
        assert!(due("true", &json!([])));
        assert!(!due("false", &json!([])));
        let asked = [
            ("True", 2, "2026-11-20T12:00:01Z", false),
            ("True", 2, "2026-11-20T11:59:59Z", true),
            ("True", 1, "2026-11-21T11:59:59Z", true),
            ("False", 2, "2026-11-21T11:55:01Z", false),
            ("False", 2, "2026-11-21T11:54:59Z", true),
            ("True", 2, "2026-11-21T13:00:00Z", true),
        ];
        for (status, observed, at, expected) in asked {
            assert_eq!(
                due("true", &known(status, observed, at)),
                expected,
                "{status} {observed} {at}"
            );
        }
    }

    #[test]
    fn what_was_found_is_told_with_the_time_of_the_answer() {
        let now = "2026-11-21T12:00:00Z".parse().unwrap();
        let why = Unreachable {
            reason: "WriteRefused",
            message: "PUT: 403 Forbidden".to_owned(),
        };
        let told = condition(&Err(why), Some(2), now);
        assert_eq!(
            (told.status.as_str(), told.reason.as_str()),
            ("False", "WriteRefused")
        );
        assert_eq!(
            (told.observed_generation, told.last_transition_time.0),
            (Some(2), now)
        );
        assert_eq!(condition(&Ok(()), None, now).status, "True");
    }
}
