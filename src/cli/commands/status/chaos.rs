//! The live chaos of a cluster, whoever created it.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use serde::Serialize;

use super::notices::Notices;
use super::paused::PausedRow;
use super::table::targets;
use crate::base::advice::{Advice, Destination};
use crate::base::calendar::format_age;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::{
    Experiment, Lifetime, PodRules, StatusCheck, Tool, recorded_error, recorded_pods,
};
use crate::cli::inputs::lookup::elapsed;
use crate::cli::inputs::team;
use crate::cli::terminal::columns::{columns, qualified, table};
use crate::cli::terminal::output::TableFormat;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::created;
use crate::cluster::k8s::{chaos, watch};
use crate::guard::blast;
use crate::guard::judge::end_with_workflow;
use crate::guard::policy::{PolicySet, Violation};
use crate::model::inventory::{ClusterCache, Inventory, Origin, PodId};
use crate::run::pin::RUN_LABEL;
use crate::run::plan::OVERRUN_GRACE;
use crate::run::supervise::breach::breaches;
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::hold::SyncNotes;
use crate::run::supervise::stall::stalls;
use crate::run::supervise::stop::StopMethod;

/// A chaos object that has a fault in effect, or can still start one.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ChaosRow {
    api_version: String,
    kind: String,
    namespace: String,
    name: String,
    /// `None` if the object cannot be parsed.
    tool: Option<String>,
    state: ChaosState,
    /// Kind and name of the schedule, workflow or run that created it.
    parent: Option<String>,
    /// Pods, as `namespace/name`.
    pub(crate) targets: Vec<String>,
    /// Whether the tool has recorded the targets. Otherwise they are the pods that it may hit.
    pub(crate) targets_recorded: bool,
    created: Option<Timestamp>,
    expected_end: Option<Timestamp>,
    /// Time by which its tool should also have finished its checks and cleanup.
    #[serde(skip)]
    overdue_at: Option<Timestamp>,
    /// The tool's own error, if it last failed to inject or to recover.
    error: Option<String>,
    /// `None` if the cluster or its policies cannot be read.
    breaches: Option<Vec<BreachRow>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
enum ChaosState {
    Live,
    /// It starts runs on a schedule.
    Scheduled,
    /// It has been asked to stop.
    Stopping,
}

#[derive(Debug, Clone, PartialEq, Serialize)]
struct BreachRow {
    policy: String,
    reason: &'static str,
    message: String,
}

impl BreachRow {
    fn new(it: &Violation, destination: &Destination) -> Self {
        Self {
            policy: it.policy.clone(),
            reason: it.reason.name(),
            message: Advice::from(&it.message).and(&it.remedy).sentence(destination),
        }
    }
}

/// The live and the paused chaos, and the errors that leave them incomplete.
#[derive(Debug, Clone)]
pub(super) struct ChaosOverview {
    pub(super) live: Vec<ChaosRow>,
    pub(super) paused: Vec<PausedRow>,
    pub(super) errors: Vec<String>,
    /// The syncs that apply the paused chaos.
    pub(super) syncs: SyncNotes,
    pub(super) notices: Notices,
}

/// Returns the chaos that exists in `namespace` or targets it. If the client reads only the namespace `team`, breaches are unknown.
pub(super) async fn fetch(
    client: &Client,
    namespace: Option<&str>,
    team: Option<&str>,
    destination: &Destination,
) -> ChaosOverview {
    let chaos::ChaosListing { objects, mut errors } =
        chaos::list(&DynamicClient::new(client.clone())).await;
    errors.extend(team.map(team::gap));
    let partial = Inventory::from_objects(&objects, Origin::Recorded);
    let existing = ExistingChaos::find(objects.iter(), &partial);
    let dynamic = DynamicClient::new(client.clone());
    let (mut notices, cluster) = tokio::join!(
        Box::pin(Notices::fetch(&dynamic, &existing, namespace, &mut errors)),
        Box::pin(read_cluster(client))
    );
    if let Ok((inventory, _)) = &cluster {
        notices.find_outages(inventory, namespace, destination);
        notices.find_unlabelled(inventory, namespace);
    }

    let mut syncs = SyncNotes::default();
    let paused = existing
        .iter()
        .filter(|chaos| namespace.is_none_or(|namespace| chaos.reference().namespace == namespace))
        // Chaos Mesh counts the duration from the creation, so a restart would do nothing after that.
        .filter(|chaos| {
            expected_end(chaos, None)
                .is_none_or(|end| chaos.tool() != Some(Tool::ChaosMesh) || end > Timestamp::now())
        })
        .filter_map(|chaos| {
            PausedRow::of(chaos, &existing, destination).inspect(|_| syncs.add(chaos))
        })
        .collect();
    if !existing.iter().any(|it| it.is_active) {
        let live = Vec::new();
        return ChaosOverview { live, paused, errors, syncs, notices };
    }
    let cluster = cluster
        .inspect_err(|error| errors.push(format!("targets and breaches are unknown: {error}")));
    let (inventory, policies) = cluster.map_or((partial, None), |it| (it.0, Some(it.1)));
    let mut rows = rows(
        objects.iter(),
        &inventory,
        policies.as_ref().filter(|_| team.is_none()),
        Timestamp::now(),
        destination,
    );
    rows.retain(|row| {
        let hits = |namespace| row.targets.iter().any(|it| it.split('/').next() == Some(namespace));
        namespace.is_none_or(|it| row.namespace == it || hits(it))
    });
    ChaosOverview { live: rows, paused, errors, syncs, notices }
}

