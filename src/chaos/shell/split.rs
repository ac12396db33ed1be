//! Groups the tokens of a script into simple commands.

use super::syntax::{self, Expansion, Token};
use super::{Command, MAX_DEPTH, Nesting, Script, assigned_value};

/// Keywords that only lead to the next command.
const SKIPPED_KEYWORDS: &[&str] =
    &["!", "{", "}", "coproc", "do", "elif", "else", "fi", "if", "then"];

/// Redirection targets that are not files.
const NOT_FILES: &[&str] = &["/dev/null", "/dev/stderr", "/dev/stdout", "1", "2", "-"];

/// Appends the commands of `text` to `script`.
pub(super) fn read(text: &str, script: &mut Script, nesting: Nesting) {
    if nesting.depth > MAX_DEPTH {
        return script.unparsed.push(text.to_owned());
    }
    let tokens = syntax::tokenize(text, &mut script.unparsed);
    let mut splitter =
        Splitter { script, nesting, command: Command::default(), mode: Mode::Command, loops: 0 };
    let mut tokens = tokens.into_iter().peekable();
    while let Some(token) = tokens.next() {
        match token {
            Token::Word(word) => splitter.word(&word),
            Token::Operator(operator) if operator.contains(['<', '>']) => {
                let operands = if is_here_document(&operator) { 3 } else { 1 };
                let next = || tokens.next_if(|it| matches!(it, Token::Word(_)));
                let operands: Vec<Token> = std::iter::from_fn(next).take(operands).collect();
                splitter.redirect(&operator, &operands);
            }
            Token::Operator(operator) => {
                let empty_parentheses = operator == "("
                    && matches!(tokens.peek(), Some(Token::Operator(next)) if next == ")");
                splitter.operator(&operator, empty_parentheses);
            }
        }
    }
    splitter.finish();
}

fn is_here_document(operator: &str) -> bool {
    ["<<", "<<-"].contains(&operator)
}

/// Meaning of the words that come next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    /// A program and its arguments.
    Command,
    /// The rest of a `for` header.
    LoopHeader,
    /// The name after `function`.
    FunctionName,
    /// The patterns of a `case` branch or the elements of an array, up to `)`.
    UntilParenthesis,
}

struct Splitter<'a> {
    script: &'a mut Script,
    nesting: Nesting,
    /// The command being read.
    command: Command,
    mode: Mode,
    /// Number of enclosing loops.
    loops: usize,
}

impl Splitter<'_> {
    fn word(&mut self, raw: &str) {
        let starts_command = self.mode == Mode::Command && self.command.words.is_empty();
        match raw {
            "esac" if starts_command || self.mode == Mode::UntilParenthesis => {
                self.mode = Mode::Command;
            }
            _ if self.mode == Mode::FunctionName => self.mode = Mode::Command,
            _ if starts_command && self.keyword(raw) => {}
            _ => {
                let word = self.expanded(raw, syntax::expand_word(raw));
                if self.mode == Mode::Command {
                    self.command.words.push(word);
                }
            }
        }
    }

    /// Handles a keyword at the start of a command. Returns false for any other word.
    fn keyword(&mut self, word: &str) -> bool {
        match word {
            "while" | "until" => self.loops = self.loops.saturating_add(1),
            "for" | "select" => {
                self.loops = self.loops.saturating_add(1);
                self.mode = Mode::LoopHeader;
            }
            "done" => self.loops = self.loops.saturating_sub(1),
            "case" => self.mode = Mode::UntilParenthesis,
            "function" => {
                self.script.indirect = true;
                self.mode = Mode::FunctionName;
            }
            _ => return SKIPPED_KEYWORDS.contains(&word),
        }
        true
    }

    /// Reads the command substitutions of a word and returns its value.
    fn expanded(&mut self, raw: &str, expansion: Expansion) -> String {
        if !expansion.complete {
            self.script.unparsed.push(raw.to_owned());
        }
        for text in &expansion.substitutions {
            read(text, self.script, self.nesting.enter(self.loops > 0));
        }
        let value = expansion.value;
        let string = assigned_value(&value).unwrap_or(&value);
        self.script.strings.push(string.to_owned());
        value
    }

    fn redirect(&mut self, operator: &str, operands: &[Token]) {
        match operands {
            [Token::Word(tag), Token::Word(body), _] => {
                let is_quoted = tag.contains(['\'', '"', '\\']);
                let expansion = syntax::expand_here_document(body, is_quoted);
                self.command.input = Some(self.expanded(body, expansion));
            }
            [Token::Word(raw)] => {
                let target = self.expanded(raw, syntax::expand_word(raw));
                if operator == "<<<" {
                    self.command.input = Some(target);
                } else if operator.contains('>') && !NOT_FILES.contains(&target.as_str()) {
                    self.command.writes_file = true;
                }
            }
            // A process substitution, whose commands follow.
            _ => {}
        }
    }

    fn operator(&mut self, operator: &str, empty_parentheses: bool) {
        let assigns = self.command.words.last().is_some_and(|it| it.ends_with('='));
        match operator {
            ")" if self.mode == Mode::UntilParenthesis => self.mode = Mode::Command,
            _ if self.mode == Mode::UntilParenthesis => {}
            "(" if assigns => self.mode = Mode::UntilParenthesis,
            "(" if empty_parentheses => {
                self.script.indirect = true;
                self.command = Command::default();
            }
            ";;" | ";&" | ";;&" => {
                self.finish();
                self.mode = Mode::UntilParenthesis;
            }
            "|" if self.command.words == ["cat"] => {
                let input = self.command.input.take();
                self.finish();
                self.command.input = input;
            }
            _ => self.finish(),
        }
    }

    /// Ends the current command.
    fn finish(&mut self) {
        self.mode = Mode::Command;
        let mut command = std::mem::take(&mut self.command);
        if command != Command::default() {
            command.repeats = self.nesting.in_loop || self.loops > 0;
            self.script.push(command, self.nesting);
        }
    }
}
