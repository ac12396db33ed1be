//! End-to-end tests against a real control plane, with the guard (the validating webhook) in its
//! admission chain.
//!
//! `cargo test --test cluster` runs all tests. An argument after `--` filters them by name, or
//! selects one of these commands:
//!
//! - `playground` leaves a cluster running for manual testing.
//! - `dashboard` does the same, with a Prometheus that scrapes firebreak.
//! - `latency` (with `--release`) measures the latency that the guard adds to a create request.
//! - `startup` (with `--release`) measures the time until the guard is ready.
//! - `endurance` (with `--release`) sends 100 create requests per second while each component fails
//!   in turn.
//! - `schedules` runs experiments every minute while leaders are killed.
//!
//! Building the control plane requires Go. Without Go the tests are ignored, or fail if `CI` is
//! set.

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

mod aborts;
mod agreement;
mod audits;
mod backups;
mod backup_dependencies;
mod basics;
#[allow(
    dead_code,
    unused_imports,
    reason = "the harness has helpers that no test uses yet"
)]
mod harness;
mod bypasses;
#[path = "../../benches/cluster/mod.rs"]
mod cluster;
mod backup_objects;
mod controllers;
mod databases;
mod drains;
mod endurance;
mod evidence;
mod quick_start;
mod gitops;
mod install;
mod kill_loop;
mod latency;
mod support;
mod tool_failures;
mod native_faults;
mod peers;
mod playground;
mod cli_reads;
mod removal;
mod reservations;
mod restarts;
mod rbac;
#[path = "../support/s3.rs"]
mod s3;
mod schedules;
mod scheduling;
mod client_auth;
mod staleness;
mod startup;
mod storage;
mod upgrade;
mod end_to_end;

use std::process::ExitCode;
use std::sync::Arc;

use harness::{Bed, Programs};
use libtest_mimic::{Arguments, Trial};
use support::concurrent::{Shared, Together};

