"""Videos and captioned pictures: `.gif`, `.mp4` and `.png`.

`from_lab`, and `k8slab.notebook.lab.scenario.video` for a scenario, make the `frames`. `layout` draws each as SVG, with
its `caption` and its `terminal`. `raster` turns that into pixels, and `encoding` into a file. Only those two need the
extra `video`.
"""
