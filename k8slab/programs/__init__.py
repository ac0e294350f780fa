"""The programs that run in containers and on nodes: the shell, kubectl, Helm and the plug-ins, with their runtime.

What has a command line, a process or an image belongs here. It may import `kube` and `base`.
"""
