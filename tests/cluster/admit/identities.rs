//! Recorded users, approvals by a second person, and the permissions of authors.

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::TestCluster;
use crate::support::guarded::GUARDED_NAMESPACE as OWN;
use crate::support::receiver::Receiver;
use crate::support::runs::{RunFixture, recovery, text};
use crate::support::sandbox::{Sandbox, annotation, ensure, path_of, soon};

const AUTHOR: &str = "firebreak.dev/author";
const REQUESTER: &str = "firebreak.dev/requester";
const APPROVER: &str = "firebreak.dev/approver";

/// Returns one of firebreak's objects, with all three users forged.
fn forged(kind: &str, name: &str, spec: &Value) -> Value {
    let mut object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "spec": spec,
        "metadata": {"name": name, "annotations": {AUTHOR: "ceo", REQUESTER: "cfo", APPROVER: "cto"}}});
    if kind.contains("Experiment") {
        object["metadata"]["namespace"] = json!(OWN);
    }
    object
}

fn experiment(overrides: &Value) -> Value {
    let mut spec = json!({"hypothesis": "it recovers", "targets": "Any", "native": {"podDelete": {}},
        "workload": {"kind": "StatefulSet", "name": "ledger"}, "startingDeadline": "30m",
        "preflight": {"stableFor": "1s"}, "safety": {"minHealthy": 1}, "recovery": recovery("1s")});
    json_patch::merge(&mut spec, overrides);
    forged("SanctionedExperiment", "kill", &spec)
}

fn users(object: &Value) -> [&str; 3] {
    [AUTHOR, REQUESTER, APPROVER].map(|key| annotation(object, key))
}

/// Grants a user one rule in all namespaces.
fn grant(sandbox: &Sandbox<'_>, user: &str, rule: &Value) {
    let name = format!("{user}-{}-{}", text(rule, "/verbs/0"), text(rule, "/resources/0"))
        .replace(['/', '*'], "x");
    let version = "rbac.authorization.k8s.io/v1";
    let mut rule = rule.clone();
    rule["apiGroups"] = json!(["*"]);
    sandbox.create(&json!({"apiVersion": version, "kind": "ClusterRole", "metadata": {"name": name}, "rules": [rule]}));
    sandbox.create(&json!({"apiVersion": version, "kind": "ClusterRoleBinding", "metadata": {"name": name},
        "roleRef": {"kind": "ClusterRole", "name": name}, "subjects": [{"kind": "User", "name": user}]}));
}

/// Runs a kubectl command on an object as a user, and returns the stored object or the error.
fn kubectl(
    cluster: &TestCluster,
    user: &str,
    command: &[&str],
    object: &Value,
) -> Result<Value, String> {
    let arguments = [command, &["-f", "-", "-o", "json"]].concat();
    let output = cluster.kubectl(&arguments).impersonate(user).input(object.to_string()).run_once();
    serde_json::from_str(&output.stdout).map_err(|_| output.stderr)
}

fn create(sandbox: &Sandbox<'_>, user: &str, object: &Value) -> Value {
    sandbox.delete_on_drop(object);
    soon("the object is created", || kubectl(sandbox.cluster, user, &["create"], object))
}

fn patch(
    cluster: &TestCluster,
    user: &str,
    object: &Value,
    patch: &Value,
) -> Result<Value, String> {
    kubectl(cluster, user, &["patch", "--type=merge", &format!("--patch={patch}")], object)
}

/// Waits until a dry run is denied with this text, or else admitted.
fn expect(cluster: &TestCluster, user: &str, object: &Value, denial: Option<&str>) {
    soon(denial.unwrap_or("the object is admitted"), || {
        match (kubectl(cluster, user, &["create", "--dry-run=server"], object), denial) {
            (Err(error), Some(denial)) => {
                ensure(error.contains(denial) && !error.contains("firebreak exempt"), &error)
            }
            (result, _) => ensure(result.is_ok() && denial.is_none(), format!("{result:?}")),
        }
    });
}

/// Runs a firebreak command as a user until its output has all of these parts.
fn cli(cluster: &TestCluster, user: &str, command: &str, expected: &[&str]) {
    let command = format!("{command} --as={user} --kubeconfig={}", cluster.kubeconfig().display());
    soon(&command, || {
        let (_, out, err) = firebreak(&command.split(' ').collect::<Vec<_>>());
        let output = out + &err;
        ensure(expected.iter().all(|part| output.contains(part)), &output)
    });
}

fn notified(receiver: &Receiver, path: &str, part: &str) {
    soon(part, || ensure(!receiver.requests(path, part).is_empty(), "no such notification"));
}

