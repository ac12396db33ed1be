//! `firebreak report`: the report of one run or of a period, as HTML, Markdown, JSON or JUnit.

pub(crate) mod chart;
pub(crate) mod figures;
pub(crate) mod run;
pub(crate) mod coverage;
pub(crate) mod period;
mod fleet;

use std::io::{IsTerminal as _, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use clap::{ArgGroup, Args, ValueEnum};
use jiff::Timestamp;
use kube::api::{ApiResource, DynamicObject};
use kube::{Api, Client};
use serde_json::{Value, json};

use crate::api::experiment::ExperimentRun;
use crate::base::advice::Destination;
use crate::base::calendar::parse_own_duration;
use crate::base::object::Object;
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::lookup::{
    NamespacedName, NotFound, explain_not_installed, list_visible, with_timeout,
};
use crate::cli::inputs::manifest::ManifestSet;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::records::Records;
use crate::cli::inputs::scenarios::read_scenarios;
use crate::cli::inputs::team;
use crate::cli::report;
use crate::cli::report::templates;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::model::inventory::Inventory;
use crate::run::history::HISTORY_PAGE;
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::RUN_KIND;
use period::Period;

/// Arguments of `report`.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("subject").required(true).args(["run", "since"])))]
pub(crate) struct ReportArgs {
    /// Run to report, as NAME or NAMESPACE/NAME
    #[arg(conflicts_with = "scenarios")]
    run: Option<String>,
    /// Report this last period instead, such as 90d
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration)]
    since: Option<Duration>,
    /// Namespace of the run, or the only namespace to report the period of
    #[arg(long, short)]
    namespace: Option<String>,
    /// JSON file with disaster recovery scenarios, to also list those without an experiment
    #[arg(long, value_name = "FILE")]
    scenarios: Option<PathBuf>,
    /// File to write. Defaults to standard output, or to a new file if that is a terminal and the
    /// format is HTML
    #[arg(long, short)]
    file: Option<PathBuf>,
    /// Output format. Defaults to that of the extension of --file, or else to html
    #[arg(long, short = 'o', visible_alias = "output", value_enum)]
    format: Option<ReportFormat>,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Time of the report, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum ReportFormat {
    Html,
    Markdown,
    Json,
    Junit,
}

impl ReportFormat {
    fn of(file: &Path) -> anyhow::Result<Self> {
        let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
        Ok(match extension.to_str().unwrap_or_default() {
            "html" | "htm" => Self::Html,
            "md" => Self::Markdown,
            "json" => Self::Json,
            "xml" => Self::Junit,
            _ => bail!(
                "{}: unknown report format, expected the extension .html, .md, .json or .xml",
                file.display()
            ),
        })
    }
}

/// A report, and what only its HTML form needs.
pub(crate) struct Report {
    /// Name of its templates.
    kind: &'static str,
    data: Value,
    chart: Value,
    /// The data of a period, from which a fleet assesses the risks again with all its clusters.
    inputs: Option<(Inventory, Records, Destination)>,
    /// Whether it shows the example data of the demo.
    pub(crate) is_example: bool,
}

impl Report {
    pub(crate) fn of_run(run: &StoredRun, now: Timestamp) -> Self {
        Self {
            kind: "run",
            data: run::run_report(run, now),
            chart: chart::timeline(&run.status, now),
            inputs: None,
            is_example: false,
        }
    }

    /// Returns the report of a rehearsal, which is that of a run on its twin. `facts` has what only a rehearsal has.
    pub(crate) fn of_rehearsal(run: &StoredRun, facts: Value, now: Timestamp) -> Self {
        let mut report = Self::of_run(run, now);
        let data = &mut report.data;

        // A rehearsal has no probes, so it does not list what other ones would measure.
        data["notMeasured"] = Value::Null;
        data["checksTitle"] = "Checks of the twin".into();
        data["run"]["fault"] = facts["action"].clone();
        if let Some(figures) = data["figures"].as_array_mut() {
            figures.retain(|figure| !figure["text"].is_null());
            for figure in figures.iter_mut().filter(|figure| figure["key"] == "recoveryTime") {
                if facts["action"] == "Update" {
                    figure["name"] = "Rollout time".into();
                }
            }
        }
        data["rehearsal"] = facts;
        report
    }

