//! Tests installing, upgrading and uninstalling with the single manifest, kustomize and Helm, the
//! ServiceAccount's permissions, and that the cluster keeps working while the webhook is down.

use std::collections::BTreeMap;

use firebreak::cli::inputs::manifest::ManifestReader;
use serde_json::Value;

use crate::harness::audit::ACCOUNT;
use crate::harness::{TestCluster, until};
use crate::manifests::values;
use crate::support::installation::{
    INSTALL, all_objects, firebreak_objects, objects, path, remove, run_helm, wait_crds_listable,
};

const WEBHOOK_CONFIGURATION: &str = "validatingwebhookconfiguration";

/// Returns the manifest of a Job with the given labels.
fn job(name: &str, labels: &str) -> String {
    format!(
        "apiVersion: batch/v1\nkind: Job\nmetadata: {{name: {name}, namespace: install, labels: {labels}}}\n\
         spec: {{suspend: true, template: {{metadata: {{labels: {{app: x}}}}, spec: {{restartPolicy: Never, \
         containers: [{{name: x, image: x}}]}}}}}}\n"
    )
}

pub(crate) fn cluster_works_and_restarts_while_webhook_is_down(cluster: &TestCluster) {
    cluster.ensure_nodes();
    cluster.ensure_namespace("install");
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    // The API server picks up a webhook configuration shortly after it is stored.
    until("a Job labelled as chaos needs the webhook", || {
        let declared = job("declared", "{chaos-type: x}");
        let output =
            cluster.kubectl(&["create", "--dry-run=server", "-f", "-"]).input(declared).run();
        let rejected =
            output.stderr.contains("failed calling webhook \"declare.program.firebreak.dev\"");
        if rejected { Ok(()) } else { Err(output.describe()) }
    });
    let policy = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {name: install}\nspec: {}\n";
    let rejected = cluster.kubectl(&["create", "-f", "-"]).input(policy).fails();
    assert!(rejected.contains("write.policy.firebreak.dev"), "{rejected}");
    cluster.kubectl(&["create", "-f", "-"]).input(job("plain", "{app: x}")).succeeds();
    let change = ["label", "job", "plain", "--namespace=install", "chaos-type=x"];
    cluster.kubectl(&change).succeeds();
    cluster.create_stateful_set("install", "db", 3);
    let taint = ["taint", "node", "--all", "install=x:PreferNoSchedule"];
    cluster.kubectl(&taint).succeeds();
    cluster.kubectl(&["taint", "node", "--all", "install-"]).succeeds();
    check_cold_start(cluster);
    // Deleting the webhook configuration disables the webhook.
    cluster.kubectl(&["delete", WEBHOOK_CONFIGURATION, "firebreak"]).succeeds();
    until("the webhook is no longer called", || {
        let output =
            cluster.kubectl(&["create", "--dry-run=server", "-f", "-"]).input(policy).run();
        if output.code == Some(0) { Ok(()) } else { Err(output.describe()) }
    });
    remove(cluster);
    cluster.delete_namespace("install");
}

/// Checks that the cluster comes back after all nodes and firebreak pods are lost, with the webhook
/// configuration still in etcd.
fn check_cold_start(cluster: &TestCluster) {
    let namespace_flag = "--namespace=firebreak";
    let pod_uids = || {
        let pods = cluster.kubectl(&["get", "pods", namespace_flag]).json();
        let uids = pods["items"].as_array().unwrap().iter();
        uids.map(|it| it["metadata"]["uid"].clone()).collect()
    };
    let before: Vec<Value> = pod_uids();
    assert!(!before.is_empty());
    cluster.control_plane().shutdown();
    cluster.control_plane().launch("etcd");
    cluster.control_plane().launch("kube-apiserver");
    cluster.wait_ready();
    cluster.kubectl(&["delete", "nodes", "--all"]).succeeds();
    cluster.kubectl(&["delete", "pods", "--all", namespace_flag, "--force"]).succeeds();
    cluster.control_plane().start_workers();
    cluster.ensure_nodes();
    until("the firebreak pods are recreated", || {
        let now = pod_uids();
        let created = now.len() >= 2 && !now.iter().any(|it| before.contains(it));
        if created { Ok(()) } else { Err(format!("{now:?}")) }
    });
    cluster.create_stateful_set("install", "later", 2);
}

