//! `run`, `stop`, `approve` and `status` against an in-memory API server. The tests simulate the
//! leader by setting the status of runs.

use std::collections::{BTreeMap, VecDeque};
use std::io::{BufRead as _, BufReader, Read as _};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State as Shared;
use http::{Method, StatusCode, Uri};
use serde_json::{Value, json};

use crate::docs::report::{PAGE, documented};
use crate::support::command::{Ended, Folder, program};
use crate::support::shop::assert_ends;

/// Path prefix of firebreak's API group.
const GROUP: &str = "/apis/firebreak.dev/v1alpha1/";
const NOW: &str = "2026-10-01T10:00:00Z";

/// State of the fake API server, with objects keyed by path.
#[derive(Default)]
struct Store {
    objects: BTreeMap<String, Value>,
    /// Statuses to give a run, one for each GET. The last one remains.
    acts: VecDeque<Value>,
    looks: usize,
    /// Whether all list requests are forbidden.
    closed: bool,
    /// Whether create requests store the object but respond with a timeout.
    late: bool,
    /// Path of one list that is forbidden.
    hidden: Option<&'static str>,
}

/// An in-memory API server, and a directory with its kubeconfig.
struct Cluster {
    store: Arc<Mutex<Store>>,
    folder: Folder,
}

type Answer = (StatusCode, String);

async fn answer(
    Shared(store): Shared<Arc<Mutex<Store>>>,
    method: Method,
    uri: Uri,
    body: Bytes,
) -> Answer {
    let body = serde_json::from_slice(&body).unwrap_or(Value::Null);
    let (status, object) = store.lock().unwrap().answer(&method, uri.path(), &body);
    (status, object.to_string())
}

fn failure(status: StatusCode, reason: &str) -> (StatusCode, Value) {
    let body = json!({"kind": "Status", "status": "Failure", "message": "no", "reason": reason,
        "code": status.as_u16()});
    (status, body)
}

impl Store {
    fn answer(&mut self, method: &Method, path: &str, body: &Value) -> (StatusCode, Value) {
        let path = path.trim_start_matches(GROUP);
        // Collection paths have an odd number of segments, whether namespaced or not.
        let list = path.split('/').count() % 2 == 1;
        match (method, list) {
            (&Method::GET, true) if self.closed || self.hidden == Some(path) => {
                failure(StatusCode::FORBIDDEN, "Forbidden")
            }
            (&Method::GET, true) => (StatusCode::OK, self.list(path)),
            (&Method::GET, false) => self.look(path),
            (&Method::POST, _) => {
                let path = format!("{path}/{}", body["metadata"]["name"].as_str().unwrap());
                if self.objects.contains_key(&path) {
                    return failure(StatusCode::CONFLICT, "AlreadyExists");
                }
                self.put(&path, body.clone());
                if self.late {
                    return failure(StatusCode::GATEWAY_TIMEOUT, "Timeout");
                }
                (StatusCode::CREATED, self.objects[&path].clone())
            }
            _ => match self.objects.get_mut(path) {
                None => failure(StatusCode::NOT_FOUND, "NotFound"),
                Some(object) => {
                    json_patch::merge(object, body);
                    (StatusCode::OK, object.clone())
                }
            },
        }
    }

    fn list(&self, path: &str) -> Value {
        let kind = path.rsplit('/').next().unwrap();
        let fits = |it: &&String| {
            let (place, _) = it.rsplit_once('/').unwrap();
            place == path || !path.contains('/') && place.ends_with(&format!("/{kind}"))
        };
        let items: Vec<&Value> = self
            .objects
            .keys()
            .filter(fits)
            .map(|it| &self.objects[it])
            .collect();
        json!({"metadata": {}, "items": items})
    }

    fn look(&mut self, path: &str) -> (StatusCode, Value) {
        let Some(object) = self.objects.get_mut(path) else {
            return failure(StatusCode::NOT_FOUND, "NotFound");
        };
        if path.contains("experimentruns") {
            self.looks += 1;
            if let Some(act) = self.acts.pop_front() {
                object["status"] = act;
            }
        }
        (StatusCode::OK, object.clone())
    }