/// Describes the active chaos among `objects`. Without policies, its breaches are unknown.
pub(crate) fn rows<'a>(
    objects: impl Iterator<Item = &'a Object>,
    inventory: &Inventory,
    policies: Option<&PolicySet>,
    now: Timestamp,
    destination: &Destination,
) -> Vec<ChaosRow> {
    let existing = ExistingChaos::find(objects, inventory);
    let findings = policies.map(|policies| {
        let breaches = breaches(&existing, inventory, policies, now).into_iter();
        let stalls = stalls(&existing, now).into_iter().map(|it| (it.schedule, it.violation));
        breaches.map(|it| (it.object, it.violation)).chain(stalls).collect::<Vec<_>>()
    });
    let active = existing.iter().filter(|it| it.is_active);
    active.map(|it| row(it, &existing, inventory, findings.as_deref(), destination)).collect()
}

impl ChaosRow {
    /// Whether it only starts runs on a schedule.
    pub(crate) fn is_scheduled(&self) -> bool {
        self.state == ChaosState::Scheduled
    }

    /// Whether it is the row of this object.
    pub(crate) fn describes(&self, object: &ObjectRef) -> bool {
        self.name == object.name
            && self.namespace == object.namespace
            && self.kind == object.kind
            && self.api_version == object.api_version()
    }

    pub(crate) fn has_breaches(&self) -> bool {
        self.breaches.iter().any(|it| !it.is_empty())
    }
}

pub(crate) async fn read_cluster(client: &Client) -> Result<(Inventory, PolicySet), String> {
    let kinds = watch::read(client, &[], |_| true, ClusterCache::put).await;
    let mut cluster = ClusterCache::default();
    for watch::ListedKind { served, objects } in kinds.map_err(|error| error.to_string())? {
        match objects {
            Ok(list) => {
                cluster.replace_kind(&served.group, &served.kind, list);
            }
            Err(error) => cluster.set_list_error(&served.group, &served.kind, Some(error)),
        }
    }
    let inventory = cluster.inventory();
    if let Some(error) = inventory.unavailable() {
        return Err(error.to_owned());
    }
    let policies = watch::policies(&cluster);
    Ok((policies.isolate(&inventory).into_owned(), policies))
}

fn row<'a>(
    it: &ChaosObject<'a>,
    existing: &ExistingChaos<'a>,
    inventory: &Inventory,
    findings: Option<&[(ObjectRef, Violation)]>,
    destination: &Destination,
) -> ChaosRow {
    let object = it.object;
    let own = it.reference();
    let mut experiment = it.reading.clone().ok().flatten();
    if let Some(experiment) = &mut experiment {
        end_with_workflow(experiment, object, inventory);
    }
    let recurs = experiment.iter().any(|it| it.schedule.is_some());
    let state = match own.kind.as_str() {
        _ if StopMethod::of(it).is_requested(object) => ChaosState::Stopping,
        "Workflow" => ChaosState::Live,
        kind if recurs || kind.starts_with("Cron") => ChaosState::Scheduled,
        _ => ChaosState::Live,
    };
    let rules = PodRules::of(object);
    let own_pod = rules.map(|_| (own.namespace.as_str(), own.name.as_str()));
    let recorded = recorded_pods(object).flatten().chain(own_pod);
    let mut recorded: Vec<String> =
        recorded.map(|(namespace, name)| qualified(namespace, name)).collect();
    recorded.dedup();
    let candidates = candidates(it, experiment.as_ref(), inventory);
    let parent = existing.lineage(it).nth(1).map(ChaosObject::reference);
    let run = object.label(RUN_LABEL).map(|name| format!("ExperimentRun/{name}"));
    let expected_end = expected_end(it, experiment.as_ref());
    let error = rules.and_then(PodRules::failure).or(recorded_error(object));
    ChaosRow {
        api_version: own.api_version(),
        kind: own.kind.clone(),
        namespace: own.namespace.clone(),
        name: own.name.clone(),
        tool: it.tool().map(|tool| format!("{tool:?}")),
        state,
        parent: parent.map(|it| format!("{}/{}", it.kind, it.name)).or(run),
        targets_recorded: !recorded.is_empty(),
        targets: if recorded.is_empty() {
            let pods = candidates.iter().map(|id| inventory.pod(*id));
            pods.map(|it| qualified(&it.namespace, &it.name)).collect()
        } else {
            recorded
        },
        created: created(object),
        expected_end,
        overdue_at: expected_end
            .and_then(|end| end.checked_add(grace(it, &candidates, inventory)).ok()),
        error,
        breaches: findings.map(|all| {
            all.iter()
                .filter(|it| it.0 == *own)
                .map(|it| BreachRow::new(&it.1, destination))
                .collect()
        }),
    }
}

