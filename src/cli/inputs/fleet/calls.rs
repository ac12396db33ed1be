//! Runs a command for each cluster of a fleet on its own thread, and shows the progress.
//!
//! The threads are never joined, because a credential plugin can block one for ever.

use std::io::{self, Write};
use std::mem::take;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::{Duration, Instant};

use anyhow::anyhow;
use indicatif::{ProgressBar, ProgressStyle};

use super::responses::{ClusterState, ClusterStatus, Responses};
use super::{Fleet, FleetCommand};
use crate::base::advice::Destination;
use crate::base::calendar::format_duration;
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::NoResponse;
use crate::cli::terminal::sanitize::{print_diagnostic, redirect_diagnostics};

/// Time for which output is held back, so that clusters of similar speed appear in order.
const BATCH_DELAY: Duration = Duration::from_secs(1);
/// Time after which a log names the clusters that have not answered.
const LOG_DELAY: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The stack size of a main thread, on which commands otherwise run.
const STACK_BYTES: usize = 8 << 20;

enum Event<T> {
    Diagnostic(String),
    Output(String),
    Finished(anyhow::Result<T>),
}

/// The calls of one command in all clusters.
pub(crate) struct Calls<T> {
    events: Receiver<(usize, Event<T>)>,
    clusters: Vec<Call<T>>,
    started: Instant,
    timeout: Duration,
    has_logged: bool,
}

struct Call<T> {
    status: ClusterStatus,
    destination: Destination,
    value: Option<T>,
    has_output: bool,
    is_finished: bool,
}

/// The output and the results that have arrived together, each with its cluster.
pub(crate) struct Batch<'a, T> {
    pub(crate) output: Vec<(&'a str, String)>,
    pub(crate) results: Vec<(&'a str, &'a T)>,
}

/// Sends the output of one cluster whenever it is flushed.
struct ClusterWriter<T> {
    index: usize,
    sender: Sender<(usize, Event<T>)>,
    buffer: Vec<u8>,
}

impl<T: 'static> ClusterWriter<T> {
    /// Calls `work`, and sends its diagnostics, its output and its result.
    fn run(mut self, work: impl FnOnce(&mut dyn Write) -> anyhow::Result<T>) {
        let index = self.index;
        let sender = self.sender.clone();
        redirect_diagnostics(move |text| {
            drop(sender.send((index, Event::Diagnostic(text.to_owned()))));
        });
        let result = work(&mut self);
        drop(self.flush());
        drop(self.sender.send((index, Event::Finished(result))));
    }
}

impl<T> Write for ClusterWriter<T> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.buffer.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        if !self.buffer.is_empty() {
            let text = String::from_utf8_lossy(&take(&mut self.buffer)).into_owned();
            drop(self.sender.send((self.index, Event::Output(text))));
        }
        Ok(())
    }
}

pub(crate) fn no_response(timeout: Duration) -> anyhow::Error {
    let timeout = format_duration(timeout);
    NoResponse(format!("within {timeout}; --cluster-timeout allows more time")).into()
}

impl Fleet {
    /// Starts `work` for each cluster, with a copy of `command` that selects this cluster.
    pub(crate) fn start<C: FleetCommand, T: Send + 'static>(
        &self,
        command: &C,
        work: impl Fn(&C, &mut dyn Write) -> anyhow::Result<T> + Clone + Send + 'static,
    ) -> Calls<T> {
        let (sender, events) = channel();
        for (index, (_, access)) in self.clusters.iter().enumerate() {
            let mut command = command.clone();
            let work = work.clone();
            let out = ClusterWriter { index, sender: sender.clone(), buffer: Vec::new() };
            let spawned = access.clone().map_err(anyhow::Error::msg).and_then(|access| {
                if let Some(live) = command.inputs().into_live() {
                    *live = access;
                }
                let run = move || out.run(|out| work(&command, out));
                Ok(std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run)?)
            });
            if let Err(error) = spawned {
                drop(sender.send((index, Event::Finished(Err(error)))));
            }
        }
        let clusters = self.clusters.iter().map(|(name, access)| Call {
            status: ClusterStatus::new(name),
            destination: access.as_ref().map(LiveClusterArgs::destination).unwrap_or_default(),
            value: None,
            has_output: false,
            is_finished: false,
        });
        Calls {
            events,
            clusters: clusters.collect(),
            started: Instant::now(),
            timeout: self.timeout,
            has_logged: false,
        }
    }
}

