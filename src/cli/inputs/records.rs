//! The runs, experiments and history of a cluster, as reports and the console read them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use anyhow::{Context as _, anyhow};
use jiff::Timestamp;
use kube::Client;
use kube::api::ListParams;

use super::cluster::{ClusterArgs, read_world};
use super::lookup::{has_status, with_timeout};
use super::manifest::ManifestReader;
use super::team;
use crate::api::experiment::sanctioned::SanctionedExperimentStatus;
use crate::api::history::database_record::DatabaseRecord;
use crate::api::history::deletion::DeletionRecord;
use crate::api::history::{DenialRecord, HistoryPageSpec, ReportedRun};
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::chaos::ReferencedObjects;
use crate::cluster::k8s::database_records;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::{self, StoredRun, firebreak_ref};
use crate::run::history::{
    DELETIONS, HISTORY_PAGE, INTERVENTIONS, RUN_REQUESTS, UNMEASURED_RUNS, read_requests,
};
use crate::run::sanctioned::RUN_KIND;
use crate::run::sanctioned::{CompiledExperiment, KIND};

/// The gap in a world without HistoryPages, such as any snapshot.
pub(crate) const NO_HISTORY: &str =
    "the files have no HistoryPages, so denials are unknown; specify --context for a live cluster";

/// Number of objects in one response to a list.
const LIST_LIMIT: u32 = 250;

pub(crate) struct RunRecord {
    pub(crate) stored: StoredRun,
    pub(crate) summary: ReportedRun,
}

pub(crate) struct ExperimentRecord {
    pub(crate) object: Arc<Object>,
    pub(crate) status: SanctionedExperimentStatus,
    /// `None` if the experiment is invalid.
    pub(crate) compiled: Option<CompiledExperiment>,
}

#[derive(Default)]
pub(crate) struct Records {
    pub(crate) runs: Vec<Arc<RunRecord>>,
    pub(crate) experiments: Vec<Arc<ExperimentRecord>>,
    /// The pages of denials and runs.
    pub(crate) pages: Vec<Arc<HistoryPageSpec>>,
    /// The runs of each page.
    archived: Vec<Arc<[ReportedRun]>>,
    /// The pages of deletions and interventions.
    pub(crate) admitted: Vec<Arc<HistoryPageSpec>>,
    /// The databases that are gone, each with its deletion.
    gone: Vec<Arc<(DatabaseRecord, DeletionRecord)>>,
    /// A message for each kind or object that could not be read.
    pub(crate) gaps: Vec<String>,
}

#[derive(Clone)]
enum Record {
    Run(Arc<RunRecord>),
    Experiment(Arc<ExperimentRecord>),
    Page(Arc<HistoryPageSpec>, Arc<[ReportedRun]>),
    Admitted(Arc<HistoryPageSpec>),
    Gone(Arc<(DatabaseRecord, DeletionRecord)>),
    Invalid(String),
}

/// Parses objects, each only once. They are identified by their addresses, and so are retained.
#[derive(Default)]
pub(crate) struct RecordParser(BTreeMap<usize, (Arc<Object>, Option<Record>)>);

/// Selects denials. An empty string matches all.
#[derive(Default)]
pub(crate) struct DenialFilter<'a> {
    pub(crate) since: Option<Timestamp>,
    /// A part of the user's name.
    pub(crate) user: &'a str,
    pub(crate) namespace: &'a str,
    pub(crate) reason: &'a str,
    pub(crate) policy: &'a str,
    pub(crate) audit: Option<bool>,
}

impl RecordParser {
    pub(crate) fn parse(&mut self, objects: impl IntoIterator<Item = Arc<Object>>) -> Records {
        let mut known = std::mem::take(&mut self.0);
        let mut records = Records::default();
        for object in objects {
            let address = Arc::as_ptr(&object).addr();
            let record = known.remove(&address).map_or_else(|| parse(&object), |it| it.1);
            match record.clone() {
                Some(Record::Run(it)) => records.runs.push(it),
                Some(Record::Experiment(it)) => records.experiments.push(it),
                Some(Record::Page(page, runs)) => {
                    records.pages.push(page);
                    records.archived.push(runs);
                }
                Some(Record::Admitted(page)) => records.admitted.push(page),
                Some(Record::Gone(database)) => records.gone.push(database),
                Some(Record::Invalid(error)) => records.gaps.push(error),
                None => {}
            }
            self.0.insert(address, (object, record));
        }
        records
    }
}

