//! Reader for kube-monkey: workloads opt in through labels and lose pods on weekdays.
//!
//! Whether, when and where it runs is set in its own configuration, which a workload does not show.
//! It is assumed to run with the documented defaults. Victims are drawn one at a time from the
//! running pods and may be drawn twice, so it hits at least one pod and at most the configured
//! number.

use std::time::Duration;

use super::workload::experiment;
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    Note, Overlap, Phases, PodQuery, ReadResult, Recurrence, ReferencedObjects, Selection, Target,
    Tool, Unreadable,
};
use crate::base::object::{Field, Object};
use crate::base::selector::{LabelSelector, Requirement};

const ENABLED: &str = "kube-monkey/enabled";
const IDENTIFIER: &str = "kube-monkey/identifier";
const MTBF: &str = "kube-monkey/mtbf";
const KILL_MODE: &str = "kube-monkey/kill-mode";
const KILL_VALUE: &str = "kube-monkey/kill-value";

/// Kinds that can opt in.
const KINDS: &[&str] = &["DaemonSet", "Deployment", "StatefulSet"];

const MODES: &str = "one of fixed, fixed-percent, random-max-percent, kill-all";

/// Time from the end of one day's hours (16:00) to the start of the next day's (10:00).
const OVERNIGHT_GAP: Duration = Duration::from_hours(18);

/// Grace period of a killed pod.
const GRACE_PERIOD: Duration = Duration::from_secs(5);

const DEFAULTS_ASSUMED_NOTE: &str = "the kube-monkey configuration is not visible to firebreak; \
    assuming that it kills pods on weekdays from 10:00 to 16:00";

/// Whether the workload has opted in.
fn is_enrolled(object: &Object) -> bool {
    let reference = object.reference();
    reference.group == "apps"
        && KINDS.contains(&reference.kind.as_str())
        && object.label(ENABLED) == Some("enabled")
}

/// Whether a label change alone opts a workload in or changes its kube-monkey settings.
pub(super) fn enrols(old: &Object, new: &Object) -> bool {
    let labels = |object: &Object| {
        let all = [ENABLED, IDENTIFIER, MTBF, KILL_MODE, KILL_VALUE];
        all.map(|key| object.label(key).map(str::to_owned))
    };
    is_enrolled(new) && labels(old) != labels(new)
}

/// Reads the labels of a workload. kube-monkey skips a workload whose labels it cannot parse, which
/// is not what the author wrote, so those are reported as errors.
#[expect(clippy::unnecessary_wraps, reason = "must match the signature of a reader")]
pub(super) fn read(object: &Object, _: &ReferencedObjects) -> ReadResult {
    if !is_enrolled(object) {
        return Ok(None);
    }
    let labels = object.root().get("metadata").get("labels");
    let enrolled = match read_enrolment(object, &labels) {
        Ok(enrolled) => enrolled,
        Err(problem) => Experiment {
            refusals: vec![problem],
            ..experiment(object, Tool::KubeMonkey, Vec::new())
        },
    };
    Ok(Some(enrolled))
}

fn read_enrolment(object: &Object, labels: &Field<'_>) -> Result<Experiment, Unreadable> {
    let mtbf = labels.get(MTBF);
    let days = mtbf.required_string()?.parse::<u32>().ok();
    if days.is_none_or(|days| days == 0) {
        return Err(mtbf.unreadable("a quoted integer number of days, at least 1"));
    }
    let fault = kill_fault(object, labels)?;
    let notes =
        [Some((labels.path(), DEFAULTS_ASSUMED_NOTE)), identifier_mismatch(object, labels)?];
    let note = |(field, message): (&str, &str)| Note {
        field: field.to_owned(),
        message: message.to_owned(),
    };
    Ok(Experiment {
        // Each weekday is decided at random, so kills may happen on consecutive days.
        schedule: Some(Recurrence {
            schedules: vec!["weekdays".to_owned()],
            field: mtbf.path().to_owned(),
            time_zone: None,
            shortest_gap: OVERNIGHT_GAP,
        }),
        notes: notes.into_iter().flatten().map(note).collect(),
        ..experiment(object, Tool::KubeMonkey, vec![fault])
    })
}

