//! `check --base`: judges a change, so that only what it makes worse fails.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use jiff::Timestamp;

use super::base::Base;
use super::merge::keep_best_informed;
use super::old_findings::applied_more_often;
use super::removals::Revisions;
use super::verdicts::{CheckOutput, ClusterVerdicts};
use super::{CheckRun, VerdictArgs};
use crate::admit::admit;
use crate::base::object::{ObjectRef, short_list};
use crate::cli::commands::risks::{NewRisks, RiskChange};
use crate::cli::inputs::ClusterInputs;
use crate::cli::inputs::location::{InputFailure, SourceLocation};
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::repository::clusters::ClusterIdentity;
use crate::cli::inputs::repository::pruning::Placed;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::cli::report::footer;

/// The base revision, and its verdicts under its own policies.
pub(super) struct Gate<'g> {
    pub(super) run: &'g CheckRun,
    pub(super) base: Base,
    pub(super) objects: RepositoryObjects,
    /// The named policies of the base.
    pub(super) overrides: PolicyOverride,
    /// The files of the base, judged in the world of the change. What fails there too is not the change's fault.
    pub(super) clusters: Vec<ClusterVerdicts>,
    /// The world and the policies of the base, if the change gives it others.
    own_worlds: Option<Vec<ClusterVerdicts>>,
    /// The objects that the change has more deployers or overlays apply than before.
    pub(super) applied_more: BTreeSet<ObjectRef>,
    /// One time for both revisions, so that no age seems to have grown with the change.
    clock: Timestamp,
    remarks: Vec<String>,
}

pub(super) fn identities(clusters: &[ClusterVerdicts]) -> Vec<&ClusterIdentity> {
    clusters.iter().map(|cluster| &cluster.identity).collect()
}

impl<'g> Gate<'g> {
    pub(super) fn read(
        base: Base,
        run: &'g CheckRun,
        current: &PolicyOverride,
    ) -> anyhow::Result<Self> {
        let args = &run.args;
        let namespace = args.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let worlds = [args.inputs.meant.world.as_slice(), &base.world].concat();
        let mut gate = Self {
            run,
            objects: base.checkout.read(&args.repository, &reader, &base.paths, &worlds)?,
            base,
            overrides: PolicyOverride::default(),
            clusters: Vec::new(),
            own_worlds: None,
            applied_more: BTreeSet::new(),
            clock: args.inputs.now.unwrap_or_else(Timestamp::now),
            remarks: Vec::new(),
        };
        // The change may be the one that repairs a policy.
        if let Err(error) = gate.judge_base(current) {
            let name = &gate.base.checkout.name;
            gate.remarks.push(format!(
                "warning: {name} could not be judged, so every finding counts as new: {error:#}"
            ));
        }
        Ok(gate)
    }

    fn judge_base(&mut self, current: &PolicyOverride) -> anyhow::Result<()> {
        let args = &self.run.args;
        // A first project file adopts the findings that the repository has under it.
        let policies = if self.base.project.is_some() { &self.base.policies } else { &args.policy };
        self.overrides = self.base.overrides(policies, current)?;
        let mut clusters = self.judge_files(args, &self.overrides, true)?;
        keep_best_informed(&mut clusters);
        for cluster in &mut clusters {
            cluster.judged.retain(|judged| judged.verdict.passed.is_none() || judged.is_unjudged());
        }
        self.clusters = clusters;

        let world = self.base.own_world(args)?;
        if world.is_some() || *policies != self.base.policies {
            let mut own = args.clone();
            own.inputs.meant.world = world.unwrap_or(own.inputs.meant.world);
            let overrides = self.base.overrides(&self.base.policies, current)?;
            self.own_worlds = Some(self.judge_files(&own, &overrides, false)?);
        }
        Ok(())
    }

