//! JUnit XML with one suite per file and one case per object. Consumers agree on little beyond the
//! elements used here.

use std::fmt::Write as _;

use super::{Ending, Entry, Findings, visible};

/// Some consumers sum up durations and fail on a case without one. A verdict takes negligible time.
const TIME: &str = "time=\"0\"";

pub(super) fn written(findings: &Findings) -> String {
    let all = counts(&findings.entries);
    let mut xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n".to_owned();
    let _ = writeln!(xml, "<testsuites name=\"{}\" {all}>", findings.command);
    for suite in findings
        .entries
        .chunk_by(|a, b| a.place.file == b.place.file)
    {
        let file = suite.first().map_or("", |it| it.place.file.as_str());
        let (file, counts) = (attribute(file), counts(suite));
        let _ = writeln!(xml, "  <testsuite name=\"{file}\" {counts}>");
        for entry in suite {
            let _ = writeln!(xml, "    {}", case(entry, &file));
        }
        xml.push_str("  </testsuite>\n");
    }
    xml + "</testsuites>\n"
}

fn counts(entries: &[Entry]) -> String {
    let count = |wanted: fn(&Ending) -> bool| {
        let counted = entries.iter().filter(|it| wanted(&it.ending));
        counted.count()
    };
    format!(
        "tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" {TIME}",
        entries.len(),
        count(|it| matches!(it, Ending::Wrong(_))),
        count(|it| *it == Ending::Unread),
        count(|it| matches!(it, Ending::LeftAside(_))),
    )
}

fn case(entry: &Entry, file: &str) -> String {
    let line = entry.place.line;
    let name = match entry.name.as_str() {
        "" => format!("line {line}"),
        name => attribute(name),
    };
    let (said, reasons) = (element(&entry.text), attribute(&entry.reasons().join(", ")));
    let told = match &entry.ending {
        Ending::Wrong(word) => {
            format!(
                "<failure type=\"{word}\" message=\"{reasons}\">{file}:{line}: {said}</failure>"
            )
        }
        Ending::Unread => {
            format!(
                "<error type=\"unreadable\" message=\"{reasons}\">{file}:{line}: {said}</error>"
            )
        }
        Ending::LeftAside(why) => {
            format!("<skipped message=\"{}\"/>{}", attribute(why), output(&said))
        }
        Ending::Fine(_) => output(&said),
    };
    format!("<testcase classname=\"{file}\" name=\"{name}\" {TIME}>{told}</testcase>")
}

fn output(said: &str) -> String {
    if said.is_empty() {
        return String::new();
    }
    format!("<system-out>{said}</system-out>")
}

fn element(text: &str) -> String {
    let text = visible(text).replace('&', "&amp;");
    let text = text.replace('<', "&lt;").replace('>', "&gt;");
    // `##` and `::` would start a CI runner command if the report were printed to a job log.
    text.replace("##", "#&#35;").replace("::", ":&#58;")
}

/// Escapes an attribute value. Newlines are encoded, because XML parsers would replace them with
/// spaces.
fn attribute(text: &str) -> String {
    element(text).replace('"', "&quot;").replace('\n', "&#10;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::shown::harmless;

    #[test]
    fn no_line_is_an_order_to_whoever_prints_it() {
        let text = element("a\n::error::b\n  :::c ##[group]d");
        let expected = "a\n:&#58;error:&#58;b\n  :&#58;:c #&#35;[group]d";
        assert_eq!(text, expected);
        assert_eq!(harmless(&text), text);
    }
}
