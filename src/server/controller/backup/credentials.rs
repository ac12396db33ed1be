//! Finds the credentials for the test of the storage. They are never cached.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::Secret;

use crate::backup::CompiledDefaults;
use crate::cluster::k8s::backup::RawClient;
use crate::cluster::k8s::backup_cache::BackupCache;

/// Maximum number of selected namespaces that are searched. Each costs a request.
const MAX_NAMESPACES: usize = 20;

/// The values of a storage Secret.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct StorageKeys {
    pub(super) id: String,
    pub(super) secret: String,
    pub(super) ca: Option<String>,
}

/// Returns the namespaces that the defaults select. Those with one of their databases come first.
pub(super) fn selected_namespaces(defaults: &CompiledDefaults, cache: &BackupCache) -> Vec<String> {
    let in_use: BTreeSet<&String> = cache
        .databases()
        .filter_map(|database| {
            let namespace = &database.reference().namespace;
            let applied = cache.defaults().for_database(database, &cache.namespace(namespace)?)?;
            (applied.name == defaults.name).then_some(namespace)
        })
        .collect();
    let others = cache
        .namespaces()
        .filter(|namespace| defaults.selects_namespace(namespace))
        .map(|namespace| namespace.reference().name.clone())
        .filter(|name| !in_use.contains(name));
    in_use.iter().map(|name| (*name).clone()).chain(others).take(MAX_NAMESPACES).collect()
}

/// Reads the storage Secret of a namespace. Returns `None` if it does not exist.
pub(super) async fn read_keys(
    api: &RawClient,
    namespace: &str,
    defaults: &CompiledDefaults,
) -> Result<Option<StorageKeys>, String> {
    let name = &defaults.spec.storage.s3.credentials_secret;
    let label = format!("Secret {namespace}/{name}");
    match api.storage_secret::<Secret>(namespace, name, false).await {
        Ok(None) => Ok(None),
        Ok(Some(secret)) => keys_of(&secret, defaults.ca_key())
            .map(Some)
            .map_err(|missing| format!("{label} has no {missing}")),
        Err(kube::Error::Api(status)) if status.code == 403 => Err(format!(
            "firebreak may not read {label}; add {name} to the chart value backups.secrets"
        )),
        Err(kube::Error::Api(status)) => Err(format!("{label}: {}", status.message)),
        Err(error) => Err(format!("{label}: {error}")),
    }
}

/// Takes the credentials from their own keys, or else from a pgBackRest file. The error names what is
/// missing.
fn keys_of(secret: &Secret, ca_key: Option<&str>) -> Result<StorageKeys, String> {
    let files = || {
        let entries = secret.data.iter().flatten();
        entries.filter_map(|(name, bytes)| Some((name.as_str(), str::from_utf8(&bytes.0).ok()?)))
    };
    let value = |key: &str| files().find(|(name, _)| *name == key).map(|(_, text)| text.to_owned());
    let credential = |key: &str, option: &str| {
        let configured = files()
            .filter(|(name, _)| name.rsplit('.').next() == Some("conf"))
            .flat_map(|(_, text)| text.lines())
            .filter_map(|line| line.split_once('='))
            .find(|(name, _)| name.trim() == option)
            .map(|(_, text)| text.trim().to_owned());
        value(key).or(configured).ok_or_else(|| format!("key {key}, nor {option} in a .conf file"))
    };
    Ok(StorageKeys {
        id: credential("AWS_ACCESS_KEY_ID", "repo1-s3-key")?,
        secret: credential("AWS_SECRET_ACCESS_KEY", "repo1-s3-key-secret")?,
        ca: ca_key.map(|key| value(key).ok_or_else(|| format!("key {key}"))).transpose()?,
    })
}

#[cfg(test)]
mod tests {
    use k8s_openapi::ByteString;

    use super::*;

    #[test]
    fn credentials_are_read_from_a_pgbackrest_file() {
        let file = b"[global]\n#repo1-s3-key=old\nrepo1-s3-key-secret = b=\nrepo1-s3-key=a\n";
        let data = [("s3.conf".to_owned(), ByteString(file.to_vec()))];
        let secret = Secret { data: Some(data.into()), ..Secret::default() };
        let keys = keys_of(&secret, None).unwrap();
        assert_eq!([keys.id, keys.secret], ["a", "b="]);
        assert_eq!(keys_of(&secret, Some("ca.crt")).err().as_deref(), Some("key ca.crt"));
        assert!(keys_of(&Secret::default(), None).is_err());
    }
}
