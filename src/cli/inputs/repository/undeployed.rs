//! Finds what a repository does not deploy. That fails no gate, unless it is named on the command line, or is
//! chaos that is kept to be applied by hand.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::Scan;
use super::deployers::{ARGO, Deployment};
use super::flux_settings::is_setting;
use super::kustomization::directory;
use super::parts::{Kind, Part, Parts, Use};
use super::recognize::is_chaos_or_policy;
use super::walk::SourceIgnore;
use crate::base::object::Object;
use crate::chaos::{self, ReferencedObjects};
use crate::cli::inputs::manifest::Manifest;
use crate::gate::is_deployer;

/// Names of directories whose content is kept only to be read.
const SHELVES: [&str; 15] = [
    "archive",
    "archived",
    "archives",
    "attic",
    "deprecated",
    "disabled",
    "example",
    "examples",
    "fixtures",
    "old",
    "retired",
    "sample",
    "samples",
    "testdata",
    "unused",
];

/// Decides on the use of a file that no deployer applies.
struct Rules<'r> {
    scan: &'r Scan<'r>,
    /// Whether all deployers could be followed, and one of them deploys a directory.
    has_deployers: bool,
    /// The directories that Flux's Kustomizations deploy, each with that of the Kustomization.
    flux_dirs: BTreeMap<&'r Path, PathBuf>,
    /// The kustomizations that list Flux's Kustomizations. Flux's bootstrap applies no other file beside such a one.
    cluster_lists: BTreeSet<&'r Path>,
    /// The directories that may be deployed in a way that the repository does not show.
    uncertain_dirs: BTreeSet<&'r Path>,
    ignored: Option<SourceIgnore>,
}

fn kind_of(deployment: &Deployment) -> &str {
    &deployment.deployer.object.reference().kind
}

fn lists_flux_deployer(part: &Part, parts: &Parts) -> bool {
    let mut objects = part.objects.iter().map(|(position, _)| &parts.manifests[*position].object);
    part.kind == Kind::Bundle
        && objects.any(|object| object.is("kustomize.toolkit.fluxcd.io", "Kustomization"))
}

impl<'r> Rules<'r> {
    /// Whether a part is a file of Flux's Kustomizations that the list of its cluster leaves out.
    fn is_unlisted(&self, part: &Part, object: &Object) -> bool {
        part.kind == Kind::File
            && object.is("kustomize.toolkit.fluxcd.io", "Kustomization")
            && !self.scan.named.contains(&part.file)
            && self.cluster_lists.iter().any(|list| directory(list) == directory(&part.file))
    }

    fn new(scan: &'r Scan<'r>, parts: &'r Parts) -> Self {
        let all = parts.all.iter().filter(|part| !scan.is_shelved(&part.file));
        let deployments: Vec<_> =
            all.filter_map(|part| Some((part, parts.deployment_of(part)?))).collect();
        let of_flux =
            || deployments.iter().filter(|(_, deployment)| kind_of(deployment) == "Kustomization");
        let is_not_followed = |manifest: &Manifest| {
            let spec = &manifest.object.value()["spec"];
            is_deployer(&manifest.object)
                && (spec["path"].as_str().is_some_and(|path| path.contains("${"))
                    || spec["template"].to_string().contains("\"path\"")
                        && parts
                            .deployments
                            .iter()
                            .all(|own| own.deployer.object != manifest.object))
        };
        let unrendered = parts.deployments.iter().filter(|deployment| deployment.build.is_err());
        // Flux's bootstrap applies the whole directory that the first Kustomizations are in.
        let bootstrapped = of_flux()
            .map(|(part, _)| directory(&part.file))
            .filter(|dir| !scan.argument_dirs.iter().any(|argument| argument.starts_with(dir)));
        Self {
            scan,
            has_deployers: deployments
                .iter()
                .any(|(_, deployment)| kind_of(deployment) != "HelmRelease")
                && !parts.manifests.iter().any(is_not_followed),
            flux_dirs: of_flux()
                .map(|(_, own)| {
                    (
                        own.source.dir.as_path(),
                        directory(&scan.identity_of(&own.deployer.file)).to_owned(),
                    )
                })
                .collect(),
            cluster_lists: parts
                .all
                .iter()
                .filter(|part| lists_flux_deployer(part, parts))
                .map(|part| part.file.as_path())
                .collect(),
            uncertain_dirs: unrendered
                .map(|deployment| deployment.source.dir.as_path())
                .chain(bootstrapped)
                .collect(),
            ignored: of_flux()
                .next()
                .map(|(_, deployment)| SourceIgnore::in_repository(&deployment.source.root)),
        }
    }

