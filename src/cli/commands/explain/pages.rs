//! Reads the lookup pages of the manual. A name is defined by a page, by a section, or by the first cell of a row.

use include_dir::{Dir, include_dir};

use super::{Entry, Topic};
use crate::cli::report::formats::explanations::{explanation, other_reasons};

static RUNBOOK: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/docs/runbook");

const REASONS: Topic = Topic { plural: "reasons", noun: "the reason of a denial" };
const RESULTS: Topic = Topic { plural: "results", noun: "a result in a report for CI" };
const ALERTS: Topic = Topic { plural: "alerts", noun: "an alert" };
const METRICS: Topic = Topic { plural: "metrics", noun: "a metric" };
pub(super) const OPERATORS: Topic = Topic { plural: "operators", noun: "an operator" };
pub(super) const COLUMNS: Topic =
    Topic { plural: "columns", noun: "a column of a table, or a value in one" };
pub(super) const PROJECT_KEYS: Topic =
    Topic { plural: "project-keys", noun: "a key of the project file, .firebreak.yaml" };

/// Start of the line with which a section lists its other names.
const ALIASES: &str = "Also: ";

/// A page in `docs/reference`.
struct Page {
    topic: Topic,
    file: &'static str,
    text: &'static str,
    read: fn(&Page) -> Vec<Entry>,
}

macro_rules! page {
    ($file:literal, $read:ident, $topic:expr) => {
        Page {
            topic: $topic,
            file: $file,
            text: include_str!(concat!("../../../../docs/reference/", $file)),
            read: $read,
        }
    };
}

const PAGES: [Page; 10] = [
    page!("denial-reasons.md", sections, REASONS),
    page!("findings.md", rows, Topic { plural: "findings", noun: "a finding of `risks`" }),
    page!(
        "run-outcomes.md",
        rows,
        Topic { plural: "statuses", noun: "a name in a status or an Event" }
    ),
    page!("operators.md", sections, OPERATORS),
    page!(
        "annotations.md",
        rows,
        Topic { plural: "annotations", noun: "an annotation or a label" }
    ),
    page!("columns.md", rows, COLUMNS),
    page!("metrics.md", rows, METRICS),
    page!("chart-values.md", rows, Topic { plural: "values", noun: "a value of the Helm chart" }),
    page!("configuration.md", rows, Topic { plural: "settings", noun: "a setting of the server" }),
    page!("project-file.md", rows, PROJECT_KEYS),
];

/// Returns the entries of all pages.
pub(super) fn entries() -> Vec<Entry> {
    let mut all: Vec<Entry> = PAGES.iter().flat_map(|page| (page.read)(page)).collect();
    let alerts = alerts();
    for metric in all.iter_mut().filter(|entry| entry.topic == METRICS) {
        add_series_and_alerts(metric, &alerts);
    }
    all.extend(alerts);
    all.extend(other_reasons().map(|(name, page, text)| Entry {
        name: name.to_owned(),
        aliases: Vec::new(),
        topic: RESULTS,
        text: text.replace(" *Fix:*", "\n\n*Fix:*"),
        page: format!("docs/{page}"),
    }));
    all
}

/// Returns what to do about a denial with this reason, as one line of Markdown without links.
pub(crate) fn remedy_of_denial(reason: &str) -> Option<String> {
    let text = explanation(reason)?.markdown(None);
    let (_, fix) = text.split_once("*Fix:*")?;
    Some(fix.split("\n\n").next()?.trim().replace('\n', " "))
}

/// Returns the text between each pair of backticks.
fn code_spans(text: &str) -> impl Iterator<Item = String> {
    text.split('`').skip(1).step_by(2).map(str::to_owned)
}

