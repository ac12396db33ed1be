//! `firebreak status RUN`: one run in full.

use std::io::Write;

use kube::Client;
use kube::ResourceExt as _;
use serde::Serialize;
use serde_json::Value;

use super::RunRow;
use crate::api::experiment::ExperimentRun;
use crate::api::experiment::clients::ClientsStatus;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::base::identity::{self, APPROVER, REQUESTER};
use crate::base::object::Object;
use crate::cli::commands::report::figures::{figures, not_measured};
use crate::cli::commands::report::find_run;
use crate::cli::inputs::lookup::{NamespacedName, list_visible};
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::Format;
use crate::cli::terminal::columns::columns;
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cluster::k8s::stored_runs::{StoredRun, approval_request};
use crate::model::redact::Redactor;
use crate::run::availability;
use crate::run::narrative::{Narrative, is_remark};

/// Output of `status RUN --format json`.
#[derive(Serialize)]
struct RunReport<'a> {
    version: &'static str,
    cluster: &'a str,
    run: RunRow,
    spec: &'a ExperimentRunSpec,
    status: &'a ExperimentRunStatus,
    requester: Option<&'a str>,
    #[serde(skip)]
    described_requester: Option<String>,
    approver: Option<&'a str>,
    exemptions: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    clients: Option<&'a ClientsStatus>,
    #[serde(skip)]
    stored: &'a StoredRun,
}

impl RunRow {
    /// Formats the outcome, with what the run does not show.
    pub(super) fn qualified_outcome(&self) -> Option<String> {
        let outcome = self.outcome?;
        let mut remarks = Vec::new();
        if self.verified == Some(false) {
            remarks.push("not verified");
        }
        if self.is_unmeasured {
            remarks.push(availability::NOT_MEASURED);
        }
        Some(if remarks.is_empty() {
            format!("{outcome:?}")
        } else {
            format!("{outcome:?} ({})", remarks.join(", "))
        })
    }
}

/// Returns the namespace and name of an open run, and its phase as people read it.
pub(super) fn open_phase(run: &ExperimentRun) -> Option<((String, String), String)> {
    let status = run.status.as_ref().filter(|status| status.phase != RunPhase::Closed)?;
    Some(((run.namespace()?, run.name_any()), Narrative::new(&run.spec, status).phase()))
}

pub(super) async fn show(
    client: &Client,
    cluster: &str,
    name: &NamespacedName,
    format: Format,
    out: &mut dyn Write,
) -> anyhow::Result<()> {
    let Some(stored) = find_run(client, name).await? else {
        let existing: Vec<ExperimentRun> = list_visible(client, &name.namespace).await?;
        return Err(name.not_found("run", existing.iter().map(NamespacedName::from_object)));
    };
    let run: ExperimentRun = serde_json::from_value(stored.object.value().clone())?;
    let report = RunReport {
        version: VERSION,
        cluster,
        run: RunRow::from(&run),
        spec: &run.spec,
        requester: run.annotations().get(REQUESTER).map(String::as_str),
        described_requester: identity::requester(&stored.object),
        approver: run.annotations().get(APPROVER).map(String::as_str),
        status: &stored.status,
        exemptions: stored.exemptions(),
        clients: stored.status.clients.as_ref(),
        stored: &stored,
    };
    match format {
        Format::Json => report::write(out, &report.without_credentials()?),
        Format::Text => Ok(write!(out, "{}", sanitize_text(&report.render()))?),
    }
}

