//! Keeps a record of each database that a policy guards against deletion, and retains its volumes if the policy asks for
//! that. It never deletes a volume.

mod write;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::ResourceExt as _;
use kube::api::ListParams;
use tokio::task::coop::consume_budget;
use tokio::time::Instant;

use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::queue::{Requeue, hash_of};
use crate::admit::database_record::Recordable;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::database_record::DatabaseRecord;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::database_records as records;
use crate::cluster::k8s::database_records::{NAMESPACE_LABEL, VERSION_LABEL};
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, plural_of, with_timeout};
use crate::cluster::k8s::view::ViewSource;
use crate::guard::policy::PolicySet;
use crate::model::assessment::{Primary, age_of};
use crate::model::inventory::{Inventory, Revision, SharedStr, UNDELETED_FROM};

const PAUSE: Duration = Duration::from_millis(250);

/// Time after which a pass stops writing, so that it misses no change of a primary.
const PASS_BUDGET: Duration = Duration::from_secs(1);

/// If two passes are further apart while there is work, a failover may have gone unseen.
const MAX_GAP: Duration = Duration::from_secs(10);
const CONCURRENT_WRITES: usize = 8;
const RETRY_DELAY: Duration = Duration::from_secs(30);

pub(crate) struct Keeper {
    pub(crate) client: DynamicClient,
    pub(crate) views: Arc<dyn ViewSource>,
    /// How long the record of a deleted database is kept once its volumes are gone.
    pub(crate) retention: Duration,
    pub(crate) now: Clock,
}

/// What is known of the stored records, by UID.
#[derive(Default)]
struct Known {
    existing: BTreeMap<String, Existing>,
    gone: BTreeMap<String, Gone>,
    /// The inventory that the records are up to date with.
    revision: Revision,
    /// When all databases were last looked at, and under which policies.
    last_survey: Option<(Instant, Arc<PolicySet>)>,
}

#[derive(Default)]
struct Existing {
    namespace: SharedStr,
    version: u64,
    /// The last primary that was seen, unless a change since may have been missed.
    primary: Option<Primary>,
    /// When to try again what has failed, if the version is still the same.
    retry: Option<Instant>,
}

struct Gone {
    time: Timestamp,
    namespace: String,
    /// The name of each claim and of its volume.
    volumes: Vec<(String, String)>,
    is_restored: bool,
}

impl Gone {
    fn of(record: &DatabaseRecord) -> Option<Self> {
        Some(Self {
            time: record.gone_at?.0,
            namespace: record.namespace.clone(),
            volumes: record
                .volumes
                .iter()
                .map(|own| (own.claim.clone(), own.volume.clone()))
                .collect(),
            is_restored: record.restored,
        })
    }

    fn bound_claims<'g>(&'g self, inventory: &'g Inventory) -> impl Iterator<Item = &'g String> {
        // `undelete` may have given a member the volume of another.
        let is_own = |name: &SharedStr| self.volumes.iter().any(|(_, volume)| name == volume);
        let bound = self.volumes.iter().filter(move |(claim, _)| {
            inventory.volume_of(&self.namespace, claim).is_some_and(|(name, _)| is_own(name))
        });
        bound.map(|(claim, _)| claim)
    }

    fn is_taken_over(&self, inventory: &Inventory) -> bool {
        self.bound_claims(inventory).any(|claim| {
            let successor = inventory
                .database_with_claim(&self.namespace, claim)
                .filter(|id| inventory.group(*id).identity().is_some());
            // A successor finds the old claims for as long as they are being deleted.
            let mut volumes = successor
                .and_then(|id| inventory.data(id))
                .into_iter()
                .flat_map(|data| &data.volumes);
            volumes.any(|own| {
                own.claim == *claim
                    && own.state == crate::model::inventory::ClaimState::InUse
                    && own.member.is_some_and(|pod| inventory.pod(pod).healthy)
            })
        })
    }

    fn has_volumes(&self, inventory: &Inventory) -> bool {
        !self.is_restored && self.bound_claims(inventory).next().is_some()
            || inventory
                .released_volumes()
                .iter()
                .any(|released| self.volumes.iter().any(|(_, volume)| released.name == *volume))
    }
}

