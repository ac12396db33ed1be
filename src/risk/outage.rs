//! Says what is down now: since when, which member and node, why, and what repairs it.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::finding::Findings;
use super::{Reason, Subject};
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::calendar::duration::format_age;
use crate::base::object::ObjectRef;
use crate::guard::deletion::format_size;
use crate::model::assessment::{Absence, Assessment, DownMember, age_of};
use crate::model::inventory::{ContainerTrouble, Group, Inventory, Pod, quantity_bytes};
use crate::operators::{DatabaseOperator, values_at};

/// Number of members whose cause is given.
const MAX_MEMBERS: usize = 3;

/// A database that takes no writes.
pub(crate) struct Downtime {
    pub(crate) since: Option<Timestamp>,
    /// Says since when it is down, and what it lacks.
    pub(crate) summary: String,
    /// What its operator and the kubelet report, the most telling first.
    pub(crate) causes: Vec<String>,
    pub(crate) repair: Advice,
}

impl Downtime {
    /// Returns `None` unless the database is meant to run, and is known to take no writes.
    pub(crate) fn of(inventory: &Inventory, group: &Group, now: Timestamp) -> Option<Self> {
        let database = Assessment::of(inventory, group, now)?;
        let health = database.health();
        if !health.is_down() {
            return None;
        }

        let lack = match health.fallen_primary() {
            Some(primary) => format!("its primary {} is down", inventory.pod(primary).name),
            None if health.count_up() == 0 => "no member is up".to_owned(),
            None if !health.has_quorum() => {
                format!("it has no quorum: {}", health.describe_members())
            }
            None => "it has no primary: every member that is up is a standby".to_owned(),
        };
        let since = database.down_since();
        let summary = match since.zip(since.and_then(|since| age_of(since, now))) {
            Some((since, age)) => {
                format!("no writes since {since:.0}, {} ago, because {lack}", format_age(age))
            }
            None => format!("no writes, because {lack}"),
        };

        Some(Self { since, summary, causes: causes(database), repair: repair(database) })
    }
}

pub(super) fn check(subject: &Subject<'_>, now: Timestamp, findings: &mut Findings) {
    let Subject { inventory, group, health, .. } = *subject;
    if let Some(Downtime { summary, causes, repair, .. }) = Downtime::of(inventory, group, now) {
        let finding = findings.add(Reason::NotServing, summary);
        finding.evidence.extend(causes);
        return finding.fix(repair);
    }

    let Some(database) = Assessment::of(inventory, group, now).filter(|_| health.needs_attention())
    else {
        return;
    };
    if health.lacks_members() {
        let finding = findings.add(Reason::MembersDown, health.describe_members());
        finding.evidence.extend(causes(database));
        finding.fix(repair(database));
    } else if let Some(problem) = health.complaint() {
        findings.add(Reason::ReportsUnhealthy, problem).fix(repair(database));
    }
}

fn causes(database: Assessment<'_>) -> Vec<String> {
    let mut causes = Vec::new();
    if database.is_disk_full() {
        causes.push(
            "the volume is full, so the server has stopped, and the operator does not fail over"
                .to_owned(),
        );
    }

    let members = database.down_members();
    causes.extend(members.iter().take(MAX_MEMBERS).map(describe_member));
    if members.len() > MAX_MEMBERS {
        causes.push(format!("{} more members are down", members.len() - MAX_MEMBERS));
    }
    match (database.group.size as usize).saturating_sub(database.group.members.len()) {
        0 => {}
        1 => causes.push("1 member has no pod".to_owned()),
        missing => causes.push(format!("{missing} members have no pod")),
    }

    causes.extend(database.health().complaint().map(str::to_owned));
    causes
}

