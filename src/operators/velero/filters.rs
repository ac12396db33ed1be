//! The filters with which a Velero Backup or Restore selects volumes.

use serde_json::Value;

use crate::model::inventory::backups::namespace_filter::strings;
use crate::model::inventory::objects::lenient::at;

/// Resources that must be included for data to be backed up.
const VOLUMES: [&str; 2] = ["persistentvolumeclaims", "persistentvolumes"];
/// Include filters, each with the resources that it must list. The exclude filters below must not
/// list them.
const INCLUDED: &[(&str, &[&str])] = &[
    ("/spec/includedResources", &VOLUMES),
    ("/spec/includedNamespaceScopedResources", &["persistentvolumeclaims"]),
    ("/spec/includedClusterScopedResources", &["persistentvolumes"]),
];
const EXCLUDED: &[&str] = &[
    "/spec/excludedResources",
    "/spec/excludedNamespaceScopedResources",
    "/spec/excludedClusterScopedResources",
];
/// Fields that may exclude some volumes, with no way to determine which.
const SELECTORS: &[&str] =
    &["/spec/labelSelector", "/spec/orLabelSelectors", "/spec/resourcePolicy"];
/// The names by which a filter can select claims, or the pods into which files are restored.
const DATA_RESOURCES: [&str; 8] =
    ["*", "persistentvolumeclaim", "persistentvolumeclaims", "po", "pod", "pods", "pvc", "pvcs"];

/// Whether the filters of a backup or restore let any volume through.
pub(super) fn may_include_volumes(object: &Value) -> bool {
    let included = strings(object, "/spec/includedResources");
    included.is_empty()
        || included.iter().any(|resource| {
            let name = resource.split('.').next().unwrap_or_default().to_ascii_lowercase();
            DATA_RESOURCES.contains(&name.as_str())
        })
}

/// Whether the spec of a backup or restore has no filter that may leave out volumes.
pub(super) fn includes_volumes(backup: &Value) -> bool {
    let included = INCLUDED.iter().all(|(pointer, required)| {
        let listed = strings(backup, pointer);
        let all = listed.is_empty() || listed.contains(&"*");
        all || required.iter().all(|it| listed.contains(it))
    });
    let excluded = EXCLUDED.iter().flat_map(|pointer| strings(backup, pointer));
    let mut excluded = excluded.filter(|it| *it == "*" || *it == "pods" || VOLUMES.contains(it));
    let selected = SELECTORS.iter().any(|pointer| has_selector(backup, pointer));
    included && excluded.next().is_none() && !selected
}

fn has_selector(backup: &Value, pointer: &str) -> bool {
    match at(backup, pointer) {
        None | Some(Value::Null) => false,
        Some(Value::Object(selector)) => !selector.is_empty(),
        Some(Value::Array(selectors)) => !selectors.is_empty(),
        Some(Value::Bool(_) | Value::Number(_) | Value::String(_)) => true,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn volumes_are_included_unless_a_filter_may_exclude_them() {
        let rows = [
            (json!({}), true),
            (json!({"includedResources": ["*"]}), true),
            (json!({"includedResources": ["persistentvolumeclaims", "persistentvolumes"]}), true),
            (json!({"includedResources": ["pods"]}), false),
            (json!({"includedNamespaceScopedResources": ["configmaps"]}), false),
            (json!({"excludedResources": ["secrets"]}), true),
            (json!({"excludedResources": ["persistentvolumes"]}), false),
            (json!({"labelSelector": {"matchLabels": {"app": "web"}}}), false),
            (json!({"labelSelector": {}}), true),
            (json!({"labelSelector": "app=web"}), false),
            (json!({"orLabelSelectors": [{}]}), false),
            (json!({"resourcePolicy": {"name": "skip"}}), false),
        ];
        for (spec, expected) in rows {
            assert_eq!(includes_volumes(&json!({"spec": spec})), expected, "{spec}");
        }
    }
}
