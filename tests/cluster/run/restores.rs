//! Restore drills on a real API server: its validation of the operators' objects, RBAC, quotas, the
//! scheduler and the garbage collector. No operator runs, so the test reports their status.

use firebreak::cli::inputs::manifest::ManifestReader;
use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::harness::{Kubectl, TestCluster, within};
use crate::support::backup_dependencies::{BackupFixture, NAMESPACE};
use crate::support::guarded::SYNC_TIMEOUT;
use crate::support::runs::text;

const SOURCES: &str = include_str!("../../data/restore-sources.yaml");
const RUNS: &str = "/apis/firebreak.dev/v1alpha1/namespaces";
const SCRATCH_KINDS: &str = "clusters.postgresql.cnpg.io,postgresclusters,perconaxtradbclusters,\
    perconaxtradbclusterrestores,jobs,pods";

struct Drills<'a>(&'a TestCluster);

impl Drills<'_> {
    fn kubectl(&self, arguments: &[&str]) -> Kubectl {
        let namespace = format!("--namespace={NAMESPACE}");
        self.0.kubectl(&[arguments, &[&namespace]].concat())
    }

    /// Creates a drill and a run of the same name.
    fn start(&self, name: &str, database: &str, restore: &Value) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": name}, "spec": {"experiment": name}});
        for object in [experiment(name, database, restore), run] {
            self.kubectl(&["create", "-f", "-"]).input(object.to_string()).succeeds();
        }
    }

    fn run(&self, name: &str) -> Value {
        self.0.get(&format!("{RUNS}/{NAMESPACE}/experimentruns/{name}"))
    }

    fn scratch(&self, name: &str) -> Vec<Value> {
        let label = format!(
            "--selector=firebreak.dev/restore-drill={}",
            text(&self.run(name), "/metadata/uid")
        );
        let found = self.kubectl(&["get", SCRATCH_KINDS, &label]).json();
        found["items"].as_array().unwrap().clone()
    }

    fn wait_for_objects(&self, name: &str, count: usize) -> Vec<Value> {
        within(SYNC_TIMEOUT, "the scratch objects exist", || {
            let found = Some(self.scratch(name)).filter(|it| it.len() == count);
            found.ok_or_else(|| self.run(name)["status"].to_string())
        })
    }

    /// Waits until a run has ended for this reason and left nothing, and returns its message.
    fn ends(&self, name: &str, reason: &str) -> String {
        let status = within(SYNC_TIMEOUT, "the run is closed", || {
            let status = self.run(name)["status"].clone();
            if status["phase"] == "Closed" { Ok(status) } else { Err(status.to_string()) }
        });
        assert_eq!(status["reason"], reason, "{status:#}");
        assert_eq!(self.scratch(name), Vec::<Value>::new());
        text(&status, "/message").to_owned()
    }

    fn patch(&self, object: &str, patch: &Value, subresource: &str) {
        let patch = format!("--patch={patch}");
        let subresource = format!("--subresource={subresource}");
        self.kubectl(&["patch", object, "--type=merge", &patch, &subresource]).succeeds();
    }

    /// Creates the sources, with backups that completed after their creation.
    fn create_sources(&self) {
        let sources = SOURCES.replace("namespace: db", &format!("namespace: {NAMESPACE}"));
        for manifest in ManifestReader::default().read_text("sources", &sources).manifests {
            let it = manifest.object.reference();
            let mut object = manifest.object.value().clone();
            let status = object.as_object_mut().unwrap().remove("status");
            self.kubectl(&["create", "-f", "-"]).input(object.to_string()).succeeds();
            if let Some(status) = status {
                let now = format!("{:.0}", jiff::Timestamp::now());
                let status = status.to_string().replace("2026-10-01T02:00:00Z", &now);
                let status: Value = serde_json::from_str(&status).unwrap();
                let name = format!("{}.{}/{}", it.kind, it.group, it.name);
                self.patch(&name, &json!({"status": status}), "status");
            }
        }
        let mut set = stateful_set(NAMESPACE, "ledger", 1);
        set["metadata"]["annotations"] = json!({"firebreak.dev/database": "mysql"});
        self.0.create(&set, "statefulsets").unwrap();
    }

    /// The API server accepts each operator's instance, and the mutating webhook adds nothing.
    fn operators(&self) {
        let all = [
            "Cluster/orders",
            "Cluster/invoices",
            "PostgresCluster/hippo",
            "PerconaXtraDBCluster/galera",
        ];
        let names = all.map(|it| it.split_once('/').unwrap().1);
        for (name, database) in names.iter().zip(all) {
            self.start(name, database, &json!({}));
        }
        for name in names {
            let scratch = &self.wait_for_objects(name, 1)[0];
            let opt_out = json!({"firebreak.dev/backup-defaults": "ignore"});
            assert_eq!(scratch["metadata"]["annotations"], opt_out);
            let repo = scratch["spec"].pointer("/backups/pgbackrest/repos/0/s3/endpoint");
            assert!(repo.is_none_or(|endpoint| endpoint == "none.invalid"));
            for archiver in [
                "/backups/pgbackrest/configuration",
                "/plugins",
                "/backup/barmanObjectStore",
                "/backup/schedule",
                "/backup/pitr",
            ] {
                assert_eq!(scratch["spec"].pointer(archiver), None, "{scratch:#}");
            }
        }
        let galera = format!(
            "perconaxtradbcluster/{}",
            text(&self.run("galera"), "/status/restore/instance")
        );
        self.patch(&galera, &json!({"status": {"state": "ready"}}), "status");
        self.wait_for_objects("galera", 2);
        for name in names {
            self.patch(&format!("experimentrun/{name}"), &json!({"spec": {"abort": true}}), "");
        }
        self.kubectl(&[
            "wait",
            &galera,
            "--for=jsonpath={.metadata.deletionTimestamp}",
            "--timeout=120s",
        ])
        .succeeds();
        self.patch(&galera, &json!({"metadata": {"finalizers": null}}), "");
        for name in names {
            self.ends(name, "UserAbort");
        }
    }

    /// Without its role, firebreak can still read the instance, but only the garbage collector can delete it.
    fn loses_its_role(&self) {
        self.start("lost-role", "Cluster/orders", &json!({}));
        let instance = text(&self.wait_for_objects("lost-role", 1)[0], "/metadata/name").to_owned();
        self.kubectl(&["delete", "rolebinding", "restores"]).succeeds();
        self.patch("experimentrun/lost-role", &json!({"spec": {"abort": true}}), "");
        let instance = format!("clusters.postgresql.cnpg.io/{instance}");
        self.kubectl(&["wait", "--for=delete", &instance, "--timeout=120s"]).succeeds();
    }

    /// Only a user who can read the database may write a drill.
    fn authors(&self) {
        let grant = |name: &str, verb: &str, resource: &str| {
            let verb = format!("--verb={verb}");
            let resource = format!("--resource={resource}");
            self.kubectl(&["create", "role", name, &verb, &resource]).succeeds();
            self.kubectl(&[
                "create",
                "rolebinding",
                name,
                &format!("--role={name}"),
                "--user=jane",
            ])
            .succeeds();
        };
        let create = || {
            let drill = experiment("by-jane", "Cluster/orders", &json!({})).to_string();
            self.kubectl(&["create", "--dry-run=server", "-f", "-"])
                .impersonate("jane")
                .input(drill)
                .run()
        };
        for (verb, resource, expected) in [
            ("create", "sanctionedexperiments", "must be allowed to create pods"),
            ("create", "pods", "must be allowed to get secrets"),
            ("get", "secrets", "created"),
        ] {
            grant(resource, verb, resource);
            within(SYNC_TIMEOUT, expected, || {
                let output = create().describe();
                if output.contains(expected) { Ok(()) } else { Err(output) }
            });
        }
    }
}

