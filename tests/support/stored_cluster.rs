//! An API server that only stores objects, for commands that read and write with a user's rights.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::{Body, Bytes};
use http::{Method, Response, StatusCode, Uri};
use serde_json::{Value, json};

use super::api_server::{failure, is_in_collection, json_response, serve};
use super::command::{CommandOutput, TempDir};

/// Stands in for the controllers. It sees all objects after each write.
type Controller = Box<dyn Fn(&mut BTreeMap<String, Value>) + Send>;

#[derive(Default)]
struct State {
    objects: BTreeMap<String, Value>,
    /// The end of each path that may not be read.
    forbidden: Vec<&'static str>,
    writes: Vec<String>,
    controller: Option<Controller>,
}

pub(crate) struct StoredCluster {
    state: Arc<Mutex<State>>,
    directory: TempDir,
}

/// Returns the path of an object in the API.
pub(crate) fn path_of(object: &Value) -> String {
    let text = |pointer| object.pointer(pointer).and_then(Value::as_str);
    let version = text("/apiVersion").unwrap();
    let prefix = if version == "v1" { "api" } else { "apis" };
    let scope = text("/metadata/namespace").map(|name| format!("/namespaces/{name}"));
    let plural = format!("{}s", text("/kind").unwrap().to_lowercase()).replace("ys", "ies");
    let name = text("/metadata/name").unwrap();
    format!("/{prefix}/{version}{}/{plural}/{name}", scope.unwrap_or_default())
}

/// Whether an object satisfies each of `KEY`, `!KEY` and `KEY=VALUE` in a label selector.
fn is_selected(object: &Value, selector: &str) -> bool {
    let labels = &object["metadata"]["labels"];
    selector.split_terminator(',').all(|term| {
        match (term.strip_prefix('!'), term.split_once('=')) {
            (Some(key), _) => labels[key].is_null(),
            (None, Some((key, value))) => labels[key] == value,
            (None, None) => labels[term].is_string(),
        }
    })
}

impl State {
    /// Serves the kinds of the stored objects.
    fn discovery(&self, path: &str) -> Option<Value> {
        let versions =
            || self.objects.values().map(|object| object["apiVersion"].as_str().unwrap());
        if path == "/apis" {
            let groups: BTreeSet<_> = versions().filter_map(|own| own.split_once('/')).collect();
            let group = |(name, version)| json!({"name": name, "versions": [{"version": version}]});
            return Some(json!({"groups": groups.into_iter().map(group).collect::<Vec<_>>()}));
        }
        let wanted = path.trim_start_matches("/apis/").trim_start_matches("/api/");
        let mut resources = Vec::new();
        for (path, object) in self.objects.iter().filter(|(_, own)| own["apiVersion"] == wanted) {
            resources.push(json!({"name": path.rsplit('/').nth(1), "kind": object["kind"], "verbs": ["list", "watch"]}));
        }
        (!resources.is_empty()).then(|| json!({"resources": resources}))
    }

    fn read(&self, uri: &Uri) -> (StatusCode, Value) {
        if self.forbidden.iter().any(|end| uri.path().ends_with(end)) {
            return failure(StatusCode::FORBIDDEN, "Forbidden");
        }
        if let Some(object) = self.objects.get(uri.path()) {
            return (StatusCode::OK, object.clone());
        }
        if let Some(discovery) = self.discovery(uri.path()) {
            return (StatusCode::OK, discovery);
        }
        // The path of a collection has an odd number of segments after the version.
        let after_version = if uri.path().starts_with("/api/") { 3 } else { 4 };
        if uri.path().split('/').skip(after_version).count() % 2 == 0 {
            return failure(StatusCode::NOT_FOUND, "NotFound");
        }
        let query: BTreeMap<_, _> =
            form_urlencoded::parse(uri.query().unwrap_or("").as_bytes()).collect();
        let selector = query.get("labelSelector").map_or("", |selector| selector);
        let name =
            query.get("fieldSelector").and_then(|field| field.strip_prefix("metadata.name="));
        let items: Vec<&Value> = (self.objects.iter())
            .filter(|(path, object)| {
                is_in_collection(path, uri.path()) && is_selected(object, selector)
            })
            .map(|(_, object)| object)
            .filter(|object| name.is_none_or(|name| object["metadata"]["name"] == name))
            .collect();
        (StatusCode::OK, json!({"metadata": {}, "items": items}))
    }

