resources: [pod.yaml]
namePrefix: two-
configMapGenerator: [{name: settings, literals: [from=two]}]
