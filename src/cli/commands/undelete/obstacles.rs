//! What the user has to do before a database can come back. All of it is named before anything is changed.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::bail;
use kube::api::{Api, ApiResource, DynamicObject, GroupVersionKind, ListParams};

use super::plan::{Plan, Starter};
use super::wait::is_going;
use super::{Source, Stop, Undeleter};
use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::{advice, command};
use crate::base::object::Object;
use crate::cluster::k8s::database_records::{claim_ref, namespace_ref};
use crate::cluster::k8s::dynamic::with_timeout;
use crate::guard::deletion::saved_file_name;
use crate::model::inventory::{EngineFacts, Need, Purpose};
use crate::operators::DatabaseOperator;
use crate::run::restore::portable::is_setting;

impl Undeleter<'_, '_> {
    /// Returns those of the objects that do not exist, or are about to go. It reads no data of a Secret.
    pub(super) async fn missing(
        &self,
        record: &DatabaseRecord,
        needs: BTreeSet<Need>,
    ) -> anyhow::Result<BTreeSet<Need>> {
        let namespace = self.get(&namespace_ref(&record.namespace)).await?;
        if namespace.is_none_or(|own| own.is_terminating()) {
            return Ok(needs);
        }
        let mut missing = BTreeSet::new();
        for need in needs {
            let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", need.kind));
            let api = Api::<DynamicObject>::namespaced_with(
                self.client.client(),
                &record.namespace,
                &resource,
            );
            match with_timeout(api.get_metadata_opt(&need.name)).await {
                Ok(Some(found))
                    if found
                        .metadata
                        .owner_references
                        .iter()
                        .flatten()
                        .all(|owner| owner.uid != record.uid) => {}
                Ok(_) => drop(missing.insert(need)),
                Err(error) => self.say(&format!(
                    "Make sure that {need} exists, because it could not be read: {error}"
                ))?,
            }
        }
        Ok(missing)
    }

    /// Says how to get the missing objects back, and what to do without them.
    pub(super) fn how_to_supply(&self, plan: &Plan<'_>) -> Vec<String> {
        let record = plan.record;
        let mut lines = vec![
            "If you saved them as the denial of the deletion said, this creates them again. Ignore AlreadyExists for those that have stayed:"
                .to_owned(),
            self.session.line(&command!("kubectl create -f {}",
                saved_file_name(&record.namespace, &record.database, &record.uid)
            )),
            "Otherwise take them from Git or from your store of secrets. firebreak keeps no copy."
                .to_owned(),
        ];
        if plan.missing.iter().any(|need| need.purpose == Purpose::Key) {
            lines.push(
                "Without the key, only a backup that is not encrypted with it is left.".to_owned(),
            );
        }
        let may_be_passwords = |need: &Need| need.kind == "Secret" && need.purpose != Purpose::Key;
        let of_operator =
            DatabaseOperator::of_kind(&record.kind).and_then(|own| own.data.restart.password_reset);
        // The operators whose databases firebreak creates write the passwords of their Secrets into the database.
        let sets_passwords =
            DatabaseOperator::of_kind(&record.kind).is_some_and(|own| own.undelete.is_some());
        if plan.source == Source::Volumes
            && !sets_passwords
            && plan.missing.iter().any(may_be_passwords)
            && let Some(reset) = of_operator.or(EngineFacts(&record.engine).password_reset())
        {
            // Helm refuses a Secret that it has not created.
            let way = if matches!(plan.starter, Starter::Helm(_)) {
                "create no Secret, and let the chart make new ones"
            } else {
                "go on with new ones"
            };
            lines.push(format!(
                "If the passwords are gone, {way}. The volumes still have the old ones, so then {}.",
                reset.replace("{name}", &record.name)
            ));
        }
        lines
    }

    async fn lacks_kind_of(&self, object: &Object) -> bool {
        let Ok(api) = self.client.api(object.reference()) else { return false };
        with_timeout(api.list(&ListParams::default().limit(1)))
            .await
            .is_err_and(|error| error.is_not_found())
    }

    /// Returns the claims that are in the way of a volume which goes to the first member.
    async fn claims_in_the_way(&self, plan: &Plan<'_>) -> anyhow::Result<Vec<Object>> {
        let mut claims = Vec::new();
        for binding in
            plan.bindings.iter().filter(|binding| binding.claim != binding.own.recorded.claim)
        {
            for name in [&binding.claim, &binding.own.recorded.claim] {
                let claim = self.get(&claim_ref(&plan.record.namespace, name)).await?;
                claims.extend(claim.filter(|own| {
                    !is_going(own, plan.record) && binding.own.holder() != binding.claim
                }));
            }
        }
        Ok(claims)
    }

