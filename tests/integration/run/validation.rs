//! Validation and pinning of SanctionedExperiments. A spec whose runs could not be started, pinned
//! or ended is rejected with the offending field. A pinned object cannot hit any other pod.

use firebreak::base::object::Object;
use firebreak::chaos::ReferencedObjects;
use firebreak::model::inventory::Inventory;
use firebreak::run::pin;
use firebreak::run::pin::{FENCE_ANNOTATION, PinError, RUN_LABEL, RunRef, Victim};
use firebreak::run::sanctioned::CompiledExperiment;
use serde_json::{Value, json};

use crate::support::world::World;

fn kill() -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-kill", "mode": "one",
            "selector": {"namespaces": ["db"], "labelSelectors": {"app": "pg"}}}})
}

fn engine() -> Value {
    let env = [("TOTAL_CHAOS_DURATION", "60"), ("CHAOS_INTERVAL", "10"), ("FORCE", "false")];
    let env: Vec<Value> =
        env.iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
    json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "spec": {"engineState": "active", "chaosServiceAccount": "litmus-admin",
            "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
            "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]}})
}

fn experiment(change: &dyn Fn(&mut Value)) -> Object {
    let mut value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "db", "generation": 3,
            "creationTimestamp": "2026-10-01T00:00:00Z"},
        "spec": {"hypothesis": "losing a replica leaves writes available",
            "database": {"kind": "Cluster", "name": "pg"},
            "template": kill(),
            "schedules": [{"schedule": "0 10 * * 2", "timeZone": "Europe/Prague"}]}});
    change(&mut value);
    Object::new(value).unwrap()
}

fn validate(change: impl Fn(&mut Value)) -> String {
    match CompiledExperiment::compile(&experiment(&change), ReferencedObjects::NONE) {
        Ok(_) => "accepted".to_owned(),
        Err(errors) => errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"),
    }
}

#[test]
fn valid_experiment_is_accepted() {
    for change in [
        |_: &mut Value| {},
        |it: &mut Value| it["spec"]["template"] = engine(),
        |it: &mut Value| it["spec"]["schedules"] = json!([{"schedule": "@every 24h"}]),
        |it: &mut Value| it["spec"]["startingDeadline"] = json!("10s"),
        |it: &mut Value| it["metadata"]["name"] = json!("d".repeat(44)),
    ] {
        assert_eq!(validate(change), "accepted");
    }
    let compiled =
        CompiledExperiment::compile(&experiment(&|_| {}), ReferencedObjects::NONE).unwrap();
    assert_eq!(compiled.plan.recovery.as_secs(), 120);
    let created = compiled.timetable.created.to_string();
    assert_eq!(created, "2026-10-01T00:00:00Z");
    assert!(compiled.approved);
}

