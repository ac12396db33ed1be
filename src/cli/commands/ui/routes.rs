//! Maps the path of an authorized request to its response.

use axum::http::StatusCode;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::params::Params;
use super::server::Console;
use super::source::{Snapshot, Source};
use super::{actions, databases, drains, fleet_pages, pages, what_if};
use crate::api::policy::EXEMPTION;
use crate::api::stop::EmergencyStop;
use crate::cli::commands::report::period::Period;
use crate::cli::commands::report::{Report, ReportFormat};
use crate::cli::commands::status::{StopRow, stop_authors};
use crate::cli::inputs::fleet::Fleet;
use crate::cli::report::templates::{asset, render};

const HTML: &str = "text/html; charset=utf-8";
const TEXT: &str = "text/plain; charset=utf-8";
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
    /// Set for a redirection.
    pub(super) location: Option<String>,
    pub(super) body: String,
}

impl Reply {
    fn new(status: StatusCode, content_type: &'static str, body: anyhow::Result<String>) -> Self {
        let (status, content_type, body) = match body {
            Ok(body) => (status, content_type, body),
            Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, TEXT, format!("{error:#}\n")),
        };
        Self { status, content_type, file_name: None, location: None, body }
    }
}

/// An authorized request for a page.
#[derive(Clone, Copy)]
struct PageRequest<'a> {
    console: &'a Console,
    path: &'a str,
    is_post: bool,
    params: &'a Params,
}

/// In a fleet, the pages of each cluster are below its index, so that their relative links stay in it.
pub(super) fn route(console: &Console, path: &str, is_post: bool, params: &Params) -> Reply {
    let prefixed = path.split_once('/').and_then(|(index, rest)| {
        let index = index.parse().ok().filter(|index| *index < console.clusters.len())?;
        Some((Some(index), rest))
    });
    let (index, path) = prefixed.unwrap_or((None, path));
    if let Some((_, file, content_type)) = STATIC_FILES.iter().find(|it| it.0 == path) {
        let text = asset(file).unwrap_or_default();
        return Reply::new(StatusCode::OK, content_type, Ok(text.to_owned()));
    }
    let request = PageRequest { console, path, is_post, params };
    match (&console.fleet, index) {
        (Some(fleet), None) => route_fleet(request, fleet),
        (_, index) => route_cluster(request, index.unwrap_or(0)),
    }
}

fn route_fleet(request: PageRequest<'_>, fleet: &Fleet) -> Reply {
    let PageRequest { console, path, params, .. } = request;
    let name = if ["", "now"].contains(&path) { "clusters" } else { path };
    let is_repository = console
        .clusters
        .iter()
        .any(|cluster| cluster.source.get().is_some_and(|source| source.access().is_none()));
    let is_stop = params.get("action") == "stop-all" && !is_repository;
    let page = match (name, request.is_post) {
        ("confirm", false) if is_stop => Some(json!({"object": {}})),
        ("result", true) if is_stop => Some(actions::stop_fleet(fleet, params)),
        (_, false) => fleet_pages::page(console, None, name, params),
        (_, true) => None,
    };
    let contexts: Vec<_> = fleet.clusters.iter().map(|(name, _)| name).collect();
    let states: Vec<_> = console.clusters.iter().map(|cluster| cluster.enforcement()).collect();
    let header = json!({"contexts": contexts, "enforcements": states, "now": Timestamp::now(), "source": "All clusters",
        "live": true, "repository": is_repository, "allowed": Vec::from_iter((!is_repository).then_some("stop-all:"))});
    render_page(request, name, page, header)
}

fn route_cluster(request: PageRequest<'_>, index: usize) -> Reply {
    let PageRequest { console, path, is_post, params } = request;
    let cluster = &console.clusters[index];
    let (Ok(snapshot), Some(source)) = (&cluster.snapshot(), cluster.source.get()) else {
        let text = format!("{} is not connected; the page Clusters says why\n", cluster.name);
        return Reply::new(StatusCode::SERVICE_UNAVAILABLE, TEXT, Ok(text));
    };
    let is_example = !source.examples.is_empty();
    if let Some(mut report) = (path == "report").then(|| report(snapshot, params)).flatten() {
        report.is_example = is_example;
        let report = report.in_cluster(&source.name);
        return Reply {
            file_name: Some("firebreak-report.html"),
            ..Reply::new(StatusCode::OK, HTML, report.render(ReportFormat::Html))
        };
    }
    let name = if path.is_empty() { "now" } else { path };
    let page = match (name, is_post) {
        ("now", false) => Some(pages::now(snapshot, source, params)),
        ("databases", false) => Some(databases::table(snapshot, params)),
        ("database", false) => databases::page(snapshot, source, params),
        ("experiments", false) => Some(pages::experiments(snapshot, params)),
        ("runs", false) => Some(pages::runs(snapshot, params)),
        ("run", false) => pages::run(snapshot, params),
        ("denials", false) => Some(pages::denials(snapshot, params)),
        ("drains" | "policies" | "what-if" | "what-if-policy", _) if snapshot.team.is_some() => {
            None
        }
        ("drains", false) => Some(drains::page(snapshot, params)),
        ("policies", false) => Some(pages::policies(snapshot, params)),
        ("what-if" | "what-if-policy", _) => return route_editor(request, source, snapshot),
        ("restore", false) => databases::restore_page(snapshot, params),
        ("confirm", false) => actions::confirm(snapshot, params),
        ("result", true) => source.access().and_then(|it| actions::execute(snapshot, params, it)),
        (_, false) => fleet_pages::page(console, Some(index), name, params),
        (_, true) => None,
    };
    render_page(request, name, page, cluster_header(source, snapshot))
}

