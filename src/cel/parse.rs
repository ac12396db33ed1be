//! Parses source text into an AST. This is the only module that uses the `cel` crate, and only for
//! its parser.

use std::sync::OnceLock;

use cel::Env;
use cel::common::ast::{CallExpr, EntryExpr, Expr, IdedExpr, LiteralValue, SourceInfo, operators};

use super::ast::{Ast, AstNode};
use super::error::{CompileError, Span};
use super::macros::ParsedCall;
use super::prescan::{BracketPairs, MAX_BRACKET_DEPTH, MAX_NESTING_DEPTH};
use super::value::{Text, Value};

/// Parses an expression whose size has been checked.
///
/// # Errors
///
/// Returns the first syntax error, with its location.
pub(super) fn parse(source: &str) -> Result<Ast, CompileError> {
    static SYNTAX: OnceLock<Env> = OnceLock::new();
    let parser = SYNTAX.get_or_init(Env::default).parser();
    let parser = parser
        .enable_ident_escape_syntax(true)
        .enable_optional_syntax(true)
        .max_recursion_depth(MAX_BRACKET_DEPTH);
    let parsed = parser.parse_with_source_info(source);
    let (expression, source_info) = parsed.map_err(|errors| syntax_error(source, &errors))?;
    let builder = AstBuilder {
        source,
        source_info: &source_info,
        pairs: BracketPairs::scan(source),
        char_offsets: char_offsets(source),
    };
    builder.build(&expression, 0)
}

/// Returns the byte offset of each character, because the parser reports character offsets.
fn char_offsets(source: &str) -> Vec<usize> {
    let starts = source.char_indices().map(|(at, _)| at);
    starts.chain([source.len()]).collect()
}

/// Converts the parser's first error into a shorter one.
fn syntax_error(source: &str, errors: &cel::ParseErrors) -> CompileError {
    let Some(first) = errors.errors.first() else {
        return CompileError::at(source, 0, "invalid expression");
    };
    let (line, column) = first.pos;
    if first.msg.contains("ecursion limit") {
        return CompileError::at(
            source,
            0,
            format!("brackets exceed the maximum nesting depth of {MAX_BRACKET_DEPTH}"),
        );
    }
    let to_usize = |number: isize| usize::try_from(number).unwrap_or(1);
    CompileError::at_line(source, to_usize(line), to_usize(column), reword(&first.msg))
}

/// Prefixes of parser messages, each with the text that we report after the offending token.
const MESSAGE_REWRITES: &[(&str, &str)] = &[
    ("mismatched input ", "is unexpected here"),
    ("extraneous input ", "is unexpected here"),
    ("no viable alternative at input ", "is unexpected here"),
    ("token recognition error at: ", "is not a valid token"),
];

/// Rewords a parser message.
fn reword(message: &str) -> String {
    let text = message.trim_start_matches("Syntax error: ");
    let rewrite = MESSAGE_REWRITES
        .iter()
        .find_map(|(prefix, replacement)| Some((text.strip_prefix(prefix)?, replacement)));
    let Some((rest, replacement)) = rewrite else {
        return text.replace("'<EOF>'", "end of expression");
    };
    let found = rest.split(" expecting ").next().unwrap_or(rest);
    let found = found.trim_matches('\'');
    if found == "<EOF>" {
        return "unexpected end of expression".to_owned();
    }
    format!("`{found}` {replacement}")
}

struct AstBuilder<'s> {
    source: &'s str,
    source_info: &'s SourceInfo,
    pairs: BracketPairs,
    char_offsets: Vec<usize>,
}

