//! The table of built-in limits. A new limit needs one line here and one function.

mod amount;
mod armed;
mod backup;
mod caveats;
mod database;
mod ephemeral;
pub(super) mod dependencies;
mod intensity;
mod reach;
mod stalls;
mod time;
mod units;
mod unlisted;
mod windows;

pub(crate) use caveats::caveats;

use std::fmt;

use super::context::LimitContext;
use super::{Policy, Violation};

/// Returns the names of the built-in limits, as written in policies.
#[cfg(test)]
pub(super) fn limit_names() -> impl Iterator<Item = &'static str> {
    LIMITS.iter().map(|limit| limit.name)
}

/// A built-in limit.
pub(super) struct Limit {
    /// Name of the limit, as written in policies.
    pub(super) name: &'static str,
    /// Returns true if a policy sets the limit. An unset limit has no violations.
    pub(super) is_set: fn(&Policy) -> bool,
    /// Returns all violations of the limit.
    pub(super) check: fn(&LimitContext<'_>) -> Vec<Violation>,
}

impl fmt::Debug for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// Returns the limits that a policy sets.
pub(super) fn limits_set_by(policy: &Policy) -> Vec<&'static Limit> {
    LIMITS.iter().filter(|it| (it.is_set)(policy)).collect()
}

/// Returns true if a policy has database limits.
fn has_database_limits(policy: &Policy) -> bool {
    policy.limits.database.is_some()
}

macro_rules! limits {
    ($($name:literal => $check:path, $is_set:expr;)+) => {
        /// All built-in limits.
        pub(super) const LIMITS: &[Limit] =
            &[$(Limit { name: $name, is_set: $is_set, check: $check },)+];
    };
}

limits! {
    "every limit" => reach::unresolvable, |_| true;
    "protects" => armed::armed, |_| true;
    "protected" => reach::protected, |it| it.limits.protected;
    "optIn" => reach::opt_in, |it| it.limits.opt_in.is_some();
    "requireRecognition" => caveats::recognition, |policy| policy.limits.require_recognition;
    "accounts" => reach::accounts, |it| it.limits.accounts.is_some();
    "teams.isolate" => super::teams::foreign_reservations, |policy| policy.teams.isolate;
    "teams.requireConsent" => super::teams::missing_consent, |policy| policy.teams.require_consent;
    "actions" => reach::actions, |it| it.limits.actions.is_some();
    "effects" => reach::effects, |_| true;
    "minHealthy" => amount::min_healthy, |it| it.limits.min_healthy.is_some();
    "maxPods" => amount::max_pods, |it| it.limits.max_pods.is_some();
    "maxSharePercent" => amount::max_share, |it| it.limits.max_share_percent.is_some();
    "maxNodes" => amount::max_nodes, |it| it.limits.max_nodes.is_some();
    "maxNamespaces" => amount::max_namespaces, |it| it.limits.max_namespaces.is_some();
    "respectBudgets" => amount::budgets, |it| it.limits.respect_budgets;
    "maxConcurrent" => time::max_concurrent, |it| it.limits.max_concurrent.is_some();
    "minInterval" => time::min_interval, |it| it.limits.min_interval.is_some();
    "maxDuration" => time::max_duration, time::limits_duration;
    "intensity" => intensity::intensity, |it| it.limits.intensity.is_some();
    "database.primary" => ephemeral::primary, has_database_limits;
    "database.quorum" => database::quorum, has_database_limits;
    "database.writeStalls" => caveats::stalls, has_database_limits;
    "database.dependencies" => dependencies::violations, has_database_limits;
    "database.maxUnits" => units::max_units, has_database_limits;
    "database.state" => database::state, has_database_limits;
    "database.maxReplicationLag" => database::lag, has_database_limits;
    "database.backup" => backup::backup, has_database_limits;
    "windows" => windows::windows, |it| it.windows.is_some();
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::guard::policy::PolicySet;
    use crate::guard::policy::fixture::policy;

    #[test]
    fn empty_policy_checks_only_the_unconditional_limits() {
        let set = PolicySet::compile(&[policy(&json!({}))]).unwrap();
        let active = format!("{:?}", set.policies()[0].active_limits);
        assert_eq!(active, "[every limit, protects, effects]");
    }
}
