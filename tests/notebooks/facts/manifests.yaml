web:
- says: Pods and Services are in `v1`, Deployments in `apps/v1`
  probe: kinds_have_their_api_versions
task-read-back:
- says: such as `strategy`
  output: '(?m)^  strategy:'
- says: There is also a `status`
  output: '(?m)^status:'
task-typo:
- says: the line or the path of a field
  probe: the_four_mistakes_give_their_errors
diagnose:
- says: suggests a fix that it has tried on a fork
  output: (?s)verified on a copy.*kubectl set image deployment blog
task-explain:
- says: documents a field by its path
  output: 'FIELD: replicas <integer>'
scale:
- says: scales `web` to five replicas
  output: web +5/5
after-apply:
- says: Three, as the manifest says
  output: web +3/3
- says: leave it out of the manifest **from the start**
  probe: apply_leaves_unlisted_fields_alone
renamed:
- says: Both, because `apply` does not look at `page`
  probe: the_map_shows_both_pods
