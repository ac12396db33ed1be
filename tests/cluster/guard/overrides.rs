//! The ways past a denial, with every guard on: the override of on-call, and the lifting of the webhooks.

use serde_json::{Value, json};

use crate::cli::cli_reads::impersonation_flag;
use crate::guard::deletions::{Fixture, subscribe};
use crate::guard::maintenance::{POLICY, add_guarded_etcd};
use crate::harness::{TestCluster, until, within};
use crate::support::guarded::{SYNC_TIMEOUT, chaos};
use crate::support::sandbox::ensure;

/// The namespace whose notifications the receiver gets.
const NAMESPACE: &str = "recent";
const SECOND_MEMBER: &str = "delete pod/etcd-1";
const DATA: &str = "delete statefulset/etcd";

fn as_on_call(fixture: &Fixture<'_>, command: &str) -> String {
    let user = impersonation_flag(command, "pager");
    let arguments: Vec<&str> = command.split(' ').chain([user.as_str()]).collect();
    fixture.command(&arguments)
}

fn expect_output(fixture: &Fixture<'_>, command: &str, expected: &str) -> String {
    until(&format!("`{command}` prints {expected}"), || {
        let output = as_on_call(fixture, command);
        ensure(output.contains(expected), &output).map(|()| output)
    })
}

/// Returns the statuses that `doctor` gives to the three guards.
fn guard_statuses(fixture: &Fixture<'_>) -> Vec<Value> {
    let output = as_on_call(fixture, "doctor --output=json");
    let report: Value =
        serde_json::Deserializer::from_str(&output).into_iter().next().unwrap().unwrap();
    let findings = report["findings"].as_array().unwrap();
    let status_of = |check| {
        findings.iter().find(|finding| finding["check"] == check).unwrap()["status"].clone()
    };
    ["Webhook", "Deletions", "Data"].map(status_of).into()
}

fn expect_guards(fixture: &Fixture<'_>, expected: &str) {
    until(&format!("every guard is {expected}"), || {
        let statuses = guard_statuses(fixture);
        ensure(statuses == [expected; 3], json!(statuses))
    });
}

pub(crate) fn on_call_gets_past_a_denial_and_an_administrator_past_an_outage(
    cluster: &TestCluster,
) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(include_str!("../../../manifests/volumes.yaml"));
        cluster.apply(POLICY);
        for binding in ["clusterrolebinding pager --clusterrole", "rolebinding pager --role"] {
            let command = format!("create {binding}=firebreak-on-call --user=pager");
            assert_eq!(fixture.send("ann", "firebreak", &command).code, Some(0));
        }
        add_guarded_etcd(&fixture, NAMESPACE);
        add_stuck_pod(cluster);
        expect_guards(&fixture, "Ok");
        // The replacement of the first member cannot start.
        cluster.kubectl(&["cordon", "--selector=kubernetes.io/hostname"]).succeeds();
        cluster.kubectl(&["delete", "pod/etcd-0", "--wait=false", "-n", NAMESPACE]).succeeds();
        check_override(&fixture);
        check_stuck_sidecar(&fixture);
        check_data(&fixture);
        check_lifting(fixture);
    });
}

fn check_override(fixture: &Fixture<'_>) {
    let receiver = subscribe(fixture.cluster);
    let denial = fixture.expect("ann", NAMESPACE, SECOND_MEMBER, false);
    let advice = denial.lines().find_map(|line| line.trim().strip_prefix("firebreak ")).unwrap();
    expect_output(fixture, advice, "is a placeholder");
    let created = expect_output(fixture, &advice.replace("TEXT", "disk"), "by pager: disk");
    expect_output(fixture, "doctor", "because of an override");
    fixture.expect("ann", NAMESPACE, SECOND_MEMBER, true);
    sync_with_pruning(fixture);
    fixture.expect("ann", NAMESPACE, SECOND_MEMBER, true);
    fixture.expect("ann", NAMESPACE, DATA, false);
    let mut failure = chaos("second", 1);
    failure["spec"]["selector"] = json!({"pods": {NAMESPACE: ["etcd-1"]}});
    assert!(fixture.guarded.dry_run(&failure).stderr.contains("QuorumLost"));
    expect_output(fixture, "status", "OVERRIDE override-");
    expect_output(fixture, "doctor", "when the work is done");
    within(SYNC_TIMEOUT, "the notification", || {
        receiver.requests("/slack", "pager").pop().ok_or("none was sent")
    });

    let name = created.split(' ').next().unwrap();
    let widen = format!(
        r#"patch exemption/{name} --type=merge --patch={{"spec":{{"override":null,"policies":["keep"],"permits":["QuorumLost"]}}}}"#
    );
    assert!(fixture.send("pager", NAMESPACE, &widen).stderr.contains("may write only overrides"));
    assert_eq!(fixture.send("pager", NAMESPACE, &format!("delete exemption/{name}")).code, Some(0));
    fixture.expect("ann", NAMESPACE, SECOND_MEMBER, false);
    assert!(expect_output(fixture, "denials --interventions", name).contains("pager"));
}

