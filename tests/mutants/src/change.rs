//! Inserts all mutations into a file, each behind a runtime switch. The code behaves as before
//! until one is enabled.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use syn::spanned::Spanned;
use syn::token::Brace;
use syn::visit::{self, Visit};
use syn::{
    Attribute, Expr, ExprBinary, ExprMatch, ExprRepeat, ExprUnary, ImplItemFn, ItemConst, ItemEnum,
    ItemFn, ItemImpl, ItemMod, ItemStatic, Pat, ReturnType, Signature, TraitItemFn, Type, UnOp,
};

use crate::values::values;

/// A mutation that can be enabled at run time.
pub(crate) struct Mutation {
    pub(crate) number: usize,
    pub(crate) line: usize,
    /// The file and the function.
    pub(crate) location: String,
    /// The location and a description. It is stable as long as that code does not change.
    pub(crate) name: String,
}

/// Replacements for each operator.
const OPERATORS: &[(&str, &[&str])] = &[
    ("&&", &["||"]),
    ("||", &["&&"]),
    ("==", &["!="]),
    ("!=", &["=="]),
    ("<", &["<=", ">"]),
    ("<=", &["<", ">="]),
    (">", &[">=", "<"]),
    (">=", &[">", "<="]),
    ("+", &["-"]),
    ("-", &["+"]),
    ("*", &["/"]),
    ("/", &["*"]),
    ("%", &["/"]),
    ("&", &["|"]),
    ("|", &["&"]),
    ("+=", &["-="]),
    ("-=", &["+="]),
    ("*=", &["/="]),
    ("/=", &["*="]),
    ("&=", &["|="]),
    ("|=", &["&="]),
];

/// The mutations of all files, numbered consecutively.
#[derive(Default)]
pub(crate) struct Mutations {
    pub(crate) mutations: Vec<Mutation>,
    /// Sites whose mutations do not compile, by the number of their first mutation.
    pub(crate) left_out: BTreeSet<usize>,
    next: usize,
}

impl Mutations {
    /// Creates an empty set that skips the sites in `left_out`.
    pub(crate) fn without(left_out: BTreeSet<usize>) -> Self {
        Self {
            left_out,
            ..Self::default()
        }
    }

    /// Returns the source of a file with all its mutations inserted.
    pub(crate) fn mutate(&mut self, path: &str, text: &str) -> syn::Result<String> {
        let file = syn::parse_file(text)?;
        let mut mutator = Mutator {
            text,
            scope: vec![path.to_owned()],
            replacements: BTreeMap::new(),
            all: self,
        };
        mutator.visit_file(&file);
        Ok(mutator.take_mutated(0..text.len()))
    }
}

/// Returns the first mutation of the innermost site that contains an offset in a mutated file.
pub(crate) fn site_at(text: &str, offset: usize) -> Option<usize> {
    let mut open = Vec::new();
    for (at, _) in text[..offset].match_indices("/*") {
        let mark = text[at + 2..].split("*/").next().unwrap_or_default();
        if let Some(number) = mark.strip_prefix('<').and_then(|it| it.parse().ok()) {
            open.push(number);
        } else if mark.ends_with('>') {
            open.pop();
        }
    }
    open.pop()
}

/// Whether an item is compiled only for tests.
pub(crate) fn is_test_only(attributes: &[Attribute]) -> bool {
    let is_test = |attribute: &Attribute| {
        attribute.path().is_ident("test")
            || attribute.path().is_ident("cfg")
                && attribute
                    .parse_args::<syn::Path>()
                    .is_ok_and(|it| it.is_ident("test"))
    };
    attributes.iter().any(is_test)
}

struct Mutator<'c> {
    text: &'c str,
    /// The file, followed by the enclosing items.
    scope: Vec<String>,
    /// Pending replacements by start offset, each with its end offset and new text.
    replacements: BTreeMap<usize, (usize, String)>,
    all: &'c mut Mutations,
}

