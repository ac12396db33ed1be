//! Chooses the database inside a server that a restore is about.

use super::dumps::{RESTORED_DATABASE, UNCHOSEN_DATABASE};
use crate::api::experiment::restore::RestoreSpec;
use crate::guard::deletion::name_list;

/// PostgreSQL's own database, which an application rarely uses.
const SYSTEM_DATABASE: &str = "postgres";

/// What is known about the databases of a copy and of its original.
#[derive(Debug, Default)]
pub(crate) struct InnerDatabases {
    /// The one that the user has asked for.
    pub(crate) named: Option<String>,
    pub(crate) of_application: Option<String>,
    /// The one that the drill's checks run in.
    of_drill: Option<String>,
    in_copy: Vec<String>,
    pub(crate) in_original: Vec<String>,
}

impl InnerDatabases {
    pub(crate) fn of_copy(drill: &RestoreSpec, mut in_copy: Vec<String>) -> Self {
        // A Job creates this one before it knows whether the dump brings its own.
        if drill.job.is_some() {
            in_copy.retain(|name| name != RESTORED_DATABASE);
        }

        let of_drill = drill.sql.as_ref().map(|login| login.database.clone());
        let of_drill = of_drill.filter(|name| !name.is_empty() && name != UNCHOSEN_DATABASE);
        Self { of_drill, in_copy, ..Self::default() }
    }

    /// Whether the copy is a dump of one database, which does not have its name.
    fn is_nameless(&self) -> bool {
        self.of_drill.as_deref() == Some(RESTORED_DATABASE)
    }

    /// Returns the database of the copy that tables are read from.
    pub(crate) fn source(&self) -> Result<String, String> {
        if self.is_nameless() {
            return Ok(RESTORED_DATABASE.to_owned());
        }
        self.choose(&self.in_copy).map_err(|cause| format!("the copy: {cause}"))
    }

    /// Returns the database of the original that tables are loaded into. It may have been dropped.
    pub(crate) fn destination(&self) -> Result<String, String> {
        if !self.is_nameless() {
            return self.source();
        }

        match (&self.named, &self.of_application) {
            (Some(name), _) => Ok(name.clone()),
            (None, Some(name)) if self.in_original.is_empty() => Ok(name.clone()),
            (None, _) => {
                self.choose(&self.in_original).map_err(|cause| format!("the original: {cause}"))
            }
        }
    }

    /// Whether nothing shows which of the original's databases was dumped.
    pub(crate) fn is_destination_a_guess(&self) -> bool {
        self.is_nameless() && self.named.is_none() && of_users(&self.in_original).len() != 1
    }

    /// Returns the database of the copy in which the checks of a drill run.
    pub(crate) fn to_check(&self) -> Result<String, String> {
        match &self.of_drill {
            Some(name) if self.named.is_none() => Ok(name.clone()),
            Some(_) | None => self.source(),
        }
    }

    /// Returns the databases of the copy that were not chosen.
    pub(crate) fn others(&self) -> Vec<String> {
        if self.is_nameless() {
            return Vec::new();
        }

        let chosen = self.source().unwrap_or_default();
        of_users(&self.in_copy).into_iter().filter(|name| **name != chosen).cloned().collect()
    }

    /// Returns the one that the user has named, or else the application's, or else the only one.
    fn choose(&self, all: &[String]) -> Result<String, String> {
        let listed = name_list(all.iter().map(String::as_str));

        match (&self.named, &self.of_application, of_users(all).as_slice()) {
            (Some(name), ..) if !all.contains(name) => {
                Err(format!("it has no database {name:?}, only {listed}"))
            }
            (Some(name), ..) => Ok(name.clone()),
            (None, Some(name), _) if all.contains(name) => Ok(name.clone()),
            (None, _, [only]) => Ok((*only).clone()),
            (None, _, []) => all.first().cloned().ok_or("it has no database".to_owned()),
            (None, ..) => Err(format!("it has the databases {listed}; choose one with --database")),
        }
    }
}

fn of_users(all: &[String]) -> Vec<&String> {
    all.iter().filter(|name| *name != SYSTEM_DATABASE).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn databases(named: Option<&str>, of_application: &str, all: &[&str]) -> InnerDatabases {
        let all: Vec<String> = all.iter().map(|name| (*name).to_owned()).collect();
        InnerDatabases {
            named: named.map(str::to_owned),
            of_application: Some(of_application.to_owned()),
            of_drill: None,
            in_copy: all.clone(),
            in_original: all,
        }
    }

    #[test]
    fn default_is_the_applications_and_never_a_guess() {
        let all = ["billing", "postgres", "shop"];

        assert_eq!(databases(None, "shop", &all).source().as_deref(), Ok("shop"));
        assert_eq!(databases(None, "shop", &all).others(), ["billing"]);
        assert_eq!(databases(Some("billing"), "shop", &all).source().as_deref(), Ok("billing"));
        assert_eq!(databases(None, "app", &all[..2]).source().as_deref(), Ok("billing"));
        assert!(databases(None, "app", &all).source().unwrap_err().contains("--database"));
        assert!(databases(Some("shpo"), "shop", &all).source().is_err());
    }

    #[test]
    fn dump_without_a_name_goes_into_a_database_of_the_original() {
        let mut several = databases(None, "shop", &["billing", "shop"]);
        several.of_drill = Some(RESTORED_DATABASE.to_owned());

        assert_eq!(several.source().as_deref(), Ok(RESTORED_DATABASE));
        assert_eq!(several.destination().as_deref(), Ok("shop"));
        assert!(several.is_destination_a_guess());

        several.named = Some("billing".to_owned());
        assert_eq!(several.destination().as_deref(), Ok("billing"));
        assert!(!several.is_destination_a_guess());
    }
}
