# Mutants that still do everything that the task states.
"change value to 250 in PriorityClass production": Any priority between that of the report and that of payments is right.
"change value to 4000 in PriorityClass production": Any priority between that of the report and that of payments is right.
"change spec.template.spec.containers[0].name to shopx in Deployment shop": The task requires the image, not the name of the container.
