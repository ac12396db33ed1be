//! Checks the advice in denials. A suggestion is allowed when applied, a number in a remedy is the
//! largest that works, and there is a suggestion whenever a smaller number would be allowed.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::judge::{Change, Decision, Suggestion, Verdict, apply, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::{PolicySet, Reason, Violation};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::support::objects::blast_radius_policy;

/// Violations that fewer targets or a shorter duration may fix.
const NUMERIC_REASONS: [Reason; 8] = [
    Reason::StandbysTooFew,
    Reason::QuorumLost,
    Reason::MinHealthyBreached,
    Reason::BudgetExceeded,
    Reason::MaxShareExceeded,
    Reason::MaxPodsExceeded,
    Reason::DurationExceeded,
    Reason::DurationMissing,
];

/// A policy that does not protect primaries, so that only numeric limits decide.
const NUMERIC_POLICY: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: numbers}
spec:
  limits:
    minHealthy: 1
    maxSharePercent: 50
    maxPods: 2
    respectBudgets: true
    maxDuration: 10m
    maxDurations: {NetworkPartition: 3m}
    database: {quorum: Keep}
";

/// A cluster and its policies.
struct Fixture {
    inventory: Inventory,
    policies: PolicySet,
}

impl Fixture {
    fn with(policies: &str) -> Self {
        let manifests = ManifestReader::default().read_text("policies", policies).manifests;
        let policies: Vec<Object> = manifests.into_iter().map(|it| it.object).collect();
        let world = examples::world().unwrap().into_iter();
        let mut world: Vec<Object> = world.map(|it| it.object).collect();
        world.extend(large_stateful_set());
        Self {
            inventory: Inventory::from_objects(&world, Origin::Recorded),
            policies: PolicySet::compile(&policies).unwrap(),
        }
    }

    fn judge(&self, object: &Object) -> Verdict {
        let request = Request::create(object.clone(), User::default());
        judge(&self.inventory, &self.policies, &request, examples::now())
    }

    fn allows(&self, object: &Object) -> bool {
        self.judge(object).decision != Decision::Deny
    }
}

/// Builds a StatefulSet with nine pods, which is enough for percentages to differ.
fn large_stateful_set() -> Vec<Object> {
    let pod = |number: usize| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("crowd-{number}"), "namespace": "pake-api",
                "uid": format!("crowd-{number}"), "labels": {"app": "crowd"},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet",
                    "name": "crowd", "uid": "crowd", "controller": true}]},
            "spec": {"containers": [{"name": "c", "image": "c"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "crowd", "namespace": "pake-api", "uid": "crowd"},
        "spec": {"replicas": 9, "selector": {"matchLabels": {"app": "crowd"}},
            "template": {"metadata": {"labels": {"app": "crowd"}}}}});
    let all = std::iter::once(set).chain((0..9).map(pod));
    all.map(|value| Object::new(value).unwrap()).collect()
}

fn random_selector(rng: &mut fastrand::Rng) -> Value {
    let choices = [
        json!({"namespaces": ["pake-api"], "labelSelectors": {"app": "crowd"}}),
        json!({"namespaces": ["pake-api"]}),
        json!({"namespaces": ["pake-ai"]}),
        json!({"namespaces": ["percona"], "labelSelectors": {"app.kubernetes.io/component": "pxc"}}),
        json!({"namespaces": ["cnpg-test"]}),
        json!({"namespaces": ["cnpg-test"], "labelSelectors": {"cnpg.io/instanceRole": "replica"}}),
        json!({"namespaces": ["default", "pake-api"]}),
    ];
    choices[rng.usize(..choices.len())].clone()
}

fn set_random_target(rng: &mut fastrand::Rng, spec: &mut Value) {
    let number = rng.u32(1..=12).to_string();
    let percent = rng.u32(1..=100).to_string();
    let (mode, value) = match rng.u8(..5) {
        0 => ("one", None),
        1 => ("all", None),
        2 => ("fixed", Some(number)),
        3 => ("fixed-percent", Some(percent)),
        _ => ("random-max-percent", Some(percent)),
    };
    spec["mode"] = json!(mode);
    if let Some(value) = value {
        spec["value"] = json!(value);
    }
    spec["selector"] = random_selector(rng);
}

