//! Assigns the cluster tests to the tiers that `FIREBREAK_TIER` selects.

/// Name prefixes of the tests that `FIREBREAK_TIER=short` leaves to `FIREBREAK_TIER=long`.
const LONG_TESTS: &[&str] = &[
    "backup::long::backup_lifecycle::",
    "backup::backup_objects::backup_objects",
    "backup::backup_objects::unprotected",
    "backup::backups::ambiguous",
    "backup::backups::dry_run",
    "backup::backups::mutating_webhook",
    "harness::long::",
    "cluster::long::client_auth::",
    "guard::controllers::experiment_is_not",
    "guard::controllers::failed_authorization",
    "guard::controllers::only_declared",
    "guard::controllers::operators_delete",
    "guard::controllers::repeated_denials",
    "guard::controllers::tenant_with",
    "guard::deletions::claim_stays",
    "cli::long::doctor::",
    "guard::drains::exemption_of_a_run",
    "guard::end_to_end::admitted_chaos",
    "backup::long::gitops::",
    "manifests::install::chart_matches",
    "manifests::install::overlays",
    "manifests::install::service_account",
    "manifests::install::single_manifest",
    "manifests::install::webhooks_are",
    "run::native_faults::stress_pod",
    "risk::long::node_loss::",
    "guard::long::peers::",
    "playground::",
    "api::long::policy_forms::",
    "model::long::profiles::",
    "docs::long::quick_start::",
    "guard::reservations::dry_runs",
    "guard::reservations::orphaned",
    "manifests::long::roles::",
    "run::scheduling::emergency_stop",
    "docs::long::set_up::",
    "backup::long::storage::",
    "run::suites::failures_stop",
    "run::suites::suite_whose_runs",
    "run::suites::thirty_databases",
    "cli::long::fleet::",
    "risk::long::risks::",
    "cli::long::version::",
];

/// Name prefixes of the tests that are in both tiers, with less load in the short one. Each
/// either calls [`by_tier`], or uses a temporary cluster, which has stub CRDs in the short tier.
const SCALED_TESTS: &[&str] = &[
    "guard::agreement::",
    "manifests::confinement::",
    "guard::deletions::",
    "guard::maintenance::concurrent",
    "manifests::rbac::only_the_lease",
    "guard::reservations::concurrent_creations",
    "cluster::restarts::",
    "run::suites::suite_acts_for",
    "releases::upgrade::",
];

/// Returns `short` in the short tier, and otherwise `full`.
pub(crate) fn by_tier<T>(short: T, full: T) -> T {
    if Tier::selected() == Some(Tier::Short) { short } else { full }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tier {
    Short,
    Long,
}

impl Tier {
    /// Returns the tier that is selected, or `None` for all tests at their full load.
    pub(crate) fn selected() -> Option<Self> {
        match std::env::var("FIREBREAK_TIER").as_deref() {
            Ok("all") | Err(_) => None,
            Ok("short") => Some(Self::Short),
            Ok("long") => Some(Self::Long),
            Ok(other) => panic!("FIREBREAK_TIER is {other:?}, expected short, long or all"),
        }
    }

    pub(crate) fn has(self, test: &str) -> bool {
        let is_in = |prefixes: &[&str]| prefixes.iter().any(|prefix| test.starts_with(prefix));
        is_in(SCALED_TESTS) || is_in(LONG_TESTS) == (self == Self::Long)
    }
}
