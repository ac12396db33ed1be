//! Says what a plan will do, before the user agrees to it.

use std::time::Duration;

use super::Restorer;
use super::original::Original;
use super::target::{describe, show_time};
use crate::base::calendar::{format_age, format_measured};
use crate::base::object::escape_to_one_line;
use crate::recover::Manifests;
use crate::recover::dumps::move_keys_to_secret;
use crate::recover::network::Isolation;
use crate::recover::plan::Plan;
use crate::recover::target::Target;

/// Returns the manifests of a plan as YAML, after a description as its comment.
pub(in crate::cli::commands) fn manifests_after(
    description: &str,
    plan: &Plan,
) -> anyhow::Result<String> {
    let comment = |line: &str| format!("# {}", escape_to_one_line(line));
    let mut lines: Vec<String> = description.lines().map(comment).collect();

    let Manifests { policies, objects, .. } = &plan.manifests;
    for object in policies.iter().chain(objects).chain(&plan.companions) {
        lines.push("---".to_owned());

        let mut manifest = object.value().clone();
        if let Some(spec) = manifest.get_mut("spec")
            && !move_keys_to_secret(spec, "SECRET").is_empty()
        {
            lines.push(comment("SECRET stands for the keys that the CronJob has in plain text."));
        }
        lines.push(serde_saphyr::to_string(&manifest)?.trim_end().to_owned());
    }
    Ok(lines.join("\n"))
}

fn describe_backup(plan: &Plan) -> String {
    let backup = match (&plan.target, plan.status.backup_finished_at) {
        (Target::Backup(name), _) => name.clone(),
        (_, Some(finished)) => format!("from {}", show_time(finished.0)),
        (Target::Time(_), None) => "the last one before that time".to_owned(),
        (Target::Latest, None) => "the latest".to_owned(),
    };
    let place = if plan.is_from_earlier_archive {
        ", in an archive that the database has left"
    } else {
        ""
    };
    format!("  backup:     {backup}{place}")
}

impl Restorer<'_, '_> {
    pub(super) fn describe_plan(&self, original: &Original<'_>, plan: &Plan) -> Vec<String> {
        let database = original.database;
        let is_new_database = self.args.new_database.is_some();
        let what = if is_new_database { "the new database" } else { "the copy" };
        let mut lines = vec![
            format!(
                "Plan: restore {} {}, into {what} {}.",
                database.group,
                describe(&plan.target),
                plan.name
            ),
            describe_backup(plan),
        ];

        let claims = plan.manifests.claims.iter();
        let sizes: Vec<&str> = claims
            .filter_map(|claim| claim.value()["spec"]["resources"]["requests"]["storage"].as_str())
            .collect();
        if !sizes.is_empty() {
            lines.push(format!("  volumes:    {} for each member", sizes.join(" and ")));
        }

        let drill = database.passed_drill().ok().flatten();
        lines.push(match drill.and_then(|(drill, age)| Some((drill.restore_seconds?, age))) {
            Some((seconds, age)) => format!(
                "  last drill: took {}, {} ago",
                format_measured(Duration::from_secs(seconds.into())),
                format_age(age)
            ),
            None => "  last drill: none is on record, so the duration is unknown".to_owned(),
        });
        for companion in &plan.companions {
            lines.push(format!("  with it:    {}", companion.reference()));
        }

        if is_new_database {
            lines.push(
                "It has the members and settings of the original, and archives to a new path."
                    .to_owned(),
            );
            if plan.single_backup().is_some() {
                lines.push("The original has no schedule of backups, so it gets one backup, and no schedule either.".to_owned());
            }
            lines.extend(plan.differences.iter().cloned());
        } else if let Isolation::NotInForce(cause) = &plan.manifests.isolation {
            lines.push(format!("No NetworkPolicy isolates it: {cause}."));
        }

        let of_original = if self.args.table.is_empty() {
            "The original is not changed."
        } else {
            "Then add the tables to the original, in which nothing is dropped or overwritten."
        };
        lines.push(of_original.to_owned());
        lines
    }
}
