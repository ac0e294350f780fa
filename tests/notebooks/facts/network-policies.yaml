pods:
- says: '`blog` gets a response'
  output: Welcome to nginx
blocked:
- says: It times out
  output: (?s)Welcome to nginx.*timed out
- says: the rule must allow 8080
  probe: a_rule_names_the_target_port
task-trace:
- says: sees only a timeout
  output: timed out
task-added-up:
- says: Yes, one policy that allows it is enough
  output: Welcome to nginx
monitoring:
- says: whose value is its name
  output: kubernetes.io/metadata.name=monitoring
too-open:
- says: Yes, every Pod in `monitoring` can
  output: Welcome to nginx
- says: two `From` entries
  output: 'From:'
  times: 2
given-only-scraper:
- says: '`scraper` gets a response'
  output: Welcome to nginx
task-only-scraper:
- says: '`toolbox` times out'
  output: timed out
no-dns:
- says: the request fails with `bad address`
  output: bad address
relabeled:
- says: Only the one to `api`
  output: (?s)Welcome to nginx.*timed out
what-if-other-pod:
- says: Both `web` and `blog`
  probe: a_policy_for_web_leaves_api_open