    /// Stops if something is missing that the objects of a plan need, and says which passwords will change.
    pub(super) async fn require_prerequisites(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        if !plan.new_logins.is_empty() {
            self.say(&self.how_to_keep_logins(plan).await?.join("\n"))?;
            self.require_no_saved_logins(plan)?;
        }
        let mut missing: Vec<String> = plan
            .missing
            .iter()
            .map(|need| format!("{need} is missing in the namespace {}.", record.namespace))
            .collect();
        // Binding claims harms nothing, and the chart, sync or user that starts the database may bring these along.
        if plan.starter != Starter::Firebreak && !missing.is_empty() {
            self.say(&std::mem::take(&mut missing).join("\n"))?;
        }
        let mut lines = Vec::new();
        if !missing.is_empty() {
            lines.extend(missing);
            let commands = self.how_to_get_the_namespace(record).await?;
            if !commands.is_empty() {
                lines.push("First create the namespace:".to_owned());
                lines.extend(commands);
            }
            lines.extend(self.how_to_supply(plan));
        }
        for object in &plan.objects {
            if self.lacks_kind_of(object).await {
                let reference = object.reference();
                lines.push(format!(
                    "The cluster lacks the CRD of {}.{}. Install its operator again.",
                    reference.kind, reference.group
                ));
            }
        }
        if plan.source == Source::Backup && plan.left_out.iter().any(|field| is_setting(field)) {
            lines.push(advice!["Some of its settings are not in the record. Add --manifest PATH, with a manifest that has them. Or add them to the output of ", command!("firebreak backups --deleted {}/{}", record.namespace, record.database), ", and apply that."].text(&self.session.destination));
        }
        let claims = self.claims_in_the_way(plan).await?;
        if !claims.is_empty() {
            lines.push("The first member would lead, and its claim has another volume. Keep the volumes, and delete these claims:".to_owned());
            lines.extend(self.how_to_delete(record, None, &claims));
        }
        if lines.is_empty() {
            return Ok(());
        }
        lines.push("Nothing was changed. Run this command again afterwards.".to_owned());
        bail!(Stop(lines))
    }

    /// Stops if `--yes` would change a password that the user has saved. Without it, the question leaves the time to
    /// create the Secrets, and missing objects stop the command anyway.
    fn require_no_saved_logins(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        let file = saved_file_name(&record.namespace, &record.database, &record.uid);
        let goes_on = self.args.yes && !self.args.dry_run && plan.missing.is_empty();
        if goes_on && Path::new(&file).exists() {
            bail!(Stop(vec![
                format!("You have saved the old password in {file}, so nothing was changed."),
                "Do as above, or move that file away to get a new password. Then run this again."
                    .to_owned(),
            ]));
        }
        Ok(())
    }

    async fn how_to_keep_logins(&self, plan: &Plan<'_>) -> anyhow::Result<Vec<String>> {
        let record = plan.record;
        let names: Vec<String> = plan.new_logins.iter().map(Need::to_string).collect();
        let mut lines = vec![format!(
            "The password will change: the operator writes a new one into {}.",
            names.join(" and ")
        )];
        // The lines about the missing objects name the same file.
        if plan.missing.is_empty() {
            lines.push("To keep the old one, if you saved it as the denial of the deletion said, run this first. Ignore AlreadyExists for the objects that have stayed:".to_owned());
            lines.extend(self.how_to_get_the_namespace(record).await?);
            lines.push(self.session.line(&command!(
                "kubectl create -f {}",
                saved_file_name(&record.namespace, &record.database, &record.uid)
            )));
        }
        Ok(lines)
    }

    async fn how_to_get_the_namespace(
        &self,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Vec<String>> {
        let name = &record.namespace;
        let create = self.session.line(&command!("kubectl create namespace {}", name));
        Ok(match self.get(&namespace_ref(&record.namespace)).await? {
            None => vec![create],
            Some(old) if old.is_terminating() => {
                vec![
                    self.session.line(&command!(
                        "kubectl wait --for=delete namespace/{} --timeout=30m",
                        name
                    )),
                    create,
                ]
            }
            Some(_) => Vec::new(),
        })
    }
}
