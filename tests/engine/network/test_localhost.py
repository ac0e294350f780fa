"""`localhost` on a desktop cluster, which follows Docker Desktop, and the explanations of a closed port."""

import pytest

from k8slab import Lab
from k8slab.engine.cluster.topology import TopologyError
from k8slab.notebook.sandbox import share_link
from k8slab.notebook.terminal.node_access import NodeAccess
from tests.engine.cluster.persistence.test_nothing_lost import from_state

HOST_PORT = (
    '{"spec": {"containers": [{"name": "a", "image": "nginx", "ports": [{"containerPort": 80, "hostPort": 80}]}]}}'
)


def run(lab, *commands):
    for command in commands:
        output = lab.kubectl(command, echo=False)
        assert output.exit_code == 0, output.stderr
    lab.run("20s")
    return output.stdout


def sh(lab, script):
    return lab.node("control-plane-1").sh(script, echo=False)


def with_shop(lab):
    run(
        lab,
        "create deployment shop --image=example/shop:v1 --port=3000 --replicas=2",
        "create service loadbalancer shop --tcp=8090:3000",
        """patch service shop --type=json -p '[{"op":"add","path":"/spec/ports/0/nodePort","value":30080}]'""",
        "expose deployment shop --name=inner --port=7000 --target-port=3000",
    )
    return lab


@pytest.fixture(scope="module")
def desktop():
    return with_shop(Lab(desktop=True))


@pytest.fixture(scope="module")
def usual():
    return with_shop(Lab(workers=1))


def test_one_node_runs_the_pods_and_the_external_ip_is_localhost(desktop):
    assert [(node.metadata.name, node.spec.taints) for node in desktop.list("nodes")] == [("control-plane-1", None)]
    assert desktop.kubectl("get service shop --no-headers", echo=False).stdout.split()[3] == "localhost"
    assert desktop.browser().page.links["shop"] == "http://localhost:8090"


@pytest.mark.parametrize("host", ["localhost", "127.0.0.1", "shop.localhost", "kubernetes.docker.internal"])
def test_localhost_reaches_node_ports_and_load_balancers(desktop, host):
    lab = desktop.fork()
    for url in (f"{host}:8090", f"{host}:30080"):
        assert lab.browser(url).pod.startswith("shop-")
        assert sh(lab, f"curl -s {url}; wget -qO- {url}").stdout.count("Pod: shop-") == 2


def test_traces_and_loads_take_the_same_path_but_a_pod_has_its_own_localhost(desktop):
    lab = desktop.fork()
    assert "responds with status 200" in lab.packet("node/control-plane-1", "localhost:8090").text
    assert len(lab.traffic("http://localhost:8090", duration="2s").answered) == 2
    assert "refused" in lab.kubectl("exec deploy/shop -- wget -O- localhost:8090", echo=False).stderr


def test_a_load_balancer_is_pending_while_its_port_is_in_use(desktop):
    lab = desktop.fork()
    expose = "expose deployment shop --type=LoadBalancer --target-port=3000"
    run(lab, f"{expose} --name=a-second --port=8090", f"{expose} --name=etcd --port=2379")
    listed = run(lab, "get services shop a-second etcd --no-headers")
    assert [line.split()[3] for line in listed.splitlines()] == ["localhost", "<pending>", "<pending>"]
    assert "in use by the Service default/shop" in str(lab.diagnose("service/a-second"))
    run(lab, """patch service shop -p '{"spec": {"type": "NodePort"}}'""")
    assert "default/a-second" in lab.browser("localhost:8090").path.text
    assert not lab.get("service/shop").status.loadBalancer.ingress


@pytest.mark.parametrize("controller", ["traefik", "minikube"])
def test_an_ingress_needs_a_controller(desktop, controller):
    lab = desktop.fork()
    run(lab, "create ingress shop --rule=shop.localhost/*=inner:7000 --rule=shop.example/*=inner:7000")
    assert "needs an Ingress controller" in lab.browser("shop.localhost").error
    assert "minikube addons enable ingress" in sh(lab, "curl shop.localhost").stderr
    lab.install("traefik", echo=False) if controller == "traefik" else sh(lab, "minikube addons enable ingress")
    lab.run("1m")
    assert [lab.browser(host).status for host in ("shop.localhost", "shop.example", "localhost")] == [200, 200, 404]
    assert sh(lab, "curl -s shop.localhost; curl -s -H 'Host: shop.example' localhost").stdout.count("Pod: shop-") == 2