/// A change to a valid experiment, and the expected error.
type Case = (fn(&mut Value), &'static str);

const INVALID_SPECS: [Case; 24] = [
    (|it| it["metadata"]["name"] = json!("d".repeat(45)), "metadata.name: "),
    (
        |it| it["spec"]["schedules"][0]["timeZone"] = json!("Europe/Prag"),
        "spec.schedules[0].timeZone: \"Europe/Prag\", expected an IANA time zone",
    ),
    (
        |it| it["spec"]["schedules"][0]["schedule"] = json!("0 10 31 2 *"),
        "spec.schedules[0].schedule: \"0 10 31 2 *\", expected a schedule that matches at least one date",
    ),
    (
        |it| it["spec"]["schedules"][0]["schedule"] = json!("0 10 * *"),
        "spec.schedules[0].schedule: \"0 10 * *\", expected ",
    ),
    (
        |it| it["spec"]["schedules"][0]["schedule"] = json!("*/5 * * * *"),
        "ticks at least 10m apart (minimumInterval), not 5m",
    ),
    (
        |it| it["spec"]["startingDeadline"] = json!("5s"),
        "spec.startingDeadline: \"5s\", expected at least 10s",
    ),
    (
        |it| it["spec"]["workload"] = json!({"kind": "StatefulSet", "name": "pg"}),
        "exactly one of database and workload",
    ),
    (
        |it| {
            let database = it["spec"].as_object_mut().unwrap().remove("database");
            it["spec"]["workload"] = database.unwrap();
            it["spec"]["backup"] = json!({"before": "IfStale"});
        },
        "expected no backup settings with a workload, because only databases have backups",
    ),
    (
        |it| it["spec"]["native"] = json!({"podDelete": {}}),
        "spec: both, expected exactly one of template and native",
    ),
    (
        |it| drop(it["spec"].as_object_mut().unwrap().remove("template")),
        "spec: neither, expected exactly one of template and native",
    ),
    (
        |it| it["spec"]["template"]["spec"]["action"] = json!("pod-failure"),
        "spec.template.spec.duration",
    ),
    (
        |it| it["spec"]["template"]["spec"]["mode"] = json!("most"),
        "spec.template.spec.mode: \"most\"",
    ),
    (
        |it| {
            it["spec"]["template"] = json!({"apiVersion": "v1", "kind": "ConfigMap", "data": {}});
        },
        "ConfigMap cannot be pinned to specific pods",
    ),
    (
        |it| {
            it["spec"]["template"] =
                json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule", "spec": {}});
        },
        "Schedule cannot be pinned to specific pods",
    ),
    (
        |it| {
            it["spec"]["template"] =
                json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow", "spec": {}});
        },
        "Workflow cannot be pinned to specific pods",
    ),
    (|it| it["spec"]["hypotesis"] = json!("x"), "hypotesis"),
    (|it| it["spec"]["hypothesis"] = json!(" "), "spec.hypothesis: "),
    (
        |it| it["spec"]["recovery"] = json!({"deadline": "0s"}),
        "spec.recovery.deadline: \"0s\", expected a positive duration",
    ),
    (
        |it| it["spec"]["recovery"] = json!({"deadline": "30s", "poll": "30s"}),
        "spec.recovery.poll: \"30s\", expected a positive duration shorter than the deadline",
    ),
    (
        |it| it["spec"]["safety"] = json!({"probes": [{"name": "a"}]}),
        "exactly one of http, tcp, exec, sql, prometheus, condition",
    ),
    (
        |it| {
            it["spec"]["safety"] = json!({"probes": [{"name": "a", "http": {"url": "db:80"}}]});
        },
        "spec.safety.probes[0].http.url: another value, expected a URL that starts with http:// or https://",
    ),
    (
        |it| it["spec"]["safety"] = json!({"circuitBreakers": [{"name": "a", "prometheus": {"url": "http://p", "query": "up"}}]}),
        "at least one of over and under",
    ),
    (|it| it["spec"]["safety"] = json!({"probes": [{"name": "a", "htpp": {}}]}), "htpp"),
    (|it| it["spec"]["targets"] = json!("Everybody"), "Everybody"),
];

#[test]
fn invalid_spec_is_rejected_with_its_field() {
    for (change, expected) in INVALID_SPECS {
        let errors = validate(change);
        assert!(errors.contains(expected), "{expected:?} is not in {errors:?}");
    }
}

/// A change to a valid probe.
type Change = fn(&mut Value);

/// Returns a condition probe for a Pod with the given `apiVersion`.
fn condition(version: &str) -> Value {
    json!({"name": "a",
        "condition": {"apiVersion": version, "kind": "Pod", "name": "pg-0", "type": "Ready"}})
}

/// Changes to a probe, each with the expected validation result.
const PROBES: [(Change, &str); 20] = [
    (|_| {}, "accepted"),
    (
        |it| it["maxFailedPercent"] = json!(101),
        ".maxFailedPercent: 101, expected a percentage from 0 to 100",
    ),
    (
        |it| it["interval"] = json!("99ms"),
        ".interval: \"99ms\", expected a duration of at least \"100ms\"",
    ),
    (|it| it["interval"] = json!("100ms"), "accepted"),
    (
        |it| it["timeout"] = json!("6s"),
        ".timeout: \"6s\", expected a positive duration no longer than the interval",
    ),
    (|it| it["timeout"] = json!("0s"), ".timeout: \"0s\", expected "),
    (|it| it["timeout"] = json!("5s"), "accepted"),
    (
        |it| it["over"] = json!("4s"),
        ".over: \"4s\", expected a duration between the interval and \"1h\"",
    ),
    (|it| it["over"] = json!("5s"), "accepted"),
    (|it| it["over"] = json!("1h"), "accepted"),
    (|it| it["over"] = json!("61m"), ".over: \"61m\", expected "),
    (|it| *it = condition("v1"), "accepted"),
    (
        |it| *it = condition(""),
        ".condition.apiVersion: \"\", expected an API version such as \"apps/v1\"",
    ),
    (|it| *it = condition("apps/v1/x"), ".condition.apiVersion: \"apps/v1/x\", expected "),
    (|it| it["name"] = json!(""), ".name: \"\", expected a unique, non-empty name"),
    (|it| it["tcp"]["host"] = json!(""), ".tcp.host: \"\", expected a host"),
    (|it| it["tcp"]["port"] = json!(0), ".tcp.port: 0, expected a port"),
    (|it| *it = json!({"name": "a", "exec": {"command": []}}), ".exec.command: "),
    (
        |it| *it = json!({"name": "a", "prometheus": {"url": "http://p", "query": "", "over": 1}}),
        ".prometheus.query: \"\", expected a query",
    ),
    (
        |it| it["http"] = json!({"url": "http://shop"}),
        "exactly one of http, tcp, exec, sql, prometheus, condition",
    ),
];

/// Validates an experiment on `database` with one probe of type `kind`.
fn validate_probe(database: &Value, kind: &str, spec: &Value) -> String {
    validate(|it| {
        it["spec"]["database"] = database.clone();
        it["spec"]["safety"] = json!({"probes": [{"name": "a", kind: spec}]});
    })
}

#[test]
fn sql_probe_may_omit_only_what_the_operator_determines() {
    let cnpg = json!({"kind": "Cluster", "name": "pg"});
    let elsewhere = json!({"kind": "Cluster", "name": "pg", "namespace": "other"});
    let pxc = json!({"kind": "PerconaXtraDBCluster", "name": "pxc"});
    let plain = json!({"kind": "StatefulSet", "name": "pg"});
    let writes = json!({"mode": "WriteThenRead"});
    let no_engine = json!({"host": "pg", "database": "app", "credentialsSecret": "app"});
    let both = json!({"username": "a", "usernameKey": "b"});
    for (database, sql, expected) in [
        (&cnpg, &writes, "accepted"),
        (&pxc, &json!({}), "accepted"),
        (&elsewhere, &json!({"credentialsSecret": "a"}), "accepted"),
        (&elsewhere, &json!({}), "only in the experiment's namespace"),
        (&pxc, &writes, "creates no user or database for writes"),
        (&cnpg, &json!({"engine": "MySQL"}), "sql.host: missing"),
        (&cnpg, &both, "at most one of username and usernameKey"),
        (
            &plain,
            &no_engine,
            "spec.safety.probes[0].sql.engine: missing, expected PostgreSQL or MySQL, because it \
             has a default only if spec.database is one of: postgresql, MariaDB, PerconaPGCluster,",
        ),
    ] {
        let found = validate_probe(database, "sql", sql);
        assert!(found.contains(expected), "{sql}: {found}");
    }
}

#[test]
fn web_probe_needs_one_authorization_and_valid_headers() {
    let database = json!({"kind": "Cluster", "name": "pg"});
    let secret = json!({"secret": "login"});
    let header = |header: Value| json!({"headers": [header]});
    for (fields, expected) in [
        (json!({"bearerToken": secret, "caSecret": "ca"}), "accepted"),
        (header(json!({"name": "A", "valueFrom": secret})), "accepted"),
        (json!({"bearerToken": secret, "basicAuth": secret}), "at most one"),
        (json!({"caKey": "root.pem"}), "caSecret: missing"),
        (header(json!({"name": "A"})), "headers[0]: neither"),
        (header(json!({"name": "A B", "value": ""})), "an HTTP header"),
        (header(json!({"name": "User-Agent", "value": ""})), "itself"),
        (header(json!({"name": "A", "value": "a\nb"})), "of one line"),
    ] {
        let mut spec = fields.clone();
        spec["url"] = json!("https://shop");
        let http = validate_probe(&database, "http", &spec);
        (spec["query"], spec["over"]) = (json!("up"), json!(1));
        for found in [http, validate_probe(&database, "prometheus", &spec)] {
            assert!(found.contains(expected), "{fields}: {found}");
        }
    }
}

#[test]
fn probe_needs_one_check_and_valid_timing() {
    for list in ["preflight", "safety", "recovery"] {
        for (change, expected) in PROBES {
            let mut probe = json!({"name": "a", "tcp": {"host": "db", "port": 5432}});
            change(&mut probe);
            let errors = validate(|it| it["spec"][list] = json!({"probes": [probe]}));
            let expected = if expected.starts_with('.') {
                format!("spec.{list}.probes[0]{expected}")
            } else {
                expected.to_owned()
            };
            assert!(errors.contains(&expected), "{expected:?} is not in {errors:?}");
        }
    }
}

#[test]
fn circuit_breaker_and_safety_probe_names_must_differ() {
    let probe = json!({"name": "a", "tcp": {"host": "db", "port": 5432}});
    let breaker =
        json!({"name": "a", "prometheus": {"url": "http://p", "query": "up", "under": 1.0}});
    let with_probe_in = |list: &'static str| {
        let probe = probe.clone();
        let breaker = breaker.clone();
        validate(move |it| {
            it["spec"]["safety"] = json!({"circuitBreakers": [breaker]});
            it["spec"][list]["probes"] = json!([probe]);
        })
    };
    let expected = "spec.safety.circuitBreakers[0].name: \"a\", expected a unique, non-empty name";
    assert!(with_probe_in("safety").contains(expected), "{}", with_probe_in("safety"));
    // Circuit breakers and safety probes run together during the fault. Other probes run in other
    // phases, so they may reuse the name.
    assert_eq!(with_probe_in("recovery"), "accepted");
}

