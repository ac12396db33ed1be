//! Observes a twin and its client, and waits until they have settled.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context as _, bail};
use futures::future::join_all;
use k8s_openapi::api::core::v1::Pod;
use kube::Api;
use kube::api::LogParams;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout};

use super::planning::Planned;
use crate::base::calendar::{format_duration, format_measured};
use crate::base::object::Object;
use crate::cli::commands::restore::Restorer;
use crate::cli::commands::restore::server::{Engine, Server};
use crate::cluster::k8s::dynamic::with_timeout;
use crate::cluster::k8s::scratch::POD;
use crate::model::inventory::serves;
use crate::recover::CLAIM;
use crate::recover::progress::text;
use crate::run::rehearsal::client::{self, Attempt};
use crate::run::rehearsal::obstacles::{self, Goal, LogOf, Obstacle, SERVER_QUERY, Sample};
use crate::run::rehearsal::{Conclusion, server_log};

pub(super) const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A frozen server must not keep the others from being observed.
const QUERY_TIMEOUT: Duration = Duration::from_secs(10);
const LOG_LINES: i64 = 300;

pub(super) struct Watch<'w, 'o> {
    pub(super) restorer: &'w Restorer<'w, 'o>,
    pub(super) planned: &'w Planned<'w>,
    pub(super) timeout: Duration,
    /// The client's pod and the chaos object, once they exist.
    helpers: Vec<Object>,
    pub(super) attempts: Vec<Attempt>,
    started: Instant,
    last_line: String,
}

/// A twin that serves as asked.
pub(super) struct Settled {
    pub(super) sample: Sample,
    /// It has done so since some time between these two.
    pub(super) between: [Instant; 2],
}

impl<'w, 'o> Watch<'w, 'o> {
    pub(super) fn new(
        restorer: &'w Restorer<'w, 'o>,
        planned: &'w Planned<'w>,
        timeout: Duration,
        started: Instant,
    ) -> Self {
        let (helpers, attempts) = (Vec::new(), Vec::new());
        Self { restorer, planned, timeout, helpers, attempts, started, last_line: String::new() }
    }

    /// Prints a line of progress, unless it is the last one again.
    pub(super) fn say(&mut self, line: &str) -> anyhow::Result<()> {
        if line == self.last_line {
            return Ok(());
        }
        line.clone_into(&mut self.last_line);

        let elapsed = format_measured(Duration::from_secs(self.started.elapsed().as_secs()));
        self.restorer.session.say(&format!("{elapsed:>6}  {line}"))
    }

    /// Runs a statement as the administrator, in the pod of a member.
    pub(super) async fn select(
        &self,
        member: &Object,
        database: &str,
        sql: &str,
    ) -> anyhow::Result<String> {
        let server = Server {
            pod: member.reference().name.clone(),
            container: text(&member.value()["spec"]["containers"][0]["name"]),
            engine: Engine::OperatedPostgres,
        };
        self.restorer.select(&server, database, sql).await
    }

    /// Creates an object that the twin owns, so that it goes with the twin even if this command is killed.
    pub(super) async fn create_helper(
        &mut self,
        mut manifest: Value,
        twin: &Object,
    ) -> anyhow::Result<Object> {
        let owner = twin.reference();
        manifest["metadata"]["ownerReferences"] = json!([{"apiVersion": owner.api_version(), "kind": owner.kind, "name": owner.name, "uid": twin.uid()}]);

        let object = Object::new(manifest)?;
        let created = self.restorer.session.client.create(&object, false).await;
        let created =
            created.with_context(|| format!("failed to create {}", object.reference()))?;
        self.helpers.push(created.clone());
        Ok(created)
    }

    pub(super) async fn remove_helpers(&mut self) -> anyhow::Result<()> {
        while let Some(helper) = self.helpers.pop() {
            self.restorer
                .session
                .client
                .delete(helper.reference(), helper.uid().unwrap_or_default(), None)
                .await?;
        }
        Ok(())
    }

