//! The history of denials and runs: names of its pages, and how entries are added within bounds.

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;
use serde_json::{Value, json};

use super::{native, pin};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::recovery::RecoveryStatus;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};
use crate::api::history::{DenialRecord, HistoryPageSpec, ReportedRun, RunSummary};
use crate::base::advice::StoredAdvice;
use crate::base::object::ObjectRef;
use crate::chaos::{self, Experiment, ReferencedObjects};

pub(crate) const HISTORY_PAGE: &str = "HistoryPage";
/// Annotation of a page with the indexes of its runs that did not measure availability. Unlike a
/// field, it survives a write by an older replica.
pub(crate) const UNMEASURED_RUNS: &str = "firebreak.dev/availability-not-measured";
/// Annotation of a page with a line of JSON for each run: its index, its requester and its Exemptions.
pub(crate) const RUN_REQUESTS: &str = "firebreak.dev/run-requests";
/// The API server allows 256 KiB for all annotations of an object.
const MAX_RUN_REQUESTS_BYTES: usize = 192 * 1024;
/// The `fault` of a restore drill.
pub(crate) const RESTORE: &str = "Restore";
/// Prefixes of the names of pages, which end in their date.
pub(crate) const DENIALS: &str = "denials-";
pub(crate) const RUNS: &str = "runs-";
pub(crate) const DELETIONS: &str = "deletions-";
pub(crate) const INTERVENTIONS: &str = "interventions-";

pub(crate) const MAX_RUNS_PER_DAY: usize = 1_000;
const MAX_DENIALS_PER_DAY: usize = 250;
/// Limits that keep a full page of denials under 1 MB, also if each character is escaped.
const MAX_MESSAGE_BYTES: usize = 400;
const MAX_REMEDY_BYTES: usize = 1_500;
const MAX_NAME_BYTES: usize = 253;
const MAX_LIST_ITEM_BYTES: usize = 63;
const MAX_LIST_ITEMS: usize = 6;
/// Length at which the message of an Event is cut.
const MAX_NOTE_BYTES: usize = 1_000;

/// Returns the date of a time in UTC.
pub(crate) fn date_of(time: Timestamp) -> Date {
    Offset::UTC.to_datetime(time).date()
}

pub(crate) fn page_name(prefix: &str, time: Timestamp) -> String {
    format!("{prefix}{}", date_of(time))
}

/// Returns the date of a page whose name has this prefix.
pub(crate) fn page_date(prefix: &str, name: &str) -> Option<Date> {
    name.strip_prefix(prefix)?.get(.."YYYY-MM-DD".len())?.parse().ok()
}

impl DenialRecord {
    /// Shortens the text that a request controls.
    pub(crate) fn bounded(mut self) -> Self {
        let shorten = |text: &mut String, limit: usize| {
            let mut size = 0;
            // JSON needs up to six bytes for these characters.
            let is_escaped = |c: char| c.is_control() || "\"\\<>&\u{2028}\u{2029}".contains(c);
            let end = text.char_indices().find(|(_, c)| {
                size += if is_escaped(*c) { 6 } else { c.len_utf8() };
                size > limit
            });
            if let Some((end, _)) = end {
                text.replace_range(end.., "…");
            }
        };
        shorten(&mut self.message, MAX_MESSAGE_BYTES);

        // Half of a remedy could do harm.
        let remedy = serde_json::json!(self.remedy).to_string();
        let escapes = remedy.matches(['<', '>', '&', '\u{2028}', '\u{2029}']).count();
        if remedy.len() + 5 * escapes > MAX_REMEDY_BYTES {
            self.remedy = StoredAdvice::default();
        }

        for name in [&mut self.user, &mut self.kind, &mut self.namespace, &mut self.name] {
            shorten(name, MAX_NAME_BYTES);
        }
        for list in [&mut self.reasons, &mut self.policies] {
            list.sort();
            list.dedup();
            list.truncate(MAX_LIST_ITEMS);
            for item in list {
                shorten(item, MAX_LIST_ITEM_BYTES);
            }
        }
        self
    }

