//! The command line against a live cluster: it gives the same verdicts as for a snapshot, uses the
//! caller's RBAC permissions, and only reads.

use firebreak::base::object::Object;
use firebreak::base::yaml;
use firebreak::cli::inputs::examples;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::examples::example_objects;
use crate::support::fake_api::{Action, ClosedPort, FakeApi, LiveCluster, kubeconfig};
use crate::support::objects::{FIREBREAK, blast_radius_policy};
use crate::support::read_only::read_only_api;
use crate::support::shop::{assert_output, kill_half, kill_one, pod_failure};
use crate::support::source::root;
use crate::support::world::World;

/// Starts a cluster that may only be read, with two experiments in its directory.
async fn start_cluster(objects: &[Object]) -> LiveCluster {
    let cluster = LiveCluster::start(read_only_api(&World::from_objects(objects))).await;
    cluster.dir.add("one.yaml", &kill_one());
    cluster.dir.add("half.yaml", &kill_half());
    cluster
}

impl LiveCluster {
    fn read_kubeconfig(&self) -> String {
        std::fs::read_to_string(self.dir.path().join("kubeconfig")).unwrap()
    }

    /// Adds a context for another server to the kubeconfig.
    fn add_context(&self, name: &str, url: &str) {
        let mut config = kubeconfig(&self.url);
        let cluster = json!({"name": name, "cluster": {"server": url}});
        config["clusters"].as_array_mut().unwrap().push(cluster);
        let context = json!({"name": name, "context": {"cluster": name, "user": "me"}});
        config["contexts"].as_array_mut().unwrap().push(context);
        self.dir.add("kubeconfig", &config.to_string());
    }

    /// Returns the JSON report for every example directory except `world`.
    fn verdicts(&self, cluster_args: &[&str]) -> Value {
        let mut command = firebreak_command(&["check", "--format=json", "--now", examples::NOW]);
        let paths = std::fs::read_dir(root().join("examples")).unwrap();
        let paths = paths.map(|it| it.unwrap().path());
        let mut paths: Vec<_> = paths.filter(|it| it.is_dir() && !it.ends_with("world")).collect();
        paths.sort();
        let user_args = ["--as", "engineer", "--as-group", "system:authenticated"];
        let command = command.args(paths).args(user_args).args(cluster_args);
        let ended = CommandOutput::from(command.current_dir(self.dir.path()).output().unwrap());
        assert_eq!(ended.err, "");

        // Commands about a live cluster name it.
        let report: Value =
            serde_json::from_str(&ended.out.replace(" --kubeconfig kubeconfig", "")).unwrap();
        assert!(report["results"].as_array().unwrap().len() > 60, "{report}");
        report
    }
}

const LIVE_ARGS: [&str; 2] = ["--kubeconfig", "kubeconfig"];

fn example_world_path() -> String {
    root().join("examples/world").display().to_string()
}

/// Returns a StatefulSet with ten pods, and a policy.
fn ledger_objects() -> Vec<Object> {
    let pod = |number: usize| {
        json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("ledger-{number}"), "namespace": "payments", "labels": {"app": "ledger"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger", "controller": true}]},
        "spec": {"nodeName": "n1", "containers": [{"name": "ledger", "image": "ledger",
            "env": [{"name": "PASSWORD", "value": "hunter2"}]}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let others = [
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "payments"}}),
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}}),
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "ledger", "namespace": "payments"},
            "spec": {"replicas": 10, "template": {"metadata": {"labels": {"app": "ledger"}}}}}),
        json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "production"}, "spec": {"limits": {"maxPods": 3}}}),
    ];
    let all = others.into_iter().chain((0..10).map(pod));
    all.map(|value| Object::new(value).unwrap()).collect()
}

fn forbid(api: &FakeApi, resource: &'static str) {
    let message =
        format!("{resource} is forbidden: User \"me\" cannot list resource \"{resource}\"");
    api.on(move |request| request.is_for(resource), Action::fail(403, &message));
}

