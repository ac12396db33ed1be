//! An in-process fake API server with discovery, paged and streaming lists, watches, and failure
//! injection for all of them. It only supports GET.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::State as Shared;
use firebreak::base::object::Object;
use firebreak::cluster::k8s::watch::{Watch, WatchSettings};
use futures::FutureExt as _;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use http::{HeaderMap, Method, Response, StatusCode};
use kube::Client;
use serde_json::{Value, json};

use crate::support::api_server;

type Line = Result<Bytes, std::io::Error>;

/// The group version whose discovery fails.
const BROKEN_VERSION: &str = "v0";

/// A served kind and its objects.
#[derive(Default)]
pub(crate) struct FakeKind {
    pub(crate) group: String,
    pub(crate) version: String,
    pub(crate) kind: String,
    pub(crate) plural: String,
    pub(crate) objects: BTreeMap<(String, String), Value>,
    /// All past events, with their `resourceVersion`.
    events: Vec<(u64, Value)>,
    watchers: Vec<UnboundedSender<Line>>,
    /// Oldest `resourceVersion` that has not expired.
    oldest: u64,
    /// Status code and message with which every request for this kind fails.
    pub(crate) error: Option<(u16, String)>,
    /// Number of requests for this kind that fail before one succeeds.
    pub(crate) failures: u32,
    /// The error that ends every watch, in a response that starts with 200.
    pub(crate) watch_error: Option<Value>,
    /// Delay between the start of a watch response and its error event.
    pub(crate) watch_error_delay: Duration,
    /// The error that ends a streaming list, in a response that starts with 200.
    pub(crate) stream_error: Option<Value>,
    /// Whether watches receive no events or bookmarks.
    pub(crate) silent: bool,
}

/// Simulated state of the API server.
#[derive(Default, PartialEq)]
enum Health {
    #[default]
    Good,
    /// Just started, and has not loaded its CRDs yet.
    Starting,
    /// Delays the start of watches.
    Busy,
    /// Fails every request.
    Down,
}

#[derive(Default)]
struct State {
    kinds: Vec<FakeKind>,
    version: u64,
    /// Whether streaming lists are supported.
    streaming_lists: bool,
    page_size: usize,
    health: Health,
    /// The API group for which discovery of one version fails.
    broken_group: String,
    /// Whether list pages after the first are held back.
    pages_held: bool,
    requests: Vec<String>,
    callers: BTreeSet<String>,
}

/// A fake API server. Clones share their state.
#[derive(Clone, Default)]
pub(crate) struct FakeWatchApi(Arc<Mutex<State>>);

/// Returns a fake API server that contains `objects`.
pub(crate) fn cluster_of(objects: &[Object]) -> FakeWatchApi {
    let fake = FakeWatchApi::default();
    fake.set_page_size(500);
    fake.serve("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions");
    fake.serve("v1", "Secret", "secrets");
    fake.put("Secret", "databases/root", json!({"data": {}}));
    for object in objects {
        fake.load(object);
    }
    fake
}

/// Returns a fake API server with one namespace, in which experiments may run.
pub(crate) fn fake() -> FakeWatchApi {
    let fake = FakeWatchApi::default();
    fake.set_page_size(500);
    for (api, kind, plural) in [
        ("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions"),
        ("v1", "Namespace", "namespaces"),
        ("v1", "Node", "nodes"),
        ("v1", "Pod", "pods"),
        ("v1", "Secret", "secrets"),
        ("apps/v1", "StatefulSet", "statefulsets"),
        ("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets"),
        ("firebreak.dev/v1alpha1", "BlastRadiusPolicy", "blastradiuspolicies"),
    ] {
        fake.serve(api, kind, plural);
    }
    fake.put("Namespace", "db", json!({}));
    fake.put("Node", "n1", json!({}));
    fake
}

impl FakeWatchApi {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    /// Returns an in-process client that uses no socket.
    pub(crate) fn client(&self) -> Client {
        let fake = self.clone();
        api_server::in_process_client(move |request, _| {
            let fake = fake.clone();
            async move {
                let Ok(response) = fake.handle(&request.method, &request.uri.to_string()).await;
                response
            }
        })
    }

    /// Starts a `Watch` on this server, and sends a bookmark every minute.
    pub(crate) fn watch(&self) -> Arc<Watch> {
        self.watch_with(WatchSettings::default())
    }

