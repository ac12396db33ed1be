//! The site that `make docs` builds: every page is in its table of contents, and link anchors
//! exist. These tests do not build the site. Its links are checked again when it is built.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::source::{ProjectFile, SUMMARY, pages, source};

/// A link, with its text, its target file relative to the repository root, and its fragment.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Link {
    text: String,
    file: String,
    heading: String,
}

fn events(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Returns the relative links in `markdown`, which is part of `page`.
fn links(markdown: &str, page: &ProjectFile) -> Vec<Link> {
    let mut found = Vec::new();
    let mut open = None;
    for event in events(markdown) {
        if let Event::Start(Tag::Link { dest_url, .. }) = event {
            let (file, heading) = dest_url.split_once('#').unwrap_or((&dest_url, ""));
            let file = match file {
                "" => page.path.clone(),
                file => resolve_path(page.dir(), file),
            };
            open = (!dest_url.contains(':')).then(|| Link {
                text: String::new(),
                file,
                heading: heading.to_owned(),
            });
        } else if event == Event::End(TagEnd::Link) {
            found.extend(open.take());
        } else if let (Some(link), Event::Text(part) | Event::Code(part)) = (&mut open, event) {
            link.text.push_str(&part);
        }
    }
    found
}

/// Resolves `path` against `dir`, including `..`, to a path from the repository root.
fn resolve_path(dir: &str, path: &str) -> String {
    let mut parts: Vec<&str> = dir.split_terminator('/').collect();
    for part in path.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    parts.join("/")
}

/// Returns the anchor of each heading. GitHub, GitLab and mdBook generate the same anchors.
fn heading_anchors(markdown: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut open = None;
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for event in events(markdown) {
        if let Event::Start(Tag::Heading { .. }) = event {
            open = Some(String::new());
        } else if let Event::End(TagEnd::Heading(_)) = event {
            let name = anchor(&open.take().unwrap_or_default());
            let before = counts.entry(name.clone()).or_default();
            found.insert(match *before {
                0 => name,
                before => format!("{name}-{before}"),
            });
            *before += 1;
        } else if let (Some(text), Event::Text(part) | Event::Code(part)) = (&mut open, event) {
            text.push_str(&part);
        }
    }
    found
}

fn anchor(heading: &str) -> String {
    let characters = heading.chars().filter(|c| c.is_alphanumeric() || " -_".contains(*c));
    characters.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Returns the parts of the summary with their top-level pages. Nested pages are omitted.
fn parts(summary: &ProjectFile) -> Vec<(String, Vec<Link>)> {
    let parts = summary.text.split("\n# ").skip(1);
    let parts = parts.filter_map(|part| part.split_once('\n'));
    parts
        .map(|(title, items)| {
            let direct: Vec<&str> = items.lines().filter(|line| line.starts_with("- ")).collect();
            (title.to_owned(), links(&direct.join("\n"), summary))
        })
        .collect()
}

/// Capitalizes the first letter.
fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

#[test]
fn summary_matches_the_order_and_titles_in_the_readme() {
    let readme = source("README.md");
    let (_, table) =
        readme.text.split_once("\n## Documentation\n").expect("README has the table of pages");
    let rows = table.lines().filter(|line| line.starts_with("| ")).skip(1);
    let rows: Vec<(String, Vec<Link>)> = rows
        .map(|row| {
            let mut cells = row.split('|').skip(1).map(str::trim);
            let part = capitalize(cells.next().expect("row has a topic cell"));
            let mut pages = links(cells.next().expect("pages"), &readme);
            for page in &mut pages {
                page.text = capitalize(&page.text);
            }
            (part, pages)
        })
        .collect();
    assert_eq!(rows.len(), 5, "{rows:?}");
    assert_eq!(parts(&source(SUMMARY)), rows, "{SUMMARY} and README.md list different pages");
}

#[test]
fn summary_lists_every_page_once() {
    let summary = source(SUMMARY);
    let lines = links(&summary.text, &summary);
    let mut listed: BTreeSet<String> = BTreeSet::new();
    let files = lines.into_iter().map(|line| line.file);
    let duplicates: Vec<_> = files.filter(|file| !listed.insert(file.clone())).collect();
    let pages: BTreeSet<String> = pages().into_iter().map(|page| page.path).collect();
    let missing: Vec<_> = pages.difference(&listed).collect();
    assert!(
        duplicates.is_empty() && missing.is_empty(),
        "{SUMMARY}: missing {missing:?}, duplicated {duplicates:?}"
    );
}

#[test]
fn every_link_anchor_exists() {
    let pages = pages();
    let headings: BTreeMap<&str, BTreeSet<String>> =
        pages.iter().map(|page| (page.path.as_str(), heading_anchors(&page.text))).collect();
    let mut checked = 0;
    let mut dead = Vec::new();
    for page in &pages {
        let links = links(&page.text, page);
        for link in links.into_iter().filter(|link| !link.heading.is_empty()) {
            checked += 1;
            let anchors = headings.get(link.file.as_str());
            if !anchors.is_some_and(|anchors| anchors.contains(&link.heading)) {
                dead.push(format!("{}: {}#{}", page.path, link.file, link.heading));
            }
        }
    }
    assert!(checked > 50, "only {checked} links were found");
    assert!(dead.is_empty(), "links to missing headings: {dead:#?}");
}

#[test]
fn heading_anchors_are_slugified_and_numbered() {
    let found = heading_anchors("# A `b-c/`: d, e\n\n## Same\n\n## Same\n\n```sh\n# none\n```\n");
    let expected = ["a-b-c-d-e", "same", "same-1"].map(str::to_owned);
    assert_eq!(found, BTreeSet::from(expected));
}