fn create_routes(sandbox: &Sandbox<'_>, url: &str) {
    sandbox.create(&json!({"apiVersion": "v1", "kind": "Secret",
        "stringData": {"standard": format!("{url}/standard"), "optional": format!("{url}/optional")},
        "metadata": {"name": "firebreak-notifications", "namespace": "firebreak"}}));
    for (name, events) in
        [("standard", json!([])), ("optional", json!(["ExemptionCreated", "StopReleased"]))]
    {
        let spec = json!({"format": "Slack", "url": {"key": name}, "events": events});
        sandbox.create(&forged("NotificationRoute", name, &spec));
    }
}

/// Creates the Exemption as alice, and has bob approve it.
fn approved_exemption(sandbox: &Sandbox<'_>) -> Value {
    let cluster = sandbox.cluster;
    let now = jiff::Timestamp::now();
    let spec = json!({"reason": "drill", "approvedBy": "the CTO", "policies": ["two"], "permits": ["minHealthy"],
        "objects": {"namespaces": [OWN]}, "only": {"experiment": "kill", "targets": ["StatefulSet/guarded/ledger"]},
        "from": now, "until": now + std::time::Duration::from_hours(48)});
    let exemption = forged("Exemption", "drill", &spec);
    assert_eq!(users(&create(sandbox, "alice", &exemption)), ["alice", "", ""]);
    for name in ["alice", "bob"] {
        let claim = json!({"metadata": {"annotations": {APPROVER: name}}});
        assert_eq!(users(&patch(cluster, "alice", &exemption, &claim).unwrap()), ["alice", "", ""]);
    }
    cli(cluster, "alice", "approve --exemption drill", &["another user must approve it"]);
    cli(
        cluster,
        "bob",
        "approve guarded/first --dry-run",
        &["Would be denied: MinHealthyBreached", "Exemption: none"],
    );
    cli(cluster, "bob", "approve --exemption drill", &["minHealthy", "approved by bob"]);
    exemption
}

pub(crate) fn approvals_and_exemptions_name_real_users(cluster: &TestCluster) {
    let mut runs = RunFixture::start(cluster, 1, Some(OWN));
    let sandbox = Sandbox::new(cluster);
    let receiver = Receiver::start(cluster, "no such text");
    create_routes(&sandbox, &receiver.url);
    for user in ["alice", "bob"] {
        grant(&sandbox, user, &json!({"verbs": ["*"], "resources": ["*"]}));
    }
    require_second_person(&sandbox, &runs);
    assert_eq!(users(&create(&sandbox, "alice", &experiment(&json!({})))), ["alice", "", ""]);
    let run = forged("ExperimentRun", "first", &json!({"experiment": "kill"}));
    assert_eq!(users(&create(&sandbox, "alice", &run)), ["", "alice", ""]);
    notified(&receiver, "/standard", "Fault: PodKill on StatefulSet guarded/ledger");

    let exemption = approved_exemption(&sandbox);
    approve_run(cluster, &run);
    assert_eq!(runs.wait_phase("first", &["Closed"])["status"]["outcome"], "Passed");
    cli(
        cluster,
        "bob",
        "report guarded/first --format=markdown",
        &["by | alice", "by | bob", "Exemptions | drill"],
    );
    cli(
        cluster,
        "bob",
        "status guarded/first",
        &["alice", "bob (comment: CTO)", "Exemption drill"],
    );
    notified(&receiver, "/standard", "Approved by: bob (comment: CTO)");
    notified(&receiver, "/optional", "Author: alice");
    assert_eq!(cluster.get(&path_of(&exemption))["status"]["uses"], 1);
    let widened = patch(cluster, "bob", &exemption, &json!({"spec": {"only": null}}));
    assert_eq!(users(&widened.unwrap()), ["bob", "", ""]);

    check_stop(&sandbox, &receiver);
    runs.wait_cleaned_up("first");
    runs.guarded.guards.all[0].take_down();
    check_while_down(cluster, &run);
}

/// Has bob approve the run, after alice has failed to.
fn approve_run(cluster: &TestCluster, run: &Value) {
    let request = ["Requested by: alice", "Primary: not hit", "Exemption: drill", "1 of 3"];
    cli(cluster, "bob", "approve guarded/first --dry-run", &request);
    cli(cluster, "alice", "approve guarded/first --by=bob", &["requires a second person"]);
    let claim = json!({"metadata": run["metadata"]});
    let unchanged = patch(cluster, "alice", run, &claim).unwrap();
    assert_eq!(
        (users(&unchanged), text(&unchanged, "/status/phase")),
        (["", "alice", ""], "Pending")
    );
    cli(cluster, "bob", "approve guarded/first --by=CTO", &["approved by bob"]);
}

