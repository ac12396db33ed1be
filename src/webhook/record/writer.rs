//! Writes recordings. Each review is replayed from a subset of the cluster first. If the response
//! differs, the entire cluster state is recorded.

use serde_json::Value;

use super::names::Names;
use super::page::{Known, Page, RECOGNITIONS, Unlisted};
use super::part::Part;
use super::ring::Ring;
use super::{Judged, Taken};
use crate::config::Recording;
use crate::inventory::Excerpts;
use crate::ledger::Ledger;
use crate::policy::Reason;
use crate::telemetry::metrics::{Family, metrics};
use crate::webhook::review;

/// Reasons why a recording does not reproduce its verdict.
const LEDGER: &str = "the reservations could not be read or written";
const OTHERWISE: &str = "the recorded cluster state produces a different response";

/// Maximum number of characters of the UID in a file name.
const LONGEST_UID: usize = 64;

/// Writes recordings to the directory.
pub(super) struct Writer {
    ring: Ring,
    names: Option<Names>,
    /// Whether the last write failed, which has then been logged.
    troubled: bool,
}

impl Writer {
    pub(super) fn new(recording: Recording) -> Self {
        Self {
            ring: Ring::new(recording.folder, recording.most),
            names: recording.hashed.then(Names::drawn),
            troubled: false,
        }
    }

    /// Records a review. Logs only the first failure, and the recovery.
    pub(super) fn write(&mut self, taken: &Taken) {
        let written = self.page(taken).and_then(|page| {
            let text = page.write().map_err(|error| error.to_string())?;
            let put = self.ring.put(&name(&page), &text);
            put.map_err(|error| error.to_string())
        });
        let outcome = if written.is_ok() { "Written" } else { "Failed" };
        metrics().count(Family::Recorded, &[outcome]);
        match written {
            Err(why) if !self.troubled => tracing::warn!(why, "failed to record AdmissionReview"),
            Ok(()) if self.troubled => tracing::info!("recording of AdmissionReviews recovered"),
            Ok(()) | Err(_) => {}
        }
        self.troubled = outcome == "Failed";
    }

    fn page(&self, taken: &Taken) -> Result<Page, String> {
        let page = page(taken)?;
        match &self.names {
            Some(names) => names.renamed(&page),
            None => Ok(page),
        }
    }
}

/// Returns the file name of a recording. Names sort by time.
fn name(page: &Page) -> String {
    let at = format!("{:.9}", page.now).replace(':', "-");
    let fits = |it: &char| it.is_ascii_alphanumeric() || *it == '-';
    let uid: String = page.uid.chars().filter(fits).take(LONGEST_UID).collect();
    format!("{}_{uid}", at.replace('.', "-"))
}

/// Builds the recording of a review, with as much cluster state as the verdict needs.
fn page(taken: &Taken) -> Result<Page, String> {
    let mut review: Value = serde_json::from_slice(&taken.body).map_err(|it| it.to_string())?;
    let (uid, request) = review::read(&taken.body).map_err(|problem| problem.to_string())?;
    if request.target.group.is_empty() && request.target.kind == "Secret" {
        return Err("requests for Secrets are never recorded".to_owned());
    }
    for object in ["object", "oldObject"] {
        let metadata = review.pointer_mut(&format!("/request/{object}/metadata"));
        if let Some(Value::Object(metadata)) = metadata {
            metadata.remove("managedFields");
        }
    }
    let mut page = Page::new(&uid, taken.basis.now, review);
    let response = page.response(&taken.verdict);
    page.review["response"] = response.map_err(|error| error.to_string())?;
    let judged = match &taken.basis.judged {
        Ok(judged) => judged,
        Err(who) => {
            page.beyond = Some((*who).to_owned());
            return Ok(page);
        }
    };
    let excerpts = judged.view.inventory.excerpts();
    let excerpts = excerpts.ok_or("the cache does not retain objects for recording")?;
    around(&mut page, judged, excerpts);
    let reached = Part::of(&taken.verdict, &judged.view.inventory);
    page.world = reached.objects(excerpts);
    if page.is_told()? {
        return Ok(page);
    }
    page.world = excerpts.objects(|_| true);
    page.whole = true;
    if !page.is_told()? {
        let mut violations = taken.verdict.violations.iter();
        let ledger = violations.any(|it| it.reason == Reason::ReservationFailed);
        page.beyond = Some(if ledger { LEDGER } else { OTHERWISE }.to_owned());
    }
    Ok(page)
}

/// Records the inputs of a verdict other than objects.
fn around(page: &mut Page, judged: &Judged, excerpts: &Excerpts) {
    let (inventory, policies) = (&judged.view.inventory, &judged.view.policies);
    let accounts = policies.accounts();
    page.accounts = Known {
        tools: accounts.tools.clone(),
        operators: accounts.operators.clone(),
    };
    let recognition = RECOGNITIONS
        .iter()
        .find(|it| it.1 == policies.trust().recognition);
    page.recognition = recognition.map(|it| it.0.to_owned());
    page.unavailable = inventory.unavailable().map(str::to_owned);
    page.outdated = policies.is_outdated();
    page.promised = Ledger {
        reservations: judged.others.clone(),
        ..Ledger::default()
    }
    .write();
    let unlisted = excerpts.unlisted().iter();
    let unlisted = unlisted.map(|((group, kind), why)| Unlisted {
        group: group.clone(),
        kind: kind.clone(),
        why: why.clone(),
    });
    page.unlisted = unlisted.collect();
    let listed = excerpts.listed();
    let listed = listed.map(|(group, kind)| (group.to_owned(), kind.to_owned()));
    page.listed = listed.collect();
}

impl Page {
    /// Whether replaying the recording gives the recorded response.
    fn is_told(&self) -> Result<bool, String> {
        let again = self.response(&self.scene()?.verdict(None));
        let again = again.map_err(|error| error.to_string())?;
        Ok(again == self.review["response"])
    }
}
