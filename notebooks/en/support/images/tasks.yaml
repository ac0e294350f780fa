dockerfile:
  hint: After `FROM`, write the base image with its tag. The missing line is like the one above it, with the other page's name.
  given: |
    %%terminal
    mkdir -p site
    echo "We sell tea" > site/about.html
    echo "Open until 5" > site/index.html
  answer: |
    %%terminal
    cat > site/Dockerfile <<'EOF'
    FROM busybox:1.37
    WORKDIR /site
    COPY about.html .
    COPY index.html .
    RUN echo ok > health.html
    CMD ["httpd", "-f", "-p", "8080"]
    EOF
  checks:
  - run: cat site/Dockerfile
    has: (?i)^FROM +\S*busybox:1\.37 *$
    hint: The first line must name the base image, `busybox:1.37`.
    wrong:
      busybox:1.37: httpd
  - run: docker build -q -t trial:1 site
    has: sha256
    hint: Docker cannot build this Dockerfile. `COPY` takes a file and a destination.
    causes:
    - cell: source
      has: COPY +\S*site/index
      hint: The file's path starts inside the directory `site`, so leave out `site/`.
    wrong:
      COPY index.html .: COPY site/index.html .
  - run: kind load docker-image trial:1; kubectl run trial --image=trial:1; sleep 10; kubectl exec trial -- wget -qO- localhost:8080
    has: Open until 5
    hint: A container of this image does not serve `index.html`. Copy that file to the same place as `about.html`.
    wrong:
      COPY index.html .: COPY index.html /

rebuild:
  hint: Only the tag differs from your first build.
  given: |
    %%terminal
    echo "Open until 6" > site/index.html
  answer: |
    %%terminal
    docker build -t site:2 site
  wait: 0s
  checks:
  - run: kind load docker-image site:2; kubectl run trial --image=site:2; sleep 10; kubectl exec trial -- wget -qO- localhost:8080
    has: Open until 6
    hint: There is no image `site:2` with the new page. Build it from the directory `site`.
    wrong:
      site:2 site: site:2

deploy:
  hint: '`kubectl create deployment` names the container after the image.'
  answer: |
    kubectl create deployment site --image=site:2
    lab.run("30s")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/site .spec.template.spec.containers[?(@.name=="site")].image
    image: site:2
    hint: The Deployment `site` needs a container `site` with the image `site:2`.
    wrong:
      site:2: site
  - get: deployment/site {.spec.replicas} {.spec.template.metadata.labels.app}
    is: 1 site
    hint: Later steps need one replica with the label `app=site`.

full-name:
  find:
    run: kubectl describe pods -l app=site | grep -o '[a-z.]*/[a-z/]*site:[0-9]*'
    wrong: site:2
  hint: '`kubectl describe pod NAME` ends with the events. Read the one that starts with `Failed to pull`.'
  answer: |
    kubectl describe pods | grep "Failed to pull"
    # Answer: docker.io/library/site:2

load:
  hint: Use the command from the second item above, with the image's name and tag in place of `IMAGE`.
  answer: |
    %%terminal
    kind load docker-image site:2
  wait: 1m
  checks:
  - run: ssh worker-1 crictl images | grep library/site; ssh worker-2 crictl images | grep library/site
    has: (?s)site +2 .*site +2
    hint: The workers do not have `site:2`. Load the image with the tag that the Deployment uses.
    wrong:
      site:2: site:1
  review:
    ask: You have built the image `site:2` with Docker. Copy it to the nodes of your kind cluster.
    setup: |
      %%terminal
      mkdir app
      echo "FROM busybox:1.37" > app/Dockerfile
      docker build -q -t site:1 -t site:2 app
    vary:
      site: name

release:
  hint: You need three lines. They are the `docker`, `kind` and `kubectl set image` lines that you ran for `site:2`, with the new tag.
  answer: |
    %%terminal
    docker build -t site:3 site
    kind load docker-image site:3
    kubectl set image deployment site site=site:3
    sleep 40
    kubectl exec deployment/site -- wget -qO- localhost:8080
  checks:
  - run: docker images -q site:3
    hint: There is no image `site:3`. Build it with `docker build -t NAME:TAG DIRECTORY`.
    wrong:
      docker build -t site:3 site: docker build -t site:3
  - get: deployment/site .spec.template.spec.containers[0].image
    image: site:3
    hint: The Deployment has the image `{found}`. Update it with `kubectl set image`.
    wrong:
      site=site:3: site=site:2
  - get: pods -l app=site .items[*].status.containerStatuses[*].ready
    lacks: "false"
    hint: The new Pod cannot start. Load `site:3` onto the nodes.
    wrong:
      docker-image site:3: docker-image site:2
  - run: kubectl exec deployment/site -- wget -qO- localhost:8080
    has: Open until 7
    hint: '`site:3` does not serve the new page. Build it from the directory `site`.'
    wrong:
      docker build -t site:3 site: docker tag site:1 site:3

