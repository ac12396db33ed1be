//! Builds values from parser events.
//!
//! There is no recursion, and the cost of a document is bounded: nesting by [`MAX_DEPTH`], and
//! alias expansion by [`MAX_ALIAS_EXPANSION`].

use std::borrow::Cow;
use std::collections::BTreeMap;

use granit_parser::{
    Event, Marker, Options, Parser, ScalarStyle, ScanError, Scanner, Span, StrInput, Tag, TokenType,
};
use serde_json::Value;

use super::node::{Node, OpenCollection, Size};
use super::position::Position;
use super::repair;
use super::scalar::{self, ScalarType};
use super::{DuplicateKey, MAX_DEPTH, ParsedDocument, SyntaxError, explain};

/// Maximum amount of data that anchors and aliases may copy in one document.
const MAX_ALIAS_EXPANSION: Size = Size { nodes: 100_000, bytes: 8 << 20 };

const YAML_TAGS: &str = "tag:yaml.org,2002:";

/// Parses the documents in `text`, which starts at line `first_line` of its file.
pub(super) fn compose(
    text: &str,
    first_line: usize,
    repair_budget: usize,
) -> Result<Vec<ParsedDocument>, SyntaxError> {
    let error = match Composer::new(first_line, false).run(text) {
        Ok(documents) => return Ok(documents),
        Err(error) => error,
    };

    match repair::repair(text, repair_budget) {
        Some(repaired) => Composer::new(first_line, true).run(&repaired),
        None => Err(error),
    }
}

/// Creates a parser that skips comments.
pub(super) fn parser(text: &str) -> Parser<'_, StrInput<'_>> {
    Parser::new_from_str_with_options(text, options())
}

fn options() -> Options {
    let mut options = Options::default();
    options.set_emit_comments(false);
    options
}

struct Composer {
    first_line: usize,
    /// Whether the text contains the stand-ins of a repair.
    is_repaired: bool,
    duplicates: Vec<DuplicateKey>,
    open: Vec<OpenCollection>,
    anchors: BTreeMap<usize, Node>,
    copy_budget: Size,
    documents: Vec<ParsedDocument>,
}

impl Composer {
    fn new(first_line: usize, is_repaired: bool) -> Self {
        Self {
            first_line,
            is_repaired,
            duplicates: Vec::new(),
            open: Vec::new(),
            anchors: BTreeMap::new(),
            copy_budget: MAX_ALIAS_EXPANSION,
            documents: Vec::new(),
        }
    }

    fn run(mut self, text: &str) -> Result<Vec<ParsedDocument>, SyntaxError> {
        for next in parser(text) {
            let (event, span) = next.map_err(|error| self.syntax_error(&error))?;
            self.on_event(event, span)?;
        }
        if text.contains('&') {
            self.reject_ambiguous_anchors(text)?;
        }
        Ok(self.documents)
    }

    /// Rejects an anchor such as `&a:b`. kubectl ends its name early, and reads `:b` as content.
    fn reject_ambiguous_anchors(&self, text: &str) -> Result<(), SyntaxError> {
        let tokens = Scanner::with_options(StrInput::new(text), options());
        for token in tokens.map_while(Result::ok) {
            if let TokenType::Anchor(name) = token.token_type()
                && name.contains([':', '?'])
            {
                let message =
                    "':' or '?' in the name of an anchor, expected letters, digits, - and _";
                return Err(self.position(token.span().start).error(message));
            }
        }
        Ok(())
    }

    fn syntax_error(&self, error: &ScanError) -> SyntaxError {
        self.position(*error.marker()).error(explain(&error.info()))
    }

    fn position(&self, marker: Marker) -> Position {
        Position {
            line: self.first_line.saturating_add(marker.line()).saturating_sub(1),
            column: marker.col().saturating_add(1),
        }
    }

    #[allow(clippy::wildcard_enum_match_arm, reason = "the other events carry no content")]
    fn on_event(&mut self, event: Event<'_>, span: Span) -> Result<(), SyntaxError> {
        let position = self.position(span.start);
        match event {
            Event::Scalar(text, style, anchor, tag) => {
                let notation = Notation { style, anchor, tag };
                if self.is_repaired {
                    return self.scalar(&repair::restore(&text), &notation, position);
                }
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
            _ => Ok(()),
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
            && self.open.last_mut().is_some_and(OpenCollection::take_merge_key)
        {
            return Ok(());
        }
        let value = notation.resolve(text).map_err(|error| position.error(error.0))?;
        self.add_node(notation.anchor, Node::scalar(value, Size::of_text(text), position))
    }

    fn alias(&mut self, anchor: usize, position: Position) -> Result<(), SyntaxError> {
        let Some(target) = self.anchors.get(&anchor) else {
            return Err(position.error("alias refers to a value that contains the alias"));
        };
        let size = target.size;
        let height = target.height;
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
            return open.push(node, &mut self.duplicates);
        }
        self.documents.push(ParsedDocument {
            document: node.into(),
            duplicates: std::mem::take(&mut self.duplicates),
        });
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
            let non_specific = tag.original_handle().is_empty() && tag.suffix() == "!";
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
            Some("binary") => scalar::binary(text),
            Some(name) => scalar::tagged(ScalarType::of_tag(name), text),
            None => Ok(Value::from(text)),
        }
    }
}