#[test]
fn native_fault_needs_one_action_limits_and_duration() {
    let native = |it: &mut Value, native: Value| {
        drop(it["spec"].as_object_mut().unwrap().remove("template"));
        it["spec"]["native"] = native;
    };
    let stress = |limits: Value| json!({"stress": {"duration": "60s", "image": "stress", "command": ["stress"], "limits": limits}});
    let rows = [
        (json!({"podDelete": {}}), "accepted"),
        (json!({"partition": {"duration": "2m"}}), "accepted"),
        (stress(json!({"cpu": "2", "memory": "1Gi"})), "accepted"),
        (stress(json!({"cpu": "2"})), "spec.native.stress.limits.memory: "),
        (
            json!({"partition": {"duration": "0s"}}),
            "spec.native.partition.duration: \"0s\", expected a positive duration",
        ),
        (json!({}), "exactly one of podDelete"),
        (json!({"podDelete": {}, "partition": {"duration": "2m"}}), "exactly one of podDelete"),
    ];
    for (spec, expected) in rows {
        let errors = validate(|it| native(it, spec.clone()));
        assert!(errors.contains(expected), "{expected:?} is not in {errors:?}");
    }
}

#[test]
fn approval_applies_only_to_the_approved_generation() {
    let once = |it: &mut Value| it["spec"]["approval"] = json!("Once");
    let compiled = |change: &dyn Fn(&mut Value)| {
        CompiledExperiment::compile(&experiment(change), ReferencedObjects::NONE).unwrap().approved
    };
    assert!(!compiled(&once));
    for (generation, approved) in [("3", true), ("2", false)] {
        let change = |it: &mut Value| {
            once(it);
            it["metadata"]["annotations"] = json!({"firebreak.dev/approved": generation});
        };
        assert_eq!(compiled(&change), approved);
    }
}

