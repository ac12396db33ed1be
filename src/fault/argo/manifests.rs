//! Extracts objects from a string: YAML or JSON, lists and other values, quoted parts of a script,
//! and base64.

use serde_json::Value;

use super::{DEEPEST, packed};
use crate::fault::GROUPS_OF_TOOLS;
use crate::fault::shell::Script;
use crate::yaml;

/// Keys that every object has. A string without them contains no object.
const MARKS: [&str; 2] = ["apiVersion", "kind"];

/// Maximum size of a string that is scanned.
pub(super) const LARGEST: usize = 1 << 20;

/// Total bytes that may be scanned, as a multiple of the length of the string.
const AGAIN: usize = 16;

/// Result of scanning a string for objects.
#[derive(Default)]
pub(super) struct Held {
    pub(super) objects: Vec<Value>,
    /// True if the string mentions chaos that could not be parsed.
    pub(super) unread: bool,
    /// True if chaos is mentioned in a string that is nested too deeply or is too large.
    pub(super) too_deep: bool,
    /// Bytes that may still be scanned. Nested strings count again at each level.
    room: usize,
}

/// Returns the objects in `text`.
pub(super) fn held(text: &str) -> Held {
    let mut held = Held {
        room: text.len().saturating_mul(AGAIN),
        ..Held::default()
    };
    held.text(text, 0);
    held
}

/// Returns true if a string mentions the API group of a chaos tool.
pub(super) fn about_chaos(text: &str) -> bool {
    GROUPS_OF_TOOLS.iter().any(|group| text.contains(group))
}

fn may_hold(text: &str) -> bool {
    MARKS.iter().all(|mark| text.contains(mark))
}

impl Held {
    fn text(&mut self, text: &str, depth: usize) {
        if depth > DEEPEST || text.len() > LARGEST || text.len() > self.room {
            self.too_deep |= about_chaos(text);
            return;
        }
        self.room = self.room.saturating_sub(text.len());
        let below = depth.saturating_add(1);
        if may_hold(text) {
            match documents(text) {
                Some(values) => {
                    for value in values {
                        self.value(value, below);
                    }
                    return;
                }
                None => self.script(text, below),
            }
        }
        for decoded in packed::decoded(text) {
            if may_hold(&decoded) {
                self.text(&decoded, below);
            }
        }
    }

    /// Scans a value: an object, a list of objects, or strings that contain them.
    fn value(&mut self, value: Value, depth: usize) {
        let mut pending = vec![value];
        while let Some(value) = pending.pop() {
            match value {
                Value::Object(map) if is_object(&map) => match map.get("items") {
                    Some(Value::Array(items)) => pending.extend(items.iter().rev().cloned()),
                    _ => self.objects.push(Value::Object(map)),
                },
                Value::Object(map) => pending.extend(map.into_iter().rev().map(|(_, it)| it)),
                Value::Array(items) => pending.extend(items.into_iter().rev()),
                Value::String(text) => self.text(&text, depth),
                Value::Null | Value::Bool(_) | Value::Number(_) => {}
            }
        }
    }

    fn script(&mut self, text: &str, depth: usize) {
        let script = Script::parse(text);
        let (before, mut lost) = (self.objects.len(), false);
        let is_quoted = |it: &String| it.contains([' ', '\n', '"']) || it.contains("\\n");
        let (quoted, bare): (Vec<String>, Vec<String>) =
            script.strings.into_iter().partition(is_quoted);
        for quoted in &quoted {
            let lines = quoted.replace("\\n", "\n");
            let quoted = if quoted.contains('\n') {
                quoted
            } else {
                &lines
            };
            self.text(quoted, depth);
        }
        if may_hold(&[bare, script.unparsed].concat().join(" ")) {
            let values = lines(text);
            lost = values.is_none();
            for value in values.into_iter().flatten() {
                self.value(value, depth);
            }
        }
        if self.objects.len() == before {
            // JSON whose quotes are not shell quotes.
            let values = braces(text);
            lost = values.is_none();
            for value in values.into_iter().flatten() {
                self.value(value, depth);
            }
        }
        // Chaos that quoting hides from this scanner still counts.
        let found = self.objects.len() > before;
        self.unread |= about_chaos(text) && (lost || !found);
    }
}

fn is_object(map: &serde_json::Map<String, Value>) -> bool {
    MARKS
        .iter()
        .all(|mark| map.get(*mark).is_some_and(Value::is_string))
}

