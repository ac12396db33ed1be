//! Brings tables of MySQL back. It cannot roll a `CREATE TABLE` back, so each table is loaded under a temporary name, and
//! one `RENAME TABLE` gives all of them their names once their rows are counted.

use super::{ASKED_FOR, COUNTS_MARK, Placement, Table, free_name, quote};

pub(crate) const DATABASES: &str = "SELECT JSON_QUOTE(schema_name) FROM information_schema.schemata \
    WHERE schema_name NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') ORDER BY 1";

/// Lists the tables of all databases.
pub(crate) const TABLES: &str = "SELECT JSON_OBJECT('schema', table_schema, 'name', table_name) \
    FROM information_schema.tables WHERE table_type = 'BASE TABLE'";

/// Lists what a table can share a name with.
pub(crate) const TABLES_AND_VIEWS: &str =
    "SELECT JSON_OBJECT('schema', table_schema, 'name', table_name) FROM information_schema.tables";

/// Options of `mysqldump` without which it takes locks, which Galera's strict mode refuses, or changes the server's GTIDs.
const DUMP_OPTIONS: [&str; 7] = [
    "--single-transaction",
    "--skip-add-locks",
    "--skip-disable-keys",
    "--no-create-info",
    "--no-tablespaces",
    "--default-character-set=utf8mb4",
    "--loose-set-gtid-purged=OFF",
];

/// Runs a client twice, the second time with the statements in `$0`. So the temporary tables go whatever becomes of the
/// load, or of the command that feeds it.
pub(crate) const WITH_CLEANUP: &str =
    r#""$@"; status=$?; "$@" --execute="$0" </dev/null; exit $status"#;

const SETTINGS: &str =
    "SET NAMES utf8mb4; SET sql_mode = '', foreign_key_checks = 0, lock_wait_timeout = 10;\n";

/// What the copy says about a table that the user has named.
pub(crate) struct Details {
    pub(crate) table: Table,
    /// The output of [`details`].
    pub(crate) output: String,
}

pub(crate) struct Facts<'f> {
    pub(crate) tables: Vec<Details>,
    /// The database of the original that gets them.
    pub(crate) database: &'f str,
    /// The output of [`database_options`] in the copy, if the original lacks that database.
    pub(crate) missing_database: Option<String>,
    pub(crate) in_original: Vec<Table>,
    pub(crate) beside: bool,
    /// Makes the temporary names differ from those of any other run.
    pub(crate) run: &'f str,
}

/// The rows of one table.
#[derive(Debug)]
pub(crate) struct Dump {
    /// The arguments of `mysqldump`.
    pub(crate) arguments: Vec<String>,
    /// The start of the lines that insert rows, and what to replace it with.
    pub(crate) renaming: (String, String),
}

#[derive(Debug, Default)]
pub(crate) struct Plan {
    pub(crate) placements: Vec<Placement>,
    /// The statements for the original's client before the rows, and after them.
    pub(crate) before_rows: Vec<String>,
    pub(crate) dumps: Vec<Dump>,
    pub(crate) after_rows: Vec<String>,
    /// The arguments of `mysqldump` that print the triggers of the tables which come back as they were, if there are any.
    pub(crate) triggers: Option<Vec<String>>,
    pub(crate) cleanup: Vec<String>,
}

fn name(text: &str) -> String {
    quote('`', text)
}

/// Writes a string in a way that no mode of the server reads differently.
fn literal(text: &str) -> String {
    let digits: Vec<String> = text.bytes().map(|byte| format!("{byte:02x}")).collect();
    format!("CONVERT(X'{}' USING utf8mb4)", digits.concat())
}

/// Returns the queries that print the number of rows of a table, and its definition.
pub(crate) fn details(table: &Table) -> String {
    let table = format!("{}.{}", name(&table.schema), name(&table.name));
    format!("{SETTINGS}SELECT count(*) FROM {table}; SHOW CREATE TABLE {table}")
}

/// Returns the query that prints the options of a database, as `CREATE DATABASE` takes them.
pub(crate) fn database_options(database: &str) -> String {
    format!(
        "SELECT CONCAT('COLLATE ', default_collation_name) FROM information_schema.schemata WHERE CAST(schema_name AS BINARY) = CAST({} AS BINARY)",
        literal(database)
    )
}

/// Returns statements that run another one if a condition holds.
fn only_if(condition: &str, statement: &str) -> String {
    format!(
        "SET @next = IF({condition}, {}, 'DO 0'); PREPARE next FROM @next; EXECUTE next;\n",
        literal(statement)
    )
}