impl Mutator<'_> {
    /// Returns a range of the source with its pending replacements applied, and consumes them. The
    /// caller must store a replacement for the range.
    fn take_mutated(&mut self, part: Range<usize>) -> String {
        let (mut text, mut at) = (String::new(), part.start);
        while let Some((&start, _)) = self.replacements.range(at..part.end).next() {
            let (end, new) = self.replacements.remove(&start).unwrap_or_default();
            text += &self.text[at..start];
            text += &new;
            at = end;
        }
        text + &self.text[at..part.end]
    }

    /// Records the mutations of a site and returns the number of the first, or `None` if the site
    /// is left out.
    fn add_site(&mut self, at: &impl Spanned, changes: &[String]) -> Option<usize> {
        let first = self.all.next;
        self.all.next += changes.len();
        if changes.is_empty() || self.all.left_out.contains(&first) {
            return None;
        }
        let location = format!("{} {}", self.scope[0], self.scope[1..].join("::"));
        for (number, change) in (first..).zip(changes) {
            self.all.mutations.push(Mutation {
                number,
                line: at.span().start().line,
                name: format!("{location}: {change}"),
                location: location.clone(),
            });
        }
        Some(first)
    }

    /// Replaces an expression with `text`.
    fn replace_expr(&mut self, of: &impl Spanned, first: usize, text: &str) {
        let range = of.span().byte_range();
        self.replacements.insert(
            range.start,
            (range.end, marked(first, &format!("({text})"))),
        );
    }

    /// Returns the source of an expression on one line, truncated if it is long.
    fn source(&self, of: &impl Spanned) -> String {
        let text = &self.text[of.span().byte_range()];
        let words: Vec<&str> = text.split_whitespace().collect();
        let line = words.join(" ");
        match line.char_indices().nth(100) {
            Some((end, _)) => format!("`{}`...", &line[..end]),
            None => format!("`{line}`"),
        }
    }

    /// Visits the contents of an item.
    fn inside(&mut self, name: String, visit: impl FnOnce(&mut Self)) {
        self.scope.push(name);
        visit(self);
        self.scope.pop();
    }

    /// Adds mutations that make a function return another value immediately.
    fn mutate_return(&mut self, signature: &Signature, body: &Brace, source: &str) {
        let values = match &signature.output {
            ReturnType::Default => vec!["()".to_owned()],
            ReturnType::Type(_, of) => values(of),
        };
        let mut text = "{".to_owned();
        // Skip a value that is already the whole body.
        for value in values.iter().filter(|value| !is_same(source, value)) {
            if let Some(number) = self.add_site(&signature.ident, &[format!("answers {value}")]) {
                let early_return = format!("if {} {{ return {value}; }}", on(number));
                text += &marked(number, &early_return);
            }
        }
        let range = body.span.open().byte_range();
        self.replacements.insert(range.start, (range.end, text));
    }

    /// Adds mutations that replace a match guard with `true` and with `false`.
    fn guard(&mut self, guard: &Expr) {
        let source = self.source(guard);
        let changes = ["true", "false"].map(|value| format!("takes {source} for {value}"));
        if let Some(first) = self.add_site(guard, &changes) {
            let text = self.take_mutated(guard.span().byte_range());
            let text = format!("{} || !{} && ({text})", on(first), on(first + 1));
            self.replace_expr(guard, first, &text);
        }
    }

    /// Adds a mutation that disables a match arm. The final wildcard arm takes its cases.
    fn arm(&mut self, pattern: &Pat) {
        let change = format!("without the arm {}", self.source(pattern));
        if let Some(number) = self.add_site(pattern, &[change]) {
            let range = pattern.span().byte_range();
            let text = format!("{} if !{}", &self.text[range.clone()], on(number));
            self.replacements
                .insert(range.start, (range.end, marked(number, &text)));
        }
    }

    fn function(&mut self, signature: &Signature, body: &syn::Block) {
        let source = self.text[body.span().byte_range()].trim_matches(['{', '}']);
        if signature.constness.is_none() && !source.trim().is_empty() {
            self.inside(signature.ident.to_string(), |it| {
                it.mutate_return(signature, &body.brace_token, source);
                it.visit_block(body);
            });
        }
    }
}

