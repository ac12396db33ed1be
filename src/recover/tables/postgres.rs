//! Brings tables of PostgreSQL back in one transaction.
//!
//! The definitions are those of `pg_dump`. A table's *parts* are what `DROP TABLE` takes with it: its partitions, indexes,
//! constraints, sequences and triggers. They come back with it, and so does what they need and the original has lost,
//! such as a schema, a type or a function. Another table never does.

use std::collections::{BTreeMap, BTreeSet};

use super::catalog::{Address, CatalogObject, Column, Details, SETTINGS};
use super::toc::{self, Entry};
use super::{ASKED_FOR, COUNTS_MARK, Placement, free_name, quote};

const RELATIONS: u32 = 1259;

/// The kinds of object that come back only as a part of a table that the user has named.
const OF_OTHER_TABLES: [&str; 6] =
    ["foreign table", "index", "materialized view", "table", "table constraint", "view"];

/// A statement that waits for a lock on a live table makes its clients wait behind it.
const LOCK_TIMEOUT: &str = "\nSET lock_timeout = '10s';\n";

/// What is known of both sides.
pub(crate) struct Facts {
    pub(crate) tables: Vec<Details>,
    /// The output of `CONTENTS_SCRIPT` in the copy.
    pub(crate) contents: String,
    pub(crate) in_copy: Vec<CatalogObject>,
    pub(crate) in_original: Vec<CatalogObject>,
    /// Whether the user wants every table beside the original's.
    pub(crate) beside: bool,
}

#[derive(Debug)]
pub(crate) struct Plan {
    pub(crate) placements: Vec<Placement>,
    /// What comes back besides the tables and their parts.
    pub(crate) also_created: Vec<String>,
    /// The objects around the tables that the original lacks, and will go on lacking.
    pub(crate) left_out: Vec<String>,
    /// The IDs of the entries to restore.
    pub(crate) entries: Vec<u32>,
    /// Those that attach a partition to a live table. They come last, because they lock that table, and would otherwise
    /// give the partition indexes that collide with its own.
    pub(crate) attachments: Vec<u32>,
    /// Statements that create the schemas and the tables for which `pg_dump` has none.
    own_definitions: String,
    /// The input of `psql` in the copy. Its output is the input of `psql` in the original.
    pub(crate) reader: String,
}

/// The catalogs of both sides, for looking things up.
struct Catalogs<'c> {
    in_copy: BTreeMap<Address, &'c CatalogObject>,
    in_original: BTreeSet<(u32, &'c str)>,
    entries: Vec<Entry>,
}

