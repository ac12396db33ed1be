//! Where the pod template of a workload has its server look for the data.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::claim::has_auxiliary_part;
use super::directory::{bitnami_directory, is_of_bitnami};
use crate::base::object::Object;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{Image, by_image};

/// Flags that set the data directory of a server.
const DIRECTORY_FLAGS: [&str; 3] = ["--data-dir", "--datadir", "--dbpath"];

/// The server in the pod template of a workload, and its volumes.
#[derive(Clone, Copy)]
pub(crate) struct DataLayout<'w> {
    workload: &'w Object,
    server: &'w Value,
}

/// A flag or a variable, with its value if that is known.
struct Setting<'w>(Option<&'w str>);

/// A directory within a claim.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Place<'w> {
    claim: &'w str,
    path: PathBuf,
}

/// Returns the claim behind a volume of a pod or a template. A volume that it does not list is that of a claim template.
pub(super) fn claim_of<'p>(pod: &'p Value, volume: &'p str) -> Option<&'p str> {
    match list(pod, "/spec/volumes").iter().find(|own| own["name"] == volume) {
        Some(listed) => listed["persistentVolumeClaim"]["claimName"].as_str(),
        None => Some(volume),
    }
}

impl<'w> DataLayout<'w> {
    pub(crate) fn of(workload: &'w Object) -> Option<Self> {
        let containers = list(workload.value(), "/spec/template/spec/containers");
        let server = containers.iter().find(|own| by_image(text(own, "/image")).is_some());
        Some(Self { workload, server: server.or(containers.first())? })
    }

