//! The steps on a restored twin: start its client, change or break it, wait, and check its data.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, anyhow};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::planning::{PlannedChange, Work};
use super::summary::Record;
use super::watch::{POLL_INTERVAL, Settled, Watch};
use crate::api::experiment::status::{RunOutcome, RunPhase};
use crate::base::object::Object;
use crate::cli::commands::restore::server::Server;
use crate::cluster::k8s::scratch::POD;
use crate::model::inventory::{Inventory, Origin};
use crate::recover::fields::items;
use crate::recover::reason::NOT_ISOLATED;
use crate::run::observed::ToolState;
use crate::run::rehearsal::data::{self, CONTENT_QUERY, Content, DATABASES_QUERY};
use crate::run::rehearsal::fault::{Fault, Means};
use crate::run::rehearsal::obstacles::{Goal, Sample};
use crate::run::rehearsal::slots::{SLOTS_QUERY, SlotRisk, Slots};
use crate::run::rehearsal::{Conclusion, client};
use crate::run::tool::chaos_mesh;

/// Time in which an operator goes on to its next step, if it has one.
const STABLE_FOR: Duration = Duration::from_secs(6);
const INJECTION_TIMEOUT: Duration = Duration::from_mins(2);
/// Time in which a standby that streams replays the last rows.
const REPLAY_TIMEOUT: Duration = Duration::from_secs(20);

/// The result of a step that can end the rehearsal.
type Step<T> = anyhow::Result<Result<T, Conclusion>>;

pub(super) async fn rehearse(
    watch: &mut Watch<'_, '_>,
    record: &mut Record,
) -> anyhow::Result<Conclusion> {
    let (sample, before) = match prepare(watch).await? {
        Ok(prepared) => prepared,
        Err(conclusion) => return Ok(conclusion),
    };
    record.note(RunPhase::Preflight, "the twin is restored, and its client writes");

    let planned = watch.planned;
    let goal = match &planned.work {
        Work::Change(change) => apply(watch, change, &sample, &before, record).await?,
        Work::Fault(fault) => inject(watch, fault, &sample, record).await?,
    };
    let settled = match goal {
        Ok(goal) => {
            record.start_waiting(watch.timeout);
            wait_for(watch, &goal).await?
        }
        Err(conclusion) => Err(conclusion),
    };

    watch.read_client().await;
    record.add_client(&watch.attempts);
    let settled = match settled {
        Ok(settled) => settled,
        Err(conclusion) => return Ok(conclusion),
    };
    record.end_waiting(&settled);

    let mut latest = settled.sample;
    if matches!(planned.work, Work::Change(_)) && !latest.has_restarted_since(&sample) {
        latest = match restart_one_member(watch, &latest).await? {
            Ok(restarted) => restarted,
            Err(conclusion) => return Ok(conclusion),
        };
    }

    let conclusion = check_data(watch, &latest, &before, record).await?;
    let fault = match &planned.work {
        Work::Fault(fault) => Some(*fault),
        Work::Change(_) => None,
    };
    if conclusion.outcome == RunOutcome::Passed
        && let Some(risk) = SlotRisk::of(planned.subject.twin, &sample, &latest, fault)
    {
        let slots = slots_of_original(watch).await.map_err(|error| format!("{error:#}"));
        return Ok(risk.doubt(slots).unwrap_or(conclusion));
    }
    Ok(conclusion)
}

/// Waits until the twin has settled, and its operator cannot have a rollout that it has yet to report.
async fn wait_for(watch: &mut Watch<'_, '_>, goal: &Goal) -> Step<Settled> {
    let second_marker =
        if goal.has_marker { watch.planned.subject.twin.second_marker } else { None };
    let (first, second_marker) = match (watch.settle(goal, STABLE_FOR).await?, second_marker) {
        (Ok(settled), Some(second_marker)) => (settled, second_marker),
        (result, _) => return Ok(result),
    };

    let twin = &first.sample.resource;
    let patch = json!({"metadata": {"uid": twin.uid()}, "spec": second_marker()});
    let client = &watch.restorer.session.client;
    client.patch(twin.reference(), &patch).await.context("failed to change the twin")?;

    // The wait for that pass is a part of the rollout only if one has followed.
    Ok(match watch.settle(goal, Duration::ZERO).await? {
        Ok(second) if !second.sample.has_restarted_since(&first.sample) => Ok(first),
        second => second,
    })
}

async fn slots_of_original(watch: &Watch<'_, '_>) -> anyhow::Result<Slots> {
    let original = &watch.planned.original;
    let slots_of = async |server: &Server| {
        let names = watch.restorer.select(server, "postgres", SLOTS_QUERY).await?;
        anyhow::Ok(names.split_whitespace().map(str::to_owned).collect())
    };

    let primary = original.primary().context("it has no primary that works")?;
    let mut slots = Slots { of_primary: slots_of(&primary).await?, of_standbys: Vec::new() };

    // Without a slot there is nothing to lose, even if a standby is down.
    if !slots.of_primary.is_empty() {
        for standby in original.members().filter(|member| member.pod != primary.pod) {
            slots.of_standbys.push(slots_of(&standby).await?);
        }
    }
    Ok(slots)
}

