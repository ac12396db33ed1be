//! Accounts for every field that an update changes: it is harmless, it is judged, or it is not checked.

use std::collections::BTreeSet;

use serde_json::Value;

use super::change::Affected;
use super::harm::Harm;
use crate::base::changes::{self, ChangedField, Step, describe, resolve};
use crate::base::object::{Object, short_list};
use crate::model::inventory::{DataLayout, Image, Meaning, UpdateTable, Version, by_image};

/// The lists whose first container may be the server. Others have only its helpers.
const MAIN_CONTAINERS: &str = "containers";
const OTHER_CONTAINERS: [&str; 3] = ["initContainers", "sidecarContainers", "sidecars"];

pub(super) struct Field<'a> {
    pub(super) changed: ChangedField<'a>,
    pub(super) meaning: Meaning,
    /// The number of steps of its path that have this meaning.
    pub(super) depth: usize,
}

impl<'a> Field<'a> {
    /// Returns the part of the object that the table names, which the field is in.
    pub(super) fn listed_path(&self) -> &[Step<'a>] {
        &self.changed.path[..self.depth]
    }

    pub(super) fn name(&self) -> String {
        describe(self.listed_path())
    }

    /// Leaves it to the server or to the author, under its whole path.
    pub(super) fn leave_as(&mut self, meaning: Meaning) {
        self.meaning = meaning;
        self.depth = self.changed.path.len();
    }
}

/// The changed fields of one object of a database. Whatever judges a field gives it another meaning, unless that is complete.
pub(super) struct Fields<'a> {
    pub(super) old: &'a Object,
    pub(super) new: &'a Object,
    pub(super) table: &'a UpdateTable,
    pub(super) all: Vec<Field<'a>>,
}