/// Returns the pods that chaos may hit. The replacement of an engine's victim lacks labels such as its
/// role until it is ready, so unready members count too.
fn candidates(
    chaos: &ChaosObject<'_>,
    experiment: Option<&Experiment>,
    inventory: &Inventory,
) -> BTreeSet<PodId> {
    let blast = experiment.map(|experiment| blast::measure(experiment, inventory));
    let mut pods: BTreeSet<PodId> = blast.into_iter().flat_map(|blast| blast.candidates).collect();
    if chaos.has_running_workloads() {
        let groups: BTreeSet<_> = pods.iter().map(|id| inventory.pod(*id).group).collect();
        let members = groups.into_iter().flat_map(|id| &inventory.group(id).members);
        pods.extend(members.filter(|id| !inventory.pod(**id).is_ready()));
    }
    pods
}

/// Returns the time at which chaos ends by itself, if that is known. `bounded` is its experiment with
/// the deadlines of its workflow. The steps of a workflow start at unknown times, and a ChaosEngine
/// starts with its first Job.
fn expected_end(chaos: &ChaosObject<'_>, bounded: Option<&Experiment>) -> Option<Timestamp> {
    let experiment = bounded.or(chaos.reading.as_ref().ok()?.as_ref())?;
    let Lifetime::For(lasts) = experiment.faults.iter().map(|it| it.lifetime).max()? else {
        return None;
    };
    let start = match chaos.reference().kind.as_str() {
        _ if experiment.schedule.is_some() => None,
        "Workflow" => None,
        "ChaosEngine" => {
            let jobs = chaos.workloads.iter().filter(|workload| workload.is("batch", "Job"));
            jobs.filter_map(|job| created(job)).min()
        }
        _ => created(chaos.object),
    };
    start?.checked_add(lasts).ok()
}

/// Returns the time that a tool may take after the expected end. Litmus finishes its last round, waits
/// for the victims, and checks every pod of their workloads.
fn grace(chaos: &ChaosObject<'_>, candidates: &BTreeSet<PodId>, inventory: &Inventory) -> Duration {
    if chaos.reference().kind != "ChaosEngine" {
        return OVERRUN_GRACE;
    }
    let sizes = candidates.iter().map(|id| inventory.group(inventory.pod(*id).group).size);
    let check = StatusCheck::of_engine(chaos.object.value());
    let checks = check.time_for(sizes.max().unwrap_or_default());
    OVERRUN_GRACE.saturating_add(check.limit()).saturating_add(checks)
}

/// Renders the chaos as a table, followed by the messages of its breaches.
pub(super) fn render(rows: &[ChaosRow], now: Timestamp, format: TableFormat) -> String {
    let header =
        ["CHAOS", "KIND", "TOOL", "STATE", "TARGETS", "AGE", "ENDS", "BREACHES", "PARENT", "PODS"]
            .map(str::to_owned);
    let or_none =
        |text: Option<String>| text.filter(|it| !it.is_empty()).unwrap_or_else(|| "-".to_owned());
    let cells = |row: &ChaosRow| {
        let prefix = if row.targets_recorded { "" } else { "may hit " };
        let ends = |end| {
            if end > now {
                format!("in {}", format_age(elapsed(now, end)))
            } else if row.overdue_at.is_none_or(|overdue_at| overdue_at > now) {
                "finishing".to_owned()
            } else {
                "overdue".to_owned()
            }
        };
        let reasons =
            |all: &Vec<BreachRow>| all.iter().map(|it| it.reason).collect::<Vec<_>>().join(",");
        [
            qualified(&row.namespace, &row.name),
            row.kind.clone(),
            or_none(row.tool.clone()),
            format!("{:?}", row.state),
            or_none(targets(&row.targets).map(|it| format!("{prefix}{it}"))),
            or_none(row.created.map(|it| format_age(elapsed(it, now)))),
            or_none(row.expected_end.map(ends)),
            or_none(Some(row.breaches.as_ref().map_or_else(|| "unknown".to_owned(), reasons))),
            or_none(row.parent.clone()),
            or_none(Some(row.targets.join(","))),
        ]
    };
    let lines: Vec<_> = [header]
        .into_iter()
        .chain(rows.iter().map(cells))
        .map(|row| format.cells(row, 8))
        .collect();
    let messages = rows.iter().flat_map(|row| {
        let name = qualified(&row.namespace, &row.name);
        let breaches = row.breaches.iter().flatten();
        let breaches = breaches.map(|it| format!("{}: {}", it.reason, it.message));
        let errors = row.error.iter().map(|error| format!("its tool reports: {error}"));
        breaches.chain(errors).map(move |message| [String::new(), format!("{name}: {message}")])
    });
    table(&lines) + &columns(&messages.collect::<Vec<_>>())
}
