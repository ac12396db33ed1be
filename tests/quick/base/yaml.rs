//! YAML and JSON are parsed as kubectl parses them, every field retains its position, and hostile
//! input stays within resource limits.

use std::fmt::Write as _;

use firebreak::base::yaml;
use firebreak::base::yaml::{Document, SyntaxError};
use serde_json::{Value, json};

use crate::support::examples::POD_CHAOS;

fn documents(text: &str) -> Vec<Result<Document, SyntaxError>> {
    yaml::read(text, yaml::MAX_DOCUMENT_BYTES)
}

fn values(text: &str) -> Vec<Value> {
    let value = |document: Result<Document, SyntaxError>| document.unwrap().value;
    documents(text).into_iter().map(value).collect()
}

/// Returns the only error in `text`, prefixed with its position.
fn error(text: &str) -> String {
    let mut errors = documents(text).into_iter().filter_map(Result::err);
    let error = errors.next().expect("expected an error").to_string();
    assert!(errors.next().is_none(), "more than one error in {text:?}");
    error
}

#[test]
fn every_field_has_its_line_and_column() {
    let documents = documents(POD_CHAOS);
    let document = documents[0].as_ref().unwrap();
    assert_eq!(document.line, 2);
    let expected_positions = [
        ("", "2:1"),
        ("metadata.labels[\"app.kubernetes.io/name\"]", "6:12"),
        ("metadata.labels.team", "6:39"),
        ("spec", "7:1"),
        ("spec.mode", "9:3"),
        ("spec.selector.namespaces[1]", "11:28"),
        ("spec.selector.expressionSelectors[0]", "13:7"),
        ("spec.selector.expressionSelectors[0].values[0]", "16:11"),
        ("spec.duration", "20:3"),
        ("spec.value", "7:1"),
    ];
    for (path, position) in expected_positions {
        assert_eq!(document.positions.locate(path).to_string(), position, "{path}");
    }
}

#[test]
fn every_path_a_reader_may_report_is_found() {
    let object = firebreak::base::object::Object::new(values(POD_CHAOS).remove(0)).unwrap();
    let documents = documents(POD_CHAOS);
    let positions = &documents[0].as_ref().unwrap().positions;
    let mut pending = vec![object.root()];
    let mut visited = 0;
    while let Some(field) = pending.pop() {
        visited += 1;
        assert!(positions.below(field.path()).is_some(), "{}", field.path());
        pending.extend(field.items().unwrap_or_default());
        let entries = field.entries().unwrap_or_default();
        pending.extend(entries.into_iter().map(|(_, field)| field));
    }
    assert_eq!(visited, 23);
}

#[test]
fn scalars_resolve_as_in_kubectl() {
    let text = "{a: yes, b: 'yes', c: 017, d: \"5\", e: ~, f: , g: 5.0, h: !!str 5, i: !!int \"5\",\n\
                j: 2001-12-14, 1: k, true: l, m: !own 7, n: 1_000}";
    let expected = json!({
        "a": true, "b": "yes", "c": 15, "d": "5", "e": null, "f": null, "g": 5, "h": "5", "i": 5,
        "j": "2001-12-14", "1": "k", "true": "l", "m": "7", "false": 1000
    });
    assert_eq!(values(text), [expected]);
}

/// The expected values are those of `kubectl label --local --output json`, version 1.34.
#[test]
fn syntax_that_only_kubectl_accepts_is_read() {
    let cases = [
        ("x:\n  a: \"one\ntwo\"\n", json!({"a": "one two"})),
        ("x:\n  a: \"one\n\ttwo\"\n", json!({"a": "one two"})),
        ("x:\n- 'one\ntwo'\n", json!(["one two"])),
        ("x:\n  a: [\nb,\n c]\n", json!({"a": ["b", "c"]})),
        ("x:\n  a: [\n\tb,\n\tc]\n", json!({"a": ["b", "c"]})),
        ("x:\n  a: {\n\t\"b\": 1\n}\n", json!({"a": {"b": 1}})),
        ("x: \"a\"#c\n", json!("a")),
        ("x: [a,#c\n b]\n", json!(["a", "b"])),
        ("x: |#c\n  a\n", json!("a\n")),
        ("x:\tb\n", json!("b")),
        ("x: !!binary eA==\n", json!("x")),
        ("x: [-, a]\n", json!(["-", "a"])),
        ("x: [a, -]\n", json!(["a", "-"])),
        ("x: \"\\'\"\n", json!("'")),
        ("x: \"a\\u2028\\u0085\\uFEFFb\"\n", json!("a\u{2028}\u{85}\u{feff}b")),
        ("x: [&a k, {*a: 1}]\n", json!(["k", {"k": 1}])),
        ("x:\n  b: &a k\n  *a: 1\n", json!({"b": "k", "k": 1})),
        ("x:\n- &a k\n- *a: 1\n  b: '*a: 1'\n", json!(["k", {"k": 1, "b": "*a: 1"}])),
        ("x:\n|\n a\n", json!("a\n")),
        ("x:\n  a:\n  >-\n   b\n   c\n", json!({"a": "b c"})),
    ];
    for (text, expected) in cases {
        let document = documents(&format!("{text}last: 1\n")).remove(0).expect(text);
        assert_eq!(document.value, json!({"x": expected, "last": 1}), "{text:?}");
        assert_eq!(document.positions.locate("last").line, text.lines().count() + 1);
    }
}

