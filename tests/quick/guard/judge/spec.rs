//! Runs the executable specification in `tests/spec/**/*.md`.
//!
//! Each heading is a test. The fenced blocks below it are the input, and the last block is the
//! expected output. Subheadings inherit `yaml world` and `yaml policy` blocks; `yaml before`,
//! `yaml object` and `text expected` apply only to their own heading. `UPDATE=1` rewrites the
//! expected output.
//!
//! The output is the experiment that an object is read as or, if a policy is given, the verdict.
//! `yaml object user=...` sets the requesting user, which defaults to `engineer`. With a
//! `yaml before` block the request is an update. A `yaml before` block without an object is a
//! deletion, by `user=...` and with a grace period of `grace=...` seconds. An Eviction evicts the
//! pod that it names. A chaos object in a world is a live experiment. The files under `backup/` are
//! about databases, and the `backup` tests run them.
//!
//! Each test runs a second time on what a recording keeps of its objects, with the same output.

use std::fs;
use std::path::{Path, PathBuf};

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::model::inventory::{Inventory, Origin, find_live};
use firebreak::model::redact::Redactor;

use crate::support::render::{render, render_verdict};
use crate::support::spec::{
    Block, OFF_SCHEMA_WORLD, Section, assert_spec_files, block_option, engineer, requesting_user,
    sections, spec_files, spec_root,
};
use crate::support::world::World;

/// Inputs that a section passes on to its subsections.
#[derive(Debug, Clone, Default)]
struct Inputs {
    level: usize,
    world: Vec<Object>,
    policies: Vec<Object>,
}

/// Runs a section. Returns its expected block and the actual output, or `None` if it is not a test.
fn run<'s>(section: &'s Section, inputs: &Inputs, text: &str) -> Option<(&'s Block, String)> {
    let expected = section.blocks.last().filter(|block| block.info == "text expected")?;
    let requests = requests(section, text);
    assert!(!requests.is_empty(), "{}: the section has no object", section.name);
    Some((expected, output(&requests, inputs)))
}

/// Runs a section on what a recording keeps of its world and its requests.
fn run_redacted(section: &Section, inputs: &Inputs, text: &str) -> String {
    let mut requests = requests(section, text);
    let requested = requests.iter().filter_map(|request| request.object.as_ref());
    let redactor = Redactor::new(inputs.world.iter().chain(&inputs.policies).chain(requested));

    for request in &mut requests {
        (request.object, request.old_object) =
            redactor.request(request.object.as_ref(), request.old_object.as_ref());
    }
    let world = inputs.world.iter().map(|object| redactor.object(object)).collect();
    output(&requests, &Inputs { world, ..inputs.clone() })
}

fn output(requests: &[Request], inputs: &Inputs) -> String {
    let world = Inventory::from_objects(&inputs.world, Origin::Recorded);
    let live = find_live(&inputs.world, &world);
    let world = world.with_live(live);
    let rendered = requests.iter().map(|request| match &request.object {
        Some(object) if inputs.policies.is_empty() => render(object, &world),
        _ => render_verdict(request, &world, &inputs.policies),
    });
    rendered.collect::<Vec<_>>().join("\n")
}

/// Builds the admission requests from the blocks of a section.
fn requests(section: &Section, text: &str) -> Vec<Request> {
    let parse = |block: &Block| World::from_yaml(&text[block.range.clone()]).to_objects();
    let old = section.blocks.iter().find(|b| b.info.starts_with("yaml before"));
    let old_object: Option<Object> = old.and_then(|block| parse(block).into_iter().next());
    let mut requests = Vec::new();
    for block in &section.blocks {
        let Some(user) = requesting_user(&block.info) else {
            continue;
        };
        requests.extend(parse(block).into_iter().map(|object| Request {
            operation: old_object.as_ref().map_or(Operation::Create, |_| Operation::Update),
            old_object: old_object.clone(),
            subresource: subresource_of(&object).to_owned(),
            ..Request::create(object, user.clone())
        }));
    }
    match old_object {
        Some(object) if requests.is_empty() => vec![Request {
            operation: Operation::Delete,
            object: None,
            old_object: Some(object.clone()),
            grace: block_option(old, "grace=").and_then(|text| text.parse().ok()),
            ..Request::create(object, block_option(old, "user=").map_or_else(engineer, User::named))
        }],
        _ => requests,
    }
}

