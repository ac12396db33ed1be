//! `check --base`: reads both sides of a change, and hands their worlds to the gate.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use jiff::Timestamp;

use super::base::Base;
use super::merge::keep_best_informed;
use super::verdicts::{CheckOutput, ClusterVerdicts};
use super::{CheckRun, VerdictArgs};
use crate::admit::admit;
use crate::base::source::SourceLocation;
use crate::cli::commands::risks::{NewRisks, RiskChange};
use crate::cli::inputs::ClusterInputs;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_candidates::Candidate;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::report::footer;
use crate::gate::{
    self, AppliedPolicy, ClusterIdentity, Commit, Judgement, Known, Placed, PolicyDocuments,
    Revision, World,
};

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
    /// One time for both revisions, so that no age seems to have grown with the change.
    clock: Timestamp,
    remarks: Vec<String>,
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

    /// Returns a cluster as the gate takes it.
    fn world<'w>(&self, cluster: &'w ClusterVerdicts) -> World<'w> {
        let locate = |manifest: &Manifest| {
            let mut source = SourceLocation::from(manifest);
            self.base.checkout.rename(&mut source.file);
            source
        };
        let applied = |candidate: &'w Candidate| {
            let metadata = &candidate.object.value()["metadata"];
            let mut manifests = cluster.policy_files.manifests().iter();
            let manifest =
                manifests.find(|manifest| manifest.object.value()["metadata"] == *metadata);
            let source = manifest.map_or_else(|| self.project_location(), locate);
            AppliedPolicy { located: (&candidate.object, source), source: candidate.source }
        };

        let written = cluster.written.manifests().iter();
        World {
            identity: &cluster.identity,
            inventory: &cluster.loaded.inventory,
            declared: cluster.declared.as_ref(),
            policies: &cluster.rules.set,
            documents: PolicyDocuments {
                applied: cluster.selection.applied().map(applied).collect(),
                written: written.map(|manifest| (&manifest.object, locate(manifest))).collect(),
            },
            verdicts: &cluster.judged,
            now: cluster.loaded.now,
        }
    }

    fn worlds<'w>(&self, clusters: &'w [ClusterVerdicts]) -> Vec<World<'w>> {
        clusters.iter().map(|cluster| self.world(cluster)).collect()
    }

    fn base_revision(&self) -> Revision<'_> {
        Revision {
            name: &self.base.checkout.name,
            objects: &self.objects.placed,
            worlds: self.worlds(&self.clusters),
            own_worlds: self.own_worlds.as_deref().map(|clusters| self.worlds(clusters)),
            unread: self.objects.unread().collect(),
            has_snapshot: !self.base.world.is_empty(),
            reason: self
                .base
                .project
                .as_ref()
                .and_then(|project| project.relaxed_because.as_deref()),
        }
    }

    pub(super) fn judge(self, overrides: &PolicyOverride) -> anyhow::Result<CheckOutput> {
        let CheckRun { args, paths, .. } = self.run;
        let mut objects = args.inputs.read_repository(&args.repository, paths)?;
        let risks = self.new_risks(&objects, overrides)?;
        let options = overrides.read_options();
        let inputs = args.inputs.load_clusters(&mut objects, paths, &args.user(), options)?;

        let before = self.base_revision();
        let known = Known::new(&before, &objects.placed);
        let identities: Vec<ClusterIdentity> =
            inputs.iter().map(|cluster| cluster.identity.clone()).collect();
        let identities: Vec<&ClusterIdentity> = identities.iter().collect();
        let mut clusters = self.judge_objects(inputs, overrides, &known, &identities)?;
        let mut old = self.take_old_failures(&mut clusters, &objects.undeployed)?;
        for cluster in &mut clusters {
            old.extend(self.take_old_verdicts(&known, cluster, &identities));
        }

        let (judgement, doubt) = self.compare(&before, &objects, &clusters, overrides)?;
        let mut output = CheckOutput::of(clusters, objects);
        output.add_findings(judgement.findings);
        for (file, message) in judgement.unjudged {
            let failures = &mut output.loaded.failures;
            if failures.iter().all(|failure| failure.file != file) {
                failures.push(InputFailure::at(SourceLocation::without_line(&file), message));
            }
        }
        // This comes last, or it would hide why its file cannot be rendered.
        output.loaded.failures.extend(doubt);

        let name = &self.base.checkout.name;
        output.notes.extend(self.base.lag_note());
        output.remarks.extend(self.remarks.iter().cloned());
        output.remarks.extend(footer::known_line(name, old.len()));
        output.remarks.extend(risks.remarks.clone());
        output.remarks.extend(judgement.remarks);
        output.risks = Some(risks);
        output.base = Some(name.clone());
        Ok(output)
    }

    /// Judges each object of the change by itself, in its own world and in that of the base.
    fn judge_objects(
        &self,
        inputs: Vec<ClusterInputs>,
        overrides: &PolicyOverride,
        known: &Known<'_>,
        identities: &[&ClusterIdentity],
    ) -> anyhow::Result<Vec<ClusterVerdicts>> {
        let mut clusters = Vec::new();
        for mut cluster in inputs {
            cluster.loaded.now = self.clock;
            let worlds = known.worlds_of(&cluster.identity, identities);
            clusters.push(self.run.args.judge(
                cluster,
                overrides,
                None,
                |context, request, now| known.judge_by_both(&worlds, context, request, now),
            )?);
        }
        keep_best_informed(&mut clusters);
        Ok(clusters)
    }

    /// Returns what the gate finds, and the input that keeps it from knowing more.
    fn compare(
        &self,
        before: &Revision<'_>,
        objects: &RepositoryObjects,
        clusters: &[ClusterVerdicts],
        overrides: &PolicyOverride,
    ) -> anyhow::Result<(Judgement, Option<InputFailure>)> {
        let cluster = &self.run.args.inputs.meant;
        let failures = &clusters[0].loaded.failures;
        let broken = self.newly_broken(objects, failures);

        let mut unread: Vec<String> =
            objects.unrendered.iter().map(|input| input.file.clone()).collect();
        for file in &mut unread {
            self.base.checkout.rename(file);
        }

        let after = Revision {
            name: "the change",
            objects: &objects.placed,
            worlds: self.worlds(clusters),
            own_worlds: None,
            unread: unread.iter().map(String::as_str).collect(),
            has_snapshot: !cluster.world.is_empty(),
            reason: self.run.project.relaxed_because.as_deref(),
        };
        let mut judgement = gate::judge(&Commit {
            before,
            after: &after,
            added_elsewhere: &self.added_elsewhere(&objects.placed)?,
            profiles: overrides.profiles(),
            has_cluster: !cluster.is_absent()?,
            is_rendered: self.base.checkout.is_rendered(),
            has_failures: !failures.is_empty(),
            broken,
            project_file: self.project_location(),
            project: self.project_edit()?,
            unread_inputs: &self.unread_inputs(objects)?,
        });

        let doubt = broken.zip(judgement.doubt.take()).map(|(file, doubt)| {
            InputFailure::at(SourceLocation { file: file.to_owned(), line: 1 }, doubt)
        });
        Ok((judgement, doubt))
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

    /// Returns the objects that are new outside the checked paths. A database may have moved there.
    fn added_elsewhere(&self, head: &[Placed]) -> anyhow::Result<Vec<Placed>> {
        let checked: Vec<PathBuf> =
            self.base.paths.iter().filter_map(|path| Path::new(path).canonicalize().ok()).collect();
        if checked.contains(&self.base.checkout.root)
            || !self.base.checkout.is_of_commit()
            || !gate::removes_anything(&self.objects.placed, head)
        {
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
