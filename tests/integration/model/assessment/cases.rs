//! Runs the tables of cases in `tests/data`. Each directory is named after the mistake that it rules out.

use regex::Regex;

use crate::cli::NO_BASELINE;
use crate::support::case::Case;
use crate::support::command::CommandOutput;
use crate::support::source::source;

fn holds(expectation: &str, output: &CommandOutput) -> bool {
    let says = |pattern| Regex::new(pattern).unwrap().is_match(&output.describe());
    match expectation.split_once(' ') {
        Some(("exit", code)) => output.code == code.parse().ok(),
        Some(("says", pattern)) => says(pattern),
        Some(("not", pattern)) => !says(pattern),
        _ => panic!("invalid expectation {expectation:?}"),
    }
}

#[test]
fn each_case_and_its_controls_hold() {
    run_table("assessment");
}

#[test]
fn each_case_of_a_repository_holds() {
    run_table("repositories");
}

#[test]
fn each_case_of_a_deletion_holds() {
    run_table("deletions");
}

#[test]
fn each_case_of_a_way_back_holds() {
    run_table("recovery");
}

#[test]
fn each_case_of_members_that_go_holds() {
    run_table("members");
}

#[test]
fn each_case_of_an_update_holds() {
    run_table("updates");
}

#[test]
fn each_case_of_an_operator_holds() {
    run_table("operators");
}

fn run_table(group: &str) {
    let table = source(&format!("tests/data/{group}/cases.tsv")).text;
    for row in table.lines().skip(1) {
        let [case, arguments, expectations] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("invalid row {row:?}");
        };
        let inputs = Case::load(&format!("tests/data/{group}/{case}"));
        let directory = inputs.directory();

        // The baseline asks for a confirmation of every deletion, which would hide whether a backup counts.
        if arguments.contains("no-baseline.yaml") {
            directory.add("no-baseline.yaml", NO_BASELINE);
        }

        let command: Vec<&str> = arguments.split(' ').chain(inputs.now.as_deref()).collect();
        let output = directory.run(&command);
        for expectation in expectations.split(" ; ") {
            assert!(
                holds(expectation, &output),
                "{case}: {arguments}: {expectation}\n{}",
                output.describe()
            );
        }
    }
}