    /// Loads the files of the base. Without `has_subjects`, only their world and their policies are wanted.
    fn judge_files(
        &self,
        args: &VerdictArgs,
        overrides: &PolicyOverride,
        has_subjects: bool,
    ) -> anyhow::Result<Vec<ClusterVerdicts>> {
        let mut objects = self.objects.without_placed();
        let clusters = args.inputs.load_clusters(
            &mut objects,
            &self.base.paths,
            &args.user(),
            overrides.read_options(),
        )?;
        let judge = |mut cluster: ClusterInputs| {
            cluster.loaded.now = self.clock;
            if !has_subjects {
                cluster.loaded.subjects.clear();
            }
            args.judge(cluster, overrides, None, admit)
        };
        clusters.into_iter().map(judge).collect()
    }

    /// Returns the clusters of the base that stand for one of the change, each with its own world and policies.
    pub(super) fn worlds_of(
        &self,
        cluster: &ClusterIdentity,
        own: &[&ClusterIdentity],
    ) -> Vec<&ClusterVerdicts> {
        let worlds = self.own_worlds.as_deref().unwrap_or(&self.clusters);
        let positions = cluster.counterparts(own, &identities(worlds));
        positions.into_iter().map(|position| &worlds[position]).collect()
    }

    pub(super) fn judge(mut self, overrides: &PolicyOverride) -> anyhow::Result<CheckOutput> {
        let CheckRun { args, paths, .. } = self.run;
        let mut objects = args.inputs.read_repository(&args.repository, paths)?;
        self.applied_more = applied_more_often(&self.objects.placed, &objects.placed);
        let risks = self.new_risks(&objects, overrides)?;
        let inputs = args.inputs.load_clusters(
            &mut objects,
            paths,
            &args.user(),
            overrides.read_options(),
        )?;
        let mut clusters = self.judge_change(inputs, overrides)?;
        let own: Vec<ClusterIdentity> = identities(&clusters).into_iter().cloned().collect();
        let own: Vec<&ClusterIdentity> = own.iter().collect();
        let mut old = self.take_old_failures(&mut clusters, &objects.undeployed)?;
        let weakened = self.weakened(&clusters, &objects)?;
        for cluster in &mut clusters {
            old.extend(self.take_old_verdicts(cluster, &own));
        }
        self.remarks.extend(self.new_permissions(&objects.placed));
        let mut revisions = Revisions {
            name: self.base.checkout.name.clone(),
            broken: self.newly_broken(&objects, &clusters[0]),
            head: std::mem::take(&mut objects.placed),
            profiles: overrides.profiles().to_vec(),
            base: std::mem::take(&mut self.objects),
        };
        let unrendered = revisions.base.unrendered.clone();
        // What is still not rendered is reported once, as an input of the change.
        let place = |input: &Unrendered| self.base.checkout.place_of(&input.file);
        revisions
            .base
            .unrendered
            .retain(|old| objects.unrendered.iter().all(|new| place(new) != place(old)));
        if revisions.removes_anything() {
            revisions.head.extend(self.added_elsewhere()?);
        }
        let has_cluster = !args.inputs.meant.is_absent()?;
        let (of_data, failure) =
            revisions.judge(&self.clusters, &clusters, has_cluster, &mut self.remarks);
        let mut output = CheckOutput::of(clusters, objects);
        output.add_findings(weakened.into_iter().chain(of_data).collect());
        output.notes.extend(self.base.lag_note());
        output.loaded.failures.extend(failure);
        output.remarks.append(&mut self.remarks);
        self.report_unrendered(&unrendered, &mut output)?;
        output.remarks.extend(footer::known_line(&self.base.checkout.name, &old));
        output.remarks.extend(risks.remarks.clone());
        output.risks = Some(risks);
        output.base = Some(self.base.checkout.name);
        Ok(output)
    }

