//! Small, single-purpose API requests that are sent while a database is admitted.
//!
//! For a Secret, only the metadata is requested, whose `managedFields` name its keys. If the Secret
//! was applied from a file, an annotation holds its values too, so nothing but key names is taken
//! from the response.

use std::collections::{BTreeMap, BTreeSet};

use http::Request;
use http::header::ACCEPT;
use kube::Client;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::crd_schemas::CrdSchemas;
use super::queries::{BackupQuery, QueryFuture, QueryResult, QuerySource};
use crate::backup::SecretState;
use crate::base::object::Object;
use crate::cluster::k8s::resources::of_kind;
use crate::operators::BackupPlugin;

/// `Accept` header for a metadata-only list.
pub(crate) const METADATA_LIST: &str =
    "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
/// `Accept` header for a metadata-only object.
const METADATA: &str = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

/// Client for raw GET requests.
#[derive(Clone)]
pub(crate) struct RawClient(pub(crate) Client);

impl RawClient {
    pub(crate) async fn get<T: DeserializeOwned>(
        &self,
        path: &str,
        accept: &str,
    ) -> kube::Result<T> {
        let request = Request::get(path).header(ACCEPT, accept);
        let request = request.body(Vec::new()).map_err(kube::Error::HttpError)?;
        self.0.request(request).await
    }

    /// Reads a storage Secret with a list, which is all that `firebreak-backups` grants. Users' own
    /// roles may grant `get` instead.
    pub(crate) async fn storage_secret<T: DeserializeOwned>(
        &self,
        namespace: &str,
        name: &str,
        metadata_only: bool,
    ) -> kube::Result<Option<T>> {
        if !is_valid_name(namespace) || !is_valid_name(name) {
            return Ok(None);
        }
        let [as_list, as_object] =
            if metadata_only { [METADATA_LIST, METADATA] } else { ["application/json"; 2] };
        let path = format!("/api/v1/namespaces/{namespace}/secrets");
        let listed = self.get::<List<T>>(&list_by_name(&path, name), as_list).await;
        let found = match listed {
            Err(kube::Error::Api(status)) if status.code == 403 => {
                self.get(&format!("{path}/{name}"), as_object).await.map(Some)
            }
            listed => listed.map(|list| list.into_items().next()),
        };
        match found {
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(None),
            found => found,
        }
    }
}

/// Returns the path of a list that selects one object by name.
pub(crate) fn list_by_name(path: &str, name: &str) -> String {
    format!("{path}?fieldSelector=metadata.name%3D{name}")
}

/// Runs queries against the API server.
pub(crate) struct ApiLookup {
    api: RawClient,
    schemas: CrdSchemas,
}

#[derive(Deserialize)]
pub(super) struct List<T> {
    /// Null in an empty metadata-only list.
    items: Option<Vec<T>>,
}

impl<T> List<T> {
    pub(super) fn into_items(self) -> impl Iterator<Item = T> {
        self.items.into_iter().flatten()
    }
}

