//! Finds the inputs that a comparison could not read, and whether the change touches them.

use super::gate::Gate;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::gate::{InputEdit, UnreadInput};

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

    /// Returns the inputs that could not be rendered, with what the change does to each.
    pub(super) fn unread_inputs(
        &self,
        objects: &RepositoryObjects,
    ) -> anyhow::Result<Vec<UnreadInput>> {
        let checkout = &self.base.checkout;
        let at_base = &self.objects.unrendered;

        let mut inputs = Vec::new();
        for input in &objects.unrendered {
            let place = checkout.place_of(&input.file);
            let mut versions = at_base.iter().filter(|old| checkout.place_of(&old.file) == place);
            let is_touched = checkout.touches(input, at_base)?;

            inputs.push(UnreadInput {
                file: input.file.clone(),
                problem: input.problem.to_string(),
                may_hold_database: input.may_hold_database()
                    || versions.any(Unrendered::may_hold_database),
                edit: if is_touched { InputEdit::Touched } else { InputEdit::Untouched },
            });
        }

        for old in at_base {
            inputs.extend(checkout.removed_unseen(old).map(|file| UnreadInput {
                file,
                problem: old.problem.to_string(),
                may_hold_database: true,
                edit: InputEdit::Removed,
            }));
        }
        Ok(inputs)
    }
}
