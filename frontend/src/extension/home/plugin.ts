// The home page. It takes the place of the cells of `start.ipynb`, and needs no kernel.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { Notification } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { PromiseDelegate } from "@lumino/coreutils";
import { BoxLayout, Widget } from "@lumino/widgets";
import { addStyle } from "../../bundles";
import { _ } from "../../i18n";
import { keepingFocus } from "../../keep-focus";
import { nextStep } from "../../next-step";
import { button, element } from "../../terminal/dom";
import { CHOICE, suggestion } from "../../tracks";
import { lacksRecordsApi } from "../backup/records-drive";
import { isOnHub } from "../hub/service";
import { delayKernel } from "../notebook/early-kernel";
import { forEachNotebook, isHome, PATH_CALL } from "../notebook/notebooks";
import { menusButton, wantQuiet } from "../notebook/quiet-screen";
import { classCard } from "./class";
import { showFinish } from "./finish";
import { chooseTrack, goals, saveChoice, savePendingChoice, trackChosen } from "./goals";
import { showNumber } from "./lesson-number";
import { type Course, list, readCourse, renumberedLesson } from "./outline";
import { type Child, link } from "./parts";
import { type Actions, continueCard, pathCard, sandboxCard } from "./path";
import { examCard, examsOf, incidentCard, readSaved, reviewCard, strengthCard } from "./practice";
import { nodeFailure } from "./replay";
import { startReview } from "./review";
import css from "./style.css";

/** Kernels and other browser tabs write the records without telling this page. */
const REFRESH_MILLISECONDS = 5000;
/** The tag of a Markdown cell that the home page leaves out. */
const NOTEBOOK_ONLY = "notebook-only";

class Home extends Widget {
  /** The parts that are drawn from the records, each with the HTML that it was last given. */
  private readonly slots = new Map<string, { node: HTMLElement; html: string }>();
  private refreshes = 0;
  private course?: Course;
  private readonly actions: Actions = {
    showFinish: () => this.course && showFinish(this.contents, this.course),
    openSandbox: () => this.app.commands.execute("k8slab:sandbox", { cwd: this.course?.root }),
  };

  constructor(
    private readonly panel: NotebookPanel,
    private readonly app: JupyterFrontEnd,
    leave: () => void,
  ) {
    super();
    this.addClass("k8slab-home");
    this.node.tabIndex = -1;
    const cells = [...(panel.model?.cells ?? [])];
    const middle = cells.findIndex((cell) => cell.type === "code" && PATH_CALL.test(cell.sharedModel.source));
    const text = (from: number, to?: number) =>
      cells
        .slice(from, to)
        .filter((cell) => cell.type === "markdown" && !cell.getMetadata("tags")?.includes(NOTEBOOK_ONLY))
        .map((cell) => this.markdown(cell.sharedModel.source));
    const column = (...children: Child[]) => element("div", { class: "is-column" }, ...children);
    this.node.append(
      element("nav", { "aria-label": _("Settings") }, this.slot("languages"), menusButton(app, panel)),
      element("header", {}, element("div", {}, ...text(0, middle)), this.slot("continue"), this.slot("replay")),
      this.slot("notices"),
      this.slot("class"),
      this.slot("goals"),
      element("div", { class: "is-columns" }, column(this.slot("path")), column(this.slot("practice"))),
      element("div", { class: "is-columns is-even" }, this.slot("strength")),
      element("footer", {}, ...text(middle), button(_("Show as a notebook"), leave, { class: "is-button" })),
    );
    nodeFailure(this.contents, PathExt.dirname(panel.context.path))
      .then((nodes) => this.draw("replay", nodes))
      .catch(console.warn);
    const refresh = () => void (this.isVisible && !document.hidden && this.refresh().catch(console.warn));
    const timer = setInterval(refresh, REFRESH_MILLISECONDS);
    document.addEventListener("visibilitychange", refresh);
    trackChosen.connect(refresh, this);
    this.disposed.connect(() => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", refresh);
    });
  }

  private get contents(): Contents.IManager {
    return this.app.serviceManager.contents;
  }

  /** Give a new learner the first track. A learner with earlier results keeps the whole course until they choose. */
  async suggestTrack(): Promise<void> {
    const { course } = this;
    if (!course?.tracks.length || course.hasBegun || course.records[CHOICE] || course.damaged.length) return;
    await saveChoice(this.contents, course, suggestion(course.tracks));
    await this.refresh();
  }

  private async choose(name: string): Promise<void> {
    if (!this.course) return;
    await chooseTrack(this.contents, this.course, name);
    await this.refresh();
  }

  /** Read the records and draw them. Returns whether the folder has an outline. */
  async refresh(): Promise<boolean> {
    const [root, number] = [PathExt.dirname(this.panel.context.path), ++this.refreshes];
    const [course, saved] = await Promise.all([readCourse(this.contents, root), readSaved(this.contents, root)]);
    if (!course) return false;
    const notices = await this.notices(course);
    if (number !== this.refreshes) return true;
    const next = course.chosen ? course.chosen.next : nextStep(course.steps, course.records);
    this.course = course;
    this.draw(
      "goals",
      goals(course, (name) => this.choose(name)),
    );
    this.draw("languages", languages(course));
    this.draw("continue", [continueCard(course, next, saved, this.actions)]);
    this.draw("notices", notices);
    this.draw("path", [pathCard(course, next, this.actions)]);
    this.draw("practice", [
      ...reviewCard(course),
      sandboxCard(this.actions),
      incidentCard(course, saved),
      examCard(course, saved),
    ]);
    this.draw(
      "strength",
      examsOf(course).map((kind) => strengthCard(course, kind)),
    );
    // The page does not wait for the hub's service, which may be down.
    if (isOnHub()) void classCard(course).then((card) => this.draw("class", [card]));
    return true;
  }

  protected override onAfterShow(): void {
    // The focus makes this tab active. If the first click did that, the closing dock would move the click's target.
    this.node.focus({ preventScroll: true });
    this.refresh().catch(console.warn);
  }

  private slot(name: string): HTMLElement {
    const node = element("div", { class: "is-slot" });
    this.slots.set(name, { node, html: "" });
    return node;
  }

  /** Replace a part only if it has changed, so that it keeps its focus and its unfolded sections. */
  private draw(name: string, nodes: HTMLElement[]): void {
    const [slot, html] = [this.slots.get(name), nodes.map((node) => node.outerHTML).join("")];
    if (!slot || slot.html === html) return;
    slot.html = html;
    keepingFocus(slot.node, this.node, () => slot.node.replaceChildren(...nodes));
  }

  private markdown(text: string): HTMLElement {
    const { rendermime } = this.panel.content;
    const renderer = rendermime.createRenderer("text/markdown");
    void renderer.renderModel(rendermime.createModel({ data: { "text/markdown": text } }));
    return renderer.node;
  }

  private async notices(course: Course): Promise<HTMLElement[]> {
    const exists = async (path: string) =>
      (await list(this.contents, course.root, PathExt.dirname(path))).some(
        ({ name }) => name === PathExt.basename(path),
      );
    const notices: Child[][] = [
      ...course.newerFormat.map((file) => [
        _(
          "The file {file} was written by a newer version of k8slab. Upgrade k8slab to see your progress and to save more. The file has not been changed.",
          { file },
        ),
      ]),
      ...course.damaged.map((file) => [
        _("The file {file} is damaged, so some of your progress is not shown. It will be set aside, not overwritten.", {
          file,
        }),
      ]),
      ...course.setAside.map((file) => [
        _(
          "A damaged file with your progress was set aside as {file}. If records are missing, import an exported zip. Delete the file when you no longer need it.",
          { file },
        ),
      ]),
    ];
    const newer: Child[] = [];
    for (const { path, title } of course.newer) if (await exists(path)) newer.push(" ", link(course, path, "", title));
    if (newer.length)
      notices.push([
        _("Newer versions are saved next to these notebooks of yours. Delete the version that you no longer need."),
        ...newer,
      ]);
    const former = (await list(this.contents, course.root, "lessons")).filter(({ name }) =>
      renumberedLesson(course, name),
    );
    if (former.length)
      notices.push([
        _("These notebooks of yours have a lesson's former number or name. Delete them when you no longer need them."),
        ...former.flatMap(({ name }) => [" ", link(course, `lessons/${name}`, "", name)]),
      ]);
    if (course.earlier && (await exists("en"))) notices.push([course.earlier.replaceAll("`", "")]);
    return notices.map((children) => element("p", { class: "is-notice", role: "status" }, ...children));
  }
}

