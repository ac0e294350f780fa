healthy:
- says: No request is lost
  output: none lost
task-probe:
- says: Every 5 seconds, the kubelet requests the home page, and waits for the default timeout of 1 second
  output: 'timeout=1s period=5s successThreshold=1 failureThreshold=2'
trigger:
- says: Every Pod has restarted, and requests are lost again and again
  output: ' [1-9] \(\S+ ago\)'
  times: 4
- says: the outage continues
  probe: the_outage_continues
- says: collapses with a timeout of 2 seconds, and survives with 5
  probe: the_tipping_point_is_between_two_and_five_seconds
diagnose:
- says: The kubelet stopped it each time
  output: livenessProbe
- says: That ends the outage, but would miss
  output: (?s)Fix \(works, with side effects.*tcpSocket.*may no longer notice a failure
task-replicas:
- says: Five replicas survive the loss of one Pod
  output: \n4 +\d{3} +[1-9]\n5 +0 +0
task-spare:
- says: while **two** Pods are missing
  output: shop +6/6
no-delay:
- says: They keep restarting, and none of them becomes ready
  output: 0/1 +\w+ +[2-9] \(
  times: 6
- says: The six old Pods keep serving
  output: 1/1 +Running +0 +\d
  times: 6
