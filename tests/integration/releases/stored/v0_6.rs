//! What 0.6.0 stored keeps its meaning.
//!
//! **Real:** the released binary, as server and as command, with the manifests of
//! `overlays/recommended`; etcd, the API server, the controller manager and the scheduler of
//! Kubernetes 1.34.3; and CloudNativePG's CRD of Clusters. firebreak wrote its objects' statuses,
//! records and annotations, the copy, the snapshot, the recordings and the project file.
//!
//! **Simulated:** KWOK ran the nodes, so no database or Job ever ran. A script played the operator,
//! and wrote its pods, claims, volumes and statuses. The other CRDs of CloudNativePG and Chaos Mesh
//! were stubs. Mocks answered the probes, the notifications and the test of the bucket.
//!
//! **Left out, for their size:** managed fields, most of the Nodes' status, and the RBAC objects of
//! the snapshot and the recordings. The values of the Secrets are replaced.
//!
//! `cluster.json` was read after the server had been killed, and `read.json` has what the released
//! binary then reported of that API server, without the cluster's address and the report's risks.
//!
//! | Database | State |
//! |---|---|
//! | `shop/orders` | deleted, with kept volumes and a backup |
//! | `billing/invoices` | has a restored copy, a confirmed update, a confirmed deletion, an approved override and a stop |
//! | `votes/etcd` | has runs, a drill and a suite, and live chaos with an Exemption and a reservation |
//! | `search/words` | has injected backups |
//! | `staging/drafts` | lacks them, because the storage of its BackupDefaults is not verified |

use serde_json::{Value, json};

use super::{deletion, denial_reasons, lost, read_json, run};
use crate::support::command::CommandOutput;
use crate::support::fake_api::{FakeApi, LiveCluster, path_of};
use crate::support::world::World;

const STORED: &str = "tests/data/released/132e00c2/stored";
pub(super) const REPORTS: &str = "tests/data/released/132e00c2/stored/read.json";

/// The time of the samples.
const NOW: &str = "--now=2027-01-04T21:49:28Z";
/// A time at which the override and the Exemption have expired, and the confirmations have not.
const NEXT_MORNING: &str = "--now=2027-01-05T08:00:00Z";
const WEEKS_LATER: &str = "--now=2027-01-20T00:00:00Z";

const COPY: &str = "restore-78da789c2231";

fn world() -> Value {
    read_json(&format!("{STORED}/cluster.json"))
}

fn objects() -> Vec<Value> {
    world()["items"].as_array().unwrap().clone()
}

fn object(path: &str) -> Value {
    objects().into_iter().find(|object| path_of(object).ends_with(path)).unwrap()
}

/// Runs a command against the stored objects. It finds records by their labels, so those are part of the format.
async fn run_live(command: &str) -> CommandOutput {
    let cluster = LiveCluster::start(FakeApi::new(&World::new(objects()))).await;
    let output = cluster.run_line(command);
    assert_eq!(cluster.writes(), [], "{command}");
    output
}

