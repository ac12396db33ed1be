//! `check --base`: judges a change, so that only what it makes worse fails.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use jiff::Timestamp;

use super::merge::keep_best_informed;
use super::removals::{Revisions, finding};
use super::undeployed::Undeployed;
use super::verdicts::{CheckOutput, ClusterVerdicts, LocatedVerdict};
use super::weakened::{by_deployment, by_excludes};
use super::{Base, VerdictArgs};
use crate::admit::{Context, Ruling, admit};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::cli::commands::review::weakening;
use crate::cli::inputs::ClusterInputs;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::policies::{PolicyOverride, is_policy_kind};
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::repository::clusters::ClusterIdentity;
use crate::cli::inputs::repository::pruning::Placed;
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::report::backup_defaults::BackupPreview;
use crate::cli::terminal::columns::short_list;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, ReasonCode, Violation};

/// The base revision, and its verdicts under its own policies.
pub(super) struct Gate<'g> {
    args: &'g VerdictArgs,
    paths: Vec<String>,
    checkout: Checkout,
    objects: RepositoryObjects,
    clusters: Vec<ClusterVerdicts>,
    /// The policies that the project file named at the base, if the change may name others.
    named_policies: Option<PolicyFiles>,
    /// One time for both revisions, so that no age seems to have grown with the change.
    clock: Timestamp,
    /// How findings count that no policy asks for.
    enforcement: Enforcement,
    remarks: Vec<String>,
}

fn identities(clusters: &[ClusterVerdicts]) -> Vec<&ClusterIdentity> {
    clusters.iter().map(|cluster| &cluster.identity).collect()
}

impl<'g> Gate<'g> {
    pub(in crate::cli) fn read(
        Base { checkout, paths, policies }: Base,
        is_strict: bool,
        args: &'g VerdictArgs,
        current: &PolicyOverride,
    ) -> anyhow::Result<Self> {
        let base = &checkout.name;
        let namespace = args.inputs.default_namespace()?;
        let mut objects = checkout.read(
            &args.repository,
            &ManifestReader::with_namespace(&namespace),
            &paths,
            &args.inputs.meant.world,
        )?;
        let failures = objects.set.failures.clone();
        let mut named_policies = None;
        let clock = args.inputs.now.unwrap_or_else(Timestamp::now);
        let mut judge = || -> anyhow::Result<Vec<ClusterVerdicts>> {
            let overrides = if args.policy.iter().any(|path| path == "-") {
                current.clone()
            } else {
                PolicyOverride::read_with_added(
                    &checkout.versions_of(policies.as_ref().unwrap_or(&args.policy)),
                    &checkout.versions_of(&args.add_policy),
                )?
            };
            named_policies = policies.is_some().then(|| overrides.files.clone());
            let clusters = args.inputs.load_clusters(
                &mut objects,
                &paths,
                &args.user(),
                overrides.read_options(),
            )?;
            clusters
                .into_iter()
                .map(|mut cluster| {
                    cluster.loaded.now = clock;
                    // If they conflict, the change is still compared with them.
                    let undeployed = Undeployed::find(&cluster, &overrides).unwrap_or_default();
                    args.judge(cluster, undeployed.add_to(&overrides), None, admit)
                })
                .collect()
        };
        // The change may be the one that repairs a policy.
        let mut remarks = Vec::new();
        let mut clusters = judge().unwrap_or_else(|error| {
            remarks.push(format!(
                "warning: {base} could not be judged, so every finding counts as new: {error:#}"
            ));
            Vec::new()
        });
        keep_best_informed(&mut clusters);
        for cluster in &mut clusters {
            cluster.judged.retain(|judged| judged.verdict.passed.is_none());
        }
        objects.set.failures = failures;
        let enforcement = if is_strict { Enforcement::Deny } else { Enforcement::Warn };
        Ok(Self {
            args,
            paths,
            checkout,
            objects,
            clusters,
            named_policies,
            clock,
            enforcement,
            remarks,
        })
    }

