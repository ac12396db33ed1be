//! Finds the closed windows and blackouts that block chaos on a database or workload, now or soon.
//! They are checked across all policies before an experiment starts and while it runs.

use std::time::Duration;

use jiff::Timestamp;

use super::rules::{Facts, Trial};
use super::windows::{PolicyWindows, describe_start, reason};
use super::{Enforcement, Policy, PolicySet, Reason};
use crate::calendar::{Closure, Windows};
use crate::inventory::{GroupId, Inventory};
use crate::object::{ObjectRef, Unreadable};
use crate::request::{Operation, Request, User, Wording};

/// A closed window or blackout that blocks chaos on a database or workload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shut {
    /// Name of the policy.
    pub policy: String,
    /// The part of the policy that blocks chaos: a named blackout, or the allowed hours.
    pub window: String,
    /// Human-readable explanation that names the policy and the window.
    pub why: String,
    /// True if chaos is blocked now, false if it will be blocked soon.
    pub now: bool,
    /// True if running experiments are stopped.
    pub halts: bool,
    reason: Reason,
}

/// The object and user that would start chaos, as exemptions match them.
#[derive(Debug, Clone, Copy)]
pub struct Newcomer<'a> {
    /// The chaos object.
    pub object: &'a ObjectRef,
    /// The user that creates the object.
    pub user: &'a User,
}

impl Newcomer<'_> {
    /// Returns the future request, with the fields that are already known.
    fn request(&self) -> Request {
        Request {
            operation: Operation::Create,
            target: self.object.clone(),
            subresource: String::new(),
            object: None,
            old_object: None,
            user: self.user.clone(),
            dry_run: false,
            grace: None,
            wording: Wording::default(),
        }
    }
}

/// Returns the windows that block chaos on a database or workload now or within the given duration.
/// Considers the `Deny` policies that protect it, except for windows that an exemption lifts.
/// Windows that stop running experiments come first, then those that are already closed.
#[must_use]
pub fn shut(
    policies: &PolicySet,
    newcomer: Newcomer<'_>,
    (inventory, group): (&Inventory, GroupId),
    when: (Timestamp, Duration),
) -> Vec<Shut> {
    let group = inventory.group(group);
    let request = newcomer.request();
    let why = "the chaos object has not been created yet";
    let facts = Facts::new(
        (&request, inventory, when.0),
        Err(why.to_owned()),
        Err(why.to_owned()),
    );
    let protecting = denying(policies).filter(|(it, _)| {
        it.protects.covers(group, &[], inventory) && !Trial::new(&it.rules, &facts).excuses()
    });
    let found = protecting.flat_map(|(policy, windows)| {
        let backups = match windows.of_database(group) {
            Ok(backups) => shut_by(policy, &backups, when),
            Err(error) => Some(untold(policy, &error)),
        };
        own(policy, windows, when).chain(backups)
    });
    let stays = |it: &Shut| {
        let mut exemptions = policies.exemptions().iter();
        !exemptions.any(|by| by.opens((&it.policy, it.reason), newcomer, when.0))
    };
    worst_first(found.filter(stays).collect())
}

/// Returns the windows of all `Deny` policies that could block chaos on an unknown target.
/// Blackouts for database backups are not included, because their schedules come from the database.
#[must_use]
pub fn may_shut(policies: &PolicySet, when: (Timestamp, Duration)) -> Vec<Shut> {
    let each = denying(policies).flat_map(|(policy, windows)| own(policy, windows, when));
    worst_first(each.collect())
}

fn denying(policies: &PolicySet) -> impl Iterator<Item = (&Policy, &PolicyWindows)> {
    let denying = policies.policies().iter();
    let denying = denying.filter(|policy| policy.enforcement == Enforcement::Deny);
    denying.filter_map(|policy| Some((policy, policy.windows.as_ref()?)))
}

fn own<'p>(
    policy: &'p Policy,
    windows: &'p PolicyWindows,
    when: (Timestamp, Duration),
) -> impl Iterator<Item = Shut> + 'p {
    let parts = windows.parts().into_iter();
    parts.filter_map(move |part| shut_by(policy, part, when))
}

fn worst_first(mut found: Vec<Shut>) -> Vec<Shut> {
    found.sort_by_key(|shut| std::cmp::Reverse((shut.halts, shut.now)));
    found
}

/// Returns the blackout for a database whose backup schedule is unknown, so a backup may be running
/// now.
fn untold(policy: &Policy, error: &Unreadable) -> Shut {
    let policy = policy.name.clone();
    Shut {
        why: format!("cannot determine the database's backup schedule: {error} (policy {policy})"),
        window: "its own backups".to_owned(),
        now: true,
        halts: false,
        reason: Reason::Blackout,
        policy,
    }
}