    /// Returns the name and the text of each figure that was measured.
    pub(crate) fn measured_figures(&self) -> impl Iterator<Item = (&str, &str)> {
        let figures = self.data["figures"].as_array().into_iter().flatten();
        figures.filter_map(|figure| figure["name"].as_str().zip(figure["text"].as_str()))
    }

    pub(crate) fn of_period(period: &Period<'_>) -> Self {
        let runs = period.records.history().into_iter().map(|it| it.0);
        Self {
            kind: "period",
            data: period.report(),
            chart: chart::trend(runs.filter(|it| period.has_run(it))),
            inputs: None,
            is_example: false,
        }
    }

    /// Names the cluster that the report is about.
    pub(crate) fn in_cluster(mut self, name: &str) -> Self {
        self.data["cluster"] = json!(name);
        self
    }

    pub(crate) fn render(&self, format: ReportFormat) -> anyhow::Result<String> {
        self.render_part(format, None)
    }

    /// Returns a message for everything that could not be read.
    fn gaps(&self) -> impl Iterator<Item = &str> {
        self.data["gaps"].as_array().into_iter().flatten().filter_map(Value::as_str)
    }

    fn outcome(&self) -> Outcome {
        Outcome::from_counts(0, self.gaps().count())
    }

    /// Renders a whole document, or the part for one cluster in the report of a fleet.
    fn render_part(&self, format: ReportFormat, cluster: Option<&str>) -> anyhow::Result<String> {
        let template = match format {
            ReportFormat::Html => format!("reports/{}.html", self.kind),
            ReportFormat::Markdown => format!("reports/{}.md.jinja", self.kind),
            ReportFormat::Junit => "reports/junit.xml".to_owned(),
            ReportFormat::Json => {
                let mut json = Vec::new();
                report::write(&mut json, &self.data)?;
                return Ok(String::from_utf8(json)?);
            }
        };
        let context = json!({"report": self.data, "chart": self.chart, "now": self.data["generated"],
            "example": self.is_example, "cluster": cluster, "release": env!("CARGO_PKG_VERSION")});
        templates::render(&template, &context)
    }

    /// Writes the report in the format of a file's extension.
    pub(crate) fn save(&self, file: &Path) -> anyhow::Result<()> {
        save(file, &self.render(ReportFormat::of(file)?)?)
    }
}

/// Parses the path of a report, which must have a known extension and an existing directory.
pub(crate) fn parse_report_path(text: &str) -> anyhow::Result<PathBuf> {
    let path = PathBuf::from(text);
    ReportFormat::of(&path)?;
    match path.parent().filter(|it| !it.as_os_str().is_empty() && !it.is_dir()) {
        Some(missing) => bail!("directory {} does not exist", missing.display()),
        None => Ok(path),
    }
}

fn save(file: &Path, text: &str) -> anyhow::Result<()> {
    std::fs::write(file, text).with_context(|| format!("failed to write {}", file.display()))
}

/// Gets a run from the API server.
pub(crate) async fn get_run(client: &Client, name: &NamespacedName) -> anyhow::Result<StoredRun> {
    let Some(run) = find_run(client, name).await? else {
        let existing: Vec<ExperimentRun> = list_visible(client, &name.namespace).await?;
        return Err(run_not_found(name, existing.iter().map(NamespacedName::from_object)));
    };
    Ok(run)
}

/// Gets a run, together with the object as it is stored.
pub(crate) async fn find_run(
    client: &Client,
    name: &NamespacedName,
) -> anyhow::Result<Option<StoredRun>> {
    let resource = ApiResource::erase::<ExperimentRun>(&());
    let runs: Api<DynamicObject> = Api::namespaced_with(client.clone(), &name.namespace, &resource);
    let found = with_timeout(runs.get_opt(&name.name)).await.map_err(explain_not_installed)?;
    let read = |mut run: DynamicObject| {
        run.types.get_or_insert_with(kube::core::TypeMeta::resource::<ExperimentRun>);
        StoredRun::read(Object::new(serde_json::to_value(run)?)?)
            .map_err(|error| anyhow!("{name}: {error}"))
    };
    found.map(read).transpose()
}

fn run_not_found(
    name: &NamespacedName,
    existing: impl Iterator<Item = NamespacedName>,
) -> anyhow::Error {
    let error = name.not_found("run", existing);
    NotFound(format!("{error}; a run that was pruned appears only in `firebreak report --since`"))
        .into()
}

