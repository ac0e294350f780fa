// A lesson's number in its heading and its tab. The notebook stores the number in the whole course, and the chosen
// track replaces it only on the screen, so that a change of track edits no notebook.

import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { LESSON_NUMBER } from "../../tracks";
import { courseMetadata, rootOf } from "../notebook/notebooks";
import { showTitle } from "../notebook/titles";
import { trackChosen } from "./goals";
import { readCourse } from "./outline";

export async function showNumber(contents: Contents.IManager, panel: NotebookPanel): Promise<void> {
  await panel.context.ready;
  const { lesson, exercise } = courseMetadata(panel);
  const cell = panel.content.widgets.find(({ model }) => /^# \d+\. /m.test(model.sharedModel.source));
  if (!lesson || exercise || cell?.model.type !== "markdown") return;
  const stored = /^# (\d+\. .*)/m.exec(cell.model.sharedModel.source)?.[1] ?? "";
  /** The number with its full stop, or "" for a lesson outside the track, and until the track has been read. */
  let number = "";
  const renumber = (title: string) => number + title.replace(LESSON_NUMBER, "");
  const draw = () => {
    // The table of contents puts an element before a heading's text.
    const nodes = cell.node.querySelector(".jp-RenderedMarkdown h1")?.childNodes ?? [];
    const text = [...nodes].find((node) => node instanceof Text);
    if (text) text.data = renumber(text.data);
  };
  const read = async () => {
    const course = await readCourse(contents, rootOf(panel)).catch(() => undefined);
    const step = course?.steps.find(({ path }) => PathExt.join(course.root, path) === panel.context.path);
    if (panel.isDisposed) return;
    number = LESSON_NUMBER.exec(step?.title ?? stored)?.[0] ?? "";
    draw();
    if (step) await showTitle(panel, renumber);
  };
  // JupyterLab renders the cell later, and again after each edit.
  const observer = new MutationObserver(draw);
  observer.observe(cell.node, { childList: true, subtree: true });
  panel.disposed.connect(() => observer.disconnect());
  trackChosen.connect(read, panel);
  draw();
  await read();
}