/// Returns a warning if the pod template does not carry the identifier of its workload.
fn identifier_mismatch<'m>(
    object: &Object,
    labels: &Field<'m>,
) -> Result<Option<(&'static str, &'m str)>, Unreadable> {
    const FIELD: &str = "spec.template.metadata.labels";
    let template = object.spec().get("template").get("metadata").get("labels");
    let same = template.get(IDENTIFIER).string()? == labels.get(IDENTIFIER).string()?;
    let message = "the pod template lacks the same kube-monkey/identifier, so pods of other workloads are hit";
    Ok((!same).then_some((FIELD, message)))
}

/// Returns queries for the pods that carry the identifier. If the pod template has it, the
/// workload's own pods are included even if the running ones do not have it yet.
fn victims(
    object: &Object,
    labels: &Field<'_>,
    identified: PodQuery,
) -> Result<Vec<PodQuery>, Unreadable> {
    let own = PodQuery {
        labels: LabelSelector::read(&object.spec().get("selector"))?,
        ..identified.clone()
    };
    let carried =
        identifier_mismatch(object, labels)?.is_none() && !own.labels.requirements.is_empty();
    Ok([Some(identified), carried.then_some(own)].into_iter().flatten().collect())
}

fn kill_fault(object: &Object, labels: &Field<'_>) -> Result<Fault, Unreadable> {
    let identifier = labels.get(IDENTIFIER);
    let requirement = Requirement::equals(IDENTIFIER, identifier.required_string()?);
    let query = PodQuery {
        namespaces: Namespaces::of(&object.reference().namespace),
        labels: LabelSelector { requirements: vec![requirement] },
        phases: Phases { include: vec!["Running".to_owned()], exclude: Vec::new() },
        ..PodQuery::default()
    };
    let mode = labels.get(KILL_MODE);
    let value = labels.get(KILL_VALUE);
    Ok(Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: FaultTarget::Pods(Target {
            selection: Selection {
                queries: victims(object, labels, query)?,
                list: Listing::ByName,
            },
            mode: read_mode(&mode, &value)?,
            mode_field: mode.path().to_owned(),
            value_field: value.path().to_owned(),
            selector_field: identifier.path().to_owned(),
        }),
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity { grace: Some(GRACE_PERIOD), ..Intensity::default() },
        field: labels.path().to_owned(),
        duration_field: String::new(),
        later: true,
    })
}

fn read_mode(mode: &Field<'_>, value: &Field<'_>) -> Result<Mode, Unreadable> {
    let number = |max: u64, accepted: &str| {
        let number = value.required_string()?.parse::<u64>().ok();
        let number = number.filter(|number| *number <= max);
        number.ok_or_else(|| value.unreadable(accepted))
    };
    let percent = || number(100, "a quoted integer from 0 to 100");
    match mode.required_string()? {
        "kill-all" => Ok(Mode::All),
        "fixed" => Ok(Mode::Fixed(number(u64::MAX, "a quoted integer")?)),
        "fixed-percent" | "random-max-percent" => {
            Ok(Mode::Nearest { percent: u32::try_from(percent()?).unwrap_or(100), most: u64::MAX })
        }
        _ => Err(mode.unreadable(MODES)),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn percentage_above_100_is_rejected() {
        let drawn = |percent: &str| {
            let labels = json!({"mode": "fixed-percent", "value": percent});
            let labels = Field::at("metadata.labels", &labels);
            read_mode(&labels.get("mode"), &labels.get("value")).ok()
        };
        let all = Mode::Nearest { percent: 100, most: u64::MAX };
        assert_eq!(drawn("100"), Some(all));
        assert_eq!(drawn("101"), None);
    }

    #[test]
    fn own_pods_are_targeted_if_template_has_identifier() {
        let queries = |selector: &Value, carried: &str| {
            let object = Object::new(json!({
                "apiVersion": "apps/v1", "kind": "StatefulSet",
                "metadata": {"name": "pg", "namespace": "db", "labels": {IDENTIFIER: "pg"}},
                "spec": {"selector": selector,
                    "template": {"metadata": {"labels": {IDENTIFIER: carried}}}}
            }))
            .unwrap();
            let labels = object.root().get("metadata").get("labels");
            victims(&object, &labels, PodQuery::default()).unwrap().len()
        };
        let own = json!({"matchLabels": {"app": "pg"}});
        assert_eq!(queries(&own, "pg"), 2);
        assert_eq!(queries(&own, "other"), 1);
        // An empty selector would match every pod.
        assert_eq!(queries(&json!({}), "pg"), 1);
    }
}
