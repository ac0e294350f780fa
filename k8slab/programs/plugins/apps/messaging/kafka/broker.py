"""The Kafka broker: topics, messages, consumer groups, configurations and ACLs."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, Failed, neighbours
from k8slab.programs.runtime.exchange import Site

Argv = list[str]
Options = dict[str, str]
USUAL = {
    "cleanup.policy": "delete", "compression.type": "producer", "max.message.bytes": "1048588",
    "min.insync.replicas": "1", "retention.bytes": "-1", "retention.ms": "604800000", "segment.bytes": "1073741824",
    "segment.ms": "604800000", "delete.retention.ms": "86400000", "unclean.leader.election.enable": "false",
    "message.timestamp.type": "CreateTime", "flush.ms": "9223372036854775807", "file.delete.delay.ms": "60000",
    "index.interval.bytes": "4096", "min.cleanable.dirty.ratio": "0.5", "preallocate": "false",
}  # fmt: skip
"""The default topic configuration."""
MOST_PARTITIONS, MOST_COPIES = 10_000, 32_767
"""The maximum number of partitions created in one request, and the maximum replication factor."""


def kept(site: Site) -> str:
    """Return the path of the file that stores the topics."""
    return "/tmp/kraft-combined-logs/topics.json"


def identity(name: str) -> str:
    """Return the ID of a topic or cluster, derived from its name."""
    return base64.urlsafe_b64encode(hashlib.md5(name.encode()).digest()).decode().rstrip("=")


class Broker:
    """A broker that handles one command. All brokers share the same state."""

    def __init__(self, task: AdminCommand) -> None:
        self.task, self.options = task, dict[str, str](task.more["options"])
        members = neighbours(task.site)
        self.ensemble = Ensemble(task, "kafka", members if len(members) > 1 else [], 9092)
        self.data = self.ensemble.load()
        if "topics" not in self.data:  # convert the older single-broker format
            self.data = {
                "version": self.data["version"],
                "topics": {k: v for k, v in self.data.items() if k != "version"},
            }
        self.topics: dict[str, Any] = self.data["topics"]
        self.groups: dict[str, Any] = self.data.setdefault("groups", {})
        env, host = task.site.env, task.site.hostname
        own = next((env[name] for name in ("KAFKA_NODE_ID", "KAFKA_BROKER_ID", "KAFKA_CFG_NODE_ID") if name in env), "")
        ordinal = re.search(r"-(\d+)$", host)
        place = int(ordinal[1]) if ordinal and len(members) > 1 else 0
        first = (int(own) if own.isdecimal() else place + (len(members) == 1)) - place
        self.brokers = [first + at for at in range(self.ensemble.present)]
        self.release = tuple(int(part) for part in re.findall(r"\d+", env.get("KAFKA_VERSION", "4.1"))[:2])

    def save(self) -> None:
        """Save the state for all brokers."""
        self.ensemble.save(self.data)

    def say(self, *lines: str) -> None:
        """Print lines as the tool's output."""
        self.task.say(*lines)

    def topic(self, name: str) -> dict[str, Any]:
        """Return a topic by name. Raises Failed."""
        if name not in self.topics:
            raise Failed(f"Error while executing topic command : Topic '{name}' does not exist as expected")
        return dict(self.topics[name])

    # -- topics -----------------------------------------------------------------------------------------------------

    def do_topics(self) -> None:
        """Run `kafka-topics.sh`."""
        options = self.options
        names = [name for name in options.get("topic", "").split(",") if name]
        if not names and options.keys() & {"create", "delete", "alter"}:
            raise Failed('Missing required argument "[topic]"')
        if "list" in options:
            self.say(*sorted(self.topics))
        elif "create" in options:
            for name in names:
                self._create(name)
        elif "delete" in options:
            for name in names:
                if "if-exists" not in options:
                    self.topic(name)
                self.topics.pop(name, None)
            self.save()
        elif "alter" in options:
            self._alter(names[0])
        else:
            troubled = {"under-replicated-partitions", "unavailable-partitions", "under-min-isr-partitions"} & {
                *options
            }
            for name in names or sorted(self.topics):
                self.topic(name)
                if not troubled:
                    self._describe(name)

    def _partitions(self) -> int:
        """Return the requested number of partitions. Raises Failed."""
        count = int(self.options.get("partitions", "1"))
        if count < 1:
            raise Failed("Error while executing topic command : The partitions must be greater than 0")
        if count > MOST_PARTITIONS:
            raise Failed("Error while executing topic command : Excessively large number of partitions per request.")
        return count

    def _alter(self, name: str) -> None:
        count, before = self._partitions(), self.topic(name)["partitions"]
        if count <= before:
            how = "higher than" if count < before else "not less than"
            raise Failed(f"Error while executing topic command : Topic currently has {before} partitions, which is "
                         f"{how} the requested {count}.")  # fmt: skip
        self.topics[name]["partitions"] = count
        self.save()

    def _create(self, name: str) -> None:
        options = self.options
        if name in self.topics:
            if "if-not-exists" in options:
                return
            raise Failed(f"Error while executing topic command : Topic '{name}' already exists.")
        if not re.fullmatch(r"[\w.-]{1,249}", name):
            raise Failed(f"Error while executing topic command : Topic name \"{name}\" is illegal, it contains a "
                         "character other than ASCII alphanumerics, '.', '_' and '-'")  # fmt: skip
        count, copies = self._partitions(), int(options.get("replication-factor", "1"))
        if not 1 <= copies <= MOST_COPIES:
            raise Failed("Error while executing topic command : The replication factor must be between 1 and "
                         f"{MOST_COPIES} inclusive")  # fmt: skip
        if copies > len(self.brokers):
            raise Failed(f"Error while executing topic command : Unable to replicate the partition {copies} time(s): "
                         f"The target replication factor of {copies} cannot be reached because only "
                         f"{len(self.brokers)} broker(s) are registered.")  # fmt: skip
        self.topics[name] = {
            "partitions": count,
            "copies": copies,
            "messages": [],
            "config": dict(self.task.more.get("config", [])),
        }
        if "." in name or "_" in name:
            self.say("WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') "
                     "could collide. To avoid issues it is best to use either, but not both.")  # fmt: skip
        self.say(f"Created topic {name}.")
        self.save()

    def replicas(self, topic: dict[str, Any], partition: int) -> list[int]:
        """Return the brokers that hold a partition's replicas, with the leader first."""
        return [
            self.brokers[(partition + at) % len(self.brokers)]
            for at in range(min(topic.get("copies", 1), len(self.brokers)))
        ]

    def _describe(self, name: str) -> None:
        topic = self.topics[name]
        count, configs = (
            topic["partitions"],
            ",".join(f"{key}={value}" for key, value in topic.get("config", {}).items()),
        )
        self.say(f"Topic: {name}\tTopicId: {identity(name)}\tPartitionCount: {count}\t"
                 f"ReplicationFactor: {topic.get('copies', 1)}\tConfigs: {configs}")  # fmt: skip
        elr = "\tElr: \tLastKnownElr: " if self.release >= (4, 0) else "\tElr: N/A\tLastKnownElr: N/A"
        for at in range(count):
            brokers = self.replicas(topic, at)
            shown = ",".join(map(str, brokers))
            self.say(f"\tTopic: {name}\tPartition: {at}\tLeader: {brokers[0]}\tReplicas: {shown}\tIsr: {shown}"
                     f"{elr if self.release >= (3, 8) else ''}")  # fmt: skip

    # -- messages ---------------------------------------------------------------------------------------------------

    def do_console_producer(self) -> None:
        """Run `kafka-console-producer.sh`. A missing topic is created."""
        name, properties = self.options.get("topic", ""), self.task.more.get("properties", {})
        topic = self.topics.setdefault(name, {"partitions": 1, "messages": []})
        topic["messages"].extend(_keyed(self.task.more["lines"], properties))
        self.save()

    def do_console_consumer(self) -> None:
        """Run `kafka-console-consumer.sh`, which reads from an offset. A group resumes at its committed offset."""
        name, group = self.options.get("topic", ""), self.options.get("group", "")
        messages, since = self.topics.get(name, {}).get("messages", []), self.task.more["since"]
        read = self.groups.get(group, {}).get(name)
        since = read if group and read is not None and self.task.more.get("first") else since
        found = messages[since:] if since >= 0 else []
        self.task.out = json.dumps({"messages": found, "end": len(messages)})
        if group and name in self.topics:
            most = self.task.more.get("most") or len(found)
            self.groups.setdefault(group, {})[name] = (
                min(len(messages), max(since, 0) + most) if since >= 0 else len(messages)
            )
            self.save()

    def do_get_offsets(self) -> None:
        """Run `kafka-get-offsets.sh`."""
        for name in [self.options["topic"]] if self.options.get("topic") else sorted(self.topics):
            counts = self.ends(self.topic(name))
            early = self.options.get("time") in ("-2", "earliest")
            self.say(*(f"{name}:{at}:{0 if early else count}" for at, count in enumerate(counts)))

    do_run_class = do_get_offsets

    def ends(self, topic: dict[str, Any], until: int | None = None) -> list[int]:
        """Return the message count of each partition. Keyed messages are placed by hash, and others round-robin."""
        counts = [0] * topic["partitions"]
        for at, message in enumerate(topic["messages"][:until]):
            place = int(hashlib.md5(message[0].encode()).hexdigest(), 16) if isinstance(message, list) else at
            counts[place % len(counts)] += 1
        return counts

    # -- groups -----------------------------------------------------------------------------------------------------

    def do_consumer_groups(self) -> None:
        """Run `kafka-consumer-groups.sh`."""
        options, names = self.options, sorted(self.groups)
        if "list" in options:
            self.say(*names)
            return
        wanted = names if "all-groups" in options else [options.get("group", "")]
        for group in wanted:
            if group not in self.groups:
                raise Failed(f"Error: Consumer group '{group}' does not exist.")
            if "delete" in options:
                del self.groups[group]
                self.say(f"Deletion of requested consumer groups ('{group}') was successful.")
                self.save()
            elif "reset-offsets" in options:
                self._reset(group)
            else:
                self._group(group)

    def _group(self, group: str) -> None:
        if "state" in self.options or "members" in self.options:
            self.say("", f"Consumer group '{group}' has no active members.")
            return
        self.say("", f"Consumer group '{group}' has no active members.", "")
        heads = (
            "GROUP",
            "TOPIC",
            "PARTITION",
            "CURRENT-OFFSET",
            "LOG-END-OFFSET",
            "LAG",
            "CONSUMER-ID",
            "HOST",
            "CLIENT-ID",
        )
        rows = [
            (group, name, at, read, end, end - read, "-", "-", "-")
            for name, until in sorted(self.groups[group].items()) if name in self.topics
            for at, (read, end) in enumerate(zip(self.ends(self.topics[name], until), self.ends(self.topics[name]),
                 strict=True))
        ]  # fmt: skip
        wide = [max(15, len(group)), max([15, *(len(row[1]) for row in rows)]), 10, 15, 15, 15, 15, 15, 9]
        self.say(
            *(
                " ".join(f"{cell:<{width}}" for cell, width in zip(row, wide, strict=True)).rstrip()
                for row in (heads, *rows)
            )
        )

    def _reset(self, group: str) -> None:
        """Reset a group's offsets for `--reset-offsets --to-earliest|--to-latest|--to-offset N --execute`."""
        options = self.options
        names = [options["topic"]] if options.get("topic") else [*self.groups[group]]
        self.say("", f"{'GROUP':<30} {'TOPIC':<30} {'PARTITION':<10} {'NEW-OFFSET':<15}")
        for name in names:
            whole = len(self.topic(name)["messages"])
            place = 0 if "to-earliest" in options else int(options.get("to-offset") or whole)
            self.say(
                *(
                    f"{group:<30} {name:<30} {at:<10} {read:<15}"
                    for at, read in enumerate(self.ends(self.topics[name], place))
                )
            )
            if "execute" in options:
                self.groups[group][name] = place
        self.save()

    # -- configurations and ACLs
    # ----------------------------------------------------------------------------------------

    def do_configs(self) -> None:
        """Run `kafka-configs.sh`."""
        options = self.options
        kind = options.get("entity-type", "topics" if "topic" in options else "brokers").removesuffix("s")
        name = options.get("entity-name") or options.get("topic") or options.get("broker", "")
        place = self.topic(name).setdefault("config", {}) if kind == "topic" and name else None
        place = (
            self.topics[name].setdefault("config", {})
            if place is not None
            else self.data.setdefault("configs", {}).setdefault(f"{kind} {name}", {})
        )
        if "alter" in options:
            place.update(
                part.partition("=")[::2] for part in re.split(r",(?=[\w.]+=)", options.get("add-config", "")) if part
            )
            for key in filter(None, options.get("delete-config", "").split(",")):
                place.pop(key, None)
            self.save()
            self.say(f"Completed updating config for {kind} {name}.")
            return
        self.say(f"{'All' if 'all' in options else 'Dynamic'} configs for {kind} {name} are:")
        shown = {**(USUAL if "all" in options and kind == "topic" else {}), **place}
        for key, value in shown.items():
            synonyms = [f"DYNAMIC_{kind.upper()}_CONFIG:{key}={value}"] if key in place else []
            synonyms += [f"DEFAULT_CONFIG:log.{key}={USUAL[key]}"] if key in USUAL else []
            self.say(f"  {key}={value} sensitive=false synonyms={{{', '.join(synonyms)}}}")

    def do_acls(self) -> None:
        """Run `kafka-acls.sh`, which fails if the broker has no authorizer."""
        if (
            "authorizer.class.name" not in str(self.task.site.env)
            and "KAFKA_AUTHORIZER_CLASS_NAME" not in self.task.site.env
        ):
            raise Failed(
                "Error while executing ACL command: org.apache.kafka.common.errors.SecurityDisabledException: "
                "No Authorizer is configured."
            )

    # -- the cluster ------------------------------------------------------------------------------------------------

    def do_metadata_quorum(self) -> None:
        """Run `kafka-metadata-quorum.sh describe` with `--status` or `--replication`."""
        last = 500 + self.data["version"] + (self.task.site.wall - self.task.site.started) // (500 * MILLISECOND)
        if "replication" in self.options:
            self.say("NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  ")
            now = self.task.site.wall // 1000
            self.say(*(f"{node}     \t{last}         \t0  \t{now}     \t{now}        "
                       f"\t{'Follower' if at else 'Leader'}  "
                       for at, node in enumerate(self.brokers)))  # fmt: skip
            return
        facts = {
            "ClusterId": self.task.site.env.get("CLUSTER_ID") or "5L6g3nShT-eMCtK--X86sw", "LeaderId": self.brokers[0],
            "LeaderEpoch": 1, "HighWatermark": last, "MaxFollowerLag": 0, "MaxFollowerLagTimeMs": 0,
            "CurrentVoters": f"[{','.join(map(str, self.brokers))}]", "CurrentObservers": "[]",
        }  # fmt: skip
        self.say(*(f"{name + ':':<24}{value}" for name, value in facts.items()))

    def do_cluster(self) -> None:
        """Run `kafka-cluster.sh cluster-id`."""
        self.say(f"Cluster ID: {self.task.site.env.get('CLUSTER_ID') or '5L6g3nShT-eMCtK--X86sw'}")

    def do_log_dirs(self) -> None:
        """Run `kafka-log-dirs.sh --describe`, which lists each broker's log directory and its partitions."""
        wanted = [name for name in self.options.get("topic-list", "").split(",") if name] or sorted(self.topics)
        asked = [int(each) for each in self.options.get("broker-list", "").split(",") if each.isdecimal()]
        brokers = []
        for node in asked or self.brokers:
            parts = []
            for name in (each for each in wanted if each in self.topics):
                topic = self.topics[name]
                held = len(json.dumps(topic.get("messages", []))) if topic.get("messages") else 0
                parts += [
                    {"partition": f"{name}-{at}", "size": 0 if at else held, "offsetLag": 0, "isFuture": False}
                    for at in range(topic["partitions"])
                    if node in self.replicas(topic, at)
                ]
            folder = "/tmp/kraft-combined-logs"
            brokers.append({"broker": node, "logDirs": [{"partitions": parts, "error": None, "logDir": folder}]})
        self.say("Querying brokers for log directories information",
                 f"Received log directory information from brokers {','.join(map(str, asked or self.brokers))}",
                 json.dumps({"version": 1, "brokers": brokers}, separators=(",", ":")))  # fmt: skip

    def do_leader_election(self) -> None:
        """Run `kafka-leader-election.sh`. The preferred replicas are always the leaders already."""
        self.say("Valid replica already elected for partitions ")

    def do_broker_api_versions(self) -> None:
        """Run `kafka-broker-api-versions.sh`."""
        for node in self.brokers:
            self.say(f"{self.task.site.hostname}:9092 (id: {node} rack: null isFenced: false) -> (",
                     "\tProduce(0): 0 to 13 [usable: 13],", "\tFetch(1): 4 to 18 [usable: 18]", ")")  # fmt: skip


def _keyed(lines: Argv, properties: dict[str, str]) -> list[Any]:
    """Convert input lines to messages: strings, or key-value pairs with `parse.key`. Raises Failed."""
    if properties.get("parse.key") != "true":
        return list(lines)
    separator = properties.get("key.separator", "\t")
    for number, line in enumerate(lines, 1):
        if separator not in line:
            raise Failed(f"org.apache.kafka.common.KafkaException: No key separator found on line number {number}: "
                         f"'{line}'")  # fmt: skip
    return [line.split(separator, 1) for line in lines]
