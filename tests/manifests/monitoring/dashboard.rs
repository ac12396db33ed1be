//! Generates the Grafana dashboard, and runs every query of the dashboard, the alerts and the
//! documentation against a real Prometheus.

use std::sync::Arc;
use std::thread::sleep;
use std::time::Duration;

use firebreak::run::spec::run::ExperimentRunSpec;
use firebreak::run::spec::sanctioned::{BackupWord, SanctionedExperimentStatus};
use firebreak::run::spec::status::{ExperimentRunStatus, PhaseWord};
use firebreak::telemetry::metrics::gauges::{Kept, Standing, Target, standing, stops};
use firebreak::telemetry::metrics::table::{Kind, Row};
use firebreak::telemetry::metrics::{FAMILIES, Family, Metrics, Sample, Whose, zero_init};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::prometheus::{Prometheus, serve};
use super::rules::promtool;
use super::{document, rules_of, text};
use crate::manifests::webhook_config::is_as_generated;
use crate::run::state_machine::counted::{follow, whose};
use crate::run::state_machine::drive::Event;
use crate::run::state_machine::world::{Fault, World, seconds};
use crate::support::source::{source, sources};

const TABLE: &str = "tests/manifests/monitoring/dashboard.yaml";
const DASHBOARD: &str = "manifests/monitoring/dashboard.json";

/// Width of the dashboard, in grid columns.
const WIDE: u64 = 24;
/// Height of a panel, in grid rows.
const HIGH: u64 = 8;

/// Placeholders in the panel table, and the label matchers on dashboard variables that replace
/// them.
const CHOICES: [(&str, &str); 2] = [
    (
        "{OF",
        "{namespace=~\"$namespace\", database=~\"$database\", experiment=~\"$experiment\"",
    ),
    (
        "{THESE",
        "{namespace=~\"$namespace\", experiment=~\"$experiment\"",
    ),
];

fn source_of_data() -> Value {
    json!({"type": "prometheus", "uid": "${datasource}"})
}

fn chosen(expr: &str) -> String {
    let with = |expr: String, (word, choice): &(&str, &str)| expr.replace(word, choice);
    CHOICES.iter().fold(expr.to_owned(), with)
}

fn target(query: &Value, at: usize, view: &str) -> Value {
    let letter = char::from(b'A' + u8::try_from(at).unwrap());
    let instant = ["table", "number"].contains(&view);
    json!({
        "datasource": source_of_data(),
        "editorMode": "code",
        "expr": chosen(text(query, "expr")),
        "format": if view == "table" { "table" } else { "time_series" },
        "instant": instant,
        "range": !instant,
        "legendFormat": query["legend"].as_str().unwrap_or_default(),
        "refId": letter.to_string(),
    })
}

/// Returns the Grafana panel type, custom field config and options for a view.
fn drawn(view: &str) -> (&'static str, Value, Value) {
    let list = json!({"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true},
        "tooltip": {"mode": "multi", "sort": "desc"}});
    match view {
        "lines" => (
            "timeseries",
            json!({"lineWidth": 1, "fillOpacity": 5, "thresholdsStyle": {"mode": "dashed"}}),
            list,
        ),
        "bars" => (
            "timeseries",
            json!({"drawStyle": "bars", "fillOpacity": 80, "stacking": {"mode": "normal", "group": "A"}}),
            list,
        ),
        "number" => (
            "stat",
            json!({}),
            json!({"colorMode": "value", "graphMode": "none", "textMode": "auto",
                "reduceOptions": {"calcs": ["lastNotNull"], "fields": "", "values": false}}),
        ),
        "states" => (
            "state-timeline",
            json!({"fillOpacity": 70, "lineWidth": 0}),
            json!({"mergeValues": true, "showValue": "never", "rowHeight": 0.9,
                "legend": {"displayMode": "list", "placement": "bottom", "showLegend": false}}),
        ),
        "table" => (
            "table",
            json!({}),
            json!({"showHeader": true, "cellHeight": "sm"}),
        ),
        other => panic!("unknown view {other:?}"),
    }
}

