"""`openssl`: keys, requests and certificates as courses make and look at them, digests and random bytes."""
