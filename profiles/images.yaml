# Families of images. The engine of each is in `names` in engines.yaml. An image that is not listed is a family of its own,
# whose data directory is unknown.
#
# images     patterns of the image's path, without its tag; the first family that matches decides
# directory  where its server keeps the data by default; {major} is its major version
# volume     the volume that the image declares, if that is not the directory
# since      a major version, and the directory and the volume from then on
# version    how its tag spells the server's version, if not by its first numbers or after `pg`:
#            Date: as RELEASE.2025-04-22; AfterSystem: as ubi9-17.4; None: the tag is the version of something else
- {images: ["*bitnami*/mariadb", "*bitnami*/mariadb-galera"], directory: /bitnami/mariadb/data}
- {images: ["*bitnami*/mongodb"], directory: /bitnami/mongodb/data/db}
- {images: ["*bitnami*/mysql"], directory: /bitnami/mysql/data}
- {images: ["*bitnami*/postgresql", "*bitnami*/postgresql-repmgr"], directory: /bitnami/postgresql/data}
- {images: ["*bitnami*/*"]}
- images: ["*/postgres", "*/pgvector", "*/postgis", "*/timescaledb"]
  directory: /var/lib/postgresql/data
  since: {major: 18, directory: "/var/lib/postgresql/{major}/docker", volume: /var/lib/postgresql}
- {images: ["*/timescaledb-ha"], directory: /home/postgres/pgdata/data}
- {images: ["*/percona-distribution-postgresql*"], directory: /data/db}
- {images: ["*/crunchy-postgres*"], version: AfterSystem}
# It has the programs of several versions, and starts the one that wrote the data.
- {images: ["*/spilo*"], version: None}
- {images: ["*/mariadb", "*/mysql", "*/mysql-server", "*/percona-server"], directory: /var/lib/mysql}
- {images: ["*/mongo", "*/mongodb-community-server", "*/mongodb-enterprise-server", "*/percona-server-mongodb"], directory: /data/db}
- {images: ["*/minio"], version: Date}
