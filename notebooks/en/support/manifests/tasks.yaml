read-back:
  hint: The first sentence under "Your first manifest" names the format.
  given: |
    lab.run("10s")
  answer: |
    kubectl get deployment web -o yaml
  checks:
  - sent: kubectl
    has: (?i)^kubectl get .*--output=k?yaml
    hint: Manifests are written in YAML.
    wrong:
      yaml: wide
  - sent: api
    has: ^(get|list) deployments\.apps default web\b
    hint: The cell did not read the Deployment `web`.

explain:
  hint: The form is `kubectl explain KIND.FIELD.FIELD`. In the manifest above, which top-level field contains `replicas`?
  answer: kubectl explain deployment.spec.replicas
  done: It takes an integer. The default is 1.
  checks:
  - sent: kubectl
    has: (?i)^kubectl explain deploy
    hint: The cell did not explain a field of a Deployment.
    causes:
    - cell: source
      lacks: (?i)explain.* deploy
      hint: Use `kubectl explain`, with a path that starts with the kind, `deployment`.
    - cell: source
      lacks: \.spec
      hint: In the manifest, that field is inside `spec`.
    wrong: kubectl explain replicas
  - sent: kubectl
    has: ^kubectl explain \w+(\.apps)?\.spec\.replicas\.?( |$)
    or:
      python: attempt.sent("kubectl").endswith(".spec") and "replicas\t<" in attempt.output
    hint: The cell did not show the documentation of `spec.replicas`.
    causes:
    - cell: source
      lacks: \.spec
      hint: In the manifest, that field is inside `spec`.
    wrong:
      .spec.: .status.
  review:
    ask: Show the documentation of a Deployment's `replicas` field.
    vary: {replicas: [replicas, strategy, selector, template]}

typo:
  hint: 'Run the cell: the error names an unknown field. Compare its spelling with the container''s fields in your first manifest.'
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
    spec:
      containers:
      - name: demo
        image: nginx:1.29
  done: The field's name had a typo, so the cluster did not know the field.
  checks:
  - get: pod/demo
    hint: The cluster does not accept the Pod `demo` yet.
    causes:
    - cell: output
      has: unknown field
      hint: Check the spelling of the field that the error names.
    wrong:
      image: Image
  - get: pod/demo .status.containerStatuses[*].ready
    is: 'true'
    hint: The Pod `demo` does not start. Keep the image `nginx:1.29`.

type:
  hint: The value of an environment variable must be a string. YAML reads digits as a number, unless they are in quotes.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: timer
    spec:
      containers:
      - name: timer
        image: nginx:1.29
        env:
        - name: TIMEOUT
          value: "30"
  done: 'YAML reads `30` as a number, but an environment variable must be a string: `"30"`. The reverse is true for `replicas`, which must be a number without quotes.'
  checks:
  - get: pod/timer
    hint: The cluster does not accept the Pod `timer` yet.
    causes:
    - cell: source
      has: 'value: *\d'
      hint: How do you make YAML read a number as a string?
    wrong:
      '"30"': 30
  - get: pod/timer {.spec.containers[0].env[?(@.name=="TIMEOUT")].value}
    is: 30
    hint: '`TIMEOUT` is `{found}`, but must stay 30.'
    wrong:
      '"30"': thirty
  review:
    ask: Fix this manifest, so that the Pod `timer` gets the variable `TIMEOUT` with the value 30.
    start: {'"30"': "30"}
    vary: {timer: name, 30: [15, 45, 60, 120]}

indentation:
  hint: All fields of one list item must start in the same column. Count the spaces in the last two lines.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: page
    spec:
      containers:
      - name: page
        image: nginx:1.29
  done: '`image` had one space too many, so the text was not valid YAML. It must line up with `name`.'
  checks:
  - get: pod/page
    hint: The cluster does not accept the Pod `page` yet.
    causes:
    - cell: source
      lacks: ^( *)- \w+:.*\n\1  \w
      hint: The fields of one list item must start in the same column.
    wrong:
      '    image': '  image'
  - get: pod/page .status.containerStatuses[*].ready
    is: 'true'
    hint: The Pod `page` does not start. Keep the image `nginx:1.29`.

selector:
  hint: A Deployment must select its own Pods. Compare the label under `matchLabels` with the one in the `template`.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: blog
    spec:
      selector:
        matchLabels:
          app: blog
      template:
        metadata:
          labels:
            app: blog
        spec:
          containers:
          - name: blog
            image: nginx:1.29
  done: The selector did not match the labels. Such a Deployment would never find its own Pods, so the cluster rejects it.
  checks:
  - get: deployment/blog
    hint: The cluster does not accept the Deployment `blog` yet.
    causes:
    - cell: output
      has: selector
      hint: Compare the two lines that begin with `app:`.
    wrong:
      '        app: blog': '        app: web'
  - get: deployment/blog .spec.template.spec.containers[0].name
    is: blog
    hint: The container is named `{found}`. Keep its name `blog`, and change only a label.
    wrong: {"- name: blog": "- name: shop"}
  review:
    ask: Fix this manifest, so that the cluster accepts the Deployment `blog`.
    start: {"        app: blog": "        app: shop"}
    vary: {blog: name, shop: name}

fix:
  hint: Use `kubectl set image deployment NAME CONTAINER=IMAGE`, as in the cell above. Check the spelling of the image.
  answer: |
    kubectl set image deployment blog blog=nginx:1.29
    lab.run("30s")
  checks:
  - get: deployment/blog
    hint: The Deployment `blog` is gone. Change its image instead of deleting it.
    wrong: kubectl delete deployment blog
  - get: deployment/blog .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: The Deployment's image is `{found}`. The diagnosis above shows the command that corrects it.
    wrong: kubectl delete pods -l app=blog
  - python: observe.rolled_out(lab, "blog") and observe.deployed(lab, "blog")
    hint: '`blog` needs at least one Pod, and all its Pods must be ready.'
  review:
    ask: The Pods of the Deployment `blog` do not start. Find the cause, and fix it.
    setup: |
      kubectl create deployment blog --image=nginx:1.29 --replicas=2
      kubectl scale deployment blog --replicas=0
      kubectl set image deployment blog nginx=ngnix:1.29
      kubectl scale deployment blog --replicas=2
    answer: kubectl set image deployment blog nginx=nginx:1.29
    vary: {blog: name, ngnix: [ngnix, nignx, ngimx], 2: [2, 3, 4]}
