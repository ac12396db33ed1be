//! Works out which parts of a repository go into the same cluster.
//!
//! Directories are *alternatives* if they are named for environments, hold the deployers of a cluster each, or define
//! the same workload. So are the destinations of deployers. A part belongs to the alternatives that its path names, and
//! a cluster has one of each set. A part that names none is in every cluster. The deployers that one kustomization lists
//! are in one cluster, whatever their directories are called, unless they define the same workload.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::deployers::{Deployment, IN_CLUSTER};
use super::kustomization::directory;
use super::parts::{Kind, Part, Parts};
use super::recognize::is_chaos_or_policy;
use crate::base::object::{Object, ObjectRef};
use crate::gate::is_deployer;
use crate::gate::is_stand_in;
use crate::guard::deletion::may_hold_data;

/// The names of each usual environment.
const ENVIRONMENTS: [&[&str]; 6] = [
    &["dev", "development"],
    &["prod", "production", "prd"],
    &["staging", "stage", "stg"],
    &["preprod"],
    &["qa"],
    &["uat"],
];
const SHARED_DIRECTORIES: [&str; 5] = ["base", "common", "components", "flux-system", "shared"];

/// The numbers of the sets of destinations and of environments.
const DESTINATION: usize = 0;
const ENVIRONMENT: usize = 1;

/// The chosen alternative of each set.
type Choice = BTreeMap<usize, String>;

/// The parts of one cluster, each with whether it is specific to some clusters.
pub(super) struct Environment {
    pub(super) name: String,
    pub(super) parts: Vec<(usize, bool)>,
}

/// The directory names that may say which cluster a part is for.
struct Address {
    own: Vec<String>,
    /// Those of what it deploys. One cluster often deploys both `dev` and `prod`, so they count only if they conflict.
    deployed: Vec<String>,
}

/// The set of each name that is an alternative.
#[derive(Default)]
struct Alternatives {
    sets: BTreeMap<String, usize>,
    conflicting: BTreeSet<String>,
}

/// Whether two definitions of an object cannot be meant for one cluster. Namespaces and sources are often repeated.
pub(super) fn is_exclusive(object: &Object) -> bool {
    !object.reference().namespace.is_empty()
        && !object.reference().name.is_empty()
        && (object.reference().group == "apps"
            || may_hold_data(object)
            || is_deployer(object)
            || is_stand_in(object))
}

fn names(dir: &Path, roots: &[PathBuf]) -> Vec<String> {
    let relative = roots.iter().find_map(|root| dir.strip_prefix(root).ok());
    let usual_name = |name: &str| {
        ENVIRONMENTS.iter().find(|all| all.contains(&name)).map_or(name, |all| all[0]).to_owned()
    };
    relative.into_iter().flatten().map(|name| usual_name(&name.to_string_lossy())).collect()
}

impl Address {
    fn of(part: &Part, parts: &Parts, roots: &[PathBuf]) -> Self {
        let deployment = parts.deployment_of(part);
        let is_named_by_file = deployment.is_some() && directory(&part.file).ends_with("clusters");
        let own = if is_named_by_file {
            names(&part.file.with_extension(""), roots)
        } else {
            names(directory(&part.file), roots)
        };
        let deployed = deployment
            .map(|own| names(&own.source.dir.join(&own.deployer.object.reference().name), roots));
        Self { own, deployed: deployed.unwrap_or_default() }
    }

    /// Returns `NAME` if it is a deployment from `clusters/NAME`.
    fn cluster(&self) -> Option<&String> {
        let name = self.own.iter().skip_while(|name| *name != "clusters").nth(1)?;
        (!self.deployed.is_empty() && !SHARED_DIRECTORIES.contains(&name.as_str())).then_some(name)
    }
}

impl Alternatives {
    fn join(&mut self, one: &str, other: &str) {
        let known = [one, other].map(|name| self.sets.get(name).copied());
        let set = known.into_iter().flatten().min().unwrap_or(self.sets.len());
        if let Some(merged) = known.into_iter().flatten().find(|own| *own != set) {
            self.sets.values_mut().filter(|own| **own == merged).for_each(|own| *own = set);
        }
        self.sets.extend([one, other].map(|name| (name.to_owned(), set)));
    }

