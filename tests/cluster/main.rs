//! End-to-end tests against a real control plane, with the guard (the validating webhook) in its
//! admission chain.
//!
//! `make test-long-cluster` runs all tests. `cargo test --test cluster -- NAME` filters them by name, or
//! selects one of these commands:
//!
//! - `playground` leaves a cluster running for manual testing.
//! - `dashboard` does the same, with a Prometheus that scrapes firebreak.
//! - `latency` (with `--release`) measures the latency that the guard adds to a create request.
//!   With `FIREBREAK_LATENCY=few`, it does so only for one client with few live experiments.
//! - `opa` (with `--release`) compares throughput and memory with OPA's.
//! - `reaction` (with `--release`) measures idle requests, and how soon firebreak acts on a change.
//! - `startup` (with `--release`) measures the time until the guard is ready.
//! - `suite-scale` (with `--release`) measures an ExperimentSuite over `FIREBREAK_DATABASES` databases.
//! - `endurance` (with `--release`) sends 100 create requests per second while each component fails
//!   in turn.
//! - `schedules` runs experiments every minute while leaders are killed.
//!
//! Building the control plane requires Go. Without Go the tests are ignored, or fail if `CI` is
//! set. Tests that need upstream data are ignored if its directory is missing, or fail if
//! `FIREBREAK_UPSTREAM` is set. The test of the console is ignored without Chromium.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests panic on the first unexpected result"
)]
#![allow(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "tests read files, spawn processes and print their progress"
)]

mod harness;
mod support;
mod tiers;
#[path = "../support/large_cluster.rs"]
mod large_cluster;
#[path = "../support/s3.rs"]
mod s3;
#[path = "../support/upstream.rs"]
mod upstream;

mod api;
mod model;
mod guard;
mod backup;
mod run;
mod admit;
mod risk;
mod cluster;
mod server;
mod cli;
mod docs;
mod manifests;
mod releases;

mod benches;
mod playground;
mod soak;

use std::cell::Cell;
use std::process::ExitCode;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use harness::{Binaries, TestCluster, lock};
use libtest_mimic::{Arguments, Trial};
use support::concurrent::{ConcurrentTest, ConcurrentTests};
use support::pool::Pool;

