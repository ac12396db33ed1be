//! A cluster for manual testing, which runs until Ctrl-C. It has the example cluster on a real
//! control plane, the guard as it is normally installed, runnable experiments, and fake chaos
//! controllers.

mod library;
mod played;

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use firebreak::cli::examples;
use firebreak::cli::inputs::manifest::Reader;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::harness::balancer::{Balancer, get};
use crate::harness::replicas::{Replicas, Settings};
use crate::harness::webhook::{Registered, registrations};
use crate::harness::{Bed, Beside, Process, firebreak, until};
use crate::support::run_history::Followed;
use crate::support::runbook;
use crate::support::runs::{looked_at, text};
use crate::support::tools::Tools;

/// Directories with the experiments and their policies: the library, and the playground's own
/// experiment.
const EXPERIMENTS: [&str; 2] = ["manifests/experiments", "examples/playground"];
/// Directories with the cluster that the library is written for: the example cluster with one node
/// per member, and all other targets of the experiments.
const WORLD: [&str; 2] = [
    "tests/data/experiments/world",
    "tests/data/experiments/beside",
];
/// Namespace of the playground's own experiment.
const OWN: &str = "experiments";
/// RBAC objects that let firebreak inject faults, and read the database for one experiment's probe.
const GRANTS: [&[&str]; 3] = [
    &[
        "clusterrolebinding",
        "firebreak-injections",
        "--clusterrole=firebreak-injections",
        ACCOUNT,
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
        ACCOUNT,
    ],
];
const ACCOUNT: &str = "--serviceaccount=firebreak:firebreak";
/// Namespace of the example chaos objects.
const CHAOS: &str = "chaos-testing";
/// Examples that the user is invited to apply, and whether the guard allows each.
const EXAMPLES: [(&str, bool); 2] = [
    ("examples/allowed/api-pod-kill.yaml", true),
    ("examples/k3s-mysql/kill-any-mysql.yaml", false),
];
/// Exemptions are valid for this long before and after the current time.
const AROUND: SignedDuration = SignedDuration::from_hours(24);

/// The example cluster with the guard and experiments.
struct Playground<'a> {
    bed: &'a Bed,
    guards: Replicas,
    _registered: Registered<'a>,
    _operators: Beside,
    _tools: Tools,
}

impl<'a> Playground<'a> {
    fn start(bed: &'a Bed, experiments: &[Value]) -> Self {
        bed.define_kinds();
        bed.load(&played::settled(operated(objects(&WORLD))));
        bed.apply_all(of_kind("BlastRadiusPolicy").into_iter().map(at_any_hour));
        bed.apply_all(of_kind("Exemption").into_iter().map(in_force));
        bed.namespace(OWN);
        bed.namespace(CHAOS);
        bed.apply_all(experiments.iter().flat_map(definitions));
        bed.apply_all(experiments.iter().cloned().map(without_probes));
        let balancer = Balancer::new(Vec::new());
        let registered = bed.register(registrations("webhooks.yaml"), balancer.port(), None);
        let guards = bed.serve_behind(balancer, 2, &Settings::default());
        for grant in GRANTS {
            bed.kubectl(&[&["create"], grant].concat()).succeeds();
        }
        Self {
            bed,
            guards,
            _registered: registered,
            _operators: played::operators(bed),
            _tools: Tools::prompt(bed),
        }
    }

    /// Builds a firebreak command that runs as admin.
    fn call(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(firebreak());
        command
            .args(arguments)
            .env("KUBECONFIG", self.bed.kubeconfig())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        command
    }
}

/// Starts the playground, prints usage instructions, and waits for Ctrl-C.
pub(crate) fn run(bed: &Bed) {
    let playground = Playground::start(bed, &of_kind("SanctionedExperiment"));
    introduce(bed);
    bed.wait(Bed::interrupted());
    drop(playground);
}

