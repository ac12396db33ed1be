//! Finds the requests that create an override or stop a chaos object, for the history.

use jiff::Timestamp;

use crate::policy::PolicySet;
use crate::policy::spec::values::Rfc3339Time;
use crate::policy::spec::{EXEMPTION, GROUP};
use crate::request::Request;
use crate::run::spec::intervention::Intervention;
use crate::run::state::STOP_REASON;
use crate::supervise::stop::STOPPED_BY;

const MAX_TEXT_BYTES: usize = 1_024;

impl Intervention {
    pub(crate) fn of(request: &Request, now: Timestamp) -> Option<Self> {
        let object = request.object.as_ref().filter(|_| !request.dry_run)?;
        let old = request.old_object.as_ref();
        let bounded = |text: &str| text[..text.floor_char_boundary(MAX_TEXT_BYTES)].to_owned();
        let record = |namespaces, effect: &str, reason: &str| Self {
            time: Rfc3339Time(now),
            user: request.user.name.clone(),
            object: object.reference().to_string(),
            namespaces,
            effect: bounded(effect),
            reason: bounded(reason),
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
