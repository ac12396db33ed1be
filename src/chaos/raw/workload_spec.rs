//! Reads the objects that run containers: Pods, Jobs, CronJobs and other workloads.

use std::time::Duration;

use super::container::{ParsedContainer, program_names};
use super::findings::Findings;
use super::{is_marked, load, node_tools, script, volume};
use crate::base::calendar::Dialect;
use crate::base::object::{Field, Object, ObjectRef};
use crate::chaos::recurrence::{self, Cadence};
use crate::chaos::workload::{command_line, experiment, image};
use crate::chaos::{
    Experiment, Lifetime, Mode, Note, ReadResult, Recurrence, ReferencedObjects, Tool, Unreadable,
};

/// Owners of application pods. A chaos label on such a pod marks a victim.
const APPLICATION_OWNERS: &[&str] =
    &["ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet"];
/// Built-in batch owners. Any other owner is an operator's, which is trusted with the volumes that
/// it mounts.
const BATCH_OWNERS: &[&str] = &["Job", "CronJob"];

/// A pod spec with the context in which it runs.
pub(super) struct WorkloadSpec<'a> {
    pub(super) namespace: &'a str,
    /// The pod spec.
    pub(super) pod: Field<'a>,
    /// The Job spec, if there is one.
    pub(super) job: Option<Field<'a>>,
    /// Number of eligible nodes on which the pods run at the same time.
    pub(super) mode: Mode,
    /// True if labels declare the workload as chaos.
    pub(super) marked: bool,
    /// True if the pod spec alone determines how often it runs. A Job counts failures instead.
    pub(super) standalone: bool,
    /// True for a long-running workload or one of its pods. Its changes to the network or to its
    /// node are assumed to be its purpose.
    pub(super) long_running: bool,
    /// Owners whose pods belong to this workload and may share its volumes; `None` if it may mount
    /// any volume. Labels cannot identify these pods, because any user can copy the labels of a
    /// database.
    pub(super) owners: Option<Vec<ObjectRef>>,
    pub(super) referenced: &'a ReferencedObjects,
}

/// Reads the containers of a workload: their worst case if it declares itself as chaos, otherwise
/// the evidence.
pub(in crate::chaos) fn read_workload(
    object: &Object,
    referenced: &ReferencedObjects,
) -> ReadResult {
    let findings = match WorkloadSpec::of(object, referenced).and_then(|it| it.findings()) {
        Ok(findings) => findings,
        // A malformed field is for the API server to reject. It is not evidence.
        Err(_) if !is_marked(object) => return Ok(None),
        Err(error) => return Err(error),
    };
    if findings.declared || findings.evidence == findings.faults {
        return to_experiment(object, findings);
    }
    to_experiment(object, Findings::possible(findings.evidence))
}

/// Reads the worst case of a workload that does not declare itself as chaos, if that exceeds the evidence.
pub(in crate::chaos) fn read_suspicion(
    object: &Object,
    referenced: &ReferencedObjects,
) -> ReadResult {
    let findings = WorkloadSpec::of(object, referenced)?.findings()?;
    if findings.declared || findings.evidence == findings.faults {
        return Ok(None);
    }
    to_experiment(object, findings)
}

/// Returns true if any container of a workload needs parsing. Otherwise its only possible faults
/// are mounted PVCs.
pub(in crate::chaos) fn has_known_container(object: &Object) -> bool {
    WorkloadSpec::of(object, ReferencedObjects::NONE)
        .is_ok_and(|it| it.marked || it.containers().any(|it| is_worth_parsing(&it)))
}

/// Returns the ServiceAccount of a workload whose only faults are the API requests of its scripts.
pub(super) fn api_only_account<'a>(
    object: &'a Object,
    referenced: &'a ReferencedObjects,
) -> Option<&'a str> {
    let workload = WorkloadSpec::of(object, referenced).ok()?;
    let is_api_only = workload.containers().all(|field| {
        let container = ParsedContainer::parse(&field);
        [load::read(&workload, &container), node_tools::read(&workload, &container)]
            .into_iter()
            .all(|findings| findings.is_ok_and(|findings| findings.faults.is_empty()))
    });
    let calls_api = workload.containers().any(|field| script::calls_api(&field));
    (is_api_only && calls_api).then(|| workload.service_account())
}

