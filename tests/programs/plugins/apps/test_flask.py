"""Small applications in Python with the packages that `pip` installs."""

import json

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.packages import pip
from k8slab.programs.plugins.apps.redis.server import Redis
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from tests.programs.runtime.sandbox import Sandbox

APP = """
from flask import Flask, request, jsonify, abort
import socket
app = Flask(__name__)
visits = 0
items = []

@app.route('/')
def hello():
    global visits
    visits += 1
    return f'Hello from {socket.gethostname()}: {visits}'

@app.route('/items', methods=['GET', 'POST'])
def all_items():
    if request.method == 'POST':
        items.append(request.get_json())
        return jsonify(items), 201
    return {'count': len(items), 'q': request.args.get('q')}

@app.route('/items/<int:number>')
def one(number):
    if number >= len(items):
        abort(404)
    return jsonify(items[number])

if __name__ == '__main__':
    app.run(host='0.0.0.0', port=5000)
"""


@pytest.fixture
def box():
    box = Sandbox(files={"/app.py": APP})
    code, said = box.run(python, "python", "/app.py")
    assert code == 1 and said.endswith("ModuleNotFoundError: No module named 'flask'\n")
    code, said = box.run(pip, "pip", "install", "flask")
    assert code == 0 and "\nSuccessfully installed " in said
    code, said = box.run(python, "python", "/app.py")
    assert code is None and " * Serving Flask app 'app'\n" in said and " * Running on http://127.0.0.1:5000\n" in said
    return box


def test_views_answer_and_remember(box):
    assert [box.request(HTTPRequest(port=5000)).body for _ in range(2)] == [
        "Hello from web-1: 1",
        "Hello from web-1: 2",
    ]
    sent = box.request(HTTPRequest("/items", "POST", (("Content-Type", "application/json"),), '{"a": 1}', port=5000))
    assert (sent.status, sent.body) == (201, '[{"a":1}]\n')
    assert box.request(HTTPRequest("/items?q=x", port=5000)).body == '{"count":1,"q":"x"}\n'
    assert box.request(HTTPRequest("/items/0", port=5000)).body == '{"a":1}\n'


def test_what_is_not_there_is_refused_and_logged(box):
    answer = box.request(HTTPRequest("/items/7", port=5000))
    assert answer.status == 404 and "<title>404 Not Found</title>" in answer.body
    assert answer.log == ('127.0.0.1 - - [18/Dec/2026 02:55:53] "GET /items/7 HTTP/1.1" 404 -',)
    assert box.request(HTTPRequest("/", "POST", port=5000)).status == 405


def test_a_counter_in_redis(box):
    def world(query):
        answer = Redis().answer(query.request, site(box)) if isinstance(query, queries.Exchange) else ""
        box.keep(answer.files if isinstance(answer, Answer) else ())
        return answer

    assert box.run(pip, "pip", "install", "redis==5.0.1")[0] == 0
    script = (
        "import redis; r = redis.Redis(host='redis', port=6379); r.incr('hits'); print(r.incr('hits'), r.get('hits'))"
    )
    box.world = world
    assert box.run(python, "python", "-c", script) == (0, "2 b'2'\n")


def site(box):
    from k8slab.programs.runtime.exchange import Site

    return Site(box.env, box.files)


def test_gunicorn_serves_once_it_is_installed():
    lab = Lab()
    code = "from flask import Flask\\napp = Flask(__name__)\\n@app.route('/')\\ndef hi():\\n    return 'hi'\\n"
    lab.apply(f"""
apiVersion: v1
kind: ConfigMap
metadata: {{name: code}}
data: {{app.py: "{code}"}}
---
apiVersion: v1
kind: Pod
metadata: {{name: web}}
spec:
  containers:
  - name: c
    image: python:3.11-slim
    workingDir: /src
    command: [sh, -c, "pip install flask gunicorn && gunicorn -w 2 -b 0.0.0.0:5001 app:app"]
    readinessProbe: {{httpGet: {{port: 5001}}}}
    volumeMounts: [{{name: code, mountPath: /src}}]
  volumes: [{{name: code, configMap: {{name: code}}}}]
""")
    assert lab.run_until_ready("1m")
    assert "Listening at: http://0.0.0.0:5001" in lab.kubectl("logs web", echo=False).text


