//! `firebreak exempt --override`: creates the Exemption with which on-call gets past a denial.

use std::io::Write;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::ExemptArgs;
use crate::api::policy::exemption::OverrideSpec;
use crate::api::policy::{EXEMPTION, GROUP, VERSION};
use crate::base::advice::{Advice, AdvisedError, advice, command};
use crate::base::object::Object;
use crate::cli::commands::status::chaos::read_cluster;
use crate::cli::commands::stop::all::find_database;
use crate::cli::inputs::lookup::{NamespacedName, require_namespace};
use crate::cli::inputs::session::read_agreement;
use crate::cli::inputs::webhook_state::DryRun;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text};
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::guard::policy::PolicySet;
use crate::guard::policy::overrides::{ANY, MAX_VALIDITY, PERMIT};
use crate::model::assessment::Assessment;
use crate::model::inventory::Inventory;
use crate::server::process::webhook_configurations::{are_lifted, restore_command};

/// An override starts this much earlier, in case the server's clock is behind.
const CLOCK_SKEW: Duration = Duration::from_mins(5);
/// Longest pause of a replica's cache, after which it has the override.
const CACHE_DELAY: Duration = Duration::from_secs(2);
/// Number of databases that are named before an override is created.
const MAX_LISTED: usize = 10;

#[derive(Debug, Clone, Args)]
#[group(skip)]
#[expect(clippy::struct_excessive_bools, reason = "they are flags of the command line")]
pub(super) struct OverrideArgs {
    /// Create an override in the live cluster, for --database, --namespace or --all. It lifts every
    /// denial of updating the databases or of removing their pods, and admits no chaos
    #[arg(long = "override", conflicts_with_all = ["paths", "world", "policy", "now", "approved_by", "user", "groups"])]
    pub(super) is_override: bool,
    /// Database of the override, as NAME or NAMESPACE/NAME
    #[arg(long, value_name = "NAME", requires = "is_override")]
    database: Option<String>,
    /// Make the override cover every database of the cluster
    #[arg(long, requires = "is_override", conflicts_with_all = ["database", "namespace"])]
    all: bool,
    /// Make the override also admit requests that destroy data, such as deleting the database
    #[arg(long, requires = "is_override")]
    data: bool,
    /// Do not ask before an override with --all or --data
    #[arg(long, short, requires = "is_override")]
    yes: bool,
}

/// Says what an override of this scope lets any user do who has the RBAC permission.
fn exposure(object: &Object, inventory: Option<&Inventory>) -> String {
    let spec = &object.value()["spec"];
    let is_about_data = spec["override"]["data"] == true;
    let losses = if is_about_data {
        "remove all pods, and DESTROY THE DATA,"
    } else {
        "remove all pods at once"
    };
    let start = format!(
        "until {}, any user with the permission can {losses} of",
        spec["until"].as_str().unwrap_or_default()
    );
    let Some(inventory) = inventory else {
        return format!("{start} every database in its scope; they could not be listed");
    };
    let is_in = |field: &Value, name: &str| field.is_null() || field == name;
    let covered = inventory.groups().map(|(_, group)| group).filter(|group| {
        !group.is_scratch
            && is_in(&spec["objects"]["namespaces"][0], &group.namespace)
            && is_in(&spec["override"]["database"], &group.name)
    });
    let describe = |database: Assessment<'_>| match database.latest() {
        Err(_) if is_about_data => {
            format!("  {}, which has no backup that is known to count", database.group)
        }
        Ok(_) | Err(_) => format!("  {}", database.group),
    };
    let now = Timestamp::now();
    let mut lines: Vec<String> =
        covered.filter_map(|group| Assessment::of(inventory, group, now)).map(describe).collect();
    let count = lines.len();
    if count > MAX_LISTED {
        lines.truncate(MAX_LISTED);
        lines.push(format!("  and {} more", count - MAX_LISTED));
    }
    if spec["override"]["database"].is_null() {
        lines.push(
            "and of each that is created meanwhile; for one database, use --database".to_owned(),
        );
    }
    format!("{start}\n{}", lines.join("\n"))
}