    fn put(&mut self, path: &str, mut object: Value) {
        let (place, name) = path.rsplit_once('/').unwrap();
        object["metadata"]["name"] = json!(name);
        object["metadata"]["creationTimestamp"] = json!(NOW);
        if let Some(("namespaces", rest)) = place.split_once('/') {
            object["metadata"]["namespace"] = json!(rest.split('/').next());
        }
        self.objects.insert(path.to_owned(), object);
    }
}

/// Returns a kubeconfig whose context has the namespace `team`.
fn kubeconfig(server: &str) -> String {
    let config = json!({"apiVersion": "v1", "kind": "Config", "current-context": "here",
        "clusters": [{"name": "here", "cluster": {"server": server}}],
        "contexts": [{"name": "here", "context": {"cluster": "here", "user": "me", "namespace": "team"}}],
        "users": [{"name": "me", "user": {}}]});
    config.to_string()
}

impl Cluster {
    /// Starts a cluster with one SanctionedExperiment. The kubeconfig defaults to the namespace
    /// `team`.
    async fn start() -> Self {
        let store = Arc::new(Mutex::new(Store::default()));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server = format!("http://{}", listener.local_addr().unwrap());
        let routes = Router::new()
            .fallback(answer)
            .with_state(Arc::clone(&store));
        tokio::spawn(async { axum::serve(listener, routes).await });
        let folder = Folder::with(&[("kubeconfig", &kubeconfig(&server))]);
        let cluster = Self { store, folder };
        let experiment = json!({"spec": {"hypothesis": "it holds", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}}});
        let path = "namespaces/team/sanctionedexperiments/pod-delete";
        cluster.store().put(path, experiment);
        cluster
    }

    fn store(&self) -> MutexGuard<'_, Store> {
        self.store.lock().unwrap()
    }

    /// Sets the statuses that successive GETs of a run return.
    fn plays(&self, acts: impl IntoIterator<Item = Value>) {
        self.store().acts = acts.into_iter().collect();
    }

    /// Stores a run with this status.
    fn has(&self, name: &str, status: &Value) {
        let run = json!({"spec": {"experiment": "pod-delete"}, "status": status});
        let path = format!("namespaces/team/experimentruns/{name}");
        self.store().put(&path, run);
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = program(arguments);
        command
            .env("KUBECONFIG", "kubeconfig")
            .current_dir(self.folder.path());
        command
    }

    fn run(&self, arguments: &[&str]) -> Ended {
        self.command(arguments).output().unwrap().into()
    }

    /// Returns a command that runs firebreak on a pseudo-terminal and prints all terminal output,
    /// or `None` if util-linux `script` is not installed.
    fn on_a_terminal(&self, call: &str) -> Option<Command> {
        let version = Command::new("script").arg("--version").output().ok()?;
        let known = String::from_utf8_lossy(&version.stdout).contains("util-linux");
        let call = format!("'{}' {call}", env!("CARGO_BIN_EXE_firebreak"));
        let mut command = self.folder.other("script");
        command
            .args(["--quiet", "--return", "--command", &call, "/dev/null"])
            .env("KUBECONFIG", "kubeconfig")
            .env("SHELL", "/bin/sh")
            .env("TERM", "xterm")
            .stdin(Stdio::null());
        for setting in ["CLICOLOR", "CLICOLOR_FORCE", "NO_COLOR"] {
            command.env_remove(setting);
        }
        known.then_some(command)
    }

    fn child(&self, arguments: &[&str]) -> Child {
        let mut command = self.command(arguments);
        let command = command.stdout(Stdio::piped()).stderr(Stdio::piped());
        command.spawn().unwrap()
    }

    /// Returns the path and spec of every run.
    fn runs(&self) -> Vec<(String, Value)> {
        let store = self.store();
        let runs = store.objects.iter();
        let runs = runs.filter(|(path, _)| path.contains("experimentruns"));
        runs.map(|(path, run)| (path.clone(), run["spec"].clone()))
            .collect()
    }
}

