//! `check` judges what Flux and Argo CD would apply, or says that it could not.

use serde_json::{Value, json};

use super::repository::real_tool;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::assert_output;

const DATABASE: &str = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg, namespace: shop}\nspec: {instances: 3}\n";
const NOT_JUDGED: &str = "contains chaos that was not judged";
const ALLOWED: (i32, &str) = (0, "0 denied");
const DENIED: (i32, &str) = (1, "PrimaryAtRisk");

/// Returns a kill of one instance with this role.
fn kill(role: &str) -> String {
    format!(
        "apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\nmetadata: {{name: kill, namespace: shop}}\n\
         spec:\n  action: pod-kill\n  mode: one\n  selector:\n    labelSelectors:\n      cnpg.io/cluster: pg\n      cnpg.io/instanceRole: {role}\n"
    )
}

fn to_primary() -> Value {
    let path = "/spec/selector/labelSelectors/cnpg.io~1instanceRole";
    let patch = json!([{"op": "replace", "path": path, "value": "primary"}]);
    json!([{"target": {"kind": "PodChaos"}, "patch": patch.to_string()}])
}

fn deployer(api_version: &str, kind: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": "drills", "namespace": "ops"}, "spec": spec})
}

fn flux(mut spec: Value) -> Value {
    spec["path"] = spec.get("path").cloned().unwrap_or(json!("./chaos"));
    deployer("kustomize.toolkit.fluxcd.io/v1", "Kustomization", &spec)
}

fn release(mut spec: Value) -> Value {
    let chart =
        json!({"chart": {"spec": {"chart": "./chart", "sourceRef": {"kind": "GitRepository"}}}});
    json_patch::merge(&mut spec, &chart);
    deployer("helm.toolkit.fluxcd.io/v2", "HelmRelease", &spec)
}

fn application(source: &Value) -> Value {
    deployer("argoproj.io/v1alpha1", "Application", &json!({"source": source}))
}

fn application_set(generator: &Value, source: &Value) -> Value {
    let template = json!({"metadata": {"name": "{{name}}"}, "spec": {"source": source}});
    let spec = json!({"generators": [generator], "template": template});
    deployer("argoproj.io/v1alpha1", "ApplicationSet", &spec)
}

fn repository(deployer: &Value, files: &[(&str, &str)]) -> TempDir {
    let deployer = deployer.to_string();
    let common = [(".git/HEAD", ""), ("clusters/sync.yaml", &deployer), ("db/pg.yaml", DATABASE)];
    TempDir::with(&[&common, files].concat())
}

fn check(dir: &TempDir, paths: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(&[&["check", "--require-rendered"], paths].concat());
    let tools = std::env::join_paths(["kubectl", "helm"].map(real_tool)).unwrap();
    command.env("PATH", tools).current_dir(dir.path()).output().unwrap().into()
}

#[test]
fn variables_of_flux_are_substituted_or_named() {
    let from = json!([{"kind": "ConfigMap", "name": "settings"}]);
    let secret =
        json!([{"kind": "ConfigMap", "name": "settings"}, {"kind": "Secret", "name": "vault"}]);
    let settings = |role: &str| {
        format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: settings, namespace: ops}}\ndata: {{role: {role}}}\n"
        )
    };
    for (post_build, role, (code, says)) in [
        (json!({"substitute": {"role": "replica"}}), "${role}", ALLOWED),
        (json!({"substitute": {"role": "primary"}}), "${role:=replica}", DENIED),
        (json!({"substitute": {"other": "x"}}), "${role:=primary}", DENIED),
        (json!({"substituteFrom": from}), "${role}", DENIED),
        (json!({"substituteFrom": from, "substitute": {"role": "replica"}}), "${role}", ALLOWED),
        (json!({"substitute": {"other": "x"}}), "${role}", (2, "the variable ${role} in PodChaos")),
        (json!({"substituteFrom": secret}), "${role:=replica}", (2, "no readable Secret vault")),
    ] {
        let dir = repository(
            &flux(json!({"postBuild": post_build})),
            &[
                ("chaos/kill.yaml", &kill(role)),
                ("clusters/settings.yaml", &settings("primary")),
                ("staging/settings.yaml", &settings("replica")),
            ],
        );
        for paths in [&["."][..], &["chaos/kill.yaml", "db"]] {
            assert_output(&dir.run(&[&["check"], paths].concat()), code, &[says]);
        }
    }
}

