//! The tiers that `FIREBREAK_TIER` selects. The short tier, which CI runs, has one test for each main
//! invariant, some with less load. The long tier has every test, at its full load.

/// The tests of the short tier. CI has time for about ten, so a new one takes the place of another.
pub(crate) const SHORT_TIER: &[&str] = &[
    // The webhook and the commands give one verdict, and no request gets around it.
    "guard::agreement::api_server_and_cli_agree_on_every_example",
    "guard::bypasses::every_bypass_attempt_is_blocked",
    // Requests that are safe one by one never add up to a breach.
    "guard::reservations::concurrent_creations_are_admitted_exactly_up_to_the_limit",
    "guard::maintenance::concurrent_removals_never_add_up_to_a_breach",
    // The guards on data and on updates see their requests, and leave nothing half deleted.
    "guard::deletions::every_request_gets_its_verdict_and_every_admitted_deletion_finishes",
    "guard::updates::every_kind_of_request_reaches_the_guard_on_updates",
    // An outage of firebreak blocks no controller, and a stale cache admits no chaos.
    "guard::kill_loop::unreachable_guard_does_not_block_the_controller",
    "cluster::staleness::stale_cache_fails_closed",
    // A fault is injected once, and can always be stopped.
    "run::scheduling::new_leader_does_not_inject_again",
    "run::supervise::stops::emergency_stop_ends_the_chaos_of_every_tool_until_resumed",
    // firebreak has the permissions that it needs, and no others.
    "manifests::rbac::every_permission_is_used_and_none_is_missing",
];

/// Returns `short` in the short tier, and otherwise `full`.
pub(crate) fn by_tier<T>(short: T, full: T) -> T {
    if is_short() { short } else { full }
}

/// Whether the selected tier has this test.
pub(crate) fn includes(test: &str) -> bool {
    !is_short() || SHORT_TIER.contains(&test)
}

fn is_short() -> bool {
    match std::env::var("FIREBREAK_TIER").as_deref() {
        Ok("short") => true,
        Ok("long") | Err(_) => false,
        Ok(other) => panic!("FIREBREAK_TIER is {other:?}, expected short or long"),
    }
}