fn happened(seconds: u32, phase: &str, what: &str) -> Value {
    json!({"at": format!("2026-10-01T10:00:{seconds:02}Z"), "phase": phase, "what": what})
}

/// Returns the status of a run that is waiting for its pre-flight checks.
fn looking() -> Value {
    json!({"phase": "Preflight", "since": "2026-10-01T10:00:02Z",
        "checks": [
            {"name": "Busy", "result": "Good", "seen": "no operation is in progress", "at": NOW},
            {"name": "NotReady", "result": "Waiting", "seen": "2 of 3 members are ready", "at": NOW}],
        "timeline": [happened(2, "Pending", "started")]})
}

/// Returns the status of a finished run.
fn over(outcome: &str, reason: &str, message: &str) -> Value {
    json!({"phase": "Closed", "outcome": outcome, "reason": reason, "message": message,
        "pinned": [{"namespace": "team", "name": "ledger-1", "uid": "u"}],
        "recovery": {"clockStart": NOW, "deadline": NOW, "seconds": {"low": 6, "high": 9}},
        "timeline": [happened(2, "Pending", "started"), happened(49, "Preflight", "all pre-flight checks passed"),
            happened(59, "Closing", "closed")]})
}

#[tokio::test(flavor = "multi_thread")]
async fn a_run_is_made_where_the_kubeconfig_is_at_home_unless_another_place_is_named() {
    let cluster = Cluster::start().await;
    for call in [
        &["run", "pod-delete"][..],
        &["run", "team/pod-delete", "--dry-run"],
        &["run", "pod-delete", "-n", "team"],
    ] {
        cluster
            .store()
            .objects
            .retain(|path, _| !path.contains("experimentruns"));
        let ended = cluster.run(call);
        assert_ends(&ended, 0, &["team/pod-delete-", " created\n"]);
        let (path, spec) = cluster.runs().remove(0);
        assert!(path.starts_with("namespaces/team/experimentruns/pod-delete-"));
        assert_eq!(spec["experiment"], "pod-delete");
        assert_eq!(spec["dryRun"], call.contains(&"--dry-run"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn who_gets_no_answer_is_told_that_the_run_may_be_made_all_the_same() {
    let cluster = Cluster::start().await;
    cluster.store().late = true;
    for (call, code) in [
        (&["run", "pod-delete"][..], 2),
        (&["run", "pod-delete", "--wait"], 5),
    ] {
        cluster
            .store()
            .objects
            .retain(|path, _| !path.contains("experimentruns"));
        let said = " may have been created despite the error; check with `firebreak status`";
        assert_ends(&cluster.run(call), code, &["team/pod-delete-", said]);
        assert_eq!(cluster.runs().len(), 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn what_is_not_there_is_told_with_what_is_called_nearly_so() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    cluster.has("pod-delete-16", &over("Passed", "Recovered", ""));
    for (call, said) in [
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
            &["approve", "pod-delete", "--by", "jane"],
            "run team/pod-delete not found; similar names: team/pod-delete-17\n",
        ),
        (
            &["run", "team/pod-delete", "-n", "db"],
            "the namespace of \"team/pod-delete\" does not match --namespace \"db\"\n",
        ),
    ] {
        let ended = cluster.run(call);
        assert_eq!(ended.code, Some(2), "{}", ended.told());
        assert_eq!(ended.err, format!("firebreak: {said}"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn who_asks_for_all_namespaces_as_of_kubectl_is_shown_them() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    for (call, seen) in [
        (&["status", "-n", "db"][..], false),
        (&["status", "-A"], true),
        (&["status", "-n", "db", "--all-namespaces"], true),
    ] {
        let ended = cluster.run(call);
        assert_eq!(ended.code, Some(0), "{}", ended.told());
        let is_shown = ended.out.contains("team/pod-delete-17");
        assert_eq!(is_shown, seen, "{call:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn who_waits_is_told_what_happens_and_how_it_ends() {
    let cluster = Cluster::start().await;
    cluster.plays([looking(), over("Passed", "Recovered", "recovered in 6-9s")]);
    let ended = cluster.run(&["run", "pod-delete", "--wait"]);
    assert_eq!(ended.code, Some(0), "{}", ended.told());
    let lines: Vec<&str> = ended.out.lines().collect();
    assert!(lines[0].ends_with(" created"), "{}", ended.out);
    assert_eq!(
        lines[1],
        "2026-10-01T10:00:02Z  Pending    started (after 2s)"
    );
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
async fn on_a_terminal_the_last_line_tells_how_far_it_is_until_it_is_over() {
    let cluster = Cluster::start().await;
    let recovered = over("Passed", "Recovered", "recovered in 6-9s");
    cluster.plays([looking(), looking(), recovered]);
    let Some(mut terminal) = cluster.on_a_terminal("run pod-delete --wait") else {
        println!("skipped: `script` of util-linux is not here");
        return;
    };
    let ended = Ended::from(terminal.output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.told());
    let (before, after) = ended
        .out
        .split_once("Passed (Recovered): recovered in 6-9s")
        .unwrap_or_else(|| panic!("{}", ended.told()));
    let waits = ": NotReady: 2 of 3 members are ready";
    assert!(before.contains(waits), "{}", ended.told());
    assert!(!after.contains(waits), "{}", ended.told());
    // A check that the progress line shows is not also printed on its own line.
    assert!(!before.contains("Preflight  NotReady"), "{}", ended.told());
}

#[tokio::test(flavor = "multi_thread")]
async fn each_end_has_an_exit_code_of_its_own() {
    let cluster = Cluster::start().await;
    for (outcome, reason, code) in [
        ("Passed", "Recovered", 0),
        ("Failed", "RecoveryDeadlineExceeded", 1),
        ("Aborted", "UserAbort", 2),
        ("Inconclusive", "ObservationGap", 3),
        ("Skipped", "Denied", 4),
        ("Skipped", "DryRun", 0),
        ("Error", "NotInjected", 5),
    ] {
        cluster
            .store()
            .objects
            .retain(|path, _| !path.contains("experimentruns"));
        cluster.plays([over(outcome, reason, "")]);
        let ended = cluster.run(&["run", "pod-delete", "--wait"]);
        assert_eq!(ended.code, Some(code), "{}", ended.told());
    }
    let missing = cluster.run(&["run", "other", "--wait"]);
    assert_ends(&missing, 5, &["SanctionedExperiment team/other not found"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn who_stops_waiting_is_told_that_the_run_goes_on_and_how_to_end_it() {
    let cluster = Cluster::start().await;
    cluster.plays([looking()]);
    let call = ["run", "pod-delete", "--wait", "--timeout", "100ms"];
    let late = cluster.run(&call);
    assert_ends(
        &late,
        6,
        &[
            "did not finish within 100ms; the run continues: stop it with `firebreak stop team/pod-delete-",
        ],
    );
    cluster.store().looks = 0;
    cluster
        .store()
        .objects
        .retain(|path, _| !path.contains("experimentruns"));
    let mut child = cluster.child(&call[..3]);
    let begun = Instant::now();
    while cluster.store().looks < 2 {
        assert!(
            begun.elapsed() < Duration::from_mins(2),
            "the CLI did not poll the run"
        );
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let mut kill = Command::new("kill");
    let kill = kill.args(["-INT", &child.id().to_string()]).status();
    assert!(kill.unwrap().success());
    assert_eq!(child.wait().unwrap().code(), Some(130));
    let mut said = String::new();
    child
        .stderr
        .take()
        .unwrap()
        .read_to_string(&mut said)
        .unwrap();
    let goes_on = "is no longer being followed; the run continues: stop it with `firebreak stop team/pod-delete-";
    assert!(said.contains(goes_on), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn who_no_longer_reads_is_told_that_the_run_goes_on() {
    let cluster = Cluster::start().await;
    cluster.plays((0..600).map(|ready| {
        let mut run = looking();
        run["checks"][1]["seen"] = json!(format!("{ready} of 600 members are ready"));
        run
    }));
    let mut child = cluster.child(&["run", "pod-delete", "--wait"]);
    let mut told = BufReader::new(child.stdout.take().unwrap());
    let mut line = String::new();
    told.read_line(&mut line).unwrap();
    assert!(line.ends_with(" created\n"), "{line}");
    drop(told);
    let ended: Ended = child.wait_with_output().unwrap().into();
    let goes_on = "cannot be followed because writing the output failed; the run continues: stop it with `firebreak stop team/pod-delete-";
    assert_ends(&ended, 5, &[goes_on]);
}

#[tokio::test(flavor = "multi_thread")]
async fn what_is_wanted_of_runs_is_written_down() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    let stop = cluster.run(&["stop", "team/pod-delete-17", "--reason", "a fire"]);
    assert_ends(&stop, 0, &["team/pod-delete-17 is stopping\n"]);
    let stopped = cluster.store().objects["namespaces/team/experimentruns/pod-delete-17"].clone();
    let reason = &stopped["metadata"]["annotations"]["firebreak.dev/stop-reason"];
    assert_eq!(reason, "a fire");
    let approve = cluster.run(&["approve", "pod-delete-17", "--by", "jane"]);
    assert_ends(&approve, 0, &["team/pod-delete-17 approved by jane\n"]);
    let (_, spec) = cluster.runs().remove(0);
    assert_eq!(
        (&spec["abort"], &spec["approvedBy"]),
        (&json!(true), &json!("jane"))
    );
    // `stop --all` is idempotent.
    for _ in 0..2 {
        let all = cluster.run(&["stop", "--all", "--reason", "a fire"]);
        assert_ends(&all, 0, &["`kubectl delete emergencystop stop-all`"]);
    }
    let status = cluster.run(&["status"]);
    assert!(
        status.out.starts_with("EMERGENCY STOP stop-all: a fire\n"),
        "{}",
        status.out
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn everything_is_stopped_also_where_somebody_has_stopped_a_part() {
    let cluster = Cluster::start().await;
    let part = json!({"spec": {"scope": {"database": {"kind": "StatefulSet", "name": "ledger"}}}});
    cluster.store().put("emergencystops/stop-all", part);
    let ended = cluster.run(&["stop", "--all"]);
    assert_ends(&ended, 0, &["`kubectl delete emergencystop stop-all-"]);
    let status = cluster.run(&["status"]);
    assert_ends(
        &status,
        0,
        &[
            "  new runs in its scope are blocked",
            "  new runs are blocked until",
        ],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn who_may_only_make_emergency_stops_can_stop_everything_twice() {
    let cluster = Cluster::start().await;
    cluster.store().closed = true;
    for name in ["stop-all`", "stop-all-"] {
        let ended = cluster.run(&["stop", "--all"]);
        let told = format!("`kubectl delete emergencystop {name}");
        assert_ends(&ended, 0, &[&told]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn who_names_no_run_is_told_which_could_be_ended_and_what_is_over_is_not_ended() {
    let cluster = Cluster::start().await;
    let expected = "specify a run, or --all to stop all runs";
    assert_ends(&cluster.run(&["stop"]), 2, &[&format!("{expected}\n")]);
    cluster.has("pod-delete-16", &over("Passed", "Recovered", ""));
    cluster.has("pod-delete-17", &looking());
    let open = format!("{expected}; unfinished runs: team/pod-delete-17\n");
    assert_ends(&cluster.run(&["stop"]), 2, &[&open]);
    let late = cluster.run(&["stop", "pod-delete-16"]);
    assert_ends(&late, 0, &["team/pod-delete-16 has already finished\n"]);
    let late = cluster.run(&["approve", "pod-delete-16", "--by", "jane"]);
    assert_ends(
        &late,
        2,
        &["team/pod-delete-16 has already finished and cannot be approved"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_that_cannot_tell_is_named() {
    let cluster = Cluster::start().await;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let server = format!("http://{}", listener.local_addr().unwrap());
    cluster.folder.add("bare", &kubeconfig(&server));
    tokio::spawn(async { axum::serve(listener, Router::<()>::new()).await });
    // Nothing listens on this port.
    cluster
        .folder
        .add("away", &kubeconfig("http://127.0.0.1:1"));
    for call in [
        &["status"][..],
        &["stop", "--all"],
        &["stop", "drill-17"],
        &["approve", "drill-17", "--by", "jane"],
        &["run", "drill"],
    ] {
        let run = |config| cluster.run(&[call, &["--kubeconfig", config]].concat());
        let said = "no response from the API server of kubeconfig \"away\", current context: ";
        assert_ends(&run("away"), 2, &[said]);
        assert_ends(
            &run("bare"),
            2,
            &["firebreak is not installed in this cluster"],
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_status_for_machines_is_as_documented() {
    let cluster = Cluster::start().await;
    cluster.has(
        "pod-delete-16",
        &over("Passed", "Recovered", "recovered in 6-9s"),
    );
    cluster.has("pod-delete-17", &looking());
    cluster.run(&["stop", "--all"]);
    let report = cluster.run(&["status", "--format", "json"]).json();
    assert_eq!(
        report["runs"][0]["name"], "pod-delete-17",
        "unfinished runs must come first"
    );
    // Also cover the report in which one kind cannot be listed.
    cluster.store().hidden = Some("emergencystops");
    let partly = cluster.run(&["status", "--format", "json"]).json();
    documented((PAGE, "## `status --format json`"), &[], &[report, partly]);
}

#[tokio::test(flavor = "multi_thread")]
async fn who_may_not_see_what_is_stopped_sees_the_runs_and_is_told_so() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    cluster.run(&["stop", "--all"]);
    cluster.store().hidden = Some("emergencystops");
    let status = cluster.run(&["status"]);
    let said = "listing EmergencyStops is forbidden, so active stops cannot be shown";
    assert_ends(&status, 2, &["team/pod-delete-17 ", said]);
    assert!(status.err.contains(said), "{}", status.err);
    let report = cluster.run(&["status", "--format", "json"]);
    assert_ends(&report, 2, &[said]);
    assert_eq!(report.json()["unseen"], json!(["EmergencyStop"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn who_watches_elsewhere_than_on_a_terminal_gets_a_line_for_what_changes() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    let mut child = cluster.child(&["status", "--watch"]);
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let mut next = || lines.next().unwrap().unwrap();
    assert!(next().starts_with("NAMESPACE/NAME "));
    assert!(next().contains("  Preflight  -  "));
    cluster.has("pod-delete-17", &over("Passed", "Recovered", ""));
    let changed = next();
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(
        changed.starts_with("team/pod-delete-17  pod-delete  Closed "),
        "{changed}"
    );
    assert!(
        changed.contains("  Recovered  ledger-1  6-9s "),
        "{changed}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn who_watches_on_a_terminal_sees_what_is_in_the_place_of_what_was() {
    let cluster = Cluster::start().await;
    cluster.has("pod-delete-17", &looking());
    let Some(mut terminal) = cluster.on_a_terminal("status --watch") else {
        println!("skipped: `script` of util-linux is not here");
        return;
    };
    let mut child = terminal.stdout(Stdio::piped()).spawn().unwrap();
    let mut output = child.stdout.take().unwrap();
    let mut shown = String::new();
    let mut until = |word: &str| {
        let mut part = [0; 4096];
        while !shown.contains(word) {
            let length = output.read(&mut part).unwrap();
            assert!(length > 0, "{shown:?}");
            shown.push_str(&String::from_utf8_lossy(&part[..length]));
        }
    };
    until("Preflight");
    cluster.has("pod-delete-17", &over("Passed", "Recovered", ""));
    until("Closed");
    // Killing `script` closes its terminal, which also ends `status --watch`.
    child.kill().unwrap();
    child.wait().unwrap();
    let (before, _) = shown.split_once("Closed").unwrap();
    let wiped = "\u{1b}[2K";
    let now = before.rsplit(wiped).next().unwrap();
    assert!(
        now.starts_with('\u{1b}') && now.contains("NAMESPACE/NAME"),
        "{shown:?}"
    );
    assert!(!now.contains("Preflight"), "{shown:?}");
}