    /// Starts a `Watch` with `settings`, and sends a bookmark every minute.
    pub(crate) fn watch_with(&self, settings: WatchSettings) -> Arc<Watch> {
        let (watch, task) = Watch::new(self.client(), settings);
        tokio::spawn(task);
        let fake = self.clone();
        tokio::spawn(async move {
            loop {
                tokio::time::sleep(Duration::from_mins(1)).await;
                fake.bookmark();
            }
        });
        watch
    }

    /// Also serves on a TCP socket. Returns a kubeconfig whose context `here` points to it, and
    /// whose context `away` is unreachable.
    pub(crate) async fn listen(&self) -> String {
        self.listen_with(Router::new().fallback(handle_tcp)).await
    }

    /// Like [`Self::listen`], but accepts every write without storing it, so that a server becomes the leader.
    pub(crate) async fn listen_for_server(&self) -> String {
        let echo = async |body: Bytes| body;
        self.listen_with(Router::new().fallback(axum::routing::get(handle_tcp).fallback(echo)))
            .await
    }

    async fn listen_with(&self, routes: Router<Self>) -> String {
        let server = api_server::serve(routes.with_state(self.clone())).await;
        let cluster =
            |name: &str, server: &str| json!({"name": name, "cluster": {"server": server}});
        let context =
            |name: &str| json!({"name": name, "context": {"cluster": name, "user": "me"}});
        let config = json!({"apiVersion": "v1", "kind": "Config", "current-context": "here",
            "clusters": [cluster("here", &server), cluster("away", "http://127.0.0.1:1")],
            "contexts": [context("here"), context("away")],
            "users": [{"name": "me", "user": {}}]});
        config.to_string()
    }

    fn record_caller(&self, headers: &HeaderMap) {
        let header = |name: &str| -> Vec<&str> {
            let all = headers.get_all(name).iter();
            all.map(|it| it.to_str().unwrap()).collect()
        };
        let agent = header("user-agent").join(" ");
        assert!(agent.starts_with("firebreak/"), "{agent}");
        let user = header("impersonate-user");
        let groups = header("impersonate-group");
        let caller = [user, groups].concat().join(" ");
        self.state().callers.insert(caller);
    }

    /// Returns the impersonated identities of all requests.
    pub(crate) fn callers(&self) -> Vec<String> {
        self.state().callers.iter().cloned().collect()
    }

    /// Stores an object, and serves its kind if it is not served yet.
    fn load(&self, object: &Object) {
        let reference = object.reference();
        let group = &reference.group;
        let kind = &reference.kind;
        let is_same_kind = |it: &FakeKind| it.group == *group && it.kind == *kind;
        if !self.state().kinds.iter().any(is_same_kind) {
            let plural = match kind.to_lowercase() {
                lowercase if lowercase.ends_with('y') => {
                    format!("{}ies", lowercase.trim_end_matches('y'))
                }
                lowercase => format!("{lowercase}s"),
            };
            let api = object.value()["apiVersion"].as_str().unwrap();
            self.serve(api, kind, &plural);
        }
        let name = match reference.namespace.as_str() {
            "" => reference.name.clone(),
            namespace => format!("{namespace}/{}", reference.name),
        };
        self.write(is_same_kind, &name, object.value().clone());
    }

    pub(crate) fn serve(&self, api: &str, kind: &str, plural: &str) {
        let (group, version) = api.split_once('/').unwrap_or(("", api));
        let mut state = self.state();
        let name = format!("{plural}.{group}");
        state.kinds.push(FakeKind {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: kind.to_owned(),
            plural: plural.to_owned(),
            ..FakeKind::default()
        });
        drop(state);
        if group.contains('.') && kind != "CustomResourceDefinition" {
            self.put("CustomResourceDefinition", &name, json!({}));
        }
    }

    /// Stops serving a kind and deletes its CRD.
    pub(crate) fn remove_kind(&self, kind: &str) {
        let mut state = self.state();
        let index = state.kinds.iter().position(|it| it.kind == kind).unwrap();
        let removed = state.kinds.remove(index);
        drop(state);
        let name = format!("{}.{}", removed.plural, removed.group);
        self.delete("CustomResourceDefinition", &name);
    }

    /// Changes how a kind is served.
    pub(crate) fn configure_kind(&self, kind: &str, change: impl FnOnce(&mut FakeKind)) {
        let mut state = self.state();
        let kind = state.kinds.iter_mut().find(|it| it.kind == kind);
        change(kind.unwrap());
    }

    pub(crate) fn set_streaming_lists(&self, supported: bool) {
        self.state().streaming_lists = supported;
    }

