//! Tests that live chaos is judged again when the cluster changes under it, and that a stalled
//! Schedule is reported. Each case has its own namespace, database and policy, so all run at once.

use std::time::Duration;

use firebreak::server::controller::audit::REPORT_APIS;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, assert_stays};
use crate::server::audits::report_crd;
use crate::support::guarded::{GuardedCluster, PODS};
use crate::support::runs::text;
use crate::support::sandbox::{
    DATABASE, OTHER_STANDBY, PAUSE, STOPPED_BY, Sandbox, TARGET, annotation, database_policy,
    ensure, path_of, soon, standby_failure,
};
use crate::support::tools::FakeTools;

/// Time for which a fault's own effect must go unreported. It covers several supervisor passes.
const OBSERVATION_TIME: Duration = Duration::from_secs(3);

/// Namespace of the Schedule that creates no runs.
const STALLED: &str = "stalled-schedule";

/// Reason of a breach, and a function that causes it in a namespace.
type Change = (&'static str, fn(&Sandbox<'_>, &str));

const CHANGES: [Change; 4] = [
    ("MinHealthyBreached", |sandbox, namespace| {
        sandbox.fail_pod(namespace, OTHER_STANDBY);
    }),
    ("PrimaryAtRisk", |sandbox, namespace| {
        sandbox.promote(namespace, TARGET);
    }),
    ("Blackout", schedule_blackout),
    ("DurationExceeded", |sandbox, namespace| {
        patch_policy(sandbox, namespace, &json!({"limits": {"maxDuration": "10m"}}));
    }),
];

/// One change under one value of `onBreach`.
struct Case {
    namespace: String,
    aborts: bool,
    reason: &'static str,
    change: fn(&Sandbox<'_>, &str),
}

fn cases() -> Vec<Case> {
    let under = |action: &str| {
        CHANGES.map(|(reason, change)| Case {
            namespace: format!("{action}-{}", reason.to_lowercase()),
            aborts: action == "abort",
            reason,
            change,
        })
    };
    ["abort", "report"].into_iter().flat_map(under).collect()
}

fn patch_policy(sandbox: &Sandbox<'_>, namespace: &str, spec: &Value) {
    sandbox.patch(&path_of(&database_policy(namespace)), &json!({"spec": spec}));
}

/// Adds a blackout that starts later, so that no watch event marks its start.
fn schedule_blackout(sandbox: &Sandbox<'_>, namespace: &str) {
    let [from, to] = [3, 3600].map(|seconds| {
        let time = Timestamp::now() + SignedDuration::from_secs(seconds);
        format!("{time:.0}")
    });
    let blackout = json!({"name": "release", "from": from, "to": to, "haltRunning": true});
    patch_policy(sandbox, namespace, &json!({"windows": {"blackouts": [blackout]}}));
}

pub(crate) fn breaches_are_aborted_or_reported_and_stalls_are_reported(cluster: &TestCluster) {
    let sandbox = Sandbox::new(cluster);
    let cases = cases();
    prepare(&sandbox, &cases);
    // Without its Secret, the route keeps what it has to send.
    sandbox.create(&json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "NotificationRoute",
        "metadata": {"name": "breaches"}, "spec": {"format": "Slack", "url": {"key": "url"},
            "events": ["Breach"], "namespaces": ["abort-blackout", "report-blackout"]}}));
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    let tools = FakeTools::start(cluster);
    for case in &cases {
        sandbox.create(&standby_failure(&case.namespace));
    }
    for case in &cases {
        sandbox.wait_injected(&case.namespace);
        cluster.wait_pods_ready(&case.namespace, DATABASE, PODS - 1);
    }
    // A breach is reported by the leader only.
    guarded.guards.leader();
    assert_stays(OBSERVATION_TIME, || {
        cases.iter().try_for_each(|Case { namespace, .. }| {
            let events = sandbox.events(namespace, "PolicyBreached");
            ensure(events.is_empty(), format_args!("{namespace}: {events:?}"))
        })
    });
    for case in &cases {
        assert_not_aborted(&sandbox, &case.namespace);
        (case.change)(&sandbox, &case.namespace);
    }
    for case in &cases {
        wait_event(&sandbox, &case.namespace, "PolicyBreached", case.reason);
        if case.aborts {
            check_aborted(&sandbox, &case.namespace);
        } else {
            check_reported(&guarded, case);
        }
    }
    check_notified(cluster);
    check_stall(&sandbox, &guarded);
    for case in cases.iter().filter(|it| !it.aborts) {
        assert_not_aborted(&sandbox, &case.namespace);
    }
    tools.assert_none_denied();
}

fn check_notified(cluster: &TestCluster) {
    soon("each breach and abort is queued once", || {
        let route = cluster.get("/apis/firebreak.dev/v1alpha1/notificationroutes/breaches");
        let pending = route["status"]["pending"].as_array().into_iter().flatten();
        let start = |it| {
            (text(it, "/namespaces/0"), text(it, "/message").split([' ', ':']).next().unwrap())
        };
        let mut found: Vec<_> = pending.map(start).collect();
        found.sort_unstable();
        let expected = [
            ("abort-blackout", "Blackout"),
            ("abort-blackout", "ChaosAborted"),
            ("report-blackout", "Blackout"),
        ];
        ensure(found == expected, &route["status"])
    });
}

