"""`node`: the output and exit code of the real one, which runs the same scripts where it is installed."""

import re
import shutil
import subprocess

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.javascript.node import node
from k8slab.programs.plugins.apps.javascript.npm import npm
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.identity import Identity
from tests.programs.runtime.sandbox import WALL, Sandbox

SCRIPTS = (
    "console.log('hi', 1 + 1, 4 / 2, true, null, undefined, [1, 'a'], {a: 1, b: {c: [1, 2, {d: {e: 1}}]}})",
    "console.log(`I am ${process.env.NAME}`); process.exit(3)",
    "for (let i = 0; i < 3; i++) { console.log(i) }",
    "const f = (a, b = 2, ...c) => a + b + c.length; console.log(f(1), f(1, 1, 1, 1))",
    "class A { constructor(n) { this.n = n } get double() { return this.n * 2 } hi() { return `hi ${this.n}` }"
    " static make() { return new A(5) } } class B extends A { constructor() { super(3); this.z = 1 }"
    " hi() { return super.hi() + '!' } } const b = new B(); console.log(b.hi(), b.double, A.make(), b, b instanceof A)",
    "const {a, ...rest} = {a: 1, b: 2, c: 3}; const [p, , q = 9] = [1, 2]; console.log(a, rest, p, q)",
    "async function main() { console.log('a'); await new Promise(r => setTimeout(r, 20)); console.log('b'); return 5 }"
    " main().then(v => console.log(v)); console.log('c')",
    "try { null.x } catch (e) { console.log(e.message, e instanceof TypeError, e.name) } finally { console.log('f') }",
    "const xs = [3, 1, 2]; console.log(xs.sort(), xs.map(x => x * 2).filter(x => x > 2), xs.reduce((a, b) => a + "
    "b, 0))",
    "console.log(JSON.stringify({a: [1, {b: null}], d: undefined}), JSON.stringify({a: 1, b: [1]}, null, 2))",
    "const m = new Map([['a', 1]]); m.set('b', {c: 1}); for (const [k, v] of m) console.log(k, v);"
    " console.log(m, new Set([1, 2]), m.size)",
    "let i = 0; const t = setInterval(() => { console.log('tick', ++i); if (i === 3) clearInterval(t) }, 5)",
    "console.log('a-b'.split('-'), 'abc'.replace(/b/g, x => x.toUpperCase()), /(\\d+)/.exec('ab12')[1], "
    "'x'.padStart(3))",
    "switch (2) { case 1: console.log(1); case 2: console.log(2); case 3: console.log(3); break; default: "
    "console.log(4) }",
    "console.log(0.1 + 0.2, 1e21, 1 / 3, 5 % 3, -7 % 3, 2 ** 10, 7 / 0, NaN, 1e-7, 123456789012345680000)",
    "console.log(typeof null, typeof undefined, typeof (() => 1), typeof 'a', typeof 1, typeof {}, typeof zzz)",
    "console.log(Array.from({length: 27}, (_, i) => i + 1), Array.from({length: 30}, (_, i) => 'item' + i))",
    "console.log([{name: 'pen', price: 2, tags: ['a', 'b'], size: {h: 1, w: 2}}, {name: 'book', price: 20, tags: []}])",
    "outer: for (const a of [1, 2]) { for (const b of [1, 2]) { if (b == 2) continue outer; console.log(a, b) } }",
    "var o = {f() { return this.v }, v: 3, get w() { return 4 }, ['k' + 1]: 5, 'x-y': 6};"
    " console.log(o.f(), o?.z?.q, o.w, o.k1, o['x-y'], o.zz ?? 'none', o)",
    "console.log(new Date(0).toISOString(), new Date('2024-03-01T10:00:00Z').getTime(), new Date(0))",
    "function fib(n) { return n < 2 ? n : fib(n - 1) + fib(n - 2) } console.log(fib(12))",
    "Promise.all([1, Promise.resolve(2)]).then(console.log); Promise.reject(new Error('x')).catch(e => "
    "console.log(e.message))",
    "const fs = require('fs'); const f = fs.createWriteStream('/tmp/k8s-out'); f.on('open', () => console.log('open'));"
    " f.on('finish', () => { console.log(fs.readFileSync('/tmp/k8s-out', 'utf8'), fs.statSync('/tmp').isDirectory());"
    " fs.createReadStream('/tmp/k8s-out').on('data', d => console.log(String(d))); }); f.write('a'); f.end('b')",
    "const fs = require('fs'); try { fs.statSync('/nowhere') } catch (e) { console.log(e.code, e.message) }"
    " fs.createReadStream('/nowhere').on('error', e => console.log(e.message))",
    "const E = require('events'); const e = new E(); e.on('x', (a, b) => console.log('x', a + b)); console.log("
    "e.emit('x', 1, 2), e.emit('y'))",
    "const c = (() => { let n = 0; return {inc: () => ++n, get n() { return n }} })(); c.inc(); c.inc(); "
    "console.log(c.n)",
    "console.log([3, 20, 100].sort(), [1, [2, [3]]].flat(), parseInt('42px'), Number('3.5'), (12.345).toFixed(1))",
    "const { execSync, exec } = require('child_process'); console.log(execSync('echo hi').toString()); "
    "exec('echo a; exit 2'"
    ", (e, out) => console.log(e.code, out))",
    "process.on('exit', c => console.log('exit', c)); process.exitCode = 3",
    "process.on('uncaughtException', e => { console.log('caught', e.message); process.exit(1) }); throw new Error('x')",
    "console.log(Buffer.from('hello').toString('base64'), Buffer.from('aGk=', 'base64').toString(), "
    "Buffer.from('é').length)",
    "console.table([{a: 1, b: 'x'}, {a: 3, c: true}]); console.log(structuredClone({a: [1]}))",
    "const {EventEmitter} = require('events'); const e = new EventEmitter(); e.once('a', () => console.log('once'));"
    " e.emit('a'); e.emit('a'); console.log(e.listenerCount('a'))",
    "setImmediate(() => console.log('immediate')); process.nextTick(() => console.log('tick')); console.log('now')",
    "const end = Date.now() + 50; while (Date.now() < end); console.log(JSON.stringify({d: new Date(0)}), "
    "Date.UTC(2020, 0))",
    "console.log('a-b'.replace(/(?<x>a)/, '$<x>$<x>$<y>'), 'ab'.replace(/(a)/, '$10$2$$$&$<x>$01'))",
    "let n = 0; console.log('a.a.'.replaceAll('.', () => ++n), 'xab'.replace(/(?<l>a)/, (m, l, at, all, g) => at + all + g.l))",  # noqa: E501
)
MISTAKES = ("const x = 1; x = 2", "foo()", "throw new Error('boom')", "null.x", "let a = [..b]", "require('nowhere')")


