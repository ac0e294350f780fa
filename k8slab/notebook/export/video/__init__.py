"""Videos and captioned pictures: `.gif`, `.mp4` and `.png`.

`from_lab`, and `k8slab.notebook.lab.scenario.video` for a scenario, make the `frames`. `layout` draws each as SVG, with
its `caption`, its `terminal`, and a picture or a moving `scene`. `raster` turns that into pixels, and `encoding` and
`gif` into a file. Only those three need the extra `video`.
"""
