"change `RETRY` to 7s": A shorter delay only notices the expiry earlier.
"drop the condition `self.waits(rs, now)` in reconcile()": An additional reconcile changes nothing.
