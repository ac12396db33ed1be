//! Recognizes manifests and chaos, also in text that cannot be parsed, such as templates.

use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::chaos;

/// Text by which a workload, a script or a NetworkPolicy shows that it is chaos.
const CHAOS_MARKERS: [&str; 8] = [
    "chaos-experiment:",
    "chaos-type:",
    "chaoskube",
    "kube-monkey/",
    "kubectl delete pod",
    "kubectl drain",
    "litmuschaos/go-runner",
    "pumba",
];

/// Whether an object declares itself as chaos, or is one of firebreak's own.
pub(crate) fn is_chaos_or_policy(object: &Object) -> bool {
    object.reference().group == GROUP || chaos::is_declared(object)
}

/// Whether parsing `text` could yield an object. Escapes and tags can spell any key.
pub(crate) fn may_contain_objects(text: &str) -> bool {
    ["kind", "apiVersion", "\\", "!"].iter().any(|it| text.contains(it))
}

/// Whether `text` has the keys of a Kubernetes object.
pub(crate) fn looks_like_manifest(text: &str) -> bool {
    ["apiVersion", "kind"].iter().all(|key| values(text, key).next().is_some())
}

/// Whether `text` seems to contain a chaos object or one of firebreak's own.
pub(crate) fn looks_like_chaos(text: &str) -> bool {
    values(text, "apiVersion").any(is_chaos_group)
        || values(text, "kind").any(is_chaos_kind)
        || (looks_like_manifest(text) && CHAOS_MARKERS.iter().any(|it| text.contains(it)))
}

/// Whether an `apiVersion` belongs to firebreak or a chaos tool.
pub(crate) fn is_chaos_group(api_version: &str) -> bool {
    let group = api_version.split('/').next().unwrap_or_default();
    // Only the groups of chaos tools have a reader for every kind.
    group == GROUP || group.contains("chaos") || chaos::has_reader(group, "*")
}

/// Returns the first token of each value of `key` in YAML or JSON text, outside comment lines.
fn values<'t>(text: &'t str, key: &'t str) -> impl Iterator<Item = &'t str> {
    const PADDING: [char; 5] = [' ', '\t', '"', '\'', '\\'];
    let lines = text.lines().filter(|it| !it.trim_start().starts_with('#'));
    let after_keys = lines.flat_map(move |line| line.split(key).skip(1));
    after_keys.filter_map(|rest| {
        let value = rest.trim_start_matches(PADDING).strip_prefix(':')?;
        let mut tokens =
            value.trim_start_matches(PADDING).split(|c| PADDING.contains(&c) || ",}".contains(c));
        tokens.next()
    })
}

/// Whether the name of a kind suggests chaos.
pub(super) fn is_chaos_kind(kind: &str) -> bool {
    kind.ends_with("Chaos") || kind.starts_with("Chaos")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chaos_is_recognized_by_its_type_and_not_by_a_mention() {
        for (text, is_chaos) in [
            ("apiVersion: chaos-mesh.org/v1alpha1\nkind: {{ .kind }}", true),
            ("{\"apiVersion\":\"litmuschaos.io/v1alpha1\",", true),
            ("apiVersion: 'firebreak.dev/v1alpha1'\n[", true),
            ("kind: PodChaos\r\nspec: [", true),
            ("apiVersion: v1\nkind: Pod\nargs: [kubectl delete pod {{ x }}]", true),
            ("apiVersion: v1\nkind: Role\napiGroups: [chaos-mesh.org]", false),
            ("# kind: PodChaos\nsite: https://litmuschaos.io", false),
            ("run: kubectl delete pod web", false),
        ] {
            assert_eq!(looks_like_chaos(text), is_chaos, "{text}");
        }
    }
}
