//! What the commands print and say for the databases that the library is written for.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{blast_radius_policy, list_of};
use crate::support::shop::assert_output;
use crate::support::source::source;
use crate::support::world::World;

const TODAY: &str = "--now=2026-11-21T12:00:00Z";

/// A directory with the library's world, with other names for its databases, and with ProxySQL.
struct Project(TempDir);

impl Project {
    fn with(change: impl Fn(&mut Value)) -> Self {
        let mut world = World::load("tests/data/experiments/world");
        world.objects.iter_mut().for_each(change);
        let text = world
            .to_list()
            .to_string()
            .replace("pg-eu", "orders")
            .replace("cluster1", "sales")
            .replace("haproxy", "proxysql")
            .replace("\"databases\"", "\"shop\"")
            .replace("mysql-primary", "stock-primary");
        Self(TempDir::with(&[
            ("world.json", &text),
            ("policy.yaml", &source("manifests/experiments/policy.yaml").text),
        ]))
    }

    fn new() -> Self {
        Self::with(|_| ())
    }

    fn run(&self, command: &str) -> CommandOutput {
        self.0.run(&command.split(' ').chain(["--world=world.json"]).collect::<Vec<_>>())
    }

    fn aim(&self, database: &str, id: &str, now: &str) -> CommandOutput {
        self.run(&format!("init experiment {database} --library={id} --policy=policy.yaml {now}"))
    }

    fn check(&self, text: &str) -> CommandOutput {
        self.0.add("input.yaml", text);
        self.run(&format!("check input.yaml --policy=policy.yaml {TODAY}"))
    }
}

#[test]
fn printed_experiment_has_no_name_of_the_example() {
    let project = Project::new();
    for (database, id) in
        [("orders", "C21"), ("orders", "C30"), ("sales", "P03"), ("sales", "P13"), ("mysql", "M03")]
    {
        let output = project.aim(database, id, TODAY);
        assert_output(&output, 0, &[]);
        for leftover in ["pg-eu", "cluster1", "haproxy", "mysql-primary", "may not connect"] {
            assert!(!output.out.contains(leftover), "{leftover}: {}", output.out);
        }
    }
}

#[test]
fn steps_name_the_service_account_that_the_namespace_must_list() {
    let project = Project::new();
    let job = project.aim("orders", "C30", TODAY).describe();
    assert!(job.contains("let runs use the ServiceAccount orders-secret-drill:"), "{job}");

    let native = project.aim("orders", "C21", TODAY).describe();
    assert!(!native.contains("firebreak.dev/run-accounts"), "{native}");
}

#[test]
fn ramp_has_an_experiment_for_each_step() {
    let expected = [
        "latency: 50ms",
        "latency: 250ms",
        "latency: 1000ms",
        "orders-c27-step3 --wait && firebreak run",
    ];
    let output = Project::new().aim("orders", "C27", TODAY);
    for part in expected {
        assert!(
            output.out.replace(['"', '\''], "").contains(part),
            "{part}: {}",
            output.describe()
        );
    }
}

#[test]
fn native_fault_that_will_disappoint_gets_a_warning() {
    let project = Project::new();
    let suite = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentSuite", "metadata": {"name": "all"},
        "spec": {"every": "30d", "selector": {"namespaces": ["shop"]}, "steps": [{"name": "primary-shutdown"}, {"name": "partition"}]}});
    assert_output(
        &project.check(&suite.to_string()),
        1,
        &["smartShutdownTimeout", "runs are inconclusive"],
    );
    for (native, warning, is_expected) in [
        (json!({"podDelete": {}}), "smartShutdownTimeout", true),
        (json!({"podDelete": {"grace": "1s"}}), "smartShutdownTimeout", false),
        (json!({"partition": {"duration": "1m"}}), "runs are inconclusive", true),
    ] {
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment", "metadata": {"name": "trial", "namespace": "shop"},
            "spec": {"hypothesis": "It recovers.", "database": {"kind": "Cluster", "name": "orders"}, "targets": "Primary", "native": native,
                "safety": {"probes": [{"name": "reads", "sql": {}}]}, "objectives": {"maxDowntime": "1m"}}});
        let output = project.check(&experiment.to_string());
        assert_eq!(output.out.contains(warning), is_expected, "{}", output.describe());
    }
}

#[test]
fn unintended_denial_gets_no_exemption() {
    let project = Project::new();
    let policy = source("manifests/experiments/policy.yaml").text;
    project.0.add("policy.yaml", &policy.replace("minHealthy: 2", "minHealthy: 3"));
    for (database, id, code, cause) in [
        ("orders", "C02", 1, "MinHealthyBreached"),
        ("orders", "P01", 2, "has no experiment"),
        ("orders --application=http://orders-rw.shop.svc", "C13", 1, "leads to a database"),
        ("minio", "C01", 2, "leave out --library"),
    ] {
        let output = project.aim(database, id, TODAY);
        assert_eq!((output.code, output.out.as_str()), (Some(code), ""));
        assert!(output.err.contains(cause), "{}", output.err);
    }
}