/// Like [`run`], but also starts a Prometheus that scrapes both replicas, and one experiment run.
pub(crate) fn dashboard(bed: &Bed) {
    let playground = Playground::start(bed, &of_kind("SanctionedExperiment"));
    let port = std::env::var("PROMETHEUS_PORT").unwrap_or_else(|_| "9090".to_owned());
    let _prometheus = prometheus(&playground, &port);
    let mut run = playground.call(&["run", "experiments/pxc-pod-delete"]);
    let begun = run.output().expect("firebreak should start");
    assert!(begun.status.success(), "{}", told(&begun));
    introduce(bed);
    println!(
        "\nPrometheus scrapes both replicas and evaluates the shipped alerts:\n\n  \
         http://127.0.0.1:{port} (Alerts)\n  \
         http://127.0.0.1:{port}/graph?g0.tab=0&g0.range_input=5m&g0.expr=max%20by(run,phase)(firebreak_run_phase%3D%3D1)\n\n\
         The dashboard needs Grafana: add http://127.0.0.1:{port} to your Grafana as a Prometheus data source,\n\
         and import manifests/monitoring/dashboard.json (Dashboards, New, Import)."
    );
    bed.wait(Bed::interrupted());
    drop(playground);
}

/// Starts Prometheus with the script that users run, and waits until it has scraped both replicas.
fn prometheus(playground: &Playground<'_>, port: &str) -> Process {
    let script =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/manifests/monitoring/prometheus");
    let replicas = playground.guards.each.iter();
    let ports = replicas.map(|it| it.ops.port().to_string());
    let mut process = Process::start("prometheus", playground.bed.folder(), &script, ports);
    let address: SocketAddr = format!("127.0.0.1:{port}")
        .parse()
        .expect("PROMETHEUS_PORT should be a port number");
    until("Prometheus has scraped both replicas", || {
        process.must_run();
        let query = "/api/v1/query?query=count(firebreak_build_info)";
        let answer = get(address, query).map_err(|error| error.to_string())?;
        if answer.contains("\"2\"]") {
            Ok(())
        } else {
            Err(answer)
        }
    });
    process
}

/// Prints usage instructions.
fn introduce(bed: &Bed) {
    let kubectl = bed.control_plane().program("kubectl").display();
    let firebreak = firebreak();
    let firebreak = firebreak.display();
    println!(
        "\nThe example cluster runs until Ctrl-C, with two replicas of firebreak. Try:\n\n  \
         export KUBECONFIG={}\n  \
         {firebreak} run experiments/pxc-pod-delete --wait\n  \
         {firebreak} status -w\n  \
         {kubectl} get sanctionedexperiments --all-namespaces\n  \
         {kubectl} get blastradiuspolicies",
        bed.kubeconfig().display()
    );
    for (example, _) in EXAMPLES {
        println!("  {kubectl} apply -f {example}");
    }
}

/// Asserts that the examples are allowed and denied as documented.
fn examples_are_judged(bed: &Bed) {
    for (example, allowed) in EXAMPLES {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(example);
        let path = path.display().to_string();
        let ended = bed
            .kubectl(&["apply", "--dry-run=server", "-f", &path])
            .run();
        assert_eq!(ended.code == Some(0), allowed, "{}", ended.told());
    }
}

/// Returns the objects of the example cluster.
pub(crate) fn example_world() -> Vec<Value> {
    let manifests = examples::world()
        .expect("the examples should parse")
        .into_iter();
    manifests
        .map(|manifest| manifest.object.value().clone())
        .collect()
}

/// Prepares a cluster for the experiment library: every namespace opts in to chaos, and databases
/// are recognized although their operators and volumes exist only in the recording.
fn operated(mut world: Vec<Value>) -> Vec<Value> {
    for object in &mut world {
        // Every object has generation 1 here, so its operator must have observed generation 1.
        if let Some(observed) = object.pointer_mut("/status/observedGeneration") {
            *observed = json!(1);
        }
        let metadata = &object["metadata"];
        let engine = metadata["labels"]["app.kubernetes.io/name"].clone();
        let alone = metadata["ownerReferences"].is_null();
        let stores = object["spec"]["volumeClaimTemplates"].is_array();
        if object["kind"] == "Namespace" {
            object["metadata"]["labels"]["firebreak.dev/chaos"] = json!("allowed");
        } else if alone && stores && engine.is_string() {
            object["metadata"]["annotations"]["firebreak.dev/database"] = engine;
        }
    }
    world
}

