//! `firebreak exempt --webhooks`: makes the API server stop calling firebreak, or call it again.

use std::io::Write;

use anyhow::{Context as _, ensure};
use clap::ValueEnum;
use kube::Client;
use kube::api::Patch;
use serde_json::{Value, json};

use crate::base::advice::{Advice, AdvisedError, advice, command};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::with_timeout;
use crate::cli::terminal::Outcome;
use crate::cluster::k8s::dynamic::patch_params;
use crate::server::process::webhook_configurations::{
    CONFIGURATIONS, LIFTED, api, is_lifted, restore_command, webhooks,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Action {
    Lift,
    Restore,
}

impl Action {
    pub(super) fn run(
        self,
        live: &LiveClusterArgs,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let destination = live.destination();
        let (done, next) = match self {
            Self::Lift => (
                "lifted",
                advice![
                    "nothing is judged, and no backups are added, until you run ",
                    restore_command()
                ],
            ),
            Self::Restore => {
                ("restored", advice!["to check that they work, run ", command!("firebreak doctor")])
            }
        };
        let next = next.text(&destination);
        live.try_with_client(async |client| {
            let mut has_any = false;
            for (kind, name) in CONFIGURATIONS {
                let changed = Box::pin(self.change(&client, kind, name)).await;
                if changed.with_context(|| {
                    format!("{kind} {name} was not {done}; this needs an administrator")
                })? {
                    has_any = true;
                    writeln!(out, "{kind} {name} {done}")?;
                }
            }
            ensure!(has_any, "this cluster has no webhook configuration of firebreak");
            writeln!(out, "{next}")?;
            Ok(Outcome::Fine)
        })
    }

    /// Changes every webhook of a configuration. Returns false if that does not exist.
    async fn change(self, client: &Client, kind: &str, name: &str) -> anyhow::Result<bool> {
        let api = api(client, kind);
        let Some(stored) = with_timeout(api.get_opt(name)).await? else {
            return Ok(false);
        };
        let condition = match self {
            Self::Lift => json!({"name": LIFTED, "expression": "false"}),
            Self::Restore => json!({"name": LIFTED, "$patch": "delete"}),
        };
        let is_done = |webhook: &Value| is_lifted(webhook) == (self == Self::Lift);
        let changes: Vec<Value> = webhooks(&stored)
            .filter(|webhook| !is_done(webhook))
            .map(|webhook| json!({"name": webhook["name"], "matchConditions": [condition]}))
            .collect();
        let patch = Patch::Strategic(json!({"webhooks": changes}));
        let patched = with_timeout(api.patch(name, &patch_params(), &patch)).await?;
        ensure!(
            webhooks(&patched).all(is_done),
            AdvisedError(Advice::run(
                "this API server ignores match conditions; delete the configurations instead",
                command!(
                    "kubectl delete validatingwebhookconfigurations,mutatingwebhookconfigurations \
                     --selector app.kubernetes.io/name=firebreak"
                )
            ))
        );
        Ok(true)
    }
}
