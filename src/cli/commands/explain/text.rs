//! Renders explanations for a terminal.

use std::fmt::Write as _;

use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::Entry;
use crate::cli::terminal::columns::columns;

const WIDTH: usize = 100;

/// Turns Markdown into wrapped lines. Code keeps its backticks, and stays on one line so that it can be copied.
#[derive(Default)]
struct PlainText {
    output: String,
    /// The words of the open paragraph or item. The last one may still grow.
    words: Vec<String>,
    /// The marker of the open item, until its first line is written.
    marker: Option<String>,
    /// For each open list, the number of its next item if it is ordered.
    lists: Vec<Option<u64>>,
    is_in_code_block: bool,
}

impl PlainText {
    fn of(markdown: &str) -> String {
        let mut text = Self::default();
        for event in Parser::new(markdown) {
            text.add(&event);
        }
        text.flush();
        text.output.trim().to_owned()
    }

    fn add(&mut self, event: &Event<'_>) {
        if let Event::Text(text) = event {
            if self.is_in_code_block {
                for line in text.lines() {
                    let _ = writeln!(self.output, "{}", format!("    {line}").trim_end());
                }
            } else {
                self.add_words(text);
            }
        } else if let Event::Code(code) = event {
            self.extend_word(&format!("`{code}`"));
        } else if matches!(event, Event::SoftBreak | Event::HardBreak) {
            self.add_words(" ");
        } else if let Event::Start(tag) = event {
            self.start(tag);
        } else if let Event::End(tag) = event {
            self.end(*tag);
        }
    }

    fn start(&mut self, tag: &Tag<'_>) {
        if let Tag::List(first) = tag {
            self.flush();
            self.lists.push(*first);
        } else if *tag == Tag::Item {
            self.marker = Some(match self.lists.last_mut() {
                Some(Some(number)) => format!("{}.", std::mem::replace(number, *number + 1)),
                Some(None) | None => "-".to_owned(),
            });
        } else if matches!(tag, Tag::CodeBlock(_)) {
            self.flush();
            self.is_in_code_block = true;
        }
    }

    fn end(&mut self, tag: TagEnd) {
        if matches!(tag, TagEnd::Heading(_)) {
            self.extend_word(":");
        } else if matches!(tag, TagEnd::List(_)) {
            self.lists.pop();
        } else if !matches!(tag, TagEnd::Paragraph | TagEnd::Item | TagEnd::CodeBlock) {
            return;
        }
        self.is_in_code_block = false;
        self.flush();
        if self.lists.is_empty() && !matches!(tag, TagEnd::Heading(_)) {
            self.output.push('\n');
        }
    }

    fn add_words(&mut self, text: &str) {
        let mut parts = text.split(' ');
        self.extend_word(parts.next().unwrap_or_default());
        self.words.extend(parts.map(str::to_owned));
    }

    fn extend_word(&mut self, text: &str) {
        match self.words.last_mut() {
            Some(word) => word.push_str(text),
            None => self.words.push(text.to_owned()),
        }
    }

    fn flush(&mut self) {
        let words = std::mem::take(&mut self.words);
        let indent = 3 * self.lists.len();
        let mut lines: Vec<String> = Vec::new();
        for word in words.into_iter().filter(|word| !word.is_empty()) {
            match lines.last_mut() {
                Some(line) if indent + line.len() + word.len() < WIDTH => {
                    line.push(' ');
                    line.push_str(&word);
                }
                Some(_) | None => lines.push(word),
            }
        }
        for line in lines {
            let marker = self.marker.take().map(|marker| marker + " ").unwrap_or_default();
            let _ = writeln!(self.output, "{marker:>indent$}{line}");
        }
    }
}

pub(super) fn render(entry: &Entry) -> String {
    let Entry { name, topic, text, page, .. } = entry;
    format!("{name} is {}.\n\n{}\n\nIn the manual: {page}\n", topic.noun, PlainText::of(text))
}

/// Lists names, each with the first sentence of its explanation.
pub(super) fn list(entries: &[Entry]) -> String {
    let row = |entry: &Entry| {
        let text = PlainText::of(entry.text.split("\n\n").next().unwrap_or_default());
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        [entry.name.clone(), text.split_inclusive(". ").next().unwrap_or_default().to_owned()]
    };
    columns(&entries.iter().map(row).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_and_code_keep_their_shape_and_links_become_their_labels() {
        let markdown =
            "See [the *page*](a.md)\nand `a b`.\n\n## Steps\n\n1. One\n2. Two\n\n```sh\nls\n```\n";
        let expected = "See the page and `a b`.\n\nSteps:\n1. One\n2. Two\n\n    ls";
        assert_eq!(PlainText::of(markdown), expected);
    }

    #[test]
    fn long_item_is_wrapped_without_breaking_a_command() {
        let words = "word ".repeat(18);
        let text = PlainText::of(&format!("1. {words}`firebreak stop --all`"));
        assert_eq!(text, format!("1. {}\n   `firebreak stop --all`", words.trim_end()));
    }
}
