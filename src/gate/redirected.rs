//! Finds a deployer that a change points at other files or at another cluster. The gate has read only this checkout,
//! so it cannot tell what then becomes of the databases and policies that the deployer has applied.

use std::collections::{BTreeMap, BTreeSet};

use super::weakened_policies::{RELAXED_BECAUSE, reason_of, with_reason};
use super::{Deployer, Finding, Placed, is_deployer};
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::{Object, short_list};
use crate::guard::deletion::may_hold_data;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// The fields that choose the source or the cluster, and whether each changes with ordinary releases too.
const FIELDS: [(&str, bool); 13] = [
    ("/url", false),
    ("/source/repoURL", false),
    ("/sources/0/repoURL", false),
    ("/sources/1/repoURL", false),
    ("/sourceRef/kind", false),
    ("/sourceRef/name", false),
    ("/kubeConfig", false),
    ("/destination/server", false),
    ("/destination/name", false),
    ("/ref", true),
    ("/source/targetRevision", true),
    ("/sources/0/targetRevision", true),
    ("/sources/1/targetRevision", true),
];

/// Returns the first of those fields that a change edits, as a pointer from the spec.
fn edited_field(old: &Object, new: &Object) -> Option<(String, bool)> {
    let is_set = old.reference().kind == "ApplicationSet";
    let prefix = if is_set { "/template/spec" } else { "" };
    let [before, after] = [old, new].map(|deployer| &deployer.value()["spec"]);

    let mut fields: Vec<(String, bool)> = FIELDS
        .iter()
        .map(|(field, is_ordinary)| (format!("{prefix}{field}"), *is_ordinary))
        .collect();

    // Generators that choose the cluster also change with each Application that is added.
    let destination = &before["template"]["spec"]["destination"];
    let is_generated = |key| destination[key].as_str().is_some_and(|text| text.contains("{{"));
    if is_generated("server") || is_generated("name") {
        fields.push(("/generators".to_owned(), true));
    }

    fields.into_iter().find(|(field, _)| before.pointer(field) != after.pointer(field))
}

fn chooses_source(object: &Object) -> bool {
    is_deployer(object) || object.is("source.toolkit.fluxcd.io", "GitRepository")
}

/// Returns the objects that a deployer applies, or that are applied from a GitRepository. Claims come last.
fn applied_through<'p>(chooser: &Placed, objects: &[&'p Placed]) -> Vec<&'p Object> {
    let deployer = Deployer::from_placed(chooser);
    let is_through_it = |other: &Deployer| match &deployer {
        Some(deployer) => {
            deployer.remote_chart().is_none()
                && other.has_object_of(deployer)
                && other.file == deployer.file
        }
        None => other.reads_from(chooser.object.reference()),
    };

    let found = objects.iter().filter(|placed| placed.deployer.as_ref().is_some_and(is_through_it));
    let mut found: Vec<&Object> = found.map(|placed| &placed.object).collect();
    found.sort_by_key(|object| (object.is("", "PersistentVolumeClaim"), object.reference()));
    found.dedup_by_key(|object| object.reference().clone());
    found
}

pub(super) fn find(base: &[Placed], head: &[Placed]) -> Vec<Finding> {
    let matters = |object: &Object| {
        object.is(GROUP, POLICY)
            || !object.reference().namespace.is_empty() && may_hold_data(object)
    };
    let at_stake: Vec<&Placed> =
        base.iter().filter(|old| old.deployer.is_some() && matters(&old.object)).collect();
    let deployers = head.iter().rev().filter(|new| chooses_source(&new.object));
    let successors: BTreeMap<_, _> =
        deployers.map(|new| ((new.object.reference(), &new.part), new)).collect();

    let mut found = Vec::new();
    let mut seen = BTreeSet::new();
    for old in base.iter().filter(|old| chooses_source(&old.object)) {
        let Some(new) = successors.get(&(old.object.reference(), &old.part)) else {
            continue;
        };
        let Some((field, is_ordinary)) = edited_field(&old.object, &new.object) else {
            continue;
        };

        let applied = applied_through(old, &at_stake);
        if applied.is_empty() {
            continue;
        }

        let violation = Violation {
            message: format!(
                "the change edits spec{}, so this checkout does not show what becomes of {}",
                field.replace('/', "."),
                short_list(applied.iter().map(|object| object.reference().to_string()))
            ),
            remedy: format!(
                "make sure that the change keeps each as it is, and give this object the annotation `{RELAXED_BECAUSE}` with a new reason"
            ).into(),
            enforcement: if is_ordinary { Enforcement::Warn } else { Enforcement::Deny },
            ..Violation::new(Reason::PolicyWeakened)
        };
        let reason = reason_of(&new.object).filter(|reason| reason_of(&old.object) != Some(reason));
        if seen.insert((&new.source.file, new.source.line)) {
            found.push(Finding::of(
                new.source.clone(),
                &new.object,
                with_reason(violation, reason),
            ));
        }
    }
    found
}
