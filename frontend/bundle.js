// @ts-check
// Bundles each file of src/entries/ as an ES module for a widget, and src/extension/ as a prebuilt JupyterLab extension.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { rspack } from "@rspack/core";

const BUNDLES = resolve("../k8slab/widgets/bundles");
const EXTENSION = resolve("../k8slab/kernel/settings/labextensions/k8slab");
const manifest = JSON.parse(readFileSync("package.json", "utf8"));
const { THEME_COLOURS, FAULT_LABELS } = process.env;
if (!THEME_COLOURS || !FAULT_LABELS) throw new Error("The constants are not set. Run `python frontend/build.py`.");
// The bundler would replace `import.meta.url` with the module's path on this machine, which often has the builder's login.
const constants = { THEME_COLOURS, FAULT_LABELS, "import.meta.url": "globalThis.location.href" };

/** @type {import("@rspack/core").Configuration} */
const common = {
  mode: "production",
  devtool: false,
  performance: false,
  resolve: { extensions: [".ts", ".js"] },
  module: {
    rules: [
      {
        test: /\.ts$/,
        loader: "builtin:swc-loader",
        options: { jsc: { parser: { syntax: "typescript" }, target: "es2022" } },
      },
      { test: /codemirror-vim-core.vim\.js$/, loader: resolve("vim-loader.js") },
      { test: /\.(css|svg)$/, type: "asset/source" },
    ],
  },
};

/** @type {import("@rspack/core").Configuration} */
const widgets = {
  ...common,
  entry: Object.fromEntries(readdirSync("src/entries").map((file) => [basename(file, ".ts"), `./src/entries/${file}`])),
  output: {
    path: BUNDLES,
    filename: "[name].js",
    module: true,
    library: { type: "module" },
    asyncChunks: false,
    clean: true,
  },
  optimization: { splitChunks: false },
  plugins: [new rspack.DefinePlugin(constants)],
};

// JupyterLab provides these packages to its extensions, which must not bring a second copy.
const provided = Object.keys({ ...manifest.dependencies, ...manifest.devDependencies }).filter((name) =>
  /^(@jupyterlab\/|@lumino\/|@codemirror\/(state|view|language)$)/.test(name),
);

/** @type {import("@rspack/core").Configuration} */
const extension = {
  ...common,
  entry: {},
  output: { path: `${EXTENSION}/static`, filename: "[name].[contenthash].js", publicPath: "auto", clean: true },
  plugins: [
    new rspack.DefinePlugin(constants),
    new rspack.container.ModuleFederationPluginV1({
      name: "k8slab",
      library: { type: "var", name: ["_JUPYTERLAB", "k8slab"] },
      filename: "remoteEntry.[contenthash].js",
      exposes: { "./extension": "./src/extension/index.ts" },
      shared: Object.fromEntries(
        provided.map((name) => [name, { import: false, singleton: true, requiredVersion: false }]),
      ),
    }),
  ],
};

/** Write the file by which JupyterLab finds the extension. */
function describeExtension() {
  const entry = readdirSync(`${EXTENSION}/static`).find((file) => file.startsWith("remoteEntry."));
  const { description, license } = manifest;
  const jupyterlab = { extension: true, _build: { load: `static/${entry}`, extension: "./extension" } };
  const about = { name: "k8slab", version: "1.0.0", description, license, jupyterlab };
  writeFileSync(`${EXTENSION}/package.json`, JSON.stringify(about, null, 2));
}

/** Collect the licences of the libraries in the bundles, which must accompany their code. */
function collectLicences(/** @type {import("@rspack/core").Stats[]} */ builds) {
  const folders = builds
    .flatMap(({ compilation }) => [...compilation.fileDependencies])
    .map((file) => /.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0]);
  const texts = [...new Set(folders)].sort().flatMap((folder) => {
    const file = folder && readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
    return file ? [`${folder.replace(/.*node_modules[\\/]/, "")}\n\n${readFileSync(`${folder}/${file}`, "utf8")}`] : [];
  });
  writeFileSync(`${BUNDLES}/LICENSES.txt`, texts.join(`\n${"-".repeat(80)}\n`));
}

rspack([widgets, extension], (error, stats) => {
  if (error || !stats?.stats[0] || stats.hasErrors() || stats.hasWarnings()) {
    console.error(error ?? stats?.toString("errors-warnings"));
    process.exit(1);
  }
  const copied = [...(stats.stats[1]?.compilation.fileDependencies ?? [])].find((file) =>
    /node_modules.@(jupyterlab|lumino).*\.js$/.test(file),
  );
  if (copied) {
    console.error(`The extension contains a copy of ${copied}. List its package in package.json.`);
    process.exit(1);
  }
  describeExtension();
  collectLicences(stats.stats);
});