@pytest.mark.parametrize("ending", ["delete pod edge", "exec edge -- nginx -s quit"])
def test_a_load_balancer_waits_for_a_host_port(desktop, ending):
    lab = desktop.fork()
    run(lab, "run edge --image=nginx --restart=Never --overrides='" + HOST_PORT + "'")
    run(lab, "expose deployment shop --name=late --type=LoadBalancer --port=80")
    assert not lab.get("service/late").status.loadBalancer.ingress
    run(lab, ending)
    assert lab.get("service/late").status.loadBalancer.ingress[0].hostname == "localhost"


def test_a_built_image_runs_without_a_load_and_its_page_says_why_it_is_a_placeholder(desktop):
    lab = desktop.fork()
    recipe = 'FROM golang:1.24\nENV MODE=quiet\nCOPY . .\nRUN go build -o /app .\nCMD ["/app", "--fast"]\n'
    source = 'package main\n\nimport "github.com/gin-gonic/gin"\n\nfunc main() { gin.Default().Run(":9000") }\n'
    files = {"Dockerfile": recipe, "go.mod": "module app\n", "main.go": source}
    lab.node("control-plane-1").files.update({f"/root/app/{name}": text for name, text in files.items()})
    assert sh(lab, "docker build -t app:1 /root/app").exit_code == 0
    run(lab, "run app --image=app:1 --image-pull-policy=Never", "expose pod app --type=LoadBalancer --port=9000")
    text = sh(lab, "curl -s localhost:9000").stdout
    assert "go build" in text and text.endswith("Arguments:\n  /app\n  --fast\n\nVariables:\n  MODE=quiet\n")
    assert "go build" in lab.browser("localhost:9000").text


def test_a_desktop_cluster_is_saved_replayed_and_shared(desktop, tmp_path):
    lab = desktop.fork()
    lab.browser("localhost:8090")
    lab.save(tmp_path / "lab")
    shared, notice = share_link.open_link(share_link.create_link(lab))
    assert notice == ""
    for copy in (Lab.load(tmp_path / "lab"), from_state(lab), shared, lab.fork(at="10s")):
        run(copy, "expose deployment shop --name=new --type=LoadBalancer --port=81 --target-port=3000")
        assert copy.browser("localhost:81").status == 200 and copy.cluster.images.desktop
    assert "desktop" not in Lab(workers=0).cluster.setup


@pytest.mark.parametrize("other", [{"workers": 3}, {"worker": {"cpu": "2"}}, {"control_planes": 3}, {"cloud": True}])
def test_conflicting_arguments_are_named(other):
    with pytest.raises(TopologyError, match=f"desktop=True .* argument {next(iter(other))}:"):
        Lab(desktop=True, **other)


@pytest.mark.parametrize(
    ("cluster", "port", "text"),
    [
        ("usual", 8090, "the Service default/shop is at http://192.168.0.10:30080"),
        ("usual", 7000, "port-forward service/inner 7000:7000"),
        ("desktop", 3000, "the Service default/shop is at http://localhost:8090"),
        ("desktop", 7000, "port-forward service/inner 7000:7000"),
    ],
)
def test_a_closed_port_names_the_service(request, cluster, port, text):
    lab = request.getfixturevalue(cluster).fork()
    assert text in repr(lab.browser(f"localhost:{port}"))
    for command, code in (("curl -s", 7), ("wget -q", 4)):
        output = sh(lab, f"{command} localhost:{port}")
        assert text in output.stderr and output.exit_code == code
    assert sh(lab, "curl -s localhost:9").stderr == ""
    lab.hints_enabled = False
    assert sh(lab, f"curl -s localhost:{port}").stderr == ""


def test_a_published_port_is_never_looked_for_on_the_real_computer(desktop, monkeypatch):
    asked = []
    monkeypatch.setattr(NodeAccess, "_download", lambda self, url, follows: asked.append(url) or (None, "off"))
    lab = desktop.fork()
    run(lab, "scale deployment shop --replicas=0")
    assert "no ready endpoints" in lab.browser("localhost:8090/app.js").error
    sh(lab, "curl localhost:8090/app.js localhost:30080/app.js shop.localhost:9/app.js localhost:9/app.js")
    assert asked == ["http://localhost:9/app.js"]
