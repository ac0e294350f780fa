"""``k8slab course import``: lessons from Markdown labs and Killercoda scenarios.

The material is untrusted. Its text reaches only Markdown cells, the bodies of ``%%node`` cells and ``scripts.yaml``.
"""

from k8slab.course.importer.scripts import Scripts

__all__ = ["Scripts"]
