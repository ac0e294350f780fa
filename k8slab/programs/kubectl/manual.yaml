# The `--help` text of each flag and command. Names, defaults and layout are kubectl's.
flags:
  accept-hosts: A regular expression for the hosts whose requests the proxy accepts.
  accept-paths: A regular expression for the paths that the proxy accepts.
  address: The address to listen on.
  aggregation-rule: Add the rules of ClusterRoles with these labels to this one.
  all: Select all objects of the given types in the namespace.
  all-containers: Show the logs of all containers of the Pod.
  all-namespaces: Work across all namespaces.
  all-pods: Show the logs of all the object's Pods, and prefix each line with its Pod.
  allow-missing-template-keys: Ignore fields in a template that an object does not have.
  annotation: An annotation of the new object, key=value.
  annotations: Annotations of the new Pod, key=value.
  api-group: Only types of this API group; empty for the core group.
  api-prefix: The path prefix under which the API is served.
  api-version: Explain this version of the type, such as apps/v1.
  append-hash: Append a hash of the content to the name, so that the name changes with the content.
  append-server-path: Prefix each request's path with the path of the cluster's URL.
  applyset: Not simulated. Use --prune with -l and --prune-allowlist.
  arguments-only: Treat everything after -- as arguments to the image's entrypoint, not as a command.
  as: Impersonate this user. You need the impersonate permission.
  as-current-user: Run functions in containers as the user who runs this command.
  as-group: Impersonate this group; can be repeated.
  as-uid: Impersonate this UID.
  as-user-extra: Extra attributes of the user that --as names, key=value.
  attach: Show the container's output, and wait for it to exit.
  audience: The token's audience. The default is the API server.
  auth-provider: The authentication plugin for this user.
  auth-provider-arg: An argument for that plugin, key=value.
  bound-object-kind: Bind the token to an object of this kind (Pod, Secret or Node). Deleting it invalidates the token.
  bound-object-name: The name of the object that the token is bound to.
  bound-object-uid: The UID of the object that the token is bound to.
  cache-dir: The directory for cached API discovery data.
  cached: Use the cached list of resource types, if there is one.
  cascade: "What happens to dependent objects: background, foreground or orphan."
  categories: Only types in these categories, such as all.
  cert: The certificate file, in PEM format.
  certificate-authority: The certificate file of the CA that signed the server's certificate.
  chunk-size: The number of objects to request at a time; 0 for all at once.
  class: The IngressClass, whose controller serves this Ingress.
  client: Show only the client's version.
  client-certificate: The client certificate file for authentication.
  client-key: The private key file of the client certificate.
  cluster: The kubeconfig cluster to connect to.
  cluster-ip: The Service's cluster IP; None for a headless Service.
  clusterip: The Service's cluster IP; None for a headless Service.
  clusterrole: The ClusterRole to grant.
  command: Treat everything after -- as the command, replacing the image's entrypoint as well as its arguments.
  concurrency: How many objects are compared at the same time.
  container: The name of the container.
  containers: The containers to select, as a name pattern.
  context: The context in the kubeconfig to use.
  copy-to: Debug a copy of the Pod, with this name.
  cpu: The target average CPU usage of the Pods, such as 80% of their requests or 500m.
  cpu-percent: The target average CPU usage of the Pods, as a percentage of their requests.
  create-annotation: Create the annotation if it does not exist.
  current: Change the current context.
  current-replicas: Scale only if this is the current number of replicas.
  custom: A JSON or YAML file with a partial spec for the debugging container.
  default-backend: The backend for requests that match no rule, service:port.
  delete-emptydir-data: Also evict Pods with emptyDir volumes, whose data is lost.
  description: What the class is for.
  detach-keys: The key sequence that detaches from the terminal and leaves its process running.
  disable-compression: Request uncompressed responses.
  disable-eviction: Delete Pods instead of evicting them, which bypasses PodDisruptionBudgets.
  disable-filter: Accept every request, even from other machines. This is dangerous.
  docker-email: The email address of the registry account.
  docker-password: The password of the registry account.
  docker-server: The registry.
  docker-username: The user name of the registry account.
  dry-run: none, client (print only) or server (let the server check, store nothing).
  duration: The token's lifetime, such as 10m.
  edit: Open an editor before the object is created.
  embed-certs: Store the content of certificates in the kubeconfig, not their paths.
  enable-alpha-plugins: Run plugins, which are in alpha.
  enable-helm: Let the kustomization render Helm charts.
  env: An environment variable, NAME=value; can be repeated.
  exec-api-version: The API version of the credential plugin.
  exec-arg: An argument for the credential plugin.
  exec-command: The credential plugin that provides this user's credentials.
  exec-env: An environment variable for the credential plugin, NAME=value.
  exec-interactive-mode: "Whether the credential plugin may prompt for input: Never, IfAvailable or Always."
  exec-provide-cluster-info: Pass information about the cluster to the credential plugin.
  expose: Create a Service for the Pod as well; needs --port.
  external-ip: An additional IP address on which nodes accept traffic for the Service.
  external-name: The DNS name that the Service is an alias for.
  field-manager: The manager name that the server records for the fields you set.
  field-selector: Filter by fields, such as status.phase=Running.
  filename: "A manifest: a file, a directory, or - for standard input."
  flatten: Show the contents of certificates instead of their paths.
  follow: Stream the log while lab time passes.
  for: The condition to wait for, or the object whose Events to list.
  force: Perform the operation even if it is unsafe.
  force-conflicts: Take over fields that other managers own (with --server-side).
  from: Where the content comes from, such as cronjob/NAME, configmap/NAME or secret/NAME.
  from-env-file: A file with KEY=value lines.
  from-file: A file, or key=file.
  from-literal: key=value.
  global-default: Use this PriorityClass for Pods that name none.
  grace-period: The seconds that a Pod has to terminate gracefully; -1 uses the Pod's own setting.
  group: A group name; can be repeated.
  hard: The limits, such as pods=10,requests.cpu=4.
  helm-api-versions: The API versions to report to charts.
  helm-command: The Helm executable to use.
  helm-debug: Show what Helm does.
  helm-kube-version: The Kubernetes version to report to charts.
  help: Show this text.
  ignore-daemonsets: Continue even though DaemonSet Pods stay on the node.
  ignore-errors: With --follow, continue if a log cannot be read.
  ignore-not-found: Do not treat a missing object as an error.
  image: The container image.
  image-pull-policy: "When to pull the image: Always, IfNotPresent or Never."
  insecure-skip-tls-verify: Do not verify the server's certificate. An attacker could then intercept the connection.
  insecure-skip-tls-verify-backend: Do not check the kubelet's certificate.
  interactive: Ask before anything is deleted.
  keep-annotations: The copy keeps the Pod's annotations.
  keep-init-containers: The copy runs the init containers as well.
  keep-labels: The copy keeps the Pod's labels, so a Service may select it.
  keep-liveness: The copy keeps the liveness probes.
  keep-readiness: The copy keeps the readiness probes.
  keep-startup: The copy keeps the startup probes.
  keepalive: The keep-alive interval of connections; 0s disables it.
  key: The certificate's private key file, in PEM format.
  keys: Import only these keys.
  kubeconfig: The kubeconfig file to use.
  kuberc: A file with preferences. The lab does not simulate it.
  kustomize: A directory with a kustomization; cannot be combined with -f or -R.
  label-columns: Labels to show as columns.
  labels: Labels of the new object, key=value,...
  leave-stdin-open: Keep standard input open after the first attached client disconnects.
  limit-bytes: The maximum number of log bytes to show.
  limits: The containers' resource limits, such as cpu=200m,memory=512Mi.
  list: List the current values without changing them.
  load-balancer-ip: The IP address to request for the load balancer.
  load-restrictor: LoadRestrictionsNone lets kustomizations read files outside their directory.
  local: Work only on the file, without contacting the server.
  log-flush-frequency: The longest time between writes of the log.
  match-server-version: Refuse to work with a server of another version.
  max: The maximum number of replicas.
  max-depth: How many levels of fields --recursive shows; 0 for all.
  max-log-requests: How many logs can be followed at the same time.
  max-unavailable: The number or percentage of Pods that may be unavailable.
  memory: The target average memory usage of the Pods, such as 80% of their requests or 500Mi.
  merge: Show all kubeconfig files as one.
  min: The minimum number of replicas.
  min-available: The number or percentage of Pods that must stay available.
  minify: Show only what the current context uses.
  mount: A directory that functions in containers can read.
  name: The name of the new object. The default is the name of the source object.
  name-only: Show names without paths.
  namespace: The namespace. The default is that of the current context.
  namespaced: Only namespaced types; false for cluster-scoped types.
  namespaces: The namespaces to export.
  network: Functions in containers may use the network.
  network-name: The network for functions in containers.
  no-headers: Omit the column headers.
  no-preserve: Do not keep owner and permissions.
  node-port: The port on every node, 30000 to 32767.
  non-resource-url: A path of the API server, such as /metrics.
  now: Give Pods one second to terminate.
  openapi-patch: Compute the patch from the server's OpenAPI schema, if available.
  output: Output format.
  output-directory: Write files here; - for standard output.
  output-patch: Show the patch that results from an edit.
  output-watch-events: Show the event type of each change.
  override-type: "How to merge --overrides: json, merge or strategic."
  overrides: JSON that changes the new object before it is sent.
  overwrite: Existing values may be replaced.
  password: The password for basic authentication.
  patch: The patch, in JSON or YAML.
  patch-file: A file with the patch.
  pod-running-timeout: How long to wait for a running Pod.
  pod-selector: Evict only Pods with these labels.
  port: The port.
  preemption-policy: With Never, Pods of this class do not preempt Pods of lower priority.
  prefix: "A prefix for each name (logs: prefix each line with its Pod and container)."
  previous: Show the log of the container's previous run.
  privileged: Run the container in privileged mode, with full access to its node.
  profile: The debugging profile, which sets the container's privileges, such as general, netadmin or sysadmin.
  profile-output: The file for the profiling data.
  protocol: TCP, UDP or SCTP.
  proxy-url: The proxy to the cluster.
  prune: Delete previously applied objects that are no longer in the manifests; needs -l or --all.
  prune-allowlist: Only these types are deleted by --prune, group/version/kind.
  quiet: Show only the container's own output.
  raw: Send a request to this exact path, and print the raw response.
  record: Record the command in the object's annotations.
  recursive: "Include subdirectories (explain: show nested fields)."
  reject-methods: A regular expression for the HTTP methods that the proxy rejects.
  reject-paths: A regular expression for the paths that the proxy rejects.
  remove-extra-permissions: Remove rules that are not in the file.
  remove-extra-subjects: Remove subjects that are not in the file.
  reorder: legacy sorts objects in dependency order; none keeps their order.
  replace: Delete the original Pod after creating its copy.
  replicas: The number of replicas.
  request-timeout: How long to wait for each response from the server; 0 for no timeout.
  requests: The containers' resource requests, such as cpu=100m,memory=256Mi.
  resolve: Show the values of ConfigMaps and Secrets that variables refer to.
  resource: The resource types that the rule applies to.
  resource-name: Limit the rule to the object with this name.
  resource-version: Proceed only if this is still the object's resourceVersion.
  restart: "The Pod's restart policy: Always, OnFailure or Never."
  retries: How often to retry an interrupted copy; a negative number means no limit.
  revision: The revision number.
  rm: Delete the Pod after it exits; needs --attach or -i.
  role: The Role to grant.
  rule: A routing rule, host/path=service:port[,tls=secret].
  same-node: The copy runs on the same node.
  save-config: Store this configuration in the object's annotation, for apply.
  schedule: When to run, in cron's five fields.
  scopes: The quota counts only what these scopes match.
  selector: "Filter by labels: app=web, tier!=front, env in (a,b)."
  server: The address of the API server.
  server-print: Let the server choose the columns.
  server-side: Let the server merge (server-side apply).
  serviceaccount: A ServiceAccount, namespace:name; can be repeated.
  session-affinity: With ClientIP, all requests from one client go to the same Pod.
  set-image: Other images for the copy's containers, container=image.
  set-raw-bytes: Treat the value as base64.
  share-processes: Containers of the copy see each other's processes.
  show-capacity: Show percentages of the node's capacity instead of its allocatable resources.
  show-events: Show the object's latest events as well.
  show-kind: Show the type before the name.
  show-labels: Show all labels in a last column.
  show-managed-fields: Include metadata.managedFields.
  show-secrets: Do not hide the values of Secrets.
  show-swap: Show swap as well.
  since: Only lines newer than this duration, such as 5s or 2m.
  since-time: Only lines after this time, in RFC 3339 format.
  skip-wait-for-delete-timeout: Do not wait for Pods that have been terminating for more than this many seconds.
  sort-by: Sort by a field, such as .metadata.name.
  stdin: Pass standard input to the container.
  subresource: Work on a subresource such as status or scale.
  sum: Add a last line with the totals.
  tail: How many of the last lines to show; -1 for all.
  target: The container whose processes the debugging container can see.
  target-port: The Pods' port, as a number or name. The default is the same as --port.
  tcp: "A port, or port:targetPort."
  template: The template for -o go-template or -o jsonpath.
  timeout: How long to wait, in lab time.
  timestamps: Show the time of each line.
  tls-server-name: The name that the server's certificate must have.
  to-revision: The revision to roll back to; 0 is the previous one.
  token: The bearer token for authentication.
  tty: Allocate a terminal for the container.
  type: The type, for example of a patch (json, merge, strategic) or a Service.
  types: Only events of these types, Normal or Warning.
  unix-socket: Listen on this Unix socket instead of a port.
  use-protocol-buffers: Request the metrics as protocol buffers.
  user: A user name; can be repeated.
  username: The name for basic authentication.
  v: The verbosity of kubectl's own log, 0 to 10.
  validate: "strict, warn or ignore: what the server does about unknown fields."
  value: The priority of the class's Pods; higher ones come first.
  verb: The verbs to allow, such as get or list.
  verbs: Only types that support these verbs.
  vmodule: Log levels for individual files, pattern=N.
  wait: Wait until the object has been deleted.
  warnings-as-errors: Exit with an error if the server sends a warning.
  watch: Keep showing changes while lab time passes.
  watch-only: Show only changes, without the initial list.
  windows-line-endings: Use Windows line endings in the editor.
  www: Also serve the files in this directory.
  www-prefix: The path prefix for those files.
