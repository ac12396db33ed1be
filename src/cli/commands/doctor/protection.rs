//! The lines with which `doctor` begins: whether chaos, maintenance and data are guarded, and the next step.

use std::fmt::{self, Display};

use serde::Serialize;

use serde_json::json;

use super::baseline::patch_policies;
use super::observation::{DryRun, Observation, Webhook};
use super::report::{Check, Finding, Status, counted};
use super::{baseline, data_guard};
use crate::api::history::intervention::Area;
use crate::base::advice::{Advice, Destination, advice, command};
use crate::guard::policy::{Enforcement, Policy, PolicySet};
use crate::model::inventory::{Group, GroupId, Inventory};

const TURN_ON: &str = "turn every guard on: upgrade the release with `--reset-then-reuse-values --set webhooks.guardPods=true,webhooks.guardData=true`, or apply manifests/install.yaml";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
enum State {
    Enforced,
    /// Enforced for some databases only.
    Partial,
    /// Violations are recorded or warned of, and admitted.
    Watched,
    NoPolicy,
    /// Its webhooks are not installed.
    Off,
    /// Its webhooks did not deny a dry run.
    NotWorking,
    NotVerified,
}

#[derive(Debug, Serialize)]
struct Guard {
    area: Area,
    state: State,
    databases: usize,
    enforced: usize,
    watched: usize,
    /// Number of databases for which an override lifts it.
    overridden: usize,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Protection {
    guards: [Guard; 3],
    pub(super) next_step: String,
}

impl Area {
    fn webhooks(self, observed: &Observation) -> (&Result<Vec<Webhook>, String>, &DryRun) {
        match self {
            Self::Chaos => (&observed.webhooks, &observed.policy_dry_run),
            Self::Maintenance => (&observed.deletion_webhooks, &observed.eviction_dry_run),
            Self::Data => (&observed.data_webhooks, &observed.data_dry_run),
        }
    }

    /// Returns the state of a guard whose webhooks are not known to work.
    fn defect(self, observed: &Observation, findings: &[Finding]) -> Option<State> {
        let has = |check, status| {
            findings.iter().any(|finding| finding.check == check && finding.status == status)
        };
        match self.webhooks(observed) {
            (Ok(webhooks), _) if webhooks.is_empty() => Some(State::Off),
            (_, DryRun::Admitted | DryRun::CallFailed(..)) => Some(State::NotWorking),
            (Err(_), _) | (_, DryRun::NotSent(_) | DryRun::DeniedByEarlierRelease) => {
                Some(State::NotVerified)
            }
            _ if self == Self::Chaos && has(Check::Webhook, Status::Problem) => {
                Some(State::NotWorking)
            }
            _ if self == Self::Data && has(Check::Data, Status::NotVerified) => {
                Some(State::NotVerified)
            }
            _ => observed.list_errors().next().map(|_| State::NotVerified),
        }
    }