fn panel(it: &Value, id: u64, (x, y): (u64, u64)) -> Value {
    let view = it["view"].as_str().unwrap_or("lines");
    let (kind, custom, options) = drawn(view);
    let queries = it["queries"].as_array().unwrap().iter().enumerate();
    let targets = queries.map(|(at, query)| target(query, at, view));
    // In a table only the value column has a unit, and the query time is irrelevant.
    let unit = it["unit"].as_str().unwrap_or("short");
    let overrides = if view == "table" {
        json!([{"matcher": {"id": "byName", "options": "Value"},
            "properties": [{"id": "unit", "value": unit}]}])
    } else {
        json!([])
    };
    let hidden = json!([{"id": "organize", "options": {"excludeByName": {"Time": true}}}]);
    json!({
        "id": id,
        "type": kind,
        "title": text(it, "title"),
        "description": it["about"].as_str().unwrap_or_default(),
        "datasource": source_of_data(),
        "gridPos": {"h": HIGH, "w": width(it), "x": x, "y": y},
        "targets": targets.collect::<Vec<_>>(),
        "fieldConfig": {
            "defaults": {"unit": if view == "table" { "string" } else { unit }, "custom": custom,
                "thresholds": {"mode": "absolute", "steps": steps(it)}},
            "overrides": overrides,
        },
        "options": options,
        "transformations": if view == "table" { hidden } else { json!([]) },
    })
}

/// Returns the thresholds of a panel: red from `limit` up, or green from `least` up.
fn steps(panel: &Value) -> Value {
    let from = |first: &str, (second, value): (&str, &Value)| json!([{"color": first, "value": null}, {"color": second, "value": value}]);
    match (&panel["limit"], &panel["least"]) {
        (Value::Null, Value::Null) => json!([{"color": "green", "value": null}]),
        (Value::Null, least) => from("red", ("green", least)),
        (limit, _) => from("green", ("red", limit)),
    }
}

fn width(panel: &Value) -> u64 {
    panel["width"].as_u64().unwrap_or(WIDE / 2)
}

/// Lays out the rows and their panels in order.
fn panels() -> Vec<Value> {
    let (mut all, mut y) = (Vec::new(), 0);
    for row in document(TABLE).as_array().unwrap() {
        let id = || u64::try_from(all.len()).unwrap() + 1;
        let place = json!({"h": 1, "w": WIDE, "x": 0, "y": y});
        all.push(
            json!({"id": id(), "type": "row", "title": text(row, "row"), "collapsed": false,
            "gridPos": place, "panels": []}),
        );
        y += 1;
        let mut x = 0;
        for it in row["panels"].as_array().unwrap() {
            if x + width(it) > WIDE {
                (x, y) = (0, y + HIGH);
            }
            let id = u64::try_from(all.len()).unwrap() + 1;
            all.push(panel(it, id, (x, y)));
            x += width(it);
        }
        y += HIGH;
    }
    all
}

fn variable(name: &str, title: &str, query: &str) -> Value {
    json!({"name": name, "label": title, "type": "query", "datasource": source_of_data(),
        "query": {"query": query, "refId": name}, "definition": query, "refresh": 2, "sort": 1,
        "multi": true, "includeAll": true, "allValue": ".*",
        "current": {"selected": true, "text": ["All"], "value": ["$__all"]}})
}

/// Returns an annotation that marks a run phase across all panels.
fn annotation(name: &str, color: &str, phase: &str) -> Value {
    let expr = format!(
        "max by (experiment, database, fault, run) (firebreak_run_phase{{OF, phase=\"{phase}\"}}) == 1"
    );
    json!({"name": name, "enable": true, "iconColor": color, "datasource": source_of_data(),
        "expr": chosen(&expr), "step": "15s", "titleFormat": format!("{{{{run}}}}: {name}"),
        "textFormat": "{{fault}} on {{database}}", "tagKeys": "experiment"})
}

