//! Reads the objects that run containers: Pods, Jobs, CronJobs and other workloads.

use std::time::Duration;

use super::container::{Container, names, words};
use super::findings::Findings;
use super::{is_marked, load, script, tool, volume};
use crate::calendar::Dialect;
use crate::fault::rhythm::{self, Rhythm};
use crate::fault::workload::{experiment, image};
use crate::fault::{
    Experiment, Lifetime, Mode, Note, Reading, Recurrence, Surroundings, Tool, Unreadable,
};
use crate::object::{Field, Object, ObjectRef};

/// Owners of application pods. A chaos label on such a pod marks a victim.
const APPLICATIONS: &[&str] = &[
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
    "DaemonSet",
];
/// Built-in batch owners. Any other owner is an operator's, which is trusted with the volumes that
/// it mounts.
const OWNERS: &[&str] = &["Job", "CronJob"];

/// A pod spec with the context in which it runs.
pub(super) struct Program<'a> {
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
    pub(super) alone: bool,
    /// True for a long-running workload or one of its pods. Its changes to the network or to its
    /// node are assumed to be its purpose.
    pub(super) serves: bool,
    /// Owners whose pods belong to this workload and may share its volumes; `None` if it may mount
    /// any volume. Labels cannot identify these pods, because any user can copy the labels of a
    /// database.
    pub(super) own: Option<Vec<ObjectRef>>,
    pub(super) surroundings: &'a Surroundings,
}

/// Reads the containers of a workload: their worst case if it declares itself as chaos, otherwise
/// the evidence.
pub(in crate::fault) fn read_program(object: &Object, surroundings: &Surroundings) -> Reading {
    let found = match Program::of(object, surroundings).and_then(|it| it.findings()) {
        Ok(found) => found,
        // A malformed field is for the API server to reject. It is not evidence.
        Err(_) if !is_marked(object) => return Ok(None),
        Err(error) => return Err(error),
    };
    if found.declared || found.evidence == found.faults {
        return to_experiment(object, found);
    }
    to_experiment(object, Findings::possible(found.evidence))
}

/// Reads the worst case of a workload that does not declare itself as chaos, if that exceeds the evidence.
pub(in crate::fault) fn read_suspicion(object: &Object, surroundings: &Surroundings) -> Reading {
    let found = Program::of(object, surroundings)?.findings()?;
    if found.declared || found.evidence == found.faults {
        return Ok(None);
    }
    to_experiment(object, found)
}

