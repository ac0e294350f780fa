"change metadata.name to tillx in NetworkPolicy till": Policies add up, so a second one allows DNS too.
"drop spec.egress[1].ports[1] in NetworkPolicy till": The task asks that `http://prices` answers, and the lookup of that name uses UDP.
"drop spec.egress[1].ports[1].protocol in NetworkPolicy till": The default is TCP.
"drop spec.egress[1].to in NetworkPolicy till": The task allows port 53 to any destination.
"drop spec.egress[1].to[0].podSelector in NetworkPolicy till": The task allows port 53 to any destination.
"drop spec.podSelector in NetworkPolicy till": The task says nothing about the connections of other Pods.
"drop spec.policyTypes in NetworkPolicy till": The default adds Ingress, and the task says nothing about connections to till.
"empty spec.egress[1].to[0].podSelector in NetworkPolicy till": The task allows port 53 to any destination.
"empty spec.podSelector in NetworkPolicy till": The task says nothing about the connections of other Pods.
