//! Reader for chaoskube, which deletes random pods at an interval for as long as it runs.
//!
//! It is configured only by flags, and is in dry-run mode unless a flag turns that off. It reduces
//! the candidates to one pod per owner and draws from those. Filters by name, age and time are not
//! evaluated, so any pod that otherwise matches may be hit.

mod flags;

use std::time::Duration;

use super::recurrence::Cadence;
use super::workload::{containers, experiment, image, merge};
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    Note, Overlap, OwnerQuery, PodQuery, ReadResult, Recurrence, ReferencedObjects, Selection,
    SetGrouping, Target, Tool, Unreadable,
};
use crate::base::calendar::{format_duration, parse_duration};
use crate::base::object::Object;
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text;
use flags::Flags;

/// Name of the binary and of the image.
const BINARY_NAME: &str = "chaoskube";

/// Default interval between kills.
const DEFAULT_INTERVAL: Duration = Duration::from_mins(10);

/// Label that holds the name of every namespace.
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// Filters that are not evaluated, because their effect cannot be bounded.
const IGNORED_FILTERS: &[&str] = &["included-pod-names", "excluded-pod-names", "minimum-age"];

/// Reads the containers of a workload that run chaoskube.
pub(super) fn read(object: &Object, _: &ReferencedObjects) -> ReadResult {
    let mut result: Option<Experiment> = None;
    for container in containers(object)? {
        let Some(flags) =
            Flags::from_container(&container, BINARY_NAME, image(&container) == BINARY_NAME)?
        else {
            continue;
        };
        let one = read_flags(object, &flags)?;
        result = match (result, one) {
            (Some(one), Some(other)) => Some(with_zero_gap(merge(one, other))),
            (one, other) => one.or(other),
        };
    }
    Ok(result)
}

/// Returns the experiment for these flags, or `None` in dry-run mode.
fn read_flags(object: &Object, flags: &Flags) -> Result<Option<Experiment>, Unreadable> {
    if flags.is_on("dry-run", true) {
        return Ok(None);
    }
    flags.require_resolved()?;
    let interval = interval(flags)?;
    let mut fault = kill_fault(flags)?;
    let cadence = Cadence { gap: interval, allows_overlap: true };
    cadence.multiply_overlap(std::slice::from_mut(&mut fault));
    let instances = instance_count(object)?;
    fault.overlap = fault.overlap.times(instances);
    let note = |message: String| Note { field: flags.path("dry-run"), message };
    let ignored_filters = IGNORED_FILTERS.iter().filter(|name| flags.text(name).is_some());
    let ignored = |name: &&str| {
        format!("--{name} is not evaluated, so pods that it excludes still count as candidates")
    };
    let force_note = fault.intensity.grace == Some(Duration::ZERO);
    let force_note =
        force_note.then(|| "with a grace period of 0, pods do not shut down gracefully".to_owned());
    let experiment = Experiment {
        schedule: Some(Recurrence {
            schedules: vec![format!("@every {}", format_duration(interval))],
            field: flags.path("interval"),
            time_zone: None,
            shortest_gap: interval,
        }),
        notes: ignored_filters.map(ignored).chain(force_note).map(note).collect(),
        ..experiment(object, Tool::Chaoskube, vec![fault])
    };
    let is_single = matches!(instances, Overlap::AtMost(0 | 1));
    Ok(Some(if is_single { experiment } else { with_zero_gap(experiment) }))
}

/// Sets the shortest gap to zero. Each of several instances counts from its own start, so the time
/// between their kills is unknown.
fn with_zero_gap(mut experiment: Experiment) -> Experiment {
    if let Some(recurrence) = &mut experiment.schedule {
        recurrence.shortest_gap = Duration::ZERO;
    }
    experiment
}

fn interval(flags: &Flags) -> Result<Duration, Unreadable> {
    let Some(text) = flags.text("interval") else {
        return Ok(DEFAULT_INTERVAL);
    };
    let interval = parse_duration(text).ok().filter(|it| !it.is_zero());
    interval.ok_or_else(|| flags.unreadable("interval", "a duration such as 10m"))
}

