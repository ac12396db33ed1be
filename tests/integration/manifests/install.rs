//! Checks that the installation manifests are consistent, that installing firebreak does not depend
//! on its own webhooks, and that the pods have minimal privileges. `UPDATE=1 cargo test install`
//! regenerates the generated files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Command;

use firebreak::base::calendar::parse_duration;
use firebreak::base::yaml;
use firebreak::cluster::config::{CertificateSource, Config, ConfigSources, SETTINGS};
use firebreak::cluster::k8s::resources::of_kind;
use firebreak::server::manifests::webhooks::validating_configuration;
use serde_json::{Value, json};

use crate::manifests::webhook_config::{as_string, assert_up_to_date, string_list};
use crate::support::objects::yaml_documents;
use crate::support::source::{root, source, sources};

/// API group and resource of the objects that a cluster needs to start, as found in kube-system.
const KUBE_SYSTEM: &[(&str, &str)] = &[
    ("", "configmaps"),
    ("", "endpoints"),
    ("", "events"),
    ("", "nodes"),
    ("", "pods"),
    ("", "secrets"),
    ("", "serviceaccounts"),
    ("", "services"),
    ("apps", "controllerrevisions"),
    ("apps", "daemonsets"),
    ("apps", "deployments"),
    ("apps", "replicasets"),
    ("authentication.k8s.io", "tokenreviews"),
    ("authorization.k8s.io", "subjectaccessreviews"),
    ("batch", "jobs"),
    ("certificates.k8s.io", "certificatesigningrequests"),
    ("coordination.k8s.io", "leases"),
    ("discovery.k8s.io", "endpointslices"),
    ("networking.k8s.io", "networkpolicies"),
    ("scheduling.k8s.io", "priorityclasses"),
    ("storage.k8s.io", "csinodes"),
];

/// Returns the paths of the installation manifests, in apply order.
fn manifest_paths() -> Vec<String> {
    let listed = &documents("manifests/kustomization.yaml")[0]["resources"];
    let paths = string_list(listed).into_iter();
    paths.map(|path| format!("manifests/{path}")).collect()
}

/// Returns the YAML documents of a file.
pub(crate) fn documents(path: &str) -> Vec<Value> {
    yaml_documents(&source(path).text)
}

/// Returns all objects of the installation.
fn installed_objects() -> Vec<Value> {
    manifest_paths().iter().flat_map(|path| documents(path)).collect()
}

fn deployment() -> Value {
    let mut all = installed_objects().into_iter();
    all.find(|object| object["kind"] == "Deployment").unwrap()
}

#[test]
fn install_yaml_contains_every_manifest_in_order() {
    let mut all =
        String::from("# Generated from the files listed in kustomization.yaml; do not edit.\n");
    for path in manifest_paths() {
        let text = source(&path).text;
        let separator =
            if text.contains("\n---\n") || text.starts_with("---\n") { "" } else { "---\n" };
        all += separator;
        all += &text;
    }
    assert_up_to_date("manifests/install.yaml", &all);
    assert_eq!(documents("manifests/install.yaml"), installed_objects());
}

#[test]
fn every_manifest_is_installed_or_listed_as_optional() {
    let listed: BTreeSet<String> = manifest_paths().into_iter().collect();
    let optional = ["install.yaml", "kustomization.yaml"];
    for file in sources("manifests") {
        let separate = [
            "manifests/chart/",
            "manifests/examples/",
            "manifests/experiments/",
            "manifests/monitoring/",
        ];
        let separate = separate.iter().any(|dir| file.path.starts_with(dir));
        let is_optional = optional.iter().any(|name| file.path.ends_with(name));
        assert!(separate || is_optional || listed.contains(&file.path), "{}", file.path);
    }
}

#[test]
fn chart_has_the_same_crds_and_certificates() {
    let copies = sources("manifests/crds").into_iter();
    let copies = copies.map(|file| (file.path.replace("crds/", "chart/files/crds/"), file.text));
    let certificates = source("certs/cert-manager.yaml").text;
    let extra = [("manifests/chart/files/cert-manager.yaml".to_owned(), certificates)];
    for (path, text) in copies.chain(extra) {
        assert_up_to_date(&path, &text);
    }
    assert_eq!(sources("manifests/chart/files/crds").len(), sources("manifests/crds").len());
}