fn sections(page: &Page) -> Vec<Entry> {
    let mut entries = Vec::new();
    for section in page.text.split("\n## ").skip(1) {
        let (name, text) = section.split_once('\n').unwrap_or((section, ""));
        let text = text.trim();
        let (aliases, text) = match text.strip_prefix(ALIASES) {
            Some(rest) => rest.split_once('\n').unwrap_or((rest, "")),
            None => ("", text),
        };
        entries.push(Entry {
            name: name.to_owned(),
            aliases: code_spans(aliases).collect(),
            topic: page.topic,
            text: text.trim().to_owned(),
            page: format!("docs/reference/{}#{}", page.file, name.to_lowercase()),
        });
    }
    entries
}

/// Splits a row of a table. A bar within a cell is escaped.
fn cells(line: &str) -> Vec<String> {
    let line = line.trim().replace("\\|", "\0");
    let inner = line.strip_prefix('|').and_then(|rest| rest.strip_suffix('|')).unwrap_or(&line);
    inner.split('|').map(|cell| cell.trim().replace('\0', "|")).collect()
}

fn rows(page: &Page) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut header = Vec::new();
    for line in page.text.lines() {
        if !line.starts_with('|') {
            header.clear();
        } else if header.is_empty() {
            header = cells(line);
        } else {
            let cells = cells(line);
            for name in cells.first().into_iter().flat_map(|cell| code_spans(cell)) {
                entries.push(Entry {
                    aliases: aliases(&name, &header, &cells),
                    name,
                    topic: page.topic,
                    text: describe_row(&header, &cells),
                    page: format!("docs/reference/{}", page.file),
                });
            }
        }
    }
    entries
}

/// An annotation also goes by its key without the prefix, and a setting by its flag and its environment variable.
fn aliases(name: &str, header: &[String], cells: &[String]) -> Vec<String> {
    let mut aliases = Vec::from_iter(name.strip_prefix("firebreak.dev/").map(str::to_owned));
    for (heading, cell) in header.iter().zip(cells) {
        if ["flag", "variable"].iter().any(|word| heading.to_lowercase().contains(word)) {
            aliases.extend(code_spans(cell));
        }
    }
    aliases
}

/// Returns the meaning in a row, followed by a paragraph for each other cell.
fn describe_row(header: &[String], cells: &[String]) -> String {
    let mut paragraphs = Vec::new();
    for (heading, cell) in header.iter().zip(cells).skip(1).filter(|(_, cell)| !cell.is_empty()) {
        if ["meaning", "description"].contains(&heading.to_lowercase().as_str()) {
            paragraphs.insert(0, cell.clone());
        } else {
            let (initial, rest) = heading.split_at_checked(1).unwrap_or(("", heading));
            paragraphs.push(format!("{}{rest}: {cell}", initial.to_uppercase()));
        }
    }
    paragraphs.join("\n\n")
}

fn alerts() -> Vec<Entry> {
    let alert = |file: &include_dir::File<'_>| {
        let (title, text) = file.contents_utf8()?.split_once('\n')?;
        let name = title.strip_prefix("# ")?;
        Some(Entry {
            aliases: vec![name.strip_prefix("Firebreak")?.to_owned()],
            name: name.to_owned(),
            topic: ALERTS,
            text: text.trim().trim_start_matches("## Meaning").trim().to_owned(),
            page: format!("docs/runbook/{name}.md"),
        })
    };
    RUNBOOK.files().filter_map(alert).collect()
}

/// Adds the names of a histogram's series, and says which alerts have advice on a metric.
fn add_series_and_alerts(metric: &mut Entry, alerts: &[Entry]) {
    if metric.text.contains("Kind: histogram") {
        metric
            .aliases
            .extend(["bucket", "sum", "count"].map(|end| format!("{}_{end}", metric.name)));
    }
    let users = alerts.iter().filter(|alert| alert.text.contains(&metric.name));
    let commands: Vec<String> =
        users.map(|alert| format!("`firebreak explain {}`", alert.name)).collect();
    if !commands.is_empty() {
        metric.text =
            format!("{}\n\nAlerts with advice on it: {}", metric.text, commands.join(", "));
    }
}
