//! Runs SQL probes against real databases. Checks that lost, duplicate and late rows are detected
//! when a server is restarted, restored or cut off, and checks TLS verification and authentication.

use std::time::Duration;

use firebreak::api::experiment::status::CheckOutcome;
use mysql_async::prelude::Queryable as _;
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep};
use tokio_postgres::tls::NoTlsStream;
use tokio_postgres::{Client, Connection, NoTls};

use super::engines::{DatabaseServer, Engine, PASSWORD, USER};
use super::relay::Relay;
use super::{ProbeHarness, WAIT_TIMEOUT, probe, put_secret};
use crate::support::fake_api::FakeApi;

/// Returns the name of the database that exists after installation.
fn database(engine: Engine) -> &'static str {
    match engine {
        Engine::PostgreSQL => "postgres",
        Engine::MariaDB => "shop",
    }
}

fn sql_probe(engine: Engine, port: u16, change: &Value) -> Value {
    let engine_name = match engine {
        Engine::PostgreSQL => "PostgreSQL",
        Engine::MariaDB => "MySQL",
    };
    let mut spec = json!({"engine": engine_name, "host": "127.0.0.1", "port": port,
        "database": database(engine), "credentialsSecret": "login", "tls": "Disable"});
    for (name, value) in change.as_object().unwrap() {
        spec[name] = value.clone();
    }
    let mut probe = probe("sql", spec);
    probe["timeout"] = json!("1s");
    probe["interval"] = json!("1s");
    probe["over"] = json!("3s");
    probe
}

/// Connects to PostgreSQL, with retries. During recovery it accepts TCP connections but rejects
/// logins.
pub(super) async fn connect_postgres(
    ip: &str,
    port: u16,
) -> (Client, Connection<TcpStream, NoTlsStream>) {
    let mut config = tokio_postgres::Config::new();
    config.user(USER).password(PASSWORD).dbname("postgres");
    let started = Instant::now();
    loop {
        let stream = TcpStream::connect((ip, port)).await.unwrap();
        match config.connect_raw(stream, NoTls).await {
            Ok(session) => return session,
            Err(error) => assert!(started.elapsed() < WAIT_TIMEOUT, "{error}"),
        }
        sleep(Duration::from_millis(20)).await;
    }
}

/// Runs a statement in a separate session. Returns the first value of the result, or 0.
async fn execute(engine: Engine, port: u16, statement: &str) -> u64 {
    match engine {
        Engine::PostgreSQL => {
            let (client, connection) = connect_postgres("127.0.0.1", port).await;
            let connection = tokio::spawn(connection);
            let messages = client.simple_query(statement).await.unwrap();
            let count = messages.iter().find_map(|it| {
                if let tokio_postgres::SimpleQueryMessage::Row(row) = it {
                    row.get(0)?.parse().ok()
                } else {
                    None
                }
            });
            drop(client);
            drop(connection.await);
            count.unwrap_or(0)
        }
        Engine::MariaDB => {
            let options = mysql_async::OptsBuilder::default()
                .ip_or_hostname("127.0.0.1")
                .tcp_port(port)
                .user(Some(USER))
                .pass(Some(PASSWORD))
                .db_name(Some("shop"))
                .prefer_socket(false);
            let mut session = mysql_async::Conn::new(options).await.unwrap();
            let count: Option<u64> = session.query_first(statement).await.unwrap();
            session.disconnect().await.unwrap();
            count.unwrap_or(0)
        }
    }
}

/// Waits until the number of probe rows satisfies the predicate.
async fn wait_for_rows(engine: Engine, server: &DatabaseServer, predicate: impl Fn(u64) -> bool) {
    let started = Instant::now();
    loop {
        let count = count_rows(engine, server.port).await;
        if predicate(count) {
            return;
        }
        assert!(started.elapsed() < WAIT_TIMEOUT, "timed out with {count} rows");
        sleep(Duration::from_millis(50)).await;
    }
}

async fn count_rows(engine: Engine, port: u16) -> u64 {
    execute(engine, port, "SELECT count(*) FROM firebreak_probe").await
}

fn put_credentials(api: &FakeApi, password: &str, ca: &str) {
    let login = [("username", USER), ("password", password), ("ca.crt", ca)];
    put_secret(api, "login", &login);
}

