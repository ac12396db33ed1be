//! Advises which pod to delete when a tool does not end a fault that lives in its pods.
//!
//! The fault may be milder than the deletion. So the advice names one pod of a workload at a time,
//! replicas first, and only once the tool has had time to answer.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::existing::ExistingChaos;
use super::remains::affected_pods;
use super::sidecars::is_stuck_pod;
use super::stop::STOPPED_BY;
use crate::api::stop::{StopState, StoppedObject};
use crate::base::advice::{Command, Shell, command};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos;
use crate::guard::judge::{Decision, Verdict, judge};
use crate::guard::policy::{PolicySet, overrides};
use crate::model::assessment::MemberCount;
use crate::model::inventory::{GroupId, Inventory, PodId, Writer, injection_times};

/// Time that a tool gets to end its faults.
const TOOL_TIMEOUT: SignedDuration = SignedDuration::from_secs(30);

/// For a pod with a stuck sidecar. A database that waits for its sidecar may not shut down, and would
/// use up its own grace period, which is half an hour with CloudNativePG.
pub(crate) const SHORT_GRACE_SECONDS: u32 = 30;

/// Returns the command with which a user who may not delete a pod has the server do that.
pub(crate) fn delete_by_server_command(namespace: &str, name: &str) -> Command {
    command!("firebreak stop --delete-pod {}/{}", namespace, name)
}

pub(crate) fn delete_command(namespace: &str, name: &str, has_stuck_sidecar: bool) -> Command {
    command!("kubectl delete pod/{} -n {}", name, namespace)
        .switch(&format!("--grace-period={SHORT_GRACE_SECONDS}"), has_stuck_sidecar)
}

/// Returns the pods whose deletion a stop advises now, for all chaos that has been asked to end and for
/// the entries of pods with a stuck sidecar.
pub(crate) fn advised_pods(
    existing: &ExistingChaos<'_>,
    stuck: Vec<StoppedObject>,
    inventory: &Inventory,
    now: Timestamp,
) -> Vec<PodId> {
    let is_ending =
        |object: &Object| object.is_terminating() || object.annotation(STOPPED_BY).is_some();
    let mut entries: Vec<StoppedObject> = existing
        .iter()
        .filter(|chaos| existing.lineage(chaos).any(|ancestor| is_ending(ancestor.object)))
        .map(|chaos| {
            StoppedObject::new(chaos.reference(), StopState::Stopping, String::new(), None)
        })
        .chain(stuck)
        .collect();
    Overdue { existing, since: now - TOOL_TIMEOUT, now }.advise(&mut entries, inventory)
}

/// The faults that a stop is still waiting for.
pub(crate) struct Overdue<'c, 'a> {
    pub(crate) existing: &'c ExistingChaos<'a>,
    /// When the stop began.
    pub(crate) since: Timestamp,
    pub(crate) now: Timestamp,
}

/// The next step for the affected pods of one database or workload.
struct Step {
    /// The pod to delete now.
    pod: Option<PodId>,
    /// The override without which the guard would deny that.
    lift: Option<Command>,
    sentence: String,
}

