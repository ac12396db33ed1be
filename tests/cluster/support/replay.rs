//! Sends the recorded requests of `tests/data/reviews` to the API server again, as another controller.

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use serde_json::Value;

use crate::harness::{TestCluster, within};
use crate::support::charts::Account;
use crate::support::installation::path;

/// Metadata that the API server sets.
const SERVER_FIELDS: [&str; 6] = [
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "generation",
    "resourceVersion",
    "uid",
];

/// A replay in progress.
pub(crate) struct Replay<'a> {
    cluster: &'a TestCluster,
    controller: &'a Account<'a>,
    /// The uid of each created object, by its recorded uid.
    uids: BTreeMap<String, Value>,
    /// Number of the controller's requests that were admitted.
    pub(crate) admitted: usize,
}

impl<'a> Replay<'a> {
    pub(crate) fn new(cluster: &'a TestCluster, controller: &'a Account<'a>) -> Self {
        Self { cluster, controller, uids: BTreeMap::new(), admitted: 0 }
    }

    /// Replays one scenario, and panics on the first request that fails.
    pub(crate) fn scenario(&mut self, name: &str) {
        let files = fs::read_dir(path(&format!("tests/data/reviews/{name}"))).unwrap();
        let mut files: Vec<_> = files.map(|it| it.unwrap().path()).collect();
        files.sort();
        for file in files {
            let review: Value = serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
            // The garbage collector removes children sooner than in the recording, and no runner pod exists here.
            if let Err(error) = self.send(&review["request"])
                && !error.contains("NotFound")
            {
                panic!("{}, as {}: {error}", file.display(), self.controller.user);
            }
        }
    }

    fn send(&mut self, request: &Value) -> Result<(), String> {
        let text = |pointer| request.pointer(pointer).and_then(Value::as_str).unwrap_or("");
        let user = text("/userInfo/username");
        let plural = text("/resource/resource");
        let is_controller = user.starts_with("system:serviceaccount:");
        // Pods here are not the recorded ones: only their deletion is replayed, as a dry run.
        if plural == "pods" && !(is_controller && text("/operation") == "DELETE") {
            return Ok(());
        }
        let root = match text("/resource/group") {
            "" => "api/v1".to_owned(),
            group => format!("apis/{group}/{}", text("/resource/version")),
        };
        let collection = format!("/{root}/namespaces/{}/{plural}", text("/namespace"));
        // The deletion of a collection has no name, and one request for each object.
        let item = format!("{collection}/{}", text("/oldObject/metadata/name"));
        let cluster = self.cluster;
        let controller = self.controller;
        let send = |method, path: &str, body: Option<&Value>| {
            if is_controller {
                controller.request(method, path, body)
            } else {
                // firebreak may not have seen what the user created just before.
                Ok(within(Duration::from_secs(30), path, || cluster.request(method, path, body)))
            }
        };
        match text("/operation") {
            "CREATE" => {
                let mut created = send("POST", &collection, Some(&self.localize(request)))?;
                let uid = created["metadata"]["uid"].take();
                self.uids.insert(text("/object/metadata/uid").to_owned(), uid);
            }
            "UPDATE" => {
                let mut object = self.localize(request);
                let mut stored = cluster.request("GET", &item, None)?;
                object["metadata"]["resourceVersion"] =
                    stored["metadata"]["resourceVersion"].take();
                let path = format!("{item}/{}", text("/subResource"));
                send("PUT", path.trim_end_matches('/'), Some(&object))?;
            }
            _ if plural == "pods" => drop(send("DELETE", &format!("{item}?dryRun=All"), None)?),
            _ => drop(send("DELETE", &item, None)?),
        }
        self.admitted += usize::from(is_controller);
        Ok(())
    }

    /// Returns the object of a request, with the identities of this cluster.
    fn localize(&self, request: &Value) -> Value {
        let mut object = request["object"].clone();
        let metadata = object["metadata"].as_object_mut().unwrap();
        metadata.retain(|key, _| !SERVER_FIELDS.contains(&key.as_str()));
        let owners = metadata.get_mut("ownerReferences");
        for owner in owners.and_then(Value::as_array_mut).into_iter().flatten() {
            owner["uid"] = if owner["kind"] == "Pod" {
                let [namespace, name] =
                    [&request["namespace"], &owner["name"]].map(|it| it.as_str().unwrap());
                self.cluster.get(&format!("/api/v1/namespaces/{namespace}/pods/{name}"))["metadata"]
                    ["uid"]
                    .take()
            } else {
                self.uids[owner["uid"].as_str().unwrap()].clone()
            };
        }
        object
    }
}
