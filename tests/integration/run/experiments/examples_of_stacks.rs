//! The directories of `manifests/examples`: their READMEs, and the whole library aimed at their stacks.

use std::collections::BTreeSet;

use super::library::entries;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::{root, source, sources};

const TIMES: [&str; 2] = ["--now=2026-11-21T10:00:00Z", "--now=2031-11-21T10:00:00Z"];

fn run(command: &str) -> CommandOutput {
    let arguments: Vec<&str> = command.split_whitespace().collect();
    firebreak_command(&arguments).current_dir(root()).output().unwrap().into()
}

#[test]
fn commands_of_each_readme_succeed() {
    let pages =
        sources("manifests/examples").into_iter().filter(|file| file.path.ends_with("README.md"));
    let mut count = 0;
    for page in pages {
        // The conformance tests run the sections that need a cluster.
        let live =
            ["\n## Add backups", "\n## Run it"].iter().find_map(|heading| page.text.find(heading));
        let offline = page.text.split_at(live.unwrap_or(page.text.len())).0;
        let blocks = offline.split("```sh\n").skip(1).filter_map(|rest| rest.split("```").next());
        for command in
            blocks.flat_map(str::lines).filter_map(|line| line.strip_prefix("firebreak "))
        {
            assert_output(&run(command), 0, &[]);
            count += 1;
        }
    }
    assert!(count >= 10, "{count}");
}

#[test]
fn every_file_is_aimed_at_its_example_and_admitted_today_and_in_five_years() {
    let mut aimed = BTreeSet::new();
    let table = source("tests/data/experiments/examples.tsv").text;
    for row in table.lines().filter(|row| !row.starts_with('#')) {
        let [name, target, more, ids] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let example = format!("manifests/examples/{name}");
        aimed.extend(ids.split(' '));
        for now in TIMES {
            let flags =
                format!("--world={example}/stack.yaml --policy={example}/policy.yaml {more} {now}");
            let mut documents = BTreeSet::new();
            for id in ids.split(' ') {
                let output = run(&format!("init experiment {target} --library={id} {flags}"));
                assert_output(&output, 0, &[]);
                assert!(!output.out.contains("may not connect"), "{}", output.out);
                documents
                    .extend(output.out.split("---\n").map(|document| format!("---\n{document}")));
            }
            let (exemptions, others): (Vec<_>, Vec<_>) =
                documents.into_iter().partition(|document| document.contains("kind: Exemption"));
            let policies = source(&format!("{example}/policy.yaml")).text + &exemptions.concat();
            let directory =
                TempDir::with(&[("aimed.yaml", &others.concat()), ("policy.yaml", &policies)]);
            let path = directory.path().display();
            let checked = run(&format!(
                "check {path}/aimed.yaml --world={example}/stack.yaml --policy={path}/policy.yaml {more} {now}"
            ));
            assert_output(&checked, 0, &[]);
            assert!(!checked.out.contains("cannot run"), "{}", checked.out);
        }
    }
    let all = entries();
    let admissible: BTreeSet<&str> = all
        .iter()
        .filter(|entry| entry.expects.verdict != "Deny")
        .map(super::library::Entry::id)
        .collect();
    assert_eq!(aimed, admissible);
}

/// Checks a file of the stack `pake`, after a replacement in that file or in its policies.
fn check_pake(file: &str, from: &str, to: &str) -> CommandOutput {
    let [objects, policies] = [file, "policy.yaml"]
        .map(|name| source(&format!("manifests/examples/pake/{name}")).text.replace(from, to));
    let directory = TempDir::with(&[("objects.yaml", &objects), ("policy.yaml", &policies)]);
    let path = directory.path().display();
    run(&format!(
        "check {path}/objects.yaml --world=manifests/examples/pake/stack.yaml --policy={path}/policy.yaml {}",
        TIMES[0]
    ))
}

#[test]
fn job_that_repoints_a_service_is_judged_by_the_pods_behind_it() {
    let own = r#"set selector service "$SERVICE" "app=$SERVICE-failure""#;
    assert_output(
        &check_pake("dependencies.yaml", own, own),
        1,
        &["1 of 1 pods of Deployment pake-ai/egress-proxy"],
    );
    let primary = "set selector service pake-postgresql-primary app=none --namespace database";
    assert_output(
        &check_pake("dependencies.yaml", own, primary),
        1,
        &["pods of StatefulSet database/pake-postgresql"],
    );
}

#[test]
fn run_may_not_hit_the_primary_without_its_failover_controller() {
    let controller = "{app: failover-controller}";
    assert_output(&check_pake("experiments.yaml", controller, controller), 0, &[]);
    let missing = check_pake("experiments.yaml", controller, "{app: absent}");
    assert_output(&missing, 1, &["StandbysTooFew", "no pod has the labels app=absent"]);
}
