//! Each kind of finding, with a case that has it and one that does not.

use fastrand::Rng;
use firebreak::model::inventory::families;
use regex::Regex;
use serde_json::{Value, json};

use crate::support::seeds::{cases, seeds};
use crate::support::source::{rust_sources, source};
use crate::support::topology::{CNPG, HOST, ZONE, risk_reasons};
use crate::support::upstream_crds::schemas;
use crate::support::world::World;

const OWN: &str = "firebreak.dev/v1alpha1";
const TODAY: &str = "2026-11-21T02:00:00Z";
const LONG_AGO: &str = "2026-01-01T00:00:00Z";

#[test]
fn only_hard_rules_that_select_the_members_keep_them_apart() {
    let term = |key: &str, app: &str| json!({"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}});
    let required = |term: Value| json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}});
    let spread = |when: &str, skew: u32, min_domains: Option<u32>| {
        let mut rule = term(ZONE, "pg");
        rule["minDomains"] = json!(min_domains);
        (rule["whenUnsatisfiable"], rule["maxSkew"]) = (json!(when), json!(skew));
        json!({"topologySpreadConstraints": [rule]})
    };
    let both = "NodeSpreadNotEnforced ZoneSpreadNotEnforced";
    for (spec, expected) in [
        (json!({}), both),
        (required(term(HOST, "pg")), "ZoneSpreadNotEnforced"),
        (required(term(ZONE, "pg")), ""),
        (required(term(ZONE, "other")), both),
        (required(json!({"topologyKey": ZONE})), both),
        (spread("DoNotSchedule", 1, Some(3)), ""),
        (spread("DoNotSchedule", 1, Some(2)), both),
        (spread("DoNotSchedule", 1, None), both),
        (spread("DoNotSchedule", 2, Some(3)), both),
        (spread("ScheduleAnyway", 1, None), both),
    ] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        for pod in ["pg-0", "pg-1", "pg-2"] {
            world.patch(pod, &json!({"spec": spec}));
        }
        assert_eq!(world.reasons("Spread"), expected, "{spec}");
        assert_eq!(world.snapshot().reasons("Spread"), expected, "snapshot of {spec}");
    }
}

#[test]
fn loss_is_named_by_its_worst_consequence() {
    let no_failover =
        json!({"metadata": {"annotations": {"cnpg.io/reconciliationLoop": "disabled"}}});
    let synchronous = |number: u32, durability: &str| {
        let waits_for = json!({"method": "any", "number": number, "dataDurability": durability});
        json!({"spec": {"postgresql": {"synchronous": waits_for}}})
    };
    for (patch, reason, expected) in [
        (json!({}), "TakesPrimary", ""),
        (no_failover, "TakesPrimary", "NodeLossTakesPrimary ZoneLossTakesPrimary"),
        (synchronous(1, "required"), "BlocksWrites", ""),
        (synchronous(2, "preferred"), "BlocksWrites", ""),
        (synchronous(2, "required"), "TakesQuorum", "NodeLossTakesQuorum ZoneLossTakesQuorum"),
    ] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.patch("pg", &patch);
        assert_eq!(world.reasons(reason), expected, "{patch}: {}", world.reasons("Loss"));
    }
}

#[test]
fn size_in_quotes_is_read_as_a_number() {
    let findings = |instances: Value| {
        let mut world = World::default();
        world.add_to_db(CNPG, "Cluster", "pg", json!({"spec": {"instances": instances}}));
        world.reasons("")
    };
    assert_eq!(findings(json!("3")), findings(json!(3)));
    assert_ne!(findings(json!("3")), findings(json!(1)));
}

/// Changes a string in up to three random places.
fn mutate(rng: &mut Rng, text: &str) -> String {
    let alphabet: Vec<char> = "0129-+:./@[]%TZ ,\t\n\0é\u{202e}💥".chars().collect();
    let mut characters: Vec<char> = text.chars().collect();
    for _ in 0..rng.u8(..4) {
        let start = rng.usize(..=characters.len());
        let end = characters.len().min(start + rng.usize(..4));
        let inserted = vec![alphabet[rng.usize(..alphabet.len())]; rng.usize(..3).pow(4)];
        characters.splice(start..end, inserted);
    }
    characters.into_iter().collect()
}