default-policy:
  find:
    get: pod/newest .spec.containers[0].imagePullPolicy
    wrong: IfNotPresent
  hint: '`kubectl get pod newest -o yaml` also shows the defaults that the API server filled in.'
  answer: |
    kubectl get pod newest -o yaml | grep imagePullPolicy
    # Answer: Always
  review:
    ask: Which image pull policy does the Pod `newest` have?
    setup: kubectl run newest --image=nginx
    vary:
      newest: name

policy:
  hint: The nodes already have the image. Two policies in the table use it without asking the registry.
  given: |
    kubectl delete pod newest --ignore-not-found
  answer: |
    kubectl run cached --image=site --image-pull-policy=IfNotPresent
    lab.run("10s")
    kubectl get pod cached
  wait: 10s
  checks:
  - get: pod/cached
    hint: The Pod `cached` was not created. The names of the policies are case-sensitive.
    wrong:
      IfNotPresent: never
  - get: pod/cached .status.phase
    is: Running
    hint: The Pod does not start. Choose a policy that uses the node's cached image.
    wrong:
      IfNotPresent: Always

push:
  hint: '`docker push` reads the registry from the image''s name, so first add that name with `docker tag`.'
  answer: |
    %%terminal
    docker tag site:3 private.example.com/site:3
    docker push private.example.com/site:3
  wait: 0s
  checks:
  - run: kubectl run trial --image=private.example.com/site:3 --image-pull-policy=Always; sleep 10; kubectl exec trial -- wget -qO- localhost:8080
    has: Open until 7
    hint: A node cannot pull your new page as `private.example.com/site:3`. Tag `site:3` with that name, and push it.
    wrong:
      push private.example.com/: 'push '

login:
  hint: The host name is the part of the image's name before the first `/`.
  answer: |
    kubectl create secret docker-registry registry-login \
        --docker-server=private.example.com --docker-username=ada --docker-password=tomato
  wait: 0s
  checks:
  - run: |
      kubectl run login-test --image=private.example.com/site:3 --overrides='{"spec": {"imagePullSecrets": [{"name": "registry-login"}]}}' > /dev/null
      sleep 10
      kubectl get pod login-test -o jsonpath='{.status.phase}'
    is: Running
    hint: A Pod cannot pull the image with the Secret `registry-login`. Check the host name, the user name and the password.
    wrong:
      private.example.com: docker.io

pull-secret:
  hint: '`imagePullSecrets` goes next to `containers`. It is a list, and each item has the `name` of a Secret.'
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: private
    spec:
      imagePullSecrets:
      - name: registry-login
      containers:
      - name: site
        image: private.example.com/site:3
  wait: 15s
  checks:
  - get: pod/private .spec.containers[0].image
    image: private.example.com/site:3
    hint: There is no Pod `private` with the image `private.example.com/site:3`.
  - get: pod/private .status.phase
    is: Running
    hint: The Pod `private` does not start. Use the name of the Secret that you created.
    wrong:
      registry-login: docker-registry
  done: The node can now pull the image, and the Pod starts.

greeter:
  hint: Write two instructions, each with a JSON list like the `CMD` of `site`. The fixed part has two items.
  answer: |
    %%terminal
    mkdir -p greeter
    cat > greeter/Dockerfile <<'EOF'
    FROM busybox:1.37
    ENTRYPOINT ["echo", "Hello,"]
    CMD ["world"]
    EOF
    docker build -q -t greeter:1 greeter
    kind load docker-image greeter:1
  wait: 0s
  checks:
  - run: kubectl run trial --image=greeter:1 --restart=Never > /dev/null; sleep 10; kubectl logs trial
    is: Hello, world
    hint: A container of `greeter:1` does not print `Hello, world`. Write both instructions as JSON lists.
  - run: kubectl run trial-2 --image=greeter:1 --restart=Never -- Ada > /dev/null; sleep 10; kubectl logs trial-2
    is: Hello, Ada
    hint: With the argument `Ada`, the image must print `Hello, Ada`. Put only `world` into `CMD`.
    wrong:
      ', "Hello,"]': ']'
      '["world"]': '["Hello, world"]'

arguments:
  hint: '`Ada` must take the place of `world`, which is in `CMD`. The table shows which field replaces that.'
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: greeter
    spec:
      restartPolicy: Never
      containers:
      - name: greeter
        image: greeter:1
        args: ["Ada"]
  done: The container ran `echo Hello, Ada`.
  wait: 15s
  checks:
  - get: pod/greeter
    hint: The Pod was not created. Use one of the two fields in the table.
    wrong:
      args: cmd
  - run: kubectl logs greeter
    is: Hello, Ada
    hint: The Pod does not print `Hello, Ada`.
    causes:
    - cell: source
      has: 'command: *\[.Ada'
      hint: '`command` replaces the whole `ENTRYPOINT`, so the container looked for a program named `Ada`.'
    wrong:
      args: command