    /// Returns the message of the denial's Event, which [`Self::from_event`] parses.
    pub(crate) fn event_note(&self) -> String {
        let Self { reasons, policies, .. } = self.clone().bounded();
        let suffix = format!(" [reasons: {}; policies: {}]", reasons.join(","), policies.join(","));
        let outcome = if self.audit { "would be denied" } else { "denied" };
        let mut note = format!("{outcome} for {}: {}", self.user, self.message);
        note.truncate(note.floor_char_boundary(MAX_NOTE_BYTES.saturating_sub(suffix.len())));
        note + &suffix
    }

    /// Reads an Event of the core API, if it reports a denial. Those of earlier releases have no reasons.
    pub(crate) fn from_event(event: &Value) -> Option<Self> {
        let text = |pointer: &str| event.pointer(pointer).and_then(Value::as_str);
        let time = |pointer: &str| text(pointer)?.parse().ok().map(Rfc3339Time);
        let list = |names: &str| names.split_terminator(',').map(str::to_owned).collect();
        let (outcome, note) = text("/message")?.split_once("denied for ")?;
        let (user, note) = note.split_once(": ")?;
        let (message, suffix) = note.rsplit_once(" [reasons: ").unwrap_or((note, ""));
        let (reasons, policies) = suffix.split_once("; policies: ").unwrap_or_default();
        let first = time("/eventTime")?;
        Some(Self {
            first,
            last: time("/series/lastObservedTime").unwrap_or(first),
            count: event["series"]["count"].as_u64().unwrap_or(1),
            user: user.to_owned(),
            kind: text("/involvedObject/kind")?.to_owned(),
            namespace: text("/involvedObject/namespace")?.to_owned(),
            name: text("/involvedObject/name").unwrap_or_default().to_owned(),
            audit: !outcome.is_empty(),
            reasons: list(reasons),
            policies: list(policies.trim_end_matches(']')),
            message: message.to_owned(),
            remedy: StoredAdvice::default(),
        })
    }

    fn is_repeat_of(&self, other: &Self) -> bool {
        fn key(it: &DenialRecord) -> impl PartialEq {
            let object = (&it.name, &it.namespace, &it.kind);
            (object, &it.user, it.audit, &it.reasons, &it.policies)
        }
        key(self) == key(other)
    }
}

impl HistoryPageSpec {
    /// Adds a denial, or folds it into an earlier one. A full page drops the oldest entry of the
    /// user who has the most, so that one user's flood cannot hide the denials of another.
    pub(crate) fn add_denial(&mut self, denial: DenialRecord) {
        if let Some(same) = self.denials.iter_mut().find(|it| it.is_repeat_of(&denial)) {
            same.count = same.count.saturating_add(denial.count);
            same.first = same.first.min(denial.first);
            if denial.last >= same.last {
                (same.last, same.message) = (denial.last, denial.message);
            }
            return;
        }
        self.denials.push(denial);
        if self.denials.len() > MAX_DENIALS_PER_DAY {
            let mut entries = BTreeMap::<&str, usize>::new();
            for it in &self.denials {
                *entries.entry(&it.user).or_default() += 1;
            }
            let all = self.denials.iter().enumerate();
            let victim =
                all.max_by_key(|(_, it)| (entries.get(&*it.user), std::cmp::Reverse(it.last)));
            if let Some((index, _)) = victim {
                self.dropped = self.dropped.saturating_add(self.denials.remove(index).count);
            }
        }
    }

    /// Adds the entries of another page. Runs that it already has, or has no room for, are ignored.
    pub(crate) fn merge(&mut self, other: &Self) {
        self.dropped = self.dropped.saturating_add(other.dropped);
        for denial in &other.denials {
            self.add_denial(denial.clone());
        }
        for run in &other.runs {
            self.add_run(run);
        }
    }

