//! Old methods of the types in `telemetry`.

use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::cluster::k8s::Task;
use crate::cluster::telemetry::metrics::gauges::RunGaugeInput;
use crate::cluster::telemetry::metrics::probes::ProbeTraffic;
use crate::cluster::telemetry::metrics::{
    ExperimentLabels, ExpositionFormat, Family, Metrics, Sample,
};
use crate::cluster::telemetry::traces::{Span, SpanContext, SpanExporter};
use crate::run::observed::ProbeResult;
use jiff::Timestamp;
use std::collections::BTreeSet;
use std::time::Duration;

impl ExpositionFormat {
    deprecated! {
        pub fn accepted(accept: &str) -> Self { Self::negotiate(accept) }
    }
}

impl Metrics {
    deprecated! {
        pub fn tell_probes(&self, run_ref: (&ExperimentLabels, &str), results: &[ProbeResult], traffic: &ProbeTraffic) { self.record_probes(run_ref, results, traffic) }
        pub fn keep_runs(&self, is_open: impl Fn(&str, &str) -> bool) { self.retain_runs(is_open) }
        pub fn exemplify(&self, (family, labels): (Family, &[&str]), elapsed: Duration, trace_id: &str) { self.add_exemplar(family, labels, elapsed, trace_id) }
        pub fn tell(&self, samples: &[Sample]) { self.record(samples) }
        pub fn follow(&self) { self.clear_leader_gauges() }
        pub fn keep(&self, existing: &BTreeSet<(String, String)>) { self.retain_experiments(existing) }
        pub fn page(&self) -> String { self.encode() }
        pub fn page_as(&self, format: ExpositionFormat) -> String { self.encode_as(format) }
    }
}

impl ExperimentLabels {
    deprecated! {
        pub fn of((namespace, name): (&str, &str), spec: Option<&SanctionedExperimentSpec>) -> Self { Self::new(namespace, name, spec) }
    }
}

impl RunGaugeInput<'_> {
    deprecated! {
        pub fn whose(&self) -> ExperimentLabels { self.labels() }
    }
}

impl SpanContext {
    deprecated! {
        pub fn read(header: &str) -> Option<Self> { Self::parse(header) }
        pub fn below(parent: Option<Self>) -> Self { Self::child_of(parent) }
        pub fn of_run(uid: &str) -> Option<Self> { Self::for_run(uid) }
    }
}

impl Span {
    deprecated! {
        pub fn new(name: impl Into<String>, (context, parent): (SpanContext, Option<SpanContext>), (start, end): (Timestamp, Timestamp)) -> Self { Self::with_context(name, context, parent, start, end) }
        pub fn saying(self, attributes: Vec<(&'static str, String)>) -> Self { self.with_attributes(attributes) }
        pub fn answering(self) -> Self { self.server_kind() }
    }
}

impl SpanExporter {
    deprecated! {
        pub fn to(endpoint: &str) -> (Self, Task) { Self::new(endpoint) }
        pub fn tell(&self, span: Span) { self.export(span) }
    }
}
