//! Tests that an EmergencyStop and `firebreak stop --all` end the chaos of every tool, and that
//! `firebreak resume` releases it safely.

use std::collections::BTreeMap;
use std::thread;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::TestCluster;
use crate::harness::audit::ACCOUNT;
use crate::harness::balancer::{Balancer, Mode};
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::webhook_configurations;
use crate::manifests::install::can_i;
use crate::manifests::rbac::unused_permissions;
use crate::support::foreign_chaos::{ForeignChaos, NAMESPACE, pod_failure};
use crate::support::guarded::GuardedCluster;
use crate::support::runs::text;
use crate::support::sandbox::{
    PAUSE, STOPPED_BY, Sandbox, annotation, collection_of, ensure, path_of, policy, soon,
};

const REASON: &str = "the site is down";
const ROLE: &str = "firebreak-stops";
const SCALE_COMMAND: &str = "kubectl scale deployment.apps/chaoskube -n stops --replicas=0";

const PAUSED: &str = "/metadata/annotations/experiment.chaos-mesh.org~1pause";
const ABORTED: &str = "/metadata/annotations/workflow.chaos-mesh.org~1abort";

/// Name of each object that is stopped by a field, the field, and its value as JSON.
const SWITCHES: [(&str, &str, &str); 13] = [
    ("failure", PAUSED, r#""true""#),
    ("long-failure", PAUSED, r#""true""#),
    ("cache-failure", PAUSED, r#""true""#),
    ("mesh-schedule", PAUSED, r#""true""#),
    ("schedule-child", PAUSED, r#""true""#),
    ("mesh-workflow", ABORTED, r#""true""#),
    ("workflow-step", PAUSED, r#""true""#),
    ("engine", "/spec/engineState", r#""stop""#),
    ("litmus-schedule", "/spec/scheduleState", r#""halt""#),
    ("argo-workflow", "/spec/shutdown", r#""Stop""#),
    ("argo-cron", "/spec/suspend", "true"),
    ("chaos-job", "/spec/suspend", "true"),
    ("chaos-cron", "/spec/suspend", "true"),
];

/// Objects that are deleted, and that their tool's finalizer retains until it has recovered.
const FINALIZED: [&str; 2] = ["pending-kill", "stops-blade"];

/// Objects that are stopped without a write by the test.
const SELF_CONFIRMING: [&str; 6] =
    ["mesh-schedule", "litmus-schedule", "argo-cron", "chaos-job", "chaos-cron", "chaos-isolation"];

/// The state of each object of a stop, by name.
type States = BTreeMap<String, String>;

pub(crate) fn emergency_stop_ends_the_chaos_of_every_tool_until_resumed(cluster: &TestCluster) {
    let foreign = ForeignChaos::create(Sandbox::new(cluster));
    let limits = json!({"maxDuration": "40m"});
    foreign.sandbox.create(&policy(NAMESPACE, &limits));
    let exemption = foreign.sandbox.create(&exemption());
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    soon("the Exemption admits long chaos", || try_long_chaos(cluster));
    check_status_command(&foreign);
    check_missing_binding(&foreign);
    let before = cluster.audit_events().len();
    check_scoped_stop(&foreign);

    let stop = apply_stop(&foreign, "incident", &json!({"reason": REASON}));
    wait_requested(&foreign, "EmergencyStop incident");
    wait_states(&foreign, &stop, false);
    check_denials(&foreign);
    foreign.confirm_recovery();
    let status = wait_states(&foreign, &stop, true);
    assert_eq!(status["complete"], false, "{status:#}");
    assert_eq!(
        status["objects"][0]["command"],
        SCALE_COMMAND.replace("kubectl", "kubectl --context CONTEXT"),
        "{status:#}"
    );
    scale_chaoskube(cluster);
    wait_status(cluster, &stop, "is complete", |it| it["complete"] == true);
    check_order(cluster, before, ACCOUNT);
    check_ordinary_objects(&foreign);
    check_permissions(cluster, before);

    foreign.sandbox.delete(&exemption);
    check_resume(&foreign, &guarded);
}

pub(crate) fn stop_all_ends_the_chaos_of_every_tool_while_firebreak_is_down(cluster: &TestCluster) {
    let foreign = ForeignChaos::create(Sandbox::new(cluster));
    let stop = emergency_stop("stop-all", &json!({}));
    foreign.sandbox.delete_on_drop(&stop);
    let balancer = Balancer::new(Vec::new());
    balancer.set_mode(Mode::Refuse);
    let configurations = webhook_configurations("webhooks.yaml");
    let _registration = cluster.register(configurations, balancer.port(), None);
    let before = cluster.audit_events().len();
    let stop_all = |timeout: &str| cli(cluster, &["stop", "--all", "--reason", REASON, timeout]);
    let (code, output) = thread::scope(|scope| {
        let waiting = scope.spawn(|| stop_all("--timeout=2m"));
        wait_requested(&foreign, "EmergencyStop stop-all, created by admin");
        let (code, output) = stop_all("--timeout=0s");
        assert_eq!(code, Some(1), "{output}");
        let printed = printed_states(&output);
        for (name, state) in expected_states(&foreign, false) {
            // The Job controller may not have confirmed yet, and a deleted object is not listed.
            let is_open = SELF_CONFIRMING.contains(&name.as_str());
            assert!(
                is_open || printed.get(&name) == Some(&state),
                "{name} is not {state}:\n{output}"
            );
        }
        assert!(!waiting.is_finished(), "stop --all did not wait for the tools");
        foreign.confirm_recovery();
        waiting.join().unwrap()
    });
    assert_eq!(printed_states(&output), expected_states(&foreign, true), "{output}");
    let flag = format!("kubectl --kubeconfig {}", cluster.kubeconfig().display());
    assert!(output.contains(&SCALE_COMMAND.replace("kubectl", &flag)), "{output}");
    assert_eq!(code, Some(1), "chaoskube is still live:\n{output}");
    check_order(cluster, before, "admin");
    check_ordinary_objects(&foreign);

    scale_chaoskube(cluster);
    let (code, output) = stop_all("--timeout=1m");
    assert_eq!(code, Some(0), "{output}");
    assert!(output.contains("all chaos has stopped"), "{output}");
    let (code, output) = cli(cluster, &["resume"]);
    assert_eq!(code, Some(0), "{output}");
    assert!(output.contains("EmergencyStop stop-all released"), "{output}");
    assert_eq!(not_stopped(&foreign), [""; 0], "{output}");
}

/// Runs firebreak as admin. Returns its exit code, and its stdout followed by its stderr.
pub(crate) fn cli(cluster: &TestCluster, arguments: &[&str]) -> (Option<i32>, String) {
    let kubeconfig = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let (code, out, err) = firebreak(&[arguments, &[&kubeconfig]].concat());
    (code, out + &err)
}

fn exemption() -> Value {
    let [from, until] = [-1, 1].map(|hours| {
        let time = Timestamp::now() + SignedDuration::from_hours(hours * 12);
        format!("{time:.0}")
    });
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": NAMESPACE},
        "spec": {"reason": "a long drill", "approvedBy": "cluster administrator", "policies": [NAMESPACE],
            "permits": ["DurationExceeded"], "objects": {"namespaces": [NAMESPACE]}, "from": from, "until": until}})
}

fn emergency_stop(name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
        "metadata": {"name": name}, "spec": spec})
}

/// Applies an EmergencyStop with kubectl, and returns it.
pub(crate) fn apply_stop(foreign: &ForeignChaos<'_>, name: &str, spec: &Value) -> Value {
    let stop = emergency_stop(name, spec);
    foreign.sandbox.delete_on_drop(&stop);
    foreign.sandbox.cluster.apply(stop.to_string());
    stop
}

/// Creates chaos that only the Exemption allows, as a dry run.
fn try_long_chaos(cluster: &TestCluster) -> Result<Value, String> {
    let chaos = pod_failure("new", "web-0", "50m");
    let path = format!("{}?dryRun=All", collection_of(&chaos));
    cluster.request("POST", &path, Some(&chaos))
}

/// Waits until a request is denied with a message that contains `expected`.
fn wait_denied(request: &str, expected: &str, send: impl Fn() -> Result<Value, String>) {
    soon(&format!("{request} is denied with {expected}"), || match send() {
        Ok(_) => Err("admitted".to_owned()),
        Err(error) => ensure(error.contains(expected), error),
    });
}

fn scale_chaoskube(cluster: &TestCluster) {
    let arguments: Vec<&str> = SCALE_COMMAND.split(' ').skip(1).collect();
    cluster.kubectl(&arguments).succeeds();
}

/// Waits until the status of a stop satisfies `predicate`, and returns it.
pub(crate) fn wait_status(
    cluster: &TestCluster,
    stop: &Value,
    condition: &str,
    predicate: impl Fn(&Value) -> bool,
) -> Value {
    let path = path_of(stop);
    soon(&format!("{path} {condition}"), || {
        let status = cluster.get(&path)["status"].take();
        ensure(predicate(&status), format_args!("{status:#}")).map(|()| status)
    })
}

fn wait_states(foreign: &ForeignChaos<'_>, stop: &Value, is_confirmed: bool) -> Value {
    let expected = expected_states(foreign, is_confirmed);
    let condition = format!("reports {expected:?}");
    wait_status(foreign.sandbox.cluster, stop, &condition, |it| reported_states(it) == expected)
}

/// Returns the states before or after the tools have confirmed their recovery.
fn expected_states(foreign: &ForeignChaos<'_>, is_confirmed: bool) -> States {
    let state = |name: &str| match name {
        "chaoskube" => "NotStoppable",
        _ if is_confirmed || SELF_CONFIRMING.contains(&name) => "Stopped",
        _ => "Stopping",
    };
    let names = foreign.names();
    names.map(|it| (it.to_owned(), state(it).to_owned())).collect()
}

pub(crate) fn reported_states(status: &Value) -> States {
    let objects = status["objects"].as_array().into_iter().flatten();
    let state = |it: &Value| (text(it, "/name").to_owned(), text(it, "/state").to_owned());
    objects.map(state).collect()
}

/// Parses the table that `stop --all` prints.
fn printed_states(output: &str) -> States {
    let row = |line: &str| {
        let mut cells = line.split_whitespace();
        let state = cells.next()?;
        let name = cells.nth(1)?.rsplit('/').next()?;
        let is_row = ["NotStoppable", "Stopping", "Stopped"].contains(&state);
        is_row.then(|| (name.to_owned(), state.to_owned()))
    };
    output.lines().filter_map(row).collect()
}

/// Returns the names of the [`SWITCHES`] whose field does not stop them.
fn not_stopped(foreign: &ForeignChaos<'_>) -> Vec<&'static str> {
    let is_stopped = |(name, field, value): &(&str, &str, &str)| {
        let object = foreign.get(name).unwrap_or_default();
        object.pointer(field) == Some(&serde_json::from_str(value).unwrap())
    };
    let remaining = SWITCHES.iter().filter(|it| !is_stopped(it));
    remaining.map(|it| it.0).collect()
}

/// Waits until each object has been asked to stop, and asserts that it records who asked and why.
fn wait_requested(foreign: &ForeignChaos<'_>, by: &str) {
    soon("each object is stopped in its tool's way", || {
        let mut remaining = not_stopped(foreign);
        remaining.extend(FINALIZED.into_iter().filter(|name| {
            let object = foreign.get(name).unwrap_or_default();
            object["metadata"]["deletionTimestamp"].is_null()
        }));
        remaining.extend(foreign.get("chaos-isolation").map(|_| "chaos-isolation"));
        ensure(remaining.is_empty(), format_args!("not stopped: {remaining:?}"))
    });
    for name in SWITCHES.map(|it| it.0).into_iter().chain(FINALIZED) {
        let object = foreign.get(name).unwrap();
        let cause = [STOPPED_BY, "firebreak.dev/stop-reason"].map(|it| annotation(&object, it));
        assert_eq!(cause, [by, REASON], "{name}");
    }
}

/// Asserts that `firebreak status` lists all chaos and nothing else.
fn check_status_command(foreign: &ForeignChaos<'_>) {
    let cluster = foreign.sandbox.cluster;
    let (code, output) = cli(cluster, &["status", "--namespace", NAMESPACE, "-o", "json"]);
    assert_eq!(code, Some(0), "{output}");
    let report: Value = serde_json::from_str(&output).unwrap_or_else(|_| panic!("{output}"));
    let rows = report["chaos"].as_array().into_iter().flatten();
    let rows: BTreeMap<&str, &Value> = rows.map(|it| (text(it, "/name"), it)).collect();
    let mut names: Vec<&str> = foreign.names().collect();
    names.sort_unstable();
    assert_eq!(rows.keys().copied().collect::<Vec<_>>(), names, "{output}");
    let failure = rows["failure"];
    assert_eq!(failure["targets"], json!(["stops/web-0"]), "{failure:#}");
    assert_eq!(failure["state"], "Live", "{failure:#}");
    assert!(failure["tool"].is_string() && failure["expectedEnd"].is_string(), "{failure:#}");
    assert_eq!(rows["mesh-schedule"]["state"], "Scheduled");
    assert_eq!(rows["schedule-child"]["parent"], "Schedule/mesh-schedule");
    let (_, table) = cli(cluster, &["status"]);
    for name in names {
        assert!(table.contains(name), "{name} is missing:\n{table}");
    }
}

/// Asserts that without its ClusterRoleBinding, firebreak reports what it cannot stop.
fn check_missing_binding(foreign: &ForeignChaos<'_>) {
    let sandbox = &foreign.sandbox;
    let cluster = foreign.sandbox.cluster;
    let mut binding = cluster.kubectl(&["get", "clusterrolebinding", ROLE]).json();
    binding["metadata"] = json!({"name": ROLE, "labels": binding["metadata"]["labels"]});
    let permission = ["patch", "podchaos.chaos-mesh.org", "--all-namespaces"];
    sandbox.delete(&binding);
    soon("the permission is revoked", || {
        ensure(can_i(cluster, &permission).is_err(), "still granted")
    });
    let stop = apply_stop(foreign, "unauthorized", &json!({}));
    let status = wait_status(cluster, &stop, "lists objects", |it| it["objects"].is_array());
    assert_eq!(status["complete"], false, "{status:#}");
    assert!(reported_states(&status).contains_key("failure"), "{status:#}");
    for it in status["objects"].as_array().unwrap() {
        assert_eq!(it["state"], "NotStoppable", "{it:#}");
        // Its Schedule would undo any command.
        let has_command = it["name"] != "schedule-child";
        assert_eq!(text(it, "/command").starts_with("kubectl "), has_command, "{it:#}");
    }
    assert!(status["unlisted"].is_null(), "{status:#}");
    sandbox.delete(&stop);
    soon("the stop is released", || try_long_chaos(cluster));
    cluster.apply(binding.to_string());
    soon("the permission is granted", || can_i(cluster, &permission));
}

/// Asserts that a stop for one workload leaves other chaos alone. Then undoes the stop.
fn check_scoped_stop(foreign: &ForeignChaos<'_>) {
    let sandbox = &foreign.sandbox;
    let cluster = foreign.sandbox.cluster;
    let workload = json!({"kind": "StatefulSet", "namespace": NAMESPACE, "name": "cache"});
    let stop = apply_stop(foreign, "cache", &json!({"scope": {"database": workload}}));
    let status = wait_status(cluster, &stop, "lists objects", |it| it["objects"].is_array());
    let expected = States::from([("cache-failure".to_owned(), "Stopping".to_owned())]);
    assert_eq!(reported_states(&status), expected, "{status:#}");
    let others = SWITCHES.map(|it| it.0).into_iter();
    let others: Vec<&str> = others.filter(|it| *it != "cache-failure").collect();
    assert_eq!(not_stopped(foreign), others);
    try_long_chaos(cluster).expect("chaos outside the scope should be admitted");
    let (code, output) = cli(cluster, &["resume", "--stop=cache"]);
    assert_eq!(code, Some(0), "{output}");
    sandbox.patch(&foreign.path("cache-failure"), &unpause());
}

fn unpause() -> Value {
    json!({"metadata": {"annotations": {PAUSE: null}}})
}

/// Asserts that nothing starts during a stop, although an Exemption covers the namespace.
fn check_denials(foreign: &ForeignChaos<'_>) {
    let cluster = foreign.sandbox.cluster;
    let denial = "chaos is stopped by EmergencyStop incident";
    wait_denied("new chaos", denial, || try_long_chaos(cluster));
    let unsuspend = json!({"spec": {"suspend": false}});
    let patches = [
        ("long-failure", unpause()),
        ("mesh-schedule", unpause()),
        ("engine", json!({"spec": {"engineState": "active"}})),
        ("litmus-schedule", json!({"spec": {"scheduleState": "active"}})),
        ("argo-cron", unsuspend.clone()),
        ("chaos-job", unsuspend.clone()),
        ("chaos-cron", unsuspend),
    ];
    for (name, patch) in patches {
        // The ValidatingAdmissionPolicy admits this field manager, so the denial is the webhook's.
        let path = format!("{}?dryRun=All&fieldManager=firebreak-resume", foreign.path(name));
        wait_denied(&format!("resuming {name}"), denial, || {
            cluster.request("PATCH", &path, Some(&patch))
        });
    }
}

/// Asserts that `user` patched each parent before its child, after the first `skip` audit events.
fn check_order(cluster: &TestCluster, skip: usize, user: &str) {
    let events = cluster.audit_events().into_iter().skip(skip);
    let patches = events.filter(|it| it.user == user && it.verb == "patch" && !it.dry_run);
    let names: Vec<String> = patches.map(|it| it.name).collect();
    let position = |name: &str| {
        let found = names.iter().position(|it| it == name);
        found.unwrap_or_else(|| panic!("{user} did not patch {name}: {names:?}"))
    };
    for (parent, child) in [("mesh-schedule", "schedule-child"), ("mesh-workflow", "workflow-step")]
    {
        assert!(position(parent) < position(child), "{child} came first: {names:?}");
    }
}

fn check_ordinary_objects(foreign: &ForeignChaos<'_>) {
    for created in &foreign.ordinary {
        let path = path_of(created);
        let current = foreign.sandbox.cluster.request("GET", &path, None);
        let current = current.unwrap_or_else(|error| panic!("{path}: {error}"));
        assert_eq!(current["spec"], created["spec"], "{path}");
        assert_eq!(annotation(&current, STOPPED_BY), "", "{path}");
    }
}

/// Asserts that the role lacks no permission and has no unused one. PodChaos stands for all kinds
/// of Chaos Mesh experiments. `create` is only asked about, which `tool_authorization` covers.
fn check_permissions(cluster: &TestCluster, skip: usize) {
    let events = cluster.audit_events().into_iter().skip(skip);
    let forbidden = events.filter(|it| it.user == ACCOUNT && it.forbidden);
    let forbidden: Vec<String> =
        forbidden.map(|it| format!("{} {}", it.verb, it.resource)).collect();
    assert!(forbidden.is_empty(), "{forbidden:?}");
    let mut unused = unused_permissions(cluster, &[ROLE]);
    unused.retain(|(_, resource, _)| resource == "podchaos" || !resource.ends_with("chaos"));
    unused.retain(|(_, resource, _)| !["schedule", "workflow"].contains(&resource.as_str()));
    // This verb only marks the holders of the role.
    unused.retain(|(_, _, verb)| verb != "stop");
    assert!(unused.is_empty(), "{unused:#?}");
}

/// Asserts that chaos resumes only on request, and only if the webhook admits it again.
fn check_resume(foreign: &ForeignChaos<'_>, guarded: &GuardedCluster<'_>) {
    let cluster = guarded.cluster;
    let (code, output) = cli(cluster, &["resume", "--stop=incident"]);
    assert_eq!(code, Some(0), "{output}");
    assert!(output.contains("PodChaos stops/failure stays paused"), "{output}");
    assert_eq!(not_stopped(foreign), [""; 0], "{output}");

    let resume = || cli(cluster, &["resume", "--stop=incident", "--unpause"]);
    guarded.guards.balancer.set_mode(Mode::Refuse);
    let (code, output) = resume();
    assert_eq!(code, Some(1), "{output}");
    assert!(output.contains("cannot be judged now"), "{output}");
    assert_eq!(not_stopped(foreign), [""; 0], "resumed while the webhook is down:\n{output}");

    guarded.guards.balancer.set_mode(Mode::Pass);
    wait_denied("long chaos", "DurationExceeded", || try_long_chaos(cluster));
    let (code, output) = resume();
    assert_eq!(code, Some(1), "{output}");
    assert!(output.contains("DurationExceeded"), "{output}");
    let resumed = not_stopped(foreign);
    assert!(!resumed.contains(&"long-failure"), "{output}");
    for name in ["failure", "mesh-schedule", "argo-cron", "chaos-cron"] {
        assert!(resumed.contains(&name), "{name} was not resumed:\n{output}");
        assert_eq!(annotation(&foreign.get(name).unwrap(), STOPPED_BY), "", "{name}");
    }
}
