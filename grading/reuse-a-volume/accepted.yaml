"change spec.resources.requests.storage to 2Gi in PersistentVolumeClaim catalog": The volume is large enough for this request too.
"change spec.resources.requests.storage to 2Gi in PersistentVolumeClaim orders": The volume is large enough for this request too.
