//! A cluster for manual testing, which runs until Ctrl-C. It has the example cluster on a real
//! control plane, the guard as it is normally installed, runnable experiments, and fake chaos
//! controllers.

mod library;
mod simulation;

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::harness::balancer::{Balancer, get};
use crate::harness::replicas::{ReplicaSettings, Replicas};
use crate::harness::webhook::{WebhookRegistration, webhook_configurations};
use crate::harness::{BackgroundTask, Process, TestCluster, firebreak, until};
use crate::support::run_history::RunWatcher;
use crate::support::runbook;
use crate::support::runs::{nudge_recovering_runs, text};
use crate::support::tools::FakeTools;

/// Directories with the experiments and their policies: the library, and the playground's own
/// experiment.
const EXPERIMENTS: [&str; 3] =
    ["manifests/experiments", "tests/data/experiments/exemptions.yaml", "examples/playground"];
/// Directories with the cluster that the library is written for: the example cluster with one node
/// per member, and all other targets of the experiments.
const WORLD: [&str; 3] = [
    "tests/data/experiments/world",
    "manifests/experiments/accounts.yaml",
    "tests/data/experiments/extra",
];
/// Namespace of the playground's own experiment.
const EXPERIMENT_NAMESPACE: &str = "experiments";
/// RBAC objects that let firebreak inject faults, and read the database for one experiment's probe.
const GRANTS: [&[&str]; 3] = [
    &[
        "clusterrolebinding",
        "firebreak-injections",
        "--clusterrole=firebreak-injections",
        ACCOUNT_FLAG,
    ],
    &[
        "role",
        "firebreak-probes",
        "--namespace=percona",
        "--verb=get",
        "--resource=perconaxtradbclusters.pxc.percona.com",
    ],
    &[
        "rolebinding",
        "firebreak-probes",
        "--namespace=percona",
        "--role=firebreak-probes",
        ACCOUNT_FLAG,
    ],
];
const ACCOUNT_FLAG: &str = "--serviceaccount=firebreak:firebreak";
/// Namespace of the example chaos objects.
const CHAOS_NAMESPACE: &str = "chaos-testing";
/// Examples that the user is invited to apply, and whether the guard allows each.
const EXAMPLES: [(&str, bool); 2] = [
    ("examples/allowed/api-pod-kill.yaml", true),
    ("examples/k3s-mysql/kill-any-mysql.yaml", false),
];
/// Exemptions are valid for this long before and after the current time.
const EXEMPTION_MARGIN: SignedDuration = SignedDuration::from_hours(24);

/// The example cluster with the guard and experiments.
struct Playground<'a> {
    cluster: &'a TestCluster,
    guards: Replicas,
    _registration: WebhookRegistration<'a>,
    _operators: BackgroundTask,
    _tools: FakeTools,
}

impl<'a> Playground<'a> {
    fn start(cluster: &'a TestCluster, experiments: &[Value]) -> Self {
        cluster.install_crds();
        cluster.load_world(&simulation::pin_to_nodes(prepare_world(read_objects(&WORLD))));
        cluster.apply_all(of_kind("BlastRadiusPolicy").into_iter().map(without_blackouts));
        cluster.apply_all(of_kind("Exemption").into_iter().map(valid_today));
        cluster.ensure_namespace(EXPERIMENT_NAMESPACE);
        cluster.ensure_namespace(CHAOS_NAMESPACE);
        // The library's Jobs and ChaosEngines have ServiceAccounts of their own.
        let accounts = "firebreak.dev/run-accounts=*";
        cluster.kubectl(&["annotate", "--overwrite", "namespaces", "--all", accounts]).succeeds();
        cluster.apply_all(experiments.iter().flat_map(chaos_experiments));
        cluster.apply_all(experiments.iter().cloned().map(without_probes));
        let balancer = Balancer::new(Vec::new());
        let registration =
            cluster.register(webhook_configurations("webhooks.yaml"), balancer.port(), None);
        let guards = cluster.serve_behind(balancer, 2, &ReplicaSettings::default());
        for grant in GRANTS {
            cluster.kubectl(&[&["create"], grant].concat()).succeeds();
        }
        Self {
            cluster,
            guards,
            _registration: registration,
            _operators: simulation::spawn_operators(cluster),
            _tools: FakeTools::start_prompt(cluster),
        }
    }

    /// Builds a firebreak command that runs as admin.
    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(firebreak());
        command
            .args(arguments)
            .env("KUBECONFIG", self.cluster.kubeconfig())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        command
    }
}

