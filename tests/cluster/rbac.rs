//! Checks the ServiceAccount's requests in the API server's audit log: every granted permission is
//! used, none is missing, and nothing is written in steady state.

use std::collections::BTreeSet;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use firebreak::cli::inputs::manifest::Reader;
use firebreak::inventory::watched;
use firebreak::k8s::resources::{ANY, Resource, Scope, of_kind};
use serde_json::{Value, json};

use crate::backup_dependencies::{PLACE, bare, prepare};
use crate::harness::audit::ACCOUNT;
use crate::harness::replicas::Settings;
use crate::harness::webhook::registrations;
use crate::harness::{Bed, within};
use crate::support::guarded::{Guarded, LONG};

/// API group, resource with its subresource, and verb.
pub(crate) type Right = (String, String, String);

/// Time without writes that counts as steady state. It covers two passes of every leader-only task.
const REST: Duration = Duration::from_secs(35);

/// Roles of firebreak's ServiceAccount.
const ROLES: [&str; 5] = [
    "firebreak",
    "firebreak-backups",
    "firebreak-companions",
    "firebreak-watch",
    "firebreak-webhooks",
];

fn texts(value: &Value) -> Vec<String> {
    let texts = value.as_array().into_iter().flatten();
    texts.map(|it| it.as_str().unwrap().to_owned()).collect()
}

/// Reads a file from the repository.
fn shipped(name: &str) -> String {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    std::fs::read_to_string(file).unwrap()
}

/// Returns the permissions that the named shipped roles grant.
fn granted(roles: &[&str]) -> BTreeSet<Right> {
    let text = shipped("manifests/rbac.yaml");
    let mut granted = BTreeSet::new();
    for manifest in Reader::default().read_text("rbac", &text).manifests {
        let role = manifest.object.value();
        if !roles.contains(&role["metadata"]["name"].as_str().unwrap()) {
            continue;
        }
        for rule in role["rules"].as_array().into_iter().flatten() {
            let group = texts(&rule["apiGroups"]).remove(0);
            for resource in texts(&rule["resources"]) {
                let verbs = texts(&rule["verbs"]).into_iter();
                granted.extend(verbs.map(|verb| (group.clone(), resource.clone(), verb)));
            }
        }
    }
    granted
}