fn parse(object: &Arc<Object>) -> Option<Record> {
    let it = Some(object.reference()).filter(|it| it.group == GROUP)?;
    let record = match it.kind.as_str() {
        RUN_KIND => {
            StoredRun::read(object.as_ref().clone().without_managed_fields()).map(|stored| {
                let summary = stored.summary();
                Record::Run(Arc::new(RunRecord { stored, summary }))
            })
        }
        KIND => Ok(Record::Experiment(Arc::new(ExperimentRecord {
            object: Arc::clone(object),
            status: stored_runs::status(object),
            compiled: compile_experiment(object).ok(),
        }))),
        HISTORY_PAGE if it.name.starts_with(database_records::PREFIX) => {
            let database = DatabaseRecord::of(object.value())?;
            let deletion = database.deletion()?;
            Ok(Record::Gone(Arc::new((database, deletion))))
        }
        HISTORY_PAGE if it.name.starts_with(DELETIONS) || it.name.starts_with(INTERVENTIONS) => {
            HistoryPageSpec::read(object)
                .map(|page| Record::Admitted(Arc::new(page)))
                .map_err(|error| error.to_string())
        }
        HISTORY_PAGE => HistoryPageSpec::read(object)
            .map(|page| {
                let mut runs =
                    page.reported_runs(object.annotation(UNMEASURED_RUNS).unwrap_or_default());
                read_requests(&mut runs, object.annotation(RUN_REQUESTS).unwrap_or_default());
                Record::Page(Arc::new(page), runs.into())
            })
            .map_err(|error| error.to_string()),
        _ => return None,
    };
    Some(record.unwrap_or_else(|error| Record::Invalid(format!("failed to read {it}: {error}"))))
}

impl Records {
    /// Reads these kinds from the world, or else from the live cluster. A kind that is forbidden or
    /// not installed is a gap.
    pub(crate) fn read(
        cluster: &ClusterArgs,
        kinds: &[&str],
        namespace: &str,
    ) -> anyhow::Result<Self> {
        if !cluster.is_live()? && !cluster.world.is_empty() {
            let world = read_world(&ManifestReader::default(), &cluster.world)?.manifests;
            let objects = world.into_iter().map(|it| it.object).filter(|it| {
                let it = it.reference();
                namespace.is_empty() || it.namespace.is_empty() || it.namespace == namespace
            });
            let mut records = RecordParser::default().parse(objects.map(Arc::new));
            if kinds.contains(&HISTORY_PAGE)
                && records.pages.is_empty()
                && records.admitted.is_empty()
                && records.gone.is_empty()
            {
                records.gaps.push(NO_HISTORY.to_owned());
            }
            return Ok(records);
        }
        cluster.live.try_with_client(async |client| {
            Box::pin(Self::read_live(&client, kinds, namespace, cluster.live.team())).await
        })
    }

    async fn read_live(
        client: &Client,
        kinds: &[&str],
        namespace: &str,
        team: Option<&str>,
    ) -> anyhow::Result<Self> {
        let mut objects = Vec::new();
        let mut gaps = Vec::new();
        let mut from_events = None;
        // The history is not namespaced, but a namespace's Events stand in for it.
        let events_in = team.or((!namespace.is_empty()).then_some(namespace));
        for kind in kinds {
            let namespace = if *kind == HISTORY_PAGE { "" } else { namespace };
            let listed = list(client, kind, namespace).await;
            if let (HISTORY_PAGE, Some(namespace), Err(error)) = (*kind, events_in, &listed)
                && has_status(error, &[403])
                && let Ok(page) = team::denials(client, namespace).await
            {
                from_events = Some(Arc::new(page));
                gaps.push(format!("in namespace {namespace}, {}", team::HISTORY_GAP));
                continue;
            }
            match listed {
                Ok(listed) => objects.extend(listed),
                Err(error) if has_status(&error, &[403]) => {
                    gaps.push(format!(
                        "failed to list {kind}s: {error}; ask for the ClusterRole firebreak-console"
                    ));
                }
                Err(error) if has_status(&error, &[404]) => gaps.push(not_installed(kind)),
                Err(error) => return Err(error),
            }
        }
        let mut records = RecordParser::default().parse(objects);
        records.pages.extend(from_events);
        records.gaps.append(&mut gaps);
        Ok(records)
    }

    /// Returns all runs other than dry runs, newest first, each with its details if it still exists.
    pub(crate) fn history(&self) -> Vec<(&ReportedRun, Option<&RunRecord>)> {
        let existing = self.runs.iter().filter(|it| !it.stored.spec.dry_run);
        let mut all: Vec<_> = existing.map(|it| (&it.summary, Some(&**it))).collect();
        let known: BTreeSet<_> = all.iter().map(|it| it.0.key()).collect();
        let archived = self.archived.iter().flat_map(|runs| runs.iter());
        all.extend(archived.filter(|it| !known.contains(&it.key())).map(|it| (it, None)));
        all.sort_by_key(|it| Reverse(it.0.key()));
        all
    }

