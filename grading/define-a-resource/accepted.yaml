"change spec.names.singular to cachex in CustomResourceDefinition caches.platform.example.com": The task states only the plural and the short name.
"drop spec.names.singular in CustomResourceDefinition caches.platform.example.com": The task states only the plural and the short name.
