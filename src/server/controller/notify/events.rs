//! Derives the current notifications from the state of the cluster. Each has an ID that follows from
//! its cause, so a new leader derives the same ones.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jiff::Timestamp;
use ring::digest::{SHA256, digest};

use super::runs::of_run;
use crate::admit::view::View;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::SanctionedExperimentStatus;
use crate::api::notification::{Notification, NotificationEvent, NotificationRouteSpec};
use crate::base::identity::{self, AUTHOR};
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs::{self, StoredRun, created};
use crate::model::assessment::{Assessment, ProblemKind, Thresholds};
use crate::model::inventory::{ActiveStop, Inventory};
use crate::risk;
use crate::run::sanctioned::approval_command;
use crate::run::supervise::stop::CREATED_BY;
use crate::run::tick::STOPPED_AFTER_FAILURES;

/// Age after which an event is no longer sent.
pub(super) const MAX_AGE: Duration = Duration::from_hours(24);
const DEFAULT_EXEMPTION_NOTICE: Duration = Duration::from_hours(24);
const MAX_MESSAGE_BYTES: usize = 1_500;
const MAX_NAMESPACES: usize = 32;
const MAX_ANNOUNCEMENTS: usize = 1_000;
/// Number of bytes of the digest that form an ID.
const ID_BYTES: usize = 12;

impl Notification {
    /// Creates a notification. `cause` distinguishes it from others of this type and subject.
    pub(crate) fn new(
        event: NotificationEvent,
        subject: impl Display,
        cause: impl Display,
        time: Timestamp,
        mut message: String,
    ) -> Self {
        let hash = digest(&SHA256, format!("{event:?}\n{subject}\n{cause}").as_bytes());
        message.truncate(message.floor_char_boundary(MAX_MESSAGE_BYTES));
        Self {
            id: BASE64_URL_SAFE_NO_PAD.encode(hash.as_ref().get(..ID_BYTES).unwrap_or_default()),
            event,
            time: Rfc3339Time(time),
            subject: subject.to_string(),
            namespaces: Vec::new(),
            outcome: None,
            message,
            run: None,
        }
    }

    /// Limits the notification to these namespaces, unless there are very many.
    pub(crate) fn in_namespaces<'n>(mut self, names: impl IntoIterator<Item = &'n str>) -> Self {
        let names: BTreeSet<&str> = names.into_iter().filter(|it| !it.is_empty()).collect();
        if names.len() <= MAX_NAMESPACES {
            self.namespaces = names.into_iter().map(str::to_owned).collect();
        }
        self
    }

    pub(super) fn is_expired(&self, now: Timestamp) -> bool {
        now.duration_since(self.time.0).unsigned_abs() > MAX_AGE
    }
}

/// Events that the supervisor reports, because their objects may be gone before they are sent.
#[derive(Debug, Default)]
pub(crate) struct Announcements(Mutex<BTreeMap<String, Notification>>);

impl Announcements {
    /// Adds an event, or renews one that still holds.
    pub(crate) fn add(&self, notification: Notification) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if all.len() >= MAX_ANNOUNCEMENTS && !all.contains_key(&notification.id) {
            let oldest = all.values().min_by_key(|it| it.time).map(|it| it.id.clone());
            all.remove(&oldest.unwrap_or_default());
        }
        all.insert(notification.id.clone(), notification);
    }

    pub(super) fn all(&self) -> Vec<Notification> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.values().cloned().collect()
    }
}

/// The state from which notifications are derived.
pub(super) struct Sources {
    pub(super) view: View,
    pub(super) runs: Vec<Arc<StoredRun>>,
    pub(super) experiments: Vec<Arc<Object>>,
    pub(super) stops: Vec<Arc<Object>>,
    pub(super) announcements: Vec<Notification>,
    pub(super) now: Timestamp,
}

impl Sources {
    /// Returns the notifications that a route selects, oldest first. Those about what was over
    /// before the route was created are left out.
    pub(super) fn for_route(
        &self,
        route: &NotificationRouteSpec,
        created: Timestamp,
    ) -> Vec<Notification> {
        let runs = self.runs.iter().flat_map(|it| of_run(it, self.now));
        let experiments = self.experiments.iter().flat_map(|it| self.of_experiment(it));
        let mut all: Vec<Notification> = runs.chain(experiments).flatten().collect();
        all.extend(self.stops.iter().map(|it| self.of_stop(it)));
        all.extend(self.announcements.iter().cloned());
        all.extend(self.stale_backups(route));
        all.extend(self.of_exemptions(route));
        all.retain(|it| it.time.0 >= created && !it.is_expired(self.now) && selects(route, it));
        all.sort_by_key(|it| it.time);
        all
    }

