//! Old methods of the types in `probe`.

use crate::cluster::telemetry::metrics::probes::ProbeTraffic;
use crate::run::observed::ProbeResult;
use crate::server::probes::{FaultStage, Prober, RunProbes};
use jiff::Timestamp;
use std::future::Ready;

impl Prober {
    deprecated! {
        pub fn answers(&self, run: &RunProbes<'_>) -> Ready<Vec<ProbeResult>> { self.results(run) }
        pub fn anew(&self, uid: &str) { self.reset(uid) }
        pub fn hurry(&self, uid: &str) { self.probe_now(uid) }
        pub fn forget(&self, uid: &str) { self.stop_run(uid) }
        pub fn forget_all(&self) { self.stop_all() }
        pub fn enter(&self, uid: &str, stage: FaultStage) { self.enter_stage(uid, stage) }
        pub fn news(&self, uid: &str) -> ProbeTraffic { self.take_traffic_delta(uid) }
        pub fn first_failed(&self, uid: &str, since: Timestamp) -> Option<Timestamp> { self.first_failure_since(uid, since) }
    }
}