impl<T> Calls<T> {
    /// Waits for the next batch, and prints its diagnostics and errors. Returns `None` once every
    /// cluster has finished or timed out.
    pub(crate) fn next_batch(&mut self) -> Option<Batch<'_, T>> {
        if self.is_finished() {
            return None;
        }
        let mut events = self.receive();
        events.sort_by_key(|(index, _)| *index);
        let mut output = Vec::new();
        let mut finished = Vec::new();
        for (index, event) in events {
            let call = &mut self.clusters[index];
            match event {
                Event::Diagnostic(text) => call.status.warn(text),
                Event::Output(text) => output.push((index, text)),
                Event::Finished(Err(error)) => call.status.fail(&error, &call.destination),
                Event::Finished(Ok(value)) => {
                    (call.value, call.status.state) = (Some(value), ClusterState::Answered);
                    finished.push(index);
                }
            }
        }
        let clusters = &self.clusters;
        let name = |index: usize| clusters[index].status.cluster.as_str();
        Some(Batch {
            output: output.into_iter().map(|(index, text)| (name(index), text)).collect(),
            results: finished
                .into_iter()
                .filter_map(|index| Some((name(index), clusters[index].value.as_ref()?)))
                .collect(),
        })
    }

    /// Waits for the remaining clusters.
    pub(crate) fn finish(mut self) -> Responses<T> {
        while self.next_batch().is_some() {}
        Responses::new(self.clusters.into_iter().map(|call| (call.status, call.value)))
    }

    fn is_finished(&self) -> bool {
        self.clusters.iter().all(|call| call.is_finished)
    }

    fn receive(&mut self) -> Vec<(usize, Event<T>)> {
        let mut events = Vec::new();
        let mut first = None::<Instant>;
        let progress = ProgressBar::no_length();
        if let Ok(style) = ProgressStyle::with_template("{msg}") {
            progress.set_style(style);
        }
        while !self.is_finished() && first.is_none_or(|first| first.elapsed() < BATCH_DELAY) {
            match self.events.recv_timeout(POLL_INTERVAL) {
                Ok((index, event)) => {
                    self.clusters[index].has_output |= matches!(event, Event::Output(_));
                    self.clusters[index].is_finished |= matches!(event, Event::Finished(_));
                    first.get_or_insert_with(Instant::now);
                    events.push((index, event));
                }
                Err(RecvTimeoutError::Disconnected) => {
                    events.extend(self.give_up(|| anyhow!("the command ended without a result")));
                }
                Err(RecvTimeoutError::Timeout) if self.started.elapsed() >= self.timeout => {
                    let timeout = self.timeout;
                    events.extend(self.give_up(|| no_response(timeout)));
                }
                Err(RecvTimeoutError::Timeout) => self.show_progress(&progress),
            }
        }
        progress.finish_and_clear();
        events
    }

    fn give_up(&mut self, error: impl Fn() -> anyhow::Error) -> Vec<(usize, Event<T>)> {
        let mut events = Vec::new();
        for (index, call) in self.clusters.iter_mut().enumerate() {
            if !std::mem::replace(&mut call.is_finished, true) {
                events.push((index, Event::Finished(Err(error()))));
            }
        }
        events
    }

    /// Shows a line for each cluster that is still silent: in place on a terminal, and else once.
    fn show_progress(&mut self, progress: &ProgressBar) {
        let elapsed = self.started.elapsed();
        let lines: Vec<String> = self
            .clusters
            .iter()
            .filter(|call| !call.is_finished && !call.has_output)
            .map(|call| {
                format!(
                    "{}: waiting for the cluster ({}s)",
                    escape_to_one_line(&call.status.cluster),
                    elapsed.as_secs()
                )
            })
            .collect();
        if !progress.is_hidden() {
            progress.set_message(lines.join("\n"));
        } else if elapsed >= LOG_DELAY && !self.has_logged {
            self.has_logged = true;
            for line in &lines {
                print_diagnostic(line);
            }
        }
    }
}
