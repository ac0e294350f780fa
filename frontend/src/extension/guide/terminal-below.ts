// Puts a lesson's terminal below its text, where wide output fits and the board keeps its whole height.

import type { NotebookPanel } from "@jupyterlab/notebook";
import type { BoxLayout, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import type { Dock } from "../dock/dock";
import { Separator } from "../notebook/separator";

/** The pixels that the learner cannot take away from the terminal, and from the lesson. */
const [LEAST_HEIGHT, LEAST_ABOVE] = [150, 220];

/** `bar` reports on the learner's commands, so it stays above the terminal, or below a pinned board. */
export function placeTerminalBelow(panel: NotebookPanel, dock: Dock, bar: Widget): void {
  const pane = dock.of(panel).releaseTerminal();
  pane.addClass("k8slab-terminal-below");
  const layout = panel.layout as BoxLayout;
  layout.addWidget(pane);
  const arrange = () => {
    const isBelow = dock.fits && !panel.content.isHidden;
    pane.setHidden(!isBelow);
    if (isBelow && bar.parent !== panel) layout.insertWidget(layout.widgets.indexOf(pane), bar);
    else if (!isBelow && bar.parent !== dock.of(panel).board) dock.of(panel).board.addWidget(bar);
  };
  dock.changed.connect(arrange, pane);
  arrange();

  // The bar appears while the learner types. It must not push the task, at the end of the text, out of view.
  const { outerNode } = panel.content;
  let height = 0;
  const observer = new ResizeObserver(() => {
    if (pane.node.contains(document.activeElement)) outerNode.scrollTop += Math.max(0, height - outerNode.clientHeight);
    height = outerNode.clientHeight;
  });
  observer.observe(outerNode);
  pane.disposed.connect(() => observer.disconnect());
  addHandle(panel, pane);
}

/** Add the separator that changes the terminal's height. */
function addHandle(panel: NotebookPanel, pane: Widget): void {
  const handle = pane.node.appendChild(element("div", { class: "k8slab-terminal-handle" }));
  const separator = new Separator(handle, _("Size of the terminal"), {
    keys: () => ["ArrowDown", "ArrowUp"],
    measure: () => {
      const total = panel.node.offsetHeight;
      return { size: pane.node.offsetHeight, least: LEAST_HEIGHT, most: total - LEAST_ABOVE, total };
    },
    resize: (height) => {
      pane.node.style.setProperty("--k8slab-terminal-height", `${Math.round(height)}px`);
      pane.fit();
    },
  });
  const observer = new ResizeObserver(() => separator.describe());
  observer.observe(pane.node);
  pane.disposed.connect(() => observer.disconnect());
  // The pointer keeps its distance from the edge, because it may hold the handle by its grip.
  let edge = 0;
  handle.addEventListener("pointerdown", ({ pointerId, clientY }) => {
    edge = pane.node.offsetHeight + clientY;
    handle.setPointerCapture(pointerId);
  });
  handle.addEventListener("pointermove", ({ pointerId, clientY }) => {
    if (handle.hasPointerCapture(pointerId)) separator.resize(edge - clientY);
  });
}
