"change metadata.name to shopx in HTTPRoute shop": The task does not name this object.
"change spec.listeners[0].name to httpx in Gateway public": The task does not name the listeners.
"drop spec.rules[3].matches[0].path.type in HTTPRoute shop": The default is PathPrefix.