    /// Takes two parts that define the same object.
    fn add_conflict(&mut self, parts: [&Part; 2], [one, other]: [&Address; 2]) {
        let differing: Vec<_> =
            one.own.iter().zip(&other.own).filter(|(one, other)| one != other).collect();
        let pair = match parts.map(|part| part.kind) {
            _ if parts[0].destination != parts[1].destination => None,
            // Single files are also copied for other reasons, so their directories must mirror each other.
            [Kind::File, Kind::File]
                if differing.len() == 1
                    && one.own.len() == other.own.len()
                    && parts[0].file.file_name() == parts[1].file.file_name() =>
            {
                differing.first().copied()
            }
            [Kind::Bundle, Kind::Bundle] => differing.first().copied(),
            [Kind::Deployment(_), Kind::Deployment(_)] => {
                differing.first().copied().or_else(|| {
                    one.deployed.iter().zip(&other.deployed).find(|(one, other)| one != other)
                })
            }
            _ => None,
        };
        if let Some((one, other)) = pair {
            self.join(one, other);
            self.conflicting.extend([one.clone(), other.clone()]);
        }
    }

    fn of(chosen: &[Part], addresses: &[Address], parts: &Parts) -> Self {
        let mut all = Self::default();
        all.sets.extend(ENVIRONMENTS.map(|names| (names[0].to_owned(), ENVIRONMENT)));
        let clusters: Vec<&String> = addresses.iter().filter_map(Address::cluster).collect();
        for cluster in &clusters {
            all.join(clusters[0], cluster);
        }
        let mut defined_by = BTreeMap::<&ObjectRef, usize>::new();
        for (position, part) in chosen.iter().enumerate() {
            let objects = part.objects.iter().map(|(object, _)| &parts.manifests[*object].object);
            let exclusive = objects.filter(|object| {
                is_exclusive(object) || part.kind != Kind::File && is_chaos_or_policy(object)
            });
            let rivals: BTreeSet<usize> = exclusive
                .filter_map(|object| defined_by.insert(object.reference(), position))
                .collect();
            for rival in rivals {
                all.add_conflict([part, &chosen[rival]], [&addresses[position], &addresses[rival]]);
            }
        }
        all
    }

    /// Whether paths that are applied together name two alternatives that nothing but their names sets apart.
    fn are_mistaken_in<'n>(&self, paths: impl Iterator<Item = &'n Vec<String>>) -> bool {
        let mut by_set = BTreeMap::<usize, BTreeSet<&String>>::new();
        for path in paths {
            let with_set = |name: &'n String| Some((*self.sets.get(name)?, name));
            // The outermost directory decides.
            for (set, name) in path.iter().rev().filter_map(with_set).collect::<BTreeMap<_, _>>() {
                by_set.entry(set).or_default().insert(name);
            }
        }
        by_set.values().any(|names| {
            names.len() > 1
                && names.iter().filter(|name| self.conflicting.contains(**name)).count() < 2
        })
    }

    fn choice(&self, part: &Part, address: &Address) -> Choice {
        let with_set = |name: &String| Some((*self.sets.get(name)?, name.clone()));
        // The outermost directory decides.
        let mut choice: Choice = address.own.iter().rev().filter_map(with_set).collect();
        if choice.is_empty() {
            choice.extend(
                address
                    .deployed
                    .iter()
                    .rev()
                    .filter(|name| self.conflicting.contains(*name))
                    .filter_map(with_set),
            );
        }
        choice.extend(part.destination.clone().map(|name| (DESTINATION, name)));
        choice
    }
}

fn fits(one: &Choice, other: &Choice) -> bool {
    one.iter().all(|(set, name)| other.get(set).is_none_or(|own| own == name))
}

