// Replaces a lesson's static preview (`entries/site-preview.ts`) with its notebook, and keeps the reader's place.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { IThemeManager } from "@jupyterlab/apputils";
import type { Cell } from "@jupyterlab/cells";
import { INotebookTracker, type Notebook, type NotebookPanel } from "@jupyterlab/notebook";
import { rememberTheme } from "../../preview/theme";
import { containsFocus } from "../../terminal/dom";
import { forEachNotebook } from "../notebook/notebooks";

/** JupyterLab creates cells one by one while the browser is idle, which takes long on a slow computer. */
const CREATE_MILLISECONDS = 30_000;
/** The preview then waits this long at most for the text and pictures of the cells on the screen. */
const RENDER_MILLISECONDS = 3000;
/** Pictures, saved outputs and the restore banner can move the text for this long after the notebook has opened. */
const SETTLE_MILLISECONDS = 10_000;

const nextFrame = () => new Promise(requestAnimationFrame);

/** Return the preview's cells that are on the screen. */
function visibleSections(article: HTMLElement): HTMLElement[] {
  const view = article.getBoundingClientRect();
  return [...article.querySelectorAll("section")].filter((section) => {
    const { top, bottom } = section.getBoundingClientRect();
    return bottom > view.top + 30 && top < view.bottom;
  });
}

/** Return the notebook's cell for a cell of the preview. The learner may have added, moved or deleted cells. */
function cellOf({ widgets }: Notebook, { dataset }: HTMLElement): Cell | undefined {
  return widgets.find(({ model }) => model.id === dataset.id) ?? widgets[Number(dataset.index)] ?? widgets.at(-1);
}

/** Tell whether the notebook shows a text cell of the preview, with its pictures. */
function isRendered(notebook: Notebook, section: HTMLElement): boolean {
  const text = cellOf(notebook, section)?.node.querySelector(".jp-RenderedMarkdown");
  return Boolean(text?.firstChild && [...text.querySelectorAll("img")].every(({ complete }) => complete));
}

/** Return the cell that the reader has scrolled to, and a function that scrolls it to the same height on the screen. */
function placeOf(notebook: Notebook, article: HTMLElement) {
  const sections = article.scrollTop ? visibleSections(article) : [];
  // A code cell may have a saved output in the notebook, which would push the text below it off the screen.
  const section = sections.find((one) => one.matches(".is-text")) ?? sections[0];
  const cell = section && cellOf(notebook, section);
  if (!cell) return undefined;
  const { top } = section.getBoundingClientRect();
  return { cell, align: () => notebook.outerNode.scrollBy(0, Math.round(cell.node.getBoundingClientRect().top - top)) };
}

/** Keep a cell active and aligned, until the reader acts or the layout has settled. */
async function hold(notebook: Notebook, cell: Cell, align: () => void): Promise<void> {
  const [controller, first] = [new AbortController(), notebook.activeCell];
  const { signal } = controller;
  for (const type of ["wheel", "pointerdown", "keydown"])
    window.addEventListener(type, () => controller.abort(), { capture: true, passive: true, signal });
  setTimeout(() => controller.abort(), SETTLE_MILLISECONDS);
  while (!signal.aborted && !notebook.isDisposed && [first, cell].includes(notebook.activeCell)) {
    // JupyterLab focuses the first cell some frames after it has opened the notebook.
    if (notebook.activeCell !== cell) notebook.activeCellIndex = notebook.widgets.indexOf(cell);
    if (containsFocus(notebook.node) && !containsFocus(cell.node)) cell.node.focus({ preventScroll: true });
    align();
    await nextFrame();
  }
}

/** Open the hints in the notebook that the reader has opened in the preview. */
function openDetails(notebook: Notebook, article: HTMLElement): void {
  for (const section of article.querySelectorAll<HTMLElement>("section:has(details[open])")) {
    const targets = cellOf(notebook, section)?.node.querySelectorAll("details");
    for (const [index, { open }] of [...section.querySelectorAll("details")].entries())
      targets?.[index]?.toggleAttribute("open", open);
  }
}

async function takeOver(app: JupyterFrontEnd, panel: NotebookPanel, article: HTMLElement): Promise<void> {
  const { content } = panel;
  await Promise.all([panel.revealed, app.restored]);
  const wait = async (milliseconds: number, isPending: (section: HTMLElement) => unknown) => {
    const deadline = performance.now() + milliseconds;
    while (content.isVisible && performance.now() < deadline && visibleSections(article).some(isPending)) {
      placeOf(content, article)?.align();
      await nextFrame();
    }
  };
  await wait(CREATE_MILLISECONDS, (section) => cellOf(content, section)?.isPlaceholder());
  await wait(RENDER_MILLISECONDS, (section) => section.matches(".is-text") && !isRendered(content, section));
  if (!content.isVisible) return;
  openDetails(content, article);
  const place = placeOf(content, article);
  if (containsFocus(article)) content.activeCell?.node.focus({ preventScroll: true });
  if (place) void hold(content, place.cell, place.align);
}

export const sitePreviewPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-preview",
  description: "Replaces a lesson's static preview with its notebook.",
  autoStart: true,
  requires: [INotebookTracker, IThemeManager],
  activate(app, tracker: INotebookTracker, themes: IThemeManager) {
    const remember = () => themes.theme && rememberTheme(themes.isLight(themes.theme) ? "light" : "dark");
    themes.themeChanged.connect(remember);
    forEachNotebook(tracker, async (panel) => {
      document.body.dataset.k8slabOpened = "true";
      const article = document.querySelector<HTMLElement>("#k8slab-preview article");
      if (!article) return;
      const remove = () => {
        article.parentElement?.remove();
        document.documentElement.classList.remove("k8slab-previewing");
      };
      // JupyterLab closes a notebook that it cannot read.
      panel.disposed.connect(remove);
      await takeOver(app, panel, article).finally(remove);
    });
    void app.restored.then(remember);
  },
};