/// Does what a GitOps controller does: applies everything again, and prunes an Exemption that has left Git.
fn sync_with_pruning(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    let now = jiff::Timestamp::now();
    let in_git = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "in-git"},
        "spec": {"policies": ["keep"], "permits": ["MaxPodsExceeded"], "objects": {"names": ["other"], "namespaces": [NAMESPACE]},
            "reason": "a test", "approvedBy": "ann", "from": now, "until": now + jiff::SignedDuration::from_hours(1)}});
    let sync = [
        "apply",
        "--filename=-",
        "--prune",
        "--all",
        "--prune-allowlist=firebreak.dev/v1alpha1/Exemption",
    ];
    cluster.kubectl(&sync).input(format!("{POLICY}\n---\n{in_git}")).succeeds();
    fixture.guarded.registration.reapply();
    let output = cluster.kubectl(&sync).input(POLICY).succeeds();
    assert!(output.contains("in-git pruned"), "{output}");
    assert!(cluster.kubectl(&["get", "exemptions"]).succeeds().contains("override-"));
}

/// The pod has no node, so only this test writes its status, which is what a kubelet reported after a `pod-failure`.
fn add_stuck_pod(cluster: &TestCluster) {
    let pod = json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "stuck", "namespace": NAMESPACE, "labels": {"cnpg.io/podRole": "instance"}},
        "spec": {"schedulerName": "none", "containers": [{"name": "server", "image": "server:1"}],
            "initContainers": [{"name": "archiver", "image": "archiver:1", "restartPolicy": "Always"}]}});
    cluster.create(&pod, "pods").unwrap();
    let status = json!({"status": {"initContainerStatuses": [{"name": "archiver", "image": "registry.example.com/idle:3", "imageID": "",
        "ready": false, "started": false, "restartCount": 1, "state": {"running": {}}}]}});
    cluster
        .request(
            "PATCH",
            &format!("/api/v1/namespaces/{NAMESPACE}/pods/stuck/status"),
            Some(&status),
        )
        .unwrap();
}

fn check_stuck_sidecar(fixture: &Fixture<'_>) {
    let repair = "stop --delete-pod recent/stuck";
    let status = expect_output(fixture, "status", "DOWN recent/stuck");
    assert!(
        status.contains("--grace-period=30") && status.contains("--delete-pod recent/stuck"),
        "{status}"
    );
    expect_output(
        fixture,
        repair,
        "a user with the role edit can delete it with kubectl; `firebreak status",
    );
    let binding = "create rolebinding injections --clusterrole=firebreak-injections --serviceaccount=firebreak:firebreak";
    assert_eq!(fixture.send("ann", NAMESPACE, binding).code, Some(0));
    expect_output(
        fixture,
        "stop --delete-pod recent/etcd-1",
        "deletes only a pod that chaos has left down",
    );
    expect_output(fixture, repair, "has deleted");
    assert!(fixture.send("ann", NAMESPACE, "get pod/stuck").stderr.contains("NotFound"));
}