    fn of_experiment(&self, experiment: &Object) -> [Option<Notification>; 2] {
        let it = experiment.reference();
        let generation = experiment.generation().unwrap_or(0);
        let uid = experiment.uid().unwrap_or_default();
        let target = ["database", "workload"].map(|key| experiment.at(&["spec", key, "namespace"]));
        let new = |event, cause: &dyn Display, message| {
            let target = target.iter().filter_map(|it| (*it)?.as_str());
            Notification::new(event, it, format!("{uid} {cause}"), self.now, message)
                .in_namespaces(target.chain([it.namespace.as_str()]))
        };
        let approval = approval_command(experiment).map(|command| {
            let message = format!("Approve this version with: {}", command.for_any_reader());
            new(NotificationEvent::ApprovalNeeded, &generation, message)
        });
        let status: SanctionedExperimentStatus = stored_runs::status(experiment);
        let mut conditions = status.conditions.into_iter();
        let stopped = conditions.find(|it| it.reason == STOPPED_AFTER_FAILURES);
        let stopped = stopped.map(|it| {
            new(NotificationEvent::ScheduleStopped, &it.last_transition_time.0, it.message)
        });
        [approval, stopped]
    }

    fn of_stop(&self, object: &Object) -> Notification {
        let summary = format!(
            "Chaos in its scope is denied and ended, since {}.",
            created(object).unwrap_or(self.now)
        );
        about_stop(
            NotificationEvent::EmergencyStop,
            object,
            &summary,
            &self.view.inventory,
            self.now,
        )
    }

    fn stale_backups(&self, route: &NotificationRouteSpec) -> impl Iterator<Item = Notification> {
        let of_route =
            route.max_backup_age.map(|age| Thresholds { max_age: age.0, ..Thresholds::DEFAULT });
        let inventory = &self.view.inventory;
        inventory.groups().filter_map(move |(id, group)| {
            let database = Assessment::of_data(inventory, group, self.now)
                .filter(|database| !database.is_paused())?;
            let problems =
                database.problems(of_route.unwrap_or_else(|| database.alert_thresholds()));
            let problem = problems.iter().find(|problem| {
                let reason = risk::Reason::of_problem(problem);
                [risk::Reason::NoBackup, risk::Reason::BackupStale].contains(&reason)
                    && !risk::is_accepted(inventory, id, reason, self.now)
            })?;
            // One problem must not hide a later one with the same backup.
            let last = database.last_recorded().map_or(0, Timestamp::as_second);
            let kind = problem.kind();
            let last = if [ProblemKind::Missing, ProblemKind::Stale].contains(&kind) {
                last.to_string()
            } else {
                format!("{last} {kind:?}")
            };
            let new = Notification::new(
                NotificationEvent::BackupStale,
                group,
                last,
                self.now,
                database.describe(problem),
            );
            Some(new.in_namespaces([&*group.namespace]))
        })
    }

    fn of_exemptions(&self, route: &NotificationRouteSpec) -> Vec<Notification> {
        let notice = route.exemption_notice.map_or(DEFAULT_EXEMPTION_NOTICE, |notice| notice.0);
        let mut all = Vec::new();
        for exemption in self.view.policies.exemptions() {
            let spec = exemption.spec();
            let until = exemption.spec().until.0;
            let permits: Vec<&str> = spec.permits.iter().map(|permit| permit.0.as_str()).collect();
            let message = format!(
                "It expires at {until}.\nPermits: {}\nAuthor: {}\nApproved by: {}\nReason: {}",
                permits.join(", "),
                exemption.author.as_deref().unwrap_or("not recorded"),
                identity::describe(exemption.approver.as_deref(), Some(&spec.approved_by))
                    .unwrap_or_default(),
                spec.reason
            );
            let new = |event: NotificationEvent, cause: Timestamp, time| {
                Notification::new(
                    event,
                    format!("Exemption {}", exemption.name),
                    cause,
                    time,
                    message.clone(),
                )
                .in_namespaces(spec.objects.namespaces.iter().flatten().map(String::as_str))
            };
            all.extend(
                exemption.created.map(|time| new(NotificationEvent::ExemptionCreated, time, time)),
            );
            if let Some(own) = exemption.as_override() {
                let time =
                    if exemption.is_active(self.now) { Some(self.now) } else { exemption.created };
                let message = format!("{own}\nTo end it: {}", own.end_command().for_any_reader());
                all.extend(time.map(|time| Notification {
                    message,
                    ..new(NotificationEvent::OverrideCreated, until, time)
                }));
            } else if exemption.is_active(self.now)
                && until.duration_since(self.now).unsigned_abs() <= notice
            {
                all.push(new(NotificationEvent::ExemptionExpiring, until, self.now));
            }
        }
        all
    }
}

/// Returns the notification for an EmergencyStop that was deleted.
pub(super) fn released(stop: &Object, inventory: &Inventory, now: Timestamp) -> Notification {
    about_stop(NotificationEvent::StopReleased, stop, "It no longer denies chaos.", inventory, now)
}