    fn write(&mut self, method: &Method, uri: &Uri, mut body: Value) -> (StatusCode, Value) {
        if uri.query().is_some_and(|query| query.contains("dryRun")) {
            return (StatusCode::OK, body);
        }
        let path = if method == Method::POST { path_of(&body) } else { uri.path().to_owned() };
        self.writes.push(format!("{method} {path}"));
        let written = match (method.as_str(), self.objects.get_mut(&path)) {
            ("POST", Some(_)) => return failure(StatusCode::CONFLICT, "AlreadyExists"),
            ("POST", None) => {
                body["metadata"]["uid"] = format!("uid-{}", self.writes.len()).into();
                self.objects.insert(path, body.clone());
                body
            }
            (_, None) => return failure(StatusCode::NOT_FOUND, "NotFound"),
            ("DELETE", Some(_)) => self.objects.remove(&path).unwrap(),
            (_, Some(stored)) => {
                json_patch::merge(stored, &body);
                stored.clone()
            }
        };
        if let Some(controller) = &self.controller {
            controller(&mut self.objects);
        }
        (StatusCode::OK, written)
    }

    fn respond(&mut self, method: &Method, uri: &Uri, body: &[u8]) -> Response<Body> {
        let (status, body) = if method == Method::GET {
            self.read(uri)
        } else {
            self.write(method, uri, serde_json::from_slice(body).unwrap_or_default())
        };
        json_response(status, &body)
    }
}

impl StoredCluster {
    pub(crate) async fn start(objects: impl IntoIterator<Item = Value>) -> Self {
        let objects = objects.into_iter().map(|object| (path_of(&object), object)).collect();
        let state = Arc::new(Mutex::new(State { objects, ..State::default() }));
        let shared = Arc::clone(&state);
        let handler = move |method: Method, uri: Uri, body: Bytes| {
            std::future::ready(shared.lock().unwrap().respond(&method, &uri, &body))
        };
        let server = serve(Router::new().fallback(handler)).await;
        let config = json!({"current-context": "test", "clusters": [{"name": "test", "cluster": {"server": server}}],
            "contexts": [{"name": "test", "context": {"cluster": "test"}}]});
        Self { state, directory: TempDir::with(&[("kubeconfig", &config.to_string())]) }
    }

    pub(crate) fn control(
        &self,
        controller: impl Fn(&mut BTreeMap<String, Value>) + Send + 'static,
    ) {
        self.state.lock().unwrap().controller = Some(Box::new(controller));
    }

    pub(crate) fn forbid(&self, path_end: &'static str) {
        self.state.lock().unwrap().forbidden.push(path_end);
    }

    /// Runs a command whose arguments have no spaces.
    pub(crate) fn run(&self, command: &str) -> CommandOutput {
        let arguments: Vec<&str> = command.split(' ').chain(["--kubeconfig=kubeconfig"]).collect();
        self.directory.run(&arguments)
    }

    /// Returns the method and the path of each write so far.
    pub(crate) fn writes(&self) -> Vec<String> {
        self.state.lock().unwrap().writes.clone()
    }

    /// Returns the first object whose path contains a string, or null.
    pub(crate) fn find(&self, part: &str) -> Value {
        let state = self.state.lock().unwrap();
        let found = state.objects.iter().find(|(path, _)| path.contains(part));
        found.map(|(_, object)| object.clone()).unwrap_or_default()
    }
}
