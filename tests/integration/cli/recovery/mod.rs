//! `restore` with real servers: the dumps that people take, and the tables that they lose. Every row is compared.
//!
//! The original and its copy are servers of this machine, and the test plays the kubelet. MariaDB stands in for MySQL,
//! which the conformance tests have.

mod dumps;
mod tables;

use std::process::Command;
use std::sync::{Arc, Mutex};

use firebreak::base::yaml;
use serde_json::{Value, json};

use crate::server::probes::engines::{DatabaseServer, Engine, PASSWORD, USER};
use crate::support::command::CommandOutput;
use crate::support::fake_api::{FakeApi, LiveCluster};
use crate::support::objects::{merged, resource};
use crate::support::world::World;

const RESTORE: [&str; 3] = ["restore", "shop/db", "--to=latest"];

/// How the container that loads the dump has ended.
type Exit = Arc<Mutex<Value>>;

struct Stage {
    engine: Engine,
    cluster: LiveCluster,
    original: DatabaseServer,
    copy: DatabaseServer,
    exit: Exit,
}

/// Returns the variables with which the clients of this machine reach a server.
fn address(server: &DatabaseServer) -> Vec<(&'static str, String)> {
    let (ip, port) = (server.ip.to_owned(), server.port.to_string());
    vec![
        ("PGHOST", ip.clone()),
        ("HOSTNAME", ip),
        ("PGPORT", port.clone()),
        ("MYSQL_TCP_PORT", port),
    ]
}

fn container(image: &str, variables: Vec<(&str, String)>) -> Value {
    let env: Vec<Value> =
        variables.into_iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
    let mounts = json!([{"name": "data", "mountPath": "/var/lib/data"}]);
    json!({"name": "server", "image": image, "env": env, "volumeMounts": mounts, "readinessProbe": {}})
}

