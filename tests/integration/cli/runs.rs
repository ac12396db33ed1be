//! `run`, `stop`, `resume`, `approve` and `status` against an in-memory API server. The tests
//! simulate the leader by setting the status of runs.

use std::collections::VecDeque;
use std::io::{BufRead as _, BufReader, Read as _};
use std::ops::Deref;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use http::Method;
use serde_json::{Value, json};

use crate::docs::report::{PAGE, assert_documented};
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::fake_api::{
    Action, ClosedPort, FakeApi, Hook, Reply, Request, kubeconfig, path_of,
};
use crate::support::objects::{
    FIREBREAK, blast_radius_policy, merged, namespace, ready_pod, resource,
};
use crate::support::shop::assert_output;

const CHAOS: &str = "/apis/chaos-mesh.org/v1alpha1/namespaces/team/podchaos/outage";
const EXPERIMENT: &str =
    "/apis/firebreak.dev/v1alpha1/namespaces/team/sanctionedexperiments/pod-delete";
const CHAOS_MESH: &str = "chaos-mesh.org/v1alpha1";
const PAUSE: &str = "experiment.chaos-mesh.org/pause";
const NOW: &str = "2026-10-01T10:00:00Z";

/// A cluster with firebreak and Chaos Mesh, and a directory with its kubeconfig. It dereferences to
/// its API server.
struct TestCluster {
    api: FakeApi,
    dir: TempDir,
    /// Denies the dry run with which a command asks whether firebreak's webhook is up.
    webhook: Hook,
}

impl Deref for TestCluster {
    type Target = FakeApi;

    fn deref(&self) -> &FakeApi {
        &self.api
    }
}

/// Returns a kubeconfig whose context has the namespace `team`.
fn team_kubeconfig(url: &str) -> String {
    let mut config = kubeconfig(url);
    config["contexts"][0]["context"]["namespace"] = json!("team");
    config.to_string()
}

fn is_ping(request: &Request) -> bool {
    request.body["metadata"]["annotations"]["firebreak.dev/ping"].is_string()
}

fn is_run_get(request: &Request) -> bool {
    request.is_for("experimentruns") && !request.is_write() && !request.is_list()
}

impl TestCluster {
    /// Starts a cluster with one SanctionedExperiment. The kubeconfig defaults to the namespace
    /// `team`.
    async fn start() -> Self {
        let api = FakeApi::default();
        for kind in ["Namespace", "Node", "Pod"] {
            api.serve("v1", kind);
        }
        api.serve(CHAOS_MESH, "PodChaos");
        api.serve(FIREBREAK, "BlastRadiusPolicy");

        let identity = json!({"metadata": {}, "status": {"userInfo": {"username": "me"}}});
        api.on(
            |request| request.is_for("selfsubjectreviews"),
            Action::Respond(Reply::ok(&identity)),
        );
        let denial = "admission webhook \"chaos.firebreak.dev\" denied the request: the dry run has the annotation firebreak.dev/ping";
        let webhook = api.on(is_ping, Action::fail(403, denial));
        api.hook(|_, request| {
            if request.method == Method::POST {
                request.body["metadata"]["creationTimestamp"] = json!(NOW);
            }
            Action::Pass
        });

        let dir = TempDir::with(&[("kubeconfig", &team_kubeconfig(&api.listen().await))]);
        let cluster = Self { api, dir, webhook };
        let experiment = json!({"spec": {"hypothesis": "it holds", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}}});
        cluster.add(resource(FIREBREAK, "SanctionedExperiment", "team/pod-delete", &experiment));
        cluster
    }

    /// Stores an object that was created at [`NOW`]. Its UID is its name.
    fn add(&self, object: Value) {
        let metadata = json!({"uid": object["metadata"]["name"], "creationTimestamp": NOW});
        self.put(merged(object, &json!({"metadata": metadata})));
    }

    /// Gives a run the next of these statuses before each GET of it. The last one remains.
    fn queue_statuses(&self, statuses: impl IntoIterator<Item = Value>) {
        let mut statuses: VecDeque<Value> = statuses.into_iter().collect();
        self.hook(move |api, request| {
            let reads_a_run = is_run_get(request) && api.get(request.path()).is_some();
            if reads_a_run && let Some(status) = statuses.pop_front() {
                api.edit(request.path(), |run| run["status"] = status);
            }
            Action::Pass
        });
    }

    /// Stores a run with this status.
    fn add_run(&self, name: &str, status: &Value) {
        let run = json!({"spec": {"experiment": "pod-delete"}, "status": status});
        self.add(resource(FIREBREAK, "ExperimentRun", &format!("team/{name}"), &run));
    }

    fn add_stop(&self, name: &str, fields: &Value) {
        self.add(resource(FIREBREAK, "EmergencyStop", name, fields));
    }

    /// Stores a PodChaos that has failed the pod `ledger-1`, and a policy that it breaches.
    fn add_chaos(&self) {
        self.add(namespace("team"));
        let pod = json!({"metadata": {"labels": {"app": "ledger"}},
            "spec": {"containers": [{"name": "main", "image": "main"}], "nodeName": "node"}});
        self.add(ready_pod("team/ledger-1", &pod));
        self.add(blast_radius_policy("short", &json!({"limits": {"maxDuration": "1m"}})));

        let chaos = json!({
            "spec": {"action": "pod-failure", "mode": "one", "duration": "10m",
                "selector": {"namespaces": ["team"], "labelSelectors": {"app": "ledger"}}},
            "status": {"experiment": {"desiredPhase": "Run", "containerRecords": [
                {"id": "team/ledger-1", "selectorKey": ".", "phase": "Injected", "injectedCount": 1}]}}});
        self.add(resource(CHAOS_MESH, "PodChaos", "team/outage", &chaos));
    }

    fn remove_runs(&self) {
        self.remove_all(|object| object["kind"] == "ExperimentRun");
    }

    /// Forbids listing a resource across all namespaces.
    fn forbid_list(&self, resource: &'static str) {
        self.forbid(move |request| {
            request.is_list()
                && request.is_for(resource)
                && !request.path().contains("/namespaces/")
        });
    }

    /// Removes firebreak's kinds and its webhook.
    fn uninstall_firebreak(&self) {
        self.webhook.remove();
        for kind in ["BlastRadiusPolicy", "SanctionedExperiment"] {
            self.uninstall_crd(FIREBREAK, kind);
        }
        self.on(
            |request| request.path().contains("firebreak.dev"),
            Action::Respond(Reply::unknown_path()),
        );
    }

    /// Returns an annotation of an object, or null.
    fn annotation(&self, path: &str, key: &str) -> Value {
        self.get(path).unwrap()["metadata"]["annotations"][key].clone()
    }

    /// Returns the names of the EmergencyStops.
    fn stops(&self) -> Vec<String> {
        let stops = self.select(|object| object["kind"] == "EmergencyStop");
        stops.iter().map(|stop| stop["metadata"]["name"].as_str().unwrap().to_owned()).collect()
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = firebreak_command(arguments);
        command.env("KUBECONFIG", "kubeconfig").current_dir(self.dir.path());
        command
    }

    fn run(&self, arguments: &[&str]) -> CommandOutput {
        self.command(arguments).output().unwrap().into()
    }

    /// Returns a command that runs firebreak on a pseudo-terminal and prints all terminal output.
    /// Panics if util-linux `script` is not installed.
    fn terminal_command(&self, args: &str) -> Command {
        let version = Command::new("script").arg("--version").output();
        assert!(
            version.is_ok_and(|it| String::from_utf8_lossy(&it.stdout).contains("util-linux")),
            "util-linux `script` is not installed"
        );
        let args = format!("'{}' {args}", env!("CARGO_BIN_EXE_firebreak"));
        let mut command = self.dir.command("script");
        command
            .args(["--quiet", "--return", "--command", &args, "/dev/null"])
            .env("KUBECONFIG", "kubeconfig")
            .env("SHELL", "/bin/sh")
            .env("TERM", "xterm")
            .stdin(Stdio::null());
        for setting in ["CLICOLOR", "CLICOLOR_FORCE", "NO_COLOR"] {
            command.env_remove(setting);
        }
        command
    }

    fn spawn(&self, arguments: &[&str]) -> Child {
        let mut command = self.command(arguments);
        let command = command.stdout(Stdio::piped()).stderr(Stdio::piped());
        command.spawn().unwrap()
    }

    fn runs(&self) -> Vec<Value> {
        self.select(|object| object["kind"] == "ExperimentRun")
    }
}

