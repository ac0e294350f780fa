hello:
  hint: 'After `--`, write the command as you would in a shell: its name, a space, and the text to print.'
  answer: kubectl run hello --image=busybox:1.37 -- echo hi
  wait: 10s
  checks:
  - get: pod/hello
    hint: There is no Pod `hello`. Keep the start of the command, and replace only the blank.
  - run: kubectl logs hello
    has: (?i)^hi$
    hint: The container does not print `hi`. After `--`, write the command's name and then its argument.
    wrong:
      echo hi: hi

job:
  hint: The text above names the two policies that a Job allows. One of them restarts a container that fails, so take the other.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: greeting
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: greeting
            image: busybox:1.37
            command: ["echo", "hi"]
  checks:
  - get: job/greeting
    hint: The Job `greeting` was not created.
    causes:
    - cell: source
      lacks: 'restartPolicy: *\W?(Never|OnFailure)\b'
      hint: A Job rejects the policy `Always`, and values are case-sensitive.
    wrong:
      Never: never
  - get: job/greeting .spec.template.spec.restartPolicy
    is: Never
    hint: '`{found}` restarts a container that fails. Use the other policy that a Job allows.'
    wrong:
      Never: OnFailure
  review:
    ask: Fix this manifest, so that the Job `greeting` is accepted and never restarts its container.
    start:
      Never: Always
    vary:
      greeting: name

localhost:
  hint: Use `kubectl exec POD -c CONTAINER -- wget -qO- URL`. The sidecar is `clock`.
  answer: |
    kubectl exec site -c clock -- wget -qO- http://localhost/time.html
  checks:
  - sent: http
    has: ^pod/default/site \S+/time\.html\S* 200$
    hint: No request from the Pod `site` got `time.html`. The URL is `http://localhost/time.html`.
    wrong:
      localhost/time.html: time.html

free-port:
  hint: Use `kubectl set image pod NAME CONTAINER=IMAGE`. The `-c` in the cell above names the container that fails.
  answer: |
    kubectl set image pod clash second=redis:8.2
    lab.run("1m")
    kubectl get pod clash
  wait: 3m
  checks:
  - get: pod/clash .spec.containers[1].image
    image: redis:8.2
    hint: The failing container, `second`, has the image `{found}`, but needs `redis:8.2`.
    causes:
    - cell: source
      lacks: set image +po\w*[ /]clash +(first|second)=
      hint: The command is `kubectl set image pod NAME CONTAINER=IMAGE`.
    wrong:
      second=: clash=
  - get: pod/clash .status.containerStatuses[*].ready
    is: true true
    hint: Both containers must be ready. Change only `second`.
    wrong:
      second=: first=redis:8.2 second=

args:
  hint: The server must still start, so choose the field that keeps the image's entrypoint.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: echo
    spec:
      containers:
      - name: echo
        image: hashicorp/http-echo:1.0
        args: ["-text=hi"]
  wait: 20s
  checks:
  - get: pod/echo .status.containerStatuses[0].ready
    is: 'true'
    hint: The Pod `echo` is not ready. Keep the image's entrypoint, and pass `-text=hi` to it.
    wrong:
      args: command
  - run: curl -s $(kubectl get pod echo -o jsonpath='{.status.podIP}'):5678
    is: hi
    hint: The server does not answer `hi`. Keep the option `-text=hi`.
    wrong:
      =hi: =bye

last-state:
  hint: Run `kubectl describe pod hello`, and read the line below `Last State`.
  answer: |
    kubectl describe pod hello | grep -A 2 "Last State"
    # Answer: Completed
  find:
    get: pod/hello .status.containerStatuses[0].lastState.terminated.reason
    wrong: CrashLoopBackOff
  review:
    ask: The container of the Pod `hello` keeps restarting. With which `Reason` did its previous run end?
    setup: |
      kubectl run hello --image=busybox:1.37 -- echo hi
      lab.run("30s")
    vary: {hello: name}

job-log:
  hint: The Pod's name has a random suffix. `kubectl logs` also accepts its owner, as `KIND/NAME`.
  given: |
    kubectl delete pod hello
    lab.run("30s")
    kubectl get jobs,pods
  answer: |
    kubectl logs job/greeting
  checks:
  - sent: api
    has: ^get pods/log default greeting-
    hint: The cell did not read the log of a Pod of the Job `greeting`.
    wrong: {job/greeting: greeting}

unnoticed:
  hint: '`kubectl get pods` has a column `RESTARTS`.'
  answer: |
    kubectl get pod combined
    # Answer: 0
  find:
    get: pod/combined .status.containerStatuses[0].restartCount
    wrong: 1

two-pods:
  hint: Use `kubectl run`, with the command after `--`. `sleep` takes a number of seconds.
  answer: |
    kubectl run helper --image=busybox:1.37 -- sleep 3600
    lab.run("10s")
    kubectl get pods combined helper -o wide
    kubectl exec helper -- wget -qO- http://localhost/
  wait: 70s
  checks:
  - get: pod/helper .spec.containers[0].image
    image: busybox:1.37
    hint: There is no Pod `helper` with the image `busybox:1.37`.
  - get: pod/helper {..restartCount} {.status.containerStatuses[0].ready}
    is: 0 true
    hint: The container does not keep running. Its command must sleep for 3600 seconds.
    wrong: {' -- sleep 3600': ''}

clash:
  hint: '`containers` is a list. Each item starts with a dash, and has a `name` and an `image`.'
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: clash
    spec:
      containers:
      - name: first
        image: nginx:1.29
      - name: second
        image: nginx:1.29
  wait: 0s
  checks:
  - get: pod/clash .spec.containers[*].name
    is: first second
    hint: 'The Pod `clash` needs the containers `first` and `second`, in that order. It has: {found}.'
    wrong: {second: first}
  - get: pod/clash {range .spec.containers[*]}{.image}{.command}{.args} {end}
    has: ^(\S*/)?nginx:1\.29 (\S*/)?nginx:1\.29$
    hint: Both containers must run `nginx:1.29`, with its default command.
  - get: pod/clash .spec.restartPolicy
    lacks: Never
    hint: Keep the default `restartPolicy`, because the next steps need restarts.

report:
  hint: 'Give each container a `command`: a list with the program, and then its argument.'
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: report
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: busybox:1.37
            command: ["echo", "done"]
          - name: helper
            image: busybox:1.37
            command: ["sleep"]
            args: ["infinity"]
  wait: 15s
  checks:
  - python: len(lab.get("job/report").spec.template.spec.containers) == 2
    hint: There is no Job `report` with two items under `containers`.
    wrong: {Never: Always}
  - get: pods -l job-name=report {..containerStatuses[*].state.terminated.exitCode},{..containerStatuses[*].state.running.startedAt}
    has: ^0,\S+$
    hint: One container must succeed, and the other must keep running. In `command`, the program and its argument are separate items.
  - run: kubectl logs job/report --all-containers
    has: (?i)done
    hint: No container printed `done`.