/// Returns the positions of the deployments whose deployers each kustomization lists, by its file.
fn listed_deployments<'p>(
    chosen: &'p [Part],
    parts: &Parts,
) -> BTreeMap<&'p Path, BTreeSet<usize>> {
    let mut tops = BTreeMap::<(&str, &ObjectRef), Vec<&Path>>::new();
    let mut by_top = BTreeMap::<&Path, Vec<usize>>::new();
    for (position, part) in chosen.iter().enumerate() {
        if let Some(Deployment { deployer, .. }) = parts.deployment_of(part) {
            let key = (deployer.file.as_str(), deployer.object.reference());
            tops.entry(key).or_default().push(&part.file);
            by_top.entry(&part.file).or_default().push(position);
        }
    }
    let mut listed = BTreeMap::<&Path, BTreeSet<usize>>::new();
    for part in chosen.iter().filter(|part| part.kind == Kind::Bundle) {
        let manifests = part.objects.iter().map(|(position, _)| &parts.manifests[*position]);
        let files = manifests.filter_map(|own| tops.get(&(&own.file, own.object.reference())));
        let positions = files.flatten().filter_map(|file| by_top.get(file)).flatten();
        listed.entry(&part.file).or_default().extend(positions);
    }
    listed
}

/// Returns the addresses of the `chosen` parts, and the alternatives among them.
fn locate(chosen: &[Part], parts: &Parts, roots: &[PathBuf]) -> (Vec<Address>, Alternatives) {
    let mut addresses: Vec<Address> =
        chosen.iter().map(|part| Address::of(part, parts, roots)).collect();
    let alternatives = Alternatives::of(chosen, &addresses, parts);
    let listed = listed_deployments(chosen, parts);
    let mut misplaced = BTreeSet::<usize>::new();
    for (file, positions) in &listed {
        let own = names(directory(file), roots);
        let paths = positions.iter().map(|position| &addresses[*position].own).chain([&own]);
        if alternatives.are_mistaken_in(paths) {
            misplaced.extend(positions);
        }
    }
    if misplaced.is_empty() {
        return (addresses, alternatives);
    }
    for position in misplaced {
        // What the kustomizations of several clusters list is in the directory above them, and so in all.
        let lists = listed.iter().filter(|(_, positions)| positions.contains(&position));
        let shared = lists.map(|(file, _)| names(directory(file), roots)).reduce(|one, other| {
            let pairs = one.into_iter().zip(other);
            pairs.take_while(|(one, other)| one == other).map(|(name, _)| name).collect()
        });
        addresses[position].own = shared.unwrap_or_default();
    }
    let alternatives = Alternatives::of(chosen, &addresses, parts);
    (addresses, alternatives)
}

/// Groups the `chosen` parts into as few clusters as hold each of them, and each part with chaos beside each part that
/// it can meet. Paths count from the first of the `roots` that they are in.
pub(super) fn group(chosen: &[Part], parts: &Parts, roots: &[PathBuf]) -> Vec<Environment> {
    let (addresses, alternatives) = locate(chosen, parts, roots);
    let mut by_choice = BTreeMap::<Choice, Vec<usize>>::new();
    for (position, (part, address)) in chosen.iter().zip(&addresses).enumerate() {
        by_choice.entry(alternatives.choice(part, address)).or_default().push(position);
    }
    let choices: Vec<(Choice, Vec<usize>)> = by_choice.into_iter().collect();
    let mut clusters_of = vec![BTreeSet::new(); choices.len()];
    let mut all = Vec::new();
    for (first, (choice, own)) in choices.iter().enumerate() {
        let mut objects = own.iter().flat_map(|part| &chosen[*part].objects);
        let has_chaos = !choice.is_empty()
            && objects.any(|(object, _)| is_chaos_or_policy(&parts.manifests[*object].object));
        for second in if has_chaos { 0..choices.len() } else { first..first + 1 } {
            if !fits(choice, &choices[second].0)
                || !clusters_of[first].is_disjoint(&clusters_of[second])
            {
                continue;
            }
            let unplaced = (0..choices.len()).filter(|other| clusters_of[*other].is_empty());
            let mut whole = Choice::new();
            let mut members = BTreeSet::new();
            for next in [first, second].into_iter().chain(unplaced).chain(0..choices.len()) {
                if fits(&choices[next].0, &whole) && members.insert(next) {
                    whole.extend(choices[next].0.clone());
                }
            }
            let mut own_parts = Vec::new();
            for member in members {
                clusters_of[member].insert(all.len());
                let (choice, positions) = &choices[member];
                own_parts.extend(positions.iter().map(|part| (*part, !choice.is_empty())));
            }
            let names: BTreeSet<String> =
                whole.into_values().filter(|name| name != IN_CLUSTER).collect();
            all.push(Environment { name: Vec::from_iter(names).join("/"), parts: own_parts });
        }
    }
    all
}