fn timeline_entry(seconds: u32, phase: &str, what: &str) -> Value {
    json!({"at": format!("2026-10-01T10:00:{seconds:02}Z"), "phase": phase, "what": what})
}

/// Returns the status of a run that is waiting for its pre-flight checks.
fn preflight_status() -> Value {
    json!({"phase": "Preflight", "since": "2026-10-01T10:00:02Z",
        "checks": [
            {"name": "Busy", "result": "Good", "seen": "no operation is in progress", "at": NOW},
            {"name": "NotReady", "result": "Waiting", "seen": "2 of 3 members are ready", "at": NOW}],
        "timeline": [timeline_entry(2, "Pending", "started")]})
}

/// Returns the status of a finished run.
fn closed_status(outcome: &str, reason: &str, message: &str) -> Value {
    json!({"phase": "Closed", "outcome": outcome, "reason": reason, "message": message,
        "pinned": [{"namespace": "team", "name": "ledger-1", "uid": "u"}],
        "recovery": {"clockStart": NOW, "deadline": NOW, "seconds": {"low": 6, "high": 9}},
        "timeline": [timeline_entry(2, "Pending", "started"), timeline_entry(49, "Preflight", "all pre-flight checks passed"),
            timeline_entry(59, "Closing", "closed")]})
}

