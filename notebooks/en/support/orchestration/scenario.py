"""An empty cluster, and an image for a shop that reports whether it can reach the database at $DB."""

from k8slab import Image, Lab

KUBERNETES = "v1.37.2"

SHOP = """
trap "exit 0" TERM
while sleep 5; do nc -z -w 2 "$DB" 6379 2>/dev/null && echo "order saved" || echo "ORDER LOST: cannot reach $DB"; done
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["shop:1.0"] = Image(cmd=("sh", "-c", SHOP), packages=("busybox",))
    return lab
