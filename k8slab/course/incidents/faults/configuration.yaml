- name: database-host
  title: The API's ConfigMap names the wrong database host
  area: configuration
  lesson: configuration-and-storage
  components: [api]
  symptom: It began after a routine restart.
  cause: |
    kubectl patch configmap {api}-config -p '{"data":{"DB_HOST":"{db}-staging"}}'
    kubectl rollout restart deployment {api}
  hints:
  - The application's Pods are ready, so follow a request. What do the logs of `{api}` say?
  - "`DB_HOST` comes from the ConfigMap `{api}-config`. A container reads its environment variables only when it starts."
  diagnosis:
  - kubectl logs -l app={api} | grep ERROR | tail -1
  - kubectl get services -o name
  - kubectl get configmap {api}-config -o jsonpath='{.data}'
  evidence: "{db}-staging"
  repair: |
    kubectl patch configmap {api}-config -p '{"data":{"DB_HOST":"{db}"}}'
    kubectl rollout restart deployment {api}
  explanation: >-
    `DB_HOST` named `{db}-staging`, which is not a Service. Environment variables are set when a container starts, so both the
    mistake and its fix took effect only with new Pods.

- name: renamed-key
  title: A key that the Pods need was renamed in their ConfigMap
  area: configuration
  lesson: configuration-and-storage
  components: [api]
  symptom: It began after a routine restart.
  cause: |
    kubectl patch configmap {api}-config -p '{"data":{"DB_PORT":null,"DATABASE_PORT":"{db_port}"}}'
    kubectl rollout restart deployment {api}
  hints:
  - The containers of `{api}` are never created. The Pod's events say why.
  - Compare the keys that the Pod template uses with those in the ConfigMap `{api}-config`.
  diagnosis:
  - kubectl events | grep "couldn't find" | tail -1
  - kubectl get configmap {api}-config -o jsonpath='{.data}'
  evidence: DB_PORT
  repair: |
    kubectl patch configmap {api}-config -p '{"data":{"DB_PORT":"{db_port}"}}'
  explanation: >-
    The kubelet does not start a container whose environment refers to a missing key. The running Pods were not affected, so the
    renaming went unnoticed until the restart.

- name: wrong-password
  title: The API's copy of the database password is wrong
  area: configuration
  lesson: configuration-and-storage
  components: [api]
  symptom: It began after a routine restart.
  cause: |
    kubectl patch secret {api}-credentials -p '{"stringData":{"password":"changeme"}}'
    kubectl rollout restart deployment {api}
  hints:
  - The application's Pods are ready, so follow a request. What do the logs of `{api}` say?
  - The API and the database each read the password from their own Secret. Compare the two, and restart the Pods after the fix.
  diagnosis:
  - kubectl logs -l app={api} | grep ERROR | tail -1
  - kubectl get secrets {api}-credentials {db}-credentials -o custom-columns=NAME:.metadata.name,PASSWORD:.data.password
  evidence: Y2hhbmdlbWU=
  repair: |
    password=$(kubectl get secret {db}-credentials -o jsonpath='{.data.password}' | base64 -d)
    kubectl patch secret {api}-credentials -p "{\"stringData\":{\"password\":\"$password\"}}"
    kubectl rollout restart deployment {api}
  explanation: >-
    The Secret `{api}-credentials` was overwritten with a placeholder. The readiness probe does not use the database, so it
    cannot detect a wrong password.
  consequence: >-
    The database refused the API's login, although the Pods looked healthy.

