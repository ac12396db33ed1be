//! Plans the twin and what is done to it, and refuses before anything is created if that cannot work.

use std::collections::BTreeSet;

use anyhow::{Context as _, bail};
use serde_json::{Value, json};

use super::subject::{Subject, Trial};
use crate::api::experiment::restore::RestoreSpec;
use crate::base::object::{Object, short_list};
use crate::base::request::{Operation, Request, User};
use crate::cli::commands::restore::Restorer;
use crate::cli::commands::restore::original::Original;
use crate::cli::commands::restore::plan_text::manifests_after;
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::scratch::{BUDGET, POD};
use crate::guard::case::Case;
use crate::guard::policy::PolicySet;
use crate::guard::update::missing_confirmations;
use crate::model::inventory::{Inventory, quantity_bytes};
use crate::operators::{DatabaseOperator, values_at};
use crate::recover::network::Isolation;
use crate::recover::plan::{self, Plan, Purpose};
use crate::recover::target::Target;
use crate::recover::{CLAIM, Kind};
use crate::run::rehearsal::change::{Change, Versions, applied};
use crate::run::rehearsal::client::Login;
use crate::run::rehearsal::fault::Fault;
use crate::run::rehearsal::room::Needs;

const QUOTA: Kind = ("", "v1", "ResourceQuota");

pub(super) struct Planned<'p> {
    pub(super) subject: &'p Subject<'p>,
    pub(super) original: Original<'p>,
    pub(super) plan: Plan,
    pub(super) login: Login,
    pub(super) work: Work<'p>,
    needs: String,
    /// What the twin cannot show, each as a sentence.
    pub(super) limits: Vec<String>,
}

pub(super) enum Work<'w> {
    Change(Box<PlannedChange>),
    Fault(&'w Fault),
}