def both(script):
    if shutil.which("node") is None:
        pytest.skip("node is not installed")
    env = {"NAME": "me", "PATH": "/usr/bin:/bin"}
    real = subprocess.run(["node", "-e", script], capture_output=True, text=True, env=env, check=False)
    return (real.returncode, real.stdout + real.stderr), Sandbox(env=env).run(node, "node", "-e", script)


@pytest.mark.parametrize("script", SCRIPTS)
def test_scripts_print_what_they_print_in_reality(script):
    real, ours = both(script)
    assert ours == real


@pytest.mark.parametrize("script", MISTAKES)
def test_mistakes_are_named_as_in_reality(script):
    real, ours = both(script)
    said = re.search(r"^\w*Error: .*$", real[1], re.MULTILINE)
    assert ours[0] == real[0] == 1 and said[0] in ours[1]


def test_what_a_call_leaves_out_is_undefined():
    script = (
        "console.log('a'.indexOf(), [1].indexOf(), 'a'.split(), parseInt(), 'undefined'.startsWith(), 'a'.padEnd())"
    )
    assert Sandbox().run(node, "node", "-e", script) == (0, "-1 -1 [ 'a' ] NaN true a\n")
    code, said = Sandbox().run(node, "node", "-e", "[1].map()")
    assert code == 1 and "TypeError: undefined is not a function\n" in said


