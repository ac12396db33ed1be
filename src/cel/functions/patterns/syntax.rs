//! Translates the syntax of Go's `regexp` into an equivalent pattern for the `regex` crate.
//!
//! Nothing is passed through verbatim. Each element is parsed by Go's rules and emitted in an
//! unambiguous form, so unknown syntax is rejected instead of being misinterpreted. Go accepts
//! three things that this module does not: a repetition of a repetition across flags (`a*(?i)*`),
//! surrogate code points (`\x{D800}`), and Unicode class names that only some Go versions support.

use std::borrow::Cow;

use super::class;

/// A pattern in the syntax of the `regex` crate.
#[derive(Debug)]
pub(super) struct Rewritten {
    pub(super) text: String,
    /// Length in characters with repetitions expanded.
    pub(super) weight: usize,
}

/// Reason why a pattern is invalid.
pub(super) type SyntaxError = String;

/// Maximum repetition count, including the product of nested repetitions.
const MAX_REPEAT: usize = 1000;

/// Zero-width assertions, by escape letter.
const ASSERTIONS: &[(&str, &str)] =
    &[("A", r"\A"), ("z", r"\z"), ("b", r"(?-u:\b)"), ("B", r"(?-u:\B)")];

/// Rewrites a pattern.
pub(super) fn rewrite(pattern: &str) -> Result<Rewritten, SyntaxError> {
    let mut rewriter = Rewriter::new(pattern);
    while let Some(c) = rewriter.input.next() {
        rewriter.element(c)?;
    }
    match rewriter.outer.as_slice() {
        [] => Ok(Rewritten { text: rewriter.out, weight: rewriter.group.weight }),
        _ => Err("missing closing `)`".into()),
    }
}

/// The unparsed remainder of a pattern.
pub(super) struct Input<'t> {
    pub(super) rest: &'t str,
}

impl Input<'_> {
    pub(super) fn next(&mut self) -> Option<char> {
        let mut chars = self.rest.chars();
        let c = chars.next();
        self.rest = chars.as_str();
        c
    }

    /// Consumes `prefix` if it is present.
    pub(super) fn take(&mut self, prefix: &str) -> bool {
        let rest = self.rest.strip_prefix(prefix);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }
}

impl<'t> Input<'t> {
    /// Consumes up to and including `mark`, and returns the text before it.
    pub(super) fn take_until(&mut self, mark: &str) -> Option<&'t str> {
        let (before, after) = self.rest.split_once(mark)?;
        self.rest = after;
        Some(before)
    }
}

/// Flags set by `(?i)` and similar groups.
#[derive(Debug, Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
struct Flags {
    /// `i`: case-insensitive.
    ignore_case: bool,
    /// `m`: `^` and `$` match at line boundaries.
    multi_line: bool,
    /// `s`: `.` matches a newline.
    dot_all: bool,
    /// `U`: repetitions are non-greedy by default.
    lazy: bool,
}

impl Flags {
    fn set(&mut self, letter: char, enable: bool) -> bool {
        let flag = match letter {
            'i' => &mut self.ignore_case,
            'm' => &mut self.multi_line,
            's' => &mut self.dot_all,
            'U' => &mut self.lazy,
            _ => return false,
        };
        *flag = enable;
        true
    }
}

/// The group being parsed.
#[derive(Default)]
struct Group {
    /// Flags to restore when the group closes.
    outer_flags: Flags,
    weight: usize,
    /// Largest product of nested repetition counts in the group.
    repeats: usize,
    /// The atom that a following repetition operator would apply to.
    last: Option<Atom>,
}

/// An element that can be repeated.
struct Atom {
    weight: usize,
    repeats: usize,
    /// Whether a repetition has already been applied to it.
    repeated: bool,
}

struct Rewriter<'t> {
    input: Input<'t>,
    out: String,
    flags: Flags,
    group: Group,
    outer: Vec<Group>,
}