fn describe_member(member: &DownMember<'_>) -> String {
    let pod = member.pod;
    let cause = match member.absence {
        Absence::Chaos(chaos) => format!("is down under {chaos}"),
        Absence::NodeLost => "is down, because its node is not Ready".to_owned(),
        Absence::Terminating => "is being deleted".to_owned(),
        Absence::Unscheduled => "is Pending, because no node takes it".to_owned(),
        Absence::Container(trouble) => format!("is down: {}", describe_trouble(trouble)),
        Absence::Stuck => "is Ready, but has stayed on an old timeline".to_owned(),
        Absence::Reported(fault) => format!("is Ready, but {fault}"),
        Absence::NotReady => "is not ready".to_owned(),
    };

    if pod.node_name.is_empty() {
        format!("{} {cause}", pod.name)
    } else {
        format!("{} on node {} {cause}", pod.name, pod.node_name)
    }
}

/// Says what the kubelet reports of a container.
pub(super) fn describe_trouble(trouble: &ContainerTrouble) -> String {
    let mut facts = Vec::new();
    if let Some(exit) = &trouble.exit {
        let time = exit.time.map(|time| format!(" at {time:.0}")).unwrap_or_default();
        facts.push(if exit.is_out_of_memory {
            format!("ran out of memory (OOMKilled){time}")
        } else {
            format!("exited with code {}{time}", exit.code)
        });
    }
    match trouble.restarts {
        0 => {}
        1 => facts.push("has restarted once".to_owned()),
        count => facts.push(format!("has restarted {count} times")),
    }
    facts.extend(trouble.waiting.iter().map(|reason| format!("waits in {reason}")));

    format!("its container {} {}", trouble.container, facts.join(", and "))
}

/// Returns the repair of the first cause. The other members often follow from it.
fn repair(database: Assessment<'_>) -> Advice {
    let group = database.group;
    let members = database.down_members();
    if database.is_disk_full()
        && let Some(steps) = grow_volumes(database, &members)
    {
        return steps;
    }

    if let Some(step) = lift_fence(database) {
        return step;
    }

    let Some(member) = members.first() else {
        let resource = format!("{}.{}", group.kind.to_lowercase(), group.api_group);
        let describe = command!(
            "kubectl describe {}/{} --namespace {}",
            resource.trim_end_matches('.'),
            group.name,
            group.namespace
        );
        return advice!["repair what ", describe, " reports"];
    };

    let pod = member.pod;
    let describe = command!("kubectl describe pod {} --namespace {}", pod.name, pod.namespace);
    match member.absence {
        Absence::Chaos(ObjectRef { kind, namespace, name, .. }) => {
            advice!["end the chaos with ", command!("firebreak stop {}/{}/{}", kind, namespace, name)]
        }
        Absence::NodeLost => {
            advice!["bring the node back; ", command!("kubectl describe node {}", pod.node_name), " says why it is not Ready"]
        }
        Absence::Terminating => advice!["wait for its successor; if the pod stays, ", describe, " says why"],
        Absence::Unscheduled => advice!["give it a node that fits; ", describe, " says why none does"],
        Absence::Stuck => format!(
            "unless pg_stat_replication on the primary lists {}, delete that pod and its claims, so that the operator builds a new standby",
            pod.name
        ).into(),
        Absence::Reported(_) => advice![
            "repair what ",
            command!("kubectl logs {} --namespace {} --all-containers --tail 100", pod.name, pod.namespace),
            " shows"
        ],
        Absence::Container(trouble) if trouble.is_out_of_memory() => {
            // An operator waits for a healthy database before it replaces pods.
            let replace = command!("kubectl delete pod {} --namespace {}", pod.name, pod.namespace);
            raise_memory(database).then(advice!["if its pod is not replaced within a minute, run ", replace])
        }
        Absence::Container(trouble) if trouble.exit.is_some() => advice!["repair what ", last_log(pod, trouble), " shows"],
        Absence::Container(_) | Absence::NotReady => advice![
            "repair what ",
            describe,
            " and ",
            command!("kubectl logs {} --namespace {} --all-containers --tail 100", pod.name, pod.namespace),
            " show"
        ],
    }
}