impl Catalogs<'_> {
    /// Returns an object of the copy if the original lacks it.
    fn missing(&self, address: Address) -> Option<&CatalogObject> {
        let object = self.in_copy.get(&address)?;
        (!self.in_original.contains(&(address.0, &object.identity))).then_some(object)
    }

    /// Returns the entries that cannot be restored together with these parts, each with the table that it would need.
    fn blocked(&self, parts: &BTreeSet<Address>) -> BTreeMap<u32, &str> {
        let mut blocked = BTreeMap::new();
        for entry in &self.entries {
            let missing = self.missing(entry.address);
            if missing.is_none() && entry.address.0 != 0 {
                continue;
            }

            let is_foreign = |object: &&CatalogObject| {
                !parts.contains(&entry.address) && OF_OTHER_TABLES.contains(&object.kind.as_str())
            };
            let inherited = entry.dependencies.iter().find_map(|id| blocked.get(id).copied());
            if let Some(cause) =
                inherited.or(missing.filter(is_foreign).map(|foreign| &*foreign.identity))
            {
                blocked.insert(entry.id, cause);
            }
        }
        blocked
    }

    /// Says why a table cannot come back as it was, if the tables with these parts come back too.
    fn obstacle(&self, table: &Details, parts: &BTreeSet<Address>) -> Option<String> {
        let is_taken = |address: &Address| {
            address.0 == RELATIONS
                && self.in_copy.contains_key(address)
                && self.missing(*address).is_none()
        };
        let of_table = (RELATIONS, table.oid);
        if let Some(taken) = [of_table].iter().chain(&table.parts).find(|address| is_taken(address))
        {
            let object = self.in_copy[taken];
            return Some(format!("the {} {} exists", object.kind, object.identity));
        }

        let Some(entry) = self.entries.iter().find(|entry| entry.address == of_table) else {
            return Some("it belongs to an extension".to_owned());
        };
        let needed = *self.blocked(parts).get(&entry.id)?;
        Some(format!("it needs {needed}, which the original lacks too"))
    }

    /// Returns the IDs of the entries that restore these parts, and all that they need.
    fn select(&self, parts: &BTreeSet<Address>) -> BTreeSet<u32> {
        let blocked = self.blocked(parts);
        let mut needed: BTreeSet<u32> = BTreeSet::new();
        let mut selected = BTreeSet::new();
        for entry in self.entries.iter().rev().filter(|entry| !blocked.contains_key(&entry.id)) {
            let is_wanted = parts.contains(&entry.address) || needed.contains(&entry.id);
            if is_wanted && self.missing(entry.address).is_some() {
                selected.insert(entry.id);
                needed.extend(&entry.dependencies);
            }
        }

        // Grants, comments and the attachment of partitions go with what they belong to.
        for entry in self.entries.iter().filter(|entry| entry.address.0 == 0) {
            let belongs = entry.dependencies.iter().any(|id| selected.contains(id));
            if belongs && !blocked.contains_key(&entry.id) {
                selected.insert(entry.id);
            }
        }
        selected
    }
}

impl CatalogObject {
    fn describe(&self) -> String {
        format!("{} {}", self.kind, self.identity)
    }
}

pub(crate) fn plan(facts: &Facts) -> Plan {
    let in_original = facts.in_original.iter();
    let catalogs = Catalogs {
        in_copy: facts.in_copy.iter().map(|object| (object.address, object)).collect(),
        in_original: in_original.map(|object| (object.address.0, &*object.identity)).collect(),
        entries: toc::entries(&facts.contents),
    };
    let (tables, parts) = place(facts, &catalogs);
    let selected = catalogs.select(&parts);

    let joins_live_table = |entry: &&Entry| {
        entry.is_attachment && entry.dependencies.iter().any(|id| !selected.contains(id))
    };
    let (attachments, entries): (Vec<&Entry>, Vec<&Entry>) = catalogs
        .entries
        .iter()
        .filter(|entry| selected.contains(&entry.id))
        .partition(joins_live_table);

    let mut plan = Plan {
        placements: Vec::new(),
        also_created: Vec::new(),
        left_out: Vec::new(),
        entries: entries.iter().map(|entry| entry.id).collect(),
        attachments: attachments.iter().map(|entry| entry.id).collect(),
        own_definitions: String::new(),
        reader: format!("{SETTINGS}BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;\n"),
    };

    // What depends on a dropped table was dropped with it, as a view is, and so was a view on that view.
    let mut dropped = BTreeSet::new();
    for entry in &catalogs.entries {
        let Some(object) = catalogs.missing(entry.address) else { continue };
        let is_part = parts.contains(&entry.address);
        if is_part || entry.dependencies.iter().any(|id| dropped.contains(id)) {
            dropped.insert(entry.id);
        }

        if selected.contains(&entry.id) {
            plan.add_object(object, is_part);
        } else if dropped.contains(&entry.id) {
            plan.left_out.push(object.describe());
        }
    }

    for (table, placement) in tables {
        plan.add_table(table, placement, &catalogs);
    }
    plan.reader.push_str("\\q\n");
    plan
}

