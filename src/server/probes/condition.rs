//! Probe that checks a status condition of an object.

use std::sync::{Mutex, PoisonError};

use kube::Client;
use kube::api::{Api, ApiResource, DynamicObject};
use kube::core::GroupVersion;
use kube::discovery::{Scope, pinned_kind};
use serde_json::Value;

use super::secrets::{describe_api_error, validate_name};
use super::window::{AttemptResult, ProbeError};
use crate::api::experiment::probe::ConditionProbeSpec;

/// Probe for one condition of one object.
pub(super) struct ConditionProbe {
    client: Client,
    spec: ConditionProbeSpec,
    namespace: String,
    /// Cached discovery result for the object's kind.
    resource: Mutex<Option<(ApiResource, Scope)>>,
}

impl ConditionProbe {
    pub(super) fn new(client: Client, spec: &ConditionProbeSpec, namespace: &str) -> Self {
        let explicit = spec.namespace.as_deref();
        Self {
            client,
            namespace: explicit.unwrap_or(namespace).to_owned(),
            spec: spec.clone(),
            resource: Mutex::new(None),
        }
    }

    pub(super) async fn probe(&self) -> AttemptResult {
        let object = self.get_object().await.map_err(ProbeError::Failed)?;
        evaluate(&self.spec, &object.data)
    }

    async fn get_object(&self) -> Result<DynamicObject, String> {
        validate_name(&self.spec.name)?;
        validate_name(&self.namespace)?;
        let (resource, scope) = self.discover().await?;
        let client = self.client.clone();
        let api: Api<DynamicObject> = match scope {
            Scope::Cluster => Api::all_with(client, &resource),
            Scope::Namespaced => Api::namespaced_with(client, &self.namespace, &resource),
        };
        let ConditionProbeSpec { kind, name, .. } = &self.spec;
        let object = api.get(name).await;
        object.map_err(|error| {
            format!("failed to get {kind} {name:?}: {}", describe_api_error(&error))
        })
    }

    async fn discover(&self) -> Result<(ApiResource, Scope), String> {
        let cached = self.resource.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some(cached) = cached {
            return Ok(cached);
        }
        let ConditionProbeSpec { api_version, kind, .. } = &self.spec;
        let version: GroupVersion =
            api_version.parse().map_err(|_| format!("invalid apiVersion {api_version:?}"))?;
        api_version.split('/').try_for_each(validate_name)?;
        let discovered = pinned_kind(&self.client, &version.with_kind(kind)).await;
        let (resource, capabilities) = discovered.map_err(|error| {
            format!("failed to discover {api_version} {kind}: {}", describe_api_error(&error))
        })?;
        let discovered = (resource, capabilities.scope);
        let mut cache = self.resource.lock().unwrap_or_else(PoisonError::into_inner);
        *cache = Some(discovered.clone());
        Ok(discovered)
    }
}

/// Compares the newest condition of the configured type with the expected status.
fn evaluate(spec: &ConditionProbeSpec, object: &Value) -> AttemptResult {
    let conditions = object["status"]["conditions"].as_array();
    let conditions = conditions.map_or(&[][..], Vec::as_slice);
    // Some controllers append to a history of conditions, so the last one counts.
    let mut newest = conditions.iter().rev();
    let Some(condition) = newest.find(|it| it["type"] == spec.of_type.as_str()) else {
        return Err(ProbeError::Failed(format!("condition {} not found", spec.of_type)));
    };
    let status = condition["status"].as_str().unwrap_or("unset");
    let expected = spec.status.as_deref().unwrap_or("True");
    let detail = format!("{} is {status}", spec.of_type);
    if status == expected {
        return Ok(detail);
    }
    let reason = condition["reason"].as_str().filter(|it| !it.is_empty());
    Err(ProbeError::Failed(reason.map_or(detail.clone(), |it| format!("{detail}: {it}"))))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn check(status: Option<&str>, conditions: &Value) -> Result<String, String> {
        let spec = ConditionProbeSpec {
            of_type: "Ready".to_owned(),
            status: status.map(str::to_owned),
            ..ConditionProbeSpec::default()
        };
        let object = json!({"status": {"conditions": conditions}});
        evaluate(&spec, &object).map_err(|error| match error {
            ProbeError::Failed(detail) | ProbeError::NoData(detail) => detail,
        })
    }

    #[test]
    fn condition_is_compared_with_expected_status() {
        let ready =
            json!([{"type": "Ready", "status": "True"}, {"type": "Other", "status": "False"}]);
        assert_eq!(check(None, &ready).unwrap(), "Ready is True");
        assert_eq!(check(Some("False"), &ready).unwrap_err(), "Ready is True");
        let not_ready = json!([{"type": "Ready", "status": "False", "reason": "Failover"}]);
        assert_eq!(check(None, &not_ready).unwrap_err(), "Ready is False: Failover");
        assert!(check(Some("False"), &not_ready).is_ok());
        for none in [json!(null), json!([]), json!([{"type": "Other", "status": "True"}])] {
            assert_eq!(check(None, &none).unwrap_err(), "condition Ready not found");
        }
    }

    #[test]
    fn last_condition_in_history_counts() {
        let history =
            json!([{"type": "Ready", "status": "True"}, {"type": "Ready", "status": "False"}]);
        assert!(check(None, &history).is_err());
    }
}
