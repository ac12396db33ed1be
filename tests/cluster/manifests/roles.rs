//! The shipped roles for users, each bound alone, under a policy that isolates teams.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;

use serde_json::{Value, json};

use crate::cli::cli_reads::{firebreak, impersonation_flag};
use crate::harness::access::write_file;
use crate::harness::nodes::stateful_set;
use crate::harness::{self, Process, TestCluster, until};
use crate::support::guarded::{GUARDED_NAMESPACE as OWN, chaos};
use crate::support::runs::RunFixture;

/// Namespace of another team, and name of its experiment, run and database.
const OTHER: &str = "rival";
/// Each role is bound to the user of its name. `stops` also has `viewer`, because kubectl reads what it patches.
const ROLES: [&str; 5] = ["team-viewer", "author", "approver", "on-call", "stops"];
const LABEL: &str = "test=roles";

const APPROVE: &str =
    r#"patch experimentrun NAME --type=merge --patch={"spec":{"approvedBy":"me"}}"#;
const ABORT: &str = r#"patch experimentrun NAME --type=merge --patch={"spec":{"abort":true}}"#;

/// A kubectl command, and for each of `ROLES` where it is allowed: in the own namespace (`o`), in all
/// (`a`) or nowhere (`-`). `NAME` is the namespace, and `create KIND` submits its `manifest`.
const TABLE: [(&str, &str); 30] = [
    ("get pods,podchaos", "oooaa"),
    ("get events,experimentruns", "oooa-"),
    ("get sanctionedexperiments", "oooaa"),
    ("get historypages", "---a-"),
    ("get emergencystops", "---aa"),
    ("get rolebindings", "---aa"),
    ("get secrets", "-----"),
    ("create SanctionedExperiment", "-o---"),
    ("annotate sanctionedexperiment NAME edited=yes", "-o---"),
    ("annotate sanctionedexperiment NAME firebreak.dev/approved=1", "--o--"),
    (r#"patch sanctionedexperiment NAME --type=merge --patch={"spec":{"suspend":true}}"#, "-o---"),
    ("label sanctionedexperiment NAME edited=yes", "-o---"),
    ("delete sanctionedexperiment NAME", "-o---"),
    ("create ExperimentRun", "-o---"),
    ("create ApprovedRun", "-----"),
    (APPROVE, "--o--"),
    (ABORT, "-ooa-"),
    ("delete experimentrun NAME", "-----"),
    ("label experimentrun NAME edited=yes", "-o---"),
    (
        r#"patch experimentrun NAME --type=merge --patch={"metadata":{"finalizers":["a.b/c"]}}"#,
        "-o---",
    ),
    ("create EmergencyStop", "---a-"),
    ("delete emergencystop unrelated", "---a-"),
    ("create PodChaos", "-----"),
    ("create Exemption", "-----"),
    ("delete blastradiuspolicy teams", "-----"),
    (r#"patch cronjob report --type=merge --patch={"spec":{"suspend":true}}"#, "---aa"),
    (r#"patch cronjob suspended --type=merge --patch={"spec":{"suspend":false}}"#, "-----"),
    ("annotate cronjob suspended firebreak.dev/stopped-by=me", "-----"),
    ("set image cronjob/report *=example.com/other", "-----"),
    ("delete networkpolicy open", "-----"),
];

/// Returns a CronJob, a suspended one, and a NetworkPolicy. None is chaos.
fn ordinary_objects(namespace: &str) -> [Value; 3] {
    let metadata =
        |name: &str| json!({"name": name, "namespace": namespace, "labels": {"test": "roles"}});
    let pod = json!({"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "main"}]}});
    let cron_job = |name: &str| {
        json!({"apiVersion": "batch/v1", "kind": "CronJob", "metadata": metadata(name),
            "spec": {"schedule": "@yearly", "suspend": name == "suspended", "jobTemplate": {"spec": {"template": pod}}}})
    };
    let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata("open"),
        "spec": {"podSelector": {}, "ingress": [{}]}});
    [cron_job("report"), cron_job("suspended"), policy]
}

fn manifest(kind: &str, namespace: &str) -> Value {
    let (kind, spec) = match kind {
        "PodChaos" => {
            let mut object = chaos("new", 1);
            object["metadata"]["namespace"] = json!(namespace);
            return object;
        }
        "SanctionedExperiment" => (
            kind,
            json!({"hypothesis": "it recovers", "targets": "Any", "approval": "Required",
            "workload": {"kind": "StatefulSet", "name": "ledger"}, "native": {"podDelete": {}},
            "startingDeadline": "30m", "safety": {"minHealthy": 1}}),
        ),
        "ExperimentRun" => (kind, json!({"experiment": namespace})),
        "ApprovedRun" => ("ExperimentRun", json!({"experiment": namespace, "approvedBy": "me"})),
        "Exemption" => (
            kind,
            json!({"policies": ["teams"], "permits": ["MinHealthyBreached"], "objects": {"names": ["new"]},
            "reason": "a drill", "approvedBy": "me", "from": "2026-01-01T00:00:00Z", "until": "2026-01-02T00:00:00Z"}),
        ),
        _ => (kind, json!({})),
    };
    own_object(kind, "new", &spec)
}

fn own_object(kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "spec": spec,
        "metadata": {"name": name, "labels": {"test": "roles"}}})
}

fn words(command: &str) -> Vec<&str> {
    command.split(' ').collect()
}

/// Two teams, each with a run that waits for approval.
struct Teams<'a>(RunFixture<'a>);