/// Compares the data of a twin that has settled with what it had `before`, and with what its client wrote.
async fn check_data(
    watch: &mut Watch<'_, '_>,
    sample: &Sample,
    before: &Content,
    record: &mut Record,
) -> anyhow::Result<Conclusion> {
    let planned = watch.planned;
    watch.say("checking the data")?;

    let members = sample.members(planned.subject.twin);
    let after = content(watch, members[0]).await?;
    if let Some(damage) = data::damage(before, &after) {
        return Ok(damage);
    }
    if let Work::Change(change) = &planned.work {
        let preloaded = (planned.subject.twin.libraries)(&change.resource.value()["spec"]);
        if let Some(failure) = data::lost_library(before, &after, &preloaded) {
            return Ok(failure);
        }
    }

    compare_rows(watch, &members, record).await?;
    Ok(record.conclude(planned, before.len()))
}

/// Waits for all members, and starts the client. Returns the twin and its data once that is served.
async fn prepare(watch: &mut Watch<'_, '_>) -> Step<(Sample, Content)> {
    let planned = watch.planned;
    let twin = planned.subject.twin;
    let not_ready = |found: Conclusion| {
        let message =
            format!("the twin did not work even before anything was tried: {}", found.message);
        Ok(Err(Conclusion::new(RunOutcome::Error, "TwinNotReady", &message)))
    };

    let sample = match watch.settle(&Goal::default(), Duration::ZERO).await? {
        Ok(settled) => settled.sample,
        Err(conclusion) => return not_ready(conclusion),
    };
    let members = sample.members(twin);
    if let Some(statement) = twin.preparation {
        for member in &members {
            watch.select(member, "postgres", statement).await?;
        }
    }

    watch.select(members[0], &planned.login.database, client::CREATE_TABLE).await?;
    let pod = client::pod(&sample.resource, members[0], &planned.login, watch.timeout * 3);
    watch.create_helper(pod, &sample.resource).await?;
    let before = content(watch, members[0]).await?;

    match watch.settle(&Goal::default(), Duration::ZERO).await? {
        Ok(settled) => Ok(Ok((settled.sample, before))),
        Err(conclusion) => not_ready(conclusion),
    }
}

async fn content(watch: &Watch<'_, '_>, primary: &Object) -> anyhow::Result<Content> {
    let names = watch.select(primary, "postgres", DATABASES_QUERY).await?.parse()?;

    let mut content = Content::new();
    for name in items(&names).filter_map(|name| name.as_str()) {
        content.insert(name.to_owned(), watch.select(primary, name, CONTENT_QUERY).await?.parse()?);
    }
    Ok(content)
}

async fn apply(
    watch: &mut Watch<'_, '_>,
    planned: &PlannedChange,
    sample: &Sample,
    content: &Content,
    record: &mut Record,
) -> Step<Goal> {
    if let Some(library) = data::library_with_work(content, &planned.added_libraries) {
        let message = format!(
            "the data has the extension {library}, whose library could make the twin connect to other servers"
        );
        return Ok(Err(Conclusion::new(RunOutcome::Error, NOT_ISOLATED, &message)));
    }

    watch.say("applying the change")?;
    let twin = &sample.resource;
    let patch = json!({"metadata": {"uid": twin.uid()}, "spec": planned.change.patch});
    match watch.restorer.session.client.patch(twin.reference(), &patch).await {
        Ok(()) => record.start(watch, sample, &[], "the change is applied"),
        Err(error) if error.is_permanent() && !error.lacks_permission() => {
            return Ok(Err(Conclusion::failed("ChangeRefused", &error.to_string())));
        }
        Err(error) => return Err(anyhow!("failed to change the twin: {error}")),
    }

    Ok(Ok(Goal {
        has_marker: true,
        parameters: planned.change.parameters.clone(),
        volume_sizes: planned.volume_sizes.clone(),
        deleted_pods: Vec::new(),
    }))
}

/// A server that reloads a setting may keep the old value, and then refuse to start with the new one. The real update
/// has no such restart, so it counts neither as downtime nor as a part of the rollout.
async fn restart_one_member(watch: &mut Watch<'_, '_>, sample: &Sample) -> Step<Sample> {
    // The primary comes first.
    let member = sample.members(watch.planned.subject.twin).pop();
    let member = member.context("the twin has no member")?;
    let (name, uid) = (&member.reference().name, member.uid().unwrap_or_default());
    watch.say(&format!("restarting {name}, to see whether it starts with the change"))?;

    let deletion = watch.restorer.session.client.delete(member.reference(), uid, Some(1));
    deletion.await.context("failed to delete a pod of the twin")?;

    let goal = Goal { has_marker: true, deleted_pods: vec![uid.to_owned()], ..Goal::default() };
    Ok(match watch.settle(&goal, Duration::ZERO).await? {
        Ok(settled) => Ok(settled.sample),
        Err(found) => {
            let message = format!("the change works only until a restart: {}", found.message);
            Err(Conclusion::new(found.outcome, found.reason, &message))
        }
    })
}

