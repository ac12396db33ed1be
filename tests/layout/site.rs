//! The site that `make docs` builds: every page is in its table of contents, and link anchors
//! exist. These tests do not build the site. Its links are checked again when it is built.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::source::{ProjectFile, pages, source};

/// The index, from which `.ci/site` derives the table of contents.
const INDEX: &str = "docs/README.md";

/// The list of the lookup pages, which are outside the contents.
const LOOKUP: &str = "docs/reference/README.md";

/// The page that lists those for developers.
const CONTRIBUTING: &str = ".github/CONTRIBUTING.md";

/// A link, with its target file relative to the repository root, and its fragment.
struct Link {
    file: String,
    heading: String,
}

fn events(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Returns the relative links of `page`.
fn links(page: &ProjectFile) -> Vec<Link> {
    let mut found = Vec::new();
    for event in events(&page.text) {
        let Event::Start(Tag::Link { dest_url, .. }) = event else { continue };
        if dest_url.contains(':') {
            continue;
        }
        let (file, heading) = dest_url.split_once('#').unwrap_or((&dest_url, ""));
        let file = match file {
            "" => page.path.clone(),
            file => resolve_path(page.dir(), file),
        };
        found.push(Link { file, heading: heading.to_owned() });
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

#[test]
fn readme_links_to_the_index() {
    assert!(links(&source("README.md")).iter().any(|link| link.file == INDEX));
}

/// Returns the files that the items of the lists on a page link to, as `.ci/site` reads them.
fn listed(path: &str) -> Vec<String> {
    let mut page = source(path);
    let items = page.text.lines().map(str::trim_start).filter(|line| line.starts_with("- ["));
    let items: Vec<&str> = items.collect();
    page.text = items.join("\n");
    links(&page).into_iter().map(|link| link.file).collect()
}

#[test]
fn contents_have_at_most_27_pages() {
    let contents = listed(INDEX);
    assert!((1..=27).contains(&contents.len()), "{INDEX} lists {contents:#?}");
}

#[test]
fn index_links_to_the_other_lists() {
    let linked = links(&source(INDEX));
    for list in [LOOKUP, CONTRIBUTING] {
        assert!(linked.iter().any(|link| link.file == list), "{INDEX} has no link to {list}");
    }
}

/// The runbook's own page lists the alerts.
#[test]
fn every_page_is_listed_once() {
    let lists = [INDEX, LOOKUP, CONTRIBUTING];
    let files = lists.map(listed).concat();
    for page in pages() {
        let is_omitted = page.path == "README.md"
            || lists.contains(&page.path.as_str())
            || page.path.starts_with("docs/runbook/Firebreak");
        let count = files.iter().filter(|file| **file == page.path).count();
        assert_eq!(count, usize::from(!is_omitted), "entries for {} in {lists:?}", page.path);
    }
}

#[test]
fn every_link_anchor_exists() {
    let pages = pages();
    let headings: BTreeMap<&str, BTreeSet<String>> =
        pages.iter().map(|page| (page.path.as_str(), heading_anchors(&page.text))).collect();
    let mut checked = 0;
    let mut dead = Vec::new();
    for page in &pages {
        let links = links(page);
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
