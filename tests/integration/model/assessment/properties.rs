//! Puts the databases of every operator and profile into random states. All commands must agree on
//! each, and no answer may move the wrong way.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

#![allow(clippy::print_stdout, reason = "a failure shows its seed and its database")]

use std::collections::BTreeSet;

use fastrand::Rng;
use firebreak::base::object::Object;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::cli::console::Console;
use crate::server::serve::ServerProcess;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::fake_api::{LiveCluster, kubeconfig};
use crate::support::objects::items;
use crate::support::read_only::{read_only_api, write_discarding_api};
use crate::support::seeds::{cases, seeds};
use crate::support::source::sources;
use crate::support::spec::sections;
use crate::support::systems::worlds_by_profile;
use crate::support::world::World;

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: guard}
spec:
  protects: {databases: ['*']}
  limits:
    database: {state: Healthy, backup: {maxAge: 26h, onUnknown: Deny}}
";

/// Returns the worlds of each page of the specification of databases.
fn worlds_by_operator() -> Vec<Vec<World>> {
    let worlds_of = |text: &str| {
        let mut inherited: Vec<(usize, Object)> = Vec::new();
        let mut worlds = Vec::new();
        for section in sections(text) {
            inherited.retain(|(level, _)| *level < section.level);
            for block in section.blocks.iter().filter(|block| block.info.starts_with("yaml world"))
            {
                let added = World::from_yaml(&text[block.range.clone()]).to_objects();
                inherited.extend(added.into_iter().map(|object| (section.level, object)));
                let mut seen = BTreeSet::new();
                let newest = inherited.iter().rev().map(|(_, object)| object.clone());
                worlds.push(
                    newest
                        .filter(|object| seen.insert(object.reference().to_string()))
                        .collect::<Vec<_>>(),
                );
            }
        }
        worlds.retain(|world| world.iter().any(|object| object.is("", "Pod")));
        worlds.iter().map(World::from_objects).collect()
    };
    sources("tests/spec/databases").iter().map(|page| worlds_of(&page.text)).collect()
}

fn is_same(one: &Value, other: &Value) -> bool {
    ["kind", "namespace", "name", "unit"].iter().all(|key| one[key] == other[key])
}

/// A world at one time.
#[derive(Clone)]
struct Snapshot {
    world: World,
    now: Timestamp,
}

impl Snapshot {
    fn run(&self, command: &[&str], chaos: &Value) -> Value {
        let directory = self.world.directory();
        directory.add("policy.yaml", POLICY);
        directory.add("chaos.json", &chaos.to_string());
        directory
            .run(
                &[
                    command,
                    &["--world=world.json", "--output=json", "--now", &self.now.to_string()],
                ]
                .concat(),
            )
            .json()
    }

    fn databases(&self, command: &str) -> Vec<Value> {
        items(&self.run(&[command], &Value::Null)["databases"]).to_vec()
    }

    fn find(&self, command: &str, database: &Value) -> Option<Value> {
        self.databases(command).into_iter().find(|other| is_same(other, database))
    }