/// Returns the permissions of these roles that the ServiceAccount has not used so far.
pub(crate) fn unused(bed: &Bed, roles: &[&str]) -> BTreeSet<Right> {
    let asked = bed.asked().into_iter().filter(|it| it.by == ACCOUNT);
    let granted = granted(roles);
    let mut unused = granted.clone();
    for it in asked {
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
fn stand_ins(bed: &Bed) -> Vec<Value> {
    let list = ["api-resources", "--output=name", "--cached=false"];
    let served = bed.kubectl(&list).run().out;
    let has = |row: &Resource| {
        let name = format!("{}.{}", row.plural, row.group);
        let of_group = format!(".{}", row.group);
        let mut lines = served.lines();
        lines.any(|line| line == name || row.plural == ANY && line.ends_with(&of_group))
    };
    let rows = watched().flat_map(|(group, kind)| of_kind(group, kind));
    // Groups with a dot in their name are defined by CRDs.
    let missing = rows.filter(|row| row.group.contains('.') && !has(row));
    let mut definitions: Vec<Value> = missing.map(|row| definition(&row)).collect();
    definitions.dedup();
    definitions
}

fn definition(row: &Resource) -> Value {
    let (kind, plural) = match row.plural {
        ANY => ("Anything", "anythings"),
        plural => (row.kind, plural),
    };
    let scope = if matches!(row.scope, Scope::Cluster) {
        "Cluster"
    } else {
        "Namespaced"
    };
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
fn beside_databases(bed: &Bed) {
    let used = |verb: &str| {
        within(LONG, &format!("{verb} is used on backup objects"), || {
            let mut left = unused(bed, &ROLES);
            let kinds = ["physicalbackups", "scheduledbackups"];
            left.retain(|(_, resource, it)| kinds.contains(&resource.as_str()) && it == verb);
            if left.is_empty() {
                Ok(())
            } else {
                Err(format!("{left:?}"))
            }
        });
    };
    for kind in ["MariaDB", "Cluster"] {
        let create = bed.kubectl(&["create", "-f", "-"]);
        create.input(bare(kind, "rights").to_string()).succeeds();
    }
    used("create");
    // A new schedule recreates a PhysicalBackup; a new retention count patches it.
    let change = r#"[{"op": "replace", "path": "/spec/schedules/0/schedule", "value": "0 4 * * *"},
        {"op": "replace", "path": "/spec/schedules/1/keep", "value": 9}]"#;
    let patch = ["patch", "backupdefaults", "every", "--type=json", "--patch"];
    bed.kubectl(&[&patch[..], &[change]].concat()).succeeds();
    used("patch");
    let (ignore, place) = (
        "firebreak.dev/backup-defaults=ignore",
        format!("--namespace={PLACE}"),
    );
    for it in [
        "mariadbs.k8s.mariadb.com/rights",
        "clusters.postgresql.cnpg.io/rights",
    ] {
        bed.kubectl(&["annotate", it, ignore, &place]).succeeds();
    }
    used("delete");
}

const EXEMPTION: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: rights}
spec:
  reason: to see its status written
  approvedBy: nobody
  policies: [guarded]
  permits: [MinHealthyBreached]
  objects: {namespaces: [default]}
  from: 2026-01-01T00:00:00Z
  until: 2026-01-02T00:00:00Z
";

/// A ServiceAccount that changes a chaos object may be its controller, which a SubjectAccessReview decides.
fn cause_an_access_review(bed: &Bed) {
    let account = "system:serviceaccount:default:rights";
    bed.may_do_everything(account);
    let annotate = [
        "annotate",
        "podchaos",
        "first",
        "--namespace=guarded",
        "note=1",
    ];
    bed.kubectl(&annotate).by(account).succeeds();
}

pub(crate) fn each_right_is_used_and_none_is_missing(bed: &Bed) {
    // A starting API server forbids all requests until it has loaded RBAC, so skip the earlier
    // entries.
    let before = bed.asked().len();
    bed.define_kinds();
    let definitions = stand_ins(bed);
    let names: Vec<String> = definitions
        .iter()
        .map(|it| it["metadata"]["name"].as_str().unwrap().to_owned())
        .collect();
    bed.apply_all(definitions);
    bed.apply(EXEMPTION);
    let guarded = Guarded::start(bed, 1, &Settings::default());
    guarded.judges();
    // Removing the CA key makes firebreak generate a new CA.
    let patch = [
        "patch",
        "secret",
        "firebreak-tls",
        "--namespace=firebreak",
        "--type=merge",
    ];
    let patch = [&patch[..], &["-p", r#"{"data": {"ca.key": null}}"#]].concat();
    bed.kubectl(&patch).succeeds();
    guarded.create("first", 1).unwrap();
    guarded.is_seen();
    // A repeated denial updates its Event.
    for _ in 0..2 {
        guarded.create("many", 2).unwrap_err();
    }
    cause_an_access_review(bed);
    guarded.forget();
    let port = guarded.guards.balancer.port();
    let giving = bed.register(registrations("backups.yaml"), port, None);
    prepare(bed);
    beside_databases(bed);
    within(LONG, "every permission is used", || {
        let left = unused(bed, &ROLES);
        if left.is_empty() {
            Ok(())
        } else {
            Err(format!("{left:#?}"))
        }
    });
    let forbidden: Vec<String> = bed
        .asked()
        .iter()
        .skip(before)
        .filter(|it| it.by == ACCOUNT && it.forbidden)
        .map(|it| format!("{} {} in group \"{}\"", it.verb, it.resource, it.group))
        .collect();
    assert!(forbidden.is_empty(), "{forbidden:#?}");
    drop(giving);
    drop(guarded);
    bed.kubectl(&["delete", "exemption", "rights"]).succeeds();
    bed.kubectl(&["delete", "backupdefaults", "every"])
        .succeeds();
    bed.forget(PLACE);
    let mut delete = vec!["delete", "crd", "--wait=false"];
    delete.extend(names.iter().map(String::as_str));
    bed.kubectl(&delete).succeeds();
}

pub(crate) fn at_rest_only_the_lease_is_written(bed: &Bed) {
    let guarded = Guarded::start(bed, 1, &Settings::default());
    guarded.judges();
    let written = || {
        let own = bed.asked().into_iter();
        let own = own.filter(|it| it.by == ACCOUNT && it.writes() && it.resource != "leases");
        own.map(|it| format!("{} {} {}", it.verb, it.resource, it.name))
            .collect::<Vec<_>>()
    };
    let mut last = (written().len(), Instant::now());
    within(LONG, "the writes have stopped", || {
        let all = written();
        if all.len() != last.0 {
            last = (all.len(), Instant::now());
        }
        if last.1.elapsed() >= REST {
            Ok(())
        } else {
            // Poll slowly, because each attempt reads the whole audit log.
            sleep(Duration::from_secs(1));
            Err(format!("{:?}", all.last()))
        }
    });
}
