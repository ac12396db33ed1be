//! Computes the largest union of several draws as a maximum flow.
//!
//! The source feeds each draw with the number of items it may take, each draw is connected to its
//! candidates, and each item has capacity 1 to the sink. A flow is a joint draw in which no item is
//! drawn twice, so the maximum flow is the largest union. Items reachable by the same draws are
//! interchangeable and are merged into one class, so the network stays small however many items
//! there are.

/// A draw of at most `limit` of the items in `candidates`.
#[derive(Debug, Clone, Copy)]
pub(super) struct Pick<'a> {
    /// Items that may be taken.
    pub(super) candidates: &'a [u32],
    /// Maximum number of items taken.
    pub(super) limit: u32,
}

/// The items that count towards the size of a union.
#[derive(Debug, Clone)]
pub(super) struct Objective {
    /// Whether each item counts.
    pub(super) wanted: Vec<bool>,
    /// An item that must be in the union; it counts too.
    pub(super) required: Option<u32>,
}

impl Objective {
    /// Whether `item` counts.
    pub(super) fn wants(&self, item: u32) -> bool {
        self.wanted[item as usize]
    }

    /// Returns how many of `items` count.
    pub(super) fn count(&self, items: &[u32]) -> u32 {
        count_u32(items.iter().filter(|item| self.wants(**item)))
    }

    /// Stops counting `item`.
    pub(super) fn exclude(&mut self, item: u32) {
        self.wanted[item as usize] = false;
        self.required = self.required.filter(|required| *required != item);
    }
}

/// Counts the items, saturating at `u32::MAX`.
pub(super) fn count_u32<T>(items: impl Iterator<Item = T>) -> u32 {
    items.fold(0, |count: u32, _| count.saturating_add(1))
}

/// Returns a largest set of wanted items that the picks can take together, or `None` if they cannot
/// take the required item.
pub(super) fn largest_union(picks: &[Pick<'_>], mut objective: Objective) -> Option<Vec<u32>> {
    let mut taken = Vec::new();
    let contested = take_uncontested(picks, &mut objective, &mut taken);
    if let ([] | [_], None) = (contested.as_slice(), objective.required) {
        // With no competing pick, it does not matter which items are taken.
        let alone = contested.iter().flat_map(|pick| {
            let wanted = pick.candidates.iter().filter(|item| objective.wants(**item));
            wanted.take(pick.limit as usize)
        });
        taken.extend(alone);
        return Some(taken);
    }
    let mut flow = Flow::new(&contested, &objective);
    if let Some(required) = objective.required {
        let class = flow.class_of[required as usize];
        flow.satisfy(class);
        if flow.classes[class].unassigned > 0 {
            return None;
        }
    }
    (0..flow.classes.len()).for_each(|class| flow.satisfy(class));
    flow.collect(&objective, &mut taken);
    Some(taken)
}

/// Takes all wanted candidates of each pick that has the capacity for them, which never makes the
/// union smaller. Returns the remaining picks, which share the rest.
fn take_uncontested<'a>(
    picks: &[Pick<'a>],
    objective: &mut Objective,
    taken: &mut Vec<u32>,
) -> Vec<Pick<'a>> {
    let mut contested = Vec::new();
    for pick in picks {
        if objective.count(pick.candidates) > pick.limit {
            contested.push(*pick);
            continue;
        }
        for item in pick.candidates {
            if objective.wants(*item) {
                objective.exclude(*item);
                taken.push(*item);
            }
        }
    }
    contested
}

/// Items that are reachable by the same picks.
#[derive(Debug, Clone, Default)]
struct Class {
    /// Indexes of those picks, ascending.
    picks: Vec<usize>,
    /// Number of items assigned to each of those picks.
    held: Vec<u32>,
    /// Number of items not yet taken.
    unassigned: u32,
    /// Number of items taken.
    assigned: u32,
}

