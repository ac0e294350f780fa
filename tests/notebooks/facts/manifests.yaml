api-resources:
- says: Pods and Services are in `v1`
  output: (pods +po|services +svc) +v1
  times: 2
- says: Deployments in `apps/v1`
  output: deployments +deploy +apps/v1
read-back:
- says: such as `strategy`
  output: '(?m)^  strategy:'
- says: There is also a `status`
  output: '(?m)^status:'
unknown-field:
- says: path of the unknown field
  output: unknown field "spec.containers\[0\].imgae"
wrong-type:
- says: must be a string
  output: must be a string, not a number
indentation:
- says: not valid YAML
  output: mapping values are not allowed
selector:
- says: would never find its own Pods
  output: '`selector` does not match template `labels`'
explain:
- says: documents all of them
  output: 'FIELD: replicas <integer>'
scale:
- says: scales `web` to five replicas
  output: web +5/5
after-apply:
- says: Three, as the manifest says
  output: web +3/3
after-removal:
- says: One, the default
  output: web +1/1
- says: does not touch fields that were never in your manifest
  probe: apply_leaves_unlisted_fields_alone
