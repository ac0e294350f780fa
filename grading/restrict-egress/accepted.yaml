"change metadata.name to checkoutx in NetworkPolicy checkout": The task does not name this object.
"drop spec.egress[0].to[0].podSelector in NetworkPolicy only-dns": The task allows port 53 to every Pod in kube-system.
"drop spec.podSelector in NetworkPolicy only-dns": The default is the empty selector.
"empty spec.egress[0].to[0].podSelector in NetworkPolicy only-dns": The task allows port 53 to every Pod in kube-system.
