//! The tables in `docs/rules.md` are generated from the code (`UPDATE=1` rewrites them), and every
//! example in them evaluates to its documented result.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use firebreak::cel::functions::{Function, LIBRARIES};
use firebreak::cel::{
    CostBudget, Declaration, Environment, EvalResult, SYNTAX_FORMS, Scope, to_json,
};
use firebreak::policy::rules::{SHAPES, VARIABLES};
use serde_json::Value as Json;

/// A scope without variables.
struct EmptyScope;

impl<'a> Scope<'a> for EmptyScope {
    fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
        unreachable!("no variable is declared")
    }
}

/// Signatures, description and examples of a syntax form or function.
type Row = (
    &'static [&'static str],
    &'static str,
    &'static [(&'static str, &'static str)],
);

fn row(function: &Function) -> Row {
    (function.signatures, function.says, function.examples)
}

fn rows() -> impl Iterator<Item = Row> {
    let forms = SYNTAX_FORMS
        .iter()
        .map(|form| (form.forms, form.says, form.examples));
    let functions = LIBRARIES.iter().flat_map(|(_, functions)| *functions);
    forms.chain(functions.map(row))
}

#[test]
fn every_example_evaluates_to_its_documented_result() {
    let environment = Environment::new(&[], &[]);
    let mut errors = Vec::new();
    for (signatures, description, examples) in rows() {
        if examples.is_empty() || !description.ends_with('.') {
            errors.push(format!(
                "{signatures:?}: needs an example, and a description that ends with a period"
            ));
        }
        for (expression, result) in examples {
            let found = environment.compile(expression).map_err(|it| it.to_string());
            let found = found.and_then(|program| {
                let mut budget = CostBudget::new(100_000);
                let value = program.evaluate(&EmptyScope, &mut budget);
                let json = value.and_then(|value| to_json(&value, &mut budget));
                json.map_err(|it| it.to_string())
            });
            let expected: Json = serde_json::from_str(result).unwrap();
            if found != Ok(expected) {
                errors.push(format!(
                    "{expression} evaluates to {found:?}, expected {result}"
                ));
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

/// Appends a table of syntax forms or functions.
fn write_function_table(page: &mut String, rows: impl Iterator<Item = Row>) {
    page.push_str("| Syntax | Description | Examples |\n|---|---|---|\n");
    for (signatures, description, examples) in rows {
        let signatures = signatures
            .iter()
            .map(|text| code_span(&operator_syntax(text)));
        let signatures: Vec<_> = signatures.collect();
        let examples = examples.iter().map(|(text, result)| {
            let result: Json = serde_json::from_str(result).unwrap();
            format!("{} → {}", code_span(text), code_span(&result.to_string()))
        });
        let examples: Vec<_> = examples.collect();
        let (signatures, examples) = (signatures.join("<br>"), examples.join("<br>"));
        let description = description.replace('|', "\\|");
        writeln!(page, "| {signatures} | {description} | {examples} |").unwrap();
    }
}

/// Appends a table of variables or fields.
fn write_variable_table(page: &mut String, rows: &[Declaration]) {
    page.push_str("| Name | Type | Description | Example |\n|---|---|---|---|\n");
    for row in rows {
        let (name, kind, example) = (
            code_span(row.name),
            code_span(row.kind),
            code_span(row.example),
        );
        let description = row.says.replace('|', "\\|");
        writeln!(page, "| {name} | {kind} | {description} | {example} |").unwrap();
    }
}

/// Rewrites the signature of an operator in operator syntax. Other signatures are unchanged.
fn operator_syntax(signature: &str) -> String {
    let operator = |signature: &str| {
        let (call, result) = signature.split_once(" -> ")?;
        let (name, rest) = call.split_once('(')?;
        let rest = rest.strip_suffix(')')?;
        let (first, second) = rest.split_once(", ").unwrap_or((rest, ""));
        // The comma in `map(A, B)` does not separate arguments.
        let (first, second) = match rest.strip_prefix("map(A, B), ") {
            Some(second) => ("map(A, B)", second),
            None => (first, second),
        };
        let syntax = match (name, name.trim_matches('_')) {
            ("_[_]", _) => format!("{first}[{second}]"),
            ("@in", _) => format!("{first} in {second}"),
            (_, symbol) if symbol.contains(char::is_alphanumeric) => return None,
            (_, symbol) if second.is_empty() => format!("{symbol}{first}"),
            (_, symbol) => format!("{first} {symbol} {second}"),
        };
        Some(format!("{syntax} -> {result}"))
    };
    operator(signature).unwrap_or_else(|| signature.to_owned())
}

/// Formats text as a code span for a table cell.
fn code_span(text: &str) -> String {
    let text = text.replace('|', "\\|").replace('\n', " ");
    if text.contains('`') {
        format!("`` {text} ``")
    } else {
        format!("`{text}`")
    }
}

/// Generates the content for the marker `<!-- table: MARK -->`.
fn generate_table(mark: &str) -> String {
    let mut page = String::new();
    match mark {
        "forms" => write_function_table(
            &mut page,
            SYNTAX_FORMS
                .iter()
                .map(|it| (it.forms, it.says, it.examples)),
        ),
        "variables" => write_variable_table(&mut page, VARIABLES),
        "records" => {
            for shape in SHAPES {
                let (name, description) = (shape.name, shape.says.trim());
                writeln!(page, "\n### {name}\n\n{description}\n").unwrap();
                write_variable_table(&mut page, shape.fields);
            }
        }
        "functions" => {
            for (library, functions) in LIBRARIES {
                writeln!(page, "\n### {}\n", library.replace('_', " ")).unwrap();
                write_function_table(&mut page, functions.iter().map(row));
            }
        }
        other => panic!("unknown table `{other}`"),
    }
    page.trim_start().to_owned()
}

/// Returns the page with its tables regenerated.
fn regenerate_tables(page: &str) -> String {
    let mut parts = page.split("<!-- table: ");
    let mut output = parts.next().unwrap().to_owned();
    for part in parts {
        let (mark, rest) = part.split_once(" -->\n").unwrap();
        let (_, after) = rest.split_once("<!-- end -->").unwrap();
        let table = generate_table(mark);
        write!(output, "<!-- table: {mark} -->\n{table}<!-- end -->{after}").unwrap();
    }
    output
}

#[test]
fn rules_page_tables_are_up_to_date() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs/rules.md");
    let page = fs::read_to_string(&path).unwrap();
    let expected = regenerate_tables(&page);
    if std::env::var_os("UPDATE").is_some() {
        fs::write(path, expected).unwrap();
        return;
    }
    assert_eq!(
        page, expected,
        "docs/rules.md is out of date; run `make generate`"
    );
}