pub(crate) fn can_i(cluster: &TestCluster, permission: &[&str]) -> Result<(), String> {
    let output =
        cluster.kubectl(&[&["auth", "can-i"], permission].concat()).impersonate(ACCOUNT).run();
    if output.stdout.trim() == "yes" { Ok(()) } else { Err(output.describe()) }
}

/// Objects, by kind and name.
pub(crate) type Objects = BTreeMap<(String, String), Value>;

/// Renders the Helm chart with the given values.
pub(crate) fn render_chart(cluster: &TestCluster, values: &[&str]) -> Objects {
    let chart = path("manifests/chart");
    let version = cluster.kubectl(&["version"]).json()["serverVersion"]["gitVersion"].clone();
    let version = format!("--kube-version={}", version.as_str().unwrap());
    let namespace_flag = "--namespace=firebreak";
    let mut template = vec!["template", "firebreak", &chart, namespace_flag, &version];
    template.extend(values);
    objects(&run_helm(cluster, &template))
}

fn deployment(objects: &mut Objects) -> &mut Value {
    let name = ("Deployment".to_owned(), "firebreak".to_owned());
    objects.get_mut(&name).expect("the objects include the Deployment")
}

/// Removes and returns the pod template annotations, which trigger a rollout when they change.
pub(crate) fn take_pod_annotations(objects: &mut Objects) -> Value {
    deployment(objects)["spec"]["template"]["metadata"]["annotations"].take()
}

fn assert_deployment_values_apply(cluster: &TestCluster) {
    let mut chart = render_chart(cluster, &[]);
    let before = take_pod_annotations(&mut chart);
    let mut without_stops = render_chart(cluster, &["--set=rbac.stopChaos=false"]);
    take_pod_annotations(&mut without_stops);
    for kind in ["ClusterRole", "ClusterRoleBinding"] {
        let removed = chart.remove(&(kind.to_owned(), "firebreak-stops".to_owned()));
        assert!(removed.is_some(), "the chart has no {kind} firebreak-stops");
    }
    assert_eq!(without_stops, chart);
    // firebreak reads its configuration only at startup, so a change has to roll the pods.
    let after = take_pod_annotations(&mut render_chart(cluster, &["--set=config.log.level=debug"]));
    assert_ne!(after, before);
    // A host port can be bound once per node, so a surge pod could stay pending forever.
    let mut host_network = render_chart(cluster, &["--set=hostNetwork=true"]);
    let rolling_update = &deployment(&mut host_network)["spec"]["strategy"]["rollingUpdate"];
    let one_by_one = serde_json::json!({"maxSurge": 0.0, "maxUnavailable": 1.0});
    assert_eq!(*rolling_update, one_by_one);
}

fn assert_rbac_values_apply(cluster: &TestCluster) {
    for namespace in ["firebreak", "other"] {
        let mut chart = render_chart(cluster, &["--namespace", namespace]);
        chart.retain(|(kind, _), _| kind.starts_with("ValidatingAdmissionPolicy"));
        let text = chart.into_values().collect::<Value>().to_string();

        let accounts = text.matches(":firebreak'").count();
        let own = text.matches(&format!("'system:serviceaccount:{namespace}:firebreak'")).count();
        assert_eq!([accounts, own], [7, 7], "{namespace}");
    }

    let chart = render_chart(cluster, &["--set=rbac.aggregateToDefaultRoles=true"]);
    for (role, built_in) in [("firebreak-team-viewer", "view"), ("firebreak-author", "edit")] {
        let role = &chart[&("ClusterRole".to_owned(), role.to_owned())];
        let label = format!("rbac.authorization.k8s.io/aggregate-to-{built_in}");
        assert_eq!(role["metadata"]["labels"][label], "true");
    }
}