APPLICATION = """
import json, logging, os
from flask import Flask, Response, g, jsonify, render_template_string, request

class Lines(logging.Formatter):
    def format(self, record):
        return json.dumps({"level": record.levelname, "said": record.getMessage(), "who": getattr(record, "who", "")})

handler = logging.StreamHandler()
handler.setFormatter(Lines())
logging.root.handlers = [handler]
logging.root.setLevel(logging.INFO)
app = Flask(__name__)
app.debug = False
random = os.open("/dev/urandom", os.O_RDONLY)

@app.before_request
def begin():
    g.who = request.args.get("who", "nobody")

@app.after_request
def end(response):
    response.headers["X-Who"] = g.who
    return response

@app.errorhandler(404)
def missing(error):
    return jsonify(error="none"), 404

@app.route("/")
def index():
    logging.getLogger("app").info("asked", extra={"who": g.who})
    page = "{% for n, v in rows %}<li>{{ loop.index }} {{ n|upper }}={{ v.a }}</li>{% endfor %}{% if no %}x{% else %}{{ t }}{% endif %}"
    return render_template_string(page, rows=[("p", {"a": 1}), ("q", {"a": 2})], no=[], t="<b>")

@app.route("/<int:size>")
def some(size):
    return Response(os.read(random, size), content_type="application/octet-stream")

app.run(host="0.0.0.0", port=9000)
"""  # noqa: E501
OTHERS = f"""
apiVersion: v1
kind: ConfigMap
metadata: {{name: code}}
data:
  app.py: |{APPLICATION.replace(chr(10), chr(10) + "    ")}
  odd.py: "import tensorflow\\nfrom flask import Flask\\napp = Flask('odd')\\napp.run(port=5000)"
"""
POD = """
---
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  containers:
  - {name: c, image: "acme/shop:1.4", command: [python, %s], workingDir: /srv, ports: [{containerPort: %d}],
     securityContext: {runAsNonRoot: true},
     volumeMounts: [{name: code, mountPath: /srv}]}
  volumes: [{name: code, configMap: {name: code}}]
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.apply(OTHERS + POD % ("web", "app.py", 9000) + POD % ("odd", "odd.py", 5000), echo=False)
    lab.run("40s")
    return lab


@pytest.mark.parametrize(
    ("command", "said"),
    [
        ("exec web -- curl -si localhost:9000?who=ann", "X-Who: ann"),
        ("exec web -- curl -s localhost:9000", "<li>1 P=1</li><li>2 Q=2</li>&lt;b&gt;"),
        ("exec web -- curl -s localhost:9000/none", '{"error":"none"}'),
        ("exec web -- curl -so /dev/null -w %{size_download} localhost:9000/32", "32"),
        ("logs web", '{"level": "INFO", "said": "asked", "who": "ann"}'),
        (
            "logs odd",
            "Python: the package tensorflow (line 1), so a placeholder server runs instead of the script",
        ),
        ("exec odd -- curl -so /dev/null -w %{http_code} localhost:5000", "200"),
    ],
)
def test_scripts_run_in_whatever_image_names_their_language(lab, command, said):
    if command == "logs web":
        lab.kubectl("exec web -- curl -s localhost:9000?who=ann", echo=False)
    assert said in lab.kubectl(command, echo=False).stdout


def test_redis_has_its_other_commands(box):
    sent = []

    def world(query):
        argv = json.loads(query.request.body)["argv"]
        sent.append(" ".join(argv))
        return Answer(200, json.dumps({"brpop": ["q", "1"], "zrangebyscore": ["a", "1.5"]}.get(argv[0], 1)))

    box.run(pip, "pip", "install", "redis")
    script = (
        "import redis; r = redis.from_url('redis://h:1/0', decode_responses=True); print(r.brpop('q'), "
        "r.zrangebyscore('z', 0, 9, start=0, num=5, withscores=True), r.incr('n', 3), r.hincrby('h', 'f'))\n"
        "with r.pipeline() as p:\n    print(p.set('a', 1, ex=5).zadd('z', {'m': 2}).execute())"
    )
    box.world = world
    assert box.run(python, "python", "-c", script) == (0, "('q', '1') [('a', 1.5)] 1 1\n[1, 1]\n")
    words = ["brpop q 0", "zrangebyscore z 0 9 withscores limit 0 5", "incrby n 3", "hincrby h f 1", "set a 1 ex 5"]
    assert sent == [*words, "zadd z 2 m"]


SITE = {
    "/usr/local/lib/python3/site-packages/flask/__init__.py": "",
    "/srv/static/s.css": "body{}",
    "/srv/templates/i.html": "{{ url_for('static', filename='s.css') }} {{ url_for('shop.item', name='a b', q=1) }}",
    "/srv/app.py": """
from flask import Blueprint, Flask, render_template, request, url_for
app, shop = Flask(__name__), Blueprint('shop', __name__, url_prefix='/shop')
@shop.before_request
def guard():
    return ('closed', 403) if 'closed' in request.args else None
@shop.route('/')
def index():
    return url_for('.item', name='hat')
@shop.route('/<name>')
def item(name):
    return name
@shop.route('/cart')
def cart():
    return 'empty'
@app.route('/')
def home():
    return render_template('i.html')
@app.route('/broken')
def broken():
    return url_for('item', name='hat')
app.register_blueprint(shop)
app.run(port=80)
""",
}


@pytest.mark.parametrize(
    ("path", "status", "body"),
    [
        ("/?closed=1", 200, "/static/s.css /shop/a%20b?q=1"),
        ("/static/s.css", 200, "body{}"),
        ("/static/../app.py", 404, "Not Found"),
        ("/shop/", 200, "/shop/hat"),
        ("/shop?a=1", 308, "/shop/?a=1"),
        ("/shop/cart", 200, "empty"),
        ("/shop/hat?closed=1", 403, "closed"),
        ("/broken", 500, "Internal Server Error"),
    ],
)
def test_urls_and_static_files_follow_the_quickstart(path, status, body):
    box = Sandbox(SITE)
    assert box.run(python, "python", "/srv/app.py")[0] is None
    answer = box.request(HTTPRequest(path))
    assert answer.status == status and body in answer.body
    assert answer.header("Content-Type").startswith("text/css") == (body == "body{}")
    assert ("BuildError: Could not build url for endpoint 'item'" in "".join(answer.log)) == (status == 500)
