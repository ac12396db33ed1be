//! The data that the console shows: watches of a live cluster, or the objects of a world.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use serde_json::Value;
use tokio::sync::watch::{Receiver, channel};

use super::creators::{Creators, spec_manager};
use super::drafts::Drafts;
use super::enforcement::{self, DataGuardCheck, WebhookCheck};
use super::permissions::Permissions;
use super::problem::{Problem, ProblemKind};
use crate::admit::view::View;
use crate::api::history::HistoryPageSpec;
use crate::api::policy::{GROUP, POLICY};
use crate::api::stop::EmergencyStop;
use crate::api::stop::EmergencyStopSpec;
use crate::base::advice::Destination;
use crate::base::object::{Object, ObjectRef};
use crate::cli::inputs::cluster::split_policies;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::manifest::ManifestSet;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::records::{NO_HISTORY, RecordParser, Records, not_installed};
use crate::cli::inputs::team;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::EMERGENCY_STOP;
use crate::cluster::k8s::view::ViewSource as _;
use crate::cluster::k8s::watch::{Mirror, Watch, namespaced_client};
use crate::guard::policy::PolicySet;
use crate::guard::policy::with_built_in;
use crate::model::inventory::Origin;
use crate::run::history::HISTORY_PAGE;
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::RUN_KIND;
use crate::run::suite;
use crate::run::supervise::existing::ExistingChaos;

/// Interval between the dry runs that check whether the webhook responds.
const PING_INTERVAL: Duration = Duration::from_secs(5);

/// Interval between lists of the Events of a namespace.
const EVENTS_INTERVAL: Duration = Duration::from_secs(5);

/// The mirrored kinds. The first `NAMESPACED_KINDS` are namespaced.
const MIRRORED: [(&str, &str); 4] = [
    (RUN_KIND, "experimentruns"),
    (KIND, "sanctionedexperiments"),
    (EMERGENCY_STOP, "emergencystops"),
    (HISTORY_PAGE, "historypages"),
];
const NAMESPACED_KINDS: usize = 2;

pub(crate) struct Source {
    /// Name of the cluster or world.
    pub(super) name: String,
    /// Chaos objects that stand for what users submit. Only the demo has any.
    pub(super) examples: Vec<Object>,
    pub(super) drafts: Drafts,
    destination: Destination,
    data: Data,
    team: Option<Team>,
    parser: Mutex<RecordParser>,
}

/// The only namespace that is read, and its denials.
struct Team {
    namespace: String,
    denials: Receiver<Result<Arc<HistoryPageSpec>, (ProblemKind, String)>>,
}

impl Team {
    fn start(client: Client, namespace: String) -> Self {
        let (sender, denials) = channel(Err((ProblemKind::Loading, "listing Events".to_owned())));
        let polled = namespace.clone();
        tokio::spawn(async move {
            while !sender.is_closed() {
                let page = team::denials(&client, &polled).await.map(Arc::new);
                drop(sender.send(
                    page.map_err(|error| failure(format!("failed to list Events: {error}"))),
                ));
                tokio::time::sleep(EVENTS_INTERVAL).await;
            }
        });
        Self { namespace, denials }
    }

    /// Adds the denials, and marks as unknown what lies outside the namespace.
    fn complete(
        &self,
        view: &mut View,
        records: &mut Records,
    ) -> Result<(), (ProblemKind, String)> {
        let gap = team::gap(&self.namespace);
        view.policies = Arc::new(PolicySet::unknown(&gap));
        records.gaps.extend([gap, team::HISTORY_GAP.to_owned()]);
        records.pages.push(self.denials.borrow().clone()?);
        Ok(())
    }
}

enum Data {
    Live {
        access: Box<LiveClusterArgs>,
        watch: Arc<Watch>,
        mirrors: Vec<Arc<Mirror>>,
        /// Apart from the others, because only the coverage grid needs its CRD and permission.
        suites: Arc<Mirror>,
        /// `None` until the first check has ended.
        webhook: Receiver<Option<(WebhookCheck, DataGuardCheck)>>,
        creators: Creators,
        permissions: Arc<Permissions>,
    },
    World {
        view: View,
        /// Chaos objects, and firebreak's own.
        objects: Arc<Vec<Arc<Object>>>,
        now: Option<Timestamp>,
    },
}

