//! Reads the health of real databases of two members: `db-0` on 127.0.0.1, and `db-1` on
//! 127.0.0.2. The certificate of both is valid only for the probe's host, 127.0.0.1.

use std::sync::Arc;
use std::time::Duration;

use firebreak::api::experiment::sanctioned::SanctionedExperimentSpec;
use firebreak::run::observed::{Member, RunSubject};
use firebreak::run::replication::{MemberProblem, ReplicationHealth};
use firebreak::server::probes::{Prober, RunDatabase};
use jiff::Timestamp;
use mysql_async::prelude::Queryable as _;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::databases::connect_postgres;
use super::engines::{DatabaseServer, Engine, PASSWORD, USER};
use super::put_secret;
use super::relay::Relay;
use crate::support::fake_api::FakeApi;
use crate::support::ports;

const TIMEOUT: Duration = Duration::from_mins(1);
const SECOND_IP: &str = "127.0.0.2";

/// A run whose SQL probes are used to read the members.
struct Monitored {
    prober: Prober,
    spec: SanctionedExperimentSpec,
    engine: &'static str,
    subject: RunSubject,
}

impl Monitored {
    /// Creates a run with one probe for each of `secrets`, which are `app` and `plain`.
    fn new(engine: Engine, server: &DatabaseServer, secrets: &[&str]) -> Self {
        let api = FakeApi::default();
        put_secret(&api, "app", &[("user", USER), ("pass", PASSWORD)]);
        put_secret(&api, "plain", &[("user", "plain"), ("pass", PASSWORD)]);
        put_secret(&api, "db-ca", &[("root.pem", &server.ca)]);
        let (engine, protocol, database) = match engine {
            Engine::PostgreSQL => ("postgresql", "PostgreSQL", "postgres"),
            Engine::MariaDB => ("mariadb", "MySQL", "shop"),
        };
        let probe = |secret: &&str| {
            json!({"name": secret, "sql": {"engine": protocol, "host": "127.0.0.1",
                "port": server.port, "memberPort": server.port, "database": database,
                "credentialsSecret": secret, "usernameKey": "user", "passwordKey": "pass",
                "caSecret": "db-ca", "caKey": "root.pem"}})
        };
        let probes: Vec<Value> = secrets.iter().map(probe).collect();
        let spec = json!({"hypothesis": "it holds", "preflight": {"probes": probes},
            "database": {"kind": "StatefulSet", "name": "db"}});
        let member = |(name, ip): (&str, &str)| Member {
            name: name.to_owned(),
            ip: ip.to_owned(),
            ready: true,
            ..Member::default()
        };
        let members = [("db-0", "127.0.0.1"), ("db-1", SECOND_IP)];
        Self {
            prober: Prober::new(api.client(), Arc::new(Timestamp::now)),
            spec: serde_json::from_value(spec).unwrap(),
            engine,
            subject: RunSubject {
                size: 2,
                members: members.map(member).to_vec(),
                ..RunSubject::default()
            },
        }
    }

    fn health(&self) -> Option<ReplicationHealth> {
        self.prober.replication(
            &RunDatabase {
                uid: "0b5c",
                namespace: "shop",
                spec: &self.spec,
                engine: self.engine,
                subject: &self.subject,
            },
            &[],
        )
    }

    /// Waits for a complete result that satisfies the predicate.
    async fn until(&self, predicate: impl Fn(&ReplicationHealth) -> bool) -> ReplicationHealth {
        let started = Instant::now();
        loop {
            // Each reset starts a round, which is quicker than waiting for the next one.
            self.prober.reset("0b5c");
            let mut health = self.health().unwrap();
            while health.sampling && started.elapsed() < TIMEOUT {
                sleep(Duration::from_millis(20)).await;
                health = self.health().unwrap();
            }
            let text = format!("{health:?}");
            assert!(!text.contains(USER) && !text.contains(PASSWORD), "{text}");
            if !health.sampling && predicate(&health) {
                return health;
            }
            assert!(started.elapsed() < TIMEOUT, "timed out: {text}");
        }
    }

    async fn until_healthy(&self, summary: &str) {
        let health = self.until(|it| it.summary.ends_with(summary) && lag(it) == Some(0));
        let health = health.await;
        let findings = [health.broken, health.unsettled, health.unverified];
        assert_eq!((findings.concat(), health.split_brain), (vec![], None));
        assert_eq!(health.writers, ["db-0"]);
    }

    async fn until_broken(&self, detail: &str) {
        self.until(|it| it.broken == [second(detail)]).await;
    }
}

fn second(detail: &str) -> MemberProblem {
    MemberProblem { member: "db-1".to_owned(), detail: detail.to_owned() }
}

