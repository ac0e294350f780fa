// The scene of a node failure at the top of the home page. `k8slab/course/publishing/home_replay.py` records it.

import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { CourseFolder, decode } from "../backup/files";
import { FOLDER, list } from "./outline";

/** Return the replay that shows the scene. A folder from an earlier release has none. */
export async function nodeFailure(contents: Contents.IManager, root: string): Promise<HTMLElement[]> {
  const file = (await list(contents, root, FOLDER)).find(({ name }) => name === "replay.json");
  if (!file) return [];
  const stored = decode((await new CourseFolder(contents).read(file)).data) as { html?: string } | undefined;
  if (!stored?.html) return [];
  // The file is in the learner's folder, so its scripts must not run with Jupyter's origin.
  const options = { title: _("A node fails"), sandbox: "allow-scripts", srcdoc: stored.html };
  return [element("figure", {}, element("iframe", options))];
}
