# Right and wrong rules in the style of learners and of Prometheus's documentation. They have no expected values,
# because `test_promtool.py` asks the real promtool.
expressions:
- kube_deployment_status_replicas_unavailable > 0
- kube_deployment_status_replicas_unavailable{deployment='shop',} >= 1
- min_over_time(kube_deployment_status_replicas_unavailable[1m]) != 0
- avg_over_time(kube_deployment_status_replicas_unavailable[90s]) > 1.5
- kube_deployment_status_replicas_unavailable > bool 0
- kube_deployment_status_replicas_unavailable
- sum(rate(http_requests_total{code=~"5.."}[1m])) / sum(rate(http_requests_total[1m])) > 0.01
- sum by (service) (rate(http_requests_total{code!="200"}[5m])) / sum by (service) (rate(http_requests_total[5m])) * 100 > 5
- rate(http_requests_total{code="503"}[1m]) / rate(http_requests_total[1m]) > 0.01
- rate(http_requests_total{code="503"}[1m]) / ignoring(code) sum without(code) (rate(http_requests_total[1m])) > .05
- rate(http_requests_total[1m]) / on(service) group_left sum(rate(http_requests_total[1m])) by (service) > 0.9
- 1 - sum(increase(http_requests_total{code!~"5.*"}[2m])) / sum(increase(http_requests_total[2m])) > 1 / 100
- sum(rate(http_requests_total{code="200"}[30s])) / sum(rate(http_requests_total[30s])) < 0.95
- sum(irate(http_requests_total{code="503"}[1m])) > 1 and sum(rate(http_requests_total[1m])) > 5
- (sum(rate(http_requests_total{code="500"}[1m])) or vector(0)) / sum(rate(http_requests_total[1m])) > 0.01
- sum(rate(http_requests_total[1m])) > 1.5 * sum(rate(http_requests_total[1m] offset 1m))
- http_requests_total{code="503"} / http_requests_total{code="200"} > 0.01
- rate(http_requests_total{code="503"}[15s]) > 0
- SUM(rate(container_cpu_usage_seconds_total[1m])) BY (pod) / SUM(kube_pod_container_resource_limits) BY (pod) > 0.7
- absent(container_cpu_usage_seconds_total{container="shop"}) or count(container_cpu_usage_seconds_total) < 3
- increase(kube_pod_container_status_restarts_total[10m]) > 2 unless on() kube_deployment_status_replicas_unavailable == 0
- changes(kube_deployment_status_replicas_unavailable[2m]) >= 2
- delta(kube_deployment_status_replicas_unavailable[1m]) < -1
- 0.5 < clamp_max(max_over_time(kube_deployment_status_replicas_unavailable[20s]), 2) ^ 2 % 3
- rate(http_requests_total[1m]) / on(service) rate(http_requests_total[1m]) > 0
- rate(http_requests_total{code=503}[1m]) > 0
- rate(http_requests_total{code="503"}) > 0
- rate(sum(http_requests_total)[1m]) > 0
- sum(rate(http_requests_total{code="503"}[1m])) / sum(rate(http_requests_total[1m])) > 1%
- sum(rate(http_requests_total[1m]) > 5
- rate(http_requests_total[1min]) > 5
- rate(http_requests_total[1m]{code="503"}) > 5
- kube_deployment_status_replicas_unavailable = 1
- kube_deployment_status_replicas_unavailable > 0 for 1m
- kube_deployment_status_replicas_unavailable[1m] > 0
- average(container_cpu_usage_seconds_total) > 70
- http_requests_total{code=~"*5"} > 0
- 2 > 1
# The remaining functions and modifiers.
- resets(kube_deployment_status_replicas_unavailable[1m]) + 10 * idelta(kube_deployment_status_replicas_unavailable[1m])
- sum_over_time(container_cpu_usage_seconds_total[35s]) / count_over_time(container_cpu_usage_seconds_total[1m] offset 5s)
- last_over_time(container_cpu_usage_seconds_total[1m]) * present_over_time(container_cpu_usage_seconds_total[20s])
- absent_over_time(container_cpu_usage_seconds_total{container="shop",pod=~".+"}[20s])
- ceil(avg(container_cpu_usage_seconds_total)) + floor(min(container_cpu_usage_seconds_total)) / abs(-max(http_requests_total))
- clamp(round(container_cpu_usage_seconds_total, 0.5), 12, 25) <= clamp_min(round(container_cpu_usage_seconds_total), 20)
- group(http_requests_total) by (code) * on() group_left(deployment) kube_deployment_status_replicas_unavailable
- scalar(kube_deployment_status_replicas_unavailable) / (sum(http_requests_total) - on() group_right http_requests_total)
files:
- |
  groups:
  - name: shop
    rules:
    - {alert: Flapping, expr: kube_deployment_status_replicas_unavailable > 2, for: 15s, keep_firing_for: 15s}
    - {alert: Steady, expr: kube_deployment_status_replicas_unavailable > 1, for: 30s, keep_firing_for: 1m}
- |
  groups:
  - name: example
    rules:
    - alert: HighErrorRate
      expr: |
        # The share of the requests that fail.
        sum(rate(http_requests_total{code=~"5.."}[1m]))
          /
        sum(rate(http_requests_total[1m])) > 0.05
      for: 1m
      keep_firing_for: 30s
      labels:
        severity: page
        priority: 1
      annotations:
        summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.service }} fail"
- |
  groups:
    - name: shop
      interval: 15s
      rules:
        - {alert: Fast, expr: 'kube_deployment_status_replicas_unavailable > 2', for: 0s}
        - alert: Slow
          expr: >-
            increase(kube_pod_container_status_restarts_total[1m])
            > 0
          for: 1m30s
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    expr: kube_deployment_status_replicas_unavailable > 0\n    for: 60\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    expr: kube_deployment_status_replicas_unavailable > 0\n    duration: 1m\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Replicas unavailable\n    expr: kube_deployment_status_replicas_unavailable > 0\n"
- "groups:\n- rules:\n  - alert: Down\n    expr: kube_deployment_status_replicas_unavailable > 0\n"
- "groups:\n- name: shop\n  rules:\n    alert: Down\n    expr: kube_deployment_status_replicas_unavailable > 0\n"
- "- alert: Down\n  expr: kube_deployment_status_replicas_unavailable > 0\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    for: 1m\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    expr: vector(1)\n    annotations:\n      summary: {{ $value }} are down\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    expr: vector(1)\n    annotations:\n      summary: '{{ $label.pod }} is down'\n"
- "groups:\n- name: shop\n  rules:\n  - alert: Down\n    expr: vector(1)\n    labels:\n    - severity: page\n"