#[test]
fn field_that_is_not_applied_fails_the_chaos_and_gives_no_verdict() {
    let dynamic = json!({"path": "chaos", "kustomize": {"namePrefix": "{{metadata.labels.env}}"}});
    for (deployer, field) in [
        (flux(json!({"patchesStrategicMerge": [{}]})), "spec.patchesStrategicMerge"),
        (flux(json!({"postBuild": {"future": true}})), "spec.postBuild.future"),
        (application(&json!({"path": "chaos", "plugin": {}})), "source.plugin"),
        (application_set(&json!({"clusters": {}}), &dynamic), "{{metadata.labels.env}}"),
    ] {
        let output =
            repository(&deployer, &[("chaos/kill.yaml", &kill("replica"))]).run(&["check", "."]);
        assert_output(&output, 2, &[NOT_JUDGED, "clusters/sync.yaml", field]);
        assert!(!output.out.contains("is allowed"), "{}", output.describe());
    }
}

#[test]
#[ignore = "needs kubectl helm"]
fn patches_and_components_of_the_deployer_are_applied() {
    let component = json!({"kind": "Component", "patches": to_primary()}).to_string();
    let components = json!(["../primary"]);
    let argo = |options: Value| application(&json!({"path": "chaos", "kustomize": options}));
    let each =
        json!({"git": {"directories": [{"path": "c*"}, {"path": "clusters", "exclude": true}]}});
    let generated = json!({"path": "{{ .path.path }}", "kustomize": {"patches": to_primary()}});
    for (deployer, has_kustomization, (code, says)) in [
        (flux(json!({"patches": to_primary()})), true, DENIED),
        (flux(json!({"patches": to_primary()})), false, DENIED),
        (flux(json!({"components": components})), true, DENIED),
        (flux(json!({"components": ["../../.."]})), true, (2, "outside the repository")),
        (argo(json!({"patches": to_primary()})), true, DENIED),
        (argo(json!({"components": components, "nameSuffix": "-eu"})), true, (1, "shop/kill-eu")),
        (application_set(&each, &generated), true, DENIED),
    ] {
        let chaos = kill("replica");
        let mut files = vec![("chaos/kill.yaml", chaos.as_str())];
        files.extend(
            has_kustomization.then_some(("chaos/kustomization.yaml", "resources: [kill.yaml]")),
        );
        if deployer.to_string().contains("../primary") {
            files.push(("primary/kustomization.yaml", &component));
        }
        let dir = repository(&deployer, &files);
        for paths in [&["."][..], &["chaos/kill.yaml", "db"]] {
            let output = check(&dir, paths);
            let file = if code == 2 { "clusters/sync.yaml" } else { "chaos/kill.yaml:1" };
            assert_output(&output, code, &[says, file]);
            assert!(!output.out.contains("is allowed"), "{deployer}\n{}", output.describe());
        }
    }
}

#[test]
#[ignore = "needs kubectl helm"]
fn deployer_can_set_the_variables_of_another() {
    let settings = json!([{"op": "add", "path": "/spec/postBuild", "value": {"substitute": {"role": "primary"}}}]);
    let patches = json!([{"target": {"kind": "Kustomization"}, "patch": settings.to_string()}]);
    let child = flux(json!({})).to_string().replace("drills", "child");
    let dir = repository(
        &flux(json!({"path": "./apps", "patches": patches})),
        &[("apps/child.yaml", &child), ("chaos/kill.yaml", &kill("${role:=replica}"))],
    );
    assert_output(&check(&dir, &["."]), 1, &["PrimaryAtRisk", "1 denied"]);
}

