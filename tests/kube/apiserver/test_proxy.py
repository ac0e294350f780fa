"""The proxy subresource rewrites links, as `apimachinery/pkg/util/proxy/transport.go` does."""

import pytest

from k8slab import Lab
from k8slab.kube.apiserver.encoding import headers_of
from k8slab.kube.apiserver.routes import request_for
from k8slab.kube.apiserver.subresources.proxy_links import LinkRewriter

PROXY = "/api/v1/namespaces/default/pods/web/proxy"
LINK = '<a href="/next">'
SITE = """server {
    listen 80;
    location = /page/ { default_type text/html; return 200 '<a href="/next">'; }
    location = /text { default_type text/plain; return 200 '<a href="/next">'; }
    location = /moved { return 302 /page/; }
    location = /away { return 302 http://other.example/; }
}"""


@pytest.mark.parametrize(
    "page",
    [
        '<a title="a > href=/b" href="@/c/?d#e">href="/f"</a>',
        "<IMG SRC=@/a alt='/b'><form action='@/'>",
        '<a href="b"><a href="//other.example/"><a href="/proxy/a"><a href="http://["><div href="/a"><a href>',
        '<!-- <a href="/a"> --><script src="@/a.js">"<a href=/b>"</script><a href="@/c">',
    ],
)
def test_only_absolute_paths_in_links_get_the_prefix(page):
    assert LinkRewriter("/proxy", "10.244.1.2:80").html(page.replace("@", "")) == page.replace("@", "/proxy")


def test_pages_and_redirects_lead_through_the_proxy():
    lab = Lab(workers=1)
    script = 'echo "$0" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'
    lab.kubectl(["run", "web", "--image=nginx", "--command", "--", "sh", "-c", script, SITE], echo=False)
    lab.run("20s")
    assert lab.kubectl(f"get --raw {PROXY}/page/", echo=False).stdout == f'<a href="{PROXY}/next">'
    text, moved, away = (
        lab.cluster.gate.handle(request_for("GET", f"{PROXY}/{path}")) for path in ("text", "moved", "away")
    )
    assert (text.body, text.content_type) == (LINK, "text/plain")
    assert headers_of(moved) == [(b"location", f"{PROXY}/page/".encode())]
    assert (away.code, headers_of(away)) == (302, [])


@pytest.mark.parametrize("method", ["HEAD", "OPTIONS", "PUT"])
def test_the_proxy_passes_the_method_on(method):
    lab = Lab(workers=1)
    lab.kubectl("run web --image=httpd", echo=False)
    lab.run("20s")
    lab.cluster.gate.handle(request_for(method, f"{PROXY}/cart"))
    assert f'"{method} /cart HTTP/1.1"' in lab.kubectl("logs web", echo=False).stdout
