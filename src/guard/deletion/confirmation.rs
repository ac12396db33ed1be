//! The annotation with which users confirm that a database's data may be lost, and the one in which the
//! mutating webhook records who did.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Map, Value, json};

use crate::base::calendar::{format_age, format_duration};
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::model::assessment::age_of;
use crate::model::inventory::{GroupId, Inventory};

/// Lists the databases whose data may be lost, each as `NAME` or `NAMESPACE/NAME`.
pub(crate) const CONFIRM: &str = "firebreak.dev/confirm-deletion";
/// The user who last changed that list and those who have approved it since, as a JSON list.
pub(crate) const CONFIRMED_BY: &str = "firebreak.dev/deletion-confirmed-by";
/// The time at which that list was last changed in an existing object.
pub(crate) const CONFIRMED_AT: &str = "firebreak.dev/deletion-confirmed-at";

/// Adds the sender of a request to those users. The webhook removes it.
pub(crate) const APPROVE: &str = "firebreak.dev/approve-deletion";

const MAX_USERS: usize = 8;

/// The confirmation of the loss of one database.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Confirmation {
    pub(crate) is_given: bool,
    /// Empty if the webhook did not see it being given.
    pub(crate) users: BTreeSet<String>,
    pub(super) time: Option<Timestamp>,
    /// Whether one was ignored, because it is older than the database.
    pub(super) is_for_predecessor: bool,
}

impl Confirmation {
    /// Reads it from the object of a request, and from the database's own resource.
    pub(crate) fn of(request: Option<&Request>, id: GroupId, inventory: &Inventory) -> Self {
        let group = inventory.group(id);
        let qualified = format!("{}/{}", group.namespace, group.name);
        let mut confirmation = Self::default();
        let created = inventory.data(id).and_then(|data| data.created);
        let is_successor =
            inventory.data(id).is_some_and(|data| data.predecessor_deleted.is_some());
        let mut add = |[list, users, time]: [Option<&str>; 3], accepts_bare_name: bool| {
            if !names(list).any(|name| name == qualified || accepts_bare_name && group.name == name)
            {
                return;
            }
            let time: Option<Timestamp> = time.and_then(|time| time.parse().ok());
            // One that is signed and has no time came with the object, as when it is left in Git.
            if time.map_or(is_successor && users.is_some(), |time| Some(time) < created) {
                confirmation.is_for_predecessor = true;
            } else {
                confirmation.is_given = true;
                confirmation.time = confirmation.time.max(time);
                confirmation.users.extend(recorded_users(users));
            }
        };
        let keys = [CONFIRM, CONFIRMED_BY, CONFIRMED_AT];
        let written = request.and_then(annotated_object);
        if let Some(object) = written {
            // A CRD holds the databases of all namespaces, so a bare name could mean several.
            let is_crd = object.is(super::CRD.0, super::CRD.1);
            add(keys.map(|key| object.annotation(key)), !is_crd);
        }
        match inventory.definition(id).and_then(|own| own.resource.as_deref()) {
            // The request has the current version of its object, which the cache may lack.
            _ if written.is_some_and(|object| group.is_resource(object.reference())) => {}
            Some(own) => add(keys.map(|key| own.annotation(key)), true),
            None => add(keys.map(|key| group.annotations.get(key)), true),
        }
        confirmation
    }

    /// Reads it from a volume whose database is gone, so that any name confirms it.
    pub(super) fn of_volume(volume: &Object) -> Self {
        Self {
            is_given: names(volume.annotation(CONFIRM)).next().is_some(),
            users: recorded_users(volume.annotation(CONFIRMED_BY)),
            time: volume.annotation(CONFIRMED_AT).and_then(|time| time.parse().ok()),
            is_for_predecessor: false,
        }
    }

    /// Whether it was given within this time.
    pub(crate) fn is_fresh(&self, max_age: Duration, now: Timestamp) -> bool {
        let age = self.time.and_then(|time| age_of(time, now));
        self.is_given && age.is_some_and(|age| age <= max_age)
    }