    fn without_member(mut self, member: &Value) -> Self {
        for object in &mut self.world.objects {
            if object["kind"] == "Pod" && object["metadata"]["name"] == member["name"] {
                object["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
            }
        }
        self
    }

    /// Adds a successful dump, and a copy of each of the operator's backups.
    fn with_backup(mut self, database: &Value, random: &mut Rng) -> Self {
        let time = self.now - SignedDuration::from_hours(random.i64(1..50));
        let is_backup = |object: &&Value| object["kind"].as_str().unwrap().ends_with("Backup");
        let mut added: Vec<Value> = self.world.objects.iter().filter(is_backup).cloned().collect();
        added.retain_mut(|backup| {
            let mut fields = ["stoppedAt", "completed", "completionTime"].into_iter();
            let field = fields.find(|field| backup["status"][field].is_string());
            field.inspect(|field| backup["status"][field] = json!(time)).is_some()
        });
        let [namespace, name] = ["namespace", "name"].map(|key| database[key].as_str().unwrap());
        added.push(json!({"apiVersion": "batch/v1", "kind": "CronJob",
            "metadata": {"namespace": namespace, "annotations": {"firebreak.dev/backs-up": format!("{namespace}/{name}")}},
            "spec": {"schedule": "0 2 * * *"}, "status": {"lastSuccessfulTime": time}}));
        for mut backup in added {
            backup["metadata"]["name"] = json!(format!("added-{}", self.world.objects.len()));
            self.world.objects.push(backup);
        }
        self
    }

    /// Adds a bucket outside the cluster to each resource that can have several stores.
    fn with_empty_store(mut self) -> Self {
        let bucket = json!({"bucket": "empty", "endpoint": "s3.example.com"});
        for object in &mut self.world.objects {
            if let Some(Value::Array(repositories)) =
                object.pointer_mut("/spec/backups/pgbackrest/repos")
            {
                repositories.push(json!({"name": "repo4", "s3": bucket}));
            } else if let Some(storages) = object.pointer_mut("/spec/backup/storages") {
                storages["empty"] = json!({"type": "s3", "s3": bucket});
            } else if let Some(Value::Array(profiles)) = object.pointer_mut("/spec/backupProfiles")
            {
                profiles
                    .push(json!({"name": "empty", "dumpInstance": {"storage": {"s3": bucket}}}));
            }
        }
        self
    }

    /// Returns the answers about a database that are good news.
    fn assurances(&self, database: &Value) -> BTreeSet<String> {
        let assessment = &self.find("databases", database).unwrap()["assessment"];
        let answers =
            ["serving", "redundant", "backedUp"].into_iter().filter(|key| assessment[key] == true);
        let survived = items(&assessment["losses"])
            .iter()
            .filter(|loss| loss["remains"] == "Members" || loss["remains"] == "Backup");
        answers
            .chain((assessment["state"] == "Healthy").then_some("healthy"))
            .chain(survived.map(|loss| loss["loss"].as_str().unwrap()))
            .map(str::to_owned)
            .collect()
    }

    fn assert_console_agrees(&self, database: &Value) {
        let directory = self.world.directory();
        let console = Console::start(&[
            "ui",
            "--world",
            directory.path().to_str().unwrap(),
            "--now",
            &self.now.to_string(),
        ]);
        let name = ["kind", "namespace", "name", "unit"]
            .map(|key| database[key].as_str().unwrap_or_default())
            .join("/");
        let page = console.text(&format!("database?name={}", name.trim_end_matches('/')));
        let assessment = &database["assessment"];
        for (title, key) in
            [("Serving", "serving"), ("Redundant", "redundant"), ("Backed up", "backedUp")]
        {
            let answer = match assessment[key].as_bool() {
                _ if key == "backedUp" && assessment["needsBackup"] != true => "Not needed",
                Some(true) => "Yes",
                Some(false) => "No",
                None => "Unknown",
            };
            assert!(page.contains(&format!("{title}{answer}")), "{title}: {page}");
        }
        let degraded = self
            .databases("databases")
            .iter()
            .filter(|other| other["assessment"]["needsAttention"] == true)
            .count();
        let overview = console.text("now");
        assert!(overview.contains(&format!("{degraded} degraded")), "{overview}");
    }

    /// Compares `backups`, `risks`, `audit` and a verdict with what `databases` says.
    fn assert_agreement(&self, database: &Value, member: &Value) {
        let assessment = &database["assessment"];
        let needs_backup = assessment["needsBackup"] == true;
        let problems = items(&assessment["backupProblems"]);
        let row = self.find("backups", database);
        assert_eq!(row.is_some(), needs_backup);
        if let Some(row) = row {
            let known = items(&row["problems"])
                .iter()
                .filter(|problem| problem["reason"] != "BackupUnknown");
            assert_eq!(
                known.map(|problem| problem["message"].clone()).collect::<Vec<_>>(),
                problems
            );
            if row["outlives"]["lostWith"] == "cluster" {
                let of_node =
                    items(&assessment["losses"]).iter().find(|loss| loss["loss"] == "node");
                assert_ne!(of_node.unwrap()["remains"], "Nothing");
            }
            assert_eq!(row["lastBackup"], database["lastBackup"]);
        }

        let risks = self.run(&["risks"], &Value::Null);
        let finds = |reasons: &[&str]| {
            items(&risks["findings"]).iter().any(|finding| {
                is_same(finding, database) && reasons.contains(&finding["reason"].as_str().unwrap())
            })
        };
        assert_eq!(
            finds(&["NoBackup", "BackupStale", "BackupStuck", "RestoreDrillFailed"]),
            !problems.is_empty(),
            "{risks}"
        );
        assert_eq!(
            assessment["needsAttention"],
            finds(&["NotServing", "MembersDown", "ReportsUnhealthy"]),
            "{risks}"
        );

        let audit = self.run(&["audit"], &Value::Null);
        let is_unprotected = items(&audit["unprotected"]).iter().any(|entry| {
            ["kind", "namespace", "name"].iter().all(|key| entry["object"][key] == database[key])
        });
        assert!(!is_unprotected || assessment["backedUp"] != true, "{audit}");
        for problem in problems.iter().skip(usize::from(is_unprotected)) {
            let mut remarks = items(&audit["remarks"]).iter().filter_map(Value::as_str);
            assert!(
                remarks.any(|remark| remark.contains(problem.as_str().unwrap())),
                "{problem}: {audit}"
            );
        }

        let namespace = database["namespace"].as_str().unwrap();
        let kill = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "trial", "namespace": namespace},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {"pods": {namespace: [member["name"]]}}}});
        let verdict = self.run(&["check", "chaos.json", "--policy=policy.yaml"], &kill);
        let denies = |topic: &str| {
            items(&verdict["results"][0]["violations"])
                .iter()
                .any(|violation| violation["reason"].as_str().unwrap().starts_with(topic))
        };
        assert_eq!(denies("Backup"), needs_backup && assessment["backedUp"] != true, "{verdict}");
        assert_eq!(denies("Database"), assessment["state"] != "Healthy", "{verdict}");
    }
}

