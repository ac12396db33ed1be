//! The questions that every reason has to answer.

/// How the rest of firebreak treats the violations of one reason.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Traits {
    pub(crate) origin: Origin,
    pub(crate) depends_on: DependsOn,
    pub(crate) breach: BreachWhen,
    pub(crate) ends_with: Resolution,
    pub(crate) fix: Fix,
}

/// The source of a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// firebreak itself, whatever the policies say. No Exemption can lift it.
    Firebreak,
    /// A built-in limit of a policy.
    Limit,
    /// A CEL expression of a policy.
    Rule,
}

/// What decides whether an experiment has the violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DependsOn {
    /// The request, so it can be decided before the target exists.
    Request,
    /// The pods of the target.
    Target,
    /// Conditions that the fault itself can change, or that change while it lasts.
    Conditions,
    /// Only the time, so it says nothing about a future run.
    Time,
}

/// When a violation by live chaos is a breach. `docs/reference/judged-requests.md` has the same table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BreachWhen {
    Always,
    /// It counts healthy pods, and a victim that is gone cannot be treated as healthy.
    VictimsExistOrAnotherIsDown,
    /// It depends on a reported status, which also reflects the fault itself.
    AnotherIsDown,
    /// It limits who may start chaos and when, or may depend on the request, as a CEL rule does.
    Never,
}

/// What can end a violation by an eviction or a pod deletion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resolution {
    /// It ends by itself or with a backup, or comes from a policy's own rule. Its remedy holds.
    OwnRemedy,
    /// A switchover, or the recovery of other members.
    Switchover,
    /// At most the recovery of other members.
    Recovery,
}

/// The change to an experiment that may resolve a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fix {
    FewerPods,
    ShorterDuration,
    /// None that firebreak can suggest.
    Other,
}