/// Decides where each table goes. Also returns the parts of those that come back as they were.
fn place<'f>(
    facts: &'f Facts,
    catalogs: &Catalogs<'_>,
) -> (Vec<(&'f Details, Placement)>, BTreeSet<Address>) {
    // A partition comes with its table.
    let is_part_of_another = |table: &Details| {
        let mut others = facts.tables.iter().filter(|other| other.oid != table.oid);
        others.any(|other| other.parts.contains(&(RELATIONS, table.oid)))
    };
    let tables: Vec<&Details> =
        facts.tables.iter().filter(|table| !is_part_of_another(table)).collect();

    let mut obstacles: BTreeMap<u32, String> = BTreeMap::new();
    let mut parts = BTreeSet::new();
    // A table that goes beside its namesake may be one that another table needs.
    for _ in 0..=tables.len() {
        let whole = tables.iter().filter(|table| !obstacles.contains_key(&table.oid));
        parts = whole.clone().flat_map(|table| table.parts.iter().copied()).collect();
        let obstacle = |table: &Details| {
            if facts.beside { Some(ASKED_FOR.to_owned()) } else { catalogs.obstacle(table, &parts) }
        };
        let found: Vec<_> = whole.filter_map(|table| Some((table.oid, obstacle(table)?))).collect();
        if found.is_empty() {
            break;
        }
        obstacles.extend(found);
    }

    let objects = facts.in_original.iter().chain(&facts.in_copy);
    let mut taken: BTreeSet<(String, String)> =
        objects.filter_map(|object| object.schema.clone().zip(object.name.clone())).collect();
    let mut placed = Vec::new();
    for table in tables {
        let obstacle = obstacles.remove(&table.oid);
        let mut target = table.qualified.clone();
        if obstacle.is_some() {
            let key = |name: &str| (table.schema.clone(), name.to_owned());
            let name = free_name(&table.name, |name| taken.contains(&key(name)));
            target = format!("{}.{}", table.schema, identifier(&name));
            taken.insert(key(&name));
        }
        placed.push((table, Placement { source: table.qualified.clone(), target, obstacle }));
    }
    (placed, parts)
}

/// Writes a name that ends in a suffix of firebreak's, and so is no keyword.
fn identifier(name: &str) -> String {
    let is_plain =
        |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '_';
    if name.chars().all(is_plain) && !name.starts_with(char::is_numeric) {
        return name.to_owned();
    }
    quote('"', name)
}

fn literal(text: &str) -> String {
    quote('\'', text)
}

impl Plan {
    /// Makes the copy print a statement for the original.
    fn pass_on(&mut self, statement: &str) {
        self.run_in_copy(&format!("SELECT {}", literal(statement)));
    }

    fn run_in_copy(&mut self, statement: &str) {
        self.reader.push_str(statement);
        self.reader.push_str(";\n");
    }

    fn copy_rows(&mut self, query: &str, target: &str) {
        self.pass_on(&format!("COPY {target} FROM stdin;"));
        self.run_in_copy(&format!("COPY ({query}) TO STDOUT"));
        self.pass_on("\\.");
    }

    fn add_object(&mut self, object: &CatalogObject, is_part: bool) {
        if !is_part {
            self.also_created.push(object.describe());
        }
        if object.kind == "sequence" {
            self.run_in_copy(&format!(
                "SELECT format('SELECT pg_catalog.setval(%L, %s, %L);', {}, last_value, is_called) FROM {}",
                literal(&object.identity),
                object.identity
            ));
        }
    }

    fn add_table(&mut self, table: &Details, placement: Placement, catalogs: &Catalogs<'_>) {
        self.add_schema_if_missing(table, catalogs);
        if placement.obstacle.is_some() {
            self.add_plain_table(table, &placement.target, catalogs);
        } else {
            for (name, columns) in &table.relations {
                // Before PostgreSQL 14, a partition is attached at once, and gets the triggers of its table. Those have run before.
                if table.is_partition {
                    self.pass_on(&format!("ALTER TABLE {name} DISABLE TRIGGER USER;"));
                }
                self.copy_rows(
                    &format!("SELECT {columns} FROM ONLY {name}"),
                    &format!("{name} ({columns})"),
                );
                if table.is_partition {
                    self.pass_on(&format!("ALTER TABLE {name} ENABLE TRIGGER USER;"));
                }
            }
        }

        // The original counts its rows before any statement locks a live table.
        let Placement { source, target, .. } = &placement;
        self.run_in_copy(&format!(
            "SELECT format('SET LOCAL firebreak.rows = %s;', count(*)) FROM {source}"
        ));
        self.pass_on(&format!(
            "SELECT '{COUNTS_MARK} ' || current_setting('firebreak.rows') || ' ' || count(*) FROM {target};"
        ));
        let check = format!(
            "BEGIN IF (SELECT count(*) FROM {target}) <> current_setting('firebreak.rows')::bigint THEN RAISE 'the numbers of rows differ'; END IF; END"
        );
        self.pass_on(&format!("DO {};", literal(&check)));
        self.placements.push(placement);
    }

    /// `pg_dump` takes the schema `public` for granted, and is not asked about a table that goes beside its namesake.
    fn add_schema_if_missing(&mut self, table: &Details, catalogs: &Catalogs<'_>) {
        let Details { schema, schema_owner, .. } = table;
        let mut objects = catalogs.in_copy.values();
        let Some(object) =
            objects.find(|object| object.kind == "schema" && object.identity == *schema)
        else {
            return;
        };
        let is_listed = self.also_created.contains(&object.describe());
        let statement = format!("CREATE SCHEMA {schema} AUTHORIZATION {schema_owner};\n");
        if catalogs.missing(object.address).is_none()
            || self.own_definitions.contains(&statement)
            || (is_listed && schema != "public")
        {
            return;
        }

        self.own_definitions.push_str(&statement);
        if schema == "public" {
            self.own_definitions.push_str("GRANT USAGE ON SCHEMA public TO PUBLIC;\n");
        }
        if !is_listed {
            self.also_created.push(object.describe());
        }
    }

    /// A table beside its namesake has no keys, triggers or grants, so that it affects nothing and shows no one more.
    fn add_plain_table(&mut self, table: &Details, target: &str, catalogs: &Catalogs<'_>) {
        const TYPES: u32 = 1247;

        let definition = |column: &Column| {
            let is_gone = catalogs.missing((TYPES, column.type_oid)).is_some();
            format!("{} {}", column.name, if is_gone { "text" } else { &column.definition })
        };
        let definitions: Vec<String> = table.columns.iter().map(definition).collect();
        self.pass_on(&format!("CREATE TABLE {target} ({});", definitions.join(", ")));
        self.pass_on(&format!("ALTER TABLE {target} OWNER TO {};", table.owner));

        let names: Vec<&str> = table.columns.iter().map(|column| column.name.as_str()).collect();
        self.copy_rows(&format!("SELECT {} FROM {}", names.join(", "), table.qualified), target);
    }

    /// Returns the input of `psql` in the original that comes before the rows, and after them. It takes what `pg_dump`
    /// prints for both places. Without its end, nothing is committed.
    pub(crate) fn around_rows(&self, pre_data: &str, post_data: &str) -> (String, String) {
        let [pre_data, post_data] = [pre_data, post_data]
            .map(|section| section.replace("\nSET lock_timeout = 0;\n", LOCK_TIMEOUT));
        (
            format!("{SETTINGS}{LOCK_TIMEOUT}BEGIN;\n{}{pre_data}\n", self.own_definitions),
            format!("{post_data}\nCOMMIT;\n\\q\n"),
        )
    }
}

/// Whether `pg_restore` has printed a whole section. Its pipe hides the failure of `pg_dump`.
pub(crate) fn is_whole(section: &str) -> bool {
    section.contains("\n-- PostgreSQL database dump complete\n")
}