impl Known {
    /// Makes the next pass look at all databases if the policies have changed, or time may have changed a record.
    fn survey_if_due(&mut self, policies: &Arc<PolicySet>) {
        let is_recent = self.last_survey.as_ref().is_some_and(|(time, earlier)| {
            time.elapsed() < RETRY_DELAY && Arc::ptr_eq(earlier, policies)
        });
        if !is_recent {
            self.revision = Revision::default();
            self.last_survey = Some((Instant::now(), Arc::clone(policies)));
        }
    }

    fn distrust_roles(&mut self) {
        self.existing.values_mut().for_each(|own| own.primary = None);
        self.revision = Revision::default();
    }

    /// Follows the primaries, and returns the databases whose records are out of date, each with its version.
    async fn observe<'d, 'v>(
        &mut self,
        databases: &'d BTreeMap<&str, Recordable<'v>>,
        now: Timestamp,
    ) -> Vec<(&'d Recordable<'v>, u64)> {
        let mut due = Vec::new();
        for (uid, database) in databases {
            // A survey of thousands of databases must not keep the watches from this thread.
            consume_budget().await;

            if database.is_guarded
                && !self.existing.contains_key(*uid)
                && !database.claims().is_empty()
            {
                self.existing.insert((*uid).to_owned(), Existing::default());
            }
            let Some(known) = self.existing.get_mut(*uid) else { continue };
            known.namespace = database.group.namespace.clone();
            let version = hash_of(database.version(now));
            let primary = database.primary();
            if version == known.version && known.retry.is_none() {
                known.primary = Some(primary);
                continue;
            }
            // A database that is shutting down has no primary.
            if primary != Primary::Unknown {
                known.primary = Some(primary);
            }
            if version != known.version || known.retry <= Some(Instant::now()) {
                due.push((database, version));
            }
        }
        due
    }
}

impl Keeper {
    pub(crate) fn leader_task(self) -> LeaderTask {
        task(Arc::new(self), |keeper| async move {
            let mut passes = Passes::new(Pace::new("keeper", PAUSE), [keeper.views.changes()]);
            let mut known = None;
            loop {
                passes.on_change(Box::pin(keeper.reconcile(&mut known))).await;
            }
        })
    }

