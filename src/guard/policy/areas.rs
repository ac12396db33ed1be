//! Says whether a policy guards a database against chaos, in maintenance, or its data.

use super::{Enforcement, Policy};
use crate::api::history::intervention::Area;
use crate::model::inventory::{Group, Inventory};

impl Policy {
    /// Returns how it treats every violation in an area, unless it leaves some alone.
    pub(crate) fn enforcement_in(&self, area: Area) -> Option<Enforcement> {
        match area {
            Area::Chaos if self.is_conditional() => None,
            Area::Maintenance if self.is_conditional() && self.judges_maintenance_as_chaos() => {
                None
            }
            Area::Chaos => self.limits_databases().then_some(self.enforcement),
            Area::Maintenance => self.guards_maintenance().then_some(self.enforcement),
            Area::Data => self.deletions.map(|_| self.deletion_enforcement()),
        }
    }

    pub(crate) fn enforces(&self, area: Area, group: &Group, inventory: &Inventory) -> bool {
        self.enforcement_in(area) == Some(Enforcement::Deny)
            && self.protects.covers(group, &[], inventory)
    }
}
