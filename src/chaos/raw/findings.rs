//! Faults of a pod's containers: the worst case, and the part of it for which there is evidence.

use crate::chaos::{Fault, Note};

/// Faults found in one container or in several.
#[derive(Default)]
pub(super) struct Findings {
    /// The worst case.
    pub(super) faults: Vec<Fault>,
    /// Parsed actions with a definite target.
    pub(super) evidence: Vec<Fault>,
    /// Explanations of the worst case.
    pub(super) notes: Vec<Note>,
    /// True if a container runs a program whose only purpose is chaos.
    pub(super) declared: bool,
}

impl Findings {
    /// Creates findings that have a worst case but no evidence.
    pub(super) fn possible(faults: Vec<Fault>) -> Self {
        Self { faults, ..Self::default() }
    }

    /// Creates findings whose faults also count as evidence if `is_evidence`.
    pub(super) fn new(faults: Vec<Fault>, is_evidence: bool) -> Self {
        Self {
            evidence: faults.iter().filter(|_| is_evidence).cloned().collect(),
            ..Self::possible(faults)
        }
    }

    pub(super) fn add(&mut self, other: Self) {
        self.faults.extend(other.faults);
        self.evidence.extend(other.evidence);
        self.notes.extend(other.notes);
        self.declared |= other.declared;
    }
}
