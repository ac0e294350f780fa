"""redis: replies as redis-cli 7.0 shows them for the same commands."""

import json
import shlex
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.redis.client import redis_cli
from k8slab.programs.plugins.apps.redis.command import redis_server
from tests.programs.runtime.sandbox import Sandbox

RECORDED = Path(__file__).with_name("redis.json")
UNLOCK = 'if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("del",KEYS[1]) else return 0 end'
TALK = (
    ("ping", "PONG"), ("set a 1", "OK"), ("get a", '"1"'), ("get nope", "(nil)"), ("incr a", "(integer) 2"),
    ("lpush l x y", "(integer) 2"), ("rpush l z", "(integer) 3"), ("lrange l 0 -1", '1) "y"\n2) "x"\n3) "z"'),
    ("lrange l -2 -1", '1) "x"\n2) "z"'), ("hset h a 1 b 2", "(integer) 2"),
    ("hgetall h", '1) "a"\n2) "1"\n3) "b"\n4) "2"'),
    ("get h", "(error) WRONGTYPE Operation against a key holding the wrong kind of value"),
    ("foo", "(error) ERR unknown command 'foo', with args beginning with: "),
    ("xinfo streams a", "(error) ERR unknown subcommand 'streams'. Try XINFO HELP."),
    ("set a", "(error) ERR wrong number of arguments for 'set' command"),
    ("config get maxmemory", '1) "maxmemory"\n2) "0"'), ("type l", "list"), ("smembers none", "(empty array)"),
    ("ttl a", "(integer) -1"), ("expire a 10", "(integer) 1"), ("ttl a", "(integer) 10"),
    ("config set maxmemory abc",
     "(error) ERR CONFIG SET failed (possibly related to argument 'maxmemory') - argument must be a memory value"),
    ("set a b EX abc", "(error) ERR value is not an integer or out of range"),
    ("role", '1) "master"\n2) (integer) 0\n3) (empty array)'), ("zadd z 1 a 2 b", "(integer) 2"),
    ("zrange z 0 -1 withscores", '1) "a"\n2) "1"\n3) "b"\n4) "2"'), ("mget a nope", '1) "2"\n2) (nil)'),
    ("select 99", "(error) ERR DB index is out of range"), ("dbsize", "(integer) 4"),
    ("set k 'hello \"world\"'", "OK"), ("get k", '"hello \\"world\\""'), ("setnx k 1", "(integer) 0"),
    ("del a k nope", "(integer) 2"), ("rename nope x", "(error) ERR no such key"), ("flushall", "OK"),
    ("keys *", "(empty array)"), ("config set maxmemory 2mb", "OK"),
    ("config get maxmemory", '1) "maxmemory"\n2) "2097152"'),
    ("eval \"return redis.call('set', KEYS[1], ARGV[1])\" 1 lock me", "OK"),
    (f"eval '{UNLOCK}' 1 lock me", "(integer) 1"), (f"eval '{UNLOCK}' 1 lock me", "(integer) 0"),
    ("eval 'return {KEYS[1], ARGV[1], 3, nil}' 1 a b", '1) "a"\n2) "b"\n3) (integer) 3'),
    ("script load 'return redis.call(\"incr\", KEYS[1])'", '"024f02195a7e52e1776d26af209f8a79d0470e0f"'),
    ("evalsha 024f02195a7e52e1776d26af209f8a79d0470e0f 1 n", "(integer) 1"),
    ("evalsha nope 0", "(error) NOSCRIPT No matching script. Please use EVAL."),
    ("eval 'return {KEYS[1], nil, 3}' 1 a", '1) "a"'),
    ("eval 'return 1' 2 a", "(error) ERR Number of keys can't be greater than number of args"),
)  # fmt: skip


def started(*argv, **options):
    box = Sandbox(**options)
    code, output = box.run(redis_server, "redis-server", *argv)
    assert code is None and "Ready to accept connections" in output
    return box


def test_replies_are_those_of_redis():
    box = started()
    for line, reply in TALK:
        assert box.run(redis_cli, "redis-cli", "--no-raw", *shlex.split(line)) == (0, reply + "\n"), line


