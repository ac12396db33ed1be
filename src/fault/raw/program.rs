//! What runs programs: Pods, Jobs, CronJobs, and workloads.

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

/// Owners whose pods are an application's, so that a label on them marks a victim.
const APPLICATIONS: &[&str] = &[
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
    "DaemonSet",
];
/// Owners of Kubernetes itself. Another one is an operator's, which knows what it mounts.
const OWNERS: &[&str] = &["Job", "CronJob"];

/// Where programs run: the pod spec and what surrounds it.
pub(super) struct Program<'a> {
    pub(super) namespace: &'a str,
    /// The spec of the pods.
    pub(super) pod: Field<'a>,
    /// The spec of the Job, where there is one.
    pub(super) job: Option<Field<'a>>,
    /// How many of the pods run at once, of the nodes they may be placed on.
    pub(super) mode: Mode,
    /// Whether labels say that it is chaos.
    pub(super) marked: bool,
    /// Whether its pod alone says how often it runs. A Job counts what has failed.
    pub(super) alone: bool,
    /// Whether it is, or is part of, a workload that goes on for ever. What that does to the network
    /// or to the node it is on is taken for its purpose.
    pub(super) serves: bool,
    /// Whose pods are its own, which may mount what they mount; `None` where it may mount everything.
    /// Labels do not tell: anybody may write those of a database.
    pub(super) own: Option<Vec<ObjectRef>>,
    pub(super) surroundings: &'a Surroundings,
}

/// Reads the programs of a workload: their worst case if it declares itself as chaos, otherwise the evidence.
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

/// What makes the pods of an object: itself, and the Job or CronJob that makes it.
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
            message: "without startingDeadlineSeconds, a run that was missed starts as soon as it \
                      is no longer suspended"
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

    /// One of a Pod in the namespace `db`, with this spec.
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

    /// What the containers do. One that is marked as chaos and cannot be understood may do anything.
    fn findings(&self) -> Result<Findings, Unreadable> {
        let mut found = Findings::default();
        for list in ["initContainers", "containers", "ephemeralContainers"] {
            // What is no list is no pod; the API server refuses it.
            for container in self.pod.get(list).items().unwrap_or_default() {
                found.add(self.container(&container)?);
            }
        }
        found.add(volume::read(self, !found.faults.is_empty())?);
        found.declared |= self.marked && !found.faults.is_empty();
        Ok(found)
    }

    /// All that a container does: one program hides no other.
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

    /// Whether a container is started anew when it has ended. One that has failed may have done its work before: what is
    /// stopped at the end of its time has failed.
    pub(super) fn restarts(&self, container: &Field<'a>) -> Result<bool, Unreadable> {
        let policy = |of: &Field<'a>| of.get("restartPolicy").text();
        // That of a sidecar is its own, whatever its pod says.
        let anew = match policy(container)? {
            Some(own) => own != "Never",
            None => self.alone && policy(&self.pod)? != Some("Never"),
        };
        // Workloads go on by what they are.
        Ok(anew && !self.serves)
    }

    /// What is done again and again lasts until the deadline of the whole, even where each time is an instant.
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
                message: "it is started anew when it has ended, and strikes again: it would strike once as the \
                          program of a Job, or of a Pod with restartPolicy: Never"
                    .to_owned(),
            });
        }
        Ok(())
    }

    /// How long what a container does may last: until the deadline of the whole, or its own limit as
    /// often as it runs.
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
        // A workload starts another pod in the place of one that ended.
        let least = least.filter(|_| !self.serves);
        Ok(least.map_or(Lifetime::Forever, |seconds| {
            Lifetime::For(Duration::from_secs(seconds))
        }))
    }

    /// Where a deadline for the whole stands.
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

/// How often the program may run one after the other. A retry is one more.
fn rounds(job: &Field<'_>) -> Result<Option<u64>, Unreadable> {
    let count = |name: &str, default: Option<u64>| {
        let number = job.get(name).integer()?;
        let number = number.map(|number| u64::try_from(number).unwrap_or(0));
        Ok(number.or(default))
    };
    // With as many as are parallel, one that succeeds ends the whole.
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

    /// What a Deployment does that runs this command, behind these labels of its own and of its pods.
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
