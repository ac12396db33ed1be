//! What on-call must know beside the live chaos: overrides, and members that a fault has left down.

use std::fmt::Write as _;

use jiff::Timestamp;
use serde::{Serialize, Serializer};

use super::chaos::read_cluster;
use crate::api::policy::EXEMPTION;
use crate::api::policy::exemption::Override;
use crate::api::stop::StoppedObject;
use crate::base::advice::Destination;
use crate::base::object::ObjectRef;
use crate::cli::report::outage::OutageReport;
use crate::cli::terminal::style::Paint;
use crate::cluster::k8s::chaos::stuck_pods;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::cluster::k8s::stored_runs::list_all;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Inventory, Origin};
use crate::operators::BackupPlugin;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::replacement::{delete_by_server_command, delete_command};
use crate::run::supervise::sidecars::{FailedPods, entry_without_record};
use crate::run::supervise::unlabelled;
use crate::server::process::webhook_configurations::{are_lifted, restore_command};

#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Notices {
    /// The databases that take no writes. `None` if they could not be read.
    outages: Option<Vec<OutageReport>>,
    /// `None` if Exemptions cannot be listed.
    overrides: Option<Vec<Override>>,
    /// Pods that stay down although their fault has ended.
    left_down: Vec<StoppedObject>,
    /// For each of them, the command that has the server delete it.
    #[serde(skip)]
    deletions_by_server: Vec<String>,
    webhooks_lifted: bool,
    /// The running workloads that can harm a database, and are not labelled as chaos.
    #[serde(serialize_with = "as_names", skip_serializing_if = "Vec::is_empty")]
    unlabelled: Vec<ObjectRef>,
}

fn as_names<S: Serializer>(workloads: &[ObjectRef], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(workloads.iter().map(ToString::to_string))
}

impl Notices {
    /// A failure to list pods adds to `errors`.
    pub(super) async fn fetch(
        client: &DynamicClient,
        existing: &ExistingChaos<'_>,
        namespace: Option<&str>,
        errors: &mut Vec<String>,
    ) -> Self {
        let is_shown = |name: &String| namespace.is_none_or(|selected| selected == name);
        let overrides = Box::pin(fetch_overrides(client)).await.map(|mut all| {
            all.retain(|own| own.namespaces.is_empty() || own.namespaces.iter().any(is_shown));
            all
        });
        let failed = FailedPods::find(existing, |_| true, &[]).ended();
        let mut left_down = stuck_pods(client, &failed, errors).await;
        let pods = kind_ref("", "v1", "Pod", namespace.unwrap_or_default());
        for plugin in BackupPlugin::all() {
            match client.list(&pods, plugin.sidecar_pods, Consistency::Cached).await {
                Ok(pods) => left_down.extend(pods.iter().filter_map(entry_without_record)),
                Err(error) => errors.push(format!("failed to list Pods: {error}")),
            }
        }
        errors.dedup();
        left_down.retain(|pod| is_shown(&pod.namespace));
        left_down.sort_by_key(StoppedObject::reference);
        left_down.dedup();
        Self {
            overrides,
            left_down,
            deletions_by_server: Vec::new(),
            outages: None,
            unlabelled: Vec::new(),
            webhooks_lifted: Box::pin(are_lifted(&client.client())).await,
        }
    }

    pub(super) fn find_outages(
        &mut self,
        inventory: &Inventory,
        namespace: Option<&str>,
        destination: &Destination,
    ) {
        let now = Timestamp::now();
        let groups = inventory.groups().map(|(_, group)| group);
        let shown = groups.filter(|group| namespace.is_none_or(|name| group.namespace == name));
        self.outages = Some(
            shown
                .filter_map(|group| OutageReport::of(inventory, group, now, destination))
                .collect(),
        );
    }

    pub(super) fn find_unlabelled(&mut self, inventory: &Inventory, namespace: Option<&str>) {
        let is_shown =
            |workload: &&ObjectRef| namespace.is_none_or(|name| workload.namespace == name);
        self.unlabelled = unlabelled::running(inventory).filter(is_shown).cloned().collect();
    }

    /// Says what is down, and after `before` what is back.
    pub(super) fn render_outages(&self, before: Option<&Self>) -> String {
        let earlier = before.map(|notices| &notices.outages);
        if earlier == Some(&self.outages) {
            return String::new();
        }

        match &self.outages {
            None => {
                "not checked: whether a database is down, because the databases could not be read\n"
                    .to_owned()
            }
            Some(outages) if outages.is_empty() && earlier.is_some() => {
                "no database is known to be down\n".to_owned()
            }
            Some(outages) => outages.iter().map(OutageReport::text).collect(),
        }
    }

    /// Gives each pod the command that repairs it.
    pub(super) fn add_commands(&mut self, destination: &Destination) {
        for pod in &mut self.left_down {
            pod.command = Some(delete_command(&pod.namespace, &pod.name, true).line(destination));
            self.deletions_by_server
                .push(delete_by_server_command(&pod.namespace, &pod.name).line(destination));
        }
    }

    pub(super) fn render(&self, destination: &Destination) -> String {
        let mut text = String::new();
        if self.webhooks_lifted {
            let _ = writeln!(
                text,
                "{}",
                Paint::failure("LIFTED: the API server calls none of firebreak's webhooks")
            );
            let _ = writeln!(
                text,
                "  to put them back, an administrator runs: {}",
                restore_command().line(destination)
            );
        }
        for workload in &self.unlabelled {
            let _ = writeln!(text, "{}", unlabelled::warning(workload).sentence(destination));
        }
        for own in self.overrides.iter().flatten() {
            let _ = writeln!(text, "{}", Paint::failure(&format!("OVERRIDE {own}")));
            if let Some(step) = own.how_to_approve() {
                let _ = writeln!(text, "  {}", step.sentence(destination));
            }
            let _ = writeln!(text, "  to end it: {}", own.end_command().line(destination));
        }
        for (index, StoppedObject { namespace, name, message, command, .. }) in
            self.left_down.iter().enumerate()
        {
            let _ = writeln!(
                text,
                "{}",
                Paint::failure(&format!("DOWN {namespace}/{name}: {message}"))
            );
            let _ = writeln!(
                text,
                "  deleting it repairs that; run the first command, or the second if you may not delete pods:"
            );
            for command in command.iter().chain(self.deletions_by_server.get(index)) {
                let _ = writeln!(text, "  {command}");
            }
        }
        text
    }
}

/// Returns the overrides. Only if there is one is the cluster read, which shows whether it needs an approval.
async fn fetch_overrides(client: &DynamicClient) -> Option<Vec<Override>> {
    let now = Timestamp::now();
    let exemptions = list_all(client, EXEMPTION).await.ok()?;
    let listed = PolicySet::in_force(&exemptions)
        .overrides(&Inventory::from_objects(&[], Origin::Recorded), now);
    if listed.is_empty() {
        return Some(listed);
    }
    let cluster = read_cluster(&client.client()).await;
    Some(cluster.map_or(listed, |(inventory, policies)| policies.overrides(&inventory, now)))
}
