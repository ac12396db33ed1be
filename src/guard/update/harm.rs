//! One way in which a request leaves a database worse off.

use crate::base::advice::Advice;
use crate::guard::policy::Reason;
use crate::model::inventory::GroupId;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Harm {
    /// `None` for a database that only the object of the request declares.
    pub(super) database: Option<GroupId>,
    pub(super) weight: Weight,
    /// The rest of a sentence whose subject is the request.
    pub(super) effect: String,
    /// How to reach the same goal without it.
    pub(super) safe_way: Advice,
    pub(super) way_past: WayPast,
    /// Whether `check --base` denies it, whatever the policies say.
    pub(super) always_fails_gate: bool,
    /// The changed fields of which firebreak does not know what they do.
    pub(super) unchecked_fields: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Weight {
    /// Only the server can judge it, so it is listed without a warning.
    Setting,
    /// The author plainly asked for it, and can take it back. Or firebreak cannot tell what it does.
    Intent,
    /// It may not happen, so it is never denied.
    Doubt(Reason),
    /// It cannot be undone, or leaves the database stuck.
    Surprise(Reason),
}

/// What admits a surprise, besides an override.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum WayPast {
    /// A confirmation of its reason.
    Reason,
    /// A confirmation of this version, which no later upgrade can use.
    Version(String),
    /// It passes by itself.
    Retry,
}

impl Harm {
    fn new(weight: Weight, effect: String, safe_way: Advice) -> Self {
        Self {
            database: None,
            weight,
            effect,
            safe_way,
            way_past: WayPast::Reason,
            always_fails_gate: false,
            unchecked_fields: Vec::new(),
        }
    }

    pub(super) fn settings(fields: Vec<String>) -> Self {
        Self {
            unchecked_fields: fields,
            ..Self::new(Weight::Setting, String::new(), Advice::default())
        }
    }

    pub(super) fn unchecked(fields: Vec<String>, effect: impl Into<String>) -> Self {
        Self { unchecked_fields: fields, ..Self::intent(effect) }
    }

    pub(super) fn with_safe_way(self, safe_way: impl Into<Advice>) -> Self {
        Self { safe_way: safe_way.into(), ..self }
    }

    pub(super) fn intent(effect: impl Into<String>) -> Self {
        Self::new(Weight::Intent, effect.into(), Advice::default())
    }

    pub(super) fn surprise(
        code: Reason,
        effect: impl Into<String>,
        safe_way: impl Into<Advice>,
    ) -> Self {
        Self::new(Weight::Surprise(code), effect.into(), safe_way.into())
    }

    /// Returns the harm of a server that would not find its data. The data itself stays on the old claim.
    pub(super) fn lost_volume(what: &str, engine: &str) -> Self {
        let harm = Self::surprise(
            Reason::DatabaseRemoved,
            format!("{what} its {engine} database"),
            "the server would start without its data, so keep its claim and its paths, or copy the data first",
        );
        Self { always_fails_gate: true, ..harm }
    }

    pub(super) fn to(self, database: GroupId) -> Self {
        Self { database: Some(database), ..self }
    }

    pub(super) fn doubtful_if(self, is_doubtful: bool) -> Self {
        match self.weight {
            Weight::Surprise(code) if is_doubtful => Self { weight: Weight::Doubt(code), ..self },
            Weight::Setting | Weight::Intent | Weight::Doubt(_) | Weight::Surprise(_) => self,
        }
    }

    pub(super) fn code(&self) -> Option<Reason> {
        match self.weight {
            Weight::Setting | Weight::Intent => None,
            Weight::Doubt(code) | Weight::Surprise(code) => Some(code),
        }
    }
}