/// Runs a script as the administrator of a server. Its clients need no options.
fn shell(server: &DatabaseServer, script: &str) -> Command {
    let mut command = Command::new("bash");
    // Unlike the other clients, this one takes no host from a variable.
    let script =
        format!(r#"mysqldump() {{ command mysqldump --host="$MYSQL_HOST" "$@"; }}; {script}"#);
    command.args(["-euo", "pipefail", "-c", &script]).envs(address(server));
    command.envs([
        ("PGUSER", USER),
        ("PGPASSWORD", PASSWORD),
        ("MYSQL_HOST", server.ip),
        ("MYSQL_PWD", PASSWORD),
    ]);
    command.current_dir(std::env::temp_dir());
    command
}

fn succeeded(mut command: Command) -> String {
    let output = CommandOutput::from(command.output().unwrap());
    assert_eq!(output.code, Some(0), "{command:?}: {}", output.describe());
    output.out
}

fn sql(engine: Engine, server: &DatabaseServer, database: &str, statements: &str) -> String {
    let script = match engine {
        Engine::PostgreSQL => r#"PGDATABASE=$0 psql -XqAt -v ON_ERROR_STOP=1 <<<"$1""#,
        Engine::MariaDB => r#"mysql -uroot --default-character-set=utf8mb4 -BN "$0" <<<"$1""#,
    };
    let mut command = shell(server, script);
    command.args([database, statements]);
    succeeded(command)
}

/// Starts a server as its image would, with one database.
fn start_server(engine: Engine, name: &str, database: &str) -> DatabaseServer {
    let server = DatabaseServer::start(engine, name);
    let script = match engine {
        Engine::PostgreSQL => format!("until pg_isready; do sleep 0.1; done; createdb {database}"),
        Engine::MariaDB => format!(
            "MYSQL_PWD= mysql -uroot -e \"DROP DATABASE shop; CREATE DATABASE {database}; SET PASSWORD = PASSWORD('{PASSWORD}')\""
        ),
    };
    succeeded(shell(&server, &script));
    server
}

fn world(server: &Value, dump: &str) -> World {
    let labels = json!({"app": "db"});
    let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]);
    let template = json!({"metadata": {"labels": labels}, "spec": {"hostNetwork": true, "containers": [server], "volumes": volumes}});
    let spec = json!({"replicas": 1, "selector": {"matchLabels": labels}, "template": template});
    let workload = json!({"metadata": {"uid": "1", "labels": labels}, "spec": spec});

    let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "1", "controller": true});
    let status = json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
    let pod =
        merged(template, &json!({"metadata": {"ownerReferences": [owner]}, "status": status}));

    let password = json!({"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}});
    let script = format!("{dump} | aws s3 cp - s3://dumps/db/$(date +%F)");
    let uploader = json!({"name": "dump", "image": "uploader", "command": ["bash", "-c", script], "env": [password]});
    let cron_job = json!({
        "metadata": {"annotations": {"firebreak.dev/backs-up": "shop/db"}},
        "spec": {"schedule": "0 2 * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [uploader]}}}}},
        "status": {"lastSuccessfulTime": jiff::Timestamp::now()},
    });

    World::new([
        resource("apps/v1", "StatefulSet", "shop/db", &workload),
        resource("v1", "Pod", "shop/db-0", &pod),
        resource("batch/v1", "CronJob", "shop/dump", &cron_job),
    ])
}

/// Gives the Job of a copy its pod, for as long as that Job exists.
fn play_kubelet(api: &FakeApi, server: &Value, exit: &Exit) {
    api.remove_all(|object| object["kind"] == "Pod" && object["metadata"]["name"] != "db-0");

    for job in api.select(|object| object["kind"] == "Job") {
        let statuses = json!([
            {"name": "server", "ready": true},
            {"name": "restore", "state": {"terminated": *exit.lock().unwrap()}},
        ]);
        let pod = json!({
            "metadata": job["spec"]["template"]["metadata"],
            "spec": {"hostNetwork": true, "containers": [server, {"name": "restore"}]},
            "status": {"phase": "Running", "containerStatuses": statuses},
        });
        let name = format!("shop/{}-pod", job["metadata"]["name"].as_str().unwrap());
        api.put(resource("v1", "Pod", &name, &pod));
    }
}

impl Stage {
    /// Starts an original with the database `shop`, whose CronJob runs this command.
    ///
    /// Its PostgreSQL has no role `postgres`, as with `POSTGRES_USER`. Its MySQL has the password in a file, as in
    /// Bitnami's chart.
    async fn start(engine: Engine, name: &str, dump: &str) -> Self {
        let original = start_server(engine, &format!("{name}-original"), "shop");
        let mut copy = start_server(engine, &format!("{name}-copy"), "restored");
        if engine == Engine::PostgreSQL {
            sql(
                engine,
                &copy,
                "restored",
                &format!("CREATE ROLE postgres SUPERUSER LOGIN PASSWORD '{PASSWORD}'"),
            );
        }
        copy.stop();
        copy.snapshot();

        let password_file = original.data_dir().with_file_name("root-password");
        std::fs::write(&password_file, PASSWORD).unwrap();
        let (image, of_original, of_copy) = match engine {
            Engine::PostgreSQL => (
                "postgres:15",
                vec![
                    ("POSTGRES_USER", USER.into()),
                    ("POSTGRES_PASSWORD", PASSWORD.into()),
                    ("POSTGRES_DB", "shop".into()),
                ],
                vec![("POSTGRES_PASSWORD", PASSWORD.into())],
            ),
            Engine::MariaDB => (
                "mysql:8.4",
                vec![
                    ("MYSQL_ROOT_PASSWORD_FILE", password_file.display().to_string()),
                    ("MYSQL_DATABASE", "shop".into()),
                ],
                vec![("MYSQL_ROOT_PASSWORD", PASSWORD.into())],
            ),
        };

        let server = container(image, [address(&original), of_original].concat());
        let cluster = LiveCluster::start(FakeApi::new(&world(&server, dump))).await;
        let exit = Exit::default();
        let (server_of_copy, reported) =
            (container(image, [address(&copy), of_copy].concat()), exit.clone());
        cluster.after_write(move |api, _| play_kubelet(api, &server_of_copy, &reported));
        Self { engine, cluster, original, copy, exit }
    }

    fn in_original(&self, database: &str, statements: &str) -> String {
        sql(self.engine, &self.original, database, statements)
    }

    fn in_copy(&self, database: &str, statements: &str) -> String {
        sql(self.engine, &self.copy, database, statements)
    }

    /// Dumps the original with a script, and runs the container of the planned Job that loads the dump into a new copy.
    fn take_and_load(&mut self, dump: &str) {
        let file = self.cluster.dir.path().join("dump");
        let termination_log = self.cluster.dir.path().join("termination-log");
        succeeded(shell(&self.original, &format!("{{ {dump}; }} >{}", file.display())));

        self.cluster.remove_all(|object| object["kind"] == "Job");
        let plan = self.restore(&["--dry-run"]);
        let mut documents = yaml::read(&plan.out, usize::MAX).into_iter().flatten();
        let job = documents.find(|document| document.value["kind"] == "Job");
        let job = job.unwrap_or_else(|| panic!("{}", plan.describe())).value;
        let script = &job["spec"]["template"]["spec"]["containers"][1]["command"][2];

        self.copy.crash();
        self.copy.restore();
        self.copy.serve();
        std::fs::write(&termination_log, "").unwrap();
        let mut load = Command::new("bash");
        load.args(["-c", script.as_str().unwrap()]).envs(address(&self.copy));
        load.envs([("POD_IP", self.copy.ip), ("PGPASSWORD", PASSWORD), ("MYSQL_PWD", PASSWORD)]);
        let status = load
            .envs([("DUMP", &file), ("TERMINATION_LOG", &termination_log)])
            .output()
            .unwrap()
            .status;

        let message = std::fs::read_to_string(termination_log).unwrap();
        *self.exit.lock().unwrap() = json!({"exitCode": status.code(), "message": message});
    }

    fn restore(&self, options: &[&str]) -> CommandOutput {
        self.cluster.run(&[&RESTORE, options].concat())
    }
}
