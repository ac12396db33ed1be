//! Explains the names that the program's own tables define: policies, engines and the kinds of chaos tools.

use super::{Entry, Topic};
use crate::api::policy::edition::Edition;
use crate::chaos;
use crate::cli::inputs::policies::built_in_policies;
use crate::model::inventory;

const POLICIES: Topic = Topic { plural: "built-in-policies", noun: "a built-in policy" };
const ENGINES: Topic = Topic { plural: "engines", noun: "a database engine" };
const CHAOS_KINDS: Topic = Topic { plural: "chaos-kinds", noun: "a kind that can be chaos" };

/// # Errors
/// Fails if the built-in policies cannot be read.
pub(super) fn entries() -> anyhow::Result<Vec<Entry>> {
    let mut all = policies()?;
    all.extend(inventory::engines().into_iter().map(|engine| {
        let text = "firebreak recognizes its databases, and `firebreak databases` lists them. \
            With `edition: 2027`, a policy selects them by this name in `protects.databases`.";
        Entry::new(engine, ENGINES, text.to_owned(), "docs/reference/databases.md")
    }));
    // The kind `*` stands for those of a group that firebreak cannot read.
    all.extend(chaos::kinds().filter(|(_, kind)| *kind != "*").map(|(group, kind)| {
        let group = if group.is_empty() { "core" } else { group };
        let text = format!(
            "firebreak reads this kind of the API group `{group}`, and judges its worst case. \
             `firebreak plan FILE` shows the pods that an object can hit, and `firebreak check FILE` gives the verdict."
        );
        Entry::new(kind, CHAOS_KINDS, text, "docs/reference/judged-requests.md")
    }));
    Ok(all)
}

fn policies() -> anyhow::Result<Vec<Entry>> {
    let sets = [
        (
            Some(Edition::Of2027),
            "Commands apply it under edition 2027, and `firebreak init` drafts a policy of the same name for your cluster. \
             `firebreak check --show-policies --edition 2027` prints every limit.",
            "policies/baseline.md",
        ),
        (
            None,
            "Commands apply it without an edition, if they find no other policy. `firebreak check --show-policies` prints every limit.",
            "policies/default.md",
        ),
    ];
    let mut entries = Vec::new();
    for (edition, text, page) in sets {
        for policy in built_in_policies(edition)? {
            entries.push(Entry::new(&policy.reference().name, POLICIES, text.to_owned(), page));
        }
    }
    Ok(entries)
}
