task-outage:
- says: '`kubectl` gets no response'
  output: Unable to connect|refused|timeout|no route
- says: The kubelets still restart containers that crash
  probe: the_application_outlives_the_control_plane
task-still-serving:
- says: The shop still works
  output: 200 OK
three:
- says: The member on `control-plane-1` is the *leader*
  output: control-plane-1 +leader
task-leases:
- says: after 15 seconds without a renewal
  probe: leases_last_15_seconds
- says: the instance that holds a lock, called a Lease
  output: (?m)^kube-(scheduler|controller-manager) +control-plane-\d_
  times: 2
task-first-failure:
- says: elected a new leader
  output: control-plane-[23] +leader
- says: the cluster works as before
  output: 1/1 +Running
  times: 3
second-failure:
- says: '`kubectl` fails, but the shop keeps serving'
  output: shop-\S+ +1/1
  times: 0
- says: '| 2 | 2 | **0** |'
  probe: tolerated_failures
- says: '`kubectl` fails, but the shop keeps serving'
  output: 200 OK
task-recover:
- says: the quorum is restored
  output: 1/1 +Running
  times: 3
partition:
- says: '`y` is only in the log of `a`'
  output: y\(1\)
  times: 1
  once: true
given-heal:
- says: '`y` is gone'
  output: ·\(1\) x\(1\) ·\(2\) z\(2\)
  times: 3
  once: true
given-two-sites:
- says: Neither side, because each has only two members
  output: (?m)^[a-d] +(follower|candidate) .* 1$
  times: 4