fn check_data(fixture: &Fixture<'_>) {
    let created = expect_output(
        fixture,
        "exempt --override --all --data --for 15m --reason move --yes",
        "DATA",
    );
    assert!(created.contains("recent/etcd, which has no backup"), "{created}");
    fixture.expect("ann", NAMESPACE, DATA, true);
    fixture
        .cluster
        .apply(POLICY.replace("require: Backup", "require: Confirmation, secondPerson: true"));
    fixture.expect("ann", NAMESPACE, DATA, false);
    let name = created.split_whitespace().find(|word| word.starts_with("override-")).unwrap();
    expect_output(fixture, "status", "WAITS to admit");
    let approval = fixture.command(&["approve", "--exemption", name, "--as=ben"]);
    assert!(approval.contains("approved"), "{approval}");
    expect_output(fixture, "status", "approved by ben");
    fixture.expect("ann", NAMESPACE, DATA, true);
    fixture.cluster.kubectl(&["delete", "exemption", name]).succeeds();
}

fn check_lifting(mut fixture: Fixture<'_>) {
    fixture.guarded.guards.all[0].take_down();
    expect_guards(&fixture, "Problem");
    expect_output(&fixture, "exempt --webhooks lift", "needs an administrator");
    assert!(fixture.guarded.dry_run(&chaos("one", 1)).stderr.contains("failed calling webhook"));
    let lifted = fixture.command(&["exempt", "--webhooks", "lift"]);
    assert_eq!(lifted.matches(" lifted\n").count(), 5, "{lifted}");
    until("nothing fails closed", || {
        let output = fixture.guarded.dry_run(&chaos("one", 1));
        ensure(output.code == Some(0), output.describe())
    });

    fixture.cluster.delete_lease();
    fixture.guarded.guards.all[0].start_again();
    fixture.guarded.registration.reapply();
    expect_output(&fixture, "doctor", "has lifted the webhooks");
    expect_output(&fixture, "status", "LIFTED");
    expect_output(
        &fixture,
        "exempt --override --all --for 1m --reason none",
        "the webhooks are lifted",
    );
    until("the metric shows it", || {
        let metrics = fixture.guarded.guards.all[0].probe("/metrics")?;
        ensure(metrics.matches(r#"state="Lifted""#).count() == 5, "not yet")
    });
    for (action, is_admitted) in [("lift", true), ("restore", false)] {
        fixture.command(&["exempt", "--webhooks", action]);
        fixture.expect("ann", NAMESPACE, SECOND_MEMBER, is_admitted);
        fixture.expect("ann", NAMESPACE, DATA, is_admitted);
    }
    expect_guards(&fixture, "Ok");
    check_history_of_a_use(&fixture);
    check_history_of_a_stop(&fixture);
}

fn check_history_of_a_stop(fixture: &Fixture<'_>) {
    let stop = format!("stop --all --namespace {NAMESPACE} --reason checkout");
    let created = expect_output(fixture, &stop, "is in force");
    let name = created.split("EmergencyStop ").nth(1).unwrap().split(' ').next().unwrap();
    let history = expect_output(fixture, "denials --interventions", "EmergencyStop");
    let row = history.lines().find(|line| line.contains("EmergencyStop")).unwrap();
    for part in ["pager", NAMESPACE, "checkout"] {
        assert!(row.contains(part), "{part}: {history}");
    }
    expect_output(fixture, &format!("resume --stop {name}"), name);
}

/// Only a real request is on record. The earlier ones were dry runs.
fn check_history_of_a_use(fixture: &Fixture<'_>) {
    let created =
        expect_output(fixture, "exempt --override --all --for 15m --reason outage --yes", "outage");
    let name = created.split(' ').next().unwrap();
    fixture.expect("ann", NAMESPACE, SECOND_MEMBER, true);
    let deletion = fixture.send("ann", NAMESPACE, &format!("{SECOND_MEMBER} --wait=false"));
    assert_eq!(deletion.code, Some(0), "{}", deletion.describe());
    let history = expect_output(fixture, "denials --interventions", "admitted by");
    let uses: Vec<&str> = history.lines().filter(|line| line.contains("admitted by")).collect();
    assert_eq!(uses.len(), 1, "{history}");
    for part in ["ann", "etcd-1", name, "QuorumLost", "outage"] {
        assert!(uses[0].contains(part), "{part}: {history}");
    }
}