fn experiment(name: &str, database: &str, restore: &Value) -> Value {
    let (kind, database) = database.split_once('/').unwrap();
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment", "metadata": {"name": name},
        "spec": {"hypothesis": "it restores", "database": {"kind": kind, "name": database},
            "native": {"restore": restore}}})
}

/// Returns a drill with a Job that KWOK completes, if a node matches.
fn job(node_selector: &Value) -> Value {
    let pod = json!({"containers": [{"name": "restore", "image": "restore:1"}], "nodeSelector": node_selector});
    json!({"schedulingTimeout": "30s", "job": {"template": {"spec": pod}}})
}

pub(crate) fn drills_respect_crds_rbac_and_quotas_and_leave_nothing(cluster: &TestCluster) {
    let _webhook = BackupFixture::start(cluster);
    cluster.ensure_nodes();
    let drills = Drills(cluster);
    let ledger = "StatefulSet/ledger";
    drills.create_sources();
    drills.start("unbound", ledger, &job(&json!({})));
    assert!(drills.ends("unbound", "Denied").contains("firebreak.dev/runs=enabled"));
    let bind = [
        "create",
        "rolebinding",
        "restores",
        "--clusterrole=firebreak-restores",
        "--serviceaccount=firebreak:firebreak",
    ];
    drills.kubectl(&bind).succeeds();
    drills.authors();

    drills.start("no-node", ledger, &job(&json!({"disk": "none"})));
    drills.operators();
    for name in ["first", "second"] {
        drills.start(name, ledger, &job(&json!({})));
        drills.ends(name, "Restored");
        drills
            .kubectl(&[
                "delete",
                &format!("experimentrun/{name}"),
                &format!("sanctionedexperiment/{name}"),
            ])
            .succeeds();
        let proofs = drills.kubectl(&["get", "restoretests"]).json();
        assert_eq!(proofs["items"][0]["spec"]["run"], name, "{proofs:#}");
    }
    drills.ends("no-node", "Unschedulable");

    let quota = ["create", "quota", "small", "--hard=pods=0,requests.storage=1Gi"];
    drills.kubectl(&quota).succeeds();
    let is_counted = "--for=jsonpath={.status.used.pods}";
    let wait = ["wait", "quota/small", is_counted, "--timeout=120s"];
    drills.kubectl(&wait).succeeds();
    drills.start("no-pods", ledger, &job(&json!({})));
    drills.start("no-storage", "Cluster/orders", &json!({}));
    assert!(drills.ends("no-pods", "QuotaExceeded").contains("pods=0"));
    let message = drills.ends("no-storage", "QuotaExceeded");
    assert!(message.contains("requests.storage"), "{message}");
    let policies = drills.kubectl(&["get", "networkpolicies"]).json();
    assert_eq!(policies["items"], json!([]));

    drills.kubectl(&["delete", "quota", "small"]).succeeds();
    drills.loses_its_role();
    drills.kubectl(&bind).succeeds();

    // The RoleBinding is deleted with the namespace, here before the run.
    drills.start("deleted", "Cluster/orders", &json!({}));
    drills.wait_for_objects("deleted", 1);
    drills.kubectl(&["delete", "rolebinding", "restores"]).succeeds();
    cluster.delete_namespace(NAMESPACE);
}