/// Everything that one page is rendered from.
pub(super) struct Snapshot {
    pub(super) now: Timestamp,
    /// The cluster that the commands on the page are for.
    pub(super) destination: Destination,
    /// The namespace, if only one is read.
    pub(super) team: Option<String>,
    pub(super) view: View,
    /// Objects that include all chaos objects, policies and Exemptions.
    pub(super) objects: Arc<Vec<Arc<Object>>>,
    pub(super) records: Records,
    /// `None` for a world, and until the first check has ended.
    pub(super) data_guard: Option<DataGuardCheck>,
    pub(super) stops: Vec<EmergencyStop>,
    /// Reasons for which the data is incomplete, at most one of each kind.
    pub(super) problems: Vec<Problem>,
}

impl Source {
    /// Starts to watch a cluster, on the current runtime.
    pub(super) async fn live(
        access: &LiveClusterArgs,
        namespace: Option<String>,
    ) -> anyhow::Result<Self> {
        let mut client = access.client().await?;
        let name = access.describe()?;
        let permissions = Permissions::new(client.clone());
        // The header of a page is not updated, so its emergency stop is checked before the first one.
        let (own, ()) = tokio::join!(team::namespace(&client, None), permissions.check_stops());
        let team = namespace.or(own).map(|namespace| Team::start(client.clone(), namespace));
        if let Some(team) = &team {
            client = namespaced_client(client, &team.namespace);
        }
        let (watch, running) = Watch::for_previews(client.clone());
        tokio::spawn(running);
        let mut mirrors = Vec::from(MIRRORED.map(|(kind, plural)| {
            let mirror = Mirror::new(client.clone(), kind, plural);
            Arc::new(if kind == HISTORY_PAGE {
                mirror.with_selector(
                    crate::cluster::k8s::database_records::WITHOUT_EXISTING.to_owned(),
                )
            } else {
                mirror
            })
        }));
        if team.is_some() {
            mirrors.truncate(NAMESPACED_KINDS);
        }
        let suites = Arc::new(Mirror::new(client.clone(), suite::KIND, "experimentsuites"));
        let ledgers = Arc::new(Mirror::new(client.clone(), "BlastLedger", "blastledgers"));
        let optional = team.is_none().then_some([&suites, &ledgers]);
        for mirror in mirrors.iter().chain(optional.into_iter().flatten()) {
            let mirror = Arc::clone(mirror);
            tokio::spawn(async move { mirror.run().await });
        }
        tokio::spawn(Arc::clone(&permissions).run(mirrors.clone()));
        let creators = Creators::new(DynamicClient::new(client.clone()), ledgers);
        let (sender, webhook) = channel(None);
        tokio::spawn(async move {
            let check =
                || async { tokio::join!(WebhookCheck::run(&client), DataGuardCheck::run(&client)) };
            while sender.send(Some(Box::pin(check()).await)).is_ok() {
                tokio::time::sleep(PING_INTERVAL).await;
            }
        });
        let data = Data::Live {
            access: Box::new(access.clone()),
            creators,
            watch,
            mirrors,
            suites,
            webhook,
            permissions,
        };
        // A page outlives the current context, so its commands always name one.
        let destination = access.with_context_name().destination();
        Ok(Self { destination, team, ..Self::new(name, data) })
    }

    /// Loads a world, with the policies that `check` would use in it.
    pub(crate) fn world(
        mut world: ManifestSet,
        name: String,
        now: Option<Timestamp>,
        given: &PolicyOverride,
    ) -> anyhow::Result<Self> {
        let (inventory, policies) = split_policies(&mut world, Origin::Recorded);
        let selection = PolicySelection::of(given, policies);
        let active = selection.compile()?;
        let applied = selection.applied().map(|candidate| candidate.object.clone());
        let mut objects: Vec<_> = applied.chain(active.defaults).collect();
        let chaos = ExistingChaos::find(world.manifests.iter().map(|it| &it.object), &inventory);
        let chaos: BTreeSet<_> = chaos.iter().map(|it| it.reference().clone()).collect();
        let others = world.manifests.into_iter().map(|it| it.object);
        objects.extend(
            others.filter(|it| it.reference().group == GROUP || chaos.contains(it.reference())),
        );
        let view = View {
            inventory: Arc::new(active.set.isolate(&inventory).into_owned()),
            policies: Arc::new(active.set),
        };
        let objects = Arc::new(objects.into_iter().map(Arc::new).collect());
        Ok(Self::new(name, Data::World { view, objects, now }))
    }

