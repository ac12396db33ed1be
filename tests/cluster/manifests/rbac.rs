//! Checks the ServiceAccount's requests in the API server's audit log: every granted permission is
//! used, none is missing, and nothing is listed or written in steady state. `stops` covers the role
//! `firebreak-stops`.

use std::collections::BTreeSet;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::k8s::resources::{ANY, Resource, Scope, of_kind};
use firebreak::model::inventory::watched_group_kinds;
use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::webhook_configurations;
use crate::harness::{TestCluster, within};
use crate::support::backup_dependencies::{NAMESPACE, minimal_database, prepare_backups};
use crate::support::guarded::{GuardedCluster, SYNC_TIMEOUT};

/// API group, resource with its subresource, and verb.
pub(crate) type Permission = (String, String, String);

/// Time without lists or writes that counts as steady state. It covers two passes of every leader-only task.
const QUIET_PERIOD: Duration = Duration::from_secs(35);

/// Roles of firebreak's ServiceAccount.
const ROLES: [&str; 5] = [
    "firebreak",
    "firebreak-backups",
    "firebreak-companions",
    "firebreak-watch",
    "firebreak-webhooks",
];

fn strings(value: &Value) -> Vec<String> {
    let items = value.as_array().into_iter().flatten();
    items.map(|it| it.as_str().unwrap().to_owned()).collect()
}

/// Reads a file from the repository.
fn read_repo_file(name: &str) -> String {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    std::fs::read_to_string(file).unwrap()
}

/// Returns the permissions that the named shipped roles grant.
fn granted_permissions(roles: &[&str]) -> BTreeSet<Permission> {
    let text = read_repo_file("manifests/rbac.yaml");
    let mut granted = BTreeSet::new();
    for manifest in ManifestReader::default().read_text("rbac", &text).manifests {
        let role = manifest.object.value();
        if !roles.contains(&role["metadata"]["name"].as_str().unwrap()) {
            continue;
        }
        for rule in role["rules"].as_array().into_iter().flatten() {
            let group = strings(&rule["apiGroups"]).remove(0);
            for resource in strings(&rule["resources"]) {
                let verbs = strings(&rule["verbs"]).into_iter();
                granted.extend(verbs.map(|verb| (group.clone(), resource.clone(), verb)));
            }
        }
    }
    granted
}

/// Returns the permissions of these roles that the ServiceAccount has not used so far.
pub(crate) fn unused_permissions(cluster: &TestCluster, roles: &[&str]) -> BTreeSet<Permission> {
    let requests = cluster.audit_events().into_iter().filter(|it| it.user == ACCOUNT);
    let granted = granted_permissions(roles);
    let mut unused = granted.clone();
    for it in requests {
        unused.remove(&(it.group.clone(), ANY.to_owned(), it.verb.clone()));
        unused.remove(&(it.group, it.resource, it.verb));
    }
    // `list` is needed only before Kubernetes 1.32, where a watch cannot stream the initial
    // objects.
    unused.retain(|(group, resource, verb)| {
        let watched = (group.clone(), resource.clone(), "watch".to_owned());
        verb != "list" || !granted.contains(&watched)
    });
    unused
}

/// Returns stub CRDs for the watched kinds that this cluster does not serve.
fn missing_crds(cluster: &TestCluster) -> Vec<Value> {
    let list = ["api-resources", "--output=name", "--cached=false"];
    let served = cluster.kubectl(&list).run().stdout;
    let is_served = |row: &Resource| {
        let name = format!("{}.{}", row.plural, row.group);
        let group_suffix = format!(".{}", row.group);
        let mut lines = served.lines();
        lines.any(|line| line == name || row.plural == ANY && line.ends_with(&group_suffix))
    };
    let rows = watched_group_kinds().flat_map(|(group, kind)| of_kind(group, kind));
    // Groups with a dot in their name are defined by CRDs.
    let missing = rows.filter(|row| row.group.contains('.') && !is_served(row));
    let mut crds: Vec<Value> = missing.map(|row| stub_crd(&row)).collect();
    crds.dedup();
    crds
}