# Global flags whose meaning differs from that of the flag with the same name above.
options:
  profile: The kind of profiling data to collect for kubectl itself, such as cpu or heap.
  user: The user in the kubeconfig to act as.
commands:
  kubectl:
    about: kubectl is the command-line client for a Kubernetes cluster
    usage: "kubectl [flags] [options]"
  create:
    about: Create an object from a file, standard input or flags
    usage: "kubectl create -f FILENAME [options]"
    examples: |
      # From a file, from standard input
      kubectl create -f web.yaml
      cat web.yaml | kubectl create -f -
  create clusterrole:
    about: Create a ClusterRole
    usage: "kubectl create clusterrole NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [options]"
    examples: |
      # Allow reading Pods in every namespace
      kubectl create clusterrole reader --verb=get,list,watch --resource=pods
      # A subresource, and a non-resource URL
      kubectl create clusterrole scaler --verb=update --resource=deployments/scale
      kubectl create clusterrole scraper --verb=get --non-resource-url=/metrics
  create clusterrolebinding:
    about: Grant a ClusterRole across the whole cluster
    usage: "kubectl create clusterrolebinding NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [options]"
    examples: |
      # A group may read everything, everywhere
      kubectl create clusterrolebinding operators-view --clusterrole=view --group=operators
  create configmap:
    about: Create a ConfigMap from files, directories or literal values
    usage: "kubectl create configmap NAME [--from-file=[key=]source] [--from-literal=key1=value1] [options]"
    examples: |
      kubectl create configmap settings --from-literal=COLOUR=blue --from-literal=SIZE=3
      # A file with its name as the key, a file with another key, and a whole directory
      kubectl create configmap site --from-file=index.html
      kubectl create configmap site --from-file=start.html=index.html
      kubectl create configmap site --from-file=pages/
      # One key for each line of a file
      kubectl create configmap settings --from-env-file=settings.env
  create cronjob:
    about: Create a CronJob, which runs Jobs on a schedule
    usage: "kubectl create cronjob NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags] [options]"
    examples: |
      # Every five minutes
      kubectl create cronjob report --image=busybox --schedule='*/5 * * * *' -- date
  create deployment:
    about: Create a Deployment that runs an image
    usage: "kubectl create deployment NAME --image=image -- [COMMAND] [args...] [options]"
    examples: |
      kubectl create deployment web --image=nginx --replicas=3 --port=80
      # With a custom command
      kubectl create deployment clock --image=busybox -- sh -c 'while true; do date; sleep 5; done'
      # Only print the manifest
      kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
  create ingress:
    about: Create an Ingress with routing rules
    usage: "kubectl create ingress NAME --rule=host/path=service:port[,tls[=secret]] [options]"
    examples: |
      # An exact path, and a path prefix
      kubectl create ingress web --rule='web.example.com/=web:80'
      kubectl create ingress web --class=nginx --rule='web.example.com/*=web:80'
      # With TLS and a default backend
      kubectl create ingress web --rule='web.example.com/*=web:80,tls=web-tls' --default-backend=other:80
  create job:
    about: Create a Job from an image or a CronJob
    usage: "kubectl create job NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...] [options]"
    examples: |
      kubectl create job count --image=busybox -- seq 100
      # Run a CronJob's Job now
      kubectl create job report-now --from=cronjob/report
  create namespace:
    about: Create a namespace
    usage: "kubectl create namespace NAME [options]"
    examples: |
      kubectl create namespace shop
  create poddisruptionbudget:
    about: Create a PodDisruptionBudget, which limits evictions
    usage: "kubectl create poddisruptionbudget NAME --selector=SELECTOR --min-available=N [options]"
    examples: |
      # Keep two Pods available, or allow half to be unavailable
      kubectl create poddisruptionbudget web --selector=app=web --min-available=2
      kubectl create pdb web --selector=app=web --max-unavailable=50%
  create priorityclass:
    about: Create a PriorityClass
    usage: "kubectl create priorityclass NAME --value=VALUE --global-default=BOOL [options]"
    examples: |
      kubectl create priorityclass urgent --value=1000 --description='goes first'
      kubectl create priorityclass patient --value=1000 --preemption-policy=Never
  create quota:
    about: Create a ResourceQuota for a namespace
    usage: "kubectl create quota NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [options]"
    examples: |
      kubectl create quota team --hard=pods=10,requests.cpu=4,requests.memory=8Gi
  create role:
    about: Create a Role with one rule
    usage: "kubectl create role NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [options]"
    examples: |
      kubectl create role reader --verb=get,list,watch --resource=pods
      # A single object, and a type in another API group
      kubectl create role one --verb=get --resource=configmaps --resource-name=settings
      kubectl create role deployer --verb=create,update --resource=deployments.apps
  create rolebinding:
    about: Grant a Role or ClusterRole in one namespace
    usage: "kubectl create rolebinding NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [options]"
    examples: |
      kubectl create rolebinding read --role=reader --user=visitor
      kubectl create rolebinding app-view --clusterrole=view --serviceaccount=shop:app
  create secret:
    about: Create a Secret of one of these types
    usage: "kubectl create secret (docker-registry | generic | tls) [options]"
    examples: |
      kubectl create secret generic login --from-literal=password=open-sesame
  create secret docker-registry:
    about: Create a Secret for pulling images from a private registry
    usage: "kubectl create secret docker-registry NAME --docker-username=user --docker-password=password [--from-file=[key=]source] [options]"
    examples: |
      kubectl create secret docker-registry pull --docker-server=registry.example.com --docker-username=reader --docker-password=open-sesame
  create secret generic:
    about: Create a Secret from files, directories or literal values
    usage: "kubectl create secret generic NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1] [options]"
    examples: |
      kubectl create secret generic login --from-literal=user=app --from-literal=password=open-sesame
      kubectl create secret generic keys --from-file=id=./id_ed25519
  create secret tls:
    about: Create a Secret from a TLS certificate and its key
    usage: "kubectl create secret tls NAME --cert=path/to/cert/file --key=path/to/key/file [options]"
    examples: |
      kubectl create secret tls web-tls --cert=web.crt --key=web.key
  create service:
    about: Create a Service of one of these types
    usage: "kubectl create service [flags] [options]"
  create service clusterip:
    about: Create a Service with a cluster-internal IP address
    usage: "kubectl create service clusterip NAME [--tcp=<port>:<targetPort>] [options]"
    examples: |
      kubectl create service clusterip web --tcp=80:8080
      # Headless: DNS returns the Pods' IP addresses
      kubectl create service clusterip db --clusterip=None
  create service externalname:
    about: Create a Service that is an alias for an external DNS name
    usage: "kubectl create service externalname NAME --external-name external.name [options]"
    examples: |
      kubectl create service externalname db --external-name=db.example.com
  create service loadbalancer:
    about: Create a Service with a load balancer
    usage: "kubectl create service loadbalancer NAME [--tcp=port:targetPort] [options]"
    examples: |
      kubectl create service loadbalancer web --tcp=80:8080
  create service nodeport:
    about: Create a Service with a port on every node
    usage: "kubectl create service nodeport NAME [--tcp=port:targetPort] [options]"
    examples: |
      kubectl create service nodeport web --tcp=80:8080 --node-port=30080
  create serviceaccount:
    about: Create a ServiceAccount
    usage: "kubectl create serviceaccount NAME [options]"
    examples: |
      kubectl create serviceaccount app
  create token:
    about: Request a token that authenticates as a ServiceAccount
    usage: "kubectl create token SERVICE_ACCOUNT_NAME [options]"
    examples: |
      kubectl create token app --duration=10m
      # A token that expires when a Pod is deleted
      kubectl create token app --bound-object-kind=Pod --bound-object-name=web-0
  expose:
    about: Create a Service for the Pods of an object
    usage: "kubectl expose (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type] [options]"
    examples: |
      kubectl expose deployment web --port=80 --target-port=8080
      kubectl expose pod web --port=80 --name=front --type=NodePort
  run:
    about: Run an image in a Pod
    usage: "kubectl run NAME --image=image [--env=\"key=value\"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]"
    examples: |
      kubectl run web --image=nginx --port=80 --labels=app=web
      kubectl run web --image=nginx --port=80 --expose
      # A temporary shell
      kubectl run shell --image=busybox --restart=Never --rm -it -- sh
      # Only print the manifest
      kubectl run web --image=nginx --dry-run=client -o yaml > pod.yaml
  set:
    about: Change one setting of existing objects
    usage: "kubectl set SUBCOMMAND [options]"
  set env:
    about: Set or remove environment variables in a Pod template
    usage: "kubectl set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]"
    examples: |
      kubectl set env deployment/web COLOUR=blue
      # Remove a variable, import a ConfigMap, list all variables
      kubectl set env deployment/web COLOUR-
      kubectl set env deployment/web --from=configmap/settings
      kubectl set env deployment/web --list
  set image:
    about: Change an image in a Pod template
    usage: "kubectl set image (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N [options]"
    examples: |
      kubectl set image deployment/web nginx=nginx:1.29
      # For all containers
      kubectl set image deployment/web '*=nginx:1.29'
  set resources:
    about: Set the resource requests and limits in a Pod template
    usage: "kubectl set resources (-f FILENAME | TYPE NAME) ([--limits=LIMITS & --requests=REQUESTS] [options]"
    examples: |
      kubectl set resources deployment web --requests=cpu=100m,memory=128Mi --limits=memory=256Mi
  set selector:
    about: Change the selector of a Service
    usage: "kubectl set selector (-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version] [options]"
    examples: |
      kubectl set selector service web app=web,track=stable
  set serviceaccount:
    about: Change the ServiceAccount in a Pod template
    usage: "kubectl set serviceaccount (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]"
    examples: |
      kubectl set serviceaccount deployment web app
  set subject:
    about: Add users, groups or ServiceAccounts to a role binding
    usage: "kubectl set subject (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [options]"
    examples: |
      kubectl set subject rolebinding read --user=visitor --group=operators
  explain:
    about: Show the documentation of a resource type's fields
    usage: "kubectl explain TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [options]"
    examples: |
      kubectl explain pods
      kubectl explain deployment.spec.strategy --recursive
  get:
    about: List objects, or show specific ones
    usage: "kubectl get [(-o|--output=)json|yaml|name|go-template|jsonpath|custom-columns|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]"
    details: " In a cell, -w advances lab time and shows changes until nothing has changed for 30 seconds."
    examples: |
      kubectl get pods -o wide
      kubectl get deploy,rs -l app=web
      kubectl get pod/web-0 -o yaml
      kubectl get pods -A --sort-by=.metadata.creationTimestamp
  edit:
    about: Edit an object in a text editor
    usage: "kubectl edit (RESOURCE/NAME | -f FILENAME) [options]"
    details: " The environment variable KUBE_EDITOR names the editor, which gets the objects as a file."
    examples: |
      KUBE_EDITOR='sed -i s/nginx:1.25/nginx:1.26/' kubectl edit deployment web
  delete:
    about: Delete objects, by name, label or manifest
    usage: "kubectl delete ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]"
    examples: |
      kubectl delete pod web-0
      kubectl delete deploy,svc -l app=web
      kubectl delete -f web.yaml
  rollout:
    about: Monitor and control the rollout of a new version
    usage: "kubectl rollout SUBCOMMAND [options]"
    details: " Works on deployments, daemonsets and statefulsets."
    examples: |
      kubectl rollout status deployment/web
      kubectl rollout undo deployment/web --to-revision=2
  rollout history:
    about: List a workload's revisions, or show one
    usage: "kubectl rollout history (TYPE NAME | TYPE/NAME) [flags] [options]"
    examples: |
      kubectl rollout history deployment/web
      kubectl rollout history deployment/web --revision=2
  rollout pause:
    about: Pause a rollout
    usage: "kubectl rollout pause RESOURCE [options]"
    examples: |
      kubectl rollout pause deployment/web
  rollout restart:
    about: Replace all Pods in a rolling restart
    usage: "kubectl rollout restart RESOURCE [options]"
    examples: |
      kubectl rollout restart deployment/web
  rollout resume:
    about: Resume a paused rollout
    usage: "kubectl rollout resume RESOURCE [options]"
    examples: |
      kubectl rollout resume deployment/web
  rollout status:
    about: Wait until a rollout is complete
    usage: "kubectl rollout status (TYPE NAME | TYPE/NAME) [flags] [options]"
    examples: |
      kubectl rollout status deployment/web --timeout=2m
  rollout undo:
    about: Roll back to an earlier revision
    usage: "kubectl rollout undo (TYPE NAME | TYPE/NAME) [flags] [options]"
    examples: |
      kubectl rollout undo deployment/web
      kubectl rollout undo deployment/web --to-revision=1
  scale:
    about: Change the number of replicas
    usage: "kubectl scale [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]"
    examples: |
      kubectl scale deployment/web --replicas=3
      # Only if there are currently two replicas
      kubectl scale deployment/web --current-replicas=2 --replicas=3
  autoscale:
    about: Scale the number of replicas automatically with the load
    usage: "kubectl autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY] [options]"
    examples: |
      kubectl autoscale deployment web --min=2 --max=10 --cpu=80%
  certificate:
    about: Approve or deny CertificateSigningRequests
    usage: "kubectl certificate SUBCOMMAND [options]"
  certificate approve:
    about: Approve a CertificateSigningRequest
    usage: "kubectl certificate approve (-f FILENAME | NAME) [options]"
    examples: |
      kubectl certificate approve visitor
  certificate deny:
    about: Deny a CertificateSigningRequest
    usage: "kubectl certificate deny (-f FILENAME | NAME) [options]"
    examples: |
      kubectl certificate deny visitor
  cluster-info:
    about: Show the URLs of the control plane and cluster services
    usage: "kubectl cluster-info [flags] [options]"
    examples: |
      kubectl cluster-info
  cluster-info dump:
    about: Export the cluster's state for troubleshooting
    usage: "kubectl cluster-info dump [flags] [options]"
    examples: |
      kubectl cluster-info dump --output-directory=state --namespaces=default
  top:
    about: Show CPU and memory usage
    usage: "kubectl top [flags] [options]"
  top node:
    about: Show the resource usage of nodes
    usage: "kubectl top node [NAME | -l label] [options]"
    examples: |
      kubectl top node --sort-by=cpu
  top pod:
    about: Show the resource usage of Pods
    usage: "kubectl top pod [NAME | -l label] [options]"
    examples: |
      kubectl top pod -A --sort-by=memory
      kubectl top pod web-0 --containers
  cordon:
    about: Stop scheduling new Pods on a node
    usage: "kubectl cordon NODE [options]"
    examples: |
      kubectl cordon worker-1
  uncordon:
    about: Allow new Pods on a node again
    usage: "kubectl uncordon NODE [options]"
    examples: |
      kubectl uncordon worker-1
  drain:
    about: Evict the Pods from a node before maintenance
    usage: "kubectl drain NODE [options]"
    examples: |
      kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
  taint:
    about: Set or remove the taints of nodes
    usage: "kubectl taint NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N [options]"
    examples: |
      kubectl taint nodes worker-1 dedicated=db:NoSchedule
      kubectl taint nodes worker-1 dedicated-
  describe:
    about: Show the details of an object, including its Events
    usage: "kubectl describe (-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]"
    examples: |
      kubectl describe pod web-0
      kubectl describe nodes
      kubectl describe deployment/web
  logs:
    about: Show a container's log
    usage: "kubectl logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]"
    details: " In a cell, -f advances lab time until the log has been quiet for 30 seconds, or for one minute if the container logs continuously."
    examples: |
      kubectl logs web-0
      kubectl logs deployment/web --tail=20
      kubectl logs web-0 -c sidecar --previous
  attach:
    about: Attach to the main process of a running container
    usage: "kubectl attach (POD | TYPE/NAME) -c CONTAINER [options]"
    details: " In a cell, lab time passes until the container exits or has written nothing for 30 seconds."
    examples: |
      kubectl attach web-0
      kubectl attach deployment/web -c main
  exec:
    about: Run a command in a container
    usage: "kubectl exec (POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...] [options]"
    details: " Lab time passes until the command exits. In a cell, -i passes the rest of the cell as input; a cell is not a terminal."
    examples: |
      kubectl exec web-0 -- ls /
      kubectl exec deployment/web -c main -- wget -qO- http://api
  port-forward:
    about: Forward local ports to a Pod
    usage: "kubectl port-forward TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]"
    details: " A cell cannot wait for connections, so it sends one request through each port and shows the response. The ports stay open on the first node."
    examples: |
      kubectl port-forward pod/web-0 8080:80
      kubectl port-forward service/web 8080:http
  proxy:
    about: Serve the Kubernetes API on a local port
    usage: "kubectl proxy [--port=PORT] [options]"
    examples: |
      # The API without credentials, on this machine only
      kubectl proxy --port=8001
      curl http://localhost:8001/api/v1/namespaces/default/pods
  cp:
    about: Copy files to or from a container
    usage: "kubectl cp <file-spec-src> <file-spec-dest> [options]"
    details: " The container's image must have tar."
    examples: |
      kubectl cp index.html web-0:/usr/share/nginx/html/
      kubectl cp web-0:/etc/nginx/nginx.conf nginx.conf
  auth:
    about: Check identities and permissions
    usage: "kubectl auth [flags] [options]"
  auth can-i:
    about: Check whether an action is permitted
    usage: "kubectl auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]"
    examples: |
      kubectl auth can-i create deployments
      kubectl auth can-i list secrets --as=system:serviceaccount:shop:app -n shop
      kubectl auth can-i --list
  auth reconcile:
    about: Update RBAC roles and bindings to match a file
    usage: "kubectl auth reconcile -f FILENAME [options]"
    examples: |
      kubectl auth reconcile -f roles.yaml
  auth whoami:
    about: Show the user and groups that you are authenticated as
    usage: "kubectl auth whoami [options]"
    examples: |
      kubectl auth whoami
  debug:
    about: Troubleshoot a Pod or node with a debugging container
    usage: "kubectl debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]"
    examples: |
      kubectl debug web-0 -it --image=busybox -- sh -c 'wget -qO- localhost'
      kubectl debug web-0 --copy-to=web-0-copy --set-image='*=busybox'
      kubectl debug node/worker-1 -it --image=busybox
  events:
    about: List Events
    usage: "kubectl events [(-o|--output=)json|yaml|name|go-template|jsonpath] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]"
    examples: |
      kubectl events --for deployment/web
      kubectl events -A --types=Warning
  diff:
    about: Show what applying a manifest would change
    usage: "kubectl diff -f FILENAME [options]"
    examples: |
      kubectl diff -f web.yaml
  apply:
    about: Create or update objects to match a manifest
    usage: "kubectl apply (-f FILENAME | -k DIRECTORY) [options]"
    examples: |
      kubectl apply -f web.yaml
      kubectl apply -f manifests/ -R
      kubectl apply --dry-run=server -f -
  apply edit-last-applied:
    about: Edit the last applied configuration
    usage: "kubectl apply edit-last-applied (RESOURCE/NAME | -f FILENAME) [options]"
  apply set-last-applied:
    about: Set the last applied configuration from a file
    usage: "kubectl apply set-last-applied -f FILENAME [options]"
  apply view-last-applied:
    about: Show the last applied configuration
    usage: "kubectl apply view-last-applied (TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]"
  patch:
    about: Change individual fields of an object
    usage: "kubectl patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]"
    examples: |
      kubectl patch deployment web -p '{"spec":{"replicas":2}}'
  replace:
    about: Replace an object with a new version
    usage: "kubectl replace -f FILENAME [options]"
    examples: |
      kubectl replace -f web.yaml
      # Delete and re-create the object, to change immutable fields
      kubectl replace --force -f web.yaml
  wait:
    about: Wait until objects meet a condition
    usage: "kubectl wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]"
    examples: |
      kubectl wait --for=condition=Ready pod/web-0
      kubectl wait --for=delete pod/web-0 --timeout=60s
  kustomize:
    about: Print the manifests that a kustomization generates
    usage: "kubectl kustomize DIR [flags] [options]"
    examples: |
      kubectl kustomize overlays/production
      kubectl apply -k overlays/production
  alpha:
    about: Experimental commands
    usage: "kubectl alpha [options]"
  completion:
    about: Print the completion script for bash, zsh, fish or PowerShell
    usage: "kubectl completion SHELL [options]"
    examples: |
      source <(kubectl completion bash)
  plugin:
    about: Work with kubectl plugins
    usage: "kubectl plugin [flags] [options]"
  label:
    about: Set or remove labels
    usage: "kubectl label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [options]"
    examples: |
      kubectl label pod web-0 tier=front
      kubectl label pod web-0 tier=back --overwrite
      # Remove it
      kubectl label pod web-0 tier-
  annotate:
    about: Set or remove annotations
    usage: "kubectl annotate [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [options]"
    examples: |
      kubectl annotate pod web-0 note='looked at'
      kubectl annotate pod web-0 note-
  api-resources:
    about: List the resource types that the server supports
    usage: "kubectl api-resources [flags] [options]"
    examples: |
      kubectl api-resources
      kubectl api-resources --namespaced=false -o wide
      kubectl api-resources --api-group=apps
  api-versions:
    about: List the API groups and versions that the server supports
    usage: "kubectl api-versions [options]"
  config:
    about: View and change kubeconfig files
    usage: "kubectl config SUBCOMMAND [options]"
  config current-context:
    about: Print the name of the current context
    usage: "kubectl config current-context [options]"
  config delete-cluster:
    about: Remove a cluster from the kubeconfig
    usage: "kubectl config delete-cluster NAME [options]"
  config delete-context:
    about: Remove a context from the kubeconfig
    usage: "kubectl config delete-context NAME [options]"
  config delete-user:
    about: Remove a user from the kubeconfig
    usage: "kubectl config delete-user NAME [options]"
  config get-clusters:
    about: List the clusters in the kubeconfig
    usage: "kubectl config get-clusters [options]"
  config get-contexts:
    about: List the contexts in the kubeconfig
    usage: "kubectl config get-contexts [(-o|--output=)name)] [options]"
    examples: |
      kubectl config get-contexts -o name
  config get-users:
    about: List the users in the kubeconfig
    usage: "kubectl config get-users [options]"
  config rename-context:
    about: Rename a context
    usage: "kubectl config rename-context CONTEXT_NAME NEW_NAME [options]"
  config set:
    about: Set a single field of the kubeconfig
    usage: "kubectl config set PROPERTY_NAME PROPERTY_VALUE [options]"
  config set-cluster:
    about: Add or change a cluster
    usage: "kubectl config set-cluster NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com] [options]"
    examples: |
      kubectl config set-cluster other --server=https://192.168.0.20:6443 --certificate-authority=ca.crt
  config set-context:
    about: Add or change a context
    usage: "kubectl config set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace] [options]"
    examples: |
      # Work in another namespace from now on
      kubectl config set-context --current --namespace=shop
  config set-credentials:
    about: Add or change a user
    usage: "kubectl config set-credentials NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password] [options]"
    examples: |
      kubectl config set-credentials visitor --client-certificate=visitor.crt --client-key=visitor.key --embed-certs
  config unset:
    about: Remove a single field of the kubeconfig
    usage: "kubectl config unset PROPERTY_NAME [options]"
  config use-context:
    about: Switch to another context
    usage: "kubectl config use-context CONTEXT_NAME [options]"
    examples: |
      kubectl config use-context kubernetes-admin@kubernetes
  config view:
    about: Print the kubeconfig
    usage: "kubectl config view [options]"
    examples: |
      kubectl config view --minify
      kubectl config view -o jsonpath='{.users[*].name}'
  version:
    about: Print the versions of kubectl and of the server
    usage: "kubectl version [flags] [options]"
    examples: |
      kubectl version -o yaml
