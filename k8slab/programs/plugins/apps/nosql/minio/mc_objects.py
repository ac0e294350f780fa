"""The `mc` commands for aliases, buckets and objects."""

from __future__ import annotations

from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.nosql.minio.mc import Refused, sized

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.nosql.minio.mc import Client

Argv = list[str]
DEFAULT = {"accessKey": "", "secretKey": "", "api": "S3v4", "path": "auto"}


def _set(client: Client, words: Argv) -> None:
    name, url, user, secret = [*words, "", ""][:4]
    known = {**DEFAULT, "url": url.rstrip("/"), "accessKey": user, "secretKey": secret}
    try:
        client.reach(known, "probe")
    except Refused as refusal:
        raise Refused(f"Unable to initialize new alias from the provided credentials. {refusal}") from None
    client.aliases[name] = known
    client.keep()
    client.say(f"Added `{name}` successfully.")


def _aliases(client: Client, words: Argv) -> None:
    for name, each in sorted(client.aliases.items()):
        if not words or name in words:
            about = {"URL": each["url"], "AccessKey": each["accessKey"], "SecretKey": each["secretKey"], "API": "s3v4",
                     "Path": "auto", "Src": client.path}  # fmt: skip
            client.say("\n".join([name, *(f"  {key:<10}: {value}" for key, value in about.items())]))


def _forget(client: Client, words: Argv) -> None:
    if client.aliases.pop(words[0], None) is None:
        raise Refused(f"No such alias `{words[0]}` found.")
    client.keep()
    client.say(f"Removed `{words[0]}` successfully.")


def _place(client: Client, word: str) -> tuple[str, str, str]:
    found = client.split(word)
    if found is None:
        raise Refused(f"Unable to access `{word}`. No such alias `{word.partition('/')[0]}` found.")
    return found


def _make(client: Client, words: Argv) -> None:
    for word in words or [""]:
        alias, bucket, _ = _place(client, word)
        try:
            client.ask(alias, "make", bucket)
        except Refused as refusal:
            if "already own it" not in str(refusal) or not client.has("-p", "--ignore-existing"):
                raise Refused(f"Unable to make bucket `{word}`. {refusal}") from None
        client.say(f"Bucket created successfully `{word}`.")


def _list(client: Client, words: Argv) -> None:
    for word in words or [""]:
        alias, bucket, prefix = _place(client, word)
        if not bucket:
            for name, made in client.ask(alias, "buckets").items():
                client.say(f"[{client.time(made)}]     0B {name}/")
            continue
        try:
            objects = client.ask(alias, "list", bucket)
        except Refused as refusal:
            raise Refused(f"Unable to list folder. {refusal}") from None
        seen = set[str]()
        for name, about in objects.items():
            if not name.startswith(prefix):
                continue
            own = name[len(prefix) :].lstrip("/") or name.rpartition("/")[2]
            first, deeper, _ = own.partition("/")
            if deeper and not client.has("-r", "--recursive"):
                if first not in seen:
                    client.say(f"[{client.time(about['time'])}]     0B {first}/")
                seen.add(first)
            else:
                client.say(f"[{client.time(about['time'])}] {sized(about['size']):>6} STANDARD {own}")


def _files(client: Client, word: str) -> dict[str, str]:
    """Return the contents of the files or objects under a path, by relative name."""
    if found := client.split(word):
        alias, bucket, prefix = found
        names = [name for name in client.ask(alias, "list", bucket) if name == prefix or prefix.rstrip("/") == ""
                 or name.startswith(prefix.rstrip("/") + "/")]  # fmt: skip
        return {name[len(prefix) :].lstrip("/"): client.ask(alias, "read", bucket, name) for name in names}
    path = client.shell.path(word)
    if path in client.shell.files and not path.endswith("/"):
        return {"": str(client.shell.files[path])}
    head = path.rstrip("/") + "/"
    return {name[len(head) :]: str(text) for name, text in client.shell.files.items()
            if name.startswith(head) and not name.endswith("/")}  # fmt: skip


def _put(client: Client, word: str, text: str) -> None:
    if found := client.split(word):
        client.ask(found[0], "write", found[1], found[2], text=text)
    else:
        client.shell.store(client.shell.path(word), text)


def _copy(client: Client, words: Argv) -> None:
    *sources, target = words
    moved, remove = 0, client.has("--move")
    for source in sources:
        found = _files(client, source)
        if not found:
            raise Refused(f"Unable to validate source `{source}`.")
        if "" not in found and not client.has("-r", "--recursive", "--mirror"):
            raise Refused(f"To copy or move '{source}' the --recursive flag is required.")
        for name, text in found.items():
            own = name or source.rpartition("/")[2]
            place = client.split(target)
            folder = target.endswith("/") or name or (place and not place[2]) or len(sources) > 1
            full = f"{target.rstrip('/')}/{own}" if folder else target
            try:
                _put(client, full, text)
            except Refused as refusal:
                raise Refused(f"Failed to copy `{source}`. {refusal}") from None
            moved += len(text.encode())
            if not client.has("-q", "--quiet"):
                client.say(f"`{source.rstrip('/')}{'/' * bool(name)}{name}` -> `{full}`")
        if remove and (place := client.split(source)):
            client.ask(place[0], "remove", place[1], place[2])
    if not client.has("-q", "--quiet"):
        size = f"{sized(moved)[:-1]} B" if moved < 1024 else sized(moved)
        cells = [["Total", size], ["Transferred", size], ["Duration", "00m00s"], ["Speed", f"{size}/s"]]
        wide = [max(map(len, cell)) for cell in cells]
        lines = [
            f"│ {' │ '.join(cell[at].ljust(width) for cell, width in zip(cells, wide, strict=True))} │" for at in (0, 1)
        ]
        ends = ["─" * (width + 2) for width in wide]
        client.say("\n".join([f"┌{'┬'.join(ends)}┐", *lines, f"└{'┴'.join(ends)}┘"]))


