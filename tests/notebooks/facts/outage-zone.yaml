task-which-nodes:
- says: The shop has six replicas
  output: shop-.* worker-[12]
  times: 6
failure:
- says: Every request fails
  output: (?s)shop +0/6.* 1,[46]\d\d lost
task-blocked:
- says: None
  output: (?s)Cannot evict pod.*shop +5 +N/A +0
diagnose:
- says: the budget is the one that you can fix
  output: (?s)also protects Pods that are not ready.*verified on a copy.*All 6 Pods of `shop` are in the zone `a`
task-allow:
- says: With `AlwaysAllow`, it may always be evicted
  output: shop +6/6
failure-again:
- says: Four replicas keep running
  output: shop +4/6
- says: About a third of the requests fail until the control plane notices the failure
  output: ' 3\d\d lost'
- says: Spread the shop over the zones
  output: shop-\S+ +worker-[34]
  times: 4
task-recover:
- says: six ready replicas now
  output: shop +6/6
task-zone-returns:
- says: creates new Pods, which spreads them again
  probe: a_restart_spreads_the_pods
- says: None, although the zones now differ by three
  output: NODE\n(shop-\S+ +worker-[34]\s*){6}(?!\s*shop)
task-spread:
- says: Otherwise a drained zone counts as the emptiest one, and the replacements stay `Pending`
  probe: replacements_wait_if_taints_are_ignored
blocked-again:
- says: it blocks the drain again
  output: Cannot evict pod
