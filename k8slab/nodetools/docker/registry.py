"""`docker push`, `pull`, `login` and `logout`, with the lab's simulated registry."""

from __future__ import annotations

import base64
import json
from contextlib import suppress

from k8slab.nodetools.docker.archive import blobs_of
from k8slab.nodetools.docker.arguments import parse
from k8slab.nodetools.docker.store import DockerError, Store, reference
from k8slab.runtime import image_queries, node_queries
from k8slab.runtime.built_image import digest

HUB = "https://index.docker.io/v1/"


def _note_default_tag(store: Store, flags: dict[str, str], name: str) -> None:
    if "quiet" not in flags and ":" not in name.rpartition("/")[2]:
        store.shell.write("Using default tag: latest\n")


def push(store: Store, command: str, args: list[str]) -> int:
    """Run `docker push NAME`, or `podman push IMAGE [DESTINATION]`."""
    flags, words = parse(command, args, "-q,--quiet --tls-verify", 1, 1 + store.is_podman)
    stored, name = store.find(words[0]) or (None, "")
    target = reference(words[1].removeprefix("docker://") if words[1:] else name or words[0])
    if target.digest:
        raise DockerError("cannot push a digest reference")
    _note_default_tag(store, flags, words[-1])
    if "quiet" not in flags:
        store.shell.write(f"The push refers to repository [{target.repository}]\n")
    if stored is None or not (name or words[1:]):
        raise DockerError(f"An image does not exist locally with the tag: {target._replace(tag='').short}")
    image = stored.image
    store.change(image_queries.PushImage(image, target.canonical, store.logins))
    lines = [f"{digest(layer)[:12]}: Pushed" for layer in reversed(image.layers) if layer.files]
    lines.append(f"{target.tag}: digest: {image.id} size: {len(blobs_of(store.shell, image)[-1])}")
    store.shell.write("\n".join([target.canonical] if "quiet" in flags else lines) + "\n")
    return 0


def pull(store: Store, command: str, args: list[str]) -> int:
    """Run `docker pull NAME`."""
    flags, (word,) = parse(command, args, "-q,--quiet --tls-verify", 1, 1)
    name, before = reference(word), store.find(word)
    _note_default_tag(store, flags, word)
    image = store.shell.ask(node_queries.BaseImage(name.canonical, store.logins))
    if isinstance(image, str):
        if "access denied" in image:
            repository = name._replace(tag="", digest="").short
            image = f"pull access denied for {repository}, repository does not exist or may require 'docker login'"
        elif image.endswith("not found"):
            image = f"manifest for {name.short} not found: manifest unknown: manifest unknown"
        raise DockerError(f"Error response from daemon: {image}")
    store.add(image, [name.canonical])
    if "quiet" not in flags:
        status = "Image is up to date" if before and before[0].image == image else "Downloaded newer image"
        store.shell.write(f"{name.digest or name.tag}: Pulling from {name.path}\nDigest: {image.id}\n")
        store.shell.write(f"Status: {status} for {name.short}\n")
    store.shell.write(f"{name.canonical}\n")
    if about := store.shell.ask(image_queries.ImageNote(name.canonical)):
        store.shell.complain(f"k8slab: {about}")
    return 0


def _server(words: list[str]) -> str:
    host = "".join(words).rpartition("://")[2].partition("/")[0]
    return HUB if host in ("", "docker.io", "index.docker.io") else host


def _set_login(store: Store, server: str, login: str) -> None:
    """Write `USER:PASSWORD` for a registry into Docker's `config.json`, or remove the registry if `login` is empty."""
    config: dict[str, dict[str, object]] = {"auths": {}}
    with suppress(ValueError, TypeError, AttributeError, RecursionError):
        given = json.loads(store.logins)
        config = given | {"auths": {key: each for key, each in given.get("auths", {}).items() if key != server}}
    if login:
        config["auths"][server] = {"auth": base64.b64encode(login.encode(errors="replace")).decode()}
    store.shell.command(["mkdir", "-p", store.config_path.rpartition("/")[0]])
    store.write(store.config_path, json.dumps(config, indent="\t") + "\n")


def login(store: Store, command: str, args: list[str]) -> int:
    """Run `docker login`. Only a registry that `lab.images.protect` made private has accounts."""
    flags, words = parse(command, args, "-u,--username= -p,--password= --password-stdin --tls-verify", 0, 1)
    server, user = _server(words), flags.get("username", "")
    password = store.shell.slurp().rstrip("\r\n") if "password-stdin" in flags else flags.get("password", "")
    is_private, is_accepted = store.shell.ask(image_queries.CheckLogin(server, user, password)) or (False, False)
    if not is_private:
        store.shell.complain("k8slab: no login took place, because the simulated registry accepts pushes without one")
        return 0
    if not user or not password:
        raise DockerError(f"k8slab: the prompts are not simulated. Run `{command} -u USER -p PASSWORD {server}`")
    if not is_accepted:
        url = f"https://{'registry-1.docker.io' if server == HUB else server}/v2/"
        raise DockerError(f"Error response from daemon: login attempt to {url} failed with status: 401 Unauthorized")
    _set_login(store, server, f"{user}:{password}")
    store.shell.write("Login Succeeded\n")
    return 0


def logout(store: Store, command: str, args: list[str]) -> int:
    """Run `docker logout`."""
    server = _server(parse(command, args, "", 0, 1)[1])
    is_known = json.dumps(server) in store.logins
    if is_known:
        _set_login(store, server, "")
    store.shell.write(f"{'Removing login credentials for' if is_known else 'Not logged in to'} {server}\n")
    return 0
