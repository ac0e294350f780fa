"""Secrets that are planted in a lab by many routes and in many layouts, and the search for them in a file.

In each case, `@@` stands for its own value, and `%%` for the base64 form of that value.
"""

import base64
import json
import re

POD = (
    "apiVersion: v1\nkind: Pod\nmetadata: {name: NAME}\nspec:\n"
    "  nodeSelector: {never: runs}\n  containers:\n  - name: a\n    image: nginx\n"
)
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME}\ndata:\n"
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: NAME}\n"
ENV = (
    '{"spec":{"template":{"spec":{"containers":'
    '[{"name":"nginx","image":"nginx","env":[{"value":"@@","name":"API_TOKEN"}]}]}}}}'
)

#: Each case's route, and its manifest or command.
CASES = {
    "comment": ("apply", POD + "    env:\n    - name: DB_PASSWORD  # admin\n      value: @@\n"),
    "comment-line": ("apply", POD + "    env:\n    - name: DB_PASSWORD\n      # admin\n      value: @@\n"),
    "key-order": ("apply", POD + "    env:\n    - value: @@\n      name: DB_PASSWORD\n"),
    "flow": ("apply", POD + "    env: [{value: '@@', name: API_KEY}]\n"),
    "anchor": ("apply", POD + "    env:\n    - {name: A, value: &a @@}\n    - {name: PASSWORD, value: *a}\n"),
    "literal": ("apply", POD + "    env:\n    - name: PASSWORD\n      value: |\n        @@\n"),
    "folded": ("apply", POD + "    env:\n    - name: PASSWORD\n      value: >-\n        open the\n        @@ door\n"),
    "next-line": ("apply", POD + "    env:\n    - name: PASSWORD\n      value:\n        @@\n"),
    "tag": ("apply", POD + "    env:\n    - name: PASSWORD\n      value: !!str @@\n"),
    "escaped": ("apply", POD + '    env:\n    - name: PASSWORD\n      value: "$a\\"b\\u00e9 @@"\n'),
    "args": ("apply", POD + "    args:\n    - --password\n    - @@\n"),
    "redis": ("apply", POD + "    command: [redis-server, --requirepass, @@]\n"),
    "header": (
        "apply",
        POD + "    livenessProbe:\n      httpGet:\n        port: 80\n"
        "        httpHeaders: [{name: Authorization, value: Bearer @@}]\n",
    ),
    "refused": ("apply", POD + "    typo: 1\n    env:\n    - value: @@\n      name: PASSWORD\n"),
    "invalid": ("apply", POD + "    env:\n    - name: PASSWORD # a\n      value: @@\n   broken: [\n"),
    "nested-yaml": ("apply", MAP + "  a.yaml: |\n    db:\n      password:\n        @@\n"),
    "nested-json": ("apply", MAP + '  a.json: "{\\"db\\": {\\"password\\": \\"@@\\"}}"\n'),
    "properties": ("apply", MAP + "  a.properties: |\n    db.user = me\n    db.password = @@\n"),
    "xml": ("apply", MAP + "  a.xml: <db><password>@@</password></db>\n"),
    "secret-data": ("apply", SECRET + "data:\n  a: >-\n    %%\n"),
    "secret-json": (
        "apply",
        '{"stringData": {"a": "@@"}, "kind": "Secret", "apiVersion": "v1", "metadata": {"name": "NAME"}}',
    ),
    "dict": (
        "dict",
        '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "NAME"}, "spec": {"nodeSelector": {"a": "b"},'
        '"containers": [{"name": "a", "image": "nginx", "env": [{"value": "@@", "name": "DB_PASS"}]}]}}',
    ),
    "lab-patch": ("patch", ENV),
    "run-env": ("kubectl", "run NAME --image=nginx --env=DB_PW=@@ --dry-run=client"),
    "set-env": ("kubectl", "set env deployment/web MYSQL_PWD=@@"),
    "patch": ("kubectl", f"patch deployment web -p '{ENV}'"),
    "json-patch": (
        "kubectl",
        """patch deploy web --type=json -p '[{"op":"replace","value":"@@","""
        """"path":"/spec/template/spec/containers/0/env/0/value"}]'""",
    ),
    "annotate-url": ("kubectl", "annotate deployment web db=postgres://me:@@@db"),
    "annotate": ("kubectl", "annotate deployment web example.com/api-token=@@"),
    "label": ("kubectl", "label deployment web token=@@"),
    "create-secret": ("kubectl", "create secret generic NAME --from-literal a=@@"),
    "registry": ("kubectl", "create secret docker-registry NAME --docker-username=me --docker-password @@"),
    "configmap": ("kubectl", "create configmap NAME '--from-literal=dsn=host=db password=@@ user=me'"),
    "exec": ("kubectl", "exec deploy/web -- redis-cli -a @@ ping"),
    "sql": ("kubectl", '''exec deploy/web -- psql -c "ALTER USER me PASSWORD '@@'"'''),
    "credentials": ("kubectl", "config set-credentials me --username=me --password @@"),
    "config-set": ("kubectl", "config set users.me.token @@"),
    "helm-set": ("shell", "helm template ./shop --set 'env[0].name=DB_PASSWORD' --set 'env[0].value=@@' | wc -l"),
    "helm-string": ("shell", "helm template ./shop --set-string a=b,auth.password=@@ | wc -l"),
    "helm-json": ("shell", """helm template ./shop --set-json 'env=[{"value":"@@","name":"TOKEN"}]'"""),
    "helm-file": (
        "shell",
        "cat > v.yaml <<EOF\nenv:\n- value: @@\n  name: SECRET\nEOF\nhelm install NAME ./shop -f v.yaml",
    ),
    "docker-env": ("shell", "docker run -d -eDB_PASSWORD=@@ nginx"),
    "docker-arg": ("shell", "docker build --build-arg NPM_AUTH=@@ ."),
    "docker-login": ("shell", "docker login -u me -p @@ registry.test"),
    "docker-stdin": ("shell", "echo @@ | docker login -u me --password-stdin registry.test"),
    "curl-user": ("shell", "curl -m 1 -su me:@@ http://web.test"),
    "curl-header": ("shell", "curl -m 1 -H 'X-Api-Key: @@' http://web.test"),
    "curl-query": ("shell", "curl -m 1 'http://web.test/?a=b&access_token=@@'"),
    "export": ("shell", "export CREDS=@@"),
    "echo": ("shell", "echo @@ > password.txt"),
    "sed": ("shell", "echo 'password: none' > a.yaml; sed -i 's/none/@@/' a.yaml"),
    "mysql": ("shell", "mysql -h db -u root --password='@@' shop"),
    "mysql-short": ("shell", "kubectl exec deploy/web -- sh -c 'mysql -uroot -p@@'"),
    "htpasswd": ("shell", "htpasswd -bc auth me @@"),
    "etcdctl": ("shell", "etcdctl --user root:@@ version"),
    "here-document": ("shell", f"kubectl apply -f - <<EOF\n{POD}    env:\n    - value: @@\n      name: TOKEN\nEOF"),
    "base64": ("shell", "echo %% | base64 -d > a; kubectl create secret generic NAME --from-file=a"),
}
LIST = "apiVersion: v1\nkind: List\nitems:\n- "
JOB = (
    "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: NAME}\nspec:\n  schedule: 0 0 1 1 *\n  jobTemplate:\n"
    "    spec:\n      template:\n        spec:\n          restartPolicy: Never\n          containers:\n"
    "          - name: a\n            image: busybox\n"
)
#: A second set, which was written after the scan.
LATER_CASES = {
    "merge-key": ("apply", POD + "    env:\n    - &b {name: SMTP_PASSWORD, value: ''}\n    - {<<: *b, value: @@}\n"),
    "quoted-keys": ("apply", POD + '    env:\n    - \'value\' : "@@"\n      "name" : JWT_SECRET\n'),
    "explicit-key": ("apply", POD + "    env:\n    - ? name\n      : PGPASSWORD\n      ? value\n      : @@\n"),
    "continued": ("apply", POD + '    env:\n    - name: TOKEN\n      value: "@@\\\n        -rest"\n'),
    "crlf": ("apply", (POD + "    env:\n    - value: @@\n      name: PASSWD\n").replace("\n", "\r\n")),
    "repeated": ("apply", POD + "    env:\n    - name: PASSWORD\n      value: @@\n      value: other-one\n"),
    "commented-out": (
        "apply",
        POD + "    env:\n    # - name: PASSWORD\n    #   value: @@\n    - {name: A, value: b}\n",
    ),
    "java-options": ("apply", POD + "    env:\n    - {name: JAVA_OPTS, value: -Xmx1g -Ddb.password=@@}\n"),
    "jdbc": ("apply", POD + "    env:\n    - {name: URL, value: 'jdbc:mysql://db/a?user=me&password=@@'}\n"),
    "suffix": ("apply", POD + "    env:\n    - {name: DB_PASSWORD_PROD, value: @@}\n"),
    "stripe": ("apply", POD + "    env:\n    - {name: STRIPE_KEY, value: @@}\n"),
    "probe": ("apply", POD + "    livenessProbe:\n      exec: {command: [mysqladmin, ping, -p@@]}\n"),
    "cron-script": (
        "apply",
        JOB + "            args:\n            - |\n              export PGPASSWORD='@@'\n              pg_dump\n",
    ),
    "list": ("apply", LIST + "{apiVersion: v1, kind: Secret, metadata: {name: NAME}, data: {a: %%}}\n"),
    "ini": ("apply", MAP + '  my.cnf: |\n    [client]\n    password="@@"\n'),
    "toml": ("apply", MAP + "  a.toml: |\n    [api]\n    api_key   =   '@@'\n"),
    "json-list": ("apply", MAP + """  a: '{"users": [{"login": "me",\n    "pass":\n "@@"}]}'\n"""),
    "map-key": ("apply", MAP + "  ADMIN_PASSWORD: >\n    @@\n"),
    "netrc": ("apply", MAP + "  netrc: machine a.test login me password @@\n"),
    "php": ("apply", MAP + "  a.php: |\n    define('DB_PASSWORD', '@@');\n"),
    "binary-data": ("apply", MAP + "  a: b\nbinaryData:\n  password: %%\n"),
    "unknown-kind": (
        "apply",
        "apiVersion: a.test/v1\nkind: Db\nmetadata: {name: NAME}\nspec:\n  auth: {password: @@}\n",
    ),
    "broken-secret": ("apply", SECRET + "stringData:\n  a: @@\n\tb: c\n"),
    "overrides": (
        "kubectl",
        """run NAME --image=nginx --dry-run=server --overrides='{"metadata":{"annotations":{"secret":"@@"}}}'""",
    ),
    "missing": ("kubectl", "set env deployment/none -e 'AWS_SECRET_ACCESS_KEY=@@'"),
    "yaml-patch": ("kubectl", "patch secret none --patch 'stringData: {a: @@}'"),
    "patch-map": ("kubectl", """patch configmap ini --type=merge -p='{"data":{"token":"@@"}}'"""),
    "global-token": ("kubectl", "get pods --token @@"),
    "server-url": ("kubectl", "config set-cluster a --server=https://me:@@@a.test"),
    "provider": ("kubectl", "config set-credentials a --auth-provider=oidc --auth-provider-arg=client-secret=@@"),
    "taint": ("kubectl", "taint node worker-1 token=@@:PreferNoSchedule"),
    "change-cause": ("kubectl", "annotate deployment web 'kubernetes.io/change-cause=set PASSWORD=@@'"),
    "job": ("kubectl", "create job NAME --image=busybox -- wget --http-password=@@ web"),
    "exec-env": ("kubectl", "exec deploy/web -- env REDISCLI_AUTH=@@ true"),
    "mongo": ("kubectl", "exec deploy/web -- mongosh -u me -p @@"),
    "rabbit": ("kubectl", "exec deploy/web -- rabbitmqctl add_user me @@"),
    "helm-repo": ("shell", "helm repo add a https://a.test --username me --password=@@"),
    "helm-stdin": ("shell", "printf 'db:\\n  password: @@\\n' | helm template ./shop -f - | wc -l"),
    "helm-literal": ("shell", "helm template ./shop --set-literal adminPassword=@@"),
    "variable": ("shell", "P=@@; kubectl create secret generic NAME --from-literal=a=$P"),
    "prefix": ("shell", "GH_TOKEN=@@ ls"),
    "tee": ("shell", "echo 'API_TOKEN=@@' | tee -a .env"),
    "here-string": ("shell", "docker login -u me --password-stdin a.test <<< @@"),
    "encode": ("shell", "echo -n @@ | base64"),
    "curl-data": ("shell", """curl -m 1 -d '{"user":"me","password":"@@"}' http://web.test"""),
    "curl-cookie": ("shell", "curl -m 1 -b session=@@ http://web.test"),
    "openssl": ("shell", "openssl genrsa -aes256 -passout pass:@@ 2048"),
    "git": ("shell", "git clone https://@@@git.test/a.git"),
    "kustomize": (
        "shell",
        "mkdir k; printf 'secretGenerator:\\n- name: a\\n  literals: [b=@@]\\n' > k/kustomization.yaml; "
        "kubectl apply -k k",
    ),
}
#: The forms of a value: one that a generator could have made, and one that only its place reveals.
GENERATED, WORDS = "Zq{}x7Lm9pw", "zq{}-open-sesame"


def plant(lab, cases, form):
    """Run the cases in a lab, and return each one's value."""
    node = lab.node("control-plane-1")
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    node.run("helm create shop")
    lab.run("10s")
    routes = {
        "apply": lambda text: lab.kubectl("apply -f -", text, echo=False),
        "dict": lambda text: lab.apply(json.loads(text), echo=False),
        "patch": lambda text: lab.patch("deployment/web", json.loads(text)),
        "kubectl": lambda text: lab.kubectl(text, echo=False),
        "shell": node.run,
    }
    values = {name: form.format(10 + number) for number, name in enumerate(cases)}
    for name, (route, text) in cases.items():
        encoded = base64.b64encode(values[name].encode()).decode()
        routes[route](text.replace("NAME", name).replace("@@", values[name]).replace("%%", encoded))
        lab.run("1s")
    return values


def leaked(values, text):
    """Return the cases whose value begins somewhere in a text, or in the base64 within it."""
    encoded = {one[: len(one) // 4 * 4] for one in re.findall(r"[A-Za-z0-9+/]{8,}", text)}
    text += "\n".join(base64.b64decode(one).decode(errors="replace") for one in encoded)
    return [name for name, value in values.items() if value[:6] in text]
