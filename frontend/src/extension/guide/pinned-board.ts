// Pins a lesson's board above its cells in a window that is too narrow for the dock.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { type BoxLayout, BoxPanel } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";
import type { Dock } from "../dock/dock";

export function pinBoard(panel: NotebookPanel, dock: Dock): void {
  const [own, pinned] = [dock.of(panel), new BoxPanel({ spacing: 0 })];
  const show = (isShown: boolean) => {
    own.board.setHidden(!isShown);
    pinned.toggleClass("is-closed", !isShown);
    toggle.textContent = isShown ? _("Hide the board") : _("Show the board");
    panel.fit();
  };
  const toggle = button("", () => show(own.board.isHidden), { class: "k8slab-pinned-toggle" });
  pinned.addClass("k8slab-pinned");
  pinned.node.append(toggle);
  pinned.hide();
  (panel.layout as BoxLayout).insertWidget([...panel.children()].indexOf(panel.content), pinned);

  const arrange = () => {
    const isWanted = !dock.fits && Boolean(own.connection.models.board) && !panel.content.isHidden;
    if (isWanted === (own.board.parent === pinned)) return;
    pinned.setHidden(!isWanted);
    if (isWanted) pinned.addWidget(own.board);
    else own.takeBack();
    BoxPanel.setStretch(own.board, 1);
    show(true);
    dock.arrange();
  };
  dock.changed.connect(arrange, pinned);
  own.connection.changed.connect(arrange, pinned);
}
