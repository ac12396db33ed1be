//! Replaces the objects that were read with those that their deployers would apply.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::deployer_build::{self as build, Build, Built};
use super::deployers::{Deployment, listed_files};
use super::flux_settings::is_setting;
use super::kustomization::{self, identity};
use super::recognize::is_chaos_or_policy;
use super::unrendered::{NotJudged, Problem};
use super::{Scan, releases, tools};
use crate::base::object::{Object, ObjectRef};
use crate::base::yaml::{Position, Positions};
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::policies::is_policy_kind;
use crate::gate::is_deployer;
use crate::gate::is_stand_in;

/// Maximum length of a chain of deployers that change one another.
const MAX_DEPTH: usize = 6;

/// The results of kustomize and Helm, by their input.
type Builds = BTreeMap<String, Result<Vec<Built>, Problem>>;

/// The objects after one round of deploying.
#[derive(Default)]
pub(super) struct Deployed {
    /// The objects that no deployer applies.
    pub(super) loose: Vec<Manifest>,
    /// Each deployment, with those of its objects that the arguments ask for.
    pub(super) applied: Vec<(Deployment, Vec<Manifest>)>,
    not_judged: Vec<NotJudged>,
    /// The files of the deployments that ran a tool, which replaces what was reported about them.
    built_files: BTreeSet<PathBuf>,
    /// The deployers of those.
    pub(super) rendered: BTreeSet<ObjectRef>,
    /// A warning for each judged deployer whose chaos is not among the arguments.
    out_of_scope: BTreeSet<String>,
}

impl Scan<'_> {
    /// Applies the deployers that are declared anywhere in the repositories of the arguments, or
    /// without Git, in the arguments themselves.
    pub(super) fn apply_deployers(&mut self) -> Deployed {
        let elsewhere = self.read_elsewhere();
        let as_read = std::mem::take(&mut self.output.set.manifests);
        if !as_read.iter().chain(&elsewhere).any(|manifest| is_deployer(&manifest.object)) {
            return Deployed { loose: as_read, ..Deployed::default() };
        }
        let mut builds = Builds::new();
        let mut result = Deployed::default();
        let mut current = instructions(as_read.iter());
        // A deployer can patch other deployers and their settings, or fill in their variables.
        for _ in 0..MAX_DEPTH {
            result = self.deploy(self.deployments(&current, &elsewhere), &as_read, &mut builds);
            let applied = result.applied.iter().flat_map(|(_, manifests)| manifests);
            let next = instructions(result.loose.iter().chain(applied));
            if next.iter().map(|new| &new.object).eq(current.iter().map(|old| &old.object)) {
                break;
            }
            current = next;
        }
        self.not_judged.retain(|input| !result.built_files.contains(&identity(&input.path)));
        self.not_judged.append(&mut result.not_judged);
        if self.args.copied_dir.is_none() {
            self.warnings.extend(std::mem::take(&mut result.out_of_scope));
        }
        result
    }

    fn deploy(&self, all: Vec<Deployment>, as_read: &[Manifest], builds: &mut Builds) -> Deployed {
        let mut result = Deployed::default();
        let included: BTreeSet<&PathBuf> =
            all.iter().flat_map(|deployment| &deployment.included).collect();
        let mut by_dir = BTreeMap::<&Path, Vec<&Deployment>>::new();
        for deployment in &all {
            by_dir.entry(&deployment.source.dir).or_default().push(deployment);
        }

        let mut by_file = BTreeMap::<PathBuf, Vec<&Manifest>>::new();
        for manifest in as_read {
            let file = self.identity_of(&manifest.file);
            if manifest.file != "-" && included.contains(&file) {
                by_file.entry(file).or_default().push(manifest);
            } else {
                result.loose.extend(undeployed(manifest, &file, &by_dir));
            }
        }
        remove_repeated(&mut result.loose);
        self.build_all(&all, builds);
        for deployment in all {
            let deployer = &deployment.deployer;
            let mut objects = Vec::new();
            if self.is_in_scope(&deployment) {
                let top = if deployment.is_of_chart() {
                    None
                } else {
                    kustomization::find_in(&deployment.source.dir)
                };
                let files = top
                    .map_or_else(|| deployment.included.clone(), |file| self.files_read_for(&file));
                let own: Vec<&Manifest> =
                    files.iter().filter_map(|file| by_file.get(file)).flatten().copied().collect();
                objects = self.objects_of(&deployment, &own, builds, &mut result);
            } else if self.was_read(&self.identity_of(&deployer.file)) && deployment.has_chaos() {
                let dir = self.shown(&deployment.source.dir);
                result.out_of_scope.insert(format!(
                    "warning: not judged: {dir}, which {} deploys, has chaos or policies and is not among the arguments",
                    deployer.object.reference()
                ));
            }
            result.applied.push((deployment, objects));
        }
        result
    }

    /// Runs the tool of each deployment that needs one and has a file among the arguments.
    fn build_all(&self, deployments: &[Deployment], builds: &mut Builds) {
        let mut wanted = BTreeMap::new();
        for deployment in deployments {
            if !matches!(deployment.build, Ok(Build::AsRead))
                && !builds.contains_key(&build_key(deployment))
                && self.is_in_scope(deployment)
            {
                wanted.insert(build_key(deployment), deployment);
            }
        }
        let pending: Vec<&Deployment> = wanted.values().copied().collect();
        let renderer = self.renderer();
        let results = tools::in_parallel(&pending, |deployment| build::run(deployment, renderer));
        builds.extend(wanted.into_keys().zip(results));
    }

    /// Returns the rendered objects that come from the arguments, each located at its file.
    fn built_objects(
        &self,
        deployment: &Deployment,
        built: &[Built],
        own: &[&Manifest],
    ) -> Vec<Manifest> {
        let source = &deployment.source;
        let components = deployment.build.iter().flat_map(|build| build.components(source));
        let added: BTreeSet<PathBuf> = components.flat_map(|file| listed_files(&file)).collect();
        let is_wanted = |file: &PathBuf| {
            self.is_requested(file, deployment)
                || added.contains(file) && !self.filter.rejects(file, &source.root, false)
        };
        let locate = |built: &Built| {
            let object = built.object.clone();
            let same = own.iter().find(|read| read.object.reference() == object.reference());
            match (same, &built.origin) {
                (Some(&read), _) => Manifest { object, ..read.clone() },
                (None, Some(file)) => {
                    self.relocated(at(object, self.shown(file), 1), std::slice::from_ref(file))
                }
                (None, None) => at(object, deployment.deployer.file.clone(), 1),
            }
        };
        built
            .iter()
            .filter(|built| built.origin.as_ref().is_none_or(is_wanted))
            .map(locate)
            .collect()
    }

    /// Returns what a deployment applies. Its `own` objects are those that were read without it.
    fn objects_of(
        &self,
        deployment: &Deployment,
        own: &[&Manifest],
        builds: &Builds,
        result: &mut Deployed,
    ) -> Vec<Manifest> {
        let build = builds.get(&build_key(deployment));
        let mut objects = match build {
            Some(Ok(built)) => self.built_objects(deployment, built, own),
            Some(Err(problem)) => result.keep_unrendered(deployment, problem, own),
            None => own.iter().copied().cloned().collect(),
        };
        if build.is_some() {
            result.built_files.extend(deployment.included.iter().cloned());
            result.rendered.insert(deployment.deployer.object.reference().clone());
        }
        if let Ok(Build::Helm(release)) = &deployment.build {
            let chart = self.shown(&deployment.source.dir.join("Chart.yaml"));
            objects.retain(|manifest| !is_stand_in(&manifest.object));
            objects.extend(releases::named_by(Path::new(&chart), Some(release)));
        }
        let mut finished = Vec::new();
        for manifest in objects {
            match deployment.finish(&manifest.object, self.reader.namespace) {
                Ok(object) => finished.push(Manifest { object, ..manifest }),
                Err(problem) => result.report(deployment, problem, true),
            }
        }
        finished
    }
}

