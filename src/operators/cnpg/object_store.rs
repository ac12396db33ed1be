//! Reads the ObjectStores of CloudNativePG's Barman Cloud plugin.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::OBJECT_STORE;
use crate::api::backup_defaults::S3Spec;
use crate::backup::context::ClusterLookup;
use crate::backup::defaults::CompiledDefaults;
use crate::base::object::Object;

pub(super) fn object_stores(cluster: &dyn ClusterLookup, namespace: &str) -> Option<Vec<Object>> {
    cluster.objects(OBJECT_STORE.group(), OBJECT_STORE.name(), namespace)
}

/// Whether `path` and `endpoint` refer to the bucket of the defaults, the only one that was
/// verified to be writable.
pub(super) fn is_probed_bucket(s3: &S3Spec, path: &str, endpoint: Option<&str>) -> bool {
    let path = path.strip_prefix("s3://");
    let after_bucket = path.and_then(|path| path.strip_prefix(s3.bucket.as_str()));
    let endpoint = endpoint.unwrap_or_default().trim_end_matches('/');
    let probed_endpoint = s3.endpoint_url.as_deref().unwrap_or_default();
    after_bucket.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        && endpoint == probed_endpoint.trim_end_matches('/')
}

/// Returns the keys that an ObjectStore reads its S3 credentials from, by Secret.
pub(super) fn secret_keys_of(store: &Object) -> BTreeMap<&str, Vec<&str>> {
    let credentials = &store.value()["spec"]["configuration"]["s3Credentials"];
    let mut keys = BTreeMap::<&str, Vec<&str>>::new();
    for field in ["accessKeyId", "secretAccessKey", "sessionToken", "region"] {
        let selector = &credentials[field];
        if let Some((secret, key)) = selector["name"].as_str().zip(selector["key"].as_str()) {
            keys.entry(secret).or_default().push(key);
        }
    }
    keys
}

/// Returns the settings with which Barman reaches `path` in the storage of the defaults.
pub(super) fn barman_configuration(defaults: &CompiledDefaults, path: &str) -> Value {
    let s3 = &defaults.spec.storage.s3;
    let key = |key: &str| json!({"name": s3.credentials_secret, "key": key});
    let mut configuration = json!({
        "destinationPath": path,
        "s3Credentials": {
            "accessKeyId": key("AWS_ACCESS_KEY_ID"),
            "secretAccessKey": key("AWS_SECRET_ACCESS_KEY"),
        },
    });
    if let Some(url) = &s3.endpoint_url {
        configuration["endpointURL"] = json!(url);
    }
    if let Some(ca) = defaults.ca_selector() {
        configuration["endpointCA"] = ca;
    }
    configuration
}
