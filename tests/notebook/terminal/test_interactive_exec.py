"""`kubectl exec -it` and `run -it`: a prompt for whoever can type, a word for whoever cannot."""

import re

import pytest

from k8slab import Lab

CLIENTS = """
apiVersion: v1
kind: Pod
metadata: {name: data, labels: {app: data}}
spec:
  containers:
  - {name: mysql, image: "mysql:8.0", env: [{name: MYSQL_ROOT_PASSWORD, value: pw}]}
  - {name: postgres, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: pw}]}
  - {name: cassandra, image: "cassandra:4.1"}
  - {name: mongo, image: "mongo:7.0", args: [--replSet, rs0]}
"""


PRIMARY = "rs0 [direct: primary] test> "


class Typist:
    """Types lines one after another, and keeps the screen."""

    def __init__(self, *lines):
        self.lines, self.screen, self.prompts = list(lines), "", []

    def show(self, text):
        self.screen += text

    def read(self, prompt):
        self.prompts.append(prompt)
        line = self.lines.pop(0) if self.lines else EOFError
        if line in (EOFError, KeyboardInterrupt):
            raise line
        return line


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=1)
    made.kubectl("run web --image=nginx", echo=False)
    made.kubectl("run redis --image=redis", echo=False)
    made.apply(CLIENTS, echo=False)
    made.kubectl("expose pod data --port=5432", echo=False)
    made.kubectl("run client --image=postgres:16 -- sleep 1d", echo=False)
    made.run("1m")
    return made


def typed(lab, command, *lines):
    lab.keyboard = typist = Typist(*lines)
    try:
        output = lab.kubectl(command, echo=False)
    finally:
        lab.keyboard = None
    return typist, output


def test_a_shell_gives_a_prompt(lab):
    before = lab.clock.now
    typist, output = typed(lab, "exec -it web -- sh", "echo hi; sleep 3", "cd /etc", "pwd", "exit 4")
    assert typist.screen == "hi\n/etc\n"
    assert len(typist.prompts) == 4 and all(prompt.endswith("# ") for prompt in typist.prompts)
    assert (output.exit_code, output.stderr) == (4, "command terminated with exit code 4\n")
    assert 3 <= (lab.clock.now - before) / 1e6 < 5


def test_clients_have_prompts_of_their_own(lab):
    typist, output = typed(lab, "exec -it redis -- redis-cli", "set a 5", "get a", "exit")
    assert typist.screen == 'OK\n"5"\n' and output.exit_code == 0
    assert typist.prompts == ["127.0.0.1:6379> "] * 3


def test_connections_go_on_until_somebody_ends_them(lab):
    lab.kubectl("run cache --image=memcached:1.6 --port=11211 --expose", echo=False)
    lab.run("10s")
    lines = ("telnet cache 11211", "set k 0 0 5", "hello", "get k", "quit", "echo back")
    typist, _ = typed(lab, "run tool -it --rm --restart=Never --image=busybox -- sh", *lines)
    said = "Connected to cache\nSTORED\nVALUE k 0 5\nhello\nEND\nConnection closed by foreign host\nback\n"
    assert said in typist.screen.replace("\r", "")


@pytest.mark.parametrize(
    ("client", "lines", "prompts", "said"),
    [
        ("mysql -- mysql -uroot -ppw", ["select 1,", "2;"], ["mysql> ", "    -> ", "mysql> "], "| 1 | 2 |"),
        ("postgres -- psql -U postgres", ["select (1", "+ 1)", ";"],
         ["postgres=# ", "postgres(# ", "postgres-# ", "postgres=# "], "        2\n"),
        ("cassandra -- cqlsh", ["select key", "from system.local;", "describe keyspaces"],
         ["cqlsh> ", "   ... ", "cqlsh> ", "cqlsh> "], "local\n"),
        ("mongo -- mongosh", ["rs.initiate({_id: 'rs0',", "members: [{_id: 0, host: 'localhost:27017'}]})",
                              "db.c.insertOne({", "a: 1", "}).acknowledged"],
         ["test> ", "... ", PRIMARY, "... ", "... ", PRIMARY], "true\n"),
    ],
)  # fmt: skip
def test_statements_go_on_over_several_lines(lab, client, lines, prompts, said):
    typist, output = typed(lab, f"exec -it data -c {client}", *lines)
    assert typist.prompts == prompts and said in typist.screen and output.exit_code == 0


def test_rows_are_copied_from_files_and_into_them(lab):
    run = "exec data -c cassandra -- "
    lab.kubectl(run + "sh -c 'printf \"id,name\\n1,a\\n2,b c\\n\" > /tmp/in.csv'", echo=False)
    made = "create keyspace k with replication = {'class': 'SimpleStrategy', 'replication_factor': 1}; "
    lab.kubectl([*run.split(), "cqlsh", "-e", made + "create table k.t (id int primary key, name text)"], echo=False)
    for statement in ("COPY k.t (id, name) FROM '/tmp/in.csv' WITH HEADER = TRUE", "copy k.t to '/tmp/out.csv'"):
        assert "2 rows" in lab.kubectl([*run.split(), "cqlsh", "-e", statement], echo=False).stdout
    assert lab.kubectl(run + "cat /tmp/out.csv", echo=False).text == "1,a\n2,b c\n"
    assert "Cassandra version: 4.1" in lab.kubectl(run + "cat /var/log/cassandra/system.log", echo=False).text


