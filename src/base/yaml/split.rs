//! Splits input into documents before parsing, so that an error in one does not affect the others.

use super::SyntaxError;
use super::position::Position;

/// Line breaks for kubectl, and plain text for the parser.
const UNICODE_BREAKS: [char; 3] = ['\u{85}', '\u{2028}', '\u{2029}'];

/// Source text of one document, or occasionally of several.
pub(super) struct Chunk<'t> {
    pub(super) text: &'t str,
    /// Line of the file on which it starts, counted from 1.
    pub(super) first_line: usize,
}

/// Classification of a line for splitting.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineKind {
    /// `---`, optionally with a comment. Ends one document, and the next starts on the following
    /// line.
    Separator,
    /// `--- text`. A document starts on this line.
    Opening,
    /// A blank line or a comment, which does not make a document non-empty.
    Blank,
    /// `%YAML 1.1`. Belongs to the next document.
    Directive,
    Content,
}

/// Whether `text` is blank or only a comment. For kubectl, every kind of line break ends a comment.
fn is_blank_or_comment(text: &str) -> bool {
    let text = text.trim();
    let is_break = |char| char == '\r' || UNICODE_BREAKS.contains(&char);
    text.is_empty() || (text.starts_with('#') && !text.contains(is_break))
}

impl LineKind {
    fn of(line: &str) -> Self {
        if let Some(rest) = line.strip_prefix("---") {
            if is_blank_or_comment(rest) {
                return Self::Separator;
            }
            if rest.starts_with([' ', '\t']) {
                return Self::Opening;
            }
        }
        if is_blank_or_comment(line) {
            Self::Blank
        } else if line.starts_with('%') {
            Self::Directive
        } else {
            Self::Content
        }
    }
}

/// Splits `text` into documents, dropping byte order marks and empty documents.
pub(super) fn chunks(text: &str) -> Vec<Chunk<'_>> {
    let mut splitter = Splitter {
        text,
        from: 0,
        first_line: 1,
        directives: false,
        content: false,
        chunks: Vec::new(),
    };
    let mut at = 0;
    for (index, line) in text.split_inclusive('\n').enumerate() {
        let without_bom = line.strip_prefix('\u{feff}').filter(|_| at == splitter.from);
        let next = at + line.len();
        splitter.push_line(LineKind::of(without_bom.unwrap_or(line)), at..next, index + 1);
        at = next;
    }
    splitter.cut(at);
    splitter.chunks
}

struct Splitter<'t> {
    text: &'t str,
    /// Byte offset at which the current document starts.
    from: usize,
    first_line: usize,
    /// Whether the current document has directives, and whether it has other content.
    directives: bool,
    content: bool,
    chunks: Vec<Chunk<'t>>,
}

impl Splitter<'_> {
    fn push_line(&mut self, line: LineKind, bytes: std::ops::Range<usize>, number: usize) {
        let next_start = match line {
            // After directives, the separator starts their document instead of ending it.
            LineKind::Separator | LineKind::Opening if self.directives && !self.content => None,
            LineKind::Separator => Some((bytes.end, number + 1)),
            LineKind::Opening => Some((bytes.start, number)),
            LineKind::Blank | LineKind::Directive | LineKind::Content => None,
        };
        if let Some((from, first_line)) = next_start {
            self.cut(bytes.start);
            (self.from, self.first_line) = (from, first_line);
            (self.directives, self.content) = (false, false);
        }
        match line {
            LineKind::Opening | LineKind::Content => self.content = true,
            LineKind::Separator => self.content |= self.directives,
            LineKind::Directive if !self.content => self.directives = true,
            LineKind::Directive | LineKind::Blank => {}
        }
    }

    fn cut(&mut self, to: usize) {
        if let Some(text) = self.text.get(self.from..to)
            && (self.content || self.directives)
        {
            self.chunks.push(Chunk {
                text: text.trim_start_matches('\u{feff}'),
                first_line: self.first_line,
            });
        }
    }
}

impl Chunk<'_> {
    /// Returns the position at which the chunk starts.
    pub(super) fn start(&self) -> Position {
        Position { line: self.first_line, column: 1 }
    }

    /// Returns the position `lines` lines into the chunk, just after the prefix `before`.
    fn position(&self, lines: usize, before: &str) -> Position {
        Position {
            line: self.first_line.saturating_add(lines),
            column: before.chars().count().saturating_add(1),
        }
    }

    /// Rejects the characters that YAML forbids, and those at which kubectl and the parser could read
    /// different manifests: Unicode line breaks, and a byte order mark inside a document.
    pub(super) fn check_characters(&self) -> Result<(), SyntaxError> {
        // Most documents are ASCII. Without an early exit, this loop is vectorized.
        let is_printable_ascii = |byte: u8| matches!(byte, b' '..=b'~' | b'\t' | b'\n' | b'\r');
        if self.text.bytes().fold(true, |all, byte| all & is_printable_ascii(byte)) {
            return Ok(());
        }

        let is_forbidden = |char: char| match char {
            '\t' | '\n' | '\r' => false,
            '\u{feff}' => true,
            _ => char.is_control() || UNICODE_BREAKS.contains(&char),
        };
        match self.text.find(is_forbidden) {
            Some(at) => Err(self.character_error(at)),
            None => Ok(()),
        }
    }

    /// Returns the error for the character at byte offset `at`.
    fn character_error(&self, at: usize) -> SyntaxError {
        let (before, after) = self.text.split_at(at);
        let line = before.rsplit('\n').next().unwrap_or_default();
        let found = after.chars().next().map_or(0, u32::from);
        let position = self.position(before.matches('\n').count(), line);
        position.error(format!(
            "character U+{found:04X} is not allowed, expected the escape \"\\u{found:04X}\" in double quotes"
        ))
    }

    /// Returns an error for the first template placeholder at the start of a value or line, which
    /// is the likely cause of a parse failure.
    pub(super) fn placeholder_error(&self) -> Option<SyntaxError> {
        self.text.lines().enumerate().find_map(|(index, line)| {
            let at = line.find("{{")?;
            let (before, found) = line.split_at(at);
            let starts_value =
                before.trim().is_empty() || before.trim_end().ends_with([':', '-', '[']);
            let position = self.position(index, before);
            let found: String = found.trim_end().chars().take(60).collect();
            starts_value.then(|| {
                position.error(format!(
                    "template placeholder {found:?}, expected a value: render the chart with \
                     `helm template` first"
                ))
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(text: &str) -> Vec<(usize, &str)> {
        let pair = |chunk: Chunk<'static>| (chunk.first_line, chunk.text);
        let text: &'static str = Box::leak(text.to_owned().into_boxed_str());
        chunks(text).into_iter().map(pair).collect()
    }

    #[test]
    fn separators_split_documents() {
        let text = "\u{feff}# a\n---\na: 1\n--- # b\n\n---\r\nb: 2\r\n---x: 3\n--- {c: 4}\n";
        assert_eq!(cut(text), [(3, "a: 1\n"), (7, "b: 2\r\n---x: 3\n"), (9, "--- {c: 4}\n")]);
    }

    #[test]
    fn directives_stay_with_their_document() {
        let text = "a: 1\n---\n%YAML 1.1\n# c\n---\nb: 2\n---\nc: 3\n";
        assert_eq!(cut(text), [(1, "a: 1\n"), (3, "%YAML 1.1\n# c\n---\nb: 2\n"), (8, "c: 3\n")]);
    }
}
