//! The last lines of `restore`: what to do with the copy, or after a failure.

use std::time::Duration;

use anyhow::anyhow;
use jiff::Timestamp;

use super::Restorer;
use super::follow::{Failure, Restored};
use super::original::Original;
use super::server::{Engine, Server};
use super::target::{describe, show_time};
use crate::base::advice::{Advice, Command, Shell, advice, command};
use crate::base::calendar::format_measured;
use crate::base::object::{Object, short_list};
use crate::cli::inputs::session::numbered;
use crate::recover::inner_database::InnerDatabases;
use crate::recover::plan::Plan;
use crate::recover::reason::{DENIED, POINT_IN_TIME_NOT_REACHED, RESTORE_TIMED_OUT};
use crate::recover::target::Target;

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

/// The database inside the copy that the steps are about.
struct Chosen {
    in_copy: String,
    /// Its name in the original, unless that would be a guess.
    in_original: Option<String>,
    /// The other databases of the copy.
    others: Vec<String>,
}

impl Restorer<'_, '_> {
    /// Says what a restore has given.
    pub(super) fn describe_copy(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> String {
        let mut lines = vec![format!(
            "\n{}/{} is ready after {}. It has {} {}.",
            self.namespace,
            plan.name,
            format_measured(Duration::from_secs(restored.took.as_secs())),
            original.name(),
            describe(&plan.target),
        )];

        // Only PostgreSQL logs it, and only when it replays its log.
        match restored.replay.last_transaction {
            Some(time) => lines.push(format!("The last transaction in it is from {}.", show_time(time))),
            None if plan.method.replays_wal() => lines.push(
                "The time of its last transaction is unknown, because no log of the restore shows one.".to_owned(),
            ),
            None => {}
        }
        if let Some(gap) = plan.status.gap().filter(|_| plan.target == Target::Latest) {
            lines.push(format!("It LACKS the later writes, because {gap}."));
        }
        lines.join("\n")
    }

    pub(super) async fn next_steps(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> anyhow::Result<String> {
        let mut steps = Vec::new();
        if let Some(server) = &restored.server {
            let chosen = self.chosen_database(original, server).await;
            let client = if server.is_postgres() { "psql" } else { "mysql" };
            let look = self.exec_command(
                server,
                Some("-it"),
                server.program_in(&chosen.in_copy, client, &[]),
            );
            steps.push(self.session.text(&Advice::run("To look at it:", look)));

            if self.args.new_database.is_none() {
                steps.push(self.table_step(original, plan, &chosen));
                steps.extend(self.replacing_step(original, plan, server, &chosen));
            }
        }

        if self.args.new_database.is_some() {
            steps.extend(self.finish_new_database(original, plan).await?);
        } else {
            steps.extend(self.new_database_step(original, plan, restored));
            let discard = self.command(&plan.name, &command!("--discard"));
            steps.push(format!("It stays, without backups, until you discard it:\n{discard}"));
        }
        Ok(format!("{}\n{}", self.describe_copy(original, plan, restored), numbered(&steps)))
    }

    /// The steps are printed even if the servers cannot be asked, and then leave the name to the user.
    async fn chosen_database(&self, original: &Original<'_>, copy: &Server) -> Chosen {
        let primary = original.primary();
        let databases = match self.inner_databases(original, copy, primary.as_ref()).await {
            Ok(databases) => databases,
            Err(_) => InnerDatabases::of_copy(&original.drill, Vec::new()),
        };

        let is_guess = databases.is_destination_a_guess();
        Chosen {
            in_copy: databases.source().unwrap_or(copy.system_database().to_owned()),
            in_original: if is_guess { None } else { databases.destination().ok() },
            others: databases.others(),
        }
    }

    fn table_step(&self, original: &Original<'_>, plan: &Plan, chosen: &Chosen) -> String {
        let mut text = "To bring a table back, put its name in place of TABLE".to_owned();
        if chosen.in_original.is_none() {
            text.push_str(", and that of its database in place of DATABASE");
        }
        text.push_str(". If the original has a table of that name, the rows are loaded beside it.");
        if !chosen.others.is_empty() {
            let word = if chosen.in_original.is_some() { "other databases" } else { "databases" };
            text = format!("{text} The copy's {word} are {}.", short_list(&chosen.others));
        }

        let database = chosen.in_original.as_deref().unwrap_or("DATABASE");
        let options =
            plan.target.options().append(command!("--database={} --table=TABLE", database));
        format!("{text}\n{}", self.command(original.name(), &options))
    }

    /// Returns the step that replaces all tables of the original. Only PostgreSQL can do that in one transaction, and so
    /// either finishes or changes nothing.
    fn replacing_step(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        copy: &Server,
        chosen: &Chosen,
    ) -> Option<String> {
        let primary = original.primary().filter(|primary| primary.engine == Engine::Postgres)?;
        let database = chosen.in_original.as_deref()?;

        let dump = copy.program_in(&chosen.in_copy, "pg_dump", &["--clean", "--if-exists"]);
        let load = primary.program_in(
            database,
            "psql",
            &["--single-transaction", "--set=ON_ERROR_STOP=1", "--file=-"],
        );
        let command = dump_and_load(
            self.exec_command(copy, None, dump),
            self.exec_command(&primary, Some("-i"), load),
            &format!("{}.sql", plan.name),
        );
        Some(format!(
            "To make this data the database {database}, stop its clients and replace its tables. That LOSES every later write to them, and changes nothing if it cannot finish.\n{}",
            self.session.line(&command)
        ))
    }

    fn new_database_step(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> Option<String> {
        plan.method.drill()?.replacement.as_ref()?;
        let exact = plan.exact_target(&restored.replay);
        let purpose = if exact.is_some() {
            "To make this data the database, with all members and backups of its own, restore it under a real name:"
        } else {
            "To make this data the database, restore it under a real name. Put the time of its last transaction in place of TIME, because `latest` moves on:"
        };
        let mut lines = vec![purpose.to_owned()];

        // PostgreSQL stops at a time only when it meets a later commit.
        if plan.target == Target::Latest
            && matches!(exact, Some(Target::Time(_)))
            && let Some(primary) = original.primary()
        {
            lines.push(self.archiving_command(&primary));
        }

        let target = exact.map_or(command!("--to TIME"), |target| target.options());
        let options = target.flag("--new-database", [unused_name(original)]);
        lines.push(self.command(original.name(), &options));
        Some(lines.join("\n"))
    }

    /// Returns what is left to do for a new database.
    async fn finish_new_database(
        &self,
        original: &Original<'_>,
        plan: &Plan,
    ) -> anyhow::Result<Vec<String>> {
        let (namespace, name) = (self.namespace, &plan.name);
        // The original may have got more of them since an earlier run.
        let mut objects = plan.companions.clone();
        objects.extend(plan.single_backup());
        for object in &objects {
            let created = self.create(object).await;
            created.map_err(|error| anyhow!("failed to create {}: {error}", object.reference()))?;
        }

        let checks = advice![
            "Check that ",
            command!("firebreak backups {}/{}", namespace, name),
            " shows a backup. ",
            command!("firebreak risks {}/{}", namespace, name),
            " names what it still lacks, such as a schedule or a pooler that works."
        ];
        let clients = format!(
            "Point the clients at the Services and Secrets whose names start with {name}. Its passwords and its CA may be new, unless its manifest names their Secrets."
        );
        let save = self
            .options_for(&plan.target)
            .arg("--dry-run")
            .shell(Shell::ToFile)
            .arg(format!("{name}.yaml"));
        let manifests = format!(
            "Save its manifests now, and put them where you keep those of {}, which you can delete once you are sure:\n{}",
            original.name(),
            self.command(original.name(), &save)
        );
        Ok(vec![checks.text(&self.session.destination), clients, manifests])
    }

    /// Discards a copy that has failed, and returns the lines that say why.
    pub(super) async fn give_up(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        failure: &Failure,
    ) -> anyhow::Result<Vec<String>> {
        let Failure { ending, last_transaction: last } = failure;
        let again = self.options_for(&plan.target);
        let mut lines =
            vec![format!("{} was not restored: {}.", original.database.group, ending.message)];
        if ending.reason == RESTORE_TIMED_OUT {
            lines.push(format!(
                "It goes on. To follow it again:\n{}",
                self.command(original.name(), &again)
            ));
            return Ok(lines);
        }
        if self.args.new_database.is_none() {
            self.discard(plan.copy(self.namespace), plan.method).await?;
        } else if ending.reason != DENIED {
            // firebreak deletes no real database, not even one that it has just created.
            let created =
                plan.companions.iter().chain(&plan.manifests.objects).map(Object::reference);
            let deletions = created.map(|object| command!("kubectl delete").object(object));
            let step = Advice::from("Before you try again, delete it:").with_commands(deletions);
            lines.push(self.session.text(&step));
        }

        // `latest` would start from a backup after the gap, if there is one.
        if ending.is_gap()
            && let Some(last) = last
        {
            // The replay has to meet a later commit before the gap, and the last one is that.
            let nearest = Target::Time(Timestamp::from_second(last.as_second())?);
            lines.push(format!("The nearest is to restore it {}:", describe(&nearest)));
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
            lines.extend([self.archiving_command(&primary), self.command(original.name(), &again)]);
        }
        if let Some(last) = last {
            lines.push(format!(
                "The log could be replayed up to {}. For all of that:",
                show_time(*last)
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
