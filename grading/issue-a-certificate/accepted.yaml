"change metadata.name to webx in Certificate web": The task does not name this object.
