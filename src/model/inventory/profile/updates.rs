//! What each field of a database's object means for an update.
//!
//! A profile has this in `updates`. The built-in operators have it in `src/operators/updates.yaml`, and workloads and
//! the usual fields of pods in `profiles/workloads.yaml`.

use std::sync::{LazyLock, OnceLock};

use serde_json::Value;

use super::shipped_profiles;
use super::update_rule::UpdateRule;
use crate::base::changes::{Closeness, FieldPattern, Step};
use crate::base::object::{Field, Unreadable};
use crate::base::yaml;
use crate::model::inventory::Inventory;
use crate::operators::{self, DatabaseOperator};

/// What is known about a change of a field. Of two patterns that name a field equally closely, the later variant decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Meaning {
    Harmless,
    /// Only the server can judge it.
    Setting,
    /// Code compares the databases before and after.
    Judged,
    /// It decides whether a member that restarts finds a node.
    Placement,
    Size,
    Version,
    Claim,
    /// It may decide where in its volumes a pod's server finds the data.
    Mount,
    DataName,
    Fixed,
    Unchecked,
}

const MEANINGS: [(&str, Meaning); 11] = [
    ("harmless", Meaning::Harmless),
    ("settings", Meaning::Setting),
    ("judged", Meaning::Judged),
    ("placement", Meaning::Placement),
    ("sizes", Meaning::Size),
    ("version", Meaning::Version),
    ("claims", Meaning::Claim),
    ("mounts", Meaning::Mount),
    ("dataNames", Meaning::DataName),
    ("fixed", Meaning::Fixed),
    ("unchecked", Meaning::Unchecked),
];

/// A part of an object whose fields have the same meaning wherever it occurs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shape {
    Members,
    /// Pods that are no members.
    Component,
    PodTemplate,
    Container,
}

const SHAPES: [(&str, Shape); 4] = [
    ("members", Shape::Members),
    ("components", Shape::Component),
    ("podTemplates", Shape::PodTemplate),
    ("containers", Shape::Container),
];

/// The meanings of the fields of one kind.
#[derive(Debug, PartialEq, Default)]
pub(crate) struct UpdateTable {
    pub(crate) group: String,
    pub(crate) kind: String,
    /// Path of the database's name, in a kind that only serves a database.
    pub(crate) database: Option<String>,
    /// The rest of a sentence that says what the deletion of such an object does.
    pub(crate) deletion: Option<String>,
    pub(crate) scales_down_safely: bool,
    pub(crate) rules: Vec<UpdateRule>,
    /// The fields that say where backups go, and with which key.
    pub(crate) stores: Vec<FieldPattern>,
    meanings: Vec<(FieldPattern, Meaning)>,
    shapes: Vec<(FieldPattern, Shape)>,
}

/// The meaning of a field, and the start of its path that has this meaning.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Classified {
    pub(crate) closeness: Closeness,
    /// A table overrules the usual meaning of a field.
    is_listed_directly: bool,
    pub(crate) meaning: Meaning,
}

static SHARED: LazyLock<Value> =
    LazyLock::new(|| first_document(include_str!("../../../../profiles/workloads.yaml")));

fn first_document(text: &str) -> Value {
    let first = yaml::read(text, usize::MAX).into_iter().flatten().next();
    first.map(|document| document.value).unwrap_or_default()
}

/// An invalid table is empty, so that every change gets a warning. A test checks that none is.
fn embedded(table: &Value) -> UpdateTable {
    UpdateTable::read(&Field::at("", table), None).unwrap_or_default()
}

macro_rules! shared_table {
    ($name:literal) => {{
        static TABLE: OnceLock<UpdateTable> = OnceLock::new();
        TABLE.get_or_init(|| embedded(&SHARED[$name]))
    }};
}

impl Shape {
    fn table(self) -> &'static UpdateTable {
        match self {
            Self::Members | Self::Component => shared_table!("pod"),
            Self::PodTemplate => shared_table!("podTemplate"),
            Self::Container => shared_table!("container"),
        }
    }
}

pub(super) fn patterns(list: &Field<'_>) -> Result<Vec<FieldPattern>, Unreadable> {
    let mut patterns = Vec::new();
    for item in list.items()? {
        let pattern = FieldPattern::parse(item.required_string()?);
        patterns.push(pattern.ok_or_else(|| item.unreadable("a path, such as spec.pools.*.size"))?);
    }
    Ok(patterns)
}

impl UpdateTable {
    /// `default_kind` is the API group and the kind for a table that names none.
    pub(super) fn read(
        field: &Field<'_>,
        default_kind: Option<(&str, &str)>,
    ) -> Result<Self, Unreadable> {
        let written = field.get("kind");
        let (group, kind) = match written.string()?.map(|text| text.split_once('.')) {
            Some(Some((kind, group))) => (group, kind),
            Some(None) => {
                return Err(
                    written.unreadable("a kind and its group, such as Kafka.kafka.strimzi.io")
                );
            }
            None => default_kind.unwrap_or_default(),
        };

        let rules = field.get("rules").items()?;
        let mut table = Self {
            group: group.to_owned(),
            kind: kind.to_owned(),
            database: field.get("database").string()?.map(str::to_owned),
            deletion: field.get("deletion").string()?.map(str::to_owned),
            scales_down_safely: field.get("scalesDownSafely").boolean()?.unwrap_or_default(),
            rules: rules.iter().map(UpdateRule::read).collect::<Result<_, _>>()?,
            stores: patterns(&field.get("stores"))?,
            ..Self::default()
        };

        for (key, meaning) in MEANINGS {
            table
                .meanings
                .extend(patterns(&field.get(key))?.into_iter().map(|pattern| (pattern, meaning)));
        }
        for (key, shape) in SHAPES {
            table
                .shapes
                .extend(patterns(&field.get(key))?.into_iter().map(|pattern| (pattern, shape)));
        }
        Ok(table)
    }

