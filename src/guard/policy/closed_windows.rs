//! Finds the closed windows and blackouts that block chaos on a database or workload, now or soon.
//! They are checked across all policies before an experiment starts and while it runs.

use std::time::Duration;

use jiff::Timestamp;

use super::rules::{RuleEvaluator, RuleInputs};
use super::windows::{PolicyWindows, describe_start, reason};
use super::{Enforcement, Policy, PolicySet, Reason};
use crate::base::calendar::{ClosedReason, Windows};
use crate::base::object::{ObjectRef, Unreadable};
use crate::base::request::{Operation, Request, RequestDetails, User};
use crate::model::inventory::{GroupId, Inventory};

/// A closed window or blackout that blocks chaos on a database or workload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ClosedWindow {
    /// Name of the policy.
    pub(crate) policy: String,
    /// The part of the policy that blocks chaos: a named blackout, or the allowed hours.
    pub(crate) window: String,
    /// Human-readable explanation that names the policy and the window.
    pub(crate) why: String,
    /// True if chaos is blocked now, false if it will be blocked soon.
    pub(crate) now: bool,
    /// True if running experiments are stopped.
    pub(crate) halts: bool,
    pub(super) reason: Reason,
    /// The names of all blackouts that chaos would run in.
    pub(super) blackouts: Vec<String>,
}

/// The object and user that would start chaos, as exemptions match them.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Requester<'a> {
    /// The chaos object.
    pub(crate) object: &'a ObjectRef,
    /// The user that creates the object.
    pub(crate) user: &'a User,
}

impl Requester<'_> {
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
            wording: RequestDetails::default(),
        }
    }
}

/// Returns the windows that block chaos on a database or workload now or within the given duration.
/// Considers the `Deny` policies that protect it, except for windows that an exemption lifts.
/// Windows that stop running experiments come first, then those that are already closed.
#[must_use]
pub(crate) fn closed_windows(
    policies: &PolicySet,
    requester: Requester<'_>,
    inventory: &Inventory,
    group: GroupId,
    when: (Timestamp, Duration),
) -> Vec<ClosedWindow> {
    closed_for(Starter::Anyone, policies, requester, inventory, group, when)
}

/// Who starts chaos, which decides the policies whose windows count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Starter {
    /// Only policies that deny can stop it.
    Anyone,
    /// firebreak's own schedules and suites keep to those that only warn or audit too.
    Schedule,
}

/// Like [`closed_windows`], for this starter.
pub(crate) fn closed_for(
    starter: Starter,
    policies: &PolicySet,
    requester: Requester<'_>,
    inventory: &Inventory,
    group: GroupId,
    when: (Timestamp, Duration),
) -> Vec<ClosedWindow> {
    let (start, duration) = when;
    let targets = [group];
    let group = inventory.group(group);
    let request = requester.request();
    let cause = "the chaos object has not been created yet";
    let facts = RuleInputs::for_request(
        &request,
        inventory,
        start,
        Err(cause.to_owned()),
        Err(cause.to_owned()),
    );
    let protecting = binding_policies(starter, policies).filter(|(it, _)| {
        it.protects.covers(group, &[], inventory)
            && !RuleEvaluator::new(&it.rules, &facts).excludes_user()
    });
    let blocking = protecting.flat_map(|(policy, windows)| {
        let backups = match windows.backup_blackouts(group) {
            Ok(backups) => closed_by(policy, &backups, start, duration),
            Err(error) => Some(unknown_backup_schedule(policy, &error)),
        };
        closed_in_policy(policy, windows, start, duration).chain(backups)
    });
    let is_not_exempted = |it: &ClosedWindow| {
        let mut exemptions = policies.exemptions().iter();
        !exemptions.any(|by| {
            !by.awaits_approval(&it.policy, &targets, policies, inventory)
                && by.opens_window(it, requester, start)
        })
    };
    worst_first(blocking.filter(is_not_exempted).collect())
}

/// Returns the windows of all `Deny` policies that could block chaos on an unknown target.
/// Blackouts for database backups are not included, because their schedules come from the database.
pub(crate) fn possibly_closed_windows(
    starter: Starter,
    policies: &PolicySet,
    when: (Timestamp, Duration),
) -> Vec<ClosedWindow> {
    let (start, duration) = when;
    let each = binding_policies(starter, policies)
        .flat_map(|(policy, windows)| closed_in_policy(policy, windows, start, duration));
    worst_first(each.collect())
}

