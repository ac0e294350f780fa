"""A cluster with an application's files, but no Dockerfile."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

FILES = {
    "serve.sh": """\
# Usage: sh serve.sh PORT
cd "$(dirname "$0")/pages" || exit 1
echo "Serving the menu on port $1"
exec httpd -f -p "$1"
""",
    "pages/index.html": "tea-and-cake\n",
    "pages/prices.html": "3-euros-each\n",
    "deploy.key": "private-key-7f3a9c51\n",
}


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for name, text in FILES.items():
        lab.node("control-plane-1").run(f"mkdir -p menu/pages && cat > menu/{name}", text)
    return lab
