//! Explains the names that the program's own tables define: policies, engines and the kinds of chaos tools.

use super::{Entry, Topic};
use crate::chaos;
use crate::guard::policy::built_in_policies;
use crate::model::inventory;

const POLICIES: Topic = Topic { plural: "built-in-policies", noun: "a built-in policy" };
pub(super) const ENGINES: Topic = Topic { plural: "engines", noun: "a database engine" };
const CHAOS_KINDS: Topic = Topic { plural: "chaos-kinds", noun: "a kind that can be chaos" };

pub(super) fn entries() -> Vec<Entry> {
    let mut all = policies();
    all.extend(inventory::engines().into_iter().map(|engine| {
        let text = "firebreak recognizes its databases, and `firebreak databases` lists them. \
            A policy selects them by this name in `protects.databases`.";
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
    all
}

fn policies() -> Vec<Entry> {
    let text = "It applies in every cluster and every command, unless a policy of its name replaces it. \
        `firebreak init policy` drafts such a policy, and `firebreak check --show-policies` prints every limit.";

    let names = built_in_policies().iter().map(|policy| &policy.reference().name);
    names.map(|name| Entry::new(name, POLICIES, text.to_owned(), "policies/baseline.md")).collect()
}
