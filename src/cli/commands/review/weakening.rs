//! Finds the clauses that a new version of the policies relaxes or drops, whether or not any object shows it.

use serde_json::Value;

use super::clauses::{Clause, clauses};
use crate::api::policy::{GROUP, POLICY};
use crate::base::calendar::parse_own_duration;
use crate::base::object::Object;
use crate::cli::inputs::location::SourceLocation;
use crate::cli::inputs::manifest::Manifest;
use crate::guard::policy::{Enforcement, ReasonCode, Violation};

/// Annotation of a policy that says why the change which adds it relaxes that policy.
pub(crate) const REASON: &str = "firebreak.dev/relaxed-because";

/// Returns the reason in an object's annotation, unless it is blank.
pub(crate) fn reason_of(object: &Object) -> Option<&str> {
    object.annotation(REASON).map(str::trim).filter(|reason| !reason.is_empty())
}

/// Values of settings, each from the most permissive to the strictest.
const ORDERS: [&[&str]; 6] = [
    &["Allow", "Audit", "Warn", "Deny"],
    &["Backup", "Confirmation"],
    &["WithHealthyStandby", "Never"],
    &["Ignore", "Keep"],
    &["Any", "Healthy"],
    &["Report", "Abort"],
];

/// The clauses of one policy that no policy of the new version holds up.
pub(crate) struct Weakening<'m> {
    pub(crate) policy: &'m Object,
    pub(crate) source: SourceLocation,
    pub(crate) clauses: Vec<String>,
    /// What weakens the clauses, if it is outside them.
    pub(crate) cause: Option<&'static str>,
    /// Whether the policy leaves Deny mode.
    pub(crate) stops_denying: bool,
    /// The reason that the change gives.
    reason: Option<&'m str>,
}

impl Weakening<'_> {
    pub(crate) fn violation(&self, enforcement: Enforcement) -> Violation {
        let cause = self.cause.map(|cause| format!(" ({cause})")).unwrap_or_default();
        let message = format!("the change relaxes or removes {}{cause}", self.clauses.join(", "));
        let violation = Violation::new(ReasonCode::PolicyWeakened);
        match self.reason {
            Some(reason) => Violation {
                message: format!("{message}, with the reason {reason:?}"),
                enforcement: Enforcement::Warn,
                ..violation
            },
            None => Violation {
                message,
                remedy: format!(
                    "if that is meant, give the policy the annotation `{REASON}` with a new reason; to remove a policy, first merge it with that and `enforcement: Audit`, and without `keepVolumes`"
                ),
                enforcement,
                ..violation
            },
        }
    }
}

/// Reads a number, a percentage or a duration.
pub(crate) fn amount(text: &str) -> Option<f64> {
    let number = text.trim_end_matches('%').parse().ok();
    number.or_else(|| parse_own_duration(text).ok().map(|duration| duration.as_secs_f64()))
}

/// Whether the new value of a setting is known to allow more.
fn is_laxer(name: &str, old: &Value, new: &Value) -> bool {
    let key = name.rsplit('.').next().unwrap_or(name);
    let number = |value: &Value| value.as_f64().or_else(|| amount(value.as_str()?));
    let rank =
        |value: &Value| ORDERS.iter().find_map(|order| order.iter().position(|word| value == word));
    match (old, new) {
        (Value::Bool(was_on), _) => *was_on && new != true,
        (Value::Null, _) => {
            key == "maxBackupAge"
                && number(new)
                    > Some(crate::model::assessment::DEFAULT_BACKUP_MAX_AGE.as_secs_f64())
        }
        (_, Value::Null) => true,
        (Value::Object(before), Value::Object(after)) => {
            // `holds_up` compares the enforcement, whose default is outside the clause.
            before
                .keys()
                .chain(after.keys())
                .any(|key| key != "enforcement" && is_laxer(key, &old[key], &new[key]))
        }
        (Value::Array(before), Value::Array(after))
            if ["allow", "effects", "trustedNamespaces"].contains(&key) =>
        {
            after.iter().any(|entry| !before.contains(entry))
        }
        (Value::Array(before), Value::Array(after)) => {
            before.iter().any(|entry| !after.contains(entry))
        }
        _ if key.starts_with("min") => number(new) < number(old),
        _ => number(new) > number(old) || rank(new) < rank(old),
    }
}

/// Whether a selection has at least what the old one had.
fn selects_as_much(old: &Value, new: &Value) -> bool {
    let holds_all = |all: &Value, some: &Value| {
        let all = all.as_array().map_or(&[][..], Vec::as_slice);
        some.as_array().is_some_and(|some| {
            some.iter().all(|entry| all.contains(entry) || all.contains(&"*".into()))
        })
    };
    match new {
        Value::Object(_) if new["operator"] == "NotIn" => {
            old["operator"] == "NotIn"
                && old["key"] == new["key"]
                && holds_all(&old["values"], &new["values"])
        }
        Value::Object(fields) => {
            fields.iter().all(|(key, field)| selects_as_much(&old[key], field))
        }
        Value::Array(conditions) if conditions.iter().all(Value::is_object) => {
            conditions.iter().all(|condition| {
                old.as_array()
                    .into_iter()
                    .flatten()
                    .any(|before| selects_as_much(before, condition))
            })
        }
        Value::Array(_) => holds_all(new, old),
        Value::Null => true,
        Value::Bool(_) | Value::Number(_) | Value::String(_) => old == new,
    }
}

