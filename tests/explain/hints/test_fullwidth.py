"""Full-width punctuation is named with its line and its replacement, and Chinese text is left alone."""

from __future__ import annotations

import re

import pytest

from k8slab import Lab
from k8slab.explain.hints.fullwidth import in_script, in_yaml, report
from k8slab.notebook.terminal.interactive.pager import Pager
from tests.kernel.test_kernel import shell  # noqa: F401
from tests.notebook.terminal.terminal_user import User

# ruff: noqa: F811

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: web
    image: nginx:1.27
    command: ["sleep", "60"]
"""
CHINESE = """\
# 注意：这是“配置”，请勿删除。
apiVersion: v1
kind: ConfigMap
metadata:
  name: menu  # 名称：菜单
  annotations:
    note: The team’s “best” menu
data:
  greeting: 你好，世界：“欢迎”！
  quote: “你好”
  title: 【重要】Pod（容器组）／节点　说明
  separator: ，
  quoted: "a，b"
  long: "第一行，
    Pod：第二行"
  page: |
    title：menu
    　　a，b
  folded: 第一行
    Pod：第二行
"""


def characters(mistakes):
    return "".join(one.character for one in mistakes)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (CHINESE, ""),
        ("args:\n- Pod：最小单元\n- 注意：你好", ""),
        ('args: ["你好，世界", 再见，朋友]  # a，b', ""),
        ("\u3000name: web", "\u3000"),
        ("name:\u3000web", "\u3000"),
        ("name: web\u3000# 名称", "\u3000"),
        ("－ name： web", "－："),
        ("- name: web\n  image：nginx", "："),
        ("a: |\n  text\nb：1", "："),
        ("－－－\n＃ 注释", "－＃"),
        ("replicas: ３", "３"),
        ("image: nginx：1。27", "：。"),
        ("value: ‘a b’", "‘’"),
        ("value: “注意: 你好”", "“”"),
        ('value: "你好”', "”"),
        ("args: [“echo”，“你好”]", "“”，“”"),
        ('args: 【"a", "b"】', "【】"),
        ('{\n  "kind"："Pod"，\n  "a": "你好，世界"\n}', "：，"),
        ("script: ｜", "｜"),
    ],
)
def test_mistakes_in_yaml(text, expected):
    assert characters(in_yaml(text)) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("kubectl annotate pod web note=你好，世界 a='b，c' b=“你好”  # a，b", ""),
        ("echo Pod： “你好 世界”; echo it’s", ""),
        ("cat <<EOF > a.txt\na，b\nEOF", ""),
        ('echo "第一行，\nb，c"', ""),
        ("""kubectl patch cm a -p '{"data":{"a":"你好，世界"}}'""", ""),
        ("kubectl get pods －n kube-system ｜ grep dns", "－｜"),
        ("kubectl get pods，services -l 'app＝web'", "，＝"),
        ("kubectl label pod／web a＝你好", "／＝"),
        ("kubectl annotate pod web note=“你好 世界”", "“”"),
        ("""kubectl patch deploy web -p '{“spec”:{"replicas"：3}}'""", "“”："),
        ('echo "hello”', "”"),
        ("echo\u3000你好", "\u3000"),
        ("echo 你好 | grep －v a", "－"),
    ],
)
def test_mistakes_in_commands(text, expected):
    assert characters(in_script(text)) == expected


def test_a_long_report_is_cut():
    lines = report(in_yaml("a：1\n" * 10)).splitlines()
    assert len(lines) == 8 and lines[6] == "There are 4 more of them."


def test_cells(shell, capsys):
    shell.run_cell("from k8slab import Lab\nlab = Lab(workers=1)").raise_error()

    def run(text):
        capsys.readouterr()
        shell.run_cell(text).raise_error()
        return re.sub(r"Out\[\d+\]: ", "", "".join(capsys.readouterr()))

    colon = "： is a full-width character. Type : instead."
    space = "there is a full-width space (U+3000). Type a normal space instead."
    assert run(POD.replace("kind: ", "kind：")).startswith(f"error: line 2, column 5: {colon}\nSwitch your input")
    for text, expected in [
        (POD.replace(": ", "："), f"error: line 1, column 11: {colon}"),
        (POD.replace("apiVersion: ", "apiVersion:\u3000"), f"line 1, column 12: {space}"),
        ("%%apply\n" + POD.replace("  name", "\u3000name"), f"line 5, column 1: {space}"),
        (POD.replace(", ", "，"), "line 9, column 22: ， is a full-width character. Type , instead."),
        (POD.replace("name: web\nspec", 'name: "a－b"\nspec'), "line 4, column 11: － is"),
        (POD.replace("nginx:", "nginx："), f"Hint: line 8, column 17: {colon}"),
        (CHINESE.replace("quote: ", "quote："), f"line 10, column 8: {colon}"),
        ("kubectl\u3000get\u3000pods", f"line 1, column 8: {space}"),
        ("\u3000kubectl get pods", f"line 1, column 1: {space}"),
        ("kubectl －n default get pods", "line 1, column 9: － is a full-width character. Type - instead."),
        ("x = '你好，'\nkubectl get pods \\\n  -l app＝web", "line 3, column 9: ＝ is"),
        ("systemctl\u3000status kubelet", f"line 1, column 10: {space}"),
        ("%%node worker-1\nls ／etc", "line 2, column 4: ／ is"),
        (f"kubectl apply -f - <<EOF\n{POD.replace('kind: ', 'kind：')}EOF", f"line 3, column 5: {colon}"),
    ]:
        printed = run(text)
        assert expected in printed and printed.count("Switch your input") == 1, text
    assert run(CHINESE) == "configmap/menu created\n"
    assert "full-width" not in run(CHINESE.replace("kind: ConfigMap", "kind: Configmap"))
    assert run("print('a，b')  # kubectl －A") == "a，b\n"
    shell.run_cell("lab.run（1)")
    assert "line 1, column 8: （ is a full-width character. Type ( instead." in capsys.readouterr().err


def test_the_terminal():
    user = User(Lab(workers=1))
    printed = user.type("kubectl get pods －A")
    assert printed.index("NotFound") < printed.index("line 1, column 18: － is a full-width character. Type - instead.")
    assert user.last.prompt.endswith("# ")
    assert 'Type " instead' in user.type('echo "hello”') and user.last.prompt == "> "
    user.interrupt()
    assert "full-width" not in user.type(f"cat > pod.yaml <<EOF\n{POD.replace('image: ', 'image：')}EOF")
    assert "pod.yaml: line 8, column 10: ： is" in user.type("kubectl apply -f pod.yaml")
    assert "STDIN: line 8, column 10: ： is" in user.type("cat pod.yaml | kubectl apply -f - 2> errors")
    assert "full-width" not in user.type("cat errors")
    printed = user.type(f"kubectl apply -f - <<EOF\n{CHINESE}EOF")
    assert "configmap/menu created" in printed and "full-width" not in printed


def test_the_pager_wraps_double_width_characters():
    assert "a你好世界\n再见\n" in Pager("a.txt", "a你好世界再见", (5, 10)).draw()