def test_a_server_remembers_what_it_was_sent():
    script = """
        const http = require('http'); let hits = 0; const items = []
        http.createServer((req, res) => {
          console.log(`${req.method} ${req.url}`); hits++
          if (req.method !== 'POST') return res.end(`${require('os').hostname()} ${hits}`)
          let body = ''; req.on('data', part => { body += part })
          req.on('end', () => { items.push(JSON.parse(body)); res.writeHead(201); res.end(JSON.stringify(items)) })
        }).listen(8080, () => console.log('listening'))
    """
    box = Sandbox(files={"/server.js": script})
    assert box.run(node, "node", "/server.js") == (None, "listening\n")
    first = box.request(HTTPRequest(port=8080))
    assert (first.status, first.body, first.log) == (200, "web-1 1", ("GET /",))
    assert box.request(HTTPRequest(port=8080, method="POST", body='{"a":1}')).status == 201
    assert box.request(HTTPRequest(port=8080, method="POST", body="2")).body == '[{"a":1},2]'
    assert box.request(HTTPRequest(port=8080)).body == "web-1 4"


def test_express_is_there_once_npm_has_installed_it():
    from k8slab.programs.plugins.apps.javascript.npm import npm

    script = """
        const express = require('express'); const app = express(); app.use(express.json())
        app.get('/hello/:name', (req, res) => res.json({hello: req.params.name, q: req.query.q}))
        app.post('/', (req, res) => res.status(201).send(req.body.a + '!'))
        app.listen(3000)
    """
    box = Sandbox(files={"/app/server.js": script})
    code, said = box.run(node, "node", "/app/server.js")
    assert code == 1 and "Error: Cannot find module 'express'" in said
    assert box.run(npm, "npm", "install", "express", cwd="/app")[0] == 0
    assert box.run(node, "node", "/app/server.js") == (None, "")
    assert box.request(HTTPRequest("/hello/joe?q=1", port=3000)).body == '{"hello":"joe","q":"1"}'
    headers = (("Content-Type", "application/json"),)
    sent = box.request(HTTPRequest("/", "POST", headers, '{"a":"b"}', port=3000))
    assert (sent.status, sent.body) == (201, "b!")
    assert box.request(HTTPRequest("/nope", port=3000)).status == 404


@pytest.mark.parametrize(
    ("script", "expected"),
    (
        ("const begun = Date.now(); const said = () => Date.now() - begun < 10000 ? 'well' : 'sick'", ["well", "sick"]),
        ("let ready = false; setTimeout(() => { ready = true }, 10000); const said = () => ready", ["false", "true"]),
        (
            "class Shop { sold = []; sell(x) { this.sold.push({x}); return this.sold.length } } const shop = new "
            "Shop();"
            " const seen = new Map(); const said = () => { seen.set('n', (seen.get('n') || 0) + 1);"
            " return shop.sell('hat') + seen.get('n') }",
            ["2", "4"],
        ),
    ),
)
def test_servers_live_on_between_requests(script, expected):
    box = Sandbox({"/app.js": f"{script}; require('http').createServer((q, r) => r.end(String(said()))).listen(80)"})
    assert box.run(node, "node", "/app.js")[0] is None
    found = []
    for seconds in (1, 30):
        site = Site(box.env, box.files, WALL + seconds * SECOND, WALL, memory=box.memory)
        answer = box.served.server.answer(HTTPRequest(), site)
        box.keep(answer.files)
        found.append(answer.body)
    assert found == expected


def test_npm_keeps_settings():
    box = Sandbox(env={"HOME": "/root"})
    assert box.run(npm, "npm", "config", "set", "registry", "http://packages:4873/")[0] == 0
    assert box.files["/root/.npmrc"] == "registry=http://packages:4873/\n"
    assert box.run(npm, "npm", "config", "get", "registry") == (0, "http://packages:4873/\n")
    assert box.run(npm, "npm", "config", "delete", "registry") == (0, "")
    assert box.run(npm, "npm", "config", "get", "strict-ssl") == (0, "undefined\n")


def test_a_process_knows_its_groups():
    script = "console.log(process.getuid(), process.getgroups())"
    identity = Identity(uid=1000, gid=1000, groups=(1001,))
    assert Sandbox().run(node, "node", "-e", script, identity=identity) == (0, "1000 [ 1000, 1001 ]\n")