#[tokio::test(flavor = "multi_thread")]
async fn run_is_created_in_the_given_or_context_namespace() {
    let cluster = TestCluster::start().await;
    for args in [
        &["run", "pod-delete"][..],
        &["run", "team/pod-delete", "--dry-run"],
        &["run", "pod-delete", "-n", "team"],
    ] {
        cluster.remove_runs();
        let ended = cluster.run(args);
        assert_output(&ended, 0, &["team/pod-delete-", " created\n"]);
        assert!(ended.err.contains("`firebreak status team/pod-delete-"), "{}", ended.err);
        let run = cluster.runs().remove(0);
        let spec = &run["spec"];
        assert!(path_of(&run).contains("/namespaces/team/experimentruns/pod-delete-"));
        assert_eq!(spec["experiment"], "pod-delete");
        assert_eq!(spec["dryRun"], args.contains(&"--dry-run"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn run_takes_the_next_name_if_another_started_in_the_same_second() {
    let cluster = TestCluster::start().await;
    let now = jiff::Timestamp::now().as_second();
    for second in now..now + 3 {
        cluster.add_run(&format!("pod-delete-{second}"), &preflight_status());
    }
    assert_output(&cluster.run(&["run", "pod-delete"]), 0, &[" created\n"]);
    assert_eq!(cluster.runs().len(), 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn status_shows_their_own_namespace_to_a_user_who_may_not_list_all_runs() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    cluster.forbid_list("experimentruns");
    assert_output(&cluster.run(&["status"]), 0, &["pod-delete-17 "]);
    assert_output(&cluster.run(&["status", "--all-namespaces"]), 2, &["pass your own --namespace"]);
    assert_output(&cluster.run(&["status", "--namespace", "team"]), 0, &["pod-delete-17 "]);
}

#[tokio::test(flavor = "multi_thread")]
async fn create_timeout_warns_that_the_run_may_exist() {
    let cluster = TestCluster::start().await;
    cluster.on(
        |request| request.method == Method::POST,
        Action::ReplaceResponse(Reply::failure(504, "no")),
    );
    for (args, code) in [(&["run", "pod-delete"][..], 2), (&["run", "pod-delete", "--wait"], 5)] {
        cluster.remove_runs();
        let expected = " may have been created despite the error; check with `firebreak status`";
        assert_output(&cluster.run(args), code, &["team/pod-delete-", expected]);
        assert_eq!(cluster.runs().len(), 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn not_found_error_suggests_similar_names() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    cluster.add_run("pod-delete-16", &closed_status("Passed", "Recovered", ""));
    for (args, expected) in [
        (
            &["run", "pod-delte"][..],
            "SanctionedExperiment team/pod-delte not found; similar names: team/pod-delete\n",
        ),
        (
            &["run", "db/pod-delete"],
            "SanctionedExperiment db/pod-delete not found; similar names: team/pod-delete\n",
        ),
        (
            &["stop", "pod-delete"],
            "run team/pod-delete not found; similar names: team/pod-delete-17\n",
        ),
        (
            &["approve", "pod-delete-1", "--by", "jane"],
            "run team/pod-delete-1 not found; similar names: team/pod-delete-17\n",
        ),
        (
            &["approve", "pod-delete", "--by", "jane"],
            "SanctionedExperiment team/pod-delete does not have `approval: Once`; name one of its runs, as `firebreak status` lists them\n",
        ),
        (
            &["run", "team/pod-delete", "-n", "db"],
            "the namespace of \"team/pod-delete\" does not match --namespace \"db\"\n",
        ),
    ] {
        let ended = cluster.run(args);
        assert_eq!(ended.code, Some(2), "{}", ended.describe());
        assert_eq!(ended.err, format!("firebreak: {expected}"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_supports_all_namespaces_like_kubectl() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    cluster.add(namespace("db"));
    for (args, expect_shown) in [
        (&["status", "-n", "db"][..], false),
        (&["status", "-A"], true),
        (&["status", "-n", "db", "--all-namespaces"], true),
    ] {
        let ended = cluster.run(args);
        assert_eq!(ended.code, Some(0), "{}", ended.describe());
        let is_shown = ended.out.contains("team/pod-delete-17");
        assert_eq!(is_shown, expect_shown, "{args:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn wait_prints_timeline_and_outcome() {
    let cluster = TestCluster::start().await;
    cluster.queue_statuses([
        preflight_status(),
        closed_status("Passed", "Recovered", "recovered in 6-9s"),
    ]);
    let ended = cluster.run(&["run", "pod-delete", "--wait"]);
    assert_eq!(ended.code, Some(0), "{}", ended.describe());
    let lines: Vec<&str> = ended.out.lines().collect();
    assert!(lines[0].ends_with(" created"), "{}", ended.out);
    assert_eq!(lines[1], "2026-10-01T10:00:02Z  Pending    started (after 2s)");
    let waiting = "  Preflight  NotReady: 2 of 3 members are ready";
    assert!(lines[2].ends_with(waiting), "{}", ended.out);
    assert_eq!(
        lines[3..],
        [
            "2026-10-01T10:00:49Z  Preflight  all pre-flight checks passed (after 47s)",
            "2026-10-01T10:00:59Z  Closing    closed (after 10s)",
            "Passed (Recovered): recovered in 6-9s",
        ]
    );
    assert_eq!(ended.err, "");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs script"]
async fn wait_on_a_terminal_shows_progress_until_the_run_ends() {
    let cluster = TestCluster::start().await;
    let recovered = closed_status("Passed", "Recovered", "recovered in 6-9s");
    cluster.queue_statuses([preflight_status(), preflight_status(), recovered]);
    let mut terminal = cluster.terminal_command("run pod-delete --wait");
    let ended = CommandOutput::from(terminal.output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.describe());
    let (before, after) = ended
        .out
        .split_once("Passed (Recovered): recovered in 6-9s")
        .unwrap_or_else(|| panic!("{}", ended.describe()));
    let progress = ": NotReady: 2 of 3 members are ready";
    assert!(before.contains(progress), "{}", ended.describe());
    assert!(!after.contains(progress), "{}", ended.describe());
    // A check that the progress line shows is not also printed on its own line.
    assert!(!before.contains("Preflight  NotReady"), "{}", ended.describe());
}

#[tokio::test(flavor = "multi_thread")]
async fn wait_maps_each_outcome_to_an_exit_code() {
    let cluster = TestCluster::start().await;
    for (outcome, reason, code) in [
        ("Passed", "Recovered", 0),
        ("Failed", "RecoveryDeadlineExceeded", 1),
        ("Aborted", "UserAbort", 2),
        ("Inconclusive", "ObservationGap", 3),
        ("Skipped", "Denied", 4),
        ("Skipped", "DryRun", 0),
        ("Error", "NotInjected", 5),
    ] {
        cluster.remove_runs();
        cluster.queue_statuses([closed_status(outcome, reason, "")]);
        let ended = cluster.run(&["run", "pod-delete", "--wait"]);
        assert_eq!(ended.code, Some(code), "{}", ended.describe());
    }
    let missing = cluster.run(&["run", "other", "--wait"]);
    assert_output(&missing, 5, &["SanctionedExperiment team/other not found"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn timeout_or_interrupt_reports_that_the_run_continues() {
    let cluster = TestCluster::start().await;
    cluster.queue_statuses([preflight_status()]);
    let args = ["run", "pod-delete", "--wait", "--timeout", "100ms"];
    let timed_out = cluster.run(&args);
    assert_output(
        &timed_out,
        6,
        &[
            "did not finish within 100ms; the run continues: stop it with `firebreak stop team/pod-delete-",
        ],
    );
    cluster.take_requests();
    cluster.remove_runs();
    let mut child = cluster.spawn(&args[..3]);
    let started = Instant::now();
    let mut polls = 0;
    while polls < 2 {
        assert!(started.elapsed() < Duration::from_mins(2), "the CLI did not poll the run");
        tokio::time::sleep(Duration::from_millis(20)).await;
        polls += cluster.take_requests().into_iter().filter(is_run_get).count();
    }
    let mut kill = Command::new("kill");
    let kill = kill.args(["-INT", &child.id().to_string()]).status();
    assert!(kill.unwrap().success());
    assert_eq!(child.wait().unwrap().code(), Some(130));
    let mut stderr = String::new();
    child.stderr.take().unwrap().read_to_string(&mut stderr).unwrap();
    let expected = "is no longer being followed; the run continues: stop it with `firebreak stop team/pod-delete-";
    assert!(stderr.contains(expected), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn closed_stdout_reports_that_the_run_continues() {
    let cluster = TestCluster::start().await;
    cluster.queue_statuses((0..600).map(|ready| {
        let mut run = preflight_status();
        run["checks"][1]["seen"] = json!(format!("{ready} of 600 members are ready"));
        run
    }));
    let mut child = cluster.spawn(&["run", "pod-delete", "--wait"]);
    let mut stdout = BufReader::new(child.stdout.take().unwrap());
    let mut line = String::new();
    stdout.read_line(&mut line).unwrap();
    assert!(line.ends_with(" created\n"), "{line}");
    drop(stdout);
    let ended: CommandOutput = child.wait_with_output().unwrap().into();
    let expected = "cannot be followed because writing the output failed; the run continues: stop it with `firebreak stop team/pod-delete-";
    assert_output(&ended, 5, &[expected]);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_of_a_run_fails_while_its_fault_may_be_in_effect() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &json!({"phase": "Reverting"}));
    let stop = || cluster.run(&["stop", "team/pod-delete-17", "--timeout=0s"]);
    assert_output(&stop(), 1, &["its fault may still be in effect"]);

    let path = "/apis/firebreak.dev/v1alpha1/namespaces/team/experimentruns/pod-delete-17";
    cluster.edit(path, |run| run["status"]["phase"] = json!("Verifying"));
    assert_output(&stop(), 0, &["no fault of it is in effect"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_and_approve_write_to_the_cluster() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    let stop = cluster.run(&["stop", "team/pod-delete-17", "--reason", "a fire"]);
    assert_output(&stop, 0, &["team/pod-delete-17 is stopping\n"]);
    let stopped = cluster.find("/namespaces/team/experimentruns/pod-delete-17");
    let reason = &stopped["metadata"]["annotations"]["firebreak.dev/stop-reason"];
    assert_eq!(reason, "a fire");
    let approve = cluster.run(&["approve", "pod-delete-17", "--by", "jane"]);
    assert_output(&approve, 0, &["team/pod-delete-17 approved by jane\n"]);
    let spec = &cluster.runs()[0]["spec"];
    assert_eq!((&spec["abort"], &spec["approvedBy"]), (&json!(true), &json!("jane")));
    // `stop --all` is idempotent.
    for _ in 0..2 {
        let all = cluster.run(&["stop", "--all", "--reason", "a fire"]);
        assert_output(
            &all,
            0,
            &[
                "EmergencyStop stop-all is in force",
                "`firebreak resume`",
                "all chaos has stopped\n",
            ],
        );
    }
    let status = cluster.run(&["status"]);
    assert!(status.out.starts_with("EMERGENCY STOP stop-all: a fire\n"), "{}", status.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_all_works_if_a_scoped_stop_has_its_name() {
    let cluster = TestCluster::start().await;
    let part = json!({"spec": {"scope": {"database": {"kind": "StatefulSet", "name": "ledger"}}}});
    cluster.add_stop("stop-all", &part);
    let ended = cluster.run(&["stop", "--all"]);
    assert_output(&ended, 0, &["EmergencyStop stop-all-", "no chaos is live\n"]);
    let status = cluster.run(&["status"]);
    assert_output(
        &status,
        0,
        &[
            "  new chaos in its scope is denied until you run `firebreak resume --stop stop-all`",
            "  new chaos is denied until",
        ],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_all_works_twice_with_only_create_permission() {
    let cluster = TestCluster::start().await;
    cluster.forbid(Request::is_list);
    for name in ["stop-all ", "stop-all-"] {
        let ended = cluster.run(&["stop", "--all", "--timeout", "0s"]);
        let created = format!("EmergencyStop {name}");
        assert_output(&ended, 1, &[&created, "not verified: failed to list ExperimentRuns"]);
    }
    assert_eq!(cluster.stops().len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_lists_unfinished_runs_and_leaves_finished_ones() {
    let cluster = TestCluster::start().await;
    let expected = "specify a run or a chaos object, or --all to stop all chaos";
    assert_output(&cluster.run(&["stop"]), 2, &[&format!("{expected}\n")]);
    cluster.add_run("pod-delete-16", &closed_status("Passed", "Recovered", ""));
    cluster.add_run("pod-delete-17", &preflight_status());
    let open = format!("{expected}; unfinished runs: team/pod-delete-17\n");
    assert_output(&cluster.run(&["stop"]), 2, &[&open]);
    let ended = cluster.run(&["stop", "pod-delete-16"]);
    assert_output(&ended, 0, &["team/pod-delete-16 has already finished\n"]);
    let ended = cluster.run(&["approve", "pod-delete-16", "--by", "jane"]);
    assert_output(&ended, 2, &["team/pod-delete-16 has already finished and cannot be approved"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_cluster_or_missing_crds_are_reported() {
    let cluster = TestCluster::start().await;
    let bare = FakeApi::default();
    bare.on(|_| true, Action::Respond(Reply::text(404, "")));
    cluster.dir.add("bare", &team_kubeconfig(&bare.listen().await));
    let closed = ClosedPort::reserve();
    cluster.dir.add("away", &team_kubeconfig(&closed.url()));
    for args in [
        &["status"][..],
        &["stop", "--all"],
        &["stop", "drill-17"],
        &["approve", "drill-17", "--by", "jane"],
        &["run", "drill"],
    ] {
        let run = |config| cluster.run(&[args, &["--kubeconfig", config]].concat());
        let expected = "no response from the API server of kubeconfig \"away\", current context: ";
        assert_output(&run("away"), 2, &[expected]);
        // No chaos can be listed there either, so a stop is not confirmed.
        let code = if args == ["stop", "--all"] { 1 } else { 2 };
        assert_output(&run("bare"), code, &["firebreak is not installed in this cluster"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_report_fields_are_documented() {
    let cluster = TestCluster::start().await;
    let mut passed = closed_status("Passed", "Recovered", "recovered in 6-9s");
    passed["recovery"]["milliseconds"] = json!({"low": 6_900, "high": 8_100});
    cluster.add_run("pod-delete-16", &passed);
    cluster.add_run("pod-delete-17", &preflight_status());
    cluster.add_chaos();
    let stop = json!({"spec": {}, "status": {"stopping": 0, "stopped": 0, "objects": [
        {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "namespace": "team", "name": "outage",
            "state": "NotStoppable", "message": "forbidden", "command": "kubectl annotate"}]}});
    cluster.add_stop("incident", &stop);
    let mut paused = cluster.get(CHAOS).unwrap();
    paused["metadata"]["name"] = json!("paused");
    paused["metadata"]["annotations"] = json!({PAUSE: "true", "firebreak.dev/stopped-by": "me"});
    (paused["spec"]["duration"], paused["status"]) =
        (Value::Null, json!({"experiment": {"desiredPhase": "Stop", "containerRecords": []}}));
    cluster.add(paused);
    let report = cluster.run(&["status", "--format", "json"]).json();
    assert_eq!(report["runs"][0]["name"], "pod-delete-17", "unfinished runs must come first");
    // Also cover the report in which one kind cannot be listed.
    cluster.forbid_list("emergencystops");
    let partial_report = cluster.run(&["status", "--format", "json"]).json();

    let with_job = cluster_with_a_member().await;
    with_job.add(job_that_deletes("pg-0"));
    let report_of_job = with_job.run(&["status", "--format", "json"]).json();
    assert_documented(
        PAGE,
        "## `status --format json`",
        &[],
        &[report, partial_report, report_of_job],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn status_shows_runs_if_listing_stops_is_forbidden() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    cluster.run(&["stop", "--all"]);
    cluster.forbid_list("emergencystops");
    let status = cluster.run(&["status"]);
    let expected = "listing EmergencyStops is forbidden, so active stops cannot be shown";
    assert_output(&status, 2, &["team/pod-delete-17 ", expected]);
    assert!(status.err.contains(expected), "{}", status.err);
    let report = cluster.run(&["status", "--format", "json"]);
    assert_output(&report, 2, &[expected]);
    assert_eq!(report.json()["unseen"], json!(["EmergencyStop"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn watch_without_a_terminal_prints_a_line_per_change() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    let mut child = cluster.spawn(&["status", "--watch"]);
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let mut next = || lines.next().unwrap().unwrap();
    assert!(next().starts_with("no chaos is live in here ("));
    assert!(next().starts_with("NAMESPACE/NAME "));
    assert!(next().contains("  Preflight  -  "));
    cluster.add_run("pod-delete-17", &closed_status("Passed", "Recovered", ""));
    let changed = next();
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(changed.starts_with("team/pod-delete-17  pod-delete  Closed "), "{changed}");
    assert!(changed.contains("  Recovered  ledger-1  6-9s "), "{changed}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs script"]
async fn watch_on_a_terminal_redraws_the_table() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-17", &preflight_status());
    let mut terminal = cluster.terminal_command("status --watch");
    let mut child = terminal.stdout(Stdio::piped()).spawn().unwrap();
    let mut output = child.stdout.take().unwrap();
    let mut screen = String::new();
    let mut read_until = |text: &str| {
        let mut buffer = [0; 4096];
        while !screen.contains(text) {
            let length = output.read(&mut buffer).unwrap();
            assert!(length > 0, "{screen:?}");
            screen.push_str(&String::from_utf8_lossy(&buffer[..length]));
        }
    };
    read_until("Preflight");
    cluster.add_run("pod-delete-17", &closed_status("Passed", "Recovered", ""));
    read_until("Closed");
    // Killing `script` closes its terminal, which also ends `status --watch`.
    child.kill().unwrap();
    child.wait().unwrap();
    let (before, _) = screen.split_once("Closed").unwrap();
    let clear_line = "\u{1b}[2K";
    let last_frame = before.rsplit(clear_line).next().unwrap();
    assert!(
        last_frame.starts_with('\u{1b}') && last_frame.contains("NAMESPACE/NAME"),
        "{screen:?}"
    );
    assert!(!last_frame.contains("Preflight"), "{screen:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_all_fails_if_a_kind_of_chaos_cannot_be_listed() {
    let cluster = TestCluster::start().await;
    cluster.forbid_list("podchaos");
    let ended = cluster.run(&["stop", "--all", "--timeout", "0s"]);
    let expected = [
        "not verified: missing RBAC permission to list podchaos",
        "chaos of the kinds that could not be listed may still be live\n",
    ];
    assert_output(&ended, 1, &expected);
    assert_eq!(cluster.stops(), ["stop-all"]);
}

/// Returns a cluster with the primary `team/pg-0`, in which Jobs can run.
async fn cluster_with_a_member() -> TestCluster {
    let cluster = TestCluster::start().await;
    cluster.serve("batch/v1", "Job");
    cluster.add(namespace("team"));
    let member = json!({"metadata": {"labels": {"application": "patroni", "cluster-name": "pg", "role": "primary"}},
        "spec": {"containers": [{"name": "main", "image": "postgres:16"}], "nodeName": "node"}});
    cluster.add(ready_pod("team/pg-0", &member));
    cluster
}

fn job_that_deletes(pod: &str) -> Value {
    let container =
        json!({"name": "main", "image": "kubectl", "command": ["kubectl", "delete", "pod", pod]});
    let job = json!({"spec": {"template": {"spec": {"containers": [container]}}}});
    resource("batch/v1", "Job", &format!("team/delete-{pod}"), &job)
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_all_names_an_unlabelled_job_that_can_delete_a_member() {
    let cluster = cluster_with_a_member().await;
    let stop = || cluster.run(&["stop", "--all", "--timeout", "0s"]);

    cluster.add(job_that_deletes("web-0"));
    assert_output(&stop(), 0, &["no chaos is live"]);

    cluster.add(job_that_deletes("pg-0"));
    let advice = "kubectl delete job delete-pg-0 --namespace team";
    assert_output(&stop(), 1, &[advice, "a database can still be hit"]);
    assert_output(&cluster.run(&["status"]), 0, &[advice]);
    assert_output(&cluster.run(&["status", "-o", "json"]), 0, &["\"Job team/delete-pg-0\""]);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_all_pauses_chaos_and_resume_leaves_it_paused() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    let stop = || cluster.run(&["stop", "--all", "--timeout", "0s"]);
    assert_output(&stop(), 1, &["team/outage", "1 of 1 objects may still be live\n"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), "true");
    let stopped_by = cluster.annotation(CHAOS, "firebreak.dev/stopped-by");
    assert_eq!(stopped_by, "EmergencyStop stop-all, created by me");
    // Chaos Mesh confirms the recovery.
    let status = json!({"experiment": {"desiredPhase": "Stop", "containerRecords": [
        {"id": "team/ledger-1", "selectorKey": ".", "phase": "Not Injected", "injectedCount": 1}]}});
    cluster.edit(CHAOS, |object| object["status"] = status);
    assert_output(&stop(), 0, &["team/outage", "all chaos has stopped\n"]);
    assert_output(&cluster.run(&["resume"]), 0, &["outage stays paused\n", "--unpause"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), "true");
    assert_output(&cluster.run(&["resume", "--unpause"]), 0, &["outage resumed\n"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn resume_releases_only_the_stops_of_stop_all_or_the_named_one() {
    let cluster = TestCluster::start().await;
    for name in ["incident", "stop-all", "stop-all-17", "stop-all-team"] {
        cluster.add_stop(name, &json!({"spec": {}}));
    }
    let expected = [
        "EmergencyStop stop-all released\n",
        "EmergencyStop stop-all-17 released\n",
        "EmergencyStop incident is still in force; release it with `firebreak resume --stop incident`\n",
    ];
    assert_output(&cluster.run(&["resume"]), 0, &expected);
    assert_output(&cluster.run(&["resume"]), 1, &expected[2..]);
    assert_output(&cluster.run(&["resume", "--unpause"]), 1, &expected[2..]);
    let misspelt = cluster.run(&["resume", "--stop=incidnet", "--unpause"]);
    assert_output(&misspelt, 2, &["EmergencyStop incidnet not found"]);
    assert_eq!(cluster.stops(), ["incident", "stop-all-team"]);
    let resume = |name| cluster.run(&["resume", "--stop", name]);
    assert_output(&resume("incident"), 0, &["EmergencyStop incident released\n"]);
    assert_output(&resume("incident"), 2, &["EmergencyStop incident not found"]);
    assert_eq!(cluster.stops(), ["stop-all-team"]);
    assert_output(&resume("stop-all-team"), 0, &[]);
    assert_output(&cluster.run(&["resume"]), 0, &["no EmergencyStop is in force\n"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn resume_with_a_name_restarts_a_schedule_that_failures_stopped() {
    let cluster = TestCluster::start().await;
    cluster.add_stop("stop-all", &json!({"spec": {}}));
    let resumed_after = || cluster.annotation(EXPERIMENT, "firebreak.dev/resumed-after");
    let resume = |name| cluster.run(&["resume", name]);
    assert_output(&resume("pod-delete"), 0, &["team/pod-delete is not stopped by failures\n"]);
    assert_eq!(resumed_after(), Value::Null);
    cluster.add_run("pod-delete-16", &closed_status("Failed", "RecoveryDeadlineExceeded", ""));
    let status = json!({"consecutiveFailures": 1});
    cluster.edit(EXPERIMENT, |object| object["status"] = status);
    assert_output(&resume("team/pod-delete"), 0, &["team/pod-delete resumed"]);
    assert_eq!(resumed_after(), NOW);
    let expected =
        ["SanctionedExperiment team/stop-all not found", "to release an EmergencyStop, use --stop"];
    assert_output(&resume("stop-all"), 2, &expected);
    assert_eq!(cluster.stops(), ["stop-all"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn status_fits_the_fault_and_passes_nothing_that_was_not_reported() {
    let cluster = TestCluster::start().await;
    let lag = json!({"name": "Lagging", "result": "Good", "seen": "replication lag is not reported", "at": NOW});
    cluster.add_run("pod-delete-16", &json!({"phase": "Injecting", "checks": [lag]}));
    let expected = ["Lagging  Not checked", "Not measured yet", "Cluster:"];
    assert_output(&cluster.run(&["status", "pod-delete-16"]), 0, &expected);
    let mut run = cluster.find("/pod-delete-16");
    run["spec"]["frozen"] = json!({"hypothesis": "it restores", "native": {"restore": {}}});
    cluster.put(run);
    for arguments in [&["status"][..], &["status", "pod-delete-16"]] {
        let output = cluster.run(arguments);
        assert_output(&output, 0, &["Restoring"]);
        assert!(!output.out.contains("Injecting"), "{}", output.out);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_of_one_run_shows_it_in_full() {
    let cluster = TestCluster::start().await;
    let mut status = closed_status("Passed", "Recovered", "recovered in 6-9s");
    status["checks"] = preflight_status()["checks"].clone();
    cluster.add_run("pod-delete-16", &status);
    let text = cluster.run(&["status", "pod-delete-16"]);
    assert_output(&text, 0, &["\nPre-flight checks:\n", "\nTimeline:\n"]);
    let unpadded = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
    for expected in [
        "Run: team/pod-delete-16",
        "Outcome: Passed",
        "Pods: team/ledger-1",
        "NotReady Failed 2 of 3 members are ready",
        "2026-10-01T10:00:59.0Z Closing closed",
    ] {
        let mut lines = text.out.lines().map(unpadded);
        assert!(lines.any(|it| it == expected), "{expected}\n{}", text.out);
    }
    let report = cluster.run(&["status", "team/pod-delete-16", "-o", "json"]).json();
    assert_eq!(report["run"]["name"], "pod-delete-16");
    assert_eq!(report["spec"]["experiment"], "pod-delete");
    assert_eq!(report["status"]["timeline"], status["timeline"]);
    let expected = "run team/pod-delete-61 not found; similar names: team/pod-delete-16\n";
    assert_output(&cluster.run(&["status", "pod-delete-61"]), 2, &[expected]);
}

#[tokio::test(flavor = "multi_thread")]
async fn report_on_a_run_has_no_credential_of_its_chaos_or_its_probes() {
    let headers = json!({"Authorization": "Bearer hunter2"});
    let fault = json!({"target": "Request", "port": 80, "mode": "one", "replace": {"headers": headers},
        "selector": {"namespaces": ["team"]}});
    let chaos = resource(CHAOS_MESH, "HTTPChaos", "team/auth", &json!({"spec": fault}));
    let probe = json!({"name": "login", "exec": {"command": ["psql", "password=hunter2"]}});
    let frozen = json!({"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "ledger"},
        "chaos": {"apiVersion": CHAOS_MESH, "kind": "HTTPChaos", "spec": fault}, "probes": [probe]});

    let mut status = closed_status("Passed", "Recovered", "recovered in 6-9s");
    status["chaosObject"] = json!({"apiVersion": CHAOS_MESH, "kind": "HTTPChaos", "namespace": "team",
        "name": "auth", "object": chaos});
    let run = json!({"spec": {"experiment": "auth", "frozen": frozen}, "status": status});

    let cluster = TestCluster::start().await;
    cluster.add(resource(FIREBREAK, "ExperimentRun", "team/auth-1", &run));
    for command in ["status", "report"] {
        for format in [&[][..], &["-o", "json"]] {
            let output = cluster.run(&[&[command, "team/auth-1"], format].concat());
            assert_output(&output, 0, &["it holds"]);
            assert!(!output.describe().contains("hunter2"), "{}", output.describe());
        }
    }

    let report = cluster.run(&["status", "team/auth-1", "-o", "json"]).json();
    assert_eq!(report["spec"]["frozen"]["workload"]["name"], "ledger");
    assert_eq!(report["status"]["chaosObject"]["object"]["spec"]["mode"], "one");
}

#[tokio::test(flavor = "multi_thread")]
async fn status_of_one_run_escapes_control_characters() {
    let cluster = TestCluster::start().await;
    let message = "one\u{1b}[2J\rtwo\nOutcome: Passed";
    let mut status = closed_status("Failed", "RecoveryDeadlineExceeded", message);
    status["timeline"][0]["what"] = json!(message);
    cluster.add_run("pod-delete-16", &status);
    let ended = cluster.run(&["status", "pod-delete-16"]);
    let escaped = r"one\u{1b}[2J\u{d}two\u{a}Outcome: Passed";
    assert_eq!(ended.out.matches(escaped).count(), 2, "{}", ended.describe());
    assert!(!ended.out.contains(['\u{1b}', '\r']), "{:?}", ended.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn status_report_keeps_the_keys_of_earlier_releases() {
    let cluster = TestCluster::start().await;
    cluster.add_run("pod-delete-16", &closed_status("Passed", "Recovered", "recovered"));
    let stop = json!({"spec": {"reason": "a fire"}, "status": {"stopping": 1, "stopped": 2}});
    cluster.add_stop("incident", &stop);
    let report = cluster.run(&["status", "--format", "json"]).json();
    let top = json!({"version": "firebreak.dev/report/v1", "unseen": []});
    let stop = json!({"name": "incident", "reason": "a fire", "everything": true, "stopping": 1, "stopped": 2});
    let run = json!({"namespace": "team", "name": "pod-delete-16", "experiment": "pod-delete",
        "dryRun": false, "phase": "Closed", "outcome": "Passed", "reason": "Recovered", "message": "recovered",
        "targets": ["team/ledger-1"], "recovery": {"low": 6, "high": 9}, "created": NOW});
    for (actual, expected) in
        [(&report, top), (&report["emergencyStops"][0], stop), (&report["runs"][0], run)]
    {
        for (key, value) in expected.as_object().unwrap() {
            assert_eq!(actual.get(key), Some(value), "{key}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_and_status_claim_no_denials_while_the_webhook_is_down() {
    let cluster = TestCluster::start().await;
    cluster.webhook.remove();
    for command in [&["stop", "--all"][..], &["status"]] {
        let ended = cluster.run(command);
        assert_output(&ended, 0, &["nothing is enforced", "sync"]);
        assert!(!ended.out.contains("is denied"), "{}", ended.out);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn one_chaos_object_is_stopped_listed_as_paused_and_resumed() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    let now = json!(jiff::Timestamp::now());
    cluster.edit(CHAOS, |object| object["metadata"]["creationTimestamp"] = now);
    assert_output(&cluster.run(&["stop", "PodChaos/team/outgae"]), 2, &["outage"]);
    let stop = ["stop", "team/outage", "--reason=drill", "--timeout=0s"];
    let stopping = cluster.run(&stop);
    assert_output(&stopping, 1, &["Stopping", "if that lasts for 30 s, repeat the stop"]);
    assert!(!stopping.out.contains("delete pod"), "{}", stopping.out);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), "true");
    assert_eq!(cluster.stops(), [""; 0]);
    let recovered = json!({"desiredPhase": "Stop", "containerRecords": []});
    cluster.edit(CHAOS, |object| object["status"]["experiment"] = recovered);
    let restart = "firebreak resume PodChaos/team/outage";
    assert_output(&cluster.run(&["status"]), 0, &["run by me", "drill", restart]);
    let arguments: Vec<&str> = restart.split(' ').skip(1).collect();
    assert_output(&cluster.run(&arguments), 0, &["PodChaos team/outage resumed"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_of_a_namespace_or_database_leaves_other_chaos() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    cluster.add(namespace("other"));
    let stop = |scope: &[&str]| cluster.run(&[&["stop", "--timeout=0s"], scope].concat());
    assert_output(&stop(&["--all", "-n", "taem"]), 2, &["nothing was stopped"]);
    assert_output(&stop(&["--database", "team/pg"]), 2, &["team/pg not found"]);
    assert_output(&stop(&["--all", "-n", "other"]), 0, &["none of the selected chaos is live"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), Value::Null);
    assert_output(&stop(&["--database", "team/ledger-1"]), 1, &["team/outage"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), "true");
    assert_eq!(cluster.stops(), ["stop-database-team-ledger-1", "stop-namespace-other"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn chaos_whose_pause_chaos_mesh_refuses_is_deleted() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    let refusal =
        "admission webhook \"vauth.kb.io\" denied the request: me is forbidden on namespace team";
    cluster.on(
        |request| request.method == Method::PATCH && request.path() == CHAOS,
        Action::fail(403, refusal),
    );
    assert_output(&cluster.run(&["stop", "--all"]), 0, &["all chaos has stopped"]);
    assert_eq!(cluster.get(CHAOS), None);
}

#[tokio::test(flavor = "multi_thread")]
async fn chaos_is_listed_stopped_and_resumed_without_firebreak() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    cluster.uninstall_firebreak();
    assert_output(&cluster.run(&["status"]), 0, &["firebreak is not installed", "team/outage"]);
    let stop = cluster.run(&["stop", "--all", "--timeout=0s"]);
    assert_output(&stop, 1, &["new chaos is not denied", "Stopping"]);
    assert_eq!(cluster.annotation(CHAOS, PAUSE), "true");
    assert_output(&cluster.run(&["stop", "team/outag"]), 2, &["not found", "team/outage"]);
    assert_output(&cluster.run(&["resume", "team/outage"]), 2, &["as KIND/NAMESPACE/NAME"]);
    assert_output(&cluster.run(&["resume", "PodChaos/team/outage"]), 0, &["resumed"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_answer_names_its_source_and_a_misspelt_filter_is_an_error() {
    let cluster = TestCluster::start().await;
    cluster.add_chaos();
    cluster.remove(CHAOS);
    for (arguments, code, expected) in [
        ("status -n team", 0, "no chaos is live in namespace team of here (127.0.0.1"),
        ("status -n teem", 2, "namespace \"teem\" not found; did you mean `team`?"),
        ("status -n teem -o json", 2, "did you mean `team`?"),
        ("denials -n team", 0, "among 0 on record in here"),
        ("denials --audit", 0, "no policy is in Audit mode"),
        ("denials -n teem", 2, "did you mean `team`?"),
        ("denials --policy shrt -o json", 2, "did you mean `short`?"),
        ("denials --reason QuorumLoss", 2, "did you mean `QuorumLost`?"),
    ] {
        assert_output(&cluster.run(&arguments.split(' ').collect::<Vec<_>>()), code, &[expected]);
    }
    cluster.forbid_list("podchaos");
    assert_output(&cluster.run(&["status"]), 2, &["live chaos may be missing"]);
}
