//! `kubectl apply` of a here-document.

use super::call::KubectlCall;
use crate::base::object::Object;
use crate::base::yaml;
use crate::chaos::shell::is_literal;
use crate::chaos::{Fault, Namespaces, ReferencedObjects};

impl KubectlCall<'_> {
    /// Returns the faults of the objects in a here-document; `None` if one is a workload or cannot be parsed.
    pub(super) fn apply(&self, text: &str) -> Option<Vec<Fault>> {
        const WORKLOAD_GROUPS: &[&str] = &["", "apps", "batch", "argoproj.io"];
        (self.file.as_deref() == Some("-") && is_literal(text)).then_some(())?;
        let mut faults = Vec::new();
        for document in yaml::read(text, yaml::MAX_DOCUMENT_BYTES) {
            let object = Object::new(document.ok()?.value).ok()?;
            let object = match &self.namespaces {
                Namespaces::Named(names) => object.in_namespace(names.first()?),
                Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { .. } => object,
            };
            let group = object.reference().group.as_str();
            // kubectl treats any object with `items` as a list, whatever its kind.
            if WORKLOAD_GROUPS.contains(&group) || object.root().get("items").is_set() {
                return None;
            }
            let read = crate::chaos::read(&object, ReferencedObjects::NONE).ok()??;
            (read.schedule.is_none() && read.refusals.is_empty()).then_some(())?;
            faults.extend(read.faults.into_iter().map(|it| Fault {
                field: self.field.to_owned(),
                duration_field: self.field.to_owned(),
                later: true,
                ..it
            }));
        }
        Some(faults)
    }
}
