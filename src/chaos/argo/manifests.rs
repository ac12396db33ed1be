//! Extracts objects from a string: YAML or JSON, lists and other values, quoted parts of a script,
//! and base64.

use serde_json::Value;

use super::{MAX_DEPTH, encoded};
use crate::base::yaml;
use crate::chaos::TOOL_GROUPS;
use crate::chaos::shell::Script;

/// Keys that every object has. A string without them contains no object.
const OBJECT_KEYS: [&str; 2] = ["apiVersion", "kind"];

/// Maximum size of a string that is scanned.
pub(super) const MAX_STRING_BYTES: usize = 1 << 20;

/// Total bytes that may be scanned, as a multiple of the length of the string.
const SCAN_BUDGET_FACTOR: usize = 16;

/// Result of scanning a string for objects.
#[derive(Default)]
pub(super) struct ManifestScan {
    pub(super) objects: Vec<Value>,
    /// True if the string mentions chaos that could not be parsed.
    pub(super) unparsed: bool,
    /// True if chaos is mentioned in a string that is nested too deeply or is too large.
    pub(super) too_deep: bool,
    /// Bytes that may still be scanned. Nested strings count again at each level.
    budget: usize,
}

/// Returns the objects in `text`.
pub(super) fn scan_manifests(text: &str) -> ManifestScan {
    let mut scan = ManifestScan {
        budget: text.len().saturating_mul(SCAN_BUDGET_FACTOR),
        ..ManifestScan::default()
    };
    scan.scan_string(text, 0);
    scan
}

/// Returns true if a string mentions the API group of a chaos tool.
pub(super) fn mentions_chaos_group(text: &str) -> bool {
    TOOL_GROUPS.iter().any(|group| text.contains(group))
}

fn may_contain_object(text: &str) -> bool {
    OBJECT_KEYS.iter().all(|key| text.contains(key))
}

impl ManifestScan {
    fn scan_string(&mut self, text: &str, depth: usize) {
        if depth > MAX_DEPTH || text.len() > MAX_STRING_BYTES || text.len() > self.budget {
            self.too_deep |= mentions_chaos_group(text);
            return;
        }
        self.budget = self.budget.saturating_sub(text.len());
        let next_depth = depth.saturating_add(1);
        if may_contain_object(text) {
            match documents(text) {
                Some(values) => {
                    for value in values {
                        self.scan_value(value, next_depth);
                    }
                    return;
                }
                None => self.scan_script(text, next_depth),
            }
        }
        for (_, decoded) in encoded::find_encoded(text) {
            if may_contain_object(&decoded) {
                self.scan_string(&decoded, next_depth);
            }
        }
    }

    /// Scans a value: an object, a list of objects, or strings that contain them.
    fn scan_value(&mut self, value: Value, depth: usize) {
        let mut pending = vec![value];
        while let Some(value) = pending.pop() {
            match value {
                Value::Object(map) if is_object(&map) => match map.get("items") {
                    Some(Value::Array(items)) => pending.extend(items.iter().rev().cloned()),
                    _ => self.objects.push(Value::Object(map)),
                },
                Value::Object(map) => pending.extend(map.into_iter().rev().map(|(_, it)| it)),
                Value::Array(items) => pending.extend(items.into_iter().rev()),
                Value::String(text) => self.scan_string(&text, depth),
                Value::Null | Value::Bool(_) | Value::Number(_) => {}
            }
        }
    }

    fn scan_script(&mut self, text: &str, depth: usize) {
        let script = Script::parse(text);
        let before = self.objects.len();
        let mut parse_failed = false;
        let is_quoted = |it: &String| it.contains([' ', '\n', '"']) || it.contains("\\n");
        let (quoted, unquoted): (Vec<String>, Vec<String>) =
            script.strings.into_iter().partition(is_quoted);
        for quoted in &quoted {
            let lines = quoted.replace("\\n", "\n");
            let quoted = if quoted.contains('\n') { quoted } else { &lines };
            self.scan_string(quoted, depth);
        }
        if may_contain_object(&[unquoted, script.unparsed].concat().join(" ")) {
            let values = parse_indented_blocks(text);
            parse_failed = values.is_none();
            for value in values.into_iter().flatten() {
                self.scan_value(value, depth);
            }
        }
        if self.objects.len() == before {
            // JSON whose quotes are not shell quotes.
            let values = parse_braced(text);
            parse_failed = values.is_none();
            for value in values.into_iter().flatten() {
                self.scan_value(value, depth);
            }
        }
        // Chaos that quoting hides from this scanner still counts.
        let found = self.objects.len() > before;
        self.unparsed |= mentions_chaos_group(text) && (parse_failed || !found);
    }
}

fn is_object(map: &serde_json::Map<String, Value>) -> bool {
    OBJECT_KEYS.iter().all(|key| map.get(*key).is_some_and(Value::is_string))
}

/// Parses a string that is entirely YAML or JSON. Returns `None` if a document is invalid, or if
/// none is a map or a list.
fn documents(text: &str) -> Option<Vec<Value>> {
    let read = yaml::read(text, MAX_STRING_BYTES).into_iter();
    let values: Vec<Value> = read.map(|it| it.ok().map(|it| it.value)).collect::<Option<_>>()?;
    let structured = |value: &Value| value.is_object() || value.is_array();
    values.iter().any(structured).then_some(values)
}