#[test]
fn mutated_acceptance_is_applied_or_reported_and_any_endpoint_is_read() {
    const DATABASES: usize = 200;
    let acceptances = ["2027-03-31 a cache", "2027-03-31T12:00:00+01:00: a cache", "9999-12-31 x"];
    let endpoints =
        ["https://user@minio.db.svc.cluster.local.:9000/path", "10.96.0.9/24", "http://[::1]:9000"];
    for seed in seeds(cases().div_ceil(2_000)) {
        let rng = &mut Rng::with_seed(seed);
        let mut world = World::with_zones(&[0]);
        for index in 0..DATABASES {
            let name = format!("pg{index}");
            world.postgres(&name, &[0]);
            world.patch(&name, &store(&mutate(rng, endpoints[index % 3])));
            let acceptance = mutate(rng, acceptances[index / 3 % 3]);
            world.patch(&name, &json!({"metadata": {"annotations": {"firebreak.dev/accept-risk.NoBackup": acceptance}}}));
        }
        let findings = world.findings("");
        let count = |matches: &dyn Fn(&Value) -> bool| {
            findings.iter().filter(|finding| matches(finding)).count()
        };
        let accepted = count(&|finding| !finding["accepted"].is_null());
        let invalid = count(&|finding| finding["reason"] == "AcceptanceInvalid");
        let expired =
            count(&|finding| finding["evidence"].to_string().contains("acceptance expired"));
        assert!(accepted > 0 && invalid > 0, "seed {seed}");
        assert_eq!(accepted + invalid + expired, DATABASES, "seed {seed}");
    }
}

fn store(url: &str) -> Value {
    json!({"spec": {"backup": {"barmanObjectStore": {"endpointURL": url, "destinationPath": "s3://pg"}}},
        "status": {"conditions": [{"type": "ContinuousArchiving", "status": "True"}]}})
}

#[test]
fn backup_must_exist_be_recent_and_have_been_restored() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.patch("pg", &store("https://s3.example.com"));
    assert_eq!(world.reasons("Backup"), "NoBackup");
    world.backup(LONG_AGO);
    assert_eq!(world.reasons("Backup"), "BackupStale BackupNeverRestored");
    world.patch("nightly", &json!({"status": {"stoppedAt": TODAY}}));
    world.add_to_db(
        OWN,
        "RestoreTest",
        "drill",
        json!({"spec": {"database": {"uid": "pg"}, "restoredAt": LONG_AGO}}),
    );
    assert_eq!([world.reasons("Backup"), world.reasons("Restore")], ["", "RestoreNotRecent"]);
    let table = world.risks(&["--max-backup-age=1h", "--max-test-age=365d"]).out;
    assert!(table.contains("BackupStale") && !table.contains("Restore"), "{table}");
}

#[test]
fn store_in_the_cluster_is_located_through_its_service() {
    for (url, node, expected) in [
        ("http://minio:9000", 0, "BackupLostWithDatabase"),
        ("https://MINIO.db.svc.cluster.local./path", 0, "BackupLostWithDatabase"),
        ("http://10.96.0.9:9000", 0, "BackupLostWithDatabase"),
        ("minio.db:9000", 1, "BackupInCluster"),
        ("http://minio.elsewhere.svc", 0, "BackupInCluster"),
        ("https://minio.com", 0, ""),
        ("", 0, ""),
    ] {
        let mut world = World::with_postgres(&[0, 0]);
        world.pod("minio-0", node, &json!({"app": "store"}));
        world.add_to_db(
            "v1",
            "Service",
            "minio",
            json!({"spec": {"selector": {"app": "store"}, "clusterIP": "10.96.0.9"}}),
        );
        let plugin = json!({"name": "barman-cloud.cloudnative-pg.io", "parameters": {"barmanObjectName": "store"}});
        world.patch("pg", &json!({"spec": {"plugins": [plugin]}}));
        world.add_to_db(
            "barmancloud.cnpg.io/v1",
            "ObjectStore",
            "store",
            json!({"spec": {"configuration": {"endpointURL": url}}}),
        );
        assert_eq!(world.reasons("Backup"), format!("NoBackup {expected}").trim(), "{url}");
    }
}

#[test]
fn external_storage_counts_only_if_a_schedule_uses_it() {
    for (used, expected) in [("disk", "BackupInCluster"), ("cloud", "")] {
        let mut world = World::with_zones(&[0, 1, 2]);
        world.galera("mysql", &[0, 1, 2]);
        let storages = json!({"disk": {"volume": {"persistentVolumeClaim": {}}}, "cloud": {"s3": {"bucket": "b"}}});
        world.patch("mysql", &json!({"spec": {"backup": {"storages": storages, "schedule": [{"storageName": used}]}}}));
        assert_eq!(world.reasons("InCluster"), expected);
    }
}

