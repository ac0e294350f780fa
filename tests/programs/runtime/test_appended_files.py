"""Files that scripts append to: what they said at each moment is known, and takes no more room than the text."""

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.appended_files import Version, added, whole
from k8slab.programs.shell import Shell, parse

LOOP = "i=0; while [ $i -lt 1000 ]; do echo line number $i >> /log; i=$((i+1)); sleep 1; done"
WRITER = f"""
apiVersion: v1
kind: Pod
metadata: {{name: counter}}
spec:
  containers:
  - {{name: writer, image: busybox, args: [sh, -c, '{LOOP.replace("/log", "/shared/log")}; sleep 9999'],
     volumeMounts: [{{name: shared, mountPath: /shared}}]}}
  - {{name: reader, image: busybox, args: [sh, -c, 'tail -n+1 -F /shared/log'],
     volumeMounts: [{{name: shared, mountPath: /shared}}]}}
  volumes: [{{name: shared, emptyDir: {{}}}}]
"""


def text(lines):
    return "".join(f"line number {number}\n" for number in range(lines))


def test_all_versions_share_one_text():
    written = [
        value for _, kind, path, value in Shell({}, {}, 3600 * SECOND).run(parse(LOOP)).effects if path == "/log"
    ]
    assert [whole(each) for each in written] == [text(lines) for lines in range(1001)]
    grown = [each for each in written if type(each) is Version]
    assert len(grown) > 700
    assert len({id(each.held) for each in grown}) == 1


def test_a_text_that_is_written_anew_leaves_older_versions_as_they_were():
    first = Version(["one\n"], 4)
    second = first.then("one\ntwo\n")
    other = second.then("three\n")
    assert [str(each) for each in (first, second, other)] == ["one\n", "one\ntwo\n", "three\n"]
    assert (added(first, second), added(second, other), added("", first)) == ("two\n", "three\n", "one\n")
    assert (first == Version(["one\nand more"], 4), first == second, first == "one\n") == (True, False, True)


def test_a_sidecar_follows_a_file_that_grows():
    lab = Lab(workers=1)
    lab.apply(WRITER.replace("-lt 1000", "-lt 200"), echo=False)
    lab.run("4m")
    assert lab.kubectl("logs counter -c reader", echo=False).text == text(200)
    assert lab.kubectl("exec counter -c reader -- wc -l /shared/log", echo=False).text == "200 /shared/log\n"
    assert lab.kubectl("exec counter -c writer -- tail -n1 /shared/log", echo=False).text == "line number 199\n"
