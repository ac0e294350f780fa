"""The Kubernetes API. What describes, stores or serves objects, without acting on them, belongs here.

- `apiserver`, `client`: the request pipeline; informers, work queues, leader election
- `rules`: defaults, validation, patch, apply, CEL
- `api`, `etcd`: the object types, which `tools/generate_api.py` generates; the store and its members
- `raft`: the consensus algorithm of etcd

It may import only `base`.
"""
