//! Tolerations that let a pod stay on a tainted node indefinitely.

use serde_json::Value;

use super::lenient::{is_set, list, text};
use crate::chaos::{NO_EXECUTE, Taint};

/// A toleration of `NoExecute` taints without a time limit. An absent key or value matches any.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Toleration {
    key: Option<String>,
    value: Option<String>,
}

impl Toleration {
    /// Reads the tolerations of a pod. Those with a time limit or a numeric comparison cannot be
    /// relied on and are ignored.
    pub(super) fn from_pod(pod: &Value) -> Vec<Self> {
        let all = list(pod, "/spec/tolerations").iter();
        all.filter_map(Self::read).collect()
    }

    fn read(toleration: &Value) -> Option<Self> {
        let key = text(toleration, "/key");
        let value = text(toleration, "/value");
        let is_no_execute = matches!(text(toleration, "/effect"), "" | NO_EXECUTE);
        let has_time_limit = is_set(toleration, "/tolerationSeconds");
        let value = match text(toleration, "/operator") {
            "Exists" => Some(None),
            // An empty key is valid only with `Exists`.
            "" | "Equal" if !key.is_empty() => Some(Some(value.to_owned())),
            _ => None,
        };
        let value = value.filter(|_| is_no_execute && !has_time_limit)?;
        Some(Self { key: (!key.is_empty()).then(|| key.to_owned()), value })
    }

    /// Whether it tolerates this taint.
    pub(crate) fn covers(&self, taint: &Taint) -> bool {
        let same = |own: &Option<String>, other: &str| own.as_ref().is_none_or(|it| it == other);
        same(&self.key, &taint.key) && same(&self.value, &taint.value)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn tolerates(toleration: &Value) -> bool {
        let taint = Taint { key: "dedicated".to_owned(), value: "db".to_owned() };
        let pod = json!({"spec": {"tolerations": [toleration]}});
        let all = Toleration::from_pod(&pod);
        all.iter().any(|it| it.covers(&taint))
    }

    #[test]
    fn toleration_matches_taints_as_in_kubernetes() {
        assert!(tolerates(&json!({"operator": "Exists"})));
        assert!(tolerates(&json!({"key": "dedicated", "operator": "Exists"})));
        assert!(tolerates(&json!({"key": "dedicated", "value": "db"})));
        assert!(tolerates(
            &json!({"key": "dedicated", "operator": "Equal", "value": "db", "effect": "NoExecute"})
        ));
        assert!(!tolerates(&json!({"key": "dedicated", "value": "web"})));
        assert!(!tolerates(&json!({"key": "other", "operator": "Exists"})));
        assert!(!tolerates(
            &json!({"key": "dedicated", "operator": "Exists", "effect": "NoSchedule"})
        ));
        assert!(!tolerates(
            &json!({"key": "dedicated", "operator": "Exists", "tolerationSeconds": 300})
        ));
        assert!(!tolerates(&json!({"key": "dedicated", "operator": "Gt", "value": "1"})));
        assert!(!tolerates(&json!({})));
    }
}
