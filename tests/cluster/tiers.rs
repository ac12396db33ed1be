//! Assigns the cluster tests to the tiers that `FIREBREAK_TIER` selects.

/// Name prefixes of the tests that `FIREBREAK_TIER=short` leaves to `FIREBREAK_TIER=long`.
const LONG_TESTS: &[&str] = &[
    "backup_lifecycle::",
    "backup_objects::backup_objects",
    "backup_objects::unprotected",
    "backups::ambiguous",
    "backups::dry_run",
    "backups::mutating_webhook",
    "basics::",
    "client_auth::",
    "controllers::experiment_is_not",
    "controllers::failed_authorization",
    "controllers::only_declared",
    "controllers::operators_delete",
    "controllers::repeated_denials",
    "controllers::tenant_with",
    "deletions::claim_stays",
    "doctor::",
    "drains::exemption_of_a_run",
    "end_to_end::admitted_chaos",
    "gitops::",
    "install::chart_matches",
    "install::overlays",
    "install::service_account",
    "install::single_manifest",
    "install::webhooks_are",
    "native_faults::stress_pod",
    "node_loss::",
    "peers::",
    "playground::",
    "policy_forms::",
    "profiles::",
    "quick_start::",
    "reservations::dry_runs",
    "reservations::orphaned",
    "roles::",
    "scheduling::emergency_stop",
    "set_up::",
    "storage::",
    "suites::failures_stop",
    "suites::suite_whose_runs",
    "suites::thirty_databases",
    "fleet::",
    "risks::",
    "version::",
];

/// Name prefixes of the tests that are in both tiers, with less load in the short one. Each
/// either calls [`by_tier`], or uses a temporary cluster, which has stub CRDs in the short tier.
const SCALED_TESTS: &[&str] = &[
    "agreement::",
    "confinement::",
    "deletions::",
    "maintenance::concurrent",
    "rbac::only_the_lease",
    "reservations::concurrent_creations",
    "restarts::",
    "suites::suite_acts_for",
    "upgrade::",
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