impl<'a> Teams<'a> {
    fn start(cluster: &'a TestCluster) -> Self {
        let teams = Self(RunFixture::start(cluster, 1, Some(OWN)));
        cluster.create_stateful_set(OTHER, "ledger", 3);
        let policy = json!({"teams": {"isolate": true}, "limits": {"minHealthy": 2}});
        cluster.apply(own_object("BlastRadiusPolicy", "teams", &policy).to_string());
        for role in ROLES {
            let kind = if ["on-call", "stops"].contains(&role) {
                "clusterrolebinding"
            } else {
                "rolebinding"
            };
            teams.create(&format!("{kind} {role} --clusterrole=firebreak-{role} --user={role}"));
        }
        teams.create("clusterrolebinding stops-viewer --clusterrole=firebreak-viewer --user=stops");
        for namespace in [OWN, OTHER] {
            cluster.apply_all(ordinary_objects(namespace));
            let experiment = manifest("SanctionedExperiment", namespace);
            teams.0.create_experiment(namespace, namespace, &experiment["spec"]);
            teams.0.create_run(namespace, namespace, namespace);
        }
        teams
    }

    /// Runs `kubectl create`, and labels the object for deletion.
    fn create(&self, arguments: &str) {
        let command = format!("create {arguments} --namespace={OWN} --dry-run=client");
        let mut object = self.0.cluster().kubectl(&words(&command)).json();
        object["metadata"]["labels"] = json!({"test": "roles"});
        self.0.cluster().apply(object.to_string());
    }

    /// Whether a row of `TABLE` is allowed. Writes are dry runs.
    fn is_allowed(&self, user: &str, action: &str, namespace: &str) -> bool {
        let (command, input) = match action.strip_prefix("create ") {
            Some(kind) => {
                ("create --validate=false -f -".to_owned(), manifest(kind, namespace).to_string())
            }
            None => (action.replace("NAME", namespace), String::new()),
        };
        let dry_run = if action.starts_with("get") { "" } else { " --dry-run=server" };
        let command = format!("{command} --namespace={namespace}{dry_run}");
        let output =
            self.0.cluster().kubectl(&words(&command)).impersonate(user).input(input).run();
        let is_refused =
            ["forbidden", "denied the request"].iter().any(|text| output.stderr.contains(text));
        assert!(output.code == Some(0) || is_refused, "{user}: {}", output.describe());
        output.code == Some(0)
    }

    /// Returns the flags that act as `user`, in a context whose namespace is the team's.
    fn flags(&self, user: &str, command: &str) -> [String; 2] {
        let cluster = self.0.cluster();
        let mut config: Value =
            serde_json::from_slice(&std::fs::read(cluster.kubeconfig()).unwrap()).unwrap();
        config["contexts"][0]["context"]["namespace"] = json!(OWN);
        let path = cluster.dir().join("team.kubeconfig");
        std::fs::write(&path, config.to_string()).unwrap();
        [format!("--kubeconfig={}", path.display()), impersonation_flag(command, user)]
    }