fn to_experiment(object: &Object, found: Findings) -> Reading {
    if found.faults.is_empty() {
        return Ok(None);
    }
    let mut read = Experiment {
        notes: found.notes,
        declared: found.declared,
        ..experiment(object, Tool::Kubernetes, found.faults)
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
fn makers(object: &Object) -> Vec<ObjectRef> {
    let own = object.reference();
    let above = object.controller().map(|(kind, name)| ObjectRef {
        group: "batch".to_owned(),
        kind: kind.to_owned(),
        name: name.to_owned(),
        ..own.clone()
    });
    [own.clone()].into_iter().chain(above).collect()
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
    Rhythm {
        gap: recurrence.shortest_gap,
        allows_overlap: allows_overlap(&spec.get("concurrencyPolicy"))?,
    }
    .stack(&mut read.faults);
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
    let zone = spec.get("timeZone").text()?.map(str::to_owned);
    let schedules = vec![field.required_text()?.to_owned()];
    rhythm::recurrence(schedules, field.path().to_owned(), zone, Dialect::Standard)
}

fn allows_overlap(field: &Field<'_>) -> Result<bool, Unreadable> {
    match field.text()? {
        None | Some("" | "Allow") => Ok(true),
        Some("Forbid" | "Replace") => Ok(false),
        Some(_) => Err(field.unreadable("one of Allow, Forbid, Replace")),
    }
}

impl<'a> Program<'a> {
    fn of(object: &'a Object, surroundings: &'a Surroundings) -> Result<Self, Unreadable> {
        let (spec, kind) = (object.spec(), object.reference().kind.as_str());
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
        let is_application_pod = is_pod && owner.is_some_and(|it| APPLICATIONS.contains(&it));
        let may_have_owner = |it: &str| (is_pod || kind == "Job") && OWNERS.contains(&it);
        let template = job.as_ref().unwrap_or(&spec).get("template");
        Ok(Self {
            namespace: &object.reference().namespace,
            pod: if is_pod { spec } else { template.get("spec") },
            mode,
            marked: is_marked(object) && !is_application_pod,
            alone: is_pod && owner != Some("Job"),
            serves: is_application_pod || !is_pod && job.is_none(),
            own: owner.is_none_or(may_have_owner).then(|| makers(object)),
            job,
            surroundings,
        })
    }

    /// Creates a Pod workload with this spec in namespace `db`.
    #[cfg(test)]
    pub(super) fn of_pod(pod: &'a serde_json::Value, surroundings: &'a Surroundings) -> Self {
        Self {
            namespace: "db",
            pod: Field::at("spec", pod),
            job: None,
            mode: Mode::One,
            marked: false,
            alone: true,
            serves: false,
            own: None,
            surroundings,
        }
    }

    /// Returns the findings of all containers. A container that is marked as chaos and cannot be
    /// understood may do anything.
    fn findings(&self) -> Result<Findings, Unreadable> {
        let mut found = Findings::default();
        for list in ["initContainers", "containers", "ephemeralContainers"] {
            // A value that is not a list is invalid, and the API server rejects it.
            for container in self.pod.get(list).items().unwrap_or_default() {
                found.add(self.container(&container)?);
            }
        }
        found.add(volume::read(self, !found.faults.is_empty())?);
        found.declared |= self.marked && !found.faults.is_empty();
        Ok(found)
    }

    /// Returns all findings of a container, so that one command cannot hide another.
    fn container(&self, field: &Field<'a>) -> Result<Findings, Unreadable> {
        if !self.marked && !is_worth_parsing(field) {
            return Ok(Findings::default());
        }
        let container = Container::parse(field);
        let mut found = load::read(self, &container)?;
        found.add(tool::read(self, &container)?);
        found.add(script::read(self, &container, !found.faults.is_empty())?);
        if self.restarts(field)? {
            self.go_on(field, &mut found)?;
        }
        Ok(found)
    }

    /// Returns true if a container is restarted after it exits. `OnFailure` counts too: a container
    /// may inject its fault and then fail, as it does when its time limit stops it.
    pub(super) fn restarts(&self, container: &Field<'a>) -> Result<bool, Unreadable> {
        let policy = |of: &Field<'a>| of.get("restartPolicy").text();
        // A sidecar's own `restartPolicy` overrides the pod's.
        let anew = match policy(container)? {
            Some(own) => own != "Never",
            None => self.alone && policy(&self.pod)? != Some("Never"),
        };
        // Long-running workloads repeat by definition and are handled separately.
        Ok(anew && !self.serves)
    }

    /// Extends the faults of a restarting container until the workload's deadline, even those that
    /// are instantaneous.
    fn go_on(&self, container: &Field<'a>, found: &mut Findings) -> Result<(), Unreadable> {
        let (lasts, deadline) = (self.lifetime(None)?, self.deadline());
        let mut strikes = false;
        for fault in found.faults.iter_mut().chain(&mut found.evidence) {
            if fault.lifetime == Lifetime::Instant {
                strikes = true;
                deadline.path().clone_into(&mut fault.duration_field);
            }
            fault.lifetime = fault.lifetime.max(lasts);
        }
        if strikes {
            found.notes.push(Note {
                field: container.path().to_owned(),
                message:
                    "the container is restarted when it exits and repeats its fault; to run it \
                 once, use a Job or a Pod with restartPolicy: Never"
                        .to_owned(),
            });
        }
        Ok(())
    }

    /// Returns how long a container's fault may last: until the workload's deadline, or its own
    /// time limit multiplied by the number of runs.
    pub(super) fn lifetime(&self, own: Option<u64>) -> Result<Lifetime, Unreadable> {
        let seconds = |field: &Field<'_>| -> Result<Option<u64>, Unreadable> {
            let number = field.get("activeDeadlineSeconds").integer()?;
            Ok(number.and_then(|number| u64::try_from(number).ok()))
        };
        let (whole, again) = match &self.job {
            None => (None, Some(1)),
            Some(job) => (seconds(job)?, rounds(job)?),
        };
        let of_pod = seconds(&self.pod)?;
        let each = [own, of_pod].into_iter().flatten().min();
        let rounds = each
            .zip(again)
            .map(|(each, again)| each.saturating_mul(again));
        let least = [whole, rounds].into_iter().flatten().min();
        // A long-running workload replaces pods that end.
        let least = least.filter(|_| !self.serves);
        Ok(least.map_or(Lifetime::Forever, |seconds| {
            Lifetime::For(Duration::from_secs(seconds))
        }))
    }

    /// Returns the `activeDeadlineSeconds` field of the Job, or else of the pod.
    pub(super) fn deadline(&self) -> Field<'a> {
        let holder = self.job.as_ref().unwrap_or(&self.pod);
        holder.get("activeDeadlineSeconds")
    }
}

