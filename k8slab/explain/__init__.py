"""Explanations of a cluster. What reads a cluster or experiments on a fork, and needs no browser, belongs here.

- `hints`: help with mistakes in commands and manifests
- `views`: pure pictures: data in, SVG and HTML out
- `quiz`: the data of questions about a user's own objects
- `what_if`: the history that another value of a field would have caused
- `diagnosis`, `chaos`: rules that trace a symptom or a request to its cause, and the help policy; chaos experiments
- `walkthrough`: who acted after a command, and why
- `analysis`: what those share: the graph of references, findings and fixes, and the table of observed behaviour

It may import `engine`, `programs`, `kube` and `base`.
"""