fn dump_arguments<'t>(
    options: &[&str],
    database: &str,
    tables: impl Iterator<Item = &'t Table>,
) -> Vec<String> {
    let words = DUMP_OPTIONS.iter().chain(options).copied().chain(["--", database]);
    words.map(str::to_owned).chain(tables.map(|table| table.name.clone())).collect()
}

impl Details {
    /// Returns its number of rows, and its definition after its name.
    fn read(&self) -> Option<(u64, &str)> {
        let (rows, rest) = self.output.split_once('\n')?;
        let (_, definition) =
            rest.split_once(&format!("\tCREATE TABLE {} ", name(&self.table.name)))?;
        Some((rows.parse().ok()?, definition))
    }
}

/// The name of a constraint is unique in its database, and a foreign key would bind the rows of live tables.
fn without_constraints(definition: &str) -> String {
    let lines: Vec<&str> =
        definition.lines().filter(|line| !line.starts_with("  CONSTRAINT ")).collect();
    lines.join("\n").replace(",\n)", "\n)")
}

pub(crate) fn plan(facts: &Facts<'_>) -> Result<Plan, String> {
    let database = name(facts.database);
    let mut plan = Plan {
        before_rows: vec![SETTINGS.to_owned()],
        cleanup: vec![SETTINGS.to_owned()],
        ..Plan::default()
    };
    if let Some(options) = &facts.missing_database {
        plan.before_rows.push(format!("CREATE DATABASE {database} {options};\n"));
    }
    plan.before_rows.push(format!("USE {database};\n"));

    let in_database = facts.in_original.iter().filter(|table| table.schema == facts.database);
    let mut taken: Vec<String> = in_database.map(|table| table.name.clone()).collect();
    let (mut renames, mut conditions, mut whole) = (Vec::new(), Vec::new(), Vec::new());
    for (position, details) in facts.tables.iter().enumerate() {
        let table = &details.table;
        let (rows, definition) = details
            .read()
            .ok_or_else(|| format!("failed to read the definition of {}", table.name))?;
        let placement = place(table, facts.beside, &mut taken);
        let temporary = name(&format!("firebreak_loading_{}_{position}", facts.run));

        let definition = if placement.obstacle.is_some() {
            without_constraints(definition)
        } else {
            whole.push(table);
            definition.to_owned()
        };
        plan.before_rows.push(format!("CREATE TABLE {temporary} {definition};\n"));
        plan.dumps.push(Dump {
            arguments: dump_arguments(
                &["--skip-triggers", "--hex-blob"],
                &table.schema,
                [table].into_iter(),
            ),
            renaming: (
                format!("INSERT INTO {} ", name(&table.name)),
                format!("INSERT INTO {temporary} "),
            ),
        });
        plan.after_rows
            .push(format!("SELECT CONCAT('{COUNTS_MARK} {rows} ', count(*)) FROM {temporary};\n"));
        plan.cleanup.push(format!("DROP TABLE IF EXISTS {database}.{temporary};\n"));

        conditions.push(format!("(SELECT count(*) FROM {temporary}) = {rows}"));
        renames.push(format!("{temporary} TO {}", placement.target));
        plan.placements.push(placement);
    }

    let rename = format!("RENAME TABLE {}", renames.join(", "));
    plan.after_rows.push(only_if(&conditions.join(" AND "), &rename));
    plan.after_rows.push(format!("SELECT IF(@next = 'DO 0', '', '{RENAMED_MARK}');\n"));
    if let Some(first) = whole.first() {
        plan.triggers = Some(dump_arguments(&["--no-data"], &first.schema, whole.iter().copied()));
    }

    if facts.missing_database.is_some() {
        let is_empty = format!(
            "NOT EXISTS (SELECT 1 FROM information_schema.tables WHERE CAST(table_schema AS BINARY) = CAST({} AS BINARY))",
            literal(facts.database)
        );
        plan.cleanup.push(only_if(&is_empty, &format!("DROP DATABASE IF EXISTS {database}")));
    }
    Ok(plan)
}

/// The line of output which says that the tables have their names, and so stay.
pub(crate) const RENAMED_MARK: &str = "firebreak-renamed";

fn place(table: &Table, beside: bool, taken: &mut Vec<String>) -> Placement {
    let obstacle = if taken.contains(&table.name) {
        Some(format!("the table {} exists", name(&table.name)))
    } else {
        beside.then(|| ASKED_FOR.to_owned())
    };
    let target = match obstacle {
        Some(_) => free_name(&table.name, |name| taken.iter().any(|other| other == name)),
        None => table.name.clone(),
    };

    let placement = Placement { source: name(&table.name), target: name(&target), obstacle };
    taken.push(target);
    placement
}