fn cluster() -> Inventory {
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "pg", "namespace": "db"}, "spec": {"replicas": 3}});
    let node = |at: usize| json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("node-{at}")}});
    let pod = |at: usize| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("pg-{at}"), "namespace": "db", "labels": {"app": "pg"},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]},
            "spec": {"nodeName": format!("node-{at}"), "containers": [{"name": "c", "image": "i"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let all = (0..3).flat_map(|at| [node(at), pod(at)]).chain([set]);
    World::new(all).inventory()
}

fn pinned(template: &Value) -> Result<Object, PinError> {
    let inventory = cluster();
    let template = pin::template_object(template, "db", "drill").unwrap();
    let victims = [Victim { namespace: "db", name: "pg-1", node: "node-1" }];
    let run_ref = RunRef { namespace: "db", name: "drill-7", uid: "u", fence: "f" };
    pin::pin_template(&template, &victims, run_ref, &inventory, ReferencedObjects::NONE)
}

#[test]
fn pinned_object_names_its_victims_and_run() {
    let object = pinned(&kill()).unwrap();
    assert_eq!(
        object.value()["spec"],
        json!({"action": "pod-kill", "mode": "all", "selector": {"pods": {"db": ["pg-1"]}}})
    );
    assert_eq!(object.reference().name, "drill-7");
    assert_eq!(
        (object.label(RUN_LABEL), object.annotation(FENCE_ANNOTATION)),
        (Some("drill-7"), Some("f"))
    );
    let object = pinned(&engine()).unwrap();
    let env = object.value()["spec"]["experiments"][0]["spec"]["components"]["env"].clone();
    let value = |name: &str| {
        let list = env.as_array().unwrap();
        list.iter().find(|it| it["name"] == name).map(|it| it["value"].clone())
    };
    assert_eq!(value("TARGET_PODS"), Some(json!("pg-1")));
    // Only one round, because each round would select its targets again.
    assert_eq!(value("CHAOS_INTERVAL"), Some(json!("60")));
    assert_eq!(value("FORCE"), Some(json!("false")));
}

#[test]
fn pinned_engine_runs_one_round_even_with_defaults() {
    let mut engine = engine();
    engine["spec"]["experiments"][0]["spec"]["components"]["env"] = json!([
        {"name": "RANDOMNESS", "value": "true"}, {"name": "RAMP_TIME", "value": "120"}]);
    let object = pinned(&engine).unwrap();
    let env = &object.value()["spec"]["experiments"][0]["spec"]["components"]["env"];
    let value = |name: &str| {
        let mut list = env.as_array().unwrap().iter();
        let found = list.find(|it| it["name"] == name).unwrap();
        found["value"].as_str().unwrap().to_owned()
    };
    assert_eq!(value("CHAOS_INTERVAL"), value("TOTAL_CHAOS_DURATION"));
    assert_eq!((value("RANDOMNESS"), value("RAMP_TIME")), ("false".to_owned(), "0".to_owned()));
}

#[test]
fn pod_selecting_kinds_are_pinned_to_victims_only() {
    let rows = [
        json!({"kind": "NetworkChaos", "spec": {"action": "delay", "mode": "fixed", "value": "2", "duration": "1m", "delay": {"latency": "10ms"}}}),
        json!({"kind": "StressChaos", "spec": {"mode": "all", "duration": "1m", "stressors": {"cpu": {"workers": 1, "load": 50}}}}),
        json!({"kind": "IOChaos", "spec": {"action": "latency", "mode": "one", "duration": "1m", "volumePath": "/data", "delay": "10ms"}}),
        json!({"kind": "DNSChaos", "spec": {"action": "error", "mode": "one", "duration": "1m"}}),
        json!({"kind": "TimeChaos", "spec": {"mode": "one", "duration": "1m", "timeOffset": "5m"}}),
    ];
    for mut row in rows {
        row["apiVersion"] = json!("chaos-mesh.org/v1alpha1");
        row["spec"]["selector"] = json!({"namespaces": ["db"], "labelSelectors": {"app": "pg"}});
        let object = pinned(&row).unwrap_or_else(|error| panic!("{row}: {error}"));
        assert_eq!(object.value()["spec"]["selector"], json!({"pods": {"db": ["pg-1"]}}), "{row}");
    }
    let mut node = engine();
    node["spec"]["experiments"][0]["name"] = json!("node-drain");
    let object = pinned(&node).unwrap();
    assert!(object.value().to_string().contains("\"node-1\""));
}

#[test]
fn engine_that_cannot_target_pods_by_name_is_not_pinned() {
    // This Litmus fault selects by the first label only, and ignores the named pods.
    let mut partition = engine();
    partition["spec"]["experiments"][0]["name"] = json!("pod-network-partition");
    let error = pinned(&partition).unwrap_err();
    assert!(matches!(error, PinError::Loose(_)), "{error}");
    let mut two = engine();
    let first = two["spec"]["experiments"][0].clone();
    two["spec"]["experiments"].as_array_mut().unwrap().push(first);
    let error = pinned(&two).unwrap_err();
    assert!(matches!(error, PinError::Unreadable(_)), "{error}");
}

#[test]
fn victims_are_limited_to_pods_the_template_selects() {
    let changed = |change: &dyn Fn(&mut Value)| {
        let mut template = kill();
        change(&mut template["spec"]);
        template
    };
    let mut delay = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
        "spec": {"action": "delay", "mode": "all", "duration": "1m", "delay": {"latency": "10ms"},
            "selector": {"pods": {"db": ["pg-1"]}},
            "target": {"mode": "all", "selector": {"pods": {"db": ["pg-0", "pg-2"]}}}}});
    let mut node = engine();
    let experiment = &mut node["spec"]["experiments"][0];
    experiment["name"] = json!("node-drain");
    let env = experiment["spec"]["components"]["env"].as_array_mut();
    env.unwrap().push(json!({"name": "TARGET_NODE", "value": "node-2"}));
    let rows: [(Value, &[&str], usize); 6] = [
        (kill(), &["pg-0", "pg-1", "pg-2"], 1),
        (changed(&|it| it["mode"] = json!("all")), &["pg-0", "pg-1", "pg-2"], 3),
        (
            changed(&|it| {
                it["mode"] = json!("all");
                it["selector"] = json!({"pods": {"db": ["pg-0", "pg-2"]}});
            }),
            &["pg-0", "pg-2"],
            2,
        ),
        (
            changed(&|it| {
                it["mode"] = json!("fixed-percent");
                it["value"] = json!("50");
            }),
            &["pg-0", "pg-1", "pg-2"],
            2,
        ),
        // Victims are not selected from the `target` side of the traffic.
        (delay.clone(), &["pg-1"], 1),
        (node, &["pg-2"], 1),
    ];
    let inventory = cluster();
    for (template, names, count) in rows {
        let object = pin::template_object(&template, "db", "drill").unwrap();
        let parsed = pin::experiment(&object, ReferencedObjects::NONE).unwrap();
        let selected = pin::candidate_pods(&parsed, &inventory);
        let found: Vec<&str> = selected.iter().map(|id| &*inventory.pod(*id).name).collect();
        assert_eq!(found, names, "{template}");
        assert_eq!(pin::target_count(&parsed, found.len()), count, "{template}");
    }
    let object = pinned(&delay).unwrap();
    let target = &object.value()["spec"]["target"];
    assert_eq!(*target, delay["spec"]["target"].take(), "spec.target must be left unchanged");
}

#[test]
fn remote_cluster_template_matches_any_pod_and_is_not_pinned() {
    let mut remote = kill();
    remote["spec"]["remoteCluster"] = json!("other");
    remote["spec"]["selector"] = json!({"pods": {"db": ["pg-1"]}});
    let object = pin::template_object(&remote, "db", "drill").unwrap();
    let parsed = pin::experiment(&object, ReferencedObjects::NONE).unwrap();
    assert_eq!(pin::candidate_pods(&parsed, &cluster()).len(), 3);
    assert_eq!(pin::target_count(&parsed, 3), 1);
    let error = pinned(&remote).unwrap_err();
    assert!(matches!(error, PinError::Loose(_)), "{error}");
}

#[test]
fn template_metadata_keeps_only_labels_and_annotations() {
    let mut template = kill();
    template["metadata"] = json!({"name": "mine", "namespace": "other", "finalizers": ["a"],
        "labels": {"team": "sre"}, "annotations": {"ticket": "7"}});
    let expected = json!({"name": "drill", "namespace": "db",
        "labels": {"team": "sre"}, "annotations": {"ticket": "7"}});
    let object = pin::template_object(&template, "db", "drill").unwrap();
    assert_eq!(object.value()["metadata"], expected);
}
