//! Metrics of the probes of open runs: results, latency and request counts.

use std::time::Duration;

use super::{Family, Metrics, Sample, Whose};
use crate::run::observed::Answers;
use crate::run::spec::status::ResultWord;

/// Measurements of a run's `http`, `tcp` and `sql` probes, which act like real clients. Probes that
/// started before the fault count from the start of the fault.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Traffic {
    /// Number of requests.
    pub asked: u64,
    /// Number of failed requests.
    pub failed: u64,
    /// Median latency, rounded up.
    pub p50: Option<Duration>,
    /// 99th percentile of latency, rounded up.
    pub p99: Option<Duration>,
    /// Longest total failure time of any one probe. `None` if there were no requests.
    pub outage: Option<Duration>,
    /// Upper bound on the write downtime. `None` if there is no write probe.
    pub write_downtime: Option<Duration>,
    /// Number of acknowledged rows that are missing.
    pub lost: u64,
    /// Size of the lost rows, in bytes.
    pub lost_bytes: u64,
    /// Number of duplicated rows.
    pub doubled: u64,
    /// Number of rows that exist but were never acknowledged.
    pub late: u64,
    /// Whether data loss may have gone undetected: the rows could not be read after the fault
    /// ended, or some were written before this process took over the run.
    pub unseen: bool,
}

/// Families that exist only while a run is open. Their `run` label follows the experiment's labels.
const OF_RUNS: [Family; 2] = [Family::ProbeSuccess, Family::ProbeLatency];

/// Builds samples from the current result of each probe and the traffic since the previous report.
#[must_use]
pub fn probed((whose, run): (&Whose, &str), answers: &[Answers], news: &Traffic) -> Vec<Sample> {
    let says = answers.iter().map(|it| {
        let good = f64::from(u8::from(it.result == ResultWord::Good));
        whose.number(Family::ProbeSuccess, &[run, &it.name], good)
    });
    let shares = [("0.5", news.p50), ("0.99", news.p99)];
    let latency = shares.into_iter().filter_map(|(share, took)| {
        let took = took?.as_secs_f64();
        Some(whose.number(Family::ProbeLatency, &[run, share], took))
    });
    let good = news.asked.saturating_sub(news.failed);
    let asked = [("Good", good), ("Failed", news.failed)].map(|(outcome, count)| {
        whose.number(Family::ProbeRequests, &[outcome], super::runs::float(count))
    });
    says.chain(latency).chain(asked).collect()
}

impl Metrics {
    /// Records the probe metrics of a run, and removes the series of its probes that have stopped.
    pub fn tell_probes(&self, of: (&Whose, &str), answers: &[Answers], news: &Traffic) {
        self.retain(Family::ProbeSuccess, |labels| match labels {
            [namespace, _, _, _, run, probe]
                if (namespace, run.as_str()) == (&of.0.namespace, of.1) =>
            {
                answers.iter().any(|it| it.name == *probe)
            }
            _ => true,
        });
        self.tell(&probed(of, answers, news));
    }

    /// Removes the probe series of all runs for which `is_open(namespace, name)` is false.
    pub fn keep_runs(&self, is_open: impl Fn(&str, &str) -> bool) {
        for family in OF_RUNS {
            self.retain(family, |labels| match labels {
                [namespace, _, _, _, run, ..] => is_open(namespace, run),
                _ => false,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn what_probes_say_is_told_while_they_are_asked_and_their_run_is_open() {
        let metrics = Metrics::default();
        let whose = Whose::of(("db", "drill"), None);
        let says = |name: &str, result| Answers {
            name: name.to_owned(),
            result,
            seen: String::new(),
            data: None,
        };
        let news = Traffic {
            asked: 8,
            failed: 2,
            p99: Some(Duration::from_millis(250)),
            ..Traffic::default()
        };
        let before = [says("before", ResultWord::Good)];
        metrics.tell_probes((&whose, "drill-1"), &before, &news);
        let during = [says("writes", ResultWord::Bad)];
        metrics.tell_probes((&whose, "drill-1"), &during, &news);
        let page = metrics.page();
        let has = |parts: [&str; 2]| {
            let mut lines = page.lines();
            lines.any(|it| parts.iter().all(|part| it.contains(part)))
        };
        assert!(!page.contains("before"), "{page}");
        assert!(has(["probe=\"writes\"", "} 0"]), "{page}");
        assert!(has(["share=\"0.99\"", "} 0.25"]), "{page}");
        assert!(has(["outcome=\"Good\"", "} 12"]) && has(["outcome=\"Failed\"", "} 4"]));
        metrics.keep_runs(|_, name| name != "drill-1");
        let page = metrics.page();
        assert!(
            !page.contains("drill-1") && page.contains("drill"),
            "{page}"
        );
    }
}
