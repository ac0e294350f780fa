// Pins a lesson's board and terminal in a window that is too narrow for the dock: above the cells, or beside them.

import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { MessageLoop } from "@lumino/messaging";
import { type BoxLayout, BoxPanel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import type { Dock } from "../dock/dock";
import { onShortcut, showShortcut } from "../notebook/shortcuts";

export const PHONE = matchMedia("(width <= 760px)");
/** A low window, such as a laptop's at 200% zoom, has no room above the cells. `guide.css` has the same queries. */
const BESIDE = matchMedia("(width >= 640px) and (height <= 560px)");
/** A window that is also narrow shows either the cells or the board. */
const TINY = matchMedia("(width < 640px) and (height <= 450px)");

/** On a phone, the board takes the place of the lesson's `bar`, which its button **Menu** shows. */
export function pinBoard(panel: NotebookPanel, dock: Dock, bar: Widget): void {
  const [own, pinned] = [dock.of(panel), new BoxPanel({ spacing: 1 })];
  const show = (hasBoard: boolean, hasTerminal = false) => {
    own.board.setHidden(!hasBoard);
    if (hasTerminal) pinned.addWidget(own.lend().terminal);
    else if (own.terminal.parent === pinned) own.terminal.hide();
    pinned.toggleClass("is-closed", !hasBoard);
    pinned.toggleClass("has-terminal", hasTerminal);
    BoxPanel.setStretch(own.board, hasTerminal && (PHONE.matches || BESIDE.matches) ? 0 : 1);
    own.board.fit();
    panel.fit();
    terminal.ariaExpanded = String(hasTerminal);
    toggle.textContent = hasBoard ? _("Hide") : _("Show the board");
  };
  const terminal = button(_("Terminal"), () => {
    show(true, !pinned.hasClass("has-terminal"));
    own.focusTerminal();
  });
  pinned.node.addEventListener("k8slab-ready", () => document.activeElement === terminal && own.focusTerminal());
  const toggle = button("", () => {
    show(own.board.isHidden);
    if (!BESIDE.matches) return;
    // The cells get another width, which moves the step out of view.
    MessageLoop.flush();
    panel.content.activeCell?.node.scrollIntoView({ block: "nearest" });
  });
  showShortcut(terminal, "terminal");
  onShortcut(panel.node, (area) => {
    if (area === "task" || pinned.isHidden) return false;
    show(true, area === "terminal");
    if (area === "board") own.board.focusBoard();
    else {
      terminal.focus();
      own.focusTerminal();
    }
    return true;
  });
  const showBar = (isShown: boolean) => {
    bar.setHidden(!isShown);
    menu.ariaExpanded = String(isShown);
    pinned.toggleClass("is-menu-closed", !isShown);
    panel.fit();
  };
  const menu = button(_("Menu"), () => showBar(bar.isHidden), { class: "k8slab-menu-toggle" });
  const arrangeBar = () => showBar(!PHONE.matches || pinned.isHidden);
  PHONE.addEventListener("change", arrangeBar);
  panel.disposed.connect(() => PHONE.removeEventListener("change", arrangeBar));
  pinned.addClass("k8slab-pinned");
  const buttons = pinned.node.appendChild(element("div", { class: "k8slab-pinned-buttons" }, terminal, toggle, menu));
  // A phone's keyboard leaves no room for the board. It comes back with the cell's result, not under a finger.
  let isFolded = false;
  const fold = ({ target }: Event) => {
    if (
      !PHONE.matches ||
      BESIDE.matches ||
      pinned.isHidden ||
      own.board.isHidden ||
      !(target as Element).closest(".cm-editor, .k8slab-answer-field input")
    )
      return;
    isFolded = true;
    show(false);
  };
  for (const type of ["click", "input"]) panel.content.node.addEventListener(type, fold, true);
  NotebookActions.executionScheduled.connect((_sender, { notebook }) => {
    if (notebook === panel.content && isFolded && own.board.isHidden) show(true);
    isFolded = false;
  }, pinned);
  own.board.node.querySelector(".k8slab-dock-tabs")?.addEventListener("click", () => {
    if (PHONE.matches || BESIDE.matches) show(true);
  });
  pinned.hide();
  // `guide.css` sets the height, which also grows for an object's details.
  const observer = new ResizeObserver(() => {
    pinned.node.style.setProperty("--k8slab-buttons-width", `${buttons.offsetWidth}px`);
    panel.fit();
    if (!pinned.parent) MessageLoop.sendMessage(pinned, Widget.ResizeMessage.UnknownSize);
  });
  for (const node of [pinned.node, buttons]) observer.observe(node);

  const arrange = () => {
    place(panel, pinned);
    const isWanted = !dock.fits && Boolean(own.connection.models.board) && !panel.content.isHidden;
    if (isWanted === (own.board.parent === pinned)) return;
    show(!isWanted || !TINY.matches);
    pinned.setHidden(!isWanted);
    arrangeBar();
    if (isWanted) pinned.addWidget(own.board);
    else own.takeBack();
    dock.arrange();
  };
  dock.changed.connect(arrange, pinned);
  own.connection.changed.connect(arrange, pinned);
  const adapt = () => {
    place(panel, pinned);
    if (!pinned.isHidden) show(!TINY.matches);
  };
  for (const query of [BESIDE, TINY]) query.addEventListener("change", adapt);
  panel.disposed.connect(() => {
    for (const query of [BESIDE, TINY]) query.removeEventListener("change", adapt);
    observer.disconnect();
    pinned.dispose();
  });
  place(panel, pinned);
}

/** Put the board into the panel's layout, or beside it. That layout is one column, so CSS places a board beside it. */
function place(panel: NotebookPanel, pinned: Widget): void {
  const isBeside = BESIDE.matches && panel.isAttached;
  if (isBeside ? pinned.hasClass("is-beside") : pinned.parent) return;
  if (pinned.parent) pinned.parent = null;
  else if (pinned.isAttached) Widget.detach(pinned);
  pinned.toggleClass("is-beside", isBeside);
  if (isBeside) Widget.attach(pinned, panel.node, panel.content.node);
  else {
    const layout = panel.layout as BoxLayout;
    layout.insertWidget(layout.widgets.indexOf(panel.content), pinned);
  }
  panel.fit();
}
