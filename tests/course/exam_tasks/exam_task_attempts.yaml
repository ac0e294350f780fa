# Attempts at exam tasks that differ from the reference solution. `lines` are typed as they are; `replace` edits the
# reference solution, and `after` is typed after it. `fails` lists the checks that must fail, so an attempt without it is
# a right solution.
apiserver_down:
  a symbolic link in place of the missing file:
    replace: ["sed -i 's|{wrong}|{right}|' /etc/kubernetes/manifests/kube-apiserver.yaml", "ln -s etcd/ca.crt /etc/kubernetes/{wrong}"]
kubelet_down:
  started, but not enabled: {replace: [enable --now, start], fails: [survives_reboot]}
service_endpoints:
  the worker is deleted: {replace: [",tier=web", "; kubectl -n {ns} delete deployment {app}-worker"], fails: [selects, answers]}
  a selector that also matches the worker: {replace: [",tier=web", ""], fails: [selects, answers]}
scheduler_down:
  the Deployment is restarted too: {after: "kubectl -n {ns} rollout restart deployment {app}"}
  the Pods are placed by hand:
    lines: kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'
    fails: [component_runs, available]
cluster_dns:
  CoreDNS is left to restart by itself: {replace: [rollout, "version --client #"]}
node_runtime:
  kindnet writes its configuration again:
    lines: |
      ssh {node} systemctl start containerd
      kubectl -n kube-system delete pod -l app=kindnet --field-selector spec.nodeName={node2}
debug_container:
  the policy is deleted: {replace: [sleep 10, "sleep 10; kubectl -n {ns} delete netpol deny-all"], fails: [response]}
pending_claim:
  the volume is changed to fit the claim:
    lines: |
      for one in $(kubectl get pv -o name); do
        kubectl get $one --no-headers | grep -q " $(({size} + 2))Gi" &&
          kubectl patch $one -p '{"spec":{"storageClassName":"nfs","accessModes":["ReadWriteOnce"]}}'
      done
      sleep 30
    fails: [bound]
pending_pods:
  the node gets the wrong label:
    lines: |
      kubectl -n {ns} set resources deployment {app} --requests=cpu=0.{cpu}
      kubectl label node {node} disk=ssd
    fails: [selector]
role_binding:
  one verb too many: {replace: ["get,list", "get,list,watch"], fails: [nothing_else]}
cluster_role:
  the developers' role is bound everywhere: {replace: [create rolebinding, create clusterrolebinding], fails: [developers]}
etcd_restore:
  all paths are changed, and the revision is not bumped:
    lines: |
      etcdutl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd-{ns2}
      sed -i 's|/var/lib/etcd|/var/lib/etcd-{ns2}|' /etc/kubernetes/manifests/etcd.yaml
  the objects are created again:
    lines: |
      kubectl create namespace {ns}
      kubectl -n {ns} create deployment {app} --image=nginx:1.29
    fails: [directory, restored]
upgrade_control_plane:
  the kubelet is not restarted: {replace: [systemctl restart kubelet, ""], fails: [kubelet]}
upgrade_minor_version:
  the package index is not updated: {replace: [apt-get update, ""], fails: [components, kubelet, kubectl]}
drain_node:
  the budget is deleted:
    replace: [get poddisruptionbudgets, "delete pdb {app}"]
    fails: [moved]
renew_certificate:
  a kubeconfig is renewed too: {after: kubeadm certs renew admin.conf, fails: [renewed]}
install_cni:
  a policy for testing is left:
    after: |
      kubectl -n {ns} apply -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: test}
      spec: {podSelector: {}}
      EOF
  Flannel: {replace: [kindnet, flannel], fails: [enforces]}
kustomize_overlay:
  the image's full name: {replace: ["  newTag", "  newName: docker.io/library/nginx\n  newTag"]}
  the base is edited:
    replace: [kubectl apply, "sed -i s/1.28/1.29/ {app}/base/deployment.yaml; kubectl apply"]
    fails: [settings]
helm_install:
  another release is rendered: {replace: ["template {app}", "template {app}-web"], fails: [rendered]}
  ten times the replicas are rendered: {replace: ["$VALUES >", "$VALUES --set replicaCount={replicas}0 >"], fails: [rendered]}
  the installed manifests are saved: {after: "helm get manifest {app} -n {ns2} > /root/{app}.yaml"}
helm_upgrade:
  the old values are lost: {replace: [" -f values.yaml", ""], fails: [upgraded]}
  the values are reused: {replace: ["-f values.yaml", "--reuse-values --install --wait"]}
  the values are saved with their heading: {replace: [" | grep -v USER-SUPPLIED", ""]}
limit_range:
  the quota leaves out Pods with a deadline: {replace: ["--hard=", "--scopes=NotTerminating --hard="], fails: [totals]}
  the quota leaves out Pods without requests: {replace: ["--hard=", "--scopes=NotBestEffort --hard="], fails: [totals]}
  a second quota is lower: {after: "kubectl -n {ns} create quota small --hard=pods=5", fails: [totals]}
  a lower maximum for each Pod:
    replace: ["    max: {memory: 1Gi}", "    max: {memory: 1Gi}\n  - {type: Pod, max: {memory: 900Mi}}"]
    fails: [maximum, totals]
  a CPU quota rejects Pods without resources: {replace: ["--hard=", "--hard=requests.cpu=2,"], fails: [defaults]}
  test Pods use up the quota:
    replace: ["memory={total}Gi", "memory={total}Gi; kubectl -n {ns} create deploy t --image=nginx --replicas=21; sleep 9"]
