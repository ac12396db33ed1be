//! `-f`, `-l`, `-n` with a name, `-o name` and `--no-headers`, on the shop of the docs.

use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::root;

const CHAOS: &str = "docs/examples/chaos/kill-one.yaml";

fn run(line: &str) -> CommandOutput {
    let words: Vec<&str> = line.split(' ').collect();
    firebreak_command(&words).current_dir(root()).output().unwrap().into()
}

fn in_shop(line: &str) -> CommandOutput {
    run(&format!("{line} --world docs/examples/shop --now 2026-11-21T10:00:00Z"))
}

#[test]
fn filename_is_a_path() {
    let expected = in_shop(&format!("check {CHAOS}"));
    assert_output(&expected, 1, &["PrimaryAtRisk", "`firebreak explain PrimaryAtRisk`"]);
    for flag in ["-f ", "-f", "-f=", "--filename ", "--filename="] {
        assert_eq!(
            in_shop(&format!("check {flag}{CHAOS}")).describe(),
            expected.describe(),
            "{flag}"
        );
    }
    assert_output(
        &in_shop(&format!("check -f {CHAOS} -f missing.yaml")),
        2,
        &["is denied", "missing.yaml"],
    );
    assert_output(&run("check -f"), 2, &["a value is required"]);
    // A bare --context does not take the path for the name of a context.
    assert!(!run(&format!("check --context -f {CHAOS}")).err.contains("kill-one.yaml"));
}

#[test]
fn selector_narrows_and_fails_without_a_match() {
    for command in ["databases", "backups", "risks"] {
        let narrowed = in_shop(&format!("{command} -l cnpg.io/cluster=orders-db -o name"));
        assert_eq!(narrowed.out, "orders/orders-db\n", "{command}");
        let typo = in_shop(&format!("{command} -l cnpg.io/cluster=order-db"));
        assert_output(&typo, 2, &["no database has the labels"]);
        assert_output(&in_shop(&format!("{command} -l a=b=c")), 2, &["--selector"]);
    }
}

#[test]
fn printed_names_are_accepted_with_and_without_their_namespace() {
    let names = in_shop("databases -o name").out;
    assert!(names.lines().count() > 2, "{names}");
    for qualified in names.lines() {
        let (namespace, name) = qualified.split_once('/').unwrap();
        for command in ["databases", "risks --fail-on=never"] {
            let expected = in_shop(&format!("{command} {qualified}"));
            assert_eq!(expected.code, Some(0), "{}", expected.describe());
            assert_eq!(in_shop(&format!("{command} -n {namespace} {name}")).out, expected.out);
        }
    }
    for command in ["restore", "undelete"] {
        let conflict = run(&format!("{command} -n shop orders/orders-db"));
        assert_output(&conflict, 2, &["orders/orders-db is not in the namespace \"shop\""]);
    }
}

#[test]
fn without_headers_every_line_is_a_row() {
    for command in ["databases", "backups", "risks --all"] {
        let [whole, rows] = ["", " --no-headers"].map(|flag| in_shop(&format!("{command}{flag}")));
        let table = whole.out.lines().skip(1).take_while(|line| !line.is_empty());
        let cells = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(rows.out.lines().count() > 2, "{command}");
        assert_eq!(
            rows.out.lines().map(cells).collect::<Vec<_>>(),
            table.map(cells).collect::<Vec<_>>()
        );
        assert_eq!(rows.code, whole.code);
    }
}

#[test]
fn missing_kubeconfig_is_named_once_with_the_demo() {
    let output = run("databases --kubeconfig no/such/file");
    assert_output(&output, 2, &["no/such/file does not exist", "`firebreak demo`"]);
    assert!(!output.err.contains("os error"), "{}", output.err);
}

#[test]
fn risks_without_headers_lists_every_finding() {
    assert_eq!(
        in_shop("risks --no-headers").describe(),
        in_shop("risks --all --no-headers").describe()
    );
}

#[test]
fn bucket_is_a_name_and_no_url() {
    let output = in_shop("init backup-defaults catalog/catalog-db --bucket s3://backups");
    assert_output(&output, 2, &["the bucket's name alone"]);
}