fn require_second_person(sandbox: &Sandbox<'_>, runs: &RunFixture<'_>) {
    let policy =
        json!({"teams": {"secondPerson": ["Runs", "Exemptions"]}, "limits": {"minHealthy": 3}});
    sandbox.create(&forged("BlastRadiusPolicy", "two", &policy));
    soon("the policy is in force", || {
        let output = runs.guarded.dry_run(&crate::support::guarded::chaos("dry", 1));
        ensure(output.stderr.contains("MinHealthyBreached"), output.describe())
    });
}

fn check_stop(sandbox: &Sandbox<'_>, receiver: &Receiver) {
    let stop = forged("EmergencyStop", "incident", &json!({}));
    assert_eq!(users(&create(sandbox, "bob", &stop)), ["bob", "", ""]);
    notified(receiver, "/standard", "Created by: bob");
    cli(sandbox.cluster, "alice", "status", &["created by bob"]);
    assert!(receiver.requests("/optional", "stop released").is_empty());
    sandbox.delete(&stop);
    notified(receiver, "/optional", "stop released");
    assert!(receiver.requests("/standard", "Exemption created").is_empty());
}

/// Stopping works without firebreak, and forging does not.
fn check_while_down(cluster: &TestCluster, run: &Value) {
    let unavailable = "failed calling webhook";
    let mut stop = forged("EmergencyStop", "down", &json!({}));
    expect(cluster, "bob", &stop, Some(unavailable));
    for annotations in [json!({}), json!({AUTHOR: "bob"})] {
        stop["metadata"]["annotations"] = annotations;
        expect(cluster, "bob", &stop, None);
    }
    for claim in [json!({"metadata": run["metadata"]}), json!({"spec": {"approvedBy": "me"}})] {
        assert!(patch(cluster, "alice", run, &claim).unwrap_err().contains(unavailable));
    }
    patch(cluster, "alice", run, &json!({"spec": {"abort": true}})).unwrap();
}

