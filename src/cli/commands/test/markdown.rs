//! Parses Markdown tests. Each heading is a test, and the fenced blocks under it give the inputs
//! and the expectation. Worlds and policies also apply to subheadings.

use std::ops::Range;
use std::rc::Rc;

use jiff::Timestamp;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use super::case::{LineSpan, ParsedTests, PolicyTest, TestFile, TestRequest};
use super::expected;
use super::fixture::{Fixture, ManifestCache, require_complete};
use crate::base::request::User;
use crate::cli::inputs;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::ManifestSet;

/// The accepted block types. With `text` instead of `yaml`, a block lists file names.
const BLOCK_TYPES: &str = "`yaml policy`, `yaml world`, `yaml object` or `text expected`";

const BLOCK_KINDS: [&str; 4] = ["policy", "world", "object", "expected"];

/// Block type used by backup tests. A file with such a block is not a policy test.
const DATABASE_BLOCK: &str = "database";

/// A heading and the blocks under it.
#[derive(Debug, Default)]
struct Section {
    name: String,
    line: usize,
    level: usize,
    blocks: Vec<Block>,
}

/// A fenced block.
#[derive(Debug)]
struct Block {
    /// Language from the info string, such as `yaml` or `text`. May be empty.
    language: String,
    /// Block type, such as `policy` or `object`.
    kind: String,
    /// Remaining tokens of the info string.
    options: Vec<String>,
    text: String,
    line: usize,
    span: LineSpan,
}

/// Parser for a Markdown test file.
pub(crate) struct MarkdownParser<'a> {
    /// The file.
    pub(crate) sheet: &'a TestFile,
    /// Cache through which referenced files are read.
    pub(crate) shelf: &'a ManifestCache<'a>,
    /// Default cluster and policies.
    pub(crate) base: &'a Fixture,
    /// Default time at which to judge.
    pub(crate) now: Timestamp,
}