fn shut_by(
    policy: &Policy,
    windows: &Windows,
    (now, within): (Timestamp, Duration),
) -> Option<Shut> {
    let told = |by: &Closure, phrase: String| Shut {
        policy: policy.name.clone(),
        window: by.to_string(),
        why: format!("{phrase} (policy {})", policy.name),
        now: false,
        halts: false,
        reason: reason(by),
    };
    if let Some(closed) = windows.closed(now) {
        let until = closed.until.map(|until| format!(" until {until}"));
        let phrase = format!("{}{}", closed.by, until.unwrap_or_default());
        return Some(Shut {
            now: true,
            halts: windows.blackouts_at(now).any(|it| it.halt_running),
            ..told(&closed.by, phrase)
        });
    }
    let closing = windows.closes_within(now, within)?;
    let phrase = format!(
        "the experiment may still be running at {}, {}",
        closing.at,
        describe_start(&closing.by)
    );
    Some(told(&closing.by, phrase))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::fixture::{Fixture, object, policy};
    use super::*;
    use crate::inventory::Origin;
    use crate::object::Object;

    fn found(spec: &Value, hours: u64) -> Vec<Shut> {
        let fixture = Fixture::new(3, 1);
        shut_under(&[policy(spec)], &fixture, hours)
    }

    fn shut_under(objects: &[Object], fixture: &Fixture, hours: u64) -> Vec<Shut> {
        let set = PolicySet::compile(objects).unwrap();
        let group = fixture.inventory.groups().next().unwrap().0;
        // A Thursday.
        let now = "2026-10-01T10:30:00Z".parse().unwrap();
        let within = Duration::from_hours(hours);
        let newcomer = Newcomer {
            object: &fixture.experiment.object,
            user: &User::named("jane"),
        };
        shut(&set, newcomer, (&fixture.inventory, group), (now, within))
    }

    fn blackout(schedule: &str, halts: bool) -> Value {
        json!({"windows": {"blackouts": [{"name": "month-end", "schedule": schedule,
            "duration": "2h", "haltRunning": halts}]}})
    }

    #[test]
    fn what_is_closed_now_is_told_from_what_closes_before_long() {
        let now = &found(&blackout("0 10 * * *", true), 1)[0];
        assert!(now.now && now.halts, "{now:?}");
        assert_eq!(
            now.why,
            "blackout month-end until 2026-10-01T12:00:00Z (policy production)"
        );
        let later = &found(&blackout("0 12 * * *", true), 2)[0];
        assert!(!later.now && !later.halts, "{later:?}");
        assert_eq!(
            (later.policy.as_str(), later.window.as_str()),
            ("production", "blackout month-end")
        );
        assert_eq!(found(&blackout("0 12 * * *", true), 1), []);
    }

    #[test]
    fn an_exemption_opens_the_windows_that_it_names_and_no_others() {
        let fixture = Fixture::new(3, 1);
        let mut closed = blackout("0 10 * * *", true);
        let exempted = |policy_spec: &Value, permits: &str| {
            let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
                "metadata": {"name": "drill"}, "spec": {
                    "reason": "drill", "approvedBy": "dba", "policies": ["production"],
                    "permits": [permits], "objects": {"names": ["*"]},
                    "from": "2026-10-01T10:00:00Z", "until": "2026-10-01T11:00:00Z"}});
            shut_under(&[policy(policy_spec), object(exemption)], &fixture, 1)
        };
        assert_eq!(exempted(&closed, "Blackout"), []);
        assert_eq!(exempted(&closed, "OutsideWindow").len(), 1);
        // Both the hours and the blackout block it, and lifting one leaves the other.
        closed["windows"]["allow"] = json!([{"from": "12:00", "to": "13:00"}]);
        let found = exempted(&closed, "Blackout");
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].window, "outside the hours allowed");
    }

    #[test]
    fn a_policy_that_protects_others_or_only_warns_keeps_nothing_away() {
        let mut warns = blackout("0 10 * * *", true);
        warns["enforcement"] = json!("Warn");
        assert_eq!(found(&warns, 1), []);
        let mut others = blackout("0 10 * * *", true);
        others["protects"] = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        assert_eq!(found(&others, 1), []);
    }

    #[test]
    fn backups_that_nobody_can_tell_the_time_of_count_where_a_policy_has_a_blackout_for_them() {
        let mut fixture = Fixture::new(3, 1);
        let cluster = json!({"apiVersion": "mysql.oracle.com/v2", "kind": "InnoDBCluster",
            "metadata": {"name": "ledger", "namespace": "shop"},
            "spec": {"instances": 3, "backupSchedules": [{"name": "a", "schedule": "often"}]}});
        fixture.inventory = Inventory::from_objects(&[object(cluster)], Origin::Recorded);
        let hours = json!({"windows": {"allow": [{"from": "09:00", "to": "16:00"}]}});
        assert_eq!(shut_under(&[policy(&hours)], &fixture, 1), []);
        let spared = json!({"name": "backups", "fromDatabaseBackups": true});
        let spared = json!({"windows": {"blackouts": [spared]}});
        let found = shut_under(&[policy(&spared)], &fixture, 1);
        let windows: Vec<&str> = found.iter().map(|it| it.window.as_str()).collect();
        assert_eq!(windows, ["its own backups"]);
    }

    #[test]
    fn a_policy_that_is_not_asked_of_an_account_keeps_it_from_nothing() {
        let under = |expression: &str| {
            let mut closed = blackout("0 10 * * *", true);
            closed["matchConditions"] = json!([{"name": "who", "expression": expression}]);
            found(&closed, 1).len()
        };
        assert_eq!(under("!request.userInfo.username.startsWith('ja')"), 0);
        assert_eq!(under("request.userInfo.username == 'jane'"), 1);
        // The object does not exist yet.
        assert_eq!(under("object != null"), 1);
        assert_eq!(under("has(request.resource)"), 1);
        assert_eq!(under("experiment.declared"), 1);
    }

    #[test]
    fn what_may_be_anything_is_kept_from_by_whatever_any_policy_closes() {
        let mut others = blackout("0 10 * * *", true);
        others["protects"] = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        let set = PolicySet::compile(&[policy(&others)]).unwrap();
        let at = |text: &str| (text.parse().unwrap(), Duration::ZERO);
        assert_eq!(may_shut(&set, at("2026-10-01T10:30:00Z")).len(), 1);
        assert_eq!(may_shut(&set, at("2026-10-01T12:00:00Z")), []);
    }
}