fn to_experiment(object: &Object, findings: Findings) -> ReadResult {
    if findings.faults.is_empty() {
        return Ok(None);
    }
    let mut read = Experiment {
        notes: findings.notes,
        declared: findings.declared,
        ..experiment(object, Tool::Kubernetes, findings.faults)
    };
    if object.reference().group == "batch" {
        let scheduled = schedule(object, &mut read);
        if read.declared {
            scheduled?;
        }
    }
    Ok(Some(read))
}

/// Returns the owners of an object's pods: the object itself, and the Job or CronJob that controls
/// it.
fn pod_owners(object: &Object) -> Vec<ObjectRef> {
    let own = object.reference();
    let controller = object.controller().map(|(kind, name)| ObjectRef {
        group: "batch".to_owned(),
        kind: kind.to_owned(),
        name: name.to_owned(),
        ..own.clone()
    });
    [own.clone()].into_iter().chain(controller).collect()
}

/// Records whether a Job or CronJob is suspended, and when a CronJob runs.
fn schedule(object: &Object, read: &mut Experiment) -> Result<(), Unreadable> {
    let spec = object.spec();
    let suspended = spec.get("suspend");
    read.dormant = suspended.boolean()?.unwrap_or(false);
    if object.reference().kind != "CronJob" {
        return Ok(());
    }
    let recurrence = cron(&spec)?;
    Cadence {
        gap: recurrence.shortest_gap,
        allows_overlap: allows_overlap(&spec.get("concurrencyPolicy"))?,
    }
    .multiply_overlap(&mut read.faults);
    read.schedule = Some(recurrence);
    if read.dormant && spec.get("startingDeadlineSeconds").integer()?.is_none() {
        read.notes.push(Note {
            field: suspended.path().to_owned(),
            message:
                "without startingDeadlineSeconds, a missed run starts as soon as the CronJob is \
             resumed"
                    .to_owned(),
        });
    }
    Ok(())
}

fn cron(spec: &Field<'_>) -> Result<Recurrence, Unreadable> {
    let field = spec.get("schedule");
    let zone = spec.get("timeZone").string()?.map(str::to_owned);
    let schedules = vec![field.required_string()?.to_owned()];
    recurrence::parse_recurrence(schedules, field.path().to_owned(), zone, Dialect::Standard)
}

fn allows_overlap(field: &Field<'_>) -> Result<bool, Unreadable> {
    match field.string()? {
        None | Some("" | "Allow") => Ok(true),
        Some("Forbid" | "Replace") => Ok(false),
        Some(_) => Err(field.unreadable("one of Allow, Forbid, Replace")),
    }
}