pub(super) struct PlannedChange {
    pub(super) change: Change,
    /// The original, as it would be.
    pub(super) resource: Object,
    pub(super) added_libraries: Vec<String>,
    pub(super) volume_sizes: BTreeSet<u64>,
    /// The annotations without which the guard would deny the real update.
    pub(super) confirmations: Vec<(&'static str, String)>,
}

fn refusal(text: String) -> anyhow::Error {
    Stop(vec![text, "Nothing was changed.".to_owned()]).into()
}

fn plan_twin(
    restorer: &Restorer<'_, '_>,
    original: &Original<'_>,
    changed: Option<&Value>,
) -> anyhow::Result<Plan> {
    // The draft of a drill has a storage class and checks that a twin does not need.
    let spec = RestoreSpec::default();
    let request = plan::Request {
        purpose: Purpose::Twin { changed },
        spec: &spec,
        ..restorer.request(original, Target::Latest)
    };
    plan::plan(&request, original.inventory, &original.surroundings)
        .map_err(|refused| refusal(format!("No twin can be restored: {}.", refused.ending.message)))
}

fn volume_sizes(plan: &Plan) -> BTreeSet<u64> {
    let claims = plan.manifests.claims.iter();
    claims
        .filter_map(|claim| {
            quantity_bytes(&claim.value()["spec"]["resources"]["requests"]["storage"])
        })
        .collect()
}

/// Returns the twin of a plan as the API server would store it.
async fn as_stored(restorer: &Restorer<'_, '_>, plan: &Plan) -> Result<Object, ApiError> {
    restorer.session.client.create(&plan.manifests.objects[0], true).await
}

/// The twin has the API version in which the original was read, so it would not notice a manifest that cannot be applied.
async fn require_served_version(
    restorer: &Restorer<'_, '_>,
    live: &Object,
    manifest: &Object,
) -> anyhow::Result<()> {
    let wanted = manifest.reference();
    if wanted.version == live.reference().version
        || restorer.session.client.get(wanted).await?.is_some()
    {
        return Ok(());
    }

    Err(refusal(format!(
        "The API server does not serve {}. The database has {}.",
        wanted.api_version(),
        live.reference().api_version()
    )))
}

impl PlannedChange {
    async fn new(
        restorer: &Restorer<'_, '_>,
        subject: &Subject<'_>,
        original: &Original<'_>,
        (live, manifest): (&Object, &Object),
        plan: &Plan,
    ) -> anyhow::Result<Self> {
        let (twin, inventory) = (subject.twin, original.inventory);
        require_served_version(restorer, live, manifest).await?;
        let resource = applied(live, manifest);
        let changed_plan = plan_twin(restorer, original, Some(resource.value()))?;

        let before = as_stored(restorer, plan).await.context("the API server refuses the twin")?;
        let after = match as_stored(restorer, &changed_plan).await {
            Ok(after) => after,
            Err(error) if error.is_permanent() => {
                return Err(refusal(format!(
                    "The API server refuses the change, also for a twin: {error}"
                )));
            }
            Err(error) => bail!(error),
        };

        let reference = live.reference();
        let replacement = plan.method.drill().and_then(|drill| drill.replacement.as_ref());
        let change = Change::new(
            twin,
            Versions { before: live.value(), after: resource.value() },
            Versions { before: before.value(), after: after.value() },
            inventory.update_table(&reference.group, &reference.kind),
            &json!({"spec": replacement.map(|replacement| (replacement.defaults)())}),
        );
        if change.tried.is_empty() {
            return Err(refusal(match &change.left_out[..] {
                [] => format!(
                    "The file changes nothing of {} that a twin could show.",
                    subject.database
                ),
                fields => format!(
                    "A twin cannot try {}, and the file changes nothing else.",
                    short_list(fields)
                ),
            }));
        }

        let update = Request {
            operation: Operation::Update,
            old_object: Some(live.clone()),
            ..Request::create(resource.clone(), User::default())
        };
        let added = twin.added_libraries(live.value(), resource.value());
        Ok(Self {
            change,
            added_libraries: added.into_iter().map(str::to_owned).collect(),
            volume_sizes: &volume_sizes(&changed_plan) - &volume_sizes(plan),
            confirmations: missing_confirmations(Case::of_request(
                &update,
                inventory,
                &PolicySet::default(),
                restorer.now,
            )),
            resource,
        })
    }
}

impl<'p> Planned<'p> {
    pub(super) async fn new(
        restorer: &Restorer<'_, '_>,
        subject: &'p Subject<'p>,
        inventory: &'p Inventory,
    ) -> anyhow::Result<Self> {
        let mut original = Box::pin(restorer.original(inventory)).await?;
        original.surroundings.budgets =
            restorer.session.client.list_in(BUDGET, restorer.namespace, "").await?;

        let plan = plan_twin(restorer, &original, None)?;
        let live = original
            .surroundings
            .resource(&subject.database.name)
            .context("the database is gone")?;
        let login = Login::of(live).context("the application's login is unknown")?;
        let work = match &subject.trial {
            Trial::Change(manifest) => Work::Change(Box::new(
                PlannedChange::new(restorer, subject, &original, (live, manifest), &plan).await?,
            )),
            Trial::Fault(fault) => Work::Fault(fault),
        };

        let live = live.clone();
        let mut planned =
            Self { subject, original, plan, login, work, needs: String::new(), limits: Vec::new() };
        planned.list_limits();
        planned.require_room(restorer, &live).await?;
        Ok(planned)
    }

    fn list_limits(&mut self) {
        self.limits = vec![
            "It has one client, and not the real load, a pooler or the application's queries."
                .to_owned(),
            "It has no backups, archive, subscriptions or logical replication slots, and may lack what ALTER SYSTEM has set."
                .to_owned(),
        ];
        self.limits.extend(self.plan.differences.iter().cloned());

        match &self.work {
            Work::Change(planned) if !planned.change.left_out.is_empty() => {
                self.limits.push(format!("It cannot try {}.", planned.change.left_out.join(", ")));
            }
            Work::Fault(fault) if fault.other_pods > 0 => {
                self.limits.push(format!(
                    "It leaves out the selected pods that are no members ({}).",
                    fault.other_pods
                ));
            }
            Work::Change(_) | Work::Fault(_) => {}
        }
        self.limits.extend(self.other_objects());
    }

    /// Returns a sentence about the objects of the file that are not tried, if there are any.
    fn other_objects(&self) -> Option<String> {
        let unused = &self.subject.unused;
        if unused.is_empty() {
            return None;
        }

        let names = short_list(unused.iter().map(|object| object.reference().to_string()));
        Some(format!("The twin does not get the file's other objects: {names}."))
    }

