"""`openssl`: creates and inspects keys, signing requests and certificates; also digests and random bytes."""
