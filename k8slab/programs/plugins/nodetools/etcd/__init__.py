"""`etcdctl`, `etcdutl`, and etcd as an application's own store."""