custom_dns:
  the Pod for testing is deleted: {after: "kubectl -n {ns} delete pod client"}
  no fallthrough: {replace: [fallthrough, ""], fails: [resolves]}
  CoreDNS reloads by itself: {replace: [rollout, "version --client #"]}
policy_ingress:
  a further client that does not exist yet:
    replace: ["    ports:", "    - podSelector: {matchLabels: {role: admin}}\n    ports:"]
    fails: [only_clients]
  two peers instead of one: {replace: ["      podSelector", "    - podSelector"], fails: [only_clients]}
  egress is denied too: {replace: ["[Ingress]", "[Ingress, Egress]"], fails: [unrestricted]}
policy_egress:
  DNS only outside the cluster and in kube-system:
    replace: ["  - ports:\n", "  - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}, {ipBlock: {cidr: 8.0.0.0/8}}]\n    ports:\n"]
    fails: [dns]
  the Service's port: {replace: ["port: 5678", "port: {port}"], fails: [backend]}
  all ports of the application: {replace: ["    ports:\n    - port: 5678\n", ""], fails: [backend]}
  all ports of all destinations: {replace: ["  - ports:\n", "  - {}\n  - ports:\n"], fails: [backend, dns]}
  DNS only with UDP: {replace: ["protocol: TCP", "protocol: UDP"], fails: [dns]}
policy_labels:
  the third application is stopped:
    lines: kubectl -n {ns} label pod client trusted=yes; kubectl -n {ns} scale deployment {app3} --replicas=0
    fails: [first, second]
  the label that opens everything: {lines: "kubectl -n {ns} label pod client trusted=yes", fails: [first, second]}
ingress_paths:
  both paths are prefixes: {replace: ["status=", "status*="], fails: [exact]}
ingress_tls:
  the Secret's name is wrong: {replace: ['"secretName":"', '"secretName":"x'], fails: [https]}
gateway_migration:
  a second host: {replace: ["[{app}.example.com]", "[{app}.example.com, www.example.org]"], fails: [route]}
  no host name: {replace: ["hostnames:", "# hostnames:"], fails: [route]}
gateway_split:
  a few requests with the header go to the old version:
    replace: ["    - {name: {app}-v2, port: {port}}", "    - {name: {app}-v2, port: {port}, weight: 19}\n    - {name: {app}-v1, port: {port}}"]
    fails: [header]
  the header is not matched: {replace: ["- headers:\n      - {name: X-Channel, value: {channel}}", "- path: {value: /}"], fails: [header, weights]}
  no weights: {replace: [", weight: {rest}", ""], fails: [weights]}
rolling_update:
  a longer ticket number: {replace: ["{ticket}", "{ticket}x"], fails: [change_cause]}
  the ticket with a description: {replace: ["{ticket}", "'{ticket}: new image'"]}
  a percentage that rounds down: {replace: ['"maxUnavailable":0', '"maxUnavailable":"10%"']}
rollback:
  one step back: {lines: "kubectl -n {ns} rollout undo deployment {app}", fails: [named, rolled_back]}
dedicated_node:
  an affinity that excludes no node: {replace: ["In, values: [{ns}]", "NotIn, values: [other]"], fails: [placed]}
  no toleration: {replace: ["key: team, value", "key: other, value"], fails: [placed]}
spread_replicas:
  only Pods of one revision are apart:
    replace: ["            labelSelector:", "            matchLabelKeys: [pod-template-hash]\n            labelSelector:"]
    fails: [apart]
  the wrong Pods are avoided: {replace: ["app: {app}", "app: other"], fails: [apart]}
node_agent:
  the taint is removed:
    replace: [kubectl -n, "kubectl taint node control-plane-1 node-role.kubernetes.io/control-plane-; kubectl -n"]
    fails: [everywhere]
config_map:
  literal variables: {replace: ["--from=configmap/{app}-env", "LOG_LEVEL={level} WORKERS={workers}"], fails: [variables]}
retained_volume:
  the claim gets the empty volume: {replace: ["volumeName: {volume}", "volumeName: {spare}"], fails: [bound, data]}
init_container:
  a longer text: {replace: ["{token}", "{token}x"], fails: [page]}
  the text in a heading: {replace: ["{app} {token}", "'<h1>{app} {token}</h1>'"]}
sidecar:
  tail starts before the file exists: {replace: ["[tail, -F,", "[tail, -n+1, -f,"]}
  the file is printed once: {replace: ["[tail, -F, /var/log/app/{app}.log]", '[sh, -c, "sleep 15; cat /var/log/app/*; sleep 9999"]'], fails: [streams]}
