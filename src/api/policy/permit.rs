//! The names that an Exemption can list in `permits`: reasons, and limits as denials print them.

use crate::api::reason::{Reason, is_reason};
use crate::chaos::Action;

/// Prefix of the name of a rule, as in `rule owner`.
pub(crate) const RULE: &str = "rule ";

/// Prefix of the name of a blackout, as in `blackout freeze`.
const BLACKOUT: &str = "blackout ";

/// The limit that protects the primary of a database.
const PRIMARY_LIMIT: &str = "database.primary";

/// Names of limits, other than `maxDurations.ACTION`. A name also covers the limits below it.
/// `database` is not one, because it would cover the primary without saying so.
const LIMITS: &[&str] = &[
    "accounts",
    "actions",
    "database.backup",
    "database.backup.maxAge",
    "database.backup.maxRestoreTestAge",
    "database.backup.onUnknown",
    "database.backup.requirePointInTime",
    "database.dependencies",
    "database.maxReplicationLag",
    "database.maxUnits",
    "database.minStandbys",
    PRIMARY_LIMIT,
    "database.quorum",
    "database.state",
    "database.writeStalls",
    "deletions",
    "deletions.require",
    "deletions.secondPerson",
    "effects",
    "intensity",
    "intensity.cpuPercent",
    "intensity.diskFillPercent",
    "intensity.latency",
    "intensity.lossPercent",
    "intensity.memoryPercent",
    "maxConcurrent",
    "maxDuration",
    "maxDurations",
    "maxNamespaces",
    "maxNodes",
    "maxPods",
    "maxSharePercent",
    "minHealthy",
    "minInterval",
    "optIn",
    "protected",
    "protects",
    "requireRecognition",
    "respectBudgets",
    "suspectedChaos",
    "teams.isolate",
    "teams.requireConsent",
    "updates",
    "windows",
    "windows.allow",
    "windows.blackouts",
];

/// Returns the built-in reasons and limits that can be permitted.
pub(crate) fn built_in() -> impl Iterator<Item = &'static str> {
    let liftable = Reason::ALL.iter().copied().filter(|code| !code.needs_no_policy());
    liftable.map(Reason::name).chain(LIMITS.iter().copied())
}

/// Returns true if `name` does not depend on the rules of a policy.
pub(crate) fn is_built_in(name: &str) -> bool {
    let action = name.strip_prefix("maxDurations.");
    built_in().any(|it| it == name) || Action::ALL.iter().any(|it| Some(it.name()) == action)
}

/// Returns the permit for one blackout.
pub(crate) fn of_blackout(name: &str) -> String {
    format!("{BLACKOUT}{name}")
}

/// Returns true if `name` is built in, or could be a blackout, a rule or the custom reason of one.
pub(crate) fn is_valid(name: &str) -> bool {
    let is_custom = is_reason(name) && !Reason::is_reserved(name);
    let is_name = |c: char| c.is_ascii_alphanumeric() || "_./-".contains(c);
    let rule = name.strip_prefix(RULE);
    let is_rule = rule.is_some_and(|it| !it.is_empty() && it.chars().all(is_name));
    let is_blackout = name.strip_prefix(BLACKOUT).is_some_and(|blackout| !blackout.is_empty());
    is_built_in(name) || is_custom || is_rule || is_blackout
}

/// Returns true if `permit` lifts a violation with this reason and limit.
pub(crate) fn covers(permit: &str, reason: &str, limit: &str) -> bool {
    let is_below = |rest: &str| rest.starts_with('.') && !permit.starts_with(RULE);
    let rest = limit.strip_prefix(permit);
    permit == reason || rest.is_some_and(|rest| rest.is_empty() || is_below(rest))
}

/// Returns true if `permit` allows hitting the primary of a database.
pub(crate) fn risks_primary(permit: &str) -> bool {
    covers(permit, Reason::PrimaryAtRisk.name(), PRIMARY_LIMIT)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn permit_covers_its_reason_its_limit_and_the_limits_below() {
        let cases = [
            ("Reason", "minHealthy", true),
            ("minHealthy", "minHealthy", true),
            ("intensity", "intensity.latency", true),
            ("intensity.cpuPercent", "intensity.latency", false),
            ("maxDuration", "maxDurations.PodFailure", false),
            ("rule owner", "rule owner", true),
            ("rule owner", "rule owner.label", false),
        ];
        for (permit, limit, expected) in cases {
            assert_eq!(covers(permit, "Reason", limit), expected, "{permit}");
        }
    }
}
