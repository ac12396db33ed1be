//! A dump restores with every row, or is refused with the cause.

use super::Stage;
use crate::server::probes::engines::Engine;
use crate::support::shop::assert_output;

/// A script that dumps the original, and the databases of the copy that then have `shop` and `stock`, or the refusal.
type Case = (&'static str, Result<&'static [&'static str], &'static str>);

const CUT_OFF: Result<&[&str], &str> = Err("cut off");

const POSTGRES_SCHEMA: &str = r#"
CREATE ROLE billing; CREATE ROLE "Reporting Team"; CREATE DATABASE stock OWNER billing;
CREATE TABLE orders (id serial PRIMARY KEY, note text);
INSERT INTO orders (note) SELECT md5(n::text) FROM generate_series(1, 2000) AS n;
INSERT INTO orders (note) VALUES (E'two\nlines\tand é'), (NULL), ('ALTER ROLE postgres WITH NOLOGIN;');
ALTER TABLE orders OWNER TO billing; GRANT SELECT ON orders TO "Reporting Team";
CREATE VIEW recent AS SELECT * FROM orders;
\connect stock
CREATE TABLE orders AS SELECT 1 AS id, 'in stock' AS note;
"#;

const POSTGRES_DUMPS: &[Case] = &[
    ("pg_dump shop", Ok(&["restored"])),
    ("pg_dump shop | gzip", Ok(&["restored"])),
    ("pg_dump --format=custom shop", Ok(&["restored"])),
    ("pg_dump --clean shop", Ok(&["restored"])),
    ("pg_dump --clean --if-exists --inserts shop", Ok(&["restored"])),
    ("pg_dump --create shop", Ok(&["shop"])),
    ("pg_dumpall | gzip", Ok(&["shop", "stock"])),
    ("pg_dumpall --clean", Ok(&["shop", "stock"])),
    // It ends with the last line of the dump of `shop`, as when `pg_dumpall` cannot connect to the next database.
    (r#"pg_dumpall | sed -n '1,/Database "stock" dump/p'"#, CUT_OFF),
    ("pg_dump shop | sed -n 1,500p", CUT_OFF),
    ("pg_dump shop | gzip | { head -c 20000; cat >/dev/null; }", CUT_OFF),
    ("pg_dump --format=custom shop | { head -c 20000; cat >/dev/null; }", CUT_OFF),
    ("true", CUT_OFF),
    ("echo '<Error>AccessDenied</Error>'", Err("no dump of pg_dump")),
    (r"pg_dump shop | sed 's/^1000\t/thousand\t/'", Err("the rows of a table are damaged")),
    ("pg_dump shop | sed 's/note text/note citext/'", Err("citext")),
];

const MYSQL_SCHEMA: &str = r"
CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, note text) CHARSET utf8mb4;
INSERT INTO orders (note) SELECT md5(seq) FROM seq_1_to_2000;
INSERT INTO orders (note) VALUES ('two\nlines\tand é'), (NULL);
CREATE DATABASE stock; CREATE TABLE stock.orders AS SELECT 1 AS id, 'in stock' AS note;
";

const MYSQL_DUMPS: &[Case] = &[
    ("mysqldump -uroot shop", Ok(&["restored"])),
    ("mysqldump -uroot --single-transaction --skip-comments shop | gzip", Ok(&["restored"])),
    ("mysqldump -uroot --databases shop stock", Ok(&["shop", "stock"])),
    ("mysqldump -uroot --all-databases | gzip", Ok(&["shop", "stock"])),
    ("mysqldump -uroot --databases shop stock | sed -n '1,/Current Database: `stock`/p'", CUT_OFF),
    ("mysqldump -uroot shop | gzip | { head -c 20000; cat >/dev/null; }", CUT_OFF),
    ("mysqldump -uroot --compact shop", Err("--compact")),
    ("true", CUT_OFF),
    (
        "mysqldump -uroot shop | sed 's/`note` text/`note` nonsense/'",
        Err("the dump does not load: ERROR"),
    ),
];

async fn try_each(engine: Engine, name: &str, schema: &str, cases: &[Case]) {
    let mut stage = Stage::start(engine, name, cases[0].0).await;
    stage.in_original("shop", schema);
    let all_rows = "SELECT * FROM orders ORDER BY id";

    for (dump, expected) in cases {
        stage.take_and_load(dump);
        let output = stage.restore(&["--yes"]);
        assert_eq!(output.code == Some(0), expected.is_ok(), "{dump}: {}", output.describe());

        match expected {
            Ok(databases) => {
                for (in_copy, in_original) in databases.iter().zip(["shop", "stock"]) {
                    let rows = stage.in_original(in_original, all_rows);
                    assert!(!rows.is_empty() && stage.in_copy(in_copy, all_rows) == rows, "{dump}");
                }
            }
            Err(cause) => assert_output(&output, 1, &["was not restored", cause, "is discarded"]),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn dump_of_postgres_restores_every_row_or_is_refused_with_the_cause() {
    try_each(Engine::PostgreSQL, "postgres-dumps", POSTGRES_SCHEMA, POSTGRES_DUMPS).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dump_of_mysql_restores_every_row_or_is_refused_with_the_cause() {
    try_each(Engine::MariaDB, "mysql-dumps", MYSQL_SCHEMA, MYSQL_DUMPS).await;
}
