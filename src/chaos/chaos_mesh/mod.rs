//! Readers for every kind in the Chaos Mesh API group, `chaos-mesh.org`.
//!
//! `kinds` maps each experiment kind to the reader of its spec: `pods` for kinds that apply one
//! action to the selected pods, `network` and `stress` for kinds that combine several, and
//! `external` for targets that are not pods. `chaos_spec` holds the types they share, and
//! `selector` determines which pods a spec selects and how many.
//!
//! `schedule` and `workflow` embed specs of every kind. `internal` covers the objects that Chaos
//! Mesh creates to execute them, and `pod_rules` their state. `lint` finds fields that would be
//! dropped or changed when the object is stored.

mod external;
mod internal;
mod kinds;
mod lint;
mod network;
mod pods;
mod pod_rules;
mod records;
mod schedule;
pub mod selector;
mod chaos_spec;
mod stress;
mod workflow;

pub(super) use external::{read_check, read_cluster, read_harmless};
pub(super) use internal::{read_http, read_io, read_network, read_node};
pub(crate) use pod_rules::{POD_RULE_KINDS, PodRules};
pub(super) use schedule::read as read_schedule;
pub(super) use workflow::{read as read_workflow, recurs};

use chaos_spec::{ChaosSpec, SpecFindings, default_namespace};
use kinds::ChaosKind;

use crate::base::object::Object;
use crate::chaos::{ReadResult, Unreadable};

/// Reads an object of an experiment kind.
pub(super) fn read(object: &Object) -> ReadResult {
    let Some(kind) = ChaosKind::named(&object.reference().kind) else {
        return read_unknown(object);
    };
    let mut findings = SpecFindings::for_single_fault();
    let chaos = ChaosSpec::new(kind, object.spec(), default_namespace(object))?;
    chaos.read(&mut findings)?;
    if object.uid().is_some() {
        lint::note_missing_namespaces(&chaos, &mut findings);
    }
    lint::check_last_applied(object, &mut findings);
    Ok(Some(findings.into_experiment(object)))
}

/// Reads an unrecognized kind, which could affect anything. A kind that was only renamed is
/// rejected too, but is still evaluated under its current name.
pub(super) fn read_unknown(object: &Object) -> ReadResult {
    let reference = object.reference();
    let actual = format!("\"{}\" in {}", reference.kind, reference.group);
    let name = lint::current_kind(&reference.kind);
    let Some(kind) = name.and_then(ChaosKind::named) else {
        let accepted = "a Chaos Mesh 2 kind in chaos-mesh.org/v1alpha1";
        return Err(Unreadable::new("kind", actual, accepted));
    };
    let accepted = format!("{} in chaos-mesh.org/v1alpha1", kind.name);
    let renamed = Unreadable::new("kind", actual, accepted);
    let mut findings = SpecFindings::default();
    findings.reject(renamed.clone());
    let chaos = ChaosSpec::new(kind, object.spec(), default_namespace(object));
    chaos.and_then(|chaos| chaos.read(&mut findings)).map_err(|_| renamed)?;
    Ok(Some(findings.into_experiment(object)))
}
