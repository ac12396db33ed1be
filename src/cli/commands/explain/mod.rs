//! `firebreak explain`: says what a name means, and what to do about it. It needs no cluster.
//!
//! `pages` reads the lookup pages of the manual, and `fields` the CRDs from which the field reference is generated.
//! So the command and the reference cannot disagree.

mod pages;
mod built_in;
mod tested;
mod fields;
mod text;

use std::io::Write;

use anyhow::bail;
use clap::Args;
use serde::Serialize;
use serde_json::json;

use crate::cli::report::{self, VERSION};
use crate::cli::terminal::columns::columns;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cli::terminal::{Format, Outcome};
use crate::guard::policy::{did_you_mean, nearest};
pub(crate) use pages::remedy_of_denial;

/// Arguments of `explain`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ExplainArgs {
    /// A name that firebreak prints or reads, or a topic. Without one, the topics are listed
    // Some columns have several words, which a user does not think to quote.
    name: Vec<String>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
}

/// A class of names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Topic {
    /// The argument that lists its names.
    plural: &'static str,
    /// What one of them is.
    noun: &'static str,
}

/// The explanation of one name. Its JSON form is a stable API.
#[derive(Debug, Serialize)]
struct Entry {
    name: String,
    #[serde(skip)]
    aliases: Vec<String>,
    #[serde(serialize_with = "serialize_topic")]
    topic: Topic,
    /// Markdown.
    text: String,
    /// The page of the manual that has it.
    page: String,
}

fn serialize_topic<S: serde::Serializer>(topic: &Topic, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(topic.plural)
}

impl Entry {
    fn new(name: &str, topic: Topic, text: String, page: &str) -> Self {
        Self { name: name.to_owned(), aliases: Vec::new(), topic, text, page: page.to_owned() }
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        [&self.name].into_iter().chain(&self.aliases).map(String::as_str)
    }

    /// Whether it explains a name. A key such as `firebreak.dev/accept-risk.REASON` stands for any ending.
    fn explains(&self, name: &str) -> bool {
        self.names().any(|own| {
            let is_instance =
                own.contains(".REASON") && name.starts_with(own.trim_end_matches("REASON"));
            is_instance || own.eq_ignore_ascii_case(name)
        })
    }
}

impl ExplainArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let mut all = pages::entries();
        all.extend(built_in::entries());
        tested::add_to(&mut all);
        all.extend(fields::kinds());
        if self.name.is_empty() {
            self.write_topics(&all, out)?;
            return Ok(Outcome::Fine);
        }
        let words = self.name.join(" ");
        let name = words.trim();
        let is_topic = all.iter().any(|entry| entry.topic.plural == name);
        let entries: Vec<Entry> = if is_topic {
            all.into_iter().filter(|entry| entry.topic.plural == name).collect()
        } else {
            find(name, all)?
        };
        match self.format {
            Format::Json => report::write(out, &json!({"version": VERSION, "entries": entries}))?,
            Format::Text if is_topic => write!(out, "{}", text::list(&entries))?,
            Format::Text => write_sanitized(out, |out| {
                let texts: Vec<String> = entries.iter().map(text::render).collect();
                write!(out, "{}", texts.join("\n"))
            })?,
        }
        Ok(Outcome::Fine)
    }

    fn write_topics(&self, all: &[Entry], out: &mut dyn Write) -> anyhow::Result<()> {
        let mut topics: Vec<(Topic, &Entry, usize)> = Vec::new();
        for entry in all {
            match topics.iter_mut().find(|(topic, ..)| *topic == entry.topic) {
                Some((.., count)) => *count += 1,
                None => topics.push((entry.topic, entry, 1)),
            }
        }
        if self.format == Format::Json {
            let names: Vec<&str> = topics.iter().map(|(topic, ..)| topic.plural).collect();
            return report::write(out, &json!({"version": VERSION, "topics": names}));
        }
        let mut rows = vec![["TOPIC", "NAMES", "FOR EXAMPLE"].map(str::to_owned)];
        for (topic, first, count) in topics {
            rows.push([topic.plural.to_owned(), count.to_string(), first.name.clone()]);
        }
        writeln!(
            out,
            "{}\n`firebreak explain TOPIC` lists its names, and `firebreak explain NAME` explains one.",
            columns(&rows)
        )?;
        Ok(())
    }
}

