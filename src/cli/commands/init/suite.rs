//! `firebreak init suite`: prints ExperimentSuites whose runs the policies allow.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;

use anyhow::{anyhow, bail};
use jiff::Timestamp;

use super::database::parse;
use super::{JudgeArgs, comment_list};
use crate::admit::Context;
use crate::admit::suite::StepJudge;
use crate::api::experiment::suite::StepSpec;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::{UniqueNames, list, scalar};
use crate::model::inventory::Group;
use crate::run::suite::experiments::CHAOS_MESH_PARTITION;
use crate::run::suite::{SKIP_ANNOTATION, Suite, join_errors};

const INTRODUCTION: &str = "\
# No run of these steps violates a policy, even one in Audit mode. Runs start as soon as you apply this,
# within the windows of all policies.
# Its namespaces need the label firebreak.dev/runs=enabled, which lets firebreak delete pods, run Jobs and read Secrets there.
";

/// The steps to propose. The last needs Chaos Mesh.
const STEPS: [&str; 4] = ["replica-loss", "restore", "failover", CHAOS_MESH_PARTITION];

impl JudgeArgs {
    pub(super) fn print_suites(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let (inventory, policies) = self.read()?;
        let inventory = inventory.at_rest();
        let judge = StepJudge {
            context: Context::preview(&inventory, &policies),
            now: self.now.unwrap_or_else(Timestamp::now),
        };
        let has_chaos_mesh = inventory.pods().any(|(_, pod)| pod.is_chaos_mesh_controller());
        let steps = &STEPS[..STEPS.len() - usize::from(!has_chaos_mesh)];
        let all = Suite::compile(&parse(&suite("all", " {}", steps))?)
            .map_err(|errors| anyhow!(join_errors(&errors)))?;
        let mut engines = BTreeMap::<&str, Vec<&Group>>::new();
        for (_, group) in all.select(&inventory) {
            if let (Some(database), true) = (&group.database, self.scope.covers(group)) {
                engines.entry(&database.engine).or_default().push(group);
            }
        }
        if engines.is_empty() {
            bail!("found no database to target");
        }
        let mut names = UniqueNames::default();
        let mut suites = Vec::new();
        let mut omitted = Vec::new();
        for (engine, mut groups) in engines {
            let mut unable = groups.clone();
            let steps = allowed_steps(&judge, &all, &mut groups, &mut omitted);
            unable.retain(|group| !groups.contains(group));
            if !groups.is_empty() {
                suites.push(suite(
                    &names.next(engine, "monthly", 63),
                    &selector(engine, &groups, &unable),
                    &steps,
                ));
            }
        }
        if !has_chaos_mesh {
            omitted.push(format!("{CHAOS_MESH_PARTITION}: Chaos Mesh is not installed, and the step partition cuts replication only with some network plugins"));
        }
        if suites.is_empty() {
            print_diagnostic(&format!(
                "no suite can run:\n  {}\nEach suite begins with the loss of a replica, so its databases need at least two members. `firebreak explain REASON` says what to do about each reason.",
                omitted.join("\n  ")
            ));
            return Ok(Outcome::Denied);
        }
        write!(out, "{INTRODUCTION}")?;
        if !omitted.is_empty() {
            write!(
                out,
                "#\n# Left out (to do without a database instead, annotate it with {SKIP_ANNOTATION}):\n{}",
                comment_list(omitted.into_iter())
            )?;
        }
        for text in suites {
            write!(out, "---\n{text}")?;
        }
        Ok(Outcome::Fine)
    }
}

/// Returns the fields of a selector for `groups`, which are all of an engine but the `unable` ones.
fn selector(engine: &str, groups: &[&Group], unable: &[&Group]) -> String {
    let namespaces: BTreeSet<&str> = groups.iter().map(|group| &*group.namespace).collect();
    let except: BTreeSet<String> = unable
        .iter()
        .filter(|group| namespaces.contains(&*group.namespace))
        .map(|group| format!("{}/{}", group.namespace, group.name))
        .collect();
    let fields = format!("\n    namespaces: {}\n    engines: {}", list(namespaces), list([engine]));
    if except.is_empty() {
        return fields;
    }
    format!("{fields}\n    except: {}", list(except.iter().map(String::as_str)))
}

/// Drops the databases that cannot take the first step, and returns the steps that all
/// remaining databases can take.
fn allowed_steps<'s>(
    judge: &StepJudge<'_>,
    all: &'s Suite,
    groups: &mut Vec<&Group>,
    omitted: &mut Vec<String>,
) -> Vec<&'s str> {
    let problem = |group: &Group, step: &StepSpec| {
        let reason = match judge.violations(&all.experiment(group, step)?) {
            Ok(violations) => violations.first()?.reason_name().to_owned(),
            Err((reason, _)) => reason,
        };
        Some(format!("{} of {group}: {reason}", step.name))
    };
    for group in groups.clone() {
        if let Some(problem) = all.spec.steps.first().and_then(|step| problem(group, step)) {
            omitted.push(problem);
            groups
                .retain(|other| (&other.namespace, &other.name) != (&group.namespace, &group.name));
        }
    }
    let mut steps = Vec::new();
    for step in &all.spec.steps {
        match groups.iter().find_map(|group| problem(group, step)) {
            Some(problem) => omitted.push(problem),
            None if step.name == "failover" && !steps.contains(&"restore") => {
                omitted.extend(
                    groups
                        .first()
                        .map(|group| format!("failover of {group}: no restore comes first")),
                );
            }
            None => steps.push(step.name.as_str()),
        }
    }
    steps
}

fn suite(name: &str, selector: &str, steps: &[&str]) -> String {
    format!(
        "apiVersion: firebreak.dev/v1alpha1\nkind: ExperimentSuite\nmetadata:\n  name: {}\n\
         spec:\n  selector:{selector}\n  every: 30d\n  steps:\n    - name: {}\n",
        scalar(name),
        steps.join("\n    - name: ")
    )
}