    fn new(name: String, data: Data) -> Self {
        Self {
            name,
            examples: Vec::new(),
            drafts: Drafts::default(),
            destination: Destination::default(),
            data,
            team: None,
            parser: Mutex::default(),
        }
    }

    /// Has the commands on its pages read these files.
    pub(super) fn with_files(self, worlds: Vec<String>) -> Self {
        Self { destination: Destination { worlds, ..Destination::default() }, ..self }
    }

    /// Marks the source as the demo's.
    pub(crate) fn with_examples(self, examples: Vec<Object>) -> Self {
        Self { examples, ..self }
    }

    /// Returns the cluster to act on, unless the source is a world.
    pub(super) fn access(&self) -> Option<&LiveClusterArgs> {
        match &self.data {
            Data::Live { access, .. } => Some(access),
            Data::World { .. } => None,
        }
    }

    /// Returns whether firebreak is enforcing, with the evidence.
    pub(super) fn enforcement(&self, snapshot: &Snapshot) -> Value {
        let is_current = !snapshot.problems.iter().any(Problem::is_outage);
        let webhook = match &self.data {
            Data::Live { webhook, .. } if is_current => {
                webhook.borrow().as_ref().map(|(check, _)| *check)
            }
            Data::Live { .. } | Data::World { .. } => None,
        };
        let view = &snapshot.view;
        let is_read = is_current
            && self.team.is_none()
            && view.inventory.unavailable().is_none()
            && view.inventory.list_error(GROUP, POLICY).is_none();
        let mut described = enforcement::describe(webhook, is_read.then_some(view));
        described["live"] = self.access().is_some().into();
        described["current"] = is_current.into();
        described
    }

    /// Returns the user who created an object, if the webhook recorded one.
    pub(super) fn creator(&self, object: &Object) -> Option<String> {
        match &self.data {
            Data::Live { creators, .. } => creators.user(object),
            Data::World { .. } => None,
        }
    }

    /// Returns the field manager that created an object, if it is known yet.
    pub(super) fn manager(&self, object: &Object) -> Option<String> {
        match &self.data {
            Data::Live { creators, .. } => creators.manager(object),
            Data::World { .. } => spec_manager(object.at(&["metadata", "managedFields"])?),
        }
    }

    /// Whether the user may apply a verb to an object. A world shows every action.
    pub(super) fn allows(&self, verb: &str, object: &ObjectRef) -> bool {
        match &self.data {
            Data::Live { permissions, .. } => permissions.allows(verb, object),
            Data::World { .. } => true,
        }
    }

    /// Returns the actions that the user may take, unless the source is a world.
    pub(super) fn allowed_actions(&self) -> Option<Vec<String>> {
        match &self.data {
            Data::Live { permissions, .. } => Some(permissions.allowed()),
            Data::World { .. } => None,
        }
    }