#[test]
fn the_dashboard_is_as_generated() {
    let of_run = "firebreak_runs_total{namespace=~\"$namespace\"}";
    let dashboard = json!({
        "uid": "firebreak",
        "title": "firebreak",
        "description": "Chaos experiments on databases: current runs, their impact, and recovery.",
        "tags": ["firebreak", "chaos"],
        "schemaVersion": 39,
        "editable": true,
        "graphTooltip": 1,
        "refresh": "15s",
        "time": {"from": "now-6h", "to": "now"},
        "annotations": {"list": [
            annotation("fault active", "red", "Active"),
            annotation("reverting", "orange", "Reverting"),
            annotation("recovering", "blue", "Verifying"),
        ]},
        "templating": {"list": [
            {"name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus"},
            variable("namespace", "Namespace", "label_values(firebreak_runs_total, namespace)"),
            variable("database", "Database", &format!("label_values({of_run}, database)")),
            variable("experiment", "Experiment", &format!("label_values({of_run}, experiment)")),
        ]},
        "panels": panels(),
    });
    let text = serde_json::to_string_pretty(&dashboard).unwrap() + "\n";
    is_as_generated(DASHBOARD, &text);
}

/// A PromQL query, its location, and whether it must return data.
struct Asked {
    place: String,
    query: String,
    answered: bool,
}

/// Returns all queries of the stored dashboard, with variables expanded.
fn of_dashboard() -> Vec<Asked> {
    let dashboard: Value = serde_json::from_str(&source(DASHBOARD).text).unwrap();
    let table = document(TABLE);
    let rows = table.as_array().unwrap().iter();
    let quiet = rows.flat_map(|row| row["panels"].as_array().unwrap());
    let quiet: Vec<&str> = quiet
        .filter(|it| it["quiet"] == true)
        .map(|it| text(it, "title"))
        .collect();
    let mut all = Vec::new();
    for panel in dashboard["panels"].as_array().unwrap() {
        let title = text(panel, "title");
        for target in panel["targets"].as_array().into_iter().flatten() {
            all.push(Asked {
                place: format!("panel {title:?}"),
                query: made(text(target, "expr")),
                answered: !quiet.contains(&title),
            });
        }
    }
    for annotation in dashboard["annotations"]["list"].as_array().unwrap() {
        all.push(Asked {
            place: format!("annotation {}", annotation["name"]),
            query: made(text(annotation, "expr")),
            answered: annotation["name"] == "fault active",
        });
    }
    all
}

/// Expands variables as Grafana does when "All" is selected.
fn made(expr: &str) -> String {
    let made = [
        ("$__rate_interval", "1m"),
        ("$__range", "6h"),
        ("$namespace", ".*"),
        ("$database", ".*"),
        ("$experiment", ".*"),
    ];
    let query = made.iter().fold(expr.to_owned(), |expr, (word, value)| {
        expr.replace(word, value)
    });
    assert!(!query.contains('$'), "{query}");
    query
}

/// Returns the queries of all alerting and recording rules.
fn of_rules() -> Vec<Asked> {
    let files = ["rules.yaml", "former-names.yaml"];
    let rules = files.map(|it| rules_of(&format!("manifests/monitoring/{it}")));
    let rules = rules.concat().into_iter().map(|rule| {
        let name = rule["alert"].as_str().or(rule["record"].as_str());
        Asked {
            place: name.unwrap().to_owned(),
            query: text(&rule, "expr").to_owned(),
            answered: false,
        }
    });
    rules.collect()
}

