//! The one filter for objects that firebreak writes out, so that none of them holds a credential.
//!
//! A value stays only if there is a reason for it: its field is on the `allow_list`, the cluster's
//! own rules and profiles have `named` it, or a reader has `needed` it. `omissions` finds the rest.
//! Nothing here looks for what a credential is called or looks like.

mod allow_list;
mod named;
mod needed;
mod omissions;

pub(crate) use omissions::entry_label;

use std::sync::Arc;

use serde_json::{Value, json};

use crate::base::object::{LAST_APPLIED, OMITTED, Object};
use crate::chaos::{self, ReferencedObjects};
use named::{NamedFields, References};
use needed::Reading;
use omissions::Omission;

/// Bytes that may be read to find the needed words of one object.
const BUDGET: usize = 64 << 20;
/// The budget while the API server waits for a response.
const ADMISSION_BUDGET: usize = 1 << 20;

/// Stands for an omitted value that an update has changed.
const CHANGED: &str = "(omitted, and changed)";

/// Filters the objects of one cluster, for a file from which verdicts are computed again.
#[derive(Debug, Default)]
pub struct Redactor {
    referenced: ReferencedObjects,
    references: References,
}

impl Redactor {
    /// Creates the filter for a cluster with these objects.
    #[must_use]
    pub fn new<'o>(objects: impl IntoIterator<Item = &'o Object>) -> Self {
        let mut redactor = Self::default();
        for object in objects {
            redactor.add(object);
        }
        redactor
    }

    /// Takes note of an object that bears on what others need: a policy, a profile, chaos or a role.
    pub(crate) fn add(&mut self, object: &Object) {
        if ReferencedObjects::stores_kind_of(object) {
            self.referenced.put(Arc::new(object.clone()));
        }
        self.references.add(object);
    }

    /// Filters an object of the cluster.
    #[must_use]
    pub fn object(&self, object: &Object) -> Object {
        let named = self.references.named_in(object, chaos::is_tool_object(object));
        redact(object, &named, &self.referenced, BUDGET)
    }

    /// Filters the new and the old object of a request. They still differ wherever they did.
    #[must_use]
    pub fn request(
        &self,
        new: Option<&Object>,
        old: Option<&Object>,
    ) -> (Option<Object>, Option<Object>) {
        let [mut filtered_new, mut filtered_old] = [new, old].map(|object| {
            let object = object?;
            let named = self.references.named_in(object, true);
            Some(redact(object, &named, &self.referenced, BUDGET).into_value())
        });

        if let (Some(new), Some(old), Some(filtered_new), Some(filtered_old)) =
            (new, old, &mut filtered_new, &mut filtered_old)
        {
            align([new.value(), old.value()], [filtered_new, filtered_old]);
        }

        let to_object = |(object, value): (&Object, Value)| object.with_value(value);
        (new.zip(filtered_new).map(to_object), old.zip(filtered_old).map(to_object))
    }

    /// Filters the request of an AdmissionReview.
    pub(crate) fn review(&self, review: &mut Value) {
        // The objects of a request may leave their namespace to it.
        let request = &review["request"];
        let namespace = request["namespace"].as_str().unwrap_or_default();
        let [new, old] = ["object", "oldObject"]
            .map(|key| Some(Object::new(request[key].clone()).ok()?.in_namespace(namespace)));

        let (new, old) = self.request(new.as_ref(), old.as_ref());
        for (pointer, object) in [("/request/object", new), ("/request/oldObject", old)] {
            if let Some(value) = review.pointer_mut(pointer) {
                *value = object.map(Object::into_value).unwrap_or_default();
            }
        }

        // An authenticating proxy may pass anything about the user.
        if let Some(extra) = review.pointer_mut("/request/userInfo/extra") {
            let user = json!({"apiVersion": "authentication.k8s.io/v1", "kind": "UserInfo", "extra": extra});
            let (user, _) = self.request(Object::new(user).ok().as_ref(), None);
            *extra = user.map(|user| user.into_value()["extra"].take()).unwrap_or_default();
        }
    }

    /// Filters a document of a file that will be judged: a manifest, or an AdmissionReview.
    pub(crate) fn document(&self, document: &Object) -> Object {
        if document.is("admission.k8s.io", "AdmissionReview") {
            let mut review = document.value().clone();
            self.review(&mut review);
            return document.with_value(review);
        }
        redact(document, &self.references.named_in(document, true), &self.referenced, BUDGET)
    }
}