impl<'a> WorkloadSpec<'a> {
    fn of(object: &'a Object, referenced: &'a ReferencedObjects) -> Result<Self, Unreadable> {
        let spec = object.spec();
        let kind = object.reference().kind.as_str();
        let owner = object.controller().map(|(kind, _)| kind);
        let job = match kind {
            "Job" => Some(spec.clone()),
            "CronJob" => Some(spec.get("jobTemplate").get("spec")),
            _ => None,
        };
        let copies = |field: Field<'_>| {
            let number = field.integer()?.unwrap_or(1);
            Ok(Mode::Fixed(u64::try_from(number).unwrap_or(1).max(1)))
        };
        let mode = match (&job, kind) {
            (Some(job), _) => copies(job.get("parallelism"))?,
            (None, "DaemonSet") => Mode::All,
            (None, _) => copies(spec.get("replicas"))?,
        };
        let is_pod = kind == "Pod";
        let is_application_pod = is_pod && owner.is_some_and(|it| APPLICATION_OWNERS.contains(&it));
        let may_have_owner = |it: &str| (is_pod || kind == "Job") && BATCH_OWNERS.contains(&it);
        let template = job.as_ref().unwrap_or(&spec).get("template");
        Ok(Self {
            namespace: &object.reference().namespace,
            pod: if is_pod { spec } else { template.get("spec") },
            mode,
            marked: is_marked(object) && !is_application_pod,
            standalone: is_pod && owner != Some("Job"),
            long_running: is_application_pod || !is_pod && job.is_none(),
            owners: owner.is_none_or(may_have_owner).then(|| pod_owners(object)),
            job,
            referenced,
        })
    }

    /// Creates a Pod workload with this spec in namespace `db`.
    #[cfg(test)]
    pub(super) fn of_pod(pod: &'a serde_json::Value, referenced: &'a ReferencedObjects) -> Self {
        Self {
            namespace: "db",
            pod: Field::at("spec", pod),
            job: None,
            mode: Mode::One,
            marked: false,
            standalone: true,
            long_running: false,
            owners: None,
            referenced,
        }
    }

    pub(super) fn service_account(&self) -> &'a str {
        ["serviceAccountName", "serviceAccount"]
            .iter()
            .find_map(|field| self.pod.get(field).string().ok().flatten())
            .filter(|name| !name.is_empty())
            .unwrap_or("default")
    }

    /// Returns the containers of all three types.
    pub(super) fn containers(&self) -> impl Iterator<Item = Field<'a>> {
        let lists = ["initContainers", "containers", "ephemeralContainers"].into_iter();
        // A value that is not a list is invalid, and the API server rejects it.
        lists.flat_map(|list| self.pod.get(list).items().unwrap_or_default())
    }

    /// Returns the findings of all containers. A container that is marked as chaos and cannot be
    /// understood may do anything.
    fn findings(&self) -> Result<Findings, Unreadable> {
        let mut findings = Findings::default();
        for container in self.containers() {
            findings.add(self.container(&container)?);
        }
        findings.add(volume::read(self, !findings.faults.is_empty())?);
        findings.declared |= self.marked && !findings.faults.is_empty();
        Ok(findings)
    }

    /// Returns all findings of a container, so that one command cannot hide another.
    fn container(&self, field: &Field<'a>) -> Result<Findings, Unreadable> {
        if !self.marked && !is_worth_parsing(field) {
            return Ok(Findings::default());
        }
        let container = ParsedContainer::parse(field);
        let mut findings = load::read(self, &container)?;
        findings.add(node_tools::read(self, &container)?);
        findings.add(script::read(self, &container, !findings.faults.is_empty())?);
        if self.restarts(field)? {
            self.extend_for_restarts(field, &mut findings)?;
        }
        Ok(findings)
    }

    /// Returns true if a container is restarted after it exits. `OnFailure` counts too: a container
    /// may inject its fault and then fail, as it does when its time limit stops it.
    pub(super) fn restarts(&self, container: &Field<'a>) -> Result<bool, Unreadable> {
        let policy = |of: &Field<'a>| of.get("restartPolicy").string();
        // A sidecar's own `restartPolicy` overrides the pod's.
        let restarts = match policy(container)? {
            Some(own) => own != "Never",
            None => self.standalone && policy(&self.pod)? != Some("Never"),
        };
        // The rules of a container come before its policy, and may restart the other containers too.
        let rules = |of: &Field<'a>| of.get("restartPolicyRules").items().unwrap_or_default();
        let mut all_rules = self.containers().flat_map(|other| rules(&other));
        let has_rule = !rules(container).is_empty()
            || all_rules
                .any(|rule| rule.get("action").string() == Ok(Some("RestartAllContainers")));
        // Long-running workloads repeat by definition and are handled separately.
        Ok((restarts || has_rule) && !self.long_running)
    }

    /// Extends the faults of a restarting container until the workload's deadline, even those that
    /// are instantaneous.
    fn extend_for_restarts(
        &self,
        container: &Field<'a>,
        findings: &mut Findings,
    ) -> Result<(), Unreadable> {
        let lifetime = self.lifetime(None)?;
        let deadline = self.deadline();
        let mut has_instant_fault = false;
        for fault in findings.faults.iter_mut().chain(&mut findings.evidence) {
            if fault.lifetime == Lifetime::Instant {
                has_instant_fault = true;
                deadline.path().clone_into(&mut fault.duration_field);
            }
            fault.lifetime = fault.lifetime.max(lifetime);
        }
        if has_instant_fault {
            findings.notes.push(Note {
                field: container.path().to_owned(),
                message:
                    "the container is restarted when it exits and repeats its fault; to run it \
                 once, use a Job or a Pod with restartPolicy: Never and no restartPolicyRules"
                        .to_owned(),
            });
        }
        Ok(())
    }

    /// Returns how long a container's fault may last: until the workload's deadline, or its own
    /// time limit multiplied by the number of runs.
    pub(super) fn lifetime(&self, own_limit: Option<u64>) -> Result<Lifetime, Unreadable> {
        let seconds = |field: &Field<'_>| -> Result<Option<u64>, Unreadable> {
            let number = field.get("activeDeadlineSeconds").integer()?;
            Ok(number.and_then(|number| u64::try_from(number).ok()))
        };
        let (job_deadline, runs) = match &self.job {
            None => (None, Some(1)),
            Some(job) => (seconds(job)?, max_runs(job)?),
        };
        let pod_deadline = seconds(&self.pod)?;
        let per_run = [own_limit, pod_deadline].into_iter().flatten().min();
        let all_runs = per_run.zip(runs).map(|(per_run, runs)| per_run.saturating_mul(runs));
        let shortest = [job_deadline, all_runs].into_iter().flatten().min();
        // A long-running workload replaces pods that end.
        let shortest = shortest.filter(|_| !self.long_running);
        Ok(shortest
            .map_or(Lifetime::Forever, |seconds| Lifetime::For(Duration::from_secs(seconds))))
    }

    /// Returns the `activeDeadlineSeconds` field of the Job, or else of the pod.
    pub(super) fn deadline(&self) -> Field<'a> {
        let spec = self.job.as_ref().unwrap_or(&self.pod);
        spec.get("activeDeadlineSeconds")
    }
}

