//! Passes each object of a recording through the filter of `model::redact`.

use serde_json::{Value, json};

use super::recorded_review::RecordedReview;
use crate::base::object::Object;
use crate::model::redact::Redactor;

impl RecordedReview {
    /// Returns a copy without the values that could be credentials.
    ///
    /// # Errors
    /// Fails if the world or a reservation has something that is no object.
    pub(crate) fn redacted(&self) -> Result<Self, String> {
        let request = &self.review["request"];
        let [new, old] = ["object", "oldObject"].map(|key| Object::new(request[key].clone()).ok());
        let world = parse(&self.world)?;
        let reserved = parse(self.promised.reservations.iter().map(|reserved| &reserved.object))?;
        let redactor = Redactor::new(world.iter().chain(&reserved).chain(&new));

        let mut redacted = self.clone();
        for (value, object) in redacted.world.iter_mut().zip(&world) {
            *value = redactor.object(object).into_value();
        }
        for (reservation, object) in redacted.promised.reservations.iter_mut().zip(&reserved) {
            reservation.object = redactor.object(object).into_value();
        }

        // The objects of a request may leave their namespace to it.
        let namespace = request["namespace"].as_str().unwrap_or_default();
        let [new, old] = [new, old].map(|object| Some(object?.in_namespace(namespace)));
        let (new, old) = redactor.request(new.as_ref(), old.as_ref());
        for (key, object) in [("object", new), ("oldObject", old)] {
            if let Some(value) = redacted.review["request"].get_mut(key) {
                *value = object.map(Object::into_value).unwrap_or_default();
            }
        }

        // An authenticating proxy may pass anything about the user.
        if let Some(extra) = redacted.review.pointer_mut("/request/userInfo/extra") {
            let user = json!({"apiVersion": "authentication.k8s.io/v1", "kind": "UserInfo", "extra": extra});
            let (user, _) = redactor.request(Object::new(user).ok().as_ref(), None);
            *extra = user.map(|user| user.into_value()["extra"].take()).unwrap_or_default();
        }
        Ok(redacted)
    }
}

fn parse<'v>(values: impl IntoIterator<Item = &'v Value>) -> Result<Vec<Object>, String> {
    let objects = values.into_iter().map(|value| Object::new(value.clone()));
    objects.collect::<Result<_, _>>().map_err(|problem| problem.to_string())
}
