//! Passes each object of a recording through the filter of `model::redact`.

use serde_json::Value;

use super::recorded_review::RecordedReview;
use crate::base::object::Object;
use crate::model::redact::Redactor;

impl RecordedReview {
    /// Returns a copy without the values that could be credentials.
    ///
    /// # Errors
    /// Fails if the world or a reservation has something that is no object.
    pub(crate) fn redacted(&self) -> Result<Self, String> {
        let new = Object::new(self.review["request"]["object"].clone()).ok();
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

        redactor.review(&mut redacted.review);
        Ok(redacted)
    }
}

fn parse<'v>(values: impl IntoIterator<Item = &'v Value>) -> Result<Vec<Object>, String> {
    let objects = values.into_iter().map(|value| Object::new(value.clone()));
    objects.collect::<Result<_, _>>().map_err(|problem| problem.to_string())
}
