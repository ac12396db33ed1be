//! Every family of metrics, in one table: what is registered and what `docs/metrics.md` lists.

/// What a family counts with.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Kind {
    /// A number that only grows.
    Counter,
    /// A number that is set.
    Gauge,
    /// The same, told by the leader alone.
    ByLeader,
    /// Durations in seconds, sorted into these buckets.
    Histogram(&'static [f64]),
}

/// A family of series.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// Its name, with the unit.
    pub name: &'static str,
    /// What it counts with.
    pub kind: Kind,
    /// Its labels.
    pub labels: &'static [&'static str],
    /// What it means.
    pub help: &'static str,
}

/// Seconds of something that takes microseconds to milliseconds.
const QUICK: &[f64] = &[
    0.000_01, 0.000_025, 0.000_05, 0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025,
    0.05, 0.1, 0.25, 1.0,
];

/// Seconds of waiting for requests to the API server, up to when a review is denied.
const WAITS: &[f64] = &[
    0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 3.0,
];

/// Seconds of something that takes seconds to minutes.
const SHORT: &[f64] = &[1.0, 2.0, 5.0, 10.0, 15.0, 30.0, 60.0, 120.0, 300.0, 600.0];

/// Seconds of a run, or of a part of it.
const LONG: &[f64] = &[
    5.0, 15.0, 30.0, 60.0, 120.0, 180.0, 300.0, 600.0, 900.0, 1800.0, 3600.0, 7200.0,
];

/// Seconds until recovery, with the objectives that people have.
const RECOVERY: &[f64] = &[
    5.0, 15.0, 30.0, 60.0, 90.0, 120.0, 180.0, 300.0, 600.0, 900.0, 1800.0,
];

