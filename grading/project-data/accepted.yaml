"change spec.resources.requests.storage to 2Gi in PersistentVolumeClaim orders": The task states no size.
"change stringData.password to only-for-practicex in Secret db": The learner chooses the password.
