"drop `{}` from `record.data or {}` in claim()": Every record has data, and the task has no host that is named like another ConfigMap.