    pub(crate) fn set_page_size(&self, page_size: usize) {
        self.state().page_size = page_size;
    }

    pub(crate) fn hold_pages(&self, held: bool) {
        self.state().pages_held = held;
    }

    /// Sets whether the server is down and fails all requests. Resets all watch connections.
    pub(crate) fn set_down(&self, down: bool) {
        self.state().health = if down { Health::Down } else { Health::Good };
        self.reset_watches();
    }

    /// Sets whether discovery returns no groups, as during startup.
    pub(crate) fn set_starting(&self, starting: bool) {
        self.state().health = if starting { Health::Starting } else { Health::Good };
    }

    /// Sets whether new watches are held back. `false` releases those that are waiting.
    pub(crate) fn set_busy(&self, busy: bool) {
        self.state().health = if busy { Health::Busy } else { Health::Good };
    }

    /// Makes discovery of one version of `group` fail. An empty name restores all groups.
    pub(crate) fn break_discovery(&self, group: &str) {
        group.clone_into(&mut self.state().broken_group);
    }

    /// Resets the `resourceVersion` counter, as after an etcd restore.
    pub(crate) fn reset_resource_version(&self) {
        self.state().version = 0;
    }

    /// Resets the connection of every watch.
    pub(crate) fn reset_watches(&self) {
        for kind in &mut self.state().kinds {
            for watcher in kind.watchers.drain(..) {
                let reset = std::io::ErrorKind::ConnectionReset.into();
                let _ = watcher.unbounded_send(Err(reset));
            }
        }
    }

    /// Closes every watch cleanly, before its timeout.
    pub(crate) fn close_watches(&self) {
        for kind in &mut self.state().kinds {
            for watcher in kind.watchers.drain(..) {
                watcher.close_channel();
            }
        }
    }

    /// Expires all `resourceVersion`s so far, and ends the watches of `kind` with 410 Gone.
    pub(crate) fn expire(&self, kind: &str) {
        self.state().version += 1;
        let now = self.state().version;
        self.configure_kind(kind, |kind| {
            kind.oldest = now;
            for watcher in kind.watchers.drain(..) {
                let _ = watcher.unbounded_send(Ok(event_line(
                    &json!({"type": "ERROR", "object": gone_status()}),
                )));
            }
        });
    }

    /// Returns and clears the recorded request URIs.
    pub(crate) fn take_requests(&self) -> Vec<String> {
        std::mem::take(&mut self.state().requests)
    }

    /// Creates or updates an object. `name` is `namespace/name`, or only the name for
    /// cluster-scoped kinds.
    pub(crate) fn put(&self, kind: &str, name: &str, object: Value) {
        self.write(|it| it.kind == kind, name, object);
    }

    fn write(&self, is_kind: impl Fn(&FakeKind) -> bool, name: &str, mut object: Value) {
        let (namespace, name) = name.split_once('/').unwrap_or(("", name));
        let mut state = self.state();
        state.version += 1;
        let version = state.version;
        let kind = state.kinds.iter_mut().find(|it| is_kind(it)).unwrap();
        object["metadata"]["name"] = json!(name);
        object["metadata"]["resourceVersion"] = json!(version.to_string());
        object["metadata"]["managedFields"] = json!([{"manager": "test"}]);
        if !namespace.is_empty() {
            object["metadata"]["namespace"] = json!(namespace);
        }
        let key = (namespace.to_owned(), name.to_owned());
        let before = kind.objects.insert(key, object.clone());
        let event_type = if before.is_some() { "MODIFIED" } else { "ADDED" };
        kind.emit_event(version, event_type, object);
    }

    pub(crate) fn delete(&self, kind: &str, name: &str) {
        let (namespace, name) = name.split_once('/').unwrap_or(("", name));
        let mut state = self.state();
        state.version += 1;
        let version = state.version;
        let kind = state.kinds.iter_mut().find(|it| it.kind == kind).unwrap();
        let key = (namespace.to_owned(), name.to_owned());
        let mut object = kind.objects.remove(&key).unwrap();
        object["metadata"]["resourceVersion"] = json!(version.to_string());
        kind.emit_event(version, "DELETED", object);
    }

    /// Sends an event of an unknown type to the watchers of `kind`.
    pub(crate) fn send_invalid_event(&self, kind: &str) {
        let mut state = self.state();
        state.version += 1;
        let version = state.version;
        let kind = state.kinds.iter_mut().find(|it| it.kind == kind).unwrap();
        let object = json!({"metadata": {"resourceVersion": version.to_string()}});
        kind.emit_event(version, "GARBLED", object);
    }