/// Parses the text from the first brace to the last, unless the rest of the string may also contain
/// an object.
fn parse_braced(text: &str) -> Option<Vec<Value>> {
    let (before, rest) = text.split_at_checked(text.find('{')?)?;
    let (inside, after) = rest.split_at_checked(rest.rfind('}')?.saturating_add(1))?;
    let has_keys_outside =
        OBJECT_KEYS.iter().any(|key| before.contains(key) || after.contains(key));
    (!has_keys_outside).then(|| documents(inside)).flatten()
}

/// Parses manifests that are surrounded by other lines. Each starts at an `apiVersion:` or `kind:`
/// line and ends where the indentation decreases.
fn parse_indented_blocks(text: &str) -> Option<Vec<Value>> {
    let mut found = Vec::new();
    let mut block: Vec<&str> = Vec::new();
    let mut margin = None;
    for line in text.lines() {
        let trimmed = line.trim_start();
        let indent = line.len().saturating_sub(trimmed.len());
        let starts_manifest = OBJECT_KEYS.iter().any(|key| trimmed.starts_with(&format!("{key}:")));
        match margin {
            None if starts_manifest => margin = Some(indent),
            Some(min_indent) if !trimmed.is_empty() && indent < min_indent => {
                found.extend(documents(&std::mem::take(&mut block).join("\n"))?);
                margin = starts_manifest.then_some(indent);
            }
            _ => {}
        }
        if margin.is_some() {
            block.push(line);
        }
    }
    if !block.is_empty() {
        found.extend(documents(&block.join("\n"))?);
    }
    (!found.is_empty()).then_some(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHAOS: &str = "apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\n";

    fn kinds(text: &str) -> Vec<String> {
        let scan = scan_manifests(text);
        let kind = |it: &Value| it["kind"].as_str().unwrap().to_owned();
        assert!(!scan.unparsed, "{text}");
        scan.objects.iter().map(kind).collect()
    }

    #[test]
    fn objects_are_found_in_every_supported_embedding() {
        let json = r#"{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos"}"#;
        let inner = serde_json::to_string(&serde_json::json!({"body": CHAOS})).unwrap();
        let texts = [
            CHAOS.to_owned(),
            json.to_owned(),
            format!("[{json}]"),
            format!("apiVersion: v1\nkind: List\nitems: [{json}]"),
            inner,
            format!("--overrides={json}"),
            format!("set -e\nkubectl apply -f - <<EOF\n{CHAOS}EOF\nsleep 1"),
            format!("echo '{json}' | kubectl create -f -"),
            format!("bash -c \"kubectl apply -f - <<'E'\n{CHAOS}E\n\""),
            "printf 'apiVersion: chaos-mesh.org/v1alpha1\\nkind: PodChaos\\n' | kubectl apply -f -"
                .to_owned(),
            format!("import yaml\nX = \"\"\"\n{CHAOS}\"\"\"\napply(X)"),
            format!("docs = [\n  {}\n", CHAOS.replace('\n', "\n  ")),
        ];
        for text in texts {
            assert_eq!(kinds(&text), ["PodChaos"], "{text}");
        }
        assert_eq!(kinds(&format!("{CHAOS}---\n{CHAOS}")).len(), 2);
    }

    #[test]
    fn unparsable_chaos_is_reported() {
        let texts = [
            "apiVersion: chaos-mesh.org/v1alpha1\nkind: [PodChaos",
            "G=chaos-mesh.org; echo apiVersion: $G/v1 kind: PodChaos",
            r#"--overrides={"apiVersion": "chaos-mesh.org/v1alpha1", "kind": null}"#,
        ];
        for text in texts {
            assert!(scan_manifests(text).unparsed, "{text}");
        }
        assert!(!scan_manifests("kubectl get podchaos.chaos-mesh.org").unparsed);
    }

    #[test]
    fn string_is_scanned_up_to_the_size_limit() {
        let padded = |size: usize| format!("{CHAOS}#{}", "x".repeat(size - CHAOS.len() - 1));
        assert_eq!(scan_manifests(&padded(MAX_STRING_BYTES)).objects.len(), 1);
        assert!(scan_manifests(&padded(MAX_STRING_BYTES + 1)).too_deep);
    }

    #[test]
    fn string_is_scanned_only_if_it_fits_the_budget() {
        let scan_with = |budget: usize| {
            let mut scan = ManifestScan { budget, ..ManifestScan::default() };
            scan.scan_string(CHAOS, 0);
            (scan.objects.len(), scan.too_deep)
        };
        assert_eq!(scan_with(CHAOS.len()), (1, false));
        assert_eq!(scan_with(CHAOS.len() - 1), (0, true));
    }

    #[test]
    fn braces_are_parsed_only_without_object_keys_outside() {
        assert!(parse_braced(r#"x={"a": 1};"#).is_some());
        assert!(parse_braced(r#"kind={"a": 1};"#).is_none());
        assert!(parse_braced(r#"x={"a": 1}; kind"#).is_none());
    }

    #[test]
    fn embedded_manifest_ends_at_a_dedent() {
        let found = parse_indented_blocks("X = [\n  apiVersion: v1\n\n  kind: Pod\ndone()");
        let pod = serde_json::json!({"apiVersion": "v1", "kind": "Pod"});
        assert_eq!(found, Some(vec![pod]));
    }

    #[test]
    fn object_is_found_up_to_the_maximum_depth() {
        let wrapped = |times: usize| {
            let wrap = |text: String, _| serde_json::json!({"body": text}).to_string();
            (0..times).fold(CHAOS.to_owned(), wrap)
        };
        assert_eq!(kinds(&wrapped(MAX_DEPTH)), ["PodChaos"]);
        assert!(scan_manifests(&wrapped(MAX_DEPTH + 1)).too_deep);
    }
}
