//! The last lines of `restore`: what to do with the copy, or after a failure.

use std::time::Duration;

use anyhow::anyhow;
use jiff::Timestamp;

use super::Restorer;
use super::follow::{Failure, Restored};
use super::original::Original;
use super::plan::Plan;
use super::queries::Server;
use super::target::{Target, show_time};
use crate::base::advice::{Advice, Command, Shell, advice, command};
use crate::base::calendar::format_measured;
use crate::cli::inputs::session::numbered;
use crate::run::restore::Scratch;
use crate::run::restore::reason::{DENIED, POINT_IN_TIME_NOT_REACHED, RESTORE_TIMED_OUT};

impl Restored {
    fn describe_end(&self, plan: &Plan) -> String {
        let last = match self.last_transaction {
            // Only PostgreSQL logs it, and only when it replays its log.
            None if !plan.is_postgres || plan.spec.job.is_some() => String::new(),
            Some(time) => format!("\nThe last transaction in it is from {}.", show_time(time)),
            None => "\nThe time of its last transaction is unknown, because no log of the restore shows one."
                .to_owned(),
        };
        match &self.gap {
            Some(gap) => format!("{last}\nIt LACKS the later writes, because {gap}."),
            None => last,
        }
    }
}

/// Returns a name for the database that replaces the original, which no other one in its namespace has.
fn unused_name(original: &Original<'_>) -> String {
    let groups = || original.inventory.groups_in(&original.database.group.namespace);
    let mut name = format!("{}-restored", original.name());
    let mut number = 1;
    while groups().any(|(_, group)| group.name == name) {
        number += 1;
        name = format!("{}-restored-{number}", original.name());
    }
    name
}

/// Returns a command that loads a dump only if it is whole. A pipe would exit with 0 after a dump that failed, and
/// would commit the part that came before the failure.
fn dump_and_load(dump: Command, load: Command, file: &str) -> Command {
    Command::default()
        .shell(Shell::Privately)
        .append(command!("trap {} EXIT", command!("rm -f {}", file).plain()))
        .shell(Shell::Then)
        .append(dump.shell(Shell::ToFile).arg(file))
        .shell(Shell::And)
        .append(load.shell(Shell::FromFile).arg(file))
        .shell(Shell::End)
}

