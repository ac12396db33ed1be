//! Selects the policies to judge with: those given as arguments, those of the cluster, or the
//! built-in default.

use anyhow::{Context as _, anyhow, bail};

use super::DEFAULT_POLICIES;
use super::manifest::{Reader, Reading};
use crate::backup::{self, Defaults};
use crate::cli::report::PolicyOrigin;
use crate::object::Object;
use crate::policy::PolicySet;
use crate::policy::spec::GROUP;

/// The firebreak kinds that other objects are judged by.
const RULES: [&str; 3] = ["BackupDefaults", "BlastRadiusPolicy", "Exemption"];
/// All other firebreak kinds.
const OTHERS: [&str; 4] = [
    "BlastLedger",
    "EmergencyStop",
    "ExperimentRun",
    "SanctionedExperiment",
];

/// Policies and Exemptions of a world.
#[derive(Debug, Default)]
pub struct Permitted {
    /// The objects found in the world.
    pub found: Vec<Object>,
    /// Reason why the policies could not be listed, if so.
    pub untold: Option<String>,
}

impl Permitted {
    /// Validates the objects, even if others override them. Each is compiled separately, so
    /// duplicate names, such as from several clusters, are not an error.
    ///
    /// # Errors
    /// Returns all problems of the first invalid object.
    pub fn must_be_usable(&self) -> anyhow::Result<()> {
        for object in self.found.chunks(1) {
            compile(object)?;
            compiled_defaults(object)?;
        }
        Ok(())
    }
}

/// Policies and BackupDefaults given as arguments, which override those of the cluster.
#[derive(Default)]
pub struct Instead {
    /// Policies and Exemptions.
    set: PolicySet,
    /// BackupDefaults, or `None` if no paths were given.
    defaults: Option<Vec<Object>>,
}

impl Instead {
    /// Reads the objects at these paths.
    ///
    /// # Errors
    /// Fails if an input cannot be read or does not compile, listing every problem. Also fails if
    /// the paths contain neither policies nor BackupDefaults, because nothing would be protected.
    pub fn read(paths: &[String]) -> anyhow::Result<Self> {
        if paths.is_empty() {
            return Ok(Self::default());
        }
        let objects = whole(Reader::default().read(paths, &mut std::io::stdin().lock()))?;
        let (set, defaults) = (compile(&objects)?, backup_defaults(&objects));
        if set.is_empty() && defaults.is_empty() {
            bail!(
                "no BlastRadiusPolicy in {}, expected at least one",
                paths.join(", ")
            );
        }
        Ok(Self {
            set,
            defaults: Some(defaults),
        })
    }

    /// Whether there is at least one policy. With only BackupDefaults, the policies of the cluster
    /// stay in force.
    #[must_use]
    pub fn has_policies(&self) -> bool {
        !self.set.is_empty()
    }
}

/// The policies to judge with, and their origin.
pub struct Rules {
    /// The policies.
    pub set: PolicySet,
    /// Origin of the policies.
    pub origin: PolicyOrigin,
    /// The BackupDefaults in force.
    pub defaults: Vec<Object>,
}

impl Rules {
    /// Selects the given policies, or else those of the world, or else the built-in default. If the
    /// policies of a live cluster cannot be listed, the resulting set permits nothing. Exemptions
    /// of the world also apply to the built-in default.
    ///
    /// # Errors
    /// Fails if an object of the world does not compile, listing every problem.
    pub fn choose(instead: Instead, permitted: Permitted) -> anyhow::Result<Self> {
        if instead.has_policies() {
            return Ok(Self {
                set: instead.set,
                origin: PolicyOrigin::Given,
                defaults: instead.defaults.unwrap_or_default(),
            });
        }
        let Permitted { found, untold } = permitted;
        let defaults = instead.defaults;
        let defaults = defaults.unwrap_or_else(|| backup_defaults(&found));
        let set = match untold {
            Some(why) => PolicySet::unknown(&why),
            None => compile(&found)?,
        };
        if !set.is_empty() {
            let origin = PolicyOrigin::World;
            return Ok(Self {
                set,
                origin,
                defaults,
            });
        }
        let shipped = Reader::default().read_text("policies/default.yaml", DEFAULT_POLICIES);
        let mut objects = whole(shipped)?;
        objects.extend(found);
        Ok(Self {
            set: compile(&objects)?,
            origin: PolicyOrigin::Shipped,
            defaults,
        })
    }

    /// Compiles the BackupDefaults.
    ///
    /// # Errors
    /// Fails if one does not compile, listing every problem.
    pub fn backup_defaults(&self) -> anyhow::Result<Defaults> {
        compiled_defaults(&self.defaults)
    }
}

fn compiled_defaults(objects: &[Object]) -> anyhow::Result<Defaults> {
    let defaults = Defaults::compile(objects);
    defaults.map_err(|problems| listed("invalid BackupDefaults", &problems))
}

fn backup_defaults(objects: &[Object]) -> Vec<Object> {
    let all = objects.iter().filter(|it| it.is(GROUP, backup::KIND));
    all.cloned().collect()
}

fn whole(reading: Reading) -> anyhow::Result<Vec<Object>> {
    let reading = reading.whole().context("failed to read policy")?;
    let manifests = reading.manifests.into_iter();
    Ok(manifests.map(|manifest| manifest.object).collect())
}

/// Whether other objects are judged by this one. An unknown kind in firebreak's API group is
/// assumed to be meant as a policy.
#[must_use]
pub fn is_rule(object: &Object) -> bool {
    let it = object.reference();
    it.group == GROUP && !OTHERS.contains(&it.kind.as_str())
}

fn compile(objects: &[Object]) -> anyhow::Result<PolicySet> {
    let unknown = objects.iter().filter(|it| is_rule(it));
    let unknown = unknown.map(Object::reference);
    let unknown = unknown.filter(|it| !RULES.contains(&it.kind.as_str()));
    let expected = RULES.join(", ");
    let unknown = unknown.map(|it| format!("{it}: unknown kind, expected {expected}"));
    let unknown: Vec<String> = unknown.collect();
    if !unknown.is_empty() {
        return Err(listed("invalid policy", &unknown));
    }
    PolicySet::compile(objects).map_err(|problems| listed("invalid policy", &problems))
}

/// Builds an error from a summary, followed by one line per problem.
fn listed(what: &str, problems: &[impl ToString]) -> anyhow::Error {
    let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
    anyhow!("{what}:\n  {}", lines.join("\n  "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_ours_is_known() {
        let defined = crate::run::crds().into_iter();
        let mut defined: Vec<String> = defined.map(|it| it.spec.names.kind).collect();
        let mut known = [&RULES[..], &OTHERS[..]].concat();
        defined.sort_unstable();
        known.sort_unstable();
        assert_eq!(defined, known);
    }
}
