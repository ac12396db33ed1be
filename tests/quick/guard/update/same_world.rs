//! Requests that leave the same world get the same answer, for every operator and profile.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

use fastrand::Rng;
use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::guard::judge::{Decision, Verdict};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use super::{assert_silent, down, edition, image, scale, stateful_set};
use crate::guard::deletion::commits::Repository;
use crate::guard::deletion::world::{deletion, judge, request};
use crate::support::objects::{annotated, merged};
use crate::support::seeds::{cases, seeds};
use crate::support::source::source;
use crate::support::systems::worlds_by_profile;
use crate::support::world::World;

/// The example of each operator, and the JSON pointer to its number of members.
pub(super) const OPERATORS: [(&str, &str); 9] = [
    ("cloudnative-pg", "/spec/instances"),
    ("crunchy", "/spec/instances/0/replicas"),
    ("innodbcluster", "/spec/instances"),
    ("mariadb", "/spec/replicas"),
    ("percona-mongodb", "/spec/replsets/0/size"),
    ("percona-mysql", "/spec/mysql/size"),
    ("percona-postgresql", "/spec/instances/0/replicas"),
    ("percona-xtradb", "/spec/pxc/size"),
    ("zalando", "/spec/numberOfInstances"),
];
/// One case in this many is also committed, which starts Git and the binary.
const COMMIT_EVERY: u64 = 16;

pub(super) fn example(name: &str) -> Value {
    let text = source(&format!("examples/databases/{name}.yaml")).text;
    let document =
        firebreak::base::yaml::read(&text, usize::MAX).into_iter().next().unwrap().unwrap();
    merged(document.value, &json!({"metadata": {"namespace": "shop"}}))
}

/// Returns the view of resources that run as they are written.
pub(super) fn declared(resources: &[Value]) -> View {
    let values = resources.iter().cloned().chain([edition()]);
    let objects: Vec<Object> = values.map(|value| Object::new(value).unwrap()).collect();
    View {
        inventory: Inventory::from_objects(&objects, Origin::Manifests).into(),
        policies: PolicySet::compile(&objects).unwrap().into(),
    }
}

/// Returns the decision, and each effect that a verdict names, without the subject of its sentence.
fn answer(verdict: &Verdict) -> (Decision, Vec<String>) {
    let warnings = verdict.warning_lines();
    let sentences = verdict.violations.iter().map(|violation| &violation.message).chain(&warnings);
    let effects = sentences.filter_map(|sentence| {
        sentence.strip_prefix("the update ").or(sentence.strip_prefix("this "))
    });
    (verdict.decision, effects.map(str::to_owned).collect())
}

#[track_caller]
fn assert_commit_agrees(old: &Value, new: &Value, world: Option<&World>, verdict: &Verdict) {
    let repository = Repository::with(&[("policy.yaml", &edition()), ("apps/db.yaml", old)]);
    let mut flags = Vec::new();
    if let Some(world) = world {
        repository.write(".world.json", &world.to_list());
        flags.push("--world=.world.json");
    }
    let output = repository.write("apps/db.yaml", new).check(&flags);
    let (decision, effects) = answer(verdict);
    let text = output.out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(output.code, Some(i32::from(decision == Decision::Deny)), "{text}{}", output.err);
    assert_eq!(text.matches("the commit ").count(), effects.len(), "{effects:?}: {text}");
    for effect in effects {
        assert!(text.contains(effect.trim_end_matches('…')), "{effect}: {text}");
    }
}