/// A step of the path search: `class` reaches the pick, and would move items to it from the pick
/// `replaces`.
#[derive(Debug, Clone, Copy)]
struct Step {
    class: usize,
    replaces: Option<usize>,
}

/// The flow network.
struct Flow {
    classes: Vec<Class>,
    class_of: Vec<usize>,
    /// Remaining capacity of each pick.
    capacity: Vec<u32>,
    /// The classes that each pick takes from.
    holders: Vec<Vec<usize>>,
    /// Picks with no path to spare capacity. A search has failed there, so all later ones would
    /// too.
    closed: Vec<bool>,
}

impl Flow {
    fn new(picks: &[Pick<'_>], objective: &Objective) -> Self {
        let mut flow = Self {
            classes: vec![Class::default(), Class::default()],
            class_of: vec![0; objective.wanted.len()],
            capacity: picks.iter().map(|pick| pick.limit).collect(),
            holders: vec![Vec::new(); picks.len()],
            closed: vec![false; picks.len()],
        };
        if let Some(required) = objective.required {
            flow.class_of[required as usize] = 1;
        }
        for (index, pick) in picks.iter().enumerate() {
            flow.split_classes(
                index,
                pick.candidates.iter().filter(|item| objective.wants(**item)),
            );
        }
        for (class, wanted) in flow.class_of.iter().zip(&objective.wanted) {
            flow.classes[*class].unassigned += u32::from(*wanted);
        }
        flow
    }

    /// Splits each class into the items that the pick reaches and those it does not.
    fn split_classes<'i>(&mut self, pick: usize, reached: impl Iterator<Item = &'i u32>) {
        let classes = &mut self.classes;
        let mut splits = vec![None; classes.len()];
        for item in reached {
            let class = &mut self.class_of[*item as usize];
            let Some(split) = splits.get_mut(*class) else {
                continue;
            };
            *class = *split.get_or_insert_with(|| {
                let mut picks = classes[*class].picks.clone();
                picks.push(pick);
                classes.push(Class { held: vec![0; picks.len()], picks, ..Class::default() });
                classes.len() - 1
            });
        }
    }

    /// Takes as many items of the class as possible, using shortest augmenting paths. Taken items
    /// stay taken, and an item that cannot be taken now cannot be taken later.
    fn satisfy(&mut self, class: usize) {
        while self.classes[class].unassigned > 0 {
            let mut steps = vec![None; self.capacity.len()];
            let Some(end) = self.find_path(class, &mut steps) else {
                return self.close(&steps);
            };
            self.augment(class, end, &steps);
        }
    }

    /// Marks the picks that a failed search visited.
    fn close(&mut self, steps: &[Option<Step>]) {
        for (closed, step) in self.closed.iter_mut().zip(steps) {
            *closed |= step.is_some();
        }
    }

    /// Finds the shortest path from a class to a pick with spare capacity, through picks that other
    /// classes can release.
    fn find_path(&self, class: usize, steps: &mut [Option<Step>]) -> Option<usize> {
        let mut reached = Vec::with_capacity(steps.len());
        let replaces = None;
        self.visit(Step { class, replaces }, steps, &mut reached);
        let mut at = 0;
        while let Some(pick) = reached.get(at).copied() {
            if self.capacity[pick] > 0 {
                return Some(pick);
            }
            let replaces = Some(pick);
            for class in self.holders[pick].iter().copied() {
                if reached.len() == steps.len() {
                    break;
                }
                self.visit(Step { class, replaces }, steps, &mut reached);
            }
            at += 1;
        }
        None
    }

    fn visit(&self, step: Step, steps: &mut [Option<Step>], reached: &mut Vec<usize>) {
        for pick in &self.classes[step.class].picks {
            if steps[*pick].is_none() && !self.closed[*pick] {
                steps[*pick] = Some(step);
                reached.push(*pick);
            }
        }
    }

