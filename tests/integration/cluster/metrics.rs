//! Generates the metrics reference page, and looks up values in a metrics exposition for other
//! tests.

use std::fs;

use firebreak::cluster::telemetry::metrics::table::{FamilyInfo, MetricKind};
use firebreak::cluster::telemetry::metrics::{FAMILIES, metrics};

use crate::support::source::{root, source};

const PAGE: &str = "docs/reference/metrics.md";
const BEGIN: &str = "<!-- families -->\n";
const END: &str = "<!-- end -->\n";

fn table_row(row: &FamilyInfo) -> String {
    let kind = match row.kind {
        MetricKind::Counter => "counter",
        MetricKind::Gauge => "gauge",
        MetricKind::ByLeader => "gauge of the leader",
        MetricKind::Histogram(_) => "histogram",
    };
    let labels: Vec<String> = row.labels.iter().map(|it| format!("`{it}`")).collect();
    format!("| `{}` | {kind} | {} | {} |\n", row.name, labels.join(", "), row.help)
}

#[test]
fn metrics_reference_lists_every_family() {
    let page = source(PAGE).text;
    let (before, rest) = page.split_once(BEGIN).unwrap();
    let (_, after) = rest.split_once(END).unwrap();
    let head = "| family | kind | labels | meaning |\n|---|---|---|---|\n";
    let rows: String = FAMILIES.iter().map(table_row).collect();
    let generated = format!("{before}{BEGIN}{head}{rows}{END}{after}");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(root().join(PAGE), &generated).unwrap();
    }
    assert!(source(PAGE).text == generated, "{PAGE} is out of date; regenerate it with UPDATE=1");
}

/// Returns the value of `series` in a metrics exposition, or 0 if it is absent.
pub(crate) fn metric_value(exposition: &str, series: &str) -> f64 {
    let found = exposition.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' '));
    found.map_or(0.0, |number| number.parse().unwrap())
}

#[test]
fn metric_value_matches_the_complete_series_name() {
    let exposition = "a_total{x=\"1\"} 2\na_total 5\n";
    assert_eq!(metric_value(exposition, "a_total").to_string(), "5");
    assert_eq!(metric_value(exposition, "a_total{x=\"1\"}").to_string(), "2");
    assert_eq!(metric_value(exposition, "a_tot").to_string(), "0");
    // The metrics are process-wide, so they may include samples from other tests.
    assert!(metrics().encode().is_empty() || metrics().encode().contains("# HELP firebreak_"));
}