    pub(super) async fn sample(&self) -> anyhow::Result<Sample> {
        let (client, namespace) = (&self.restorer.session.client, self.restorer.namespace);
        let plan = &self.planned.plan;
        let selector = plan.selector();

        let (resource, pods, claims) = tokio::try_join!(
            client.get(plan.manifests.objects[0].reference()),
            client.list_in(POD, namespace, &selector),
            client.list_in(CLAIM, namespace, &selector),
        )?;
        let Some(resource) = resource.filter(|resource| !resource.is_terminating()) else {
            bail!("the twin {} was deleted", plan.name);
        };
        let mut sample = Sample { resource, pods, claims, servers: BTreeMap::new() };

        // A server that does not answer is left out, which makes it an obstacle.
        let mut members = sample.members(self.planned.subject.twin);
        members.retain(|member| serves(member.value()));
        let queries = members.into_iter().map(async |member| {
            let query = self.select(member, "postgres", SERVER_QUERY);
            let Ok(Ok(answer)) = timeout(QUERY_TIMEOUT, query).await else {
                return None;
            };
            let server = answer.parse().ok()?;
            Some((member.reference().name.clone(), server))
        });
        sample.servers = join_all(queries).await.into_iter().flatten().collect();
        Ok(sample)
    }

    /// Returns a log. One that cannot be read is empty, as that of a container which has not started.
    async fn log(&self, pod: &str, params: &LogParams) -> String {
        let pods: Api<Pod> =
            Api::namespaced(self.restorer.session.client.client(), self.restorer.namespace);
        with_timeout(pods.logs(pod, params)).await.unwrap_or_default()
    }

    /// Reads the client's latest attempts, and returns them.
    pub(super) async fn read_client(&mut self) -> &[Attempt] {
        let last = self.attempts.last();
        let since_time = last.map(|attempt| attempt.time);
        let last_row = last.map_or(0, |attempt| attempt.row);

        let params = LogParams { timestamps: true, since_time, ..LogParams::default() };
        let log = self.log(&client::name_for(&self.planned.plan.name), &params).await;

        let known = self.attempts.len();
        self.attempts.extend(
            log.lines().filter_map(Attempt::parse).filter(|attempt| attempt.row > last_row),
        );
        &self.attempts[known..]
    }

    /// Returns the end of the rehearsal, if an obstacle that has lasted for so long means that.
    async fn conclusion_from(&self, obstacle: &Obstacle, age: Duration) -> Option<Conclusion> {
        let (_, conclusion) = obstacle.limit.as_ref().filter(|(limit, _)| age >= *limit)?;
        let Some(LogOf { pod, container, decides }) = &obstacle.log else {
            return Some(conclusion.clone());
        };

        // An error from before the obstacle does not explain it.
        let since_seconds = if *decides { i64::try_from(age.as_secs() + 5).ok() } else { None };
        let params = LogParams {
            container: Some(container.clone()),
            tail_lines: Some(LOG_LINES),
            since_seconds,
            ..LogParams::default()
        };
        let log = self.log(pod, &params).await;

        let error = if *decides {
            Some(server_log::fatal_error(&log)?)
        } else {
            server_log::last_words(&log)
        };
        let message = error
            .map_or(conclusion.message.clone(), |error| format!("{}: {error}", conclusion.message));
        Some(Conclusion::new(conclusion.outcome, conclusion.reason, &message))
    }

    /// Waits until the twin has met a goal for `stable_for`, and its client, if it has one, is served.
    pub(super) async fn settle(
        &mut self,
        goal: &Goal,
        stable_for: Duration,
    ) -> anyhow::Result<Result<Settled, Conclusion>> {
        let started = Instant::now();
        let mut first_seen: BTreeMap<String, Instant> = BTreeMap::new();
        let (mut last_bad, mut first_good) = (started, None);

        loop {
            let now = Instant::now();
            let sample = self.sample().await?;
            let mut obstacles = sample.obstacles(self.planned.subject.twin, goal);
            if !self.helpers.is_empty() {
                // During a rollout, failed writes are downtime. They are a failure only once the members work.
                let of_client = obstacles::of_client(self.read_client().await);
                if obstacles.is_empty() {
                    obstacles.extend(of_client);
                }
            }

            first_seen.retain(|key, _| obstacles.iter().any(|obstacle| obstacle.key == *key));
            for obstacle in &obstacles {
                let age = now - *first_seen.entry(obstacle.key.clone()).or_insert(now);
                if let Some(conclusion) = self.conclusion_from(obstacle, age).await {
                    return Ok(Err(conclusion));
                }
            }

            if let Some(obstacle) = obstacles.first() {
                self.say(&obstacle.message)?;
                if started.elapsed() > self.timeout {
                    let message = format!(
                        "it has not settled after {}: {}",
                        format_duration(self.timeout),
                        obstacle.message
                    );
                    return Ok(Err(Conclusion::failed("NotSettled", &message)));
                }
                (last_bad, first_good) = (now, None);
            } else {
                let since = *first_good.get_or_insert_with(Instant::now);
                if since.elapsed() >= stable_for {
                    return Ok(Ok(Settled { sample, between: [last_bad, since] }));
                }
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}
