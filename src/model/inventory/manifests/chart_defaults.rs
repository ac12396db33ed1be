//! What a chart does where its values say nothing: the databases that it bundles, and the passwords that it generates.

use serde_json::Value;

use super::declared::TABLE;
use super::helm::Release;
use crate::operators::values_at;

/// The names of a subchart before and after charts replaced Redis with Valkey.
const RENAMED: [[&str; 2]; 2] = [["redis", "valkey"], ["redis-cluster", "valkey-cluster"]];

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// Returns the keys of the databases that this version of a chart installs unless its values turn them off.
pub(super) fn bundled<'r>(release: &'r Release<'_>) -> Vec<&'r str> {
    let is_installed = |key: &&str| {
        let majors = &TABLE["bundleVersions"][release.chart][key];
        let [first, end] = [&majors[0], &majors[1]].map(Value::as_u64);
        match first.zip(release.major_version()) {
            Some((first, major)) => first <= major && end.is_none_or(|end| major < end),
            None => end.is_none() && !is_known_by_other_name(key, &release.values),
        }
    };
    strings(&TABLE["bundles"][release.chart]).filter(is_installed).collect()
}

/// Whether the values were written for a version of the chart that has another subchart in the place of this one.
fn is_known_by_other_name(key: &str, values: &Value) -> bool {
    let mut names = RENAMED.iter().filter(|pair| pair.contains(&key)).flatten();
    values[key].is_null() && names.any(|name| values[name]["enabled"].is_boolean())
}

/// Returns the field for a Secret of the user's own, if each sync gives a database of a release a new password. `unit` is
/// the key of a subchart, or empty.
///
/// Bitnami's charts keep a generated password by looking up their Secret, which finds nothing when Argo CD renders them.
pub(super) fn regenerated_password(release: &Release<'_>, unit: &str) -> Option<String> {
    if !release.argo_repository.contains("bitnami")
        || !release.is_complete
        || keeps_secrets(release)
    {
        return None;
    }
    let (chart, values, prefix) = match unit {
        "" => (release.chart, &release.values, String::new()),
        key => (key, &release.values[key], format!("{key}.")),
    };
    let paths = &TABLE["generatedPasswords"][chart];
    let is_decided = |path: &str| {
        let root = if path.starts_with("global.") { &release.values } else { values };
        values_at(root, path).into_iter().any(|value| match value {
            Value::Bool(needs_password) => !needs_password,
            Value::String(text) => !text.is_empty(),
            Value::Array(items) => !items.is_empty(),
            Value::Object(fields) => !fields.is_empty(),
            Value::Null | Value::Number(_) => true,
        })
    };
    if strings(paths).any(is_decided) {
        return None;
    }
    Some(format!("{prefix}{}", strings(paths).next()?))
}

/// Whether an Application tells Argo CD to leave the data of Secrets as it is. Without the option, it only hides the difference.
fn keeps_secrets(release: &Release<'_>) -> bool {
    let spec = &release.object.value()["spec"];
    let spec = spec.pointer("/template/spec").unwrap_or(spec);
    let ignored = values_at(spec, "ignoreDifferences.*.kind");
    ignored.into_iter().any(|kind| kind == "Secret" || kind == "*")
        && strings(&spec["syncPolicy"]["syncOptions"])
            .any(|option| option == "RespectIgnoreDifferences=true")
}
