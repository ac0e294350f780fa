chown:
- says: Only `plain` succeeded
  output: 'plain: changed'
- says: '`dropped` is root too, but it lacks the capability'
  output: Operation not permitted
  times: 2
- says: drop them all and add that one back
  probe: one_capability_can_be_added_back
- says: a process of another user does not get the added capability
  probe: another_user_does_not_get_it
- says: containerd grants 14, including `CHOWN` but not `NET_ADMIN`
  probe: default_capabilities
- says: containerd 2 lets every user listen on those ports
  probe: any_user_can_listen_on_a_low_port
crash:
- says: The container starts, and then crashes
  output: (?s)site-\S+ +0/1 +(CrashLoopBackOff|Error).*"/tmp/.*Read-only file system
consumed:
- says: '`describe` shows only the reference'
  output: MAIL_PASSWORD. +<set to the key 'password'
- says: The container has the two values that it needs, but not `admin-password`
  output: tomato\n
- says: '`CreateContainerConfigError` for a variable, or stays in `ContainerCreating` for a volume'
  probe: a_missing_key_stops_the_container
- says: The application's own files stay read-only
  probe: the_rest_is_read_only
task-enforce:
- says: kubectl warns you that the existing Pods violate the standard
  output: existing pods in namespace "secure" violate
outage:
- says: They keep running
  output: web +2/2
- says: The application is down
  output: web +0/2
task-violations:
- says: the four settings that `restricted` requires
  output: must set securityContext
  times: 4
solution:
- says: Without `runAsUser`, the Pod passes admission
  probe: the_kubelet_refuses_root
container-exit:
- says: The container restarts, and runs as before
  output: 'site-\S+ +1/1 +Running +1 '
task-uid:
- says: whose user ID (UID) is 0
  output: uid=0
task-mounted-keys:
- says: but not `admin-password`
  output: ^signing.key\n