#[test]
fn budgets_must_allow_a_drain_and_keep_the_quorum() {
    let all = json!({"app": "pg"});
    let [primary, replicas] =
        ["primary", "replica"].map(|role| json!({"cnpg.io/instanceRole": role}));
    for (budgets, expected) in [
        (vec![], "NoBudget"),
        (vec![(&all, 1)], "BudgetAllowsQuorumLoss"),
        (vec![(&all, 2)], ""),
        (vec![(&all, 3)], "BudgetBlocksDrains"),
        (vec![(&primary, 1)], "BudgetAllowsQuorumLoss"),
        (vec![(&primary, 1), (&replicas, 1)], ""),
        (vec![(&all, 2), (&replicas, 1)], "BudgetBlocksDrains"),
    ] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.patch(
            "pg",
            &json!({"spec": {"postgresql": {"synchronous": {"method": "any", "number": 1}}}}),
        );
        for (index, (labels, min_available)) in budgets.iter().enumerate() {
            world.budget(&format!("pdb{index}"), labels, *min_available);
        }
        assert_eq!(world.reasons("Budget"), expected, "{budgets:?}");
    }
}

#[test]
fn last_conclusive_run_decides_for_each_kind_of_fault() {
    let runs = [
        ("PodKill", LONG_AGO, "Failed", true),
        ("PodKill", TODAY, "Passed", true),
        ("NetworkPartition", LONG_AGO, "Passed", true),
        ("NodeDrain", TODAY, "Failed", true),
        ("CpuStress", TODAY, "Passed", false),
    ]
    .map(|(fault, time, outcome, conclusive)| {
        json!({"namespace": "db", "name": fault, "experiment": "drill", "target": {"kind": "Cluster", "name": "pg"},
            "time": time, "fault": fault, "outcome": outcome, "conclusive": conclusive})
    });
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.add_to_db(OWN, "HistoryPage", "runs", json!({"spec": {"runs": runs}}));
    let found: Value = world
        .findings("Fault")
        .iter()
        .map(|finding| json!([finding["reason"], finding["subjects"]]))
        .collect();
    assert_eq!(
        found,
        json!([
            ["FaultFailed", ["Node"]],
            ["FaultNeverPassed", ["Failover", "Resources", "Disk"]],
            ["FaultNotRecent", ["Network"]]
        ])
    );
}

#[test]
fn missing_facts_are_unknown() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    assert_eq!(world.reasons("Unknown"), "HistoryUnknown");
    world.patch("n1", &json!({"metadata": {"labels": null}}));
    world.patch("pg-0", &json!({"metadata": {"labels": {"cnpg.io/instanceRole": null}}}));
    world.patch("pg", &store("https://s3.example.com"));
    world.backup("2030-01-01T00:00:00Z");
    assert_eq!(
        world.reasons("Unknown"),
        "PlacementUnknown ReplicationUnknown BackupUnknown HistoryUnknown"
    );
    for domain in ["node/n0", "zone/z3"] {
        let output = world.risks(&["--lose", domain, "-ojson"]);
        assert_eq!((output.code, &output.json()["result"]), (Some(1), &json!("Unknown")));
    }
}

#[test]
fn replica_cluster_counts_only_if_it_is_healthy_and_in_another_region() {
    for (node, ready, expected) in [
        (3, "True", "RegionLossTakesAllMembers"),
        (3, "False", "NoCopyOutsideRegion"),
        (2, "True", "NoCopyOutsideRegion"),
    ] {
        let mut world = World::with_postgres(&[0, 1]);
        let archive = store("https://s3.example.com");
        world.patch("pg", &archive);
        world.postgres("standby", &[node]);
        let external = json!({"name": "pg", "barmanObjectStore": archive["spec"]["backup"]["barmanObjectStore"]});
        world.patch("standby", &json!({"spec": {"replica": {"enabled": true, "source": "pg"}, "externalClusters": [external]}}));
        world.patch(
            "standby-0",
            &json!({"status": {"conditions": [{"type": "Ready", "status": ready}]}}),
        );
        let first = &world.findings("Region")[0];
        assert_eq!([&first["name"], &first["reason"]], ["pg", expected]);
    }
}