impl Deployed {
    /// Reports a deployment that was not rendered. Returns its objects as they were read, without the
    /// chaos: a verdict on that would not be about what is applied.
    fn keep_unrendered(
        &mut self,
        deployment: &Deployment,
        problem: &Problem,
        own: &[&Manifest],
    ) -> Vec<Manifest> {
        let has_chaos = deployment.has_chaos()
            || own.iter().any(|manifest| is_chaos_or_policy(&manifest.object));
        self.report(deployment, problem.clone(), has_chaos);
        let is_kept = |object: &Object| is_policy_kind(object) || !is_chaos_or_policy(object);
        own.iter().filter(|manifest| is_kept(&manifest.object)).copied().cloned().collect()
    }

    fn report(&mut self, deployment: &Deployment, problem: Problem, has_chaos: bool) {
        let deployer = &deployment.deployer;
        let problem = problem.about(deployer.object.reference());
        let inputs = deployment.inputs();
        NotJudged { path: deployer.file.clone().into(), problem, has_chaos, inputs }
            .add_to(&mut self.not_judged);
    }
}

/// Returns the objects that decide what is deployed.
fn instructions<'m>(manifests: impl Iterator<Item = &'m Manifest>) -> Vec<Manifest> {
    let mut all: Vec<Manifest> = manifests
        .filter(|manifest| is_deployer(&manifest.object) || is_setting(&manifest.object))
        .cloned()
        .collect();
    all.sort_by(|one, other| (&one.file, one.line).cmp(&(&other.file, other.line)));
    remove_repeated(&mut all);
    all
}

/// Returns an object that nothing deploys, in the namespaces of the innermost deployed directory that
/// holds its file. That is where a draft would go.
fn undeployed(
    manifest: &Manifest,
    file: &Path,
    by_dir: &BTreeMap<&Path, Vec<&Deployment>>,
) -> Vec<Manifest> {
    match file.ancestors().find_map(|dir| by_dir.get(dir)) {
        Some(innermost) if manifest.file != "-" => {
            let objects = innermost.iter().map(|each| each.target.place(manifest.object.clone()));
            objects.map(|object| Manifest { object, ..manifest.clone() }).collect()
        }
        Some(_) | None => vec![manifest.clone()],
    }
}

fn build_key(deployment: &Deployment) -> String {
    let Deployment { source, target, build, entries, .. } = deployment;
    format!("{:?}", (source, target, build, entries))
}

fn at(object: Object, file: String, line: usize) -> Manifest {
    Manifest { file, line, object, positions: Positions::of_scalar(Position { line, column: 1 }) }
}

/// Removes the copies that several deployers or overlays made of one object without changing it.
pub(super) fn remove_repeated(manifests: &mut Vec<Manifest>) {
    let mut seen = BTreeMap::<(String, usize, ObjectRef), Vec<Object>>::new();
    manifests.retain(|Manifest { file, line, object, .. }| {
        let same = seen.entry((file.clone(), *line, object.reference().clone())).or_default();
        // kustomize gives labels to a policy, which change nothing about it.
        let is_same = |other: &Object| {
            other == object
                || is_policy_kind(object) && other.value()["spec"] == object.value()["spec"]
        };
        let is_new = !same.iter().any(is_same);
        same.extend(is_new.then(|| object.clone()));
        is_new
    });
}