async fn inject(
    watch: &mut Watch<'_, '_>,
    fault: &Fault,
    sample: &Sample,
    record: &mut Record,
) -> Step<Goal> {
    let (client, namespace) = (&watch.restorer.session.client, watch.restorer.namespace);
    let members = sample.members(watch.planned.subject.twin);
    let victims: Vec<&Object> =
        fault.victims.iter().filter_map(|position| members.get(*position).copied()).collect();
    watch.say(&format!("injecting {}", watch.planned.purpose()))?;

    if let Means::Deletion { grace } = fault.means {
        let seconds = grace.and_then(|grace| u32::try_from(grace.as_secs()).ok());
        let deleted_pods: Vec<String> =
            victims.iter().filter_map(|pod| pod.uid()).map(str::to_owned).collect();
        record.start(watch, sample, &victims, "the pods are deleted");
        for (pod, uid) in victims.iter().zip(&deleted_pods) {
            client
                .delete(pod.reference(), uid, seconds)
                .await
                .context("failed to delete a pod of the twin")?;
        }
        record.evidence = Some("the pods were replaced".to_owned());
        return Ok(Ok(Goal { deleted_pods, ..Goal::default() }));
    }

    // The worst case is measured again among the pods that the namespace has now.
    let present =
        Inventory::from_objects(&client.list_in(POD, namespace, "").await?, Origin::Recorded);
    let names: Vec<&str> = members.iter().map(|pod| pod.reference().name.as_str()).collect();
    let twin = &sample.resource.reference().name;
    let aimed = fault.aimed_at(namespace, twin, &names, Some(&client::name_for(twin)), &present);
    let aimed = aimed.map_err(anyhow::Error::msg)?.context("the fault has no chaos object")?;

    let chaos = watch.create_helper(aimed.into_value(), &sample.resource).await?;
    record.start(watch, sample, &victims, &format!("{} is created", chaos.reference()));
    Ok(follow_chaos(watch, &chaos, &victims, record).await?.map(|()| Goal::default()))
}

/// Waits until the tool reports that a fault is over, and looks for its effect meanwhile.
async fn follow_chaos(
    watch: &mut Watch<'_, '_>,
    chaos: &Object,
    victims: &[&Object],
    record: &mut Record,
) -> Step<()> {
    let started = Instant::now();
    let not_injected =
        |cause: &str| Ok(Err(Conclusion::new(RunOutcome::Error, "NotInjected", cause)));

    loop {
        let current = watch.restorer.session.client.get(chaos.reference()).await?;
        let current = current.with_context(|| format!("{} was deleted", chaos.reference()))?;

        let sample = watch.sample().await?;
        let is_replaced =
            |victim: &&Object| sample.pods.iter().all(|pod| pod.uid() != victim.uid());
        let replaced = victims
            .iter()
            .copied()
            .find(is_replaced)
            .map(|pod| format!("{} was replaced", pod.reference().name));
        let obstacle =
            sample.obstacles(watch.planned.subject.twin, &Goal::default()).into_iter().next();
        let failed_write =
            watch.read_client().await.iter().find_map(|attempt| attempt.error.clone());
        let silence = sample.silent_standby().map(|name| format!("{name} received no writes"));
        let effect =
            replaced.or(obstacle.map(|obstacle| obstacle.message)).or(failed_write).or(silence);
        record.evidence = record.evidence.take().or(effect);

        let error = chaos_mesh::error(&current);
        match chaos_mesh::state(&current) {
            ToolState::Over => return Ok(Ok(())),
            ToolState::InEffect => watch.say("the fault is in effect")?,
            ToolState::Stopped => return not_injected("the fault was stopped before its end"),
            ToolState::Failed(cause) => return not_injected(&cause),
            ToolState::Beginning if started.elapsed() < INJECTION_TIMEOUT => {}
            ToolState::Beginning | ToolState::Void => {
                return not_injected(
                    error.as_deref().unwrap_or("Chaos Mesh has not injected the fault"),
                );
            }
        }

        if started.elapsed() > watch.timeout {
            return Ok(Err(Conclusion::inconclusive(
                "FaultNotOver",
                "the fault lasts longer than --timeout",
            )));
        }
        sleep(POLL_INTERVAL).await;
    }
}

async fn compare_rows(
    watch: &Watch<'_, '_>,
    members: &[&Object],
    record: &mut Record,
) -> anyhow::Result<()> {
    let started = Instant::now();
    loop {
        let mut rows: Vec<BTreeSet<u64>> = Vec::new();
        for member in members {
            let ids =
                watch.select(member, &watch.planned.login.database, client::SELECT_ROWS).await?;
            rows.push(ids.lines().flat_map(str::parse).collect());
        }

        // What the primary lacks, no standby is going to get.
        let writes = data::writes(&watch.attempts, &rows);
        if writes.lost == data::writes(&watch.attempts, &rows[..1]).lost
            || started.elapsed() > REPLAY_TIMEOUT
        {
            record.add_writes(writes);
            return Ok(());
        }
        sleep(POLL_INTERVAL).await;
    }
}
