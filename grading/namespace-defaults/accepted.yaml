"change metadata.name to budgetx in ResourceQuota budget": The task does not name this object.
"change metadata.name to defaultsx in LimitRange defaults": The task does not name this object.
