//! Writes and prunes HistoryPages.

use std::collections::BTreeMap;

use jiff::civil::Date;
use kube::api::{DeleteParams, ListParams, PostParams};
use kube::{Api, Client, ResourceExt as _};

use super::dynamic::{ApiError, with_timeout};
use super::stored_runs::StoredRun;
use crate::api::history::{HistoryPage, HistoryPageSpec, ReportedRun};
use crate::run::history::{RUN_REQUESTS, RUNS, UNMEASURED_RUNS, page_date, page_name};

/// Number of attempts to write a page that another replica writes too.
const MAX_ATTEMPTS: usize = 4;

/// Annotation with the last batch of each recent writer of a page, newest first.
const LAST_BATCHES: &str = "firebreak.dev/last-batches";
const MAX_WRITERS: usize = 32;

/// Identity of a write, by which a retry recognizes that only the response was lost.
#[derive(Clone, Copy)]
pub(crate) struct BatchId {
    pub(crate) writer: u64,
    pub(crate) sequence: u64,
}

impl BatchId {
    /// Records the batch on a page. Returns false if the page already has it.
    fn record(self, page: &mut HistoryPage) -> bool {
        let writer = format!("{:x}:", self.writer);
        let own = format!("{writer}{}", self.sequence);
        let stored = page.annotations_mut().entry(LAST_BATCHES.to_owned()).or_default();
        let is_new = stored.split_whitespace().all(|batch| batch != own);
        let others = stored.split_whitespace().filter(|batch| !batch.starts_with(&writer));
        let batches: Vec<&str> =
            std::iter::once(own.as_str()).chain(others).take(MAX_WRITERS).collect();
        *stored = batches.join(" ");
        is_new
    }
}

/// Adds entries to a page, which is created if necessary. Denials are summed, so they need a `batch`.
pub(crate) async fn append(
    client: &Client,
    name: &str,
    entries: &HistoryPageSpec,
    batch: Option<BatchId>,
) -> Result<(), ApiError> {
    update(client, name, |page| {
        if batch.is_none_or(|batch| batch.record(page)) {
            page.spec.merge(entries);
        }
    })
    .await
}

/// Changes a page, which is created if necessary. An existing one is written only if its spec changes.
async fn update(
    client: &Client,
    name: &str,
    change: impl Fn(&mut HistoryPage),
) -> Result<(), ApiError> {
    let api = Api::<HistoryPage>::all(client.clone());
    let params = PostParams::default();
    let mut result = Ok(());
    for _ in 0..MAX_ATTEMPTS {
        let stored = with_timeout(api.get_opt(name)).await?;
        let empty = || HistoryPage::new(name, HistoryPageSpec::default());
        let mut page = stored.clone().unwrap_or_else(empty);
        change(&mut page);
        result = match stored {
            Some(stored) if stored.spec == page.spec => Ok(()),
            Some(_) => with_timeout(api.replace(name, &params, &page)).await.map(drop),
            None => with_timeout(api.create(&params, &page)).await.map(drop),
        };
        if !result.as_ref().is_err_and(ApiError::is_conflict) {
            break;
        }
    }
    result
}

/// Adds the summaries of finished runs to their pages. Dry runs are left out.
pub(crate) async fn archive(client: &Client, runs: &[&StoredRun]) -> Result<(), ApiError> {
    let mut pages = BTreeMap::<String, Vec<ReportedRun>>::new();
    for summary in runs.iter().filter(|it| !it.spec.dry_run).map(|it| it.summary()) {
        let page = pages.entry(page_name(RUNS, summary.time.0)).or_default();
        page.push(summary);
    }
    for (name, runs) in &pages {
        update(client, name, |page| add_runs(page, runs)).await?;
    }
    Ok(())
}

fn add_runs(page: &mut HistoryPage, runs: &[ReportedRun]) {
    for run in runs {
        let Some(index) = page.spec.add_run(run) else { continue };
        if run.requester.is_some() || !run.exemptions.is_empty() {
            run.write_request(
                index,
                page.annotations_mut().entry(RUN_REQUESTS.to_owned()).or_default(),
            );
        }
        if run.availability_not_measured {
            let indexes = page.annotations_mut().entry(UNMEASURED_RUNS.to_owned());
            indexes
                .and_modify(|indexes| *indexes = format!("{indexes} {index}"))
                .or_insert_with(|| index.to_string());
        }
    }
}

/// Deletes the pages that are older than the first date to keep for their prefix.
pub(crate) async fn prune(client: &Client, first: [(&str, Date); 4]) -> Result<(), ApiError> {
    let api = Api::<HistoryPage>::all(client.clone());
    for page in with_timeout(api.list_metadata(&ListParams::default())).await? {
        let name = page.name_any();
        let is_old = |(prefix, first): &(&str, Date)| {
            page_date(prefix, &name).is_some_and(|date| date < *first)
        };
        if first.iter().any(is_old) {
            with_timeout(api.delete(&name, &DeleteParams::default())).await?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn page_remembers_which_runs_did_not_measure_availability() {
        let run = |name: &str, availability_not_measured| {
            let summary = json!({"namespace": "db", "name": name, "experiment": "drill",
                "time": "2026-11-24T10:00:00Z"});
            let stored = serde_json::from_value(summary).unwrap();
            ReportedRun::new(stored, availability_not_measured)
        };
        let mut page = HistoryPage::new("runs", HistoryPageSpec::default());
        add_runs(&mut page, &[run("a", false), run("b", true)]);
        add_runs(&mut page, &[run("b", true), run("c", false), run("d", true)]);
        let read = page.spec.reported_runs(&page.annotations()[UNMEASURED_RUNS]);
        let flags: Vec<bool> = read.iter().map(|run| run.availability_not_measured).collect();
        assert_eq!(flags, [false, true, false, true]);
    }

    #[test]
    fn page_keeps_the_requesters_and_exemptions_that_fit() {
        let run = |name: &str, requester: &str| {
            let summary = json!({"namespace": "db", "name": name, "experiment": "drill",
                "time": "2026-11-24T10:00:00Z"});
            ReportedRun {
                requester: Some(requester.to_owned()),
                exemptions: vec!["game-day".to_owned()],
                ..ReportedRun::new(serde_json::from_value(summary).unwrap(), false)
            }
        };
        let mut page = HistoryPage::new("runs", HistoryPageSpec::default());
        add_runs(&mut page, &[run("a", &"x".repeat(300_000)), run("b", "Ann\nLee")]);
        let mut read = page.spec.reported_runs("");
        crate::run::history::read_requests(&mut read, &page.annotations()[RUN_REQUESTS]);
        assert_eq!(read[0].requester, None);
        assert_eq!(read[1].requester.as_deref(), Some("Ann\nLee"));
        assert_eq!(read[1].exemptions, ["game-day"]);
    }
}
