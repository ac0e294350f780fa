// Links between the notebooks of a course. They reuse tabs, and close finished notebooks to free their kernels.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PageConfig, PathExt, URLExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { followTrack } from "../home/next-steps";
import { isFinished, list, readCourse, renumberedLesson } from "../home/outline";
import { restartFinishedReview } from "../home/review";
import { navigate, pageOf } from "../site/navigation";
import { courseMetadata, forEachNotebook, isHome, rootOf, sitePage } from "./notebooks";
import { save } from "./saving";

/** The ID of the last cell of a lesson or exercise, which `k8slab/course/structure/links.py` generates. */
const NEXT_CELL = "next-step";

const isStart = (path: string) => PathExt.basename(path) === "start.ipynb";

/** Return the address that opens a notebook. */
export function addressOf(path: string): string {
  if (sitePage() === "lab") return `?${new URLSearchParams({ path })}`;
  if (sitePage()) return pageOf(path);
  return URLExt.join(PageConfig.getTreeUrl(), URLExt.encodeParts(path));
}

/** Mark the links to notebooks in Markdown and outputs with their paths, which their addresses do not tell. */
function markLinks(app: JupyterFrontEnd, panel: NotebookPanel): void {
  const { rendermime } = panel.content;
  const original = rendermime.linkHandler;
  const handleLink = (node: HTMLElement, path: string, id?: string) => {
    if (!id && path.endsWith(".ipynb")) node.dataset.k8slabPath = PathExt.normalize(path);
    original?.handleLink(node, path, id);
    const last = isStart(path) && node.closest("h2:first-child + ul:last-child > li:last-child");
    const generated = panel.content.widgets.find(({ model }) => model.id === NEXT_CELL)?.model.sharedModel.source;
    if (!last || !generated?.includes(`[${last.textContent}]`)) return;
    const observer = followTrack(app.serviceManager.contents, rootOf(panel), panel.context.path, last);
    panel.disposed.connect(() => observer.disconnect());
  };
  Object.assign(rendermime, { linkHandler: { ...original, handleLink } });
}

/** Return the open notebooks of a course whose checks have all passed, unless they are running a cell. */
async function finished(app: JupyterFrontEnd, tracker: INotebookTracker, root: string): Promise<NotebookPanel[]> {
  const course = await readCourse(app.serviceManager.contents, root).catch(() => undefined);
  const paths = course?.steps.filter(isFinished).map(({ path }) => PathExt.join(root, path)) ?? [];
  const isRunning = ({ content }: NotebookPanel) =>
    content.widgets.some(({ model }) => "executionState" in model && model.executionState === "running");
  return tracker.filter((panel) => paths.includes(panel.context.path) && !isRunning(panel));
}

/** Show a notebook in the browser tab that has it already, or in a new one. */
function openBrowserTab(path: string): void {
  const tab = window.open("", addressOf(path));
  if (tab?.location.href === "about:blank") tab.location.assign(new URL(addressOf(path), location.href));
  tab?.focus();
}

/** The ID of the session that was last left running without its notebook. */
let keptSession: string | undefined;

/** Leave a notebook's kernel running, and shut down the one that was left before, so that memory use does not grow. */
async function keepKernel(app: JupyterFrontEnd, tracker: INotebookTracker, panel: NotebookPanel): Promise<void> {
  const previous = keptSession;
  keptSession = panel.sessionContext.session?.id;
  if (!previous || tracker.find(({ sessionContext }) => sessionContext.session?.id === previous)) return;
  await app.serviceManager.sessions.shutdown(previous).catch(console.warn);
}

/** Return the path to which a link leads. A notebook from an earlier release may name a lesson's former number. */
async function currentPath({ serviceManager: { contents } }: JupyterFrontEnd, path: string): Promise<string> {
  const [folder, file] = [PathExt.dirname(path), PathExt.basename(path)];
  if (PathExt.basename(folder) !== "lessons") return path;
  if ((await list(contents, folder)).some(({ name }) => name === file)) return path;
  const course = await readCourse(contents, PathExt.dirname(folder));
  const lesson = course && renumberedLesson(course, file);
  return lesson ? PathExt.join(course.root, lesson.path) : path;
}

/** Open a link. `isLeaving` means that the learner has reached the end of the notebook. */
async function follow(
  app: JupyterFrontEnd,
  tracker: INotebookTracker,
  from: NotebookPanel,
  linked: string,
  isLeaving: boolean,
) {
  const path = await currentPath(app, linked).catch(() => linked);
  if (sitePage() === "notebooks") {
    // This page holds one notebook, whose kernel ends when another replaces it.
    const mayClose = isLeaving || isHome(from) || (await finished(app, tracker, rootOf(from))).includes(from);
    if (!mayClose || !(await navigate(app, path))) openBrowserTab(path);
    return;
  }
  // A hub replaces an exam's placeholder on disk, while the learner may still have it open.
  const placeholder = tracker.find(
    ({ context, model }) => context.path === path && model?.getMetadata("k8slab")?.placeholder,
  );
  if (placeholder !== from) placeholder?.dispose();
  const opened = await app.commands.execute("docmanager:open", { path, options: { mode: "tab-after", ref: from.id } });
  if (!opened) return;
  restartFinishedReview(opened);
  const done = await finished(app, tracker, rootOf(from));
  const closing = [...new Set(isLeaving ? [from, ...done] : done)].filter(({ context }) => context.path !== path);
  for (const panel of closing) {
    if (!(await save(panel))) continue;
    // An unfinished notebook keeps a kernel that has run cells, so that the learner can return to the cluster.
    const hasRun = panel.content.widgets.some(({ model }) => "executionCount" in model && model.executionCount);
    if (done.includes(panel) || !hasRun) await panel.sessionContext.shutdown();
    else await keepKernel(app, tracker, panel);
    panel.dispose();
  }
}

export const courseLinksPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:course-links",
  description: "Reuses tabs for links within a course, and shuts down the kernels of finished notebooks.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    const onClick = (panel: NotebookPanel, event: MouseEvent) => {
      const { lesson, exercise, practice, review } = courseMetadata(panel);
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      const link = (event.target as Element).closest("a");
      const path = link?.dataset.k8slabPath;
      // `language.ts` follows the links to other languages.
      if (!path || link?.title.startsWith("language: ")) return;
      const isGoingHome = Boolean(practice || review) && isStart(path);
      if (!(lesson || exercise || isHome(panel) || isGoingHome)) return;
      event.preventDefault();
      event.stopPropagation();
      const isLeaving = panel.content.widgets.some((cell) => cell.model.id === NEXT_CELL && cell.node.contains(link));
      void follow(app, tracker, panel, path, isLeaving || isGoingHome);
    };
    forEachNotebook(tracker, (panel) => {
      if (sitePage() === "notebooks") window.name = addressOf(panel.context.path);
      markLinks(app, panel);
      panel.node.addEventListener("click", (event) => onClick(panel, event), true);
    });
  },
};