/// Returns the subresource through which an object is created.
fn subresource_of(object: &Object) -> &'static str {
    if object.is("policy", "Eviction") { "eviction" } else { "" }
}

/// Runs a file. Returns the number of tests, a report for each failure, and the file's text with
/// the actual output in place of the expected.
fn check(path: &Path) -> (usize, Vec<String>, String) {
    let text = fs::read_to_string(path).unwrap();
    let mut tests = 0;
    let mut failures = Vec::new();
    let mut updated = text.clone();
    let mut stack = vec![Inputs::default()];
    let mut replacements = Vec::new();
    for section in sections(&text) {
        stack.retain(|inputs| inputs.level < section.level.max(1));
        let mut inputs = stack.last().cloned().unwrap_or_default();
        inputs.level = section.level;
        for block in &section.blocks {
            let more = match block.info.as_str() {
                "yaml world" | OFF_SCHEMA_WORLD => &mut inputs.world,
                "yaml policy" => &mut inputs.policies,
                _ => continue,
            };
            more.extend(World::from_yaml(&text[block.range.clone()]).to_objects());
        }
        if let Some((expected, actual)) = run(&section, &inputs, &text) {
            tests += 1;
            let redacted = run_redacted(&section, &inputs, &text);
            if redacted != actual {
                let name = &section.name;
                failures.push(format!("# {name}\nlive:\n{actual}without credentials:\n{redacted}"));
            }

            let expected_text = &text[expected.range.clone()];
            if expected_text != actual {
                failures
                    .push(format!("# {}\nexpected:\n{expected_text}got:\n{actual}", section.name));
                replacements.push((expected.range.clone(), actual));
            }
        }
        stack.push(inputs);
    }
    for (range, actual) in replacements.into_iter().rev() {
        updated.replace_range(range, &actual);
    }
    (tests, failures, updated)
}

/// Defines one test per part of the specification, so that the parts run in parallel.
macro_rules! parts {
    ($($test:ident: $part:literal,)*) => {
        $(
            #[test]
            fn $test() {
                run_part($part);
            }
        )*

        #[test]
        fn every_spec_file_belongs_to_a_part() {
            assert_parts_cover_all_files(&[$($part),*]);
        }
    };
}

parts! {
    argo_spec_passes: "argo",
    chaos_mesh_spec_passes: "chaos-mesh",
    chaosblade_spec_passes: "chaosblade",
    chaoskube_spec_passes: "chaoskube",
    databases_spec_passes: "databases",
    krkn_spec_passes: "krkn",
    kube_monkey_spec_passes: "kube-monkey",
    litmus_spec_passes: "litmus",
    nodes_spec_passes: "nodes",
    raw_spec_passes: "raw",
    rules_spec_passes: "rules",
    verdict_spec_passes: "verdict.md",
}

fn run_part(name: &str) {
    assert_spec_files(&part_files(name), check);
}

fn assert_parts_cover_all_files(names: &[&str]) {
    let covered: usize = names.iter().map(|name| part_files(name).len()).sum();
    assert_eq!(covered, spec_files(&spec_root()).len());
}

/// Returns the files in a directory of the specification, or the file with that name.
fn part_files(name: &str) -> Vec<PathBuf> {
    let all = spec_files(&spec_root()).into_iter();
    let part = spec_root().join(name);
    all.filter(|path| path.starts_with(&part)).collect()
}

#[test]
fn incorrect_expectation_is_detected() {
    let text = "# a\n```yaml object\nkind: Job\napiVersion: v1\nmetadata: {}\n```\n\
        ```text expected\nsomething\n```\n## b\n```text other\n```\n";
    let found = sections(text);
    let names: Vec<&str> = found.iter().map(|section| section.name.as_str()).collect();
    assert_eq!(names, ["", "a", "b"]);
    let (expected, actual) = run(&found[1], &Inputs::default(), text).unwrap();
    assert_eq!(&text[expected.range.clone()], "something\n");
    assert_ne!(actual, "something\n");
    assert!(run(&found[2], &Inputs::default(), text).is_none());
}