/// Parses a string that is entirely YAML or JSON. Returns `None` if a document is invalid, or if
/// none is a map or a list.
fn documents(text: &str) -> Option<Vec<Value>> {
    let read = yaml::read(text, LARGEST).into_iter();
    let values: Vec<Value> = read
        .map(|it| it.ok().map(|it| it.value))
        .collect::<Option<_>>()?;
    let structured = |value: &Value| value.is_object() || value.is_array();
    values.iter().any(structured).then_some(values)
}

/// Parses the text from the first brace to the last, unless the rest of the string may also contain
/// an object.
fn braces(text: &str) -> Option<Vec<Value>> {
    let (before, rest) = text.split_at_checked(text.find('{')?)?;
    let (inside, after) = rest.split_at_checked(rest.rfind('}')?.saturating_add(1))?;
    let elsewhere = MARKS
        .iter()
        .any(|mark| before.contains(mark) || after.contains(mark));
    (!elsewhere).then(|| documents(inside)).flatten()
}

/// Parses manifests that are surrounded by other lines. Each starts at an `apiVersion:` or `kind:`
/// line and ends where the indentation decreases.
fn lines(text: &str) -> Option<Vec<Value>> {
    let mut found = Vec::new();
    let mut block: Vec<&str> = Vec::new();
    let mut margin = None;
    for line in text.lines() {
        let bare = line.trim_start();
        let indent = line.len().saturating_sub(bare.len());
        let begins = MARKS
            .iter()
            .any(|mark| bare.starts_with(&format!("{mark}:")));
        match margin {
            None if begins => margin = Some(indent),
            Some(least) if !bare.is_empty() && indent < least => {
                found.extend(documents(&std::mem::take(&mut block).join("\n"))?);
                margin = begins.then_some(indent);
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
        let held = held(text);
        let kind = |it: &Value| it["kind"].as_str().unwrap().to_owned();
        assert!(!held.unread, "{text}");
        held.objects.iter().map(kind).collect()
    }

    #[test]
    fn objects_are_found_wherever_a_text_holds_them() {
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
    fn what_speaks_of_chaos_and_cannot_be_read_is_told() {
        let texts = [
            "apiVersion: chaos-mesh.org/v1alpha1\nkind: [PodChaos",
            "G=chaos-mesh.org; echo apiVersion: $G/v1 kind: PodChaos",
            r#"--overrides={"apiVersion": "chaos-mesh.org/v1alpha1", "kind": null}"#,
        ];
        for text in texts {
            assert!(held(text).unread, "{text}");
        }
        assert!(!held("kubectl get podchaos.chaos-mesh.org").unread);
    }

    #[test]
    fn a_text_is_looked_through_up_to_the_largest() {
        let padded = |size: usize| format!("{CHAOS}#{}", "x".repeat(size - CHAOS.len() - 1));
        assert_eq!(held(&padded(LARGEST)).objects.len(), 1);
        assert!(held(&padded(LARGEST + 1)).too_deep);
    }

    #[test]
    fn a_text_is_looked_through_where_there_is_room_for_all_of_it() {
        let looked = |room: usize| {
            let mut held = Held {
                room,
                ..Held::default()
            };
            held.text(CHAOS, 0);
            (held.objects.len(), held.too_deep)
        };
        assert_eq!(looked(CHAOS.len()), (1, false));
        assert_eq!(looked(CHAOS.len() - 1), (0, true));
    }

    #[test]
    fn braces_hold_an_object_only_where_nothing_else_is_one() {
        assert!(braces(r#"x={"a": 1};"#).is_some());
        assert!(braces(r#"kind={"a": 1};"#).is_none());
        assert!(braces(r#"x={"a": 1}; kind"#).is_none());
    }

    #[test]
    fn a_manifest_among_other_lines_ends_where_they_are_indented_less() {
        let found = lines("X = [\n  apiVersion: v1\n\n  kind: Pod\ndone()");
        let pod = serde_json::json!({"apiVersion": "v1", "kind": "Pod"});
        assert_eq!(found, Some(vec![pod]));
    }

    #[test]
    fn an_object_may_lie_in_as_many_texts_as_the_most() {
        let wrapped = |times: usize| {
            let wrap = |text: String, _| serde_json::json!({"body": text}).to_string();
            (0..times).fold(CHAOS.to_owned(), wrap)
        };
        assert_eq!(kinds(&wrapped(DEEPEST)), ["PodChaos"]);
        assert!(held(&wrapped(DEEPEST + 1)).too_deep);
    }
}
