//! Maps the path of an authorized request to its response.

use axum::http::StatusCode;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::params::Params;
use super::server::Console;
use super::source::Snapshot;
use super::{actions, databases, pages, what_if};
use crate::operate::status::StopRow;
use crate::operate::status::stop_authors;
use crate::policy::spec::EXEMPTION;
use crate::report::runs::period::Period;
use crate::report::runs::{Report, ReportFormat};
use crate::report::templates::{asset, render};

const HTML: &str = "text/html; charset=utf-8";
const SCRIPT: &str = "text/javascript; charset=utf-8";

/// Path, embedded file and content type of each static file.
const STATIC_FILES: [(&str, &str, &str); 4] = [
    ("style.css", "shared/style.css", "text/css; charset=utf-8"),
    ("icon.svg", "shared/icon.svg", "image/svg+xml"),
    ("htmx.js", "vendor/htmx.min.js", SCRIPT),
    ("idiomorph.js", "vendor/idiomorph-ext.min.js", SCRIPT),
];

pub(super) struct Reply {
    pub(super) status: StatusCode,
    pub(super) content_type: &'static str,
    /// Set for a download.
    pub(super) file_name: Option<&'static str>,
    pub(super) body: String,
}

impl Reply {
    fn new(status: StatusCode, content_type: &'static str, body: anyhow::Result<String>) -> Self {
        let (status, content_type, body) = match body {
            Ok(body) => (status, content_type, body),
            Err(error) => (
                StatusCode::INTERNAL_SERVER_ERROR,
                "text/plain; charset=utf-8",
                format!("{error:#}\n"),
            ),
        };
        Self {
            status,
            content_type,
            file_name: None,
            body,
        }
    }
}

pub(super) fn route(console: &Console, path: &str, is_post: bool, params: &Params) -> Reply {
    if let Some((_, file, content_type)) = STATIC_FILES.iter().find(|it| it.0 == path) {
        let text = asset(file).unwrap_or_default();
        return Reply::new(StatusCode::OK, content_type, Ok(text.to_owned()));
    }
    let (source, snapshot) = (&console.source, &console.source.snapshot());
    let is_example = !source.examples.is_empty();
    if let Some(mut report) = (path == "report")
        .then(|| report(snapshot, params))
        .flatten()
    {
        report.is_example = is_example;
        return Reply {
            file_name: Some("firebreak-report.html"),
            ..Reply::new(StatusCode::OK, HTML, report.render(ReportFormat::Html))
        };
    }
    let name = if path.is_empty() { "now" } else { path };
    let page = match (name, is_post) {
        ("now", false) => Some(pages::now(snapshot, params)),
        ("databases", false) => Some(databases::page(snapshot, params)),
        ("experiments", false) => Some(pages::experiments(snapshot, params)),
        ("runs", false) => Some(pages::runs(snapshot, params)),
        ("run", false) => pages::run(snapshot, params),
        ("denials", false) => Some(pages::denials(snapshot, params)),
        ("policies" | "what-if" | "what-if-policy", _) if snapshot.team.is_some() => None,
        ("policies", false) => Some(pages::policies(snapshot, params)),
        ("what-if", _) => Some(what_if::chaos(snapshot, params)),
        ("what-if-policy", _) => Some(what_if::policy(snapshot, params, &source.examples)),
        ("confirm", false) => actions::confirm(snapshot, params),
        ("result", true) => source
            .access()
            .and_then(|it| actions::execute(snapshot, params, it)),
        _ => None,
    };
    let (status, name, mut context) = match page {
        Some(page) => (StatusCode::OK, name, page),
        None => (StatusCode::NOT_FOUND, "missing", json!({})),
    };
    let common = json!({
        "page": name, "params": params, "csrf": console.csrf, "now": snapshot.now,
        "query": if is_post { String::new() } else { params.to_query() },
        "source": source.name, "example": is_example, "live": source.access().is_some(),
        "stopAuthors": stop_authors(snapshot.stops.iter()),
        "problems": snapshot.problems, "stops": snapshot.stops.iter().map(StopRow::from).collect::<Vec<_>>(),
        "webhook": source.webhook(), "team": snapshot.team, "allowed": source.allowed_actions(),
        "renderedAt": Timestamp::now().as_microsecond(),
    });
    if let (Some(context), Value::Object(common)) = (context.as_object_mut(), common) {
        context.extend(common);
    }
    Reply::new(
        status,
        HTML,
        render(&format!("console/{name}.html"), &context),
    )
}

/// Returns the report of the run `name`, or else of the period `since`.
fn report(snapshot: &Snapshot, params: &Params) -> Option<Report> {
    if params.has("name") {
        return Some(Report::of_run(
            &snapshot.records.run(params.get("name"))?.stored,
            snapshot.now,
        ));
    }
    Some(Report::of_period(&Period {
        since: params.since(snapshot.now)?,
        until: snapshot.now,
        namespace: snapshot.team.as_deref().unwrap_or_default(),
        records: &snapshot.records,
        inventory: &snapshot.view.inventory,
        objects: snapshot.policy_objects(EXEMPTION).collect(),
        scenarios: &[],
    }))
}