#[tokio::test(flavor = "multi_thread")]
async fn live_and_recorded_clusters_give_the_same_verdicts() {
    let cluster = start_cluster(&example_objects()).await;
    cluster.configure(|settings| settings.page_size = 7);
    let live = cluster.verdicts(&LIVE_ARGS);
    assert_eq!(live, cluster.verdicts(&["--world", &example_world_path()]));
    let requests = cluster.take_uris();
    assert!(requests.iter().any(|it| it.contains("/pods?") && it.contains("continue=")));
    for uri in &requests {
        assert!(!uri.contains("secrets") && !uri.contains("watch="), "{uri}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn check_says_that_the_author_of_an_experiment_is_not_checked() {
    let cluster = start_cluster(&example_objects()).await;
    let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "kill", "namespace": "shop"},
        "spec": {"hypothesis": "it recovers", "workload": {"kind": "StatefulSet", "name": "db"}, "native": {"podDelete": {}}}});
    cluster.dir.add("experiment.json", &experiment.to_string());
    let output = cluster.run(&["check", "experiment.json"]);
    let advice = " apply --dry-run=server --filename experiment.json`";
    assert!(output.out.contains(advice), "{}", output.describe());
    assert!(output.out.contains("run `kubectl --"), "{}", output.describe());
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_gives_the_same_verdicts_as_the_cluster() {
    let cluster = start_cluster(&example_objects()).await;
    cluster.install_crd("litmuschaos.io/v1alpha1", "ChaosExperiment");
    let live = cluster.verdicts(&LIVE_ARGS);
    let output = cluster.run(&["snapshot", "-o", "world"]);
    assert_output(
        &output,
        0,
        &[
            "world/pods.yaml: 41\n",
            "world/clusters.postgresql.cnpg.io.yaml: 3\n",
            "world/chaosexperiments.litmuschaos.io.yaml: 0\n",
        ],
    );
    assert_eq!(cluster.verdicts(&["--world", "world"]), live);
    let stream = cluster.run(&["snapshot"]);
    assert_eq!((stream.code, stream.err.as_str()), (Some(0), ""));
    cluster.dir.add("stream.yaml", &stream.out);
    assert_eq!(cluster.verdicts(&["--world", "stream.yaml"]), live);
    for uri in cluster.take_uris() {
        assert!(!uri.contains("secrets"), "{uri}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_omits_unneeded_data_and_does_not_overwrite() {
    let cluster = start_cluster(&ledger_objects()).await;
    let output = cluster.run(&["snapshot"]);
    assert_output(&output, 0, &["# recorded at ", "name: ledger-9", "kind: BlastRadiusPolicy"]);
    for forbidden in ["managedFields", "hunter2", "PASSWORD", "Secret"] {
        assert!(!output.out.contains(forbidden), "{forbidden} in\n{}", output.out);
    }
    cluster.dir.add("taken/old.yaml", "");
    let failed = cluster.run(&["snapshot", "-o", "taken"]);
    let expected =
        "\"taken/old.yaml\" already exists: --output must be a directory without manifests";
    assert_output(&failed, 2, &[expected]);
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_is_complete_even_if_stdout_is_closed() {
    let cluster = start_cluster(&ledger_objects()).await;
    let mut command = firebreak_command(&["snapshot", "-o", "unread"]);
    let command = command.args(LIVE_ARGS).current_dir(cluster.dir.path());
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    assert_eq!(command.stdout(writer).status().unwrap().code(), Some(2));
    let output = cluster.run(&["snapshot", "-o", "read"]);
    assert_output(&output, 0, &["read/pods.yaml: 10\n"]);
    let files = |dir| std::fs::read_dir(cluster.dir.path().join(dir)).unwrap();
    assert_eq!(files("unread").count(), files("read").count());
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_policies_apply_beside_those_that_are_given() {
    let cluster = start_cluster(&ledger_objects()).await;
    let policies_line = "(built in); production (from the cluster)";
    assert_output(&cluster.run(&["check", "half.yaml"]), 1, &["MaxPodsExceeded", policies_line]);
    assert_output(&cluster.run(&["check", "one.yaml"]), 0, &[policies_line]);
    let six = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\n\
               metadata: {name: six}\nspec: {limits: {maxPods: 6}}\n";
    cluster.dir.add("six.yaml", six);
    let given = cluster.run(&["check", "half.yaml", "--policy", "six.yaml"]);
    assert_output(&given, 1, &["MaxPodsExceeded", policies_line, "six (named)"]);

    cluster.take_uris();
    let plan = cluster.run(&["plan", "half.yaml"]);
    assert_output(&plan, 0, &["hits 6 of 10"]);
    let requests = cluster.take_uris();
    assert!(!requests.iter().any(|it| it.contains("blastradiuspolicies")), "{requests:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn given_backup_defaults_do_not_replace_cluster_policies() {
    let cluster = start_cluster(&ledger_objects()).await;
    let defaults = std::fs::read_to_string(root().join("policies/backup-defaults.yaml"));
    cluster.dir.add("defaults.yaml", &defaults.unwrap());
    for command in ["check", "audit"] {
        let ended = cluster.run(&[command, "half.yaml", "--policy", "defaults.yaml"]);
        let policies_line = "(built in); production (from the cluster)";
        assert_output(&ended, 1, &["MaxPodsExceeded", policies_line]);
    }
}

/// If the selector names no namespace, Chaos Mesh selects pods in the namespace of the object.
#[tokio::test(flavor = "multi_thread")]
async fn missing_namespace_defaults_as_in_kubectl() {
    let cluster = start_cluster(&ledger_objects()).await;
    let bare = kill_half().replace(", namespace: payments}", "}");
    cluster.dir.add("bare.yaml", &bare);
    let assert_denied_in = |namespace: &str, extra_args: &[&str]| {
        let ended = cluster.run(&[&["check", "bare.yaml"][..], extra_args].concat());
        let denied = format!("PodChaos {namespace}/kill-half is denied");
        assert_output(&ended, 1, &[denied.as_str()]);
    };
    assert_denied_in("default", &[]);
    let mut value: Value = serde_json::from_str(&cluster.read_kubeconfig()).unwrap();
    // kubectl treats an empty namespace as unset.
    for (context_namespace, namespace) in [("", "default"), ("payments", "payments")] {
        value["contexts"][0]["context"]["namespace"] = json!(context_namespace);
        cluster.dir.add("kubeconfig", &value.to_string());
        assert_denied_in(namespace, &[]);
    }
    assert_denied_in("team", &["--namespace", "team"]);
}

/// A pipe can be read only once. CI pipelines store the kubeconfig in an environment variable and
/// pass `--kubeconfig <(echo "$CONFIG")`.
#[tokio::test(flavor = "multi_thread")]
async fn kubeconfig_can_be_a_pipe() {
    let cluster = start_cluster(&ledger_objects()).await;
    let arguments = ["check", "half.yaml", "--kubeconfig", "/dev/stdin"];
    let ended = cluster.dir.run_with_stdin(&arguments, &cluster.read_kubeconfig());
    assert_output(&ended, 1, &["MaxPodsExceeded"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn forbidden_list_is_reported_and_fails_closed() {
    let cluster = start_cluster(&ledger_objects()).await;
    forbid(&cluster, "nodes");
    let reason = "missing RBAC permission to list nodes: nodes is forbidden: User \"me\" cannot list \
     resource \"nodes\"";
    let warning = format!("firebreak: {reason}; verdicts assume the worst case for this kind\n");
    let ended = cluster.run(&["check", "one.yaml"]);
    assert_output(&ended, 1, &["InventoryUnavailable", reason]);
    assert_eq!(ended.err, warning);
    let failed = cluster.run(&["snapshot", "-o", "world"]);
    assert_output(&failed, 2, &["nothing was written", reason]);
    assert!(!cluster.dir.path().join("world").exists());
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_fails_only_while_a_list_fails() {
    let cluster = LiveCluster::start(FakeApi::new(&World::example())).await;

    let outage =
        cluster.on(|request| request.is_for("nodes"), Action::fail(500, "etcd is unavailable"));
    assert_output(&cluster.run(&["snapshot"]), 2, &["etcd is unavailable"]);

    outage.remove();
    assert_output(&cluster.run(&["snapshot"]), 0, &["kind: Node"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn audit_fails_if_a_chaos_kind_cannot_be_listed() {
    let cluster = start_cluster(&ledger_objects()).await;
    cluster.install_crd("chaos-mesh.org/v1alpha1", "PodChaos");
    forbid(&cluster, "podchaos");
    let expected = [
        "missing RBAC permission to list podchaos.chaos-mesh.org",
        "; objects of this kind were not judged",
    ];
    assert_output(&cluster.run(&["audit"]), 2, &expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn unlistable_policies_fail_closed_even_if_others_are_given() {
    let cluster = start_cluster(&ledger_objects()).await;
    forbid(&cluster, "blastradiuspolicies");
    let ended = cluster.run(&["check", "one.yaml"]);
    assert_output(
        &ended,
        1,
        &["missing RBAC permission to list blastradiuspolicies.firebreak.dev", "policies: unknown"],
    );
    cluster.dir.add("policy.yaml", crate::support::shop::POLICY);
    let given = cluster.run(&["check", "one.yaml", "--policy", "policy.yaml"]);
    assert_output(&given, 1, &["PolicyInvalid", "policies: unknown"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_list_is_retried_and_unserved_kind_is_ignored() {
    let cluster = start_cluster(&ledger_objects()).await;
    cluster.on_next(2, |request| request.is_for("pods"), Action::fail(500, "internal error"));
    assert_output(&cluster.run(&["check", "half.yaml"]), 1, &["MaxPodsExceeded"]);
    cluster.uninstall_crd(FIREBREAK, "BlastRadiusPolicy");
    let shipped = cluster.run(&["check", "one.yaml"]);
    assert_output(&shipped, 0, &["policies: baseline-system, baseline (built in)\n"]);
    assert_eq!(shipped.err, "");
}

#[tokio::test(flavor = "multi_thread")]
async fn read_as_is_independent_of_the_requesting_user() {
    let cluster = start_cluster(&ledger_objects()).await;
    let only = blast_radius_policy("only", &json!({"accounts": {"allow": [{"users": ["jane"]}]}}));
    cluster.dir.add("only.yaml", &only.to_string());
    let check = ["check", "one.yaml", "--as", "jane"];
    let read = ["--read-as", "auditor", "--read-as-group", "readers"];
    assert_eq!(cluster.run(&[&check[..], &read].concat()).code, Some(0));
    let requests = cluster.take_requests();
    assert!(!requests.is_empty());
    for request in requests {
        assert_eq!(request.header("impersonate-user"), ["auditor"], "{}", request.uri);
        assert_eq!(request.header("impersonate-group"), ["readers"], "{}", request.uri);
    }
}

#[test]
fn impersonation_needs_a_live_cluster() {
    let dir = TempDir::with(&[("one.yaml", &pod_failure("a", "mode: one"))]);
    let message =
        "impersonating \"jane\" requires a live cluster, expected --context or --kubeconfig";

    for (subcommand, flag) in [("check", "--read-as"), ("plan", "--as")] {
        let ended = dir.run(&[subcommand, "one.yaml", flag, "jane"]);
        assert_output(&ended, 2, &[message]);
        assert_eq!(ended.out, "");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn context_flag_selects_named_or_current_context() {
    let cluster = start_cluster(&ledger_objects()).await;
    cluster.dir.add("payments/one.yaml", &pod_failure("a", "mode: one"));
    for context in [&["--context", "here"][..], &["--context=here"], &["--context"]] {
        let ended = cluster.run(&[&["check", "one.yaml"], context].concat());
        assert_output(&ended, 0, &["production (from the cluster)"]);
    }
    let mut bare = firebreak_command(&["check", "one.yaml", "--context"]);
    let bare = bare.env("KUBECONFIG", "kubeconfig").current_dir(cluster.dir.path());
    assert_output(
        &CommandOutput::from(bare.output().unwrap()),
        0,
        &["production (from the cluster)"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_cluster_exits_2_without_a_verdict() {
    let cluster = start_cluster(&ledger_objects()).await;
    let closed = ClosedPort::reserve();
    cluster.add_context("away", &closed.url());
    let cases: &[(&[&str], &[&str])] = &[
        (
            &["--kubeconfig", "kubeconfig", "--context", "nowhere"],
            &["failed to load the Kubernetes client configuration", "context \"nowhere\""],
        ),
        (
            &["--kubeconfig", "missing"],
            &["failed to load the Kubernetes client configuration", "from kubeconfig \"missing\""],
        ),
        (
            &["--kubeconfig", "kubeconfig", "--context", "away"],
            &[
                "no response from the API server of kubeconfig \"kubeconfig\", context \"away\"",
                "refused",
            ],
        ),
        (
            &["--kubeconfig", "kubeconfig", "--world", "one.yaml"],
            &[
                "--world cannot be combined with --context or --kubeconfig, expected only one cluster",
            ],
        ),
    ];
    for (arguments, expected) in cases {
        for subcommand in ["check", "plan"] {
            let ended = cluster.dir.run(&[&[subcommand, "one.yaml"], *arguments].concat());
            assert_output(&ended, 2, expected);
            assert_eq!(ended.out, "");
        }
    }
    cluster.set_down(true);
    let down = cluster.run(&["snapshot"]);
    assert_output(&down, 2, &["no response from the API server", "503: the server is down"]);
    assert_eq!(down.out, "");
}

/// Returns a database without backups, its CRD, and the shipped BackupDefaults, whose Secret does
/// not exist.
fn unprotected_database_objects() -> Vec<Object> {
    let read = |path: &str| std::fs::read_to_string(root().join(path)).unwrap();
    let defaults = read("policies/backup-defaults.yaml");
    let defaults = defaults.replace("  storage:\n", "  missingSecret: Inject\n  storage:\n");
    let database = "apiVersion: pxc.percona.com/v1\nkind: PerconaXtraDBCluster\n\
        metadata: {name: orders, namespace: shop, uid: u-1}\n\
        spec: {crVersion: 1.19.0, pxc: {size: 3, image: 'percona/percona-xtradb-cluster:8.4.7-7.1'}}\n";
    let namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n";
    let manifests = [
        defaults,
        database.to_owned(),
        namespace.to_owned(),
        read("examples/databases/definitions.yaml"),
    ];
    let documents = manifests.iter().flat_map(|text| yaml::read(text, yaml::MAX_DOCUMENT_BYTES));
    let objects = documents.map(|it| Object::new(it.unwrap().value).unwrap());
    let wanted = |it: &Object| {
        let it = it.reference();
        it.kind != "CustomResourceDefinition" || it.name.starts_with("perconaxtradb")
    };
    objects.filter(wanted).collect()
}

const SECRET_PATH: &str = "/api/v1/namespaces/shop/secrets?fieldSelector=metadata.name%3Dpercona-backup-minio-credentials";

#[tokio::test(flavor = "multi_thread")]
async fn backup_plan_covers_databases_of_a_live_cluster() {
    let cluster = start_cluster(&unprotected_database_objects()).await;
    let ended = cluster.run(&["plan", "--backup"]);
    let expected = [
        "PerconaXtraDBCluster shop/orders has no backups: spec.backup is missing\n  \
         BackupDefaults default would add the following; its operator will not restart it\n",
        "warning: Secret shop/percona-backup-minio-credentials does not exist; backups will fail without the credentials\n",
        "\nkubectl --kubeconfig kubeconfig patch perconaxtradbclusters.pxc.percona.com orders --namespace shop --field-manager firebreak --type merge --patch '",
        "\n1 read: 1 can have backups added\n",
    ];
    assert_output(&ended, 0, &expected);
    assert!(!ended.out.contains("assumed:"), "{}", ended.describe());
    let requests = cluster.take_uris();
    let secrets: Vec<_> = requests.iter().filter(|it| it.contains("secrets")).collect();
    assert_eq!(secrets, [SECRET_PATH]);
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_plan_is_limited_by_the_namespace_flag_and_not_by_the_project() {
    let cluster = start_cluster(&unprotected_database_objects()).await;
    let offered = "1 read: 1 can have backups added";
    assert_output(&cluster.run(&["plan", "--backup", "-n", "shop"]), 0, &[offered]);
    assert_output(&cluster.run(&["plan", "--backup", "-n", "other"]), 0, &["0 read"]);
    cluster.dir.add(".firebreak.yaml", "namespace: other\n");
    assert_output(&cluster.run(&["plan", "--backup"]), 0, &[offered]);
}

#[tokio::test(flavor = "multi_thread")]
async fn diff_uses_crds_and_defaults_of_the_live_cluster() {
    let cluster = start_cluster(&unprotected_database_objects()).await;
    let database = std::fs::read_to_string(root().join("examples/databases/percona-xtradb.yaml"));
    let database = database.unwrap().replace("databases", "shop");
    cluster.dir.add("database.yaml", &database);
    let ended = cluster.run(&["check", "database.yaml", "-o", "diff"]);
    let expected = "database.yaml:4: PerconaXtraDBCluster shop/orders gets backups from BackupDefaults default\n";
    assert_output(&ended, 0, &[expected, "+  backup:\n"]);
    forbid(&cluster, "namespaces");
    let ended = cluster.run(&["check", "database.yaml", "-o", "diff"]);
    let expected = "is unchanged: namespace \"shop\" is unknown; no backups are added\n";
    assert!(ended.out.contains(expected), "{}", ended.describe());
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_replaces_its_own_output_and_can_leave_chaos_out() {
    let chaos = World::from_yaml(&kill_one()).to_objects();
    let cluster = start_cluster(&[ledger_objects(), chaos].concat()).await;
    let has_chaos = || {
        let mut files = std::fs::read_dir(cluster.dir.path().join("world")).unwrap();
        files
            .any(|file| std::fs::read_to_string(file.unwrap().path()).unwrap().contains("kill-one"))
    };
    assert_output(&cluster.run(&["snapshot", "-o", "world"]), 0, &["pods.yaml: 10"]);
    assert!(has_chaos());
    assert_output(
        &cluster.run(&["snapshot", "-o", "world", "--without-chaos"]),
        0,
        &["pods.yaml: 10"],
    );
    assert!(!has_chaos());
}
