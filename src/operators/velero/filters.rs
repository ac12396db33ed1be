//! The filters with which a Velero Backup or Restore selects namespaces and volumes.

use serde_json::Value;

use crate::base::glob::Syntax;
use crate::model::inventory::objects::lenient::list;

/// Pointers to the included and the excluded namespaces.
const NAMESPACES: [&str; 2] = ["/spec/includedNamespaces", "/spec/excludedNamespaces"];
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

/// Returns the strings in the list at `pointer`.
fn strings<'v>(object: &'v Value, pointer: &str) -> Vec<&'v str> {
    list(object, pointer).iter().filter_map(Value::as_str).collect()
}

/// Stands for a pattern among [`named_namespaces`].
pub(super) const ANY_NAMESPACE: &str = "*";

/// Returns the only namespaces that a backup or restore can include, or else [`ANY_NAMESPACE`].
pub(super) fn named_namespaces(object: &Value) -> Vec<String> {
    let included = strings(object, NAMESPACES[0]);
    if included.is_empty() || included.iter().any(|name| name.contains(['*', '?', '['])) {
        return vec![ANY_NAMESPACE.to_owned()];
    }
    included.into_iter().map(str::to_owned).collect()
}

/// Whether a backup or restore includes a namespace.
pub(crate) fn includes_namespace(object: &Value, namespace: &str) -> bool {
    let [included, excluded] = NAMESPACES.map(|pointer| strings(object, pointer));
    let is_in = |patterns: &[&str]| {
        patterns.iter().any(|pattern| Syntax::Shell.matches(pattern, namespace))
    };
    (included.is_empty() || is_in(&included)) && !is_in(&excluded)
}

/// Whether the filters of a backup or restore let any volume through.
pub(crate) fn may_include_volumes(object: &Value) -> bool {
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
    match backup.pointer(pointer) {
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
    fn namespace_patterns_are_globs() {
        for pattern in ["*", "db-1", "d*", "*-1", "*b*1*", "db??", "db-[0-9]", "[cd]b-[a-c1]"] {
            assert!(Syntax::Shell.matches(pattern, "db-1"), "{pattern}");
        }
        for pattern in ["", "db", "db?", "kube-*", "*-2", "db-[2-9]", "db[a-z]1", "db-[]", "db-1?"]
        {
            assert!(!Syntax::Shell.matches(pattern, "db-1"), "{pattern}");
        }
        let both = json!({"spec": {"includedNamespaces": ["d*"], "excludedNamespaces": ["db?"]}});
        assert!(includes_namespace(&both, "db") && !includes_namespace(&both, "db1"));
    }

    #[test]
    fn short_patterns_match_as_by_trying_every_split() {
        fn reference(pattern: &[u8], name: &[u8]) -> bool {
            match pattern.split_first() {
                None => name.is_empty(),
                Some((b'*', rest)) => (0..=name.len()).any(|skip| reference(rest, &name[skip..])),
                Some((symbol, rest)) => name.split_first().is_some_and(|(letter, name)| {
                    (symbol == letter || *symbol == b'?') && reference(rest, name)
                }),
            }
        }
        let words = |alphabet: &str| {
            let mut words = vec![String::new()];
            for _ in 0..4 {
                let longer = words
                    .iter()
                    .flat_map(|word| alphabet.chars().map(move |letter| format!("{word}{letter}")));
                words = longer.chain([String::new()]).collect();
            }
            words
        };
        for name in words("ab") {
            for pattern in words("ab*?") {
                let expected = reference(pattern.as_bytes(), name.as_bytes());
                assert_eq!(Syntax::Shell.matches(&pattern, &name), expected, "{pattern} on {name}");
            }
            // Velero rejects most of these. They must only be answered.
            for pattern in words("[]-é").iter().filter(|pattern| pattern.starts_with(']')) {
                assert!(!Syntax::Shell.matches(pattern, &name), "{pattern} on {name}");
            }
        }
    }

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