/// Returns the enforcement of a clause in a policy. `deletions` and `teams` can have their own.
fn enforcement(policy: &Object, clause: &Clause) -> Value {
    let spec = &policy.value()["spec"];
    let own = spec[clause.name.as_str()]["enforcement"].as_str();
    own.or(spec["enforcement"].as_str()).unwrap_or("Deny").into()
}

/// Whether a new policy enforces the clause of an old one, at least as strictly and as widely.
fn holds_up(new: &Object, old: &Object, clause: &Clause) -> bool {
    let is_as_wide =
        |key: &str| selects_as_much(&old.value()["spec"][key], &new.value()["spec"][key]);
    let own = clauses(new);
    // These two are the defaults of `limits.database`.
    let is_default = ["database", "database.primary", "database.quorum"]
        .contains(&clause.name.as_str())
        && new.value()["spec"]["limits"]["database"].is_object();
    !is_laxer("enforcement", &enforcement(old, clause), &enforcement(new, clause))
        && is_as_wide("protects")
        && is_as_wide("matchConditions")
        && own
            .iter()
            .find(|own| own.name == clause.name)
            .map_or(is_default, |own| !is_laxer(&clause.name, &clause.value, &own.value))
}

/// Whether a clause has an effect that a change can take away.
fn is_in_force(policy: &Object, clause: &Clause) -> bool {
    let level = enforcement(policy, clause);
    if clause.name == "onBreach" {
        return clause.value == "Abort" && level == "Deny";
    }
    (clause.is_restrictive() || clause.name == "teams") && level != "Audit"
}

/// `keepVolumes` takes effect in Audit mode too.
fn keeps_volumes(policy: &Object) -> bool {
    policy.value()["spec"]["deletions"]["keepVolumes"] == true
}

fn protects_as_much(new: &Object, old: &Object) -> bool {
    selects_as_much(&old.value()["spec"]["protects"], &new.value()["spec"]["protects"])
}

fn denies(policy: &Object) -> bool {
    policy.value()["spec"]["enforcement"].as_str().is_none_or(|mode| mode == "Deny")
}

fn cause_of(new: &Object, old: &Object) -> Option<&'static str> {
    let is_lowered = clauses(old).iter().any(|clause| {
        is_in_force(old, clause)
            && is_laxer("enforcement", &enforcement(old, clause), &enforcement(new, clause))
    });
    match (is_lowered, protects_as_much(new, old)) {
        (true, true) => Some("it lowers `enforcement`"),
        (true, false) => Some("it lowers `enforcement` and narrows `protects`"),
        (false, false) => Some("it narrows `protects`"),
        (false, true) => None,
    }
}

pub(crate) fn find<'m>(before: &'m [Manifest], after: &'m [Manifest]) -> Vec<Weakening<'m>> {
    let policies =
        |all: &'m [Manifest]| all.iter().filter(|manifest| manifest.object.is(GROUP, POLICY));
    // A snapshot has the same policy in both versions, which says nothing about the one that is being changed.
    let is_stale_copy = |new: &Manifest, old: &Manifest| {
        new.object.reference() == old.object.reference()
            && new.object != old.object
            && before.iter().any(|other| other.object == new.object)
    };
    let weakening = |old: &'m Manifest| {
        let successors = || policies(after).filter(|new| !is_stale_copy(new, old));
        let mut lost: Vec<String> = clauses(&old.object)
            .iter()
            .filter(|clause| is_in_force(&old.object, clause))
            .filter(|clause| !successors().any(|new| holds_up(&new.object, &old.object, clause)))
            .map(Clause::title)
            .collect();
        if keeps_volumes(&old.object)
            && !lost.iter().any(|title| title == "deletions")
            && !successors()
                .any(|new| keeps_volumes(&new.object) && protects_as_much(&new.object, &old.object))
        {
            lost.push("deletions.keepVolumes".to_owned());
        }
        let namesake = successors().find(|new| new.object.reference() == old.object.reference());
        let reason = namesake
            .and_then(|new| reason_of(&new.object))
            .filter(|reason| reason_of(&old.object) != Some(reason));
        (!lost.is_empty()).then(|| Weakening {
            policy: &old.object,
            source: namesake.unwrap_or(old).into(),
            clauses: lost,
            cause: namesake.and_then(|new| cause_of(&new.object, &old.object)),
            stops_denying: namesake.is_some_and(|new| denies(&old.object) && !denies(&new.object)),
            reason,
        })
    };
    policies(before).filter_map(weakening).collect()
}