    /// What a failed pass knew may be out of date, so the next one reads the records again.
    async fn reconcile(&self, known: &mut Option<Known>) -> Requeue {
        let (kept, requeue) = self.pass(known.take()).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "failed to update the records of databases");
            (None, Requeue::Backoff)
        });
        *known = kept;
        requeue
    }

    async fn load(&self) -> Result<Known, ApiError> {
        let api = self.client.api(&records::page(""))?;
        let mut params = ListParams::default().labels(NAMESPACE_LABEL).limit(100);
        let mut known = Known::default();
        loop {
            let list = with_timeout(api.list(&params)).await?;
            for page in &list.items {
                let Some(record) = DatabaseRecord::of(&page.data) else { continue };
                if let Some(gone) = Gone::of(&record) {
                    known.gone.insert(record.uid, gone);
                } else {
                    let version =
                        page.labels().get(VERSION_LABEL).and_then(|label| label.parse().ok());
                    known.existing.insert(
                        record.uid,
                        Existing { version: version.unwrap_or_default(), ..Existing::default() },
                    );
                }
            }
            params.continue_token = list.metadata.continue_.filter(|token| !token.is_empty());
            if params.continue_token.is_none() {
                return Ok(known);
            }
        }
    }

    async fn pass(&self, known: Option<Known>) -> Result<(Option<Known>, Requeue), ApiError> {
        let started = Instant::now();
        let now = (self.now)();
        let view = self.views.view(now);
        if !view.policies.guards_deletions() || view.inventory.unavailable().is_some() {
            return Ok((None, Requeue::After(MAX_GAP)));
        }
        let mut known = match known {
            Some(known) => known,
            None => self.load().await?,
        };
        known.survey_if_due(&view.policies);
        let databases = Recordable::changed(&view, &known.revision);
        let due = known.observe(&databases, now).await;
        self.close_records(&mut known, &databases, &view.inventory).await?;
        // The next pass also notices a cache that has gone stale, which no change announces.
        let mut delay = MAX_GAP;
        for batch in due.chunks(CONCURRENT_WRITES) {
            let writes = batch.iter().map(|(database, version)| {
                Box::pin(write::update(&self.client, database, *version, now))
            });
            for ((database, version), result) in
                batch.iter().zip(futures::future::join_all(writes).await)
            {
                let written = result.inspect_err(|error| tracing::warn!(database = %database.group, %error, "failed to record a database")).ok().flatten();
                let own = known.existing.entry(database.identity.uid.clone()).or_default();
                own.version = *version;
                own.retry = written
                    .is_none_or(|written| !written.is_complete)
                    .then(|| Instant::now() + RETRY_DELAY);
                if written.is_some() {
                    own.primary = Some(database.primary());
                }
            }
            if started.elapsed() > PASS_BUDGET {
                delay = Duration::ZERO;
                break;
            }
        }
        if started.elapsed() > MAX_GAP {
            known.distrust_roles();
        } else if !delay.is_zero() {
            known.revision = view.inventory.revision();
        }
        Ok((Some(known), Requeue::After(delay)))
    }

    /// Marks the records of databases that are gone or have come back, and deletes those that are no longer of use.
    async fn close_records(
        &self,
        known: &mut Known,
        databases: &BTreeMap<&str, Recordable<'_>>,
        inventory: &Inventory,
    ) -> Result<(), ApiError> {
        let now = (self.now)();
        let missing: Vec<String> = known
            .existing
            .iter()
            .filter(|(uid, own)| {
                inventory.has_changed(&own.namespace, &known.revision)
                    && !databases.contains_key(uid.as_str())
            })
            .map(|(uid, _)| uid.clone())
            .collect();
        for uid in missing {
            let primary = known.existing.remove(&uid).and_then(|own| own.primary);
            let Some(mut record) = records::get(&self.client, &uid).await? else { continue };
            let resource = record.reference();
            let stored = if plural_of(&resource).is_some() {
                self.client.list_one(&resource).await?
            } else {
                None
            };
            // One that is no longer recognized keeps its record, which still guards its claims.
            if stored.is_some_and(|own| own.uid() == Some(&uid) && !own.is_terminating()) {
                continue;
            }
            record.gone_at = Some(Rfc3339Time(now));
            record.primary_is_final =
                primary.is_some() && primary == record.primary.clone().map(Primary::Settled);
            records::store(&self.client, &record, None).await?;
            if let Err(error) = records::leave_notice(&self.client, &record).await {
                tracing::debug!(%resource, %error, "failed to leave the notice of a deletion");
            }
            known.gone.extend(Gone::of(&record).map(|gone| (uid, gone)));
        }
        let undeleted: BTreeSet<&str> = databases
            .values()
            .filter(|own| own.has_all_members())
            .filter_map(|own| own.cached_resource()?.annotation(UNDELETED_FROM))
            .collect();
        for (uid, gone) in known.gone.iter_mut().filter(|(_, gone)| !gone.is_restored) {
            gone.is_restored = undeleted.contains(uid.as_str()) || gone.is_taken_over(inventory);
            if gone.is_restored
                && let Some(record) = records::get(&self.client, uid).await?
            {
                records::store(&self.client, &DatabaseRecord { restored: true, ..record }, None)
                    .await?;
            }
        }
        let expired = known.gone.iter().filter(|(_, gone)| {
            age_of(gone.time, now) > Some(self.retention) && !gone.has_volumes(inventory)
        });
        for uid in expired.map(|(uid, _)| uid.clone()).collect::<Vec<_>>() {
            if let Some(page) = self.client.get(&records::page(&uid)).await? {
                self.client.delete(page.reference(), page.uid().unwrap_or_default(), None).await?;
            }
            known.gone.remove(&uid);
        }
        Ok(())
    }
}
