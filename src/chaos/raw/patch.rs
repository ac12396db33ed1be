//! Determines how a `kubectl patch` of a workload affects its pods.

use serde_json::Value;

use crate::base::yaml;

/// Fields of a workload spec whose change replaces the pods. Other fields replace none.
const POD_REPLACING_FIELDS: &[&str] = &["ordinals", "template"];

/// JSON Patch operation that changes nothing.
const TEST_OP: &str = "test";

/// Effect of a patch on the pods of a workload.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct WorkloadPatch {
    /// New replica count, if the patch sets one.
    pub(super) replicas: Option<u32>,
    /// True if every pod is replaced.
    pub(super) replaces_pods: bool,
}

impl WorkloadPatch {
    /// Parses a merge patch or a JSON Patch. Returns `None` if the string is neither.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let document = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter().next()?;
        let mut patch = Self::default();
        match document.ok()?.value {
            Value::Object(parts) => {
                let spec = parts.get("spec").and_then(Value::as_object);
                for (key, value) in spec.into_iter().flatten() {
                    patch.set(key, value);
                }
            }
            Value::Array(changes) => {
                for change in &changes {
                    patch.add_operation(change)?;
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => return None,
        }
        Some(patch)
    }

    fn add_operation(&mut self, change: &Value) -> Option<()> {
        let text = |key: &str| change.get(key).and_then(Value::as_str);
        let operation = text("op")?;
        let path = text("path")?;
        if operation == TEST_OP || path.starts_with("/metadata/") {
            return Some(());
        }
        let key = path.strip_prefix("/spec/")?.split('/').next()?;
        self.set(key, change.get("value").unwrap_or(&Value::Null));
        Some(())
    }

    /// Records a change to a spec field. An invalid replica count is treated as zero.
    fn set(&mut self, key: &str, value: &Value) {
        if key == "replicas" {
            let replicas = value.as_u64().and_then(|it| u32::try_from(it).ok());
            self.replicas = Some(replicas.unwrap_or(0));
        }
        self.replaces_pods |= POD_REPLACING_FIELDS.contains(&key);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patch_yields_replica_count_and_pod_replacement() {
        let read =
            |text: &str| WorkloadPatch::parse(text).map(|it| (it.replicas, it.replaces_pods));
        let cases = [
            ("{\"spec\": {\"replicas\": 0}}", Some((Some(0), false))),
            ("spec: {replicas: 2, template: {}}", Some((Some(2), true))),
            ("{\"spec\": {\"replicas\": null}}", Some((Some(0), false))),
            ("{\"metadata\": {\"labels\": {}}}", Some((None, false))),
            (
                "[{\"op\": \"replace\", \"path\": \"/spec/replicas\", \"value\": 1}]",
                Some((Some(1), false)),
            ),
            (
                "[{\"op\": \"remove\", \"path\": \"/spec/template/spec/nodeName\"}]",
                Some((None, true)),
            ),
            (
                "[{\"op\": \"test\", \"path\": \"/spec/replicas\", \"value\": 0}]",
                Some((None, false)),
            ),
            ("[{\"op\": \"replace\", \"path\": \"/spec\", \"value\": {}}]", None),
            ("x", None),
            ("", None),
        ];
        for (text, expected) in cases {
            assert_eq!(read(text), expected, "{text}");
        }
    }
}
