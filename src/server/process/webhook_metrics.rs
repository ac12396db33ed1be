//! Exports whether each webhook configuration is in place. Without one, firebreak looks healthy and judges nothing.

use std::sync::Arc;
use std::time::Duration;

use kube::Client;
use tokio::time::sleep;

use super::webhook_configurations::{CONFIGURATIONS, api, is_lifted, webhooks};
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::dynamic::with_timeout;
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::policy::PolicySet;
use crate::server::controller::leader::{LeaderTask, task};
use crate::server::manifests::{NAME, data_guard};

const INTERVAL: Duration = Duration::from_mins(1);

pub(super) fn leader_task(
    client: &Client,
    views: &Arc<dyn ViewSource>,
    clock: &Clock,
) -> LeaderTask {
    task(
        (client.clone(), Arc::clone(views), Arc::clone(clock)),
        |(client, views, clock)| async move {
            loop {
                let policies = views.view(clock()).policies;
                let mut series = Vec::new();
                for (kind, name) in CONFIGURATIONS {
                    let state = state(&client, kind, name, &policies).await;
                    series.push([kind, name, state].map(str::to_owned).into());
                }
                metrics().replace_with_ones(Family::WebhookConfiguration, &series);
                sleep(INTERVAL).await;
            }
        },
    )
}

async fn state(client: &Client, kind: &str, name: &str, policies: &PolicySet) -> &'static str {
    let is_needed = name == NAME || name == data_guard::NAME && policies.denies_deletions();
    match with_timeout(api(client, kind).get_opt(name)).await {
        Ok(Some(stored)) if webhooks(&stored).any(is_lifted) => "Lifted",
        Ok(Some(stored)) if webhooks(&stored).next().is_some() => "Present",
        Ok(_) if is_needed => "Missing",
        Ok(_) => "Off",
        Err(_) => "Unknown",
    }
}
