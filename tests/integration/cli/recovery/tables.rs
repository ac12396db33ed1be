//! `restore --table` brings back every row, changes no other table, and leaves nothing behind when it fails.

use super::{Stage, shell, succeeded};
use crate::server::probes::engines::Engine;
use crate::support::command::CommandOutput;
use crate::support::shop::assert_output;

/// An accident, and the tables to bring back. The database must then be what it was before.
type Case = (&'static str, &'static [&'static str]);

const POSTGRES_SCHEMA: &str = r#"
CREATE ROLE billing;
CREATE TABLE events (id int, at date, PRIMARY KEY (id, at)) PARTITION BY RANGE (at);
CREATE TABLE events_2025 PARTITION OF events FOR VALUES FROM ('2025-01-01') TO ('2026-01-01');
CREATE TABLE events_2026 PARTITION OF events FOR VALUES FROM ('2026-01-01') TO ('2027-01-01');
CREATE INDEX ON events (at);
INSERT INTO events SELECT n, '2025-06-01'::date + n % 400 FROM generate_series(1, 1000) AS n;

CREATE TABLE customers (id serial PRIMARY KEY, name text UNIQUE, photo bytea, weight float8);
INSERT INTO customers (name, photo, weight) VALUES (E'two\nlines', '\x00ff', 0.1), ('\.', NULL, 'NaN'), ('é', '', 1e-300);
CREATE TABLE orders (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, customer int REFERENCES customers,
  net numeric, gross numeric GENERATED ALWAYS AS (net * 1.2) STORED);
INSERT INTO orders (customer, net) SELECT 1 + n % 3, n FROM generate_series(1, 20000) AS n;
CREATE INDEX ON orders (customer);
ALTER TABLE orders OWNER TO billing; GRANT SELECT ON customers TO billing; COMMENT ON TABLE orders IS 'it''s sold';

CREATE TABLE "Order ""Lines""; DROP" ("Line No" int); INSERT INTO "Order ""Lines""; DROP" VALUES (1), (NULL);

CREATE SCHEMA archive AUTHORIZATION billing;
CREATE TYPE archive.state AS ENUM ('open', 'paid');
CREATE FUNCTION archive.stamp() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.state := 'open'; RETURN NEW; END$$;
CREATE TABLE archive.invoices (id bigserial, state archive.state);
INSERT INTO archive.invoices (state) VALUES ('paid'), ('paid');
CREATE TRIGGER stamp BEFORE INSERT ON archive.invoices FOR EACH ROW EXECUTE FUNCTION archive.stamp();
"#;

const POSTGRES_CASES: &[Case] = &[
    ("DROP TABLE events", &["events"]),
    ("DROP TABLE events_2026", &["events_2026"]),
    ("DROP TABLE orders", &["public.orders"]),
    ("DROP TABLE orders, customers", &["orders", "CUSTOMERS"]),
    (r#"DROP TABLE "Order ""Lines""; DROP""#, &[r#"Order "Lines"; DROP"#]),
    ("DROP SCHEMA archive CASCADE", &["archive.invoices"]),
];

const MYSQL_SCHEMA: &str = r"
CREATE TABLE events (id int, at date) PARTITION BY HASH (id) PARTITIONS 3;
INSERT INTO events SELECT seq, '2026-05-05' FROM seq_1_to_1000;

CREATE TABLE customers (id int AUTO_INCREMENT PRIMARY KEY, name text, photo blob) CHARSET utf8mb4;
INSERT INTO customers (name, photo) VALUES ('two\nINSERT INTO `customers` lines', X'00ff'), ('é😀', NULL), ('gone', '');
CREATE TABLE orders (id int PRIMARY KEY, customer int, at timestamp NULL, net int, gross int AS (net * 2) STORED,
  CONSTRAINT buyer FOREIGN KEY (customer) REFERENCES customers (id));
INSERT INTO orders (id, customer, at, net) SELECT seq, 1 + seq % 2, '2026-05-05 10:00', seq FROM seq_1_to_20000;
DELETE FROM customers WHERE name = 'gone';
CREATE TRIGGER free BEFORE INSERT ON orders FOR EACH ROW SET NEW.net = 0;

CREATE TABLE `Order ``Lines``; DROP` (`Line No` int); INSERT INTO `Order ``Lines``; DROP` VALUES (1), (NULL);
";

const MYSQL_CASES: &[Case] = &[
    ("DROP TABLE events", &["events"]),
    ("DROP TABLE orders", &["orders"]),
    ("DROP TABLE orders, customers", &["orders", "customers"]),
    ("DROP TABLE `Order ``Lines``; DROP`", &["Order `Lines`; DROP"]),
    ("DROP DATABASE shop", &["events", "orders", "customers", "Order `Lines`; DROP"]),
];

const POSTGRES_DUMP: &str = "pg_dump shop";
const MYSQL_DUMP: &str = "mysqldump -uroot shop";

impl Stage {
    async fn with_copy(engine: Engine, name: &str) -> Self {
        let (schema, dump) = match engine {
            Engine::PostgreSQL => (POSTGRES_SCHEMA, POSTGRES_DUMP),
            Engine::MariaDB => (MYSQL_SCHEMA, MYSQL_DUMP),
        };
        let mut stage = Self::start(engine, name, dump).await;
        stage.in_original("shop", schema);
        stage.take_and_load(dump);
        stage
    }

    /// Returns all of the original's `shop`, as the engine's own program sees it: definitions, counters, grants and rows.
    fn contents(&self) -> String {
        let script = match self.engine {
            // The key of `\restrict` is random.
            Engine::PostgreSQL => r"pg_dump shop | grep -v '^\\.*restrict '",
            Engine::MariaDB => "mysqldump -uroot --skip-comments --hex-blob shop",
        };
        succeeded(shell(&self.original, script))
    }

    fn bring_back(&self, tables: &[&str]) -> CommandOutput {
        let options = tables.iter().flat_map(|table| ["--table", table]);
        self.restore(&options.chain(["--yes"]).collect::<Vec<_>>())
    }

    fn assert_contents(&self, expected: &str, context: &str) {
        let contents = self.contents();
        let difference = contents.lines().zip(expected.lines()).find(|(one, other)| one != other);
        assert!(contents == expected, "{context}: {difference:?}");
    }
}

async fn undo_each(engine: Engine, name: &str, cases: &[Case]) {
    let stage = Stage::with_copy(engine, name).await;
    let before = stage.contents();

    for (accident, tables) in cases {
        stage.in_original("shop", accident);
        let output = stage.bring_back(tables);
        assert_output(&output, 0, &["as it was", "rows that"]);
        stage.assert_contents(&before, accident);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn dropped_tables_of_postgres_come_back_as_they_were() {
    undo_each(Engine::PostgreSQL, "postgres-tables", POSTGRES_CASES).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dropped_tables_of_mysql_come_back_as_they_were() {
    undo_each(Engine::MariaDB, "mysql-tables", MYSQL_CASES).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn table_that_exists_keeps_its_rows_and_gets_the_old_ones_beside_it() {
    for engine in [Engine::PostgreSQL, Engine::MariaDB] {
        let stage = Stage::with_copy(engine, "beside").await;
        let rows =
            |table: &str| stage.in_original("shop", &format!("SELECT * FROM {table} ORDER BY id"));

        for table in ["events", "orders"] {
            let old = rows(table);
            stage.in_original("shop", &format!("DELETE FROM {table} WHERE id > 10"));
            let live = rows(table);

            for beside in [format!("{table}_restored"), format!("{table}_restored_2")] {
                assert_output(&stage.bring_back(&[table]), 0, &[&beside]);
                assert!(rows(&beside) == old && rows(table) == live, "{engine:?}: {beside}");
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn load_of_postgres_that_fails_changes_nothing_and_offers_the_bare_rows() {
    let stage = Stage::with_copy(Engine::PostgreSQL, "postgres-failure").await;
    stage.in_original("shop", "DROP TABLE orders, events; DELETE FROM customers WHERE id = 1");
    let before = stage.contents();

    assert_output(
        &stage.bring_back(&["odrers"]),
        1,
        &["has no table \"odrers\" in its database ", "`orders`?\n"],
    );
    assert_output(
        &stage.restore(&["--table=orders", "--dry-run"]),
        0,
        &["public.orders, as it was"],
    );
    let failure = stage.bring_back(&["events", "orders"]);
    assert_output(&failure, 1, &["the original is as it was", "foreign key", "--beside"]);
    stage.assert_contents(&before, "after the failure");

    assert_output(
        &stage.restore(&["--table=orders", "--beside", "--yes"]),
        0,
        &["20000 of the 20000 rows"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn load_of_mysql_that_fails_leaves_no_table_behind() {
    let stage = Stage::with_copy(Engine::MariaDB, "mysql-failure").await;
    // The name of its constraint is taken, so the second table cannot be created.
    let taken =
        "CREATE TABLE other (id int, CONSTRAINT buyer FOREIGN KEY (id) REFERENCES customers (id))";
    stage.in_original("shop", &format!("DROP TABLE orders, events; {taken}"));
    let before = stage.contents();

    assert_output(
        &stage.bring_back(&["events", "orders"]),
        1,
        &["the original is as it was", "--beside"],
    );
    stage.assert_contents(&before, "after the failure");

    assert_output(
        &stage.restore(&["--table=orders", "--beside", "--yes"]),
        0,
        &["20000 of the 20000 rows"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn database_is_the_applications_unless_the_user_names_another() {
    let mut stage = Stage::start(Engine::PostgreSQL, "databases", "pg_dumpall").await;
    // As an argument, psql would take the last name for settings of the connection.
    let databases = ["shop", "billing", "dbname=billing"];
    stage.in_original("shop", r#"CREATE DATABASE billing; CREATE DATABASE "dbname=billing""#);
    for (database, rows) in databases.iter().zip([1, 50_000, 3]) {
        stage.in_original(
            database,
            &format!("CREATE TABLE notes AS SELECT generate_series(1, {rows})"),
        );
    }
    stage.take_and_load("pg_dumpall");
    for database in databases {
        stage.in_original(database, "DROP TABLE notes");
    }
    let has_table = || {
        databases.map(|database| stage.in_original(database, "SELECT to_regclass('notes')") != "\n")
    };

    assert_output(
        &stage.restore(&["--yes"]),
        0,
        &["--database=shop --table=TABLE", "other databases are billing"],
    );
    assert_output(&stage.bring_back(&["notes"]), 0, &["1 of the 1 rows"]);
    assert_eq!(has_table(), [true, false, false]);

    let named = stage.restore(&["--database=dbname=billing", "--table=notes", "--yes"]);
    assert_output(&named, 0, &["3 of the 3 rows"]);
    assert_eq!(has_table(), [true, false, true]);
}

#[tokio::test(flavor = "multi_thread")]
async fn all_that_was_dropped_with_a_table_and_stays_missing_is_named() {
    let mut stage = Stage::start(Engine::PostgreSQL, "cascade", POSTGRES_DUMP).await;
    let views = "CREATE VIEW names AS TABLE customers; CREATE VIEW short_names AS TABLE names";
    stage.in_original("shop", &format!("{POSTGRES_SCHEMA} {views}"));
    stage.take_and_load(POSTGRES_DUMP);
    stage.in_original("shop", "DROP TABLE customers CASCADE");

    let output = stage.bring_back(&["customers"]);
    assert_output(&output, 0, &["3 of the 3 rows", "pg_dump --schema-only"]);
    let lacking = output.out.lines().find(|line| line.starts_with("The original still lacks"));
    for object in ["view public.names", "view public.short_names", "orders_customer_fkey"] {
        assert!(lacking.unwrap().contains(object), "{}", output.out);
    }
}