    /// Returns the admitted requests, and the databases that went without one.
    pub(crate) fn deletions(&self) -> impl Iterator<Item = &DeletionRecord> {
        let admitted = self.admitted.iter().flat_map(|page| &page.deletions);
        let uids: std::collections::BTreeSet<&str> =
            admitted.clone().map(|record| record.uid.as_str()).collect();
        // An operator deletes a StatefulSet and creates it again to change it.
        let unseen = self.gone.iter().filter(move |own| {
            !uids.contains(own.0.uid.as_str()) && (own.0.operated_by.is_none() || !own.0.restored)
        });
        admitted.chain(unseen.map(|own| &own.1))
    }

    /// Says what has become of the database of a deletion, if the controller has seen it go.
    pub(crate) fn fate_of(&self, deletion: &DeletionRecord) -> Option<&'static str> {
        let gone = self.gone.iter().find(|own| own.0.uid == deletion.uid)?;
        Some(if gone.0.restored { "brought back" } else { "gone" })
    }

    pub(crate) fn run(&self, name: &str) -> Option<&RunRecord> {
        let name = name.split_once('/')?;
        let mut runs = self.runs.iter().map(Arc::as_ref);
        runs.find(|it| (it.stored.namespace(), it.stored.name()) == name)
    }

    /// Returns the matching denials, newest first, and the number of requests that the pages of
    /// that time had no room for.
    pub(crate) fn denials(&self, filter: &DenialFilter<'_>) -> (Vec<&DenialRecord>, u64) {
        let is_recent = |it: &DenialRecord| filter.since.is_none_or(|since| it.last.0 >= since);
        let has = |all: &[String], one: &str| one.is_empty() || all.iter().any(|it| it == one);
        let matches = |it: &&DenialRecord| {
            is_recent(it)
                && it.user.contains(filter.user)
                && (filter.namespace.is_empty() || it.namespace == filter.namespace)
                && has(&it.reasons, filter.reason)
                && has(&it.policies, filter.policy)
                && filter.audit.is_none_or(|audit| audit == it.audit)
        };
        let mut all: Vec<_> =
            self.pages.iter().flat_map(|it| &it.denials).filter(matches).collect();
        all.sort_by_key(|it| Reverse(it.last));
        let pages = self.pages.iter().filter(|it| it.denials.iter().any(is_recent));
        (all, pages.map(|it| it.dropped).fold(0, u64::saturating_add))
    }

    /// Whether nothing is known about denials, because the history was not read.
    pub(crate) fn lacks_denials(&self) -> bool {
        self.pages.is_empty() && !self.gaps.is_empty()
    }

    /// Returns the time of the oldest denial on record.
    pub(crate) fn first_denial(&self) -> Option<Timestamp> {
        let all = self.pages.iter().flat_map(|it| &it.denials);
        all.map(|it| it.first.0).min()
    }
}

pub(crate) fn not_installed(kind: &str) -> String {
    format!("the CRD of {kind} is not installed; install or upgrade firebreak in this cluster")
}

async fn list(client: &Client, kind: &str, namespace: &str) -> anyhow::Result<Vec<Arc<Object>>> {
    let api = DynamicClient::new(client.clone()).api(&firebreak_ref(kind, namespace, ""));
    let api = api.map_err(|error| anyhow!("{error}"))?;
    let mut params = ListParams::default().limit(LIST_LIMIT);
    if kind == HISTORY_PAGE {
        params = params.labels(database_records::WITHOUT_EXISTING);
    }
    let mut objects = Vec::new();
    loop {
        let list = with_timeout(api.list(&params)).await?;
        for item in &list.items {
            let object = Object::new(serde_json::to_value(item)?);
            objects.push(Arc::new(object.with_context(|| format!("failed to read a {kind}"))?));
        }
        params.continue_token = list.metadata.continue_.filter(|it| !it.is_empty());
        if params.continue_token.is_none() {
            return Ok(objects);
        }
    }
}

/// Validates and compiles a SanctionedExperiment.
///
/// # Errors
/// Returns all validation errors in one message.
pub(crate) fn compile_experiment(object: &Object) -> anyhow::Result<CompiledExperiment> {
    CompiledExperiment::compile(object, ReferencedObjects::NONE).map_err(|errors| {
        let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
        anyhow::anyhow!("{}: {}", object.reference(), errors.join("; "))
    })
}