/// Renders the base with one component, from a kustomization such as a user writes.
pub(crate) fn render_component(cluster: &TestCluster, component: &str) -> String {
    let dir = cluster.dir().join(component);
    std::fs::create_dir_all(&dir).unwrap();

    // kustomize accepts only relative paths.
    let root = "../".repeat(dir.canonicalize().unwrap().components().count());
    let kustomization = format!(
        "resources: [{root}{}]\ncomponents: [{root}{}/{component}]\n",
        path("manifests"),
        path("overlays/components")
    );
    std::fs::write(dir.join("kustomization.yaml"), kustomization).unwrap();

    cluster.kubectl(&["kustomize", dir.to_str().unwrap()]).succeeds()
}

/// Upgrades a release with the optional values, and checks what they grant.
fn check_optional_values(cluster: &TestCluster, chart: &str) {
    let values = "--set=runs.probeSecrets={app},record.enabled=true,monitoring.dashboard=true";
    run_helm(
        cluster,
        &["upgrade", "firebreak", chart, "--namespace=firebreak", "--reuse-values", values],
    );
    // Simulated nodes run no server, which would bind this role in a labelled namespace.
    let inside = "--namespace=default";
    let binding = ["rolebinding", "firebreak-run-access", inside];
    let role = ["--clusterrole=firebreak-run-access", "--serviceaccount=firebreak:firebreak"];
    cluster.kubectl(&[&["create"], &binding[..], &role].concat()).succeeds();

    let outside = "--namespace=kube-system";
    for granted in [["delete", "pods", inside], ["get", "secrets/app", inside]] {
        until("the permission is granted", || can_i(cluster, &granted));
    }
    let forbidden: [&[&str]; 4] = [
        &["delete", "pods", outside],
        &["get", "secrets/app", outside],
        &["get", "secrets/other", inside],
        &["create", "pods", "--subresource=exec", inside],
    ];
    for permission in forbidden {
        assert!(can_i(cluster, permission).is_err(), "{permission:?}");
    }
    cluster.kubectl(&[&["delete"], &binding[..]].concat()).succeeds();

    let dashboard = cluster.get("/api/v1/namespaces/firebreak/configmaps/firebreak-dashboard");
    let shipped = std::fs::read_to_string(path("manifests/monitoring/dashboard.json")).unwrap();
    assert_eq!(dashboard["data"]["firebreak.json"], shipped);
    let deployment = cluster.get("/apis/apps/v1/namespaces/firebreak/deployments/firebreak");
    let mount = &deployment["spec"]["template"]["spec"]["containers"][0]["volumeMounts"][1];
    let config = cluster.get("/api/v1/namespaces/firebreak/configmaps/firebreak");
    let setting = format!("record: {}", mount["mountPath"].as_str().unwrap());
    assert!(config.to_string().contains(&setting), "{config}");
}

pub(crate) fn single_manifest_installs_and_uninstalls_everything(cluster: &TestCluster) {
    cluster.ensure_nodes();
    let file = path(INSTALL);
    let before = firebreak_objects(cluster);
    cluster.kubectl(&["apply", "-f", &file]).succeeds();
    let again = cluster.kubectl(&["apply", "-f", &file]).succeeds();
    // kubectl replaces a PodDisruptionBudget's selector atomically, so it always reports
    // "configured".
    let budget = "poddisruptionbudget.policy/firebreak configured";
    let changed: Vec<&str> =
        again.lines().filter(|it| !it.ends_with(" unchanged") && *it != budget).collect();
    assert!(changed.is_empty(), "{changed:?}");
    until("the ClusterRole is aggregated and the pods are created", || {
        let role = cluster.kubectl(&["get", "clusterrole", "firebreak"]).json();
        let pods = cluster.kubectl(&["get", "pods", "--namespace=firebreak"]).json();
        let aggregated = role["rules"].as_array().is_some_and(|rules| rules.len() > 10);
        let created = pods["items"].as_array().is_some_and(|pods| pods.len() == 2);
        if aggregated && created { Ok(()) } else { Err(format!("{role}\n{pods}")) }
    });
    remove(cluster);
    let after = firebreak_objects(cluster);
    let leftovers: Vec<&String> = after.difference(&before).collect();
    assert!(leftovers.is_empty(), "{leftovers:?}");
    let error = cluster.kubectl(&["get", "namespace", "firebreak"]).fails();
    assert!(error.contains("NotFound"), "{error}");
}

