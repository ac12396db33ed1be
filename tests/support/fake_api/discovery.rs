//! The kinds that the server serves, and API discovery.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::path::{ApiPath, collection_path, group_version_path, path_of, plural};
use super::{FakeApi, Reply, State};
use crate::support::objects::resource;

/// The served kinds, in the order in which they were added.
#[derive(Default)]
pub(super) struct Kinds(Vec<Kind>);

struct Kind {
    api_version: String,
    name: String,
    resource: String,
    /// Known only once the kind has had an object.
    is_namespaced: bool,
}

impl Kinds {
    pub(super) fn add(&mut self, api_version: &str, name: &str, is_namespaced: bool) {
        let mut kinds = self.0.iter_mut();
        match kinds.find(|kind| kind.api_version == api_version && kind.name == name) {
            Some(kind) => kind.is_namespaced |= is_namespaced,
            None => self.0.push(Kind {
                api_version: api_version.to_owned(),
                name: name.to_owned(),
                resource: plural(name),
                is_namespaced,
            }),
        }
    }

    /// Returns the name of the kind at a path, if it is served.
    pub(super) fn name_at(&self, target: &ApiPath) -> Option<&str> {
        let found = self.0.iter().find(|kind| {
            kind.api_version == target.api_version && kind.resource == target.key.resource
        });
        found.map(|kind| kind.name.as_str())
    }

    /// Answers a request for the API groups, or for the resources of one group version.
    pub(super) fn discover(&self, path: &str) -> Reply {
        if path == "/apis" {
            return Reply::ok(&json!({"kind": "APIGroupList", "groups": self.groups()}));
        }

        let kinds: Vec<&Kind> =
            self.0.iter().filter(|kind| group_version_path(&kind.api_version) == path).collect();
        let Some(first) = kinds.first() else {
            return Reply::unknown_path();
        };

        let resources: Vec<Value> = kinds.iter().map(|kind| kind.describe()).collect();
        Reply::ok(&json!({"kind": "APIResourceList", "groupVersion": first.api_version,
            "resources": resources}))
    }

    /// Describes each group. Its preferred version is the first that was served.
    fn groups(&self) -> Vec<Value> {
        let mut groups: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
        for kind in &self.0 {
            // The core group is not among them.
            let Some((group, version)) = kind.api_version.split_once('/') else {
                continue;
            };
            let version = json!({"groupVersion": kind.api_version, "version": version});
            let versions = groups.entry(group).or_default();
            if !versions.contains(&version) {
                versions.push(version);
            }
        }

        groups
            .into_iter()
            .map(|(name, versions)| {
                json!({"name": name, "preferredVersion": versions[0], "versions": versions})
            })
            .collect()
    }
}

impl Kind {
    fn describe(&self) -> Value {
        json!({"name": self.resource, "singularName": self.name.to_lowercase(), "kind": self.name,
            "namespaced": self.is_namespaced, "verbs": ["get", "list", "watch"]})
    }
}

impl State {
    /// Whether requests for the kind at a path get an answer other than 404.
    pub(super) fn serves(&self, target: &ApiPath) -> bool {
        !self.settings.only_served_kinds || self.kinds.name_at(target).is_some()
    }
}

impl FakeApi {
    /// Adds a kind to discovery. Storing an object does that too.
    pub(crate) fn serve(&self, api_version: &str, kind: &str) {
        self.state().kinds.add(api_version, kind, false);
    }

    /// Takes one version of a kind out of discovery. Its objects and its open watches stay.
    pub(crate) fn stop_serving(&self, api_version: &str, kind: &str) {
        let kinds = &mut self.state().kinds.0;
        kinds.retain(|served| served.api_version != api_version || served.name != kind);
    }

    /// Serves a kind, and stores a CRD of its name without a spec, unless there is one.
    pub(crate) fn install_crd(&self, api_version: &str, kind: &str) {
        self.serve(api_version, kind);

        let crd = crd(api_version, kind);
        if self.get(&path_of(&crd)).is_none() {
            self.put(crd);
        }
    }

    /// Removes a kind with its CRD. Its watches end before they learn that its objects are gone.
    pub(crate) fn uninstall_crd(&self, api_version: &str, kind: &str) {
        self.stop_serving(api_version, kind);
        self.close_watches_of(&collection_path(api_version, kind, ""));
        self.remove_all(|object| object["apiVersion"] == api_version && object["kind"] == kind);
        self.remove(&path_of(&crd(api_version, kind)));
    }
}

fn crd(api_version: &str, kind: &str) -> Value {
    let (group, _) = api_version.split_once('/').expect("the core group has no CRDs");
    let name = format!("{}.{group}", plural(kind));
    resource("apiextensions.k8s.io/v1", "CustomResourceDefinition", &name, &json!({}))
}
