//! Replays the recorded traffic of the real tools in `tests/data/conformance`, moment by moment.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::chaos::{render, rows};
use crate::api::stop::StopState;
use crate::base::advice::Destination;
use crate::base::object::Object;
use crate::cli::terminal::output::TableFormat;
use crate::cluster::k8s::review;
use crate::guard::judge::{Decision, judge};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Inventory, Origin, find_live};
use crate::run::observed::ToolState;
use crate::run::supervise::attempt::Attempt;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::stop::StopMethod;
use crate::run::tool::object_state;

/// Scenarios in which chaos stays within the default policy.
const HEALTHY: [&str; 4] = [
    "litmus-run-passing-probe",
    "partition-run",
    "schedule-is-stopped-by-the-server",
    "workflow-ends-on-time",
];

/// The cluster after one recorded change.
struct Moment {
    time: Timestamp,
    objects: Vec<Object>,
}

impl Moment {
    fn inventory(&self) -> Inventory {
        let inventory = Inventory::from_objects(&self.objects, Origin::Recorded);
        let live = find_live(&self.objects, &inventory);
        inventory.with_live(live)
    }

    fn find(&self, kind: &str) -> Option<&Object> {
        self.objects.iter().find(|object| object.reference().kind == kind)
    }
}

fn lines(scenario: &str, file: &str) -> Vec<(Timestamp, Value)> {
    let path =
        format!("{}/tests/data/conformance/{scenario}/{file}.jsonl", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(&path).expect(&path);
    text.lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap())
        .map(|line| (line["time"].as_str().unwrap().parse().unwrap(), line))
        .collect()
}

/// Returns the moments of a scenario. The recording lacks the namespace and the specs of the members.
fn moments(scenario: &str) -> Vec<Moment> {
    let annotations = json!({"firebreak.dev/database": "postgresql"});
    let fixed = [
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}),
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"namespace": "shop", "name": "pg", "annotations": annotations},
            "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "pg"}}}}),
    ];
    let mut stored = BTreeMap::new();
    let mut moments = Vec::new();
    let changes = lines(scenario, "states");
    for (time, change) in &changes {
        let time = *time;
        let mut object = change["object"].clone();
        // A change of labels alone is not recorded, and no scenario here has a failover.
        let is_standby = changes.iter().any(|(_, other)| {
            let metadata = &other["object"]["metadata"];
            metadata["uid"] == object["metadata"]["uid"] && metadata["labels"]["role"] == "replica"
        });
        if object["metadata"]["labels"]["app"] == "pg" && !is_standby {
            object["metadata"]["labels"]["role"] = json!("master");
        }
        if object["kind"] == "Pod" {
            object["spec"] = json!({"nodeName": "node", "containers": [{"name": "main"}]});
        }
        let uid = object["metadata"]["uid"].to_string();
        if change["gone"] == true {
            stored.remove(&uid);
        } else {
            stored.insert(uid, object);
        }
        let objects = stored.values().chain(&fixed).cloned().map(Object::new);
        let objects = objects.map(Result::unwrap).collect();
        moments.push(Moment { time, objects });
    }
    moments
}

#[test]
fn no_write_of_a_tool_is_denied() {
    let policies = PolicySet::built_in().clone();
    for scenario in HEALTHY {
        let moments = moments(scenario);
        let mut writes = 0;
        for (time, line) in lines(scenario, "reviews") {
            let (_, request) = review::read(line.to_string().as_bytes()).unwrap();
            if !request.user.name.starts_with("system:")
                || request.user.name.ends_with(":firebreak")
            {
                continue;
            }
            let before = moments.iter().rfind(|moment| moment.time < time).unwrap();
            let verdict = judge(&before.inventory(), &policies, &request, time);
            assert_ne!(
                verdict.decision,
                Decision::Deny,
                "{scenario} at {time}: {:?}",
                verdict.violations
            );
            writes += 1;
        }
        assert!(writes > 10, "{scenario} has {writes} writes");
    }
}

#[test]
fn healthy_chaos_is_never_in_breach_or_overdue() {
    let policies = PolicySet::built_in().clone();
    for scenario in HEALTHY {
        let mut was_live = false;
        for moment in moments(scenario) {
            let rows = rows(
                moment.objects.iter(),
                &moment.inventory(),
                Some(&policies),
                moment.time,
                Destination::CURRENT,
            );
            let table = render(&rows, moment.time, TableFormat::Text);
            let has_alarm =
                rows.iter().any(super::ChaosRow::has_breaches) || table.contains("overdue");
            assert!(!has_alarm, "{scenario} at {}:\n{table}", moment.time);
            was_live |= !rows.is_empty();
        }
        assert!(was_live, "{scenario}");
    }
}

#[test]
fn only_the_engine_whose_probe_failed_has_a_failure() {
    for (scenario, expected) in
        [("litmus-run-passing-probe", false), ("litmus-run-failing-probe", true)]
    {
        let moments = moments(scenario);
        let mut engines = moments.iter().filter_map(|moment| moment.find("ChaosEngine"));
        let has_failed = engines.any(|engine| object_state(engine, "", None).failure.is_some());
        assert_eq!(has_failed, expected, "{scenario}");
    }
}

#[test]
fn partition_is_in_effect_only_with_a_daemon() {
    for (scenario, expected) in [("partition-run", true), ("run-with-unreachable-daemon", false)] {
        let moments = moments(scenario);
        let partitions = moments.iter().filter_map(|moment| moment.find("NetworkChaos"));
        let states: Vec<_> = partitions.map(|chaos| object_state(chaos, "", None)).collect();
        // A returning daemon counts an injection even of rules that were withdrawn.
        let mut before_failure = states.iter().take_while(|state| state.failure.is_none());
        let was_in_effect = before_failure.any(|state| state.state == ToolState::InEffect);
        let has_failed = states.iter().any(|state| state.failure.is_some());
        assert_eq!((was_in_effect, has_failed), (expected, !expected), "{scenario}");
    }
}

#[test]
fn stop_is_not_confirmed_while_the_daemon_fails() {
    let mut failures = 0;
    for moment in moments("stop-without-daemon") {
        let rules = moment.find("PodNetworkChaos").map(Object::value);
        if rules.is_none_or(|rules| !rules["status"]["failedMessage"].is_string()) {
            continue;
        }
        let existing = ExistingChaos::find(moment.objects.iter(), &moment.inventory());
        let mut active = existing.iter().filter(|chaos| chaos.is_active);
        let progress = |chaos| StopMethod::of(chaos).progress(chaos, &Attempt::NotSent);
        assert!(
            active.any(|chaos| progress(chaos).state == StopState::Stopping),
            "at {}",
            moment.time
        );
        failures += 1;
    }
    assert!(failures > 0);
}
