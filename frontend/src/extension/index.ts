// The JupyterLab extension of k8slab.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { addStyle } from "../bundles";
import css from "./style.css";

const style: JupyterFrontEndPlugin<void> = {
  id: "k8slab:style",
  autoStart: true,
  activate: () => addStyle(css),
};

export default [style];
