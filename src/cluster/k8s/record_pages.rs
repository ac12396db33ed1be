//! Writes the records of deletions and interventions to HistoryPages, such as `deletions-DATE`. A day whose
//! page is full continues on `deletions-DATE-2`, because no record may be dropped.

use jiff::{SignedDuration, Timestamp};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use super::dynamic::{ApiError, DynamicClient};
use super::stored_runs::firebreak_ref;
use crate::api::history::deletion::DeletionRecord;
use crate::api::history::intervention::Intervention;
use crate::base::object::Object;
use crate::run::history::{DELETIONS, HISTORY_PAGE, INTERVENTIONS, date_of, page_name};

/// Size of the records at which a page is full. The API server stores objects of up to 1.5 MiB.
const MAX_PAGE_BYTES: usize = 700_000;

/// Time within which two admitted requests can have waited for the same event.
const MAX_OVERLAP: SignedDuration = SignedDuration::from_mins(2);

/// An entry of the history.
pub(crate) trait Record:
    Clone + PartialEq + Serialize + DeserializeOwned + Send + Sync + 'static
{
    /// Start of the names of its pages.
    const PREFIX: &str;
    /// Its list in the spec of a page.
    const FIELD: &str;

    fn time(&self) -> Timestamp;

    /// Whether the two record the same event.
    fn repeats(&self, known: &Self) -> bool;
}

impl Record for DeletionRecord {
    const PREFIX: &str = DELETIONS;
    const FIELD: &str = "deletions";

    fn time(&self) -> Timestamp {
        self.time.0
    }

    fn repeats(&self, known: &Self) -> bool {
        if known.name != self.name {
            return false;
        }

        // Of two such requests, the later one had the effect, or it would have had nothing left to do.
        let is_overtaken = (&known.request, &known.effect) == (&self.request, &self.effect)
            && (&known.namespace, &known.uid) == (&self.namespace, &self.uid)
            && (SignedDuration::ZERO..MAX_OVERLAP)
                .contains(&known.time.0.duration_since(self.time.0));

        let is_repetition = *known
            == Self { time: known.time, backup: known.backup.clone(), ..self.clone() }
            && known.backup.as_ref().map(|own| own.time)
                == self.backup.as_ref().map(|own| own.time);
        is_overtaken || is_repetition
    }
}

impl Record for Intervention {
    const PREFIX: &str = INTERVENTIONS;
    const FIELD: &str = "interventions";

    fn time(&self) -> Timestamp {
        self.time.0
    }

    fn repeats(&self, known: &Self) -> bool {
        // `doctor` goes by the last time that a guard was removed.
        let is_repetition =
            self.ended_guards.is_empty() && *known == Self { time: known.time, ..self.clone() };
        is_repetition || self.is_same_act(known)
    }
}

/// Returns the label of the pages, with their date as a number, by which recent ones can be selected.
fn day_label<R: Record>() -> String {
    format!("firebreak.dev/{}-of", R::FIELD)
}

/// Reads the records of a page.
pub(crate) fn records_of<R: Record>(page: &serde_json::Value) -> serde_json::Result<Vec<R>> {
    let list: Option<Vec<R>> = serde_json::from_value(page["spec"][R::FIELD].clone())?;
    Ok(list.unwrap_or_default())
}

fn day(time: Timestamp) -> String {
    date_of(time).strftime("%Y%m%d").to_string()
}

/// Returns the label selector for the pages of the days after that of `time`.
pub(crate) fn selector_after<R: Record>(time: Timestamp) -> String {
    format!("{}>{}", day_label::<R>(), day(time))
}

/// Whether the first page of its day is known to have a record of the same event.
pub(crate) async fn is_stored<R: Record>(client: &DynamicClient, record: &R) -> bool {
    let reference = firebreak_ref(HISTORY_PAGE, "", &page_name(R::PREFIX, record.time()));
    let Ok(Some(page)) = client.get(&reference).await else {
        return false;
    };
    records_of::<R>(page.value()).unwrap_or_default().iter().any(|known| record.repeats(known))
}

/// Stores the records of one request, and removes from `records` those that are stored. After an
/// error, the caller can retry with the rest.
pub(crate) async fn append<R: Record>(
    client: &DynamicClient,
    records: &mut Vec<R>,
) -> Result<(), ApiError> {
    let mut part = 1;
    while let Some(time) = records.first().map(R::time) {
        let suffix = if part == 1 { String::new() } else { format!("-{part}") };
        let reference = firebreak_ref(HISTORY_PAGE, "", &(page_name(R::PREFIX, time) + &suffix));
        let stored = client.get(&reference).await?;
        let mut page = stored.as_ref().map_or_else(
            || {
                json!({"apiVersion": reference.api_version(), "kind": HISTORY_PAGE, "spec": {},
                    "metadata": {"name": reference.name, "labels": {day_label::<R>(): day(time)}}})
            },
            |stored| stored.value().clone(),
        );
        let invalid = |error: &dyn ToString| ApiError::Unavailable(error.to_string());
        let mut all = records_of::<R>(&page).map_err(|error| invalid(&error))?;
        // Several requests can have waited for one event, and a response can be lost.
        records.retain(|record| !all.iter().any(|known| record.repeats(known)));
        let mut size = json!(all).to_string().len();
        let fitting = records.iter().take_while(|record| {
            let has_room = size < MAX_PAGE_BYTES;
            size += json!(record).to_string().len();
            has_room
        });
        let count = fitting.count();
        if count > 0 {
            all.extend(records.iter().take(count).cloned());
            page["spec"][R::FIELD] = json!(all);
            let page = Object::new(page).map_err(|error| invalid(&error))?;
            match stored {
                Some(_) => client.replace(&page).await?,
                None => drop(client.create(&page, false).await?),
            }
            records.drain(..count);
        }
        part += 1;
    }
    Ok(())
}
