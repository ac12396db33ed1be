//! Database limits: primary, quorum, state and replication lag.

use crate::api::common::values::DurationString;
use crate::api::policy::limits::{DatabaseLimits, DatabaseState, Primary, QuorumRule};
use crate::base::advice::{Advice, advice, command};
use crate::base::calendar::format_duration;
use crate::chaos::{Fault, PodField};
use crate::guard::policy::context::{LimitContext, ReachedGroup};
use crate::guard::policy::remedy::{LargestFault, Remedy};
use crate::guard::policy::violation::quantity;
use crate::guard::policy::{Reason, Violation};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Database, Pod, PodId, Quorum, ROLE_LABEL, Writer};
use crate::operators::DatabaseOperator;

/// A reachable database and the policy's database limits.
#[derive(Clone, Copy)]
pub(super) struct DatabaseContext<'a> {
    pub(super) context: &'a LimitContext<'a>,
    pub(super) limits: &'a DatabaseLimits,
    pub(super) reached: ReachedGroup<'a>,
    pub(super) database: &'a Database,
}

impl DatabaseContext<'_> {
    pub(super) fn violation(&self, reason: Reason, limit: &str) -> Violation {
        Violation {
            group: Some(self.reached.impact.group),
            ..self.context.violation(reason, limit)
        }
    }

    /// Returns a violation whose remedy keeps the experiment away from the primary.
    fn spare_primary_violation(&self, reason: Reason, limit: &str) -> Violation {
        let largest = LargestFault::on_primary(self.context, self.reached);
        let reconnect =
            largest.and_then(|it| it.reconnect_primary(self.context, self.reached.group));
        let Remedy { field, advice } = reconnect.unwrap_or_else(|| Remedy {
            field: largest.map(|it| it.selector_field()).unwrap_or_default(),
            advice: select_replicas_advice(*self),
        });
        Violation { field, remedy: advice, ..self.violation(reason, limit) }
    }
}

