//! Makes the same random commit in repositories that differ only in the names and the order of their directories, and
//! in the rendered output of each cluster. All must get the same findings.

use std::collections::BTreeSet;

use fastrand::Rng;
use serde_json::{Value, json};

use super::rendered::with_version;
use super::{NOW, Repository, flux, kill, named, with_reason};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{list_of, merged};
use crate::support::seeds::{cases, seeds};

const CLUSTERS: usize = 3;
const DATABASES: [&str; 2] = ["orders", "sales"];

/// The objects of each cluster.
type Clusters = Vec<Vec<Value>>;

/// Each cluster has a namespace of its own, so that a finding says which cluster it is from.
fn in_cluster(object: Value, cluster: usize) -> Value {
    merged(object, &json!({"metadata": {"namespace": format!("team-{cluster}")}}))
}

fn random_commit(rng: &mut Rng) -> [Clusters; 2] {
    let mut sides = [Vec::new(), Vec::new()];
    for cluster in 0..CLUSTERS {
        let [mut before, mut after] = [Vec::new(), Vec::new()];
        let spec = json!({"edition": 2027, "enforcement": "Deny", "updates": {"whenHarmful": "Warn"}, "limits": {"maxPods": cluster + 5}});
        if rng.bool() {
            before.push(with_reason(named("baseline", &spec), "it is a test cluster"));
            after.clone_from(&before);
        }

        for name in DATABASES {
            let store = json!({"spec": {"backup": {"barmanObjectStore": {"destinationPath": format!("s3://{cluster}/{name}")}}}});
            let old = merged(with_version(name, "16.4"), &store);
            let new = match rng.usize(..6) {
                0 => None,
                1 => Some(merged(with_version(name, "17.0"), &store)),
                2 => Some(merged(old.clone(), &json!({"spec": {"instances": 1}}))),
                3 => Some(merged(old.clone(), &json!({"spec": {"postgresUID": 999}}))),
                _ => Some(old.clone()),
            };
            if name == "orders" && new.is_some() && rng.usize(..3) == 0 {
                after.push(in_cluster(kill(&json!({})), cluster));
            }
            before.push(in_cluster(old, cluster));
            after.extend(new.map(|new| in_cluster(new, cluster)));
        }

        // No directory may become empty.
        let settings =
            json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}});
        for (side, mut objects) in sides.iter_mut().zip([before, after]) {
            objects.push(in_cluster(settings.clone(), cluster));
            side.push(objects);
        }
    }
    sides
}

/// Returns the subject, the decision and the reasons of each verdict that is not simply allowed.
fn findings(output: &CommandOutput) -> BTreeSet<String> {
    assert_ne!(output.code, Some(2), "{}", output.describe());
    let report = output.json();
    let verdicts = report["results"].as_array().unwrap().iter();
    let found = verdicts.filter(|verdict| verdict["violations"][0].is_object()).map(|verdict| {
        let violations = verdict["violations"].as_array().unwrap().iter();
        let reasons: BTreeSet<&str> = violations.map(|it| it["reason"].as_str().unwrap()).collect();
        format!("{} {} {reasons:?}", verdict["object"], verdict["decision"])
    });
    found.collect()
}

fn of_repository([before, after]: &[Clusters; 2], rng: &mut Rng) -> BTreeSet<String> {
    let mut names = ["alpha", "berlin", "dev", "edge", "prod", "staging", "zulu"];
    rng.shuffle(&mut names);

    let repository = Repository::with(&[]);
    repository.remove("policy.yaml").remove("apps/settings.yaml");
    let write = |clusters: &Clusters| {
        for (objects, name) in clusters.iter().zip(names) {
            let deployer = flux("apps", &json!({"path": format!("./sites/{name}")}));
            repository.write(&format!("clusters/{name}/sync.yaml"), &deployer);
            repository.write(&format!("sites/{name}/all.yaml"), &list_of(objects));
        }
    };
    write(before);
    repository.commit();
    write(after);
    findings(&repository.check(&["-o=json"]))
}

fn of_rendered_output([before, after]: &[Clusters; 2]) -> BTreeSet<String> {
    let of_cluster = |(before, after): (&Vec<Value>, &Vec<Value>)| {
        let dir = TempDir::with(&[("before.yaml", &list_of(before).to_string())]);
        let arguments = ["check", "-", "--base=before.yaml", "--now", NOW, "-o=json"];
        findings(&dir.run_with_stdin(&arguments, &list_of(after).to_string()))
    };
    before.iter().zip(after).flat_map(of_cluster).collect()
}

#[test]
fn names_of_directories_change_no_finding_and_rendered_output_gets_the_same() {
    let mut all = BTreeSet::new();
    for seed in seeds((cases() / 400).clamp(5, 100)) {
        let mut rng = Rng::with_seed(seed);
        let commit = random_commit(&mut rng);

        let expected = of_rendered_output(&commit);
        for _ in 0..2 {
            assert_eq!(of_repository(&commit, &mut rng), expected, "seed {seed}");
        }
        all.extend(expected);
    }

    for wanted in ["Deny", "Warn", "MajorVersionChanged", "DeletionUnconfirmed"] {
        assert!(all.iter().any(|finding| finding.contains(wanted)), "no {wanted} in {all:#?}");
    }
}
