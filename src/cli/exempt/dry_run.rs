//! Drafts Exemptions from the webhook's denials, for a user who may submit an object but not read the
//! cluster.

use std::io::Write;

use anyhow::bail;
use jiff::Timestamp;
use kube::Client;
use kube::api::PostParams;

use super::{Denial, ExemptArgs, Lifted};
use crate::fault::{self, ReferencedObjects};
use crate::inputs::lookup::with_timeout;
use crate::inputs::manifest::ManifestReader;
use crate::k8s::dynamic::DynamicClient;
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::terminal::Outcome;
use crate::terminal::sanitize::print_diagnostic;
use crate::terminal::yaml_text::UniqueNames;

const FROM_WEBHOOK: &str = "note: you may not read the cluster, so this is drafted from the webhook's denial: it names no targets, and was not tried. Give it to a user who may create Exemptions";

impl ExemptArgs {
    /// Sends each chaos object as a dry run. `unreadable` is the error for what no dry run can tell.
    pub(super) fn ask_webhook(
        &self,
        unreadable: anyhow::Error,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let namespace = self.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let manifests =
            self.repository.read(&reader, &self.paths, &[])?.set.into_result()?.manifests;
        // A SanctionedExperiment is denied only when it runs.
        let objects = manifests.into_iter().map(|manifest| manifest.object);
        let (own, others): (Vec<Object>, Vec<Object>) =
            objects.partition(|object| object.reference().group == GROUP);
        let chaos: Vec<_> =
            others.iter().filter_map(|object| Some((object, scope(object)?))).collect();
        if chaos.is_empty() || !own.is_empty() {
            return Err(unreadable);
        }
        let now = self.inputs.now.unwrap_or_else(Timestamp::now);
        let now = Timestamp::from_second(now.as_second())?;
        let mut names = UniqueNames::default();
        let mut denied = 0;
        for (object, denial) in &chaos {
            let ask = async |client| Box::pin(violations(client, object)).await;
            let lifted = self.inputs.meant.live.try_with_client(ask)?;
            if !lifted.is_empty() {
                denied += 1;
                write!(out, "---\n{}", self.exemption(&lifted, denial, &mut names, now)?)?;
            }
        }
        print_diagnostic(if denied == 0 {
            "the webhook denies no object, so no Exemption is needed"
        } else {
            FROM_WEBHOOK
        });
        Ok(Outcome::Fine)
    }
}

/// Returns how an Exemption selects an object, if it is chaos with a name.
fn scope(object: &Object) -> Option<Denial> {
    let experiment = fault::read(object, ReferencedObjects::NONE).ok()??;
    let name = Some(&object.reference().name).filter(|name| !name.is_empty())?;
    (!experiment.faults.is_empty()).then(|| Denial {
        violations: Vec::new(),
        object: experiment.object.clone(),
        names: vec![name.clone()],
        sanctioned: None,
        targets: std::collections::BTreeSet::new(),
        actions: experiment.faults.iter().map(|fault| fault.action.name()).collect(),
        experiment: Some(experiment),
        user: String::new(),
    })
}

/// Returns the violations for which the webhook denies the creation of an object.
async fn violations(client: Client, object: &Object) -> anyhow::Result<Vec<Lifted>> {
    let api = DynamicClient::new(client).api(object.reference()).map_err(anyhow::Error::msg)?;
    let params = PostParams { dry_run: true, ..PostParams::default() };
    let body = serde_json::from_value(object.value().clone())?;
    let status = match with_timeout(async { Ok(api.create(&params, &body).await) }).await? {
        // A name that is taken is noticed only after admission.
        Err(kube::Error::Api(status)) if status.code != 409 => status,
        Ok(_) | Err(kube::Error::Api(_)) => return Ok(Vec::new()),
        Err(error) => return Err(error.into()),
    };
    let causes = status.details.iter().flat_map(|details| &details.causes);
    let lifted = causes.map(|cause| {
        let (label, message) = cause.message.strip_prefix("policy ")?.split_once(": ")?;
        Some(Lifted {
            policy: label.split_once(", ")?.0.to_owned(),
            permit: cause.reason.clone(),
            message: format!("{}: {message}", cause.reason),
        })
    });
    match lifted.collect::<Option<Vec<Lifted>>>() {
        Some(lifted) if !lifted.is_empty() => Ok(lifted),
        Some(_) | None => {
            bail!("no Exemption can admit {}: {}", object.reference(), status.message)
        }
    }
}