impl MarkdownParser<'_> {
    /// Parses the tests of the file.
    #[must_use]
    pub(crate) fn parse(&self) -> ParsedTests {
        let sections = sections(&self.sheet.text);
        let mut tests = ParsedTests::default();
        let mut blocks = sections.iter().flat_map(|section| &section.blocks);
        if let Some(block) = blocks.find(|block| block.kind == DATABASE_BLOCK) {
            tests.skipped = Some(block.line);
            return tests;
        }
        let start = self.base.without_policies();
        // If the fixture of a heading cannot be read, its subheadings have none either.
        let mut ancestors: Vec<(usize, Option<Fixture>)> = vec![(0, Some(start))];
        for section in &sections {
            while ancestors.len() > 1 && ancestors.last().is_some_and(|it| it.0 >= section.level) {
                ancestors.pop();
            }
            let outer = ancestors.last().and_then(|(_, fixture)| fixture.clone());
            let fixture = outer.map(|outer| self.build_fixture(section, &outer)).transpose();
            let fixture = fixture.unwrap_or_else(|errors| {
                tests.failures.extend(errors);
                None
            });
            match fixture.as_ref().map(|fixture| self.parse_test(section, fixture)) {
                Some(Ok(test)) => tests.all.extend(test),
                Some(Err(errors)) => tests.failures.extend(errors),
                None => {}
            }
            ancestors.push((section.level, fixture));
        }
        tests
    }

    /// Builds the fixture of a heading: that of its parents, extended by its own blocks.
    fn build_fixture(
        &self,
        section: &Section,
        outer: &Fixture,
    ) -> Result<Fixture, Vec<InputFailure>> {
        let load_all = |kind: &str| {
            let blocks = section.blocks.iter().filter(|block| block.kind == kind);
            let loaded = blocks.map(|block| self.load_manifests(block));
            let loaded: Result<Vec<Vec<Rc<ManifestSet>>>, Vec<InputFailure>> = loaded.collect();
            loaded.map(|loaded| loaded.concat())
        };
        Ok(outer.with_world(&load_all("world")?).with_policies(&load_all("policy")?))
    }

    /// Reads the manifests of a block, which contains either YAML or one file name per line.
    fn load_manifests(&self, block: &Block) -> Result<Vec<Rc<ManifestSet>>, Vec<InputFailure>> {
        if block.language == "text" {
            let names = block.text.lines().map(str::trim);
            let names = names.filter(|name| !name.is_empty());
            return names.map(|name| self.shelf.load(&self.sheet.resolve(name))).collect();
        }
        // Pad the text, so that line numbers are relative to the start of the file.
        let text = "\n".repeat(block.line) + &block.text;
        let manifest_set = self.shelf.reader.read_text(&self.sheet.file, &text);
        require_complete(Rc::new(manifest_set)).map(|manifest_set| vec![manifest_set])
    }

    /// Parses the test under a heading. Returns `None` if the heading is not a test.
    fn parse_test(
        &self,
        section: &Section,
        fixture: &Fixture,
    ) -> Result<Option<PolicyTest>, Vec<InputFailure>> {
        let fail = |line: usize, message: &str| Err(vec![self.sheet.failure(line, message)]);
        let blocks = &section.blocks;
        // A test whose blocks are all mislabelled would otherwise pass for prose.
        if let Some(block) = blocks.iter().find(|block| block.is_mislabelled()) {
            let label = format!("{} {}", block.language, block.kind);
            return fail(block.line, &format!("`{}`, expected {BLOCK_TYPES}", label.trim_end()));
        }

        let objects = || blocks.iter().filter(|block| block.kind == "object");
        let Some(last) = blocks.iter().rfind(|block| block.kind == "expected") else {
            return match objects().next() {
                Some(block) => fail(
                    block.line,
                    "object has no expectation, expected a `text expected` block after it",
                ),
                None => Ok(None),
            };
        };
        for block in blocks {
            let known = BLOCK_KINDS.contains(&block.kind.as_str());
            if !known && !block.kind.is_empty() {
                let message =
                    format!("`{} {}`, expected {BLOCK_TYPES}", block.language, block.kind);
                return fail(block.line, &message);
            }
            let late = block.line > last.line && !block.kind.is_empty();
            if late || (block.kind == "expected" && block.line < last.line) {
                return fail(
                    block.line,
                    "expected exactly one `text expected` block, as the last block of the test",
                );
            }
        }
        let mut requests = Vec::new();
        for block in objects() {
            requests.extend(self.parse_requests(block)?);
        }
        if requests.is_empty() {
            return fail(
                last.line,
                "test has no object, expected a `yaml object` block before this one",
            );
        }
        let expected = expected::parse(&last.text).map_err(|(index, message)| {
            vec![self.sheet.failure(last.span.lines.start + index, message)]
        })?;
        Ok(Some(PolicyTest {
            name: section.name.clone(),
            line: section.line,
            scene: self.ensure_policies(fixture, section.line)?,
            asked: requests,
            expected,
            place: last.span.clone(),
        }))
    }

    /// Adds policies to a fixture that has none: those of the YAML file with the same base name, or
    /// else the default ones.
    fn ensure_policies(
        &self,
        fixture: &Fixture,
        line: usize,
    ) -> Result<Fixture, Vec<InputFailure>> {
        if !fixture.rules.written.is_empty() {
            return Ok(fixture.clone());
        }
        let siblings = ["yaml", "yml"].map(|extension| self.sheet.path.with_extension(extension));
        if let Some(path) = siblings.iter().find(|path| path.is_file()) {
            let with_policies = fixture.with_policies(&[self.shelf.load(path)?]);
            if !with_policies.rules.written.is_empty() {
                return Ok(with_policies);
            }
        }
        self.sheet.with_default_policies(fixture, self.base, line)
    }

    /// Parses the requests of an `object` block.
    fn parse_requests(&self, block: &Block) -> Result<Vec<TestRequest>, Vec<InputFailure>> {
        let fail = |message: String| vec![self.sheet.failure(block.line, message)];
        let mut user = User::default();
        let mut now = self.now;
        let mut options = block.options.iter();
        while let Some(option) = options.next() {
            match option.split_once('=') {
                Some(("user", name)) => name.clone_into(&mut user.name),
                Some(("group", name)) => user.groups.push(name.to_owned()),
                _ if option == "at" => {
                    let timestamp = options.next().map_or("", String::as_str);
                    now = timestamp.parse().map_err(|_| {
                        let found = format!("at {timestamp:?}");
                        fail(format!("{found}, expected a time such as 2026-11-24T12:00:00Z"))
                    })?;
                }
                _ => {
                    let expected = "`at TIME`, `user=NAME` or `group=NAME`";
                    return Err(fail(format!("{option:?}, expected {expected}")));
                }
            }
        }
        let loaded = self.load_manifests(block)?;
        let objects = loaded.iter().flat_map(|manifest_set| &manifest_set.manifests);
        let requests = objects.map(|manifest| {
            let request = inputs::request(manifest.object.clone(), &user);
            let request = request
                .map_err(|error| vec![self.sheet.failure(manifest.line, format!("{error:#}"))])?;
            Ok(TestRequest { request, now })
        });
        requests.collect()
    }
}

fn line_of(text: &str, offset: usize) -> usize {
    text.get(..offset).unwrap_or_default().matches('\n').count() + 1
}