    pub(in crate::cli::commands) fn judge(
        mut self,
        inputs: Vec<ClusterInputs>,
        mut objects: RepositoryObjects,
        overrides: &PolicyOverride,
        project_file: Option<&Path>,
    ) -> anyhow::Result<CheckOutput> {
        let own: Vec<ClusterIdentity> =
            inputs.iter().map(|cluster| cluster.identity.clone()).collect();
        let own: Vec<&ClusterIdentity> = own.iter().collect();
        let mut clusters = Vec::new();
        let mut weakened = Vec::new();
        for mut cluster in inputs {
            cluster.loaded.now = self.clock;
            let before = cluster
                .identity
                .counterparts(&own, &identities(&self.clusters))
                .first()
                .map(|position| &self.clusters[*position]);
            let undeployed = Undeployed::find(&cluster, overrides)?;
            let in_force = undeployed.add_to(overrides);
            let mut judged =
                self.args.judge(cluster, in_force, None, |context, request, now| {
                    self.judge_by_both(before, context, request, now)
                })?;
            judged.remarks.extend(undeployed.remarks());
            weakened.push(
                before
                    .map(|before| self.weakened_policies(before, &judged, overrides))
                    .unwrap_or_default(),
            );
            clusters.push(judged);
        }
        keep_best_informed(&mut clusters);
        let mut old = self.take_old_failures(&mut clusters, &objects.undeployed)?;
        let indirect = self.weakened_indirectly(&objects, &clusters[0], &weakened, project_file)?;
        for (cluster, weakened) in clusters.iter_mut().zip(weakened) {
            old.extend(self.take_old_verdicts(cluster, &own));
            cluster.judged.extend(weakened);
        }
        let mut revisions = Revisions {
            name: self.checkout.name.clone(),
            broken: self.newly_broken(&objects, &clusters[0]),
            base: std::mem::take(&mut self.objects),
            head: std::mem::take(&mut objects.placed),
            profiles: overrides.profiles().to_vec(),
            enforcement: self.enforcement,
        };
        if revisions.removes_anything() {
            revisions.head.extend(self.added_elsewhere()?);
        }
        let has_cluster = !self.args.inputs.meant.is_absent()?;
        let (of_data, failure) =
            revisions.judge(&self.clusters, &clusters, has_cluster, &mut self.remarks);
        let mut output = CheckOutput::of(clusters, objects, self.args.require_world);
        output.judged.extend(indirect.into_iter().chain(of_data));
        output.loaded.failures.extend(failure);
        output.remarks.append(&mut self.remarks);
        output.remarks.extend(crate::cli::report::footer::known_line(&self.checkout.name, &old));
        output.base = Some(self.checkout.name);
        Ok(output)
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
            unrendered.chain(failed).map(|file| self.checkout.place_of(file)).collect();
        let unrendered = objects.unrendered.iter().map(|input| &input.file);
        let failed = cluster.loaded.failures.iter().map(|failure| &failure.file);
        unrendered
            .chain(failed)
            .find(|file| !earlier.contains(&self.checkout.place_of(file)))
            .cloned()
    }

    /// Judges by the policies of the change, and by those of the base, so that a change cannot allow itself.
    fn judge_by_both(
        &self,
        before: Option<&ClusterVerdicts>,
        context: Context<'_>,
        request: &Request,
        now: Timestamp,
    ) -> Ruling {
        let mut ruling = admit(context, request, now);
        let verdict = &mut ruling.verdict;
        let is_denied = |verdict: &Verdict| verdict.decision == Decision::Deny;
        let Some(before) = before.filter(|_| {
            verdict.passed.is_none()
                && !is_denied(verdict)
                && !request.object.iter().any(is_policy_kind)
        }) else {
            return ruling;
        };
        let earlier =
            admit(Context { policies: &before.rules.set, ..context }, request, now).verdict;
        if is_denied(&earlier)
            && !before.verdicts_on(&verdict.subject).any(|judged| is_denied(&judged.verdict))
        {
            let reasons =
                short_list(earlier.enforced(Enforcement::Deny).map(Violation::reason_name));
            let mut violations = std::mem::take(&mut verdict.violations);
            violations.push(Violation {
                message: format!("the policies of {} deny it for {reasons}, and only those of this change allow it", self.checkout.name),
                remedy: "merge the change of the policy or the Exemption first, in a pull request of its own".to_owned(),
                enforcement: self.enforcement,
                ..Violation::new(ReasonCode::PolicyWeakened)
            });
            verdict.set_violations(violations);
        }
        ruling
    }

    fn weakened_indirectly(
        &self,
        objects: &RepositoryObjects,
        cluster: &ClusterVerdicts,
        reported: &[Vec<LocatedVerdict>],
        project_file: Option<&Path>,
    ) -> anyhow::Result<Vec<LocatedVerdict>> {
        let mut indirect = Vec::new();
        // A policy may only seem to be gone if an input cannot be read, which fails the check anyway.
        if cluster.loaded.failures.is_empty() {
            let base = &self.objects.placed;
            indirect = by_deployment(base, &objects.placed, reported, self.enforcement);
        }
        if let Some(file) = project_file {
            indirect.extend(by_excludes(&self.checkout, file, self.enforcement)?);
        }
        Ok(indirect)
    }