fn stub_crd(row: &Resource) -> Value {
    let (kind, plural) = match row.plural {
        ANY => ("Anything", "anythings"),
        plural => (row.kind, plural),
    };
    let scope = if matches!(row.scope, Scope::Cluster) { "Cluster" } else { "Namespaced" };
    let schema = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
    json!({
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{plural}.{}", row.group),
            "annotations": {"api-approved.kubernetes.io": "unapproved, for RBAC tests only"}},
        "spec": {
            "group": row.group, "scope": scope,
            "names": {"kind": kind, "plural": plural, "singular": kind.to_lowercase()},
            "versions": [{"name": "v1", "served": true, "storage": true,
                "schema": {"openAPIV3Schema": schema}}],
        },
    })
}

/// Makes firebreak create, patch and delete backup objects.
fn exercise_backup_objects(cluster: &TestCluster) {
    let wait_until_used = |verb: &str| {
        within(SYNC_TIMEOUT, &format!("{verb} is used on backup objects"), || {
            let mut remaining = unused_permissions(cluster, &ROLES);
            let kinds = ["physicalbackups", "scheduledbackups"];
            remaining.retain(|(_, resource, it)| kinds.contains(&resource.as_str()) && it == verb);
            if remaining.is_empty() { Ok(()) } else { Err(format!("{remaining:?}")) }
        });
    };
    for kind in ["MariaDB", "Cluster"] {
        let create = cluster.kubectl(&["create", "-f", "-"]);
        create.input(minimal_database(kind, "rbac-test").to_string()).succeeds();
    }
    wait_until_used("create");
    // A new schedule recreates a PhysicalBackup; a new retention count patches it.
    let change = r#"[{"op": "replace", "path": "/spec/schedules/0/schedule", "value": "0 4 * * *"},
        {"op": "replace", "path": "/spec/schedules/1/keep", "value": 9}]"#;
    let patch = ["patch", "backupdefaults", "every", "--type=json", "--patch"];
    cluster.kubectl(&[&patch[..], &[change]].concat()).succeeds();
    wait_until_used("patch");
    let ignore = "firebreak.dev/backup-defaults=ignore";
    let namespace_flag = format!("--namespace={NAMESPACE}");
    for it in ["mariadbs.k8s.mariadb.com/rbac-test", "clusters.postgresql.cnpg.io/rbac-test"] {
        cluster.kubectl(&["annotate", it, ignore, &namespace_flag]).succeeds();
    }
    wait_until_used("delete");
}

/// Claims are watched only while a policy guards deletions.
const DELETIONS_POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: rbac-test}
spec: {enforcement: Audit, deletions: {require: Backup}}";

const EXEMPTION: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: rbac-test}
spec:
  reason: to see its status written
  approvedBy: cluster administrator
  policies: [guarded]
  permits: [MinHealthyBreached]
  objects: {namespaces: [default]}
  from: 2026-01-01T00:00:00Z
  until: 2026-01-02T00:00:00Z
";

const PROFILE: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: rbac-test}
spec:
  members: {matchLabels: {app: rbac-test}}
";

/// A ServiceAccount that changes a chaos spec may be its controller, which a SubjectAccessReview decides.
fn cause_an_access_review(cluster: &TestCluster) {
    let account = "system:serviceaccount:default:rbac-test";
    cluster.grant_cluster_admin(account);
    let shorten = [
        "patch",
        "podchaos",
        "first",
        "--namespace=guarded",
        "--dry-run=server",
        "--type=merge",
        r#"--patch={"spec": {"duration": "4m"}}"#,
    ];
    let denial = cluster.kubectl(&shorten).impersonate(account).fails();
    assert!(denial.contains("MinHealthyBreached"), "{denial}");
}

