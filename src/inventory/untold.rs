//! Effects of kinds that cannot be listed. Missing data counts as the worst case, which depends on
//! the kind.

use std::cell::Cell;
use std::collections::BTreeMap;

use super::kinds::{self, Kind, Unlisted};
use super::{Backup, Database};

/// Served kinds that cannot be listed, with the reasons.
#[derive(Debug, Clone, PartialEq, Default)]
pub(super) struct Untold {
    kinds: BTreeMap<(String, String), String>,
}

impl Untold {
    pub(super) fn mark(&mut self, (group, kind): (&str, &str), why: Option<String>) {
        let kind = (group.to_owned(), kind.to_owned());
        match why {
            Some(why) => drop(self.kinds.insert(kind, why)),
            None => drop(self.kinds.remove(&kind)),
        }
    }

    /// Returns the kinds that cannot be listed, with the reasons.
    pub(super) fn kinds(&self) -> &BTreeMap<(String, String), String> {
        &self.kinds
    }

    /// Returns the reason if a kind cannot be listed.
    pub(super) fn why(&self, (group, kind): (&str, &str)) -> Option<&str> {
        let why = self.kinds.get(&(group.to_owned(), kind.to_owned()));
        why.map(String::as_str)
    }

    /// Returns the reason if no fault can be bounded because a required kind cannot be listed.
    pub(super) fn unbounded(&self) -> Option<String> {
        self.phrase(Unlisted::Unbounded)
    }

    /// Returns the reason if PodDisruptionBudgets are unknown.
    pub(super) fn budgets(&self) -> Option<String> {
        self.phrase(Unlisted::Budgets)
    }

    /// Returns the reason if RBAC permissions are unknown.
    pub(super) fn rights(&self) -> Option<String> {
        self.phrase(Unlisted::Rights)
    }

    fn phrase(&self, consequence: Unlisted) -> Option<String> {
        let kinds = self.kinds.iter();
        let mut concerned = kinds
            .filter(|((group, kind), _)| kinds::unlisted((group, kind)) == consequence)
            .map(|((group, kind), why)| sentence((group, kind), why));
        let first = concerned.next()?;
        Some(concerned.fold(first, |all, it| format!("{all}; {it}")))
    }
}

/// Describes which kind cannot be listed, why, and which permissions that requires.
fn sentence((group, kind): (&str, &str), why: &str) -> String {
    let of = if group.is_empty() { "" } else { " of " };
    format!(
        "kind {kind}{of}{group} cannot be listed ({why}); RBAC permissions to list and watch it \
         are required"
    )
}

/// Tracks lookups of kinds that cannot be listed, so that missing objects are not taken to be
/// absent.
#[derive(Debug, Default)]
pub(super) struct Missed<'u> {
    untold: Option<&'u Untold>,
    last: Cell<Option<Kind>>,
}

impl<'u> Missed<'u> {
    pub(super) fn new(untold: &'u Untold) -> Self {
        Self {
            untold: Some(untold),
            last: Cell::new(None),
        }
    }

    /// Records a lookup of this kind.
    pub(super) fn asked(&self, kind: Kind) {
        if self.why(kind).is_some() {
            self.last.set(Some(kind));
        }
    }

    /// Returns a message if a kind that cannot be listed was looked up since the last call.
    pub(super) fn take(&self) -> Option<String> {
        let kind = self.last.take()?;
        Some(sentence(kind.pair(), self.why(kind)?))
    }

    fn why(&self, kind: Kind) -> Option<&'u str> {
        let mut kinds = self.untold.into_iter().flat_map(|it| &it.kinds);
        let named = |it: &(&(String, String), &String)| (&*it.0.0, &*it.0.1) == kind;
        kinds.find(named).map(|(_, why)| why.as_str())
    }
}

/// Resets a database whose backup and operation records cannot be listed to the worst case: no
/// known backup, and always busy.
pub(super) fn forget_records(database: &mut Database, why: &str) {
    database.backup = Backup::Unknown(why.to_owned());
    database.point_in_time = None;
    database.restored = None;
    database.busy.get_or_insert_with(|| why.to_owned());
    // A schedule that cannot be parsed closes every window that is derived from it.
    database.backup_schedules.push((why.to_owned(), None));
}
