//! What a verdict rests on: the guards that gave it, why none had to, and what they left open.

use std::fmt;

use serde::Serialize;

/// A part of firebreak that decides on requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Guard {
    /// Faults, whether or not they are declared as chaos.
    Chaos,
    /// Evictions, deletions of members, and taints.
    Maintenance,
    /// Requests that destroy the data of a database.
    Data,
    /// Updates that leave a database worse off.
    Updates,
    /// The validation of firebreak's own objects.
    Configuration,
    /// Requests that take a part of firebreak away.
    Installation,
}

/// What it means that no policy was asked about a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum PassKind {
    /// firebreak understood the request, and it can do no harm that was not judged before.
    Harmless,
    /// It is no chaos, and concerns no database.
    NoDatabase,
    /// It may do harm. firebreak trusts its sender, or cannot tell.
    NotChecked,
}

impl PassKind {
    /// Returns the words for a verdict, or for a count of objects.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Harmless => "harmless",
            Self::NoDatabase => "no database",
            Self::NotChecked => "not checked",
        }
    }
}

/// Why a request is admitted without a policy being asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Pass {
    /// Whether that is known to be safe.
    pub kind: PassKind,
    /// Do not reword these: they are keys in JSON reports, and policy tests match them.
    pub reason: &'static str,
    /// What the text says in its place, where the reason alone would mislead.
    #[serde(skip)]
    wording: Option<&'static str>,
}

impl Pass {
    /// For an object that is no chaos. [`super::judge`] corrects it where that may still concern a database.
    pub(crate) const NO_CHAOS: Self =
        Self::no_database("no chaos object").worded("no database, and no chaos");

    /// For a program that is labelled as chaos, and in which no fault was found.
    pub(crate) const UNKNOWN_FAULT: Self =
        Self::not_checked(Self::NO_CHAOS.reason).worded("not checked, chaos without a known fault");

    /// For the update of a database of which every changed field is known to be harmless, or was judged to be.
    pub(crate) const HARMLESS_UPDATE: Self =
        Self::harmless(Self::NO_CHAOS.reason).worded("harmless, an update of a database");
    /// For the update of a database that gets no warning, although some of its fields were not checked.
    pub(crate) const UNCHECKED_UPDATE: Self =
        Self::not_checked(Self::NO_CHAOS.reason).worded("not checked, settings of a database");

    /// Returns the pass of a request that can do no harm.
    #[must_use]
    pub const fn harmless(reason: &'static str) -> Self {
        Self { kind: PassKind::Harmless, reason, wording: None }
    }

    pub(crate) const fn no_database(reason: &'static str) -> Self {
        Self { kind: PassKind::NoDatabase, reason, wording: Some(reason) }
    }

    pub(crate) const fn not_checked(reason: &'static str) -> Self {
        Self { kind: PassKind::NotChecked, reason, wording: None }
    }

    const fn worded(self, wording: &'static str) -> Self {
        Self { wording: Some(wording), ..self }
    }

    /// Returns the pass for the same request, given that its object is a database or a member of one. A file does not say
    /// whether it changes one.
    pub(crate) const fn of_database(self) -> Self {
        Self::not_checked(self.reason).worded("not checked, the spec of a database")
    }

    /// Returns the pass for the same request, given that its object is a custom resource of which nothing is known.
    pub(crate) const fn of_unknown_kind(self) -> Self {
        Self::not_checked(self.reason).worded("not checked, an unknown kind")
    }
}

impl fmt::Display for Pass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.wording {
            Some(wording) => f.write_str(wording),
            None => write!(f, "{}, {}", self.kind.label(), self.reason),
        }
    }
}

/// What a verdict leaves open, so that it is no approval even if it allows the request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Gap {
    /// The manifests lack pods that a chaos object targets.
    PodsNotInFiles,
    /// The manifests show no possible run of a SanctionedExperiment, for this cause.
    TargetNotInFiles(String),
    /// No run of a SanctionedExperiment is possible in the cluster, for this cause.
    NoRun(String),
    /// The runs of a SanctionedExperiment were judged, but none would inject its fault, for this cause.
    Obstacle(String),
    /// A chaos object selects pods, and there are none.
    MatchesNoPods,
    /// An object is meant as chaos, but no reader knows it, for this cause.
    UnknownTool(String),
}

impl Gap {
    /// Whether a cluster, in place of the files, would close it.
    pub(crate) fn lacks_pods(&self) -> bool {
        matches!(self, Self::PodsNotInFiles | Self::TargetNotInFiles(_))
    }

    /// Returns what the text says of the object in the place of "is allowed".
    pub(crate) fn label(&self) -> &'static str {
        match self {
            Self::NoRun(_) | Self::Obstacle(_) => CANNOT_RUN,
            Self::PodsNotInFiles
            | Self::TargetNotInFiles(_)
            | Self::MatchesNoPods
            | Self::UnknownTool(_) => COULD_NOT_BE_JUDGED,
        }
    }
}

pub(crate) const CANNOT_RUN: &str = "cannot run";
pub(crate) const COULD_NOT_BE_JUDGED: &str = "could not be judged";

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::PodsNotInFiles => f.write_str(super::PODS_NOT_IN_FILES),
            Self::TargetNotInFiles(cause) | Self::UnknownTool(cause) => f.write_str(cause),
            Self::NoRun(cause) | Self::Obstacle(cause) => write!(f, "it {CANNOT_RUN}: {cause}"),
            Self::MatchesNoPods => f.write_str(
                "it matches no pods, so its targets are unknown; \
                 correct its selector, or replace the snapshot if it lacks them",
            ),
        }
    }
}