/// Runs `check` on every reachable database.
pub(super) fn check_each_database(
    context: &LimitContext<'_>,
    check: fn(DatabaseContext<'_>) -> Option<Violation>,
) -> Vec<Violation> {
    let Some(limits) = &context.policy.limits.database else {
        return Vec::new();
    };
    let databases = context.reached.iter().filter_map(|reached| {
        check(DatabaseContext {
            context,
            limits,
            reached: *reached,
            database: reached.group.database.as_ref()?,
        })
    });
    databases.collect()
}

pub(super) fn primary(context: &LimitContext<'_>) -> Vec<Violation> {
    check_each_database(context, |db| {
        match db.context.policy.primary_for(db.context.case.request)? {
            Primary::Never if is_primary_at_risk(db) => Some(primary_violation(db)),
            Primary::Never if db.context.policy.database_limits()?.primary_in_runs.is_none() => {
                None
            }
            // A live experiment may hit the primary while this one hits the last standby.
            Primary::Never | Primary::WithHealthyStandby => {
                let together = db.reached.impact.standbys_left.is_some();
                (together || is_primary_at_risk(db)).then(|| check_standbys(db)).flatten()
            }
        }
    })
}

/// Returns true if a member that may be the primary can be hit.
fn is_primary_at_risk(db: DatabaseContext<'_>) -> bool {
    let known = matches!(db.database.writer, Writer::Known(_));
    let undecided = !known && !quorum_decides(db.limits, db.database);
    db.reached.impact.primary
        || (undecided && db.reached.impact.candidates > 0)
        || picks_assumed_standby(db)
}

/// Whether a fault picks a standby by something other than its role, while the roles are only assumed.
fn picks_assumed_standby(db: DatabaseContext<'_>) -> bool {
    let inventory = db.context.inventory();
    let is_assumed_standby =
        |pod: &PodId| inventory.pod(*pod).assumed && db.database.standbys.contains(pod);
    // A run picks its targets by role, and then names them.
    let is_of_run = db.context.case.request.object.iter().any(|object| {
        object.reference().group == crate::api::policy::GROUP
            || object.label("firebreak.dev/run-uid").is_some()
    });
    if is_of_run
        || !matches!(db.database.writer, Writer::Known(_))
        || !db.reached.impact.witness.iter().any(is_assumed_standby)
    {
        return false;
    }
    let is_identity = |key: &str| {
        ["/pod-name", "/pod-index", "/instanceName"].iter().any(|end| key.ends_with(end))
    };
    let faults = db
        .reached
        .impact
        .faults
        .iter()
        .filter_map(|index| db.context.case.experiment.faults.get(*index));
    let mut queries =
        faults.filter_map(Fault::pod_target).flat_map(|target| &target.selection.queries);
    queries.any(|query| {
        let keys = || query.labels.requirements.iter().map(|required| required.key.as_str());
        let picks_by_name = query.names.is_some()
            || query.fields.iter().any(|(field, _)| *field == PodField::Name)
            || keys().any(is_identity);
        picks_by_name && !keys().any(|key| key.to_lowercase().contains("role"))
    })
}

/// Returns true if quorum is checked instead of the primary: every member may accept writes, and
/// the policy does not ignore quorum.
pub(super) fn quorum_decides(limits: &DatabaseLimits, database: &Database) -> bool {
    match (&database.writer, database.quorum) {
        (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => {
            limits.quorum == QuorumRule::Keep
        }
        (Writer::Any { .. } | Writer::Unknown { .. } | Writer::Known(_), _) => false,
    }
}

fn primary_violation(db: DatabaseContext<'_>) -> Violation {
    let measured = match &db.database.writer {
        Writer::Known(writers) => pod_names(db, writers),
        Writer::Any { .. } | Writer::Unknown { .. } => "any member".to_owned(),
    };
    let cause = db.context.cause();
    let is_alone = db.database.standbys.is_empty();
    let message = match (&db.database.writer, &db.database.doubt) {
        (Writer::Known(_), _) if !db.reached.impact.primary => format!(
            "manifests do not show which member is the primary of {}, so {cause} could hit it",
            db.reached.group
        ),
        (Writer::Known(_), _) if is_alone => format!(
            "{cause} can hit {measured}, the primary of {}, and there is no standby to take over",
            db.reached.group
        ),
        (Writer::Known(_), _) => {
            format!("{cause} can hit {measured}, the primary of {}", db.reached.group)
        }
        (Writer::Any { .. } | Writer::Unknown { .. }, None) => {
            format!("the primary of {} is unknown, so {cause} could hit it", db.reached.group)
        }
        (Writer::Any { .. } | Writer::Unknown { .. }, Some(doubt)) => format!(
            "any member of {} may be the primary, so {cause} could hit it: {doubt}",
            db.reached.group
        ),
    };

    let mut violation = db.spare_primary_violation(Reason::PrimaryAtRisk, "database.primary");
    if can_be_rehearsed(db) {
        let lead = if violation.remedy.is_empty() { "select no member of it, or" } else { "or" };
        let rehearsal = command!("firebreak rehearse -f FILE");
        violation.remedy = violation.remedy.next(advice![
            lead,
            " try it on a twin of the database, with ",
            rehearsal
        ]);
    }
    Violation { measured, permitted: "Never".to_owned(), message, ..violation }
}

/// Whether the fault is one of Chaos Mesh on pods, and the database can have a twin.
fn can_be_rehearsed(db: DatabaseContext<'_>) -> bool {
    let target = &db.context.case.request.target;
    let is_single_fault = target.group == "chaos-mesh.org" && target.kind.ends_with("Chaos");
    let largest = LargestFault::on_primary(db.context, db.reached);

    is_single_fault
        && !largest.is_some_and(|fault| fault.is_node_wide(db.context))
        && DatabaseOperator::twin_of(db.reached.group).is_some()
}

fn pod_names(db: DatabaseContext<'_>, pods: &[PodId]) -> String {
    let names = pods.iter().map(|pod| db.context.inventory().pod(*pod).name.as_str());
    names.collect::<Vec<_>>().join(" or ")
}

/// Returns advice on how to select only replicas, by a label value that only they have if possible.
fn select_replicas_advice(db: DatabaseContext<'_>) -> Advice {
    match &db.database.writer {
        Writer::Known(writers) => how_to_spare(writers, db).into(),
        Writer::Any { .. } | Writer::Unknown { .. } => identify_primary_advice(db),
    }
}

fn how_to_spare(writers: &[PodId], db: DatabaseContext<'_>) -> String {
    if db.context.is_removal() && db.database.standbys.is_empty() {
        let primary = pod_names(db, writers);
        return format!(
            "no standby can take over from {primary}, so a drain stops writes too; add a standby, or plan that downtime"
        );
    }
    if db.context.is_removal() {
        let primary = pod_names(db, writers);
        return format!("switch over from {primary} to another member first, then retry");
    }
    let largest = LargestFault::on_primary(db.context, db.reached);
    if largest.is_some_and(|it| it.is_node_wide(db.context)) {
        return format!(
            "this fault affects every pod on the selected nodes; target only nodes that do not run {}",
            pod_names(db, writers)
        );
    }
    let inventory = db.context.inventory();
    let pods = |ids: &[PodId]| ids.iter().map(|id| inventory.pod(*id)).collect::<Vec<_>>();
    let members = db.reached.group.members.iter().copied();
    let replicas: Vec<PodId> = members.filter(|id| !writers.contains(id)).collect();
    match replica_label(&pods(writers), &pods(&replicas)) {
        Some((key, value)) => {
            format!("select only replicas, for example with the label {key}: {value}")
        }
        None if replicas.is_empty() => "the database has no replica to select instead".to_owned(),
        None => "select only replicas, for example by name".to_owned(),
    }
}

/// Returns advice on how to identify the primary of a database that is not managed by an operator.
fn identify_primary_advice(db: DatabaseContext<'_>) -> Advice {
    let is_plain_workload = ["", "apps"].contains(&db.reached.group.api_group.as_str());
    let group = db.reached.group;
    match db.database.writer {
        Writer::Unknown { .. } if group.profile().is_some() => advice![
            "retry when its profile finds a healthy leader; see ",
            command!("firebreak databases {}/{}", group.namespace, group.name)
        ],
        Writer::Unknown { .. } if is_plain_workload => {
            format!(
                "set the annotation {ROLE_LABEL} on the workload to the key=value of a label that only the primary has"
            ).into()
        }
        Writer::Unknown { .. } | Writer::Any { .. } | Writer::Known(_) => Advice::default(),
    }
}

/// Finds a role label whose value every replica has and no primary has.
fn replica_label<'a>(writers: &[&'a Pod], replicas: &[&'a Pod]) -> Option<(&'a str, &'a str)> {
    const ROLES: [&str; 4] = ["role", "component", "primary", "master"];
    let (first, others) = replicas.split_first()?;
    let identifies_replicas = |(key, value): &(&str, &str)| {
        let lowercase_key = key.to_lowercase();
        ROLES.iter().any(|role| lowercase_key.contains(role))
            && others.iter().all(|pod| pod.labels.get(key) == Some(*value))
            && writers.iter().all(|pod| pod.labels.get(key) != Some(*value))
    };
    let mut labels: Vec<_> = first.labels.iter().filter(identifies_replicas).collect();
    // Prefixed keys belong to the operator; unprefixed ones often exist only for backward
    // compatibility.
    labels.sort_by_key(|(key, _)| !key.contains('/'));
    labels.first().copied()
}

fn check_standbys(db: DatabaseContext<'_>) -> Option<Violation> {
    let minimum = db.limits.min_standbys.unwrap_or(1);
    let group = db.reached.group;
    if let Some(labels) = db.context.inventory().missing_failover_controller(group) {
        return Some(Violation {
            measured: "0".to_owned(),
            permitted: minimum.to_string(),
            message: format!(
                "{} can hit the primary of {group}, and nothing would promote a standby: no pod has the labels {labels}, which its profile names in failoverBy",
                db.context.cause()
            ),
            remedy: "start the controller that promotes a standby, or correct failoverBy in the DatabaseProfile"
                .into(),
            ..db.violation(Reason::StandbysTooFew, "database.minStandbys")
        });
    }
    let left = db.reached.impact.standbys_left.unwrap_or(0);
    (left < minimum).then(|| Violation {
        measured: left.to_string(),
        permitted: minimum.to_string(),
        message: format!(
            "{} can hit the primary of {} with {} left, below the minimum of {minimum}",
            db.context.cause(),
            db.reached.group,
            quantity(left, "healthy standby")
        ),
        ..standbys_violation(db)
    })
}

/// Returns a `StandbysTooFew` violation with its remedy. If another experiment hits the primary,
/// this one already selects only replicas, so the remedy is to wait.
fn standbys_violation(db: DatabaseContext<'_>) -> Violation {
    let reason = Reason::StandbysTooFew;
    let limit = "database.minStandbys";
    let other = db.context.wait_for_other_remedy(db.reached.impact, db.reached.impact.size);
    match other.filter(|_| !is_primary_at_risk(db)) {
        Some(remedy) => Violation { remedy: remedy.into(), ..db.violation(reason, limit) },
        None => db.spare_primary_violation(reason, limit),
    }
}

pub(super) fn quorum(context: &LimitContext<'_>) -> Vec<Violation> {
    check_each_database(context, |db| {
        let impact = db.reached.impact;
        let lost = impact.quorum_kept == Some(false) && db.limits.quorum == QuorumRule::Keep;
        lost.then(|| quorum_lost(db))
    })
}

fn quorum_lost(db: DatabaseContext<'_>) -> Violation {
    let impact = db.reached.impact;
    let (voters, healthy, remaining, needs) = match &impact.voters_lost {
        Some(it) => (it.name.as_str(), it.healthy, it.remaining, it.needs),
        None => ("members", impact.healthy, impact.remaining, db.database.quorum.needs()),
    };
    let spare = healthy.saturating_sub(needs);
    let fewer = || {
        let largest = LargestFault::of(db.context, &impact.faults);
        let remedy = largest.map(|it| it.reduce_pods(db.context, spare, impact.size));
        remedy.unwrap_or_default()
    };
    let other = db.context.wait_for_other_remedy(impact, impact.size.saturating_sub(needs));
    let remedy =
        other.map_or_else(fewer, |advice| Remedy { advice: advice.into(), ..Remedy::default() });
    Violation {
        measured: remaining.to_string(),
        permitted: needs.to_string(),
        message: format!(
            "{remaining} of {healthy} healthy {voters} of {} would remain in the worst case, below its quorum of {needs}",
            db.reached.group
        ),
        field: remedy.field,
        remedy: remedy.advice,
        ..db.violation(Reason::QuorumLost, "database.quorum")
    }
}

pub(super) fn state(context: &LimitContext<'_>) -> Vec<Violation> {
    check_each_database(context, |db| {
        if db.limits.state == DatabaseState::Any {
            return None;
        }
        let case = db.context.case;
        let cause = Assessment::of(case.inventory, db.reached.group, case.now)?.disturbance()?;
        Some(Violation {
            message: format!("{} is not healthy and idle: {cause}", db.reached.group),
            measured: cause,
            permitted: "Healthy".to_owned(),
            remedy: "retry when the database is healthy and idle".into(),
            ..db.violation(Reason::DatabaseUnhealthy, "database.state")
        })
    })
}

/// Remedy for replication lag that is too high.
const LAG_REMEDY: &str = "retry when the replicas have caught up";

/// Remedy for unknown replication lag.
const UNKNOWN_LAG_REMEDY: &str = "create an Exemption that permits ReplicationLagExceeded";

pub(super) fn lag(context: &LimitContext<'_>) -> Vec<Violation> {
    check_each_database(context, |db| {
        let DurationString(limit) = db.limits.max_replication_lag?;
        let permitted = format_duration(limit);
        let (measured, message, remedy) = match db.database.lag {
            Some(lag) if lag <= limit => return None,
            Some(lag) => {
                let lag = format_duration(lag);
                let message = format!(
                    "the replication lag of {} is {lag}, which exceeds the limit of {permitted}",
                    db.reached.group
                );
                (lag, message, LAG_REMEDY)
            }
            None => {
                let message = format!(
                    "the replication lag of {} is unknown and may exceed the limit of {permitted}",
                    db.reached.group
                );
                ("unknown".to_owned(), message, UNKNOWN_LAG_REMEDY)
            }
        };
        Some(Violation {
            measured,
            permitted,
            message,
            remedy: remedy.into(),
            ..db.violation(Reason::ReplicationLagExceeded, "database.maxReplicationLag")
        })
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::disallowed_fields, reason = "tests set the facts")]

    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::guard::policy::fixture::Fixture;

    fn hits_primary(standbys_left: u32) -> Fixture {
        let mut fixture = Fixture::database(3, 1);
        fixture.impact().primary = true;
        fixture.impact().standbys_left = Some(standbys_left);
        fixture
    }

    #[test]
    fn primary_is_protected_by_default() {
        Fixture::database(3, 1).assert_satisfies(&json!({"database": {}}));
        let violation = hits_primary(2).single_violation(&json!({"database": {}}));
        assert_eq!(violation.reason, Reason::PrimaryAtRisk);
        assert_eq!(
            violation.message,
            "the experiment can hit ledger-0, the primary of StatefulSet shop/ledger"
        );
        assert_eq!(violation.field, "spec.selector");
        assert_eq!(
            violation.remedy,
            "select only replicas, for example with the label cnpg.io/instanceRole: replica".into()
        );
        hits_primary(2).assert_satisfies(&json!({}));
    }

    #[test]
    fn node_wide_fault_remedy_avoids_the_node_of_the_primary() {
        let mut fixture = hits_primary(2);
        fixture.blast.faults[0].nodes = vec![crate::model::inventory::NodeId(0)];
        let violation = fixture.single_violation(&json!({"database": {}}));
        assert!(
            violation.remedy.plain().ends_with("target only nodes that do not run ledger-0"),
            "{}",
            violation.remedy.plain()
        );
    }

    #[test]
    fn a_workload_has_no_primary() {
        let mut fixture = Fixture::new(3, 1);
        fixture.impact().primary = true;
        fixture.assert_satisfies(&json!({"database": {"state": "Healthy"}}));
    }

    #[test]
    fn with_a_healthy_standby_the_primary_may_be_hit() {
        let limits = json!({"database": {"primary": "WithHealthyStandby"}});
        hits_primary(1).assert_satisfies(&limits);
        let violation = hits_primary(0).single_violation(&limits);
        assert_eq!(violation.reason, Reason::StandbysTooFew);
        let two = json!({"database": {"primary": "WithHealthyStandby", "minStandbys": 2}});
        hits_primary(2).assert_satisfies(&two);
        hits_primary(1).single_violation(&two);
        let mut fixture = hits_primary(0);
        fixture.impact().standbys_left = None;
        fixture.single_violation(&limits);
    }

    #[test]
    fn last_standby_is_protected_while_primary_is_hit() {
        let limits = json!({"database": {"primary": "WithHealthyStandby"}});
        let together = |standbys_left| {
            let mut fixture = hits_primary(standbys_left);
            fixture.impact().primary = false;
            fixture
        };
        together(1).assert_satisfies(&limits);
        let violation = together(0).with_live_experiment(None).single_violation(&limits);
        assert_eq!(violation.reason, Reason::StandbysTooFew);
        // The experiment already selects only replicas.
        assert_eq!(violation.remedy, "retry after PodChaos chaos-testing/other has ended".into());
    }

    #[test]
    fn multi_primary_database_is_checked_by_quorum() {
        let mut fixture = Fixture::database(3, 1);
        fixture.database_mut().writer = Writer::Any { probable: None };
        fixture.database_mut().quorum = Quorum::Majority(3);
        fixture.assert_satisfies(&json!({"database": {}}));
        let violation = fixture.single_violation(&json!({"database": {"quorum": "Ignore"}}));
        assert_eq!(violation.reason, Reason::PrimaryAtRisk);
        fixture.database_mut().quorum = Quorum::None;
        fixture.single_violation(&json!({"database": {}}));
        // Only pods that are not members can be hit, and those take no writes.
        fixture.impact().candidates = 0;
        fixture.assert_satisfies(&json!({"database": {}}));
    }

    #[test]
    fn quorum_must_survive_the_worst_case() {
        let mut fixture = Fixture::database(3, 2);
        fixture.database_mut().quorum = Quorum::Majority(3);
        fixture.impact().quorum_kept = Some(false);
        let violation = fixture.single_violation(&json!({"database": {}}));
        assert_eq!(violation.reason, Reason::QuorumLost);
        assert_eq!((violation.measured.as_str(), violation.permitted.as_str()), ("1", "2"));
        assert_eq!(violation.remedy, "reduce the value to 33 or less".into());
        fixture.impact().quorum_kept = Some(true);
        fixture.assert_satisfies(&json!({"database": {}}));
        fixture.impact().quorum_kept = Some(false);
        fixture.impact().hits = 1;
        let concurrent =
            fixture.with_live_experiment(None).single_violation(&json!({"database": {}}));
        assert!(concurrent.remedy.plain().ends_with("other has ended"), "{concurrent:?}");
    }

    #[test]
    fn unhealthy_or_busy_database_is_protected() {
        let healthy = json!({"database": {"state": "Healthy"}});
        Fixture::database(3, 1).assert_satisfies(&healthy);
        let changes: [fn(&mut Database); 3] = [
            |database| database.unhealthy = Some("1 of 3 members is ready".to_owned()),
            |database| database.operation = Some("a backup is running".to_owned()),
            |database| database.paused = true,
        ];
        for change in changes {
            let mut fixture = Fixture::database(3, 1);
            change(fixture.database_mut());
            assert_eq!(fixture.single_violation(&healthy).reason, Reason::DatabaseUnhealthy);
            fixture.assert_satisfies(&json!({"database": {"state": "Any"}}));
        }
    }

    #[test]
    fn lag_is_limited_and_unknown_lag_fails_closed() {
        let limits = json!({"database": {"maxReplicationLag": "30s"}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(fixture.single_violation(&limits).measured, "unknown");
        fixture.database_mut().lag = Some(Duration::from_secs(31));
        let violation = fixture.single_violation(&limits);
        assert_eq!(violation.measured, "31s");
        assert_eq!(violation.remedy, LAG_REMEDY.into());
        fixture.database_mut().lag = Some(Duration::from_secs(30));
        fixture.assert_satisfies(&limits);
    }
}
