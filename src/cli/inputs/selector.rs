//! `--selector`, which narrows a listing to the databases with some labels.

use clap::Args;

use super::lookup::NotFound;
use crate::base::selector::LabelSelector;
use crate::base::selector_text;
use crate::model::inventory::{Group, Inventory};

#[derive(Debug, Clone, Default, Args)]
pub(crate) struct SelectorArgs {
    /// Only the databases with these labels, such as tier=gold. The labels of their pods count too
    #[arg(long, short = 'l', value_parser = selector_text::parse)]
    selector: Option<LabelSelector>,
}

impl SelectorArgs {
    pub(crate) fn matches(&self, group: &Group, inventory: &Inventory) -> bool {
        self.selector.as_ref().is_none_or(|selector| inventory.has_labels(group, selector))
    }

    /// Fails if a selector has matched nothing, so that a mistyped label does not pass a gate.
    pub(crate) fn require_match(&self, matches: usize) -> anyhow::Result<()> {
        match &self.selector {
            Some(selector) if matches == 0 => {
                Err(NotFound(format!("no database has the labels {selector}")).into())
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Returns the databases that match.
    pub(crate) fn narrow<'i>(
        &self,
        mut groups: Vec<&'i Group>,
        inventory: &Inventory,
    ) -> anyhow::Result<Vec<&'i Group>> {
        groups.retain(|group| self.matches(group, inventory));
        self.require_match(groups.len())?;
        Ok(groups)
    }
}
