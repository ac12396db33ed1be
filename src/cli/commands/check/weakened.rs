//! Finds what a change weakens: a policy, the installation, the world or the project file. Each later
//! change would be judged by the result, so an edit counts unless it is known to allow no more.

use std::collections::BTreeSet;

use super::gate::{Gate, identities};
use super::removals::finding;
use super::verdicts::{ClusterVerdicts, LocatedVerdict};
use super::{redirected, weakened_installation, weakened_world};
use crate::api::policy::{GROUP, POLICY};
use crate::cli::commands::review::weakening::{
    self, Located, WeakenedPolicy, located, with_reason,
};
use crate::cli::inputs::location::SourceLocation;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::policy_candidates::{PolicySource, as_enforced};
use crate::cli::inputs::repository::RepositoryObjects;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// Returns the policies and Exemptions that apply in a cluster, each at its file if it has one.
fn applied<'c>(cluster: &'c ClusterVerdicts, elsewhere: &SourceLocation) -> Vec<Located<'c>> {
    let locate = |object: &'c crate::base::object::Object| {
        let mut manifests = cluster.policy_files.manifests().iter();
        let manifest = manifests
            .find(|manifest| manifest.object.value()["metadata"] == object.value()["metadata"]);
        (object, manifest.map_or_else(|| elsewhere.clone(), SourceLocation::from))
    };
    cluster.selection.applied().map(|candidate| locate(&candidate.object)).collect()
}

/// Compares the drafts of the built-in policies as if they were enforced. Otherwise one could be relaxed in Audit
/// mode and then enforced, and the cluster would allow more than the gate without anyone giving a reason.
fn of_drafts(
    before: &ClusterVerdicts,
    after: &ClusterVerdicts,
) -> anyhow::Result<Vec<WeakenedPolicy>> {
    let enforced = |cluster: &ClusterVerdicts| -> anyhow::Result<Vec<Manifest>> {
        let mut drafts = Vec::new();
        for manifest in cluster.written.manifests() {
            let object = &manifest.object;
            if object.is(GROUP, POLICY)
                && after.selection.unrelaxed.contains(&object.reference().name)
            {
                drafts.push(Manifest { object: as_enforced(object)?, ..manifest.clone() });
            }
        }
        Ok(drafts)
    };
    let new = enforced(after)?;
    if new.is_empty() {
        // The laxer policy is in the snapshot, which is compared apart.
        return Ok(Vec::new());
    }
    Ok(weakening::find(&located(&enforced(before)?), &located(&new)))
}