/// Compares the metric that the alerts read with the assessments of the units of a database.
async fn assert_metrics_agree(world: &World, database: &Value, units: &[&Value]) {
    if units.iter().all(|unit| unit["needsBackup"] != true) {
        return;
    }
    let directory = TempDir::with(&[]);
    let config = kubeconfig(&write_discarding_api(world).listen().await).to_string();
    let server = ServerProcess::with_kubeconfig(&directory, &config, &[]);
    let [namespace, name] = ["namespace", "name"].map(|key| database[key].as_str().unwrap());
    let label = format!(" {namespace}/{name}\"");
    let has_problem = units.iter().any(|unit| !items(&unit["backupProblems"]).is_empty());
    let mut series = Vec::new();
    for _ in 0..600 {
        series = server
            .metrics()
            .await
            .lines()
            .filter(|line| line.contains(&label))
            .map(str::to_owned)
            .collect();
        let alerts = series
            .iter()
            .any(|line| line.contains("backup_problem{") && !line.contains("\"Unknown\""));
        if !series.is_empty() && alerts == has_problem {
            return;
        }
        tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    }
    panic!("{series:?} disagree with {units:?}");
}

/// Compares `doctor` and the metrics, which need an API server, with what `databases` reads from the same one.
fn assert_live_consumers_agree(world: &World, database: &Value) {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let directory = runtime.block_on(LiveCluster::start(read_only_api(world))).dir;
    let run = |command: &str| {
        let mut command = firebreak_command(&[command, "--context", "--output=json"]);
        command.env("KUBECONFIG", directory.path().join("kubeconfig"));
        CommandOutput::from(command.output().unwrap()).json()
    };
    let databases = run("databases");
    let live =
        items(&databases["databases"]).iter().find(|other| is_same(other, database)).unwrap();
    let of_resource: Vec<&Value> = items(&databases["databases"])
        .iter()
        .filter(|other| other["namespace"] == live["namespace"] && other["name"] == live["name"])
        .map(|unit| &unit["assessment"])
        .collect();
    let [namespace, name] = ["namespace", "name"].map(|key| live[key].as_str().unwrap());
    runtime.block_on(assert_metrics_agree(world, live, &of_resource));
    let report = run("doctor");
    let findings: Vec<(&str, &str)> = items(&report["findings"])
        .iter()
        .map(|finding| {
            (finding["message"].as_str().unwrap(), finding["fix"].as_str().unwrap_or_default())
        })
        .filter(|(message, _)| {
            message.split([' ', ':', ',']).any(|word| word == format!("{namespace}/{name}"))
        })
        .collect();
    assert!(!findings.is_empty(), "{report}");
    assert_eq!(
        findings
            .iter()
            .any(|(_, fix)| fix.contains("repair it") || fix.contains("members are down")),
        of_resource.iter().any(|unit| unit["needsAttention"] == true),
        "{report}"
    );
    let of_backups: Vec<_> =
        findings.iter().filter(|(_, fix)| fix.contains("firebreak risks")).collect();
    let has_problem = |unit: &&Value| !items(&unit["backupProblems"]).is_empty();
    assert_eq!(
        of_backups.len(),
        of_resource.iter().copied().filter(has_problem).count(),
        "{report}"
    );
}

