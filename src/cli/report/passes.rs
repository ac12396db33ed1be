//! Counts the objects about which no policy was asked.

use std::collections::BTreeMap;
use std::io::{self, Write};

use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};

use crate::guard::judge::{Pass, PassKind};

type CountsByKind = BTreeMap<String, usize>;

/// In JSON it is two fields of a summary: `notJudged` by reason, and `passed` by what that means.
#[derive(Debug, Default, Clone)]
pub(crate) struct Passes(BTreeMap<Pass, CountsByKind>);

impl Passes {
    pub(crate) fn count(&mut self, pass: Pass, kind: &str) {
        *self.0.entry(pass).or_default().entry(kind.to_owned()).or_default() += 1;
    }

    pub(crate) fn total(&self) -> usize {
        self.0.values().flat_map(BTreeMap::values).sum()
    }

    /// Returns the number of objects with each kind of pass, and its label.
    pub(crate) fn totals(&self) -> [(usize, &'static str); 3] {
        KINDS.map(|kind| (self.total_of(kind), kind.label()))
    }

    fn total_of(&self, kind: PassKind) -> usize {
        let counts = self.0.iter().filter(|(pass, _)| pass.kind == kind);
        counts.flat_map(|(_, by_kind)| by_kind.values()).sum()
    }

    /// Lists the kinds of objects, on one line for each pass.
    pub(crate) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        for (pass, by_kind) in &self.0 {
            writeln!(out, "{pass}: {}", list(by_kind))?;
        }
        Ok(())
    }

    /// Lists them by reason alone, for a command that asks no policy about anything.
    pub(crate) fn write_as(&self, label: &str, out: &mut dyn Write) -> io::Result<()> {
        for (reason, by_kind) in self.by_reason() {
            writeln!(out, "{label}, {reason}: {}", list(&by_kind))?;
        }
        Ok(())
    }

    fn by_reason(&self) -> BTreeMap<&'static str, CountsByKind> {
        let mut by_reason = BTreeMap::<_, CountsByKind>::new();
        for (pass, by_kind) in &self.0 {
            let merged = by_reason.entry(pass.reason).or_default();
            for (kind, count) in by_kind {
                *merged.entry(kind.clone()).or_default() += count;
            }
        }
        by_reason
    }
}

const KINDS: [PassKind; 3] = [PassKind::Harmless, PassKind::NoDatabase, PassKind::NotChecked];

fn list(by_kind: &CountsByKind) -> String {
    let counts: Vec<String> =
        by_kind.iter().map(|(kind, count)| format!("{kind} {count}")).collect();
    counts.join(", ")
}

impl Serialize for Passes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let totals = BTreeMap::from(KINDS.map(|kind| (kind, self.total_of(kind))));

        let mut fields = serializer.serialize_map(Some(2))?;
        fields.serialize_entry("notJudged", &self.by_reason())?;
        fields.serialize_entry("passed", &totals)?;
        fields.end()
    }
}