impl<'t> Rewriter<'t> {
    fn new(pattern: &'t str) -> Self {
        Self {
            input: Input { rest: pattern },
            out: String::with_capacity(pattern.len()),
            flags: Flags::default(),
            group: Group::default(),
            outer: Vec::new(),
        }
    }

    /// Parses one element that starts with `c`.
    fn element(&mut self, c: char) -> Result<(), SyntaxError> {
        match c {
            '(' => return self.open(),
            ')' => return self.close(),
            '*' => return self.repeat(0, None, "*"),
            '+' => return self.repeat(1, None, "+"),
            '?' => return self.repeat(0, Some(1), "?"),
            '{' => return self.counted_repeat(),
            '\\' => return self.escaped(),
            '[' => {
                let (class, weight) = class::bracketed(&mut self.input)?;
                self.class_atom(&class, weight);
            }
            '|' => {
                self.out.push('|');
                self.group.last = None;
            }
            '^' => self.atom(if self.flags.multi_line { "(?m:^)" } else { r"\A" }, 1),
            '$' => self.atom(if self.flags.multi_line { "(?m:$)" } else { r"\z" }, 1),
            '.' => self.atom(if self.flags.dot_all { "(?s:.)" } else { r"[^\n]" }, 1),
            c => self.character(c),
        }
        Ok(())
    }

    /// Emits an atom.
    fn atom(&mut self, text: &str, weight: usize) {
        self.out.push_str("(?:");
        self.out.push_str(text);
        self.out.push(')');
        self.push(weight, 1);
    }

    /// Emits a class, case-insensitively if the `i` flag is set.
    fn class_atom(&mut self, class: &str, weight: usize) {
        let class = if self.flags.ignore_case {
            Cow::Owned(format!("(?i:{class})"))
        } else {
            Cow::Borrowed(class)
        };
        self.atom(&class, weight);
    }

    fn character(&mut self, c: char) {
        let text = class::character(c);
        if self.flags.ignore_case {
            return self.class_atom(&text, 1);
        }
        self.out.push_str(&text);
        self.push(1, 1);
    }

    fn push(&mut self, weight: usize, repeats: usize) {
        self.group.weight = self.group.weight.saturating_add(weight);
        self.group.repeats = self.group.repeats.max(repeats);
        self.group.last = Some(Atom { weight, repeats, repeated: false });
    }

    /// Parses what follows `(`.
    fn open(&mut self) -> Result<(), SyntaxError> {
        let outer_flags = self.flags;
        if self.input.take("?") && !self.group_name()? && !self.parse_flags()? {
            return Ok(());
        }
        self.out.push_str("(?:");
        let inner = Group { outer_flags, ..Group::default() };
        self.outer.push(std::mem::replace(&mut self.group, inner));
        Ok(())
    }

    /// Parses a group name, and returns whether there was one.
    fn group_name(&mut self) -> Result<bool, SyntaxError> {
        if !self.input.take("P<") && !self.input.take("<") {
            return Ok(false);
        }
        let name = self.input.take_until(">").unwrap_or_default();
        let letter = |c: char| c == '_' || c.is_ascii_alphanumeric();
        if name.is_empty() || !name.chars().all(letter) {
            return Err(
                "invalid group name; expected letters, digits and `_` between `<` and `>`".into()
            );
        }
        Ok(true)
    }

    /// Parses flags, as in `(?i)` and `(?s-m:`. Returns whether they open a group.
    fn parse_flags(&mut self) -> Result<bool, SyntaxError> {
        let mut flags = self.flags;
        let mut enable = true;
        let mut can_close = true;
        while let Some(c) = self.input.next() {
            match c {
                ':' | ')' if can_close => {
                    self.flags = flags;
                    return Ok(c == ':');
                }
                '-' if enable => (enable, can_close) = (false, false),
                c if flags.set(c, enable) => can_close = true,
                _ => break,
            }
        }
        Err("`(?` must be followed by the flags `i`, `m`, `s` or `U` and then `:` or `)`, or by a name as in `(?P<name>`".into())
    }

