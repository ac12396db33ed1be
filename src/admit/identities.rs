//! Decides which users to record on a run, an experiment, a suite, an Exemption or an EmergencyStop.
//! Whatever a request says in those annotations is replaced.

use std::collections::BTreeMap;

use serde_json::Value;

use super::access::Requirement;
use super::own_object;
use super::view::View;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::policy::{EXEMPTION, GROUP};
use crate::base::identity::{self, ANNOTATIONS, APPROVER, AUTHOR, AUTHOR_GROUPS, REQUESTER};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::Permission;
use crate::run::sanctioned::{APPROVED_ANNOTATION, KIND, RUN_KIND};
use crate::run::suite;
use crate::run::target;

/// Field by which a run is approved.
pub(crate) const APPROVAL_FIELD: &str = "spec.approvedBy";

/// The users to record, and the conditions for that.
#[derive(Debug, Default)]
pub(crate) struct Identities {
    /// User names by annotation.
    pub(crate) users: BTreeMap<&'static str, String>,
    pub(crate) requirements: Vec<Requirement>,
    /// Requirements that the validating webhook checks, in one round with those of the author. It fails
    /// closed on every change of a spec.
    pub(crate) deferred: Vec<Requirement>,
    /// The reason why the sender may not approve, whatever RBAC says.
    pub(crate) denial: Option<String>,
}

/// Returns `None` for a request on any other kind. `account` is firebreak's ServiceAccount.
pub(crate) fn identities(request: &Request, view: &View, account: &str) -> Option<Identities> {
    let object = own_object(request)?;
    let old = request.old_object.as_ref();
    let user = &request.user.name;
    let differs = |path: &[&str]| old.and_then(|old| old.at(path)) != object.at(path);
    let sets = |path: &[&str]| differs(path) && object.at(path).is_some();
    let mut result =
        Identities { users: old.map(recorded).unwrap_or_default(), ..Identities::default() };
    let only = |key| BTreeMap::from([(key, user.clone())]);
    let with_groups = || {
        let groups = Value::from(identity::groups_to_record(&request.user)).to_string();
        BTreeMap::from([(AUTHOR, user.clone()), (AUTHOR_GROUPS, groups)])
    };
    match object.reference().kind.as_str() {
        // The controller copies the users of an experiment to its runs.
        RUN_KIND if user == account => result.users = recorded(object),
        RUN_KIND => {
            if old.is_none() {
                result.users = only(REQUESTER);
            }
            if sets(&["spec", "approvedBy"]) {
                result.approve(request);
                result.denial = self_approval(object, &result.users, view);
            } else if differs(&["spec", "approvedBy"]) {
                result.users.remove(APPROVER);
            }
        }
        // It also copies the author of a suite to its experiments, but never approves them.
        KIND if is_from_suite(request, account) => {
            result.users.retain(|key, _| *key == APPROVER && !is_rewritten(object, old, "suspend"));
            result.users.extend(recorded(object).remove_entry(AUTHOR));
        }
        suite::KIND if is_rewritten(object, old, "suspend") => result.users = with_groups(),
        KIND => {
            if is_rewritten(object, old, "suspend") {
                result.users = with_groups();
            }
            if sets(&["metadata", "annotations", APPROVED_ANNOTATION]) {
                result.approve(request);
            }
            if differs(&["spec"]) {
                result.deferred = std::mem::take(&mut result.requirements);
            }
        }
        EXEMPTION => {
            let approves = object.annotation(APPROVER) == Some(user);
            if is_rewritten(object, old, "approvedBy")
                || approves && !result.users.contains_key(AUTHOR)
            {
                result.users = only(AUTHOR);
            } else if approves && result.users.get(AUTHOR) != Some(user) {
                result.users.insert(APPROVER, user.clone());
            }
        }
        "EmergencyStop" if old.is_none() => result.users = only(AUTHOR),
        "EmergencyStop" | suite::KIND => {}
        _ => return None,
    }
    Some(result)
}

/// Whether firebreak's `account` writes an experiment for a suite, whose author was checked instead.
pub(crate) fn is_from_suite(request: &Request, account: &str) -> bool {
    request.user.name == account
        && own_object(request)
            .is_some_and(|object| object.is(GROUP, KIND) && suite::owner_of(object).is_some())
}

impl Identities {
    /// Records the sender as the approver of a run, or of all runs of an experiment.
    fn approve(&mut self, request: &Request) {
        self.users.insert(APPROVER, request.user.name.clone());
        let is_run = request.target.kind == RUN_KIND;
        let verbs = [(is_run && request.old_object.is_none()).then_some("patch"), Some("approve")];
        let permissions = verbs.into_iter().flatten().map(|verb| {
            Permission::new(verb, GROUP, "experimentruns", Some(&request.target.namespace))
        });
        let field = if is_run { APPROVAL_FIELD } else { "metadata.annotations" };
        self.requirements.extend(Requirement::each(field, "this is an approval", permissions));
    }

    /// Withholds an approval that `user` makes in a sync. Whoever wrote the experiment may have
    /// committed that too, so it proves no second person.
    pub(crate) fn ignore_approval_by(&mut self, user: &str) {
        self.users.retain(|key, recorded| *key != APPROVER || recorded != user);
    }

    /// Returns the annotations of an object with these users, unless it already has them.
    pub(crate) fn annotations(&self, object: &Object) -> Option<Value> {
        (recorded(object) != self.users).then(|| {
            let existing = object.value()["metadata"]["annotations"].as_object();
            existing
                .into_iter()
                .flatten()
                .map(|(key, value)| (key.as_str(), value.clone()))
                .filter(|(key, _)| !ANNOTATIONS.contains(key))
                .chain(self.users.iter().map(|(key, user)| (*key, user.as_str().into())))
                .collect()
        })
    }
}

fn recorded(object: &Object) -> BTreeMap<&'static str, String> {
    ANNOTATIONS
        .into_iter()
        .filter_map(|key| Some((key, object.annotation(key)?.to_owned())))
        .collect()
}

/// Whether an object is new, or its spec has changed in more than the field `ignored`.
pub(super) fn is_rewritten(object: &Object, old: Option<&Object>, ignored: &str) -> bool {
    let content = |object: &Object| {
        let mut spec = object.value()["spec"].as_object().cloned().unwrap_or_default();
        spec.remove(ignored);
        spec
    };
    old.is_none_or(|old| content(old) != content(object))
}

/// Returns the policy that requires a second person for the runs of an experiment in a namespace.
pub(crate) fn second_person_policy<'v>(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    view: &'v View,
) -> Option<&'v str> {
    if spec.restore().is_some() {
        return None;
    }
    let group = target::find(spec, namespace, &view.inventory).ok()?;
    view.policies.second_person_for_runs(view.inventory.group(group), &view.inventory)
}

/// Explains why an approval would not count. The controller enforces that in any case.
fn self_approval(run: &Object, users: &BTreeMap<&str, String>, view: &View) -> Option<String> {
    let spec = serde_json::from_value(run.at(&["spec", "frozen"])?.clone()).ok()?;
    let policy = second_person_policy(&spec, &run.reference().namespace, view)?;
    let problem = match users.get(REQUESTER) {
        None => "the requester of this run was not recorded; create a new run",
        requester if requester == users.get(APPROVER) => "you requested this run",
        Some(_) => return None,
    };
    Some(format!("policy {policy} requires a second person, and {problem}"))
}