/// Starts the playground, prints usage instructions, and waits for Ctrl-C.
pub(crate) fn run(cluster: &TestCluster) {
    let playground = Playground::start(cluster, &of_kind("SanctionedExperiment"));
    print_usage(cluster);
    cluster.block_on(TestCluster::interrupted());
    drop(playground);
}

/// Like [`run`], but also starts a Prometheus that scrapes both replicas, and one experiment run.
pub(crate) fn dashboard(cluster: &TestCluster) {
    let playground = Playground::start(cluster, &of_kind("SanctionedExperiment"));
    let port = std::env::var("PROMETHEUS_PORT").unwrap_or_else(|_| "9090".to_owned());
    let _prometheus = start_prometheus(&playground, &port);
    let mut run = playground.command(&["run", "experiments/pxc-pod-delete"]);
    let output = run.output().expect("firebreak should start");
    assert!(output.status.success(), "{}", describe(&output));
    print_usage(cluster);
    println!(
        "\nPrometheus scrapes both replicas and evaluates the shipped alerts:\n\n  \
         http://127.0.0.1:{port} (Alerts)\n  \
         http://127.0.0.1:{port}/graph?g0.tab=0&g0.range_input=5m&g0.expr=max%20by(run,phase)(firebreak_run_phase%3D%3D1)\n\n\
         The dashboard needs Grafana: add http://127.0.0.1:{port} to your Grafana as a Prometheus data source,\n\
         and import manifests/monitoring/dashboard.json (Dashboards, New, Import)."
    );
    cluster.block_on(TestCluster::interrupted());
    drop(playground);
}

/// Starts Prometheus with the script that users run, and waits until it has scraped both replicas.
fn start_prometheus(playground: &Playground<'_>, port: &str) -> Process {
    let script = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/integration/manifests/monitoring/prometheus");
    let replicas = playground.guards.all.iter();
    let ports = replicas.map(|it| it.ops.port().to_string());
    let mut process = Process::start("prometheus", playground.cluster.dir(), &script, ports);
    let address: SocketAddr =
        format!("127.0.0.1:{port}").parse().expect("PROMETHEUS_PORT should be a port number");
    until("Prometheus has scraped both replicas", || {
        process.assert_running();
        let query = "/api/v1/query?query=count(firebreak_build_info)";
        let response = get(address, query).map_err(|error| error.to_string())?;
        if response.contains("\"2\"]") { Ok(()) } else { Err(response) }
    });
    process
}

/// Prints usage instructions.
fn print_usage(cluster: &TestCluster) {
    let kubectl = cluster.control_plane().binary("kubectl").display();
    let firebreak = firebreak();
    let firebreak = firebreak.display();
    println!(
        "\nThe example cluster runs until Ctrl-C, with two replicas of firebreak. Try:\n\n  \
         export KUBECONFIG={}\n  \
         {firebreak} run experiments/pxc-pod-delete --wait\n  \
         {firebreak} status -w\n  \
         {kubectl} get sanctionedexperiments --all-namespaces\n  \
         {kubectl} get blastradiuspolicies",
        cluster.kubeconfig().display()
    );
    for (example, _) in EXAMPLES {
        println!("  {kubectl} apply -f {example}");
    }
}

/// Asserts that the examples are allowed and denied as documented.
fn assert_example_verdicts(cluster: &TestCluster) {
    for (example, allowed) in EXAMPLES {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(example);
        let path = path.display().to_string();
        let output = cluster.kubectl(&["apply", "--dry-run=server", "-f", &path]).run();
        assert_eq!(output.code == Some(0), allowed, "{}", output.describe());
    }
}

/// Returns the objects of the example cluster.
pub(crate) fn example_world() -> Vec<Value> {
    let manifests = examples::world().expect("the examples should parse").into_iter();
    manifests.map(|manifest| manifest.object.value().clone()).collect()
}

/// Prepares a cluster for the experiment library: every namespace opts in to chaos, and databases
/// are recognized although their operators and volumes exist only in the recording.
fn prepare_world(mut world: Vec<Value>) -> Vec<Value> {
    for object in &mut world {
        // Every object has generation 1 here, so its operator must have observed generation 1.
        if let Some(observed) = object.pointer_mut("/status/observedGeneration") {
            *observed = json!(1);
        }
        let metadata = &object["metadata"];
        let engine = metadata["labels"]["app.kubernetes.io/name"].clone();
        let is_unowned = metadata["ownerReferences"].is_null();
        let has_volumes = object["spec"]["volumeClaimTemplates"].is_array();
        if object["kind"] == "Namespace" {
            object["metadata"]["labels"]["firebreak.dev/chaos"] = json!("allowed");
        } else if is_unowned && has_volumes && engine.is_string() {
            object["metadata"]["annotations"]["firebreak.dev/database"] = engine;
        }
    }
    world
}

