"""The challenge of lesson 3: a second container that shows the first one's log file."""

from k8slab.course import check


@check(
    "kubectl logs app -c log shows the lines as they come",
    answers=("manifest",),
    hint="The two containers have their own files. What can they share?\n"
    "An emptyDir volume, mounted at /var/log in both; the second container follows the file with tail.\n"
    "command: [sh, -c, 'tail -n +1 -F /var/log/app.log'], with the volume in volumeMounts of both containers.",
)
def shows_the_log(case):
    lab = case.applied(workers=1)
    lab.run("1m")
    names = [one.name for one in lab.get("pod/app").spec.containers]
    case.expect("log" in names, f"its containers are called {', '.join(names)}; one should be called log")
    lines = str(lab.kubectl("logs app -c log", echo=False)).split("\n")
    case.expect("order 1" in lines, "the first line, order 1, is not in its log")
    lab.run("30s")
    later = str(lab.kubectl("logs app -c log", echo=False)).split("\n")
    case.expect(len(later) > len(lines), "half a minute later there are no new lines")
