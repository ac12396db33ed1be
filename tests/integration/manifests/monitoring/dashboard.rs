//! Generates the Grafana dashboard, and runs every query of the dashboard, the alerts and the
//! documentation against a real Prometheus.

use std::sync::Arc;
use std::thread::sleep;
use std::time::Duration;

use firebreak::api::experiment::run::ExperimentRunSpec;
use firebreak::api::experiment::sanctioned::{PreRunBackup, SanctionedExperimentStatus};
use firebreak::api::experiment::status::{ExperimentRunStatus, RunPhase};
use firebreak::cluster::telemetry::metrics::gauges::{
    ExperimentGaugeInput, RunGaugeInput, TargetGaugeInput, emergency_stop_gauges, experiment_gauges,
};
use firebreak::cluster::telemetry::metrics::table::{FamilyInfo, MetricKind};
use firebreak::cluster::telemetry::metrics::{
    ExperimentLabels, FAMILIES, Family, Metrics, Sample, zero_init,
};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::prometheus::{Prometheus, serve_metrics};
use super::rules::promtool;
use super::{document, rules_of, string_field};
use crate::manifests::webhook_config::assert_up_to_date;
use crate::run::state_machine::drive::Event;
use crate::run::state_machine::metrics::{collect_samples, experiment_labels};
use crate::run::state_machine::simulation::{Fault, Simulation, seconds};
use crate::support::source::{source, sources};

const PANEL_TABLE: &str = "tests/integration/manifests/monitoring/dashboard.yaml";
const DASHBOARD: &str = "manifests/monitoring/dashboard.json";

/// Width of the dashboard, in grid columns.
const GRID_WIDTH: u64 = 24;
/// Height of a panel, in grid rows.
const PANEL_HEIGHT: u64 = 8;

/// Placeholders in the panel table, and the label matchers on dashboard variables that replace
/// them.
const PLACEHOLDERS: [(&str, &str); 2] = [
    ("{OF", "{namespace=~\"$namespace\", database=~\"$database\", experiment=~\"$experiment\""),
    ("{THESE", "{namespace=~\"$namespace\", experiment=~\"$experiment\""),
];

fn datasource() -> Value {
    json!({"type": "prometheus", "uid": "${datasource}"})
}

fn expand_placeholders(expr: &str) -> String {
    let replace =
        |expr: String, (placeholder, matchers): &(&str, &str)| expr.replace(placeholder, matchers);
    PLACEHOLDERS.iter().fold(expr.to_owned(), replace)
}

fn target(query: &Value, index: usize, view: &str) -> Value {
    let letter = char::from(b'A' + u8::try_from(index).unwrap());
    let instant = ["table", "number"].contains(&view);
    json!({
        "datasource": datasource(),
        "editorMode": "code",
        "expr": expand_placeholders(string_field(query, "expr")),
        "format": if view == "table" { "table" } else { "time_series" },
        "instant": instant,
        "range": !instant,
        "legendFormat": query["legend"].as_str().unwrap_or_default(),
        "refId": letter.to_string(),
    })
}

/// Returns the Grafana panel type, custom field config and options for a view.
fn visualization(view: &str) -> (&'static str, Value, Value) {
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
        "table" => ("table", json!({}), json!({"showHeader": true, "cellHeight": "sm"})),
        other => panic!("unknown view {other:?}"),
    }
}

fn panel(it: &Value, id: u64, x: u64, y: u64) -> Value {
    let view = it["view"].as_str().unwrap_or("lines");
    let (kind, custom, options) = visualization(view);
    let queries = it["queries"].as_array().unwrap().iter().enumerate();
    let targets = queries.map(|(index, query)| target(query, index, view));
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
        "title": string_field(it, "title"),
        "description": it["about"].as_str().unwrap_or_default(),
        "datasource": datasource(),
        "gridPos": {"h": PANEL_HEIGHT, "w": width(it), "x": x, "y": y},
        "targets": targets.collect::<Vec<_>>(),
        "fieldConfig": {
            "defaults": {"unit": if view == "table" { "string" } else { unit }, "custom": custom,
                "thresholds": {"mode": "absolute", "steps": threshold_steps(it)}},
            "overrides": overrides,
        },
        "options": options,
        "transformations": if view == "table" { hidden } else { json!([]) },
    })
}

