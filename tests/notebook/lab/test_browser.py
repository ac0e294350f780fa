"""`lab.browser` from Python: what it reaches, what it sends, and what the lab keeps."""

import pytest

from k8slab import Lab, Program
from k8slab.errors import K8sLabError
from k8slab.explain.views.browser.sanitizer import document_of
from k8slab.notebook.lab.cell_writer import cell_writer_of
from k8slab.programs.plugins.apps.samples.hello_servers import GREETERS
from k8slab.programs.runtime.exchange import Answer

FORM = """<link rel=stylesheet href=site.css><a href="dir/../echo?a=1#top">An <b>echo</b></a>
<form method=POST action=/307><input name=a value="x y"><input name=b disabled><input type=checkbox name=c checked>
<input type=checkbox name=d><select name=e><option>1<option selected value=two>2</select>
<textarea name=f>&lt;</textarea>
<button name=go value=1>First</button><input type=submit name=go value=Second></form>
<form action="/echo?old=1"><input name=q></form><form method=post action=/303><button>Other</button></form>"""
COOKIES = ("a=1", "b=2; Path=/echo; Max-Age=60", "c=3; Path=/ec", "d=4; Secure", "e=5; Domain=other.example")


def answer(request, site, origin):
    return {
        "/": Answer(200, FORM),
        "/site.css": Answer(200, "a{color:teal}"),
        "/303": Answer(303, "", (("Location", "echo"),)),
        "/307": Answer(307, "", (("Location", "echo"),)),
        "/loop": Answer(302, "", (("Location", "loop"),)),
        "/file": Answer(302, "", (("Location", "file:///nothing"),)),
        "/login": Answer(302, "", (("Location", "echo"), *(("Set-Cookie", each) for each in COOKIES))),
    }.get(request.route) or Answer(200, f"{request.method} {request.path} {request.body}{request.header('Cookie')}")


def run(lab, *commands):
    for command in commands:
        output = lab.kubectl(command, echo=False)
        assert output.exit_code == 0, output.stderr
    lab.run("1m")
    return output.stdout


@pytest.fixture(scope="module")
def shop():
    lab = Lab(workers=2, cloud=True)
    lab.install("traefik", echo=False)
    run(
        lab,
        "create deployment shop --image=k8slab/shop:1.0 --port=80",
        "expose deployment shop",
        "expose deployment shop --name=node --type=NodePort",
        "expose deployment shop --name=balanced --type=LoadBalancer",
        "create ingress shop --class=traefik --rule=shop.example/*=shop:80",
        "create ingress lost --class=missing --rule=lost.example/*=shop:80",
    )
    return lab


@pytest.fixture
def lab(shop):
    return shop.fork()


@pytest.fixture
def echo(lab, monkeypatch):
    monkeypatch.setitem(GREETERS, "httpbin", answer)
    lab.images["echo:1"] = Program(ports=(80,), server="httpbin")
    run(lab, "run echo --image=echo:1 --port=80", "expose pod echo --type=NodePort")
    return lab.browser("svc/echo")


def test_each_kind_of_entry_point_leads_to_the_pod(lab):
    run(lab, "port-forward svc/shop 8080:80")
    pod, browser = lab.list("pods")[0].metadata.name, lab.browser()
    for name in ("shop", "node", "balanced", pod):
        page = browser.follow(name)
        assert (page.status, page.pod, page.title) == (200, pod, "Shop 1.0")
        assert "http://localhost:8080" in browser.back().text
    run(lab, f"delete pod {pod}")
    assert "no longer running" in browser.open("localhost:8080").error


def test_failures_are_explained_and_fixes_follow_the_help_policy(lab):
    reasons = {
        "svc/shop": "is a cluster IP",
        lab.list("pods")[0].status.podIP: "is a Pod IP",
        "shop.default": "the cluster's DNS",
        "lost.example": "has no address",
        "other.example": "does not resolve",
        "worker-1:81": "no node port 81",
        "localhost:8080": "port-forward is not listening",
    }
    for lab.hints_enabled in (True, False):
        for url, reason in reasons.items():
            page = lab.browser(url).page
            assert (page.status, page.pod) == (0, "") and reason in page.error and reason in page.path.text
            for shown in (repr(page), page._repr_html_(), page.path.html):
                assert ("What to do" in shown) == lab.hints_enabled