/// A fence is somebody's decision, so its reason must be gone first.
fn lift_fence(database: Assessment<'_>) -> Option<Advice> {
    let (resource, vitals) = database.vitals()?;
    let annotation = vitals.fence?;
    resource["metadata"]["annotations"][annotation]
        .as_str()
        .filter(|names| !["", "[]"].contains(names))?;

    let operator = DatabaseOperator::of_database(database.group)?;
    let Group { namespace, name, .. } = database.group;
    let lift = command!("kubectl annotate {}.{} {}", operator.plural(), operator.group, name);
    Some(advice![
        "once the work for which it was fenced is done, lift the fence with ",
        lift.namespace(namespace).arg(format!("{annotation}-"))
    ])
}

/// Returns the command that prints the log of a container up to its last exit.
pub(super) fn last_log(pod: &Pod, trouble: &ContainerTrouble) -> Command {
    let has_successor = !trouble.is_stopped || trouble.waiting.is_some();
    command!(
        "kubectl logs {} --namespace {} --container {} --tail 100",
        pod.name,
        pod.namespace,
        trouble.container
    )
    .switch("--previous", has_successor)
}

/// An operator that has stopped a server for a full disk does not resize its claims, so they are grown directly.
fn grow_volumes(database: Assessment<'_>, members: &[DownMember<'_>]) -> Option<Advice> {
    let volumes: Vec<_> =
        members.iter().filter_map(|member| database.log_volume(member.id)).collect();
    let size =
        format_quantity(volumes.iter().filter_map(|volume| volume.bytes).max()?.saturating_mul(2));
    let grow = command!("kubectl patch pvc")
        .args(volumes.iter().map(|volume| &volume.claim))
        .namespace(&database.group.namespace)
        .flag("--patch", [json!({"spec": {"resources": {"requests": {"storage": size}}}})]);

    let (resource, vitals) = database.vitals()?;
    let mut paths = vitals.wal.as_ref()?.volume_size.iter();
    let path = paths.find(|path| !values_at(resource, path).is_empty())?;
    Some(
        advice!["grow the claim, which its StorageClass must allow, with ", grow]
            .then(advice!["set ", Advice::edit(*path, size), ", so that the other members follow"])
            .then("find what holds the WAL back: an inactive slot in pg_replication_slots, or an archive that fails"),
    )
}

/// Says how to give the members twice the memory.
pub(super) fn raise_memory(database: Assessment<'_>) -> Advice {
    let Some((resource, path)) =
        database.vitals().and_then(|(resource, vitals)| Some((resource, vitals.memory_limit?)))
    else {
        return "raise the memory limit of its members, or have the server use less".into();
    };
    let limit = values_at(resource, path).first().and_then(|limit| quantity_bytes(limit));
    let (Some(limit), Some(operator)) = (limit, DatabaseOperator::of_database(database.group))
    else {
        return format!("give its members more memory, in `{path}` and in their requests, or have the server use less").into();
    };

    let doubled = format_quantity(limit.saturating_mul(2));
    let patch =
        path.rsplit('.').fold(Value::from(doubled.clone()), |value, key| json!({key: value}));
    let Group { namespace, name, .. } = database.group;
    advice![
        format!(
            "raise the memory limit of {}, which restarts the members: set ",
            format_size(limit)
        ),
        Advice::edit(path, doubled),
        " in its manifest, or run ",
        command!(
            "kubectl patch {}.{} {} --namespace {} --type merge --patch {}",
            operator.plural(),
            operator.group,
            name,
            namespace,
            patch
        )
    ]
}

/// Formats a size as a whole number of a binary unit, rounded up.
fn format_quantity(bytes: u64) -> String {
    match bytes.div_ceil(1 << 20) {
        mebibytes if mebibytes % 1024 == 0 => format!("{}Gi", mebibytes / 1024),
        mebibytes => format!("{mebibytes}Mi"),
    }
}
