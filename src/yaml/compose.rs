//! Builds values from parser events. This is the only module that uses the YAML parser.
//!
//! There is no recursion, and the cost of a document is bounded: nesting by [`MAX_DEPTH`], and
//! alias expansion by [`MAX_ALIAS_EXPANSION`].

use std::borrow::Cow;
use std::collections::BTreeMap;

use granit_parser::{
    Event, Marker, Parser, ScalarStyle, ScanError, Scanner, Span, StrInput, Tag, TokenType,
};
use serde_json::Value;

use super::node::{Node, OpenCollection, Size};
use super::position::Position;
use super::scalar::{self, ScalarType};
use super::{MAX_DEPTH, SyntaxError, explain};

/// Maximum amount of data that anchors and aliases may copy in one document.
const MAX_ALIAS_EXPANSION: Size = Size {
    nodes: 100_000,
    bytes: 8 << 20,
};

/// Start of the error that the parser returns for a long run of comments that could belong to more
/// than one node. [`compose`] then parses the text again without its comments.
const TOO_MANY_COMMENTS: &str = "too many consecutive comments";

const YAML_TAGS: &str = "tag:yaml.org,2002:";

/// Parses the documents in `text`, which starts at line `first_line` of its file.
pub(super) fn compose(text: &str, first_line: usize) -> Result<Vec<Node>, SyntaxError> {
    match Composer::new(first_line).run(text) {
        Err(error) if error.message.starts_with(TOO_MANY_COMMENTS) => {
            Composer::new(first_line).run(&without_comments(text))
        }
        outcome => outcome,
    }
}

/// Replaces comments with spaces, preserving lines and columns.
fn without_comments(text: &str) -> String {
    let mut blank = text.to_owned();
    let mut scanner = Scanner::new(StrInput::new(text));
    while let Ok(Some(token)) = scanner.next_token() {
        if let TokenType::Comment(_) = token.1
            && let Some(range) = token.0.byte_range()
            && let Some(comment) = text.get(range.clone())
        {
            // Columns after a comment are never used, so one space per byte is fine.
            blank.replace_range(range, &" ".repeat(comment.len()));
        }
    }
    blank
}

struct Composer {
    first_line: usize,
    open: Vec<OpenCollection>,
    anchors: BTreeMap<usize, Node>,
    copy_budget: Size,
    documents: Vec<Node>,
}

impl Composer {
    fn new(first_line: usize) -> Self {
        Self {
            first_line,
            open: Vec::new(),
            anchors: BTreeMap::new(),
            copy_budget: MAX_ALIAS_EXPANSION,
            documents: Vec::new(),
        }
    }

    fn run(mut self, text: &str) -> Result<Vec<Node>, SyntaxError> {
        let mut parser = Parser::new_from_str(text);
        while let Some(next) = parser.next_event() {
            let (event, span) = next.map_err(|error| self.syntax_error(&error))?;
            self.on_event(event, span)?;
        }
        Ok(self.documents)
    }

    fn syntax_error(&self, error: &ScanError) -> SyntaxError {
        self.position(*error.marker()).error(explain(error.info()))
    }

    fn position(&self, marker: Marker) -> Position {
        Position {
            line: self
                .first_line
                .saturating_add(marker.line())
                .saturating_sub(1),
            column: marker.col().saturating_add(1),
        }
    }

    fn on_event(&mut self, event: Event<'_>, span: Span) -> Result<(), SyntaxError> {
        let position = self.position(span.start);
        match event {
            Event::Scalar(text, style, anchor, tag) => {
                let notation = Notation { style, anchor, tag };
                self.scalar(&text, &notation, position)
            }
            Event::SequenceStart(_, anchor, _) => {
                self.open(OpenCollection::list(position, anchor), position)
            }
            Event::MappingStart(_, anchor, _) => {
                self.open(OpenCollection::map(position, anchor), position)
            }
            Event::SequenceEnd | Event::MappingEnd => match self.open.pop() {
                Some(open) => self.add_node(open.anchor, open.close()),
                None => Ok(()),
            },
            Event::Alias(anchor) => self.alias(anchor, position),
            Event::DocumentStart(..) => {
                self.anchors.clear();
                self.copy_budget = MAX_ALIAS_EXPANSION;
                Ok(())
            }
            Event::Nothing
            | Event::StreamStart
            | Event::StreamEnd
            | Event::DocumentEnd
            | Event::Comment(..) => Ok(()),
        }
    }

