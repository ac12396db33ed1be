//! Captures the log events of a test's thread.

use std::fmt;
use std::sync::{Arc, LazyLock, Mutex};

use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::subscriber::DefaultGuard;
use tracing::{Dispatch, Event, Level, Metadata, Subscriber};

/// Captured messages and their levels. Clones share their state.
#[derive(Clone, Default)]
pub(crate) struct LogCapture(Arc<Mutex<Vec<(Level, String)>>>);

/// A second subscriber that receives nothing. With only one, the first thread to reach a callsite
/// decides whether it is enabled for all, and most threads have no subscriber.
static SECOND_SUBSCRIBER: LazyLock<Dispatch> =
    LazyLock::new(|| Dispatch::new(LogCapture::default()));

impl LogCapture {
    /// Captures events on this thread until the guard is dropped.
    pub(crate) fn capture(&self) -> DefaultGuard {
        LazyLock::force(&SECOND_SUBSCRIBER);
        tracing::subscriber::set_default(self.clone())
    }

    /// Returns the messages logged at `level` so far.
    pub(crate) fn messages(&self, level: Level) -> Vec<String> {
        let all = self.0.lock().unwrap();
        let matching = all.iter().filter(|(it, _)| *it == level);
        matching.map(|(_, text)| text.clone()).collect()
    }
}

struct Message(String);

impl Visit for Message {
    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        if field.name() == "message" {
            self.0 = format!("{value:?}");
        }
    }
}

impl Subscriber for LogCapture {
    fn enabled(&self, _: &Metadata<'_>) -> bool {
        true
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn event(&self, event: &Event<'_>) {
        let mut message = Message(String::new());
        event.record(&mut message);
        let level = *event.metadata().level();
        self.0.lock().unwrap().push((level, message.0));
    }

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}
