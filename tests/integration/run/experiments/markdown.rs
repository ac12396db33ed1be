//! Generates `docs/reference/experiment-library.md` from the library files.

use std::fmt::Write as _;

use serde_json::Value;

use super::library::{COMPONENTS, Entry};

const INTRO: &str = "\
# The library of experiments

`manifests/experiments` has 72 faults for three databases and six [restore drills](#restore-drills), one per file. Each fault states the hypothesis,
the target, the conditions that must hold meanwhile, and the recovery deadline. Nothing starts by itself: no file has a schedule, and all are suspended.

## Aim one at your database

List the faults that fit a database of CloudNativePG, Percona XtraDB Cluster or MySQL, each with what it still needs, such as Chaos Mesh or an Exemption. Then print one:

```sh
firebreak init experiment shop/orders --context --library
firebreak init experiment shop/orders --context --library C02 > experiment.yaml
```

The file has your database's names and proxy, a write probe with a [downtime objective](runs.md#objectives), and the ServiceAccount of its Job. If a policy
denies the risk that the experiment is about, such as hitting the primary, the file starts with an Exemption for one day. Any other denial is an error.
Take the steps at the top of the file, and [apply and run it](../guides/experiments.md#check-and-apply-it).

For a fault of your application, add `--application http://NAME.NAMESPACE.svc/PATH`, with an endpoint that fails while it cannot reach the database.
`manifests/examples` has five whole stacks to try this on, and [region drills](../guides/region-drills.md) have a guide. Six files declare in
`firebreak.dev/scenario` which [disaster-recovery scenario](runs.md#disaster-recovery-scenarios) they exercise, for `firebreak dr coverage`.

## Verdicts

The tables show the verdict of the guard (the validating webhook) under [policy.yaml](../../manifests/experiments/policy.yaml) alone. The [baseline](../../policies/baseline.md) denies some more, and `init experiment --library` judges by the policies of your cluster. The verdicts hold if everything is healthy
and every database has a backup from the previous night.

- **Allow**: admitted.
- **AllowWithBackup**: admitted. The run first takes a backup if the latest one is more than a day old.
- **Exempt**: denied for the listed reasons, and admitted with an Exemption.
  The run needs a backup and an approval.
- **Deny**: denied for the listed reasons, and no Exemption admits it. These files demonstrate the denial.

Faults named `…Chaos` need Chaos Mesh, and firebreak injects those marked `native` itself. A run whose fault is `Job` starts one.
The last column says whether the [conformance tests](../development/conformance.md#the-library) run a file. Galera behind HAProxy stands in for XtraDB.
";

const COLUMNS: &str = "\
| experiment | fault | target | verdict | on real databases |
|---|---|---|---|---|";

const DRILLS: &str = "
## Restore drills

[Drills](../guides/restore-drills.md) are not chaos, so policies do not apply to them. Their queries read `orders.created_at`; replace it with a table that is
written often. R01 to R03 restore through the operator, and the others with a Job whose comment says what it needs.

| id | database | hypothesis | on real databases |
|---|---|---|---|
";

const COVERAGE: &str = "
## Component coverage

The table lists the components that experiments exercise, and the experiments that cover each. It omits what no fault can reach: the values of a
Helm release, and the manifests of StatefulSets, PersistentVolumeClaims and Secrets. Modifying those is a configuration change, not chaos.

| component | PerconaXtraDB | CloudNativePG | MySQL | Any, None |
|---|---|---|---|---|
";

/// ID prefix, section title and engine labels of each database.
const ENGINES: [(&str, &str, &[&str]); 4] = [
    ("P", "Percona XtraDB Cluster", &["PerconaXtraDB"]),
    ("C", "CloudNativePG", &["CloudNativePG"]),
    ("M", "MySQL without an operator", &["MySQL"]),
    ("X", "Any database", &["Any", "None"]),
];

/// Renders the Markdown file.
pub(super) fn render(entries: &[Entry]) -> String {
    let mut markdown = INTRO.to_owned();
    for (letter, title, _) in ENGINES {
        writeln!(markdown, "\n## {title}\n\n{COLUMNS}").unwrap();
        for entry in entries.iter().filter(|it| it.id().starts_with(letter)) {
            write_row(&mut markdown, entry);
        }
    }
    markdown += DRILLS;
    for entry in entries.iter().filter(|it| it.restore().is_some()) {
        let database = entry.object.value()["spec"]["database"]["name"].as_str();
        let database = database.unwrap();
        let hypothesis = entry.hypothesis();
        writeln!(
            markdown,
            "| {} | `{database}` | {hypothesis} | {} |",
            link(entry),
            conformance(entry)
        )
        .unwrap();
    }
    markdown += COVERAGE;
    for component in COMPONENTS {
        let cells = ENGINES.map(|(_, _, engines)| coverage_cell(entries, component, engines));
        writeln!(markdown, "| {component} | {} |", cells.join(" | ")).unwrap();
    }
    markdown
}

/// Says whether the conformance tests run a file.
fn conformance(entry: &Entry) -> String {
    let text = crate::support::source::source("tests/data/experiments/not-run.yaml").text;
    let mut rows = text.lines().filter_map(|line| line.split_once(": "));
    rows.find(|(_, ids)| ids.contains(entry.id()))
        .map_or("ran".to_owned(), |(reason, _)| format!("never run: {reason}"))
}

fn link(entry: &Entry) -> String {
    format!("[{}](../../manifests/experiments/{})", entry.id(), entry.file)
}

fn write_row(markdown: &mut String, entry: &Entry) {
    let (_, name) = entry.file.trim_end_matches(".yaml").split_once('-').unwrap();
    writeln!(
        markdown,
        "| {} {name} | {} | {} | {} | {} |",
        link(entry),
        fault(entry.object.value()),
        target(entry),
        verdict(entry),
        conformance(entry),
    )
    .unwrap();
}

/// Returns the fault, with the tool that injects it unless that is Chaos Mesh.
fn fault(object: &Value) -> String {
    let spec = &object["spec"];
    let template = &spec["template"];
    let native = &spec["native"];
    if let Some(native) = native.as_object() {
        let names: Vec<&str> = native.keys().map(String::as_str).collect();
        return format!("{} (native)", names.join(", "));
    }
    match template["kind"].as_str() {
        Some("ChaosEngine") => {
            let name = &template["spec"]["experiments"][0]["name"];
            format!("{} (Litmus)", name.as_str().unwrap())
        }
        Some(kind) => {
            let action = template["spec"]["action"].as_str();
            let action = action.map_or(String::new(), |action| format!(" {action}"));
            format!("{kind}{action}")
        }
        None => panic!("experiment has neither a template nor a native fault"),
    }
}

/// Returns the targeted members of a database, or the name of the targeted workload.
fn target(entry: &Entry) -> String {
    let Some(sanctioned) = &entry.sanctioned else {
        return "–".to_owned();
    };
    match &sanctioned.spec.workload {
        Some(workload) => format!("`{}`", workload.name),
        None => format!("{:?}", sanctioned.spec.targets),
    }
}

fn verdict(entry: &Entry) -> String {
    let reasons: Vec<&str> = entry.expects.reasons.iter().map(String::as_str).collect();
    let parts = [format!("**{}**", entry.expects.verdict), reasons.join(", ")];
    let parts = parts.into_iter();
    let parts: Vec<String> = parts.filter(|part| !part.is_empty()).collect();
    parts.join(" ")
}

/// Returns the IDs of the experiments that exercise a component.
fn coverage_cell(entries: &[Entry], component: &str, engines: &[&str]) -> String {
    let own = entries.iter().filter(|it| engines.contains(&it.engine()));
    let covering = own.filter(|it| it.components().any(|own| own == component));
    let ids: Vec<&str> = covering.map(Entry::id).collect();
    if ids.is_empty() { "–".to_owned() } else { ids.join(" ") }
}
