node:
  find:
    get: pods -l app=checkout .items[*].spec.nodeName
    wrong: control-plane-1
  hint: "`kubectl get pods -o wide` has a column `NODE`."
  answer: |
    kubectl get pods -o wide
    # Answer: worker-1

agent:
  hint: 'A DaemonSet looks like a Deployment without `replicas` and `strategy`. One volume needs `hostPath.path`, and the other `persistentVolumeClaim.claimName`. See `kubectl explain pod.spec.containers.volumeMounts` for the mounts.'
  answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          containers:
          - name: agent
            image: busybox:1.37
            command: [sh, -c, "while true; do cp /var/log/containers/checkout-* /archive; sleep 5; done"]
            volumeMounts:
            - name: logs
              mountPath: /var/log
              readOnly: true
            - name: archive
              mountPath: /archive
          volumes:
          - name: logs
            hostPath:
              path: /var/log
          - name: archive
            persistentVolumeClaim:
              claimName: archive
  wait: 20s
  checks:
  - get: daemonset/agent
    hint: There is no DaemonSet `agent` in the namespace `default`, where the claim is.
    wrong: {DaemonSet: Deployment}
  - get: daemonset/agent .spec.template.metadata.labels.app
    lacks: ^checkout$
    hint: Give the agents a label of their own, because the next cell deletes the Pods with `app=checkout`.
  - python: (lab.get("daemonset/agent").status.numberReady or 0) >= 2
    hint: Both workers need a running agent. Check the image, the command and the name of the claim.
    wrong: {"claimName: archive": "claimName: logs"}
  - run: kubectl exec archive -- sh -c 'cat /archive/checkout-*'
    has: payment failed
    hint: The log of `checkout` has not reached the claim `archive`. Check the command and both mounts.
    causes:
    - get: daemonset/agent .spec.template.spec.volumes[*].hostPath.path
      has: ^/var/log/containers/?$
      hint: The links lead to `/var/log/pods`, so mount all of `/var/log`.
    wrong: {"ath: /var/log": "ath: /var/log/containers"}
  - python: >-
      all(mount.readOnly for container in lab.get("daemonset/agent").spec.template.spec.containers
      for mount in container.volumeMounts or () if mount.mountPath.startswith("/var/log"))
    hint: 'The agent could change the logs on its node. Set `readOnly: true` on that mount.'
    wrong: {"readOnly: true": "readOnly: false"}

order:
  find:
    run: >-
      kubectl exec archive -- grep -r ERROR /archive |
      grep -v "$(kubectl get pods -l app=checkout -o jsonpath='{.items[0].metadata.name}')" | awk '{print $NF}'
    any: true
    wrong: "1"
  hint: Search the files with `kubectl exec archive -- grep -r ERROR /archive`. The output of the previous cell names the deleted Pod.
  done: The Pod is gone, but its log is still in the archive.
  answer: |
    kubectl exec archive -- grep -r ERROR /archive
    # Answer: 23045