    fn weakened_policies(
        &self,
        before: &ClusterVerdicts,
        after: &ClusterVerdicts,
        overrides: &PolicyOverride,
    ) -> Vec<LocatedVerdict> {
        let mut found =
            weakening::find(before.policy_files.manifests(), after.policy_files.manifests());
        // The named policies replace the deployed ones in every later check, even if those stay.
        if let Some(named) = self.named_policies.as_ref().filter(|_| overrides.has_policies()) {
            let earlier = if named.manifests().is_empty() { &before.policy_files } else { named };
            for weakening in weakening::find(earlier.manifests(), overrides.files.manifests()) {
                let policy = weakening.policy.reference();
                if found.iter().all(|known| known.policy.reference() != policy) {
                    found.push(weakening);
                }
            }
        }
        let report = |mut weakening: weakening::Weakening<'_>| {
            self.checkout.rename(&mut weakening.source.file);
            let verdict = finding(weakening.policy, weakening.violation(self.enforcement));
            LocatedVerdict { source: weakening.source, verdict, lacks_pods: false }
        };
        found.into_iter().map(report).collect()
    }

    /// Removes the verdicts and notices that are no worse than at the base, and returns their names.
    fn take_old_verdicts(
        &self,
        cluster: &mut ClusterVerdicts,
        own: &[&ClusterIdentity],
    ) -> Vec<String> {
        let others = identities(&self.clusters);
        let mut judged = std::mem::take(&mut cluster.judged);
        let mut previews = std::mem::take(&mut cluster.previews);
        let before = |subject: &ObjectRef| {
            let positions =
                cluster.identity.counterparts_for(&subject.namespace, &subject.name, own, &others);
            positions.into_iter().map(|position| &self.clusters[position])
        };
        let is_old = |LocatedVerdict { verdict, lacks_pods, .. }: &mut LocatedVerdict| {
            let subject = &verdict.subject;
            (verdict.decision != Decision::Allow || *lacks_pods)
                && (!*lacks_pods
                    || before(subject)
                        .any(|old| old.verdicts_on(subject).any(|judged| judged.lacks_pods)))
                && verdict.violations.iter().all(|violation| {
                    before(subject).any(|old| old.has_violation(subject, violation, cluster))
                })
        };
        let name = |old: LocatedVerdict| {
            let reason =
                old.verdict.violations.first().map_or("NotEvaluated", Violation::reason_name);
            format!("{} ({reason})", old.verdict.subject)
        };
        let mut names: Vec<String> = judged.extract_if(.., is_old).map(name).collect();
        let lacked_backups = |preview: &mut BackupPreview| {
            let subject = preview.object().reference();
            let mut earlier = before(subject).flat_map(|old| &old.previews);
            preview.unprotected().is_some()
                && earlier.any(|old| {
                    old.object().reference() == subject && old.summary() == preview.summary()
                })
        };
        names.extend(
            previews
                .extract_if(.., lacked_backups)
                .map(|old| format!("{} (no backup settings)", old.object().reference())),
        );
        cluster.judged = judged;
        cluster.previews = previews;
        names
    }

    /// Removes the failures of inputs that could not be read at the base either, unless they may hide new chaos.
    fn take_old_failures(
        &self,
        clusters: &mut [ClusterVerdicts],
        undeployed: &[String],
    ) -> anyhow::Result<BTreeSet<String>> {
        if clusters[0].loaded.failures.is_empty() {
            return Ok(BTreeSet::new());
        }
        let canonical = |file: &String| Path::new(file).canonicalize().ok();
        let judged =
            clusters.iter().flat_map(|cluster| &cluster.judged).map(|judged| &judged.source.file);
        let policies = clusters
            .iter()
            .flat_map(|cluster| cluster.policy_files.manifests())
            .map(|policy| &policy.file);
        let mut understood: BTreeSet<PathBuf> =
            judged.chain(policies).chain(undeployed).filter_map(canonical).collect();
        let earlier: BTreeSet<PathBuf> = self
            .objects
            .set
            .failures
            .iter()
            .filter_map(|failure| canonical(&failure.file))
            .collect();
        understood.retain(|file| !earlier.contains(file));
        if !self.checkout.changed_chaos()?.iter().all(|file| understood.contains(file)) {
            return Ok(BTreeSet::new());
        }
        let old = clusters[0].loaded.failures.extract_if(.., |failure| {
            canonical(&failure.file).is_some_and(|file| earlier.contains(&file))
        });
        Ok(old.map(|failure| format!("{} (not judged)", failure.file)).collect())
    }

    /// Returns the objects that are new outside the checked paths. A database may have moved there.
    fn added_elsewhere(&self) -> anyhow::Result<Vec<Placed>> {
        let checked: Vec<PathBuf> =
            self.paths.iter().filter_map(|path| Path::new(path).canonicalize().ok()).collect();
        if checked.contains(&self.checkout.root) {
            return Ok(Vec::new());
        }
        let mut repository = self.args.repository.clone();
        repository.reports_gaps = true;
        let root = [self.checkout.root.display().to_string()];
        let namespace = self.args.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let world = &self.args.inputs.meant.world;
        let place = |placed: &Placed| {
            (placed.object.reference().clone(), placed.source.file.clone(), placed.part.clone())
        };
        let before: BTreeSet<_> = self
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
            self.checkout.rename(&mut placed.source.file);
            !is_checked && !before.contains(&place(placed))
        });
        Ok(added)
    }
}
