// Runs the front end's uses of private members against models that lack them. test_private_members.py starts this.

const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const frontend = require("node:module").createRequire(`${__dirname}/../../frontend/`);

console.warn = () => {};
const settled = () => new Promise((resolve) => setImmediate(resolve));

/** Load a TypeScript module of the front end, with mocks for some of its imports. */
function load(path, mocks = {}) {
  const options = { jsc: { parser: { syntax: "typescript" }, target: "es2022" }, module: { type: "commonjs" } };
  const source = readFileSync(frontend.resolve(`./src/${path}`), "utf8");
  const { code } = frontend("@rspack/core").experiments.swc.transformSync(source, options);
  const exports = {};
  new Function("exports", "require", code)(exports, (name) => mocks[name] ?? frontend(name));
  return exports;
}

const fail = () => assert.fail("changed");
const reject = async () => fail();

/** Render a widget whose own handler rejects every message. Return what was done to its comm. */
async function render({ base = { _handle_comm_msg: async () => {} }, own, proxy }) {
  const calls = [];
  const inner = Object.create(Object.assign(Object.create(base), { _handle_comm_msg: reject }));
  Object.assign(inner, { comm: { on_msg: () => calls.push("on_msg"), send: () => calls.push("send") } }, own);
  const model = { widget_manager: { create_view() {} }, set: () => inner, ...proxy };
  assert.equal(load("reconnect.ts").reconnecting({ render: () => "rendered" }).render({ model }), "rendered");
  await settled();
  return calls;
}

test("a late widget is reconnected", async () => assert.deepEqual(await render({}), ["on_msg", "send"]));
for (const [name, change] of Object.entries({
  "set returns nothing": { proxy: { set() {} } },
  "set throws": { proxy: { set: fail } },
  "the handler is missing": { own: { _handle_comm_msg: undefined } },
  "the handler returns no promise": { own: { _handle_comm_msg() {} } },
  "the handler throws": { own: { _handle_comm_msg: fail } },
  "the base class has no handler": { base: {} },
  "the base class rejects the message too": { base: { _handle_comm_msg: reject } },
  "the comm has other methods": { own: { comm: {} } },
})) {
  test(`a widget renders if ${name}`, async () => assert.deepEqual(await render(change), []));
}

/** Open a lesson, and then start its kernel as JupyterLab does. Return the calls. */
async function open(change, mocks) {
  const calls = [];
  const initialize = async () => calls.push("initialize");
  const sessionContext = { kernelPreference: {}, initialize };
  change(sessionContext);
  const metadata = { k8slab: { lesson: "pods" }, kernelspec: { name: "k8slab" } };
  const contents = { get: async () => ({ content: JSON.stringify({ metadata }) }) };
  const app = { serviceManager: { contents, kernelspecs: { specs: { kernelspecs: { k8slab: {} } } } } };
  load("extension/notebook/early-kernel.ts", {
    "@jupyterlab/notebook": {},
    "@jupyterlab/services": { SessionAPI: { startSession: async () => calls.push("session") } },
    "./notebooks": { sitePage() {}, forEachNotebook: (_, visit) => visit({ context: {}, sessionContext }) },
    ...mocks,
  }).earlyKernelPlugin.activate(app);
  await (sessionContext.initialize ?? initialize)();
  await settled();
  return calls;
}

test("a kernel starts early", async () => assert.equal((await open(() => {}))[0], "session"));
for (const [name, [change, mocks]] of Object.entries({
  "initialize is missing": [(context) => delete context.initialize],
  "initialize cannot be replaced": [Object.freeze],
  "kernelPreference is missing": [(context) => delete context.kernelPreference],
  "SessionAPI is missing": [() => {}, { "@jupyterlab/services": {} }],
})) {
  test(`a kernel starts once if ${name}`, async () => assert.deepEqual(await open(change, mocks), ["initialize"]));
}