/// Reads the objects in these directories.
fn objects(folders: &[&str]) -> Vec<Value> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let whole = |folder: &&str| root.join(folder).display().to_string();
    let folders: Vec<String> = folders.iter().map(whole).collect();
    let reading = Reader::default().read(&folders, &mut std::io::empty());
    assert!(reading.failures.is_empty(), "{:?}", reading.failures);
    let objects = reading.manifests.iter();
    objects.map(|it| it.object.value().clone()).collect()
}

/// Returns the objects of one kind from the experiment directories.
fn of_kind(kind: &str) -> Vec<Value> {
    let all = objects(&EXPERIMENTS).into_iter();
    all.filter(|it| it["kind"] == kind).collect()
}

/// Returns the ChaosExperiments that a ChaosEngine runs, which users install beforehand.
fn definitions(experiment: &Value) -> Vec<Value> {
    let faults = experiment.pointer("/spec/template/spec/experiments");
    let faults = faults.and_then(Value::as_array).into_iter().flatten();
    let definition = |fault: &Value| {
        let name = text(fault, "/name");
        let program = format!("./experiments -name {name}");
        json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": name, "namespace": experiment["metadata"]["namespace"]},
            "spec": {"definition": {"image": "litmuschaos/go-runner", "command": ["/bin/bash"],
                "args": ["-c", program]}}})
    };
    faults.map(definition).collect()
}

/// Removes the probes of an experiment, because simulated pods run nothing that could respond.
fn without_probes(mut experiment: Value) -> Value {
    for part in ["preflight", "safety", "recovery"] {
        if let Some(Value::Object(part)) = experiment["spec"].get_mut(part) {
            part.remove("probes");
            part.remove("circuitBreakers");
        }
    }
    experiment
}

/// Removes the blackouts of a policy, so that experiments can also run during backup windows.
fn at_any_hour(mut policy: Value) -> Value {
    let spec = policy["spec"]
        .as_object_mut()
        .expect("the policy should have a spec");
    spec.remove("windows");
    policy
}

/// Makes an exemption valid today.
fn in_force(mut exemption: Value) -> Value {
    let now = Timestamp::now();
    exemption["spec"]["from"] = json!(now - AROUND);
    exemption["spec"]["until"] = json!(now + AROUND);
    exemption
}

fn told(output: &Output) -> String {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let (out, err) = (text(&output.stdout), text(&output.stderr));
    format!("{}\n{out}{err}", output.status)
}

pub(crate) fn a_pod_of_the_example_database_is_deleted_and_its_recovery_is_measured(bed: &Bed) {
    bed.leaving_another(tried);
}

fn tried(bed: &Bed) {
    let experiments = of_kind("SanctionedExperiment").into_iter();
    let experiments: Vec<Value> = experiments.map(library::hurried).collect();
    let playground = Playground::start(bed, &experiments);
    let (followed, _following) = Followed::start(bed);
    let _looked_at = looked_at(bed, &followed);
    examples_are_judged(bed);
    at_once(bed);
    library::does_as_it_says(bed, &experiments);
    let run = [
        "run",
        "experiments/pxc-pod-delete",
        "--wait",
        "--timeout=8m",
    ];
    let ended = playground
        .call(&run)
        .output()
        .expect("firebreak should start");
    assert_eq!(ended.status.code(), Some(0), "{}", told(&ended));
    assert!(
        told(&ended).contains("Passed (Recovered): recovered in "),
        "{}",
        told(&ended)
    );
    let made = told(&ended);
    let run = made.lines().find_map(|it| it.strip_suffix(" created"));
    let (place, run) = run
        .and_then(|it| it.split_once('/'))
        .expect("the output should name the created run");
    runbook::is_followed(bed, (place, "pxc-pod-delete", run));
}

/// Lets experiments run concurrently, which the library's policy forbids.
fn at_once(bed: &Bed) {
    let path = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/experiments";
    let limits = json!({"spec": {"limits": {"maxConcurrent": null}}});
    let patched = bed.request(("PATCH", path), Some(&limits));
    patched.expect("the library's policy should be patched");
}