/// Parts of a spec, each with the verb, resource and name that its author needs.
fn needs() -> Vec<(Value, [&'static str; 3])> {
    let probe =
        |kind: &str, spec| json!({"preflight": {"probes": [{"name": "probe", kind: spec}]}});
    let native = |kind: &str, spec| json!({"native": {"podDelete": null, kind: spec}});
    let url = "https://127.0.0.1:1/";
    let mut template = crate::support::guarded::chaos("", 1);
    template["metadata"].take();
    vec![
        (json!({}), ["delete", "pods", ""]),
        (
            probe("http", json!({"url": url, "bearerToken": {"secret": "token"}})),
            ["get", "secrets", "token"],
        ),
        (probe("http", json!({"url": url, "caSecret": "ca"})), ["get", "configmaps", "ca"]),
        (probe("exec", json!({"command": ["true"], "member": "Any"})), ["create", "pods/exec", ""]),
        (native("partition", json!({"duration": "1m"})), ["create", "networkpolicies", ""]),
        (native("scale", json!({"by": 1, "duration": "1m"})), ["patch", "statefulsets/scale", ""]),
        (native("drain", json!({"duration": "1m"})), ["patch", "nodes", ""]),
        (json!({"native": null, "template": template}), ["create", "podchaos", ""]),
        (
            json!({"workload": null, "database": {"kind": "Cluster", "name": "orders"}, "backup": {"before": "Always"}}),
            ["create", "backups", ""],
        ),
    ]
}

pub(crate) fn author_needs_what_the_experiment_uses(cluster: &TestCluster) {
    let _runs = RunFixture::start(cluster, 1, Some(OWN));
    let sandbox = Sandbox::new(cluster);
    grant(
        &sandbox,
        "carol",
        &json!({"verbs": ["create"], "resources": ["sanctionedexperiments", "experimentruns"]}),
    );
    let sql = json!({"engine": "MySQL", "host": "127.0.0.1", "database": "app", "credentialsSecret": "login"});
    let logs_in = experiment(&json!({"safety": {"probes": [{"name": "sql", "sql": sql}]}}));
    for missing in ["allowed to get secrets/login", "allowed to delete pods"] {
        expect(cluster, "carol", &logs_in, Some(missing));
    }

    let approved =
        forged("ExperimentRun", "own", &json!({"experiment": "kill", "approvedBy": "bob"}));
    expect(cluster, "carol", &approved, Some("allowed to patch experimentruns"));
    grant(&sandbox, "carol", &json!({"verbs": ["patch"], "resources": ["experimentruns"]}));
    expect(cluster, "carol", &approved, Some("allowed to approve experimentruns"));

    check_each_need(&sandbox);
    check_review_rounds(&sandbox);
    expect(cluster, "carol", &logs_in, Some("get secrets/login"));
}

pub(crate) fn author_is_checked_whatever_the_policies_say(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let runs = RunFixture::start(cluster, 1, None);
        let sandbox = Sandbox::new(cluster);
        cluster.create_stateful_set("shop", "ledger", 3);
        let pods = cluster.ready_pods("shop", "app=ledger");
        let foreign = experiment(&json!({"workload": {"namespace": "shop"}}));
        let writes = json!({"verbs": ["create"], "resources": ["sanctionedexperiments"]});
        grant(&sandbox, "carol", &writes);

        for spec in [
            json!({"edition": 2027, "enforcement": "Audit"}),
            json!({"edition": 2027, "enforcement": "Warn"}),
            json!({"teams": {"isolate": false, "requireConsent": false}}),
        ] {
            let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
                "metadata": {"name": "baseline"}, "spec": spec});
            cluster.apply(policy.to_string());
            soon("the policy is in force", || {
                let stored = cluster.get(&path_of(&policy));
                ensure(
                    stored["status"]["observedGeneration"] == stored["metadata"]["generation"],
                    stored,
                )
            });
            expect(cluster, "carol", &foreign, Some("delete pods in namespace shop"));
        }

        // This leaves what an earlier release has stored: an experiment whose author lacks the permission.
        grant(&sandbox, "carol", &json!({"verbs": ["delete"], "resources": ["pods"]}));
        create(&sandbox, "carol", &foreign);
        cluster.kubectl(&["delete", "clusterrolebinding", "carol-delete-pods"]).succeeds();
        soon("the permission is gone", || {
            let answer = cluster
                .kubectl(&["auth", "can-i", "delete", "pods"])
                .impersonate("carol")
                .run_once();
            ensure(answer.code != Some(0), answer.describe())
        });
        assert_skipped(&runs, "stored", "its author carol may not delete pods in namespace shop");

        // A GitOps controller may do anything, so the target must consent.
        let flux = "system:serviceaccount:flux-system:kustomize-controller";
        cluster.grant_cluster_admin(flux);
        let change = json!({"spec": {"hypothesis": "it is in Git"}});
        soon("the controller is the author", || patch(cluster, flux, &foreign, &change));
        assert_skipped(&runs, "synced", "namespace shop has not consented");
        assert_eq!(cluster.ready_pods("shop", "app=ledger"), pods);

        let consent = format!("firebreak.dev/trusted-namespaces={OWN}");
        cluster.kubectl(&["annotate", "namespace", "shop", &consent]).succeeds();
        runs.guarded.wait_synced();
        runs.create_run(OWN, "kill", "welcome");
        runs.assert_outcome("welcome", "Passed", "Recovered");
    });
}

fn assert_skipped(runs: &RunFixture<'_>, name: &str, message: &str) {
    runs.create_run(OWN, "kill", name);
    let run = runs.assert_outcome(name, "Skipped", "Denied");
    assert!(text(&run, "/status/message").contains(message), "{run}");
}

fn check_each_need(sandbox: &Sandbox<'_>) {
    let cluster = sandbox.cluster;
    for (overrides, [verb, resource, name]) in needs() {
        let object = experiment(&overrides);
        expect(cluster, "carol", &object, Some(&format!("allowed to {verb} {resource}")));
        let names = Vec::from_iter((!name.is_empty()).then_some(name));
        grant(
            sandbox,
            "carol",
            &json!({"verbs": [verb], "resources": [resource], "resourceNames": names}),
        );
        expect(cluster, "carol", &object, None);
    }
}

/// One webhook sends all SubjectAccessReviews for an experiment, without waiting for a result, and none for chaos.
fn check_review_rounds(sandbox: &Sandbox<'_>) {
    let cluster = sandbox.cluster;
    let reviews = || {
        cluster
            .audit_events()
            .iter()
            .filter(|event| event.resource == "subjectaccessreviews")
            .count()
    };
    grant(
        sandbox,
        "dave",
        &json!({"verbs": ["create"], "resources": ["sanctionedexperiments", "podchaos"]}),
    );
    let before = reviews();
    expect(cluster, "dave", &crate::support::guarded::chaos("dry", 1), None);
    let mut approved = experiment(&json!({}));
    approved["metadata"]["annotations"]["firebreak.dev/approved"] = json!("digest");
    expect(cluster, "dave", &approved, Some("allowed to delete pods"));
    soon("both permissions are reviewed", || {
        ensure(reviews() - before == 2, format!("{} reviews", reviews() - before))
    });
    expect(cluster, "carol", &approved, Some("allowed to approve experimentruns"));
}
