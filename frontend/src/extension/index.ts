// The JupyterLab extension of k8slab.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { addStyle } from "../bundles";
import { themeCss } from "../theme";
import { backupPlugin } from "./backup/plugin";
import { courseLinksPlugin } from "./course-links";
import { dockPlugin } from "./dock";
import { earlyKernelPlugin } from "./early-kernel";
import { fallbackPlugin } from "./fallback";
import { highlightingPlugin } from "./highlighting";
import { homePlugin } from "./home/plugin";
import { keysPlugin } from "./keys";
import { afterTranslation, languagePlugin } from "./language";
import { launcherPlugin } from "./launcher";
import { sitePage } from "./notebooks";
import { offlineLinkPlugin } from "./offline-link";
import { practiceLinkPlugin } from "./practice-link";
import { recordedPlugin } from "./recorded";
import { restorePlugin } from "./restore";
import { savingPlugin } from "./saving";
import { siteBrandingPlugin } from "./site-branding";
import { siteKernelPlugins } from "./site-kernels";
import { siteMathPlugin } from "./site-math";
import { siteNavigationPlugin } from "./site-navigation";
import { siteSettingsPlugin } from "./site-settings";
import css from "./style.css";
import { titlesPlugin } from "./titles";
import { workbenchPlugin } from "./workbench";

const style: JupyterFrontEndPlugin<void> = {
  id: "k8slab:style",
  autoStart: true,
  activate: () => addStyle(themeCss("body", '[data-jp-theme-light="false"]') + css),
};

const plugins: JupyterFrontEndPlugin<unknown>[] = [
  style,
  earlyKernelPlugin,
  dockPlugin,
  fallbackPlugin,
  highlightingPlugin,
  titlesPlugin,
  keysPlugin,
  savingPlugin,
  recordedPlugin,
  workbenchPlugin,
  launcherPlugin,
  practiceLinkPlugin,
  siteBrandingPlugin,
  siteNavigationPlugin,
  backupPlugin,
  offlineLinkPlugin,
  homePlugin,
  courseLinksPlugin,
  restorePlugin,
];

const sitePlugins = sitePage() ? [siteSettingsPlugin, siteMathPlugin, ...siteKernelPlugins] : [];

export default [...sitePlugins, languagePlugin, ...plugins.map(afterTranslation)];