    /// Adds a run and returns its index, unless the page already has it or is full.
    pub(crate) fn add_run(&mut self, run: &RunSummary) -> Option<usize> {
        let index = self.runs.len();
        if index >= MAX_RUNS_PER_DAY || self.runs.iter().any(|known| known.key() == run.key()) {
            return None;
        }
        self.runs.push(run.clone());
        Some(index)
    }

    /// Returns its runs, given the value of the page's annotation [`UNMEASURED_RUNS`].
    pub(crate) fn reported_runs(&self, unmeasured: &str) -> Vec<ReportedRun> {
        let unmeasured: Vec<usize> = unmeasured.split_whitespace().flat_map(str::parse).collect();
        let runs = self.runs.iter().enumerate();
        runs.map(|(index, run)| ReportedRun::new(run.clone(), unmeasured.contains(&index)))
            .collect()
    }
}

impl ReportedRun {
    pub(crate) fn new(stored: RunSummary, availability_not_measured: bool) -> Self {
        Self {
            not_recovered: stored.conclusive
                && stored.outcome != Some(RunOutcome::Passed)
                && stored.fault != RESTORE
                && stored.recovery_milliseconds.is_none(),
            stored,
            availability_not_measured,
            recovery_deadline_seconds: None,
            requester: None,
            exemptions: Vec::new(),
        }
    }

    /// Adds its line to the annotation [`RUN_REQUESTS`] of its page, unless that is full.
    pub(crate) fn write_request(&self, index: usize, annotation: &mut String) {
        let line = format!("{}\n", json!([index, self.requester, self.exemptions]));
        if annotation.len() + line.len() <= MAX_RUN_REQUESTS_BYTES {
            annotation.push_str(&line);
        }
    }
}

/// Gives the runs of a page their requesters and Exemptions from its annotation [`RUN_REQUESTS`].
pub(crate) fn read_requests(runs: &mut [ReportedRun], annotation: &str) {
    let text = |value: &Value| value.as_str().map(str::to_owned);
    for line in annotation.lines().flat_map(str::parse::<Value>) {
        let index = line[0].as_u64().and_then(|index| usize::try_from(index).ok());
        if let Some(run) = index.and_then(|index| runs.get_mut(index)) {
            run.requester = text(&line[1]);
            run.exemptions = line[2].as_array().into_iter().flatten().filter_map(text).collect();
        }
    }
}

impl RunSummary {
    pub(crate) fn new(
        run: &ObjectRef,
        created: Timestamp,
        spec: &ExperimentRunSpec,
        status: &ExperimentRunStatus,
    ) -> Self {
        let frozen = spec.frozen.as_deref();
        let restore = status.restore.as_ref();
        let closed = status.since.filter(|_| status.phase == RunPhase::Closed);
        let recovery = status.recovery.as_ref().and_then(RecoveryStatus::bounds);
        Self {
            namespace: run.namespace.clone(),
            name: run.name.clone(),
            experiment: spec.experiment.clone(),
            time: closed.unwrap_or(Rfc3339Time(created)),
            target: frozen.and_then(|it| it.subject().cloned()),
            fault: frozen.and_then(first_action).unwrap_or_default().to_owned(),
            primary: super::failover::hits_primary(status),
            outcome: status.outcome,
            reason: status.reason.clone().unwrap_or_default(),
            conclusive: match status.outcome {
                Some(RunOutcome::Passed) => {
                    restore.is_some() || status.injection.iter().any(|it| it.verified)
                }
                Some(RunOutcome::Failed) => true,
                Some(RunOutcome::Aborted) => status.score.is_some(),
                Some(RunOutcome::Inconclusive | RunOutcome::Skipped | RunOutcome::Error) | None => {
                    false
                }
            },
            recovery_milliseconds: recovery.map(|bounds| bounds.high),
            restore_seconds: restore.and_then(|it| it.restore_seconds),
            data_age_seconds: restore.and_then(|it| it.data_age_seconds),
            approved_by: spec.approved_by.clone(),
        }
    }