- name: deleted-secret
  title: A Secret that the Pods need was deleted
  area: configuration
  lesson: configuration-and-storage
  components: [api]
  symptom: It began after a routine restart.
  cause: |
    kubectl delete secret {api}-credentials
    kubectl rollout restart deployment {api}
  hints:
  - The containers of `{api}` are never created. The Pod's events say why.
  - The missing Secret held the database's password. The database has the same password in its own Secret.
  diagnosis:
  - kubectl events | grep 'secret.*not found' | tail -1
  - kubectl describe deployment {api} | grep DB_PASSWORD
  - kubectl get secrets
  evidence: not found
  repair: |
    password=$(kubectl get secret {db}-credentials -o jsonpath='{.data.password}' | base64 -d)
    kubectl create secret generic {api}-credentials --from-literal=password="$password"
  explanation: >-
    Kubernetes lets you delete a Secret that Pods use. The running containers kept their environment, but the kubelet could not
    create new ones.

- name: proxy-syntax
  title: The front end's configuration has a syntax error
  area: configuration
  lesson: configuration-and-storage
  components: [front]
  symptom: It began after a routine restart.
  cause: |
    kubectl get configmap {front}-config -o yaml | sed 's/^\( *\)proxy_connect_timeout/\1proxy_conect_timeout/' | kubectl replace -f -
    kubectl delete pods -l app={front} --wait=false
  hints:
  - Find the Pods that restart, and read their logs. `kubectl logs POD --previous` shows the run that has ended.
  - The file that nginx names comes from the ConfigMap `{front}-config`. Correct the spelling there, or remove the line.
  diagnosis:
  - kubectl get pods -l app={front}
  - kubectl logs deployment/{front} --tail=1
  evidence: unknown directive
  repair: |
    kubectl get configmap {front}-config -o yaml | sed 's/proxy_conect/proxy_connect/' | kubectl replace -f -
    kubectl rollout restart deployment {front}
  explanation: >-
    Kubernetes does not validate the files in a ConfigMap. nginx reads its configuration when it starts, and exited because of
    the misspelled directive.

- name: proxy-port
  title: The front end forwards requests to the wrong port
  area: configuration
  lesson: configuration-and-storage
  components: [front]
  symptom: It began after a routine restart.
  cause: |
    kubectl get configmap {front}-config -o yaml | sed 's/^\( *proxy_pass .*\):{api_port}/\1:9000/' | kubectl replace -f -
    kubectl rollout restart deployment {front}
  hints:
  - The application's Pods are ready, so follow a request. What do the logs of `{front}` say?
  - Compare `proxy_pass` in the ConfigMap `{front}-config` with the Service `{api}`. nginx reads the file only when it starts.
  diagnosis:
  - kubectl logs -l app={front} | grep upstream | tail -1
  - kubectl get service {api}
  evidence: ":9000"
  repair: |
    kubectl get configmap {front}-config -o yaml | sed 's/{api}:9000/{api}:{api_port}/' | kubectl replace -f -
    kubectl rollout restart deployment {front}
  explanation: nginx connected to port 9000 of the Service `{api}`, which forwards only port {api_port}.

- name: deleted-config-volume
  title: The ConfigMap of a volume was replaced by one with another name
  area: configuration
  lesson: configuration-and-storage
  components: [front]
  symptom: It began after a routine restart.
  cause: |
    kubectl get configmap {front}-config -o jsonpath='{.data.default\.conf}' > /tmp/default.conf
    kubectl create configmap {front}-nginx --from-file=/tmp/default.conf
    rm /tmp/default.conf
    kubectl delete configmap {front}-config
    kubectl delete pods -l app={front} --wait=false
  hints:
  - The Pods of `{front}` stay in `ContainerCreating`. Their events say what the kubelet is waiting for.
  - Compare the volume in the Pod template with `kubectl get configmaps`.
  diagnosis:
  - kubectl events | grep FailedMount | tail -1
  - kubectl get configmaps
  evidence: not found
  repair: |
    kubectl patch deployment {front} -p '{"spec":{"template":{"spec":{"volumes":[{"name":"config","configMap":{"name":"{front}-nginx"}}]}}}}'
  explanation: >-
    The kubelet starts a Pod's containers only after it has mounted all volumes. The ConfigMap had become `{front}-nginx`, but the
    Pod template still named `{front}-config`.
