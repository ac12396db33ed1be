//! Writes an Exemption as YAML, with comments on what it admits.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;

use anyhow::Context as _;
use jiff::Timestamp;

use super::{Denial, Lifted, MAX_NAME_LEN};
use crate::api::policy::permit;
use crate::api::policy::{GROUP, VERSION};
use crate::chaos::{Experiment, Lifetime};
use crate::cli::terminal::yaml_text::{UniqueNames, comment, list, scalar};
use crate::guard::policy::{NOT_APPROVED, Reason};

/// What the author of an Exemption chooses.
pub(super) struct Terms<'a> {
    pub(super) validity: Duration,
    pub(super) reason: &'a str,
    pub(super) approved_by: &'a str,
}

impl Terms<'_> {
    /// Returns the Exemption that lifts these violations, as YAML.
    pub(super) fn exemption(
        &self,
        lifted: &[Lifted],
        denial: &Denial,
        names: &mut UniqueNames,
        from: Timestamp,
    ) -> anyhow::Result<String> {
        let Denial { object, experiment, .. } = denial;
        let until = from.checked_add(self.validity).context("--now is too late")?;
        let name =
            names.next(&object.name, &from.strftime("%Y%m%d-%H%M%S").to_string(), MAX_NAME_LEN);
        let policies: BTreeSet<&str> = lifted.iter().map(|one| one.policy.as_str()).collect();
        let mut permits: BTreeSet<&str> =
            lifted.iter().flat_map(|one| &one.permits).map(String::as_str).collect();
        let mut text = comment(&format!("Admits {object}, although:"));
        let messages: BTreeSet<&str> = lifted.iter().map(|one| one.message.as_str()).collect();
        text.extend(messages.iter().map(|it| comment(&format!("  {it}"))));
        let mut faults = experiment.iter().flat_map(|it| &it.faults);
        if faults.any(|it| it.lifetime == Lifetime::Forever)
            && permits.insert(Reason::DurationMissing.name())
        {
            text += "#   DurationMissing: the fault never ends, so it outlasts the Exemption\n";
        }
        text += "# Whoever may change the policies can apply this, usually the platform team.\n";
        writeln!(
            text,
            "apiVersion: {GROUP}/{VERSION}\nkind: Exemption\nmetadata:\n  name: {}",
            scalar(&name)
        )?;
        writeln!(text, "spec:\n  reason: {}", scalar(self.reason))?;
        if self.approved_by == NOT_APPROVED {
            text += "  # Replace this with the name of the approver.\n";
        }
        writeln!(text, "  approvedBy: {}", scalar(self.approved_by))?;
        writeln!(text, "  policies: {}\n  permits: {}", list(policies), list(&permits))?;
        if permits.iter().any(|it| permit::risks_primary(it)) {
            text += "  # Confirms that the primary of a database may be hit.\n  primary: Allowed\n";
        }
        denial.write_scope(&mut text)?;
        writeln!(text, "  from: \"{from}\"\n  until: \"{until}\"")?;
        Ok(text)
    }
}

impl Denial {
    /// Writes the fields that limit an Exemption to this object, its targets and its user.
    fn write_scope(&self, text: &mut String) -> std::fmt::Result {
        let Self { object, user, .. } = self;
        writeln!(text, "  objects:\n    kinds: {}", list([&object.kind]))?;
        if !object.namespace.is_empty() {
            writeln!(text, "    namespaces: {}", list([&object.namespace]))?;
        }
        writeln!(text, "    names: {}", list(&self.names))?;
        if self.sanctioned.is_some() || !self.targets.is_empty() || !self.actions.is_empty() {
            writeln!(text, "  only:")?;
        }
        if let Some(name) = &self.sanctioned {
            writeln!(text, "    experiment: {}", scalar(name))?;
        }
        if !self.targets.is_empty() {
            writeln!(text, "    targets: {}", list(&self.targets))?;
        }
        if !self.actions.is_empty() {
            writeln!(text, "    actions: {}", list(&self.actions))?;
        }
        // The runs of a schedule and the steps of a workflow are created by a controller.
        let is_direct = |experiment: &Experiment| {
            experiment.schedule.is_none() && !object.kind.contains("Workflow")
        };
        if !user.is_empty() && self.experiment.as_ref().is_some_and(is_direct) {
            writeln!(text, "  accounts:\n    allow: {}", list([user]))?;
        }
        Ok(())
    }
}
