"""What every folder may use. What needs no API object and no component belongs here.

- `hub_client`, `pki`: the kernels' client of the hub's service; keys and certificates
- `sim`, `patterns`, `advice`: the clock, seeds and journal; regular expressions; the wording of remedies
- `i18n`, `locales`, `storage`: the lookup of translations, and their catalogues; the one way to write users' files
- single modules, such as `kubernetes_version`, from which all others derive the simulated version

Outside this folder, it imports only `k8slab.errors`, as every folder may.
"""
