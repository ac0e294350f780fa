"""Keys, signatures and certificates in pure Python, derived deterministically from the cluster's seed.

A lab needs only a few signatures, all reproducible: ServiceAccount tokens (RS256) and certificates (ECDSA with RFC 6979
nonces). Both are plain integer arithmetic, and a key is an ordinary value that can be copied and pickled with the lab.

The `cryptography` package is not used for two reasons: it is not always available in a browser (Pyodide), and it cannot
derive keys from a seed. This code does not resist timing attacks, and anyone who knows the seed knows the keys.
`k8slab.engine.serve` therefore protects network access separately.
"""