#[test]
fn only_a_sanctioned_run_may_hit_the_primary() {
    let project = Project::new();
    let protect = |limits: Value| {
        let policy = blast_radius_policy("own", &json!({"limits": {"database": limits}}));
        project.0.add("policy.yaml", &policy.to_string());
    };
    let for_runs = json!({"primaryInRuns": "WithHealthyStandby"});
    protect(for_runs.clone());
    // A kill by Chaos Mesh, and a Job that only speaks SQL.
    for experiment in ["C02", "C21"].map(|id| project.aim("orders", id, TODAY).out) {
        assert!(!experiment.contains("kind: Exemption"), "{experiment}");
        protect(json!({}));
        assert_output(&project.check(&experiment), 1, &["PrimaryAtRisk", "primaryInRuns"]);
        protect(json!({"primaryInRuns": "WithHealthyStandby", "minStandbys": 3}));
        assert_output(&project.check(&experiment), 1, &["StandbysTooFew"]);
        protect(for_runs.clone());
        assert_output(&project.check(&experiment), 0, &[]);
    }
    let mut imitation = kill("shop", "orders-1");
    imitation["metadata"]["annotations"] = json!({"firebreak.dev/fence": "1"});
    assert_output(&project.check(&imitation.to_string()), 1, &["PrimaryAtRisk"]);
}

fn kill(namespace: &str, pod: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "kill", "namespace": namespace},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"pods": {namespace: [pod]}}}})
}

#[test]
fn fault_that_cannot_work_names_the_cause() {
    let with_containers = |patch: Value| {
        Project::with(move |object| {
            for container in object
                .pointer_mut("/spec/containers")
                .and_then(Value::as_array_mut)
                .into_iter()
                .flatten()
            {
                json_patch::merge(container, &patch);
            }
        })
    };
    let read_only = with_containers(json!({"securityContext": {"readOnlyRootFilesystem": true}}));
    let limited = with_containers(json!({"resources": {"limits": {"ephemeral-storage": "1Gi"}}}));
    assert!(read_only.aim("sales", "P19", TODAY).err.contains("read-only root"));
    assert_output(&limited.aim("sales", "P19", TODAY), 0, &[]);
    let fill = source("manifests/experiments/p11-non-writer-loss.yaml")
        .text
        .replace("cluster1", "sales")
        .replace("pod-network-loss", "disk-fill")
        .replace("NETWORK_PACKET_LOSS", "FILL");
    assert!(read_only.check(&fill).out.contains("read-only root"));
    assert!(Project::new().check(&fill).out.contains("ephemeral-storage limit"));
    assert!(!limited.check(&fill).out.contains("ephemeral-storage limit"));
}

#[test]
fn partition_that_a_network_policy_undoes_is_not_drafted() {
    let project = Project::new();
    for (egress, expected) in
        [(json!([{}]), "NetworkPolicy chart allows"), (json!([]), "name: mysql-partition")]
    {
        let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "chart", "namespace": "default"},
            "spec": {"podSelector": {}, "policyTypes": ["Ingress", "Egress"], "ingress": [{}], "egress": egress}});
        project.0.add("more.json", &policy.to_string());
        assert_output(
            &project.run(&format!(
                "init experiment mysql --world=more.json --policy=policy.yaml {TODAY}"
            )),
            0,
            &[expected],
        );
    }
}

#[test]
fn manual_backup_holds_off_chaos_until_it_ends() {
    let project = Project::new();
    project.0.add("kill.json", &kill("default", "mysql-secondary-0").to_string());
    for (condition, code) in [("Suspended", 1), ("Complete", 0), ("Failed", 0)] {
        let owner = json!({"apiVersion": "batch/v1", "kind": "CronJob", "name": "mysql-backup", "controller": true});
        let job = json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"name": "by-hand", "namespace": "default", "ownerReferences": [owner]},
            "spec": {"template": {"spec": {"containers": [{"name": "dump", "image": "dump"}]}}},
            "status": {"conditions": [{"type": condition, "status": if code == 0 { "True" } else { "False" }}]}});
        project.0.add("job.json", &job.to_string());
        let output =
            project.run(&format!("check kill.json --world=job.json --policy=policy.yaml {TODAY}"));
        assert_output(&output, code, &[]);
        assert_eq!(output.out.contains("Job by-hand"), code == 1);
    }
}

