//! Table of all metric families. It drives both registration and `docs/reference/metrics.md`.

/// Type of a metric family.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum MetricKind {
    /// A monotonically increasing counter.
    Counter,
    /// A gauge.
    Gauge,
    /// A gauge that only the leader reports.
    ByLeader,
    /// A histogram of durations in seconds, with these buckets.
    Histogram(&'static [f64]),
}

/// Definition of a metric family.
#[derive(Debug, Clone, Copy)]
pub struct FamilyInfo {
    /// Name, including the unit.
    pub name: &'static str,
    /// Metric type.
    pub kind: MetricKind,
    /// Label names.
    pub labels: &'static [&'static str],
    /// Help text.
    pub help: &'static str,
}

/// Buckets for operations that take microseconds to milliseconds.
const LATENCY_BUCKETS: &[f64] = &[
    0.000_01, 0.000_025, 0.000_05, 0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025,
    0.05, 0.1, 0.25, 1.0,
];

/// Buckets for waits on API requests, up to the point where a review is denied.
const WAIT_BUCKETS: &[f64] =
    &[0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 3.0];

/// Buckets for durations of seconds to minutes.
const SHORT_BUCKETS: &[f64] = &[1.0, 2.0, 5.0, 10.0, 15.0, 30.0, 60.0, 120.0, 300.0, 600.0];

/// Buckets for a run or one of its phases.
const RUN_BUCKETS: &[f64] =
    &[5.0, 15.0, 30.0, 60.0, 120.0, 180.0, 300.0, 600.0, 900.0, 1800.0, 3600.0, 7200.0];

/// Buckets for recovery times, aligned with common objectives.
const RECOVERY_BUCKETS: &[f64] =
    &[5.0, 15.0, 30.0, 60.0, 90.0, 120.0, 180.0, 300.0, 600.0, 900.0, 1800.0];

macro_rules! families {
    ($($family:ident => $name:literal, $kind:expr, [$($label:literal),*], $help:literal;)+) => {
        /// Identifies a metric family.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Family {
            $(#[doc = $help] $family,)+
        }

        impl Family {
            /// All families, in declaration order.
            pub const ALL: &'static [Self] = &[$(Self::$family,)+];
        }

        /// Definitions of all families, in the order of [`Family::ALL`].
        pub const FAMILIES: &[FamilyInfo] = &[
            $(FamilyInfo { name: $name, kind: $kind, labels: &[$($label),*], help: $help },)+
        ];
    };
}