#[test]
fn chart_has_the_same_admission_policies_and_roles() {
    for name in
        ["confinement", "guard-secrets", "keep-crds", "run-access", "run-bindings", "volumes"]
    {
        let original = source(&format!("manifests/{name}.yaml")).text;
        assert_up_to_date(&format!("manifests/chart/files/{name}.yaml"), &original);
    }
}

/// `kubectl delete` goes through a file in its order, and Flux prunes whatever has left Git.
#[test]
fn crds_outlast_the_deletion_of_the_installation() {
    let objects = installed_objects();
    let is_crd = |object: &Value| object["kind"] == "CustomResourceDefinition";
    let keeps_crds = |object: &Value| object["metadata"]["name"] == "firebreak-keep-crds";
    assert!(objects.iter().rposition(is_crd) < objects.iter().position(keeps_crds));

    for crd in objects.iter().filter(|object| is_crd(object)) {
        let metadata = &crd["metadata"];
        assert_eq!(metadata["annotations"]["kustomize.toolkit.fluxcd.io/prune"], "disabled");
        // The documented command selects by this label what it deletes.
        assert!(metadata["labels"]["app.kubernetes.io/part-of"].is_null(), "{metadata}");
    }
}

#[test]
fn chart_has_the_same_monitoring_objects() {
    for name in [
        "dashboard.json",
        "former-names-prometheusrule.yaml",
        "podmonitor.yaml",
        "rules-prometheusrule.yaml",
    ] {
        let original = source(&format!("manifests/monitoring/{name}")).text;
        assert_up_to_date(&format!("manifests/chart/files/monitoring/{name}"), &original);
    }
}

#[test]
fn webhooks_block_neither_installation_nor_cluster_startup() {
    let webhooks = validating_configuration();
    let all = webhooks["webhooks"].as_array().unwrap();
    let fail_closed = all.iter().filter(|it| it["failurePolicy"] == "Fail");
    for webhook in fail_closed {
        for object in installed_objects() {
            let blocked = may_block(webhook, &object);
            assert!(
                !blocked,
                "{} {} would be blocked by webhook {}",
                object["kind"], object["metadata"]["name"], webhook["name"]
            );
        }
        for (group, resource) in KUBE_SYSTEM {
            let unconditional = covers(webhook, group, resource) && !is_narrowed(webhook);
            assert!(!unconditional, "{resource} would be blocked by webhook {}", webhook["name"]);
        }
    }
}

/// Whether a fail-closed webhook could block the creation of `object`.
fn may_block(webhook: &Value, object: &Value) -> bool {
    let (group, _) = as_string(&object["apiVersion"]).split_once('/').unwrap_or_default();
    let rows = of_kind(group, as_string(&object["kind"]));
    let covered = rows.iter().any(|row| covers(webhook, row.group, row.plural));
    let labels = object["metadata"]["labels"].as_object();
    let has_other_labels = labels
        .is_some_and(|labels| labels.keys().any(|key| !key.starts_with("app.kubernetes.io/")));
    covered && (has_other_labels || !is_narrowed(webhook))
}

/// Whether the webhook is only called for objects with chaos labels.
fn is_narrowed(webhook: &Value) -> bool {
    let conditions = webhook["matchConditions"].as_array().into_iter().flatten();
    let mut names = conditions.map(|it| as_string(&it["name"]));
    names.any(|name| name == "says-that-it-is-chaos") || webhook["objectSelector"].is_object()
}

fn covers(webhook: &Value, group: &str, resource: &str) -> bool {
    let mut rules = webhook["rules"].as_array().unwrap().iter();
    let lists =
        |list: &Value, wanted: &str| string_list(list).iter().any(|it| it == wanted || it == "*");
    rules.any(|rule| lists(&rule["apiGroups"], group) && lists(&rule["resources"], resource))
}

#[test]
fn installed_objects_are_labelled_and_in_the_firebreak_namespace() {
    for object in installed_objects() {
        let metadata = &object["metadata"];
        let namespace = metadata["namespace"].as_str();
        assert!(namespace.is_none_or(|name| name == "firebreak"), "{metadata}");
        if object["kind"] != "CustomResourceDefinition" {
            assert_eq!(metadata["labels"]["app.kubernetes.io/part-of"], "firebreak", "{metadata}");
        }
    }
}

