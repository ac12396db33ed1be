//! Parsers that read the formats as their consumers do: XML as a tree, workflow commands as the
//! GitHub runner does, and Markdown as rendered.

use std::collections::BTreeMap;

use pulldown_cmark::{Event as Part, Options, Parser, Tag, TagEnd};
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion, escape};

/// An XML element.
#[derive(Debug, Default)]
pub(super) struct Element {
    pub(super) name: String,
    pub(super) attributes: BTreeMap<String, String>,
    pub(super) text: String,
    pub(super) children: Vec<Element>,
}

impl Element {
    fn from_start_tag(start: &BytesStart<'_>) -> Self {
        let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
        let attributes = start.attributes().map(|it| {
            let it = it.expect("attribute is well-formed");
            let value = it.normalized_value(XmlVersion::Explicit1_0).unwrap();
            (text(it.key.as_ref()), value.into_owned())
        });
        Self {
            name: text(start.name().as_ref()),
            attributes: attributes.collect(),
            ..Self::default()
        }
    }

    /// Parses an attribute as a number.
    pub(super) fn number(&self, name: &str) -> usize {
        self.attributes[name].parse().unwrap()
    }

    /// Returns all elements with this name, among this element and its descendants.
    pub(super) fn all(&self, name: &str) -> Vec<&Element> {
        let own = Some(self).filter(|it| it.name == name);
        let descendants = self.children.iter().flat_map(|it| it.all(name));
        own.into_iter().chain(descendants).collect()
    }
}

/// Parses a document and returns its root. Asserts that every character is legal in XML.
pub(super) fn xml(text: &str) -> Element {
    let legal = |c: char| {
        matches!(c, '\t' | '\n' | '\r' | ' '..='\u{d7ff}' | '\u{e000}'..='\u{fffd}')
            || c > '\u{ffff}'
    };
    assert!(text.chars().all(legal), "{text}");
    let mut reader = Reader::from_str(text);
    let mut open = vec![Element::default()];
    loop {
        let event = reader.read_event().unwrap_or_else(|error| panic!("{error}:\n{text}"));
        let current = open.last_mut().expect("an element is open");
        if let Event::Start(start) = &event {
            open.push(Element::from_start_tag(start));
        } else if let Event::Empty(start) = &event {
            current.children.push(Element::from_start_tag(start));
        } else if let Event::Text(part) = &event {
            current.text.push_str(&part.decode().unwrap());
        } else if let Event::GeneralRef(reference) = &event {
            let reference = format!("&{};", reference.decode().unwrap());
            current.text.push_str(&escape::unescape(&reference).unwrap());
        } else if let Event::End(_) = &event {
            let done = open.pop().expect("an element is open");
            open.last_mut().expect("element has a parent").children.push(done);
        } else if event == Event::Eof {
            break;
        }
    }
    assert_eq!(open.len(), 1, "unclosed element in:\n{text}");
    open.remove(0).children.remove(0)
}

/// A GitHub Actions workflow command.
#[derive(Debug, PartialEq)]
pub(super) struct WorkflowCommand {
    pub(super) name: String,
    pub(super) properties: BTreeMap<String, String>,
    pub(super) data: String,
}

/// Parses the workflow command in a log line, as the runner does.
pub(super) fn command(line: &str) -> Option<WorkflowCommand> {
    // The runner recognizes the legacy `##[` syntax anywhere in a line.
    assert!(line.trim_start().starts_with("::") || !line.contains("##["), "{line}");
    let (head, data) = line.trim_start().strip_prefix("::")?.split_once("::")?;
    let (name, properties) = head.split_once(' ').unwrap_or((head, ""));
    let properties = properties.split(',').filter(|it| !it.is_empty());
    let properties = properties.map(|it| {
        let (key, value) = it.split_once('=').expect("property is `key=value`");
        let value = value.replace("%3A", ":").replace("%2C", ",");
        (key.to_owned(), unescape_workflow_command(&value))
    });
    Some(WorkflowCommand {
        name: name.to_owned(),
        properties: properties.collect(),
        data: unescape_workflow_command(data),
    })
}

fn unescape_workflow_command(text: &str) -> String {
    let text = text.replace("%0D", "\r").replace("%0A", "\n");
    text.replace("%25", "%")
}

/// Rendered content of a Markdown comment.
#[derive(Debug, Default)]
pub(super) struct RenderedMarkdown {
    /// Cells of each table row, including header rows.
    pub(super) rows: Vec<Vec<String>>,
    /// Code blocks.
    pub(super) blocks: Vec<String>,
    /// HTML tags, without the text between them.
    pub(super) tags: Vec<String>,
    /// Link destinations.
    pub(super) links: Vec<String>,
    /// All other text.
    pub(super) text: String,
}

pub(super) fn markdown(text: &str) -> RenderedMarkdown {
    let mut rendered = RenderedMarkdown::default();
    let mut in_cell = false;
    let mut in_block = false;
    for part in Parser::new_ext(text, Options::ENABLE_TABLES) {
        match &part {
            Part::Start(Tag::TableHead | Tag::TableRow) => rendered.rows.push(Vec::new()),
            Part::Start(Tag::TableCell) => {
                in_cell = true;
                rendered.rows.last_mut().expect("cell is inside a row").push(String::new());
            }
            Part::End(TagEnd::TableCell) => in_cell = false,
            Part::Start(Tag::CodeBlock(_)) => {
                in_block = true;
                rendered.blocks.push(String::new());
            }
            Part::End(TagEnd::CodeBlock) => in_block = false,
            Part::Start(Tag::Link { dest_url, .. }) => rendered.links.push(dest_url.to_string()),
            Part::Html(html) | Part::InlineHtml(html) => rendered.add_html(html),
            Part::Text(text) | Part::Code(text) => {
                let cell = rendered.rows.last_mut().and_then(|row| row.last_mut());
                let target = match (in_cell, in_block) {
                    (true, _) => cell.expect("a cell is open"),
                    (false, true) => rendered.blocks.last_mut().expect("a code block is open"),
                    (false, false) => &mut rendered.text,
                };
                target.push_str(text);
            }
            Part::Start(_)
            | Part::End(_)
            | Part::InlineMath(_)
            | Part::DisplayMath(_)
            | Part::FootnoteReference(_)
            | Part::SoftBreak
            | Part::HardBreak
            | Part::Rule
            | Part::TaskListMarker(_) => {}
        }
    }
    rendered
}

impl RenderedMarkdown {
    /// Splits HTML into tags and text, and decodes character references in the text.
    fn add_html(&mut self, html: &str) {
        for part in html.split('<') {
            let (tag, text) = part.split_once('>').unwrap_or(("", part));
            if !tag.is_empty() {
                self.tags.push(tag.to_owned());
            }
            self.text.push_str(&escape::unescape(text).expect("character references are valid"));
        }
    }
}