# Each `or` accepts the same answer as an `Alert`.
unavailable-rule:
  hint: Compare the metric `kube_deployment_status_replicas_unavailable` with a number. It is no counter, so it needs no `rate`. `for` takes a duration such as `30s`.
  answer: |
    groups:
    - name: shop
      rules:
      - alert: ReplicasUnavailable
        expr: kube_deployment_status_replicas_unavailable > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: A replica of the shop is unavailable
  wait: 0s
  checks:
  # A cell without a rule leaves an earlier one in `alert`, which the other hints would describe.
  - cell: source
    has: \bgroups\W|\bAlert\(
    hint: Write a whole rule file, which starts with `groups:`. Put the PromQL into its `expr`.
  - python: getattr(alert, "is_simulated", True)
    judged: false
    hint: The lab cannot evaluate this rule, although it may work in Prometheus. The message above says what to change.
  - python: not attempt.has_error
    hint: Fix the line that it names.
    wrong: {"for: 1m": "for: 60"}
  - python: len(alert.rules) == 1
    or: {python: alert.signal}
    hint: Keep only this task's rule in the file.
  - python: >-
      alert.holds_like("kube_deployment_status_replicas_unavailable > 0")
      or alert.holds_like("min_over_time(kube_deployment_status_replicas_unavailable[1m]) > 0")
    or: {python: alert.signal == "unavailable" and alert.above < 1}
    hint: '`expr` must hold when at least one replica is unavailable, and at no other time.'
    causes:
    - cell: source
      lacks: kube_deployment_status_replicas_unavailable|"unavailable"
      hint: Use the metric `kube_deployment_status_replicas_unavailable`.
    - cell: source
      has: '> *1\b'
      hint: One unavailable replica is not greater than 1.
    - cell: source
      has: \b(i?rate|increase)\(
      hint: This metric is no counter, so compare its value itself.
    wrong: {"> 0": "> 1"}
  - python: alert.rules[0].seconds == (60 if alert.holds_like("kube_deployment_status_replicas_unavailable > 0") else 0)
    or: {python: alert.seconds == 60}
    hint: 'The alert must wait exactly one minute before it fires. Use `for: 1m`, and no range in `expr`.'
    wrong: {1m: 30s}

errors-rule:
  hint: 'Divide the `rate` of the failed requests by the `rate` of all requests, with `sum(...)` around each. `http_requests_total{code="503"}` selects the failed ones. Without `for`, an alert fires at once.'
  answer: |
    groups:
    - name: shop
      rules:
      - alert: RequestsFailing
        expr: |
          sum(rate(http_requests_total{code="503"}[1m]))
          / sum(rate(http_requests_total[1m])) > 0.01
        labels:
          severity: page
        annotations:
          summary: Over 1% of the requests fail
  wait: 0s
  checks:
  # A cell without a rule leaves an earlier one in `alert`, which the other hints would describe.
  - cell: source
    has: \bgroups\W|\bAlert\(
    hint: Write a whole rule file, which starts with `groups:`. Put the PromQL into its `expr`.
  - python: getattr(alert, "is_simulated", True)
    judged: false
    hint: The lab cannot evaluate this rule, although it may work in Prometheus. The message above says what to change.
  - python: not attempt.has_error
    hint: Fix the line that it names.
    wrong: {'"503"': '503'}
  - python: len(alert.rules) == 1
    or: {python: alert.signal}
    hint: Keep only this task's rule in the file.
  - python: >-
      alert.holds_for_traffic(10, failed=0.9) and not alert.holds_for_traffic(1000, failed=0.00001)
      and not alert.holds_for_traffic(1000, failed=0)
    or: {python: alert.signal == "errors"}
    hint: '`expr` must compare the fraction of the requests that fail with a threshold.'
    causes:
    - cell: source
      lacks: http_requests_total
      hint: Use the metric `http_requests_total`.
    - cell: source
      lacks: 'code\W+(503|200|[25][.\[\\])'
      hint: Select the failed requests with `{code="503"}`.
    - cell: source
      lacks: /
      hint: Divide the rate of the failed requests by the rate of all requests.
    - cell: source
      lacks: (?i)\bsum\b
      hint: A division only pairs series that have the same labels. Put `sum(...)` around each side.
    - cell: source
      has: '> *1\s*$'
      hint: A fraction is at most 1, so 1% is `0.01`.
    wrong: {"sum(": "("}
  - python: >-
      all(alert.holds_for_traffic(rate, failed=0.01005) and not alert.holds_for_traffic(rate, failed=0.00995)
      for rate in (10, 1000))
    or: {python: alert.above == 1}
    hint: The rule must start to hold at 1% of all requests, whatever the traffic is. Divide the failed requests by all requests, and compare with `0.01`.
    causes:
    - cell: source
      has: \bavg\b
      hint: Add up the requests with `sum`, not `avg`.
    wrong: {"0.01": "0.1"}
  - python: >-
      alert.holds_like('sum(rate(http_requests_total{code="503"}[1m])) / sum(rate(http_requests_total[1m])) > 0.01')
    or: {python: alert.signal}
    hint: Count only the last minute's requests, with `rate(...[1m])` on both sides of the division.
    wrong: {"[1m]": "[5m]"}
  - python: alert.rules[0].seconds == 0
    or: {python: alert.seconds == 0}
    hint: This alert waits before it fires. Leave out `for`.
    wrong: {"    labels:": "    for: 1m\n    labels:"}
  - python: alert.rules[0].labels["severity"] == "page" and alert.rules[0].annotations["summary"]
    or: {python: alert.signal}
    hint: 'The expression is right. Now add `severity: page` under `labels`, and a `summary` under `annotations`, both indented like `expr`.'
    wrong: {"severity: page": "team: shop"}
  review:
    ask: 'Write a Prometheus rule file with an alert that fires as soon as more than 1% of the last minute''s requests have failed. In the counter `http_requests_total`, these have `code="503"`. Add the label `severity: page` and a `summary` annotation.'

# Released versions of the lesson ask for an `Alert`.
unavailable:
  retired: true
  hint: Follow the alert on `cpu`, with another signal from the table. The signal must be greater than `above`, not equal to it.
  answer: |
    alert = Alert("unavailable", above=0, duration="1m")
    alert.replay()
  wait: 0s
  checks:
  # After an error, `alert` is still an earlier alert, which the other hints would describe.
  - python: not attempt.has_error
    hint: An alert has the form `Alert("cpu", above=70, duration="30s")`.
  - python: alert.signal == "unavailable"
    hint: Set `alert` to an alert on the signal `unavailable`.
    wrong: {unavailable: restarts}
  - python: alert.above < 1
    hint: One unavailable replica does not exceed this threshold. The signal must be greater than `above`.
    wrong: {above=0: above=1}
  - python: alert.seconds == 60
    hint: Set `duration` to one minute.
    wrong: {1m: 30s}

errors:
  retired: true
  hint: The signal `errors` is in percent. Without a `duration`, an alert fires at the first evaluation above its threshold.
  answer: |
    alert = Alert("errors", above=1)
    alert.replay()
  wait: 0s
  checks:
  - python: not attempt.has_error
    hint: An alert has the form `Alert("cpu", above=70, duration="30s")`.
  - python: alert.signal == "errors"
    hint: Set `alert` to an alert on the signal `errors`.
    wrong: {errors: cpu}
  - python: alert.above == 1
    hint: The signal is in percent, so the threshold is 1.
    wrong: {above=1: above=0.01}
  - python: alert.seconds == 0
    hint: This alert waits before it fires. Leave out `duration`.
    wrong: {above=1: 'above=1, duration="1m"'}
