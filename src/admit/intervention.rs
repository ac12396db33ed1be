//! Finds the requests that create or use an override, or stop chaos, for the history.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::Value;

use crate::api::common::values::Rfc3339Time;
use crate::api::history::intervention::Intervention;
use crate::api::policy::{EXEMPTION, GROUP};
use crate::base::identity::AUTHOR;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::judge::Verdict;
use crate::guard::policy::{Exemption, PolicySet, Violation};
use crate::model::inventory::ActiveStop;
use crate::run::state::STOP_REASON;
use crate::run::supervise::stop::STOPPED_BY;

const MAX_TEXT_BYTES: usize = 1_024;

fn bounded(text: &str) -> String {
    text[..text.floor_char_boundary(MAX_TEXT_BYTES)].to_owned()
}

impl Intervention {
    /// Returns a record for each override that has lifted a violation of an admitted request.
    pub(crate) fn of_uses(
        request: &Request,
        verdict: &Verdict,
        policies: &PolicySet,
        now: Timestamp,
    ) -> Vec<Self> {
        let overrides = policies.exemptions().iter().filter_map(Exemption::as_override);
        overrides
            .filter(|_| !request.dry_run)
            .filter_map(|own| {
                let reasons: BTreeSet<&str> = verdict
                    .violations
                    .iter()
                    .filter(|violation| violation.exempted_by.as_ref() == Some(&own.name))
                    .map(Violation::reason_name)
                    .collect();
                let reasons = Vec::from_iter(reasons).join(", ");
                let subject = &verdict.subject;
                let namespace =
                    if subject.kind == "Namespace" { &subject.name } else { &subject.namespace };
                (!reasons.is_empty()).then(|| Self {
                    time: Rfc3339Time(now),
                    user: request.user.name.clone(),
                    object: subject.to_string(),
                    namespaces: Vec::from_iter((!namespace.is_empty()).then(|| namespace.clone())),
                    effect: bounded(&format!("admitted by {} despite {reasons}", own.name)),
                    reason: bounded(&own.reason),
                    ended_guards: Vec::new(),
                })
            })
            .collect()
    }

    /// Returns the record of an EmergencyStop, unless that only asks for a restart.
    pub(crate) fn of_stop(stop: &Object, created: Timestamp) -> Option<Self> {
        let scope = ActiveStop::read(stop);
        if scope.is_resume_request() {
            return None;
        }
        let spec = &stop.value()["spec"];
        let own = &spec["scope"];
        let listed = own["namespaces"].as_array().into_iter().flatten();
        let labelled = &own["namespaces"]["matchLabels"]["kubernetes.io/metadata.name"];
        let namespaces: BTreeSet<&str> = listed
            .chain([labelled, &own["database"]["namespace"], &own["object"]["namespace"]])
            .filter_map(Value::as_str)
            .collect();
        let effect = if scope.covers_everything() {
            "stops all chaos".to_owned()
        } else {
            format!("stops the chaos in its scope, {own}")
        };
        Some(Self {
            time: Rfc3339Time(created),
            user: stop.annotation(AUTHOR).unwrap_or("unknown").to_owned(),
            object: stop.reference().to_string(),
            namespaces: namespaces.into_iter().map(str::to_owned).collect(),
            effect: bounded(&effect),
            reason: bounded(spec["reason"].as_str().unwrap_or_default()),
            ended_guards: Vec::new(),
        })
    }

    pub(crate) fn of(request: &Request, now: Timestamp) -> Option<Self> {
        let object = request.object.as_ref().filter(|_| !request.dry_run)?;
        let old = request.old_object.as_ref();
        let record = |namespaces, effect: &str, reason: &str| Self {
            time: Rfc3339Time(now),
            user: request.user.name.clone(),
            object: object.reference().to_string(),
            namespaces,
            effect: bounded(effect),
            reason: bounded(reason),
            ended_guards: Vec::new(),
        };
        if object.is(GROUP, EXEMPTION)
            && old.is_none_or(|old| old.value()["spec"] != object.value()["spec"])
        {
            let own = PolicySet::compile([object]).ok()?.exemptions().first()?.as_override()?;
            let verb = if own.approver.is_some() { "approved to admit" } else { "admits" };
            let effect = format!("{verb} {} until {} at the latest", own.effect, own.until);
            return Some(record(own.namespaces, &effect, &own.reason));
        }
        let was_running = old?.annotation(STOPPED_BY).is_none();
        let by = object.annotation(STOPPED_BY).filter(|_| was_running)?;
        Some(record(
            vec![request.target.namespace.clone()],
            &format!("asked to stop by {by}"),
            object.annotation(STOP_REASON).unwrap_or_default(),
        ))
    }
}