impl<'a> Fields<'a> {
    pub(super) fn compare(old: &'a Object, new: &'a Object, table: &'a UpdateTable) -> Self {
        let mut fields = Self { old, new, table, all: Vec::new() };
        for changed in changes::of_spec(old.value(), new.value()) {
            let field = fields.classify(changed);
            fields.all.push(field);
        }

        // An entry that comes or goes is one change, if the table lists its name.
        let is_listed_name = |field: &&Field<'a>| {
            field.listed_path().last() == Some(&Step::Field("name"))
                && [Meaning::Judged, Meaning::DataName, Meaning::Unchecked].contains(&field.meaning)
                && (field.changed.old.is_null() || field.changed.new.is_null())
                && table.classify(&field.changed.path).is_some()
        };
        let names: BTreeSet<String> =
            fields.all.iter().filter(is_listed_name).map(Field::name).collect();
        if !names.is_empty() {
            fields.all.retain(|field| {
                let path = &field.changed.path;
                let is_in_entry = (1..path.len())
                    .any(|end| names.contains(&format!("{}.name", describe(&path[..end]))));
                !is_in_entry || names.contains(&describe(path))
            });
        }
        fields
    }

    fn classify(&self, changed: ChangedField<'a>) -> Field<'a> {
        let is_empty = |value: &Value| {
            value.is_null() || value.as_object().is_some_and(serde_json::Map::is_empty)
        };
        let (meaning, depth) = match self.table.classify(&changed.path) {
            Some(found) => (found.meaning, found.closeness.steps),
            // Operators and charts write `{}` for a section that sets nothing.
            None if is_empty(changed.old) && is_empty(changed.new) => {
                (Meaning::Setting, changed.path.len())
            }
            None => (Meaning::Unchecked, self.first_difference(&changed.path)),
        };

        let mut field = Field { changed, meaning, depth };
        if let Some(meaning) = self.meaning_beside_server(&field) {
            field.meaning = meaning;
        }
        field
    }

    /// Returns the length of the shortest start of a path that only one version has, so that a new section is named once.
    fn first_difference(&self, path: &[Step<'_>]) -> usize {
        let is_one_sided = |end: &usize| {
            let is_absent = [self.old, self.new]
                .iter()
                .any(|object| resolve(object.value(), &path[..*end]).is_null());
            is_absent && !self.table.lists_below(&path[..*end])
        };
        (2..path.len()).find(is_one_sided).unwrap_or(path.len())
    }

    /// Returns the meaning of a field of a container that is not the server. It matters only if it can reach the data.
    fn meaning_beside_server(&self, field: &Field<'_>) -> Option<Meaning> {
        if ![Meaning::Version, Meaning::Mount, Meaning::Unchecked].contains(&field.meaning) {
            return None;
        }
        let path = &field.changed.path;
        let list = path.iter().position(|step| {
            step.text() == MAIN_CONTAINERS || OTHER_CONTAINERS.contains(&step.text())
        })?;
        let object = [self.new, self.old].into_iter().find(|object| {
            path.get(..list + 2).is_some_and(|entry| !resolve(object.value(), entry).is_null())
        })?;
        let container = resolve(object.value(), &path[..list + 2]);

        let is_main = path[list].text() == MAIN_CONTAINERS;
        let (is_server, reaches_data) = match DataLayout::of(object) {
            Some(layout) => {
                (is_main && layout.is_server(container), layout.shares_claim_with(container))
            }
            // An operator merges its own fields into the container of the server, which so may have no image.
            None => (
                is_main
                    && container["image"].as_str().is_none_or(|image| by_image(image).is_some()),
                !container["volumeMounts"][0].is_null(),
            ),
        };

        if is_server {
            None
        } else if reaches_data && field.meaning != Meaning::Version {
            Some(Meaning::Unchecked)
        } else {
            Some(Meaning::Setting)
        }
    }

    /// Sorts the changed versions of a database that is down. An older server is a rollback, and at worst refuses the
    /// data. A newer one may convert it for good, and nothing shows which version last worked.
    pub(super) fn sort_versions_of_a_repair(&mut self) {
        let version_in = |value| match Image::of_value(value) {
            Some(image) => image.version(),
            None => Version::of_value(value),
        };

        for field in self.with(Meaning::Version) {
            let versions = version_in(field.changed.old).zip(version_in(field.changed.new));
            let is_rollback = versions.is_some_and(|(old, new)| new <= old);
            field.meaning = if is_rollback { Meaning::Setting } else { Meaning::Unchecked };
        }
    }

    pub(super) fn has(&self, meaning: Meaning) -> bool {
        self.all.iter().any(|field| field.meaning == meaning)
    }

    pub(super) fn with(&mut self, meaning: Meaning) -> impl Iterator<Item = &mut Field<'a>> {
        self.all.iter_mut().filter(move |field| field.meaning == meaning)
    }

    /// Gives all fields of one meaning another.
    pub(super) fn replace(&mut self, meaning: Meaning, other: Meaning) {
        for field in self.with(meaning) {
            field.meaning = other;
        }
    }

    fn names(&self, is_wanted: impl Fn(Meaning) -> bool) -> Vec<String> {
        let wanted = self.all.iter().filter(|field| is_wanted(field.meaning));
        Vec::from_iter(wanted.map(Field::name).collect::<BTreeSet<_>>())
    }

    /// Returns what is left to say after the fields were judged.
    pub(super) fn finish(self, database: Option<Affected<'_>>) -> Vec<Harm> {
        let mut harms = Vec::new();

        // A field that nothing has judged, although it could have been, is a hole like any other.
        let unchecked = self.names(|meaning| meaning > Meaning::Placement);
        if !unchecked.is_empty() {
            let effect = format!(
                "changes {}, which firebreak has not checked",
                short_list(unchecked.iter().map(String::as_str))
            );
            harms.push(Harm::unchecked(unchecked, effect));
        }

        let settings =
            self.names(|meaning| [Meaning::Setting, Meaning::Placement].contains(&meaning));
        if !settings.is_empty() {
            harms.push(Harm::settings(settings));
        }

        if self.all.iter().any(|field| field.meaning != Meaning::Harmless) {
            harms.extend(database.and_then(meets_operation));
        }
        harms
    }
}

pub(super) fn meets_operation(affected: Affected<'_>) -> Option<Harm> {
    let database = affected.database;
    // While members are down, the update may be what the operation waits for.
    if database.is_repairing() || affected.is_down() {
        return None;
    }

    let effect =
        format!("changes {} while that is busy: {}", database.group, database.operation()?);
    Some(Harm::intent(effect).with_safe_way("unless this is a repair, wait until that has ended"))
}
