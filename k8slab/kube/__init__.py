"""The Kubernetes API: object types, their rules, the API server, its client library, etcd and Raft.

What stores or serves objects, without acting on them, belongs here. It may import only `base`.
"""