    pub(crate) fn bookmark(&self) {
        let mut state = self.state();
        let version = state.version;
        for kind in state.kinds.iter_mut().filter(|kind| !kind.silent) {
            let line = event_line(&kind.bookmark(version, false));
            kind.watchers.retain(|watcher| watcher.unbounded_send(Ok(line.clone())).is_ok());
        }
    }

    /// Handles a request.
    pub(crate) async fn handle(
        &self,
        method: &Method,
        uri: &str,
    ) -> Result<Response<Body>, Infallible> {
        assert_eq!(method, Method::GET, "{uri}");
        let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
        let query: BTreeMap<&str, &str> =
            query.split('&').filter_map(|it| it.split_once('=')).collect();
        self.state().requests.push(uri.to_owned());
        while self.state().holds_back(&query) {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        let mut state = self.state();
        if state.health == Health::Down {
            return Ok(status_response(503, "the server is down"));
        }
        if state.health == Health::Starting && path.starts_with("/apis/") {
            return Ok(status_response(503, "not all API paths are installed yet, try again"));
        }
        if path == format!("/apis/{}/{BROKEN_VERSION}", state.broken_group) {
            return Ok(status_response(503, "service unavailable"));
        }
        if let Some(found) = state.discovery(path) {
            return Ok(found);
        }
        let State { streaming_lists: streams, page_size: page, version, .. } = *state;
        let Some(kind) = state.kinds.iter_mut().find(|kind| kind.path() == path) else {
            return Ok(status_response(404, "page not found"));
        };
        if let Some((code, message)) = &kind.error {
            return Ok(status_response(*code, message));
        }
        if let Some(remaining) = kind.failures.checked_sub(1) {
            kind.failures = remaining;
            return Ok(status_response(500, "internal error"));
        }
        let response = match (query.get("watch"), query.get("sendInitialEvents")) {
            (None, _) => match query.get("fieldSelector") {
                Some(field) => kind.list_by_name(field.trim_start_matches("metadata.name%3D")),
                None => kind.list(page, version, query.get("continue").copied()),
            },
            (Some(_), None) => kind.watch(query["resourceVersion"].parse().unwrap()),
            (Some(_), Some(_)) if streams => kind.stream(version),
            (Some(_), Some(_)) => status_response(422, "sendInitialEvents is forbidden"),
        };
        if let (Some(timeout), Some(watcher)) = (query.get("timeoutSeconds"), kind.watchers.last())
        {
            let timeout = timeout.parse().unwrap();
            let watcher = watcher.clone();
            tokio::spawn(async move {
                tokio::time::sleep(Duration::from_secs(timeout)).await;
                watcher.close_channel();
            });
        }
        Ok(response)
    }
}

impl State {
    /// Whether a request with this query must wait.
    fn holds_back(&self, query: &BTreeMap<&str, &str>) -> bool {
        let is_busy = self.health == Health::Busy;
        query.contains_key("continue") && self.pages_held || query.contains_key("watch") && is_busy
    }

    fn discovery(&self, path: &str) -> Option<Response<Body>> {
        if path == "/apis" {
            let mut groups = BTreeMap::new();
            for kind in self.kinds.iter().filter(|kind| !kind.group.is_empty()) {
                groups.insert(&kind.group, &kind.version);
            }
            let group = |(name, version): (&&String, &&String)| {
                let version =
                    json!({"groupVersion": format!("{name}/{version}"), "version": version});
                let more =
                    (**name == self.broken_group).then(|| json!({"version": BROKEN_VERSION}));
                let versions: Vec<Value> = [version.clone()].into_iter().chain(more).collect();
                json!({"name": name, "versions": versions, "preferredVersion": version})
            };
            let listed = groups.iter().filter(|_| self.health != Health::Starting);
            let groups: Vec<Value> = listed.map(group).collect();
            return Some(json_response(200, &json!({"kind": "APIGroupList", "groups": groups})));
        }
        let here = self.kinds.iter().filter(|kind| kind.group_version_path() == path);
        let resource = |kind: &FakeKind| json!({"name": kind.plural, "kind": kind.kind, "verbs": ["get", "list", "watch"]});
        let resources: Vec<Value> = here.map(resource).collect();
        (!resources.is_empty()).then(|| json_response(200, &json!({"resources": resources})))
    }
}

impl FakeKind {
    fn group_version_path(&self) -> String {
        match self.group.as_str() {
            "" => format!("/api/{}", self.version),
            group => format!("/apis/{group}/{}", self.version),
        }
    }