#[test]
fn pods_run_with_minimal_privileges() {
    let pod = &deployment()["spec"]["template"]["spec"];
    let security_context = &pod["securityContext"];
    assert_eq!(security_context["runAsNonRoot"], true);
    assert_eq!(security_context["seccompProfile"]["type"], "RuntimeDefault");
    assert!(security_context["runAsUser"].as_u64().unwrap() > 10_000);
    for container in pod["containers"].as_array().unwrap() {
        let security_context = &container["securityContext"];
        assert_eq!(security_context["allowPrivilegeEscalation"], false);
        assert_eq!(security_context["readOnlyRootFilesystem"], true);
        assert_eq!(security_context["capabilities"], json!({"drop": ["ALL"]}));
        assert!(container["resources"]["limits"]["memory"].is_string());
        for probe in ["startupProbe", "livenessProbe", "readinessProbe"] {
            assert_eq!(container[probe]["httpGet"]["port"], "ops", "{probe}");
        }
    }
    for shared in ["hostNetwork", "hostPID", "hostIPC"] {
        assert!(pod[shared].is_null(), "{shared}");
    }
    let mut namespaces = installed_objects().into_iter().filter(|it| it["kind"] == "Namespace");
    let labels = &namespaces.next().unwrap()["metadata"]["labels"];
    assert_eq!(labels["pod-security.kubernetes.io/enforce"], "restricted");
}

#[test]
fn one_replica_stays_available_during_disruptions() {
    let deployment = deployment();
    assert!(deployment["spec"]["replicas"].as_u64().unwrap() >= 2);
    assert_eq!(deployment["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"], 0);
    let all = installed_objects();
    let pdb = all.iter().find(|it| it["kind"] == "PodDisruptionBudget").unwrap();
    assert_eq!(pdb["spec"]["maxUnavailable"], 1);
    for selector in [&pdb["spec"]["selector"], &deployment["spec"]["selector"]] {
        assert_eq!(selector["matchLabels"], json!({"app.kubernetes.io/name": "firebreak"}));
    }
}

/// If both replicas run on one node, losing or draining that node takes down both.
#[test]
fn replicas_are_evicted_promptly_from_lost_or_drained_nodes() {
    let all = installed_objects();
    let mut objects = all.iter();
    let pdb = objects.find(|it| it["kind"] == "PodDisruptionBudget");
    let eviction_policy = &pdb.unwrap()["spec"]["unhealthyPodEvictionPolicy"];
    assert_eq!(eviction_policy, "AlwaysAllow");
    let tolerations = &deployment()["spec"]["template"]["spec"]["tolerations"];
    for taint in ["not-ready", "unreachable"] {
        let key = format!("node.kubernetes.io/{taint}");
        let mut each = tolerations.as_array().unwrap().iter();
        let toleration = each.find(|it| it["key"] == key.as_str()).unwrap();
        assert_eq!(toleration["effect"], "NoExecute");
        assert!(toleration["tolerationSeconds"].as_u64().unwrap() <= 60, "{taint}");
    }
}

/// If old replicas counted, new ones would find every node occupied and could end up on the same
/// one.
#[test]
fn replicas_stay_spread_after_a_rolling_update() {
    let pod = &deployment()["spec"]["template"]["spec"];
    let spread = pod["topologySpreadConstraints"].as_array().unwrap();
    let keys: Vec<&str> = spread.iter().map(|it| as_string(&it["topologyKey"])).collect();
    assert_eq!(keys, ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]);
    for constraint in spread {
        assert_eq!(constraint["matchLabelKeys"], json!(["pod-template-hash"]));
    }
}

/// Clusters that restrict critical priority classes reject such pods in a namespace without a
/// matching quota.
#[test]
fn resource_quota_allows_the_priority_class() {
    let all = installed_objects();
    let quota = all.iter().find(|it| it["kind"] == "ResourceQuota").unwrap();
    let scope = &quota["spec"]["scopeSelector"]["matchExpressions"][0];
    assert_eq!(scope["scopeName"], "PriorityClass");
    let priority = &deployment()["spec"]["template"]["spec"]["priorityClassName"];
    assert_eq!(scope["values"], json!([priority]));
    // With a hard limit, usage would have to be computed before the first pod could be created.
    assert!(quota["spec"]["hard"].is_null());
}

