//! Reads the table of contents that `pg_restore --list --verbose` prints.

/// One object of a dump.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) id: u32,
    /// The OID of its catalog, and its own. They are zero for what only belongs to other entries, such as a grant.
    pub(super) address: (u32, u32),
    pub(super) dependencies: Vec<u32>,
    /// Whether it attaches a partition to its table, or the index of one to that of its table.
    pub(super) is_attachment: bool,
}

/// Returns the entries in the order in which they are restored, and so each after those that it depends on.
pub(super) fn entries(listing: &str) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    for line in listing.lines() {
        if let Some(ids) = line.strip_prefix(";\tdepends on:") {
            if let Some(entry) = entries.last_mut() {
                entry.dependencies =
                    ids.split_whitespace().filter_map(|id| id.parse().ok()).collect();
            }
        } else if let Some(entry) = entry(line) {
            entries.push(entry);
        }
    }
    entries
}

fn entry(line: &str) -> Option<Entry> {
    let (id, rest) = line.split_once("; ")?;
    let mut numbers = rest.split(' ').map(str::parse);
    let address = (numbers.next()?.ok()?, numbers.next()?.ok()?);
    let is_attachment =
        ["0 0 TABLE ATTACH ", "0 0 INDEX ATTACH "].iter().any(|start| rest.starts_with(start));
    Some(Entry { id: id.parse().ok()?, address, dependencies: Vec::new(), is_attachment })
}

#[cfg(test)]
mod tests {
    use super::*;

    const LISTING: &str = ";\n; Archive created at 2027-01-04\n;\n217; 1259 16390 TABLE public a; 1 2 app\n;\tdepends on: 5 851\n3350; 0 0 ACL public TABLE a app\n;\tdepends on: 217\n";

    #[test]
    fn entry_has_its_address_and_its_dependencies() {
        let expected = [
            Entry {
                id: 217,
                address: (1259, 16390),
                dependencies: vec![5, 851],
                is_attachment: false,
            },
            Entry { id: 3350, address: (0, 0), dependencies: vec![217], is_attachment: false },
        ];
        assert_eq!(entries(LISTING), expected);
    }

    #[test]
    fn random_listing_has_at_most_one_entry_for_each_line() {
        let parts = ["1", "99999999999", "; ", " ", "\n", ";\tdepends on:", "é", "-"];
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..20_000 {
            let listing: String = (0..16).filter_map(|_| random.choice(parts)).collect();
            assert!(entries(&listing).len() <= listing.lines().count(), "{listing:?}");
        }
    }
}
