"""The RabbitMQ broker: users, virtual hosts and queues."""

from __future__ import annotations

import json
import re
from typing import Any

from k8slab.programs.plugins.apps.messaging.rabbitmq.node import Node, release
from k8slab.programs.runtime.admin_protocol import Failed


class Broker(Node):
    """The handler of the commands for users, virtual hosts and queues."""

    def _user(self, name: str) -> dict[str, Any]:
        if name not in self.data["users"]:
            raise Failed(f'Error:\nUser "{name}" does not exist', 70)
        return dict(self.data["users"][name])

    def do_list_users(self) -> None:
        """Run `list_users`."""
        self.head("Listing users ...")
        users = self.data["users"].items()
        self.rows(["user", "tags"], [[name, f"[{', '.join(user['tags'])}]"] for name, user in users])

    def do_add_user(self, name: str, password: str = "") -> None:
        """Run `add_user`."""
        if name in self.data["users"]:
            raise Failed(f'Adding user "{name}" ...\nError:\nUser "{name}" already exists', 70)
        self.data["users"][name] = {"password": password, "tags": []}
        self.head(
            f'Adding user "{name}" ...',
            "Done. Don't forget to grant the user permissions to some virtual hosts! "
            "See 'rabbitmqctl help set_permissions' to learn more.",
        )
        self.save()

    def do_delete_user(self, name: str) -> None:
        """Run `delete_user`."""
        self._user(name)
        del self.data["users"][name]
        self.head(f'Deleting user "{name}" ...')
        self.save()

    def do_change_password(self, name: str, password: str = "") -> None:
        """Run `change_password`."""
        self.data["users"][name] = {**self._user(name), "password": password}
        self.head(f'Changing password for user "{name}" ...')
        self.save()

    def do_authenticate_user(self, name: str, password: str = "") -> None:
        """Run `authenticate_user`."""
        self.head(f'Authenticating user "{name}" ...')
        if self.data["users"].get(name, {}).get("password") != password:
            raise Failed(f'Error:\nError: failed to authenticate user "{name}"', 65)
        self.head("Success")

    def do_set_user_tags(self, name: str, *tags: str) -> None:
        """Run `set_user_tags`."""
        self.data["users"][name] = {**self._user(name), "tags": list(tags)}
        self.head(f'Setting tags for user "{name}" to [{", ".join(tags)}] ...')
        self.save()

    def do_set_permissions(self, name: str, *patterns: str) -> None:
        """Run `set_permissions`."""
        self._user(name)
        old = [each for each in self.data["permissions"] if each[:2] != [name, self.vhost]]
        self.data["permissions"] = [*old, [name, self.vhost, *patterns]]
        self.head(f'Setting permissions for user "{name}" in vhost "{self.vhost}" ...')
        self.save()

    def do_list_permissions(self) -> None:
        """Run `list_permissions`."""
        self.head(f'Listing permissions for vhost "{self.vhost}" ...')
        rows = [[row[0], *row[2:]] for row in self.data["permissions"] if row[1] == self.vhost]
        self.rows(["user", "configure", "write", "read"], rows)

    def do_list_vhosts(self) -> None:
        """Run `list_vhosts`."""
        self.head("Listing vhosts ...")
        self.rows(["name"], [[name] for name in self.data["vhosts"]])

    def do_add_vhost(self, name: str) -> None:
        """Run `add_vhost`."""
        self.data["vhosts"].append(name)
        self.head(f'Adding vhost "{name}" ...')
        self.save()

    def do_delete_vhost(self, name: str) -> None:
        """Run `delete_vhost`."""
        self.data["vhosts"] = [each for each in self.data["vhosts"] if each != name]
        self.head(f'Deleting vhost "{name}" ...')
        self.save()

    def do_list_queues(self, *columns: str) -> None:
        """Run `list_queues`."""
        self.head("Timeout: 60.0 seconds ...", f"Listing queues for vhost {self.vhost} ...")
        names = list(columns) or ["name", "messages"]
        known = [{"name": name, "messages": len(items), "messages_ready": len(items), "consumers": 0, "durable": "true",
                  "messages_unacknowledged": 0, "type": "classic", "auto_delete": "false", "arguments": "[]",
                  "state": "running",
                  "memory": 14000, "vhost": "/", "leader": self.node} for name,
                  items in self.data["queues"].items()]  # fmt: skip
        self.rows(names, [[each.get(column, "") for column in names] for each in known])

    def do_list_connections(self, *columns: str) -> None:
        """Run `list_connections`."""
        self.head("Listing connections ...")

    def do_list_channels(self, *columns: str) -> None:
        """Run `list_channels`."""
        self.head("Listing channels ...")

    def do_list_consumers(self, *columns: str) -> None:
        """Run `list_consumers`."""
        self.head(f"Listing consumers in vhost {self.vhost} ...")

    @property
    def exchanges(self) -> dict[str, str]:
        """The type of each exchange, by name."""
        own = ("direct", "fanout", "headers", "match", "rabbitmq.trace", "topic")
        kinds = {"match": "headers", "rabbitmq.trace": "topic"}
        return {
            "": "direct",
            **{f"amq.{name}": kinds.get(name, name) for name in own},
            **self.data.get("exchanges", {}),
        }

    def do_list_exchanges(self, *columns: str) -> None:
        """Run `list_exchanges`."""
        self.head(f"Listing exchanges for vhost {self.vhost} ...")
        names = list(columns) or ["name", "type"]
        known = [{"name": name, "type": kind, "durable": "true", "auto_delete": "false", "internal": "false"}
                 for name, kind in self.exchanges.items()]  # fmt: skip
        self.rows(names, [[each.get(column, "") for column in names] for each in known])

    def do_list_bindings(self, *columns: str) -> None:
        """Run `list_bindings`. Every queue is bound to the default exchange."""
        self.head(f"Listing bindings for vhost {self.vhost}...")
        heads = ["source_name", "source_kind", "destination_name", "destination_kind", "routing_key", "arguments"]
        self.rows(heads, [[source, "exchange", target, "queue", key, "[]"] for source, target, key in self.bindings])

    @property
    def bindings(self) -> list[list[str]]:
        """The exchange, queue and routing key of each binding."""
        return [["", name, name] for name in self.data["queues"]] + self.data.get("bindings", [])

    def routed(self, exchange: str, key: str) -> list[str]:
        """Return the queues to which an exchange routes a routing key."""
        kind = self.exchanges.get(exchange, "")
        words = {"*": r"[^.]+", "#": ".*"}
        found = []
        for source, queue, wanted in self.bindings:
            pattern = r"\.".join(words.get(word, re.escape(word)) for word in wanted.split(".")).replace(
                r"\..*", r"(\..*)?"
            )
            fits = kind in ("fanout", "headers") or (re.fullmatch(pattern, key) if kind == "topic" else wanted == key)
            found += [queue] if source == exchange and fits and queue in self.data["queues"] else []
        return list(dict.fromkeys(found))

    def do_list_user_permissions(self, name: str) -> None:
        """Run `list_user_permissions`."""
        self._user(name)
        self.head(f'Listing permissions for user "{name}" ...')
        self.rows(
            ["vhost", "configure", "write", "read"], [row[1:] for row in self.data["permissions"] if row[0] == name]
        )

    def do_clear_permissions(self, name: str) -> None:
        """Run `clear_permissions`."""
        self._user(name)
        self.head(f'Clearing permissions for user "{name}" in vhost "{self.vhost}" ...')
        self.data["permissions"] = [each for each in self.data["permissions"] if each[:2] != [name, self.vhost]]
        self.save()

    def do_export_definitions(self, path: str = "-") -> None:
        """Run `export_definitions`."""
        data = self.data
        told = {
            "rabbit_version": release(self.task.site),
            "users": [{"name": name, "tags": each["tags"]} for name, each in data["users"].items()],
            "vhosts": [{"name": name} for name in data["vhosts"]],
            "permissions": [dict(zip(("user", "vhost", "configure", "write", "read"), row, strict=False)) for row in
            data["permissions"]],
            "policies": [dict(zip(("vhost", "name", "pattern", "apply-to", "definition", "priority"), row,
            strict=False)) for row in data.get("policies", [])],
            "queues": [{"name": name, "vhost": "/", "durable": True} for name in data["queues"]], "exchanges": [],
            "bindings": [],
        }  # fmt: skip
        if path == "-":
            self.task.say(json.dumps(told))
            return
        self.head(f'Exporting definitions in JSON to a file at "{path}" ...')
        self.task.write(path, json.dumps(told))

    def do_import_definitions(self, path: str) -> None:
        """Run `import_definitions`."""
        self.head(f'Importing definitions in JSON from a file at "{path}" ...')
        if path not in self.task.files:
            raise Failed("Error:\nFile does not exist or cannot be read by the CLI tool", 66)
        self.define(json.loads(self.task.files[path]))
        self.save()

    def define(self, told: dict[str, Any]) -> None:
        """Import a definitions document."""
        for each in told.get("users", []):
            self.data["users"].setdefault(
                each["name"], {"password": each.get("password", ""), "tags": each.get("tags", [])}
            )
        self.data["vhosts"] += [
            each["name"] for each in told.get("vhosts", []) if each["name"] not in self.data["vhosts"]
        ]
        for each in told.get("queues", []):
            self.data["queues"].setdefault(each["name"], [])
        self.data.setdefault("exchanges", {}).update({each["name"]: each["type"] for each in told.get("exchanges", [])})

    def do_purge_queue(self, name: str) -> None:
        """Run `purge_queue`."""
        self.head(f"Purging queue '{name}' in vhost '{self.vhost}' ...")
        if name not in self.data["queues"]:
            raise Failed("Error:\nQueue not found", 69)
        self.data["queues"][name] = []
        self.save()

    def do_delete_queue(self, name: str) -> None:
        """Run `delete_queue`."""
        self.head(f"Deleting queue '{name}' on vhost '{self.vhost}' ...")
        if name not in self.data["queues"]:
            raise Failed("Error:\nQueue not found", 69)
        count = len(self.data["queues"].pop(name))
        self.head(f"Queue was successfully deleted with {count} ready messages")
        self.save()

    def do_set_policy(self, name: str, pattern: str, definition: str) -> None:
        """Run `set_policy`."""
        priority, target = int(self.options.get("--priority", "0")), self.options.get("--apply-to", "all")
        self.head(f'Setting policy "{name}" for pattern "{pattern}" to "{definition}" with priority "{priority}" for '
                  f'vhost '
                  f'"{self.vhost}" ...')  # fmt: skip
        try:
            json.loads(definition)
        except ValueError:
            raise Failed("Error:\nJSON decoding error", 65) from None
        old = [each for each in self.data.get("policies", []) if each[:2] != [self.vhost, name]]
        self.data["policies"] = [*old, [self.vhost, name, pattern, target, definition, priority]]
        self.save()

    def do_clear_policy(self, name: str) -> None:
        """Run `clear_policy`."""
        self.head(f'Clearing policy "{name}" on vhost "{self.vhost}" ...')
        self.data["policies"] = [each for each in self.data.get("policies", []) if each[:2] != [self.vhost, name]]
        self.save()

    def do_list_policies(self) -> None:
        """Run `list_policies`."""
        self.head(f'Listing policies for vhost "{self.vhost}" ...')
        rows = [row for row in self.data.get("policies", []) if row[0] == self.vhost]
        self.rows(["vhost", "name", "pattern", "apply-to", "definition", "priority"], rows)

    def do_set_vm_memory_high_watermark(self, share: str, *more: str) -> None:
        """Run `set_vm_memory_high_watermark`."""
        self.head(f"Setting memory threshold on {self.node} to {' '.join([share, *more])} ...")

    # -- AMQP client operations --

    def do_declare(self, name: str) -> None:
        """Declare a queue."""
        self.data["queues"].setdefault(name, [])
        self.task.say(name)
        self.save()

    def do_publish(self, name: str, text: str = "") -> None:
        """Append a message to a queue. The message is dropped if the queue does not exist."""
        if name in self.data["queues"]:
            self.data["queues"][name].append(text)
            self.save()

    def do_consume(self, name: str) -> None:
        """Take the next message from a queue and print it as JSON. An empty queue gives no output."""
        if name not in self.data["queues"]:
            raise Failed(
                f"basic.consume: server channel error 404, message: NOT_FOUND - no queue '{name}' in vhost '/'"
            )
        items = self.data["queues"][name]
        if items:
            self.task.out = json.dumps(items.pop(0))
            self.save()