def _mirror(client: Client, words: Argv) -> None:
    client.flags["--mirror"] = ""
    _copy(client, [word.rstrip("/") for word in words[:-1]] + [words[-1].rstrip("/") + "/"])


def _move(client: Client, words: Argv) -> None:
    client.flags["--move"] = ""
    _copy(client, words)


def _cat(client: Client, words: Argv) -> None:
    for word in words:
        alias, bucket, name = _place(client, word)
        try:
            client.shell.write(client.ask(alias, "read", bucket, name))
        except Refused as refusal:
            raise Refused(f"Unable to read from `{word}`. {refusal}") from None


def _pipe(client: Client, words: Argv) -> None:
    _put(client, words[0], str(client.shell.slurp()))


def _remove(client: Client, words: Argv) -> None:
    for word in words:
        alias, bucket, prefix = _place(client, word)
        if client.has("-r", "--recursive") and not client.has("--force"):
            raise Refused("Removal requires --force flag. This operation is *IRREVERSIBLE*. Please review carefully "
                          "before performing this *DANGEROUS* operation.")  # fmt: skip
        names = [name for name in client.ask(alias, "list", bucket) if name == prefix
                 or (client.has("-r", "--recursive") and name.startswith(prefix))]  # fmt: skip
        if not names and not client.has("--force"):
            raise Refused(f"Failed to remove `{word}`. Object does not exist.")
        for name in names:
            client.ask(alias, "remove", bucket, name)
            client.say(f"Removed `{alias}/{bucket}/{name}`.")


def _drop(client: Client, words: Argv) -> None:
    for word in words:
        alias, bucket, _ = _place(client, word)
        try:
            client.ask(alias, "drop", bucket, "force" if client.has("--force") else "")
        except Refused as refusal:
            if str(refusal) != "not empty":
                raise Refused(f"Unable to validate target `{word}`. {refusal}") from None
            raise Refused(f"`{word}` is not empty. Retry this command with ‘--force’ flag if you want to remove "
                          f"`{word}` and all its contents ") from None  # fmt: skip
        client.say(f"Removed `{word}` successfully.")


def _stat(client: Client, words: Argv) -> None:
    alias, bucket, name = _place(client, words[0])
    objects = client.ask(alias, "list", bucket)
    if not name:
        client.say(f"Name      : {bucket}\nDate      : {client.time(client.ask(alias, 'buckets')[bucket])} \n"
                   f"Size      : N/A    \nType      : folder \n\nProperties:\n  Versioning: Un-versioned\n  Location: "
                   f"us-east-1\n  Anonymous: {'Disabled'}\n\nUsage:\n      Total size: "
                   f"{sum(each['size'] for each in objects.values())} B\n   Objects count: {len(objects)}")  # fmt: skip
        return
    if name not in objects:
        raise Refused(f"Unable to stat `{words[0]}`. Object does not exist.")
    about = objects[name]
    client.say(f"Name      : {name}\nDate      : {client.time(about['time'])} \nSize      : {about['size']} B    \n"
               f"ETag      : {about['tag']} \nType      : file \nMetadata  :\n  Content-Type: "
               f"application/octet-stream ")  # fmt: skip


def _usage(client: Client, words: Argv) -> None:
    alias, bucket, prefix = _place(client, words[0])
    for each in [bucket] if bucket else client.ask(alias, "buckets"):
        sizes = [about["size"] for name, about in client.ask(alias, "list", each).items() if name.startswith(prefix)]
        client.say(f"{sized(sum(sizes))}\t{len(sizes)} object{'s' * (len(sizes) != 1)}\t{each}")


def _find(client: Client, words: Argv) -> None:
    alias, bucket, prefix = _place(client, words[0])
    for each in [bucket] if bucket else client.ask(alias, "buckets"):
        for name in client.ask(alias, "list", each):
            if name.startswith(prefix) and fnmatchcase(name.rpartition("/")[2], client.flags.get("--name", "*")):
                client.say(f"{alias}/{each}/{name}")


def _anonymous(client: Client, words: Argv) -> None:
    how, word = words[-2:] if len(words) > 1 else ("", words[0])
    alias, bucket, _ = _place(client, word)
    if how and how not in ("none", "private", "download", "upload", "public"):
        raise Refused(f"Unrecognized permission `{how}`. Allowed values are [private, public, download, upload].")
    now = client.ask(alias, "public", bucket, {"none": "private"}.get(how, how))
    client.say(f"Access permission for `{word}` is {'set to ' if how else ''}`{now}`")


def _versions(client: Client, words: Argv) -> None:
    client.say(f"{words[-1]} versioning is enabled")


OBJECTS: dict[str, Callable[[Client, Argv], None]] = {
    "alias set": _set, "alias list": _aliases, "alias remove": _forget, "mb": _make, "ls": _list, "cp": _copy,
    "mv": _move, "mirror": _mirror, "cat": _cat, "pipe": _pipe, "rm": _remove, "rb": _drop, "stat": _stat, "du": _usage,
    "find": _find, "anonymous set": _anonymous, "anonymous get": _anonymous, "policy set": _anonymous,
    "policy get": _anonymous, "version enable": _versions,
}  # fmt: skip
