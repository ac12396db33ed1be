//! Leaves out what was already wrong at the base of a change.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::gate::Gate;
use super::verdicts::ClusterVerdicts;
use crate::base::advice::Destination;
use crate::cli::report::backup_defaults::BackupPreview;
use crate::gate::{ClusterIdentity, Known};

impl Gate<'_> {
    /// Removes the verdicts and notices that are no worse than at the base, and returns the names of their objects.
    pub(super) fn take_old_verdicts(
        &self,
        known: &Known<'_>,
        cluster: &mut ClusterVerdicts,
        all: &[&ClusterIdentity],
    ) -> Vec<String> {
        let ClusterVerdicts { identity, judged, previews, loaded, .. } = cluster;
        let old = judged.extract_if(.., |new| known.has(new, (identity, &loaded.inventory), all));
        let mut names: Vec<String> = old.map(|old| old.verdict.subject.to_string()).collect();

        let of_base: Vec<&ClusterIdentity> =
            self.clusters.iter().map(|old| &old.identity).collect();
        let lacked_backups = |preview: &mut BackupPreview| {
            if preview.unprotected(Destination::CURRENT).is_none() {
                return false;
            }
            let subject = preview.object().reference();
            let positions =
                identity.counterparts_for(&subject.namespace, &subject.name, all, &of_base);
            let mut earlier =
                positions.iter().flat_map(|position| &self.clusters[*position].previews);
            earlier.any(|old| {
                old.object().reference() == subject
                    && old.unprotected(Destination::CURRENT).is_some()
                    && old.summary() == preview.summary()
            })
        };
        let old = previews.extract_if(.., lacked_backups);
        names.extend(old.map(|old| old.object().reference().to_string()));
        names
    }

    /// Removes the failures of inputs that could not be read at the base either, unless they may hide new chaos.
    pub(super) fn take_old_failures(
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
        if !self.base.checkout.changed_chaos()?.iter().all(|file| understood.contains(file)) {
            return Ok(BTreeSet::new());
        }
        let old = clusters[0].loaded.failures.extract_if(.., |failure| {
            canonical(&failure.file).is_some_and(|file| earlier.contains(&file))
        });
        Ok(old.map(|failure| failure.file).collect())
    }
}