#[derive(Deserialize)]
struct PartialSecret {
    metadata: SecretMetadata,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct SecretMetadata {
    #[serde(default)]
    managed_fields: Vec<ManagedFieldsEntry>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ManagedFieldsEntry {
    #[serde(default)]
    fields_v1: SecretFields,
}

/// The keys of a Secret that one field manager owns.
#[derive(Deserialize, Default)]
struct SecretFields {
    #[serde(rename = "f:data", default)]
    data: BTreeMap<String, Value>,
    #[serde(rename = "f:stringData", default)]
    text: BTreeMap<String, Value>,
}

impl ApiLookup {
    pub(crate) fn new(client: Client) -> Self {
        let api = RawClient(client);
        Self { schemas: CrdSchemas::new(api.clone()), api }
    }

    async fn run_query(&self, query: &BackupQuery) -> kube::Result<QueryResult> {
        match query {
            BackupQuery::Namespace(name) => self.namespace(name).await,
            BackupQuery::Plugins => self.plugins().await,
            BackupQuery::Secret(namespace, name) => self.secret(namespace, name).await,
            BackupQuery::Schema(group, version, kind) => self.schema([group, version, kind]).await,
        }
    }

    /// Lists the Services of the backup plugins.
    async fn plugins(&self) -> kube::Result<QueryResult> {
        let mut all = Vec::new();
        for plugin in BackupPlugin::all() {
            let path = format!(
                "/api/v1/services?labelSelector={}&limit=500",
                plugin.label.replace('/', "%2F")
            );
            let listed = self.objects(&path, "v1", "Service").await?;
            let QueryResult::Objects(services) = listed else {
                return Ok(listed);
            };
            all.extend(services);
        }
        Ok(QueryResult::Objects(all))
    }

    async fn namespace(&self, name: &str) -> kube::Result<QueryResult> {
        if !is_valid_name(name) {
            return Ok(QueryResult::Unknown);
        }
        let path = list_by_name("/api/v1/namespaces", name);
        self.objects(&path, "v1", "Namespace").await
    }

    async fn objects(&self, path: &str, version: &str, kind: &str) -> kube::Result<QueryResult> {
        let list: List<Value> = self.api.get(path, METADATA_LIST).await?;
        let objects = list.into_items().filter_map(|mut item| {
            // Items of a metadata-only list have the kind PartialObjectMetadata.
            item["apiVersion"] = version.into();
            item["kind"] = kind.into();
            Object::new(item).ok()
        });
        Ok(QueryResult::Objects(objects.collect()))
    }

    async fn secret(&self, namespace: &str, name: &str) -> kube::Result<QueryResult> {
        let found = match self.api.storage_secret(namespace, name, true).await {
            // This is a lasting answer, unlike that of a request that failed.
            Err(kube::Error::Api(status)) if status.code == 403 => {
                return Ok(QueryResult::Secret(SecretState::Unknown));
            }
            found => found?,
        };
        let secret = found.as_ref().map_or(SecretState::Absent, secret_keys);
        Ok(QueryResult::Secret(secret))
    }

    async fn schema(&self, [group, version, kind]: [&String; 3]) -> kube::Result<QueryResult> {
        let rows = of_kind(group, kind);
        let Some(row) = rows.iter().find(|row| row.kind == kind) else {
            return Ok(QueryResult::Unknown);
        };
        let name = format!("{}.{group}", row.plural);
        let found = self.schemas.schema(&name, version).await?;
        Ok(found.map_or(QueryResult::Unknown, QueryResult::Schema))
    }
}

impl QuerySource for ApiLookup {
    fn answer<'a>(&'a self, question: &'a BackupQuery) -> QueryFuture<'a> {
        Box::pin(async move {
            self.run_query(question).await.unwrap_or_else(|error| {
                tracing::warn!(%error, ?question, "lookup of backup dependency failed");
                QueryResult::Unknown
            })
        })
    }
}

/// Returns the keys of an existing Secret. They are unknown if it has no managed fields for them.
fn secret_keys(partial: &PartialSecret) -> SecretState {
    let each = partial.metadata.managed_fields.iter();
    let keys = each.flat_map(|it| it.fields_v1.data.keys().chain(it.fields_v1.text.keys()));
    let keys = keys.filter_map(|key| key.strip_prefix("f:"));
    let keys: BTreeSet<String> = keys.map(str::to_owned).collect();
    if keys.is_empty() { SecretState::Keyless } else { SecretState::Present(keys) }
}

/// Whether a string is a valid name for a namespace or Secret. Other strings could change the
/// request path.
fn is_valid_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    text.len() <= 253
        && text.chars().all(is_allowed)
        && text.starts_with(|c: char| c.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn secret(fields: &Value) -> SecretState {
        let metadata = json!({"name": "keys", "managedFields": fields,
            "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{\"data\":{\"a\":\"aHVudGVyMg==\"}}"}});
        secret_keys(&serde_json::from_value(json!({ "metadata": metadata })).unwrap())
    }

    #[test]
    fn empty_metadata_list_of_the_api_server_is_read() {
        let body = json!({"kind": "PartialObjectMetadataList", "metadata": {}, "items": null});
        let list: List<Value> = serde_json::from_value(body).unwrap();
        assert_eq!(list.into_items().count(), 0);
    }

    #[test]
    fn secret_keys_are_read_from_managed_fields() {
        let managed_fields = json!([
            {"manager": "kubectl", "fieldsType": "FieldsV1",
                "fieldsV1": {"f:data": {".": {}, "f:AWS_ACCESS_KEY_ID": {}}, "f:type": {}}},
            {"manager": "other", "fieldsV1": {"f:stringData": {"f:AWS_SECRET_ACCESS_KEY": {}}}},
            {"manager": "labels", "fieldsV1": {"f:metadata": {"f:labels": {"f:a": {}}}}},
        ]);
        let keys = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"].map(str::to_owned);
        assert_eq!(secret(&managed_fields), SecretState::Present(keys.into()));
    }

    #[test]
    fn secret_without_managed_fields_has_unknown_keys() {
        assert_eq!(secret(&json!([])), SecretState::Keyless);
        assert_eq!(secret(&json!([{"manager": "x"}])), SecretState::Keyless);
    }

    #[test]
    fn names_that_could_change_the_path_are_invalid() {
        assert!(is_valid_name("keys-1.a"));
        for text in ["", "..", "a/b", "a?b", "A", &"a".repeat(254)] {
            assert!(!is_valid_name(text), "{text}");
        }
    }
}