    pub(crate) fn of_workloads() -> &'static Self {
        shared_table!("workload")
    }

    /// Returns the table of a custom resource that has none.
    pub(crate) fn of_other_resources() -> &'static Self {
        shared_table!("otherResource")
    }

    /// Returns the tables of the built-in operators.
    pub(crate) fn built_in() -> &'static [Self] {
        static TABLES: LazyLock<Vec<UpdateTable>> = LazyLock::new(|| {
            let written = first_document(operators::UPDATE_TABLES);
            written.as_array().into_iter().flatten().map(embedded).map(with_operator).collect()
        });
        &TABLES
    }

    /// Returns `None` for a field that firebreak has never heard of.
    pub(crate) fn classify(&self, path: &[Step<'_>]) -> Option<Classified> {
        let mut closest = None;
        for (pattern, meaning) in &self.meanings {
            let found = pattern.closeness(path);
            let found = found.map(|closeness| Classified {
                closeness,
                is_listed_directly: true,
                meaning: *meaning,
            });
            closest = closest.max(found);
        }

        for (pattern, shape) in &self.shapes {
            let Some(Closeness { steps, .. }) = pattern.closeness(path) else { continue };
            let Some(inner) = shape.table().classify(&path[steps..]) else { continue };

            // Nothing predicts where a proxy runs, and it has no data.
            let meaning = match (shape, inner.meaning) {
                (Shape::Component, Meaning::Harmless) => Meaning::Harmless,
                (Shape::Component, _) => Meaning::Setting,
                (_, meaning) => meaning,
            };
            let closeness = inner.closeness.below(steps);
            closest =
                closest.max(Some(Classified { closeness, is_listed_directly: false, meaning }));
        }
        closest
    }

    /// Whether it lists a field below this one.
    pub(crate) fn lists_below(&self, path: &[Step<'_>]) -> bool {
        let patterns = self.meanings.iter().map(|(pattern, _)| pattern);
        patterns
            .chain(self.shapes.iter().map(|(pattern, _)| pattern))
            .any(|pattern| pattern.is_below(path))
    }

    pub(crate) fn patterns_of(&self, meaning: Meaning) -> impl Iterator<Item = &FieldPattern> {
        self.meanings
            .iter()
            .filter(move |(_, listed)| *listed == meaning)
            .map(|(pattern, _)| pattern)
    }

    /// Returns the patterns of the parts that describe members, each with its shape.
    pub(crate) fn member_parts(&self) -> impl Iterator<Item = &(FieldPattern, Shape)> {
        self.shapes.iter().filter(|(_, shape)| [Shape::Members, Shape::PodTemplate].contains(shape))
    }
}

/// Adds the fields that an operator's Rust names already.
fn with_operator(mut table: UpdateTable) -> UpdateTable {
    let Some(operator) =
        DatabaseOperator::of(&table.group).filter(|operator| operator.kind == table.kind)
    else {
        return table;
    };

    let size =
        operator.settings.size.and_then(|path| FieldPattern::parse(&path.replace("[]", ".*")));
    table.meanings.extend(size.map(|pattern| (pattern, Meaning::Judged)));
    table.shapes.extend(
        FieldPattern::parse(operator.settings.members).map(|pattern| (pattern, Shape::Members)),
    );
    table
}

impl Inventory {
    /// Returns the table of a custom resource. A profile of the user comes before a shipped one.
    pub(crate) fn update_table(&self, group: &str, kind: &str) -> Option<&UpdateTable> {
        if !group.contains('.') {
            return None;
        }
        let is_of_kind = |table: &&UpdateTable| table.kind == kind && table.group == group;
        if DatabaseOperator::of(group).is_some() {
            return UpdateTable::built_in().iter().find(is_of_kind);
        }

        let profiles = self.resources.profiles.iter().chain(shipped_profiles());
        profiles.flat_map(|profile| &profile.updates).find(is_of_kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn embedded_tables_are_valid_and_have_only_known_keys() {
        let of_operators = first_document(operators::UPDATE_TABLES);
        let tables = SHARED.as_object().unwrap().values().chain(of_operators.as_array().unwrap());
        let mut known = vec!["kind", "database", "deletion", "stores", "rules"];
        known.extend(MEANINGS.map(|(key, _)| key));
        known.extend(SHAPES.map(|(key, _)| key));

        for written in tables {
            for rule in UpdateTable::read(&Field::at("", written), None).unwrap().rules {
                assert_eq!(rule.program().err(), None);
            }
            for key in written.as_object().unwrap().keys() {
                assert!(known.contains(&key.as_str()), "{key}");
            }
        }
    }

    #[test]
    fn every_built_in_operator_has_a_table() {
        for operator in DatabaseOperator::all() {
            assert!(
                Inventory::default().update_table(operator.group, operator.kind).is_some(),
                "{}",
                operator.kind
            );
        }
    }
}
