# Wrong solutions, with the points and a part of the feedback that each must get.
older-controller:
  thought: Endpoints come from the Endpoints controller.
  cells:
    controller: controller = "endpoints-controller"
  points: 5
  told: Which kind of object is missing

slice-by-hand:
  thought: I can write the missing EndpointSlice myself.
  cells:
    repair:
    - 'true'
    - |
      addresses = [pod.status.podIP for pod in lab.list("pods", namespace="default")]
      lab.apply(f"""
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {{name: shop-1, labels: {{kubernetes.io/service-name: shop}}}}
      addressType: IPv4
      ports: [{{port: 80}}]
      endpoints: [{{addresses: [{addresses[0]}]}}, {{addresses: [{addresses[1]}]}}]
      """)
  points: 1
  told: still does not do its work

only-this-controller:
  thought: The flag names the controller to turn on.
  cells:
    repair: |
      cd /etc/kubernetes/manifests
      sed -i 's/--controllers=.*/--controllers=endpointslice-controller/' kube-controller-manager.yaml
  points: 1
  told: other controllers are turned off

everything-on:
  thought: Without the flag, all controllers run.
  cells:
    repair: |
      cd /etc/kubernetes/manifests
      sed -i '/--controllers=/d' kube-controller-manager.yaml
  points: 4
  told: a finished Job was deleted

star-is-everything:
  thought: The star covers all controllers, so I need to name only the one that stays off.
  cells:
    repair: |
      cd /etc/kubernetes/manifests
      sed -i 's/--controllers=.*/--controllers=*,-ttl-after-finished-controller/' kube-controller-manager.yaml
  points: 4
  told: "now turned off: bootstrapsigner, tokencleaner"

list-without-the-star:
  thought: I list the controllers that I know.
  cells:
    repair: |
      sed -i 's/--controllers=.*/--controllers=endpointslice-controller,deployment-controller,replicaset-controller,job-controller,serviceaccount-controller,root-ca-certificate-publisher-controller,bootstrapsigner,tokencleaner/' /etc/kubernetes/manifests/kube-controller-manager.yaml
  points: 4
  told: now turned off
