"""Vault: key-value secrets engines, sealing, policies and auth methods."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.plugins.apps.sql.engine import identifier
from k8slab.programs.runtime.admin_protocol import AdminCommand, Failed
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site, not_implemented
from k8slab.programs.runtime.origin import Origin

if TYPE_CHECKING:
    pass

Argv = list[str]
PAIRS = frozenset(("put", "write", "patch"))


ABOUT = {
    "cubbyhole/": "per-token private secret storage", "identity/": "identity store", "secret/": "key/value secret "
                                                                                                "storage",
    "sys/": "system endpoints used for control, policy and debugging", "token/": "token based credentials",
}  # fmt: skip
"""The descriptions of Vault's default mounts."""


def _accessor(path: str) -> str:
    return hashlib.md5(path.encode()).hexdigest()[:8]


def kept(site: Site) -> str:
    """Return the path of the data file. A real development server keeps its data in memory."""
    return "/vault/file/core.json"


def _secret(text: str, length: int = 32) -> str:
    return (
        base64.b64encode(hashlib.sha512(text.encode()).digest()).decode()[:length].replace("/", "x").replace("+", "y")
    )


class Vault:
    """The Vault server's handler for one command."""

    def __init__(self, task: AdminCommand) -> None:
        self.task, site = task, task.site
        self.dev = "-dev" in " ".join(task.origin.argv).split()
        self.root = root_token(site.env, site.hostname)
        first = {"open": self.dev, "keys": [_secret(site.hostname, 44)] if self.dev else [], "threshold": 1,
        "given": [],
                 "mounts": {"secret/": "kv-v2"} if self.dev else {}, "secrets": {}, "policies": {},
                 "auth": {"token/": "token"},
                 "written": {}}  # fmt: skip
        self.data: dict[str, Any] = task.load(kept(site)) or first
        self.options: dict[str, str] = task.more.get("options", {})
        self.words: Argv = task.argv[1:]

    def save(self) -> None:
        """Save the changed data."""
        self.task.save(kept(self.task.site), self.data)

    def table(self, values: Mapping[str, Any], title: str = "") -> None:
        """Print keys and values in the CLI's table format, or as JSON."""
        if self.options.get("format") == "json":
            self.task.say(json.dumps(values, indent=2))
            return
        width = max(map(len, ("Key", *values))) + 4
        lines = [f"{key:<{width}}{value}" for key, value in {"Key": "Value", "---": "-----", **values}.items()]
        if title:
            signs = "=" * max(2, (max(map(len, lines[2:]), default=9) - len(title) - 2) // 2)
            self.task.say(f"{signs} {title} {signs}")
        self.task.say(*lines)

    def run(self) -> int:
        """Run the command, and return the exit code."""
        name = "_".join(self.words[:2]) if self.words[:1] in (["kv"], ["operator"], ["secrets"], ["auth"],
        ["policy"], ["token"], ["audit"]) else (
            self.words[0] if self.words else "")  # fmt: skip
        action = getattr(self, f"do_{name}", None)
        if action is None:
            raise Failed(f"Usage: vault <command> [args]\n\nUnknown command: {' '.join(self.words)}", 127)
        if name not in ("status", "operator_init", "operator_unseal"):
            self._enter()
        return int(action(*self.words[1 if "_" not in name else 2 :]) or 0)

    def _enter(self) -> None:
        if not self.data["open"]:
            raise Failed(self._wrong(503, "Vault is sealed"), 2)
        if self.task.more.get("token") not in (self.root, self.data.get("token")) and self.words[0] != "login":
            raise Failed(self._wrong(403, "permission denied"), 2)

    def _wrong(self, code: int, why: str) -> str:
        return (f"Error making API request.\n\nURL: GET "
                f"http://127.0.0.1:8200/v1/{'/'.join(self.words[2:3])}\nCode: {code}. "
                f"Errors:\n\n* {why}")  # fmt: skip

    # -- the seal ---------------------------------------------------------------------------------------------------

    def seal(self) -> dict[str, Any]:
        """Return the seal status that `vault status` prints."""
        version = self.task.site.env.get("VAULT_VERSION") or "1.21.1"
        count, ready = len(self.data["keys"]), bool(self.data["keys"])
        found: dict[str, Any] = {"Seal Type": "shamir", "Initialized": str(ready).lower(), "Sealed":
                                 str(not self.data["open"]).lower(), "Total Shares": count,
                                 "Threshold": self.data["threshold"] if ready else 0}  # fmt: skip
        if ready and not self.data["open"]:
            found |= {"Unseal Progress": f"{len(self.data['given'])}/{self.data['threshold']}", "Unseal Nonce": "n/a"}
        found |= {
            "Version": version,
            "Build Date": "2025-10-22T17:34:41Z",
            "Storage Type": "inmem" if self.dev else "file",
        }
        if self.data["open"]:
            found |= {"Cluster Name": f"vault-cluster-{_secret('cluster', 8).lower()}", "HA Enabled": "false"}
        return found

    def do_status(self) -> int:
        """Run `vault status`. The exit code is 2 if Vault is sealed."""
        self.table(self.seal())
        return 0 if self.data["open"] else 2

    def do_operator_init(self) -> None:
        """Run `vault operator init`."""
        if self.data["keys"]:
            raise Failed(self._wrong(400, "Vault is already initialized"), 2)
        shares = int(self.options.get("key-shares", "5"))
        self.data["keys"] = [_secret(f"{self.task.site.hostname} {number}", 44) for number in range(shares)]
        self.data["threshold"], self.data["token"] = int(self.options.get("key-threshold", "3")), self.root
        self.save()
        if self.options.get("format") == "json":
            keys = self.data["keys"]
            self.task.say(json.dumps({"unseal_keys_b64": keys, "unseal_shares": shares, "unseal_threshold":
                                      self.data["threshold"], "root_token": self.root}, indent=2))  # fmt: skip
            return
        self.task.say(*(f"Unseal Key {number}: {key}" for number, key in enumerate(self.data["keys"], 1)), "",
                      f"Initial Root Token: {self.root}", "")  # fmt: skip
        self.task.say(f"Vault initialized with {shares} key shares and a key threshold of {self.data['threshold']}. "
                      "Please securely\ndistribute the key shares printed above.")  # fmt: skip

    def do_operator_unseal(self, key: str = "") -> None:
        """Run `vault operator unseal KEY`."""
        if key not in self.data["keys"]:
            raise Failed(self._wrong(400, "'key' must be a valid hex or base64 string"), 2)
        self.data["given"] = list(dict.fromkeys([*self.data["given"], key]))
        if len(self.data["given"]) >= self.data["threshold"]:
            self.data["open"], self.data["given"] = True, []
        self.save()
        self.table(self.seal())

    def do_operator_seal(self) -> None:
        """Run `vault operator seal`."""
        self.data["open"] = False
        self.save()
        self.task.say("Success! Vault is sealed.")

    def do_operator_raft(self, what: str = "list-peers", *_: str) -> None:
        """Run `vault operator raft list-peers`."""
        if what != "list-peers" or self.dev or not self.data.get("raft"):
            raise Failed(self._wrong(500, "raft storage is not in use"), 2)

    def do_token_lookup(self, *_: str) -> None:
        """Run `vault token lookup`."""
        self.table({"accessor": _secret("accessor", 24), "creation_time": self.task.site.started // SECOND,
                    "creation_ttl": "0s", "display_name": "root", "entity_id": "n/a", "expire_time": "<nil>",
                    "explicit_max_ttl": "0s", "id": self.root, "meta": "<nil>", "num_uses": 0, "orphan": "true",
                    "path": "auth/token/root", "policies": "[root]", "ttl": "0s", "type": "service"})  # fmt: skip

    def do_token_create(self, *_: str) -> None:
        """Run `vault token create [-policy=NAME] [-ttl=TIME]`."""
        policy, lasts = self.options.get("policy"), self.options.get("ttl", "768h" if "policy" in self.options else "∞")
        policies = f'["default" "{policy}"]' if policy else '["root"]'
        token = "hvs." + _secret(f"{self.task.site.wall}", 24)
        made = {"token": token, "token_accessor": _secret(token, 24), "token_duration": lasts,
                "token_renewable": str(lasts != "∞").lower(), "token_policies": policies, "identity_policies": "[]",
                "policies": policies}  # fmt: skip
        if field := self.options.get("field"):
            self.task.say(str(made[field]))
        elif self.options.get("format") == "json":
            self.task.say(
                json.dumps({"auth": {"client_token": token, "policies": ["default", policy or "root"]}}, indent=2)
            )
        else:
            self.table(made)

    def do_token_revoke(self, *_: str) -> None:
        """Run `vault token revoke TOKEN`."""
        self.task.say("Success! Revoked token (if it existed)")

    def do_audit_enable(self, kind: str, *_: str) -> None:
        """Run `vault audit enable file file_path=PATH`."""
        self.data.setdefault("audit", {})[f"{kind}/"] = kind
        self.save()
        self.task.say(f"Success! Enabled the {kind} audit device at: {kind}/")

    def do_audit_list(self) -> None:
        """Run `vault audit list`."""
        found = self.data.get("audit", {})
        if not found:
            raise Failed("No audit devices are enabled.", 2)
        self.task.say("Path     Type    Description", "----     ----    -----------")
        self.task.say(*(f"{path:<9}{kind:<8}n/a" for path, kind in found.items()))

    def do_secrets_disable(self, path: str) -> None:
        """Run `vault secrets disable PATH`."""
        self.data["mounts"].pop(path.rstrip("/") + "/", None)
        self.save()
        self.task.say(f"Success! Disabled the secrets engine (if it existed) at: {path.rstrip('/')}/")

    def do_policy_delete(self, name: str) -> None:
        """Run `vault policy delete NAME`."""
        self.data["policies"].pop(name, None)
        self.save()
        self.task.say(f"Success! Deleted policy: {name}")

    def do_login(self, token: str = "") -> None:
        """Run `vault login TOKEN`."""
        if token.removeprefix("token=") != self.root:
            raise Failed(f"Error authenticating: error looking up token: {self._wrong(403, 'permission denied')}", 2)
        self.task.say("Success! You are now authenticated. The token information displayed below",
        "is already stored in the "
                      'token helper. You do NOT need to run "vault login"', "again. Future Vault requests will "
                      "automatically use this token.", "")  # fmt: skip
        self.table(
            {"token": self.root, "token_duration": "∞", "token_renewable": "false", "token_policies": '["root"]'}
        )

    # -- engines, policies, logins ----------------------------------------------------------------------------------

    def do_secrets_enable(self, kind: str) -> None:
        """Run `vault secrets enable -path=PATH kv-v2`."""
        path = self.options.get("path", kind).rstrip("/") + "/"
        if path in self.data["mounts"]:
            raise Failed(f"Error enabling: {self._wrong(400, f'path is already in use at {path}')}", 2)
        self.data["mounts"][path] = "kv-v2" if self.options.get("version") == "2" else kind
        self.save()
        self.task.say(f"Success! Enabled the {kind} secrets engine at: {path}")

    def do_secrets_list(self) -> None:
        """Run `vault secrets list`."""
        rows = {"cubbyhole/": "cubbyhole", "identity/": "identity", **self.data["mounts"], "sys/": "system"}
        self._rows(["Path", "Type", "Accessor", "Description"], [
            [path, kind.removesuffix("-v2"), f"{kind.partition('-')[0]}_{_accessor(path)}", ABOUT.get(path, "n/a")]
            for path, kind in sorted(rows.items())])  # fmt: skip

    def _rows(self, heads: list[str], rows: list[list[str]]) -> None:
        """Print rows in the CLI's table format, or as JSON."""
        if self.options.get("format") == "json":
            self.task.say(
                json.dumps(
                    {row[0]: dict(zip(map(str.lower, heads[1:]), row[1:], strict=True)) for row in rows}, indent=2
                )
            )
            return
        lines = [heads, ["-" * len(head) for head in heads], *rows]
        widths = [max(map(len, column)) + 4 for column in zip(*lines, strict=True)]
        self.task.say(*("".join(map(str.ljust, line, widths)).rstrip() for line in lines))

    def do_auth_enable(self, kind: str) -> None:
        """Run `vault auth enable kubernetes`."""
        self.data["auth"][f"{self.options.get('path', kind)}/"] = kind
        self.save()
        self.task.say(f"Success! Enabled {kind} auth method at: {self.options.get('path', kind)}/")

    def do_auth_list(self) -> None:
        """Run `vault auth list`."""
        self._rows(["Path", "Type", "Accessor", "Description", "Version"], [
            [path, kind, f"auth_{kind}_{_accessor(path)}", ABOUT.get(path, "n/a"), "n/a"]
            for path, kind in sorted(self.data["auth"].items())])  # fmt: skip

    def do_policy_write(self, name: str, text: str = "") -> None:
        """Run `vault policy write NAME FILE`."""
        self.data["policies"][name] = self.task.more.get("text", "")
        self.save()
        self.task.say(f"Success! Uploaded policy: {name}")

    def do_policy_read(self, name: str) -> None:
        """Run `vault policy read NAME`."""
        if name not in self.data["policies"]:
            raise Failed(f"No policy named: {name}", 2)
        self.task.say(self.data["policies"][name].rstrip("\n"))

    def do_policy_list(self) -> None:
        """Run `vault policy list`."""
        self.task.say("default", *sorted(self.data["policies"]), "root")

    # -- secrets ----------------------------------------------------------------------------------------------------

    def _place(self, path: str) -> str:
        """Return a secret's full path, including its mount. Raises Failed if no engine is mounted there."""
        path = f"{self.options['mount']}/{path}" if "mount" in self.options else path
        if not any(path.startswith(mount) for mount in self.data["mounts"]):
            raise Failed(self._wrong(403, f'preflight capability check returned 403 for "{path}"'), 2)
        return path

    def do_kv_put(self, path: str, *pairs: str) -> None:
        """Run `vault kv put PATH KEY=VALUE...`."""
        path = self._place(path)
        values = dict(pair.split("=", 1) for pair in pairs if "=" in pair)
        held = self.data["secrets"].setdefault(path, [])
        held.append({"made": rfc3339_micro(self.task.site.wall), "data": values})
        self.save()
        self._metadata(path, len(held))

    def _metadata(self, path: str, number: int) -> None:
        mount = next(each for each in self.data["mounts"] if path.startswith(each))
        if self.data["mounts"][mount] != "kv-v2":
            self.task.say(*(["Success! Data written to: " + path] if "put" in self.words else []))
            return
        place, made = f"{mount}data/{path[len(mount) :]}", self.data["secrets"][path][number - 1]["made"]
        signs = "=" * max(2, (len(place) - 13) // 2)
        self.task.say(f"{signs} Secret Path {signs}", place, "")
        self.table({"created_time": made, "custom_metadata": "<nil>", "deletion_time": "n/a", "destroyed": "false",
                    "version": number}, "Metadata")  # fmt: skip

    def do_kv_get(self, path: str) -> None:
        """Run `vault kv get [-field=NAME] PATH`."""
        path = self._place(path)
        held = self.data["secrets"].get(path)
        if not held:
            raise Failed(f"No value found at {path.replace('/', '/data/', 1)}", 2)
        number = int(self.options.get("version", len(held)))
        values = held[number - 1]["data"]
        if field := self.options.get("field"):
            if field not in values:
                raise Failed(f'Field "{field}" not present in secret', 1)
            self.task.say(values[field])
        elif self.options.get("format") == "json":
            about = {"created_time": held[number - 1]["made"], "custom_metadata": None, "deletion_time": "",
                     "destroyed": False, "version": number}  # fmt: skip
            found = {"request_id": identifier(f"{path} {self.task.site.wall}"), "lease_id": "", "lease_duration": 0,
                     "renewable": False, "data": {"data": values, "metadata": about}, "warnings": None}  # fmt: skip
            self.task.say(json.dumps(found, indent=2))
        else:
            self._metadata(path, number)
            self.task.say("")
            self.table(values, "Data")

    def do_kv_list(self, path: str) -> None:
        """Run `vault kv list PATH`."""
        path = self._place(path.rstrip("/") + "/")
        rest = (each[len(path) :] for each in self.data["secrets"] if each.startswith(path))
        found = sorted({name.partition("/")[0] + "/" * ("/" in name) for name in rest})
        if not found:
            raise Failed(f"No value found at {path.replace('/', '/metadata/', 1).rstrip('/')}", 2)
        self.task.say("Keys", "----", *found)

    def do_kv_delete(self, path: str) -> None:
        """Run `vault kv delete PATH`."""
        self.data["secrets"].pop(self._place(path), None)
        self.save()
        self.task.say(f"Success! Data deleted (if it existed) at: {path.replace('/', '/data/', 1)}")

    def do_write(self, path: str, *pairs: str) -> None:
        """Run `vault write PATH KEY=VALUE...`."""
        given = dict(pair.split("=", 1) for pair in pairs if "=" in pair)
        if found := re.fullmatch(r"[\w-]+/(encrypt|decrypt)/[\w-]+", path):
            self._transit(found[1], given)
            return
        self.data["written"][path] = given
        self.save()
        self.task.say(f"Success! Data written to: {path}")

    def _transit(self, verb: str, given: dict[str, str]) -> None:
        """Run `vault write transit/encrypt/KEY plaintext=BASE64`, or the matching decryption."""
        if verb == "encrypt":
            mixed = base64.b64encode(b"k8slab" + given.get("plaintext", "")[::-1].encode()).decode()
            told: dict[str, Any] = {"ciphertext": f"vault:v1:{mixed}", "key_version": 1}
        else:
            text = given.get("ciphertext", "")
            try:
                plain = base64.b64decode(text.removeprefix("vault:v1:")).decode()
            except ValueError:
                plain = ""
            if not text.startswith("vault:v1:") or not plain.startswith("k8slab"):
                raise Failed(self._wrong(400, "invalid ciphertext: no prefix"), 2)
            told = {"plaintext": plain[6:][::-1]}
        if field := self.options.get("field"):
            self.task.say(str(told[field]))
        else:
            self.table(told)

    def do_read(self, path: str) -> None:
        """Run `vault read PATH`."""
        if path not in self.data["written"]:
            raise Failed(f"No value found at {path}", 2)
        self.table(self.data["written"][path])


def serve(task: AdminCommand) -> int:
    """Handle a request from the `vault` command."""
    try:
        return Vault(task).run()
    except TypeError:
        raise Failed("Not enough arguments (expected 1, got 0)", 1) from None


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Serve `/v1/sys/health`, `/v1/sys/seal-status` and, to clients with the token, secrets."""
    vault = Vault(AdminCommand(origin, request._replace(body=""), site))
    kind = (("Content-Type", "application/json"),)
    if request.route in ("/v1/sys/health", "/v1/sys/seal-status"):
        ready, sealed = bool(vault.data["keys"]), not vault.data["open"]
        body = json.dumps(
            {"initialized": ready, "sealed": sealed, "standby": False, "version": vault.seal()["Version"]}
        )
        return Answer(
            200 if request.route.endswith("status") or not sealed else 503 if ready else 501, body + "\n", kind
        )
    is_other_api = request.route.startswith(("/v1/sys/", "/v1/auth/", "/v1/identity/")) or "/metadata" in request.route
    if request.route.startswith("/v1/") and (is_other_api or request.method != "GET"):
        return not_implemented("Vault", request)
    if request.header("X-Vault-Token") != vault.root:
        return Answer(403, '{"errors":["permission denied"]}\n', kind)
    path = request.route.removeprefix("/v1/").replace("/data/", "/", 1)
    held = vault.data["secrets"].get(path)
    if not held:
        return Answer(404, '{"errors":[]}\n', kind)
    found = {"data": {"data": held[-1]["data"], "metadata": {"created_time": held[-1]["made"], "version": len(held)}}}
    return Answer(200, json.dumps(found) + "\n", kind)


def root_token(env: Mapping[str, str], hostname: str) -> str:
    """Return the initial root token."""
    return env.get("VAULT_DEV_ROOT_TOKEN_ID") or "hvs." + _secret(f"{hostname} root", 24)