/// A named test or command that needs a cluster.
type Test = (&'static str, fn(&Bed));

/// Lists test functions together with their `module::name`.
macro_rules! tests {
    ($($module:ident: $($name:ident),+;)+) => {
        &[$($((concat!(stringify!($module), "::", stringify!($name)), $module::$name)),+),+]
    };
}

/// Tests that have exclusive use of a cluster, in the order in which they run.
const TESTS: &[Test] = tests! {
    basics: accounts_are_who_they_say, pods_of_a_stateful_set_come_back,
        what_is_stored_outlives_etcd_and_the_api_server, stand_ins_are_named_as_the_real_kinds,
        a_recorded_cluster_stays_as_it_was;
    agreement: every_example_gets_the_same_verdict_from_the_api_server;
    peers: what_stands_in_the_text_both_deny_and_what_comes_of_it_the_guard_alone,
        what_a_validating_admission_policy_can_say_it_says;
    bypasses: every_way_around_the_guard_is_closed;
    kill_loop: a_guard_that_is_away_holds_up_no_controller,
        a_guard_that_never_answers_holds_up_no_controller,
        a_registration_that_fails_closed_on_updates_would_kill_again;
    controllers: recorded_traffic_is_admitted_under_each_chart,
        an_experiment_is_not_counted_against_itself_under_each_chart, operators_delete_their_pods_and_imitators_do_not,
        tenant_with_a_controllers_name_cannot_forge_records, repeated_denials_end_and_are_reported,
        failed_authorization_check_starts_no_loop, only_declared_chaos_waits_while_firebreak_is_down;
    cli_reads: who_may_only_look_gets_verdicts_and_a_snapshot_and_writes_nothing;
    client_auth: the_api_server_shows_who_it_is, somebody_else_is_not_answered;
    install: one_file_installs_everything_and_removes_it, the_cluster_goes_on_and_starts_anew_while_nobody_answers,
        webhooks_go_with_the_namespace_that_owns_them, overlays_are_accepted,
        the_account_may_do_what_it_needs_and_no_more, the_chart_installs_the_same_and_leaves_nothing;
    quick_start: the_pages_for_who_begins_do_what_they_say;
    upgrade: what_people_have_written_stays_in_force;
    reservations: of_two_hundred_at_once_exactly_as_many_are_admitted_as_fit,
        a_dry_run_leaves_the_ledger_as_it_is_and_generated_names_are_held,
        a_guard_that_dies_before_it_answers_leaves_a_ghost_that_its_client_does_not_meet,
        what_somebody_else_refuses_is_held_until_it_cannot_come_any_more;
    end_to_end: what_is_admitted_is_reserved_seen_and_released,
        it_gets_over_outages_of_etcd_and_of_the_api_server,
        a_guard_killed_before_its_answer_arrives_leaves_nothing_in_the_way;
    restarts: no_review_is_lost_while_replicas_and_files_are_replaced,
        no_review_is_lost_while_the_leader_has_a_new_authority_sign;
    rbac: each_right_is_used_and_none_is_missing, at_rest_only_the_lease_is_written;
    audits: reports_come_change_and_go_with_their_objects_and_each_right_is_used;
    staleness: what_is_out_of_sight_for_too_long_is_not_judged_by, kinds_that_come_and_go_are_seen_as_they_do;
    backups: every_sample_database_keeps_what_it_is_given_and_is_given_it_once,
        a_database_is_created_while_nobody_answers_unless_that_was_chosen, a_dry_run_leaves_nothing,
        defaults_that_tie_are_refused;
    backup_objects: objects_that_make_backups_come_and_go_and_what_others_wrote_stays,
        what_has_no_backups_is_said;
    storage: it_is_tried_where_that_is_wanted;
    gitops: backups_stay_whoever_writes_the_database;
    drains: people_are_judged_and_whoever_runs_the_cluster_is_not,
        a_drain_tries_again_while_it_is_denied_and_goes_on_when_the_guard_is_away;
    scheduling: an_emergency_stop_ends_what_runs_and_nothing_starts,
        the_next_leader_does_not_inject_what_the_last_one_has;
    native_faults: a_node_is_put_under_load_and_relieved;
    removal: what_runs_is_ended_before_the_program_is_gone;
    playground: a_pod_of_the_example_database_is_deleted_and_its_recovery_is_measured;
};

/// Tests that run concurrently on one cluster, after all others.
const TOGETHER: &[Shared] = tests! {
    scheduling: a_pod_is_deleted_comes_back_and_its_recovery_is_measured,
        what_only_says_that_it_is_of_a_run_is_denied, a_run_that_is_deleted_is_ended_and_leaves_nothing,
        nothing_is_injected_by_who_may_not, a_namespace_goes_although_something_runs_in_it;
    databases: a_replica_dies_and_comes_back_and_the_primary_stays;
    aborts: a_run_can_be_ended_in_every_phase;
    evidence: what_is_told_of_a_run_agrees_with_its_status;
    native_faults: a_workload_has_fewer_pods_for_a_while, what_a_run_has_changed_that_is_gone_is_put_back;
    tool_failures: a_run_ends_as_its_pods_say_whatever_its_tool_does, what_does_not_end_is_told_and_kept_until_it_has;
};

/// Commands that use a cluster but are not tests.
const COMMANDS: &[Test] = &[
    ("playground", playground::run),
    ("dashboard", playground::dashboard),
    ("latency", latency::run),
    ("startup", startup::run),
    ("endurance", endurance::run),
    ("schedules", schedules::run),
];

fn main() -> ExitCode {
    let word = std::env::args().nth(1).unwrap_or_default();
    if let Some((_, done)) = COMMANDS.iter().find(|(name, _)| *name == word) {
        return with_a_bed(*done);
    }
    let mut arguments = Arguments::from_args();
    let others = TOGETHER
        .iter()
        .filter(|(name, _)| is_wanted(&arguments, name));
    let together = Together::new(others.copied().collect());
    let alone = TESTS.iter().filter(|(name, _)| is_wanted(&arguments, name));
    let wanted = alone.count() + usize::from(!together.is_empty());
    let programs = if arguments.list || wanted == 0 {
        Err("no tests to run".to_owned())
    } else {
        Programs::find()
    };
    let missing = programs.as_ref().err().cloned();
    if let (Some(missing), true) = (&missing, wanted > 0 && !arguments.list) {
        println!("NO TEST CLUSTER AVAILABLE: {missing}");
    }
    if let Ok(programs) = programs {
        support::pool::start(&programs, support::pool::wanted(wanted));
    }
    // Each test has exclusive use of a cluster.
    arguments.test_threads = Some(support::pool::wanted(wanted));
    let together = Arc::new(together);
    let shared = TOGETHER.iter().map(|(name, _)| {
        let together = Arc::clone(&together);
        trial(name, missing.clone(), move |bed| together.wait(name, bed))
    });
    let trials = TESTS
        .iter()
        .map(|(name, test)| trial(name, missing.clone(), *test));
    let conclusion = libtest_mimic::run(&arguments, trials.chain(shared).collect());
    support::pool::end(conclusion.has_failed());
    conclusion.exit_code()
}

fn with_a_bed(done: fn(&Bed)) -> ExitCode {
    match Programs::find() {
        Ok(programs) => {
            let bed = Bed::start(programs, 0);
            done(&bed);
            bed.end(false);
            ExitCode::SUCCESS
        }
        Err(missing) => {
            println!("{missing}");
            ExitCode::FAILURE
        }
    }
}

fn trial(
    name: &str,
    missing: Option<String>,
    test: impl FnOnce(&'static Bed) + Send + 'static,
) -> Trial {
    let must = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
    let ignored = missing.is_some() && !must;
    let run = move || match missing {
        None => {
            test(*support::pool::take());
            Ok(())
        }
        Some(missing) => Err(missing.into()),
    };
    Trial::test(name, run).with_ignored_flag(ignored)
}

/// Whether a test matches the filters on the command line.
fn is_wanted(arguments: &Arguments, name: &str) -> bool {
    let matches = |word: &String| {
        if arguments.exact {
            name == word
        } else {
            name.contains(word.as_str())
        }
    };
    arguments.filter.as_ref().is_none_or(matches) && !arguments.skip.iter().any(matches)
}
