//! Writes reviews down. Each is judged again by what is written of it, and more of the cluster is taken until the
//! answer is the same.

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

/// Why a verdict does not follow from what is recorded.
const LEDGER: &str = "what was reserved could not be read or written";
const OTHERWISE: &str = "what was recorded of the cluster gives another answer";

/// How many characters of a uid are in the name of its file.
const LONGEST_UID: usize = 64;

/// Whoever writes reviews down.
pub(super) struct Writer {
    ring: Ring,
    names: Option<Names>,
    /// Whether it was told that nothing can be written.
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

    /// Writes a review down; tells once that it cannot, and once that it can again.
    pub(super) fn write(&mut self, taken: &Taken) {
        let written = self.page(taken).and_then(|page| {
            let text = page.write().map_err(|error| error.to_string())?;
            let put = self.ring.put(&name(&page), &text);
            put.map_err(|error| error.to_string())
        });
        let outcome = if written.is_ok() { "Written" } else { "Failed" };
        metrics().count(Family::Recorded, &[outcome]);
        match written {
            Err(why) if !self.troubled => tracing::warn!(why, "a review could not be recorded"),
            Ok(()) if self.troubled => tracing::info!("reviews are recorded again"),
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

/// The name of a page's file: they sort by time.
fn name(page: &Page) -> String {
    let at = format!("{:.9}", page.now).replace(':', "-");
    let fits = |it: &char| it.is_ascii_alphanumeric() || *it == '-';
    let uid: String = page.uid.chars().filter(fits).take(LONGEST_UID).collect();
    format!("{}_{uid}", at.replace('.', "-"))
}

/// The page of a review, with as much of the cluster as it takes.
fn page(taken: &Taken) -> Result<Page, String> {
    let mut review: Value = serde_json::from_slice(&taken.body).map_err(|it| it.to_string())?;
    let (uid, request) = review::read(&taken.body).map_err(|problem| problem.to_string())?;
    if request.target.group.is_empty() && request.target.kind == "Secret" {
        return Err("it is about a Secret".to_owned());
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
    let excerpts = excerpts.ok_or("it is not kept what the cluster is made of")?;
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

/// Writes down what a verdict depends on beside objects.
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
    /// Whether the answer follows from what is written here.
    fn is_told(&self) -> Result<bool, String> {
        let again = self.response(&self.scene()?.verdict(None));
        let again = again.map_err(|error| error.to_string())?;
        Ok(again == self.review["response"])
    }
}
