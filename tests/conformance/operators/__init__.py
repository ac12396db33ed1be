"""The real mariadb-operator and etcd-operator, with real databases."""
