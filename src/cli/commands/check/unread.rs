//! Says which inputs a comparison could not read, and fails if the change touches one that may hold a database.

use super::gate::Gate;
use super::verdicts::CheckOutput;
use crate::base::object::short_list;
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::repository::RepositoryObjects;

impl Gate<'_> {
    /// Returns an input that only the change cannot read or render.
    pub(super) fn newly_broken<'o>(
        &self,
        objects: &'o RepositoryObjects,
        failures: &'o [InputFailure],
    ) -> Option<&'o str> {
        let checkout = &self.base.checkout;
        let earlier: Vec<_> = self.objects.unread().map(|file| checkout.place_of(file)).collect();

        // The file of another tool hides no object that was read before.
        let unrendered = objects.unrendered.iter().filter(|input| !input.is_of_other_tool());
        let unrendered = unrendered.map(|input| input.file.as_str());
        let failed = failures.iter().map(|failure| failure.file.as_str());
        unrendered.chain(failed).find(|file| !earlier.contains(&checkout.place_of(file)))
    }

    /// Fails on each input that the change touches and that could not be rendered. The others get one line.
    pub(super) fn report_unread(&self, output: &mut CheckOutput) -> anyhow::Result<()> {
        let checkout = &self.base.checkout;
        let at_base = &self.objects.unrendered;
        let failures = &mut output.loaded.failures;
        let mut fail = |file: &str, message: String| {
            if failures.iter().all(|failure| failure.file != file) {
                failures.push(InputFailure::at(SourceLocation::without_line(file), message));
            }
        };

        let mut untouched = Vec::new();
        let mut without_database = Vec::new();
        for input in &output.unrendered {
            let place = checkout.place_of(&input.file);
            let mut versions = at_base.iter().filter(|old| checkout.place_of(&old.file) == place);
            if !input.may_hold_database()
                && !versions
                    .any(crate::cli::inputs::repository::unrendered::Unrendered::may_hold_database)
            {
                without_database.push(input.file.as_str());
            } else if checkout.touches(input, at_base)? {
                let problem = &input.problem;
                fail(
                    &input.file,
                    format!("the change touches this, and it was not judged: {problem}"),
                );
            } else {
                untouched.push(input.file.as_str());
            }
        }

        // Nothing else would show that these are gone, because none of their objects was read.
        for old in at_base {
            if let Some(removed) = checkout.removed_unseen(old) {
                let problem = &old.problem;
                fail(
                    &removed,
                    format!(
                        "the change removes this, which may hold a database and was not judged: {problem}"
                    ),
                );
            }
        }

        if !untouched.is_empty() {
            output.remarks.push(format!(
                "not rendered, and untouched by the change ({}): {}; leave out --base to see why",
                untouched.len(),
                short_list(untouched)
            ));
        }
        if !without_database.is_empty() {
            output.remarks.push(format!(
                "not rendered, but naming no database ({}): {}",
                without_database.len(),
                short_list(without_database)
            ));
        }
        Ok(())
    }
}