fn about_stop(
    event: NotificationEvent,
    object: &Object,
    summary: &str,
    inventory: &Inventory,
    now: Timestamp,
) -> Notification {
    let stop = ActiveStop::read(object);
    let author = identity::describe(object.annotation(AUTHOR), object.annotation(CREATED_BY));
    let message = format!(
        "{summary}\nCreated by: {}\nReason: {}",
        author.as_deref().unwrap_or("unknown"),
        stop.reason
    );
    let namespaces = inventory
        .namespaces()
        .map(|(name, _)| name)
        .filter(|name| !stop.covers_everything() && stop.reaches(name, inventory));
    Notification::new(event, object.reference(), object.uid().unwrap_or_default(), now, message)
        .in_namespaces(namespaces)
}

pub(super) fn selects(route: &NotificationRouteSpec, notification: &Notification) -> bool {
    let has_event = if route.events.is_empty() {
        notification.event.is_sent_by_default()
    } else {
        route.events.contains(&notification.event)
    };
    let has_outcome = route.outcomes.is_empty()
        || notification.outcome.is_none_or(|outcome| route.outcomes.contains(&outcome));
    let has_namespace = route.namespaces.is_empty()
        || notification.namespaces.is_empty()
        || notification.namespaces.iter().any(|name| route.namespaces.contains(name));

    has_event && has_outcome && has_namespace
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::yaml;
    use crate::guard::policy::PolicySet;
    use crate::model::inventory::{Inventory, Origin};

    const NOW: &str = "2026-11-22T10:00:00Z";
    const EXTRA: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: EmergencyStop
metadata: {name: incident}
spec: {reason: disk full, scope: {namespaces: [percona]}}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: edited, namespace: percona, generation: 2, annotations: {firebreak.dev/approved: '1'}}
spec: {approval: Once}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {name: aborted, namespace: percona}
spec: {experiment: edited}
status:
  phase: Closed
  since: 2026-11-22T09:00:00Z
  outcome: Aborted
  revert: {reason: NoPrimary, requestedAt: 2026-11-22T08:59:00Z}
";

    /// Returns the event and subject of what a route selects from the demo's data, a day later.
    fn selected(route: &Value, created: &str) -> Vec<String> {
        let files = [
            include_str!("../../../../examples/world/namespaces.yaml"),
            include_str!("../../../../examples/world/pg-eu.yaml"),
            include_str!("../../../cli/report/assets/demo/history.yaml"),
            EXTRA,
        ];
        let documents = files.iter().flat_map(|it| yaml::read(it, usize::MAX));
        let all: Vec<Object> =
            documents.map(|it| Object::new(it.unwrap().value).unwrap()).collect();
        let of_kind = |kind| all.iter().filter(move |it| it.reference().kind == kind).cloned();
        let sources = Sources {
            view: View {
                inventory: Arc::new(Inventory::from_objects(&all, Origin::Recorded)),
                policies: Arc::new(PolicySet::in_force(&of_kind("Exemption").collect::<Vec<_>>())),
            },
            runs: of_kind("ExperimentRun")
                .map(|it| Arc::new(StoredRun::read(it).unwrap()))
                .collect(),
            experiments: of_kind("SanctionedExperiment").map(Arc::new).collect(),
            stops: of_kind("EmergencyStop").map(Arc::new).collect(),
            announcements: Vec::new(),
            now: NOW.parse().unwrap(),
        };
        let mut spec = route.clone();
        (spec["format"], spec["url"]) = (json!("Slack"), json!({"key": "url"}));
        let found = sources.for_route(
            &serde_json::from_value::<NotificationRouteSpec>(spec).unwrap(),
            created.parse().unwrap(),
        );
        found.iter().map(|it| format!("{:?} {}", it.event, it.subject)).collect()
    }

    #[test]
    fn every_event_is_derived_and_filtered_by_its_route() {
        let all = [
            "Breach ExperimentRun percona/aborted",
            "RunFinished ExperimentRun percona/aborted",
            "ApprovalNeeded ExperimentRun databases/example-failover-now",
            "ScheduleStopped SanctionedExperiment cnpg-test/example-partition",
            "ApprovalNeeded SanctionedExperiment percona/edited",
            "EmergencyStop EmergencyStop incident",
            "BackupStale Cluster databases/pg-eu",
            "ExemptionExpiring Exemption example-failover",
        ];
        let long_ago = "2026-01-01T00:00:00Z";
        for (route, created, expected) in [
            (json!({}), long_ago, &[0, 1, 2, 3, 4, 5, 6, 7][..]),
            (json!({}), NOW, &[2, 3, 4, 5, 6, 7]),
            (json!({"namespaces": ["percona"]}), long_ago, &[0, 1, 4, 5]),
            (
                json!({"namespaces": ["databases"], "backupMaxAge": "2d", "exemptionNotice": "1h"}),
                long_ago,
                &[2],
            ),
            (json!({"events": ["RunFinished", "Breach"], "outcomes": ["Failed"]}), long_ago, &[0]),
            (json!({"events": ["RunFinished"], "outcomes": ["Aborted"]}), long_ago, &[1]),
        ] {
            let expected: Vec<&str> = expected.iter().map(|it| all[*it]).collect();
            assert_eq!(selected(&route, created), expected, "{route}");
        }
    }
}
