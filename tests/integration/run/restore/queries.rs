//! Runs the queries and probes of drills on real servers, which stand in for the scratch pod.

use base64::Engine as _;
use serde_json::{Value, json};

use super::{Drill, PLAIN, restore};
use crate::server::probes::engines::{DatabaseServer, Engine, PASSWORD, USER};
use crate::support::objects::merged;

/// Runs a drill, and returns its result and message.
async fn run(login: &Value, change: &Value) -> String {
    let drill = Drill::new(PLAIN, &merged(restore(&json!({"sql": login})), change));
    let encode = |it| base64::prelude::BASE64_STANDARD.encode(it);
    drill.put(&json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login", "namespace": "db"},
        "data": {"username": encode(USER), "password": encode(PASSWORD)}}));
    drill.succeed().await;
    let status = drill.status().to_string();
    assert!(!status.contains("private") && !status.contains(PASSWORD), "{status}");
    format!("{}: {}", drill.result(), drill.status()["message"])
}

/// Queries that must return at least 2, and a part of the message for each.
const FAILED_ASSERTIONS: [(&str, &str); 5] = [
    ("SELECT 1", "returned 1; expected at least 2"),
    ("SELECT 'private'", "returned text"),
    ("SELECT NULL", "no value"),
    ("SELECT 2 UNION SELECT 3", "more than one value"),
    ("SELECT count(*) FROM lost", "lost"),
];

async fn check(engine: Engine, login: &Value, data_time: &str) {
    let server = DatabaseServer::start(engine, &format!("drill-{engine:?}"));
    let common = json!({"port": server.port, "credentialsSecret": "login", "tls": "Disable"});
    let login = merged(common, login);
    let asserts =
        |query: &str| restore(&json!({"assertions": [{"name": "a", "query": query, "min": 2}]}));
    let good = json!({"assertions": [
        {"name": "plain", "query": "SELECT 1 = 1 -- a comment"},
        {"name": "text", "query": "SELECT concat('pri', 'vate');", "equals": concat!("pri", "vate")}],
        "dataTimeQuery": data_time, "rpo": "2h"});
    let probes = json!({"recovery": {"probes": [{"name": "sql", "sql": login},
        {"name": "tcp", "tcp": {"host": "$(SCRATCH_HOST)", "port": server.port}}]}});
    let brief = json!({"recovery": {"deadline": "3s"}});
    let closed_port = json!({"recovery": {"probes": [{"name": "tcp", "tcp": {"host": "$(SCRATCH_HOST)", "port": 1}}]}});
    let no_secret = restore(&json!({"sql": {"credentialsSecret": "none"}}));
    let cases = [
        (merged(restore(&good), &probes), "Passed Restored", "data is 1h"),
        (restore(&merged(good, &json!({"rpo": "30m"}))), "Failed RPOExceeded", "the RPO is 30m"),
        (
            restore(&json!({"dataTimeQuery": data_time, "pointInTime": "2026-10-01T08:00:00Z"})),
            "Failed PastPointInTime",
            "data from after",
        ),
        (
            restore(&json!({"dataTimeQuery": "SELECT 'noon'"})),
            "Inconclusive DataAgeUnknown",
            "dataTimeQuery",
        ),
        (merged(closed_port, &brief), "Failed ProbeFailed", "Probe:tcp"),
        (
            merged(merged(asserts("SELECT 2"), &no_secret), &brief),
            "Inconclusive QueriesIncomplete",
            "",
        ),
    ];
    let failed =
        FAILED_ASSERTIONS.map(|(query, detail)| (asserts(query), "Failed AssertionFailed", detail));
    let cases = [&cases[..], &failed].concat();
    let results =
        futures::future::join_all(cases.iter().map(|it| Box::pin(run(&login, &it.0)))).await;
    for ((_, result, detail), found) in cases.iter().zip(results) {
        assert!(found.starts_with(result) && found.contains(detail), "{result} {detail}: {found}");
    }
}

#[tokio::test]
#[ignore = "needs postgresql"]
async fn assertions_and_data_age_on_postgresql() {
    let login = json!({"engine": "PostgreSQL", "database": "postgres"});
    check(Engine::PostgreSQL, &login, "SELECT timestamptz '2026-10-01 11:00:00+02'").await;
}

#[tokio::test]
#[ignore = "needs mariadb"]
async fn assertions_and_data_age_on_mariadb() {
    let login = json!({"engine": "MySQL", "database": "shop"});
    check(Engine::MariaDB, &login, "SELECT from_unixtime(1790845200)").await;
}