impl ExemptArgs {
    pub(super) fn create_override(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let OverrideArgs { database, all, .. } = &self.overriding;
        ensure!(
            *all || database.is_some() || self.inputs.namespace.is_some(),
            "--override needs --database, --namespace or --all"
        );
        ensure!(self.validity <= Some(MAX_VALIDITY), "an override lasts at most 1d");
        self.reject_placeholder()?;
        let live = &self.inputs.meant.live;
        live.try_with_client(async |client| {
if Box::pin(are_lifted(&client)).await {
                let cause = "the webhooks are lifted, so firebreak denies nothing and could not record an override";
                bail!(AdvisedError(advice![cause, "; an administrator puts them back with ", restore_command()]));
            }
            let cluster = Box::pin(read_cluster(&client)).await.ok();
            let inventory = cluster.as_ref().map(|(inventory, _)| inventory);
            let object = Box::pin(self.override_object(&client, inventory)).await?;
            let client = DynamicClient::new(client);
            if *all || self.overriding.data {
                print_diagnostic(&exposure(&object, inventory));
                if !self.is_agreed()? {
                    print_diagnostic("no override was created");
                    return Ok(Outcome::from_counts(1, 0));
                }
            }
            let stored = Box::pin(store(&client, &object)).await?;
            let set = PolicySet::in_force([&stored]);
            let exemption =
                set.exemptions().first().context("failed to read the stored override")?;
            let own = match &cluster {
Some((inventory, policies)) => policies.describe_override(exemption, inventory),
None => exemption.as_override(),
};
let own = own.context("the stored Exemption is no override")?;
            sleep(CACHE_DELAY).await;
            writeln!(out, "{}", sanitize_text(&own.to_string()))?;
            let end = Advice::run("to end it sooner", own.end_command());
            for step in own.how_to_approve().into_iter().chain([end]) {
                writeln!(out, "{}", step.sentence(&live.destination()))?;
            }
            Ok(Outcome::from_counts(usize::from(own.pending.is_some()), 0))
        })
    }

    fn is_agreed(&self) -> anyhow::Result<bool> {
        if self.overriding.yes {
            return Ok(true);
        }
        print_diagnostic("create it? [y/N]");
        read_agreement()
    }

    /// Returns the Exemption. A misspelt name would lift nothing, so it must exist if the cluster could be read.
    async fn override_object(
        &self,
        client: &kube::Client,
        inventory: Option<&Inventory>,
    ) -> anyhow::Result<Object> {
        let mut namespace = self.inputs.namespace.clone();
        let mut scope = OverrideSpec { database: None, data: self.overriding.data };
        if let Some(text) = &self.overriding.database {
            let wanted = NamespacedName::parse(text, namespace.as_deref(), client)?;
            let found = inventory.map(|inventory| find_database(&wanted, inventory)).transpose()?;
            scope.database = Some(found.map_or(wanted.name, |(_, name)| name.to_owned()));
            namespace = Some(wanted.namespace);
        }
        require_namespace(client, namespace.as_deref()).await?;
        if let Some((inventory, name)) = inventory.zip(namespace.as_deref())
            && inventory.groups_in(name).all(|(_, group)| group.database.is_none())
        {
            print_diagnostic(&format!("warning: firebreak knows no database in namespace {name}"));
        }
        let now = Timestamp::from_second(Timestamp::now().as_second())?;
        let until = now + self.validity.unwrap_or_default();
        let objects =
            namespace.map_or_else(|| json!({"names": [ANY]}), |name| json!({"namespaces": [name]}));
        Ok(Object::new(json!({
            "apiVersion": format!("{GROUP}/{VERSION}"), "kind": EXEMPTION, "metadata": {"generateName": "override-"},
            "spec": {"override": scope, "objects": objects, "policies": [ANY], "permits": [PERMIT],
                "reason": self.reason, "approvedBy": "its author",
                "from": (now - CLOCK_SKEW).max(until - MAX_VALIDITY), "until": until},
        }))?)
    }
}

/// Creates the override, unless the CRD would drop what makes it one.
async fn store(client: &DynamicClient, object: &Object) -> anyhow::Result<Object> {
    let tried = client.create(object, true).await.map_err(|error| explain(&error))?;
    if tried.value()["spec"]["override"].is_null() {
        bail!("the firebreak in this cluster is too old for overrides; upgrade it with its CRDs");
    }
    client.create(object, false).await.map_err(|error| explain(&error))
}

fn explain(error: &ApiError) -> anyhow::Error {
    let advice = match DryRun::classify(Some(error.to_string())) {
        DryRun::CallFailed(..) => advice![
            "firebreak does not respond, and then denies no eviction, so retry your request. \
             If a webhook still blocks it, an administrator can run ",
            command!("firebreak exempt --webhooks lift")
        ],
        DryRun::NotSent(_) if error.has_code(403) => {
            "a user with the ClusterRole firebreak-on-call can, and so can an administrator".into()
        }
        DryRun::NotSent(_) | DryRun::Denied | DryRun::DeniedByEarlierRelease | DryRun::Admitted => {
            Advice::default()
        }
    };

    let failure = Advice::from(format!("failed to create the override: {error}"));
    AdvisedError(failure.and(advice)).into()
}