fn with_chart(deployer: &Value, dir: &str, more: &[(&str, &str)]) -> TempDir {
    let files = [
        ("Chart.yaml", "apiVersion: v2\nname: drills\nversion: 1.0.0\n".to_owned()),
        ("values.yaml", "role: replica\n".to_owned()),
        ("production.yaml", "role: primary\n".to_owned()),
        ("templates/kill.yaml", kill("{{ .Values.role }}")),
    ];
    let files = files.map(|(name, text)| (format!("{dir}/{name}"), text));
    let files = files.iter().map(|(name, text)| (name.as_str(), text.as_str()));
    repository(deployer, &files.chain(more.iter().copied()).collect::<Vec<_>>())
}

#[test]
#[ignore = "needs kubectl helm"]
fn chart_gets_the_values_of_each_deployer() {
    let argo = |options: Value| application(&json!({"path": "chart", "helm": options}));
    let primary = json!({"role": "primary"});
    let roles = json!({"list": {"elements": [{"name": "a", "role": "replica"}, {"name": "b", "role": "primary"}]}});
    let listed =
        json!({"path": "chart", "helm": {"parameters": [{"name": "role", "value": "{{role}}"}]}});
    let files = json!({"chart": {"spec": {"valuesFiles": ["chart/production.yaml"]}}});
    for (deployer, (code, says)) in [
        (argo(json!({})), ALLOWED),
        (argo(json!({"valuesObject": primary})), DENIED),
        (argo(json!({"valueFiles": ["production.yaml"]})), DENIED),
        (
            argo(json!({"valueFiles": ["/chart/production.yaml"], "values": "role: replica"})),
            ALLOWED,
        ),
        (argo(json!({"valueFiles": ["https://example.com/v.yaml"]})), (2, "not in the repository")),
        (argo(json!({"fileParameters": [{}]})), (2, "source.helm.fileParameters")),
        (application_set(&roles, &listed), (1, "1 denied")),
        (release(json!({"values": primary})), DENIED),
        (release(files), DENIED),
        (
            release(json!({"valuesFrom": [{"kind": "Secret", "name": "vault"}]})),
            (2, "Secret vault"),
        ),
        (release(json!({"postRenderers": [{}]})), (2, "spec.postRenderers")),
    ] {
        assert_output(&check(&with_chart(&deployer, "chart", &[]), &["."]), code, &[says]);
    }
}

#[test]
#[ignore = "needs kubectl helm"]
fn helm_charts_of_a_kustomization_are_rendered_if_they_are_at_hand() {
    let inflate = |entry: &str| {
        let text =
            format!("helmCharts: [{{{entry}, repo: 'https://example.com', version: 1.0.0}}]");
        let kustomization = [("app/kustomization.yaml", text.as_str())];
        let dir = with_chart(&flux(json!({})), "app/charts/drills-1.0.0/drills", &kustomization);
        check(&dir, &["."])
    };
    let rendered = inflate("name: drills, valuesInline: {role: primary}");
    assert_output(&rendered, 1, &["PrimaryAtRisk"]);
    assert!(!rendered.out.contains("is allowed"), "{}", rendered.describe());
    let pull = "helm pull web --repo https://example.com --version 1.0.0 --untar --untardir ./app/charts/web-1.0.0";
    assert_output(&inflate("name: web"), 2, &[pull]);
    assert_output(&inflate("name: drills, releaseName: --post-renderer=sh"), 2, &["for a flag"]);
}

fn named(mut deployer: Value, name: &str) -> String {
    deployer["metadata"]["name"] = json!(name);
    deployer.to_string()
}

