//! The part of `firebreak demo` that shows the risks of the example cluster, and a suite for it.

use std::io::Write;
use std::sync::Arc;

use crate::admit::{Context, admit};
use crate::base::advice::Destination;
use crate::base::request::{Request, User};
use crate::cli::commands::risks::RisksReport;
use crate::cli::inputs::examples::{now, require_all, world};
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::records::RecordParser;
use crate::cli::report::templates::asset;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Inventory, Origin};

pub(super) fn show(out: &mut dyn Write) -> anyhow::Result<()> {
    let [history, suite] =
        ["demo/history.yaml", "demo/suite.yaml"].map(|name| asset(name).unwrap_or_default());
    // The status is made up, for the console.
    let suite = suite.split("status:").next().unwrap_or_default();
    let read = |text: &str| require_all(ManifestReader::default().read_text("demo", text));
    let objects: Vec<_> =
        world()?.into_iter().chain(read(history)?).map(|manifest| manifest.object).collect();
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let records = RecordParser::default().parse(objects.into_iter().map(Arc::new));
    writeln!(out, "\n`firebreak risks` on the example cluster, with made-up runs:\n")?;
    RisksReport::of(&inventory, &records, "", now(), &[], Destination::CURRENT)
        .write_overview(out)?;
    writeln!(out, "\n`firebreak check` on a suite for its PostgreSQL databases:\n\n{suite}")?;
    let policies = PolicySet::built_in().clone();
    for manifest in read(suite)? {
        let request = Request::create(manifest.object, User::default());
        let verdict = admit(Context::preview(&inventory, &policies), &request, now());
        writeln!(out, "{}", verdict.explain().trim_end())?;
    }
    Ok(())
}