impl RunReport<'_> {
    /// Returns the JSON. The run has copies of its experiment and of its chaos object, whose headers, commands and
    /// queries may hold credentials.
    fn without_credentials(&self) -> serde_json::Result<Value> {
        let mut report = serde_json::to_value(self)?;
        let redactor = Redactor::default();

        if let Ok(experiment) = self.stored.frozen_object() {
            let mut spec = redactor.object(&experiment).into_value()["spec"].take();
            // The text of the report has the hypothesis too.
            spec["hypothesis"] = report["spec"]["frozen"]["hypothesis"].take();
            report["spec"]["frozen"] = spec;
        }

        if let Some(manifest) = report.pointer_mut("/status/chaosObject/object")
            && let Ok(chaos) = Object::new(manifest.take())
        {
            *manifest = redactor.object(&chaos).into_value();
        }
        Ok(report)
    }

    fn render(&self) -> String {
        let status = self.status;
        let narrative = self.stored.narrative();
        let checks = narrative.checks().into_iter().filter(|check| !is_remark(check));
        let checks = checks.map(|check| {
            let result = narrative.result_name(&check).to_owned();
            [String::new(), check.name, result, check.seen]
        });
        let figures = figures(self.stored);
        let unmeasured = not_measured(status, &figures).map(|line| format!("  {line}\n"));
        let figures = figures.into_iter().filter_map(|figure| {
            let result = figure.met.map(|met| if met { "Met" } else { "Missed" });
            let target = figure.target.map(|target| format!("target: {target}"));
            let [result, target] =
                [result.map(str::to_owned), target].map(Option::unwrap_or_default);
            Some([String::new(), figure.name.to_owned(), figure.text?, target, result])
        });
        let timeline = status.timeline.iter().map(|entry| {
            let at = format!("{:.1}", entry.at.0);
            let phase = narrative.phase_name(entry.phase);
            [String::new(), at, phase, narrative.event(entry)]
        });
        let figures = columns(&figures.collect::<Vec<_>>()) + &unmeasured.unwrap_or_default();
        let sections = [
            (narrative.checks_title(), columns(&checks.collect::<Vec<_>>())),
            ("Measurements", figures),
            ("Timeline", columns(&timeline.collect::<Vec<_>>())),
        ];
        let sections = sections.iter().filter(|(_, rows)| !rows.is_empty());
        let sections = sections.map(|(title, rows)| format!("\n{title}:\n{rows}"));
        [columns(&self.summary())].into_iter().chain(sections).collect()
    }

    /// Returns the facts that are known, each with its label.
    fn summary(&self) -> Vec<[String; 2]> {
        let run = &self.run;
        let status = self.status;
        let frozen = self.spec.frozen.as_deref();
        let recovery = status.recovery.as_ref();
        let target = frozen.and_then(|it| it.subject());
        let breaches = status.watch.iter().flat_map(|it| &it.breaches);
        let breaches: Vec<String> =
            breaches.map(|it| format!("{}: {}", it.reason, it.seen)).collect();
        let approver = identity::describe(self.approver, self.spec.approved_by.as_deref());
        let request = approval_request(status).map(|text| text.replace('\n', "; "));
        let chaos = status
            .chaos_object
            .as_ref()
            .map(|object| format!("{} {}/{}", object.kind, object.namespace, object.name));
        let facts = [
            ("Run", Some(format!("{}/{}", run.namespace, run.name))),
            ("Cluster", Some(self.cluster.to_owned())),
            ("Experiment", Some(run.experiment.clone())),
            ("Hypothesis", frozen.map(|it| it.hypothesis.clone())),
            ("Target", target.map(|it| format!("{} {}", it.kind, it.name))),
            ("Dry run", run.dry_run.then(|| "yes".to_owned())),
            ("Requested by", self.described_requester.clone()),
            ("Approved by", approver),
            ("Exemptions", Some(self.exemptions.join(", "))),
            ("Created", run.created.map(|it| it.to_string())),
            ("Phase", Some(self.stored.narrative().phase())),
            ("Outcome", run.qualified_outcome()),
            ("Reason", run.reason.clone()),
            ("Message", request.or_else(|| run.message.clone())),
            ("Pods", Some(run.targets.join(", "))),
            ("Chaos object", chaos),
            ("Backup", status.backup.as_ref().and_then(|it| it.name.clone())),
            ("Injected", status.injected_at.map(|it| format!("{:.1}", it.0))),
            (
                if run.verified == Some(true) { "Evidence" } else { "Not verified" },
                status.injection.as_ref().map(|it| it.evidence.clone()),
            ),
            ("Fault ends", status.fault_ends_at.map(|it| format!("{:.1}", it.0))),
            ("Breaches", Some(breaches.join("; "))),
            ("Not recovered", recovery.map(|it| it.missing.join("; "))),
            ("Score", status.score.map(|it| it.to_string())),
        ];
        let known =
            facts.into_iter().filter_map(|(label, value)| Some([format!("{label}:"), value?]));
        known.filter(|[_, value]| !value.is_empty()).collect()
    }
}