impl AstBuilder<'_> {
    /// Returns the span of an expression's own token.
    fn token_span(&self, id: u64) -> Span {
        let (start, last) = self.source_info.offset_for(id).unwrap_or_default();
        let byte = |at: u32| {
            let at = usize::try_from(at).unwrap_or(usize::MAX);
            self.char_offsets.get(at).copied().unwrap_or(self.source.len())
        };
        Span { start: byte(start), end: byte(last.saturating_add(1)) }
    }

    fn error<T>(&self, at: usize, message: impl Into<String>) -> Result<T, CompileError> {
        Err(CompileError::at(self.source, at, message))
    }

    fn build(&self, expression: &IdedExpr, depth: usize) -> Result<Ast, CompileError> {
        let token = self.token_span(expression.id);
        if depth >= MAX_NESTING_DEPTH {
            return self.error(
                token.start,
                format!("expression exceeds the maximum nesting depth of {MAX_NESTING_DEPTH}"),
            );
        }
        let (node, parts) = self.node(expression, token, depth + 1)?;
        Ok(Ast { node, span: self.pairs.balance(parts.union(token)), at: token.start })
    }

    fn boxed(&self, expression: &IdedExpr, depth: usize) -> Result<Box<Ast>, CompileError> {
        self.build(expression, depth).map(Box::new)
    }

    /// Converts an expression and returns the span of its operands.
    fn node(
        &self,
        expression: &IdedExpr,
        token: Span,
        depth: usize,
    ) -> Result<(AstNode, Span), CompileError> {
        Ok(match &expression.expr {
            Expr::Literal(literal) => (AstNode::Literal(literal_value(literal)), token),
            Expr::Ident(name) => (AstNode::Ident(name.clone()), token),
            Expr::Select(select) => {
                let operand = self.boxed(&select.operand, depth)?;
                let end = self.identifier_end(token.end, &select.field);
                let span = Span { end, ..operand.span };
                (AstNode::Field(operand, select.field.clone()), span)
            }
            Expr::Call(call) => return self.call(call, token, depth),
            Expr::List(list) => {
                let optional = |at: usize| list.optional_indices.contains(&at);
                let items = list.elements.iter().enumerate();
                let items = items.map(|(at, item)| Ok((optional(at), self.build(item, depth)?)));
                (AstNode::List(items.collect::<Result<_, CompileError>>()?), token)
            }
            Expr::Map(map) => {
                let entries = map.entries.iter().map(|entry| match &entry.expr {
                    EntryExpr::MapEntry(entry) => Ok((
                        entry.optional,
                        self.build(&entry.key, depth)?,
                        self.build(&entry.value, depth)?,
                    )),
                    EntryExpr::StructField(_) => {
                        self.error(token.start, "expected a map entry, found a struct field")
                    }
                });
                (AstNode::Map(entries.collect::<Result<_, CompileError>>()?), token)
            }
            Expr::Struct(message) => (AstNode::Message(message.type_name.clone()), token),
            Expr::Unspecified | Expr::Comprehension(_) => {
                return self.error(token.start, "expected an expression");
            }
        })
    }

    /// Returns the end offset of the identifier at `from`, skipping any whitespace before it.
    fn identifier_end(&self, from: usize, identifier: &str) -> usize {
        let rest = self.source.get(from..).unwrap_or_default();
        rest.find(identifier).map_or(from, |at| {
            let end = from + at + identifier.len();
            end + usize::from(self.source.get(end..).is_some_and(|it| it.starts_with('`')))
        })
    }

    fn call(
        &self,
        call: &CallExpr,
        token: Span,
        depth: usize,
    ) -> Result<(AstNode, Span), CompileError> {
        let target = call.target.as_deref();
        let target = target.map(|it| self.boxed(it, depth)).transpose()?;
        let arguments = call.args.iter().map(|it| self.build(it, depth));
        let arguments: Vec<Ast> = arguments.collect::<Result<_, CompileError>>()?;
        let parts = target.iter().map(|ast| ast.span);
        let parts = parts.chain(arguments.iter().map(|ast| ast.span));
        let span = parts.fold(self.name_span(&call.func_name, token), Span::union);
        let arguments = match special_operator(&call.func_name, arguments) {
            Ok(node) => return Ok((node, span)),
            Err(arguments) => arguments,
        };
        let parsed = ParsedCall {
            source: self.source,
            at: token.start,
            target,
            name: call.func_name.clone(),
            arguments,
        };
        Ok((parsed.expand()?, span))
    }

    /// Extends the span of a call's opening parenthesis to include the function name.
    fn name_span(&self, name: &str, token: Span) -> Span {
        let before = self.source.get(..token.start).unwrap_or_default();
        let start = before.trim_end().strip_suffix(name).map(str::len);
        Span { start: start.unwrap_or(token.start), ..token }
    }
}

/// Returns the node for an operator that controls the evaluation of its operands. For any other
/// name, returns the arguments unchanged.
fn special_operator(name: &str, arguments: Vec<Ast>) -> Result<AstNode, Vec<Ast>> {
    match name {
        operators::LOGICAL_AND => exactly(arguments).map(AstNode::And),
        operators::LOGICAL_OR => exactly(arguments).map(AstNode::Or),
        operators::CONDITIONAL => exactly(arguments).map(AstNode::Conditional),
        operators::OPT_INDEX => exactly(arguments).map(AstNode::OptionalIndex),
        operators::OPT_SELECT => exactly(arguments).map(|pair: Box<[Ast; 2]>| {
            let [operand, field] = *pair;
            match field.node {
                AstNode::Literal(Value::String(name)) => {
                    AstNode::OptionalField(Box::new(operand), name.to_string())
                }
                _ => AstNode::OptionalIndex(Box::new([operand, field])),
            }
        }),
        _ => Err(arguments),
    }
}

fn exactly<const N: usize>(arguments: Vec<Ast>) -> Result<Box<[Ast; N]>, Vec<Ast>> {
    <[Ast; N]>::try_from(arguments).map(Box::new)
}

fn literal_value(literal: &LiteralValue) -> Value<'static> {
    match literal {
        LiteralValue::Boolean(boolean) => Value::Bool(*boolean.inner()),
        LiteralValue::Bytes(bytes) => Value::Bytes(bytes.inner().into()),
        LiteralValue::Double(number) => Value::Double(*number.inner()),
        LiteralValue::Int(number) => Value::Int(*number.inner()),
        LiteralValue::Null => Value::Null,
        LiteralValue::String(text) => Value::String(Text::Shared(text.inner().into())),
        LiteralValue::UInt(number) => Value::Uint(*number.inner()),
    }
}
