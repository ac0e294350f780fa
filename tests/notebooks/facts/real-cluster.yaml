task-web:
- says: '`web` has two replicas'
  output: web-\S+ +1/1 +Running
  times: 2
given-decode:
- says: It has the password, in a form that anyone can decode
  output: 'password: c3dvcmRmaXNo'
twin:
- says: run on the same nodes
  output: web-\S+ +worker-1
  times: 1
task-twin-password:
- says: it replaces each one with a placeholder
  output: (?m)^placeholder
drain:
- says: allows 0 evictions
  output: allows 0 evictions\s+→ Deployment/web
- says: It keeps retrying, because the eviction is refused
  output: (?s)disruption budget.*disruption budget.*global timeout reached
short-dump:
- says: It succeeds, although it would hang on the original
  output: node/worker-1 drained
challenge-setup:
- says: The budget requires all three replicas
  output: poddisruptionbudget.policy/shop +3 +N/A +0