/// Runs a write probe through these failures, in order: responses are dropped, the server crashes
/// and restarts, another client duplicates a row, and an old snapshot is restored.
async fn check_write_anomalies(engine: Engine, name: &str) {
    let mut server = DatabaseServer::start(engine, name);
    let relay = Relay::start(server.port).await;
    let api = FakeApi::default();
    put_credentials(&api, PASSWORD, &server.ca);
    let change = json!({"mode": "WriteThenRead"});
    let harness = ProbeHarness::new(&api, &[sql_probe(engine, relay.port, &change)]);
    let good = harness.wait_for_result(CheckOutcome::Good).await;
    assert!(good.seen.starts_with("wrote and read back row "), "{good:?}");
    assert_eq!(good.data, None);

    // A row that is stored but not acknowledged counts as late, which is not an inconsistency.
    relay.set_drop_responses(true);
    harness.wait_until(|it| it.seen.contains("timed out after 1s")).await;
    relay.set_drop_responses(false);
    let traffic = harness.wait_for_traffic(|it| it.late > 0).await;
    assert_eq!((traffic.lost, traffic.doubled), (0, 0), "{traffic:?}");

    // A crash loses no acknowledged rows, but causes write downtime.
    let before = traffic.write_downtime.unwrap();
    server.crash();
    harness.prober.reset("0b5c");
    let message = harness.wait_for_result(CheckOutcome::Bad).await.seen;
    assert!(!message.contains(USER) && !message.contains(PASSWORD), "{message}");
    server.serve();
    harness.prober.reset("0b5c");
    let good = harness.wait_for_result(CheckOutcome::Good).await;
    assert_eq!(good.data, None);
    let down = harness.wait_for_traffic(|it| it.write_downtime.is_some_and(|it| it > before)).await;
    assert_eq!((down.lost, down.doubled), (0, 0), "{down:?}");

    // Duplicate a row.
    let duplicate = "INSERT INTO firebreak_probe (run, writer, seq) \
                 SELECT run, writer, seq FROM firebreak_probe ORDER BY seq LIMIT 1";
    execute(engine, server.port, duplicate).await;
    let traffic = harness.wait_for_traffic(|it| it.doubled > 0).await;
    assert_eq!((traffic.lost, traffic.doubled), (0, 1), "{traffic:?}");
    let inconsistency = harness.results().await.remove(0).data.unwrap();
    assert!(inconsistency.starts_with("duplicate rows: 1 (seq "), "{inconsistency}");

    // Restoring a snapshot loses the rows that were acknowledged after it was taken.
    server.stop();
    server.snapshot();
    server.serve();
    let snapshot_rows = count_rows(engine, server.port).await;
    // Wait for extra rows, because some may not have been acknowledged in time.
    wait_for_rows(engine, &server, |count| count >= snapshot_rows + 4).await;
    server.stop();
    server.restore();
    server.serve();
    let traffic = harness.wait_for_traffic(|it| it.lost >= 2).await;
    assert_eq!(traffic.doubled, 1, "{traffic:?}");
    let inconsistency = harness.results().await.remove(0).data.unwrap();
    assert!(inconsistency.starts_with("acknowledged rows lost: "), "{inconsistency}");

    check_probe_cleanup(engine, &server, harness).await;
}

/// Checks that a write probe keeps running after it is removed from the list, and deletes its rows
/// when the run is forgotten.
async fn check_probe_cleanup(engine: Engine, server: &DatabaseServer, mut harness: ProbeHarness) {
    let spec = harness.probes.pop().unwrap();
    let results = harness.results().await;
    assert_eq!((results.len(), results[0].name.as_str()), (1, "sql"));
    assert!(results[0].data.is_some(), "{results:?}");
    assert_ne!(results[0].result, CheckOutcome::Bad);
    harness.probes.push(spec);
    harness.prober.reset("0b5c");
    harness.wait_for_result(CheckOutcome::Good).await;
    harness.prober.stop_run("0b5c");
    wait_for_rows(engine, server, |count| count == 0).await;
}

