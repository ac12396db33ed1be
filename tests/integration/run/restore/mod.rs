//! Tests restore drills against the in-memory API server. The tests play the operators, the kubelet
//! and the garbage collector.

mod failures;
mod isolation;
mod lifecycle;
mod network;
mod queries;
mod validation;

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::fake_api::{Action, Reply, path_of};
use crate::support::objects::merged;
use crate::support::run_cluster::{GROUP, RUN, RunCluster, clock, lead_during};
use crate::support::world::World;

const TIMEOUT: Duration = Duration::from_mins(45);
const RUN_UID: &str = "0f5f5a3e-8a6b-4c1d-9e2f-000000000001";
const SCRATCH: &str = "restore-0f5f5a3e8a6b";
const POD: &str = "/api/v1/namespaces/db/pods/scratch-0";
const CLAIM: &str = "/api/v1/namespaces/db/persistentvolumeclaims/scratch-0";

/// Kind and name of a database.
type Database = (&'static str, &'static str);

const CNPG: Database = ("Cluster", "orders");
const CNPG_PLUGIN: Database = ("Cluster", "invoices");
const CRUNCHY: Database = ("PostgresCluster", "hippo");
const PXC: Database = ("PerconaXtraDBCluster", "galera");
const PLAIN: Database = ("StatefulSet", "ledger");
const ALL: [Database; 5] = [CNPG, CNPG_PLUGIN, CRUNCHY, PXC, PLAIN];

fn job() -> Value {
    json!({"template": {"spec": {"containers": [
        {"name": "server", "image": "mysql:8.4", "readinessProbe": {"tcpSocket": {"port": 3306}}},
        {"name": "restore", "image": "mysql:8.4"}]}}})
}

/// Returns the spec of a drill, with `change` merged over it.
fn spec(database: Database, change: &Value) -> Value {
    let restore = match database {
        PLAIN => json!({"job": job()}),
        _ => json!({}),
    };
    let spec = json!({"hypothesis": "it restores", "native": {"restore": restore},
        "database": {"kind": database.0, "name": database.1}});
    merged(spec, change)
}

/// Returns a change to `native.restore`.
fn restore(fields: &Value) -> Value {
    json!({"native": {"restore": fields}})
}

/// A cluster with every kind of source, a drill of one of them, and a run.
struct Drill {
    cluster: RunCluster,
    database: Database,
}

impl Drill {
    fn new(database: Database, change: &Value) -> Self {
        let cluster = RunCluster::new(&spec(database, change));
        let annotations = json!({"metadata": {"annotations": {"firebreak.dev/database": "mysql"}}});
        cluster.patch("/apis/apps/v1/namespaces/db/statefulsets/ledger", &annotations);
        let drill = Self { cluster, database };
        for object in World::load("tests/data/restore-sources.yaml").objects {
            drill.cluster.create(object);
        }
        drill.cluster.create_run(&json!({"experiment": "drill"}));
        drill.cluster.patch(RUN, &json!({"metadata": {"uid": RUN_UID}}));
        drill
    }

    fn put(&self, object: &Value) {
        self.cluster.create(object.clone());
    }

    fn find(&self, matches: impl Fn(&Value) -> bool) -> Vec<Value> {
        self.cluster.select(matches)
    }

    /// Makes a pod's log readable.
    fn set_log(&self, pod: &Value, log: &str) {
        let path = format!("{}/log", path_of(pod));
        self.cluster
            .on(move |request| request.path() == path, Action::Respond(Reply::text(200, log)));
    }

    fn source(&self) -> Value {
        let (kind, name) = self.database;
        self.find(|it| it["kind"] == kind && it["metadata"]["name"] == name).remove(0)
    }

    /// Returns the objects that firebreak created, a restore first.
    fn scratch(&self) -> Vec<Value> {
        self.find(|it| it["metadata"]["name"] == SCRATCH)
    }

    fn status(&self) -> Value {
        self.cluster.status(RUN)
    }

    /// Returns the outcome and reason.
    fn result(&self) -> String {
        let status = self.status();
        let parts = ["outcome", "reason"].map(|it| status[it].as_str().unwrap_or("-").to_owned());
        parts.join(" ")
    }

    async fn until(&self, condition: impl Fn() -> bool) {
        let holds = self.cluster.wait_until(TIMEOUT, condition).await;
        assert!(holds, "{:?}: {:#}", self.database, self.status());
    }

    /// Waits for the last object of the instance, and returns it.
    async fn created(&self) -> Value {
        self.until(|| !self.scratch().is_empty()).await;
        if self.database != PXC {
            return self.scratch().remove(0);
        }
        self.report(&self.scratch()[0], &json!({"state": "ready"}));
        self.until(|| self.scratch().len() == 2).await;
        self.find(|it| it["kind"] == "PerconaXtraDBClusterRestore").remove(0)
    }

    fn report(&self, object: &Value, status: &Value) {
        self.cluster.patch(&path_of(object), &json!({"status": status}));
    }

    /// Creates the instance's pod with this status, and its volume.
    fn start_pod(&self, status: &Value) {
        let labels = match self.database.0 {
            "Cluster" => json!({"cnpg.io/cluster": SCRATCH, "cnpg.io/podRole": "instance"}),
            "PostgresCluster" => json!({"postgres-operator.crunchydata.com/cluster": SCRATCH,
                "postgres-operator.crunchydata.com/role": "master"}),
            "StatefulSet" => json!({"firebreak.dev/restore-drill": RUN_UID}),
            _ => {
                json!({"app.kubernetes.io/instance": SCRATCH, "app.kubernetes.io/component": "pxc"})
            }
        };
        let metadata = json!({"name": "scratch-0", "namespace": "db", "labels": labels});
        self.put(
            &json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}),
        );
        self.put(&json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": job()["template"]["spec"], "status": status}));
    }

    /// Reports that the restore has succeeded.
    fn come_up(&self, last: &Value) {
        let condition = |of: &str| json!({"type": of, "status": "True"});
        let conditions = ["Ready", "PostgresDataInitialized"].map(condition);
        self.report(last, &json!({"state": "Succeeded", "conditions": conditions}));
        self.start_pod(&json!({"phase": "Running", "podIP": "127.0.0.1",
            "conditions": [condition("Ready")],
            "containerStatuses": [{"name": "server", "ready": true},
                {"name": "restore", "state": {"terminated": {"exitCode": 0}}}]}));
    }

    /// Removes finalizers and pods as the operator and the garbage collector would, until the run
    /// is closed. Asserts that nothing is left.
    async fn closed(&self) {
        self.until(|| {
            let mut all = self.scratch();
            all.retain(|it| it["metadata"]["deletionTimestamp"].is_string());
            for object in all {
                self.cluster.remove(&path_of(&object));
            }
            if self.scratch().is_empty() {
                self.cluster.remove(POD);
            }
            self.cluster.phase() == "Closed"
        })
        .await;
        assert_eq!(self.scratch(), Vec::<Value>::new());
        assert_eq!(self.cluster.get(CLAIM), None);
        assert_eq!(self.policies(), Vec::<Value>::new());
    }

    /// Runs a scenario under a leader.
    async fn run<T>(&self, scenario: impl Future<Output = T>) -> T {
        lead_during(&self.cluster.scheduler(&clock()), scenario).await
    }

    /// Runs a drill whose restore succeeds.
    async fn succeed(&self) {
        self.run(async {
            self.come_up(&self.created().await);
            self.closed().await;
        })
        .await;
    }

    fn proofs(&self) -> Vec<Value> {
        self.cluster.list(&format!("{GROUP}/restoretests"))
    }
}
