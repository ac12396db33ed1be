//! What was read of a repository.

use super::clusters::Cluster;
use super::deployed;
use super::unrendered::Unrendered;
use crate::base::object::short_list;
use crate::cli::inputs::manifest::ManifestSet;
use crate::gate::Placed;

/// The objects of a repository.
#[derive(Clone, Default)]
pub(crate) struct RepositoryObjects {
    /// What was skipped or could not be read. The objects are in the clusters.
    pub(crate) set: ManifestSet,
    pub(crate) clusters: Vec<Cluster>,
    pub(crate) unrendered: Vec<Unrendered>,
    /// Each object once for each of its deployers, if that was asked for.
    pub(crate) placed: Vec<Placed>,
    /// The files that were left out, because nothing deploys them.
    pub(crate) undeployed: Vec<String>,
}

impl RepositoryObjects {
    /// Puts the objects of all clusters into one, for a verdict on another world.
    pub(crate) fn merged(mut self) -> Self {
        if self.clusters.len() > 1 {
            let deployed = self.clusters.into_iter().filter(|cluster| !cluster.identity.is_manual);
            let mut manifests = deployed.flat_map(|cluster| cluster.manifests).collect();
            deployed::remove_repeated(&mut manifests);
            self.clusters = vec![Cluster { manifests, ..Cluster::default() }];
        }
        self
    }

    /// Returns a copy that does not say which deployer applies each object.
    pub(crate) fn without_placed(&self) -> Self {
        Self {
            set: self.set.clone(),
            clusters: self.clusters.clone(),
            unrendered: self.unrendered.clone(),
            undeployed: self.undeployed.clone(),
            ..Self::default()
        }
    }

    /// Returns the files that could not be read or rendered.
    pub(crate) fn unread(&self) -> impl Iterator<Item = &str> {
        let failed = self.set.failures.iter().map(|failure| failure.file.as_str());
        failed.chain(self.unrendered.iter().map(|input| input.file.as_str()))
    }

    /// Returns the objects of all clusters together.
    pub(crate) fn into_set(self) -> ManifestSet {
        let mut merged = self.merged();
        ManifestSet { manifests: merged.clusters.pop().unwrap_or_default().manifests, ..merged.set }
    }

    /// Counts the files that are not deployed, if there are any.
    pub(crate) fn undeployed_line(&self) -> Option<String> {
        self.undeployed.first()?;
        let files = short_list(self.undeployed.iter().map(String::as_str));
        Some(format!(
            "not deployed, and so left out ({}): {files}; name a file to have it judged",
            self.undeployed.len()
        ))
    }
}