impl Gate<'_> {
    /// Returns the place for a finding that has no file of its own.
    pub(super) fn project_location(&self) -> SourceLocation {
        let file = self.run.project.file.as_ref().or(self
            .base
            .project
            .as_ref()
            .and_then(|project| project.file.as_ref()));
        match file {
            Some(file) => SourceLocation { file: file.display().to_string(), line: 1 },
            None => SourceLocation::without_line("."),
        }
    }

    pub(super) fn weakened(
        &self,
        clusters: &[ClusterVerdicts],
        objects: &RepositoryObjects,
    ) -> anyhow::Result<Vec<LocatedVerdict>> {
        let own = identities(clusters);
        let mut pairs = Vec::new();
        for (position, cluster) in clusters.iter().enumerate() {
            // Variants of one cluster have one name, and keep their order.
            let variant = own[..position].iter().filter(|other| {
                other.name == cluster.identity.name && other.is_manual == cluster.identity.is_manual
            });
            let worlds = self.worlds_of(&cluster.identity, &own);
            pairs.extend(
                worlds.get(variant.count()).or(worlds.first()).map(|before| (*before, cluster)),
            );
        }
        // A policy may only seem to be gone if an input cannot be read, which fails the check anyway.
        let is_complete = clusters[0].loaded.failures.is_empty();

        let mut policies = Vec::new();
        for (before, after) in &pairs {
            let [old, new] = [before, after].map(|cluster| located(cluster.written.manifests()));
            policies.extend(weakening::find(&old, &new));
        }
        if is_complete {
            policies.extend(weakening::as_deployed(&self.objects.placed, &objects.placed));
        }
        for (before, after) in &pairs {
            policies.extend(self.of_applied(before, after));
            policies.extend(of_drafts(before, after)?);
        }
        let mut names = BTreeSet::new();
        policies.retain(|policy| names.insert((policy.name().to_owned(), policy.reason.clone())));
        let report = |mut policy: WeakenedPolicy| {
            self.base.checkout.rename(&mut policy.source.file);
            let verdict = finding(&policy.policy, policy.violation(Enforcement::Deny));
            LocatedVerdict::at(policy.source, verdict)
        };
        let mut found: Vec<LocatedVerdict> = policies.into_iter().map(report).collect();

        if is_complete {
            found.extend(weakened_installation::find(&self.objects.placed, &objects.placed));
            found.extend(weakened_world::find(self, &pairs, &objects.placed)?);
        }
        found.extend(redirected::find(&self.objects.placed, &objects.placed));
        found.extend(self.without_readable_base(clusters));
        found.extend(self.wider_exemptions(clusters));
        found.extend(self.weakened_project()?);
        self.apply_project_reason(&mut found);
        if let Some(hidden) = self.hidden_changes()? {
            found.retain(|other| other.verdict.subject != hidden.verdict.subject);
            found.push(hidden);
        }
        Ok(found)
    }

    /// Reports the policies in files that cannot be read at the base. Nothing shows that they are as strict as before.
    fn without_readable_base(&self, clusters: &[ClusterVerdicts]) -> Vec<LocatedVerdict> {
        let failed = self.objects.set.failures.iter().map(|failure| &failure.file);
        let unrendered = self.objects.unrendered.iter().map(|input| &input.file);
        let mut unread_files: BTreeSet<&String> = failed.chain(unrendered).collect();

        let mut found = Vec::new();
        for manifest in clusters.iter().flat_map(|cluster| cluster.written.manifests()) {
            let mut source = SourceLocation::from(manifest);
            self.base.checkout.rename(&mut source.file);
            // One finding for each file is enough, however many policies and clusters it has.
            if !manifest.object.is(GROUP, POLICY) || !unread_files.remove(&source.file) {
                continue;
            }

            let violation = Violation {
                message: "its file cannot be read at the base, so the change is not known to keep the policy as strict".to_owned(),
                remedy: "if that is meant, give .firebreak.yaml a new reason, as `relaxedBecause: REASON`".into(),
                enforcement: Enforcement::Deny,
                ..Violation::new(Reason::PolicyWeakened)
            };
            found.push(LocatedVerdict::at(source, finding(&manifest.object, violation)));
        }
        found
    }

    /// Compares the policies that apply, with those of the snapshot and the built-in ones.
    fn of_applied(&self, before: &ClusterVerdicts, after: &ClusterVerdicts) -> Vec<WeakenedPolicy> {
        let elsewhere = self.project_location();
        let mut found = weakening::find(&applied(before, &elsewhere), &applied(after, &elsewhere));
        for weakened in &mut found {
            let source = before
                .selection
                .applied()
                .find(|old| old.object == weakened.policy)
                .map(|old| old.source);
            weakened.fate = match source {
                Some(PolicySource::BuiltIn) => "is built in, and no longer applies",
                Some(PolicySource::Cluster) => "of the snapshot no longer applies",
                Some(PolicySource::Named | PolicySource::Repository) | None => "no longer applies",
            };
        }
        found
    }

    /// A new reason in the project file covers every weakening of the change.
    fn apply_project_reason(&self, found: &mut [LocatedVerdict]) {
        let earlier =
            self.base.project.as_ref().and_then(|project| project.relaxed_because.as_deref());
        let Some(reason) =
            self.run.project.relaxed_because.as_deref().filter(|reason| Some(*reason) != earlier)
        else {
            return;
        };
        for judged in found {
            let violations = std::mem::take(&mut judged.verdict.violations).into_iter();
            // One that has a reason of its own has no remedy left.
            let explained = violations.map(|violation| {
                if violation.remedy.is_empty() {
                    violation
                } else {
                    with_reason(violation, Some(reason))
                }
            });
            judged.verdict.set_violations(explained.collect());
        }
    }
}
