//! Creates the objects of a plan, and follows the restore until it has ended.

use std::time::Duration;

use anyhow::{anyhow, bail, ensure};
use jiff::Timestamp;
use tokio::time::{Instant, sleep};

use super::Restorer;
use super::original::Original;
use super::server::Server;
use crate::base::calendar::{format_duration, format_measured};
use crate::base::object::Object;
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::dynamic::ApiError;
use crate::recover::copy::RESTORED_FROM;
use crate::recover::follow::Replay;
use crate::recover::plan::Plan;
use crate::recover::progress::{Instance, Progress, ServerPod};
use crate::recover::reason::{DENIED, Ending, RESTORE_TIMED_OUT};
use crate::recover::target::Target;

const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(in crate::cli::commands) struct Restored {
    /// `None` for a Job without a server.
    pub(super) server: Option<Server>,
    pub(super) took: Duration,
    pub(super) replay: Replay,
}

pub(in crate::cli::commands) struct Failure {
    pub(in crate::cli::commands) ending: Ending,
    pub(super) last_transaction: Option<Timestamp>,
}

/// Fails if a database that is not from this restore has the name.
pub(super) fn require_own_name(
    original: &Original<'_>,
    name: &str,
    origin: &str,
) -> anyhow::Result<()> {
    if let Some(present) = original.surroundings.resource(name) {
        ensure!(
            present.annotation(RESTORED_FROM) == Some(origin),
            "{} exists, and is not from this restore; choose another name",
            present.reference()
        );
    }
    Ok(())
}

/// Says so if an earlier run has created the database of a plan.
pub(super) fn earlier_run(
    original: &Original<'_>,
    plan: &Plan,
    origin: &str,
) -> anyhow::Result<Option<String>> {
    let Some(present) = original.surroundings.resource(&plan.name) else { return Ok(None) };
    let reference = present.reference();
    require_own_name(original, &plan.name, origin)?;
    ensure!(
        !present.is_terminating(),
        "{reference} is being deleted; run this again once it is gone"
    );

    let created = present.value()["metadata"]["creationTimestamp"].as_str().unwrap_or_default();
    let mut text = format!(
        "An earlier run created {reference} at {created}, and this one continues with that."
    );
    if plan.target == Target::Latest {
        text.push_str(
            "\nIt lacks what was archived after its restore. For that, discard it first.",
        );
    }
    Ok(Some(text))
}

pub(super) fn server_in(pod: ServerPod, original: &Original<'_>) -> Server {
    Server { pod: pod.name, container: pod.container, engine: original.engine() }
}

impl Restorer<'_, '_> {
    pub(super) async fn observe(&self, plan: &Plan) -> Result<Instance, ApiError> {
        let client = &self.session.client;
        client
            .observe_restore(
                self.namespace,
                &plan.name,
                plan.method,
                &plan.selector(),
                Timestamp::now(),
            )
            .await
    }

    /// Creates an object, unless an earlier run has.
    pub(super) async fn create(&self, object: &Object) -> Result<(), ApiError> {
        match self.session.client.create(object, false).await {
            Err(error) if !error.is_conflict() => Err(error),
            Ok(_) | Err(_) => Ok(()),
        }
    }

    /// Creates the next objects of a plan, of which `existing` have been created. Returns the ending if one is refused.
    async fn create_next(&self, plan: &Plan, existing: usize) -> anyhow::Result<Option<Ending>> {
        let objects = plan.next_objects(existing);
        let refused = |object: &Object, error: ApiError| {
            if error.is_permanent() {
                return Ok(Some(Ending::new(DENIED, error.to_string())));
            }
            Err(anyhow!("failed to create {}: {error}", object.reference()))
        };

        // A database that is refused must not leave its schedules and poolers behind.
        if !plan.companions.is_empty() {
            for object in &objects {
                match self.session.client.create(object, true).await {
                    Err(error) if !error.is_conflict() => return refused(object, error),
                    Ok(_) | Err(_) => {}
                }
            }
        }

        for object in &objects {
            let is_policy = plan.manifests.policies.contains(object);
            match self.create(object).await {
                Ok(()) if is_policy => {}
                Ok(()) => self.session.say(&format!("created {}", object.reference()))?,
                Err(error) if is_policy => {
                    self.session.say(&format!("No NetworkPolicy isolates the copy: {error}"))?;
                }
                Err(error) => return refused(object, error),
            }
        }
        Ok(None)
    }

    /// Restores a plan, and prints one line for each change of state.
    pub(in crate::cli::commands) async fn follow(
        &self,
        original: &Original<'_>,
        plan: &mut Plan,
    ) -> anyhow::Result<Result<Restored, Failure>> {
        if self.args.drill.is_none() {
            let again = self.command(original.name(), &self.options_for(&plan.target));
            self.session.say(&format!(
                "\nIf this is interrupted, the restore goes on. To follow it again:\n{again}"
            ))?;
        }

        let started = Instant::now();
        let timeout = original.drill.timeout.map_or(self.args.timeout, |timeout| timeout.0);
        let mut replay = Replay::default();
        let mut shown = String::new();
        let mut existing = 0;
        let ending = loop {
            let progress = match self.observe(plan).await {
                Ok(instance) if existing > 0 && instance.objects.is_empty() => {
                    bail!(Stop(vec![format!("{} was deleted before it was restored.", plan.name)]))
                }
                Ok(mut instance) => {
                    existing = instance.objects.len();
                    replay.add(&instance.replay);
                    instance.replay = replay.clone();
                    plan.status.advance(&instance, &original.drill, plan.is_drill, Timestamp::now())
                }
                Err(error) if error.is_permanent() => {
                    bail!("failed to follow the restore: {error}")
                }
                Err(error) => Progress::Waiting(format!("failed to read its state: {error}")),
            };

            match progress {
                Progress::NeedsObject => {
                    if let Some(ending) = self.create_next(plan, existing).await? {
                        break ending;
                    }
                }
                Progress::Waiting(state) if started.elapsed() > timeout => {
                    let message =
                        format!("it has not finished after {}: {state}", format_duration(timeout));
                    break Ending::new(RESTORE_TIMED_OUT, message);
                }
                Progress::Waiting(state) if state != shown => {
                    let elapsed = format_measured(Duration::from_secs(started.elapsed().as_secs()));
                    self.session.say(&format!("{elapsed:>6}  {state}"))?;
                    shown = state;
                }
                Progress::Waiting(_) => {}
                Progress::Up { server, .. } => {
                    let server = server.map(|pod| server_in(pod, original));
                    return Ok(Ok(Restored { server, took: started.elapsed(), replay }));
                }
                Progress::Ended(ending) => break ending,
            }
            sleep(POLL_INTERVAL).await;
        };
        Ok(Err(Failure { ending, last_transaction: replay.last_transaction }))
    }
}
