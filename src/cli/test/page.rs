//! Parses Markdown tests. Each heading is a test, and the fenced blocks under it give the inputs
//! and the expectation. Worlds and policies also apply to subheadings.

use std::ops::Range;
use std::rc::Rc;

use jiff::Timestamp;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use super::case::{Asked, Place, Sheet, Test, Tests};
use super::expected;
use super::scene::{Scene, Shelf, whole};
use crate::cli::inputs;
use crate::cli::inputs::manifest::Reading;
use crate::cli::report::Failure;
use crate::request::User;

/// The accepted block types. With `text` instead of `yaml`, a block lists file names.
const PARTS: &str = "`yaml policy`, `yaml world`, `yaml object` or `text expected`";

/// Block type used by backup tests. A file with such a block is not a policy test.
const DATABASE: &str = "database";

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
    part: String,
    /// Remaining tokens of the info string.
    options: Vec<String>,
    text: String,
    line: usize,
    place: Place,
}

/// Parser for a Markdown test file.
pub struct Page<'a> {
    /// The file.
    pub sheet: &'a Sheet,
    /// Cache through which referenced files are read.
    pub shelf: &'a Shelf<'a>,
    /// Default cluster and policies.
    pub base: &'a Scene,
    /// Default time at which to judge.
    pub now: Timestamp,
}

impl Page<'_> {
    /// Parses the tests of the file.
    #[must_use]
    pub fn tests(&self) -> Tests {
        let sections = sections(&self.sheet.text);
        let mut tests = Tests::default();
        let mut blocks = sections.iter().flat_map(|section| &section.blocks);
        if let Some(block) = blocks.find(|block| block.part == DATABASE) {
            tests.skipped = Some(block.line);
            return tests;
        }
        let start = self.base.without_rules();
        // If the fixture of a heading cannot be read, its subheadings have none either.
        let mut around: Vec<(usize, Option<Scene>)> = vec![(0, Some(start))];
        for section in &sections {
            while around.len() > 1 && around.last().is_some_and(|it| it.0 >= section.level) {
                around.pop();
            }
            let outer = around.last().and_then(|(_, scene)| scene.clone());
            let scene = outer.map(|outer| self.scene(section, &outer)).transpose();
            let scene = scene.unwrap_or_else(|wrong| {
                tests.failures.extend(wrong);
                None
            });
            match scene.as_ref().map(|scene| self.test(section, scene)) {
                Some(Ok(test)) => tests.all.extend(test),
                Some(Err(wrong)) => tests.failures.extend(wrong),
                None => {}
            }
            around.push((section.level, scene));
        }
        tests
    }

    /// Builds the fixture of a heading: that of its parents, extended by its own blocks.
    fn scene(&self, section: &Section, outer: &Scene) -> Result<Scene, Vec<Failure>> {
        let of = |part: &str| {
            let blocks = section.blocks.iter().filter(|block| block.part == part);
            let given = blocks.map(|block| self.given(block));
            let given: Result<Vec<Vec<Rc<Reading>>>, Vec<Failure>> = given.collect();
            given.map(|given| given.concat())
        };
        Ok(outer.with_world(&of("world")?).with_rules(&of("policy")?))
    }

    /// Reads the manifests of a block, which contains either YAML or one file name per line.
    fn given(&self, block: &Block) -> Result<Vec<Rc<Reading>>, Vec<Failure>> {
        if block.language == "text" {
            let names = block.text.lines().map(str::trim);
            let names = names.filter(|name| !name.is_empty());
            return names
                .map(|name| self.shelf.file(&self.sheet.beside(name)))
                .collect();
        }
        // Pad the text, so that line numbers are relative to the start of the file.
        let text = "\n".repeat(block.line) + &block.text;
        let reading = self.shelf.reader.read_text(&self.sheet.file, &text);
        whole(Rc::new(reading)).map(|reading| vec![reading])
    }

    /// Parses the test under a heading. Returns `None` if the heading is not a test.
    fn test(&self, section: &Section, scene: &Scene) -> Result<Option<Test>, Vec<Failure>> {
        let wrong = |line: usize, message: &str| Err(vec![self.sheet.failure(line, message)]);
        let blocks = &section.blocks;
        let objects = || blocks.iter().filter(|block| block.part == "object");
        let Some(last) = blocks.iter().rfind(|block| block.part == "expected") else {
            return match objects().next() {
                Some(block) => wrong(
                    block.line,
                    "object has no expectation, expected a `text expected` block after it",
                ),
                None => Ok(None),
            };
        };
        for block in blocks {
            let known = ["policy", "world", "object", "expected"].contains(&block.part.as_str());
            if !known && !block.part.is_empty() {
                let message = format!("`{} {}`, expected {PARTS}", block.language, block.part);
                return wrong(block.line, &message);
            }
            let late = block.line > last.line && !block.part.is_empty();
            if late || (block.part == "expected" && block.line < last.line) {
                return wrong(
                    block.line,
                    "expected exactly one `text expected` block, as the last block of the test",
                );
            }
        }
        let mut asked = Vec::new();
        for block in objects() {
            asked.extend(self.asked(block)?);
        }
        if asked.is_empty() {
            return wrong(
                last.line,
                "test has no object, expected a `yaml object` block before this one",
            );
        }
        let expected = expected::read(&last.text).map_err(|(index, message)| {
            vec![self.sheet.failure(last.place.lines.start + index, message)]
        })?;
        Ok(Some(Test {
            name: section.name.clone(),
            line: section.line,
            scene: self.policed(scene, section.line)?,
            asked,
            expected,
            place: last.place.clone(),
        }))
    }

    /// Adds policies to a fixture that has none: those of the YAML file with the same base name, or
    /// else the default ones.
    fn policed(&self, scene: &Scene, line: usize) -> Result<Scene, Vec<Failure>> {
        if !scene.rules.written.is_empty() {
            return Ok(scene.clone());
        }
        let beside = ["yaml", "yml"].map(|ending| self.sheet.path.with_extension(ending));
        if let Some(path) = beside.iter().find(|path| path.is_file()) {
            let policed = scene.with_rules(&[self.shelf.file(path)?]);
            if !policed.rules.written.is_empty() {
                return Ok(policed);
            }
        }
        self.sheet.policed(scene, self.base, line)
    }

    /// Parses the requests of an `object` block.
    fn asked(&self, block: &Block) -> Result<Vec<Asked>, Vec<Failure>> {
        let wrong = |message: String| vec![self.sheet.failure(block.line, message)];
        let (mut user, mut now) = (User::default(), self.now);
        let mut options = block.options.iter();
        while let Some(option) = options.next() {
            match option.split_once('=') {
                Some(("user", name)) => name.clone_into(&mut user.name),
                Some(("group", name)) => user.groups.push(name.to_owned()),
                _ if option == "at" => {
                    let instant = options.next().map_or("", String::as_str);
                    now = instant.parse().map_err(|_| {
                        let found = format!("at {instant:?}");
                        wrong(format!(
                            "{found}, expected a time such as 2026-11-24T12:00:00Z"
                        ))
                    })?;
                }
                _ => {
                    let expected = "`at TIME`, `user=NAME` or `group=NAME`";
                    return Err(wrong(format!("{option:?}, expected {expected}")));
                }
            }
        }
        let given = self.given(block)?;
        let objects = given.iter().flat_map(|reading| &reading.manifests);
        let asked = objects.map(|manifest| {
            let request = inputs::request(manifest.object.clone(), &user);
            let request = request
                .map_err(|error| vec![self.sheet.failure(manifest.line, format!("{error:#}"))])?;
            Ok(Asked { request, now })
        });
        asked.collect()
    }
}

