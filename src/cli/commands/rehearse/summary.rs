//! What a rehearsal has measured, in the form of a run's status, and how that is reported.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::planning::{Planned, Work};
use super::watch::{Settled, Watch};
use crate::api::experiment::RUN_KIND;
use crate::api::experiment::clients::{ClientsStatus, WritesStatus};
use crate::api::experiment::status::{RunOutcome, RunPhase};
use crate::api::policy::GROUP;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::cli::commands::report::Report;
use crate::cli::inputs::session::Session;
use crate::cli::terminal::columns::columns;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::guard::deletion::annotate_object;
use crate::recover::fields::merged;
use crate::run::rehearsal::Conclusion;
use crate::run::rehearsal::client::{Attempt, PAUSE};
use crate::run::rehearsal::obstacles::Sample;
use crate::run::rehearsal::outcome::{self, Tried};
use crate::server::probes::downtime::Downtime;

pub(super) struct Record {
    created: Timestamp,
    /// The fields of a run's status that are known so far.
    status: Value,
    timeline: Vec<Value>,
    /// The number of the client's attempts before the twin was changed or hit.
    attempts_before: Option<usize>,
    first_primary: String,
    waiting_since: Instant,
    clients: Option<ClientsStatus>,
    /// What showed that a fault had an effect.
    pub(super) evidence: Option<String>,
}

/// Measures the downtime from the first of these attempts on, as a run's client that connects for each statement does.
fn measure(attempts: &[Attempt]) -> Option<ClientsStatus> {
    let (first, start) = (attempts.first()?.time, Instant::now());
    let instant = |time: Timestamp| {
        start + Duration::try_from(time.duration_since(first)).unwrap_or_default()
    };

    let mut downtime = Downtime::new(start);
    for pair in attempts.windows(2) {
        downtime.send(instant(pair[0].time) + PAUSE);
        match pair[1].error {
            None => downtime.answer(instant(pair[1].time)),
            Some(_) => downtime.fail(),
        }
    }

    let end = instant(attempts.last()?.time);
    let (down, all) = (downtime.total(end).as_secs_f64(), (end - start).max(PAUSE).as_secs_f64());
    Some(ClientsStatus {
        downtime_seconds: (down * 10.0).ceil() / 10.0,
        availability_percent: ((1.0 - down / all) * 1000.0).floor() / 10.0,
        ..ClientsStatus::default()
    })
}

impl Record {
    pub(super) fn new(planned: &Planned<'_>) -> Self {
        let mut record = Self {
            created: Timestamp::now(),
            status: json!({}),
            timeline: Vec::new(),
            attempts_before: None,
            first_primary: String::new(),
            waiting_since: Instant::now(),
            clients: None,
            evidence: None,
        };
        record.note(RunPhase::Preflight, &format!("restoring the twin {}", planned.plan.name));
        record
    }

    pub(super) fn note(&mut self, phase: RunPhase, what: &str) {
        self.timeline.push(json!({"at": Timestamp::now(), "phase": phase, "what": what}));
    }

    /// Notes that the twin is being changed or hit.
    pub(super) fn start(
        &mut self,
        watch: &Watch<'_, '_>,
        sample: &Sample,
        victims: &[&Object],
        what: &str,
    ) {
        let pinned = victims.iter().map(|pod| {
            json!({"namespace": pod.reference().namespace, "name": pod.reference().name, "uid": pod.uid(),
                "primary": sample.is_primary(pod)})
        });
        self.status["pinned"] = pinned.collect();
        self.status["primaryTold"] = true.into();
        self.status["injectedAt"] = json!(Timestamp::now());

        self.attempts_before = Some(watch.attempts.len());
        sample.primary().unwrap_or_default().clone_into(&mut self.first_primary);
        self.note(RunPhase::Active, what);
    }

    pub(super) fn start_waiting(&mut self, timeout: Duration) {
        let now = Timestamp::now();
        self.waiting_since = Instant::now();
        let deadline = now.checked_add(timeout).unwrap_or(Timestamp::MAX);
        self.status["recovery"] = json!({"clockStart": now, "deadline": deadline});
    }

    pub(super) fn end_waiting(&mut self, settled: &Settled) {
        let [low, high] = settled
            .between
            .map(|time| time.saturating_duration_since(self.waiting_since).as_millis());
        self.status["recovery"]["milliseconds"] = json!({"low": low, "high": high});

        let primary = settled.sample.primary().unwrap_or_default();
        let role =
            if primary == self.first_primary { "is still the primary" } else { "has taken over" };
        self.note(RunPhase::Verifying, &format!("all members work, and {primary} {role}"));
    }

    pub(super) fn add_client(&mut self, attempts: &[Attempt]) {
        // An outage counts from the last write before it.
        self.clients =
            self.attempts_before.and_then(|before| measure(&attempts[before.saturating_sub(1)..]));
    }

    pub(super) fn add_writes(&mut self, writes: WritesStatus) {
        self.clients.get_or_insert_default().writes = Some(writes);
    }