#[test]
#[ignore = "needs kubectl helm"]
fn chaos_is_judged_for_each_deployer_whatever_another_makes_of_it() {
    let harmless: Value = to_primary().to_string().replace("primary", "replica").parse().unwrap();
    let overlay = json!({"resources": ["../chaos"], "patches": harmless}).to_string();
    let primary = kill("primary");
    let as_base = [
        ("chaos/kill.yaml", primary.as_str()),
        ("chaos/kustomization.yaml", "resources: [kill.yaml]"),
        ("staging/kustomization.yaml", &overlay),
    ];
    let staging = named(flux(json!({"path": "./chaos/inner", "patches": harmless})), "staging");
    let as_part =
        [("chaos/inner/kill.yaml", primary.as_str()), ("clusters/staging.yaml", &staging)];
    let hidden = [("chaos/.drills/kill.yaml", primary.as_str())];
    for files in [&as_base[..], &as_part, &hidden] {
        let dir = repository(&flux(json!({})), files);
        assert_output(&check(&dir, &["."]), 1, &["PrimaryAtRisk", "1 denied"]);
        assert_output(&check(&dir, &["clusters", "db"]), 0, &["is not among the arguments"]);
    }
}

#[test]
fn deployer_never_borrows_the_variables_of_another_cluster() {
    let sync =
        flux(json!({"postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "vars"}]}}));
    let variables = |role: &str| {
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "vars"}, "data": {"role": role}}).to_string()
    };
    let dir = repository(
        &sync,
        &[
            ("chaos/kill.yaml", &kill("${role}")),
            ("staging/sync.yaml", &sync.to_string()),
            ("staging/vars.yaml", &variables("replica")),
        ],
    );
    assert_output(&dir.run(&["check", "."]), 2, &["no readable ConfigMap vars"]);
    dir.add("settings/eu.yaml", &variables("replica"));
    dir.add("settings/us.yaml", &variables("primary"));
    assert_output(&dir.run(&["check", "."]), 1, &["PrimaryAtRisk"]);
}

#[test]
fn unknown_variable_in_a_deployer_fails_its_chaos() {
    let missing = json!({"substituteFrom": [{"kind": "Secret", "name": "vault"}]});
    let parent = flux(json!({"path": "./apps", "postBuild": missing}));
    for child in [
        json!({"postBuild": {"substitute": {"role": "${wanted:=replica}"}}}),
        json!({"targetNamespace": "${wanted}"}),
        json!({"path": "./chaos/${wanted}"}),
    ] {
        let child = named(flux(child), "child");
        let files = [("apps/child.yaml", child.as_str()), ("chaos/kill.yaml", &kill("replica"))];
        assert_output(
            &repository(&parent, &files).run(&["check", "."]),
            2,
            &[NOT_JUDGED, "${wanted}"],
        );
    }
}

#[test]
#[ignore = "needs kubectl helm"]
fn no_form_of_a_chart_hides_its_chaos() {
    let values = json!({"values": {"role": "primary"}});
    let guarded =
        |condition: &str| format!("{{{{ if {condition} }}}}\n{}{{{{ end }}}}\n", kill("primary"));
    let served = guarded(".Capabilities.APIVersions.Has \"chaos-mesh.org/v1alpha1\"");
    let upgraded = guarded(".Release.IsUpgrade");
    let inside = named(release(values.clone()), "inside");
    let chart = deployer(
        "source.toolkit.fluxcd.io/v1",
        "HelmChart",
        &release(json!({}))["spec"]["chart"]["spec"],
    );
    let mut by_reference = release(values);
    json_patch::merge(
        &mut by_reference["spec"],
        &json!({"chart": null, "chartRef": {"kind": "HelmChart", "name": "drills"}}),
    );
    let packaged = inside.replace("./chart", "./db/drills.tgz");
    for (name, text, (code, says)) in [
        ("chart/templates/more.yaml", served, DENIED),
        ("chart/templates/more.yaml", upgraded, (2, "through `.Release`")),
        ("chart/release.yaml", inside.clone(), DENIED),
        (".flux/release.yaml", inside, DENIED),
        ("more.yaml", format!("---\n{chart}\n---\n{}\n", named(by_reference, "other")), DENIED),
        ("more.yaml", packaged, (2, "is an archive")),
    ] {
        let dir = with_chart(&release(json!({})), "chart", &[(name, &text)]);
        assert_output(&check(&dir, &["."]), code, &[says]);
    }
}