/// Shows a page of What if with the text that was last typed at its address.
fn route_editor(request: PageRequest<'_>, source: &Source, snapshot: &Snapshot) -> Reply {
    let PageRequest { path, is_post, params, .. } = request;
    let query =
        if is_post { Params::parse(params.get("address").as_bytes()) } else { params.clone() };
    let address = format!("{path}{}", query.to_query());

    let typed = if is_post {
        let typed = what_if::with_fix_applied(snapshot, params);
        source.drafts.save(&address, typed.clone());
        typed
    } else {
        source.drafts.find(&address).unwrap_or_else(|| params.clone())
    };

    // A button has sent the whole page. If the browser stayed on that request, Back would offer to send it again.
    if is_post && (params.has("judge") || params.has("fix")) {
        let redirection = Reply::new(StatusCode::SEE_OTHER, TEXT, Ok(String::new()));
        return Reply { location: Some(address), ..redirection };
    }

    let mut page = match path {
        "what-if" => what_if::chaos(snapshot, &typed),
        _ => what_if::policy(snapshot, &typed, &source.examples),
    };
    page["address"] = query.to_query().trim_start_matches('?').into();
    render_page(
        PageRequest { params: &typed, ..request },
        path,
        Some(page),
        cluster_header(source, snapshot),
    )
}

/// Returns the data of the header and the alerts on the pages of one cluster.
fn cluster_header(source: &Source, snapshot: &Snapshot) -> Value {
    let enforcement = source.enforcement(snapshot);
    let webhook = enforcement["webhook"]["state"].as_str().unwrap_or("NotVerified");

    let mut stops: Vec<StopRow> = snapshot.stops.iter().map(StopRow::from).collect();
    for object in stops.iter_mut().flat_map(|stop| &mut stop.objects) {
        object.address(&snapshot.destination);
    }

    json!({
        "now": snapshot.now, "source": source.name, "example": !source.examples.is_empty(),
        "live": source.access().is_some(), "stopAuthors": stop_authors(snapshot.stops.iter()),
        "stopTimes": stop_times(snapshot), "overrides": snapshot.view.policies.overrides(&snapshot.view.inventory, snapshot.now),
        "problems": snapshot.problems, "denialsKnown": !snapshot.records.lacks_denials(),
        "stops": stops, "destination": snapshot.destination,
        "enforcement": enforcement, "webhook": source.access().is_some().then_some(webhook),
        "team": snapshot.team, "allowed": source.allowed_actions(),
    })
}

/// Returns when each stop began, by its name.
fn stop_times(snapshot: &Snapshot) -> Value {
    let time = |stop: &EmergencyStop| {
        let created = stop.metadata.creation_timestamp.as_ref()?;
        Some((stop.metadata.name.clone()?, json!(created.0)))
    };
    Value::Object(snapshot.stops.iter().filter_map(time).collect())
}

fn render_page(request: PageRequest<'_>, name: &str, page: Option<Value>, header: Value) -> Reply {
    let (status, name, mut context) = match page {
        Some(page) => (StatusCode::OK, name, page),
        None => (StatusCode::NOT_FOUND, "missing", json!({})),
    };
    let common = json!({
        "page": name, "path": request.path, "params": request.params, "csrf": request.console.csrf,
        "query": if request.is_post { String::new() } else { request.params.to_query() },
        "inFleet": request.console.fleet.is_some(), "renderedAt": Timestamp::now().as_microsecond(),
    });
    for fields in [common, header] {
        if let (Some(context), Value::Object(fields)) = (context.as_object_mut(), fields) {
            context.extend(fields);
        }
    }
    Reply::new(status, HTML, render(&format!("console/{name}.html"), &context))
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
        destination: &snapshot.destination,
        since: params.since(snapshot.now)?,
        until: snapshot.now,
        namespace: snapshot.team.as_deref().unwrap_or_default(),
        records: &snapshot.records,
        inventory: &snapshot.view.inventory,
        objects: snapshot.policy_objects(EXEMPTION).collect(),
        scenarios: &[],
    }))
}
