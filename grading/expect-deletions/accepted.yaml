"change `RETRY` to 7s": A shorter delay only notices the expiry earlier.
"change `RETRY` to 120s": The third retry comes at 6 minutes, the task's limit. A timer left from an earlier expectation could make it later, as in the right solution retry-after-the-timeout.
"drop the condition `self.waits(rs, now)` in reconcile()": An additional reconcile changes nothing.
