# Mutants that still do everything that the task states.
"empty spec.template.spec.topologySpreadConstraints[0].labelSelector in Deployment shop": matchLabelKeys still selects exactly the Pods of this revision.
"empty spec.selector in PodDisruptionBudget shop": The namespace has no other Pods.
