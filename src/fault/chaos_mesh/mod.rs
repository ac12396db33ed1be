//! Readers for every kind in the Chaos Mesh API group, `chaos-mesh.org`.
//!
//! `kinds` maps each experiment kind to the reader of its spec: `pods` for kinds that apply one
//! action to the selected pods, `network` and `stress` for kinds that combine several, and
//! `external` for targets that are not pods. `chaos_spec` holds the types they share, and
//! `selector` determines which pods a spec selects and how many.
//!
//! `schedule` and `workflow` embed specs of every kind. `internal` covers the objects that Chaos
//! Mesh creates to execute them. `lint` finds fields that would be dropped or changed when the
//! object is stored.

mod elsewhere;
mod internal;
mod kinds;
mod lint;
mod network;
mod pods;
mod records;
mod schedule;
pub mod selector;
mod site;
mod stress;
mod workflow;

pub(super) use elsewhere::{read_check, read_cluster, read_harmless};
pub(super) use internal::{read_http, read_io, read_network, read_node};
pub(super) use schedule::read as read_schedule;
pub(super) use workflow::{read as read_workflow, recurs};

use kinds::Kind;
use site::{Found, Site, home};

use crate::fault::{Reading, Unreadable};
use crate::object::Object;

/// Reads an object of an experiment kind.
pub(super) fn read(object: &Object) -> Reading {
    let Some(kind) = Kind::named(&object.reference().kind) else {
        return read_unknown(object);
    };
    let mut found = Found::of_one();
    let site = Site::new(kind, object.spec(), home(object))?;
    site.read(&mut found)?;
    if object.uid().is_some() {
        lint::without_namespaces(&site, &mut found);
    }
    lint::last_applied(object, &mut found);
    Ok(Some(found.experiment(object)))
}

/// Reads an unrecognized kind, which could affect anything. A kind that was only renamed is
/// rejected too, but is still evaluated under its current name.
pub(in crate::fault) fn read_unknown(object: &Object) -> Reading {
    let reference = object.reference();
    let written = format!("\"{}\" in {}", reference.kind, reference.group);
    let name = lint::current_kind(&reference.kind);
    let Some(kind) = name.and_then(Kind::named) else {
        let accepted = "a Chaos Mesh 2 kind in chaos-mesh.org/v1alpha1";
        return Err(Unreadable::new("kind", written, accepted));
    };
    let accepted = format!("{} in chaos-mesh.org/v1alpha1", kind.name);
    let renamed = Unreadable::new("kind", written, accepted);
    let mut found = Found::default();
    found.refuse(renamed.clone());
    let site = Site::new(kind, object.spec(), home(object));
    site.and_then(|site| site.read(&mut found))
        .map_err(|_| renamed)?;
    Ok(Some(found.experiment(object)))
}