#[test]
fn workloads_named_after_one_application_are_one_database() {
    let members = |replica: &str| {
        let items = [("leads-primary", "primary"), (replica, "replica")].map(|(name, role)| {
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name, "namespace": "crm"},
                "spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"}}], "template": {
                    "metadata": {"labels": {"app": "leads", "role": role}},
                    "spec": {"containers": [{"name": "postgres", "image": "postgres:17", "ports": [{"containerPort": 5432}]}]}}}})
        });
        let list = list_of(&items);
        let project = Project::new();
        project.0.add("more.json", &list.to_string());
        let listed =
            project.run("databases --world=more.json --namespace=crm --output=json").json();
        listed["databases"]
            .as_array()
            .unwrap()
            .iter()
            .map(|database| database["name"].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(members("leads-replica-north"), ["leads"]);
    assert_eq!(members("other-replica"), ["leads-primary", "other-replica"]);
}

#[test]
fn scenario_with_remarks_and_ranges_is_imported_and_covered() {
    let project = Project::new();
    let list = json!([{
        "scenario": "Ingress/VIP failure (no proxy answers)", "primary_recovery_method": "Wait", "alternate_fallback": "Connect directly",
        "detection_signals": "An alert", "rto_target": "5–10 minutes (by day)", "rpo_target": "N/A (no data moves)",
        "mttr_expected": "10–20 minutes", "expected_data_loss": "None", "likelihood": "Medium",
        "business_impact": "Low → Critical (if it lasts)", "affected_components": "Proxy", "notes_assumptions": "Three proxies",
        "test_enabled": true, "test_file": "test_dr_ingressvip_failure.py", "test_description": "A drill",
        "chaos_type": "pod-delete", "target_label": "app.kubernetes.io/component=proxysql", "app_kind": "statefulset",
        "expected_recovery": "service_endpoints", "mttr_seconds": 600, "poll_interval": 10, "total_chaos_duration": 60, "chaos_interval": 10,
    }]);
    project.0.add("list.json", &list.to_string());
    assert_output(&project.0.run(&["dr", "validate", "list.json"]), 0, &["0 errors, 0 warnings"]);
    let imported = project
        .run(&format!("dr import list.json --namespace=percona --database=percona/sales {TODAY}"));
    assert_output(
        &imported,
        0,
        &["name: sales-proxysql", "host: sales-proxysql.percona.svc", "approval: Required"],
    );
    project.0.add("proxy.yaml", &project.aim("sales", "P12", TODAY).out);
    assert_output(
        &project.run("dr coverage list.json proxy.yaml"),
        0,
        &["  8  Ingress", "has experiment percona/sales-p12"],
    );
}

#[test]
fn drill_of_a_dump_has_a_server_and_an_assertion() {
    assert_output(
        &Project::new().run("init drill mysql"),
        0,
        &["name: server", "MYSQL_ROOT_PASSWORD", "has-tables", "container `fetch`"],
    );
}

#[test]
fn experiment_whose_premise_is_false_is_not_printed() {
    let project = Project::with(|object| {
        if object["kind"] == "Node" {
            object["metadata"]["labels"]["topology.kubernetes.io/zone"] = json!("one");
        } else if object["kind"] == "Cluster" {
            json_patch::merge(
                &mut object["spec"],
                &json!({"postgresql": null, "minSyncReplicas": null, "maxSyncReplicas": null}),
            );
        }
    });
    for (id, cause) in [("C19", "another zone"), ("C03", "no synchronous standby")] {
        assert!(project.aim("orders", id, TODAY).err.contains(cause), "{id}");
    }
}

#[test]
fn mistaken_names_in_an_experiment_are_reported() {
    let project = Project::new();
    let kill = project.aim("orders", "C04", TODAY).out.replace("- postgres\n", "- server\n");
    assert_output(&project.check(&kill), 2, &["has none of the containers"]);
    let stress =
        project.aim("orders", "C06", TODAY).out.replace("evidenceProbe: un", "evidenceProbe: ");
    assert!(
        project.check(&stress).describe().contains("the name of a probe in spec.safety.probes")
    );
}

#[test]
fn list_says_which_faults_lack_their_tool() {
    for (account, is_installed) in [("chaos-controller-manager", true), ("default", false)] {
        let project = Project::with(|object| {
            if object["spec"]["serviceAccountName"] == "chaos-controller-manager" {
                object["spec"]["serviceAccountName"] = json!("default");
            }
        });
        let controller = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "controller", "namespace": "tools"},
            "spec": {"serviceAccountName": account, "containers": [{"name": "controller"}]}});
        project.0.add("controller.json", &controller.to_string());
        let list = project.aim("orders --world=controller.json", "", TODAY).out;
        let line = |tool: &str| list.lines().find(|line| line.contains(tool)).unwrap();
        assert_eq!(line("PodChaos").contains("needs Chaos Mesh"), !is_installed, "{list}");
        assert!(!line("native").contains("Chaos Mesh"), "{list}");
    }
}