/// Follows a request from the API server through the webhook configuration, the Service, the pods
/// and the NetworkPolicy.
#[test]
fn webhook_port_is_routed_to_the_listener() {
    let all = installed_objects();
    let of_kind = |kind: &str| all.iter().find(|it| it["kind"] == kind).unwrap();
    let service = of_kind("Service");
    let mut configurations = documents("manifests/webhooks.yaml");
    configurations.extend(documents("manifests/guard-pods.yaml"));
    configurations.extend(documents("manifests/guard-data.yaml"));
    configurations.extend(documents("manifests/backups.yaml"));
    for configuration in &configurations {
        for webhook in configuration["webhooks"].as_array().unwrap() {
            let service_ref = &webhook["clientConfig"]["service"];
            for part in ["name", "namespace"] {
                assert_eq!(service_ref[part], service["metadata"][part]);
            }
            let ports = service["spec"]["ports"].as_array().unwrap().iter();
            let port = ports.clone().find(|it| it["port"] == service_ref["port"]);
            assert_eq!(port.unwrap()["targetPort"], "webhook");
        }
    }
    let pod = &deployment()["spec"]["template"];
    for (label, value) in service["spec"]["selector"].as_object().unwrap() {
        assert_eq!(pod["metadata"]["labels"][label], *value);
    }
    let ports = pod["spec"]["containers"][0]["ports"].as_array().unwrap();
    let port = ports.iter().find(|it| it["name"] == "webhook").unwrap();
    let no_overrides =
        ConfigSources { file: None, variables: &BTreeMap::new(), flags: &BTreeMap::new() };
    let default = Config::read(&no_overrides).unwrap().listen.port();
    assert_eq!(port["containerPort"], default);
    // The API server usually does not run in a pod, so the rule cannot restrict the source.
    let ingress = &documents("manifests/network.yaml")[0]["spec"]["ingress"];
    let allows_webhook =
        |it: &&Value| it["ports"].as_array().unwrap().iter().any(|it| it["port"] == "webhook");
    let rule = ingress.as_array().unwrap().iter().find(allows_webhook).unwrap();
    assert!(rule["from"].is_null(), "{rule}");
}

#[test]
fn network_policy_allows_egress_to_common_api_server_ports() {
    let policy = documents("manifests/network.yaml").remove(0);
    let rules = policy["spec"]["egress"].as_array().unwrap().iter();
    let ports = rules.flat_map(|it| it["ports"].as_array().unwrap());
    let ports: Vec<u64> = ports.filter_map(|it| it["port"].as_u64()).collect();
    // MicroK8s uses 16443.
    for port in [443, 6443, 8443, 16443] {
        assert!(ports.contains(&port), "{port}: {ports:?}");
    }
}

/// OpenShift's DNS pods listen on port 5353, and its network rules match the pod port, not the
/// Service port.
#[test]
fn network_policy_allows_egress_to_common_dns_ports() {
    let policy = documents("manifests/network.yaml").remove(0);
    let rules = policy["spec"]["egress"].as_array().unwrap().iter();
    let ports: Vec<&Value> = rules.flat_map(|it| it["ports"].as_array().unwrap()).collect();
    let chart = source("manifests/chart/templates/network.yaml").text;
    for port in [53, 5353] {
        for protocol in ["UDP", "TCP"] {
            let wanted = json!({"port": port, "protocol": protocol});
            assert!(ports.contains(&&wanted), "{wanted}: {ports:?}");
            let snippet = format!("- port: {port}\n          protocol: {protocol}\n");
            assert!(chart.contains(&snippet), "{wanted} is not in the chart");
        }
    }
}

/// Parses the configuration in a shipped ConfigMap.
fn load_config(path: &str) -> Config {
    let config = documents(path).remove(0);
    let sources = ConfigSources {
        file: Some((path, as_string(&config["data"]["config.yaml"]))),
        variables: &BTreeMap::new(),
        flags: &BTreeMap::new(),
    };
    Config::read(&sources).unwrap()
}

#[test]
fn every_shipped_config_is_valid() {
    load_config("manifests/configmap.yaml");
    load_config("overlays/components/cert-manager/config.yaml");
}

/// The configuration is read at startup, and webhook configurations may be applied later.
#[test]
fn every_webhook_configuration_gets_the_ca_bundle() {
    let config = load_config("manifests/configmap.yaml");
    let CertificateSource::SelfSigned { webhooks, .. } = config.certificates else {
        panic!("{:?}", config.certificates);
    };
    for file in [
        "manifests/webhooks.yaml",
        "manifests/backups.yaml",
        "manifests/guard-pods.yaml",
        "manifests/guard-data.yaml",
    ] {
        let configuration = documents(file).remove(0);
        let name = as_string(&configuration["metadata"]["name"]);
        assert!(webhooks.iter().any(|it| it == name), "{name}: {webhooks:?}");
    }
}