#[test]
fn content_indented_less_than_the_document_is_ignored_as_in_kubectl() {
    assert_eq!(
        values("  a: 1\n  b: 2\nc: 3\n  d: [\n---\ne: 4\n"),
        [json!({"a": 1, "b": 2}), json!({"e": 4})]
    );
    // kubectl may read what follows a JSON object as another document.
    assert!(error("  {\"a\": 1}\nb: 2\n").starts_with("2:1: "));
}

#[test]
fn lone_surrogates_in_json_are_replaced_as_in_kubectl() {
    let text = r#"["\ud800", "\udc00\ud83d\ud83d\ude00", "\\ud800"]"#;
    let expected = json!(["\u{fffd}", "\u{fffd}\u{fffd}\u{1f600}", r"\ud800"]);
    assert_eq!(values(text), [expected]);
}

#[test]
fn syntax_that_kubectl_would_read_differently_is_rejected() {
    for (text, expected) in [
        ("a: b\u{2028}c: d\n", "1:5: character U+2028"),
        ("a: 'b' # c\u{85}d: e\n", "1:11: character U+0085"),
        ("a: |\n  b\u{2029}c: d\n", "2:4: character U+2029"),
        ("a: | # b\u{2028}  c\n  d\n", "1:9: character U+2028"),
        ("a: 'b\u{2028}\n  c'\n", "1:6: character U+2028"),
        ("x: a\u{feff}b\n", "1:5: character U+FEFF"),
        ("x: \"a\u{2028}b\"\n", "1:6: character U+2028"),
        ("x: 'a \u{2029}   b'\n", "1:7: character U+2029"),
        ("x: \"a\u{85}b\"\n", "1:6: character U+0085"),
        ("x: |\n  a \u{2028}   b\n", "2:5: character U+2028"),
        ("a: &b:c d\n", "1:4: ':' or '?' in the name of an anchor"),
    ] {
        let error = error(text);
        assert!(error.starts_with(expected), "{text:?}: {error}");
    }
}

#[test]
fn repairs_are_bounded() {
    let text = format!("x: [{}]\n", "-,".repeat(500_000));
    assert!(error(&text).contains("plain scalar cannot start with '-'"));
}

#[test]
fn block_scalars_are_strings() {
    let text = "a: |\n  yes\nb: >-\n  one\n  two\nc: |+\n  1\n\nd: \"x\\ty\"\n";
    let expected = json!({"a": "yes\n", "b": "one two", "c": "1\n\n", "d": "x\ty"});
    assert_eq!(values(text), [expected]);
}

#[test]
fn merge_keys_override_earlier_keys_as_in_kubectl() {
    let text = "x: &x {mode: all, value: 1}\ny: &y {mode: one, extra: 2}\n\
                above: {mode: fixed, <<: *x}\nbelow: {<<: *x, mode: fixed}\n\
                both: {<<: [*x, *y]}\nquoted: {'<<': 1}\n";
    let value = values(text).remove(0);
    assert_eq!(value["above"], json!({"mode": "all", "value": 1}));
    assert_eq!(value["below"], json!({"mode": "fixed", "value": 1}));
    assert_eq!(value["both"], json!({"mode": "all", "value": 1, "extra": 2}));
    assert_eq!(value["quoted"], json!({"<<": 1}));
    for merge in ["!!merge <<", "!!merge '<<'", "! <<", "! '<<'"] {
        let tagged = format!("{{mode: one, {merge}: {{mode: all}}}}");
        assert_eq!(values(&tagged), [json!({"mode": "all"})], "{merge}");
    }
    let documents = documents(text);
    let positions = &documents[0].as_ref().unwrap().positions;
    assert_eq!(positions.locate("above.mode").line, 1);
    assert_eq!(positions.locate("below.mode").line, 4);
}