MODULES = {
    "index.js": "const r = require('./routes/r'); console.log(r, require('./lib').n, require('./c'))",
    "c.js": "module.exports = 'top'",
    "routes/c.js": "module.exports = 'sibling ' + __dirname.endsWith('/routes') + (require.main === module)",
    "routes/r.js": "require('../lib/index.js').n++; module.exports = () => 0; module.exports = require('./c')",
    "lib/index.js": "exports.n = 1; console.log(require('./cycle'), require('../data').a)",
    "lib/cycle.js": "module.exports = require('.').n",
    "data.json": '{"a": 7}',
}


def test_a_file_is_required_once_and_relative_to_the_file_that_requires_it(tmp_path):
    if shutil.which("node") is None:
        pytest.skip("node is not installed")
    for name, source in MODULES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(source)
    real = subprocess.run(["node", "index.js"], capture_output=True, text=True, cwd=tmp_path, check=True)
    box = Sandbox({f"/app/{name}": source for name, source in MODULES.items()})
    assert box.run(node, "node", "/app/index.js") == (0, real.stdout)


EXPRESS = {
    "/app/node_modules/express/package.json": "{}",
    "/app/index.js": """
        const express = require('express'); const app = express()
        app.use('/users/:user', require('./routes/users'))
        app.use('/assets', express.static(__dirname + '/public'))
        app.get('/page', (req, res) => res.sendFile('s.css', {root: 'public'}))
        app.get('/throws', () => { throw new Error('boom') })
        app.get('/passes', (req, res, next) => next(new Error('passed')), (req, res) => res.send('skipped'))
        app.use('/passes', (error, req, res, next) => res.status(418).send(error.message))
        app.get('/users/:user/other', (req, res) => res.send(req.path))
        app.listen(80)
    """,
    "/app/routes/users.js": """
        const express = require('express'); const users = express.Router({mergeParams: true}); let hits = 0
        const posts = express.Router()
        posts.get('/:id', (req, res) => res.json([req.baseUrl, req.url, req.params]))
        users.use('/posts', posts)
        users.get('/', [(req, res, next) => { hits++; next() }], (req, res) => res.send(req.params.user + hits))
        module.exports = users
    """,
    "/app/public/s.css": "body{}",
    "/app/public/index.html": "home",
}


@pytest.fixture
def express():
    box = Sandbox(EXPRESS)
    assert box.run(node, "node", "index.js", cwd="/app") == (None, "")
    return box


@pytest.mark.parametrize(
    ("path", "status", "body"),
    [
        ("/users/ann/posts/7?a=1", 200, '["/users/ann/posts","/7?a=1",{"id":"7"}]'),
        ("/users/ann/other", 200, "/users/ann/other"),
        ("/posts/7", 404, "Cannot GET /posts/7"),
        ("/assets/s.css", 200, "body{}"),
        ("/assets/", 200, "home"),
        ("/assets", 301, "/assets/"),
        ("/assets/../index.js", 404, "Cannot GET"),
        ("/s.css", 404, "Cannot GET /s.css"),
        ("/page", 200, "body{}"),
        ("/throws", 500, "Error: boom"),
        ("/passes", 418, "passed"),
    ],
)
def test_express_routes_as_its_guide_describes(express, path, status, body):
    answer = express.request(HTTPRequest(path))
    assert answer.status == status and body in answer.body
    assert answer.header("Content-Type").startswith("text/css") == (body == "body{}")


def test_a_required_file_keeps_its_variables_between_requests(express):
    assert [express.request(HTTPRequest("/users/ann")).body for _ in range(2)] == ["ann1", "ann2"]


@pytest.mark.parametrize("line", ["app.get(/a/, f)", "app.get('/:id?', f)", "'ab'.replace('a', '$`')"])
def test_unsupported_routes_and_replacements_are_refused(line):
    box = Sandbox({**EXPRESS, "/app/index.js": f"const app = require('express')(), f = () => 1; {line}"})
    code, said = box.run(node, "node", "/app/index.js")
    assert code == 1 and said.startswith("k8slab: ")
