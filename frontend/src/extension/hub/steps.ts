// Reports a lesson's current step for the instructor's live view, and tells the learner about that.

import { PageConfig } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { courseMetadata } from "../notebook/notebooks";
import { liveNotice, request } from "./service";

/** Changes in quick succession cause one report. */
const DELAY_MILLISECONDS = 700;
/** The service keeps reports only for a while, and loses them when it restarts. */
const REPEAT_MILLISECONDS = 60_000;
/** The key has the server's URL, because learners can share a browser. */
const NOTICE_READ = `k8slab:live-notice-read:${PageConfig.getBaseUrl()}`;

/** Report the steps of a notebook if it is a lesson. Nothing waits for a report. */
export function reportSteps(panel: NotebookPanel): void {
  let place: { step: number; steps: number } | undefined;
  let isTold = false;
  let timer = 0;

  const report = async () => {
    const { lesson, exercise } = courseMetadata(panel);
    if (lesson && !exercise && panel.isVisible && !document.hidden) {
      const isLive = (await request("live"))?.isLive;
      if (panel.isDisposed) return;
      if (isLive && !isTold && !localStorage.getItem(NOTICE_READ)) showNotice(panel);
      isTold ||= Boolean(isLive);
      if (isLive && place?.steps) await request("steps", { lesson, ...place });
    }
    reportAfter(REPEAT_MILLISECONDS);
  };
  const reportAfter = (milliseconds: number) => {
    clearTimeout(timer);
    if (!panel.isDisposed) timer = window.setTimeout(report, milliseconds);
  };

  panel.node.addEventListener("k8slab-step", (event) => {
    place = (event as CustomEvent).detail;
    reportAfter(DELAY_MILLISECONDS);
  });
  panel.disposed.connect(() => clearTimeout(timer));
  void panel.context.ready.then(() => reportAfter(DELAY_MILLISECONDS));
}

function showNotice(panel: NotebookPanel): void {
  const dismiss = () => {
    localStorage.setItem(NOTICE_READ, "yes");
    notice.dispose();
  };
  const text = element("span", { class: "k8slab-workbench-status", role: "status" }, liveNotice());
  const node = element(
    "div",
    { class: "k8slab-workbench-bar k8slab-live-notice" },
    text,
    button(_("Dismiss"), dismiss),
  );
  const notice: Widget = new Widget({ node });
  panel.contentHeader.addWidget(notice);
}