/// Returns the thresholds of a panel: red from `limit` up, or green from `least` up.
fn threshold_steps(panel: &Value) -> Value {
    let from = |first: &str, (second, value): (&str, &Value)| json!([{"color": first, "value": null}, {"color": second, "value": value}]);
    match (&panel["limit"], &panel["least"]) {
        (Value::Null, Value::Null) => json!([{"color": "green", "value": null}]),
        (Value::Null, least) => from("red", ("green", least)),
        (limit, _) => from("green", ("red", limit)),
    }
}

fn width(panel: &Value) -> u64 {
    panel["width"].as_u64().unwrap_or(GRID_WIDTH / 2)
}

/// Lays out the rows and their panels in order.
fn panels() -> Vec<Value> {
    let mut all = Vec::new();
    let mut y = 0;
    for row in document(PANEL_TABLE).as_array().unwrap() {
        let id = || u64::try_from(all.len()).unwrap() + 1;
        let position = json!({"h": 1, "w": GRID_WIDTH, "x": 0, "y": y});
        all.push(
            json!({"id": id(), "type": "row", "title": string_field(row, "row"), "collapsed": false,
            "gridPos": position, "panels": []}),
        );
        y += 1;
        let mut x = 0;
        for it in row["panels"].as_array().unwrap() {
            if x + width(it) > GRID_WIDTH {
                (x, y) = (0, y + PANEL_HEIGHT);
            }
            let id = u64::try_from(all.len()).unwrap() + 1;
            all.push(panel(it, id, x, y));
            x += width(it);
        }
        y += PANEL_HEIGHT;
    }
    all
}

fn variable(name: &str, title: &str, query: &str) -> Value {
    json!({"name": name, "label": title, "type": "query", "datasource": datasource(),
        "query": {"query": query, "refId": name}, "definition": query, "refresh": 2, "sort": 1,
        "multi": true, "includeAll": true, "allValue": ".*",
        "current": {"selected": true, "text": ["All"], "value": ["$__all"]}})
}

/// Returns an annotation that marks a run phase across all panels.
fn annotation(name: &str, color: &str, phase: &str) -> Value {
    let expr = format!(
        "max by (experiment, database, fault, run) (firebreak_run_phase{{OF, phase=\"{phase}\"}}) == 1"
    );
    json!({"name": name, "enable": true, "iconColor": color, "datasource": datasource(),
        "expr": expand_placeholders(&expr), "step": "15s", "titleFormat": format!("{{{{run}}}}: {name}"),
        "textFormat": "{{fault}} on {{database}}", "tagKeys": "experiment"})
}

#[test]
fn dashboard_is_up_to_date() {
    let runs_total = "firebreak_runs_total{namespace=~\"$namespace\"}";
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
            variable("database", "Database", &format!("label_values({runs_total}, database)")),
            variable("experiment", "Experiment", &format!("label_values({runs_total}, experiment)")),
        ]},
        "panels": panels(),
    });
    let text = serde_json::to_string_pretty(&dashboard).unwrap() + "\n";
    assert_up_to_date(DASHBOARD, &text);
}

/// A PromQL query, its location, and whether it must return data.
struct Query {
    location: String,
    expr: String,
    expects_data: bool,
}

/// Returns all queries of the stored dashboard, with variables expanded.
fn dashboard_queries() -> Vec<Query> {
    let dashboard: Value = serde_json::from_str(&source(DASHBOARD).text).unwrap();
    let table = document(PANEL_TABLE);
    let rows = table.as_array().unwrap().iter();
    let quiet = rows.flat_map(|row| row["panels"].as_array().unwrap());
    let quiet: Vec<&str> =
        quiet.filter(|it| it["quiet"] == true).map(|it| string_field(it, "title")).collect();
    let mut all = Vec::new();
    for panel in dashboard["panels"].as_array().unwrap() {
        let title = string_field(panel, "title");
        for target in panel["targets"].as_array().into_iter().flatten() {
            all.push(Query {
                location: format!("panel {title:?}"),
                expr: expand_variables(string_field(target, "expr")),
                expects_data: !quiet.contains(&title),
            });
        }
    }
    for annotation in dashboard["annotations"]["list"].as_array().unwrap() {
        all.push(Query {
            location: format!("annotation {}", annotation["name"]),
            expr: expand_variables(string_field(annotation, "expr")),
            expects_data: annotation["name"] == "fault active",
        });
    }
    all
}

/// Expands variables as Grafana does when "All" is selected.
fn expand_variables(expr: &str) -> String {
    let variables = [
        ("$__rate_interval", "1m"),
        ("$__range", "6h"),
        ("$namespace", ".*"),
        ("$database", ".*"),
        ("$experiment", ".*"),
    ];
    let query =
        variables.iter().fold(expr.to_owned(), |expr, (name, value)| expr.replace(name, value));
    assert!(!query.contains('$'), "{query}");
    query
}

