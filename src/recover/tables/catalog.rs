//! The queries and scripts that read the catalogs of PostgreSQL, and their results.

use serde::Deserialize;

use super::Table;

/// The OID of a catalog, and that of an object in it.
pub(super) type Address = (u32, u32);

pub(crate) const DATABASES: &str =
    "SELECT to_json(datname) FROM pg_database WHERE NOT datistemplate ORDER BY datname";

pub(crate) const TABLES: &str = "
SELECT json_build_object('schema', nspname, 'name', relname, 'oid', c.oid::bigint)
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('r', 'p') AND nspname !~ '^(pg_|information_schema$)'";

/// Lists the objects that users have created. Their identities are the same in the copy and in the original.
pub(crate) const CATALOG: &str = "
SELECT json_build_object('address', json_build_array(classid::bigint, objid::bigint), 'kind', type, 'identity', identity,
  'schema', schema, 'name', (SELECT relname FROM pg_class WHERE classid = 'pg_class'::regclass AND oid = objid))
FROM (SELECT classid, objid FROM pg_depend WHERE objid >= 16384
  UNION SELECT tableoid, oid FROM pg_namespace UNION SELECT tableoid, oid FROM pg_extension
  UNION SELECT tableoid, oid FROM pg_publication) AS objects, pg_identify_object(classid, objid, 0)
WHERE identity IS NOT NULL AND type <> 'toast table' AND schema IS DISTINCT FROM 'pg_toast'";

/// Lists the publications that take in every new table.
pub(crate) const PUBLICATIONS: &str =
    "SELECT to_json(pubname) FROM pg_publication WHERE puballtables";

/// Prints the table of contents of the schema.
pub(crate) const CONTENTS_SCRIPT: &str =
    "pg_dump --format=custom --schema-only --encoding=UTF8 | pg_restore --list --verbose";

/// Prints one section, `$0`, of the `$1` entries whose IDs are on standard input.
pub(crate) const SECTION_SCRIPT: &str = r#"head -n "$1" | { exec 3<&0; pg_dump --format=custom --schema-only --encoding=UTF8 </dev/null | pg_restore --section="$0" --use-list=/dev/fd/3 --file=-; }"#;

/// With these, a value has the same text on both sides, and a name is always qualified.
pub(super) const SETTINGS: &str = "SET search_path = ''; SET client_encoding = 'UTF8'; SET DateStyle = ISO; SET IntervalStyle = postgres; \
    SET extra_float_digits = 3; SET standard_conforming_strings = on; SET row_security = off; SET statement_timeout = 0; \
    SET idle_in_transaction_session_timeout = 0;\n";

#[derive(Debug, Clone, Deserialize)]
pub(crate) struct CatalogObject {
    pub(super) address: Address,
    pub(super) kind: String,
    pub(super) identity: String,
    /// Its schema as SQL writes it, and its plain name if it is a relation.
    pub(super) schema: Option<String>,
    pub(super) name: Option<String>,
}

/// What the copy says about a table that the user has named.
#[derive(Debug, Clone, Deserialize)]
pub(crate) struct Details {
    pub(super) oid: u32,
    pub(super) name: String,
    /// These four are written as in SQL.
    pub(super) qualified: String,
    pub(super) schema: String,
    pub(super) owner: String,
    pub(super) schema_owner: String,
    pub(super) is_partition: bool,
    pub(super) columns: Vec<Column>,
    pub(super) parts: Vec<Address>,
    /// The table and its partitions, each with the columns that are not generated.
    pub(super) relations: Vec<(String, String)>,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Column {
    pub(super) name: String,
    pub(super) definition: String,
    pub(super) type_oid: u32,
}

/// Puts the settings before a query of the catalog.
pub(crate) fn with_settings(query: &str) -> String {
    format!("{SETTINGS}{query}")
}

/// Returns the query for the [`Details`] of tables.
pub(crate) fn details(tables: &[Table]) -> String {
    let oids: Vec<String> = tables.iter().map(|table| table.oid.to_string()).collect();
    format!(
        "
WITH RECURSIVE links AS (
  SELECT refclassid, refobjid, classid, objid FROM pg_depend WHERE deptype IN ('a', 'i')
  UNION SELECT 'pg_class'::regclass, inhparent, 'pg_class'::regclass, inhrelid FROM pg_inherits
), parts (root, classid, objid) AS (
  SELECT oid, tableoid, oid FROM pg_class WHERE oid IN ({})
  UNION SELECT root, l.classid, l.objid FROM parts p JOIN links l ON (refclassid, refobjid) = (p.classid, p.objid)
)
SELECT json_build_object('oid', t.oid::bigint, 'name', relname, 'qualified', t.oid::regclass::text,
  'schema', quote_ident(nspname), 'owner', relowner::regrole::text, 'schema_owner', nspowner::regrole::text,
  'is_partition', relispartition,
  'columns', (SELECT coalesce(json_agg(json_build_object('name', quote_ident(attname), 'type_oid', atttypid::bigint,
      'definition', format_type(atttypid, atttypmod)) ORDER BY attnum), '[]')
    FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped),
  'parts', (SELECT json_agg(json_build_array(classid::bigint, objid::bigint)) FROM parts WHERE root = t.oid),
  'relations', (SELECT coalesce(json_agg(json_build_array(r.oid::regclass::text,
      (SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_attribute
        WHERE attrelid = r.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''))), '[]')
    FROM parts JOIN pg_class r ON (classid, objid) = (r.tableoid, r.oid) WHERE root = t.oid AND r.relkind = 'r'))
FROM pg_class t JOIN pg_namespace n ON n.oid = relnamespace WHERE t.oid IN (SELECT root FROM parts) ORDER BY t.oid",
        oids.join(", ")
    )
}