macro_rules! families {
    ($($(#[$doc:meta])* $family:ident => $name:literal, $kind:expr, [$($label:literal),*], $help:literal;)+) => {
        /// A family of metrics.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Family {
            $($(#[$doc])* $family,)+
        }

        impl Family {
            /// Each of them, in their order.
            pub const ALL: &'static [Self] = &[$(Self::$family,)+];
        }

        /// What each of them is, in the same order.
        pub const FAMILIES: &[Row] = &[$(Row {
            name: $name,
            kind: $kind,
            labels: &[$($label),*],
            help: $help,
        },)+];
    };
}

families! {
    /// The program.
    Build => "firebreak_build_info", Kind::Gauge, ["version", "tzdata"],
        "1, with the version of the program and of its database of time zones.";
    /// Whether this replica leads.
    Leader => "firebreak_leader", Kind::Gauge, [],
        "1 while this replica leads, else 0.";
    /// Requests for a verdict.
    Verdicts => "firebreak_admission_requests_total", Kind::Counter,
        ["kind", "operation", "decision", "dry_run"],
        "Requests that were judged, or passed because they inject nothing, by the kind of their object.";
    /// Violations of policies.
    Violations => "firebreak_violations_total", Kind::Counter, ["policy", "reason", "enforcement"],
        "Violations found in requests, dry runs left out; exempted ones count as Exempted.";
    /// Time of an answer.
    Answers => "firebreak_admission_duration_seconds", Kind::Histogram(QUICK), ["webhook"],
        "From a body that was read to the answer, with what is reserved meanwhile.";
    /// Time of a verdict.
    Decisions => "firebreak_decision_duration_seconds", Kind::Histogram(QUICK), [],
        "What one verdict takes without anything that is reserved.";
    /// Bodies that are no review.
    Refused => "firebreak_admission_refused_total", Kind::Counter, ["webhook"],
        "Bodies that cannot be read as a review. What was to be judged is denied.";
    /// Requests without a verdict.
    Unanswered => "firebreak_admission_unanswered_total", Kind::Counter, ["reason"],
        "Requests that got no verdict: Busy, Late, Failed, or of a caller whose certificate has another Name. Those that need no answer went ahead.";
    /// Waiting for ledgers.
    Turns => "firebreak_reservation_wait_seconds", Kind::Histogram(WAITS), [],
        "How long a request waited for its turn at the ledgers that it writes, behind others that this replica answers.";
    /// Writes of ledgers that others came before.
    Conflicts => "firebreak_reservation_conflicts_total", Kind::Counter, [],
        "Writes of ledgers that were tried again because somebody else wrote first.";
    /// Exemptions used.
    Exempted => "firebreak_exemption_uses_total", Kind::Counter, ["exemption"],
        "Requests that were admitted because of an exemption, by this replica.";
    /// Reviews that are recorded.
    Recorded => "firebreak_recorded_reviews_total", Kind::Counter, ["outcome"],
        "Reviews that were to be recorded, by what became of that: Written, Dropped because too many waited, or Failed.";
    /// Age of what is known.
    Staleness => "firebreak_watch_staleness_seconds", Kind::Gauge, [],
        "How long ago the watch that is furthest behind was last known to be right.";
    /// How right our clock is.
    ClockSkew => "firebreak_clock_skew_seconds", Kind::Gauge, [],
        "How far the clock of this replica is ahead of the API server's, when it last stored how far a run is.";
    /// The end of the certificate.
    Certificate => "firebreak_webhook_certificate_expiry_timestamp_seconds", Kind::Gauge, [],
        "When the certificate that is presented ends, in seconds since 1970; absent while there is none.";
    /// Databases that were written.
    Injections => "firebreak_backup_injections_total", Kind::Counter, ["kind", "outcome"],
        "Databases that were written, by what became of their backups.";
    /// Databases without backups.
    Unprotected => "firebreak_unprotected_databases", Kind::ByLeader, ["defaults"],
        "Databases that BackupDefaults are for and that have no backups, or may have none.";
    /// Databases with backups of ours.
    Protected => "firebreak_injected_databases", Kind::ByLeader, ["defaults"],
        "Databases that have their backups by BackupDefaults.";
    /// What audits say.
    AuditResults => "firebreak_audit_results", Kind::ByLeader, ["policy", "result"],
        "Results of the last audit: what each policy says of what stands in the cluster.";
    /// The last audit.
    Audited => "firebreak_last_audit_timestamp_seconds", Kind::ByLeader, [],
        "When the last audit began, in seconds since 1970; absent while there is none.";
    /// What audits do not report.
    AuditLeftOut => "firebreak_audit_reports_left_out", Kind::ByLeader, [],
        "Objects without a report because there are too many; those of which worse is said have one.";
    /// What the clock says.
    Clock => "firebreak_clock_timestamp_seconds", Kind::Gauge, [],
        "What the clock of this replica said when it was asked, in seconds since 1970.";
    /// Runs that are over.
    Runs => "firebreak_runs_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Runs of sanctioned experiments, by how they ended.";
    /// Why runs ended.
    Reasons => "firebreak_run_reasons_total", Kind::Counter, ["outcome", "reason"],
        "Runs of all experiments, by how they ended and why.";
    /// How long runs take.
    RunTime => "firebreak_run_duration_seconds", Kind::Histogram(LONG), ["fault", "outcome"],
        "From when a run was made until it was known how it ended.";
    /// How long phases take.
    PhaseTime => "firebreak_run_phase_duration_seconds", Kind::Histogram(LONG), ["phase"],
        "How long runs were in each phase.";
    /// Recoveries that were awaited.
    Recoveries => "firebreak_recoveries_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Recoveries that were awaited: InTime, Late (or not at all), or Unseen.";
    /// How long recovery takes.
    RecoveryTime => "firebreak_recovery_seconds", Kind::Histogram(RECOVERY),
        ["namespace", "experiment", "database", "fault"],
        "How long recovery took at most, where there was one.";
    /// How long it takes until anybody notices.
    Detection => "firebreak_detection_seconds", Kind::Histogram(SHORT),
        ["namespace", "experiment", "database", "fault"],
        "From when the fault was in effect until a probe failed.";
    /// Time without writes.
    Downtime => "firebreak_downtime_seconds_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "For how long nothing could be written, or a probe got no good answer.";
    /// Data that was lost.
    DataLoss => "firebreak_data_loss_bytes_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Data that was acknowledged and is lost, where that is measured.";
    /// Runs that found data to be wrong.
    Inconsistencies => "firebreak_data_inconsistencies_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Runs that found data to be lost, doubled or different.";
    /// More than one writable member.
    SplitBrains => "firebreak_split_brain_events_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "How often more than one member took writes, where that is measured.";
    /// Primaries that became others.
    RoleChanges => "firebreak_role_changes_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Runs in which another member took over the writes, where it is told who takes them.";
    /// How long that takes.
    RoleChangeTime => "firebreak_role_change_seconds", Kind::Histogram(RECOVERY),
        ["namespace", "experiment", "database", "fault"],
        "From when the fault was in effect until another member was seen to take the writes.";
    /// What probes asked.
    ProbeRequests => "firebreak_probe_requests_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "How often the probes of http, tcp and sql were asked, by whether the answer was Good or Failed.";
    /// Faults that were injected, or not.
    Faults => "firebreak_injections_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Faults that were to be injected: Confirmed, Unconfirmed, Failed (by the word of the tool), or NotMade.";
    /// Pods that were hit.
    Victims => "firebreak_pods_affected_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Pods that were hit; where nothing but the word of the tool shows the fault, those that it was aimed at.";
    /// Runs that were aborted.
    Aborts => "firebreak_aborts_total", Kind::Counter, ["reason"],
        "Faults that were ended before their time, by why.";
    /// How long it takes to abort.
    AbortTime => "firebreak_abort_latency_seconds", Kind::Histogram(SHORT), [],
        "From the decision to abort until nothing of the fault was left.";
    /// Faults that were ended.
    Reverts => "firebreak_reverts_total", Kind::Counter, ["outcome"],
        "Faults of which nothing is left (Reverted), and how often one did not end in time (Stuck).";
    /// What was looked at before.
    Checks => "firebreak_preflight_checks_total", Kind::Counter, ["check", "result"],
        "What was looked at before faults, as it was when the looking ended.";
    /// Backups before faults.
    Backups => "firebreak_backups_total", Kind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Backups before faults: Made, Fresh (the newest was new enough), or Failed.";
    /// What became of ticks.
    Ticks => "firebreak_schedule_ticks_total", Kind::Counter,
        ["namespace", "experiment", "outcome"],
        "Ticks of schedules: Started, Missed while nobody was there, or the reason for which they started nothing.";
    /// Where open runs are.
    Phase => "firebreak_run_phase", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "phase"],
        "1 for the phase in which an open run is, 0 for the others.";
    /// When faults end.
    FaultEnd => "firebreak_run_fault_end_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run"],
        "When the fault that is in effect ends, in seconds since 1970.";
    /// When runs were last watched.
    Watched => "firebreak_run_watched_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run"],
        "When the watch over a fault that is in effect last saw all that it needs, in seconds since 1970.";
    /// What probes say.
    ProbeSuccess => "firebreak_probe_success", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "probe"],
        "1 while what a probe of an open run says is good, else 0.";
    /// How long probes wait.
    ProbeLatency => "firebreak_probe_latency_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "share"],
        "Within which time that share of the answers to probes of an open run came, from its beginning.";
    /// Members that are healthy.
    Healthy => "firebreak_healthy_members", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Healthy members of what the experiment is aimed at.";
    /// Members that must be healthy.
    Minimum => "firebreak_minimum_members", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "How many of them must be healthy while it runs.";
    /// Members that should be there.
    Desired => "firebreak_desired_members", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "How many of them there should be.";
    /// How far replicas lag behind.
    Lag => "firebreak_replication_lag_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "How far a replica lags behind, where its operator tells.";
    /// The newest backup.
    Backup => "firebreak_last_backup_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "When the newest backup was finished, in seconds since 1970; absent where none is known.";
    /// Faults that do not end.
    Stuck => "firebreak_cleanup_stuck", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Open runs whose fault does not end.";
    /// The newest run that is over.
    LastRun => "firebreak_last_run_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault", "outcome", "reason"],
        "When the newest run ended that was not skipped, in seconds since 1970.";
    /// The newest recovery.
    LastRecovery => "firebreak_last_recovery_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "How long recovery took at most in that run.";
    /// By when it had to be over.
    Deadline => "firebreak_recovery_deadline_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "How long it might take in that run.";
    /// The newest score.
    Score => "firebreak_resilience_score_ratio", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "The share of what was looked at that was good in that run.";
    /// The newest time without writes.
    LastDowntime => "firebreak_last_downtime_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "For how long nothing could be written in that run, or a probe got no good answer.";
    /// The newest share of good answers.
    LastSuccess => "firebreak_last_probe_success_ratio", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "The share of requests of probes that were answered well in that run.";
    /// The newest drop of throughput.
    Drop => "firebreak_throughput_drop_ratio", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "By which share probes got fewer answers than before in that run, where that is measured.";
    /// The newest lag.
    LagPeak => "firebreak_replication_lag_peak_seconds", Kind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "The longest lag of a replica in that run, where that is measured.";
    /// When experiments were made.
    Created => "firebreak_schedule_created_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment"],
        "When an experiment was made, in seconds since 1970.";
    /// The next tick.
    NextTick => "firebreak_schedule_next_tick_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment"],
        "The next tick of its schedules, in seconds since 1970; absent while it is suspended or has none.";
    /// The last tick.
    LastTick => "firebreak_schedule_last_tick_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment"],
        "The newest tick that was dealt with, whether it started a run or not, in seconds since 1970.";
    /// The last run that passed.
    LastPass => "firebreak_schedule_last_success_timestamp_seconds", Kind::ByLeader,
        ["namespace", "experiment"],
        "When the newest run ended that passed, in seconds since 1970; absent where none is kept.";
    /// How often it ticks.
    Period => "firebreak_schedule_period_seconds", Kind::ByLeader, ["namespace", "experiment"],
        "How far the next ticks of its schedules are apart on average.";
    /// Schedules that start nothing.
    Suspended => "firebreak_schedule_suspended", Kind::ByLeader, ["namespace", "experiment"],
        "1 while it is suspended, else 0.";
    /// Scenarios that are covered.
    Coverage => "firebreak_scenario_coverage_ratio", Kind::ByLeader, ["namespace"],
        "Of the disaster-recovery scenarios that experiments are for, the share that a run has passed which is kept.";
    /// Emergency stops.
    Stopped => "firebreak_emergency_stop_engaged", Kind::ByLeader, [],
        "1 while there is an EmergencyStop, or nobody can tell whether there is one, else 0.";
    /// The oldest emergency stop.
    StoppedSince => "firebreak_emergency_stop_timestamp_seconds", Kind::ByLeader, [],
        "When the oldest EmergencyStop was made, in seconds since 1970; absent while there is none.";
    /// What is promised.
    Reservations => "firebreak_reservations", Kind::ByLeader, ["database", "state"],
        "What experiments are promised of a database or workload, by where each promise is in its life.";
    /// What was left behind.
    Orphans => "firebreak_orphans", Kind::ByLeader, ["kind"],
        "Objects of runs that are over which could not be removed, and what others say is chaos and is older than an hour.";
    /// Accounts that write like a chaos tool's controller and are not recognized as one.
    UnrecognizedController => "firebreak_unrecognized_controller_timestamp_seconds", Kind::Gauge, ["account", "cause"],
        "When an account last updated the status of a chaos object without being recognized as its controller, in seconds since 1970. The cause is RepeatedDenials or AuthorizationFailed.";
}
