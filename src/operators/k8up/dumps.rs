//! The dumps that K8up takes with the backup command of a pod.

use serde_json::json;

use super::K8UP_SNAPSHOT;
use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::objects::lenient::{list, timestamp};
use crate::model::inventory::{Dumps, Pod, PodFacts, World};

pub(super) fn of(world: &World<'_>, members: &[&Pod]) -> Dumps {
    let mut dumps = Dumps { own: None, ambiguous: None };
    for member in members {
        let Some(path) = k8up_path(member) else {
            continue;
        };
        let newest = world
            .in_namespace(K8UP_SNAPSHOT, &member.namespace)
            .filter(|snapshot| !snapshot.is_terminating())
            .filter(|snapshot| list(snapshot.value(), "/spec/paths").contains(&json!(path)))
            .filter_map(|snapshot| timestamp(snapshot.value(), "/spec/date"))
            .max();
        let other = world.pods_in(&member.namespace).find(|pod| {
            k8up_path(pod).as_ref() == Some(&path)
                && members.iter().all(|member| member.name != pod.name)
        });
        match (newest, other) {
            (Some(_), Some(other)) => {
                dumps.ambiguous = Some(format!(
                    "K8up stores its dump and that of the pod {} as {path}; give them different values of k8up.io/file-extension",
                    other.name
                ));
            }
            (Some(_), None) if newest > dumps.own.as_ref().and_then(|own| own.finished_at) => {
                let description = format!("K8up's dump {path}");
                dumps.own = Some(CompletedOperation { description, finished_at: newest });
            }
            (None, _) | (Some(_), None) => {}
        }
    }
    dumps
}

/// Returns the path under which K8up stores the output of a pod's backup command, if it has one.
fn k8up_path(pod: &PodFacts) -> Option<String> {
    pod.annotations.get("k8up.io/backupcommand")?;
    let container = pod.annotations.get("k8up.io/backupcommand-container");
    let container = container.or_else(|| Some(pod.containers.first()?.as_str()))?;
    let extension = pod.annotations.get("k8up.io/file-extension").unwrap_or_default();
    Some(format!("/{}-{container}{extension}", pod.namespace))
}
