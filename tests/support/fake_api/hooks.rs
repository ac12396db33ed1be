//! Hooks: how a test injects faults, gives special answers, and plays the controllers.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::sleep;

use super::store::Change;
use super::{FakeApi, Reply, Request, Write};

/// How often a held request looks whether its hook is gone.
const HOLD_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// What a hook does with a request.
#[derive(Debug, Clone)]
pub(crate) enum Action {
    /// Leaves the request to the later hooks, and then to the server.
    Pass,
    /// Passes the request after a delay.
    Delay(Duration),
    /// Passes the request once the hook has been removed.
    Hold,
    /// Neither handles the request nor ever answers it.
    Hang,
    /// Answers in the server's place.
    Respond(Reply),
    /// Lets the server handle the request, but sends this in place of its response.
    ReplaceResponse(Reply),
    /// Lets the server handle the request, but never sends a response.
    LoseResponse,
}

impl Action {
    /// Rejects the request with a Status.
    pub(crate) fn fail(code: u16, message: &str) -> Self {
        Self::Respond(Reply::failure(code, message))
    }
}

/// What is left to do for a request after all hooks have seen it.
pub(super) enum Outcome {
    Answer,
    Respond(Reply),
    ReplaceResponse(Reply),
    LoseResponse,
}

type RequestHook = Arc<Mutex<dyn FnMut(&FakeApi, &mut Request) -> Action + Send>>;
type Controller = Arc<Mutex<dyn FnMut(&FakeApi, &Write) + Send>>;
type Observer = Box<dyn Fn(&Change) + Send>;

/// The hooks by their IDs, and so in the order in which they were added.
#[derive(Default)]
pub(super) struct Hooks {
    last_id: u64,
    on_requests: BTreeMap<u64, RequestHook>,
    controllers: BTreeMap<u64, Controller>,
    observers: Vec<Observer>,
}

impl Hooks {
    pub(super) fn observe(&self, change: &Change) {
        for observer in &self.observers {
            observer(change);
        }
    }
}

/// A hook that was added. It stays in force if this is dropped.
pub(crate) struct Hook {
    api: FakeApi,
    id: u64,
}

impl Hook {
    pub(crate) fn remove(&self) {
        let hooks = &mut self.api.state().hooks;
        hooks.on_requests.remove(&self.id);
        hooks.controllers.remove(&self.id);
    }
}

impl FakeApi {
    /// Applies an action to every request that meets a condition.
    pub(crate) fn on(
        &self,
        condition: impl Fn(&Request) -> bool + Send + 'static,
        action: Action,
    ) -> Hook {
        self.hook(move |_, request| if condition(request) { action.clone() } else { Action::Pass })
    }

    /// Applies an action to the next `count` requests that meet a condition.
    pub(crate) fn on_next(
        &self,
        mut count: usize,
        condition: impl Fn(&Request) -> bool + Send + 'static,
        action: Action,
    ) -> Hook {
        self.hook(move |_, request| {
            if count == 0 || !condition(request) {
                return Action::Pass;
            }
            count -= 1;
            action.clone()
        })
    }

    /// Refuses every request that meets a condition, as RBAC does.
    pub(crate) fn forbid(&self, condition: impl Fn(&Request) -> bool + Send + 'static) -> Hook {
        self.on(condition, Action::fail(403, "no"))
    }

    /// Lets a function decide on every request. It may change the request, as a mutating webhook
    /// does, and the stored objects.
    pub(crate) fn hook(
        &self,
        decide: impl FnMut(&Self, &mut Request) -> Action + Send + 'static,
    ) -> Hook {
        let hook = self.new_hook();
        self.state().hooks.on_requests.insert(hook.id, Arc::new(Mutex::new(decide)));
        hook
    }

    /// Runs a simulated controller after each write of a client, before the client gets its response.
    pub(crate) fn after_write(
        &self,
        controller: impl FnMut(&Self, &Write) + Send + 'static,
    ) -> Hook {
        let hook = self.new_hook();
        self.state().hooks.controllers.insert(hook.id, Arc::new(Mutex::new(controller)));
        hook
    }

    /// Tells a function of each change, whoever makes it. The server is locked meanwhile, so the
    /// function must not call it.
    pub(crate) fn observe(&self, observer: impl Fn(&Change) + Send + 'static) {
        self.state().hooks.observers.push(Box::new(observer));
    }

    fn new_hook(&self) -> Hook {
        let hooks = &mut self.state().hooks;
        hooks.last_id += 1;
        Hook { api: self.clone(), id: hooks.last_id }
    }

    pub(super) async fn run_hooks(&self, request: &mut Request) -> Outcome {
        // The hooks run on a copy of the list, so that they can call the server.
        let hooks = self.state().hooks.on_requests.clone();

        for (id, hook) in hooks {
            let action = hook.lock().unwrap()(self, request);
            match action {
                Action::Pass => {}
                Action::Delay(delay) => sleep(delay).await,
                Action::Hold => self.wait_for_removal(id).await,
                Action::Hang => std::future::pending().await,
                Action::Respond(reply) => return Outcome::Respond(reply),
                Action::ReplaceResponse(reply) => return Outcome::ReplaceResponse(reply),
                Action::LoseResponse => return Outcome::LoseResponse,
            }
        }
        Outcome::Answer
    }

    async fn wait_for_removal(&self, id: u64) {
        while self.state().hooks.on_requests.contains_key(&id) {
            sleep(HOLD_POLL_INTERVAL).await;
        }
    }

    pub(super) fn run_controllers(&self, write: &Write) {
        let controllers = self.state().hooks.controllers.clone();
        for controller in controllers.into_values() {
            controller.lock().unwrap()(self, write);
        }
    }
}