impl Overdue<'_, '_> {
    /// Returns the namespace and name of the pods in which the fault of an entry is still in effect.
    fn pods_of<'s>(&'s self, entry: &'s StoppedObject) -> Vec<(&'s str, &'s str)> {
        if is_stuck_pod(entry, self.existing) && entry.command.is_none() {
            return vec![(&entry.namespace, &entry.name)];
        }
        let chaos = self.existing.get(&entry.reference());
        let chaos = chaos.filter(|_| entry.state == StopState::Stopping && entry.command.is_none());
        chaos.map(affected_pods).unwrap_or_default()
    }

    /// Whether [`Self::advise`] needs the cluster's pods.
    pub(crate) fn needs_pods(&self, entries: &[StoppedObject]) -> bool {
        self.now.duration_since(self.since) >= TOOL_TIMEOUT
            && entries.iter().any(|entry| !self.pods_of(entry).is_empty())
    }

    /// Adds the next step to each entry whose fault is still in effect in some pods. Returns the pods to delete now.
    pub(crate) fn advise(
        &self,
        entries: &mut [StoppedObject],
        inventory: &Inventory,
    ) -> Vec<PodId> {
        let mut advised = Vec::new();
        let is_due = self.needs_pods(entries);
        let affected: Vec<BTreeSet<PodId>> =
            entries.iter().map(|entry| self.unreplaced_pods(entry, inventory)).collect();
        let stuck: BTreeSet<PodId> = entries
            .iter()
            .filter(|entry| is_stuck_pod(entry, self.existing))
            .filter_map(|entry| inventory.find_pod(&entry.namespace, &entry.name))
            .collect();
        let mut by_group = BTreeMap::<GroupId, BTreeSet<PodId>>::new();
        for pod in affected.iter().flatten() {
            by_group.entry(inventory.pod(*pod).group).or_default().insert(*pod);
        }
        for (entry, pods) in entries.iter_mut().zip(affected) {
            if self.pods_of(entry).is_empty() {
                continue;
            }
            let groups: BTreeSet<GroupId> =
                pods.iter().map(|pod| inventory.pod(*pod).group).collect();
            let steps =
                groups.into_iter().filter(|_| is_due).filter_map(|id| by_group.remove_entry(&id));
            let steps: Vec<Step> =
                steps.map(|(id, pods)| self.next_step(id, &pods, inventory)).collect();
            let sentences: Vec<&str> = match inventory.unavailable() {
                _ if !is_due => {
                    vec!["if that lasts for 30 s, repeat the stop to learn which pod to replace"]
                }
                Some(_) => vec![
                    "the pods cannot be read, so it is unknown which one can be replaced safely",
                ],
                None if pods.is_empty() && is_stuck_pod(entry, self.existing) => vec![
                    "the pod is being deleted, which can take its whole grace period (docs/guides/stopping.md#a-pod-stays-down-after-a-pod-failure)",
                ],
                None if pods.is_empty() => {
                    vec!["its pods have been replaced, so only its record is left"]
                }
                None => steps.iter().map(|step| step.sentence.as_str()).collect(),
            };
            for sentence in sentences {
                entry.message = format!("{}; {sentence}", entry.message);
            }
            let commands = steps.iter().flat_map(|step| {
                let deletion = step.pod.map(|id| {
                    let pod = inventory.pod(id);
                    delete_command(&pod.namespace, &pod.name, stuck.contains(&id))
                });
                step.lift.clone().into_iter().chain(deletion)
            });
            entry.set_command(commands.reduce(|all, next| all.shell(Shell::And).append(next)));
            advised.extend(steps.iter().filter_map(|step| step.pod));
        }
        advised
    }

    /// Returns the affected pods of an entry that are older than the stop, and than the fault.
    fn unreplaced_pods(&self, entry: &StoppedObject, inventory: &Inventory) -> BTreeSet<PodId> {
        let chaos = self.existing.get(&entry.reference());
        let injected = chaos.and_then(|chaos| injection_times(chaos::records(chaos.object)).max());
        let replaced_after = injected.map_or(self.since, |injected| injected.min(self.since));
        self.pods_of(entry)
            .into_iter()
            .filter_map(|(namespace, name)| inventory.find_pod(namespace, name))
            .filter(|pod| !inventory.pod(*pod).is_terminating())
            .filter(|pod| {
                inventory.pod(*pod).created.is_none_or(|created| created <= replaced_after)
            })
            .collect()
    }

    fn next_step(&self, id: GroupId, affected: &BTreeSet<PodId>, inventory: &Inventory) -> Step {
        let group = inventory.group(id);
        let is_healthy = |pod: &PodId| inventory.pod(*pod).healthy;
        let database = group.database.as_deref();
        let is_primary = |pod: &PodId| {
            database.is_some_and(
                |database| matches!(&database.writer, Writer::Known(pods) if pods.contains(pod)),
            )
        };
        let wait = |sentence| Step { pod: None, lift: None, sentence };
        let next = affected
            .iter()
            .min_by_key(|pod| (is_healthy(pod), is_primary(pod), self.is_denied(**pod, inventory)));
        let Some(&next) = next else { return wait(String::new()) };
        let name = &inventory.pod(next).name;
        if is_healthy(&next) && !MemberCount::of(inventory, group).is_complete() {
            return wait(format!(
                "wait until {group} is healthy, then repeat the stop for the next pod"
            ));
        }
        if is_healthy(&next)
            && is_primary(&next)
            && database.is_some_and(|database| !database.standbys.is_empty())
        {
            return wait(format!(
                "only {name}, the primary of {group}, is left: switch over, then repeat the stop"
            ));
        }
        let mut cost = self.cost(next, inventory);
        let lift = self.is_denied(next, inventory).then(|| overrides::command(group, false));
        if lift.is_some() {
            cost += "; so the command first creates an override";
        }
        let rest = match affected.len() - 1 {
            0 => String::new(),
            more => format!(
                "; {more} more follow one at a time, so repeat the stop when {group} is healthy"
            ),
        };
        Step {
            pod: Some(next),
            lift,
            sentence: format!("deleting {name} ends the fault in it, {cost}{rest}"),
        }
    }

    /// Returns the verdict of the built-in policies on the removal of a pod. No policy is stricter with a repair.
    fn verdict(&self, id: PodId, inventory: &Inventory) -> Option<Verdict> {
        let pod = inventory.pod(id);
        let request = Request::eviction(&pod.namespace, &pod.name)?;
        Some(judge(inventory, PolicySet::built_in(), &request, self.now))
    }

    fn is_denied(&self, id: PodId, inventory: &Inventory) -> bool {
        self.verdict(id, inventory).is_some_and(|verdict| verdict.decision == Decision::Deny)
    }

    /// Says what the deletion of a pod costs.
    fn cost(&self, id: PodId, inventory: &Inventory) -> String {
        let pod = inventory.pod(id);
        let group = inventory.group(pod.group);
        if pod.owner.is_none() && group.database.is_none() {
            return "BUT nothing creates it again".to_owned();
        }
        let verdict = self.verdict(id, inventory);
        let breach = verdict.as_ref().and_then(|verdict| verdict.violations.first());
        match breach {
            Some(breach) => format!("BUT that may cause an outage: {}", breach.message),
            None if group.size < 2 && pod.healthy => {
                format!("BUT {group} is down until it has restarted")
            }
            None => "and restarts it".to_owned(),
        }
    }
}