    /// Returns the guard as it is while its webhooks work.
    fn coverage(
        self,
        observed: &Observation,
        inventory: &Inventory,
        policies: &PolicySet,
    ) -> Guard {
        let strictest = |applies: &dyn Fn(&Policy) -> bool| {
            let applying = policies.policies().iter().filter(|policy| applies(policy));
            applying.filter_map(|policy| policy.enforcement_in(self)).max()
        };
        let is_database = |(id, group): &(GroupId, &Group)| match self {
            _ if group.is_scratch => false,
            Self::Data => inventory.data(*id).is_some(),
            Self::Chaos | Self::Maintenance => group.database.is_some(),
        };
        let mut overridden = 0;
        let mut levels: Vec<Option<Enforcement>> = inventory
            .groups()
            .filter(is_database)
            .map(|(id, group)| {
                let is_data = self == Self::Data;
                let is_open = is_data && data_guard::is_open(id, observed, policies, inventory);
                let level =
                    strictest(&|policy| !is_open && policy.protects.covers(group, &[], inventory));
                if level.is_some()
                    && self != Self::Chaos
                    && policies.is_overridden(id, is_data, inventory, observed.now)
                {
                    overridden += 1;
                    return None;
                }
                level
            })
            .collect();
        let databases = levels.len();
        let is_denying = |level: &Option<Enforcement>| *level == Some(Enforcement::Deny);
        let enforced = levels.iter().filter(|level| is_denying(level)).count();
        let watched = levels.iter().flatten().count() - enforced;
        if levels.is_empty() {
            levels.push(strictest(&|policy| self == Self::Data || policy.has_database_limits()));
        }
        let state = if levels.iter().all(is_denying) {
            State::Enforced
        } else if enforced > 0 {
            State::Partial
        } else if levels.iter().any(Option::is_some) {
            State::Watched
        } else {
            State::NoPolicy
        };
        Guard { area: self, state, databases, enforced, watched, overridden }
    }
}

impl Protection {
    pub(super) fn of(
        observed: &Observation,
        findings: &[Finding],
        destination: &Destination,
    ) -> Self {
        let inventory = observed.cluster.inventory();
        let policies = crate::cluster::k8s::watch::policies(&observed.cluster);
        let guards = Area::ALL.map(|area| {
            let guard = area.coverage(observed, &inventory, &policies);
            match area.defect(observed, findings) {
                Some(state) => Guard { state, enforced: 0, watched: 0, overridden: 0, ..guard },
                None => guard,
            }
        });
        Self { next_step: next_step(&guards, &policies, findings).sentence(destination), guards }
    }
}

/// Returns a problem for each guard that is not installed, or has no policy.
pub(super) fn missing_guards(observed: &Observation, findings: &[Finding]) -> Vec<Finding> {
    let guards = Protection::of(observed, findings, Destination::CURRENT).guards;
    let missing = guards.iter().filter_map(|guard| {
        let fix = match guard.state {
            State::Off => TURN_ON.into(),
            State::NoPolicy if guard.overridden == 0 => baseline::restore(),
            State::Enforced
            | State::Partial
            | State::Watched
            | State::NoPolicy
            | State::NotWorking
            | State::NotVerified => return None,
        };
        let message = format!("{} is {guard}", guard.area.name());
        Some(Check::Guards.finding(Status::Problem, message).fix(fix))
    });
    missing.collect()
}

fn next_step(guards: &[Guard], policies: &PolicySet, findings: &[Finding]) -> Advice {
    let has = |state| guards.iter().any(|guard| guard.state == state);
    let first = |status| findings.iter().find(|finding| finding.status == status);
    let failed = first(Status::Problem).or_else(|| first(Status::NotVerified));
    if let Some(Finding { check: Check::Guards, fix: Some(fix), .. }) = failed {
        return fix.clone();
    }
    if let Some(Finding { check, message, .. }) = failed {
        return format!("see \"{}\" below: {message}", check.heading()).into();
    }
    if has(State::Watched) || guards.iter().any(|guard| guard.watched > 0) {
        return enforce(policies);
    }
    if has(State::NoPolicy) || has(State::Partial) {
        return "guard the other databases, as \"Databases\" and \"Data\" say below".into();
    }
    match first(Status::Warning) {
        Some(Finding { check, message, .. }) => {
            format!("see \"{}\" below: {message}", check.heading()).into()
        }
        None => advice!["find the weak spots of your databases with ", command!("firebreak risks")],
    }
}

/// Returns the advice that enforces the policies which deny nothing yet.
pub(super) fn enforce(policies: &PolicySet) -> Advice {
    let names: Vec<&str> = policies
        .policies()
        .iter()
        .filter(|policy| policy.enforcement != Enforcement::Deny)
        .map(|policy| policy.name.as_str())
        .collect();
    let action = if names.is_empty() {
        "remove deletions.enforcement from the policies".into()
    } else {
        advice!["run ", patch_policies(&names, &json!({"enforcement": "Deny"}))]
    };
    advice![
        "once ",
        command!("firebreak denials --audit --context"),
        " lists nothing that you want to allow, ",
        action
    ]
}

impl Display for Guard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { enforced, watched, .. } = *self;
        let extent = |count: usize| match self.databases {
            0 => "; there is no database yet".to_owned(),
            all => format!(" for {count} of {}", counted(all, "database")),
        };
        match self.state {
            State::NoPolicy if self.overridden > 0 => {
                write!(f, "OPEN{}, because of an override", extent(self.overridden))
            }
            State::Partial | State::Watched if self.overridden > 0 => {
                write!(
                    f,
                    "enforced{}, and OPEN for {} because of an override",
                    extent(enforced),
                    self.overridden
                )
            }
            State::Partial if watched > 0 => {
                write!(f, "enforced{}, and only watched for {watched}", extent(enforced))
            }
            State::Enforced | State::Partial => write!(f, "enforced{}", extent(enforced)),
            State::Watched => write!(f, "not enforced, only watched{}", extent(watched)),
            State::NoPolicy => write!(f, "not guarded: no policy fully covers a database"),
            State::Off => write!(f, "not guarded: its webhooks are not installed"),
            State::NotWorking => write!(f, "not judged: its webhooks do not work"),
            State::NotVerified => write!(f, "not verified"),
        }
    }
}

