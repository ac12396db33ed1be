//! The lists of included and excluded namespaces, with which a backup or restore selects what it covers.

use serde_json::Value;

use crate::base::glob::Syntax;
use crate::model::inventory::objects::lenient::list;

/// Pointers to the included and the excluded namespaces.
const NAMESPACES: [&str; 2] = ["/spec/includedNamespaces", "/spec/excludedNamespaces"];

/// Stands for a pattern among [`named_namespaces`].
pub(crate) const ANY_NAMESPACE: &str = "*";

/// Returns the strings in the list at `pointer`.
pub(crate) fn strings<'v>(object: &'v Value, pointer: &str) -> Vec<&'v str> {
    list(object, pointer).iter().filter_map(Value::as_str).collect()
}

/// Returns the only namespaces that a backup or restore can include, or else [`ANY_NAMESPACE`].
pub(crate) fn named_namespaces(object: &Value) -> Vec<String> {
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
}