    /// Returns the result for a twin that has settled with its data.
    pub(super) fn conclude(&self, planned: &Planned<'_>, databases: usize) -> Conclusion {
        let last_event = self.timeline.last().and_then(|entry| entry["what"].as_str());
        let tried = match &planned.work {
            Work::Change(planned) => Tried::Change { left_out: &planned.change.left_out },
            Work::Fault(_) => Tried::Fault {
                had_effect: self.evidence.is_some(),
                recovery: last_event.unwrap_or_default(),
            },
        };
        outcome::conclude(tried, self.clients.as_ref(), planned.subject.objectives, databases)
    }

    pub(super) fn report(
        &self,
        planned: &Planned<'_>,
        conclusion: &Conclusion,
    ) -> anyhow::Result<Report> {
        let now = Timestamp::now();
        let (action, evidence) = match &planned.work {
            Work::Change(_) => {
                let has_settled = self.status["recovery"]["milliseconds"].is_object();
                ("Update", has_settled.then_some("every server has read the new configuration"))
            }
            Work::Fault(fault) => (fault.action, self.evidence.as_deref()),
        };

        let limits = planned.limits.iter().map(
            |limit| json!({"name": "NotShown", "result": "Unknown", "seen": limit, "at": now}),
        );
        let status = merged(
            self.status.clone(),
            &json!({
                "phase": RunPhase::Closed, "since": now,
                "outcome": conclusion.outcome, "reason": conclusion.reason, "message": conclusion.message,
                "checks": limits.collect::<Value>(), "timeline": self.timeline,
                "injection": evidence.map(|evidence| json!({"verified": true, "evidence": evidence})),
                "clients": self.clients, "defaultProbe": {"enabled": true},
            }),
        );

        let twin = planned.plan.manifests.objects[0].reference();
        let original = planned.subject.database;
        let frozen = json!({
            "hypothesis": format!("{original} comes through {} with its data", planned.purpose()),
            "database": {"kind": twin.kind, "name": twin.name},
            "objectives": planned.subject.objectives,
        });
        let run = Object::new(json!({
            "apiVersion": format!("{GROUP}/v1alpha1"), "kind": RUN_KIND,
            "metadata": {"namespace": twin.namespace, "name": twin.name, "creationTimestamp": self.created},
            "spec": {"experiment": "rehearsal", "frozen": frozen},
            "status": status,
        }))?;

        let facts = json!({"original": original.to_string(), "action": action});
        Ok(Report::of_rehearsal(&StoredRun::read(run).map_err(anyhow::Error::msg)?, facts, now))
    }

    pub(super) fn describe(
        &self,
        planned: &Planned<'_>,
        conclusion: &Conclusion,
        report: &Report,
        session: &Session<'_>,
    ) -> String {
        let Conclusion { outcome, reason, message } = conclusion;
        let mut lines = vec![format!("\n{outcome:?} ({reason}): {message}")];
        if self.attempts_before.is_none() {
            return lines.join("\n");
        }

        let mut figures: Vec<[String; 2]> = report
            .measured_figures()
            .map(|(name, text)| [format!("  {name}:"), text.to_owned()])
            .collect();
        if self.clients.as_ref().is_none_or(|clients| clients.writes.is_none()) {
            figures.push(["  Data lost:".to_owned(), "not checked".to_owned()]);
        }
        lines.push(columns(&figures).trim_end().to_owned());

        lines.push("\nWhat the twin cannot show:".to_owned());
        lines.extend(planned.limits.iter().map(|limit| format!("  {limit}")));

        if let (RunOutcome::Passed, Work::Change(change)) = (outcome, &planned.work)
            && !change.confirmations.is_empty()
        {
            let arguments =
                change.confirmations.iter().map(|(key, value)| format!("{key}={value}"));
            let confirm = annotate_object(change.resource.reference()).args(arguments);
            let purpose = "firebreak denies the real update until it is confirmed. Put this annotation in the manifest, or run";
            lines.push(format!("\n{}", session.text(&Advice::run(purpose, confirm))));
        }
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outage_lasts_from_the_last_write_before_it_to_the_first_after_it() {
        let attempts = |entries: &[(i64, bool)]| -> Vec<Attempt> {
            let attempt = |(millis, is_written): &(i64, bool)| Attempt {
                row: 0,
                time: Timestamp::from_millisecond(*millis).unwrap(),
                error: (!is_written).then(String::new),
            };
            entries.iter().map(attempt).collect()
        };

        for (entries, expected) in [
            (&[(0, true), (300, true), (600, true)][..], 0.0),
            (&[(0, true), (500, true), (800, false), (3_000, true), (3_300, true)], 2.5),
            (&[(0, true), (2_000, true)], 2.0),
            (&[(0, true), (300, false), (4_000, false)], 4.0),
        ] {
            let downtime = measure(&attempts(entries)).unwrap().downtime_seconds;
            assert!((downtime - expected).abs() < 0.01, "{entries:?}: {downtime}");
        }
    }
}
