//! The built-in policies. Each applies in every cluster, unless a stored policy has its name.

use std::sync::LazyLock;

use super::PolicySet;
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::Object;
use crate::base::yaml;

/// The built-in policies as YAML. They are also the draft of `firebreak init`.
pub const BUILT_IN_POLICIES: &str = include_str!("../../../policies/baseline.yaml");

/// Name of the built-in policy that guards every workload and database.
pub(crate) const BASELINE: &str = "baseline";

/// Returns the built-in policies.
#[must_use]
pub fn built_in_policies() -> &'static [Object] {
    static OBJECTS: LazyLock<Vec<Object>> = LazyLock::new(|| {
        let documents = yaml::read(BUILT_IN_POLICIES, usize::MAX).into_iter();
        documents.filter_map(|document| Object::new(document.ok()?.value).ok()).collect()
    });
    &OBJECTS
}

/// Returns the built-in policy of this name.
pub(crate) fn built_in_policy(name: &str) -> Option<&'static Object> {
    built_in_policies().iter().find(|policy| policy.reference().name == name)
}

/// Returns these objects of a cluster, followed by the built-in policies that none of them replaces.
pub(crate) fn with_built_in<'a>(stored: impl IntoIterator<Item = &'a Object>) -> Vec<&'a Object> {
    let mut all: Vec<&Object> = stored.into_iter().collect();

    for built_in in built_in_policies() {
        let name = &built_in.reference().name;
        let is_replaced =
            all.iter().any(|object| object.is(GROUP, POLICY) && object.reference().name == *name);
        if !is_replaced {
            all.push(built_in);
        }
    }
    all
}

impl PolicySet {
    /// Compiles what is in force in a cluster that stores these policies and exemptions.
    pub fn of_cluster<'a>(stored: impl IntoIterator<Item = &'a Object>) -> Self {
        Self::in_force(with_built_in(stored))
    }

    /// Returns what is in force in a cluster that stores no policy.
    pub(crate) fn built_in() -> &'static Self {
        static BUILT_IN: LazyLock<PolicySet> = LazyLock::new(|| PolicySet::of_cluster([]));
        &BUILT_IN
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::Enforcement;
    use super::super::fixture::{object, policy};
    use super::*;

    fn in_force(stored: &[Object]) -> Vec<(String, Enforcement)> {
        let set = PolicySet::of_cluster(stored);
        assert_eq!(set.broken(), []);
        set.policies().iter().map(|policy| (policy.name.clone(), policy.enforcement)).collect()
    }

    #[test]
    fn built_in_policies_apply_beside_a_narrow_policy() {
        let narrow = policy(&json!({"enforcement": "Warn", "limits": {"maxDuration": "1h"}}));

        let expected = [
            ("baseline".to_owned(), Enforcement::Deny),
            ("baseline-system".to_owned(), Enforcement::Deny),
            ("production".to_owned(), Enforcement::Warn),
        ];
        assert_eq!(in_force(&[narrow]), expected);
    }

    #[test]
    fn stored_policy_replaces_only_the_built_in_one_of_its_name() {
        let mut watching = built_in_policy(BASELINE).unwrap().value().clone();
        watching["spec"]["enforcement"] = json!("Audit");

        let expected = [
            ("baseline".to_owned(), Enforcement::Audit),
            ("baseline-system".to_owned(), Enforcement::Deny),
        ];
        assert_eq!(in_force(&[object(watching)]), expected);
    }
}