/** Return the links to the other editions. `language.ts` recognizes them by their titles. */
function languages(course: Course): HTMLElement[] {
  const links = Object.entries(course.languages)
    .filter(([code]) => code !== course.language)
    .map(([code, name]) => element("a", { href: "#", title: `language: ${code}`, lang: code }, name));
  return links.length ? [element("p", { class: "is-languages" }, ...links)] : [];
}

async function showHome(panel: NotebookPanel, app: JupyterFrontEnd): Promise<void> {
  await panel.context.ready;
  if (!isHome(panel)) return;
  // JupyterLab starts the kernel a moment after the notebook is ready. ipywidgets fails on a session that is ready
  // without a kernel, so the start is delayed instead of refused.
  const left = new PromiseDelegate<void>();
  delayKernel(panel, left.promise);
  const parts = [panel.toolbar, panel.contentHeader, panel.content];
  const leave = () => {
    const hadFocus = home.node.matches(":focus-within");
    home.dispose();
    wantQuiet(app, panel, false);
    for (const part of parts) part.show();
    if (hadFocus) panel.activate();
    left.resolve();
  };
  const home: Home = new Home(panel, app, leave);
  for (const part of parts) part.hide();
  wantQuiet(app, panel, true);
  // A folder from an earlier release has no outline.
  if (!(await home.refresh().catch(() => false))) {
    const advice = _("The home page cannot read your progress. Restart Jupyter, or start it with: k8slab lab");
    if (lacksRecordsApi()) Notification.warning(advice, { autoClose: false });
    return leave();
  }
  await home.suggestTrack().catch(console.warn);
  if (panel.isDisposed) return home.dispose();
  BoxLayout.setStretch(home, 1);
  (panel.layout as BoxLayout).addWidget(home);
}

export const homePlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:home",
  description: "Shows the course's start.ipynb as a home page.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    addStyle(css);
    app.started.then(() => savePendingChoice(app.serviceManager.contents)).catch(console.warn);
    forEachNotebook(tracker, (panel) => {
      void showHome(panel, app);
      void startReview(panel);
      void showNumber(app.serviceManager.contents, panel);
    });
  },
};