fn lag(health: &ReplicationHealth) -> Option<u64> {
    health.lag.as_ref().map(|it| it.1.as_secs())
}

/// Runs each statement as the superuser.
async fn psql(server: &DatabaseServer, statements: &[&str]) {
    let (client, connection) = connect_postgres(server.ip, server.port).await;
    tokio::spawn(connection);
    for statement in statements {
        client.batch_execute(statement).await.unwrap();
    }
}

/// Runs statements as root.
async fn mariadb(server: &DatabaseServer, statements: &str) {
    let options = mysql_async::OptsBuilder::default()
        .ip_or_hostname(server.ip)
        .tcp_port(server.port)
        .user(Some("root"))
        .prefer_socket(false);
    let mut session = mysql_async::Conn::new(options).await.unwrap();
    for statement in statements.split(';') {
        session.query_drop(statement).await.unwrap();
    }
    session.disconnect().await.unwrap();
}

const RELOAD: &str = "SELECT pg_reload_conf()";

/// Starts a primary with the unprivileged user `plain`, and a streaming standby.
async fn start_postgres() -> [DatabaseServer; 2] {
    let mut primary = DatabaseServer::start(Engine::PostgreSQL, "pg-members");
    let create = format!("CREATE USER plain PASSWORD '{PASSWORD}'");
    let source = format!(
        "ALTER SYSTEM SET primary_conninfo = 'host=127.0.0.1 port={} user={USER} \
         password=''{PASSWORD}'''",
        primary.port
    );
    psql(&primary, &[&create, &source]).await;
    primary.stop();
    let mut standby = primary.copy_to(SECOND_IP);
    std::fs::write(standby.data_dir().join("standby.signal"), "").unwrap();
    primary.serve();
    psql(&primary, &[]).await;
    standby.serve();
    psql(&standby, &[]).await;
    [primary, standby]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs postgresql"]
async fn postgresql_members_report_streaming_lag_and_split_brain() {
    let [primary, mut standby] = start_postgres().await;
    let run = Monitored::new(Engine::PostgreSQL, &primary, &["plain", "app"]);
    run.until_healthy("1 writable, 1 replicating").await;
    let plain = Monitored::new(Engine::PostgreSQL, &primary, &["plain"]);
    let health = plain.until(|it| !it.unverified.is_empty()).await;
    let grant = second("grant pg_monitor to the probe's user");
    assert_eq!((health.unverified, health.broken), (vec![grant], vec![]));

    psql(&standby, &["SELECT pg_wal_replay_pause()"]).await;
    psql(&primary, &["CREATE TABLE orders (id int)"]).await;
    run.until_broken("WAL replay is paused").await;
    run.until(|it| lag(it) >= Some(1)).await;
    psql(&standby, &["SELECT pg_wal_replay_resume()"]).await;
    let synchronous = "ALTER SYSTEM SET synchronous_standby_names = '*'";
    psql(&primary, &[synchronous, RELOAD]).await;
    let privileged = Monitored::new(Engine::PostgreSQL, &primary, &["app"]);
    privileged.until_healthy("1 synchronous").await;

    // A missing WAL receiver shows without any grant.
    psql(&standby, &["ALTER SYSTEM RESET primary_conninfo", RELOAD]).await;
    for run in [&run, &plain] {
        run.until_broken("the standby is not streaming (it has no WAL receiver)").await;
    }
    let is_blocked = |it: &MemberProblem| it.detail.starts_with("commits wait for a synchronous");
    privileged.until(|it| it.unsettled.iter().any(is_blocked)).await;

    psql(&standby, &["SELECT pg_promote()"]).await;
    let split = plain.until(|it| it.split_brain.is_some()).await.split_brain;
    assert_eq!(split.unwrap(), "db-0 and db-1 both accept writes");
    standby.crash();
    plain.until(|it| it.split_brain.is_none()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs mariadb"]
async fn mariadb_members_report_threads_lag_and_split_brain() {
    let mut primary = DatabaseServer::install(Engine::MariaDB, "maria-members");
    let mut replica = primary.copy_to(SECOND_IP);
    primary.options = vec!["--log-bin=binlog".to_owned()];
    replica.options = vec!["--server-id=2".to_owned()];
    primary.serve();
    replica.serve();
    let follow = format!(
        "CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_PORT={}, MASTER_USER='root'; START SLAVE",
        primary.port
    );
    mariadb(&replica, &follow).await;
    let run = Monitored::new(Engine::MariaDB, &primary, &["app"]);
    let health = run.until(|it| it.summary.starts_with("read 2")).await;
    let grant = second("grant REPLICA MONITOR to the probe's user");
    assert_eq!(health.unverified.last(), Some(&grant));
    assert_eq!((health.broken, health.split_brain), (vec![], None));

    mariadb(&primary, &format!("GRANT REPLICA MONITOR ON *.* TO '{USER}'")).await;
    // The replica is not read-only, and yet no second writer.
    run.until_healthy("1 writable, 1 replicating").await;
    mariadb(&replica, "STOP SLAVE IO_THREAD").await;
    run.until_broken("its replica IO thread is stopped").await;
    mariadb(&replica, "START SLAVE").await;
    let slow = "CREATE TABLE shop.slow (id int); SET binlog_format = STATEMENT; \
                INSERT INTO shop.slow SELECT SLEEP(IF(@@global.read_only, 60, 0))";
    mariadb(&replica, "SET GLOBAL read_only = ON").await;
    mariadb(&primary, slow).await;
    run.until(|it| lag(it) >= Some(1) && it.broken.is_empty()).await;

    replica.crash();
    let is_silent = |it: &MemberProblem| it.detail.starts_with("it no longer responds");
    let health = run.until(|it| it.unsettled.iter().any(is_silent)).await;
    assert_eq!(health.broken, []);
    replica.options.push("--skip-slave-start".to_owned());
    replica.serve();
    let split = run.until(|it| it.split_brain.is_some()).await.split_brain;
    assert_eq!(split.unwrap(), "db-0 and db-1 both accept writes");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs mariadb"]
async fn galera_members_that_both_bootstrap_are_a_split_brain() {
    let first = DatabaseServer::install(Engine::MariaDB, "galera-members");
    let mut servers = [first.copy_to(SECOND_IP), first];
    let [port] = ports::free();
    for server in &mut servers {
        let ip = server.ip;
        let options = format!(
            "--wsrep-on=ON --wsrep-provider=/usr/lib/galera/libgalera_smm.so --binlog-format=ROW \
             --wsrep-cluster-address=gcomm:// --wsrep-node-address={ip}:{port} \
             --wsrep-provider-options=gmcast.listen_addr=tcp://{ip}:{port};gcache.size=4M"
        );
        server.options = options.split(' ').map(str::to_owned).collect();
        server.serve();
    }
    let run = Monitored::new(Engine::MariaDB, &servers[0], &["app"]);
    let health = run.until(|it| it.split_brain.is_some()).await;
    let expected = "db-0 and db-1 accept writes in separate primary components";
    assert_eq!(health.split_brain.unwrap(), expected);
    assert_eq!((health.broken, health.unverified), (vec![], vec![]));

    // A database of another engine is not contacted.
    let redis = Monitored { engine: "redis", ..run };
    assert_eq!(redis.health(), None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs mariadb"]
async fn mariadb_replica_behind_a_stalled_link_lags() {
    let mut source = DatabaseServer::install(Engine::MariaDB, "maria-stalled");
    let mut replica = source.copy_to(SECOND_IP);
    source.options = vec!["--log-bin=binlog".to_owned()];
    replica.options = vec!["--server-id=2".to_owned()];
    source.serve();
    replica.serve();
    let relay = Relay::start(source.port).await;
    let prepare = format!("GRANT REPLICA MONITOR ON *.* TO '{USER}'; CREATE TABLE shop.t (id int)");
    mariadb(&source, &prepare).await;
    for gtid in ["no", "slave_pos"] {
        let follow = format!(
            "STOP SLAVE; CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_PORT={}, \
             MASTER_USER='root', MASTER_USE_GTID={gtid}; START SLAVE",
            relay.port
        );
        mariadb(&replica, &follow).await;
        assert_stalled_link_lags(&source, &relay).await;
    }
}

/// Writes to `shop.t` while the relay that the replica connects through is suspended.
async fn assert_stalled_link_lags(source: &DatabaseServer, relay: &Relay) {
    let is_current = |health: &ReplicationHealth| {
        health.summary.ends_with("1 writable, 1 replicating")
            && health.unsettled.is_empty()
            && lag(health) == Some(0)
    };
    for change in ["FLUSH BINARY LOGS", "INSERT INTO shop.t VALUES (1)"] {
        let early = Monitored::new(Engine::MariaDB, source, &["app"]);
        early.until(is_current).await;
        let suspension = relay.suspend().await;
        mariadb(source, change).await;
        let health = early.until(|health| lag(health) >= Some(1)).await;
        assert_eq!((health.broken, health.unsettled), (vec![], vec![]));

        let late = Monitored::new(Engine::MariaDB, source, &["app"]);
        let behind = [second("it has not received changes of unknown age from its source")];
        late.until(|health| health.unsettled == behind).await;
        drop(suspension);
        early.until(is_current).await;
        late.until(is_current).await;
    }
}