    fn use_of(&self, file: &Path) -> Use {
        let is_in_flux_dir = file.ancestors().any(|dir| self.flux_dirs.contains_key(dir));
        if self.scan.named.contains(file) || file.ends_with("-") {
            Use::Applied
        } else if file.ancestors().any(|path| self.scan.commented_out.contains(path))
            || is_in_flux_dir && self.ignored.iter().any(|rules| rules.matches(file))
        {
            Use::TurnedOff
        } else if self.scan.is_shelved(file) || self.scan.test_inputs.contains(file) {
            Use::Shelved
        } else if self.has_deployers
            && (is_in_flux_dir || !file.ancestors().any(|dir| self.uncertain_dirs.contains(dir)))
        {
            Use::Unclaimed
        } else {
            Use::Applied
        }
    }

    /// Decides on an object in a file that is unclaimed.
    fn use_by_hand(&self, object: &Object, file: &Path) -> Use {
        let reference = object.reference();
        let is_left_out = |dir: &Path| {
            self.flux_dirs.get(dir).is_some_and(|of_deployer| of_deployer != directory(file))
                && !self.scan.argument_dirs.iter().any(|argument| argument == dir)
        };
        let is_kept = match reference.kind.as_str() {
            "Kustomization" if file.ancestors().any(is_left_out) => return Use::TurnedOff,
            "Kustomization" | "Namespace" | "ServiceAccount" | "AdmissionReview" => true,
            "HelmRelease" => self.flux_dirs.is_empty(),
            "Job" | "Pod" => !matches!(chaos::read(object, ReferencedObjects::NONE), Ok(None)),
            _ => {
                [ARGO, "rbac.authorization.k8s.io"].contains(&reference.group.as_str())
                    || is_setting(object)
                    || is_chaos_or_policy(object)
            }
        };
        if is_kept { Use::Applied } else { Use::Unclaimed }
    }

    /// Returns the use of each object of each part.
    fn uses(&self, parts: &Parts) -> Vec<Vec<Use>> {
        let mut of_deployers = BTreeMap::<PathBuf, Use>::new();
        let mut all = Vec::new();
        // Deployments come last.
        for part in &parts.all {
            let is_deployment = matches!(part.kind, Kind::Deployment(_));
            let whole = if is_deployment {
                of_deployers.get(&part.file).copied().unwrap_or(Use::Applied)
            } else {
                self.use_of(&part.file)
            };
            let use_of = |(position, _): &(usize, Use)| {
                let Manifest { object, file, .. } = &parts.manifests[*position];
                let own = match whole {
                    _ if self.is_unlisted(part, object) => Use::TurnedOff,
                    Use::Applied => Use::Applied,
                    _ if self.scan.named.contains(&self.scan.identity_of(file)) => Use::Applied,
                    Use::Unclaimed => self.use_by_hand(object, &part.file),
                    // An example of a deployer says nothing about the directory that it names.
                    Use::Shelved
                        if is_deployment
                            && !self.has_deployers
                            && !self.scan.is_shelved(&self.scan.identity_of(file)) =>
                    {
                        Use::Applied
                    }
                    Use::Shelved | Use::TurnedOff => whole,
                };
                if !is_deployment && is_deployer(object) {
                    let known = of_deployers.entry(self.scan.identity_of(file)).or_insert(own);
                    *known = own.min(*known);
                }
                own
            };
            all.push(part.objects.iter().map(use_of).collect());
        }
        all
    }
}

