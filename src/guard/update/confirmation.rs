//! The annotations with which an author confirms what an update does.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::harm::{Harm, WayPast};
use super::version::CONFIRM_VERSION;
use crate::guard::case::{Author, Case};
use crate::guard::deletion::confirmation::{CONFIRM, Confirmation, names};
use crate::guard::policy::Reason;
use crate::model::inventory::GroupId;

/// `YYYY-MM-DD Reason[,Reason]`: the reasons for which updates are admitted until the end of that day. It has a date,
/// because it stays in Git and on the object long after the update that it was meant for.
pub(crate) const CONFIRM_UPDATE: &str = "firebreak.dev/confirm-update";
/// Days for which the printed confirmation lasts: enough for a review, the sync and a rollback.
const SUGGESTED_DAYS: i64 = 7;
const MAX_DAYS: i64 = 31;
/// Age up to which the confirmation of a deletion also admits an update that takes the volume.
const MAX_DELETION_AGE: Duration = Duration::from_hours(24);

/// The annotations that apply to one request on one database.
#[derive(Clone, Copy)]
pub(super) struct Confirmations<'a> {
    pub(super) case: Case<'a>,
    pub(super) database: Option<GroupId>,
}

impl<'a> Confirmations<'a> {
    /// Returns the values of an annotation. A Scale has none, and a replacement may drop those that were just given.
    fn values(self, key: &'static str) -> impl Iterator<Item = &'a str> {
        let Case { request, inventory, .. } = self.case;
        let objects = request.object.iter().chain(&request.old_object);
        let of_database = self.database.and_then(|id| inventory.group(id).annotations.get(key));
        objects.filter_map(move |object| object.annotation(key)).chain(of_database)
    }

    fn today(self) -> Date {
        self.case.now.to_zoned(TimeZone::UTC).date()
    }

    /// Returns the reasons that a value confirms, or why it confirms none.
    fn read(self, value: &str) -> Result<Vec<&str>, String> {
        let (date, reasons) = value.trim().split_once(' ').unwrap_or((value, ""));
        let (Ok(date), false) = (date.parse::<Date>(), reasons.trim().is_empty()) else {
            return Err("is not a date and reasons, such as the one below".to_owned());
        };

        if date < self.today() {
            Err(format!("ended on {date}"))
        } else if date > self.today().saturating_add(MAX_DAYS.days()) {
            Err(format!("ends more than {MAX_DAYS} days from now"))
        } else {
            Ok(names(Some(reasons)).collect())
        }
    }

    fn reasons(self) -> BTreeSet<&'a str> {
        self.values(CONFIRM_UPDATE).filter_map(|value| self.read(value).ok()).flatten().collect()
    }

    /// Says why the annotation that the object has does not count.
    pub(super) fn defect(self) -> Option<String> {
        let defect = self.read(self.values(CONFIRM_UPDATE).next()?).err()?;
        Some(format!("its annotation {CONFIRM_UPDATE} does not count, because it {defect}"))
    }

    pub(super) fn cover(self, harm: &Harm) -> bool {
        let Some(code) = harm.code() else {
            return false;
        };
        let has_version = match &harm.way_past {
            WayPast::Retry => return false,
            WayPast::Version(version) => self.values(CONFIRM_VERSION).any(|given| given == version),
            WayPast::Reason => false,
        };
        has_version
            || self.reasons().contains(code.name())
            || code == Reason::DatabaseRemoved && self.gives_up_data()
    }

    /// A user who has agreed to lose the data has agreed to start without it, for as long as a deletion would pass.
    fn gives_up_data(self) -> bool {
        let Case { request, inventory, now, .. } = self.case;
        let Some(id) = self.database else {
            let listed = request.object.as_ref().and_then(|new| new.annotation(CONFIRM));
            return names(listed).any(|name| name.rsplit('/').next() == Some(&request.target.name));
        };

        // Manifests do not say when an annotation was added.
        let is_live = self.case.has_cluster && self.case.author == Author::Sender;
        let max_age = is_live.then_some(MAX_DELETION_AGE);

        let confirmation = Confirmation::of(Some(request), id, inventory);
        confirmation.is_given && confirmation.lapse(request, max_age, now).is_none()
    }

    /// Returns the annotations that confirm these harms, and keep what is confirmed already.
    pub(super) fn needed_for<'h>(
        self,
        harms: impl Iterator<Item = &'h Harm>,
    ) -> Vec<(&'static str, String)> {
        let mut annotations = Vec::new();
        let mut reasons = BTreeSet::new();
        for harm in harms {
            match &harm.way_past {
                WayPast::Version(version) if annotations.is_empty() => {
                    annotations.push((CONFIRM_VERSION, version.clone()));
                }
                // One annotation cannot name the versions of two databases.
                WayPast::Version(_) | WayPast::Reason => {
                    reasons.extend(harm.code().map(Reason::name));
                }
                WayPast::Retry => {}
            }
        }
        if !reasons.is_empty() {
            let all: Vec<&str> = self.reasons().into_iter().chain(reasons).collect();
            let until = self.today().saturating_add(SUGGESTED_DAYS.days());
            annotations.push((CONFIRM_UPDATE, format!("{until} {}", all.join(","))));
        }
        annotations
    }
}