/// Returns true if a container mentions anything that a reader knows. Every pod of the cluster passes through here, and
/// few scripts need parsing.
fn is_worth_parsing(container: &Field<'_>) -> bool {
    let image = image(container);
    let is_known = |name: &str| {
        load::is_stressor(name) || node_tools::is_tool(name) || name == node_tools::NSENTER
    };
    is_known(image)
        || load::is_stressor_image(image)
        || script::RUNNER_IMAGES.contains(&image)
        || command_line(container).flat_map(program_names).any(is_known)
        || script::calls_api(container)
}

/// Returns how many times a Job's pod may run in sequence, including retries.
fn max_runs(job: &Field<'_>) -> Result<Option<u64>, Unreadable> {
    let count = |name: &str, default: Option<u64>| {
        let number = job.get(name).integer()?;
        let number = number.map(|number| u64::try_from(number).unwrap_or(0));
        Ok(number.or(default))
    };
    // Without `completions`, `parallelism` pods run and the first success ends the Job.
    let completions = match count("completions", None)? {
        Some(completions) => completions,
        None => count("parallelism", Some(1))?.unwrap_or(1),
    };
    let retries = match count("backoffLimitPerIndex", None)? {
        Some(per_index) => completions.saturating_mul(per_index),
        None => count("backoffLimit", Some(6))?.unwrap_or(6),
    };
    Ok(completions.checked_add(retries))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    /// Reads a Deployment that runs this command, with these labels on itself and on its pods.
    fn read_deployment(command: &[&str], own: &Value, pod_labels: &Value) -> Option<Experiment> {
        let deployment = Object::new(json!({
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "x", "namespace": "db", "labels": own},
            "spec": {"template": {
                "metadata": {"labels": pod_labels},
                "spec": {"containers": [{"name": "main", "command": command}]}
            }}
        }))
        .unwrap();
        read_workload(&deployment, ReferencedObjects::NONE).unwrap()
    }

    #[test]
    fn chaos_label_declares_a_deployment_only_if_it_is_disruptive() {
        let plain = json!({"app": "x"});
        let chaos = json!({"chaos-type": "kill"});
        for (own, pod_labels, declared) in
            [(&plain, &plain, false), (&plain, &chaos, true), (&chaos, &plain, true)]
        {
            let kills = read_deployment(&["kubectl", "delete", "pod", "pg-0"], own, pod_labels);
            assert_eq!(kills.unwrap().declared, declared, "{own} {pod_labels}");
            assert_eq!(read_deployment(&["serve"], own, pod_labels), None);
        }
    }

    #[test]
    fn deployment_with_a_delayed_fault_repeats_it() {
        let command = ["sh", "-c", "sleep 60; kubectl delete pod pg-0"];
        let read = read_deployment(&command, &json!({}), &json!({})).unwrap();
        assert_eq!(read.faults[0].lifetime, Lifetime::Instant);
        assert!(read.repeats_unchecked());
    }

    #[test]
    fn merged_findings_are_declared_if_any_part_is() {
        let part = |declared: bool| Findings { declared, ..Findings::default() };
        for (first, second) in [(true, false), (false, true)] {
            let mut merged = part(first);
            merged.add(part(second));
            assert!(merged.declared, "{first} {second}");
        }
    }
}
