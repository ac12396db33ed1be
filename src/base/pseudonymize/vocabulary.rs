//! Words that are never hashed: those that firebreak compares against, and common Kubernetes terms.

use std::collections::BTreeSet;
use std::sync::LazyLock;

/// Sorted words of all strings that readers and the inventory compare against. A test generates the
/// list from the source.
const COMPARED: &str = include_str!("vocabulary.txt");

/// Words that occur in most clusters and identify no one.
const COMMON: &[&str] = &[
    "admission",
    "admissionreview",
    "deleteoptions",
    "meta",
    "amd64",
    "amazonaws",
    "app",
    "apps",
    "arm64",
    "bin",
    "bitnami",
    "by",
    "cloud",
    "cluster",
    "com",
    "component",
    "controller",
    "coredns",
    "csi",
    "data",
    "default",
    "dev",
    "dns",
    "docker",
    "eks",
    "env",
    "etc",
    "events",
    "failure",
    "firebreak",
    "gcr",
    "ghcr",
    "grafana",
    "http",
    "https",
    "instance",
    "internal",
    "io",
    "ip",
    "istio",
    "k3s",
    "k8s",
    "kernel",
    "kube",
    "kubernetes",
    "latest",
    "lease",
    "library",
    "local",
    "managed",
    "manager",
    "masters",
    "metadata",
    "metrics",
    "monitoring",
    "net",
    "nginx",
    "node",
    "omitted",
    "operator",
    "operators",
    "org",
    "part",
    "prod",
    "production",
    "prometheus",
    "proxy",
    "public",
    "quay",
    "region",
    "registry",
    "rook",
    "ceph",
    "server",
    "sh",
    "sha256",
    "staging",
    "storage",
    "svc",
    "system",
    "tier",
    "topology",
    "v1beta1",
    "v1beta2",
    "v1beta3",
    "v1alpha2",
    "var",
    "web",
    "www",
    "zone",
];

/// CEL and shell keywords. A name must never hash to one of these.
const KEYWORDS: &[&str] = &[
    "as",
    "break",
    "const",
    "continue",
    "do",
    "done",
    "elif",
    "else",
    "esac",
    "false",
    "fi",
    "for",
    "function",
    "if",
    "import",
    "in",
    "let",
    "loop",
    "namespace",
    "no",
    "null",
    "off",
    "on",
    "package",
    "return",
    "set",
    "then",
    "true",
    "until",
    "var",
    "void",
    "while",
    "yes",
];

/// Words that are also searched for inside longer words.
const SUBSTRINGS: &[&str] =
    &["chaos", "exporter", "kubernetes", "litmus", "redis", "sentinel", "valkey"];

static PRESERVED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let lists = [COMMON, KEYWORDS, SUBSTRINGS];
    let lists = lists.into_iter().flatten().copied();
    COMPARED.lines().chain(lists).collect()
});

/// Whether a word is preserved. Ignores case.
pub(super) fn is_preserved(word: &str) -> bool {
    PRESERVED.contains(word.to_ascii_lowercase().as_str())
}

/// Splits a word at the leftmost match of any of `SUBSTRINGS`, into prefix, match and suffix.
pub(super) fn split_at_preserved(word: &str) -> Option<(&str, &str, &str)> {
    let lower = word.to_ascii_lowercase();
    let found = SUBSTRINGS.iter().filter_map(|it| Some((lower.find(it)?, *it)));
    let (at, known) = found.min_by_key(|(at, _)| *at)?;
    let (before, rest) = word.split_at_checked(at)?;
    let (known, after) = rest.split_at_checked(known.len())?;
    Some((before, known, after))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn preserved_words_match_in_any_case_and_as_substrings() {
        assert!(is_preserved("StatefulSet") && is_preserved("mysql") && is_preserved("kube"));
        assert!(!is_preserved("billing"));
        assert_eq!(split_at_preserved("MyRedisX"), Some(("My", "Redis", "X")));
        assert_eq!(split_at_preserved("billing"), None);
    }
}