pub(crate) fn every_permission_is_used_and_none_is_missing(cluster: &TestCluster) {
    // A starting API server forbids all requests until it has loaded RBAC, so skip the earlier
    // entries.
    let before = cluster.audit_events().len();
    cluster.install_crds();
    let crds = missing_crds(cluster);
    let names: Vec<String> =
        crds.iter().map(|it| it["metadata"]["name"].as_str().unwrap().to_owned()).collect();
    cluster.apply_all(crds);
    cluster.apply(EXEMPTION);
    cluster.apply(PROFILE);
    cluster.apply(DELETIONS_POLICY);
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    guarded.wait_synced();
    // Removing the CA key makes firebreak generate a new CA.
    let patch = ["patch", "secret", "firebreak-tls", "--namespace=firebreak", "--type=merge"];
    let patch = [&patch[..], &["-p", r#"{"data": {"ca.key": null}}"#]].concat();
    cluster.kubectl(&patch).succeeds();
    guarded.create("first", 1).unwrap();
    guarded.wait_confirmed();
    // A repeated denial updates its Event.
    for _ in 0..2 {
        guarded.create("many", 2).unwrap_err();
    }
    cause_an_access_review(cluster);
    delete_chaos_and_cause_a_ledger_read(&guarded);
    let port = guarded.guards.balancer.port();
    let mutating_webhook = cluster.register(webhook_configurations("backups.yaml"), port, None);
    prepare_backups(cluster);
    exercise_backup_objects(cluster);
    within(SYNC_TIMEOUT, "every permission is used", || {
        let remaining = unused_permissions(cluster, &ROLES);
        if remaining.is_empty() { Ok(()) } else { Err(format!("{remaining:#?}")) }
    });
    let forbidden: Vec<String> = cluster
        .audit_events()
        .iter()
        .skip(before)
        .filter(|it| it.user == ACCOUNT && it.forbidden)
        .map(|it| format!("{} {} in group \"{}\"", it.verb, it.resource, it.group))
        .collect();
    assert!(forbidden.is_empty(), "{forbidden:#?}");
    drop(mutating_webhook);
    drop(guarded);
    cluster
        .kubectl(&["delete", "exemption,databaseprofile,blastradiuspolicy", "rbac-test"])
        .succeeds();
    cluster.kubectl(&["delete", "backupdefaults", "every"]).succeeds();
    cluster.delete_namespace(NAMESPACE);
    let mut delete = vec!["delete", "crd", "--wait=false"];
    delete.extend(names.iter().map(String::as_str));
    cluster.kubectl(&delete).succeeds();
}

/// Replaces the chaos with an orphaned reservation, because a denial by a cached ledger is confirmed
/// with the API server.
fn delete_chaos_and_cause_a_ledger_read(guarded: &GuardedCluster<'_>) {
    let mut ledger = guarded.ledgers()[0].take();
    guarded.delete_chaos();
    ledger["metadata"] = json!({"name": ledger["metadata"]["name"], "namespace": "firebreak"});
    let reservation = &mut ledger["spec"]["reservations"][0];
    reservation["state"] = json!("Tentative");
    // The controller may remember the deleted object, and release its reservation at once.
    for field in ["name", "uid"] {
        reservation["holder"][field] = json!("orphan");
        reservation["object"]["metadata"][field] = json!("orphan");
    }
    guarded.cluster.apply(ledger.to_string());
    within(SYNC_TIMEOUT, "the reservation denies other chaos", || {
        let output = guarded.dry_run(&crate::support::guarded::chaos("second", 1)).describe();
        crate::support::sandbox::ensure(output.contains("has not been observed yet"), &output)
    });
}

pub(crate) fn only_the_lease_is_written_in_steady_state(cluster: &TestCluster) {
    cluster.with_temporary_cluster(stays_idle_with_a_hundred_databases);
}

fn stays_idle_with_a_hundred_databases(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.apply_all((0..100).flat_map(|number| {
        let name = format!("idle-{number}");
        [
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}),
            json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
                "metadata": {"name": "pg", "namespace": name}, "spec": {"instances": 1, "storage": {"size": "1Gi"}}}),
        ]
    }));
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    guarded.wait_synced();
    let activity = || {
        let requests = cluster.audit_events().into_iter();
        let requests = requests.filter(|it| it.user == ACCOUNT);
        let requests =
            requests.filter(|it| it.verb == "list" || it.is_write() && it.resource != "leases");
        requests.map(|it| format!("{} {} {}", it.verb, it.resource, it.name)).collect::<Vec<_>>()
    };
    let mut last = (activity().len(), Instant::now());
    within(SYNC_TIMEOUT, "lists and writes have stopped", || {
        let all = activity();
        if all.len() != last.0 {
            last = (all.len(), Instant::now());
        }
        if last.1.elapsed() >= QUIET_PERIOD {
            Ok(())
        } else {
            // Poll slowly, because each attempt reads the whole audit log.
            sleep(Duration::from_secs(1));
            Err(format!("{:?}", all.last()))
        }
    });
}
