//! How well firebreak knows each database system, from `profiles/tested.yaml`.

use std::fmt;
use std::sync::LazyLock;

use serde_json::Value;

use crate::base::yaml;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::profile::Profile;
use crate::model::inventory::{Group, Inventory};
use crate::operators::DatabaseOperator;

/// What firebreak's knowledge of a system rests on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum TestLevel {
    /// Its source, its manual or a user's profile.
    #[default]
    Read,
    /// Tests in which an important part of it was replaced.
    StandIn,
    /// Tests with the system itself.
    Real,
}

/// A row of the table. The default is that of a system which has never run.
#[derive(Debug, Default)]
pub(crate) struct TestedSystem {
    pub(crate) level: TestLevel,
    operator: String,
    profiles: Vec<String>,
    engines: Vec<String>,
    stand_in: String,
    pub(crate) version: String,
    pub(crate) ran: String,
    pub(crate) not_run: String,
}

static SYSTEMS: LazyLock<Vec<TestedSystem>> = LazyLock::new(|| {
    let documents = yaml::read(include_str!("../../../../profiles/tested.yaml"), usize::MAX);
    let table = documents.into_iter().flatten().next();
    // Without the table, every system counts as only read, which promises the least.
    let rows = table.as_ref().and_then(|table| table.value.as_array());
    rows.into_iter().flatten().map(TestedSystem::of_row).collect()
});

static ONLY_READ: LazyLock<TestedSystem> = LazyLock::new(TestedSystem::default);

impl TestLevel {
    /// Returns its name in the table and in JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Read => "Read",
            Self::StandIn => "StandIn",
            Self::Real => "Real",
        }
    }
}

impl TestedSystem {
    fn of_row(row: &Value) -> Self {
        let field = |pointer: &str| text(row, pointer).to_owned();
        let names = |pointer: &str| {
            list(row, pointer).iter().filter_map(Value::as_str).map(str::to_owned).collect()
        };

        let mut levels = [TestLevel::Real, TestLevel::StandIn].into_iter();
        Self {
            level: levels.find(|level| row["level"] == level.name()).unwrap_or_default(),
            operator: field("/operator"),
            profiles: names("/profiles"),
            engines: names("/engines"),
            stand_in: field("/standIn"),
            version: field("/version"),
            ran: field("/ran"),
            not_run: field("/notRun"),
        }
    }

    fn find(is_wanted: impl Fn(&Self) -> bool) -> &'static Self {
        SYSTEMS.iter().find(|system| is_wanted(system)).unwrap_or(&ONLY_READ)
    }

    pub(crate) fn of_operator(operator: &DatabaseOperator) -> &'static Self {
        Self::find(|system| system.operator == operator.name)
    }

    pub(crate) fn of_shipped_profile(profile: &Profile) -> &'static Self {
        Self::find(|system| system.profiles.contains(&profile.name))
    }

    /// Returns that of an engine that runs without an operator.
    pub(crate) fn of_engine(engine: &str) -> &'static Self {
        Self::find(|system| system.engines.iter().any(|listed| listed == engine))
    }

    pub(crate) fn of_database(group: &Group, inventory: &Inventory) -> &'static Self {
        if let Some(operator) = DatabaseOperator::of_database(group) {
            return Self::of_operator(operator);
        }
        if let Some(facts) = group.profile()
            && facts.profile.is_shipped
        {
            return Self::of_shipped_profile(&facts.profile);
        }

        // Tests of an engine say nothing about an operator that runs it.
        let is_operated = inventory.id_of(group).is_some_and(|id| inventory.is_operated(id));
        match &group.database {
            Some(database) if !is_operated => Self::of_engine(&database.engine),
            Some(_) | None => &ONLY_READ,
        }
    }

    pub(crate) fn has_run(&self) -> bool {
        self.level != TestLevel::Read
    }
}

impl fmt::Display for TestedSystem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.level {
            TestLevel::Real => write!(f, "run for real in firebreak's tests"),
            TestLevel::StandIn => write!(f, "run with a stand-in: {}", self.stand_in),
            TestLevel::Read => write!(f, "only read, and never run in firebreak's tests"),
        }
    }
}