#[test]
fn termination_grace_period_exceeds_the_drain_time() {
    let all = installed_objects();
    let config = all.iter().find(|it| it["kind"] == "ConfigMap").unwrap();
    let config = as_string(&config["data"]["config.yaml"]);
    let config = yaml::read(config, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value;
    let drain =
        ["delay", "timeout"].map(|key| parse_duration(as_string(&config["drain"][key])).unwrap());
    let grace = &deployment()["spec"]["template"]["spec"]["terminationGracePeriodSeconds"];
    assert!(grace.as_u64().unwrap() > (drain[0] + drain[1]).as_secs());
}

#[test]
fn chart_values_match_their_schema() {
    let schema = fs::read(root().join("manifests/chart/values.schema.json")).unwrap();
    let schema: Value = serde_json::from_slice(&schema).unwrap();
    let values = documents("manifests/chart/values.yaml").remove(0);
    assert_same_keys("", &values, &schema);
}

#[test]
fn recommended_values_are_defaults() {
    let defaults = documents("manifests/chart/values.yaml").remove(0);
    let mut merged = defaults.clone();
    json_patch::merge(&mut merged, &documents("manifests/chart/values-recommended.yaml")[0]);
    assert_eq!(merged, defaults);
}

/// Helm then refuses an unknown setting before it changes the ConfigMap, with which no pod would start.
#[test]
fn chart_schema_names_the_settings_of_the_server() {
    const PATH: &str = "manifests/chart/values.schema.json";

    let sections: BTreeSet<&str> =
        SETTINGS.iter().filter_map(|setting| setting.key.split('.').next()).collect();
    let pattern = format!("^({})([.]|$)", Vec::from_iter(sections).join("|"));

    let text = source(PATH).text;
    let schema: Value = serde_json::from_str(&text).unwrap();
    let patterns = schema["properties"]["config"]["patternProperties"].as_object().unwrap();
    let stored = patterns.keys().next().unwrap();
    assert_up_to_date(PATH, &text.replace(stored, &pattern));
}

/// Asserts recursively that `value` has exactly the keys that `schema` defines.
fn assert_same_keys(path: &str, value: &Value, schema: &Value) {
    let Some(fields) = value.as_object() else {
        return;
    };
    let Some(properties) = schema["properties"].as_object() else {
        return;
    };
    assert_eq!(
        schema["additionalProperties"]["$ref"], "#/definitions/unknown",
        "{path} allows additional properties"
    );
    for (key, value) in fields {
        assert!(properties.contains_key(key), "{path}.{key} is not in the schema");
        assert_same_keys(&format!("{path}.{key}"), value, &properties[key]);
    }
    for (key, property) in properties {
        let is_unused = key == "global" || property["deprecated"] == true;
        assert_eq!(fields.contains_key(key), !is_unused, "{path}.{key} in values.yaml");
    }
}

#[test]
fn repository_contains_no_private_key() {
    for dir in ["certs", "manifests", "overlays", "docs", "examples"] {
        for file in sources(dir) {
            let key = ["-----BEGIN ", "PRIVATE KEY"].map(|text| file.text.contains(text));
            assert!(key != [true, true], "{} contains a private key", file.path);
        }
    }
}

#[test]
#[ignore = "needs openssl"]
fn self_signed_certificate_is_valid_only_for_the_service() {
    let dir = std::path::Path::new(env!("CARGO_TARGET_TMPDIR"));

    let run = |program: &str, arguments: &[&str]| Command::new(program).args(arguments).output();
    run("openssl", &["version"]).expect("openssl should be installed");
    let dir = dir.join("throwaway");
    let path = |name: &str| dir.join(name).to_string_lossy().into_owned();
    let script = root().join("certs/throwaway.sh").to_string_lossy().into_owned();
    let output = run("bash", &[&script, &path(""), "guard", "chaos"]).unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let ca = path("ca.crt");
    let certificate = path("tls.crt");
    for (host, valid) in [("guard.chaos.svc", true), ("firebreak.firebreak.svc", false)] {
        let arguments = ["verify", "-CAfile", &ca, "-verify_hostname", host, &certificate];
        let verified = run("openssl", &arguments).unwrap().status.success();
        assert_eq!(verified, valid, "{host}");
    }
}
