"change spec.template.spec.containers[0].image to nginx:latest in Deployment web": The task requires no particular tag for this container.
"change spec.template.spec.containers[0].name to webx in Deployment web (2)": The task does not name the container.
"change spec.template.spec.tolerations[1].tolerationSeconds to 5 in Deployment web": A power cut makes a node unreachable, so the toleration for not-ready has no effect.
"drop Deployment web": The second manifest meets the first task too.
"drop `lab.recover_node(\"worker-1\")`": This step only helps to measure the time, which is graded as a number.
"drop `lab.run(\"1m\")`": This step only helps to measure the time, which is graded as a number.
"drop `lab.run(\"30s\")`": This step only helps to measure the time, which is graded as a number.
"drop `lab.run(\"7m\")`": This step only helps to measure the time, which is graded as a number.
"drop spec.template.spec.tolerations[0].key in Deployment web": A toleration without a key matches the unreachable taint too.
"drop spec.template.spec.tolerations[1] in Deployment web": A power cut makes a node unreachable, so the toleration for not-ready has no effect.
"drop spec.template.spec.tolerations[1].tolerationSeconds in Deployment web": A power cut makes a node unreachable, so the toleration for not-ready has no effect.
