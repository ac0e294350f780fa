"""The cluster autoscaler, which resizes the cloud's node groups (`docs/reference/node-autoscaling.md`).

Its defaults and Events follow Cluster Autoscaler 1.36. It is not a plug-in, because it runs the scheduler's filters.
"""