    fn template(self) -> &'w Value {
        &self.workload.value()["spec"]["template"]
    }

    pub(crate) fn image(self) -> &'w str {
        text(self.server, "/image")
    }

    /// Returns the names of its claim templates.
    pub(crate) fn claim_templates(self) -> impl Iterator<Item = &'w str> {
        let templates = list(self.workload.value(), "/spec/volumeClaimTemplates");
        templates.iter().map(|template| text(template, "/metadata/name"))
    }

    fn claim_behind(self, volume: &'w str) -> Option<&'w str> {
        // A claim template replaces a volume of the same name.
        if self.claim_templates().any(|name| name == volume) {
            return Some(volume);
        }
        let volumes = list(self.template(), "/spec/volumes");
        volumes.iter().find(|own| own["name"] == volume)?["persistentVolumeClaim"]["claimName"]
            .as_str()
    }

    /// Returns the claims and claim templates that the server mounts, except those named for dumps and the like.
    pub(crate) fn claims(self) -> BTreeSet<&'w str> {
        let mounted = list(self.server, "/volumeMounts").iter().map(|mount| text(mount, "/name"));
        let mut volumes: Vec<&str> = mounted.collect();
        // A snapshot has no mounts, so nothing shows that a volume is unused.
        if self.server.get("volumeMounts").is_none() && self.server.get("imagePullPolicy").is_none()
        {
            let listed = list(self.template(), "/spec/volumes").iter();
            volumes =
                listed.map(|volume| text(volume, "/name")).chain(self.claim_templates()).collect();
        }
        let name = &self.workload.reference().name;
        let claims = volumes.into_iter().filter_map(|volume| self.claim_behind(volume));
        claims.filter(|claim| !has_auxiliary_part(&claim.replace(name, ""))).collect()
    }

    /// Returns those of its claims that all of its pods share.
    pub(crate) fn shared_claims(self) -> BTreeSet<&'w str> {
        let is_read_only = |claim: &str| {
            let mut mounts = list(self.server, "/volumeMounts").iter();
            mounts.any(|mount| {
                mount["readOnly"] == true && self.claim_behind(text(mount, "/name")) == Some(claim)
            })
        };
        let mut claims = self.claims();
        claims.retain(|claim| {
            self.claim_templates().all(|name| name != *claim) && !is_read_only(claim)
        });
        // With claims of their own, the members keep their data there.
        if self.claim_templates().next().is_some() {
            claims.clear();
        }
        claims
    }

    /// Whether each pod, or this workload, has a directory of its own on a claim that another one uses too.
    pub(crate) fn has_own_directory(self) -> bool {
        list(self.server, "/volumeMounts").iter().any(|mount| mount.get("subPathExpr").is_some())
    }

    /// Whether the server uses only a part of its claims, which another server may not touch.
    pub(crate) fn has_sub_path(self) -> bool {
        let mut mounts = list(self.server, "/volumeMounts").iter();
        self.has_own_directory()
            || mounts.any(|mount| {
                mount.get("subPath").is_some() && self.claim_behind(text(mount, "/name")).is_some()
            })
    }

    /// Returns the setting that names the directory of the data. Its value is `None` if that is resolved only in the pod.
    fn directory_setting(self) -> Option<Setting<'w>> {
        let words = ["/command", "/args"].into_iter().flat_map(|field| list(self.server, field));
        let words: Vec<&str> = words.filter_map(Value::as_str).collect();
        let of_flag = words.iter().enumerate().find_map(|(index, word)| {
            match DIRECTORY_FLAGS.iter().find_map(|flag| word.strip_prefix(flag))? {
                "" => words.get(index + 1).copied(),
                rest => rest.strip_prefix('='),
            }
        });
        let sets_directory = |variable: &&Value| {
            let name = text(variable, "/name");
            name == "PGDATA" || name.ends_with("_DATA_DIR")
        };
        let value = match of_flag {
            Some(directory) => Some(directory),
            None => list(self.server, "/env").iter().find(sets_directory)?["value"].as_str(),
        };
        Some(Setting(value.filter(|directory| !directory.contains('$'))))
    }

    /// Returns the directory of the data in the container, if its settings or its image show it.
    fn directory(self) -> Option<String> {
        if let Some(Setting(directory)) = self.directory_setting() {
            return directory.map(str::to_owned);
        }
        if is_of_bitnami(self.image()) {
            return bitnami_directory(self.server).map(str::to_owned);
        }
        Image(self.image()).data_directory()
    }

    /// Whether the setting may only have moved into a ConfigMap or a Secret, or out of one.
    pub(crate) fn may_hide_directory_in(self, new: Self) -> bool {
        self.server["envFrom"] != new.server["envFrom"]
            && self.directory_setting().is_some() != new.directory_setting().is_some()
    }

    /// Says where the server looks for its data, if that is known.
    pub(crate) fn describe_place(self) -> Option<String> {
        match self.place() {
            Some(Place { claim, path }) => {
                Some(format!("{} on the claim {claim}", Path::new("/").join(path).display()))
            }
            None => self.directory().map(|directory| format!("{directory}, which is on no claim")),
        }
    }

    /// Returns where that directory is stored, if it is on a claim.
    fn place(self) -> Option<Place<'w>> {
        let directory = PathBuf::from(self.directory()?);
        let mounts = list(self.server, "/volumeMounts").iter();
        let covering = mounts.filter(|mount| directory.starts_with(text(mount, "/mountPath")));
        let mount = covering.max_by_key(|mount| text(mount, "/mountPath").len())?;
        let below = directory.strip_prefix(text(mount, "/mountPath")).ok()?;
        Some(Place {
            claim: self.claim_behind(text(mount, "/name"))?,
            path: Path::new(text(mount, "/subPath")).join(below),
        })
    }

    /// Returns each part of a claim that the server mounts, with the path at which it sees that.
    fn mounts(self) -> Vec<(Place<'w>, &'w Path)> {
        let claims = self.claims();
        let read = |mount: &'w Value| {
            let claim =
                self.claim_behind(text(mount, "/name")).filter(|claim| claims.contains(claim))?;
            let place = Place { claim, path: text(mount, "/subPath").into() };
            Some((place, Path::new(text(mount, "/mountPath"))))
        };
        list(self.server, "/volumeMounts").iter().filter_map(read).collect()
    }

    /// Whether a container of the pod template is the server.
    pub(crate) fn is_server(self, container: &Value) -> bool {
        container["name"] == self.server["name"]
    }

    /// Whether a container of the pod template mounts one of the server's claims.
    pub(crate) fn shares_claim_with(self, container: &Value) -> bool {
        let claims = self.claims();
        let mut mounted = list(container, "/volumeMounts")
            .iter()
            .filter_map(|mount| self.claim_behind(text(mount, "/name")));
        mounted.any(|claim| claims.contains(claim))
    }

    /// Whether the server of `new` is known to find everything on the claims where this one does.
    pub(crate) fn is_kept_in(self, new: Self) -> bool {
        if self.place().is_some() && self.claims().len() == 1 {
            return self.place() == new.place();
        }

        // Another volume below a claim hides a part of it.
        let (before, after) = (self.mounts(), new.mounts());
        let hides_data = |mount: &Value| {
            !list(self.server, "/volumeMounts").contains(mount)
                && before
                    .iter()
                    .any(|(_, path)| Path::new(text(mount, "/mountPath")).starts_with(path))
        };
        self.directory() == new.directory()
            && self.directory_setting().is_some() == new.directory_setting().is_some()
            && before.iter().all(|mount| after.contains(mount))
            && !list(new.server, "/volumeMounts").iter().any(hides_data)
    }

    /// Whether the server of `new` would look for its data in another place.
    pub(crate) fn is_moved_in(self, new: Self) -> bool {
        if let Some(place) = self.place() {
            return new.directory().is_some() && new.place() != Some(place);
        }
        // Without the directory, a mount has moved only if no setting can have made the server follow it.
        let has_same_settings = ["image", "command", "args", "env", "envFrom"]
            .iter()
            .all(|field| self.server[field] == new.server[field]);
        let (before, after) = (self.mounts(), new.mounts());
        has_same_settings && !before.is_empty() && before.iter().all(|mount| !after.contains(mount))
    }
}
