// What the site adds to JupyterLite. A prebuilt extension without a build: JupyterLite looks here for the module that
// package.json names, and hands it the modules that all share.

let shared;

// This file is not bundled with frontend/src/i18n.ts, so it reads the catalogue that k8slab's extension has loaded.
function gettext(message) {
  return globalThis.k8slabMessages?.[message] ?? message;
}

async function load(name) {
  const [version] = Object.values(shared[name]);
  return (await version.get())();
}

(window._JUPYTERLAB ??= {})["k8slab-lite"] = {
  init(scope) {
    shared = scope;
  },
  async get() {
    const [{ IKernelSpecs }, { INotebookTracker }, { Notification }, { PageConfig }] = await Promise.all(
      ["@jupyterlite/services", "@jupyterlab/notebook", "@jupyterlab/apputils", "@jupyterlab/coreutils"].map(load));
    const [{ IServiceWorkerManager }, { IDefaultDrive }] = await Promise.all(
      ["@jupyterlite/apputils", "@jupyterlab/services"].map(load));
    const site = PageConfig.getBaseUrl();
    const kernel = {
      id: "k8slab-lite:kernel",
      autoStart: true,
      requires: [IKernelSpecs, IDefaultDrive],
      optional: [IServiceWorkerManager],
      activate: (app, specs, drive, worker) => {
        let copying;
        const copyFiles = () => (copying ??= import(`${site}static/pyodide/drive-page.js?v=@version@`)
          .then(found => found.copyFilesToKernels(app.serviceManager.contents, drive, site)));
        offerKernel(specs, `${site}icon.svg`, () => connectFiles(worker, copyFiles));
      },
    };
    const newer = {
      id: "k8slab-lite:newer",
      autoStart: true,
      requires: [INotebookTracker],
      activate: (app, tracker) => {
        const look = panel => lookForNewer(app, panel, site, Notification).catch(console.warn);
        tracker.forEach(look);
        tracker.widgetAdded.connect((_, panel) => look(panel));
      },
    };
    const interrupt = {
      id: "k8slab-lite:interrupt",
      autoStart: true,
      activate: ({ commands }) => explainInterrupt(commands, Notification),
    };
    return () => [kernel, newer, interrupt];
  },
};

// Notebooks name the kernel "k8slab", here as on a machine: so one that is downloaded opens there as it was.
function offerKernel(specs, logo, prepare) {
  const offer = () => {
    const create = specs.factories.get("python");
    if (!create || specs.factories.has("k8slab")) return;
    const resources = { "logo-svg": logo, "logo-64x64": logo, "logo-32x32": logo };
    specs.register({
      spec: { name: "k8slab", display_name: "K8s Lab", language: "python", argv: [], resources },
      create: async options => {
        await prepare();
        return create(options);
      },
    });
  };
  specs.changed.connect(offer);
  offer();
}

// A kernel reads the course's files through the service worker, so it waits for that. Without one, it gets a copy of them.
async function connectFiles(worker, copyFiles) {
  if (!worker) return;
  // One that controls the page already works, although JupyterLite first spends seconds looking for an update.
  if (!navigator.serviceWorker?.controller) {
    const limit = new Promise(resolve => setTimeout(resolve, navigator.serviceWorker ? 10_000 : 0));
    await Promise.race([worker.ready.catch(() => {}), limit]);
    if (!worker.enabled) await copyFiles();
  }
  // JupyterLite gives a kernel no files at all unless this is true.
  Object.defineProperty(worker, "enabled", { value: true });
}

// Python runs in one thread here, which hears of nothing while a cell runs.
function explainInterrupt(commands, Notification) {
  let shown;
  commands.commandExecuted.connect((_, { id }) => {
    if (!/:interrupt(-kernel)?$/.test(id) || Notification.manager.has(shown)) return;
    const restart = { label: gettext("Restart Kernel"), callback: () => commands.execute("notebook:restart-kernel") };
    shown = Notification.info(
      gettext("A running cell cannot be interrupted in a browser. To end it, restart the kernel. Your notebook stays as it is."),
      { autoClose: false, actions: [restart] },
    );
  });
}

// What a learner has saved hides the notebook of the same name on the site, also when that has become newer. Each says
// in its metadata which version it was (`lite/course.py`). One that nobody changed is replaced; otherwise the newer one
// is laid beside it, as `k8slab lab` does.
async function lookForNewer({ serviceManager, commands }, panel, site, Notification) {
  await panel.context.ready;
  const { path, model } = panel.context;
  const mine = model.toJSON();
  const version = mine.metadata.k8slab?.version;
  if (!version) return;
  const answer = await fetch(`${site}files/${path.split("/").map(encodeURIComponent).join("/")}`, { cache: "no-cache" });
  // A page that still runs an earlier release of the offline copy gets that release's notebook, which is not newer.
  if (!answer.ok || answer.headers.has("K8slab-Outdated")) return;
  const newest = await answer.json();
  if (newest.metadata.k8slab?.version === version) return;
  if ((await versionOf(mine)) === version) {
    model.fromJSON(newest);
    await panel.context.save();
    return;
  }
  // An earlier new version that the learner has edited stays too.
  let beside;
  for (let number = 1; ; number++) {
    beside = path.replace(/\.ipynb$/, `.new${number > 1 ? number : ""}.ipynb`);
    const there = (await serviceManager.contents.get(beside, { content: true }).catch(() => null))?.content;
    const itsVersion = there?.metadata?.k8slab?.version;
    if (there && itsVersion === newest.metadata.k8slab?.version) return;
    if (!there || (itsVersion && (await versionOf(there)) === itsVersion)) break;
  }
  await serviceManager.contents.save(beside, { type: "notebook", format: "json", content: newest });
  Notification.info(`${gettext("There is a newer version of this notebook. It is saved next to yours:")} ${beside}`, {
    autoClose: false,
    actions: [{ label: gettext("Open it"), callback: () => commands.execute("docmanager:open", { path: beside }) }],
  });
}

// The same as `version` in lite/course.py. Browsers have digests only on https and on this machine; elsewhere every
// notebook counts as changed.
async function versionOf({ cells }) {
  const parts = cells.flatMap(({ cell_type, source }) => [cell_type, Array.isArray(source) ? source.join("") : source]);
  const digest = await crypto.subtle?.digest("SHA-256", new TextEncoder().encode(parts.join("\0")));
  return digest && Array.from(new Uint8Array(digest), byte => byte.toString(16).padStart(2, "0")).join("").slice(0, 16);
}
