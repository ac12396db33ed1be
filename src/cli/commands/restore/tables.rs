//! `restore --table`: reads both catalogs for the planner, and streams the rows from the copy into the original.

use anyhow::{Context as _, anyhow, bail, ensure};
use jiff::Timestamp;
use serde::de::DeserializeOwned;

use super::Restorer;
use super::follow::{Restored, server_in};
use super::original::Original;
use super::server::{Engine, Feed, Output, Server};
use crate::base::advice::{Advice, command};
use crate::cli::inputs::session::Stop;
use crate::recover::inner_database::InnerDatabases;
use crate::recover::plan::Plan;
use crate::recover::progress::Progress;
use crate::recover::tables::{self, Placement, Table, catalog, mysql, postgres};

/// The two servers, each with the database inside it that the tables are in.
struct Sides<'s> {
    copy: &'s Server,
    copy_database: String,
    primary: Server,
    database: String,
    /// Whether the original has that database.
    has_database: bool,
}

/// What has come of a load.
struct Loaded {
    placements: Vec<Placement>,
    output: Output,
    /// Whether the tables are in the original, even if a later statement has failed.
    is_committed: bool,
    /// Says where the definitions are of what was dropped with the tables, and has not come back.
    lacking: Option<Advice>,
}

fn describe(placements: &[Placement], database: &str) -> Vec<String> {
    let mut lines = vec![format!("\nPlan: load into the database {database} of the original")];
    for Placement { source, target, obstacle } in placements {
        lines.push(match obstacle {
            None => format!("  {source}, as it was"),
            Some(cause) => {
                format!("  the rows of {source} as the new table {target}, because {cause}")
            }
        });
    }
    lines
}

fn describe_postgres(
    plan: &postgres::Plan,
    database: &str,
    publications: &[String],
) -> Vec<String> {
    let mut lines = describe(&plan.placements, database);
    for object in &plan.also_created {
        lines.push(format!("  the {object}, which is gone too"));
    }
    for object in &plan.left_out {
        lines
            .push(format!("Not brought back, because it is no part of these tables: the {object}"));
    }
    for name in publications {
        lines.push(format!(
            "The publication {name} covers every table, so its subscribers get these rows, and stop if they cannot take them."
        ));
    }
    lines
}

impl Restorer<'_, '_> {
    pub(super) async fn databases_of(&self, server: &Server) -> anyhow::Result<Vec<String>> {
        let query = if server.is_postgres() { catalog::DATABASES } else { mysql::DATABASES };
        self.rows(server, server.system_database(), query).await
    }

    async fn rows<T: DeserializeOwned>(
        &self,
        server: &Server,
        database: &str,
        query: &str,
    ) -> anyhow::Result<Vec<T>> {
        let query =
            if server.is_postgres() { catalog::with_settings(query) } else { query.to_owned() };
        let output = self.select(server, database, &query).await?;
        tables::rows(&output).map_err(|error| anyhow!("the pod {}: {error}", server.pod))
    }

    async fn application_database(
        &self,
        original: &Original<'_>,
    ) -> anyhow::Result<Option<String>> {
        match original.primary() {
            Some(primary)
                if original.drill.job.is_some() && primary.engine != Engine::OperatedPostgres =>
            {
                self.database_of_image(&primary).await
            }
            Some(_) | None => Ok(original.database_of_operator()),
        }
    }

    /// Asks the copy for its databases, and the original too if `primary` is given.
    pub(super) async fn inner_databases(
        &self,
        original: &Original<'_>,
        copy: &Server,
        primary: Option<&Server>,
    ) -> anyhow::Result<InnerDatabases> {
        let in_original = async {
            match primary {
                Some(primary) => self.databases_of(primary).await,
                None => Ok(Vec::new()),
            }
        };
        let (in_copy, in_original, of_application) = tokio::try_join!(
            self.databases_of(copy),
            in_original,
            self.application_database(original)
        )?;

        let mut databases = InnerDatabases::of_copy(&original.drill, in_copy);
        databases.named.clone_from(&self.args.inner_database);
        databases.of_application = of_application;
        databases.in_original = in_original;
        Ok(databases)
    }

