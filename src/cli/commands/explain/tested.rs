//! Says how well firebreak knows the operator, engine or profile that an entry explains.

use super::{Entry, Topic, built_in, pages};
use crate::model::inventory::{TestedSystem, shipped_profiles};
use crate::operators::DatabaseOperator;

const PROFILES: Topic = Topic { plural: "shipped-profiles", noun: "a shipped profile" };

/// Adds a paragraph to the entries of operators and engines, and an entry for each shipped profile.
pub(super) fn add_to(entries: &mut Vec<Entry>) {
    for entry in entries.iter_mut() {
        let paragraph = if entry.topic == built_in::ENGINES {
            describe("Tested without an operator", TestedSystem::of_engine(&entry.name))
        } else if entry.topic == pages::OPERATORS
            && let Some(operator) =
                DatabaseOperator::all().find(|operator| entry.explains(operator.name))
        {
            describe("Tested", TestedSystem::of_operator(operator))
        } else {
            continue;
        };
        entry.text = format!("{}\n\n{paragraph}", entry.text);
    }

    for profile in shipped_profiles() {
        let text = format!(
            "It recognizes the members of a database with the engine `{}`.\n\n{}",
            profile.engine,
            describe("Tested", TestedSystem::of_shipped_profile(profile))
        );
        let page = "docs/reference/databases.md#shipped-profiles";
        entries.push(Entry::new(&profile.name, PROFILES, text, page));
    }
}

fn describe(title: &str, system: &TestedSystem) -> String {
    let summary = format!("**{title}.** It was {system}.");
    if !system.has_run() {
        return summary;
    }

    let TestedSystem { version, ran, not_run, .. } = system;
    format!("{summary}\n\n- Version: {version}\n- What ran: {ran}\n- What did not: {not_run}")
}