@pytest.mark.parametrize("url", ["javascript:x()", "file:///a", "http://", "http://a:99999", "http://[", "a b", "/a"])
def test_an_invalid_url_is_refused(shop, url):
    with pytest.raises(K8sLabError, match="cannot open"):
        shop.browser(url)


def test_replays_saved_labs_and_recorded_cells_keep_orders(shop, lab, tmp_path):
    recorder, repeated = cell_writer_of(lab), shop.fork()
    browser = lab.browser("shop.example")
    browser.submit(button="Order tea")
    browser.submit({"item": "<b>茶</b>"})
    browser.reload()
    lab.run("2s")
    lab.save(tmp_path / "lab")
    [cell] = recorder.changed()
    assert cell_writer_of(repeated).replay(cell.id, cell.source.partition("\n")[2]) == []
    for other in (lab.fork(at=lab.clock.now / 1e6 - 1), Lab.load(tmp_path / "lab"), repeated):
        assert "Orders: 2\n#2 <b>茶</b>\n#1 Tea" in other.browser("svc/node").text
    assert run(lab, "exec deploy/shop -- curl -s shop shop/orders") == "shop 1.0\nTea\n<b>茶</b>\n"


def test_orders_in_redis_outlast_the_pod(lab):
    run(lab, "set env deployment/shop REDIS_HOST=db")
    assert lab.browser("svc/node").status == 503
    run(lab, "run db --image=redis --port=6379 --expose")
    lab.browser("svc/node").submit(button="Order cake")
    run(lab, "rollout restart deployment/shop")
    assert "#1 Cake" in lab.browser("svc/node").text


def test_automatic_reloads_show_changes_and_leave_no_trace(lab):
    browser = lab.browser("svc/node", auto_reload=True)
    run(lab, "set image deployment/shop shop=k8slab/shop:2.0", "scale deployment/shop --replicas=3")
    before, pods = (len(lab.cluster.journal), lab.cluster.cni.rng.getstate()), set()
    for _ in range(3):
        lab.run("1s")
        pods.add(browser.pod)
    assert browser.title == "Shop 2.0" and len(pods) == 3
    assert (len(lab.cluster.journal), lab.cluster.cni.rng.getstate()) == before
    lab.fail_node("worker-1")
    lab.fail_node("worker-2")
    assert "powered off" in browser.error


def test_links_forms_and_redirects_follow_the_html_standard(echo):
    assert "a{color:teal}" in echo.page.document.html
    assert echo.follow("An echo").text == "GET /echo?a=1"
    echo.back()
    assert echo.submit({"q": "a&b"}).text == "GET /echo?q=a%26b"
    echo.back()
    assert echo.submit(button="Other").text == "GET /echo"
    echo.back()
    with pytest.raises(K8sLabError, match="'First', 'Second'"):
        echo.submit({"typo": 1})
    page = echo.submit(button="Second")
    assert page.text == "POST /echo a=x+y&c=on&e=two&f=%3C&go=Second"
    echo.auto_reload = True
    echo.lab.run("5s")
    assert echo.page is page and echo.reload().text == "GET /echo"
    assert "too many" in echo.open("/loop").error and "cannot open" in echo.open("/file").error


def test_cookies_are_scoped_and_expire_in_lab_time(echo):
    assert echo.open("/login").text == "GET /echo a=1; b=2"
    echo.lab.run("61s")
    assert echo.reload().text == "GET /echo a=1"
    assert echo.open(f"worker-1:{echo.url.rpartition(':')[2]}").text == "GET /echo"


@pytest.mark.parametrize("piece", ["<a ", "<!--", "<![x", "<a b='>", "<style>", "&#9", "9", "<div>", "\udc80"])
def test_malformed_pages_are_read(piece):
    assert document_of("<p>start</p>&#" + piece * 20_000, "text/html").html.encode().startswith(b"<p>start</p>")
