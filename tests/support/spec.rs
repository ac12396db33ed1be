//! Reads the executable specification in `tests/spec`, and other Markdown with fenced blocks.

use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use firebreak::base::object::Object;
use firebreak::base::request::User;
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd};

use super::source::root;
use super::world::World;

pub(crate) fn spec_root() -> PathBuf {
    root().join("tests/spec")
}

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

pub(crate) fn spec_files(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let found = |path: PathBuf| {
        if path.is_dir() { spec_files(&path) } else { vec![path] }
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

/// Returns the value after `name` in the info string of a block.
pub(crate) fn block_option<'b>(block: Option<&'b Block>, name: &str) -> Option<&'b str> {
    let mut options = block?.info.split_whitespace();
    options.find_map(|token| token.strip_prefix(name))
}

/// Returns the requesting user for a block with this info string, or `None` if it is not a
/// `yaml object` block.
pub(crate) fn requesting_user(info: &str) -> Option<User> {
    match info.strip_prefix("yaml object")?.trim() {
        "" => Some(engineer()),
        option => option.strip_prefix("user=").map(User::named),
    }
}

pub(crate) fn engineer() -> User {
    User::named("engineer")
}

/// Returns the objects of all `yaml object` blocks in the specification.
pub(crate) fn all_spec_objects() -> Vec<Object> {
    let mut all = Vec::new();
    for path in spec_files(&spec_root()) {
        let text = fs::read_to_string(&path).unwrap();
        let blocks = sections(&text).into_iter().flat_map(|section| section.blocks);
        for block in blocks.filter(|block| requesting_user(&block.info).is_some()) {
            all.extend(World::from_yaml(&text[block.range]).to_objects());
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
