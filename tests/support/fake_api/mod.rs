//! The fake API server: an in-memory Kubernetes API, reachable in process and over loopback.
//!
//! It has no schemas, defaults, controllers or RBAC, and a write to `status` is a write to the whole
//! object. A test that needs a special answer adds a hook, with [`FakeApi::on`], [`FakeApi::hook`] or
//! [`FakeApi::after_write`].

mod discovery;
mod exec;
mod hooks;
mod lists;
mod log;
mod path;
mod reply;
mod request;
mod store;
mod transport;
mod watches;
mod writes;

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use http::{Method, Response};

pub(crate) use hooks::{Action, Hook};
pub(crate) use log::Write;
pub(crate) use path::path_of;
pub(crate) use reply::Reply;
pub(crate) use request::Request;
pub(crate) use transport::{ClosedPort, LiveCluster, kubeconfig};

use super::world::World;

/// A fake API server. Clones share their state.
#[derive(Clone, Default)]
pub(crate) struct FakeApi(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    settings: Settings,
    kinds: discovery::Kinds,
    store: store::Store,
    watches: watches::Watches,
    hooks: hooks::Hooks,
    log: log::Log,
    is_down: bool,
}

/// The ways in which one API server differs from another.
pub(crate) struct Settings {
    /// Time that each request takes before a hook or the store sees it.
    pub(crate) latency: Duration,
    /// Most objects in one page of a list.
    pub(crate) page_size: usize,
    /// Whether a watch may ask for `sendInitialEvents`.
    pub(crate) streaming_lists: bool,
    /// Whether a watch gets a bookmark before it times out, besides the one of each minute.
    pub(crate) final_bookmarks: bool,
    /// Whether a kind that discovery does not name is missing. Otherwise it has no objects yet, so
    /// that a test need not declare every kind that firebreak touches.
    pub(crate) only_served_kinds: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            latency: Duration::ZERO,
            page_size: usize::MAX,
            streaming_lists: false,
            final_bookmarks: true,
            only_served_kinds: false,
        }
    }
}

impl FakeApi {
    /// Creates a server that holds the objects of a world, and serves their kinds.
    pub(crate) fn new(world: &World) -> Self {
        let api = Self::default();
        for object in &world.objects {
            api.put(object.clone());
        }
        api
    }

    /// Changes the settings.
    pub(crate) fn configure(&self, change: impl FnOnce(&mut Settings)) {
        change(&mut self.state().settings);
    }

    /// Takes the server down, or brings it back. Either resets the connections of all watches.
    pub(crate) fn set_down(&self, is_down: bool) {
        self.state().is_down = is_down;
        self.reset_watches();
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    /// Logs a request, lets the hooks see it, and answers it.
    async fn handle(&self, mut request: Request) -> Response<Body> {
        self.state().log.requests.push(request.clone());

        // Other clients must get a turn between a read and the write that depends on it.
        let latency = self.state().settings.latency;
        if latency.is_zero() {
            tokio::task::yield_now().await;
        } else {
            tokio::time::sleep(latency).await;
        }

        match self.run_hooks(&mut request).await {
            hooks::Outcome::Answer => self.answer(&request),
            hooks::Outcome::Respond(reply) => reply.into_response(),
            hooks::Outcome::ReplaceResponse(reply) => {
                self.answer(&request);
                reply.into_response()
            }
            hooks::Outcome::LoseResponse => {
                self.answer(&request);
                std::future::pending().await
            }
        }
    }

    /// Answers a request as an API server does.
    fn answer(&self, request: &Request) -> Response<Body> {
        if self.state().is_down {
            return Reply::failure(503, "the server is down").into_response();
        }

        let Some(target) = path::ApiPath::parse(request.path()) else {
            return self.state().kinds.discover(request.path()).into_response();
        };
        if !self.state().serves(&target) {
            return Reply::unknown_path().into_response();
        }

        if request.method != Method::GET {
            return self.write(&target, request).into_response();
        }
        if request.is_watch() {
            return self.open_watch(target, request);
        }
        self.state().read(&target, request).into_response()
    }
}
