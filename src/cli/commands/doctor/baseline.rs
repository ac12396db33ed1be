//! Checks a stored policy that replaces the built-in `baseline`. Whatever it leaves out, nothing else adds.

use serde_json::{Value, json};

use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::api::history::intervention::Area;
use crate::api::policy::edition::Edition;
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::object::{Object, short_list};
use crate::guard::policy::{BASELINE, Policy, PolicySet};
use crate::model::inventory::{Group, Inventory};

/// The advice that brings every guard back.
/// Returns the command that merges settings into the spec of policies.
pub(super) fn patch_policies(names: &[&str], spec: &Value) -> Command {
    let patch = command!("--type merge --patch {}", json!({"spec": spec}));
    command!("kubectl patch blastradiuspolicies").args(names).append(patch)
}

pub(super) fn restore() -> Advice {
    advice![
        "go back to the built-in policy with ",
        command!("kubectl delete blastradiuspolicy baseline"),
        ", and remove it from Git too; ",
        command!("firebreak init policy"),
        " drafts one to adapt"
    ]
}

/// Something that the built-in policy does for every database.
struct Guard {
    /// What holds without it.
    absence: &'static str,
    is_in: fn(&Policy) -> bool,
}

const GUARDS: [Guard; 5] = [
    Guard {
        absence: "chaos may take the primary and the quorum",
        is_in: |policy| policy.enforcement_in(Area::Chaos).is_some(),
    },
    Guard {
        absence: "evictions and deletions of members are not judged",
        is_in: |policy| policy.enforcement_in(Area::Maintenance).is_some(),
    },
    Guard { absence: "harmful updates are not denied", is_in: Policy::guards_updates },
    Guard {
        absence: "a deletion needs no confirmation",
        is_in: |policy| policy.enforcement_in(Area::Data).is_some(),
    },
    Guard { absence: "volumes are not kept", is_in: Policy::keeps_volumes },
];

pub(super) fn check(
    observed: &Observation,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<Finding> {
    let mut stored = observed.cluster.all(GROUP, POLICY);
    let Some(baseline) = stored.find(|policy| policy.reference().name == BASELINE) else {
        return Vec::new();
    };
    if !policies.broken().is_empty() {
        return Vec::new();
    }

    missing_guards(baseline, inventory, policies).into_iter().chain(any_state(baseline)).collect()
}

fn missing_guards(stored: &Object, inventory: &Inventory, policies: &PolicySet) -> Option<Finding> {
    let baseline = policies.policies().iter().find(|policy| policy.name == BASELINE)?;

    // With an edition, whatever is missing was turned off on purpose, and so were the databases that are left out.
    let is_chosen = Edition::of(stored).is_some();
    let databases: Vec<&Group> = inventory
        .groups()
        .map(|(_, group)| group)
        .filter(|group| group.database.is_some() && !group.is_scratch)
        .filter(|group| !is_chosen || baseline.protects.covers(group, &[], inventory))
        .collect();

    let mut missing = Vec::new();
    for Guard { absence, is_in } in GUARDS {
        let guarding: Vec<&Policy> =
            policies.policies().iter().filter(|policy| is_in(policy)).collect();
        let is_open = |group: &&&Group| {
            guarding.iter().all(|policy| !policy.protects.covers(group, &[], inventory))
        };

        let names = short_list(databases.iter().filter(is_open).map(ToString::to_string));
        if !names.is_empty() {
            missing.push(format!("{absence}: {names}"));
        } else if guarding.is_empty() {
            missing.push(absence.to_owned());
        }
    }
    if missing.is_empty() {
        return None;
    }

    let (status, message) = if is_chosen {
        (Status::Warning, "the stored policy baseline turns off guards that the built-in one has")
    } else {
        (
            Status::Problem,
            "the stored policy baseline replaces the built-in one, and lacks its guards",
        )
    };
    Some(Check::Guards.finding(status, message).details(missing).fix(restore()))
}

/// Earlier CRDs stored `state: Any` in a policy that did not set it, so the value does not show that anyone chose it.
fn any_state(stored: &Object) -> Option<Finding> {
    if stored.value()["spec"]["limits"]["database"]["state"] != "Any" {
        return None;
    }

    let message = "the policy baseline has limits.database.state: Any, so chaos may hit a database that is unhealthy, upgrading or restoring";
    Some(Check::Guards.finding(Status::Warning, message).fix(advice![
        "unless you mean it, run ",
        patch_policies(&[BASELINE], &json!({"limits": {"database": {"state": null}}}))
    ]))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::data_guard::tests::database;
    use super::super::observation::policy;
    use super::*;

    fn findings(spec: &Value) -> Vec<Finding> {
        let mut objects = database("Delete");
        objects[0] = policy(spec);

        let observed = Observation::with(objects);
        let policies = crate::cluster::k8s::watch::policies(&observed.cluster);
        check(&observed, &observed.cluster.inventory(), &policies)
    }

    #[test]
    fn draft_of_an_earlier_release_is_a_problem_that_names_its_gaps() {
        let spec = json!({"limits": {"database": {}}, "deletions": {"keepVolumes": false}});

        let [finding] = findings(&spec).try_into().unwrap();
        assert_eq!(finding.status, Status::Problem);
        assert_eq!(
            finding.details,
            [
                "harmful updates are not denied: Cluster db/pg",
                "volumes are not kept: Cluster db/pg"
            ]
        );
    }

    #[test]
    fn guard_that_was_turned_off_is_a_warning() {
        let spec = json!({"edition": 2027, "updates": {"whenHarmful": "Warn"}});

        let [finding] = findings(&spec).try_into().unwrap();
        assert_eq!(finding.status, Status::Warning);
        assert_eq!(finding.details, ["harmful updates are not denied: Cluster db/pg"]);
    }

    #[test]
    fn watching_or_leaving_out_a_namespace_lacks_no_guard() {
        assert_eq!(findings(&json!({"edition": 2027, "enforcement": "Audit"})), []);
        assert_eq!(findings(&json!({"edition": 2027, "protects": {"namespaces": ["other"]}})), []);
    }

    #[test]
    fn stored_state_any_is_reported() {
        let spec = json!({"edition": 2027, "limits": {"database": {"state": "Any"}}});

        let [finding] = findings(&spec).try_into().unwrap();
        assert!(finding.message.contains("state: Any"), "{finding:?}");
    }
}