fn binding_policies(
    starter: Starter,
    policies: &PolicySet,
) -> impl Iterator<Item = (&Policy, &PolicyWindows)> {
    let binds = move |policy: &&Policy| {
        starter == Starter::Schedule || policy.enforcement == Enforcement::Deny
    };
    policies
        .policies()
        .iter()
        .filter(binds)
        .filter_map(|policy| Some((policy, policy.windows.as_ref()?)))
}

fn closed_in_policy<'p>(
    policy: &'p Policy,
    windows: &'p PolicyWindows,
    start: Timestamp,
    duration: Duration,
) -> impl Iterator<Item = ClosedWindow> + 'p {
    let parts = windows.parts().into_iter();
    parts.filter_map(move |part| closed_by(policy, part, start, duration))
}

fn worst_first(mut blocking: Vec<ClosedWindow>) -> Vec<ClosedWindow> {
    blocking.sort_by_key(|window| std::cmp::Reverse((window.halts, window.now)));
    blocking
}

/// Returns the blackout for a database whose backup schedule is unknown, so a backup may be running
/// now.
fn unknown_backup_schedule(policy: &Policy, error: &Unreadable) -> ClosedWindow {
    let policy = policy.name.clone();
    ClosedWindow {
        why: format!("cannot determine the database's backup schedule: {error} (policy {policy})"),
        window: "its own backups".to_owned(),
        now: true,
        halts: false,
        reason: Reason::Blackout,
        blackouts: Vec::new(),
        policy,
    }
}

