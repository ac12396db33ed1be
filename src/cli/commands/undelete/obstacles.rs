//! What the user has to do before a database can come back.

use std::collections::BTreeSet;

use anyhow::{bail, ensure};
use kube::api::{Api, ApiResource, DynamicObject, GroupVersionKind, ListParams};
use serde_json::Value;

use super::plan::{Plan, clones_standbys};
use super::steps::is_going;
use super::{Session, Source, Stop};
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::gitops::{Deployer, FIELD_MANAGER};
use crate::base::object::Object;
use crate::base::shell::shell_quote;
use crate::cluster::k8s::database_records::{claim_ref, namespace_ref};
use crate::cluster::k8s::dynamic::{Consistency, with_timeout};
use crate::guard::deletion::confirmation::CONFIRM;
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::{GeneratedLogin, Undelete};
use crate::run::restore::fields::items;
use crate::run::supervise::stop::kubectl_name;

/// Adds the kind and name of each Secret, ConfigMap and ServiceAccount that a part of a spec needs.
fn add_references<'v>(
    field: &str,
    value: &'v Value,
    found: &mut BTreeSet<(&'static str, &'v str)>,
) {
    if value["optional"] == true
        || ["annotations", "labels", "monitoring", "parameters"].contains(&field)
    {
        return;
    }
    let lower = field.to_lowercase();
    let kind = match lower.as_str() {
        "serviceaccountname" => Some("ServiceAccount").filter(|_| value != "default"),
        _ if lower.contains("configmap") => Some("ConfigMap"),
        _ => Some("Secret").filter(|_| lower.contains("secret") || value["key"].is_string()),
    };
    found.extend(kind.zip(value.as_str().or(value["name"].as_str())));
    for entry in items(value) {
        add_references(field, entry, found);
    }
    for (key, own) in value.as_object().into_iter().flatten() {
        add_references(key, own, found);
    }
}

/// Returns the Secrets in which an operator keeps the passwords that it has made up.
fn generated_logins(resource: &Object) -> Vec<GeneratedLogin> {
    let undelete = Undelete::of(&resource.reference().group);
    undelete.map(|own| (own.generated_logins)(resource)).unwrap_or_default()
}

