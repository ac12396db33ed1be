//! The tables in `docs/reference/cel-rules.md` are generated from the code (`UPDATE=1` rewrites them), and every
//! example of a function or syntax form evaluates to its documented result.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use firebreak::cel::functions::{Function, LIBRARIES};
use firebreak::cel::{
    CostBudget, Declaration, Environment, EvalResult, SYNTAX_FORMS, Scope, to_json,
};
use firebreak::guard::policy::rules::{SHAPES, VARIABLES};
use serde_json::Value as Json;

/// A scope without variables.
struct EmptyScope;

impl<'a> Scope<'a> for EmptyScope {
    fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
        unreachable!("no variable is declared")
    }
}

/// Signatures, description and examples of a syntax form or function.
type Row = (&'static [&'static str], &'static str, &'static [(&'static str, &'static str)]);

fn row(function: &Function) -> Row {
    (function.signatures, function.says, function.examples)
}

fn rows() -> impl Iterator<Item = Row> {
    let forms = SYNTAX_FORMS.iter().map(|form| (form.forms, form.says, form.examples));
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
                errors.push(format!("{expression} evaluates to {found:?}, expected {result}"));
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

/// Appends a table of the syntax forms.
fn write_form_table(page: &mut String) {
    page.push_str("| Syntax | Description |\n|---|---|\n");
    for form in SYNTAX_FORMS {
        let syntax: Vec<String> = form.forms.iter().copied().map(code_span).collect();
        let description = form.says.replace('|', "\\|");
        writeln!(page, "| {} | {description} |", syntax.join("<br>")).unwrap();
    }
}

/// Appends a table with the names of the functions in each library.
fn write_function_table(page: &mut String) {
    page.push_str("| Library | Functions |\n|---|---|\n");
    for (library, functions) in LIBRARIES {
        let mut names: Vec<String> = Vec::new();
        for signature in functions.iter().flat_map(|it| it.signatures) {
            let name = code_span(&function_name(signature));
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let library = library.replace('_', " ");
        writeln!(page, "| {library} | {} |", names.join(", ")).unwrap();
    }
}

/// Returns true for the types that a ValidatingAdmissionPolicy also has.
fn is_kubernetes_record(name: &str) -> bool {
    name.starts_with("GroupVersion")
        || name.starts_with("Namespace")
        || ["UserInfo", "AdmissionRequest"].contains(&name)
}

/// Appends a table with the field names of the Kubernetes types.
fn write_kubernetes_record_table(page: &mut String) {
    page.push_str("| Type | Fields |\n|---|---|\n");
    for shape in SHAPES.iter().filter(|it| is_kubernetes_record(it.name)) {
        let fields: Vec<String> = shape.fields.iter().map(|it| code_span(it.name)).collect();
        writeln!(page, "| `{}` | {} |", shape.name, fields.join(", ")).unwrap();
    }
}

/// Appends a table of variables or fields.
fn write_variable_table(page: &mut String, rows: &[Declaration]) {
    page.push_str("| Name | Type | Description | Example |\n|---|---|---|---|\n");
    for row in rows {
        let name = code_span(row.name);
        let kind = code_span(row.kind);
        let example = code_span(row.example);
        let description = row.says.replace('|', "\\|");
        writeln!(page, "| {name} | {kind} | {description} | {example} |").unwrap();
    }
}

/// Returns the name in a signature: `.name` for a method, and the symbol for an operator.
fn function_name(signature: &str) -> String {
    let (prefix, call) = match signature.split_once(">.") {
        Some((_, call)) => (".", call),
        None => ("", signature),
    };
    let (name, _) = call.split_once('(').unwrap();
    // Operators have names such as `_+_` and `@in`.
    format!("{prefix}{}", name.replace(['_', '@'], ""))
}

/// Formats text as a code span for a table cell.
fn code_span(text: &str) -> String {
    let text = text.replace('|', "\\|").replace('\n', " ");
    if text.contains('`') { format!("`` {text} ``") } else { format!("`{text}`") }
}

/// Generates the content for the marker `<!-- table: MARK -->`.
fn generate_table(mark: &str) -> String {
    let mut page = String::new();
    match mark {
        "forms" => write_form_table(&mut page),
        "variables" => write_variable_table(&mut page, VARIABLES),
        "kubernetes-records" => write_kubernetes_record_table(&mut page),
        "records" => {
            for shape in SHAPES.iter().filter(|it| !is_kubernetes_record(it.name)) {
                let name = shape.name;
                let description = shape.says.trim();
                writeln!(page, "\n### {name}\n\n{description}\n").unwrap();
                write_variable_table(&mut page, shape.fields);
            }
        }
        "functions" => write_function_table(&mut page),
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
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs/reference/cel-rules.md");
    let page = fs::read_to_string(&path).unwrap();
    let expected = regenerate_tables(&page);
    if std::env::var_os("UPDATE").is_some() {
        fs::write(path, expected).unwrap();
        return;
    }
    assert_eq!(page, expected, "docs/reference/cel-rules.md is out of date; run `make generate`");
}