fn closed_by(
    policy: &Policy,
    windows: &Windows,
    now: Timestamp,
    within: Duration,
) -> Option<ClosedWindow> {
    let closed_window = |by: &ClosedReason, phrase: String| ClosedWindow {
        policy: policy.name.clone(),
        window: by.to_string(),
        why: format!("{phrase} (policy {})", policy.name),
        now: false,
        halts: false,
        reason: reason(by),
        blackouts: windows.blackouts_within(now, within),
    };
    if let Some(closed) = windows.closed(now) {
        let until = closed.until.map(|until| format!(" until {until}"));
        let phrase = format!("{}{}", closed.by, until.unwrap_or_default());
        return Some(ClosedWindow {
            now: true,
            halts: windows.blackouts_at(now).any(|it| it.halt_running),
            ..closed_window(&closed.by, phrase)
        });
    }
    let closing = windows.closes_within(now, within)?;
    let phrase = format!(
        "the experiment may still be running at {}, {}",
        closing.at,
        describe_start(&closing.by)
    );
    Some(closed_window(&closing.by, phrase))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::fixture::{Fixture, object, policy};
    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

    fn closed_for_spec(spec: &Value, hours: u64) -> Vec<ClosedWindow> {
        let fixture = Fixture::new(3, 1);
        closed_under(&[policy(spec)], &fixture, hours)
    }

    fn closed_under(objects: &[Object], fixture: &Fixture, hours: u64) -> Vec<ClosedWindow> {
        let set = PolicySet::compile(objects).unwrap();
        let group = fixture.inventory.groups().next().unwrap().0;
        // A Thursday.
        let now = "2026-10-01T10:30:00Z".parse().unwrap();
        let within = Duration::from_hours(hours);
        let requester =
            Requester { object: &fixture.experiment.object, user: &User::named("jane") };
        closed_windows(&set, requester, &fixture.inventory, group, (now, within))
    }

    fn blackout(schedule: &str, halts: bool) -> Value {
        json!({"windows": {"blackouts": [{"name": "month-end", "schedule": schedule,
            "duration": "2h", "haltRunning": halts}]}})
    }

    #[test]
    fn closed_now_is_distinguished_from_closing_soon() {
        let now = &closed_for_spec(&blackout("0 10 * * *", true), 1)[0];
        assert!(now.now && now.halts, "{now:?}");
        assert_eq!(now.why, "blackout month-end until 2026-10-01T12:00:00Z (policy production)");
        let later = &closed_for_spec(&blackout("0 12 * * *", true), 2)[0];
        assert!(!later.now && !later.halts, "{later:?}");
        assert_eq!(
            (later.policy.as_str(), later.window.as_str()),
            ("production", "blackout month-end")
        );
        assert_eq!(closed_for_spec(&blackout("0 12 * * *", true), 1), []);
    }

    #[test]
    fn exemption_opens_only_the_windows_it_names() {
        let fixture = Fixture::new(3, 1);
        let mut closed = blackout("0 10 * * *", true);
        let exempted = |policy_spec: &Value, permits: &str| {
            let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
                "metadata": {"name": "drill"}, "spec": {
                    "reason": "drill", "approvedBy": "dba", "policies": ["production"],
                    "permits": [permits], "objects": {"names": ["*"]},
                    "from": "2026-10-01T10:00:00Z", "until": "2026-10-01T11:00:00Z"}});
            closed_under(&[policy(policy_spec), object(exemption)], &fixture, 1)
        };
        assert_eq!(exempted(&closed, "Blackout"), []);
        assert_eq!(exempted(&closed, "OutsideWindow").len(), 1);
        // Both the hours and the blackout block it, and lifting one leaves the other.
        closed["windows"]["allow"] = json!([{"from": "12:00", "to": "13:00"}]);
        let blocking = exempted(&closed, "Blackout");
        assert_eq!(blocking.len(), 1);
        assert_eq!(blocking[0].window, "outside the hours allowed");
    }

    #[test]
    fn unrelated_and_warning_policies_block_nothing() {
        let mut warns = blackout("0 10 * * *", true);
        warns["enforcement"] = json!("Warn");
        assert_eq!(closed_for_spec(&warns, 1), []);
        let mut others = blackout("0 10 * * *", true);
        others["protects"] = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        assert_eq!(closed_for_spec(&others, 1), []);
    }

    #[test]
    fn unknown_backup_schedule_blocks_only_with_backup_blackout() {
        let mut fixture = Fixture::new(3, 1);
        let cluster = json!({"apiVersion": "mysql.oracle.com/v2", "kind": "InnoDBCluster",
            "metadata": {"name": "ledger", "namespace": "shop"},
            "spec": {"instances": 3, "backupSchedules": [{"name": "a", "schedule": "often"}]}});
        fixture.inventory = Inventory::from_objects(&[object(cluster)], Origin::Recorded);
        let hours = json!({"windows": {"allow": [{"from": "09:00", "to": "16:00"}]}});
        assert_eq!(closed_under(&[policy(&hours)], &fixture, 1), []);
        let backup_blackout = json!({"name": "backups", "fromDatabaseBackups": true});
        let backup_blackout = json!({"windows": {"blackouts": [backup_blackout]}});
        let blocking = closed_under(&[policy(&backup_blackout)], &fixture, 1);
        let windows: Vec<&str> = blocking.iter().map(|it| it.window.as_str()).collect();
        assert_eq!(windows, ["its own backups"]);
    }

    #[test]
    fn policy_whose_conditions_exclude_the_user_blocks_nothing() {
        let under = |expression: &str| {
            let mut closed = blackout("0 10 * * *", true);
            closed["matchConditions"] = json!([{"name": "who", "expression": expression}]);
            closed_for_spec(&closed, 1).len()
        };
        assert_eq!(under("!request.userInfo.username.startsWith('ja')"), 0);
        assert_eq!(under("request.userInfo.username == 'jane'"), 1);
        // The object does not exist yet.
        assert_eq!(under("object != null"), 1);
        assert_eq!(under("has(request.resource)"), 1);
        assert_eq!(under("experiment.declared"), 1);
    }

    #[test]
    fn unknown_target_is_blocked_by_any_policy() {
        let mut others = blackout("0 10 * * *", true);
        others["protects"] = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        let set = PolicySet::compile(&[policy(&others)]).unwrap();
        let at = |text: &str| (text.parse().unwrap(), Duration::ZERO);
        assert_eq!(
            possibly_closed_windows(Starter::Anyone, &set, at("2026-10-01T10:30:00Z")).len(),
            1
        );
        assert_eq!(possibly_closed_windows(Starter::Anyone, &set, at("2026-10-01T12:00:00Z")), []);
    }
}