/// Returns the queries of all alerting and recording rules.
fn rule_queries() -> Vec<Query> {
    let files = ["rules.yaml", "former-names.yaml"];
    let rules = files.map(|it| rules_of(&format!("manifests/monitoring/{it}")));
    let rules = rules.concat().into_iter().map(|rule| {
        let name = rule["alert"].as_str().or(rule["record"].as_str());
        Query {
            location: name.unwrap().to_owned(),
            expr: string_field(&rule, "expr").to_owned(),
            expects_data: false,
        }
    });
    rules.collect()
}

/// Returns all PromQL queries in `docs`. Upper-case words are placeholders for the reader's own
/// names.
fn doc_queries() -> Vec<Query> {
    let mut all = Vec::new();
    for page in sources("docs") {
        let blocks = page.text.split("```promql\n").skip(1);
        for block in blocks.filter_map(|it| it.split_once("```")) {
            let queries = block.0.split("\n\n").filter(|it| !it.trim().is_empty());
            all.extend(queries.map(|query| Query {
                location: page.path.clone(),
                expr: query.to_owned(),
                expects_data: false,
            }));
        }
    }
    all
}

/// Records a sample for each metric that does not belong to an experiment. Can be called
/// repeatedly.
fn record_process_metrics(metrics: &Metrics) {
    let is_process_metric = |row: &FamilyInfo| {
        row.kind != MetricKind::ByLeader && row.labels.first() != Some(&"namespace")
    };
    let families = FAMILIES.iter().zip(Family::ALL);
    for (row, family) in families.filter(|(row, _)| is_process_metric(row)) {
        let labels = row.labels.iter().map(|label| match *label {
            "enforcement" => "Deny",
            other => other,
        });
        let labels: Vec<&str> = labels.collect();
        metrics.set(*family, &labels, 1.0);
    }
}

/// Records the runs of two experiments: one passed, one aborted, and one still open.
fn record_runs(metrics: &Metrics) {
    let passes = collect_samples(
        &mut Simulation::new(Fault::Kill, PreRunBackup::Never),
        &[],
        &experiment_labels("pod-kill", "PodKill"),
    );
    let breach =
        Event { phase: RunPhase::Active, after: seconds(10), action: "probe bad".to_owned() };
    let aborted = collect_samples(
        &mut Simulation::new(Fault::Delay, PreRunBackup::Never),
        &[breach],
        &experiment_labels("delay", "NetworkDelay"),
    );
    metrics.record(&passes);
    metrics.record(&aborted);
    for family in [Family::Detection, Family::RoleChangeTime, Family::ProbeRequests, Family::Faults]
    {
        let mut samples = zero_init::experiment_zeros(&experiment_labels("pod-kill", "PodKill"));
        samples.retain(|it| it.family == family);
        for it in &mut samples {
            it.number = 3.0;
        }
        metrics.record(&samples);
    }
    metrics.record(&gauge_samples());
}

/// Returns the gauge values while a run is open.
fn gauge_samples() -> Vec<Sample> {
    let now = Timestamp::now();
    let spec: ExperimentRunSpec = serde_json::from_value(json!({"experiment": "pod-kill",
        "frozen": {"hypothesis": "the database stays available", "database": {"kind": "Cluster", "name": "pg"},
            "native": {"podDelete": {}}}}))
    .unwrap();
    let status = |value: Value| -> ExperimentRunStatus { serde_json::from_value(value).unwrap() };
    let open = status(json!({"phase": "Active", "since": now, "faultEndsAt": now,
        "watch": {"lastSample": now}}));
    let closed = status(json!({"phase": "Closed", "since": now, "outcome": "Passed",
        "reason": "Recovered", "score": 100, "recovery": {"clockStart": now, "deadline": now,
            "seconds": {"low": 1, "high": 20}}}));
    let runs = [("pod-kill-2", &open), ("pod-kill-1", &closed)]
        .map(|(name, status)| RunGaugeInput { namespace: "db", name, spec: &spec, status });
    let experiment_status: SanctionedExperimentStatus =
        serde_json::from_value(json!({"nextTicks": [now, now], "lastHandledTick": now})).unwrap();
    let experiment = ExperimentGaugeInput {
        whose: ExperimentLabels::new("db", "pod-kill", spec.frozen.as_deref()),
        made: now,
        suspended: false,
        scenario: Some("pod_kill".to_owned()),
        status: experiment_status,
        target: Some(TargetGaugeInput {
            healthy: 3,
            minimum: 2,
            desired: 3,
            lag: Some(0.5),
            backup: Some(now),
        }),
    };
    let mut all = experiment_gauges(&[experiment], &runs);
    all.extend(emergency_stop_gauges(Some(&[now])));
    let probes = [(Family::ProbeSuccess, "writes"), (Family::ProbeLatency, "0.99")];
    let labels = ["db", "pod-kill", "Cluster db/pg", "PodKill", "pod-kill-2"];
    all.extend(probes.map(|(family, last)| Sample {
        family,
        labels: labels.iter().chain([&last]).map(|it| (*it).to_owned()).collect(),
        number: 1.0,
    }));
    all.push(Sample {
        family: Family::Reservations,
        labels: ["Cluster db/pg", "Confirmed"].map(str::to_owned).to_vec(),
        number: 1.0,
    });
    all
}

