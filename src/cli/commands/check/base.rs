//! The revision that a change is compared with, and the settings that it had.

use std::path::Path;

use super::{CheckArgs, CheckRun, VerdictArgs};
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::project::Project;
use crate::cli::inputs::repository::git::{merge_base, resolve_commit};
use crate::cli::inputs::repository::revision::Checkout;

pub(super) struct Base {
    pub(super) checkout: Checkout,
    /// What to read of it.
    pub(super) paths: Vec<String>,
    /// Its project file, if it has one.
    pub(super) project: Option<Project>,
    /// The world and the policies that it would be checked with, by their names in the working tree.
    pub(super) world: Vec<String>,
    pub(super) policies: Vec<String>,
}

impl Base {
    /// Checks out the base, and takes into `run` what the change could otherwise take away from its own check.
    pub(super) fn of(
        revision: &str,
        given: &CheckArgs,
        run: &mut CheckRun,
    ) -> anyhow::Result<Self> {
        let checkout = Checkout::of(revision, &given.paths)?;
        let project = given.project.load_at(&checkout);
        let earlier = project.clone().unwrap_or_default();
        let own = &given.verdict_args;

        // A change that edits the scope of the project could hide a part of itself, so the whole project is then compared.
        let mut paths = run.paths.clone();
        let has_other_scope =
            (&earlier.paths, &earlier.policies) != (&run.project.paths, &run.project.policies);
        if project.is_some() && has_other_scope && given.paths.is_empty() {
            let dir = Some(earlier.dir.as_path()).filter(|dir| !dir.as_os_str().is_empty());
            let whole = dir.map_or(".".to_owned(), |dir| dir.display().to_string());
            paths = checkout.union(&checkout.union(&paths, &earlier.paths), &[whole]);
        }
        let is_present = |path: &&String| run.paths.contains(path) || Path::new(path).exists();
        run.paths = paths.iter().filter(is_present).cloned().collect();

        let names_cluster =
            !own.inputs.meant.world.is_empty() || !own.inputs.meant.live.is_unnamed();
        Ok(Self {
            checkout,
            paths,
            project,
            world: if names_cluster { own.inputs.meant.world.clone() } else { earlier.world },
            policies: if own.policy.is_empty() { earlier.policies } else { own.policy.clone() },
        })
    }

    /// Reads the base's version of these policies.
    pub(super) fn overrides(
        &self,
        policies: &[String],
        current: &PolicyOverride,
    ) -> anyhow::Result<PolicyOverride> {
        if policies.iter().any(|path| path == "-") {
            return Ok(current.clone());
        }
        Ok(PolicyOverride::read(&self.checkout.versions_of(policies))?.expecting_sync(true))
    }

    /// Says so if the named revision has commits that the change lacks, and by which it was not judged.
    pub(super) fn lag_note(&self) -> Option<String> {
        let name = &self.checkout.name;
        let tip = resolve_commit(name).ok()?;
        (merge_base(&tip) != tip).then(|| {
            format!("note: this branch is behind {name}, and was compared with the commit at which it left it; merge or rebase for later policies and confirmations to count")
        })
    }

    /// Returns where to read the world of the base, if it is not that of the change.
    pub(super) fn own_world(&self, args: &VerdictArgs) -> anyhow::Result<Option<Vec<String>>> {
        let changed = self.checkout.changed_files()?;
        let mut is_edited = false;
        let mut world = Vec::new();
        for path in &self.world {
            // A snapshot that is only taken in CI is the same for both revisions.
            let Some(committed) = self.checkout.place_of(path).filter(|place| place.exists())
            else {
                world.push(path.clone());
                continue;
            };
            let mut places = changed.iter().filter_map(|file| self.checkout.place_of(file));
            is_edited |= places.any(|place| place.starts_with(&committed));
            world.push(committed.display().to_string());
        }
        Ok((is_edited || self.world != args.inputs.meant.world).then_some(world))
    }
}
