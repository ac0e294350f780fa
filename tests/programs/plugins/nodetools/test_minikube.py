"""minikube's `service`, `tunnel` and `addons`, and the tutorials that end in a browser."""

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.shell_session import ShellSession

SAMPLES = "us-docker.pkg.dev/google-samples/containers/gke"


@pytest.fixture
def lab():
    return Lab(workers=1)


def wait(lab, tab):
    shown = ""
    for _ in range(150):
        shown += (update := tab.poll()).output
        if update.mode != "busy":
            break
        lab.run(1)
    return shown


@pytest.fixture(params=["cell", "terminal"])
def enter(lab, request):
    tab = ShellSession(lab)

    def enter(line):
        if request.param == "cell":
            output = lab.kubectl(line, echo=False)
            return output.stdout + output.stderr
        tab.poll()
        tab.send_line(line)
        return wait(lab, tab)

    return enter


def test_service_waits_for_the_pod_and_shows_its_page(enter):
    enter("kubectl run web --image=nginx --port=80; kubectl expose pod web --type=LoadBalancer")
    assert "Welcome to nginx!" in enter("minikube service web")


def test_an_addon_is_enabled_and_disabled(enter):
    objects = "kubectl get pod,svc -n kube-system -o name; kubectl top nodes"
    shown = enter(f"minikube addons enable metrics-server; sleep 40; {objects}")
    assert "pod/metrics-server" in shown and "service/metrics-server" in shown and "CPU(cores)" in shown
    assert "enabled" in enter("minikube addons list | grep metrics")
    shown = enter(f"minikube addons disable metrics-server; sleep 40; {objects}")
    assert "/metrics-server" not in shown and "Metrics API not available" in shown
    assert "disabled" in enter("minikube addons list | grep metrics")


def test_the_tunnel_serves_later_services_until_ctrl_c(lab):
    tab = ShellSession(lab)
    tab.send_line("minikube tunnel")
    wait(lab, tab)
    lab.kubectl("run web --image=nginx --port=80; kubectl expose pod web --type=LoadBalancer; sleep 20", echo=False)
    browser = lab.browser(lab.get("service/web").spec.clusterIP)
    assert browser.status == 200
    tab.interrupt()
    wait(lab, tab)
    lab.run("10s")
    assert "<pending>" in lab.kubectl("get service web", echo=False).stdout and browser.reload().status == 0


def test_the_guestbook_stores_messages_in_redis(lab, enter):
    enter(f"kubectl run frontend --image={SAMPLES}/gb-frontend:v5 --env=GET_HOSTS_FROM=dns --port=80 --expose")
    lab.run("30s")
    enter("kubectl port-forward svc/frontend 8080:80")
    assert "tcp://redis-follower:6379" in lab.browser("http://localhost:8080").text
    for name, image in {"leader": "docker.io/redis:6.0.5", "follower": f"{SAMPLES}/gb-redis-follower:v2"}.items():
        lab.kubectl(f"run redis-{name} --image={image} --port=6379 --expose", echo=False)
    lab.run("30s")
    browser = lab.browser("http://localhost:8080")
    browser.submit({"message": "Hello"})
    assert "#2 Bye\n#1 Hello" in browser.submit({"message": "Bye"}).text
    assert lab.kubectl("exec redis-leader -- redis-cli get guestbook", echo=False).stdout == "Hello,Bye\n"
    assert 'ng-app="redis"' in lab.kubectl("exec frontend -- curl -s localhost", echo=False).stdout


def test_wordpress_redirects_to_its_installer_on_the_node_port(lab, enter):
    enter("kubectl run mysql --image=mysql:8.0 --port=3306 --expose --env=MYSQL_{ROOT_PASSWORD,DATABASE}=wordpress; :")
    enter("kubectl run blog --image=wordpress:6.2.1-apache --port=80 --env=WORDPRESS_DB_PASSWORD=wordpress")
    enter("kubectl expose pod blog --type=LoadBalancer; sleep 100")
    url = enter("minikube service blog --url").strip()
    page = lab.browser(url).page
    assert (page.url, page.status) == (f"{url}/wp-admin/install.php", 200)


def test_a_kustomization_in_the_current_directory_is_applied(enter):
    enter("echo 'secretGenerator: [{name: db, literals: [a=b]}]' > ./kustomization.yaml")
    assert "secret/db-" in enter("kubectl apply -k ./")


def test_ssh_says_that_pods_may_run_on_another_node(lab):
    output = lab.kubectl("minikube ssh -- hostname", echo=False)
    assert output.stdout == "control-plane-1\n"
    assert "`ssh NODE`" in output.stderr