/// Creates the report CRDs, databases and policies, and a Schedule that no controller acts on.
fn prepare(sandbox: &Sandbox<'_>, cases: &[Case]) {
    let api = &REPORT_APIS[0];
    for ((kind, plural), scope) in api.kinds.into_iter().zip(["Namespaced", "Cluster"]) {
        sandbox.create(&report_crd(api, kind, plural, scope));
    }
    let mut namespaces: Vec<String> = cases.iter().map(|it| it.namespace.clone()).collect();
    namespaces.push(STALLED.to_owned());
    sandbox.create_databases(&namespaces);
    for object in refusal_of_restarts() {
        sandbox.create(&object);
    }
    for case in cases {
        let mut policy = database_policy(&case.namespace);
        // `Report` is the default.
        if case.aborts {
            policy["spec"]["onBreach"] = json!("Abort");
        }
        sandbox.create(&policy);
    }
    sandbox.create(&json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "metadata": {"name": "often", "namespace": STALLED},
        "spec": {"schedule": "@every 2s", "concurrencyPolicy": "Forbid", "historyLimit": 1,
            "type": "PodChaos", "podChaos": standby_failure(STALLED)["spec"]}}));
}

fn assert_not_aborted(sandbox: &Sandbox<'_>, namespace: &str) {
    let chaos = sandbox.cluster.get(&path_of(&standby_failure(namespace)));
    assert_eq!(annotation(&chaos, PAUSE), "", "{:#}", chaos["metadata"]);
    let events = sandbox.events(namespace, "ChaosAborted");
    assert!(events.is_empty(), "{namespace}: {events:?}");
}

fn check_aborted(sandbox: &Sandbox<'_>, namespace: &str) {
    let policy = format!("(policy {namespace})");
    wait_event(sandbox, namespace, "ChaosAborted", &policy);
    let chaos = sandbox.cluster.get(&path_of(&standby_failure(namespace)));
    let metadata = &chaos["metadata"];
    assert_eq!(annotation(&chaos, PAUSE), "true", "{metadata:#}");
    assert_eq!(annotation(&chaos, STOPPED_BY), format!("BlastRadiusPolicy {namespace}"));
    let reason = annotation(&chaos, "firebreak.dev/stop-reason");
    assert!(reason.contains(&policy), "{metadata:#}");
}

fn check_reported(guarded: &GuardedCluster<'_>, case: &Case) {
    let namespace = case.namespace.as_str();
    let reason = case.reason;
    let labels = [("namespace", namespace), ("name", "failure"), ("reason", reason)];
    wait_metric(guarded, "firebreak_live_chaos_breach", &labels);
    let labels = [("policy", namespace), ("reason", reason), ("action", "Report")];
    wait_metric(guarded, "firebreak_live_chaos_breaches_total", &labels);
    wait_finding(guarded.cluster, namespace, reason);
}

fn check_stall(sandbox: &Sandbox<'_>, guarded: &GuardedCluster<'_>) {
    let command =
        format!("kubectl --context CONTEXT annotate schedule.chaos-mesh.org/often -n {STALLED}");
    wait_event(sandbox, STALLED, "ScheduleStalled", &command);
    let labels = [("namespace", STALLED), ("name", "often")];
    wait_metric(guarded, "firebreak_chaos_schedule_stalled", &labels);
    let finding = wait_finding(guarded.cluster, STALLED, "ScheduleStalled");
    assert!(text(&finding, "/message").contains(&command), "{finding:#}");

    sandbox.delete(&refusal_of_restarts()[1]);
    let path = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{STALLED}/schedules/often");
    soon("the Schedule is restarted", || {
        let schedule = guarded.cluster.get(&path);
        ensure(schedule["status"]["time"].is_string(), schedule)
    });
}

/// Returns a policy and its binding that refuse updates of the Schedule, as happens while Chaos Mesh is down.
fn refusal_of_restarts() -> [Value; 2] {
    let rule = json!({"apiGroups": ["chaos-mesh.org"], "apiVersions": ["*"], "operations": ["UPDATE"],
        "resources": ["schedules"], "resourceNames": ["often"]});
    let policy = json!({"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]});
    let binding = json!({"policyName": STALLED, "validationActions": ["Deny"]});
    [("ValidatingAdmissionPolicy", policy), ("ValidatingAdmissionPolicyBinding", binding)].map(|(kind, spec)| {
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": {"name": STALLED}, "spec": spec})
    })
}

fn wait_event(sandbox: &Sandbox<'_>, namespace: &str, reason: &str, expected: &str) {
    soon(&format!("an Event {reason} in {namespace} contains {expected}"), || {
        let events = sandbox.events(namespace, reason);
        let is_found = events.iter().any(|it| it.contains(expected));
        ensure(is_found, format_args!("{events:?}"))
    });
}

/// Waits until a metric has the value 1 for these labels.
fn wait_metric(guarded: &GuardedCluster<'_>, family: &str, labels: &[(&str, &str)]) {
    let prefix = format!("{family}{{");
    let matches = |line: &&str| {
        let has_label = |(key, value): &(&str, &str)| line.contains(&format!("{key}=\"{value}\""));
        line.ends_with(" 1") && labels.iter().all(has_label)
    };
    soon(&format!("{family} is 1 for {labels:?}"), || {
        let metrics = guarded.guards.all[0].probe("/metrics")?;
        let lines: Vec<&str> = metrics.lines().filter(|it| it.starts_with(&prefix)).collect();
        ensure(lines.iter().any(matches), lines.join("\n"))
    });
}

/// Waits until an audit report in a namespace has a result with this reason, and returns it.
fn wait_finding(cluster: &TestCluster, namespace: &str, reason: &str) -> Value {
    let api = &REPORT_APIS[0];
    let path = format!("/apis/{}/namespaces/{namespace}/{}", api.api_version(), api.kinds[0].1);
    soon(&format!("an audit report in {namespace} has {reason}"), || {
        let reports = cluster.list(&path);
        let mut results = reports.iter().filter_map(|it| it["results"].as_array()).flatten();
        let found = results.find(|it| it["properties"]["reason"] == reason);
        found.cloned().ok_or_else(|| json!(reports))
    })
}
