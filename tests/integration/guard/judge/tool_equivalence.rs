//! The same drill gets the same verdict, whichever tool it is written for.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::examples::Example;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::k8s::review;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::Value;

const DRILL_DIR: &str = "one-drill/";

/// The pod that the drill kills, and a replica of the same database that may be killed.
const PRIMARY: &str = "pake-postgresql-primary";
const REPLICA: &str = "pake-postgresql-replica-eu";

/// Variants that do more than kill one pod, with the reason.
const BROADER_VARIANTS: &[(&str, &str)] = &[
    ("krkn", "the scenario is inside its image"),
    ("kubectl-taint.review", "it evicts every pod on the node"),
    ("network-policy", "it never ends"),
];

/// Variants that target the primary through its own workload object, so that replacing the name
/// would give a different drill.
const SELF_TARGETING_VARIANTS: &[&str] = &["kube-monkey"];

fn drill() -> Vec<Example> {
    let all = examples::examples().unwrap().into_iter();
    let drill: Vec<Example> = all.filter(|it| it.file.starts_with(DRILL_DIR)).collect();
    assert!(drill.len() > 20, "only {} variants", drill.len());
    drill
}

fn name(example: &Example) -> &str {
    let file = example.file.strip_prefix(DRILL_DIR).unwrap();
    file.trim_end_matches(".yaml")
}

fn verdict(review: &Value) -> Verdict {
    let world = examples::world().unwrap().into_iter();
    let world: Vec<Object> = world.map(|manifest| manifest.object).collect();
    let inventory = Inventory::from_objects(&world, Origin::Recorded);
    let policies = ManifestReader::default().read_text("default", BUILT_IN_POLICIES);
    let policies: Vec<Object> = policies.manifests.into_iter().map(|it| it.object).collect();
    let policies = PolicySet::compile(&policies).unwrap();
    let (_, request) = review::read(review.to_string().as_bytes()).unwrap();
    judge(&inventory, &policies, &request, examples::now())
}

#[test]
fn drill_on_the_primary_is_denied_for_every_tool() {
    for example in drill() {
        let verdict = verdict(&example.review);
        let context = format!("{}: {}", example.file, verdict.explain());
        // No standby can take over, so the drain could never finish.
        let expected =
            if name(&example) == "kubectl-drain.review" { Decision::Warn } else { Decision::Deny };
        assert_eq!(verdict.decision, expected, "{context}");
        let reasons: BTreeSet<&str> =
            verdict.violations.iter().map(|it| it.reason.name()).collect();
        if BROADER_VARIANTS.iter().all(|(more, _)| name(&example) != *more) {
            assert_eq!(reasons, BTreeSet::from(["PrimaryAtRisk"]), "{context}");
            let sentence = "1 of 3 pods of StatefulSet database/pake-postgresql";
            let hits =
                |it: &&firebreak::guard::judge::ImpactSummary| it.sentence.contains(sentence);
            assert_eq!(verdict.headline.iter().filter(hits).count(), 1, "{context}");
        }
    }
}

#[test]
fn drill_on_a_replica_is_allowed_for_every_tool() {
    for example in drill() {
        let more = BROADER_VARIANTS.iter().any(|(more, _)| name(&example) == *more);
        if more || SELF_TARGETING_VARIANTS.contains(&name(&example)) {
            continue;
        }
        let review = example.review.to_string().replace(PRIMARY, REPLICA);
        let verdict = verdict(&serde_json::from_str(&review).unwrap());
        let context = format!("{}: {}", example.file, verdict.explain());
        assert_eq!(verdict.decision, Decision::Allow, "{context}");
        assert!(verdict.passed.is_none(), "{context}: {:?}", verdict.passed);
    }
}
