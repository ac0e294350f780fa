# Mutants of exam tasks that rightly keep all points, by task, with the reason. See tools/mutate_exam_tasks.py.
apiserver_down:
  "change --name kube-apiserver to kube-apiserverx in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change -n 1 to 0 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change -n 1 to 2 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change -n 3 to 2 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change -n 3 to 4 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change 1 to 0 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change 1 to 2 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change 2 to 1 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "change 2 to 3 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop --name kube-apiserver in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop -a in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop -n 1 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop -n 3 in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop -q in `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
  "drop `crictl logs $(crictl ps -a -q --name kube-apise...`": This command only reads the log.
autoscaler:
  "drop --cpu=80% in `kubectl -n delta autoscale deployment ledger --...`": This variant asks for 80%, which is the default target.
batch_job:
  "change spec.template.spec.containers[0].name to importx in Job ledger-import": The task does not name the container.
broken_kubeconfig:
  "change --kubeconfig /root/booking.conf to /root/booking.confx in `kubectl --kubeconfig /root/booking.conf config...`": This command only lists the contexts.
  "drop --kubeconfig /root/booking.conf in `kubectl --kubeconfig /root/booking.conf config...`": This command only lists the contexts.
  "drop --kubeconfig /root/booking.conf in `kubectl --kubeconfig /root/booking.conf get nodes`": This command only tests the fixed file.
  "drop `kubectl --kubeconfig /root/booking.conf config...`": This command only lists the contexts.
  "drop `kubectl --kubeconfig /root/booking.conf get nodes`": This command only tests the fixed file.
cluster_dns:
  "drop `kubectl -n kube-system rollout restart deployme...`": The crashing CoreDNS containers restart and read the fixed Corefile.
  "drop `kubectl -n lagoon exec client -- nslookup catal...`": This lookup only tests the result.
cluster_role:
  "change inventory-audit to inventory-auditx in `kubectl create clusterrolebinding inventory-aud...`": The task does not name the binding.
  "change inventory-developers to inventory-developersx in `kubectl -n onyx create rolebinding inventory-de...`": The task does not name the binding.
custom_dns:
  "drop `kubectl -n kube-system rollout restart deployme...`": CoreDNS reloads its Corefile by itself.
debug_container:
  "change 3600 to 14400 in `kubectl -n fjord debug booking --image=busybox:...`": The task does not say how long the ephemeral container runs.
  "change 3600 to 900 in `kubectl -n fjord debug booking --image=busybox:...`": The task does not say how long the ephemeral container runs.
dedicated_node:
  "drop spec.template.spec.tolerations[0].effect": A toleration without an effect matches all effects of the taint.
drain_node:
  "change 1 to 2 in `kubectl -n ember scale deployment pricing --rep...`": The task allows more replicas.
  "change 2 to 3 in `kubectl -n ember scale deployment pricing --rep...`": The task allows more replicas.
  "drop `kubectl cordon worker-1`": Draining also cordons the node.
ephemeral_volume:
  "change spec.containers[0].name to mainx in Pod orders": The task does not name the container.
etcd_members:
  "change --cacert ca.crt to ca.crtx in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "change --cert server.crt to server.crtx in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "change --key server.key to server.keyx in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "drop --cacert=ca.crt in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "drop --cert=server.crt in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "drop --cluster in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "drop --key=server.key in `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
  "drop `cd /etc/kubernetes/pki/etcd`": This affects only the health query, which changes nothing.
  "drop `etcdctl --cacert=ca.crt --cert=server.crt --key...`": This affects only the health query, which changes nothing.
etcd_restore:
  "change --bump-revision 1000000 to 250000 in `etcdutl snapshot restore /opt/backup/etcd.db --...`": The task asks for no particular revision.
  "change --bump-revision 1000000 to 4000000 in `etcdutl snapshot restore /opt/backup/etcd.db --...`": The task asks for no particular revision.
gateway_migration:
  "change spec.listeners[0].name to httpx in Gateway garnet": The task does not name the listener.
  "drop spec.rules[0].matches[0].path.type in HTTPRoute booking": PathPrefix is the default type.
helm_install:
  "change -n quartz to default in `helm template pricing example/web --version 1.0...`": The chart renders no namespace, so the file is the same.
  "drop -n quartz in `helm template pricing example/web --version 1.0...`": The chart renders no namespace, so the file is the same.
helm_upgrade:
  "change -v USER-SUPPLIED to USER-SUPPLIEDx in `helm get values inventory -n quartz | grep -v U...`": The heading becomes an empty value that the chart does not use.
  "change 1 to 0 in `helm rollback gallery 1 -n quartz`": Revision 0 means the previous revision, which is 1.
  "drop --version 1.2.0 in `helm upgrade inventory example/web -n quartz --...`": Version 1.2.0 is the newest, which Helm takes by default.
ingress_repair:
  "drop --class=traefik in `kubectl -n basalt create ingress booking --clas...`": Traefik also handles an Ingress without a class, and the site answers.
ingress_tls:
  "drop spec.tls[0].hosts in `kubectl -n ember patch ingress gallery -p '{\"sp...`": Traefik selects the certificate by its DNS names, so HTTPS works with it.
kubelet_down:
  "drop --now in `systemctl enable --now kubelet`": The later restart starts the kubelet.
  "drop `systemctl restart kubelet`": The unit has Restart=always, so the kubelet starts with the fixed flags.
node_agent:
  "change spec.template.spec.containers[0].name to agentx in DaemonSet pricing-agent": The task does not name the container.
  "drop spec.template.spec.tolerations[0].effect in DaemonSet pricing-agent": A toleration without an effect matches all effects of the taint.
node_runtime:
  "drop `ssh worker-2 systemctl is-active kubelet contai...`": This command only shows the state of the units.
pod_to_deployment:
  "change spec.template.spec.containers[0].name to mainx in Deployment booking": The task does not name the container.
policy_egress:
  "change -m 2 to 1 in `kubectl -n maple exec deployment/reviews -- cur...`": This request only tests the result.
  "change -m 2 to 3 in `kubectl -n maple exec deployment/reviews -- cur...`": This request only tests the result.
  "drop -m 2 in `kubectl -n maple exec deployment/reviews -- cur...`": This request only tests the result.
  "drop -s in `kubectl -n maple exec deployment/reviews -- cur...`": This request only tests the result.
  "drop `kubectl -n maple exec deployment/reviews -- cur...`": This request only tests the result.
  "drop spec.egress[1].ports[1].protocol in NetworkPolicy reviews-egress": TCP is the default protocol.
  "drop spec.policyTypes in NetworkPolicy reviews-egress": The outgoing connections are the same, and no Service or client connects to these Pods.
  "empty spec.podSelector in NetworkPolicy reviews-egress": The Deployment's Pods can open the same connections, and the other Pods in the namespace open none.
policy_ingress:
  "drop spec.policyTypes in NetworkPolicy inventory-ingress": A policy without egress rules defaults to the type Ingress.
policy_labels:
  "change -m 2 to 1 in `kubectl -n onyx exec client -- curl -s -m 2 ord...`": This request only tests the result.
  "change -m 2 to 3 in `kubectl -n onyx exec client -- curl -s -m 2 ord...`": This request only tests the result.
  "drop -m 2 in `kubectl -n onyx exec client -- curl -s -m 2 ord...`": This request only tests the result.
  "drop -s in `kubectl -n onyx exec client -- curl -s -m 2 ord...`": This request only tests the result.
  "drop `kubectl -n onyx exec client -- curl -s -m 2 ord...`": This request only tests the result.
probes:
  "drop spec.template.spec.containers[0].readinessProbe.httpGet.path": The default path is /.
renew_certificate:
  "drop -noout in `openssl x509 -noout -enddate -in /etc/kubernete...`": The file has the same year, followed by empty lines.
  "drop `kubeadm certs check-expiration`": This command only lists the expiration dates.
retained_volume:
  "change spec.resources.requests.storage to 7Gi in PersistentVolumeClaim ledger-data": The task gives no size for the claim, which binds to the same volume.
secret_values:
  "drop --list in `kubectl -n delta set env deployment/portal --list`": This command changes no variable.
  "drop `kubectl -n delta set env deployment/portal --list`": This command changes no variable.
security_context:
  "drop spec.template.spec.volumes[0].emptyDir": A volume without a source defaults to an emptyDir.
service_endpoints:
  "drop app=orders in `kubectl -n indigo set selector service orders a...`": Only the Deployment's Pods have the label tier=web.
service_names:
  "change --port 80 to 81 in `kubectl -n delta expose deployment booking --na...`": The task names no port, and the DNS records of a headless Service need none.
  "drop --port=80 in `kubectl -n delta expose deployment booking --na...`": The task names no port, and the DNS records of a headless Service need none.
  "drop `kubectl -n delta exec client -- nslookup bookin...`": This lookup only tests the result.
sidecar:
  "drop spec.template.spec.volumes[0].emptyDir": A volume without a source defaults to an emptyDir.
slow_start:
  "change spec.template.spec.containers[0].startupProbe.failureThreshold to 96 in `kubectl -n onyx patch deployment checkout -p '{...`": The startup probe still allows 480 seconds, and the application needs 40.
  "change spec.template.spec.containers[0].startupProbe.periodSeconds to 4 in `kubectl -n onyx patch deployment checkout -p '{...`": The startup probe still allows 96 seconds, and the application needs 40.
  "change spec.template.spec.containers[0].startupProbe.periodSeconds to 6 in `kubectl -n onyx patch deployment checkout -p '{...`": The startup probe still allows 144 seconds, and the application needs 40.
  "drop spec.template.spec.containers[0].startupProbe.periodSeconds in `kubectl -n onyx patch deployment checkout -p '{...`": The startup probe still allows 240 seconds, and the application needs 40.
spread_replicas:
  "empty spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector": The namespace has no other Pods, so the empty selector matches exactly the replicas.
stateful_set:
  "change --tcp 80 to 20 in `kubectl -n lagoon create service clusterip ledg...`": The task names no port, and the DNS records of a headless Service need none.
  "change --tcp 80 to 320 in `kubectl -n lagoon create service clusterip ledg...`": The task names no port, and the DNS records of a headless Service need none.
  "change spec.template.spec.containers[0].name to webx in StatefulSet ledger": The task does not name the container.
  "drop --tcp=80 in `kubectl -n lagoon create service clusterip ledg...`": The task names no port, and the DNS records of a headless Service need none.
static_pod:
  "change spec.containers[0].name to webx in Pod inventory": The task does not name the container.
static_volume:
  "change spec.resources.requests.storage to 2Gi in PersistentVolumeClaim ledger": The task gives no size for the claim, which binds to the same volume.
upgrade_control_plane:
  "drop -y in `apt-get install -y kubeadm='1.36.3-*'`": The flag only skips a confirmation.
  "drop -y in `apt-get install -y kubelet='1.36.3-*' kubectl='...`": The flag only skips a confirmation.
  "drop `apt-get update`": The node's package index already lists the version.
  "drop `apt-mark hold kubeadm kubelet kubectl`": The task does not ask to hold the packages.
  "drop `apt-mark unhold kubeadm kubelet kubectl`": The lab's apt-get installs the named version of a held package too.
  "drop `kubectl drain control-plane-1 --ignore-daemonsets`": The task says that draining is not graded.
  "drop `systemctl daemon-reload`": The patch release does not change the kubelet's unit.
user_certificate:
  "change pod-lister to pod-listerx in `kubectl -n fjord create rolebinding pod-lister...`": The task does not name the binding.
