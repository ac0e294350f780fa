// Reads the cells of lessons as JSON, and prints the label that the guided view gives each line.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";

const { frontend, scratch, faults, lessons } = JSON.parse(readFileSync(0, "utf8"));
const require = createRequire(join(frontend, "package.json"));
const { rspack } = require("@rspack/core");
const stats = await promisify(rspack)({
  mode: "none",
  target: "node",
  entry: join(frontend, "src/extension/guide/line-labels.ts"),
  output: { path: scratch, filename: "labels.cjs", library: { type: "commonjs2" } },
  resolve: { extensions: [".ts", ".js"] },
  module: { rules: [{ test: /\.ts$/, loader: "builtin:swc-loader", options: { jsc: { parser: { syntax: "typescript" }, target: "es2022" } } }] },
  plugins: [new rspack.DefinePlugin({ FAULT_LABELS: JSON.stringify(faults) })],
});
if (stats.hasErrors()) throw new Error(stats.toString());
const { labelOf, variablesIn } = require(join(scratch, "labels.cjs"));

const labels = {};
for (const [name, cells] of Object.entries(lessons)) {
  const variables = variablesIn(cells.map(({ given }) => given.join("\n")).join("\n"));
  labels[name] = cells.map(({ given, lines }) => lines.map((line) => labelOf(line, given, variables) ?? null));
}
console.log(JSON.stringify(labels));
