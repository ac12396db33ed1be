//! The twin of a rehearsal: a scratch instance that also has the members and the settings of its source.
//!
//! A change reaches the twin only through the same list of allowed fields, so it cannot connect the twin to the source or
//! to an archive, whatever it says.

use serde_json::Value;

use super::fields::merged;
use super::new_database::{NewDatabase, require_unselected, selecting_objects};
use super::reason::{Ending, UNSUPPORTED};
use super::{Drill, Restore, Source, postgres};
use crate::api::experiment::restore::RestoreMethod;
use crate::base::object::Object;
use crate::operators::DatabaseOperator;

/// A parameter that arrives together with a change. A server that has it has read the new configuration.
pub(crate) const MARKER_PARAMETER: &str = "firebreak.rehearsal";

/// How an operator's scratch instance becomes a twin.
pub(crate) struct Twin {
    /// The fields of a spec of which a twin takes all, or the part that is safe.
    pub(crate) fields: &'static [&'static str],
    /// Those of them that overrule the image which the status reports for the data.
    pub(crate) image_fields: &'static [&'static str],
    /// The field that says what is restored. No change touches it.
    pub(crate) restore_field: &'static str,
    /// Takes the libraries that a change adds. Returns the merge patch for the spec of the scratch instance.
    pub(crate) settings: fn(&Restore<'_>, &[&str]) -> Value,
    /// Returns the libraries that a spec preloads.
    pub(crate) libraries: fn(&Value) -> Vec<&str>,
    /// Returns the number of members that a spec asks for.
    pub(crate) size: fn(&Value) -> u64,
    /// Whether the operator makes another member the primary when it replaces the pods of this spec.
    pub(crate) switches_over: fn(&Value) -> bool,
    /// Returns the major version that the operator takes the data of a resource to have.
    pub(crate) major_version: fn(&Object) -> Option<u64>,
    /// The label that only the pods of members have.
    pub(crate) member_label: (&'static str, &'static str),
    /// A statement that each member runs once, before the rehearsal.
    pub(crate) preparation: Option<&'static str>,
    /// Returns the merge patch for a spec that sets [`MARKER_PARAMETER`], and whatever else shows that the operator has
    /// seen a change.
    pub(crate) marker: fn() -> Value,
    /// For an operator that reports a change as seen one pass before it reports the outdated members. Returns a merge
    /// patch that changes no pod, and that the operator has seen only after that next pass.
    pub(crate) second_marker: Option<fn() -> Value>,
    /// Takes the resource, its members, and whether it has the marker. Returns what the operator has yet to do.
    pub(crate) unfinished: fn(&Object, &[&Object], bool) -> Option<Unfinished>,
}

/// Work that an operator has not finished.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Unfinished {
    InProgress(String),
    /// The operator reports that it cannot go on.
    Stuck(String),
}

impl Twin {
    /// Returns the names of the operators whose databases can have a twin.
    pub(crate) fn operators() -> Vec<&'static str> {
        let has_twin = |drill: &Drill| drill.twin.is_some();
        DatabaseOperator::all()
            .filter(|operator| operator.drill.as_ref().is_some_and(has_twin))
            .map(|operator| operator.name)
            .collect()
    }

    /// Whether a field such as `spec.resources.limits` is below one that a twin takes.
    pub(crate) fn takes(&self, field: &str) -> bool {
        field.split(['.', '[']).nth(1).is_some_and(|name| self.fields.contains(&name))
    }

    /// Returns the libraries that only the changed resource preloads.
    pub(crate) fn added_libraries<'c>(&self, original: &Value, changed: &'c Value) -> Vec<&'c str> {
        let present = (self.libraries)(&original["spec"]);
        let mut added = (self.libraries)(&changed["spec"]);
        added.retain(|library| !present.contains(library));
        added
    }

    /// Returns the original with those fields of a changed version that a twin takes.
    fn with_fields_of(&self, original: &Value, changed: &Value) -> Value {
        let mut resource = original.clone();
        for field in self.fields {
            let Some(spec) = resource["spec"].as_object_mut() else { break };
            match changed["spec"].get(field) {
                Some(value) => spec.insert((*field).to_owned(), value.clone()),
                None => spec.remove(*field),
            };
        }

        if self.image_fields.iter().any(|field| original["spec"][field] != changed["spec"][field]) {
            resource["status"] = Value::Null;
        }
        resource
    }
}

pub(super) fn build(
    restore: &Restore<'_>,
    method: RestoreMethod,
    changed: Option<&Value>,
) -> Result<NewDatabase, Ending> {
    let Some(Drill { blueprint, twin: Some(twin), replacement: Some(replacement), .. }) =
        method.drill()
    else {
        return Err(Ending::new(
            UNSUPPORTED,
            format!("{} cannot have a twin", restore.source.name),
        ));
    };

    let original = restore.source.resource;
    let resource = twin.with_fields_of(original, changed.unwrap_or(original));
    let source = Source {
        resource: &resource,
        members: restore.source.members.clone(),
        database_ports: restore.source.database_ports.clone(),
        ..restore.source
    };
    let restore = Restore { source, ..*restore };

    // The data has no jobs or subscriptions for a library that the original does not load. The rehearsal checks that.
    let added = twin.added_libraries(original, &resource);
    let mut blueprint = blueprint(&restore)?;
    blueprint.specs[0] = merged(blueprint.specs[0].take(), &(twin.settings)(&restore, &added));

    let selecting = selecting_objects(&restore, &[]);
    for labels in (replacement.pod_labels)(&restore.scratch.name(), &blueprint.specs[0], &[]) {
        require_unselected(&labels, &selecting, "the twin")?;
    }

    let mut left_out = (twin.libraries)(&original["spec"]);
    left_out.retain(|library| !postgres::is_inert(library));
    let differences = left_out
        .iter()
        .map(|library| format!("It does not load {library}, which could connect to other servers."))
        .collect();

    let manifests = restore.manifests_of(method, &blueprint)?;
    Ok(NewDatabase { manifests, companions: Vec::new(), differences })
}