    /// Returns the ExperimentSuites, or the reason why they are unknown.
    pub(super) fn suites(&self) -> Result<Vec<Arc<Object>>, String> {
        match &self.data {
            Data::World { objects, .. } => {
                Ok(objects.iter().filter(|object| object.is(GROUP, suite::KIND)).cloned().collect())
            }
            Data::Live { .. } if self.team.is_some() => {
                Err("ExperimentSuites are unknown, because only one namespace is read".to_owned())
            }
            Data::Live { suites, .. } => match suites.error() {
                Some(error) => Err(format!("failed to list ExperimentSuites: {error}")),
                None if suites.lacks_crd() => Err(not_installed(suite::KIND)),
                None => suites.last_known().ok_or_else(|| "listing ExperimentSuites".to_owned()),
            },
        }
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        let (now, mut view, objects, own, mut problems) = match &self.data {
            Data::World { view, objects, now } => {
                let now = now.unwrap_or_else(Timestamp::now);
                (now, view.clone(), Arc::clone(objects), objects.to_vec(), Vec::new())
            }
            Data::Live { watch, mirrors, .. } => {
                let now = Timestamp::now();
                let own = mirrors.iter().filter_map(|it| it.last_known());
                let view = watch.view(now);
                let problems = live_problems(watch, &view, mirrors);
                (now, view, watch.whole(), own.flatten().collect(), problems)
            }
        };
        let stops = read_stops(&own);
        let mut records = self.parser.lock().unwrap_or_else(PoisonError::into_inner).parse(own);
        problems.extend(records.gaps.iter().map(|it| (ProblemKind::Unreadable, it.clone())));
        if matches!(self.data, Data::World { .. }) && records.pages.is_empty() {
            records.gaps.push(NO_HISTORY.to_owned());
        }
        if let Some(team) = &self.team {
            problems.extend(team.complete(&mut view, &mut records).err());
        }
        problems.sort_by_key(|it| it.0);
        problems.dedup_by_key(|it| it.0);
        // What cannot be read is not loading.
        if problems.len() > 1 {
            problems.retain(|it| it.0 != ProblemKind::Loading);
        }
        let problems = problems.into_iter().map(|(kind, message)| Problem { kind, message });
        let data_guard = match &self.data {
            Data::Live { webhook, .. } => webhook.borrow().as_ref().map(|(_, check)| check.clone()),
            Data::World { .. } => None,
        };
        Snapshot {
            destination: self.destination.clone(),
            data_guard,
            now,
            view,
            objects,
            records,
            team: self.team.as_ref().map(|team| team.namespace.clone()),
            stops,
            problems: problems.collect(),
        }
    }
}

fn read_stops(objects: &[Arc<Object>]) -> Vec<EmergencyStop> {
    let stops = objects.iter().filter(|object| object.is(GROUP, EMERGENCY_STOP));
    let stops = stops.map(|stop| {
        let unreadable =
            || EmergencyStop::new(&stop.reference().name, EmergencyStopSpec::default());
        serde_json::from_value(stop.value().clone()).unwrap_or_else(|_| unreadable())
    });
    stops.collect()
}

fn failure(message: String) -> (ProblemKind, String) {
    if message.to_lowercase().contains("forbidden") {
        (ProblemKind::Forbidden, message)
    } else {
        (ProblemKind::Disconnected, message)
    }
}

fn live_problems(
    watch: &Watch,
    view: &View,
    mirrors: &[Arc<Mirror>],
) -> Vec<(ProblemKind, String)> {
    let of_mirror = |(mirror, (kind, _)): (&Arc<Mirror>, (&str, &str))| match mirror.error() {
        Some(error) => Some(failure(format!("failed to list {kind}s: {error}"))),
        None if !mirror.is_listed() => Some((ProblemKind::Loading, format!("listing {kind}s"))),
        None => mirror.lacks_crd().then(|| (ProblemKind::NotInstalled, not_installed(kind))),
    };
    let mut problems: Vec<_> = mirrors.iter().zip(MIRRORED).filter_map(of_mirror).collect();
    let list_errors = view.inventory.list_errors().iter();
    let needed = list_errors
        .filter(|((_, kind), _)| !crate::model::inventory::OPTIONAL_KINDS.contains(&kind.as_str()));
    problems.extend(needed.map(|(_, error)| failure(error.clone())));
    problems.extend(watch.not_ready_reason().map(|reason| {
        if watch.is_synced() { failure(reason) } else { (ProblemKind::Loading, reason) }
    }));
    problems
}

impl Snapshot {
    /// Returns the objects of one of the kinds that other objects are judged by.
    pub(super) fn policy_objects(&self, kind: &'static str) -> impl Iterator<Item = &Object> {
        let all = with_built_in(self.objects.iter().map(Arc::as_ref));
        all.into_iter().filter(move |object| object.is(GROUP, kind))
    }
}
