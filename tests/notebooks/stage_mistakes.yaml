# For each stage and step: a replacement in `solution.py` that undoes the step, and a part of the feedback that it must get.
build-watch:
  prints: ['row = f"{status} ', 'row = f"', Print four words]
  no_node: [" or '<none>'", "", ADDED default/web Pending None]
  terminating: ['"Terminating" if obj.metadata.deletionTimestamp else ', "", keeps its phase]
  only_changes: ["elif self.rows.get(name) != row:", "else:", a new label changes neither]
  survives: ["if name in self.rows:", "if True:", KeyError]
build-scheduler:
  binds: [" or pod.spec.nodeName", "", already have a node]
  filters: ['("NoSchedule", "NoExecute")', '("NoSchedule",)', "`worker-2`, which has a taint"]
  fits: [" + sum(cpu_of(other) for other in pods)", "", already on the node]
  scores: [return -len(pods), return 0, instead of `worker-2`]
  retries: ['return "5s"', return None, stays `Pending`]
  survives:
  - client.bind(pod, best)
  - "try: client.bind(pod, best)\n        except Exception: pass"
  - fails with a conflict
build-replicaset:
  creates: [rs.spec.replicas - len(pods), 0 if pods else rs.spec.replicas, is 2 instead of 3]
  deletes: ["pods[rs.spec.replicas :]", "()", is 3 instead of 1]
  terminating: ["if pod.metadata.deletionTimestamp:", "if False:", is not replaced]
  adopts: [pod = client.update, client.update, not counted at first]
  reports: [readyReplicas=ready, readyReplicas=len(pods), "`status.readyReplicas` is 3 instead of 2"]
  survives:
  - self.scale(client, rs, pods)
  - "try: self.scale(client, rs, pods)\n        except Exception: self.scale(client, rs, pods)"
  - at one point
build-expectations:
  reads_the_cache: [cache.list, client.list, still lists Pods from the API server]
  waits: ["if rs.metadata.uid not in self.expected.values():", "if True:", the number of created Pods is]
  continues: ["self.expected.pop(obj.metadata.uid, None)", pass, still waits]
  independent: [rs.metadata.uid not in self.expected.values(), not self.expected, "`api` gets no Pods"]
  survives: ["self.expected.pop(obj.metadata.uid, None)", "self.expected.pop(obj.metadata.uid)", KeyError]
build-deployment:
  creates: ["client.controlled(manifest, deployment)", "manifest, request.namespace", no owner reference]
  scales_new: ["deployment.spec.replicas + 1 - ", "deployment.spec.replicas + 2 - ", do not ask for 3 Pods together]
  scales_old: ["replicas - available(new)", "replicas - new.spec.replicas", the number of ready Pods drops]
  recovers: ["min(available(rs), needed)", "min(rs.spec.replicas, needed)", uses up `maxSurge`]
  outdated: ["rs.status.observedGeneration == rs.metadata.generation", "True", describes an earlier spec]
  reports: ["updatedReplicas=new.status.replicas or 0", updatedReplicas=ready, "`status.updatedReplicas` is 2 instead of 1"]
  survives:
  - client.create(client.controlled(manifest, deployment))
  - "self.started = client.create(client.controlled(manifest, deployment))\n        if new is None or not hasattr(self, 'started'):"
  - does not finish
build-endpointslices:
  publishes: ["owner=service", "owner=None", has no EndpointSlice]
  target_port: [port.targetPort, port.port, "`targetPort: 80` fail"]
  follows:
  - 'cache.list("services", namespace)'
  - 'cache.list("services", namespace) if service.metadata.name == obj.metadata.labels.get("app")'
  - no longer match
  pending: [" if pod.status.podIP", "", has no IP address]
  readiness: [" and not pod.metadata.deletionTimestamp", "", is terminating]
  survives:
  - self.publish(client, service, [pod for pod in pods if pod.status.podIP])
  - "try: self.publish(client, service, [pod for pod in pods if pod.status.podIP])\n        except Exception: pass"
  - fails with a conflict
build-node-controller:
  notices: ['return "5s"', return None, causes no event]
  adds_taint: ["no_schedule, no_execute]", "no_execute]", no `NoSchedule` taint]
  marks_pods: ['set_ready(client, pod, "False", now)', pass, keep sending requests]
  evicts: ["waited >= tolerated_seconds(pod)", "True", evicted before]
  removes_taint: ["if taint.key != UNREACHABLE", "if False", another controller's taint]
  survives: ["        else:\n", "        elif not unreachable_taint(node):\n", After a crash]
build-operator:
  deploys: [", owner=site)", " | {'metadata': {'name': 'shop', 'namespace': 'default'}})", no owner reference]
  reports: [readyReplicas=ready, "readyReplicas=site.spec['replicas']", "`status.readyReplicas` is 2 instead of 1"]
  publishes: ["        if FINALIZER not in", "        self.publish(client, site)\n        if FINALIZER not in", created before the finalizer]
  cleans_up: ["if one != FINALIZER", "if False", another controller]
  survives: ['if client.find("configmaps", record_name(site), "dns"):', "if True:", keeps failing]
