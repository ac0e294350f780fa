resources: [pod.yaml]
namePrefix: one-
configMapGenerator: [{name: settings, literals: [from=one]}]