impl Display for Protection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "Protection")?;
        for guard in &self.guards {
            writeln!(f, "  {:12}  {guard}", guard.area.name())?;
        }
        writeln!(
            f,
            "  next step     {}\n",
            crate::base::object::escape_to_one_line(&self.next_step)
        )
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::data_guard::tests::{database, register};
    use super::super::diagnose;
    use super::super::observation::policy;
    use super::*;

    /// Returns an installation with every guard, one database, and a full policy with these changes.
    fn guarded(reclaim_policy: &str, changes: &Value) -> Observation {
        let mut spec = json!({"limits": {"database": {}}, "updates": {},
            "deletions": {"require": "Backup", "evenIfDataStays": false}});
        let fields = spec.as_object_mut().unwrap();
        fields.extend(changes.as_object().unwrap().clone());
        fields.retain(|_, value| !value.is_null());
        let mut objects = database(reclaim_policy);
        objects[0] = policy(&spec);
        let mut observed = Observation::with(objects);
        register(&mut observed);
        observed.deletion_webhooks = observed.webhooks.clone();
        observed.eviction_dry_run = DryRun::Denied;
        observed
    }

    #[track_caller]
    fn assert_states(observed: &Observation, states: [State; 3], text: &str) {
        // The policies of these tests lack guards on purpose, and nothing keeps their volumes.
        let mut findings = diagnose(observed);
        findings.retain(|finding| {
            finding.fix != Some(baseline::restore()) && !finding.message.contains("is not retained")
        });

        let protection = Protection::of(observed, &findings, Destination::CURRENT);
        assert_eq!(protection.guards.each_ref().map(|guard| guard.state), states, "{protection}");
        assert!(protection.to_string().contains(text), "{protection}");
    }

    #[test]
    fn only_a_denying_policy_that_covers_the_database_counts_as_enforced() {
        use State::{Enforced, NoPolicy, Watched};
        let conditions = json!([{"name": "never", "expression": "false"}]);
        for (changes, states, text) in [
            (json!({}), [Enforced; 3], "enforced for 1 of 1 database"),
            (json!({"enforcement": "Audit"}), [Watched; 3], "patch blastradiuspolicies baseline "),
            (
                json!({"deletions": {"require": "Backup", "enforcement": "Warn"}}),
                [Enforced, Enforced, Watched],
                "remove deletions",
            ),
            (json!({"limits": null}), [NoPolicy, NoPolicy, Enforced], "guard the other"),
            (json!({"protects": {"namespaces": ["other"]}}), [NoPolicy; 3], "guard the other"),
            (json!({"matchConditions": conditions}), [NoPolicy, Enforced, Enforced], "not guarded"),
        ] {
            assert_states(&guarded("Delete", &changes), states, text);
        }
        assert_states(&guarded("Retain", &json!({})), [Enforced, Enforced, NoPolicy], "Data");
    }

    #[test]
    fn database_under_an_override_is_not_counted() {
        let mut observed = guarded("Delete", &json!({}));
        let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "disk"},
            "spec": {"policies": ["*"], "permits": ["Override"], "objects": {"namespaces": ["db"]}, "override": {},
                "from": "2025-12-31T23:50:00Z", "until": "2026-01-01T00:05:00Z", "reason": "a failing disk", "approvedBy": "on-call"}});
        observed.cluster.put(crate::base::object::Object::new(exemption).unwrap());
        assert_states(
            &observed,
            [State::Enforced, State::NoPolicy, State::Enforced],
            "OPEN for 1 of 1 database, because of an override",
        );
        observed.assert_finds(Check::Overrides, Status::Problem, "a failing disk");
    }

    #[test]
    fn guard_that_was_removed_is_a_problem_until_it_is_enforced_again() {
        let removal = json!({"time": "2025-12-31T20:00:00Z", "user": "ann", "object": "BlastRadiusPolicy data", "effect": "", "reason": "",
            "endedGuards": [{"area": "Data", "databases": ["db/pg", "db/gone"]}]});
        let with_history = |changes: &Value| {
            let mut observed = guarded("Delete", changes);
            observed.interventions = Ok(vec![serde_json::from_value(removal.clone()).unwrap()]);
            observed
        };
        for changes in [json!({"deletions": null}), json!({"enforcement": "Audit"})] {
            let observed = with_history(&changes);
            observed.assert_finds(Check::Guards, Status::Problem, "db/pg");
            observed.assert_finds(
                Check::Guards,
                Status::Problem,
                "apply BlastRadiusPolicy data again",
            );
        }
        assert!(
            diagnose(&with_history(&json!({})))
                .iter()
                .all(|finding| finding.check != Check::Guards)
        );
    }

    #[test]
    fn missing_guard_is_a_problem() {
        let mut observed = guarded("Delete", &json!({}));
        observed.deletion_webhooks = Ok(Vec::new());
        observed.assert_finds(Check::Guards, Status::Problem, "maintenance is not guarded");
    }

    #[test]
    fn guard_counts_only_after_it_has_denied_a_dry_run() {
        use State::{Enforced, NotVerified, NotWorking, Off};
        let mut observed = guarded("Delete", &json!({}));
        observed.deletion_webhooks = Ok(Vec::new());
        assert_states(&observed, [Enforced, Off, Enforced], "webhooks.guardPods=true");
        observed.data_dry_run = DryRun::Admitted;
        observed.policy_dry_run = DryRun::NotSent("forbidden".to_owned());
        assert_states(&observed, [NotVerified, Off, NotWorking], "its webhooks do not work");
        observed.assert_finds(Check::Data, Status::Problem, "databases can be deleted");
    }
}
