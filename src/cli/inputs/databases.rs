//! Evaluates the backups of databases, in the context of either manifests or a live cluster.

use super::Subject;
use super::live::Live;
use super::vicinity::Vicinity;
use crate::backup::{self, Defaults, Known};
use crate::cli::report::Source;
use crate::fault::Accounts;
use crate::inventory::Cluster;
use crate::k8s::backup_cache::Beside;
use crate::object::Object;
use crate::request::{Request, User};
use crate::webhook::backup::Injector;

/// Source of the objects that the backups of databases depend on.
pub enum Sight {
    /// Manifests read from files.
    Files(Box<Vicinity>),
    /// A live cluster, with the objects already listed from it.
    Cluster(Live, Box<Beside>),
}

/// A database with the context needed to evaluate its backups.
pub struct Asked<'a> {
    /// The database.
    pub subject: &'a Subject,
    /// The compiled BackupDefaults.
    pub defaults: &'a Defaults,
    /// Schema of the database and the cluster state that it depends on.
    pub known: &'a Known<'a>,
    vicinity: Option<&'a Vicinity>,
}

impl Asked<'_> {
    /// Returns the assumptions made so far about state that the manifests do not contain.
    #[must_use]
    pub fn assumed(&self) -> Vec<String> {
        self.vicinity.map(Vicinity::assumed).unwrap_or_default()
    }

    /// Whether the input is manifests and the CRD of the database is not among them.
    #[must_use]
    pub fn is_undefined(&self) -> bool {
        self.vicinity.is_some() && self.known.schema.is_none()
    }
}

/// Function that inspects a database. Returns `None` for objects that are not databases.
pub type Tell<T> = fn(&Asked<'_>) -> Option<T>;

impl Sight {
    /// Creates a source for a live cluster.
    #[must_use]
    pub fn of(live: &Live, cluster: &Cluster) -> Self {
        Self::Cluster(live.clone(), Box::new(Beside::of(cluster)))
    }

    /// Returns the databases of a live cluster. Empty for manifests.
    #[must_use]
    pub fn databases(&self) -> Vec<Subject> {
        let Self::Cluster(_, beside) = self else {
            return Vec::new();
        };
        let all = backup::kinds().filter_map(|it| beside.objects((it.group, it.kind), ""));
        let subject = |object: Object| Subject {
            source: Source::whole(""),
            request: Request::create(object, User::default()),
        };
        all.flatten().map(subject).collect()
    }

    /// Calls `inspect` for each database among the subjects.
    ///
    /// # Errors
    /// Fails if the live cluster is no longer reachable.
    pub fn tell<T>(
        &self,
        subjects: &[Subject],
        defaults: &Defaults,
        tell: Tell<T>,
    ) -> anyhow::Result<Vec<T>> {
        match self {
            Self::Files(vicinity) => Ok(by_files(subjects, defaults, (vicinity, tell))),
            Self::Cluster(live, beside) => live.asking(async |client| {
                let injector = Injector::new(client, &Accounts::default());
                let mut told = Vec::new();
                for subject in subjects {
                    let about = |known: &Known<'_>| {
                        tell(&Asked {
                            subject,
                            defaults,
                            known,
                            vicinity: None,
                        })
                    };
                    let target = &subject.request.target;
                    told.extend(injector.settled(target, beside, about).await);
                }
                told
            }),
        }
    }
}

/// Calls `inspect` for each database among the subjects, using manifests as context.
fn by_files<T>(
    subjects: &[Subject],
    defaults: &Defaults,
    (vicinity, tell): (&Vicinity, Tell<T>),
) -> Vec<T> {
    let each = subjects.iter().filter_map(|subject| {
        let schema = vicinity.schema(subject.request.object.as_ref()?.reference());
        let known = Known {
            schema: schema.as_ref(),
            around: vicinity,
            operators: &[],
        };
        tell(&Asked {
            subject,
            defaults,
            known: &known,
            vicinity: Some(vicinity),
        })
    });
    each.collect()
}
