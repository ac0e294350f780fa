"change anna to annax in `kubectl -n shop create rolebinding anna --role=...`": The task does not name this object.
