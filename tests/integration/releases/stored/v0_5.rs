//! The overrides, confirmations, kept volumes and records that 0.5.0 stored keep their meaning.
//!
//! `cluster.json` is from an API server behind the released binary. `read.json` has what that binary
//! reported there. The policy needs a second person for every loss of data.
//!
//! | Database | State |
//! |---|---|
//! | `shop/orders` | deleted, with kept volumes and a backup |
//! | `votes/etcd` | lacks a member, and has an override for its pods |
//! | `billing/invoices` | has an override for its data |
//! | `staging/reports` | confirmed by `database-owner`, with an override for its data that is not approved |

use serde_json::Value;

use super::{deletion, denial_reasons, lost, read_json};
use crate::support::command::CommandOutput;
use crate::support::fake_api::{FakeApi, LiveCluster, path_of};
use crate::support::world::World;

const CLUSTER: &str = "tests/data/released/d1412a56/stored/cluster.json";
pub(super) const REPORTS: &str = "tests/data/released/d1412a56/stored/read.json";

/// A time at which the overrides and the confirmation are valid.
const NOW: &str = "--now=2027-01-02T15:23:00Z";
/// A time at which the overrides have expired, and the confirmation has not.
const HOURS_LATER: &str = "--now=2027-01-02T20:00:00Z";
const DAYS_LATER: &str = "--now=2027-01-04T00:00:00Z";

fn objects() -> Vec<Value> {
    read_json(CLUSTER)["items"].as_array().unwrap().clone()
}

/// Returns the reasons for which a user may not delete an object, separated by spaces.
fn denial(user: &str, path: &str, now: &str) -> String {
    let object = objects().into_iter().find(|object| path_of(object).ends_with(path)).unwrap();
    denial_reasons(&read_json(CLUSTER), user, deletion(&object), now)
}

#[test]
fn overrides_lift_what_they_lifted_until_they_expire() {
    for (path, with_override, without) in [
        ("votes/pods/etcd-1", "", "QuorumLost"),
        ("votes/statefulsets/etcd", "DeletionUnconfirmed", "DeletionUnconfirmed"),
        ("billing/pods/invoices-2", "", "PrimaryAtRisk"),
        ("billing/clusters/invoices", "", "DeletionUnconfirmed"),
        // Only its data needs the second person.
        ("staging/pods/reports-2", "", "PrimaryAtRisk"),
    ] {
        let denials = [NOW, HOURS_LATER].map(|now| denial("administrator", path, now));
        assert_eq!(denials, [with_override, without], "{path}");
    }
}

#[test]
fn confirmation_keeps_its_author_and_its_time() {
    for (user, now, expected) in [
        ("administrator", HOURS_LATER, ""),
        // The override for its data does not help, because it is not approved.
        ("database-owner", NOW, "DeletionUnconfirmed"),
        ("administrator", DAYS_LATER, "DeletionUnconfirmed"),
    ] {
        assert_eq!(denial(user, "staging/clusters/reports", now), expected, "{user} {now}");
    }
}

/// Runs a command against the stored objects. It finds records by their labels, so those are part of the format.
async fn run_live(command: &str) -> CommandOutput {
    let cluster = LiveCluster::start(FakeApi::new(&World::new(objects()))).await;
    let output = cluster.run_line(command);
    assert_eq!(cluster.writes(), [], "{command}");
    assert_eq!(output.code, Some(0), "{command}: {}", output.describe());
    output
}

#[tokio::test(flavor = "multi_thread")]
async fn kept_volumes_deletions_and_interventions_are_reported_as_before() {
    let recorded = read_json(REPORTS);
    for command in ["backups --volumes", "backups --deleted", "denials --interventions"] {
        let report = run_live(&format!("{command} --format=json {NOW}")).await.json();
        assert_eq!(lost(&recorded[command], &report), [""; 0], "{command}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undelete_finds_the_primary_and_the_backup_in_the_record() {
    let from_volumes = ["2 of 2 are left", "bind the volume shop-orders-2", "other volumes (1)"];
    let from_backup = ["in s3://backups/shop/orders", "from its backup", "other volumes (2)"];
    for (source, texts) in [("volumes", from_volumes), ("backup", from_backup)] {
        let plan = run_live(&format!("undelete shop/orders --dry-run --from={source}")).await.out;
        for text in texts.into_iter().chain(["create Cluster shop/orders"]) {
            assert!(plan.contains(text), "no {text:?} in {plan}");
        }
    }
}
