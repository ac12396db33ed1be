//! Validates firebreak's own kinds other than policies, Exemptions and experiments.

use crate::api::crds::own_kinds;
use crate::api::notification::is_secret_key;
use crate::api::policy::{GROUP, POLICY, VERSION};
use crate::backup::{self, Defaults};
use crate::base::advice::Advice;
use crate::base::object::{Object, ObjectRef, Unreadable};
use crate::base::request::Request;
use crate::base::selector_text::is_dns_label;
use crate::guard::judge::{Verdict, compilation_verdict};
use crate::guard::policy::{PolicyError, did_you_mean, nearest, profile_errors, schema_errors};
use crate::model::inventory::{Inventory, Profile};

/// Fields of a NotificationRoute that refer to a Secret.
const SECRET_FIELDS: [&str; 3] = ["url", "signingKey", "ca"];

/// Returns the verdict on an object with these errors.
pub(super) fn validated(request: &Request, object: &Object, problems: Vec<Unreadable>) -> Verdict {
    let errors = problems
        .into_iter()
        .map(|problem| PolicyError { object: object.reference().clone(), problem });
    compilation_verdict(request, errors.collect())
}

/// Whether an object is meant as one of firebreak's, but has another API group.
pub(crate) fn has_wrong_group(object: &Object) -> bool {
    let ObjectRef { group, kind, .. } = object.reference();
    // Other tools have kinds such as Exemption too.
    let is_meant = || kind == POLICY || group.is_empty() || nearest(group, [GROUP]).is_some();
    group != GROUP && own_kinds().contains(&kind.as_str()) && is_meant()
}

/// Returns the error for an object of firebreak that has no CRD, because of its kind or its group.
pub(crate) fn unknown_kind(object: &Object) -> Option<Unreadable> {
    if has_wrong_group(object) {
        let found = format!("{:?}", object.reference().api_version());
        return Some(Unreadable::new("apiVersion", found, format!("{GROUP}/{VERSION}")));
    }
    let kind = object.reference().kind.as_str();
    let kinds = own_kinds();
    (!kinds.contains(&kind)).then(|| {
        let hint = did_you_mean(nearest(kind, kinds.iter().copied()));
        Unreadable::new("kind", "unknown kind", format!("one of {}{hint}", kinds.join(", ")))
    })
}

/// BackupDefaults are denied if they are invalid or tie with others.
pub(super) fn backup_defaults(request: &Request, object: &Object, others: &[&Object]) -> Verdict {
    let own = object.reference();
    let others = others
        .iter()
        .copied()
        .filter(|other| other.is(GROUP, backup::KIND) && other.reference().name != own.name);
    let (_, errors) = Defaults::compile_lenient(others.chain([object]));
    let problems = errors.into_iter().filter(|error| error.object == *own);
    validated(request, object, problems.map(|error| error.problem).collect())
}

/// A valid DatabaseProfile that matches no pod gets a warning.
pub(super) fn profile(request: &Request, object: &Object, inventory: &Inventory) -> Verdict {
    let mut verdict = validated(request, object, profile_errors(object));
    verdict.warnings.extend(unmatched_profile(object, inventory).map(Into::into));
    verdict
}

/// Says that a valid DatabaseProfile matches no pod, if so.
pub(crate) fn unmatched_profile(object: &Object, inventory: &Inventory) -> Option<String> {
    let Ok(Profile { name, members, .. }) = Profile::read(object) else { return None };
    let mut pods = inventory.pods();
    if pods.len() == 0 || pods.any(|(_, pod)| members.matches(&pod.labels)) {
        return None;
    }
    Some(format!("profile {name} selects no pods: none matches {members}"))
}

/// Returns the verdict on a NotificationRoute that is invalid, or has a value that can never match.
pub(super) fn route(request: &Request, object: &Object) -> Option<Verdict> {
    let mut errors: Vec<Unreadable> =
        schema_errors(object).into_iter().map(without_secret).collect();
    let spec = &object.value()["spec"];
    let pasted = SECRET_FIELDS
        .iter()
        .filter(|field| spec[field]["secret"].as_str().is_some_and(|name| !is_secret_key(name)));
    errors.extend(pasted.map(|field| hidden(format!("spec.{field}"))));
    let namespaces = spec["namespaces"].as_array().into_iter().flatten().enumerate();
    let namespaces = namespaces.filter_map(|(index, name)| {
        let name = name.as_str().filter(|name| !is_dns_label(name))?;
        Some(format!(
            "spec.namespaces[{index}]: {name:?} never matches, because it is not the name of a namespace; patterns are not supported"
        ))
    });
    let keys = SECRET_FIELDS.iter()
        .filter(|field| spec[field]["key"].as_str().is_some_and(|key| !is_secret_key(key)))
        .map(|field| format!("spec.{field}.key cannot be a key of a Secret; store the value in a Secret, and name its key"));
    let warnings: Vec<Advice> = namespaces.chain(keys).map(Advice::from).collect();
    (!errors.is_empty() || !warnings.is_empty())
        .then(|| Verdict { warnings, ..validated(request, object, errors) })
}

/// Hides what was written in place of a reference to a Secret, because it may be the secret itself.
fn without_secret(error: Unreadable) -> Unreadable {
    let mut fields = SECRET_FIELDS.iter().map(|field| format!("spec.{field}"));
    match fields.find(|field| error.field.starts_with(field)) {
        Some(field) if error.found.contains('"') || error.to_string().contains("://") => {
            hidden(field)
        }
        Some(_) | None => error,
    }
}

fn hidden(field: String) -> Unreadable {
    Unreadable::new(field, "a value that is not shown", "{key: KEY} or {secret: NAME, key: KEY}")
}