    /// Runs a firebreak command until it prints `expected`. Asserts its exit code, and returns its output.
    fn run(&self, user: &str, command: &str, code: i32, expected: &str) -> String {
        let [config, user] = self.flags(user, command);
        let arguments = [words(command), vec![config.as_str(), user.as_str()]].concat();
        until(command, || {
            let (actual, out, err) = firebreak(&arguments);
            let output = out + &err;
            assert_eq!(actual, Some(code), "{command} {user}: {output}");
            containing(output, expected)
        })
    }

    fn console(&self, user: &str) -> Process {
        let arguments = ["ui".to_owned()].into_iter().chain(self.flags(user, "ui"));
        Process::start(
            &format!("console-{user}"),
            self.0.cluster().dir(),
            harness::firebreak().as_ref(),
            arguments,
        )
    }
}

impl Drop for Teams<'_> {
    fn drop(&mut self) {
        let kinds = "blastradiuspolicies,clusterrolebindings,clusterroles,rolebindings,roles";
        for command in [
            format!("delete {kinds} --selector={LABEL} --namespace={OWN}"),
            format!("delete cronjobs,networkpolicies --selector={LABEL} --all-namespaces"),
            format!(
                "delete experimentruns,sanctionedexperiments,podchaos,statefulsets --all --namespace={OTHER} --timeout=60s"
            ),
        ] {
            drop(self.0.cluster().kubectl(&words(&command)).run());
        }
    }
}

fn containing(text: String, expected: &str) -> Result<String, String> {
    if text.contains(expected) { Ok(text) } else { Err(format!("no {expected:?} in {text}")) }
}

/// Returns a page of a console once it has loaded and contains `expected`.
fn page(console: &Process, path: &str, expected: &str) -> String {
    let log = until("the console's link", || containing(console.log(), "Ctrl-C"));
    let link: Vec<&str> = log.split_once("http://").unwrap().1.split('/').collect();
    let host = link[0];
    let token = link[1];
    until(path, || {
        let mut stream = TcpStream::connect(host).unwrap();
        let mut response = String::new();
        write!(stream, "GET /{token}/{path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")
            .unwrap();
        stream.read_to_string(&mut response).unwrap();
        assert!(
            !response.starts_with("HTTP/1.1 500") && !response.contains("Not allowed to read"),
            "{response}"
        );
        if response.contains("Loading.") {
            return Err(response);
        }
        containing(response, expected)
    })
}

pub(crate) fn each_role_can_do_its_job_and_nothing_else(cluster: &TestCluster) {
    let teams = Teams::start(cluster);
    let scope = json!({"scope": {"namespaces": ["kube-public"]}});
    cluster.apply(own_object("EmergencyStop", "unrelated", &scope).to_string());
    // The role does not include the permission for any fault.
    assert!(!teams.is_allowed("author", "create SanctionedExperiment", OWN));
    teams.create("role faults --verb=delete --resource=pods");
    teams.create("rolebinding faults --role=faults --user=author");
    until("the author may delete pods", || {
        teams
            .is_allowed("author", "create SanctionedExperiment", OWN)
            .then_some(())
            .ok_or("refused")
    });
    let actual = TABLE.map(|(action, _)| {
        let cell =
            |role| match [OWN, OTHER].map(|namespace| teams.is_allowed(role, action, namespace)) {
                [true, true] => "a",
                [true, false] => "o",
                [false, false] => "-",
                [false, true] => "?",
            };
        (action, ROLES.map(cell).concat())
    });
    assert_eq!(actual, TABLE.map(|(action, cells)| (action, cells.to_owned())));
    for (role, command, expected) in [
        ("author", "run guarded --dry-run", "created"),
        ("approver", "approve guarded", "approved"),
        ("author", "stop guarded", "guarded/guarded"),
        ("on-call", "stop --all", "is in force"),
        ("on-call", "status", "EMERGENCY STOP stop-all"),
        ("on-call", "resume", "stop-all released"),
    ] {
        teams.run(role, command, 0, expected);
    }
    check_approval_once(&teams);
    check_one_object(&teams);
    check_exempt(&teams);
}

