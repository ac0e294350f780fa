"drop `{}` from `record.data or {}` in claim()": The task says that the namespace holds only records and kube-root-ca.crt, and all of these have data.