    fn close(&mut self) -> Result<(), SyntaxError> {
        let outer = self.outer.pop();
        let outer = outer.ok_or("unmatched `)`; use `\\)` for a literal parenthesis")?;
        let inner = std::mem::replace(&mut self.group, outer);
        self.flags = inner.outer_flags;
        self.out.push(')');
        self.push(inner.weight, inner.repeats);
        Ok(())
    }

    /// Parses what follows `{`, which is a literal character unless a repetition count follows.
    fn counted_repeat(&mut self) -> Result<(), SyntaxError> {
        let Some((min, max, rest)) = parse_count(self.input.rest) else {
            self.character('{');
            return Ok(());
        };
        self.input.rest = rest;
        let ordered = max.is_none_or(|max| min <= max);
        if min > MAX_REPEAT || max.is_some_and(|max| max > MAX_REPEAT) || !ordered {
            return Err("repetition counts must be from 0 to 1000, with the minimum first".into());
        }
        let text = match max {
            Some(max) => format!("{{{min},{max}}}"),
            None => format!("{{{min},}}"),
        };
        self.repeat(min, max, &text)
    }

    /// Applies a repetition to the last atom.
    fn repeat(&mut self, min: usize, max: Option<usize>, text: &str) -> Result<(), SyntaxError> {
        let lazy = self.input.take("?") != self.flags.lazy;
        let atom = self.group.last.as_mut();
        let atom =
            atom.ok_or_else(|| format!("missing argument to repetition operator `{text}`"))?;
        if atom.repeated {
            return Err(format!(
                "nested repetition operator `{text}`; wrap the inner repetition in a group"
            ));
        }
        let times = max.unwrap_or(min.max(1));
        let weight = atom.weight.saturating_mul(times);
        atom.repeated = true;
        atom.repeats = atom.repeats.saturating_mul(times);
        if atom.repeats > MAX_REPEAT {
            return Err("nested repetition counts multiply to more than 1000".into());
        }
        self.group.repeats = self.group.repeats.max(atom.repeats);
        let before = self.group.weight.saturating_sub(atom.weight);
        self.group.weight = before.saturating_add(weight);
        self.out.push_str(text);
        if lazy {
            self.out.push('?');
        }
        Ok(())
    }

    /// Parses what follows a backslash.
    fn escaped(&mut self) -> Result<(), SyntaxError> {
        if let Some((class, weight)) = class::class_escape(&mut self.input)? {
            self.class_atom(&class, weight);
            return Ok(());
        }
        let assertion = ASSERTIONS.iter().find(|(letter, _)| self.input.take(letter));
        match assertion {
            Some((_, assertion)) => self.atom(assertion, 1),
            None if self.input.take("Q") => self.quoted(),
            None => {
                let c = class::char_escape(&mut self.input)?;
                self.character(c);
            }
        }
        Ok(())
    }

    /// Parses literal text up to `\E`.
    fn quoted(&mut self) {
        let all = self.input.rest;
        let quoted = self.input.take_until(r"\E").unwrap_or_else(|| {
            self.input.rest = "";
            all
        });
        quoted.chars().for_each(|c| self.character(c));
    }
}

/// Parses a repetition count after `{`. Returns the minimum, the maximum and the text after `}`.
fn parse_count(text: &str) -> Option<(usize, Option<usize>, &str)> {
    let (min, rest) = number(text)?;
    let (max, rest) = match rest.strip_prefix(',') {
        None => (Some(min), rest),
        Some(rest) if rest.starts_with('}') => (None, rest),
        Some(rest) => number(rest).map(|(max, rest)| (Some(max), rest))?,
    };
    Some((min, max, rest.strip_prefix('}')?))
}

/// Parses a number. Leading zeros are rejected, and overflow saturates.
fn number(text: &str) -> Option<(usize, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit());
    let (digits, rest) = text.split_at_checked(end.unwrap_or(text.len()))?;
    let canonical = !digits.is_empty() && (digits == "0" || !digits.starts_with('0'));
    canonical.then(|| (digits.parse().unwrap_or(usize::MAX), rest))
}
