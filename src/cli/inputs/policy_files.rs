//! Errors and warnings about firebreak's own resources, at their positions in files.

use std::fmt::Write as _;

use anyhow::bail;

use super::manifest::{Manifest, ManifestSet};
use super::policies::{ReadOptions, is_policy_kind};
use crate::admit::configuration::unknown_kind;
use crate::backup::{self, Defaults};
use crate::base::object::{Object, ObjectRef, Unreadable, escape_to_one_line};
use crate::gate::Located;
use crate::guard::policy::{PolicySet, profile_errors};
use crate::model::inventory::{PROFILE, is_profile};

/// The manifests of policies, Exemptions and BackupDefaults.
#[derive(Debug, Clone, Default)]
pub(crate) struct PolicyFiles(Vec<Manifest>);

impl PolicyFiles {
    /// Copies the manifests that other objects are judged by.
    pub(crate) fn of(set: &ManifestSet) -> Self {
        let policies = set.manifests.iter().filter(|it| is_policy_kind(&it.object));
        Self(policies.cloned().collect())
    }

    /// Returns those among the inputs and, if its policies are in force, in the world. Without a
    /// world, the inputs serve as one.
    ///
    /// # Errors
    /// Fails if the policies are in force and invalid.
    pub(crate) fn collect(
        inputs: &ManifestSet,
        world: Option<&ManifestSet>,
        options: ReadOptions<'_>,
    ) -> anyhow::Result<Self> {
        let mut files = Self::of(inputs);
        if options.with_policies {
            let of_world = Self::of(world.unwrap_or(inputs));
            of_world.validate_each()?;
            files.merge(of_world);
        }
        Ok(files)
    }

    /// Adds the manifests of `other`, except those that are here already.
    pub(crate) fn merge(&mut self, other: Self) {
        for manifest in other.0 {
            self.add(manifest);
        }
    }

    /// Adds a manifest, unless its object is here already.
    pub(crate) fn add(&mut self, manifest: Manifest) {
        if self.objects().all(|object| *object != manifest.object) {
            self.0.push(manifest);
        }
    }

    pub(crate) fn manifests(&self) -> &[Manifest] {
        &self.0
    }

    pub(crate) fn objects(&self) -> impl Iterator<Item = &Object> {
        self.0.iter().map(|it| &it.object)
    }

    /// Returns `file:line:column: ` for a field of an object, or an empty string if the object is
    /// not from these files.
    pub(crate) fn prefix(&self, object: &Object, field: &str) -> String {
        let manifest = self.0.iter().find(|it| it.object == *object);
        manifest.map_or_else(String::new, |it| prefix(it, field))
    }

    /// Validates each object by itself, so that duplicate names are not an error.
    ///
    /// # Errors
    /// Lists every error of every object.
    pub(crate) fn validate_each(&self) -> anyhow::Result<()> {
        report(self.own_errors())
    }

    /// Validates objects that are in force together.
    ///
    /// # Errors
    /// Lists every error of every object, and the conflicts between them.
    pub(crate) fn validate(&self) -> anyhow::Result<()> {
        let mut errors = self.own_errors();
        for (object, problem) in compile_errors(&self.objects().collect::<Vec<_>>()) {
            // Of two objects that conflict, the later one is rejected.
            let index = self.0.iter().rposition(|it| *it.object.reference() == object);
            if errors.iter().all(|(_, _, other)| *other != problem) {
                errors.extend(index.and_then(|it| Some((it, self.0.get(it)?, problem))));
            }
        }
        report(errors)
    }

    fn own_errors(&self) -> Vec<LocatedError<'_>> {
        let mut errors = Vec::new();
        for (index, manifest) in self.0.iter().enumerate() {
            let problems = compile_errors(&[&manifest.object]).into_iter();
            let problems = problems.map(|(_, problem)| problem);
            let problems = problems.chain(unknown_kind(&manifest.object));
            errors.extend(problems.map(|problem| (index, manifest, problem)));
        }
        errors
    }
}

pub(crate) fn located(manifests: &[Manifest]) -> Vec<Located<'_>> {
    manifests.iter().map(|manifest| (&manifest.object, manifest.into())).collect()
}

/// Returns the DatabaseProfiles among these manifests.
///
/// # Errors
/// Lists every error of every profile.
pub(crate) fn valid_profiles(set: &ManifestSet) -> anyhow::Result<Vec<Object>> {
    let profiles = set.manifests.iter().filter(|it| is_profile(&it.object));
    let errors = profiles.clone().enumerate().flat_map(|(index, manifest)| {
        let problems = profile_errors(&manifest.object).into_iter();
        problems.map(move |problem| (index, manifest, problem))
    });
    report(errors.collect())?;
    Ok(profiles.map(|it| it.object.clone()).collect())
}

/// An error, with its manifest and the index of that manifest.
type LocatedError<'m> = (usize, &'m Manifest, Unreadable);

fn prefix(manifest: &Manifest, field: &str) -> String {
    let position = manifest.positions.locate(field);
    format!("{}:{position}: ", escape_to_one_line(&manifest.file))
}

fn compile_errors(objects: &[&Object]) -> Vec<(ObjectRef, Unreadable)> {
    let policies = PolicySet::compile(objects.iter().copied()).err();
    let policies = policies.into_iter().flatten();
    let (_, defaults) = Defaults::compile_lenient(objects.iter().copied());
    let defaults = defaults.into_iter().map(|it| (it.object, it.problem));
    let policies = policies.map(|it| (it.object, it.problem));
    policies.chain(defaults).collect()
}

/// Fails with one line for each error, in the order of the files.
fn report(mut errors: Vec<LocatedError<'_>>) -> anyhow::Result<()> {
    if errors.is_empty() {
        return Ok(());
    }
    errors.sort_by_key(|(index, it, problem)| (*index, it.positions.locate(&problem.field)));
    let are_all = |kind: &str| errors.iter().all(|it| it.1.object.reference().kind == kind);
    let kind = [backup::KIND, PROFILE].into_iter().find(|it| are_all(it));
    let mut text = format!("invalid {}:", kind.unwrap_or("policy"));
    for (_, manifest, problem) in &errors {
        let object = escape_to_one_line(&manifest.object.reference().to_string());
        let message = problem.to_string().replace('\n', "\n    ");
        let prefix = prefix(manifest, &problem.field);
        let _ = write!(text, "\n  {prefix}{object}: {message}");
    }
    bail!(text)
}
