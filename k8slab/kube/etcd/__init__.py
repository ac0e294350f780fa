"""etcd, the cluster's key-value store: multi-version, with watches, modelled on etcd's mvcc package."""
