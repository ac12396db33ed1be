//! Old methods of the types in `controller`.

use crate::cluster::config::Config;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::backup::Injector;
use crate::cluster::k8s::ledger_store::LedgerStore;
use crate::cluster::k8s::view::ViewSource;
use crate::server::connections::ListenerPhase;
use crate::server::controller::audit::{AuditStatus, Auditor};
use crate::server::controller::leader::{LeaderElector, LeaderTask, LeaseConfig};
use crate::server::controller::run::Scheduler;
use kube::Client;
use std::sync::Arc;
use tokio::sync::watch;

impl Auditor {
    deprecated! {
        pub fn new(config: &Config, (client, now): (Client, Clock), views: Arc<dyn ViewSource>, injector: Arc<Injector>) -> Self { Self::from_parts(config, client, now, views, injector) }
        pub fn told(&self, policy: &str) -> AuditStatus { self.status_for(policy) }
        pub fn duty(self: &Arc<Self>) -> LeaderTask { self.leader_task() }
        pub async fn keep(&self) { self.run().await }
    }
}

impl LeaderElector {
    deprecated! {
        pub fn new((client, namespace): (Client, &str), (name, identity): (&str, &str), config: LeaseConfig, clock: Clock) -> Self { Self::for_lease(client, namespace, name, identity, config, clock) }
        pub async fn lead(self, tasks: Vec<LeaderTask>, phase: watch::Receiver<ListenerPhase>) { self.run(tasks, phase).await }
    }
}

impl Scheduler {
    deprecated! {
        pub fn new(client: Client, (views, store): (Arc<dyn ViewSource>, Arc<dyn LedgerStore>), namespace: &str, now: Clock) -> Self { Self::for_namespace(client, views, store, namespace, now) }
        pub async fn lead(&self) { self.run_leader().await }
        pub async fn watch(&self) { self.run_monitor().await }
    }
}