#[test]
fn documents_are_split_as_helm_and_editors_write_them() {
    let text = "\u{feff}---\r\n# Source: a.yaml\r\na: 1\r\n--- # next\r\n\r\n---\r\n# nothing\r\n---\r\n\
                b: 2\r\n...\r\n---\r\n{\"c\": 3}\r\n{\"d\": 4}\r\n--- {e: 5}\r\n---\r\n~\r\n";
    let found: Vec<(usize, Value)> = documents(text)
        .into_iter()
        .map(|document| document.map(|document| (document.line, document.value)))
        .collect::<Result<_, _>>()
        .unwrap();
    let expected = [
        (3, json!({"a": 1})),
        (9, json!({"b": 2})),
        (12, json!({"c": 3})),
        (13, json!({"d": 4})),
        (14, json!({"e": 5})),
    ];
    assert_eq!(found, expected);
}

#[test]
fn comment_does_not_hide_content_after_unusual_line_breaks() {
    let expected = json!({"a": 1, "b": 2});
    for text in ["# x\ra: 1\rb: 2\r", "--- # x\ra: 1\rb: 2", "c: 3\n--- # x\ra: 1\rb: 2\n"] {
        assert_eq!(values(text).last(), Some(&expected), "{text:?}");
    }
    assert_eq!(values("# x\r\n--- # y\r\n# z\r\n"), Vec::<Value>::new());
    assert!(error("# x\u{2028}a: 1").starts_with("1:4: character U+2028"));
}

#[test]
fn long_runs_of_comments_are_parsed() {
    let comments = "  # commented: out\n".repeat(100);
    let text = format!("spec:\n{comments}  mode: all\n  list:\n{comments}  - 1\n{comments}  - 2\n");
    let documents = documents(&text);
    let document = documents[0].as_ref().unwrap();
    assert_eq!(document.value, json!({"spec": {"mode": "all", "list": [1, 2]}}));
    assert_eq!(document.positions.locate("spec.mode").to_string(), "102:3");
    assert_eq!(document.positions.locate("spec.list[1]").to_string(), "305:5");
}

#[test]
fn syntax_errors_report_position_and_expectation() {
    let cases = [
        ("a: 1\nb: [1,\n", "2:4: unclosed bracket"),
        ("a: 1\na: 2\n", "2:1: duplicate key \"a\""),
        ("yes: 1\ntrue: 2\n", "2:1: duplicate key \"true\""),
        ("{\"a\": 1,\n \"a\": 2}", "2:2: duplicate key \"a\""),
        ("{\"a\": 1,\n \"b\" 2}", "2:6: expected `:`"),
        ("a: *b\n", "1:4: alias of an undefined anchor, expected &name"),
        ("a: &a [*a]\n", "1:8: alias refers to a value that contains the alias"),
        ("a: &a\n  <<: *a\n", "2:7: alias refers to a value that contains the alias"),
        ("<<: 1\n", "1:5: invalid value for <<, expected a map"),
        ("~: 1\n", "1:1: null as a key, expected a string"),
        ("? [a]\n: 1\n", "1:3: a list as a key, expected a string"),
        ("a: .nan\n", "1:4: .nan, expected a finite number"),
        ("a: !!int x\n", "1:10: \"x\" does not match its tag, expected an integer"),
        ("a: !!binary e?\n", "1:13: invalid !!binary value, expected base64"),
        ("a: b: c\n", "1:5: second ': ' on one line"),
        ("a:\n\t- b\n", "2:2: tab used for indentation"),
        ("a: x\0b\n", "1:5: character U+0000"),
        ("# x\u{2028}a: 1\nb: 2", "1:4: character U+2028"),
    ];
    for (text, expected) in cases {
        let error = error(text);
        assert!(error.starts_with(expected), "{text:?}: {error}");
    }
}

#[test]
fn unrendered_helm_template_is_reported() {
    let directive = "apiVersion: v1\nkind: Pod\n{{- if .Values.on }}\nspec: 1\n{{- end }}\n";
    let value = "apiVersion: v1\nmetadata:\n  name: {{ .Release.Name }}\n";
    assert!(error(directive).starts_with("3:1: template placeholder \"{{- if .Values.on }}\""));
    assert!(error(value).starts_with("3:9: template placeholder \"{{ .Release.Name }}\""));
    assert!(error(value).ends_with("render the chart with `helm template` first"));
    // Argo substitutes these itself.
    assert_eq!(values("a: 'x-{{workflow.name}}'").len(), 1);
}

#[test]
fn invalid_document_does_not_hide_other_documents() {
    let outcomes: Vec<bool> =
        documents("a: 1\n---\nb: [\n---\nc: 3\n").iter().map(Result::is_ok).collect();
    assert_eq!(outcomes, [true, false, true]);
}

/// Builds a document with `levels` anchors, each of which is used nine times in the next.
fn alias_bomb(levels: u32, node: &str) -> String {
    let mut text = format!("a0: &a0 {node}\n");
    for level in 1..=levels {
        let uses = vec![format!("*a{}", level - 1); 9].join(", ");
        writeln!(text, "a{level}: &a{level} [{uses}]").unwrap();
    }
    text
}