/// Returns all PromQL queries in `docs`. Upper-case words are placeholders for the reader's own
/// names.
fn of_pages() -> Vec<Asked> {
    let mut all = Vec::new();
    for page in sources("docs") {
        let blocks = page.text.split("```promql\n").skip(1);
        for block in blocks.filter_map(|it| it.split_once("```")) {
            let queries = block.0.split("\n\n").filter(|it| !it.trim().is_empty());
            all.extend(queries.map(|query| Asked {
                place: page.path.clone(),
                query: query.to_owned(),
                answered: false,
            }));
        }
    }
    all
}

/// Records a sample for each metric that does not belong to an experiment. Can be called
/// repeatedly.
fn tell_others(metrics: &Metrics) {
    let of_others =
        |row: &Row| row.kind != Kind::ByLeader && row.labels.first() != Some(&"namespace");
    let families = FAMILIES.iter().zip(Family::ALL);
    for (row, family) in families.filter(|(row, _)| of_others(row)) {
        let labels = row.labels.iter().map(|label| match *label {
            "enforcement" => "Deny",
            other => other,
        });
        let labels: Vec<&str> = labels.collect();
        metrics.set(*family, &labels, 1.0);
    }
}

/// Records the runs of two experiments: one passed, one aborted, and one still open.
fn tell_runs(metrics: &Metrics) {
    let passes = follow(
        &mut World::new(Fault::Kill, BackupWord::Never),
        &[],
        &whose("pod-kill", "PodKill"),
    );
    let breach = Event {
        phase: PhaseWord::Active,
        after: seconds(10),
        what: "probe bad".to_owned(),
    };
    let aborted = follow(
        &mut World::new(Fault::Delay, BackupWord::Never),
        &[breach],
        &whose("delay", "NetworkDelay"),
    );
    metrics.tell(&passes);
    metrics.tell(&aborted);
    for family in [
        Family::Detection,
        Family::RoleChangeTime,
        Family::ProbeRequests,
        Family::Faults,
    ] {
        let mut asked = zero_init::of(&whose("pod-kill", "PodKill"));
        asked.retain(|it| it.family == family);
        for it in &mut asked {
            it.number = 3.0;
        }
        metrics.tell(&asked);
    }
    metrics.tell(&stands());
}

/// Returns the gauge values while a run is open.
fn stands() -> Vec<Sample> {
    let now = Timestamp::now();
    let spec: ExperimentRunSpec = serde_json::from_value(json!({"experiment": "pod-kill",
        "frozen": {"hypothesis": "the database stays available", "database": {"kind": "Cluster", "name": "pg"},
            "native": {"podDelete": {}}}}))
    .unwrap();
    let status = |value: Value| -> ExperimentRunStatus { serde_json::from_value(value).unwrap() };
    let open = status(json!({"phase": "Active", "since": now, "faultEndsAt": now,
        "watch": {"lastSample": now}}));
    let over = status(json!({"phase": "Closed", "since": now, "outcome": "Passed",
        "reason": "Recovered", "score": 100, "recovery": {"clockStart": now, "deadline": now,
            "seconds": {"low": 1, "high": 20}}}));
    let runs = [("pod-kill-2", &open), ("pod-kill-1", &over)].map(|(name, status)| Kept {
        namespace: "db",
        name,
        spec: &spec,
        status,
    });
    let told: SanctionedExperimentStatus =
        serde_json::from_value(json!({"nextTicks": [now, now], "lastHandledTick": now})).unwrap();
    let experiment = Standing {
        whose: Whose::of(("db", "pod-kill"), spec.frozen.as_deref()),
        made: now,
        suspended: false,
        scenario: Some("pod_kill".to_owned()),
        status: told,
        target: Some(Target {
            healthy: 3,
            minimum: 2,
            desired: 3,
            lag: Some(0.5),
            backup: Some(now),
        }),
    };
    let mut all = standing(&[experiment], &runs);
    all.extend(stops(Some(&[now])));
    let probes = [
        (Family::ProbeSuccess, "writes"),
        (Family::ProbeLatency, "0.99"),
    ];
    let labels = ["db", "pod-kill", "Cluster db/pg", "PodKill", "pod-kill-2"];
    all.extend(probes.map(|(family, last)| {
        Sample {
            family,
            labels: labels
                .iter()
                .chain([&last])
                .map(|it| (*it).to_owned())
                .collect(),
            number: 1.0,
        }
    }));
    all.push(Sample {
        family: Family::Reservations,
        labels: ["Cluster db/pg", "Confirmed"].map(str::to_owned).to_vec(),
        number: 1.0,
    });
    all
}