pub(crate) fn webhooks_are_deleted_with_their_owner_namespace(cluster: &TestCluster) {
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    let namespace = cluster.kubectl(&["get", "namespace", "firebreak"]).json();
    let set_owner = |namespace: &str, uid: &Value, dry_run: &str| {
        let owner = serde_json::json!({"apiVersion": "v1", "kind": "Namespace", "name": namespace, "uid": uid});
        let patch = format!(r#"--patch={{"metadata": {{"ownerReferences": [{owner}]}}}}"#);
        let command =
            ["patch", WEBHOOK_CONFIGURATION, "firebreak", "--type=merge", &patch, dry_run];
        cluster.kubectl(&command).impersonate(ACCOUNT).run()
    };
    let uid = &namespace["metadata"]["uid"];
    for (name, uid, denial) in
        [("firebreak", &"false".into(), "true UID"), ("default", uid, "its own namespace")]
    {
        until("a false owner is denied", || {
            let output = set_owner(name, uid, "--dry-run=server");
            if output.stderr.contains(denial) { Ok(()) } else { Err(output.describe()) }
        });
    }
    let output = set_owner("firebreak", uid, "--dry-run=none");
    assert_eq!(output.code, Some(0), "{}", output.describe());
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    cluster.delete_namespace("firebreak");
    until("the garbage collector deletes the webhook configuration", || {
        let output = cluster.kubectl(&["get", WEBHOOK_CONFIGURATION, "firebreak"]).run();
        if output.stderr.contains("NotFound") { Ok(()) } else { Err(output.describe()) }
    });
    remove(cluster);
}

pub(crate) fn overlays_are_accepted(cluster: &TestCluster) {
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    let text = render_component(cluster, "cert-manager");
    let cert_manager_kinds = ["Certificate", "Issuer"];
    let supported = ManifestReader::default().read_text("overlay", &text).manifests;
    let supported = supported.iter().map(|it| it.object.value());
    let supported =
        supported.filter(|it| !cert_manager_kinds.contains(&it["kind"].as_str().unwrap()));
    let documents: Vec<String> = supported.map(Value::to_string).collect();
    let apply = ["apply", "--dry-run=server", "-f", "-"];
    cluster.kubectl(&apply).input(format!("---\n{}", documents.join("\n---\n"))).succeeds();
    let expected = objects(&std::fs::read_to_string(path(INSTALL)).unwrap());
    for base in ["manifests", "overlays/recommended"] {
        assert_eq!(objects(&cluster.kubectl(&["kustomize", &path(base)]).succeeds()), expected);
    }
    // Users' kustomizations name these.
    for component in ["guard-pods", "guard-data", "keep-volumes", "runs"] {
        assert_eq!(objects(&render_component(cluster, component)), expected, "{component}");
    }
    remove(cluster);
}

pub(crate) fn service_account_has_least_privilege(cluster: &TestCluster) {
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    let own_namespace = "--namespace=firebreak";
    let other_namespace = "--namespace=default";
    let everywhere = "--all-namespaces";
    let granted: [&[&str]; 15] = [
        &["watch", "pods", everywhere],
        &["list", "podchaos.chaos-mesh.org", everywhere],
        &["watch", "blastradiuspolicies.firebreak.dev"],
        &["create", "leases.coordination.k8s.io", own_namespace],
        &["update", "leases.coordination.k8s.io/firebreak", own_namespace],
        &["get", "secrets/firebreak-tls", own_namespace],
        &["create", "blastledgers.firebreak.dev", own_namespace],
        &["delete", "blastledgers.firebreak.dev", own_namespace],
        &["patch", "validatingwebhookconfigurations/firebreak"],
        &["patch", "mutatingwebhookconfigurations/firebreak"],
        &["list", "secrets/backup-credentials", other_namespace],
        &["create", "scheduledbackups.postgresql.cnpg.io", other_namespace],
        &["list", "nodes"],
        &["patch", "schedules.chaos-mesh.org", everywhere],
        &["delete", "networkpolicies.networking.k8s.io", everywhere],
    ];
    let forbidden: [&[&str]; 21] = [
        &["list", "secrets/percona-backup-minio-credentials", other_namespace],
        &["get", "secrets", own_namespace],
        &["get", "secrets/firebreak-tls", other_namespace],
        &["list", "secrets", everywhere],
        &["update", "leases.coordination.k8s.io/other", own_namespace],
        &["update", "leases.coordination.k8s.io/firebreak", other_namespace],
        &["create", "blastledgers.firebreak.dev", other_namespace],
        &["get", "secrets/backup-credentials", other_namespace],
        &["get", "secrets/other", other_namespace],
        &["patch", "validatingwebhookconfigurations/other"],
        &["patch", "mutatingwebhookconfigurations/other"],
        &["delete", "validatingwebhookconfigurations/firebreak"],
        &["update", "blastradiuspolicies.firebreak.dev"],
        &["patch", "clusters.postgresql.cnpg.io", everywhere],
        &["delete", "backups.postgresql.cnpg.io", everywhere],
        &["delete", "pods", everywhere],
        &["create", "podchaos.chaos-mesh.org", everywhere],
        &["get", "configmaps", everywhere],
        &["delete", "jobs.batch", everywhere],
        &["patch", "deployments.apps", everywhere],
        &["create", "workflows.argoproj.io", everywhere],
    ];
    cluster.install_crds();
    until("the ClusterRole is aggregated", || can_i(cluster, granted[0]));
    for permission in granted {
        until("the permission is granted", || can_i(cluster, permission));
    }
    for permission in forbidden {
        assert!(
            can_i(cluster, permission).is_err(),
            "unexpected permission: {}",
            permission.join(" ")
        );
    }
    remove(cluster);
    cluster.install_crds();
}

pub(crate) fn chart_matches_manifest_and_uninstalls_cleanly(cluster: &TestCluster) {
    let chart = path("manifests/chart");
    run_helm(cluster, &["lint", "--strict", &chart]);
    assert_deployment_values_apply(cluster);
    assert_rbac_values_apply(cluster);
    values::check_chart(cluster);

    let namespace_flag = "--namespace=firebreak";
    remove(cluster);
    let before = all_objects(cluster);
    run_helm(cluster, &["install", "firebreak", &chart, namespace_flag, "--create-namespace"]);

    let changes = "--set=webhooks.guardPods=false,accounts.tools={system:serviceaccount:a:b}";
    let notes = run_helm(cluster, &["upgrade", "firebreak", &chart, namespace_flag, changes]);
    assert!(notes.contains("evictions of pods are NOT judged"), "{notes}");
    let configuration = cluster.kubectl(&["get", WEBHOOK_CONFIGURATION, "firebreak"]).json();
    assert_eq!(configuration["metadata"]["ownerReferences"][0]["name"], "firebreak");
    assert!(configuration.to_string().contains("not-the-books-of-a-tool-of-yours"));
    let error = cluster.kubectl(&["get", WEBHOOK_CONFIGURATION, "firebreak-deletions"]).fails();
    assert!(error.contains("NotFound"), "{error}");
    check_optional_values(cluster, &chart);
    values::check_upgrades(cluster, &chart);
    wait_crds_listable(cluster);
    run_helm(cluster, &["uninstall", "firebreak", namespace_flag, "--wait"]);
    cluster.delete_namespace("firebreak");
    assert_eq!(all_objects(cluster), before);
}