#[tokio::test(flavor = "multi_thread")]
async fn databases_backups_history_and_runs_are_reported_as_before() {
    let recorded = read_json(REPORTS);

    for command in [
        "databases",
        "backups",
        "backups --volumes",
        "backups --deleted",
        "denials",
        "denials --interventions",
        "report --since=30d",
        "report votes/member-loss-1799098940",
        "report votes/restore-1799098931",
    ] {
        assert!(recorded[command].is_object(), "{command}");
        let output = run_live(&format!("{command} --format=json {NOW}")).await;
        // Printed commands repeat the flag with which this test names its cluster.
        let report =
            serde_json::from_str(&output.out.replace(" --kubeconfig kubeconfig", "")).unwrap();
        assert_eq!(lost(&recorded[command], &report), [""; 0], "{command}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_shows_the_open_runs_and_the_stop_as_before() {
    let recorded = &read_json(REPORTS)["status"];
    let report = run_live("status --format=json").await.json();

    // The live chaos depends on the clock, which this command cannot be given.
    for key in ["runs", "emergencyStops"] {
        assert_eq!(lost(&recorded[key], &report[key]), [""; 0], "{key}");
    }
}

/// The recorded specs have every default, so a value that an edition or a default overwrites differs.
/// What changes in a policy without an edition that left these fields out, as `CHANGELOG.md` says.
const NEW_DEFAULTS: [&str; 4] = [
    r#"/spec/drains/judgeAs was "Chaos", and is missing"#,
    "/spec/drains/judgeAutoscalers was false, and is missing",
    r#"/spec/drains/whenStuck was "Warn", and is missing"#,
    r#"/spec/onBreach was "Report", and is "Abort""#,
];

#[test]
fn policies_and_exemptions_have_the_same_effective_specs() {
    let world = format!("--world={STORED}/cluster.json");
    let report = run(&["check", "--show-policies", &world, "--format=json", NOW]).json();
    let today = report["policies"].as_array().unwrap();

    let recorded = read_json(REPORTS);
    let recorded = recorded["check --show-policies"]["policies"].as_array().unwrap();
    assert_eq!(recorded.len(), 7);

    for policy in recorded {
        let is_same =
            |shown: &&Value| shown["name"] == policy["name"] && shown["from"] != "builtIn";
        let shown = today.iter().find(is_same).unwrap();
        let expected = if policy["name"] == "rules" { &NEW_DEFAULTS[..] } else { &[] };
        assert_eq!(lost(policy, shown), expected, "{}", policy["name"]);
    }
}

/// The released server gave the same verdicts as those for `NOW`.
#[test]
fn override_confirmation_reservation_and_kept_volume_decide_deletions_as_before() {
    let copy = format!("billing/clusters/{COPY}");

    for (path, now, expected) in [
        ("billing/clusters/invoices", NOW, ""),
        // Its own confirmation lacks the second person.
        ("billing/clusters/invoices", NEXT_MORNING, "DeletionUnconfirmed"),
        (copy.as_str(), NOW, ""),
        ("votes/statefulsets/etcd", NOW, "DeletionUnconfirmed"),
        ("votes/pods/etcd-0", NOW, "DatabaseUnhealthy"),
        ("persistentvolumes/shop-orders-1", NOW, "DeletionUnconfirmed"),
    ] {
        let reasons = denial_reasons(&world(), "database-owner", deletion(&object(path)), now);
        assert_eq!(reasons, expected, "{path} {now}");
    }
}

#[test]
fn confirmed_update_is_admitted_until_its_date() {
    let stored = object("billing/clusters/invoices");
    let mut request = deletion(&stored);
    request["operation"] = json!("UPDATE");
    request["object"] = stored;
    request["object"]["spec"].as_object_mut().unwrap().remove("backup");

    let reasons = [NEXT_MORNING, WEEKS_LATER]
        .map(|now| denial_reasons(&world(), "database-owner", request.clone(), now));
    assert_eq!(reasons, ["", "BackupsStopped"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn undelete_finds_the_volumes_the_primary_and_the_schedule_in_the_record() {
    let plan = run_live("undelete shop/orders --dry-run").await;
    assert_eq!(plan.code, Some(0), "{}", plan.describe());

    for step in [
        "2 of 2 are left",
        "in s3://backups/shop/orders",
        "bind the volume shop-orders-1 to the claim orders-1",
        "create Cluster shop/orders",
        "keep ScheduledBackup shop/nightly",
        "start orders-1 first",
    ] {
        assert!(plan.out.contains(step), "no {step:?} in {}", plan.out);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_continues_with_its_copy_and_discards_nothing_else() {
    let plan = run_live("restore billing/invoices --to=latest --dry-run").await;
    let continues = format!("An earlier run created Cluster billing/{COPY}");
    assert!(plan.out.contains(&continues), "{}", plan.describe());

    let refusal = run_live("restore billing/invoices --discard --yes").await;
    assert!(refusal.err.contains("is no copy"), "{}", refusal.describe());

    // No garbage collector runs here, and the command would wait for the pod and the claim of the copy.
    let mut remaining = objects();
    remaining.retain(|object| object["metadata"]["ownerReferences"][0]["name"] != COPY);
    let cluster = LiveCluster::start(FakeApi::new(&World::new(remaining))).await;
    let discarded = cluster.run_line(&format!("restore billing/{COPY} --discard --yes"));
    assert_eq!(discarded.code, Some(0), "{}", discarded.describe());
    assert_eq!(cluster.find(&format!("clusters/{COPY}")), Value::Null);
    assert!(cluster.find("clusters/invoices").is_object());
}

#[test]
fn snapshot_has_the_same_databases_as_its_cluster() {
    let world = format!("--world={STORED}/snapshot");
    let report = run(&["databases", &world, "--format=json", NOW]).json();
    assert_eq!(lost(&read_json(REPORTS)["databases"], &report), [""; 0]);
}

#[test]
fn recordings_replay_as_before() {
    let replayed = run(&["replay", &format!("{STORED}/recordings")]);
    let summary = "3 recorded: 1 unchanged, 0 changed, 2 not replayed";
    assert!(replayed.out.contains(summary), "{}", replayed.describe());
}

#[test]
fn project_file_names_its_policies_and_its_edition() {
    let project = format!("--project={STORED}/project");
    let report = run(&["check", "--show-policies", &project, "--format=json"]).json();

    // Its file holds the draft, and the built-in policies of the same names are those of its edition.
    let policies = report["policies"].as_array().unwrap().iter();
    let baselines = policies.filter(|policy| policy["name"] == "baseline");
    let origins: Vec<&Value> = baselines.map(|policy| &policy["from"]).collect();
    assert_eq!(origins, ["builtIn", "repository"]);

    let checked = run(&["check", &project, "--format=json", NOW]).json();
    assert_eq!(checked["results"][0]["violations"][0]["reason"], "DurationExceeded");
}
