"""What every other folder may use: the clock, seeds, certificates, translations and the handling of files.

Code here knows no API object and no component. Outside this folder, it imports only `k8slab.errors`.
"""