    fn judge_change(
        &self,
        inputs: Vec<ClusterInputs>,
        overrides: &PolicyOverride,
    ) -> anyhow::Result<Vec<ClusterVerdicts>> {
        let args = &self.run.args;
        let own: Vec<ClusterIdentity> =
            inputs.iter().map(|cluster| cluster.identity.clone()).collect();
        let own: Vec<&ClusterIdentity> = own.iter().collect();
        let mut clusters = Vec::new();
        for mut cluster in inputs {
            cluster.loaded.now = self.clock;
            let worlds = self.worlds_of(&cluster.identity, &own);
            clusters.push(args.judge(cluster, overrides, None, |context, request, now| {
                self.judge_by_both(&worlds, context, request, now)
            })?);
        }
        keep_best_informed(&mut clusters);
        Ok(clusters)
    }

    fn new_risks(
        &self,
        objects: &RepositoryObjects,
        overrides: &PolicyOverride,
    ) -> anyhow::Result<NewRisks> {
        let change = RiskChange {
            base: &self.base.checkout.name,
            before: (self.objects.without_placed(), &self.overrides),
            after: (objects.without_placed(), overrides),
            paths: &self.run.paths,
            accepted_risks: self.run.accepted_risks.clone(),
            now: self.clock,
        };
        NewRisks::of(change)
    }

    /// Fails on each input that the change touches and that could not be rendered. The others get one line.
    fn report_unrendered(
        &self,
        at_base: &[Unrendered],
        output: &mut CheckOutput,
    ) -> anyhow::Result<()> {
        let mut untouched = Vec::new();
        for input in &output.unrendered {
            if output.loaded.failures.iter().any(|failure| failure.file == input.file) {
                continue;
            }
            if self.base.checkout.touches(input, at_base)? {
                let message =
                    format!("the change touches this, and it was not judged: {}", input.problem);
                output
                    .loaded
                    .failures
                    .push(InputFailure::at(SourceLocation::without_line(&input.file), message));
            } else {
                untouched.push(input.file.as_str());
            }
        }
        if !untouched.is_empty() {
            output.remarks.push(format!(
                "not rendered, and untouched by the change ({}): {}; leave out --base to see why",
                untouched.len(),
                short_list(untouched)
            ));
        }
        Ok(())
    }

    /// Returns an input that only the change cannot read or render.
    fn newly_broken(
        &self,
        objects: &RepositoryObjects,
        cluster: &ClusterVerdicts,
    ) -> Option<String> {
        let unrendered = self.objects.unrendered.iter().map(|input| &input.file);
        let failed = self.objects.set.failures.iter().map(|failure| &failure.file);
        let earlier: Vec<_> =
            unrendered.chain(failed).map(|file| self.base.checkout.place_of(file)).collect();
        let unrendered = objects.unrendered.iter().map(|input| &input.file);
        let failed = cluster.loaded.failures.iter().map(|failure| &failure.file);
        unrendered
            .chain(failed)
            .find(|file| !earlier.contains(&self.base.checkout.place_of(file)))
            .cloned()
    }

    /// Returns the objects that are new outside the checked paths. A database may have moved there.
    fn added_elsewhere(&self) -> anyhow::Result<Vec<Placed>> {
        let checked: Vec<PathBuf> =
            self.base.paths.iter().filter_map(|path| Path::new(path).canonicalize().ok()).collect();
        if checked.contains(&self.base.checkout.root) {
            return Ok(Vec::new());
        }
        let mut repository = self.run.args.repository.clone();
        repository.reports_gaps = true;
        let root = [self.base.checkout.root.display().to_string()];
        let namespace = self.run.args.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let world = &self.run.args.inputs.meant.world;
        let place = |placed: &Placed| {
            (placed.object.reference().clone(), placed.source.file.clone(), placed.part.clone())
        };
        let before: BTreeSet<_> = self
            .base
            .checkout
            .read(&repository, &reader, &root, world)?
            .placed
            .iter()
            .map(place)
            .collect();
        let mut added = repository.read(&reader, &root, world)?.placed;
        added.retain_mut(|placed| {
            let is_checked =
                checked.iter().any(|path| Path::new(&placed.source.file).starts_with(path));
            self.base.checkout.rename(&mut placed.source.file);
            !is_checked && !before.contains(&place(placed))
        });
        Ok(added)
    }
}
