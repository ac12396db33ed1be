//! The policies that objects are judged by: those given, those of the cluster, or the shipped default.

use anyhow::{Context as _, anyhow, bail};

use super::DEFAULT_POLICIES;
use super::manifest::{Reader, Reading};
use crate::backup::{self, Defaults};
use crate::cli::report::PolicyOrigin;
use crate::object::Object;
use crate::policy::PolicySet;
use crate::policy::spec::GROUP;

/// The kinds of ours by which others are judged.
const RULES: [&str; 3] = ["BackupDefaults", "BlastRadiusPolicy", "Exemption"];
/// All other kinds of ours.
const OTHERS: [&str; 4] = [
    "BlastLedger",
    "EmergencyStop",
    "ExperimentRun",
    "SanctionedExperiment",
];

/// Policies and exemptions of a world.
#[derive(Debug, Default)]
pub struct Permitted {
    /// What was found.
    pub found: Vec<Object>,
    /// Why they are not known, where they are not.
    pub untold: Option<String>,
}

impl Permitted {
    /// Refuses what cannot be used, also where others are in force in its place. Each counts alone: of several with one
    /// name, as of several clusters, none is wrong for that.
    ///
    /// # Errors
    /// All that is wrong with the first of them.
    pub fn must_be_usable(&self) -> anyhow::Result<()> {
        for object in self.found.chunks(1) {
            compile(object)?;
            compiled_defaults(object)?;
        }
        Ok(())
    }
}

/// What was named in place of what the cluster has.
#[derive(Default)]
pub struct Instead {
    /// Policies and exemptions.
    set: PolicySet,
    /// BackupDefaults; nothing where nothing was named.
    defaults: Option<Vec<Object>>,
}

impl Instead {
    /// Reads what these paths name.
    ///
    /// # Errors
    /// When something cannot be read or does not compile, every problem is named; and when policies are asked
    /// for where there are none, since nothing would be protected.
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

    /// Whether there are policies among it. Beside BackupDefaults alone those of the cluster stay in force.
    #[must_use]
    pub fn has_policies(&self) -> bool {
        !self.set.is_empty()
    }
}

/// The policies to judge with, and where they are from.
pub struct Rules {
    /// The policies.
    pub set: PolicySet,
    /// Who chose them.
    pub origin: PolicyOrigin,
    /// The BackupDefaults beside them.
    pub defaults: Vec<Object>,
}

impl Rules {
    /// The policies to judge with: those named, else those of the world, else the shipped default. While
    /// those of a live cluster are not known, nothing is permitted by them.
    /// Exemptions of the world hold beside the default too.
    ///
    /// # Errors
    /// When one of the world does not compile, every problem is named.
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

    /// The backup defaults beside the policies.
    ///
    /// # Errors
    /// When one does not compile, every problem is named.
    pub fn backup_defaults(&self) -> anyhow::Result<Defaults> {
        compiled_defaults(&self.defaults)
    }
}

fn compiled_defaults(objects: &[Object]) -> anyhow::Result<Defaults> {
    let defaults = Defaults::compile(objects);
    defaults.map_err(|problems| listed("backup defaults are refused", &problems))
}

fn backup_defaults(objects: &[Object]) -> Vec<Object> {
    let all = objects.iter().filter(|it| it.is(GROUP, backup::KIND));
    all.cloned().collect()
}

fn whole(reading: Reading) -> anyhow::Result<Vec<Object>> {
    let reading = reading.whole().context("a policy cannot be read")?;
    let manifests = reading.manifests.into_iter();
    Ok(manifests.map(|manifest| manifest.object).collect())
}

/// Whether others are judged by an object. One of ours whose kind nobody knows was meant for that.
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
    let unknown = unknown.map(|it| format!("{it}: a kind that is not known, expected {expected}"));
    let unknown: Vec<String> = unknown.collect();
    if !unknown.is_empty() {
        return Err(listed("a policy is refused", &unknown));
    }
    PolicySet::compile(objects).map_err(|problems| listed("a policy is refused", &problems))
}

/// Says what is the matter, and every problem on a line of its own.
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