fn check_approval_once(teams: &Teams<'_>) {
    let mut spec = manifest("SanctionedExperiment", OWN)["spec"].take();
    spec["approval"] = json!("Once");
    teams.0.create_experiment(OWN, "weekly", &spec);
    teams.run("author", "approve weekly", 2, "allowed to approve");
    teams.run("approver", "approve weekly", 0, "approved, until its spec changes");
    let stored =
        teams.0.cluster().kubectl(&["get", "sanctionedexperiment", "weekly", "-n", OWN]).json();
    let annotations = &stored["metadata"]["annotations"];
    assert_eq!(
        [&annotations["firebreak.dev/approved"], &annotations["firebreak.dev/approver"]],
        ["1", "approver"]
    );
}

/// Where the API server cannot confine it, the role of on-call may patch no chaos, and has the server stop and restart it.
fn check_one_object(teams: &Teams<'_>) {
    let cluster = teams.0.cluster();
    let role = cluster.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/firebreak-on-call");
    let rules = role["rules"]
        .as_array()
        .unwrap()
        .rsplit(|rule| rule["verbs"].to_string().contains("override"))
        .next();
    cluster.apply_all([
        json!({"apiVersion": role["apiVersion"], "kind": "ClusterRole", "rules": rules,
        "metadata": {"name": "requester", "labels": {"test": "roles"}}}),
    ]);
    teams.create("clusterrolebinding requester --clusterrole=requester --user=requester");
    let is_paused = |name: &str| {
        let object = cluster.kubectl(&["get", "podchaos", name, "-n", OWN]).json();
        object["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"] == "true"
    };
    until("chaos is admitted", || cluster.create(&chaos("live", 1), "podchaos"));
    // No Chaos Mesh confirms that the fault has ended, so this exits with 1.
    teams.run("requester", "stop guarded/live --timeout=2s", 1, "asks the server");
    until("the server has paused it", || is_paused("live").then_some(()).ok_or("not yet"));
    // A stop of one object denies no other.
    let other = chaos("other", 1).to_string().replace(OWN, OTHER);
    cluster.kubectl(&["create", "--dry-run=server", "-f", "-"]).input(other).succeeds();
    teams.run("requester", "stop --all --namespace guarded", 0, "is in force");
    teams.run(
        "requester",
        "resume PodChaos/guarded/live",
        1,
        "chaos is stopped by EmergencyStop stop-namespace-guarded",
    );
    assert!(is_paused("live"));
    teams.run("requester", "resume --stop stop-namespace-guarded", 0, "released");
    teams.run("requester", "resume PodChaos/guarded/live", 0, "resumed");
    assert!(!is_paused("live"));
    let stops = cluster.kubectl(&["get", "emergencystops", "-o", "name"]).succeeds();
    assert_eq!(stops.trim(), "emergencystop.firebreak.dev/unrelated");
    cluster.kubectl(&["delete", "podchaos", "live", "-n", OWN]).succeeds();
}

/// An author who may read only the team's namespace follows the command that a denial prints.
fn check_exempt(teams: &Teams<'_>) {
    let cluster = teams.0.cluster();
    teams.create("role chaos --verb=create --resource=podchaos");
    teams.create("rolebinding chaos --role=chaos --user=author");
    let object = chaos("too-many", 2).to_string();
    let file = write_file(cluster.dir(), "too-many.json", object.clone());
    let submit = || {
        cluster
            .kubectl(&["create", "--dry-run=server", "-f", "-"])
            .impersonate("author")
            .input(object.clone())
            .run()
            .describe()
    };
    until("the denial", || {
        containing(submit(), "firebreak exempt FILE --for 2h --reason TEXT --context")
    });
    for command in [format!("check {}", file.display()), "init experiment".to_owned()] {
        let output = teams.run("author", &command, 2, "role firebreak-viewer");
        assert_eq!(output.lines().count(), 1, "{output}");
    }
    let output = teams.run(
        "author",
        &format!("exempt {} --for 2h --reason drill", file.display()),
        0,
        "actions: [PodFailure]",
    );
    assert!(output.contains("targets: [\"StatefulSet/guarded/ledger\"]"), "{output}");
    cluster.apply(output.split("firebreak: note").next().unwrap());
    until("the Exemption admits it", || containing(submit(), "created (server dry run)"));
    until("it has a state", || {
        containing(cluster.kubectl(&["get", "exemptions"]).succeeds(), "Active")
    });
    cluster.kubectl(&["delete", "exemptions", "--all"]).succeeds();
}