impl<'ast> Visit<'ast> for Mutator<'_> {
    // Code that is evaluated at compile time cannot have runtime switches.
    fn visit_item_const(&mut self, _: &'ast ItemConst) {}
    fn visit_item_static(&mut self, _: &'ast ItemStatic) {}
    fn visit_impl_item_const(&mut self, _: &'ast syn::ImplItemConst) {}
    fn visit_trait_item_const(&mut self, _: &'ast syn::TraitItemConst) {}
    fn visit_item_enum(&mut self, _: &'ast ItemEnum) {}
    fn visit_type(&mut self, _: &'ast Type) {}
    fn visit_pat(&mut self, pattern: &'ast Pat) {
        if let Pat::Guard(guarded) = pattern {
            self.visit_expr(&guarded.guard);
        }
    }
    fn visit_expr_repeat(&mut self, repeat: &'ast ExprRepeat) {
        self.visit_expr(&repeat.expr);
    }

    fn visit_item_mod(&mut self, module: &'ast ItemMod) {
        if !is_test_only(&module.attrs) {
            self.inside(module.ident.to_string(), |it| {
                visit::visit_item_mod(it, module);
            });
        }
    }

    fn visit_item_impl(&mut self, block: &'ast ItemImpl) {
        if !is_test_only(&block.attrs) {
            let name = self.source(&block.self_ty).replace(['`', ' '], "");
            self.inside(name, |it| visit::visit_item_impl(it, block));
        }
    }

    fn visit_item_fn(&mut self, function: &'ast ItemFn) {
        if !is_test_only(&function.attrs) {
            self.function(&function.sig, &function.block);
        }
    }

    fn visit_impl_item_fn(&mut self, function: &'ast ImplItemFn) {
        if !is_test_only(&function.attrs) {
            self.function(&function.sig, &function.block);
        }
    }

    fn visit_trait_item_fn(&mut self, function: &'ast TraitItemFn) {
        if let Some(body) = &function.default {
            self.function(&function.sig, body);
        }
    }

    fn visit_expr_match(&mut self, choice: &'ast ExprMatch) {
        visit::visit_expr_match(self, choice);
        let has_rest = choice
            .arms
            .last()
            .is_some_and(|arm| matches!(arm.pat, Pat::Wild(_)));
        for arm in &choice.arms {
            match &arm.pat {
                Pat::Guard(guarded) if !has_let(&guarded.guard) => self.guard(&guarded.guard),
                Pat::Guard(_) | Pat::Wild(_) => {}
                pattern if has_rest => self.arm(pattern),
                _ => {}
            }
        }
    }

    fn visit_expr_unary(&mut self, unary: &'ast ExprUnary) {
        visit::visit_expr_unary(self, unary);
        let is_literal = matches!(*unary.expr, Expr::Lit(_));
        let sign = match unary.op {
            UnOp::Not(_) => '!',
            UnOp::Neg(_) if !is_literal => '-',
            _ => return,
        };
        let change = format!("{} without {sign}", self.source(unary));
        let Some(number) = self.add_site(unary, &[change]) else {
            return;
        };
        let (inner, on) = (
            self.take_mutated(unary.expr.span().byte_range()),
            on(number),
        );
        let text = match sign {
            '!' => format!("(!{inner}) != {on}"),
            _ => format!("match {inner} {{ v => if {on} {{ v }} else {{ -v }} }}"),
        };
        self.replace_expr(unary, number, &text);
    }

    fn visit_expr_binary(&mut self, binary: &'ast ExprBinary) {
        visit::visit_expr_binary(self, binary);
        let sign = &self.text[binary.op.span().byte_range()];
        let Some((_, others)) = OPERATORS.iter().find(|(it, _)| *it == sign) else {
            return;
        };
        if has_let(&binary.left) || has_let(&binary.right) {
            return;
        }
        let source = self.source(binary);
        let changes: Vec<String> = others
            .iter()
            .map(|other| format!("{source} with {other}"))
            .collect();
        let Some(first) = self.add_site(&binary.op, &changes) else {
            return;
        };
        let left = self.take_mutated(binary.left.span().byte_range());
        let right = self.take_mutated(binary.right.span().byte_range());
        self.replace_expr(
            binary,
            first,
            &switched(first, (&left, sign, &right), others),
        );
    }
}

/// Returns a binary expression that uses another operator while one of its mutations is enabled.
fn switched(first: usize, (left, sign, right): (&str, &str, &str), others: &[&str]) -> String {
    let on_first = on(first);
    let choice = |left: &str| {
        let each = (first..).zip(others);
        let each =
            each.map(|(number, other)| format!("if {} {{ {left} {other} r }} else ", on(number)));
        format!("{}{{ {left} {sign} r }}", each.collect::<String>())
    };
    match sign {
        // Preserve short-circuit evaluation.
        "&&" => format!("{{ let l = {left}; if l == {on_first} {{ l }} else {{ {right} }} }}"),
        "||" => format!("{{ let l = {left}; if l != {on_first} {{ l }} else {{ {right} }} }}"),
        "==" | "!=" => format!("({left} {sign} {right}) != {on_first}"),
        "<" | "<=" | ">" | ">=" => {
            format!(
                "match (&({left}), &({right})) {{ (l, r) => {} }}",
                choice("l")
            )
        }
        _ if sign.ends_with('=') => format!("match {right} {{ r => {} }}", choice(left)),
        _ => format!("match ({left}, {right}) {{ (l, r) => {} }}", choice("l")),
    }
}

fn on(number: usize) -> String {
    format!("crate::mutant::on({number})")
}

/// Wraps `text` in marker comments, which map compiler errors back to this site.
fn marked(first: usize, text: &str) -> String {
    format!("/*<{first}*/{text}/*{first}>*/")
}

/// Whether a condition contains a `let`, which is valid only in `if` and `while`.
fn has_let(condition: &Expr) -> bool {
    match condition {
        Expr::Let(_) => true,
        Expr::Binary(binary) => has_let(&binary.left) || has_let(&binary.right),
        _ => false,
    }
}

fn is_same(source: &str, value: &str) -> bool {
    let bare = |text: &str| text.split_whitespace().collect::<String>();
    bare(source) == bare(value)
}
