//! Finds a data directory that is beside a pod's volumes, for the official images and Bitnami's of the common engines.

use std::path::Path;

use serde_json::{Value, json};

use crate::model::inventory::Image;
use crate::model::inventory::objects::lenient::{is_set, list, text};

/// Name of the volume by which a trimmed pod, which has no mounts, remembers such a directory.
pub(in crate::model::inventory) const RECORDED: &str = "firebreak-unmounted-data";

/// The variable that moves the data directory of PostgreSQL.
pub(in crate::model::inventory) const VARIABLE: &str = "PGDATA";

/// Parts of arguments that can move the data directory.
const RELOCATIONS: [&str; 7] =
    ["-D", "-f", "config", "data_directory", "datadir", "dbpath", "defaults"];

/// Returns the directory that a server writes its data to, if that is known to go with the pod.
pub(in crate::model::inventory) fn unmounted(pod: &Value) -> Option<&str> {
    let volumes = list(pod, "/spec/volumes");
    if let Some(recorded) = volumes.iter().find(|volume| volume["name"] == RECORDED) {
        return recorded["hostPath"]["path"].as_str();
    }
    if may_be_moved(pod) { None } else { unmounted_as_written(pod) }
}

/// Returns the directory that would go with the pod, if only the variables from `envFrom` can prevent that.
pub(in crate::model::inventory) fn unmounted_unless_moved(pod: &Value) -> Option<&str> {
    if may_be_moved(pod) { unmounted_as_written(pod) } else { None }
}

/// Whether a Secret or a ConfigMap may give the official image of PostgreSQL another data directory.
fn may_be_moved(pod: &Value) -> bool {
    let Some(server) = list(pod, "/spec/containers").first() else { return false };

    is_set(server, "/envFrom")
        && official_name(server) == "postgres"
        && list(server, "/env").iter().all(|variable| variable["name"] != VARIABLE)
}

fn official_image(container: &Value) -> Image<'_> {
    let image = text(container, "/image").trim_start_matches("docker.io/");
    Image(image.split_once("library/").map_or(image, |(_, name)| name))
}

fn official_name(container: &Value) -> &str {
    official_image(container).path()
}

fn unmounted_as_written(pod: &Value) -> Option<&str> {
    let volumes = list(pod, "/spec/volumes");
    // A client or an exporter may use the same image in a later container.
    let server = list(pod, "/spec/containers").first()?;
    let (directory, image_volume) = data_directory(server).or_else(|| {
        // An arbiter runs the same image, and has no volume to misplace.
        let is_claim = |mount: &Value| super::layout::claim_of(pod, text(mount, "/name")).is_some();
        let has_claim = list(server, "/volumeMounts").iter().any(is_claim);
        // Bitnami's images declare no volume that could hide a mount.
        Some((bitnami_directory(server).filter(|_| has_claim)?, "/"))
    })?;
    let is_lasting = |mount: &&Value| {
        !volumes.iter().any(|volume| volume["name"] == mount["name"] && is_set(volume, "/emptyDir"))
    };
    let mounts = list(server, "/volumeMounts");
    let is_mounted = mounts.iter().filter(is_lasting).any(|mount| {
        let mount = Path::new(text(mount, "/mountPath"));
        // The runtime puts an anonymous volume over the image's, unless a mount is at or below it.
        let is_hidden =
            Path::new(directory).starts_with(image_volume) && !mount.starts_with(image_volume);
        Path::new(directory).starts_with(mount) && !is_hidden
    });
    (!mounts.is_empty() && !is_mounted).then_some(directory)
}

/// Whether the server of a pod is known to write its data to this volume.
pub(in crate::model::inventory) fn is_on(pod: &Value, volume: &str) -> bool {
    let Some(server) = list(pod, "/spec/containers").first() else { return false };
    let Some((directory, _)) = data_directory(server) else { return false };
    if may_be_moved(pod) {
        return false;
    }

    list(server, "/volumeMounts").iter().any(|mount| {
        mount["name"] == volume && Path::new(directory).starts_with(text(mount, "/mountPath"))
    })
}

/// Makes a trimmed pod give the same result as the complete one.
pub(in crate::model::inventory) fn record(pod: &Value, trimmed: &mut Value) {
    if let Some(directory) = unmounted(pod) {
        let mut volumes = list(trimmed, "/spec/volumes").to_vec();
        volumes.push(json!({"name": RECORDED, "hostPath": {"path": directory}}));
        trimmed["spec"]["volumes"] = volumes.into();
    }
}

/// Returns the data directory of a container and the volume of its image, unless something that was
/// not read can move the data.
fn data_directory(container: &Value) -> Option<(&str, &'static str)> {
    let image = official_image(container);
    let name = official_name(container);
    // Only the official images are known to declare a volume, and that of PostgreSQL depends on its version.
    if !["mariadb", "mongo", "mysql", "postgres"].contains(&name)
        || name == "postgres" && image.version().is_none()
    {
        return None;
    }
    let image_volume = image.volume()?;

    let mut arguments = list(container, "/args").iter().filter_map(Value::as_str);
    let mut mounts = list(container, "/volumeMounts").iter().map(|mount| text(mount, "/mountPath"));
    if is_set(container, "/command")
        || arguments.any(|argument| RELOCATIONS.iter().any(|part| argument.contains(part)))
        || mounts.any(|path| path.starts_with("/etc/my") || path.ends_with("/docker"))
    {
        return None;
    }
    let directory =
        match list(container, "/env").iter().rfind(|variable| variable["name"] == VARIABLE) {
            Some(variable) => variable["value"].as_str().filter(|path| !path.contains('$'))?,
            None => image_volume,
        };
    Some((directory, image_volume))
}

pub(super) fn is_of_bitnami(image: &str) -> bool {
    image.split('/').any(|part| part.starts_with("bitnami"))
}

/// Returns the directory in which an image of Bitnami keeps the data, unless something that was not read can move it.
pub(super) fn bitnami_directory(container: &Value) -> Option<&'static str> {
    let image = text(container, "/image");
    let may_move = |variable: &Value| {
        let name = text(variable, "/name");
        name == VARIABLE
            || name.ends_with("_DIR")
            || name.ends_with("_EXTRA_FLAGS") && variable["value"] != ""
    };
    let mut mounts = list(container, "/volumeMounts").iter().map(|mount| text(mount, "/mountPath"));
    if !is_of_bitnami(image)
        || list(container, "/env").iter().any(may_move)
        || mounts.any(|path| matches!(path.rsplit_once('.'), Some((_, "conf" | "cnf"))))
    {
        return None;
    }
    Image(image).volume()
}