    async fn sides<'s>(
        &self,
        original: &Original<'_>,
        copy: &'s Server,
    ) -> anyhow::Result<Sides<'s>> {
        let primary = original
            .primary()
            .context("the original has no working primary to load the tables into")?;
        let databases = self.inner_databases(original, copy, Some(&primary)).await?;

        let copy_database = databases.source().map_err(anyhow::Error::msg)?;
        let database = databases.destination().map_err(anyhow::Error::msg)?;
        let has_database = databases.in_original.contains(&database);
        Ok(Sides { copy, copy_database, primary, database, has_database })
    }

    /// Shows the plan, and returns whether to carry it out.
    fn is_agreed(&self, lines: &[String]) -> anyhow::Result<bool> {
        self.session.say(&lines.join("\n"))?;
        if !self.args.dry_run && !self.args.yes {
            self.session.ask()?;
        }
        Ok(!self.args.dry_run)
    }

    /// Returns what `pg_restore` prints of these entries for one section.
    async fn section(
        &self,
        sides: &Sides<'_>,
        name: &str,
        entries: &[u32],
    ) -> anyhow::Result<String> {
        if entries.is_empty() {
            return Ok(String::new());
        }

        let ids: Vec<String> = entries.iter().map(|id| format!("{id};\n")).collect();
        let arguments = ["-c", catalog::SECTION_SCRIPT, name, &ids.len().to_string()];
        let command = sides.copy.program_in(&sides.copy_database, "sh", &arguments);
        let text = self.output(sides.copy, command, &ids.concat()).await?;
        ensure!(postgres::is_whole(&text), "pg_restore has printed only a part of the definitions");
        Ok(text)
    }

    async fn load_postgres(&self, sides: &Sides<'_>) -> anyhow::Result<Option<Loaded>> {
        let Sides { copy, copy_database, primary, database, .. } = sides;
        ensure!(
            sides.has_database,
            "the original has no database {database:?}; create it, or choose another with --database"
        );

        let list_contents = copy.program_in(copy_database, "sh", &["-c", catalog::CONTENTS_SCRIPT]);
        let (all, in_copy, contents, in_original, publications) = tokio::try_join!(
            self.rows::<Table>(copy, copy_database, catalog::TABLES),
            self.rows(copy, copy_database, catalog::CATALOG),
            self.output(copy, list_contents, ""),
            self.rows(primary, database, catalog::CATALOG),
            self.rows::<String>(primary, database, catalog::PUBLICATIONS),
        )?;
        let wanted =
            tables::find(&self.args.table, &all, copy_database).map_err(|cause| anyhow!(cause))?;
        let tables = self.rows(copy, copy_database, &catalog::details(&wanted)).await?;
        let plan = postgres::plan(&postgres::Facts {
            tables,
            contents,
            in_copy,
            in_original,
            beside: self.args.beside,
        });

        if !self.is_agreed(&describe_postgres(&plan, database, &publications))? {
            return Ok(None);
        }

        let section = |name, entries| self.section(sides, name, entries);
        // Attaching a partition also attaches its indexes, so the second section of those entries is not needed.
        let (pre_data, post_data, attachments) = tokio::try_join!(
            section("pre-data", &plan.entries),
            section("post-data", &plan.entries),
            section("pre-data", &plan.attachments),
        )?;

        let (before, after) = plan.around_rows(&pre_data, &(post_data + &attachments));
        let feed =
            Feed { command: copy.client(copy_database, &[]), input: &plan.reader, renaming: None };
        let output = self
            .transfer(copy, &[feed], primary, primary.client(database, &[]), [&before, &after])
            .await?;
        let lacking = (!plan.left_out.is_empty()).then(|| {
            let dump = copy.program_in(copy_database, "pg_dump", &["--schema-only"]);
            Advice::run(
                format!(
                    "The original still lacks: {}. This prints all definitions in the copy:",
                    plan.left_out.join(", ")
                ),
                self.exec_command(copy, None, dump),
            )
        });
        Ok(Some(Loaded {
            placements: plan.placements,
            is_committed: output.failure.is_none(),
            output,
            lacking,
        }))
    }

    /// Returns what the copy says about the tables that the user has named.
    async fn mysql_details(
        &self,
        copy: &Server,
        database: &str,
    ) -> anyhow::Result<Vec<mysql::Details>> {
        let system = copy.system_database();
        let mut all = self.rows::<Table>(copy, system, mysql::TABLES).await?;
        all.retain(|table| table.schema == database);
        let wanted =
            tables::find(&self.args.table, &all, database).map_err(|cause| anyhow!(cause))?;

        let mut details = Vec::new();
        for table in wanted {
            let output = self.select(copy, system, &mysql::details(&table)).await?;
            details.push(mysql::Details { table, output });
        }
        Ok(details)
    }

    async fn load_mysql(&self, sides: &Sides<'_>) -> anyhow::Result<Option<Loaded>> {
        let Sides { copy, copy_database, primary, database, .. } = sides;
        let system = copy.system_database();
        let (tables, in_original) = tokio::try_join!(
            self.mysql_details(copy, copy_database),
            self.rows(primary, system, mysql::TABLES_AND_VIEWS),
        )?;
        let mut missing_database = None;
        if !sides.has_database {
            missing_database =
                Some(self.select(copy, system, &mysql::database_options(copy_database)).await?);
        }
        let run = &format!("{:08x}", fastrand::u32(..));
        let facts = mysql::Facts {
            tables,
            database,
            missing_database,
            in_original,
            beside: self.args.beside,
            run,
        };
        let plan = mysql::plan(&facts).map_err(anyhow::Error::msg)?;

        let mut lines = describe(&plan.placements, database);
        if !sides.has_database {
            lines.push(format!("  the database {database}, which is gone too"));
        }
        if !self.is_agreed(&lines)? {
            return Ok(None);
        }

        let mut after = plan.after_rows.concat();
        if let Some(arguments) = &plan.triggers {
            after += &self.output(copy, copy.program("mysqldump", arguments), "").await?;
        }
        after.push_str("\nquit\n");
        let feeds: Vec<Feed<'_>> = (plan.dumps.iter())
            .map(|dump| Feed {
                command: copy.program("mysqldump", &dump.arguments),
                input: "",
                renaming: Some(&dump.renaming),
            })
            .collect();
        let mut command: Vec<String> =
            ["sh", "-c", mysql::WITH_CLEANUP, &plan.cleanup.concat()].map(str::to_owned).into();
        command.extend(primary.client(system, &[]));

        let output = self
            .transfer(copy, &feeds, primary, command, [&plan.before_rows.concat(), &after])
            .await?;
        let is_committed = output.stdout.lines().any(|line| line == mysql::RENAMED_MARK);
        Ok(Some(Loaded {
            placements: plan.placements.clone(),
            is_committed,
            output,
            lacking: None,
        }))
    }

    async fn load(&self, original: &Original<'_>, copy: &Server) -> anyhow::Result<Option<Loaded>> {
        let sides = self.sides(original, copy).await?;
        if copy.is_postgres() {
            Box::pin(self.load_postgres(&sides)).await
        } else {
            Box::pin(self.load_mysql(&sides)).await
        }
    }

    /// Shows what would come back from a copy that exists.
    pub(super) async fn preview_tables(
        &self,
        original: &Original<'_>,
        plan: &mut Plan,
    ) -> anyhow::Result<()> {
        let instance = self.observe(plan).await?;
        let progress = plan.status.advance(&instance, &original.drill, false, Timestamp::now());
        let Progress::Up { server: Some(pod), .. } = progress else {
            bail!(Stop(vec![format!(
                "The copy {} is not ready, so its tables cannot be read yet.",
                plan.name
            )]));
        };
        self.load(original, &server_in(pod, original)).await.map(drop)
    }

    pub(super) async fn bring_tables_back(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> anyhow::Result<()> {
        let copy =
            restored.server.as_ref().context("the copy has no server to read the tables from")?;
        self.session.say(&self.describe_copy(original, plan, restored))?;
        let discard = self.command(&plan.name, &command!("--discard"));
        let copy_stays =
            format!("The copy stays, without backups, until you discard it:\n{discard}");

        let loaded = match self.load(original, copy).await {
            Ok(Some(loaded)) => loaded,
            Ok(None) => return Ok(()),
            Err(error) if error.is::<Stop>() => bail!(Stop(vec![error.to_string(), copy_stays])),
            Err(error) => {
                let end = if error.to_string().ends_with('?') { "" } else { "." };
                bail!(Stop(vec![format!("No table was brought back: {error}{end}"), copy_stays]))
            }
        };

        let counts = tables::row_counts(&loaded.output.stdout);
        let mut lines = Vec::new();
        for (Placement { source, target, .. }, count) in loaded.placements.iter().zip(&counts) {
            if loaded.is_committed || count.in_copy != count.loaded {
                lines.push(format!(
                    "{target} got {} of the {} rows that {source} has in the copy.",
                    count.loaded, count.in_copy
                ));
            }
        }
        match (loaded.output.failure, loaded.is_committed) {
            (None, true) => {
                lines.extend(loaded.lacking.map(|advice| self.session.text(&advice)));
                return self.session.say(&format!("\n{}\n{copy_stays}", lines.join("\n")));
            }
            (Some(cause), true) => {
                lines.push(format!("The rows are back, but not all triggers are: {cause}"));
            }
            (cause, false) => {
                let cause = cause.unwrap_or("the numbers of rows differ".to_owned());
                lines.push(format!(
                    "No table was brought back, and the original is as it was: {cause}"
                ));
                if loaded.placements.iter().any(|placement| placement.obstacle.is_none()) {
                    let beside = self.options_for(&plan.target).arg("--beside");
                    lines.push(
                        "To get only the columns and the rows, under other names:".to_owned(),
                    );
                    lines.push(self.command(original.name(), &beside));
                }
            }
        }
        lines.push(copy_stays);
        bail!(Stop(lines))
    }
}