#[test]
fn scale_apply_deletion_and_commit_of_a_workload_agree_for_every_profile() {
    let worlds: Vec<World> = worlds_by_profile().into_iter().flatten().collect();
    let mut denied = 0;
    // Each world is taken at least once.
    for (seed, world) in
        seeds((cases() / 4).max(u64::try_from(worlds.len()).unwrap())).zip(worlds.iter().cycle())
    {
        let mut rng = Rng::with_seed(seed);
        let mut world = world.clone().and(edition());
        for pod in
            world.objects.iter_mut().filter(|object| object["kind"] == "Pod" && rng.u8(..10) == 0)
        {
            json_patch::merge(pod, &down());
        }
        let workloads: Vec<&Value> =
            world.objects.iter().filter(|object| object["kind"] == "StatefulSet").collect();
        let Some(old) = rng.choice(workloads) else { continue };
        let from = old["spec"]["replicas"].as_u64().unwrap();
        let to = rng.u64(..=from + 1);
        let new = merged(old.clone(), &json!({"spec": {"replicas": to}}));
        let view = world.view();

        let applied = judge(&view, &request("UPDATE", old, &new));
        assert_eq!(answer(&judge(&view, &scale(old, from, to))), answer(&applied), "seed {seed}");
        let deleted = judge(&view, &deletion(old));
        // The deletion of a whole database also takes its name, which the guard on deletions weighs.
        if to == 0
            && deleted.headline.is_empty()
            && !old["metadata"]["ownerReferences"][0].is_null()
        {
            assert_eq!(answer(&deleted), answer(&applied), "seed {seed}");
        }
        if seed % COMMIT_EVERY == 0 && from != to {
            assert_commit_agrees(old, &new, Some(&world), &applied);
        }
        assert_silent(&judge(&view, &request("UPDATE", old, old)));
        assert_silent(&judge(
            &view,
            &request("UPDATE", old, &annotated(old.clone(), &json!({"note": "new"}))),
        ));
        denied += usize::from(applied.decision == Decision::Deny);
    }
    assert!(denied > 0, "no case was denied, so none tested a denial");
}

#[test]
fn scale_apply_and_commit_of_a_resource_agree_for_every_operator() {
    for (file, pointer) in OPERATORS {
        // Percona's operators reject the other sizes without this.
        let old = merged(example(file), &json!({"spec": {"allowUnsafeConfigurations": true}}));
        let view = declared(std::slice::from_ref(&old));
        let from = old.pointer(pointer).unwrap().as_u64().unwrap();
        assert_silent(&judge(&view, &request("UPDATE", &old, &old)));
        for to in 1..=5 {
            let mut new = old.clone();
            *new.pointer_mut(pointer).unwrap() = json!(to);
            let applied = judge(&view, &request("UPDATE", &old, &new));
            assert_eq!(applied.decision, Decision::Allow, "{file}: {}", applied.explain());
            assert_eq!(
                applied.warnings.len(),
                usize::from(to == 1),
                "{file} to {to}: {:?}",
                applied.warnings
            );
            // A Scale cannot reach into a list.
            if !pointer.contains("/0/") {
                assert_eq!(
                    answer(&judge(&view, &scale(&old, from, to))),
                    answer(&applied),
                    "{file} to {to}"
                );
            }
            if to == 1 {
                assert_commit_agrees(&old, &new, None, &applied);
            }
        }
    }
}

#[test]
fn commit_that_starts_a_stopped_database_passes_the_gate() {
    let running = super::stateful_set("postgresql", "postgres:16", 1).get("StatefulSet", "db");
    let repository = Repository::with(&[(
        "apps/db.yaml",
        &merged(running.clone(), &json!({"spec": {"replicas": 0}})),
    )]);
    let output = repository.write("apps/db.yaml", &running).check(&["--edition=2027"]);
    assert_eq!(output.code, Some(0), "{}", output.describe());
}

#[test]
fn apply_and_commit_of_an_image_agree_with_and_without_a_snapshot() {
    let world = stateful_set("postgresql", "postgres:16.3", 1);
    let old = world.get("StatefulSet", "db");
    for to in ["postgres:16.9", "postgres:17.0", "postgres:latest", "postgres@sha256:0123"] {
        let new = merged(old.clone(), &image(to));
        let applied = judge(&world.view(), &request("UPDATE", &old, &new));
        assert_eq!(answer(&applied).1.is_empty(), to == "postgres:16.9", "{to}");
        assert_commit_agrees(&old, &new, Some(&world), &applied);
        assert_commit_agrees(&old, &new, None, &applied);
    }
}