impl Scan<'_> {
    /// Only the directories below the nearest argument count.
    fn is_shelved(&self, file: &Path) -> bool {
        let below =
            self.argument_dirs.iter().filter_map(|dir| directory(file).strip_prefix(dir).ok());
        let mut names = below.min_by_key(|path| path.as_os_str().len()).into_iter().flatten();
        names.any(|name| {
            SHELVES
                .contains(&name.to_string_lossy().trim_matches(['_', '.']).to_lowercase().as_str())
        })
    }

    /// A directory of which nothing is deployed is named for what it holds. Returns each, with the use that counts as applied in it.
    fn keep_named_directories(&self, parts: &Parts, uses: &mut [Vec<Use>]) -> Vec<(&PathBuf, Use)> {
        let mut named_dirs = Vec::new();
        for dir in &self.argument_dirs {
            let inside: Vec<usize> = (0..parts.all.len())
                .filter(|position| parts.directory_of(&parts.all[*position]).starts_with(dir))
                .collect();
            let is_deployed = parts
                .deployments
                .iter()
                .any(|own| own.included.iter().any(|file| file.starts_with(dir)));
            let has_only_shelves =
                inside.iter().flat_map(|position| &uses[*position]).all(|own| *own >= Use::Shelved);
            if !is_deployed {
                let highest = if has_only_shelves { Use::Shelved } else { Use::Unclaimed };
                named_dirs.push((dir, highest));
                for position in inside {
                    uses[position]
                        .iter_mut()
                        .filter(|own| **own <= highest)
                        .for_each(|own| *own = Use::Applied);
                }
            }
        }
        named_dirs
    }

    /// Marks the objects that are not deployed, and forgets the problems of such files.
    pub(super) fn mark_undeployed(&mut self, parts: &mut Parts) {
        if self.argument_dirs.is_empty() {
            return;
        }
        let rules = Rules::new(self, parts);
        let mut uses = rules.uses(parts);
        let named_dirs = self.keep_named_directories(parts, &mut uses);
        let in_use = parts
            .all
            .iter()
            .zip(&uses)
            .filter(|(_, uses)| uses.is_empty() || uses.contains(&Use::Applied));
        let deployments = in_use.filter_map(|(part, _)| parts.deployment_of(part));
        let mut needed: BTreeSet<PathBuf> = deployments
            .flat_map(|own| {
                own.included.iter().cloned().chain([self.identity_of(&own.deployer.file)])
            })
            .collect();
        // Chaos is also applied by hand, and another tool deploys by itself.
        let unread = self.not_judged.iter().map(|input| {
            (input.path.display().to_string(), input.has_chaos || input.inputs.tool.is_some())
        });
        let unread: Vec<_> = unread
            .chain(self.output.set.failures.iter().map(|failure| (failure.file.clone(), true)))
            .collect();
        let roots = self
            .roots
            .iter()
            .filter(|root| !unread.is_empty() && rules.use_of(root) == Use::Applied);
        needed.extend(roots.flat_map(|root| self.files_read_for(root)));
        let is_unused = |(name, needs_no_deployer): &(String, bool)| {
            let file = self.identity_of(name);
            let own = rules.use_of(&file);
            own > if *needs_no_deployer { Use::Unclaimed } else { Use::Applied }
                && !needed.contains(&file)
                && !named_dirs.iter().any(|(dir, highest)| file.starts_with(dir) && own <= *highest)
        };
        let unused: BTreeSet<String> =
            unread.into_iter().filter(is_unused).map(|(name, _)| name).collect();
        self.not_judged.retain(|input| !unused.contains(&input.path.display().to_string()));
        self.output.set.failures.retain(|failure| !unused.contains(&failure.file));
        self.output.undeployed.extend(unused);
        for ((_, own), found) in
            parts.all.iter_mut().flat_map(|part| &mut part.objects).zip(uses.into_iter().flatten())
        {
            *own = found;
        }
    }
}

impl Parts {
    /// Returns the files with objects that are not applied. Those that may hold data come first.
    pub(super) fn undeployed_files(&self) -> Vec<String> {
        let with = |is_applied: bool| {
            let objects = self.all.iter().flat_map(|part| &part.objects);
            objects
                .filter(move |(_, own)| (*own == Use::Applied) == is_applied)
                .map(|(position, _)| &self.manifests[*position])
        };
        let mut left: Vec<&Manifest> = with(false).collect();
        if left.is_empty() {
            return Vec::new();
        }
        let applied: BTreeSet<_> =
            with(true).map(|manifest| (&manifest.file, manifest.line)).collect();
        left.retain(|manifest| !applied.contains(&(&manifest.file, manifest.line)));
        left.sort_by_key(|manifest| {
            !crate::guard::deletion::may_hold_data(&manifest.object)
                && !is_chaos_or_policy(&manifest.object)
        });
        let mut seen = BTreeSet::new();
        left.into_iter()
            .filter(|manifest| seen.insert(&manifest.file))
            .map(|manifest| manifest.file.clone())
            .collect()
    }
}