def test_a_user_may_do_what_the_rules_say():
    box = started()
    box.run(redis_cli, "redis-cli", *shlex.split("acl setuser app on >pw ~cache:* -@all +@read +set -keys"))
    for line, reply in (
        ("set cache:a 1", "OK"), ("get cache:a", "1"), ("get other", "NOPERM No permissions to access a key"),
        ("keys *", "NOPERM User app has no permissions to run the 'keys' command"),
        ("del cache:a", "NOPERM User app has no permissions to run the 'del' command"),
    ):  # fmt: skip
        said = box.run(redis_cli, "redis-cli", "--user", "app", "--pass", "pw", "--no-auth-warning", *shlex.split(line))
        assert said[1].strip() == reply, line


def test_without_a_terminal_replies_are_bare():
    box = started()
    box.run(redis_cli, "redis-cli", "rpush", "l", "a", "b")
    assert box.run(redis_cli, "redis-cli", "lrange", "l", "0", "-1") == (0, "a\nb\n")
    assert box.run(redis_cli, "redis-cli", stdin="llen l\nget x\n") == (0, "2\n\n")


def test_it_reads_a_file_and_options():
    box = started(
        "/conf/redis.conf",
        "--requirepass",
        "s3",
        files={"/conf/redis.conf": "maxmemory 2mb\nmaxmemory-policy allkeys-lru"},
    )
    assert box.run(redis_cli, "redis-cli", "get", "x") == (0, "NOAUTH Authentication required.\n\n")
    got = box.run(redis_cli, "redis-cli", "-a", "s3", "--no-auth-warning", "config", "get", "maxmemory*")[1].split()
    assert dict(zip(got[::2], got[1::2], strict=True))["maxmemory-policy"] == "allkeys-lru"


@pytest.mark.parametrize(
    ("text", "complaint"),
    (
        ("foo bar", "at line 1\n>>> 'foo bar'\nBad directive or wrong number of arguments\n"),
        ("# fine\nmaxmemory lots", "at line 2\n>>> 'maxmemory lots'\nargument must be a memory value\n"),
    ),
)
def test_a_wrong_file_stops_it(text, complaint):
    code, output = Sandbox({"/redis.conf": text}).run(redis_server, "redis-server", "/redis.conf")
    assert code == 1 and output.endswith(complaint)


def test_nobody_there():
    refused = "Could not connect to Redis at 127.0.0.1:6379: Connection refused\n"
    assert Sandbox().run(redis_cli, "redis-cli", "ping") == (1, refused)


def test_commands_are_answered_as_recorded():
    """One after another on the same server, with the answers of redis 7.0 to the same ones."""
    box = Sandbox(env={"REDIS_VERSION": "7.0.15"})
    box.run(redis_server, "redis-server")
    for words, stdin, answer in json.loads(RECORDED.read_text(encoding="utf-8")):
        said = box.run(redis_cli, "redis-cli", *words, stdin=stdin)
        assert answer is None or said == tuple(answer), words  # None: it tells the time


def test_a_cluster_grows_and_its_keys_move_along():
    lab = Lab(workers=1, worker={"cpu": "8", "memory": "16Gi"})
    for at in range(4):
        lab.kubectl(f"run r{at} --image=redis:7.0 -- redis-server --cluster-enabled yes", echo=False)
    lab.run("30s")
    places = [f"{lab.get(f'pod/r{at}').status.podIP}:6379" for at in range(4)]

    def cli(order):
        reply = lab.kubectl(f"exec r0 -- redis-cli {order}", echo=False)
        assert reply.exit_code == 0, reply.stderr
        return reply.stdout

    cli(f"--cluster create {' '.join(places[:3])} --cluster-yes")
    for key in range(30):
        cli(f"-c set k{key} {key}")
    assert cli(f"--cluster add-node {places[3]} {places[0]}").endswith("[OK] New node added correctly.\n")
    cli(f"--cluster rebalance {places[0]} --cluster-use-empty-masters")
    told = cli(f"--cluster info {places[0]}")
    assert told.count("| 4096 slots | 0 slaves.") == 4 and "[OK] 30 keys in 4 masters." in told
    assert "slots:[0-1364],[5461-6826],[10923-12287] (4096 slots) master" in cli(f"--cluster check {places[0]}")
    assert [cli(f"-c get k{key}") for key in range(30)] == [f"{key}\n" for key in range(30)]
    refused = lab.kubectl(f"exec r0 -- redis-cli --cluster del-node {places[0]} {cli('cluster myid')}", echo=False)
    assert "is not empty! Reshard data away and try again." in refused.stdout