impl Restorer<'_, '_> {
    pub(super) async fn next_steps(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> anyhow::Result<String> {
        let (namespace, name) = (self.namespace, &plan.name);
        let mut steps = Vec::new();
        if let Some(server) = &restored.server {
            let database = self.largest_database(server).await.unwrap_or("DATABASE".to_owned());
            let client = if server.is_postgres { "psql" } else { "mysql" };
            let look = self.exec_command(server, Some("-it"), client).arg(&database);
            steps.push(self.session.text(&Advice::run("To look at it:", look)));
            if self.args.new_database.is_none() {
                steps.extend(self.copying_steps(original, plan, server, &database).await);
            }
        }
        if self.args.new_database.is_some() {
            steps.extend(self.finish_new_database(original, plan).await?);
        } else {
            if plan.has_replacement() {
                let options = plan.target.options().flag("--new-database", [unused_name(original)]);
                steps.push(format!(
                    "To make this data the database, with all members and backups of its own, restore it under a real name:\n{}",
                    self.command(original.name(), &options)
                ));
            }
            steps.push(format!(
                "It stays, without backups, until you discard it:\n{}",
                self.command(name, &command!("--discard"))
            ));
        }
        Ok(format!(
            "\n{namespace}/{name} is ready after {}. It has {} {}.{}\n{}",
            format_measured(Duration::from_secs(restored.took.as_secs())),
            original.name(),
            plan.target.describe(),
            restored.describe_end(plan),
            numbered(&steps)
        ))
    }

    /// Creates the schedules of a new database, and returns what is left to do.
    async fn finish_new_database(
        &self,
        original: &Original<'_>,
        plan: &Plan,
    ) -> anyhow::Result<Vec<String>> {
        let (namespace, name) = (self.namespace, &plan.name);
        let mut steps = Vec::new();
        for schedule in &plan.schedules {
            self.create(schedule)
                .await
                .map_err(|error| anyhow!("failed to create {}: {error}", schedule.reference()))?;
        }
        steps.push(format!(
                "Point the clients, and any pooler, at the Services and Secrets whose names start with {name}. Its passwords are new, unless its manifest names a Secret."
            ));
        steps.push(
            advice![
                "Check that ",
                command!("firebreak backups {}/{}", namespace, name),
                " shows a backup and a schedule."
            ]
            .text(&self.session.destination),
        );
        let get = command!("kubectl get")
            .object(plan.manifests.objects[0].reference())
            .args(["--output", "yaml"]);
        steps.push(format!("Put its manifest where you keep that of {}, which you can delete once you are sure:\n{}", original.name(), self.session.line(&get)));
        Ok(steps)
    }

    /// Returns the ways to copy data into the original.
    async fn copying_steps(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        copy: &Server,
        database: &str,
    ) -> Vec<String> {
        let Some(primary) = original.primary() else { return Vec::new() };
        // A dump of one database does not have its name, and a guess could replace the tables of another one.
        let target = if original.drill.job.is_some() && database == "restored" {
            self.only_database(&primary).await
        } else {
            Some(database.to_owned())
        };
        let placeholder = if target.is_none() {
            " Put the name of the database that was dumped in place of DATABASE."
        } else {
            ""
        };
        let target = target.as_deref().unwrap_or("DATABASE");
        // Neither dump of one table replaces a table that exists.
        let (one_table, all_tables, load) = if copy.is_postgres {
            let dump = self.exec_command(copy, None, "pg_dump");
            let psql = self.exec_command(&primary, Some("-i"), "psql");
            (
                dump.clone().append(command!("--table TABLE {}", database)),
                dump.append(command!("--clean --if-exists {}", database)),
                psql.append(command!(
                    "--single-transaction --set ON_ERROR_STOP=1 --file - {}",
                    target
                )),
            )
        } else {
            let dump = self.exec_command(copy, None, "mysqldump");
            (
                dump.clone().append(command!(
                    "--skip-add-drop-table --set-gtid-purged=OFF {} TABLE",
                    database
                )),
                dump.append(command!("--routines --set-gtid-purged=OFF {}", database)),
                self.exec_command(&primary, Some("-i"), "mysql").arg(target),
            )
        };

        let file = format!("{}.sql", plan.name);
        let [one_table, all_tables] = [one_table, all_tables]
            .map(|dump| dump_and_load(dump, load.clone(), &file).line(&self.session.destination));
        let mut steps = vec![format!(
            "To copy one table back, put its name in place of TABLE. The original must not have a table of that name, and your current directory needs room for the dump. Views on it, and the foreign keys of other tables to it, are not copied, so create those again.{placeholder}\n  {one_table}"
        )];
        if !plan.has_replacement() {
            steps.push(format!(
                "To make this data the database, stop its clients and replace its tables. That LOSES every later write to them; its backups and its guard stay.{placeholder}\n  {all_tables}"
            ));
        }
        steps
    }

    /// Discards a copy that has failed, and returns the lines that say why.
    pub(super) async fn give_up(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        failure: &Failure,
    ) -> anyhow::Result<Vec<String>> {
        let Failure { ending, last_transaction, has_met_gap } = failure;
        let mut lines =
            vec![format!("{} was not restored: {}.", original.database.group, ending.message)];
        if ending.reason == RESTORE_TIMED_OUT {
            lines.push(format!(
                "It goes on. To follow it again:\n{}",
                self.command(original.name(), &plan.options)
            ));
            return Ok(lines);
        }
        if self.args.new_database.is_none() {
            self.discard(
                Scratch { namespace: self.namespace, run: "", uid: &plan.id },
                plan.method,
            )
            .await?;
        } else if ending.reason != DENIED {
            // firebreak deletes no real database, not even one that it has just created.
            let delete = command!("kubectl delete").object(plan.manifests.objects[0].reference());
            lines.push(self.session.text(&Advice::run("Before you try again, delete it:", delete)));
        }
        let last = last_transaction.and_then(|last| Timestamp::from_second(last.as_second()).ok());
        // `latest` would start from a backup after the gap, if there is one.
        if let Some(nearest) = last.filter(|_| *has_met_gap).map(Target::Time) {
            lines.push(format!("The nearest is to restore it {}:", nearest.describe()));
            lines.push(self.command(original.name(), &self.options_for(&nearest)));
        }
        if ending.reason != POINT_IN_TIME_NOT_REACHED {
            return Ok(lines);
        }
        if let Some(primary) = original.primary() {
            lines.push(
                "This archives a later transaction, and changes no data. Then restore again:"
                    .to_owned(),
            );
            lines.extend([
                self.archiving_command(&primary),
                self.command(original.name(), &plan.options),
            ]);
        }
        if let Some(last) = last {
            lines.push(format!(
                "The log could be replayed up to {}. For all of that:",
                show_time(last)
            ));
            lines.push(self.command(original.name(), &self.options_for(&Target::Latest)));
        }
        Ok(lines)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dump_is_loaded_only_if_it_is_whole() {
        let file = format!("firebreak-{}.sql", std::process::id());
        for (dump, is_loaded) in [("echo rows", true), ("echo rows; exit 1", false)] {
            let output = std::process::Command::new("sh")
                .args([
                    "-c",
                    &dump_and_load(command!("sh -c {}", dump), command!("cat"), &file).plain(),
                ])
                .current_dir(std::env::temp_dir())
                .output()
                .unwrap();
            assert_eq!(output.status.success(), is_loaded, "{dump}");
            assert_eq!(output.stdout == b"rows\n", is_loaded, "{dump}");
            assert!(!std::env::temp_dir().join(&file).exists(), "{dump}");
        }
    }
}