fn count_nodes(value: &Value) -> usize {
    let below: usize = match value {
        Value::Array(items) => items.iter().map(count_nodes).sum(),
        Value::Object(entries) => entries.values().map(count_nodes).sum(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => 0,
    };
    1 + below
}

#[test]
fn alias_expansion_is_bounded() {
    let bounded = values(&alias_bomb(4, "x")).remove(0);
    assert!(count_nodes(&bounded) > 9_usize.pow(4) && count_nodes(&bounded) < 100_000);
    for levels in [5, 9, 60] {
        let error = error(&alias_bomb(levels, "x"));
        assert!(error.contains("aliases copy more than 100000 values"), "{error}");
    }
    let text = format!("{{k: '{}'}}", "x".repeat(1 << 20));
    assert!(error(&alias_bomb(2, &text)).contains("8 MiB of text"));
    // Nested anchors multiply even without aliases, because each stores a copy of everything below
    // it.
    let nested = format!("{}{}{}", "&a [".repeat(120), "1,".repeat(10_000), "]".repeat(120));
    assert!(error(&format!("x: {nested}")).contains("aliases copy more than"));
    let merges = format!("a: &a {{k: 1}}\nb: [{}]\n", "{<<: *a},".repeat(60_000));
    assert!(error(&merges).contains("aliases copy more than"));
}

#[test]
fn depth_and_size_are_bounded() {
    let shapes = [("[", "]"), ("{a: ", "}"), ("[[{\"a\":", "}]]"), ("- ", ""), ("? ", "")];
    for (open, close) in shapes {
        let text = format!("{}1{}", open.repeat(200_000), close.repeat(200_000));
        let error = error(&text);
        assert!(
            error.contains("nested more than 128 levels")
                || error.contains("invalid key, expected a string in double quotes")
        );
    }
    let through_aliases = format!(
        "a: &a {}1{}\nb: {}*a{}",
        "[".repeat(100),
        "]".repeat(100),
        "[".repeat(100),
        "]".repeat(100)
    );
    assert!(error(&through_aliases).contains("nested more than 128 levels"));
    let large = format!("a: {}\n---\nb: 1\n", "x".repeat(yaml::MAX_DOCUMENT_BYTES));
    let outcomes = documents(&large);
    let message = outcomes[0].as_ref().unwrap_err().to_string();
    assert_eq!(message, "1:1: document is 3145732 bytes, expected at most 3145728");
    assert!(outcomes[1].is_ok());
}

/// Applies one to four small random edits to `text`.
fn mutate(random: &mut fastrand::Rng, text: &str) -> String {
    const FRAGMENTS: [&str; 36] = [
        "'",
        "\"",
        "- ",
        ": ",
        "\t",
        "{",
        "}",
        "[",
        "]",
        "&a ",
        "*a ",
        "<<: ",
        "!!int ",
        "!",
        "|",
        ">",
        "\n",
        "  ",
        "#",
        "? ",
        ",",
        "%",
        "@",
        "...",
        "---",
        "~",
        "0x",
        "1e9",
        "\r",
        "\\",
        "\u{feff}",
        "ü",
        "\u{85}",
        "{{",
        "\0",
        "\u{1f600}",
    ];
    let mut chars: Vec<char> = text.chars().collect();
    for _ in 0..random.usize(1..=4) {
        let at = random.usize(..=chars.len());
        let until = (at + random.usize(..6)).min(chars.len());
        let fragment = FRAGMENTS[random.usize(..FRAGMENTS.len())];
        match random.u8(..3) {
            0 => drop(chars.drain(at..until)),
            1 => drop(chars.splice(at..at, fragment.chars())),
            _ => drop(chars.splice(at..until, fragment.chars())),
        }
    }
    chars.into_iter().collect()
}

#[test]
fn mutated_input_does_not_panic() {
    let merged = "a: &a {mode: all}\nb: [*a, {<<: *a, x: 017}]\n---\nc: !!str 5\n--- \n- d\n";
    let json = "{\"kind\": \"List\", \"items\": [{\"a\": [1, -2.5e3, null, \"\\u00fc\"]}]}";
    let mut random = fastrand::Rng::with_seed(7);
    let mut read = 0;
    let mut rejected = 0;
    for iteration in 0..20_000 {
        let base = [POD_CHAOS, merged, json][iteration % 3];
        for document in documents(&mutate(&mut random, base)) {
            let Ok(document) = document else {
                rejected += 1;
                continue;
            };
            read += 1;
            let here = document.positions.locate("spec.selector.namespaces[1]");
            assert!(here >= document.positions.start() && document.line > 0);
        }
    }
    assert!(read > 1000 && rejected > 1000, "{read} parsed, {rejected} rejected");
}
