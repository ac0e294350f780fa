// Puts a lesson's terminal below its text, where wide output fits and the board keeps its whole height.

import type { NotebookPanel } from "@jupyterlab/notebook";
import type { BoxLayout, Widget } from "@lumino/widgets";
import { element } from "../../terminal/dom";
import type { Dock } from "../dock/dock";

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

  const handle = pane.node.appendChild(element("div", { class: "k8slab-terminal-handle" }));
  handle.addEventListener("pointerdown", (event) => handle.setPointerCapture(event.pointerId));
  handle.addEventListener("pointermove", ({ pointerId, clientY }) => {
    if (!handle.hasPointerCapture(pointerId)) return;
    const { top, bottom } = panel.node.getBoundingClientRect();
    const dragged = Math.max(LEAST_HEIGHT, bottom - Math.max(clientY, top + LEAST_ABOVE));
    pane.node.style.setProperty("--k8slab-terminal-height", `${dragged}px`);
    pane.fit();
  });
}