impl Session<'_> {
    pub(super) fn kubectl(&self, arguments: &str) -> String {
        format!("  kubectl{} {}", self.flags, arguments.trim_start_matches("kubectl "))
    }

    /// Stops if another database has the name or the claims of the deleted one, and says how to move it aside.
    pub(super) async fn require_no_successor(&self, record: &DatabaseRecord) -> anyhow::Result<()> {
        let present = self.get(&record.reference()).await?.filter(|own| !own.is_terminating());
        if present.iter().any(|own| own.annotation(UNDELETED_FROM) == Some(&record.uid)) {
            return Ok(());
        }
        let mut claims = self
            .client
            .list(&claim_ref(&record.namespace, ""), "", Consistency::Latest)
            .await
            .map_err(|error| anyhow::anyhow!("failed to list claims: {error}"))?;
        let is_successors = |claim: &Object| {
            present.iter().any(|own| {
                items(&claim.value()["metadata"]["ownerReferences"])
                    .any(|owner| owner["uid"].as_str() == own.uid())
            })
        };
        claims.retain(|claim| {
            !is_going(claim, record)
                && (is_successors(claim)
                    || record.volumes.iter().any(|own| own.claim == claim.reference().name))
        });
        let has_old_volume = |claim: &mut Object| {
            record.volumes.iter().any(|own| claim.value()["spec"]["volumeName"] == own.volume)
        };
        let old_claims = claims.extract_if(.., has_old_volume).count();
        ensure!(
            present.is_none() || old_claims == 0 || !claims.is_empty() && !clones_standbys(record),
            Stop(vec![format!(
                "{} exists again on its old volumes, so there is nothing to do.",
                record.reference()
            )])
        );
        if present.is_none() && claims.is_empty() {
            return Ok(());
        }
        let loose: Vec<&Object> = claims.iter().filter(|claim| !is_successors(claim)).collect();
        bail!(Stop(self.how_to_move_aside(record, present.as_ref(), &claims, &loose)))
    }

    /// `loose_claims` are those of `claims` that do not go with the successor.
    fn how_to_move_aside(
        &self,
        record: &DatabaseRecord,
        present: Option<&Object>,
        claims: &[Object],
        loose_claims: &[&Object],
    ) -> Vec<String> {
        let mut lines = vec!["Another database has its name or its claims now, and firebreak does not touch that one. Move it aside, and run this again.".to_owned()];
        if let Some(deployer) = present.and_then(Deployer::of) {
            let [pause, _] = deployer.pause_and_resume();
            lines.extend([
                format!("Pause {deployer}, or it creates the database again:"),
                self.kubectl(&pause),
            ]);
        }
        lines.push(
            "Keep its volumes, because clients may have written to it, and delete it:".to_owned(),
        );
        for volume in claims.iter().filter_map(|claim| claim.value()["spec"]["volumeName"].as_str())
        {
            lines.push(self.kubectl(&format!(r#"patch pv {} --type merge -p '{{"spec":{{"persistentVolumeReclaimPolicy":"Retain"}}}}'"#, shell_quote(volume))));
        }
        let others = objects(&record.manifests).filter(|own| {
            present.is_some()
                && own.reference().group == "apps"
                && own.reference().name != record.name
        });
        let others: Vec<Object> = others.collect();
        for object in present.into_iter().chain(&others).chain(loose_claims.iter().copied()) {
            let name = kubectl_name(object.reference());
            lines.extend(
                object
                    .annotation(CONFIRM)
                    .map(|_| self.kubectl(&format!("annotate {name} {CONFIRM}-"))),
            );
            lines.push(self.kubectl(&format!(
                "annotate --overwrite --field-manager={FIELD_MANAGER} {name} {}",
                shell_quote(&format!("{CONFIRM}={}", record.database))
            )));
            lines.push(self.kubectl(&format!("delete {name}")));
        }
        lines.extend(["Then:".to_owned(), self.command(&record.uid, "")]);
        lines
    }

    /// Whether an object of the core API exists with some labels and stays, or `None` if the user may not ask. It reads no data of a Secret.
    async fn exists(
        &self,
        kind: &str,
        name: &str,
        labels: &[(String, String)],
        record: &DatabaseRecord,
    ) -> Option<bool> {
        let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", kind));
        let api = Api::<DynamicObject>::namespaced_with(
            self.client.client(),
            &record.namespace,
            &resource,
        );
        let found = with_timeout(api.get_metadata_opt(name)).await.ok()?;
        Some(found.is_some_and(|own| {
            let present = own.metadata.labels.unwrap_or_default();
            labels.iter().all(|(key, value)| present.get(key).is_some_and(|own| own == value))
                && own
                    .metadata
                    .owner_references
                    .iter()
                    .flatten()
                    .all(|owner| owner.uid != record.uid)
        }))
    }

    async fn announce_new_passwords(
        &self,
        plan: &Plan<'_>,
        has_namespace: bool,
    ) -> anyhow::Result<()> {
        let record = plan.record;
        for GeneratedLogin { secret: name, labels } in
            plan.resource().map(generated_logins).unwrap_or_default()
        {
            if has_namespace && self.exists("Secret", &name, &labels, record).await != Some(false) {
                continue;
            }
            let pairs: Vec<String> =
                labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
            let with_labels = if pairs.is_empty() {
                ", with the keys username and password".to_owned()
            } else {
                format!(", with the key password and the labels {}", pairs.join(" and "))
            };
            self.say(&format!("The password will change: the operator writes a new one into Secret {name}, and makes new certificates. To keep the old password, create that Secret first{with_labels}; if the namespace is gone, create that before it."))?;
        }
        Ok(())
    }

    /// Stops if something is missing that the objects of a plan need, and says which passwords will change.
    pub(super) async fn require_prerequisites(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        let namespace = self.get(&namespace_ref(&record.namespace)).await?;
        let has_namespace = namespace.iter().any(|own| !own.is_terminating());
        let mut needed = BTreeSet::new();
        let mut lines = Vec::new();
        for object in &plan.objects {
            add_references("", &object.value()["spec"], &mut needed);
            let reference = object.reference();
            if let Ok(api) = self.client.api(reference)
                && with_timeout(api.list(&ListParams::default().limit(1)))
                    .await
                    .is_err_and(|error| error.is_not_found())
            {
                lines.push(format!(
                    "The cluster lacks the CRD of {}.{}. Install its operator again.",
                    reference.kind, reference.group
                ));
            }
        }
        for (kind, name) in needed {
            match if has_namespace { self.exists(kind, name, &[], record).await } else { Some(false) } {
                Some(true) => {}
                Some(false) => lines.push(format!("{kind} {}/{name} is missing. firebreak keeps no copy of it, so create it as it was.", record.namespace)),
                None => self.say(&format!("You may not read {kind} {name}, so make sure that it exists."))?,
            }
        }
        self.announce_new_passwords(plan, has_namespace).await?;
        if plan.source == Source::Backup
            && plan.left_out.iter().any(|field| field.contains(": spec."))
        {
            lines.push(format!("Some of its settings are not in the record. Add them to the output of `firebreak backups --deleted {}/{}`, and apply that.", record.namespace, record.database));
        }
        if lines.is_empty() {
            return Ok(());
        }
        if !has_namespace {
            let name = shell_quote(&record.namespace);
            lines.push("Its namespace has to exist for that:".to_owned());
            lines.extend(namespace.map(|_| {
                self.kubectl(&format!("wait --for=delete namespace/{name} --timeout=30m"))
            }));
            lines.push(self.kubectl(&format!("create namespace {name}")));
        }
        lines.push("Nothing was changed. Run this command again afterwards.".to_owned());
        bail!(Stop(lines))
    }
}