/// Generates a random PodChaos, NetworkChaos or StressChaos.
fn random_chaos(rng: &mut fastrand::Rng) -> Object {
    let (kind, mut spec) = match rng.u8(..6) {
        0 => ("PodChaos", json!({"action": "pod-kill"})),
        1 | 2 => ("PodChaos", json!({"action": "pod-failure"})),
        3 => (
            "StressChaos",
            json!({"stressors": {"memory": {"workers": 1, "size": "100%"},
            "cpu": {"workers": 1, "load": 50}}}),
        ),
        4 => ("NetworkChaos", json!({"action": "partition"})),
        _ => ("NetworkChaos", json!({"action": "partition", "direction": "both"})),
    };
    set_random_target(rng, &mut spec);
    if spec["direction"] == "both" {
        spec["target"] = json!({});
        set_random_target(rng, &mut spec["target"]);
    }
    let durations = ["2m", "9m", "15m", "2h"];
    if let Some(duration) = durations.get(rng.usize(..5)) {
        spec["duration"] = json!(duration);
    }
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
        "metadata": {"name": "some", "namespace": "chaos-testing"}, "spec": spec});
    Object::new(object).unwrap()
}

/// Returns a few hundred denied objects, each with the index of its fixture and its verdict. They
/// are judged under the default policies and under `NUMERIC_POLICY`.
fn denials() -> Vec<(usize, Object, Verdict)> {
    let mut rng = fastrand::Rng::with_seed(11);
    let mut found = Vec::new();
    for _ in 0..400 {
        let object = random_chaos(&mut rng);
        for (index, fixture) in fixtures().iter().enumerate() {
            let verdict = fixture.judge(&object);
            if verdict.decision == Decision::Deny {
                found.push((index, object.clone(), verdict));
            }
        }
    }
    found
}

fn fixtures() -> &'static [Fixture; 2] {
    static FIXTURES: std::sync::OnceLock<[Fixture; 2]> = std::sync::OnceLock::new();
    FIXTURES.get_or_init(|| [Fixture::with(BUILT_IN_POLICIES), Fixture::with(NUMERIC_POLICY)])
}

#[test]
fn every_suggestion_would_be_allowed() {
    let mut suggestions = 0;
    let mut check = |fixture: &Fixture, object: &Object, verdict: &Verdict| {
        let Some(suggestion) = &verdict.suggestion else {
            return;
        };
        suggestions += 1;
        let changed = apply(object, &suggestion.changes).unwrap();
        assert!(fixture.allows(&changed), "{}\n{:?}", verdict.explain(), object.value());
        assert_ne!(changed.value(), object.value());
    };
    for (index, object, verdict) in denials() {
        check(&fixtures()[index], &object, &verdict);
    }
    for example in examples::examples().unwrap() {
        if let Ok(object) = Object::new(example.review["request"]["object"].clone()) {
            let verdict = fixtures()[0].judge(&object);
            check(&fixtures()[0], &object, &verdict);
        }
    }
    assert!(suggestions > 100, "only {suggestions} suggestions");
}

/// Returns variants of the object with every smaller pod count, on either side and on both, and
/// with every shorter duration.
fn smaller_variants(object: &Object) -> Vec<Object> {
    let sides: &[&[&str]] = if object.value().pointer("/spec/target").is_some() {
        &[&["/spec"], &["/spec/target"], &["/spec", "/spec/target"]]
    } else {
        &[&["/spec"]]
    };
    let mut all = Vec::new();
    for duration in [None, Some("1m"), Some("3m"), Some("10m")] {
        for (side, count) in sides.iter().flat_map(|side| (1..12).map(move |count| (side, count))) {
            let mut value = object.value().clone();
            if let Some(duration) = duration {
                value["spec"]["duration"] = json!(duration);
            }
            all.push(value.clone());
            for selection in *side {
                let selection = value.pointer_mut(selection).unwrap();
                selection["mode"] = json!("fixed");
                selection["value"] = json!(count.to_string());
            }
            all.push(value);
        }
    }
    all.into_iter().map(|value| Object::new(value).unwrap()).collect()
}

