k8s.gcr.io/e2e-test-images/agnhost:
  like: registry.k8s.io/e2e-test-images/agnhost
  tags: ["2.21"]
  binaries: [/agnhost, agnhost, /agnhost-2]
  packages: [alpine, e2e-agnhost, bash, curl, dnsutils, iproute2, netcat]
  program: {server: e2e-agnhost}

gcr.io/kubernetes-e2e-test-images/nautilus:
  like: registry.k8s.io/e2e-test-images/agnhost
  tags: ["1.0"]
  cmd: [test-webserver]
  program:
    files: {/data.json: '{"image": "nautilus.jpg"}'}

gcr.io/kubernetes-e2e-test-images/nonewprivs:
  size: 4M
  tags: ["1.0"]
  cmd: [nnp]
  packages: [alpine, nonewprivs]

gcr.io/kubernetes-e2e-test-images/jessie-dnsutils:
  like: registry.k8s.io/e2e-test-images/jessie-dnsutils
  tags: ["1.0"]

gcr.io/kubernetes-e2e-test-images/nonroot:
  size: 20M
  tags: ["1.0"]
  cmd: [sh]
  user: "1234"