/// Returns the number of instances that run concurrently.
fn instance_count(object: &Object) -> Result<Overlap, Unreadable> {
    let spec = object.spec();
    let copies = match object.reference().kind.as_str() {
        "DaemonSet" | "CronJob" => return Ok(Overlap::Unbounded),
        "Job" => spec.get("parallelism"),
        _ => spec.get("replicas"),
    };
    let copies = copies.integer()?.unwrap_or(1).max(1);
    Ok(u32::try_from(copies).map_or(Overlap::Unbounded, Overlap::AtMost))
}

fn kill_fault(flags: &Flags) -> Result<Fault, Unreadable> {
    let max_kill = match flags.text("max-kill") {
        None => 1,
        Some(text) => {
            let max_kill = text.parse::<u32>().ok();
            max_kill.ok_or_else(|| flags.unreadable("max-kill", "a non-negative integer"))?
        }
    };
    let labels = flags.path("labels");
    let target = Target {
        selection: Selection { queries: queries(flags)?, list: Listing::WithRepeats },
        mode: Mode::One,
        mode_field: flags.path("max-kill"),
        value_field: flags.path("max-kill"),
        selector_field: labels.clone(),
    };
    Ok(Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: FaultTarget::Each { target, sets: SetGrouping::Owners, most: max_kill },
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity {
            // With a negative value, each pod's own grace period applies.
            grace: flags.text("grace-period").and_then(|text| parse_duration(text).ok()),
            ..Intensity::default()
        },
        field: labels,
        duration_field: flags.path("interval"),
        later: true,
    })
}

/// Returns one query for each requested owner kind.
fn queries(flags: &Flags) -> Result<Vec<PodQuery>, Unreadable> {
    let (kinds, excluded) = split_list(flags, "kinds");
    let all = PodQuery {
        namespaces: namespaces(flags)?,
        labels: selector(flags, "labels")?,
        annotations: selector(flags, "annotations")?,
        not_owned_by: excluded.iter().flat_map(|kind| excluded_owners(kind)).collect(),
        ..PodQuery::default()
    };
    if kinds.is_empty() {
        return Ok(vec![all]);
    }
    let kinds = kinds.iter().flat_map(|kind| included_owners(kind));
    let of = |kind| PodQuery {
        owner: Some(OwnerQuery { kind, names: None, scaled: None }),
        ..all.clone()
    };
    Ok(kinds.map(of).collect())
}

/// Returns the owner kinds that a controller kind selects. Pods of a ReplicaSet are attributed to
/// its Deployment or Argo Rollout, if it has one.
fn included_owners(kind: &str) -> Vec<String> {
    let kind = kind.to_lowercase();
    if kind == "replicaset" {
        vec![kind, "deployment".to_owned(), "rollout".to_owned()]
    } else {
        vec![kind]
    }
}

/// Returns the owner kinds that excluding `kind` spares. chaoskube compares the pod's direct owner,
/// case-sensitively: pods of a Deployment are owned by a ReplicaSet, and no pod is owned by a
/// `statefulset`.
fn excluded_owners(kind: &str) -> Vec<String> {
    match kind {
        "Deployment" => Vec::new(),
        "ReplicaSet" => vec![kind.to_owned(), "Deployment".to_owned()],
        _ => vec![kind.to_owned()],
    }
}

/// Splits a list flag into included items and items excluded with a leading `!`.
fn split_list(flags: &Flags, name: &str) -> (Vec<String>, Vec<String>) {
    let parts = flags.text(name).unwrap_or_default().split(',');
    let parts = parts.map(str::trim).filter(|part| !part.is_empty());
    let (excluded, included): (Vec<&str>, Vec<&str>) =
        parts.partition(|part| part.starts_with('!'));
    let bare = |part: &str| part.trim_start_matches('!').trim().to_owned();
    let bare = |parts: Vec<&str>| parts.into_iter().map(bare).collect();
    (bare(included), bare(excluded))
}