    /// Identifies a run. Its name alone does not, because a name can be used again.
    pub(crate) fn key(&self) -> (Timestamp, &str, &str) {
        (self.time.0, &self.namespace, &self.name)
    }
}

/// Returns the action of the experiment's first fault.
pub(crate) fn first_action(spec: &SanctionedExperimentSpec) -> Option<&'static str> {
    if spec.restore().is_some() {
        return Some(RESTORE);
    }
    Some(read_experiment(spec)?.faults.first()?.action.name())
}

/// Returns the faults of an experiment, without any targets.
pub(super) fn read_experiment(spec: &SanctionedExperimentSpec) -> Option<Experiment> {
    if let Some(native) = &spec.native {
        return Some(native::experiment(native, &ObjectRef::default(), &[]));
    }
    let object = pin::template_object(spec.template.as_ref()?, "unknown", "unknown").ok()?;
    // The readers know only some commands of a Job, and not every kind that they know can be pinned.
    let pinnable = pin::experiment(&object, ReferencedObjects::NONE).ok();
    pinnable.or_else(|| chaos::read(&object, ReferencedObjects::NONE).ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn job_is_a_fault_whatever_its_command() {
        let pod = serde_json::json!({"spec": {"containers": [{"name": "lock", "args": ["psql"]}]}});
        let spec = serde_json::json!({"hypothesis": "it holds",
            "template": {"apiVersion": "batch/v1", "kind": "Job", "spec": {"template": pod}}});
        let action = first_action(&serde_json::from_value(spec).unwrap());
        assert_eq!(action, Some(chaos::Action::ArbitraryCode.name()));
    }

    fn denial(user: &str, name: &str, second: i64) -> DenialRecord {
        let at = Rfc3339Time(Timestamp::from_second(second).unwrap());
        DenialRecord {
            remedy: crate::base::advice::StoredAdvice::default(),
            first: at,
            last: at,
            count: 1,
            user: user.to_owned(),
            kind: "PodChaos".to_owned(),
            namespace: "shop".to_owned(),
            name: name.to_owned(),
            audit: false,
            reasons: vec!["QuorumLost".to_owned()],
            policies: vec!["default".to_owned()],
            message: format!("at {second}"),
        }
    }

    #[test]
    fn repeats_are_folded_in_any_order() {
        let mut page = HistoryPageSpec::default();
        for second in [5, 9, 2] {
            page.add_denial(denial("jane", "kill", second));
        }
        let expected =
            DenialRecord { first: denial("", "", 2).first, count: 3, ..denial("jane", "kill", 9) };
        assert_eq!(page.denials, [expected]);
    }

    #[test]
    fn flood_by_one_user_is_counted_and_hides_no_other_user() {
        let mut page = HistoryPageSpec::default();
        page.add_denial(denial("jane", "early", 0));
        for second in 1..=1_000 {
            page.add_denial(denial("robot", &format!("kill-{second}"), second));
        }
        page.add_denial(denial("john", "late", 1_001));
        assert_eq!((page.denials.len(), page.dropped), (250, 752));
        for name in ["early", "late", "kill-1000"] {
            assert!(page.denials.iter().any(|it| it.name == name), "{name}");
        }
    }

    #[test]
    fn full_page_of_hostile_text_stays_under_a_megabyte() {
        for filler in ["x", "\u{1}", "<", "💥"] {
            let long = filler.repeat(5_000);
            let list: Vec<String> = (0..50).map(|it| format!("{it}{long}")).collect();
            let entry = DenialRecord {
                kind: long.clone(),
                namespace: long.clone(),
                message: long.clone(),
                reasons: list.clone(),
                policies: list,
                ..denial(&long, &long, 0)
            };
            // The API server escapes `<`.
            let json = serde_json::to_string(&entry.bounded()).unwrap().replace('<', "\\u003c");
            assert!(json.len() * MAX_DENIALS_PER_DAY < 700_000, "{}", json.len());
        }
    }
}
