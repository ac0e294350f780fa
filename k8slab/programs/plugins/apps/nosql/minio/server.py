"""The MinIO server: buckets, objects, users and policies."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable
from typing import Any

from k8slab.programs.runtime.admin_protocol import AdminCommand, Failed
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, web_date

POLICIES = ("consoleAdmin", "diagnostics", "readonly", "readwrite", "writeonly")
SYSTEM = ".minio.sys"
DENIED = ("AccessDenied", "Access Denied.")
CONSOLE = '<!doctype html><html lang="en"><head><title>MinIO Console</title></head></html>'
HEALTH = ("/minio/health/live", "/minio/health/ready", "/minio/health/cluster")


def _folder(origin: Origin) -> str:
    """Return the data directory from the server's command line."""
    words = [word for word in origin.argv if word.startswith("/") and not word.startswith("/usr/")]
    return (words[0] if words else "/data").rstrip("/")


class Store:
    """A server's storage: the files in its data directory, and its metadata on users and buckets."""

    def __init__(self, task: AdminCommand) -> None:
        self.task, self.folder = task, _folder(task.origin)
        self.path = f"{self.folder}/{SYSTEM}/config.json"
        self.known: dict[str, Any] = {"users": {}, "policies": {}, "public": {}, "made": {}, **task.load(self.path)}

    def save(self) -> None:
        """Save the metadata."""
        self.task.save(self.path, self.known)

    def buckets(self) -> dict[str, int]:
        """Return the creation time of each bucket, by name."""
        return dict(sorted(self.known["made"].items()))

    def objects(self, bucket: str) -> dict[str, str]:
        """Return the contents of a bucket's objects, by name."""
        if bucket not in self.known["made"]:
            raise Failed("The specified bucket does not exist.")
        head = f"{self.folder}/{bucket}/"
        return {path[len(head) :]: str(text) for path, text in sorted(self.task.files.items())
                if path.startswith(head) and path != head}  # fmt: skip

    def place(self, bucket: str, name: str) -> str:
        """Return the path of an object's file."""
        return f"{self.folder}/{bucket}/{name}"


def _admit(task: AdminCommand, store: Store) -> None:
    """Authenticate and authorize the client. Raises Failed."""
    env, user, secret = task.site.env, task.more.get("user", ""), task.more.get("secret", "")
    root = env.get("MINIO_ROOT_USER") or env.get("MINIO_ACCESS_KEY") or "minioadmin"
    known = {name: each["secret"] for name, each in store.known["users"].items() if each["status"] == "enabled"}
    known[root] = env.get("MINIO_ROOT_PASSWORD") or env.get("MINIO_SECRET_KEY") or "minioadmin"
    if user not in known:
        raise Failed("The Access Key Id you provided does not exist in our records.")
    if known[user] != secret:
        raise Failed("The request signature we calculated does not match the signature you provided. "
                     "Check your key and signing method.")  # fmt: skip
    policy = store.known["users"].get(user, {}).get("policy", "") if user != root else "consoleAdmin"
    reading = task.argv[0] in ("probe", "list", "read", "buckets")
    allowed = policy not in ("", "diagnostics", "readonly", "writeonly") or (policy == "readonly" and reading) or (
        policy == "writeonly" and not reading)  # fmt: skip
    if task.argv[0] != "probe" and not allowed:
        raise Failed("Access Denied.")


def _make(store: Store, bucket: str, *_: str) -> None:
    if bucket in store.known["made"]:
        raise Failed("Your previous request to create the named bucket succeeded and you already own it.")
    if not 3 <= len(bucket) <= 63:
        raise Failed(f"Bucket name cannot be {'shorter than 3' if len(bucket) < 3 else 'longer than 63'} characters.")
    store.known["made"][bucket] = store.task.site.wall
    store.task.write(f"{store.folder}/{bucket}/", "")
    store.save()


def _list(store: Store, bucket: str, *_: str) -> dict[str, Any]:
    made = store.known.get("times", {})
    return {name: {"size": len(text.encode()), "time": made.get(f"{bucket}/{name}", store.task.site.started),
                   "tag": hashlib.md5(text.encode()).hexdigest()}
            for name, text in store.objects(bucket).items()}  # fmt: skip


def _read(store: Store, bucket: str, name: str, *_: str) -> str:
    found = store.objects(bucket).get(name)
    if found is None:
        raise Failed("Object does not exist.")
    return found


def _write(store: Store, bucket: str, name: str, *_: str) -> None:
    store.objects(bucket)
    store.task.write(store.place(bucket, name), store.task.more["text"])
    store.known.setdefault("times", {})[f"{bucket}/{name}"] = store.task.site.wall
    store.save()