#[test]
fn number_in_a_remedy_is_the_largest_that_fixes_the_violation() {
    let mut checked = BTreeSet::new();
    let mut count = 0;
    for (index, object, verdict) in denials() {
        for violation in &verdict.violations {
            let Some((within, beyond)) = remedy_changes(&object, violation) else {
                continue;
            };
            count += 1;
            checked.insert(violation.reason);
            let still_violated = |changes: &[Change]| {
                let changed = apply(&object, changes).unwrap();
                let again = fixtures()[index].judge(&changed).violations;
                again.iter().any(|it| same_limit(it, violation))
            };
            assert!(!still_violated(&within), "{within:?}\n{}", verdict.explain());
            if let Some(beyond) = beyond {
                assert!(still_violated(&beyond), "{beyond:?}\n{}", verdict.explain());
            }
        }
    }
    assert!(count > 200, "only {count} remedies with a number");
    assert!(checked.len() >= 6, "{checked:?}");
}

/// Whether two violations concern the same limit. The reason is ignored, because a missing duration
/// may become one that is too long. The PodDisruptionBudget is compared, because a second one may
/// still be violated.
fn same_limit(one: &Violation, other: &Violation) -> bool {
    let budget = |it: &Violation| {
        it.message.split_once(" set by PodDisruptionBudget ").map(|(_, name)| name.to_owned())
    };
    let key = |it: &Violation| (it.policy.clone(), it.limit.clone(), it.group, budget(it));
    key(one) == key(other)
}

/// Parses a remedy that ends in "to N or less". Returns the changes that set N, and those that set
/// the next larger value if there is one.
fn remedy_changes(
    object: &Object,
    violation: &Violation,
) -> Option<(Vec<Change>, Option<Vec<Change>>)> {
    let remedy = violation.remedy.plain();
    let remedy = remedy.strip_suffix(" or less")?;
    let (advice, amount) = remedy.rsplit_once(" to ").unwrap();
    let change =
        |field: &str, value: String| Change { field: field.to_owned(), value: value.into() };
    if advice == "use mode fixed and set the value" {
        let number: u32 = amount.trim_matches('"').parse().unwrap();
        let value_field = violation.field.replace("mode", "value");
        let fixed = |number: u32| {
            let mode = change(&violation.field, "fixed".to_owned());
            vec![mode, change(&value_field, number.to_string())]
        };
        return Some((fixed(number), Some(fixed(number + 1))));
    }
    if let Ok(number) = amount.parse::<u32>() {
        if violation.reason == Reason::IntensityExceeded {
            return None;
        }
        let next = number + 1;
        let exists = !(is_percent(object, &violation.field) && next > 100);
        let value = |number: u32| vec![change(&violation.field, number.to_string())];
        return Some((value(number), exists.then(|| value(next))));
    }
    let next = format!("{amount}1s");
    let value = |text: &str| vec![change(&violation.field, text.to_owned())];
    Some((value(amount), Some(value(&next))))
}

fn is_percent(object: &Object, field: &str) -> bool {
    let path = format!("/{}", field.replace('.', "/").replace("/value", "/mode"));
    let mode = object.value().pointer(&path).and_then(Value::as_str);
    mode.is_some_and(|mode| mode.ends_with("percent"))
}

#[test]
fn workflow_suggestion_names_the_fields_of_its_templates() {
    let fixture = &fixtures()[1];
    let step = |mode: &str| {
        json!({"action": "pod-failure", "mode": mode,
        "selector": {"namespaces": ["pake-api"], "labelSelectors": {"app": "crowd"}}})
    };
    let workflow = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
        "metadata": {"name": "two", "namespace": "chaos-testing"},
        "spec": {"entry": "both", "templates": [
            {"name": "both", "templateType": "Serial", "deadline": "2h", "children": ["a", "b"]},
            {"name": "a", "templateType": "PodChaos", "deadline": "30m", "podChaos": step("all")},
            {"name": "b", "templateType": "PodChaos", "deadline": "1m", "podChaos": step("one")}]}});
    let verdict = fixture.judge(&Object::new(workflow).unwrap());
    let suggestion = verdict.suggestion.as_ref().map(Suggestion::sentence);
    let expected = "the request would be allowed with spec.templates[1].deadline: \"10m\", \
     spec.templates[1].podChaos.mode: \"fixed\", spec.templates[1].podChaos.value: \"1\"";
    assert_eq!(suggestion.as_deref(), Some(expected), "{}", verdict.explain());
}

