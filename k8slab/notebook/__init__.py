"""The ways to drive a cluster: `Lab`, command lines, exports, the demo and the sandbox.

What a notebook calls, and what does not depend on the course, belongs here. It may import `widgets`, `explain`,
`engine`, `programs`, `kube` and `base`.
"""
