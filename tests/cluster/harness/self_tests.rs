//! Tests of the test cluster itself.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use crate::harness::crds::{FAMILIES, upstream_crd_dirs};
use crate::harness::{TestCluster, until};
use crate::playground::example_world;
use crate::support::pool::Pool;
use crate::upstream;
use firebreak::cli::inputs::manifest::ManifestReader;
use serde_json::Value;

pub(crate) fn credentials_authenticate_as_the_right_user(cluster: &TestCluster) {
    let account = cluster.service_account_kubeconfig("basics", "robot");
    let path = cluster.dir().join("robot.kubeconfig");
    std::fs::write(&path, account.to_string()).unwrap();
    let path = path.to_str().unwrap();
    let whoami = cluster.kubectl(&["auth", "whoami", "--kubeconfig", path]).json();
    let info = &whoami["status"]["userInfo"];
    assert_eq!(info["username"], "system:serviceaccount:basics:robot");
    let groups = info["groups"].as_array().unwrap();
    assert!(groups.contains(&"system:serviceaccounts:basics".into()), "{groups:?}");
    let person = cluster.kubectl(&["auth", "whoami"]).impersonate("engineer").json();
    assert_eq!(person["status"]["userInfo"]["username"], "engineer");
    cluster.delete_namespace("basics");
}

pub(crate) fn stateful_set_recreates_a_deleted_pod(cluster: &TestCluster) {
    cluster.ensure_nodes();
    cluster.create_stateful_set("basics", "db", 3);
    let before = cluster.ready_pods("basics", "app=db");
    let namespace_flag = "--namespace=basics";
    cluster.kubectl(&["delete", "pod", "db-1", namespace_flag]).succeeds();
    cluster.wait_pods_ready("basics", "db", 3);
    let after = cluster.ready_pods("basics", "app=db");
    let same = before.iter().filter(|pod| after.contains(pod)).count();
    assert_eq!(same, 2, "{before:?}\n{after:?}");
    cluster.delete_namespace("basics");
}

pub(crate) fn objects_survive_etcd_and_api_server_restarts(cluster: &TestCluster) {
    cluster.ensure_namespace("basics");
    let namespace_flag = "--namespace=basics";
    let create = ["create", "configmap", "persisted", namespace_flag];
    cluster.kubectl(&create).succeeds();
    for component in ["etcd", "kube-apiserver"] {
        cluster.control_plane().kill(component);
        let get = ["get", "configmap", "persisted", namespace_flag, "--request-timeout=2s"];
        let output = cluster.kubectl(&get).run_once();
        assert_ne!(output.code, Some(0), "{}", output.describe());
        cluster.control_plane().launch(component);
        cluster.wait_ready();
        cluster.kubectl(&["get", "configmap", "persisted", namespace_flag]).succeeds();
    }
    cluster.compact_etcd();
    cluster.kubectl(&["delete", "configmap", "persisted", namespace_flag]).succeeds();
    cluster.delete_namespace("basics");
}

pub(crate) fn loaded_snapshot_is_not_changed_by_controllers(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.load_world(&example_world());
    let recorded = pod_readiness(&example_world());
    assert!(recorded.len() > 40, "only {} pods", recorded.len());
    until("the controllers leave the pods unchanged", || {
        let now = cluster.kubectl(&["get", "pods", "--all-namespaces"]).json();
        let now = pod_readiness(now["items"].as_array().unwrap());
        if now == recorded { Ok(()) } else { Err(format!("{now:?}")) }
    });
    let get_database = ["get", "cluster.postgresql.cnpg.io", "pg-eu", "--namespace=databases"];
    let status = &cluster.kubectl(&get_database).json()["status"];
    assert_eq!(status["currentPrimary"], "pg-eu-1");
    cluster.delete_world(&example_world());
}

/// Maps the namespace and name of each pod to its readiness.
fn pod_readiness(objects: &[Value]) -> BTreeMap<String, bool> {
    let pods = objects.iter().filter(|object| object["kind"] == "Pod");
    let row = |pod: &Value| {
        let metadata = &pod["metadata"];
        let conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
        let mut ready = conditions.filter(|it| it["type"] == "Ready");
        let ready = ready.next().is_some_and(|it| it["status"] == "True");
        (format!("{}/{}", metadata["namespace"], metadata["name"]), ready)
    };
    pods.map(row).collect()
}

pub(crate) fn stub_crds_match_the_upstream_crds(_: &TestCluster) {
    let upstream = upstream::require();
    let mut real = BTreeMap::new();
    let paths: Vec<String> =
        upstream_crd_dirs().iter().map(|it| it.display().to_string()).collect();
    assert!(!paths.is_empty(), "no CRDs in {}", upstream.display());
    let reading = ManifestReader::default().read(&paths, &mut std::io::empty());
    for crd in reading.manifests {
        let spec = crd.object.value()["spec"].clone();
        let name = crd.object.reference().name.clone();
        real.insert(name, spec);
    }
    for family in FAMILIES {
        for (kind, plural) in family.kinds {
            let name = format!("{plural}.{}", family.group);
            let spec = real.get(&name).unwrap_or_else(|| panic!("{name} is not an upstream CRD"));
            let versions = spec["versions"].as_array().unwrap();
            let version = versions.iter().find(|it| it["name"] == family.version);
            let status = &version.unwrap()["subresources"]["status"];
            assert_eq!(spec["names"]["kind"], *kind);
            assert_eq!(spec["scope"] == "Cluster", family.cluster_wide, "{name}");
            assert_eq!(status.is_object(), family.status, "{name}");
        }
    }
}

pub(crate) fn failed_test_leaves_nothing_for_the_next(cluster: &TestCluster) {
    let pool = Pool::new(cluster.control_plane().binaries().clone(), 1);
    let has_leftover = |cluster: &TestCluster| {
        cluster.kubectl(&["get", "namespaces", "--output=name"]).succeeds().contains("leftover")
    };
    pool.run(|cluster| cluster.ensure_namespace("leftover"));
    let mut logs = None;
    let failed = catch_unwind(AssertUnwindSafe(|| {
        pool.run(|cluster| {
            logs = has_leftover(cluster).then(|| cluster.dir().to_owned());
            resume_unwind(Box::new("a deliberate failure"));
        });
    }));
    let mut is_left = true;
    pool.run(|cluster| is_left = has_leftover(cluster));
    pool.shutdown(false);
    assert!(failed.is_err(), "the failure should reach the test harness");
    assert!(!is_left);
    let logs = logs.expect("a test that passes should hand its cluster on");
    std::fs::remove_dir_all(logs).expect("the logs of the failed test should be kept");
}