    fn path(&self) -> String {
        format!("{}/{}", self.group_version_path(), self.plural)
    }

    fn with_type_meta(&self, mut object: Value) -> Value {
        object["apiVersion"] = json!(
            self.group_version_path().trim_start_matches("/api/").trim_start_matches("/apis/")
        );
        object["kind"] = json!(self.kind);
        object
    }

    fn bookmark(&self, version: u64, end: bool) -> Value {
        let mut metadata = json!({"resourceVersion": version.to_string()});
        if end {
            metadata["annotations"] = json!({"k8s.io/initial-events-end": "true"});
        }
        json!({"type": "BOOKMARK", "object": self.with_type_meta(json!({"metadata": metadata}))})
    }

    fn emit_event(&mut self, version: u64, event_type: &str, object: Value) {
        let event = json!({"type": event_type, "object": self.with_type_meta(object)});
        self.events.push((version, event.clone()));
        if !self.silent {
            self.watchers.retain(|watcher| watcher.unbounded_send(Ok(event_line(&event))).is_ok());
        }
    }

    /// Returns a list with only the object of this name.
    fn list_by_name(&self, name: &str) -> Response<Body> {
        let all = self.objects.values();
        let items: Vec<&Value> = all.filter(|it| it["metadata"]["name"] == name).collect();
        json_response(200, &json!({"kind": "List", "metadata": {}, "items": items}))
    }

    /// Returns one page of a list. List items have no `apiVersion` or `kind`.
    fn list(&self, page_size: usize, version: u64, from: Option<&str>) -> Response<Body> {
        let from: usize = from.map_or(0, |from| from.parse().unwrap());
        let items: Vec<&Value> = self.objects.values().skip(from).take(page_size).collect();
        let mut metadata = json!({"resourceVersion": version.to_string()});
        if from + items.len() < self.objects.len() {
            metadata["continue"] = json!((from + items.len()).to_string());
        }
        json_response(200, &json!({"kind": "List", "metadata": metadata, "items": items}))
    }

    fn stream(&mut self, version: u64) -> Response<Body> {
        if let Some(status) = &self.stream_error {
            return json_response(200, &json!({"type": "ERROR", "object": status}));
        }
        let (sender, receiver) = unbounded();
        let added = |object: &Value| json!({"type": "ADDED", "object": self.with_type_meta(object.clone())});
        let lines = self.objects.values().map(added);
        for event in lines.chain([self.bookmark(version, true)]) {
            sender.unbounded_send(Ok(event_line(&event))).unwrap();
        }
        self.watchers.push(sender);
        Response::new(Body::from_stream(receiver))
    }

    fn watch(&mut self, after: u64) -> Response<Body> {
        let too_old = (after < self.oldest).then(gone_status);
        if let Some(status) = too_old.or_else(|| self.watch_error.clone()) {
            let error_event = event_line(&json!({"type": "ERROR", "object": status}));
            let late = tokio::time::sleep(self.watch_error_delay).map(|()| Line::Ok(error_event));
            return Response::new(Body::from_stream(late.into_stream()));
        }
        let (sender, receiver) = unbounded();
        for (_, event) in self.events.iter().filter(|(event_version, _)| *event_version > after) {
            sender.unbounded_send(Ok(event_line(event))).unwrap();
        }
        self.watchers.push(sender);
        Response::new(Body::from_stream(receiver))
    }
}

/// Handles a request received over TCP.
async fn handle_tcp(fake: Shared<FakeWatchApi>, request: axum::extract::Request) -> Response<Body> {
    fake.record_caller(request.headers());
    let method = request.method().clone();
    let uri = request.uri().to_string();
    drop(request);
    fake.handle(&method, &uri).await.unwrap()
}

fn gone_status() -> Value {
    json!({"kind": "Status", "metadata": {}, "code": 410, "reason": "Expired",
        "message": "too old resource version"})
}

fn event_line(event: &Value) -> Bytes {
    Bytes::from(format!("{event}\n"))
}

fn status_response(code: u16, message: &str) -> Response<Body> {
    json_response(code, &json!({"kind": "Status", "code": code, "message": message}))
}

fn json_response(code: u16, body: &Value) -> Response<Body> {
    api_server::json_response(StatusCode::from_u16(code).unwrap(), body)
}
