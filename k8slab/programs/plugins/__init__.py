"""Imitations of programs outside Kubernetes: commands, node tools, add-ons and applications.

The plug-ins are `commands`, `nodetools`, `addons` and each package of `apps`. Each has one manifest, `plugin.py`, which
names its code by strings, and its images in `images.yaml`. The engine finds them through `runtime/registry.py` and
never imports them. They import `runtime`, `machine` and the folders below; `.importlinter` lists the few exceptions.

The list of plug-ins is fixed, because entry points would let installed packages change the history of a seed, and with
it a grade.
"""