/// Reads the objects in these directories.
fn read_objects(dirs: &[&str]) -> Vec<Value> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let absolute = |dir: &&str| root.join(dir).display().to_string();
    let dirs: Vec<String> = dirs.iter().map(absolute).collect();
    let reading = ManifestReader::default().read(&dirs, &mut std::io::empty());
    assert!(reading.failures.is_empty(), "{:?}", reading.failures);
    let objects = reading.manifests.iter();
    objects.map(|it| it.object.value().clone()).collect()
}

/// Returns the objects of one kind from the experiment directories.
fn of_kind(kind: &str) -> Vec<Value> {
    let all = read_objects(&EXPERIMENTS).into_iter();
    all.filter(|it| it["kind"] == kind).collect()
}

/// Returns the ChaosExperiments that a ChaosEngine runs, which users install beforehand.
fn chaos_experiments(experiment: &Value) -> Vec<Value> {
    let faults = experiment.pointer("/spec/template/spec/experiments");
    let faults = faults.and_then(Value::as_array).into_iter().flatten();
    let definition = |fault: &Value| {
        let name = text(fault, "/name");
        let script = format!("./experiments -name {name}");
        json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": name, "namespace": experiment["metadata"]["namespace"]},
            "spec": {"definition": {"image": "litmuschaos/go-runner", "command": ["/bin/bash"],
                "args": ["-c", script]}}})
    };
    faults.map(definition).collect()
}

/// Removes the probes of an experiment and what needs them, because simulated pods run nothing that could respond.
fn without_probes(mut experiment: Value) -> Value {
    for part in ["preflight", "safety", "recovery"] {
        if let Some(Value::Object(part)) = experiment["spec"].get_mut(part) {
            part.remove("probes");
            part.remove("circuitBreakers");
        }
    }
    let spec = experiment["spec"].as_object_mut().expect("the experiment should have a spec");
    spec.remove("objectives");
    spec.remove("load");
    spec.remove("evidenceProbe");
    experiment
}

/// Removes the blackouts of a policy, so that experiments can also run during backup windows.
fn without_blackouts(mut policy: Value) -> Value {
    let spec = policy["spec"].as_object_mut().expect("the policy should have a spec");
    spec.remove("windows");
    policy
}

/// Makes an exemption valid today.
fn valid_today(mut exemption: Value) -> Value {
    let now = Timestamp::now();
    exemption["spec"]["from"] = json!(now - EXEMPTION_MARGIN);
    exemption["spec"]["until"] = json!(now + EXEMPTION_MARGIN);
    exemption
}

fn describe(output: &Output) -> String {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let out = text(&output.stdout);
    let err = text(&output.stderr);
    format!("{}\n{out}{err}", output.status)
}

fn exercise_playground(cluster: &TestCluster) {
    let experiments = of_kind("SanctionedExperiment").into_iter();
    let experiments: Vec<Value> = experiments.map(library::shorten).collect();
    let playground = Playground::start(cluster, &experiments);
    let (history, _watch) = RunWatcher::start(cluster);
    let _nudger = nudge_recovering_runs(cluster, &history);
    assert_example_verdicts(cluster);
    allow_concurrent_runs(cluster);
    library::assert_declared_outcomes(cluster, &experiments);
    let run = ["run", "experiments/pxc-pod-delete", "--wait", "--timeout=8m"];
    let output = playground.command(&run).output().expect("firebreak should start");
    assert_eq!(output.status.code(), Some(0), "{}", describe(&output));
    assert!(
        describe(&output).contains("Passed (Recovered): recovered in "),
        "{}",
        describe(&output)
    );
    let printed = describe(&output);
    let run = printed.lines().find_map(|it| it.strip_suffix(" created"));
    let (namespace, run) =
        run.and_then(|it| it.split_once('/')).expect("the output should name the created run");
    runbook::assert_diagnosis_commands(cluster, namespace, "pxc-pod-delete", run);
}

/// Lets experiments run concurrently, which the library's policy forbids.
fn allow_concurrent_runs(cluster: &TestCluster) {
    let path = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/experiments";
    let limits = json!({"spec": {"limits": {"maxConcurrent": null}}});
    let patched = cluster.request("PATCH", path, Some(&limits));
    patched.expect("the library's policy should be patched");
}

pub(crate) fn library_runs_and_example_database_recovers_from_pod_deletion(cluster: &TestCluster) {
    cluster.with_temporary_cluster(exercise_playground);
}