def _remove(store: Store, bucket: str, name: str, *_: str) -> None:
    _read(store, bucket, name)
    store.task.write(store.place(bucket, name), None)


def _drop(store: Store, bucket: str, force: str = "", *_: str) -> None:
    objects = store.objects(bucket)
    if objects and not force:
        raise Failed("not empty")
    for name in objects:
        store.task.write(store.place(bucket, name), None)
    store.task.write(f"{store.folder}/{bucket}/", None)
    del store.known["made"][bucket]
    store.known["public"].pop(bucket, None)
    store.save()


def _public(store: Store, bucket: str, how: str = "", *_: str) -> str:
    store.objects(bucket)
    if how:
        store.known["public"][bucket] = how
        store.save()
    return str(store.known["public"].get(bucket, "private"))


def _user(store: Store, verb: str, name: str = "", secret: str = "", *_: str) -> Any:
    users = store.known["users"]
    if verb == "list":
        return users
    if verb == "add" and len(secret) < 8:
        raise Failed("The secret key is invalid. (secret key length should be between 8 and 40).")
    if verb == "add":
        users[name] = {"policy": "", **users.get(name, {}), "secret": secret, "status": "enabled"}
    elif name not in users:
        raise Failed(f"The specified user does not exist. (Specified user `{name}` does not exist).")
    elif verb == "remove":
        del users[name]
    elif verb in ("enable", "disable"):
        users[name]["status"] = f"{verb}d"
    elif verb == "attach":
        if secret and secret not in (*POLICIES, *store.known["policies"]):
            raise Failed("The canned policy does not exist. (Specified canned policy does not exist).")
        users[name]["policy"] = secret
    store.save()
    return users.get(name, {})


def _policy(store: Store, verb: str, name: str = "", *_: str) -> Any:
    own = store.known["policies"]
    if verb == "create":
        own[name] = store.task.more["text"]
        store.save()
    elif verb == "remove":
        own.pop(name, None)
        store.save()
    return {**dict.fromkeys(POLICIES, ""), **own}


def _info(store: Store, *_: str) -> dict[str, Any]:
    sizes = [len(text.encode()) for bucket in store.known["made"] for text in store.objects(bucket).values()]
    site = store.task.site
    return {"buckets": len(store.known["made"]), "objects": len(sizes), "size": sum(sizes),
            "uptime": (site.wall - site.started) // 1_000_000}  # fmt: skip


ACTIONS: dict[str, Callable[..., Any]] = {
    "probe": lambda store: None, "buckets": lambda store: store.buckets(), "make": _make, "list": _list, "read": _read,
    "write": _write, "remove": _remove, "drop": _drop, "public": _public, "user": _user, "policy": _policy,
    "info": _info,
}  # fmt: skip


def serve(task: AdminCommand) -> int:
    """Handle a request from `mc`."""
    store = Store(task)
    _admit(task, store)
    name, *rest = task.argv
    task.say(json.dumps(ACTIONS[name](store, *rest), ensure_ascii=False))
    return 0


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Serve HTTP requests: health checks, public objects and the console page."""
    if request.route in HEALTH:
        return Answer(200, "", (("Server", "MinIO"),))
    if request.port != 9000 and "MinIO Console" not in request.path:
        return Answer(200, CONSOLE, (("Server", "MinIO Console"), ("Content-Type", "text/html")))
    folder = _folder(origin)
    bucket, _, name = request.route.strip("/").partition("/")
    known = json.loads(site.files.get(f"{folder}/{SYSTEM}/config.json") or "{}")
    code, said, status = *DENIED, 403
    if bucket and known.get("public", {}).get(bucket) in ("download", "public"):
        text = site.files.get(f"{folder}/{bucket}/{name}")
        if name and text is not None:
            tag = hashlib.md5(str(text).encode()).hexdigest()
            return Answer(200, str(text), (("Accept-Ranges", "bytes"), ("ETag", f'"{tag}"'), ("Server", "MinIO"),
                                           ("Last-Modified", web_date(site.started)),
                                           ("Content-Type", "application/octet-stream")))  # fmt: skip
        code, said, status = "NoSuchKey", "The specified key does not exist.", 404
    place = f"<Key>{name}</Key>" * bool(name) + f"<BucketName>{bucket}</BucketName>" * bool(bucket)
    text = (f'<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>{code}</Code><Message>{said}</Message>{place}'
            f"<Resource>{request.route}</Resource><RequestId>{site.wall // 1000:016X}</RequestId>"
            f"<HostId>{hashlib.sha256(site.hostname.encode()).hexdigest()}</HostId></Error>")  # fmt: skip
    return Answer(status, text, (("Content-Type", "application/xml"), ("Server", "MinIO")))