def test_interrupts_and_the_end_of_input_reach_the_shell(lab):
    typist, output = typed(lab, "exec -it web -- sh", KeyboardInterrupt, "echo on")
    assert "on\n" in typist.screen and output.exit_code == 0


def test_a_new_pod_gives_a_prompt_and_goes(lab):
    typist, output = typed(lab, "run tmp --rm -it --image=busybox --restart=Never -- sh", "hostname", "exit")
    assert "tmp\n" in typist.screen and 'pod "tmp" deleted' in output.stdout


def test_where_nobody_can_type_it_says_what_to_do(lab):
    output = lab.kubectl("exec -it web -- sh", echo=False)
    assert "interactive input is not available here" in output.stderr and output.exit_code == 0
    assert lab.kubectl("exec -it web -- hostname", echo=False).text == "web\n"


@pytest.mark.parametrize(
    ("command", "said"),
    [
        ("redis -- redis-cli config get appendonly", '1) "appendonly"\n2) "no"\n'),
        ("data -c mysql -- mysql -uroot -ppw -Ne 'select 5'", "+---+\n| 5 |\n+---+\n"),
        ("web -- ls /etc/nginx/conf.d /usr/share/nginx", "default.conf\n"),
        ("web -- sh -c 'read line; echo no $line'", "no\n"),
        ("web -- tail -f /dev/null", ""),
    ],
)
def test_commands_write_as_to_a_terminal_also_where_nobody_types(lab, command, said):
    output = lab.kubectl(f"exec -it {command}", echo=False)
    assert said in output.stdout and "\r" not in output.stdout


@pytest.mark.parametrize(
    ("client", "lines", "said"),
    [
        ("psql -h data -U postgres -tc 'select 1'", ["pw"], "Password for user postgres: \n        1"),
        ("psql -w -h data -U postgres -tc 'select 1'", [], "fe_sendauth: no password supplied"),
        ("psql 'host=data user=postgres sslmode=require'", [], "server does not support SSL, but SSL was required"),
        ("psql -W -h data -U postgres -tc 'select 1'", ["pw"], "^Password: \n        1"),
        ("pg_isready -h data", [], "^data:5432 - accepting connections"),
    ],
)
def test_a_server_elsewhere_wants_a_password(lab, client, lines, said):
    typist, output = typed(lab, f"exec -it client -- {client}", *lines)
    assert re.search(said, "".join(typist.prompts) + (typist.screen or output))


@pytest.mark.parametrize(
    ("line", "shown", "returned"),
    [
        ("exec -it $(kubectl get pod web -o name) -- sh", "web\n", ""),
        ("get pod web -o name; kubectl exec -it web -- sh; echo over", "pod/web\nweb\n", "over\n"),
        ("exec -it web -- sh | grep -v '#'", "", "web\n"),
        ("exec -it web -- sh > typed.txt; cat typed.txt", "", "# \nweb\n# \n"),
    ],
)
def test_a_line_for_a_shell_can_be_typed_into_too(lab, line, shown, returned):
    typist, output = typed(lab, line, "hostname", "exit")
    assert typist.lines == []
    assert (typist.screen, output.stdout) == (shown, returned)


def test_whoever_starts_a_pod_to_type_is_told_to_press_enter(lab):
    for quiet, told in (("", "try pressing enter.\n"), ("--quiet", "")):
        typist, _ = typed(lab, f"run asked{quiet} --image=busybox --rm -it --restart=Never {quiet} -- sh", "exit")
        assert ("pressing enter" in typist.screen) == bool(told)


def test_a_password_is_typed_wherever_input_and_output_go(lab):
    lines = "echo 'select 5;' > /a", "mysql -uroot -p -N < /a > /b", "pw", "mysqldump -uroot -p mysql > /c", "pw"
    typist, _ = typed(lab, "exec -it data -c mysql -- sh", *lines, "cat /b", "head -n 1 /c | cut -c 1-13", "exit")
    assert typist.prompts.count("Enter password: ") == 2
    assert typist.screen.split() == ["5", "--", "MySQL", "dump"]


def test_a_program_that_never_reads_is_interrupted_when_the_typing_ends(lab):
    lab = lab.fork()
    lab.keyboard = Typist()
    assert lab.kubectl("exec -it web -- sh -c 'while sleep 60; do date; done'", echo=False).exit_code == 130


def test_an_archive_goes_out_of_a_pod_and_back_in(lab, tmp_path, monkeypatch):
    lab = lab.fork()
    monkeypatch.chdir(tmp_path)
    lab.kubectl("exec web -- sh -c 'echo kept | gzip > /tmp/a.gz'", echo=False)
    lab.kubectl("cp web:/tmp/a.gz a.gz", echo=False)
    assert lab.kubectl("cp a.gz web:/tmp/b.gz", echo=False).stderr == ""
    assert lab.kubectl("exec web -- zcat /tmp/b.gz", echo=False).stdout == "kept\n"
