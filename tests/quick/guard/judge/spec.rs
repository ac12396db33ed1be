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

use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::base::yaml;
use firebreak::model::inventory::{Inventory, Origin, find_live};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd};

use crate::support::render::{render, render_verdict};
use crate::support::source;

/// Info string of a world with a custom resource that deliberately does not fit its upstream CRD.
pub(crate) const OFF_SCHEMA_WORLD: &str = "yaml world off-schema";

/// A heading and the blocks below it.
#[derive(Debug, Default)]
pub(crate) struct Section {
    pub(crate) name: String,
    pub(crate) level: usize,
    pub(crate) blocks: Vec<Block>,
}

/// A fenced block.
#[derive(Debug)]
pub(crate) struct Block {
    pub(crate) info: String,
    pub(crate) range: Range<usize>,
}

/// Inputs that a section passes on to its subsections.
#[derive(Debug, Clone, Default)]
struct Inputs {
    level: usize,
    world: Vec<Object>,
    policies: Vec<Object>,
}

pub(crate) fn files(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let found = |path: PathBuf| {
        if path.is_dir() { files(&path) } else { vec![path] }
    };
    let files = paths.into_iter().flat_map(found);
    files
        .filter(|path| !path.parent().is_some_and(|dir| dir.ends_with("spec/backup")))
        .filter(|path| path.extension().is_some_and(|e| e == "md"))
        .collect()
}

#[expect(clippy::wildcard_enum_match_arm, reason = "only headings and fenced blocks matter")]
pub(crate) fn sections(text: &str) -> Vec<Section> {
    let mut sections = vec![Section::default()];
    let mut in_heading = false;
    for (event, range) in Parser::new(text).into_offset_iter() {
        let section = sections.last_mut().unwrap();
        match event {
            Event::Start(Tag::Heading { level, .. }) => {
                in_heading = true;
                sections.push(Section { level: depth(level), ..Section::default() });
            }
            Event::End(TagEnd::Heading(_)) => in_heading = false,
            Event::Text(text) | Event::Code(text) if in_heading => section.name.push_str(&text),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                let range = range.end..range.end;
                section.blocks.push(Block { info: info.to_string(), range });
            }
            Event::Text(_) => {
                if let Some(block) = section.blocks.last_mut().filter(|b| range.end <= b.range.end)
                {
                    block.range.start = block.range.start.min(range.start);
                }
            }
            Event::End(TagEnd::CodeBlock) => {
                // So far the range ends after the closing fence.
                let block = section.blocks.last_mut().unwrap();
                block.range.end = text[..block.range.end].rfind("```").unwrap();
                block.range.start = block.range.start.min(block.range.end);
            }
            _ => {}
        }
    }
    sections
}

fn depth(level: HeadingLevel) -> usize {
    level as usize
}

pub(crate) fn objects(text: &str, location: &str) -> Vec<Object> {
    let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
    let value = |document: Result<yaml::Document, _>| match document {
        Ok(document) => document.value,
        Err(error) => panic!("{location}: {error:?}"),
    };
    let flattened = documents.map(value).flat_map(|value| match value.as_array() {
        Some(items) => items.clone(),
        None => vec![value],
    });
    flattened
        .map(|value| Object::new(value).unwrap_or_else(|e| panic!("{location}: {e}")))
        .collect()
}

/// Runs a section. Returns its expected block and the actual output, or `None` if it is not a test.
fn run<'s>(section: &'s Section, inputs: &Inputs, text: &str) -> Option<(&'s Block, String)> {
    let expected = section.blocks.last().filter(|block| block.info == "text expected")?;
    let world = Inventory::from_objects(&inputs.world, Origin::Recorded);
    let live = find_live(&inputs.world, &world);
    let world = world.with_live(live);
    let requests = requests(section, text);
    assert!(!requests.is_empty(), "{}: the section has no object", section.name);
    let rendered = requests.iter().map(|request| match &request.object {
        Some(object) if inputs.policies.is_empty() => render(object, &world),
        _ => render_verdict(request, &world, &inputs.policies),
    });
    Some((expected, rendered.collect::<Vec<_>>().join("\n")))
}

/// Builds the admission requests from the blocks of a section.
fn requests(section: &Section, text: &str) -> Vec<Request> {
    let parse = |block: &Block| objects(&text[block.range.clone()], &section.name);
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
            grace: option(old, "grace=").and_then(|text| text.parse().ok()),
            ..Request::create(object, option(old, "user=").map_or_else(engineer, account))
        }],
        _ => requests,
    }
}

/// Returns the subresource through which an object is created.
fn subresource_of(object: &Object) -> &'static str {
    if object.is("policy", "Eviction") { "eviction" } else { "" }
}

/// Returns the value after `name` in the info string of a block.
pub(crate) fn option<'b>(block: Option<&'b Block>, name: &str) -> Option<&'b str> {
    let mut options = block?.info.split_whitespace();
    options.find_map(|token| token.strip_prefix(name))
}

/// Returns the requesting user for a block with this info string, or `None` if it is not a
/// `yaml object` block.
fn requesting_user(info: &str) -> Option<User> {
    match info.strip_prefix("yaml object")?.trim() {
        "" => Some(engineer()),
        option => option.strip_prefix("user=").map(account),
    }
}

fn engineer() -> User {
    account("engineer")
}

pub(crate) fn account(name: &str) -> User {
    User::named(name)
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
            more.extend(objects(&text[block.range.clone()], &section.name));
        }
        if let Some((expected, actual)) = run(&section, &inputs, &text) {
            tests += 1;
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

/// Returns the objects of all `yaml object` blocks in the specification.
pub(crate) fn all_spec_objects() -> Vec<Object> {
    let mut all = Vec::new();
    for path in files(&root()) {
        let text = fs::read_to_string(&path).unwrap();
        let blocks = sections(&text).into_iter().flat_map(|section| section.blocks);
        for block in blocks.filter(|block| requesting_user(&block.info).is_some()) {
            all.extend(objects(&text[block.range], &path.display().to_string()));
        }
    }
    all
}

/// Runs `check` on each file and fails if any test fails. `check` returns the number of tests, the
/// failures and the updated text. With `UPDATE=1`, writes the updated text instead.
pub(crate) fn assert_spec_files(
    paths: &[PathBuf],
    check: impl Fn(&Path) -> (usize, Vec<String>, String),
) {
    let update = std::env::var("UPDATE").is_ok_and(|update| update == "1");
    let mut all = Vec::new();
    for path in paths {
        let (tests, failures, updated) = check(path);
        assert!(tests > 0, "{}: the file has no tests", path.display());
        if update {
            fs::write(path, updated).unwrap();
        } else {
            let failures = failures.into_iter();
            all.extend(failures.map(|it| format!("{}\n{it}", path.display())));
        }
    }
    assert!(all.is_empty(), "{} failed:\n\n{}", all.len(), all.join("\n"));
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
    assert_eq!(covered, files(&root()).len());
}

fn root() -> PathBuf {
    source::root().join("tests/spec")
}

/// Returns the files in a directory of the specification, or the file with that name.
fn part_files(name: &str) -> Vec<PathBuf> {
    let all = files(&root()).into_iter();
    let part = root().join(name);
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