/// Returns the selected namespaces, from the client's namespace scope, the namespace list and the
/// namespace labels.
fn namespaces(flags: &Flags) -> Result<Namespaces, Unreadable> {
    if let Some(only) = flags.text("client-namespace-scope") {
        return Ok(Namespaces::Named(vec![only.to_owned()]));
    }
    let mut labels = selector(flags, "namespace-labels")?;
    let (included, excluded) = split_list(flags, "namespaces");
    if labels.is_empty() && excluded.is_empty() {
        return Ok(if included.is_empty() { Namespaces::All } else { Namespaces::Named(included) });
    }
    let mut by_name = |operator, values: Vec<String>| {
        if !values.is_empty() {
            labels.requirements.push(Requirement {
                key: NAMESPACE_NAME_LABEL.to_owned(),
                operator,
                values,
            });
        }
    };
    by_name(Operator::In, included);
    by_name(Operator::NotIn, excluded);
    Ok(Namespaces::Labelled(labels))
}

fn selector(flags: &Flags, name: &str) -> Result<LabelSelector, Unreadable> {
    let parsed = selector_text::parse(flags.text(name).unwrap_or_default());
    parsed.map_err(|_| flags.unreadable(name, "a label selector"))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn object(kind: &str, spec: &Value) -> Object {
        let metadata = json!({"name": "x", "namespace": "chaos"});
        let value = json!({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec});
        Object::new(value).unwrap()
    }

    #[test]
    fn excluding_replica_sets_spares_deployment_pods() {
        assert_eq!(excluded_owners("ReplicaSet"), ["ReplicaSet", "Deployment"]);
        assert!(excluded_owners("Deployment").is_empty());
        assert_eq!(excluded_owners("StatefulSet"), ["StatefulSet"]);
    }

    #[test]
    fn including_replica_sets_selects_deployment_pods() {
        assert_eq!(included_owners("ReplicaSet"), ["replicaset", "deployment", "rollout"]);
        assert_eq!(included_owners("StatefulSet"), ["statefulset"]);
    }

    #[test]
    fn each_replica_counts_as_an_instance() {
        for (kind, spec, expected) in [
            ("CronJob", json!({}), Overlap::Unbounded),
            ("DaemonSet", json!({}), Overlap::Unbounded),
            ("Deployment", json!({"replicas": 2}), Overlap::AtMost(2)),
            ("Job", json!({"parallelism": 3}), Overlap::AtMost(3)),
            ("Pod", json!({}), Overlap::AtMost(1)),
        ] {
            assert_eq!(instance_count(&object(kind, &spec)), Ok(expected), "{kind}");
        }
    }

    #[test]
    fn interval_holds_only_for_a_single_instance() {
        let gap = |replicas: u32, containers: usize| {
            let args = ["--no-dry-run", "--interval=1h"];
            let container = json!({"name": "c", "image": "chaoskube", "args": args});
            let pod = json!({"containers": vec![container; containers]});
            let spec = json!({"replicas": replicas, "template": {"spec": pod}});
            let mut deployment = object("Deployment", &spec).value().clone();
            deployment["apiVersion"] = json!("apps/v1");
            let deployment = Object::new(deployment).unwrap();
            let result = read(&deployment, ReferencedObjects::NONE).unwrap();
            result.unwrap().schedule.unwrap().shortest_gap
        };
        assert_eq!(gap(1, 1), Duration::from_hours(1));
        assert_eq!(gap(2, 1), Duration::ZERO);
        assert_eq!(gap(1, 2), Duration::ZERO);
    }

    #[test]
    fn grace_period_flag_is_applied() {
        for (text, grace, notes) in [
            ("0", Some(Duration::ZERO), 1),
            ("0s", Some(Duration::ZERO), 1),
            ("30s", Some(Duration::from_secs(30)), 0),
            ("-1s", None, 0),
        ] {
            let args = ["--no-dry-run".to_owned(), format!("--grace-period={text}")];
            let pod = json!({"containers": [{"name": "c", "image": "chaoskube", "args": args}]});
            let result = read(&object("Pod", &pod), ReferencedObjects::NONE).unwrap();
            let result = result.unwrap();
            assert_eq!(result.faults[0].intensity.grace, grace, "{text}");
            assert_eq!(result.notes.len(), notes, "{text}");
        }
    }
}
