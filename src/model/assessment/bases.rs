//! The backups from which an operator can start a restore.

use jiff::Timestamp;

use super::{Assessment, Flaw};
use crate::model::inventory::{Lack, LogUse, RestorePoint};

/// One backup in an operator's store.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Base<'a> {
    /// The name of its backup object, if the operator has such objects.
    pub(crate) object: Option<&'a str>,
    pub(crate) time: Timestamp,
    /// Whether the log can be replayed on it.
    pub(crate) takes_log: bool,
    /// Whether the database has moved on to another archive since.
    pub(crate) is_in_earlier_archive: bool,
    /// Why a restore of it cannot work. Other flaws are what a restore is there to test.
    pub(crate) obstacle: Option<Flaw<'a>>,
}

impl<'a> Assessment<'a> {
    /// Returns every backup in its operator's stores, newest first.
    pub(crate) fn bases(self) -> Vec<Base<'a>> {
        let mut bases = Vec::new();
        for point in self.facts().points.iter().filter(|point| point.source.is_operators()) {
            let newest = self.base(point);
            bases.push(newest);
            for (time, object) in &point.older {
                bases.push(Base { time: *time, object: object.as_deref(), ..newest });
            }
        }
        bases.sort_by_key(|base| std::cmp::Reverse(base.time));
        bases
    }

    fn base(self, point: &'a RestorePoint) -> Base<'a> {
        Base {
            object: point.object.as_deref(),
            time: point.time,
            takes_log: point.log_use != LogUse::None,
            // Only a record that says where the backup is can lead a restore there.
            is_in_earlier_archive: point.lack == Some(Lack::PresentArchive)
                && point.destination.is_some(),
            obstacle: self.flaw(point).filter(|flaw| flaw.rules_out_restore()),
        }
    }
}