#[test]
fn a_real_prometheus_answers_every_query_of_the_dashboard_the_alerts_and_the_pages() {
    let metrics = Arc::new(Metrics::default());
    let page = serve(&metrics);
    let Some(mut prometheus) = Prometheus::start(page) else {
        return;
    };
    tell_others(&metrics);
    metrics.tell(&zero_init::of_all());
    for (name, fault) in [("pod-kill", "PodKill"), ("delay", "NetworkDelay")] {
        metrics.tell(&zero_init::of(&whose(name, fault)));
    }
    // A counter only shows an increase if it was scraped at zero first.
    prometheus.until("count_over_time(firebreak_leader[1m]) > 1");
    tell_others(&metrics);
    tell_runs(&metrics);
    prometheus.until("sum(firebreak_runs_total) > 1");
    let all = [of_dashboard(), of_rules(), of_pages()];
    assert!(all.iter().all(|it| it.len() > 10));
    let mut wrong = unanswered(&prometheus, &all);
    // On a busy machine a scrape can be late, which briefly leaves no data.
    for _ in 0..20 {
        if wrong.is_empty() {
            break;
        }
        sleep(Duration::from_millis(500));
        wrong = unanswered(&prometheus, &all);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    let rules = prometheus.get("/api/v1/rules").unwrap();
    let groups = rules["data"]["groups"].as_array().unwrap().iter();
    let rules = groups.flat_map(|it| it["rules"].as_array().unwrap());
    let ill = rules.filter(|it| it["health"] == "err");
    assert_eq!(ill.count(), 0);
}

/// Returns a message for each query that fails or lacks the expected data.
fn unanswered(prometheus: &Prometheus, all: &[Vec<Asked>]) -> Vec<String> {
    let each = all.iter().flatten().filter_map(|it| {
        let why = match prometheus.ask(&it.query) {
            Ok(found) if found.is_empty() && it.answered => "no data".to_owned(),
            Ok(found) if it.answered && found.iter().all(is_no_number) => {
                "all values are NaN".to_owned()
            }
            Ok(_) => return None,
            Err(why) => why,
        };
        Some(format!("{}: {why}\n{}", it.place, it.query))
    });
    each.collect()
}

fn is_no_number(found: &Value) -> bool {
    found["value"][1] == "NaN"
}

#[test]
fn promtool_accepts_the_page() {
    let metrics = Metrics::default();
    for (row, family) in FAMILIES.iter().zip(Family::ALL) {
        metrics.set(*family, row.labels, 1.0);
    }
    let page = metrics.page();
    assert!(FAMILIES.iter().all(|it| page.contains(it.name)));
    promtool(&["check", "metrics"], &page);
}

#[test]
fn every_series_that_is_asked_for_is_told() {
    let known: Vec<&str> = FAMILIES.iter().map(|it| it.name).collect();
    for it in [of_dashboard(), of_rules(), of_pages()].iter().flatten() {
        let words = it
            .query
            .split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        for word in words.filter(|it| it.starts_with("firebreak_")) {
            let endings = ["_bucket", "_sum", "_count"];
            let whole = endings.iter().find_map(|end| word.strip_suffix(end));
            let there = known.contains(&word) || whole.is_some_and(|it| known.contains(&it));
            assert!(there, "{}: metric {word} is not exported", it.place);
        }
    }
}