fn redact(
    object: &Object,
    named: &NamedFields<'_>,
    referenced: &ReferencedObjects,
    budget: usize,
) -> Object {
    // Most pods have nothing to omit but annotations of other tools, which no reader parses.
    let (mut parsed, unparsed): (Vec<Omission>, Vec<Omission>) =
        omissions::find(object.value(), named).into_iter().partition(|omission| {
            let annotation = omission.annotation.as_deref();
            annotation.is_none_or(|key| key.starts_with("firebreak.dev/") || key == LAST_APPLIED)
        });

    let object = object.with_value(omissions::apply(object.value(), &unparsed));
    if parsed.is_empty() {
        return object;
    }

    needed::keep_needed(&object, &mut parsed, referenced, budget);
    object.with_value(omissions::apply(object.value(), &parsed))
}

/// Makes the filtered versions of an update differ exactly where the originals do, because a changed
/// variable restarts a database whatever its value is.
fn align([new, old]: [&Value; 2], [filtered_new, filtered_old]: [&mut Value; 2]) {
    match (filtered_new, filtered_old) {
        (Value::Object(new_fields), Value::Object(old_fields)) => {
            for (key, new_field) in new_fields {
                if let Some(old_field) = old_fields.get_mut(key) {
                    align([&new[key], &old[key]], [new_field, old_field]);
                }
            }
        }
        (Value::Array(new_entries), Value::Array(old_entries)) => {
            for (index, entries) in new_entries.iter_mut().zip(old_entries).enumerate() {
                align([&new[index], &old[index]], entries.into());
            }
        }
        // A reader may need words of only one version, as when a workload is scaled to zero.
        (filtered_new, filtered_old) if new == old => {
            if filtered_new == OMITTED {
                filtered_new.clone_from(filtered_old);
            } else {
                filtered_old.clone_from(filtered_new);
            }
        }
        (Value::String(new_text), Value::String(old_text)) if new_text == old_text => {
            if new_text == OMITTED {
                CHANGED.clone_into(new_text);
            } else {
                // What is left of a script or a document reads the same with a blank at its end.
                new_text.push(' ');
            }
        }
        _ => {}
    }
}

/// Filters an admitted chaos object for its reservation. If there is no time to find its needed
/// words, it stays whole, because other experiments must never be judged against less than it does.
pub(crate) fn for_reservation(object: Object, referenced: &ReferencedObjects) -> Object {
    let filtered = redact(&object, &NamedFields::default(), referenced, ADMISSION_BUDGET);
    if filtered == object || Reading::of(&filtered, referenced) == Reading::of(&object, referenced)
    {
        filtered
    } else {
        object
    }
}

/// Filters two versions of an object for a diff. What the second one adds stays, since the diff is
/// there to show it.
pub(crate) fn for_diff(before: &Object, after: &Object) -> [Object; 2] {
    let mut omitted = omissions::find(before.value(), &NamedFields::default());
    let filtered_before = before.with_value(omissions::apply(before.value(), &omitted));

    omitted.retain(|omission| after.value().pointer(&omission.pointer) == Some(&omission.original));
    [filtered_before, after.with_value(omissions::apply(after.value(), &omitted))]
}

/// Removes the unlisted fields from a manifest that may be applied again, in which a placeholder
/// would become a password. Returns their paths.
pub fn remove_unlisted(manifest: &mut Value) -> Vec<String> {
    let omissions = omissions::find(manifest, &NamedFields::default());

    for omission in &omissions {
        // An address is of use without its login.
        if omission.replacement != OMITTED {
            if let Some(field) = manifest.pointer_mut(&omission.pointer) {
                field.clone_from(&omission.replacement);
            }
            continue;
        }

        // A command that lacks a word is another command, so a list goes as a whole.
        let mut pointer = omission.pointer.as_str();
        while let Some((parent, key)) = pointer.rsplit_once('/') {
            match manifest.pointer_mut(parent) {
                Some(Value::Array(_)) => pointer = parent,
                Some(Value::Object(fields)) => {
                    fields.remove(&key.replace("~1", "/").replace("~0", "~"));
                    break;
                }
                _ => break,
            }
        }
    }

    let mut paths: Vec<String> = omissions.into_iter().map(|omission| omission.path).collect();
    paths.dedup();
    paths
}