/// Splits Markdown into sections: one for the text before the first heading, and one per heading.
fn sections(text: &str) -> Vec<Section> {
    let mut done = Vec::new();
    let mut section = Section::default();
    let mut in_heading = false;
    let mut in_block = false;
    for (event, range) in Parser::new(text).into_offset_iter() {
        if let Event::Start(Tag::Heading { level, .. }) = &event {
            in_heading = true;
            let next = Section {
                line: line_of(text, range.start),
                level: *level as usize,
                ..Section::default()
            };
            done.push(std::mem::replace(&mut section, next));
        } else if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = &event {
            in_block = true;
            section.blocks.push(Block::new(info, text, range));
        } else if matches!(event, Event::End(TagEnd::Heading(_))) {
            in_heading = false;
        } else if event == Event::End(TagEnd::CodeBlock) {
            in_block = false;
        } else if let Event::Text(part) | Event::Code(part) = &event {
            match section.blocks.last_mut() {
                Some(block) if in_block => block.text.push_str(part),
                _ if in_heading => section.name.push_str(part),
                _ => {}
            }
        }
    }
    done.push(section);
    done
}

impl Block {
    /// Whether its type is in the place of the language, or has a capital letter.
    fn is_mislabelled(&self) -> bool {
        BLOCK_KINDS.iter().any(|kind| {
            self.language.eq_ignore_ascii_case(kind)
                || self.kind != *kind && self.kind.eq_ignore_ascii_case(kind)
        })
    }

    /// Creates a block from its info string and its byte range in `markdown`.
    fn new(info: &str, markdown: &str, range: Range<usize>) -> Self {
        let line = line_of(markdown, range.start);
        let source = markdown.get(range.clone()).unwrap_or_default();
        let count = source.trim_end().lines().count();
        let last = source.trim_end().lines().next_back().unwrap_or_default();
        let last = last.trim_start_matches(['>', ' ', '\t']);
        let closed = count > 1 && (last.starts_with("```") || last.starts_with("~~~"));
        let before = markdown.get(..range.start).unwrap_or_default();
        let indent = before.rsplit('\n').next().unwrap_or_default();
        // A list marker appears only on the first line of its item.
        let indent = indent.chars().map(|it| if it == '>' { it } else { ' ' });
        let mut tokens = info.split_whitespace().map(str::to_owned);
        let language = tokens.next().unwrap_or_default();
        // Info strings of other languages have their own meaning.
        let is_test_block = ["yaml", "text"].contains(&language.as_str());
        let kind = tokens.next().filter(|_| is_test_block).unwrap_or_default();
        Self {
            language,
            kind,
            options: tokens.collect(),
            text: String::new(),
            line,
            span: LineSpan {
                lines: line + 1..line + count - usize::from(closed),
                indent: indent.collect(),
            },
        }
    }
}

#[cfg(test)]
mod parse {
    use super::*;

    #[test]
    fn type_without_a_language_or_with_a_capital_is_mislabelled() {
        for (label, expected) in
            [("expected", true), ("text Object", true), ("text expected", false), ("sh", false)]
        {
            let found = sections(&format!("```{label}\n```\n"));
            assert_eq!(found[0].blocks[0].is_mislabelled(), expected, "{label}");
        }
    }

    #[test]
    fn sections_and_blocks_have_line_numbers() {
        let text = "```yaml world\na: 1\n```\n# One `and` two\n\n```text expected\nAllow\n\n```\n\
                    - item\n\n  ```yaml object at x user=y\n  b: 1\n    c\n  ```\n## Next\n~~~text expected\n~~~\n\
                    ````markdown\n```yaml object\n```\n````\n```sh\n";
        let found = sections(text);
        let names: Vec<_> = found.iter().map(|it| (it.name.as_str(), it.line, it.level)).collect();
        assert_eq!(names, [("", 0, 0), ("One and two", 4, 1), ("Next", 16, 2)]);
        let spans = found.iter().flat_map(|section| &section.blocks);
        let spans: Vec<_> = spans
            .map(|it| (it.kind.as_str(), it.span.lines.clone(), it.span.indent.as_str()))
            .collect();
        let expected = [
            ("world", 2..3, ""),
            ("expected", 7..9, ""),
            ("object", 13..15, "  "),
            ("expected", 18..18, ""),
            ("", 20..22, ""),
            ("", 24..24, ""),
        ];
        assert_eq!(spans, expected);
        let object = &found[1].blocks[1];
        assert_eq!(object.text, "b: 1\n  c\n");
        assert_eq!(object.options, ["at", "x", "user=y"]);
    }
}
