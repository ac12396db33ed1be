//! Decides whether the server in another image can run on a database's data.

use super::harm::Harm;
use super::version::Upgrade;
use crate::base::object::escape_to_one_line;
use crate::guard::policy::Reason;
use crate::model::inventory::{EngineFacts, Image, by_image};

const IMAGE: &str = "its image";

/// Returns the harms of the new image of a workload, whose versions `upgrade` need not have yet.
pub(super) fn of_workload(upgrade: Upgrade<'_>, from: Image<'_>, to: Image<'_>) -> Vec<Harm> {
    let upgrade = Upgrade { from: from.version(), to: to.version(), ..upgrade };
    let [old_engine, new_engine] = [from, to].map(|image| by_image(image.0));
    let mut harms =
        harms(Upgrade { engine: old_engine.unwrap_or(upgrade.engine), ..upgrade }, from, to);

    // The tag of any other image may be the version of something else.
    if old_engine.is_none() || new_engine.is_none() {
        harms = harms.into_iter().map(|harm| harm.doubtful_if(true)).collect();
    }
    harms
}

pub(super) fn harms(upgrade: Upgrade<'_>, from: Image<'_>, to: Image<'_>) -> Vec<Harm> {
    let engines =
        [from, to].map(|image| by_image(image.0).map(|engine| EngineFacts(engine).base_name()));
    if let [Some(old), Some(new)] = engines
        && old != new
    {
        return vec![Harm::surprise(
            Reason::MajorVersionChanged,
            format!(
                "starts {new} on the data of its {old} database; it may not read that, or convert it for good"
            ),
            "dump the data, and load it into a new database",
        )];
    }

    let engine = upgrade.engine;
    let unchecked = |effect: String| Harm::unchecked(vec![IMAGE.to_owned()], effect);
    let mut harms = Vec::from_iter(upgrade.harm());

    if !from.has_family_of(to) {
        let [old, new] = [from, to].map(|image| escape_to_one_line(image.path()));
        harms.push(unchecked(format!("replaces the image {old} with {new}; firebreak has not checked that it runs on the same data")));
    } else if let Some(effect) = other_system(engine, from, to) {
        harms.push(unchecked(effect));
    } else if harms.is_empty() && to.version().is_none() && !to.hides_version() {
        harms.push(unchecked(format!(
            "gives its {engine} database an image whose tag does not say which version it has"
        )));
    } else if harms.is_empty() && (to.hides_version() || by_image(to.0).is_none()) {
        // Nothing shows what else such an image brings, such as the versions of its extensions.
        harms.push(Harm::settings(vec![IMAGE.to_owned()]));
    }
    harms
}

fn other_system(engine: &str, from: Image<'_>, to: Image<'_>) -> Option<String> {
    let has_other_library = from.has_musl() != to.has_musl();
    if !EngineFacts(engine).sorts_by_library() {
        return has_other_library.then(|| {
            format!(
                "gives its {engine} database another base system, which firebreak has not checked"
            )
        });
    }

    (has_other_library || from.system() != to.system()).then(|| {
        format!("gives its {engine} database a base system that may sort text differently, so rebuild its indexes on text afterwards")
    })
}
