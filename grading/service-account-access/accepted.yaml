"change reporter to reporterx in `kubectl create rolebinding reporter -n shop --r...`": The task does not name this object.
