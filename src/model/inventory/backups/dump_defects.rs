//! Finds what keeps a CronJob from dumping a database. In a cluster, most of that shows as failed runs.

use serde_json::{Value, json};

use super::dumps::{DUMP_PROGRAMS, DUMPED_HOSTS, collect_words, is_discarded};
use crate::base::object::Object;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::basename;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::objects::service::ServiceFacts;
use crate::model::inventory::{Origin, Pod};

/// Field of a stored CronJob, with what its commands showed. Those are not stored.
const NOTES: &str = "firebreakDump";

/// Returns the major version of PostgreSQL's own image, or of one that is tagged like it.
fn postgres_version(image: &str) -> Option<u64> {
    let (_, tag) = image.split('@').next()?.rsplit_once(':')?;
    tag.split(['.', '-'])
        .next()?
        .parse()
        .ok()
        .filter(|_| ["postgres", "postgresql"].contains(&basename(image)))
}

pub(in crate::model::inventory) fn note(job: &Value, stored: &mut Value) {
    let pod = &job["spec"]["template"]["spec"];
    let [container] = list(pod, "/containers") else { return };
    let Some(script) = list(container, "/command").iter().chain(list(container, "/args")).last()
    else {
        return;
    };
    let mut words = Vec::new();
    collect_words(script, &mut words);
    let Some(program) = words.first().filter(|word| DUMP_PROGRAMS.contains(word)) else { return };
    // Any other command could send the dump elsewhere.
    let is_alone = pod["initContainers"].is_null()
        && !text(script, "").trim().contains([';', '&', '|', '(', '\n']);
    let volumes = list(pod, "/volumes");
    let has_only_scratch = volumes.iter().all(|volume| volume.get("emptyDir").is_some());
    stored[NOTES] = json!({
        "isDiscarded": is_alone && has_only_scratch && is_discarded(job, &words),
        "isUnmounted": is_alone && !volumes.is_empty() && list(container, "/volumeMounts").is_empty(),
        "version": postgres_version(text(container, "/image")).filter(|_| program.starts_with("pg_dump")),
    });
}

/// Says why a CronJob takes no backup of the database with these members, if that is certain.
pub(crate) fn find(cron_job: &Object, members: &[&Pod], world: &World<'_>) -> Option<String> {
    let notes = &cron_job.value()[NOTES];
    let defect = if notes["isDiscarded"] == true {
        "keeps its dump only as long as its pod".to_owned()
    } else if world.origin != Origin::Manifests {
        return None;
    } else if notes["isUnmounted"] == true {
        "mounts none of its volumes".to_owned()
    } else {
        let member = members.first().filter(|member| is_written_out(member, world))?;
        old_client(notes, member).or_else(|| wrong_service(cron_job, members, world))?
    };
    Some(format!("CronJob {} {defect}", cron_job.reference().name))
}

/// Whether the manifests show all of a member. Operators and charts add images and Services of their own.
fn is_written_out(member: &Pod, world: &World<'_>) -> bool {
    let workload = world.workload(&member.namespace, &member.workload());
    member.label("app.kubernetes.io/managed-by").is_empty()
        && workload
            .is_some_and(|workload| workload.template.is_some() && workload.controller.is_none())
}

fn old_client(notes: &Value, member: &Pod) -> Option<String> {
    let client = notes["version"].as_u64()?;
    let server = member.programs.iter().find_map(|container| postgres_version(&container.image))?;
    (client < server)
        .then(|| format!("runs pg_dump {client}, which refuses a server of version {server}"))
}

fn wrong_service(cron_job: &Object, members: &[&Pod], world: &World<'_>) -> Option<String> {
    let member = members.first()?;
    let host = cron_job.annotation(DUMPED_HOSTS).filter(|host| member.workload().name == *host)?;
    let services = world.store.services.get(&member.namespace)?;
    // A label that the template lacks may be set while the member runs.
    let may_select = |service: &ServiceFacts| {
        members.iter().any(|member| {
            service
                .selector
                .iter()
                .all(|(key, value)| member.labels.get(key).is_none_or(|own| own == value))
        })
    };
    match services.get(host) {
        Some(service) => (!may_select(service))
            .then(|| format!("connects to the Service {host}, which selects no member")),
        None => services
            .values()
            .any(|service| {
                may_select(service)
                    && service.selector.iter().any(|(key, _)| member.labels.contains_key(key))
            })
            .then(|| format!("connects to {host}, and no Service has that name")),
    }
}