/// Checks TLS verification and authentication, and that errors do not leak credentials.
async fn check_tls_and_auth(engine: Engine, name: &str) {
    let server = DatabaseServer::start(engine, name);
    let api = FakeApi::default();
    let harness =
        |change: Value| ProbeHarness::new(&api, &[sql_probe(engine, server.port, &change)]);
    let failed = async |change: Value, substring: &str| {
        let result = harness(change).wait_for_message(CheckOutcome::Bad, substring).await;
        assert!(!result.seen.contains(USER) && !result.seen.contains(PASSWORD), "{result:?}");
    };
    failed(json!({}), "failed to get Secret \"login\": 404 NotFound").await;

    put_credentials(&api, PASSWORD, &server.ca);
    for tls in ["Verify", "Encrypt", "Disable"] {
        let good = harness(json!({"tls": tls})).wait_for_result(CheckOutcome::Good).await;
        assert_eq!(good.seen, "query succeeded", "{tls}");
    }
    // The certificate is valid for the IP address, not for the host name.
    failed(json!({"tls": "Verify", "host": "localhost"}), "certificate").await;
    put_credentials(&api, PASSWORD, &DatabaseServer::unrelated_ca());
    failed(json!({"tls": "Verify"}), "certificate").await;
    harness(json!({"tls": "Encrypt"})).wait_for_result(CheckOutcome::Good).await;

    // A named CA takes precedence, and the certificate may have another name than the host.
    put_secret(&api, "pg-ca", &[("ca.crt", &server.ca)]);
    let named = json!({"tls": "Verify", "caSecret": "pg-ca", "host": "localhost",
        "serverName": "127.0.0.1"});
    harness(named).wait_for_result(CheckOutcome::Good).await;

    let [auth_error, database_error] = match engine {
        Engine::PostgreSQL => ["28P01", "3D000"],
        Engine::MariaDB => ["1045", "1044"],
    };
    put_credentials(&api, "another", &server.ca);
    failed(json!({"tls": "Verify"}), auth_error).await;
    // A running probe soon picks up a changed password.
    let changed = harness(json!({"tls": "Verify"}));
    changed.wait_for_message(CheckOutcome::Bad, auth_error).await;
    put_credentials(&api, PASSWORD, &server.ca);
    changed.wait_for_result(CheckOutcome::Good).await;
    failed(json!({"tls": "Verify", "database": "nowhere"}), database_error).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs postgresql"]
async fn postgresql_probe_distinguishes_lost_duplicate_and_late_rows() {
    check_write_anomalies(Engine::PostgreSQL, "pg-writes").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs mariadb"]
async fn mariadb_probe_distinguishes_lost_duplicate_and_late_rows() {
    check_write_anomalies(Engine::MariaDB, "maria-writes").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs postgresql"]
async fn postgresql_probe_creates_a_schema_if_its_user_may_not_write_to_public() {
    let engine = Engine::PostgreSQL;
    let server = DatabaseServer::start(engine, "pg-schema");
    let user = format!(
        "CREATE USER plain PASSWORD '{PASSWORD}'; REVOKE CREATE ON SCHEMA public FROM PUBLIC"
    );
    execute(engine, server.port, &user).await;

    let api = FakeApi::default();
    put_secret(&api, "login", &[("username", "plain"), ("password", PASSWORD)]);
    let writes = json!({"mode": "WriteThenRead"});
    let harness = ProbeHarness::new(&api, &[sql_probe(engine, server.port, &writes)]);
    harness.wait_for_message(CheckOutcome::Bad, "permission denied for schema public").await;

    // This is what Crunchy's operator grants to the user of a database.
    execute(engine, server.port, "GRANT ALL ON DATABASE postgres TO plain").await;
    harness.prober.reset("0b5c");
    harness.wait_for_result(CheckOutcome::Good).await;
    let rows = "SELECT count(*) FROM firebreak.firebreak_probe";
    assert!(execute(engine, server.port, rows).await > 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs postgresql"]
async fn postgresql_probe_creates_no_table_that_would_stop_a_subscriber() {
    let engine = Engine::PostgreSQL;
    let server = DatabaseServer::start(engine, "pg-publication");
    execute(engine, server.port, "CREATE PUBLICATION everything FOR ALL TABLES").await;

    let api = FakeApi::default();
    put_credentials(&api, PASSWORD, &server.ca);
    let writes = json!({"mode": "WriteThenRead"});
    let harness = ProbeHarness::new(&api, &[sql_probe(engine, server.port, &writes)]);
    harness.wait_for_message(CheckOutcome::Bad, "the publication everything").await;
    let tables = "SELECT count(*) FROM pg_tables WHERE tablename = 'firebreak_probe'";
    assert_eq!(execute(engine, server.port, tables).await, 0);

    // A user who creates the table has done so on the subscribers too.
    let table = "CREATE TABLE firebreak_probe (id bigserial PRIMARY KEY, run text, writer text, seq bigint, \
        written_at timestamptz DEFAULT now())";
    execute(engine, server.port, table).await;
    harness.prober.reset("0b5c");
    harness.wait_for_result(CheckOutcome::Good).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs postgresql"]
async fn postgresql_probe_honors_tls_mode_and_credentials() {
    check_tls_and_auth(Engine::PostgreSQL, "pg-tls").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs mariadb"]
async fn mariadb_probe_honors_tls_mode_and_credentials() {
    check_tls_and_auth(Engine::MariaDB, "maria-tls").await;
}
