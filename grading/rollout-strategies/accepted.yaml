"drop `rs.spec.replicas > 0` from `rs.spec.replicas > 0 or bool(client.owned(rs, \"...` in has_pods()": The task says to wait for the old Pods, which this still does, like the right solution pods-by-label.
"change `self.retry` to 3s in scale_new()": The task allows 10 seconds.
"change `self.retry` to 1s in scale_new()": The task allows 10 seconds.
"change 0 to 1 in `return rs.spec.replicas > 0 or bool(client.owne...` in has_pods()": The second condition still waits for every old Pod.