/// A named test or command that needs a cluster.
type Test = (&'static str, fn(&TestCluster));

/// Lists test functions together with their `module::name`.
macro_rules! tests {
    ($($module:path: $($name:ident),+;)+) => {
        &[$($({
            // A macro cannot append to a path.
            use $module as module;
            (concat!(stringify!($module), "::", stringify!($name)), module::$name)
        }),+),+]
    };
}

/// Tests that have exclusive use of a cluster, in the order in which they run.
const TESTS: &[Test] = tests! {
    harness::self_tests: credentials_authenticate_as_the_right_user,
        stateful_set_recreates_a_deleted_pod,
        objects_survive_etcd_and_api_server_restarts,
        stub_crds_match_the_upstream_crds,
        loaded_snapshot_is_not_changed_by_controllers,
        failed_test_leaves_nothing_for_the_next;
    guard::agreement: api_server_and_cli_agree_on_every_example;
    guard::peers: both_check_the_spec_but_only_firebreak_checks_the_impact,
        validating_admission_policies_deny_what_they_can_express;
    cli::console: every_page_and_action_works_in_a_browser;
    server::history: denials_runs_and_notifications_survive_a_change_of_leader;
    server::outcomes: deletion_is_recorded_only_once_it_has_happened;
    server::ports: ordinary_pod_reaches_neither_port;
    guard::maintenance: concurrent_removals_never_add_up_to_a_breach,
        reservations_do_not_hold_up_ordinary_work;
    guard::members: updates_and_removals_never_add_up_to_a_lost_quorum,
        reservation_outlasts_another_slow_webhook,
        stale_replica_decides_from_what_it_last_knew;
    guard::own_removal: removal_of_a_guard_warns_notifies_and_fails_the_doctor;
    guard::slow_server: quorum_holds_while_the_api_server_is_slow,
        on_call_can_work_while_the_api_server_is_slow;
    guard::edition: short_policy_guards_chaos_maintenance_and_data;
    guard::updates: every_kind_of_request_reaches_the_guard_on_updates;
    guard::overrides: on_call_gets_past_a_denial_and_an_administrator_past_an_outage;
    guard::deletions: every_request_gets_its_verdict_and_every_admitted_deletion_finishes,
        claim_stays_guarded_after_its_workload_is_gone;
    guard::kept_volumes: database_comes_back_on_volumes_that_firebreak_can_only_retain,
        claims_deleted_at_the_same_moment_leave_a_quorum;
    guard::secrets: key_of_a_database_stays_until_its_loss_is_confirmed,
        saving_secrets_goes_on_past_one_that_a_prune_has_taken;
    cluster::proxy: notifications_go_through_https_proxy;
    manifests::confinement: stolen_token_cannot_write,
        sync_cannot_undo_a_stop_while_firebreak_is_down;
    manifests::roles: each_role_can_do_its_job_and_nothing_else,
        team_sees_only_its_namespaces;
    docs::set_up: guides_leave_nothing_open;
    admit::identities: approvals_and_exemptions_name_real_users,
        author_needs_what_the_experiment_uses,
        author_is_checked_whatever_the_policies_say;
    guard::bypasses: every_bypass_attempt_is_blocked;
    guard::kill_loop: unreachable_guard_does_not_block_the_controller,
        hanging_guard_does_not_block_the_controller,
        failing_closed_on_updates_causes_repeated_kills;
    guard::controllers: recorded_traffic_is_admitted_under_each_chart,
        ordinary_work_on_a_database_is_not_blocked,
        experiment_is_not_counted_against_itself_under_each_chart,
        operators_delete_their_pods_and_imitators_do_not,
        tenant_with_a_controllers_name_cannot_forge_records,
        repeated_denials_end_and_are_reported,
        failed_authorization_check_starts_no_loop,
        only_declared_chaos_waits_while_firebreak_is_down;
    cli::cli_reads: viewer_gets_verdicts_and_a_snapshot_without_writing;
    cli::credentials: nothing_that_is_written_holds_a_credential;
    cli::doctor: findings_follow_the_installation_and_nothing_is_stored;
    cli::version: server_version_follows_the_installation;
    cluster::client_auth: api_server_client_certificate_is_accepted,
        client_certificate_from_another_ca_is_rejected;
    manifests::install: single_manifest_installs_and_uninstalls_everything,
        webhooks_are_deleted_with_their_owner_namespace,
        overlays_are_accepted,
        service_account_has_least_privilege,
        chart_matches_manifest_and_uninstalls_cleanly,
        cluster_works_and_restarts_while_webhook_is_down;
    manifests::defaults: helm_install_guards_the_cluster_and_uninstall_keeps_the_records,
        kubectl_apply_guards_the_cluster_and_delete_keeps_the_records,
        kustomization_guards_the_cluster_and_delete_keeps_the_records;
    manifests::chart_upgrades: upgrade_from_the_released_chart_is_safe_or_refused;
    docs::quick_start: getting_started_commands_work_as_documented;
    releases::upgrade: user_objects_stay_in_effect_after_upgrade;
    guard::reservations: concurrent_creations_are_admitted_exactly_up_to_the_limit,
        object_denied_by_another_webhook_is_reserved_until_expiry,
        dry_runs_reserve_nothing_and_generated_names_are_reserved,
        orphaned_reservation_does_not_block_its_own_retry;
    guard::end_to_end: admitted_chaos_is_reserved_observed_and_released,
        guard_recovers_from_etcd_and_api_server_outages,
        retry_is_admitted_after_guard_is_killed_before_responding;
    api::policy_forms: short_forms_are_stored_and_mistakes_get_warnings;
    model::profiles: profile_follows_its_custom_resource_and_reports_what_is_missing;
    cluster::restarts: no_review_is_lost_while_replicas_and_certs_are_replaced,
        no_review_is_lost_during_ca_rotation;
    manifests::rbac: every_permission_is_used_and_none_is_missing,
        only_the_lease_is_written_in_steady_state;
    server::audits: reports_follow_their_objects_and_use_every_permission;
    cluster::staleness: stale_cache_fails_closed,
        watches_follow_crd_removal_and_reinstall;
    backup::backups: injection_is_stored_and_idempotent_for_every_sample,
        mutating_webhook_fails_open_unless_configured_otherwise,
        dry_run_has_no_side_effects,
        ambiguous_or_invalid_defaults_are_denied;
    backup::backup_lifecycle: injected_backups_follow_their_owner_through_kubectl_and_helm;
    backup::backup_objects: backup_objects_are_reconciled_and_user_edits_are_kept,
        unprotected_databases_are_reported,
        database_that_missed_its_backups_is_reported_and_gets_them_later;
    backup::storage: storage_is_probed_when_annotated;
    run::restores: drills_respect_crds_rbac_and_quotas_and_leave_nothing;
    backup::gitops: injected_backups_survive_every_write_method;
    guard::drains: deletions_by_users_are_judged_but_controllers_are_trusted,
        drain_retries_while_denied_and_proceeds_when_guard_is_down,
        exemption_of_a_run_covers_its_deletions_and_no_others;
    run::scheduling: emergency_stop_aborts_active_runs_and_skips_new_ones,
        new_leader_does_not_inject_again;
    run::supervise::stops: emergency_stop_ends_the_chaos_of_every_tool_until_resumed,
        stop_all_ends_the_chaos_of_every_tool_while_firebreak_is_down;
    run::supervise::syncs: sync_is_admitted_and_restarts_no_chaos,
        sync_needs_consent_and_no_webhook_for_what_is_unchanged;
    run::supervise::tool_authorization: stop_ends_chaos_and_never_touches_the_child_of_a_running_schedule;
    run::supervise::breaches: breaches_are_aborted_or_reported_and_stalls_are_reported;
    run::native_faults: stress_pod_runs_on_the_pinned_node_and_is_removed,
        stop_reverts_a_scale_down_while_firebreak_is_down;
    run::denials: audited_job_of_a_run_is_listed_once;
    run::suites: thirty_databases_climb_through_a_change_of_leader,
        failures_stop_a_database_and_then_the_suite,
        suite_whose_runs_are_skipped_is_overdue_and_says_so,
        suite_acts_for_its_author_and_follows_its_selection;
    cli::fleet: frozen_cluster_is_reported_and_delays_no_other;
    risk::upgrade_nodes: printed_steps_cause_no_outage_that_they_do_not_announce;
    risk::risks: server_exports_and_notifies_findings,
        view_role_gets_findings_and_one_line_of_unknowns;
    risk::node_loss: members_stay_pending_or_come_back_as_predicted;
    manifests::removal: uninstall_ends_active_runs_first;
    playground: library_runs_and_example_database_recovers_from_pod_deletion;
};

/// Tests that run concurrently on one cluster. They come last, because their runs miss deadlines while
/// other clusters are starting.
const CONCURRENT_TESTS: &[ConcurrentTest] = tests! {
    run::scheduling: deleted_pod_recovers_and_recovery_is_measured,
        chaos_with_forged_run_labels_is_denied,
        deleted_run_is_aborted_and_cleaned_up,
        run_is_skipped_without_permission_to_inject,
        namespace_with_an_active_run_can_be_deleted;
    run::databases: deleted_replica_recovers_and_primary_is_untouched;
    run::aborts: run_can_be_aborted_in_every_phase;
    run::evidence: audit_log_metrics_logs_and_events_match_run_status;
    run::native_faults: scale_fault_removes_pinned_pods_and_restores_them,
        change_left_by_a_deleted_run_is_reverted;
    run::tool_failures: run_outcome_follows_the_pods_whatever_the_tool_reports,
        stuck_revert_is_reported_and_stays_reserved;
};

/// Tests that need upstream data, mostly because backups are not injected under stub CRDs.
/// Each is also listed in [`TESTS`].
const UPSTREAM_TESTS: &[Test] = tests! {
    harness::self_tests: stub_crds_match_the_upstream_crds;
    backup::backups: injection_is_stored_and_idempotent_for_every_sample,
        mutating_webhook_fails_open_unless_configured_otherwise,
        dry_run_has_no_side_effects,
        ambiguous_or_invalid_defaults_are_denied;
    backup::backup_lifecycle: injected_backups_follow_their_owner_through_kubectl_and_helm;
    backup::backup_objects: backup_objects_are_reconciled_and_user_edits_are_kept,
        unprotected_databases_are_reported,
        database_that_missed_its_backups_is_reported_and_gets_them_later;
    backup::gitops: injected_backups_survive_every_write_method;
    manifests::rbac: every_permission_is_used_and_none_is_missing;
    backup::storage: storage_is_probed_when_annotated;
    run::restores: drills_respect_crds_rbac_and_quotas_and_leave_nothing;
};

/// Commands that use a cluster but are not tests.
const COMMANDS: &[Test] = &[
    ("playground", playground::run),
    ("dashboard", playground::dashboard),
    ("latency", benches::latency::run),
    ("opa", benches::opa::run),
    ("reaction", benches::reaction::run),
    ("startup", benches::startup::run),
    ("suite-scale", run::suites::benchmark),
    ("namespace-deletion", guard::deletions::benchmark),
    ("database-records", guard::kept_volumes::benchmark),
    ("node-drain", guard::maintenance::benchmark),
    ("endurance", soak::endurance::run),
    ("schedules", soak::schedules::run),
];

/// How long each test that passed had its cluster.
static DURATIONS: Mutex<Vec<(Duration, &str)>> = Mutex::new(Vec::new());

thread_local! {
    /// Name of the test that this thread runs.
    static CURRENT_TEST: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Fails a test that would not be skipped without the upstream data, even where that is present.
fn assert_declares_upstream() {
    if let Some(name) = CURRENT_TEST.get() {
        assert!(needs_upstream(name), "{name} needs the upstream CRDs; add it to UPSTREAM_TESTS");
    }
}

fn needs_upstream(name: &str) -> bool {
    UPSTREAM_TESTS.iter().any(|(test, _)| *test == name)
}

fn main() -> ExitCode {
    let argument = std::env::args().nth(1).unwrap_or_default();
    if let Some((_, command)) = COMMANDS.iter().find(|(name, _)| *name == argument) {
        return run_command(*command);
    }
    let mut arguments = Arguments::from_args();
    for name in tiers::SHORT_TIER {
        assert!(TESTS.iter().any(|(test, _)| test == name), "the short tier names no test: {name}");
    }
    let selected_concurrent =
        CONCURRENT_TESTS.iter().filter(|(name, _)| is_selected(&arguments, name));
    let concurrent = ConcurrentTests::new(selected_concurrent.copied().collect());
    let exclusive = TESTS.iter().filter(|(name, _)| is_selected(&arguments, name));
    let selected = exclusive.count() + usize::from(!concurrent.is_empty());
    let binaries = if arguments.list || selected == 0 {
        Err("no tests to run".to_owned())
    } else if !is_requested(&arguments) {
        Err("needs a control plane; run `make test-long-cluster`".to_owned())
    } else {
        Binaries::find()
    };
    let size = support::pool::size(selected);
    let pool = Arc::new(binaries.map(|binaries| Pool::new(binaries, size)));
    arguments.test_threads = Some(size);
    let concurrent = Arc::new(concurrent);
    let shared =
        CONCURRENT_TESTS.iter().filter(|(name, _)| tiers::includes(name)).map(|(name, _)| {
            let concurrent = Arc::clone(&concurrent);
            trial(name, &arguments, &pool, move |pool| concurrent.wait(name, pool))
        });
    let exclusive = TESTS
        .iter()
        .filter(|(name, _)| tiers::includes(name))
        .map(|(name, test)| trial(name, &arguments, &pool, |pool| pool.run(*test)));
    let conclusion = libtest_mimic::run(&arguments, exclusive.chain(shared).collect());
    if let Ok(pool) = &*pool {
        pool.shutdown(conclusion.has_failed());
    }
    print_durations();
    conclusion.exit_code()
}

fn print_durations() {
    let mut durations = lock(&DURATIONS);
    durations.sort();
    for (duration, name) in durations.iter().rev() {
        println!("{:>4} s  {name}", duration.as_secs());
    }
}

fn run_command(command: fn(&TestCluster)) -> ExitCode {
    match Binaries::find() {
        Ok(binaries) => {
            let cluster = TestCluster::start(binaries);
            command(&cluster);
            cluster.shutdown(false);
            ExitCode::SUCCESS
        }
        Err(missing) => {
            println!("{missing}");
            ExitCode::FAILURE
        }
    }
}

fn trial(
    name: &'static str,
    arguments: &Arguments,
    pool: &Arc<Result<Pool, String>>,
    test: impl FnOnce(&Pool) + Send + 'static,
) -> Trial {
    let skipped = skip_reason(name, arguments, pool.as_ref().as_ref().err());
    if let Some(reason) = skipped.filter(|_| !arguments.list && is_selected(arguments, name)) {
        // `tests/runner` reads this line.
        println!("skipped {name}: {reason}");
    }
    let pool = Arc::clone(pool);
    let run = move || {
        CURRENT_TEST.set(Some(name));
        let started = Instant::now();
        test(pool.as_ref().as_ref()?);
        lock(&DURATIONS).push((started.elapsed(), name));
        Ok(())
    };
    Trial::test(name, run).with_ignored_flag(skipped.is_some())
}

/// Returns why a test does not run. `missing` is the reason why there is no control plane.
fn skip_reason<'a>(
    name: &str,
    arguments: &Arguments,
    missing: Option<&'a String>,
) -> Option<&'a str> {
    let is_required = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
    match missing {
        Some(missing) if !is_required || !is_requested(arguments) => Some(missing),
        _ if name.starts_with("cli::console::") && !cli::console::has_browser() => {
            Some("needs chromium")
        }
        _ => is_ignored_for_upstream(name).then_some("needs upstream"),
    }
}

/// Whether a test needs upstream data that is missing, and that `FIREBREAK_UPSTREAM` does not
/// require.
fn is_ignored_for_upstream(name: &str) -> bool {
    needs_upstream(name) && upstream::configured().is_none() && !upstream::dir().is_dir()
}

/// Whether a test is in the selected tier, and matches the filters on the command line.
fn is_selected(arguments: &Arguments, name: &str) -> bool {
    let matches = |filter: &String| {
        if arguments.exact { name == filter } else { name.contains(filter.as_str()) }
    };
    tiers::includes(name)
        && arguments.filter.as_ref().is_none_or(matches)
        && !arguments.skip.iter().any(matches)
}

/// Whether a tier or a name was given. A plain `cargo test` must not build a control plane unasked.
fn is_requested(arguments: &Arguments) -> bool {
    arguments.filter.is_some() || std::env::var_os("FIREBREAK_TIER").is_some()
}