/// Checks one database of a world, and returns its assessment.
fn check(world: &World, random: &mut Rng) -> Option<Value> {
    let noon: Timestamp = "2026-11-24T12:00:00Z".parse().unwrap();
    let mut snapshot = Snapshot {
        world: world.clone(),
        now: noon + SignedDuration::from_hours(random.choice([0, 0, 30, 100])?),
    };
    let database = random.choice(snapshot.databases("databases"))?;
    let members = items(&database["members"]);
    if random.u8(..3) == 0 {
        snapshot = snapshot.without_member(random.choice(members)?);
    }
    if random.bool() {
        snapshot = snapshot.with_backup(&database, random);
    }
    let assessed = snapshot.find("databases", &database).unwrap();
    println!("{assessed}");
    let member = random.choice(members)?;
    snapshot.assert_agreement(&assessed, member);
    snapshot.assert_console_agrees(&assessed);
    assert_live_consumers_agree(&snapshot.world, &assessed);

    let before = snapshot.assurances(&database);
    let after = snapshot.clone().without_member(member).assurances(&database);
    assert!(after.is_subset(&before), "losing {member} gives {after:?}");
    let after = snapshot.clone().with_empty_store().assurances(&database);
    assert!(after.is_subset(&before), "an empty store gives {after:?}");
    let after = snapshot.with_backup(&database, random).assurances(&database);
    assert!(after.is_superset(&before), "a backup gives {after:?}");
    Some(assessed["assessment"].clone())
}

#[test]
fn commands_agree_and_answers_move_the_right_way() {
    let families = [worlds_by_operator(), worlds_by_profile()].concat();
    let mut seen = BTreeSet::new();
    let mut failed = Vec::new();
    for seed in seeds((cases() / 2000).max(families.len() as u64)) {
        println!("seed {seed}");
        let mut random = Rng::with_seed(seed);
        let world =
            random.choice(&families[usize::try_from(seed).unwrap() % families.len()]).unwrap();
        match std::panic::catch_unwind(move || check(world, &mut random)) {
            Ok(Some(assessment)) => {
                seen.extend(["state", "backedUp"].map(|key| assessment[key].to_string()));
            }
            Ok(None) => {}
            Err(_) => failed.push(seed),
        }
    }
    assert!(failed.is_empty(), "failed seeds: {failed:?}");
    for answer in ["true", "false", "null", "\"Healthy\"", "\"Degraded\"", "\"Unhealthy\""] {
        assert!(seen.contains(answer), "no case had the answer {answer}");
    }
}