canary:
  the canary has labels of its own: {replace: ["s/track: stable/", "s/app: .*/app: new/; s/track: stable/"], fails: [share]}
slow_start:
  the startup probe gives up too early: {replace: ['24},', '2},'], fails: [stable, ready]}
pod_security:
  an old version of the standard:
    after: kubectl label namespace {ns} pod-security.kubernetes.io/enforce-version=v1.24
    fails: [enforced]
  the current version of the standard: {after: "kubectl label namespace {ns} pod-security.kubernetes.io/enforce-version=v1.36"}
  no seccomp profile: {replace: [seccompProfile, "# seccompProfile"], fails: [complies]}
service_account:
  the ServiceAccount turns the token off:
    lines: |
      kubectl -n {ns} create serviceaccount {app}
      kubectl -n {ns} patch serviceaccount {app} -p '{"automountServiceAccountToken":false}'
      kubectl -n {ns} set serviceaccount deployment {app} {app}
      kubectl -n {ns} create token {app} --duration=$(({hours} * 60))m > token
immutable_config:
  the Pods are not restarted: {replace: [rollout restart, get], fails: [in_use]}
ingress_repair:
  a Pod for testing is left: {after: "kubectl run test --image=nginx:1.29"}
  the missing Service is created:
    lines: |
      kubectl -n {ns} patch ingress {app} -p '{"spec":{"ingressClassName":"traefik"}}'
      kubectl -n {ns} expose deployment {app} --name={app}-svc --port=5678
    fails: [answers]
etcd_members:
  the member is removed:
    replace:
    - ssh {node} mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/
    - E='etcdctl --cacert=ca.crt --cert=server.crt --key=server.key'; $E member remove $($E member list | grep {node} | cut -d, -f1)
    fails: [back]
paused_rollout:
  the update starts first: {replace: ["describe deployment {app} | grep -A 4 Conditions", "rollout resume deployment {app}"], fails: [strategy]}
forbidden_requests:
  a second Role:
    replace: ["patch role", "create role more --verb=list --resource={resource} #"]
    after: kubectl -n {ns} create rolebinding more --role=more --serviceaccount={ns}:{app}
    fails: [permission]
user_certificate:
  a certificate for a longer user name:
    replace: [kubectl apply, "openssl req -new -key user/user.key -subj /CN={app}-developer -out user/user.csr; kubectl apply"]
    fails: [authenticates]
  every user gets the permission: {replace: ["--user={app}-dev", "--group=system:authenticated"], fails: [permission]}
ephemeral_volume:
  another command: {replace: ['"86400"', '"3600"'], fails: [runs]}
service_names:
  a headless Service without ports: {replace: [" --port=80", ""]}
load_balancer:
  the ranges in an annotation:
    replace: ['"loadBalancerSourceRanges":["{clients}"],', ""]
    after: kubectl -n {ns} annotate service {app}-public service.beta.kubernetes.io/load-balancer-source-ranges={clients}
cron_job:
  the schedule in another notation: {replace: ["* * *'", "? 1-12 sun-sat'"]}
failing_pods:
  the image is fixed in the Pod: {replace: ["deployment/{app} main", "pods -l app={app} main"], fails: [image]}
blue_green:
  the running Pods are labelled:
    after: kubectl -n {ns} label pods -l slot=green live=yes; kubectl -n {ns} set selector service {app} live=yes
    fails: [switched]
join_node:
  a later file turns forwarding off: {after: "ssh {node} 'echo net.ipv4.ip_forward = 0 > /etc/sysctl.d/zz.conf'", fails: [forwarding]}
image_build:
  with Podman and a redirection: {replace: ["docker save -o /root/{app}.tar {app}:{version}", "podman save {app}:{version} > /root/{app}.tar"]}
  without the argument: {replace: ["--build-arg RELEASE={token} ", ""], fails: [built, saved, runs]}
  the Dockerfile is edited: {replace: ["docker build --build-arg RELEASE={token}", "sed -i s/=dev/={token}/ /root/{app}/Dockerfile; docker build"], fails: [built]}
  saved by its ID: {replace: [".tar {app}:{version}", ".tar $(docker images -q {app}:{version})"], fails: [saved]}
  the archive holds the directory: {after: "tar cf /root/{app}.tar {app}", fails: [saved]}
  not loaded: {replace: [kind load docker-image, echo], fails: [runs]}
image_update:
  the user has a group: {replace: ["USER {user}", "USER {user}:{user}"]}
  a build argument in place of the variable: {replace: [ENV, ARG], fails: [pushed, rolled_out]}
  loaded, but not pushed: {replace: [docker push, kind load docker-image], fails: [pushed, both_versions]}
  the old tag is overwritten too:
    after: docker tag registry.example.com/{app}:2 registry.example.com/{app}:1; docker push registry.example.com/{app}:1
    fails: [both_versions]
  the Deployment sets the variable:
    replace: ["echo 'ENV TEAM={app2}' >> /root/{app}/Dockerfile", "kubectl -n {ns} set env deployment {app} TEAM={app2}"]
    fails: [pushed]
  not rolled out: {replace: [set image, set image --dry-run=client], fails: [rolled_out]}