    /// Says why it no longer counts for a request, if it was given once.
    pub(crate) fn lapse(
        &self,
        request: &Request,
        max_age: Option<Duration>,
        now: Timestamp,
    ) -> Option<String> {
        if self.is_for_predecessor && !self.is_given {
            return Some("the confirmation is older than this database".to_owned());
        }
        let [old, new] = [&request.old_object, &request.object]
            .map(|object| object.as_ref().and_then(|object| object.annotation(CONFIRM)));
        let is_in_request = new.is_some() && new != old;
        if !self.is_given || is_in_request {
            return None;
        }
        let limit = max_age?;
        let Some(time) = self.time else {
            return Some("the confirmation has no time, because its object was created with it or firebreak did not see it being given".to_owned());
        };
        let age = age_of(time, now).filter(|age| *age > limit)?;
        Some(format!(
            "the confirmation is {} old, and lapsed after {}",
            format_age(age),
            format_duration(limit)
        ))
    }

    /// Returns the people who have agreed, including the sender of the request. A ServiceAccount is no
    /// person, because whoever wrote a commit may also have written its confirmation.
    pub(super) fn people<'a>(&'a self, sender: &'a User) -> BTreeSet<&'a str> {
        let users = self.users.iter().chain([&sender.name]).map(String::as_str);
        users
            .filter(|user| !user.is_empty() && !user.starts_with("system:serviceaccount:"))
            .collect()
    }
}

/// Returns the object of a request whose annotations count.
pub(super) fn annotated_object(request: &Request) -> Option<&Object> {
    request.object.as_ref().or(request.old_object.as_ref())
}

/// Returns the entries of the annotation that lists databases.
pub(crate) fn names(list: Option<&str>) -> impl Iterator<Item = &str> {
    list.unwrap_or_default().split(',').map(str::trim).filter(|name| !name.is_empty())
}

fn recorded_users(annotation: Option<&str>) -> BTreeSet<String> {
    annotation.and_then(|list| serde_json::from_str(list).ok()).unwrap_or_default()
}

/// Returns the annotations that the object of a request must have, unless it has them already.
/// Whatever the request says about users is replaced.
pub(crate) fn signed_annotations(request: &Request, now: Timestamp) -> Option<Value> {
    let object = request.object.as_ref()?;
    let before = |key| request.old_object.as_ref().and_then(|old| old.annotation(key));
    let written = object.value()["metadata"]["annotations"].as_object();
    let mut annotations: Map<String, Value> = written.cloned().unwrap_or_default();
    let is_unchanged = object.annotation(CONFIRM) == before(CONFIRM);
    let mut users = recorded_users(before(CONFIRMED_BY).filter(|_| is_unchanged));
    if (annotations.remove(APPROVE).is_some() || !is_unchanged) && users.len() < MAX_USERS {
        users.insert(request.user.name.clone());
    }
    annotations.remove(CONFIRMED_BY);
    if annotations.contains_key(CONFIRM) && !users.is_empty() {
        annotations.insert(CONFIRMED_BY.to_owned(), json!(users).to_string().into());
    }
    let copied = annotations.remove(CONFIRMED_AT);
    let time = match request.old_object {
        // A copy of a deleted object keeps the time, which shows that the confirmation was not for it.
        None => copied.filter(|time| {
            time.as_str()
                .and_then(|time| time.parse().ok())
                .is_some_and(|time: Timestamp| time < now)
        }),
        Some(_) if is_unchanged => before(CONFIRMED_AT).map(Value::from),
        Some(_) => Some(json!(format!("{now:.0}"))),
    };
    annotations.extend(
        time.filter(|_| object.annotation(CONFIRM).is_some())
            .map(|time| (CONFIRMED_AT.to_owned(), time)),
    );
    let is_changed = written.map_or(!annotations.is_empty(), |written| *written != annotations);
    is_changed.then_some(Value::Object(annotations))
}