#[test]
#[ignore = "needs prometheus"]
fn dashboard_alert_and_doc_queries_succeed_in_prometheus() {
    let metrics = Arc::new(Metrics::default());
    let metrics_port = serve_metrics(&metrics);
    let mut prometheus = Prometheus::start(metrics_port);
    record_process_metrics(&metrics);
    metrics.record(&zero_init::global_zeros());
    for (name, fault) in [("pod-kill", "PodKill"), ("delay", "NetworkDelay")] {
        metrics.record(&zero_init::experiment_zeros(&experiment_labels(name, fault)));
    }
    // A counter only shows an increase if it was scraped at zero first.
    prometheus.wait_for_data("count_over_time(firebreak_leader[1m]) > 1");
    record_process_metrics(&metrics);
    record_runs(&metrics);
    prometheus.wait_for_data("sum(firebreak_runs_total) > 1");
    let all = [dashboard_queries(), rule_queries(), doc_queries()];
    assert!(all.iter().all(|it| it.len() > 10));
    let mut failures = failed_queries(&prometheus, &all);
    // On a busy machine a scrape can be late, which briefly leaves no data.
    for _ in 0..20 {
        if failures.is_empty() {
            break;
        }
        sleep(Duration::from_millis(500));
        failures = failed_queries(&prometheus, &all);
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    let rules = prometheus.get("/api/v1/rules").unwrap();
    let groups = rules["data"]["groups"].as_array().unwrap().iter();
    let rules = groups.flat_map(|it| it["rules"].as_array().unwrap());
    let failing = rules.filter(|it| it["health"] == "err");
    assert_eq!(failing.count(), 0);
}

/// Returns a message for each query that fails or lacks the expected data.
fn failed_queries(prometheus: &Prometheus, all: &[Vec<Query>]) -> Vec<String> {
    let each = all.iter().flatten().filter_map(|it| {
        let error = match prometheus.query(&it.expr) {
            Ok(series) if series.is_empty() && it.expects_data => "no data".to_owned(),
            Ok(series) if it.expects_data && series.iter().all(is_nan) => {
                "all values are NaN".to_owned()
            }
            Ok(_) => return None,
            Err(error) => error,
        };
        Some(format!("{}: {error}\n{}", it.location, it.expr))
    });
    each.collect()
}

fn is_nan(series: &Value) -> bool {
    series["value"][1] == "NaN"
}

#[test]
#[ignore = "needs promtool"]
fn promtool_accepts_the_metrics_exposition() {
    let metrics = Metrics::default();
    for (family, row) in Family::ALL.iter().zip(FAMILIES) {
        metrics.set(*family, row.labels, 1.0);
    }
    let exposition = metrics.encode();
    assert!(FAMILIES.iter().all(|it| exposition.contains(it.name)));
    promtool(&["check", "metrics"], &exposition);
}

#[test]
fn every_queried_metric_is_exported() {
    let names: Vec<&str> = FAMILIES.iter().map(|it| it.name).collect();
    for it in [dashboard_queries(), rule_queries(), doc_queries()].iter().flatten() {
        let tokens = it.expr.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        for token in tokens.filter(|it| it.starts_with("firebreak_")) {
            let endings = ["_bucket", "_sum", "_count"];
            let family = endings.iter().find_map(|end| token.strip_suffix(end));
            let exported = names.contains(&token) || family.is_some_and(|it| names.contains(&it));
            assert!(exported, "{}: metric {token} is not exported", it.location);
        }
    }
}
