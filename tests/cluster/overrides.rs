//! The ways past a denial, with every guard on: the override of on-call, and the lifting of the webhooks.

use serde_json::{Value, json};

use crate::deletions::{Fixture, subscribe};
use crate::harness::{TestCluster, until, within};
use crate::maintenance::{POLICY, add_guarded_etcd};
use crate::support::guarded::{SYNC_TIMEOUT, chaos};
use crate::support::sandbox::ensure;

/// The namespace whose notifications the receiver gets.
const NAMESPACE: &str = "recent";
const SECOND_MEMBER: &str = "delete pod/etcd-1";
const DATA: &str = "delete statefulset/etcd";

fn as_on_call(fixture: &Fixture<'_>, command: &str) -> String {
    let arguments: Vec<&str> = command.split(' ').chain(["--read-as=pager"]).collect();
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
        cluster.apply(POLICY);
        for binding in ["clusterrolebinding pager --clusterrole", "rolebinding pager --role"] {
            let command = format!("create {binding}=firebreak-on-call --user=pager");
            assert_eq!(fixture.send("ann", "firebreak", &command).code, Some(0));
        }
        add_guarded_etcd(&fixture, NAMESPACE);
        expect_guards(&fixture, "Ok");
        // The replacement of the first member cannot start.
        cluster.kubectl(&["cordon", "--selector=kubernetes.io/hostname"]).succeeds();
        cluster.kubectl(&["delete", "pod/etcd-0", "--wait=false", "-n", NAMESPACE]).succeeds();
        check_override(&fixture);
        check_data(&fixture);
        check_lifting(fixture);
    });
}

fn check_override(fixture: &Fixture<'_>) {
    let receiver = subscribe(fixture.cluster);
    let denial = fixture.expect("ann", NAMESPACE, SECOND_MEMBER, false);
    let advice = denial.lines().find_map(|line| line.trim().strip_prefix("firebreak ")).unwrap();
    let created = expect_output(fixture, advice, "by pager: TEXT");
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

fn check_data(fixture: &Fixture<'_>) {
    let created =
        expect_output(fixture, "exempt --override --all --data --for 15m --reason move", "DATA");
    fixture.expect("ann", NAMESPACE, DATA, true);
    fixture
        .cluster
        .apply(POLICY.replace("require: Backup", "require: Confirmation, secondPerson: true"));
    fixture.expect("ann", NAMESPACE, DATA, false);
    let name = created.split(' ').next().unwrap();
    expect_output(fixture, "status", "WAITS to admit");
    let approval = fixture.command(&["approve", "--exemption", name, "--read-as=ben"]);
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
}