    async fn require_room(
        &mut self,
        restorer: &Restorer<'_, '_>,
        live: &Object,
    ) -> anyhow::Result<()> {
        let (client, namespace) = (&restorer.session.client, restorer.namespace);
        let Subject { database, twin, .. } = self.subject;
        let inventory = self.original.inventory;

        let selector = self
            .plan
            .method
            .drill()
            .map(|drill| format!("{}={}", drill.label, database.name))
            .unwrap_or_default();
        let (mut pods, mut claims, quotas) = tokio::try_join!(
            client.list_in(POD, namespace, &selector),
            client.list_in(CLAIM, namespace, &selector),
            client.list_in(QUOTA, namespace, ""),
        )?;
        pods.retain(|pod| pod.label(twin.member_label.0) == Some(twin.member_label.1));
        let member = database.members.first().map(|member| inventory.pod(*member));
        claims.retain(|claim| {
            member.is_some_and(|pod| pod.claims.iter().any(|name| *name == claim.reference().name))
        });

        let changed = match &self.work {
            Work::Change(change) => &change.resource,
            Work::Fault(_) => live,
        };
        let parts = DatabaseOperator::of_database(database)
            .map_or("spec", |operator| operator.settings.members);
        let size = (twin.size)(&live.value()["spec"]).max((twin.size)(&changed.value()["spec"]));
        let needs = Needs {
            members: u32::try_from(size)?,
            pods: &pods,
            changed_resources: values_at(changed.value(), parts)
                .into_iter()
                .map(|part| &part["resources"])
                .collect(),
            claims: &claims,
        };

        self.needs = needs.describe();
        let lack = match needs.fits_on_nodes(database, inventory) {
            Some(true) => None,
            Some(false) => Some("the nodes have no room for it".to_owned()),
            None => {
                self.needs.push_str("; you may not read the nodes, so their room was not checked");
                None
            }
        };
        match needs.exceeded_quota(&quotas).or(lack) {
            Some(lack) => {
                Err(refusal(format!("The twin does not fit: {lack}. It needs {}.", self.needs)))
            }
            None => Ok(()),
        }
    }

    /// Says what is tried, as the rest of a sentence that begins with "try".
    pub(super) fn purpose(&self) -> String {
        match &self.work {
            Work::Change(planned) => format!("the change of {}", planned.change.tried.join(", ")),
            Work::Fault(Fault { action, victims, .. }) => {
                let members = match (victims.len(), victims.contains(&0)) {
                    (count, _) if count == self.subject.database.members.len() => {
                        "all members".to_owned()
                    }
                    (1, true) => "the primary".to_owned(),
                    (count, true) => format!("{count} members, the primary among them"),
                    (1, false) => "a standby".to_owned(),
                    (count, false) => format!("{count} standbys"),
                };
                format!("a {action} of {members}")
            }
        }
    }

    pub(super) fn describe(&self) -> String {
        let mut lines = vec![
            format!("Plan: try {} on a twin of {}.", self.purpose(), self.subject.database),
            format!(
                "  twin:   {}, from the latest backup and all that is archived",
                self.plan.name
            ),
            format!("  needs:  {}", self.needs),
        ];

        if let Work::Change(planned) = &self.work
            && !planned.change.left_out.is_empty()
        {
            lines.push(format!(
                "A twin cannot try {}, so the rehearsal cannot pass.",
                planned.change.left_out.join(", ")
            ));
        }
        lines.extend(self.other_objects());
        if let Isolation::NotInForce(cause) = &self.plan.manifests.isolation {
            lines.push(format!("No NetworkPolicy isolates it: {cause}."));
        }
        lines.push("The original is not changed.".to_owned());
        lines.join("\n")
    }

    /// Returns the plan, and the objects that it would create, as YAML.
    pub(super) fn manifests(&self) -> anyhow::Result<String> {
        let mut description = self.describe();
        if let Work::Change(planned) = &self.work {
            description =
                format!("{description}\nThen patch its spec with: {}", planned.change.patch);
        }
        manifests_after(&description, &self.plan)
    }
}