    fn open(&mut self, open: OpenCollection, position: Position) -> Result<(), SyntaxError> {
        self.check_depth(1, position)?;
        self.open.push(open);
        Ok(())
    }

    fn check_depth(&self, extra_depth: usize, position: Position) -> Result<(), SyntaxError> {
        if self.open.len().saturating_add(extra_depth) > MAX_DEPTH {
            return Err(position.error(format!("nested more than {MAX_DEPTH} levels deep")));
        }
        Ok(())
    }

    fn scalar(
        &mut self,
        text: &str,
        notation: &Notation<'_>,
        position: Position,
    ) -> Result<(), SyntaxError> {
        if notation.is_merge(text)
            && self
                .open
                .last_mut()
                .is_some_and(OpenCollection::take_merge_key)
        {
            return Ok(());
        }
        let value = notation
            .resolve(text)
            .map_err(|error| position.error(error.0))?;
        self.add_node(
            notation.anchor,
            Node::scalar(value, Size::of_text(text), position),
        )
    }

    fn alias(&mut self, anchor: usize, position: Position) -> Result<(), SyntaxError> {
        let Some(target) = self.anchors.get(&anchor) else {
            return Err(position.error("alias refers to a value that contains the alias"));
        };
        let (size, height) = (target.size, target.height);
        self.check_depth(height, position)?;
        self.charge(size, position)?;
        let Some(mut copy) = self.anchors.get(&anchor).cloned() else {
            return Ok(());
        };
        copy.positions = copy.positions.moved_to(position);
        self.add_node(0, copy)
    }

    /// Deducts the cost of a copy from the budget before the copy is made.
    fn charge(&mut self, cost: Size, position: Position) -> Result<(), SyntaxError> {
        self.copy_budget = self.copy_budget.checked_sub(cost).ok_or_else(|| {
            position.error(format!(
                "aliases copy more than {} values or {} MiB of text in this document",
                MAX_ALIAS_EXPANSION.nodes,
                MAX_ALIAS_EXPANSION.bytes >> 20
            ))
        })?;
        Ok(())
    }

    /// Adds a finished value to the enclosing collection, or to the finished documents.
    fn add_node(&mut self, anchor: usize, node: Node) -> Result<(), SyntaxError> {
        if anchor != 0 {
            self.charge(node.size, node.positions.start())?;
            self.anchors.insert(anchor, node.clone());
        }
        if let Some(open) = self.open.last_mut() {
            return open.push(node);
        }
        self.documents.push(node);
        Ok(())
    }
}

/// Style and tag of a scalar, which determine its meaning.
struct Notation<'a> {
    style: ScalarStyle,
    /// Anchor ID, or 0 for none.
    anchor: usize,
    tag: Option<Cow<'a, Tag>>,
}

impl Notation<'_> {
    /// Whether the scalar is a merge key. kubectl also treats a quoted `<<` as one if it has the
    /// tag `!!merge` or the non-specific tag `!`.
    fn is_merge(&self, text: &str) -> bool {
        let tagged = |tag: &Tag| {
            let non_specific = tag.original_handle.is_empty() && tag.suffix == "!";
            non_specific || tag.suffix_in_namespace(YAML_TAGS).as_deref() == Some("merge")
        };
        let plain = self.style == ScalarStyle::Plain;
        text == "<<" && self.tag.as_deref().map_or(plain, tagged)
    }

    fn resolve(&self, text: &str) -> Result<Value, scalar::ScalarError> {
        let Some(tag) = &self.tag else {
            return match self.style {
                ScalarStyle::Plain => scalar::plain(text),
                ScalarStyle::SingleQuoted
                | ScalarStyle::DoubleQuoted
                | ScalarStyle::Literal
                | ScalarStyle::Folded => Ok(Value::from(text)),
            };
        };
        match tag.suffix_in_namespace(YAML_TAGS).as_deref() {
            Some("binary") => Err(scalar::ScalarError(
                "unsupported tag !!binary, expected a plain string".to_owned(),
            )),
            Some(name) => scalar::tagged(ScalarType::of_tag(name), text),
            None => Ok(Value::from(text)),
        }
    }
}
