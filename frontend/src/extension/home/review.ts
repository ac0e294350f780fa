// The notebooks of the review, the placement test and the download of manifests, which run by themselves and show no code.

import { CodeCell } from "@jupyterlab/cells";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";

const cellOf = ({ content }: NotebookPanel) => content.widgets.find(({ model }) => model.id === "review");

/** Tell whether a notebook has the code cell that `k8slab/course/publishing/folder.py` writes. */
export function isReview(panel: NotebookPanel): boolean {
  const known = /^%load_ext k8slab\nfrom k8slab\.course import (Review|Placement|ManifestDownload)\n\n\1\(\)$/;
  return known.test(cellOf(panel)?.model.sharedModel.source ?? "");
}

async function run(panel: NotebookPanel): Promise<void> {
  const cell = cellOf(panel);
  // Any notebook can have such a name, so only the known code runs without a click.
  if (!(cell instanceof CodeCell && isReview(panel))) return;
  cell.addClass("k8slab-review-cell");
  const isDownload = panel.context.path.endsWith("my-manifests.ipynb");
  cell.node.dataset.waiting = isDownload ? _("Collecting your manifests…") : _("Preparing the cluster…");
  cell.model.outputs.clear();
  await panel.sessionContext.ready;
  await CodeCell.execute(cell, panel.sessionContext).catch(console.warn);
}

/** Scroll back to the cell when it shrinks. After a long item, the next one or the result would be above the window. */
function keepInView(panel: NotebookPanel): void {
  let height = 0;
  const observer = new ResizeObserver(([{ target, contentRect }]) => {
    // With a short cell, the link to the home page above it fits into the window too.
    const block = contentRect.height < panel.content.node.clientHeight ? "end" : "nearest";
    if (contentRect.height < height) target.scrollIntoView({ block });
    // The button Next item appears below a quiz's verdict, which fills the window.
    else if (target.querySelector(".k8s-quiz-key:focus-within")) target.scrollIntoView({ block: "end" });
    height = contentRect.height;
  });
  const cell = cellOf(panel);
  if (cell) observer.observe(cell.node);
  panel.disposed.connect(() => observer.disconnect());
}

/** Run a review's cell now, and after each restart of its kernel. */
export async function startReview(panel: NotebookPanel): Promise<void> {
  // The name decides, because a review from an earlier release has no metadata.
  if (!/(^|\/)(review|placement|my-manifests)\.ipynb$/.test(panel.context.path)) return;
  await panel.context.ready;
  keepInView(panel);
  let isRestarting = false;
  panel.sessionContext.statusChanged.connect((_sender, status) => {
    if (status.endsWith("restarting")) isRestarting = true;
    else if (status === "idle" && isRestarting) {
      isRestarting = false;
      void run(panel);
    }
  });
  void run(panel);
}

/** Run the cell again if a notebook still shows the result of an earlier round, or an earlier download. */
export function restartFinishedReview(panel: NotebookPanel): void {
  if (panel.node.querySelector(".k8slab-review.is-finished, .k8slab-manifests")) void run(panel);
}