    /// Moves as many items along the path as fit.
    fn augment(&mut self, class: usize, end: usize, steps: &[Option<Step>]) {
        let amount = trace(end, steps)
            .filter_map(|(_, step)| Some(self.held(step.class, step.replaces?)))
            .fold(self.capacity[end].min(self.classes[class].unassigned), u32::min);
        for (pick, step) in trace(end, steps) {
            self.take(step.class, pick, amount);
            if let Some(replaces) = step.replaces {
                self.release(step.class, replaces, amount);
            }
        }
        self.capacity[end] -= amount;
        self.classes[class].unassigned -= amount;
        self.classes[class].assigned += amount;
    }

    fn held(&self, class: usize, pick: usize) -> u32 {
        let class = &self.classes[class];
        class.picks.binary_search(&pick).map_or(0, |slot| class.held[slot])
    }

    fn held_mut(&mut self, class: usize, pick: usize) -> &mut u32 {
        let class = &mut self.classes[class];
        let slot = class.picks.partition_point(|other| *other < pick);
        &mut class.held[slot]
    }

    fn take(&mut self, class: usize, pick: usize, amount: u32) {
        let held = self.held_mut(class, pick);
        let before = *held;
        *held += amount;
        if before == 0 {
            self.holders[pick].push(class);
        }
    }

    fn release(&mut self, class: usize, pick: usize, amount: u32) {
        let held = self.held_mut(class, pick);
        *held -= amount;
        if *held == 0 {
            self.holders[pick].retain(|holder| *holder != class);
        }
    }

    /// Appends the taken items: from each class, as many arbitrary items as its flow.
    fn collect(mut self, objective: &Objective, taken: &mut Vec<u32>) {
        for (item, class) in (0..).zip(&self.class_of) {
            let assigned = &mut self.classes[*class].assigned;
            if *assigned > 0 && objective.wants(item) {
                *assigned -= 1;
                taken.push(item);
            }
        }
    }
}

/// Walks the path backwards from `end`, yielding each pick and the step that led to it.
fn trace(end: usize, steps: &[Option<Step>]) -> impl Iterator<Item = (usize, Step)> {
    let at = |pick: usize| steps[pick].map(|step| (pick, step));
    std::iter::successors(at(end), move |(_, step)| step.replaces.and_then(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the size of the largest union of the picks that includes item 0.
    fn union_size(picks: &[(&[u32], u32)]) -> usize {
        let picks = picks.iter().map(|&(candidates, limit)| Pick { candidates, limit });
        let picks: Vec<Pick<'_>> = picks.collect();
        let objective = Objective { wanted: vec![true; 6], required: Some(0) };
        largest_union(&picks, objective).unwrap().len()
    }

    #[test]
    fn pick_releases_items_that_another_can_take() {
        // The first pick leaves item 0 to the second.
        assert_eq!(union_size(&[(&[0, 1], 1), (&[0, 2], 1), (&[2], 1)]), 3);
        // It leaves two items of the same class to two other picks, one after the other.
        let alike: [(&[u32], u32); 4] =
            [(&[1, 2, 3, 4], 2), (&[1, 2], 1), (&[1, 2], 1), (&[0, 3, 4], 1)];
        assert_eq!(union_size(&alike), 5);
        // Likewise for two items of different classes.
        let unlike: [(&[u32], u32); 5] =
            [(&[1, 2, 3, 4], 2), (&[1, 5], 1), (&[2, 5], 1), (&[0, 3, 4], 1), (&[5], 1)];
        assert_eq!(union_size(&unlike), 6);
    }

    #[test]
    fn pick_releases_an_item_only_once() {
        // The second pick has spare capacity, but the first has nothing left to release.
        assert_eq!(union_size(&[(&[0, 1, 2], 1), (&[0, 3, 4], 2), (&[3, 4], 2)]), 4);
    }

    #[test]
    fn duplicate_item_is_taken_once() {
        assert_eq!(union_size(&[(&[0, 1, 1, 2], 2), (&[0, 1, 2], 2)]), 3);
    }
}
