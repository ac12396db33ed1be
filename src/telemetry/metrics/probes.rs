//! What the probes of open runs say, and how often they were asked.

use std::time::Duration;

use super::{Family, Metrics, Sample, Whose};
use crate::run::observed::Answers;
use crate::run::spec::status::ResultWord;

/// What the probes of a run measured, from the beginning of its fault where they were asked before: those of `http`, `tcp` and `sql`, which ask as users do.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Traffic {
    /// How often they were asked.
    pub asked: u64,
    /// How often that failed.
    pub failed: u64,
    /// The median of how long answers took, rounded up.
    pub p50: Option<Duration>,
    /// The 99th percentile of that.
    pub p99: Option<Duration>,
    /// For how long the probe that was worst off got no good answer; none where nothing was asked.
    pub outage: Option<Duration>,
    /// How long nothing could be written, at most; none where nothing writes.
    pub write_downtime: Option<Duration>,
    /// How many rows were acknowledged and are not there.
    pub lost: u64,
    /// How many bytes those held.
    pub lost_bytes: u64,
    /// How many are there twice.
    pub doubled: u64,
    /// How many were not acknowledged and are there.
    pub late: u64,
    /// Whether rows may be gone that nobody here knows of: none could be looked at since the fault was over, or some were
    /// written before this process asked.
    pub unseen: bool,
}

/// Families that hold something of a run while it is open, with its name behind the labels of its experiment.
const OF_RUNS: [Family; 2] = [Family::ProbeSuccess, Family::ProbeLatency];

/// What the probes of a run tell: what each says now, and what was asked of them since this was last told.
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
    /// Tells what the probes of a run tell. What others of its probes said, which are not asked any more, is
    /// forgotten.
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

    /// Keeps what is told of these runs, by namespace and name, and of no others.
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
