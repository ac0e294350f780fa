// Faster loading of JupyterLab's settings in the browser site, where every lesson link from outside starts JupyterLab.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { DefaultSchemaValidator } from "@jupyterlab/settingregistry";
import { sitePage } from "../notebook/notebooks";
import { fillDefaults } from "./schema-defaults";

/** The members of JupyterLite's setting manager that are replaced here. */
interface LiteSettings {
  fetch(id: string): Promise<unknown>;
  _getAll(file: string): Promise<{ id: string }[]>;
}

/** Validate only settings that the learner has changed. JupyterLab compiles every schema twice, just for its defaults. */
function skipEmptySettings(): void {
  const { prototype } = DefaultSchemaValidator;
  const { validateData } = prototype;
  prototype.validateData = function (plugin, populate = true) {
    if (plugin.raw !== "{}") return validateData.call(this, plugin, populate);
    if (populate) plugin.data = { composite: fillDefaults({}, plugin.schema), user: {} };
    return null;
  };
}

/** Read one plugin's settings alone. JupyterLite downloads and reads those of all plugins each time. */
function fetchOnlyOnePlugin(settings: LiteSettings): void {
  const [download, { fetch }] = [settings._getAll.bind(settings), settings];
  const files = new Map<string, { id: string }[]>();
  const read = async (file: string, id?: string) => {
    if (!files.has(file)) files.set(file, await download(file));
    return structuredClone(files.get(file)?.filter((plugin) => !id || plugin.id === id) ?? []);
  };
  settings._getAll = read;
  settings.fetch = (id) =>
    fetch.call(Object.create(settings, { _getAll: { value: (file: string) => read(file, id) } }), id);
}

/** Open the notebook while the workspace loads. The router would wait for a save that is delayed by half a second. */
function loadWorkspaceInBackground({ commands }: JupyterFrontEnd): void {
  const execute = commands.execute.bind(commands);
  commands.execute = (id, args) => {
    const result = execute(id, args);
    return id === "apputils:load-statedb" ? Promise.resolve() : result;
  };
}

export const siteSettingsPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-settings",
  description: "Loads JupyterLab's settings faster in the browser site.",
  autoStart: true,
  activate(app) {
    skipEmptySettings();
    if (sitePage() === "notebooks") loadWorkspaceInBackground(app);
    fetchOnlyOnePlugin(app.serviceManager.settings as unknown as LiteSettings);
  },
};