/// Returns everything that has this name. `BackupStale`, for example, is a denial reason, a finding and a reason of a run.
fn find(name: &str, all: Vec<Entry>) -> anyhow::Result<Vec<Entry>> {
    let (found, others): (Vec<Entry>, Vec<Entry>) =
        all.into_iter().partition(|entry| entry.explains(name));
    // Columns are named with everyday words, and must not hide a field or a value of that name.
    let (columns, mut found): (Vec<Entry>, Vec<Entry>) =
        found.into_iter().partition(|entry| entry.topic == pages::COLUMNS);
    // `postgresql` is Zalando's kind too, but is mostly printed as an engine.
    found.sort_by_key(|entry| entry.name != name);
    if found.iter().all(|entry| entry.names().all(|own| own != name)) {
        found.splice(0..0, fields::value(name));
    }
    if found.is_empty() && columns.is_empty() {
        found = fields::find(name)?;
    } else if found.iter().all(|entry| entry.topic == pages::PROJECT_KEYS) {
        // Too many fields of that name are no reason to hide the key or the column.
        found.extend(fields::find(name).unwrap_or_default());
    }
    found.extend(columns);
    found.sort_by_key(|entry| entry.topic != pages::COLUMNS || entry.name != name);
    if !found.is_empty() {
        return Ok(found);
    }
    let names = others.iter().flat_map(|entry| entry.names().chain([entry.topic.plural]));
    let field_names = fields::names();
    match nearest(name, names.chain(field_names.iter().map(String::as_str))) {
        Some(similar) => bail!("nothing is called {name:?}{}", did_you_mean(Some(similar))),
        None => bail!(
            "nothing is called {name:?}; `firebreak explain` lists the topics, and a reason that a CEL rule defines is explained in its policy"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::telemetry::metrics::table::FAMILIES;
    use crate::guard::policy::Reason;
    use crate::operators::DatabaseOperator;
    use crate::risk;

    fn text_of<'e>(all: &'e [Entry], topic: &str, name: &str) -> &'e str {
        let found = all.iter().find(|entry| entry.topic.plural == topic && entry.explains(name));
        &found.unwrap_or_else(|| panic!("{topic} lack {name}")).text
    }

    #[test]
    fn every_name_of_the_code_is_explained() {
        let all = pages::entries();
        for reason in Reason::ALL {
            assert!(text_of(&all, "reasons", reason.name()).contains("Fix:"), "{reason:?}");
            assert!(remedy_of_denial(reason.name()).is_some(), "{reason:?}");
        }
        for finding in risk::Reason::ALL {
            let text = text_of(&all, "findings", finding.name());
            assert!(text.starts_with(finding.meaning()), "{text}");
            assert!(text.contains("What to do:"), "{text}");
            assert!(text.contains(&format!("Severity: {}", finding.severity().name())), "{text}");
        }
        for family in FAMILIES {
            assert!(text_of(&all, "metrics", family.name).starts_with(family.help), "{family:?}");
        }
        for operator in DatabaseOperator::all() {
            for name in [operator.name, operator.kind, operator.group] {
                assert!(!text_of(&all, "operators", name).is_empty());
            }
        }
    }

    #[test]
    fn every_entry_renders_without_markup() {
        for entry in pages::entries().iter().chain(&fields::kinds()) {
            let text = text::render(entry);
            assert!(
                text.lines().count() > 3 && !text.contains("](") && !text.contains("```"),
                "{text}"
            );
        }
    }
}