#[test]
fn acceptance_needs_a_known_reason_an_explanation_and_a_future_expiry() {
    for (reason, value, code, expected) in [
        (
            "NoBackup",
            "2026-11-22 it is a cache",
            0,
            "accepted until 2026-11-22T00:00:00Z: it is a cache",
        ),
        (
            "NoBackup",
            " 2026-11-21T12:00:00+01:00:\ta cache\n",
            0,
            "accepted until 2026-11-21T11:00:00Z: a cache",
        ),
        ("NoBackup", "2026-11-21 it is a cache", 1, "its acceptance expired"),
        ("NoBackup", "2026-11-22 ", 1, "expected an expiry, and then why"),
        ("NoBackup", "01/02/2027 a cache", 1, "\"01/02/2027\" is not a date"),
        ("NoBackups", "2026-11-22 a cache", 1, "did you mean `NoBackup`?"),
        ("NoBudget", "2026-11-22 a cache", 1, "Accepted NoBudget"),
    ] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.patch("pg", &json!({"metadata": {"annotations": {format!("firebreak.dev/accept-risk.{reason}"): value}}}));
        let output = world.risks(&["--fail-on=critical", "--explain"]);
        assert!(
            output.code == Some(code) && output.out.contains(expected),
            "{value}: {}",
            output.describe()
        );
    }
}

#[test]
fn page_gives_the_severity_of_every_reason() {
    let page = source("docs/reference/findings.md").text;
    assert!(risk_reasons().len() > 30);
    for (name, severity) in risk_reasons() {
        let row = page.lines().find(|line| line.starts_with(&format!("| `{name}` |")));
        assert_eq!(
            row.and_then(|row| row.split('|').nth(2)).map(str::trim),
            Some(&*severity),
            "{name}"
        );
    }
}

#[test]
#[ignore = "needs upstream"]
fn fixes_name_only_fields_of_the_operators_crds() {
    let schemas = schemas();
    let path = Regex::new(r#"(?:`|\(")(spec\.[\w.\[\]]+)"#).unwrap();
    let has_field = |schema: &Value, path: &str| {
        let found = path.split('.').try_fold(schema, |parent, key| match key.strip_suffix("[]") {
            _ if parent["properties"].is_null()
                && parent["x-kubernetes-preserve-unknown-fields"] == true =>
            {
                Some(parent)
            }
            Some(list) => parent["properties"][list].get("items"),
            None => parent["properties"].get(key).or(parent.get("additionalProperties")),
        });
        found.is_some()
    };
    for file in ["cnpg", "crunchy", "mariadb", "oracle", "percona", "zalando"] {
        // Percona's operators have a directory each, and one that they share.
        let is_root = |path: &str| {
            path.starts_with(&format!("src/operators/{file}")) && path.ends_with("/mod.rs")
        };
        let roots =
            rust_sources("src/operators").into_iter().filter(|source| is_root(&source.path));
        let code: String = roots.map(|source| source.text).collect();
        let is_own = |[group, kind, _]: &[String; 3]| {
            code.contains(&format!("\"{group}\"")) && families().any(|family| family.kind == kind)
        };
        assert!(path.captures_iter(&code).count() > 3, "{file}");
        for field in path.captures_iter(&code) {
            assert!(
                schemas.iter().any(|(key, schema)| is_own(key) && has_field(schema, &field[1])),
                "{file}: {}",
                &field[1]
            );
        }
    }
}

/// Returns a database whose volumes do not keep its members apart.
fn movable_etcd() -> World {
    let mut world = World::with_etcd();
    for index in 0..3 {
        world.patch(&format!("data-etcd-{index}"), &json!({"spec": {"nodeAffinity": null}}));
    }
    world
}

#[test]
fn restart_is_not_advised_while_a_member_could_not_come_back() {
    assert_ne!(movable_etcd().findings("ZoneSpread")[0]["changes"], json!([]));
    let obstacles = [
        (json!({"spec": {"unschedulable": true}}), "let node/n2 take pods again"),
        (
            json!({"spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}),
            "let node/n2 take pods again",
        ),
        (
            json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}}),
            "repair the members",
        ),
    ];
    for (patch, first) in obstacles {
        let mut world = movable_etcd();
        world.patch("n2", &patch);
        let findings = world.findings("");
        assert!(json!(findings).to_string().contains(first), "{findings:?}");
        let mut restarting = findings.iter().filter(|finding| finding["restartsMembers"] == true);
        assert!(restarting.all(|finding| finding["changes"] == json!([])), "{findings:?}");
    }
}

#[test]
fn fix_says_to_delete_the_pods_of_a_workload_that_does_not_replace_them() {
    let mut world = movable_etcd();
    world.patch("etcd", &json!({"spec": {"updateStrategy": {"type": "OnDelete"}}}));
    let before = world.findings("ZoneSpread").remove(0);
    assert!(before["fix"].to_string().contains("then delete its pods one at a time"), "{before}");
    world.patch("etcd", &before["changes"][0]["patch"]);
    let after = world.findings("ZoneSpread").remove(0);
    assert!(
        after["fix"].to_string().contains("has the rule already, so delete its pods"),
        "{after}"
    );
    assert_eq!(after["changes"], json!([]));
}