families! {
    Build => "firebreak_build_info", MetricKind::Gauge, ["version", "tzdata"],
        "Always 1, labelled with the versions of firebreak and of its time zone database.";
    Leader => "firebreak_leader", MetricKind::Gauge, [],
        "1 if this replica is the leader, 0 otherwise.";
    Verdicts => "firebreak_admission_requests_total", MetricKind::Counter,
        ["kind", "operation", "decision", "dry_run"],
        "Number of validating admission requests, by object kind, operation and decision. Pass means that the request injects no fault and was allowed without being judged.";
    Violations => "firebreak_violations_total", MetricKind::Counter, ["policy", "reason", "enforcement"],
        "Number of policy violations found in admission requests, excluding dry runs. Violations covered by an Exemption have the enforcement Exempted.";
    Answers => "firebreak_admission_duration_seconds", MetricKind::Histogram(LATENCY_BUCKETS), ["webhook"],
        "Time from reading the body of an admission request to the response, including ledger reservations.";
    Decisions => "firebreak_decision_duration_seconds", MetricKind::Histogram(LATENCY_BUCKETS), [],
        "Time to compute one verdict, excluding ledger reservations.";
    Refused => "firebreak_admission_refused_total", MetricKind::Counter, ["webhook"],
        "Number of malformed requests whose body could not be parsed as an AdmissionReview. The validating webhook denies them, and the mutating webhook leaves the object unchanged. Policy denials are not counted here.";
    Unanswered => "firebreak_admission_unanswered_total", MetricKind::Counter, ["reason"],
        "Number of admission requests that got an HTTP error instead of a verdict, by reason: Busy (too many requests in flight), Late (timed out), Failed (the handler panicked) or Name (the client certificate has no accepted name). The API server admits such a request unchecked if the webhook's failurePolicy is Ignore.";
    RefusedConnections => "firebreak_refused_connections_total", MetricKind::Counter, ["port"],
        "Number of connections that were closed without a response because they came from an ordinary pod, by port: webhook or ops. The log names the pod.";
    Turns => "firebreak_reservation_wait_seconds", MetricKind::Histogram(WAIT_BUCKETS), [],
        "Time that an admission request waited to write its ledgers, queued behind other requests on this replica.";
    Conflicts => "firebreak_reservation_conflicts_total", MetricKind::Counter, [],
        "Number of ledger writes that were retried because of a conflicting write.";
    Exempted => "firebreak_exemption_uses_total", MetricKind::Counter, ["exemption"],
        "Number of requests that this replica admitted because of an Exemption.";
    Recorded => "firebreak_recorded_reviews_total", MetricKind::Counter, ["outcome"],
        "Number of admission reviews submitted for recording, by outcome: Written, Dropped (the queue was full) or Failed.";
    Staleness => "firebreak_watch_staleness_seconds", MetricKind::Gauge, [],
        "Time since the stalest watch was last known to be up to date.";
    ClockSkew => "firebreak_clock_skew_seconds", MetricKind::Gauge, [],
        "Offset of this replica's clock from the API server's, measured when it last wrote the status of a run. Positive if this replica is ahead.";
    Certificate => "firebreak_webhook_certificate_expiry_timestamp_seconds", MetricKind::Gauge, [],
        "Unix time at which the serving certificate expires. Absent if no certificate is loaded.";
    Injections => "firebreak_backup_injections_total", MetricKind::Counter, ["kind", "outcome"],
        "Number of database creates and updates seen by the mutating webhook, by outcome: Injected if backup defaults were added, otherwise the reason why they were not.";
    Unprotected => "firebreak_unprotected_databases", MetricKind::ByLeader, ["defaults"],
        "Number of databases selected by a BackupDefaults that have no backups, or might have none.";
    Protected => "firebreak_injected_databases", MetricKind::ByLeader, ["defaults"],
        "Number of databases whose backups were configured by a BackupDefaults.";
    AuditResults => "firebreak_audit_results", MetricKind::ByLeader, ["policy", "result"],
        "Number of results in the last audit of existing objects, by policy and result.";
    Audited => "firebreak_last_audit_timestamp_seconds", MetricKind::ByLeader, [],
        "Unix time at which the last audit started. Absent before the first audit.";
    AuditLeftOut => "firebreak_audit_reports_left_out", MetricKind::ByLeader, [],
        "Number of objects that have no audit report because the limit on reports was reached. Objects with worse results are reported first.";
    Clock => "firebreak_clock_timestamp_seconds", MetricKind::Gauge, [],
        "Unix time on this replica's clock at the time of the scrape.";
    Runs => "firebreak_runs_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Number of finished runs of a SanctionedExperiment, by outcome.";
    Reasons => "firebreak_run_reasons_total", MetricKind::Counter, ["outcome", "reason"],
        "Number of finished runs across all experiments, by outcome and reason.";
    RunTime => "firebreak_run_duration_seconds", MetricKind::Histogram(RUN_BUCKETS), ["fault", "outcome"],
        "Time from the creation of a run until its outcome was known.";
    PhaseTime => "firebreak_run_phase_duration_seconds", MetricKind::Histogram(RUN_BUCKETS), ["phase"],
        "Time that runs spent in each phase.";
    Recoveries => "firebreak_recoveries_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Number of recoveries after a fault, by outcome: InTime, Late (after the deadline, or never) or Unseen (not observed well enough to decide).";
    RecoveryTime => "firebreak_recovery_seconds", MetricKind::Histogram(RECOVERY_BUCKETS),
        ["namespace", "experiment", "database", "fault"],
        "Upper bound on the recovery time, for runs whose target recovered.";
    Detection => "firebreak_detection_seconds", MetricKind::Histogram(SHORT_BUCKETS),
        ["namespace", "experiment", "database", "fault"],
        "Time from the fault taking effect until the first probe failure.";
    Downtime => "firebreak_downtime_seconds_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Total time during runs in which writes were unavailable or a probe was failing.";
    DataLoss => "firebreak_data_loss_bytes_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Bytes of acknowledged writes that were lost, for runs that measure it.";
    Inconsistencies => "firebreak_data_inconsistencies_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Number of runs that found lost, duplicated or diverging data.";
    SplitBrains => "firebreak_split_brain_events_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Number of times that more than one member accepted writes, for runs that measure it.";
    RoleChanges => "firebreak_role_changes_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Number of runs in which another member became the primary, for targets whose primary is known.";
    RoleChangeTime => "firebreak_role_change_seconds", MetricKind::Histogram(RECOVERY_BUCKETS),
        ["namespace", "experiment", "database", "fault"],
        "Time from the fault taking effect until another member was observed as the primary.";
    ProbeRequests => "firebreak_probe_requests_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Number of requests sent by http, tcp and sql probes, by outcome: Good or Failed.";
    Faults => "firebreak_injections_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Number of faults that have ended, by outcome: Confirmed (its effect was seen), Unconfirmed (it was not), Failed (as reported by the chaos tool) or NotMade (the fault was never created).";
    Victims => "firebreak_pods_affected_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault"],
        "Number of pods affected by faults. If only the chaos tool's report confirms a fault, the targeted pods are counted.";
    Aborts => "firebreak_aborts_total", MetricKind::Counter, ["reason"],
        "Number of faults that were aborted before their planned end, by reason.";
    AbortTime => "firebreak_abort_latency_seconds", MetricKind::Histogram(SHORT_BUCKETS), [],
        "Time from the decision to abort until the fault was fully reverted.";
    Reverts => "firebreak_reverts_total", MetricKind::Counter, ["outcome"],
        "Number of fault reverts, by outcome: Reverted (completed) or Stuck (did not complete in time).";
    Checks => "firebreak_preflight_checks_total", MetricKind::Counter, ["check", "result"],
        "Number of pre-flight checks, by check and by its result at the end of the Preflight phase.";
    Backups => "firebreak_backups_total", MetricKind::Counter,
        ["namespace", "experiment", "database", "fault", "outcome"],
        "Number of backups required before a fault, by outcome: Made (a new backup was taken), Fresh (the latest backup was recent enough) or Failed.";
    Ticks => "firebreak_schedule_ticks_total", MetricKind::Counter,
        ["namespace", "experiment", "outcome"],
        "Number of schedule ticks, by outcome: Started, Missed (no leader was running) or the reason why the tick started no run.";
    Phase => "firebreak_run_phase", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "phase"],
        "1 for the current phase of an open run, 0 for the other phases.";
    FaultEnd => "firebreak_run_fault_end_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run"],
        "Unix time at which the active fault of a run is due to end.";
    Watched => "firebreak_run_watched_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run"],
        "Unix time of the last complete observation of a run whose fault is active.";
    ProbeSuccess => "firebreak_probe_success", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "probe"],
        "1 if a probe of an open run is passing, 0 otherwise.";
    ProbeLatency => "firebreak_probe_latency_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "run", "share"],
        "Response time of the probes of an open run, since the start of the run or, once injected, of its fault. The share label is the quantile: 0.5 or 0.99.";
    Healthy => "firebreak_healthy_members", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Number of healthy members of the experiment's target.";
    Minimum => "firebreak_minimum_members", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Number of members of the experiment's target that must stay healthy during a run.";
    Desired => "firebreak_desired_members", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Desired number of members of the experiment's target.";
    Lag => "firebreak_replication_lag_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Replication lag of the experiment's target, if its operator reports it.";
    Backup => "firebreak_last_backup_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Unix time at which the latest backup of the experiment's target completed. Absent if no backup is known.";
    Stuck => "firebreak_cleanup_stuck", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "1 if an open run of the experiment has a fault that could not be reverted in time, 0 otherwise.";
    LastRun => "firebreak_last_run_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault", "outcome", "reason"],
        "Unix time at which the experiment's last non-skipped run ended.";
    LastRecovery => "firebreak_last_recovery_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Upper bound on the recovery time in the last non-skipped run.";
    Deadline => "firebreak_recovery_deadline_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Time allowed for recovery in the last non-skipped run.";
    Score => "firebreak_resilience_score_ratio", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Score of the last non-skipped run: 1 if it passed, 0.75 if it did so with over 30 seconds of downtime, 0.5 if the target recovered with its data but the run failed or breached a safety condition, 0 if it did not.";
    LastDowntime => "firebreak_last_downtime_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Time in which writes were unavailable or a probe was failing, in the last non-skipped run.";
    LastSuccess => "firebreak_last_probe_success_ratio", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Fraction of probe requests that succeeded in the last non-skipped run.";
    Drop => "firebreak_throughput_drop_ratio", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Fraction by which the rate of successful probe requests fell during the fault of the last non-skipped run, if measured.";
    LagPeak => "firebreak_replication_lag_peak_seconds", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "Peak replication lag in the last non-skipped run, if measured.";
    Created => "firebreak_schedule_created_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment"],
        "Unix time at which the SanctionedExperiment was created.";
    NextTick => "firebreak_schedule_next_tick_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment"],
        "Unix time of the experiment's next tick. Absent if the experiment is suspended or has no next tick.";
    LastTick => "firebreak_schedule_last_tick_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment"],
        "Unix time of the experiment's last handled tick, whether or not it started a run.";
    LastPass => "firebreak_schedule_last_success_timestamp_seconds", MetricKind::ByLeader,
        ["namespace", "experiment"],
        "Unix time at which the experiment's last passed run ended. Absent if no passed run is retained.";
    Period => "firebreak_schedule_period_seconds", MetricKind::ByLeader, ["namespace", "experiment"],
        "Mean interval between the experiment's upcoming ticks.";
    Suspended => "firebreak_schedule_suspended", MetricKind::ByLeader, ["namespace", "experiment"],
        "1 if the experiment is suspended, 0 otherwise.";
    Coverage => "firebreak_scenario_coverage_ratio", MetricKind::ByLeader, ["namespace"],
        "Fraction of the disaster-recovery scenarios declared by the namespace's experiments that have a retained, passed run.";
    Stopped => "firebreak_emergency_stop_engaged", MetricKind::ByLeader, [],
        "1 if an EmergencyStop exists or EmergencyStops cannot be read, 0 otherwise.";
    StoppedSince => "firebreak_emergency_stop_timestamp_seconds", MetricKind::ByLeader, [],
        "Unix time at which the oldest EmergencyStop was created. Absent if there is none.";
    Reservations => "firebreak_reservations", MetricKind::ByLeader, ["database", "state"],
        "Number of reservations that experiments hold on a database or workload, by state.";
    Orphans => "firebreak_orphans", MetricKind::ByLeader, ["kind"],
        "Number of leftover objects, by kind: objects of finished runs that could not be deleted, and objects not created by firebreak that are labelled as chaos and older than an hour.";
    UnrecognizedController => "firebreak_unrecognized_controller_timestamp_seconds", MetricKind::Gauge, ["account", "cause"],
        "Unix time at which a user last updated the status of a chaos object without being recognized as its controller. The cause is RepeatedDenials or AuthorizationFailed.";
    LiveBreaches => "firebreak_live_chaos_breach", MetricKind::ByLeader, ["namespace", "kind", "name", "policy", "reason"],
        "1 for each policy violation by a chaos object that is live, whoever created it.";
    BreachesSeen => "firebreak_live_chaos_breaches_total", MetricKind::Counter, ["policy", "reason", "action"],
        "Number of policy violations found in live chaos. The action is Report or Abort.";
    StalledSchedules => "firebreak_chaos_schedule_stalled", MetricKind::ByLeader, ["namespace", "name"],
        "1 for each Chaos Mesh Schedule that has missed a tick and creates no more runs.";
    InjectionVerified => "firebreak_last_injection_verified", MetricKind::ByLeader,
        ["namespace", "experiment", "database", "fault"],
        "1 if firebreak observed the fault of the last non-skipped run, and 0 if it could not verify it.";
    DatabaseBackup => "firebreak_database_backup_timestamp_seconds", MetricKind::ByLeader, ["namespace", "database"],
        "Unix time at which the latest backup of a database completed: the latest that counts, or else the latest on record. Absent if there is none.";
    DatabaseBackupMissing => "firebreak_database_backup_missing", MetricKind::ByLeader, ["namespace", "database", "cause"],
        "1 for each database without a known backup. The cause is None (it has no backup) or Unknown (firebreak cannot determine whether it has one).";
    DatabaseRestorable => "firebreak_database_restorable_timestamp_seconds", MetricKind::ByLeader, ["namespace", "database"],
        "Latest Unix time that a database is known to be restorable to from its log archive, or that of its last backup once the archive fails. Absent if a working archive reports no time.";
    DatabaseRestoreTest => "firebreak_database_restore_test_timestamp_seconds", MetricKind::ByLeader, ["namespace", "database"],
        "Unix time at which a restore drill of a database last passed. Absent if none has.";
    NotificationFailures => "firebreak_notification_failures", MetricKind::ByLeader, ["route"],
        "Number of consecutive failed deliveries of a NotificationRoute.";
    DatabaseRisk => "firebreak_database_risk", MetricKind::ByLeader,
        ["namespace", "database", "reason", "severity", "accepted"],
        "1 for each finding of firebreak risks, up to the worst 10,000. Absent while the cluster state is unavailable.";
    SuiteDatabase => "firebreak_suite_database", MetricKind::ByLeader,
        ["suite", "namespace", "database", "state", "overdue"],
        "1 for each database of an ExperimentSuite, with its state. It is overdue if it has been unproven for longer than the suite's period, or three runs of a step in a row proved nothing.";
    BackupsPending => "firebreak_database_backups_pending", MetricKind::ByLeader, ["namespace", "database"],
        "1 for each database that was created under a BackupDefaults and has not got its backups.";
    BackupProblem => "firebreak_database_backup_problem", MetricKind::ByLeader,
        ["namespace", "database", "problem", "accepted"],
        "1 for each problem that firebreak backups reports: Missing, Unusable, Stale, Archive, Unscheduled, DrillFailed, Stuck or Unknown. A database without a backup has New instead of Missing for its first 26 hours. Stale allows for a schedule that is less frequent than daily.";
    DatabaseClaim => "firebreak_database_claim", MetricKind::ByLeader, ["namespace", "database", "persistentvolumeclaim"],
        "1 for each PersistentVolumeClaim with the data or the log of a database. It joins the kubelet's volume metrics to the databases.";
    ReleasedVolume => "firebreak_released_volume", MetricKind::ByLeader, ["namespace", "claim", "volume", "old"],
        "1 for each volume that firebreak keeps, and whose claim is gone. old is true after 7 days.";
    RegionIsolated => "firebreak_region_isolated", MetricKind::ByLeader, ["namespace", "database", "region"],
        "1 while a region drill has all members of a database in this region down.";
    RegionPromoted => "firebreak_region_promoted", MetricKind::ByLeader, ["namespace", "database", "region"],
        "1 while the primary has moved to this region during a region drill.";
    RegionRedirected => "firebreak_region_redirected", MetricKind::ByLeader, ["namespace", "database", "source_region", "target_region"],
        "1 while the probes of a region drill are served after the primary has moved.";
    WebhookConfiguration => "firebreak_webhook_configuration", MetricKind::ByLeader, ["kind", "name", "state"],
        "1 for each webhook configuration, with its state: Present, Lifted, Unknown, or else Missing if firebreak or a policy needs it, and Off if it is optional.";
    MissedTargets => "firebreak_missed_targets_total", MetricKind::Counter, ["namespace", "target", "fault"],
        "Number of runs that chose this pod, and whose fault was not injected or not confirmed.";
    EvictionsDenied => "firebreak_evictions_denied_total", MetricKind::Counter, ["node", "namespace", "database", "reason"],
        "Number of evictions from a node that were denied for the sake of a database. A drain retries them.";
    ReservationFailures => "firebreak_reservation_failures_total", MetricKind::Counter, [],
        "Number of admission requests whose ledger could not be read or written in time.";
}
