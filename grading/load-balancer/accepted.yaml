"drop spec.selector.app in Service admin": The remaining label selects the same Pods.
