//! Effects of kinds that cannot be listed. Missing data counts as the worst case, which depends on
//! the kind.

use std::cell::Cell;
use std::collections::BTreeMap;

use super::kinds::{self, Kind, UnlistableEffect};
use crate::model::inventory::{Database, GroupId, Inventory, LogArchive, Unseen};

/// Served kinds that cannot be listed, with the reasons.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct UnlistableKinds {
    kinds: BTreeMap<(String, String), String>,
    /// The API groups of the chaos tools that a live cluster does not serve. Files do not show that.
    pub(in crate::model::inventory) missing_tools: Vec<&'static str>,
}

impl UnlistableKinds {
    pub(crate) fn set(&mut self, group: &str, kind: &str, reason: Option<String>) {
        let kind = (group.to_owned(), kind.to_owned());
        match reason {
            Some(reason) => drop(self.kinds.insert(kind, reason)),
            None => drop(self.kinds.remove(&kind)),
        }
    }

    /// Returns the kinds that cannot be listed, with the reasons.
    pub(crate) fn kinds(&self) -> &BTreeMap<(String, String), String> {
        &self.kinds
    }

    /// Returns the reason if a kind cannot be listed.
    pub(crate) fn reason(&self, group: &str, kind: &str) -> Option<&str> {
        let reason = self.kinds.get(&(group.to_owned(), kind.to_owned()));
        reason.map(String::as_str)
    }

    /// Returns the reason if no fault can be bounded because a required kind cannot be listed.
    pub(super) fn unbounded(&self) -> Option<String> {
        self.message_for(UnlistableEffect::Unbounded)
    }

    /// Returns the reason if PodDisruptionBudgets are unknown.
    pub(in crate::model::inventory) fn budgets(&self) -> Option<String> {
        self.message_for(UnlistableEffect::Budgets)
    }

    /// Returns the reason if RBAC permissions are unknown.
    pub(super) fn rbac(&self) -> Option<String> {
        self.message_for(UnlistableEffect::Rights)
    }

    fn message_for(&self, effect: UnlistableEffect) -> Option<String> {
        let kinds = self.kinds.iter();
        let mut messages = kinds
            .filter(|((group, kind), _)| kinds::unlistable_effect(group, kind) == effect)
            .map(|((group, kind), reason)| list_error_message(group, kind, reason));
        let first = messages.next()?;
        Some(messages.fold(first, |all, it| format!("{all}; {it}")))
    }
}

impl Inventory {
    /// Returns the reason if a kind that the state of a database depends on cannot be listed.
    pub(crate) fn list_error_of(&self, id: GroupId) -> Option<&str> {
        let database = self.group(id).database.as_ref()?;
        let kinds = || database.profile.iter().flat_map(|facts| facts.profile.kinds());
        let mut errors = self.list_errors().iter();
        let error = errors.find(|((group, kind), _)| match kinds::unlistable_effect(group, kind) {
            UnlistableEffect::Unbounded | UnlistableEffect::Budgets => true,
            UnlistableEffect::Records => database.backup_facts.list_error.is_some(),
            UnlistableEffect::Rights => false,
            UnlistableEffect::Nothing => {
                kinds().any(|own| own.group == *group && own.kind == *kind)
            }
        });
        error.map(|(_, reason)| reason.as_str())
    }
}

/// Describes which kind cannot be listed, why, and which permissions that requires.
fn list_error_message(group: &str, kind: &str, reason: &str) -> String {
    let of = if group.is_empty() { "" } else { " of " };
    format!(
        "kind {kind}{of}{group} cannot be listed ({reason}); RBAC permissions to list and watch it \
         are required"
    )
}

/// Tracks lookups of kinds that cannot be listed, so that missing objects are not taken to be
/// absent.
#[derive(Debug, Default)]
pub(in crate::model::inventory) struct UnlistableLookups<'u> {
    unlistable: Option<&'u UnlistableKinds>,
    last: Cell<Option<Kind>>,
}

impl<'u> UnlistableLookups<'u> {
    pub(crate) fn new(unlistable: &'u UnlistableKinds) -> Self {
        Self { unlistable: Some(unlistable), last: Cell::new(None) }
    }

    /// Records a lookup of this kind.
    pub(in crate::model::inventory) fn record(&self, kind: Kind) {
        if self.reason(kind).is_some() {
            self.last.set(Some(kind));
        }
    }

    /// Returns a message if a kind that cannot be listed was looked up since the last call.
    pub(crate) fn take(&self) -> Option<String> {
        let kind = self.last.take()?;
        Some(list_error_message(kind.group, kind.name, self.reason(kind)?))
    }

    fn reason(&self, kind: Kind) -> Option<&'u str> {
        let mut kinds = self.unlistable.into_iter().flat_map(|it| &it.kinds);
        let named = |it: &(&(String, String), &String)| (&*it.0.0, &*it.0.1) == kind;
        kinds.find(named).map(|(_, reason)| reason.as_str())
    }
}

/// Forgets what was read of a database whose backup and operation records cannot all be listed.
pub(in crate::model::inventory) fn assume_worst_case(database: &mut Database, reason: &str) {
    let facts = &mut database.backup_facts;
    facts.points.clear();
    facts.unseen = Some(Unseen::Other(reason.to_owned()));
    facts.list_error = Some(reason.to_owned());
    facts.log = LogArchive::unknown(reason);
    database.restored = None;
}

impl Inventory {
    /// Returns the served kinds that cannot be listed, with the reasons.
    pub(crate) fn list_errors(&self) -> &BTreeMap<(String, String), String> {
        self.resources.unlistable.kinds()
    }

    /// Returns the reason if a served kind cannot be listed.
    pub(crate) fn list_error(&self, group: &str, kind: &str) -> Option<&str> {
        self.resources.unlistable.reason(group, kind)
    }

    /// Returns the reason if PodDisruptionBudgets cannot be listed.
    #[must_use]
    pub(crate) fn budgets_unavailable(&self) -> Option<&str> {
        self.resources.budgets_unavailable.as_deref()
    }
}