pub(crate) fn team_sees_only_its_namespaces(cluster: &TestCluster) {
    let teams = Teams::start(cluster);
    for namespace in [OWN, OTHER] {
        let mut database = stateful_set(namespace, &format!("{namespace}-db"), 1);
        database["metadata"]["annotations"] = json!({"firebreak.dev/database": "postgresql"});
        cluster.apply(database.to_string());
        let create = |name: &str, pods| {
            let object = chaos(name, pods).to_string().replace(OWN, namespace);
            cluster.create(&serde_json::from_str(&object).unwrap(), "podchaos")
        };
        for _ in 0..2 {
            create("guarded-denied", 3).unwrap_err();
        }
        until("chaos is admitted", || create("guarded-live", 1));
    }
    check_commands(&teams);
    check_pages(&teams);
    check_actions(&teams);
}

fn check_commands(teams: &Teams<'_>) {
    let partial = "only namespace guarded was read";
    teams.run("on-call", "denials", 0, "rival/rival-denied");
    teams.run("on-call", "databases", 0, "rival-db");
    for (command, code, expected, caveat) in [
        ("databases", 0, "guarded-db", partial),
        ("backups", 1, "guarded-db", partial),
        ("status", 2, "guarded/guarded-live", "active stops cannot be shown"),
        ("status -o json", 2, "\"breaches\": null", partial),
        (
            "denials --reason MinHealthyBreached --policy teams",
            2,
            "guarded/guarded-denied",
            "from Events",
        ),
        ("denials -o json", 2, "\"count\": 2", "from Events"),
        ("report --since 1d -o json", 2, "MinHealthyBreached", partial),
    ] {
        for flag in ["", " -n guarded"] {
            let output = teams.run("team-viewer", &format!("{command}{flag}"), code, expected);
            assert!(output.contains(caveat) && !output.contains(OTHER), "{command}: {output}");
        }
        let output = teams.run("team-viewer", &format!("{command} -n {OTHER}"), 2, "forbidden");
        assert!(!output.contains("rival-"), "{command}: {output}");
    }
    teams.run("team-viewer", "report guarded -o markdown", 0, "it recovers");

    teams.create("rolebinding lead --clusterrole=firebreak-team-viewer --user=lead");
    teams.create("clusterrolebinding lead --clusterrole=firebreak-stop-viewer --user=lead");
    teams.run("lead", "status", 0, partial);

    // This user may read the cluster but not its history, as an author who drafts experiments does.
    teams.create("rolebinding stops-team --clusterrole=firebreak-team-viewer --user=stops");
    teams.run("stops", "denials", 2, "ask for the ClusterRole firebreak-console");
    teams.run("stops", "denials -n guarded", 2, "guarded/guarded-denied");
}

fn check_pages(teams: &Teams<'_>) {
    let console = teams.console("team-viewer");
    for (path, expected) in [
        ("now", "guarded-live"),
        ("now", "not judged"),
        ("now", "An emergency stop may be in force"),
        ("databases", "guarded-db"),
        ("experiments", "it recovers"),
        ("runs", "run?name=guarded"),
        ("run?name=guarded/guarded", "it recovers"),
        ("denials", "guarded-denied"),
        ("report?since=1d", "only namespace guarded was read"),
        ("policies", "404 Not Found"),
        ("what-if", "404 Not Found"),
    ] {
        let text = page(&console, path, expected);
        for hidden in [OTHER, "confirm?action", "No policy protects", "0 in breach"] {
            assert!(!text.contains(hidden), "{hidden} in {text}");
        }
    }
}

fn check_actions(teams: &Teams<'_>) {
    let actions = [
        ("now", "action=approve&"),
        ("now", "action=stop&"),
        ("experiments", "action=run&"),
        ("now", "action=stop-all"),
    ];
    for (role, shown) in [
        ("author", [false, true, true, false]),
        ("approver", [true, true, false, false]),
        ("on-call", [false, true, false, true]),
    ] {
        let console = teams.console(role);
        for ((path, link), _) in actions.iter().zip(shown).filter(|(_, shown)| *shown) {
            page(&console, path, link);
        }
        let actual = actions.map(|(path, link)| page(&console, path, "it recovers").contains(link));
        assert_eq!(actual, shown, "{role}");
    }
}
