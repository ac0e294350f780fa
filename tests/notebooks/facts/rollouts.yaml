task-defaults:
- says: 25% of four replicas is exactly one Pod
  output: 25% max unavailable, 25% max surge
task-typo:
- says: Three old Pods, and two new Pods that cannot start
  output: 1/1 +Running
  times: 3
- says: The new Pods never become ready
  output: 0/1 +(ImagePullBackOff|ErrImagePull)
  times: 2
task-bounds:
- says: They cannot both be 0
  probe: both_bounds_cannot_be_zero
- says: each old Pod leaves only after a new one is ready
  probe: a_bad_image_now_costs_no_capacity
rolling:
- says: it changes between versions 1.0 and 1.1
  probe: both_versions_answer_halfway
- says: No request failed. For a while
  output: none lost
- says: the history repeats the previous reason
  probe: a_change_cause_is_inherited
task-recreate:
- says: for several seconds, every request failed
  output: requests, ([3-9]\d\d|1,\d\d\d) lost
broken:
- says: It replaces all the Pods, and reports success
  output: successfully rolled out
- says: every request fails
  output: 1,000 requests, 1,000 lost
task-history:
- says: Revision 1 is missing
  output: CHANGE-CAUSE\n2 .*\n3 .*\n4 +1.1.*\n5 +1.2.*\n6 +2.0
- says: '`--revision` shows the template of one of them'
  output: Image:\s+shop:1.0
- says: ten old revisions
  probe: ten_revisions_are_kept
task-undo:
- says: its revision gets the next free number
  output: \n6 +2.0.*\n7 +1.2
canary-traffic:
- says: About 20%
  output: 1,000 requests, (19|20)\d lost
task-test-green:
- says: a client that keeps its connection open stays with its blue Pod
  probe: open_connections_stay_with_blue
- says: the Service still answers with the old version
  output: shop 2.1\nshop 1.2
task-switch:
- says: No request failed, and no Pod had to start or stop
  output: shop 2.1\n
- says: Green works, so switch
  probe: only_green_gets_requests
challenge-setup:
- says: shows the image `shop:1.1`
  probe: revision_two_is_the_last_good_one
browser:
- says: The page shows version 1.0
  output: (?i)version 1\.0
green-gone:
- says: They fail, until you restore green or change the selector
  output: (?s)shop +4/4.*100 requests, 100 lost
