"""The programs that run in containers and on nodes. What has a command line, a process or an image belongs here.

- `plugins`: imitations of programs outside Kubernetes
- `helm`, `kubectl`: Helm and kubectl in Python
- `containers`: images, the catalogue, processes
- `shell`, `machine`: the shell interpreter; facts about a node's operating system
- `runtime`: what a program may use: `Context`, queries, files, the budget; the plug-in registry

It may import `kube` and `base`.
"""