fn line_of(text: &str, offset: usize) -> usize {
    text.get(..offset).unwrap_or_default().matches('\n').count() + 1
}

/// Splits Markdown into sections: one for the text before the first heading, and one per heading.
fn sections(text: &str) -> Vec<Section> {
    let (mut done, mut section) = (Vec::new(), Section::default());
    let (mut in_heading, mut in_block) = (false, false);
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
    /// Creates a block from its info string and its byte range in `markdown`.
    fn new(info: &str, page: &str, range: Range<usize>) -> Self {
        let line = line_of(page, range.start);
        let written = page.get(range.clone()).unwrap_or_default();
        let count = written.trim_end().lines().count();
        let last = written.trim_end().lines().next_back().unwrap_or_default();
        let last = last.trim_start_matches(['>', ' ', '\t']);
        let closed = count > 1 && (last.starts_with("```") || last.starts_with("~~~"));
        let before = page.get(..range.start).unwrap_or_default();
        let indent = before.rsplit('\n').next().unwrap_or_default();
        // A list marker appears only on the first line of its item.
        let indent = indent.chars().map(|it| if it == '>' { it } else { ' ' });
        let mut words = info.split_whitespace().map(str::to_owned);
        let language = words.next().unwrap_or_default();
        // Info strings of other languages have their own meaning.
        let ours = ["yaml", "text"].contains(&language.as_str());
        let part = words.next().filter(|_| ours).unwrap_or_default();
        Self {
            language,
            part,
            options: words.collect(),
            text: String::new(),
            line,
            place: Place {
                lines: line + 1..line + count - usize::from(closed),
                indent: indent.collect(),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_and_their_blocks_are_found_with_their_lines() {
        let text = "```yaml world\na: 1\n```\n# One `and` two\n\n```text expected\nAllow\n\n```\n\
                    - item\n\n  ```yaml object at x user=y\n  b: 1\n    c\n  ```\n## Next\n~~~text expected\n~~~\n\
                    ````markdown\n```yaml object\n```\n````\n```sh\n";
        let found = sections(text);
        let names: Vec<_> = found
            .iter()
            .map(|it| (it.name.as_str(), it.line, it.level))
            .collect();
        assert_eq!(names, [("", 0, 0), ("One and two", 4, 1), ("Next", 16, 2)]);
        let places = found.iter().flat_map(|section| &section.blocks);
        let places: Vec<_> = places
            .map(|it| {
                (
                    it.part.as_str(),
                    it.place.lines.clone(),
                    it.place.indent.as_str(),
                )
            })
            .collect();
        let expected = [
            ("world", 2..3, ""),
            ("expected", 7..9, ""),
            ("object", 13..15, "  "),
            ("expected", 18..18, ""),
            ("", 20..22, ""),
            ("", 24..24, ""),
        ];
        assert_eq!(places, expected);
        let object = &found[1].blocks[1];
        assert_eq!(object.text, "b: 1\n  c\n");
        assert_eq!(object.options, ["at", "x", "user=y"]);
    }
}
