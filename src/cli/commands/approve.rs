//! `firebreak approve`: shows what a run, an experiment or an Exemption allows, and approves it.

use std::io::Write;

use anyhow::{Context as _, bail};
use clap::Args;
use kube::{Client, ResourceExt as _};
use serde_json::json;

use crate::api::policy::EXEMPTION;
use crate::base::advice::{AdvisedError, advice, command};
use crate::base::identity::{APPROVER, AUTHOR};
use crate::cli::commands::report::get_run;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::live_runs::{is_finished, patch_run, whoami};
use crate::cli::inputs::lookup::{NamespacedName, NotFound};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::{approval_request, firebreak_ref, resource_version};
use crate::run::sanctioned::{APPROVED_ANNOTATION, KIND};

/// Arguments of `approve`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ApproveArgs {
    /// Run to approve, or SanctionedExperiment with `approval: Once`, as NAME or NAMESPACE/NAME
    run: String,
    /// Namespace of the run. Defaults to the namespace of the kubeconfig context
    #[arg(short, long)]
    namespace: Option<String>,
    /// Comment for `spec.approvedBy`. Defaults to your user name, which is recorded in any case
    #[arg(long)]
    by: Option<String>,
    /// Approve the Exemption of this name instead of a run
    #[arg(long, conflicts_with = "namespace")]
    exemption: bool,
    /// Show what would be approved, and do not approve it
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    live: LiveClusterArgs,
}

impl ApproveArgs {
    pub(super) fn of_run(run: String, live: LiveClusterArgs) -> Self {
        Self { run, namespace: None, by: None, exemption: false, dry_run: false, live }
    }

    /// Approves a run or an Exemption.
    ///
    /// # Errors
    /// Fails if it cannot be patched, or the approver cannot be determined.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let text = self.live.try_with_client(async |client| {
            if self.exemption {
                self.approve_exemption(client).await
            } else {
                match self.approve_run(client.clone()).await {
                    Err(error) if error.is::<NotFound>() => {
                        Box::pin(self.approve_experiment(client)).await?.ok_or(error)
                    }
                    result => result,
                }
            }
        })?;
        writeln!(out, "{}", sanitize_text(text.trim()))?;
        Ok(Outcome::Fine)
    }

    async fn approve_run(&self, client: Client) -> anyhow::Result<String> {
        let run = NamespacedName::parse(&self.run, self.namespace.as_deref(), &client)?;
        if self.dry_run {
            let stored = get_run(&client, &run).await?;
            let request = stored.approval_request().map(str::to_owned);
            return request.with_context(|| format!("{run} is not waiting for approval"));
        }
        let comment = match &self.by {
            Some(by) => by.clone(),
            None => whoami(client.clone()).await?,
        };
        let patched = patch_run(&client, &run, json!({"spec": {"approvedBy": comment}})).await?;
        if is_finished(&patched) {
            bail!("{run} has already finished and cannot be approved");
        }
        let request = patched.status.as_ref().and_then(approval_request);
        let approver = patched.annotations().get(APPROVER).unwrap_or(&comment);
        Ok(format!("{}\n{run} approved by {approver}", request.unwrap_or_default()))
    }

    /// Approves all runs of the present spec. Returns `None` if no experiment has the name.
    async fn approve_experiment(&self, client: Client) -> anyhow::Result<Option<String>> {
        let name = NamespacedName::parse(&self.run, self.namespace.as_deref(), &client)?;
        let api = DynamicClient::new(client);
        let reference = firebreak_ref(KIND, &name.namespace, &name.name);
        let Ok(Some(experiment)) = api.get(&reference).await else {
            return Ok(None);
        };
        let spec = &experiment.value()["spec"];
        if spec["approval"] != "Once" {
            bail!(AdvisedError(advice![
                format!("{reference} does not have `approval: Once`; name one of its runs, as "),
                command!("firebreak status"),
                " lists them"
            ]));
        }
        let shown = format!(
            "author: {}\n{spec:#}",
            experiment.annotation(AUTHOR).unwrap_or("not recorded")
        );
        if self.dry_run {
            return Ok(Some(shown));
        }
        // The precondition ensures that the approved spec is the one that is shown.
        let generation = experiment.generation().unwrap_or_default().to_string();
        let metadata = json!({"resourceVersion": resource_version(&experiment), "annotations": {APPROVED_ANNOTATION: generation}});
        api.patch(&reference, &json!({"metadata": metadata})).await.map_err(anyhow::Error::msg)?;
        let user = whoami(api.client()).await.ok();
        let caveat = if user.is_some() && user.as_deref() == experiment.annotation(AUTHOR) {
            "\nwarning: you wrote it; where a policy requires a second person, its runs wait until another user approves"
        } else {
            ""
        };
        Ok(Some(format!("{shown}\n{reference} approved, until its spec changes{caveat}")))
    }

    async fn approve_exemption(&self, client: Client) -> anyhow::Result<String> {
        let api = DynamicClient::new(client.clone());
        let reference = firebreak_ref(EXEMPTION, "", &self.run);
        let exemption = api
            .get(&reference)
            .await
            .map_err(anyhow::Error::msg)?
            .with_context(|| format!("{reference} not found"))?;
        let author = exemption.annotation(AUTHOR);
        let shown = format!(
            "author: {}\n{:#}",
            author.unwrap_or("not recorded"),
            exemption.value()["spec"]
        );
        if self.dry_run {
            return Ok(shown);
        }
        let user = whoami(client).await?;
        match author {
            None => bail!("the author of {reference} was not recorded; create it again"),
            Some(author) if author == user => {
                bail!("you wrote {reference}, so another user must approve it")
            }
            Some(_) => {}
        }
        // The precondition ensures that the approved spec is the one that is shown.
        let patch = json!({
            "metadata": {"resourceVersion": resource_version(&exemption), "annotations": {APPROVER: user}},
            "spec": {"approvedBy": self.by.as_ref().unwrap_or(&user)},
        });
        api.patch(&reference, &patch).await.map_err(anyhow::Error::msg)?;
        Ok(format!("{shown}\n{reference} approved by {user}"))
    }
}