#[test]
fn following_the_remedy_fixes_a_too_frequent_fault() {
    let engine = |interval: &str| {
        let env = json!([{"name": "TOTAL_CHAOS_DURATION", "value": "60"},
            {"name": "CHAOS_INTERVAL", "value": interval}]);
        json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "some", "namespace": "percona"},
            "spec": {"engineState": "active", "chaosServiceAccount": "litmus-admin",
                "appinfo": {"appns": "percona", "appkind": "statefulset",
                    "applabel": "app.kubernetes.io/component=pxc"},
                "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]}})
    };
    let schedule = |cron: &str| {
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
            "metadata": {"name": "some", "namespace": "chaos-testing"},
            "spec": {"schedule": cron, "type": "PodChaos", "historyLimit": 1,
                "concurrencyPolicy": "Forbid",
                "podChaos": {"action": "pod-kill", "mode": "one",
                    "selector": {"namespaces": ["pake-api"]}}}})
    };
    let fixture = &fixtures()[0];
    for (too_frequent, spaced_out, advice) in [
        (engine("10"), engine("60"), "set CHAOS_INTERVAL to at least this duration"),
        (schedule("* * * * *"), schedule("*/5 * * * *"), "at spec.schedule: "),
    ] {
        let denied = fixture.judge(&Object::new(too_frequent).unwrap()).explain();
        assert!(denied.contains(advice), "{denied}");
        let verdict = fixture.judge(&Object::new(spaced_out).unwrap());
        assert_ne!(verdict.decision, Decision::Deny, "{}", verdict.explain());
    }
}

#[test]
fn suggestion_reduces_several_targets_together() {
    let names = ["a", "b", "c", "d"];
    let step = |name: &str| {
        json!({"name": name, "templateType": "PodChaos", "deadline": "1m",
            "podChaos": {"action": "pod-failure", "mode": "fixed", "value": "2",
                "selector": {"namespaces": ["pake-api"], "labelSelectors": {"app": "crowd"}}}})
    };
    let mut templates = vec![json!({"name": "all", "templateType": "Parallel", "children": names})];
    templates.extend(names.map(step));
    let workflow = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
        "metadata": {"name": "drill", "namespace": "pake-api"},
        "spec": {"entry": "all", "templates": templates}});
    let policy = blast_radius_policy("few", &json!({"limits": {"maxPods": 7}}));
    let verdict = Fixture::with(&policy.to_string()).judge(&Object::new(workflow).unwrap());
    let expected = [1, 2, 3, 4].map(|at| Change {
        field: format!("spec.templates[{at}].podChaos.value"),
        value: json!("1"),
    });
    assert_eq!(verdict.suggestion.unwrap().changes, expected);
}

mod long {
    use super::*;

    #[test]
    fn denial_has_a_suggestion_if_a_smaller_number_is_allowed() {
        let mut with_suggestion = 0;
        let mut without_suggestion = 0;
        for (index, object, verdict) in denials() {
            let reasons: BTreeSet<Reason> = verdict.violations.iter().map(|it| it.reason).collect();
            let numeric = reasons.iter().all(|reason| NUMERIC_REASONS.contains(reason));
            if !numeric || verdict.suggestion.is_some() {
                with_suggestion += usize::from(numeric);
                continue;
            }
            without_suggestion += 1;
            let allowed =
                smaller_variants(&object).into_iter().find(|it| fixtures()[index].allows(it));
            let shown = allowed.map(|it| it.value().to_string());
            assert_eq!(
                shown,
                None,
                "this object is allowed, but the denial has no suggestion:\n{}",
                verdict.explain()
            );
        }
        assert!(
            with_suggestion > 100 && without_suggestion > 10,
            "{with_suggestion} with a suggestion, {without_suggestion} without"
        );
    }
}
