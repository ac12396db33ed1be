//! Builds the leader elector and the controllers that the leader runs.

use std::sync::Arc;

use super::serve::ServerDeps;
use crate::cluster::config::Config;
use crate::cluster::k8s::backup::Injector;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::server::controller::audit::Auditor;
use crate::server::controller::history::Archiver;
use crate::server::controller::keeper::Keeper;
use crate::server::controller::leader::{LeaderElector, LeaderTask, task};
use crate::server::controller::notify::Courier;
use crate::server::controller::notify::{Announcements, Notifier};
use crate::server::controller::run::{Scheduler, SuiteController};
use crate::server::controller::run_bindings::RunBinder;
use crate::server::controller::supervisor::Supervisor;
use crate::server::controller::{backup, leader, ledger};
use crate::server::webhook::denial_history::DenialHistory;

/// Name of the leader election Lease.
const LEASE_NAME: &str = "firebreak";

pub(super) fn leader_elector(config: &Config, deps: &ServerDeps) -> LeaderElector {
    let host = std::env::var("HOSTNAME").unwrap_or_else(|_| "firebreak".to_owned());
    let identity = leader::identity(&host, &deps.now);
    LeaderElector::for_lease(
        deps.client.clone(),
        &config.namespace,
        LEASE_NAME,
        &identity,
        leader::LeaseConfig::default(),
        Arc::clone(&deps.now),
    )
}

/// Returns the leader task that reconciles ledgers.
pub(super) fn ledger_task(deps: &ServerDeps) -> LeaderTask {
    let state = (Arc::clone(&deps.store), Arc::clone(&deps.outlook), deps.client.clone());
    task(state, |(store, views, client)| {
        ledger::run(store, views, Some(DynamicClient::new(client)))
    })
}

/// Creates the auditor, which judges existing objects periodically.
pub(super) fn auditor(
    config: &Config,
    deps: &ServerDeps,
    injector: &Arc<Injector>,
) -> Arc<Auditor> {
    let views = Arc::clone(&deps.outlook);
    Arc::new(Auditor::from_parts(
        config,
        deps.client.clone(),
        Arc::clone(&deps.now),
        views,
        Arc::clone(injector),
    ))
}

/// Returns the leader task that reconciles backup objects and the status of BackupDefaults.
pub(super) fn backup_task(
    deps: &ServerDeps,
    injector: &Arc<Injector>,
    announcements: &Arc<Announcements>,
) -> LeaderTask {
    let views = Arc::clone(&deps.outlook);
    let state = (deps.client.clone(), views, Arc::clone(injector), Arc::clone(announcements));
    task(state, |(client, views, injector, announcements)| {
        backup::run(views.changes(), client, injector, announcements, move || views.beside())
    })
}

/// Returns the leader task that checks whether backup storage is reachable, for BackupDefaults that
/// enable this.
pub(super) fn storage_check_task(deps: &ServerDeps, namespace: &str) -> LeaderTask {
    let client = deps.client.clone();
    let views = Arc::clone(&deps.outlook);
    task((client, views, namespace.to_owned()), |(client, views, namespace)| {
        backup::verify(views.changes(), client, namespace, move || views.beside())
    })
}

/// Creates the scheduler of sanctioned experiments.
pub(super) fn scheduler(
    config: &Config,
    deps: &ServerDeps,
    history: Option<DenialHistory>,
) -> Arc<Scheduler> {
    let client = deps.client.clone();
    let now = Arc::clone(&deps.now);
    Arc::new(
        Scheduler::for_namespace(
            client,
            Arc::clone(&deps.outlook),
            Arc::clone(&deps.store),
            &config.namespace,
            now,
        )
        .with_history(history),
    )
}

/// Returns the leader task that creates and reconciles ExperimentRuns.
pub(super) fn scheduler_task(scheduler: &Arc<Scheduler>) -> LeaderTask {
    task(Arc::clone(scheduler), |scheduler| async move {
        scheduler.run_leader().await;
    })
}

/// Returns the leader tasks that share the scheduler's watches: the supervisor, which enforces
/// EmergencyStops and judges live chaos again, the suite controller, the archiver, the keeper, the notifier
/// and the binder of the role for runs.
pub(super) fn observer_tasks(
    config: &Config,
    deps: &ServerDeps,
    scheduler: &Arc<Scheduler>,
    auditor: &Arc<Auditor>,
    announcements: Arc<Announcements>,
) -> [LeaderTask; 6] {
    let supervisor = Supervisor::leader_task(
        deps.client.clone(),
        Arc::clone(&deps.outlook),
        scheduler,
        Arc::clone(auditor),
        Arc::clone(&announcements),
        Arc::clone(&deps.now),
    );
    let suites = SuiteController::leader_task(Arc::clone(scheduler), Arc::clone(&announcements));
    let archiver = Archiver {
        client: deps.client.clone(),
        caches: scheduler.caches(),
        retention: config.history,
        now: Arc::clone(&deps.now),
    };
    let notifier = Notifier {
        client: deps.client.clone(),
        views: Arc::clone(&deps.outlook),
        caches: scheduler.caches(),
        announcements,
        courier: courier(config, deps),
        now: Arc::clone(&deps.now),
    };
    let keeper = Keeper {
        client: DynamicClient::new(deps.client.clone()),
        views: Arc::clone(&deps.outlook),
        retention: config.history.runs,
        now: Arc::clone(&deps.now),
    };
    let binder = RunBinder {
        client: DynamicClient::new(deps.client.clone()),
        views: Arc::clone(&deps.outlook),
        caches: scheduler.caches(),
        namespace: config.namespace.clone(),
        now: Arc::clone(&deps.now),
    };
    [
        supervisor,
        suites,
        binder.leader_task(),
        keeper.leader_task(),
        archiver.leader_task(),
        notifier.leader_task(),
    ]
}

pub(super) fn courier(config: &Config, deps: &ServerDeps) -> Courier {
    Courier {
        client: deps.client.clone(),
        namespace: config.namespace.clone(),
        now: Arc::clone(&deps.now),
    }
}