impl ReportArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let format = self.format()?;
        let now = self.now.unwrap_or_else(Timestamp::now);
        let report = self.read(now)?;
        self.deliver(&report.render(format)?, now, out)?;
        Ok(report.outcome())
    }

    fn format(&self) -> anyhow::Result<ReportFormat> {
        match (self.format, &self.file) {
            (Some(format), _) => Ok(format),
            (None, Some(file)) => ReportFormat::of(file),
            (None, None) => Ok(ReportFormat::Html),
        }
    }

    fn read(&self, now: Timestamp) -> anyhow::Result<Report> {
        let report = match &self.run {
            Some(name) => Report::of_run(&self.read_run(name)?, now),
            None => self.period_report(now)?,
        };
        for gap in report.gaps() {
            print_diagnostic(&format!("the report is incomplete: {gap}"));
        }
        let cluster = if self.cluster.world.is_empty() {
            let live = &self.cluster.live;
            live.describe()?
        } else {
            format!("recorded in {}", self.cluster.world.join(", "))
        };
        Ok(report.in_cluster(&cluster))
    }

    /// Writes a rendered report to its file, or to `out`.
    fn deliver(&self, text: &str, now: Timestamp, out: &mut dyn Write) -> anyhow::Result<()> {
        let is_unreadable = self.format()? == ReportFormat::Html && std::io::stdout().is_terminal();
        let default =
            || PathBuf::from(format!("firebreak-report-{}.html", now.strftime("%Y%m%d-%H%M%S")));
        match self.file.clone().or_else(|| is_unreadable.then(default)) {
            Some(file) => {
                save(&file, text)?;
                writeln!(out, "wrote {}", file.display())?;
            }
            None => out.write_all(text.as_bytes())?,
        }
        Ok(())
    }

    fn read_run(&self, name: &str) -> anyhow::Result<StoredRun> {
        let namespace = self.namespace.as_deref();
        if self.cluster.is_live()? || self.cluster.world.is_empty() {
            return self.cluster.live.try_with_client(async |client| {
                get_run(&client, &NamespacedName::parse(name, namespace, &client)?).await
            });
        }
        let name = NamespacedName::parse_with_default(name, namespace, "default")?;
        let records = Records::read(&self.cluster, &[RUN_KIND], "")?;
        let existing = records.runs.iter().map(|it| NamespacedName {
            namespace: it.summary.namespace.clone(),
            name: it.summary.name.clone(),
        });
        let found = records.run(&name.to_string()).map(|it| it.stored.clone());
        found.ok_or_else(|| run_not_found(&name, existing))
    }

    fn period_report(&self, now: Timestamp) -> anyhow::Result<Report> {
        let scenarios = self.scenarios.as_deref().map(read_scenarios).transpose()?;
        let requested = self.namespace.as_deref();
        let cluster = self.cluster.for_team_records(requested)?;
        let namespace = requested.or(cluster.live.team()).unwrap_or_default();
        let mut records = Records::read(&cluster, &[RUN_KIND, KIND, HISTORY_PAGE], namespace)?;
        records.gaps.extend(cluster.live.team().map(team::gap));
        let (inventory, policies) = if self.cluster.world.is_empty() {
            let state = cluster.live.read(true)?;
            (state.cluster.inventory(), state.permitted)
        } else {
            self.cluster.read(&mut ManifestSet::default(), true)?
        };
        if !namespace.is_empty() && inventory.unavailable().is_none() && records.runs.is_empty() {
            crate::cli::commands::databases::select(&inventory, Some(namespace), None)?;
        }
        let inventory = policies.isolate(&inventory);
        let destination = self.cluster.destination();
        let mut report = Report::of_period(&Period {
            destination: &destination,
            since: now.checked_sub(self.since.unwrap_or_default()).unwrap_or(Timestamp::UNIX_EPOCH),
            until: now,
            namespace,
            records: &records,
            inventory: &inventory,
            objects: policies.found.iter().collect(),
            scenarios: scenarios.as_ref().map_or(&[], |it| &it.scenarios),
        });
        report.inputs = Some((inventory, records, destination));
        Ok(report)
    }
}

impl HasInputs for ReportArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs { as_of: Some(&mut self.now), ..Inputs::of_cluster(&mut self.cluster, None) }
    }
}