/// Returns true if a container mentions anything that a reader knows. Every pod of the cluster passes through here, and
/// few scripts need parsing.
fn is_worth_parsing(container: &Field<'_>) -> bool {
    let image = image(container);
    let is_known =
        |name: &str| load::is_stressor(name) || tool::is_tool(name) || name == tool::ENTER;
    is_known(image)
        || load::is_stressor_image(image)
        || script::RUNNERS.contains(&image)
        || names(&words(container)).any(is_known)
        || script::calls_api(container)
}

/// Returns how many times a Job's pod may run in sequence, including retries.
fn rounds(job: &Field<'_>) -> Result<Option<u64>, Unreadable> {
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
        Some(each) => completions.saturating_mul(each),
        None => count("backoffLimit", Some(6))?.unwrap_or(6),
    };
    Ok(completions.checked_add(retries))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    /// Reads a Deployment that runs this command, with these labels on itself and on its pods.
    fn deployed(command: &[&str], own: &Value, of_pods: &Value) -> Option<Experiment> {
        let deployment = Object::new(json!({
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "x", "namespace": "db", "labels": own},
            "spec": {"template": {
                "metadata": {"labels": of_pods},
                "spec": {"containers": [{"name": "main", "command": command}]}
            }}
        }))
        .unwrap();
        read_program(&deployment, Surroundings::NONE).unwrap()
    }

    #[test]
    fn a_label_of_a_workload_or_of_its_pods_marks_a_victim_or_what_asks_for_harm() {
        let (plain, chaos) = (json!({"app": "x"}), json!({"chaos-type": "kill"}));
        for (own, of_pods, declared) in [
            (&plain, &plain, false),
            (&plain, &chaos, true),
            (&chaos, &plain, true),
        ] {
            let kills = deployed(&["kubectl", "delete", "pod", "pg-0"], own, of_pods);
            assert_eq!(kills.unwrap().declared, declared, "{own} {of_pods}");
            assert_eq!(deployed(&["serve"], own, of_pods), None);
        }
    }

    #[test]
    fn a_workload_that_waits_before_it_strikes_strikes_again_and_again() {
        let command = ["sh", "-c", "sleep 60; kubectl delete pod pg-0"];
        let read = deployed(&command, &json!({}), &json!({})).unwrap();
        assert_eq!(read.faults[0].lifetime, Lifetime::Instant);
        assert!(read.goes_on());
    }

    #[test]
    fn what_one_part_declares_holds_for_the_whole() {
        let part = |declared: bool| Findings {
            declared,
            ..Findings::default()
        };
        for (first, second) in [(true, false), (false, true)] {
            let mut whole = part(first);
            whole.add(part(second));
            assert!(whole.declared, "{first} {second}");
        }
    }
}
