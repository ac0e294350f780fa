// The tabs of the dock and the workbench: the board, the browser and the chaos test.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { BoxPanel, Widget } from "@lumino/widgets";
import { _, N_ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { courseMetadata } from "../notebook/notebooks";
import { showShortcut } from "../notebook/shortcuts";
import type { Connection, TabName } from "./connection";
import { WidgetSlot } from "./slot";

const WAITING = N_("Run the notebook's first code cell (Shift+Enter). The cluster will appear here.");
const STARTING = N_("Start the lesson (Shift+Enter). The cluster will appear here.");
const EXERCISE = N_("Start the exercise. The cluster will appear here.");
const TITLES: [TabName, string][] = [
  ["board", N_("Cluster")],
  ["browser", N_("Browser")],
  ["chaos", N_("Chaos")],
];

export class DockTabs extends BoxPanel {
  private readonly tabs = new Map<TabName | "task", { tab: HTMLElement; slot: Widget }>();
  /** The kernel creates a tab's widget only when the tab is first selected. */
  private readonly used = new Set<TabName>();
  readonly bar: Widget;

  constructor(
    notebook: NotebookPanel,
    private readonly connection: Connection,
  ) {
    super({ spacing: 0 });
    const bar = element("div", { class: "k8slab-dock-tabs", role: "group", "aria-label": _("Tabs") });
    this.bar = new Widget({ node: bar });
    this.addWidget(this.bar);
    const { lesson, exercise } = courseMetadata(notebook);
    for (const [name, title] of TITLES) {
      const tab = bar.appendChild(button(_(title), () => this.select(name)));
      if (name === "board") showShortcut(tab, "board");
      const slot = new WidgetSlot(notebook, _(exercise ? EXERCISE : lesson ? STARTING : WAITING), () =>
        connection.renew(name),
      );
      slot.addClass(`k8slab-dock-${name}`);
      BoxPanel.setStretch(slot, 1);
      this.tabs.set(name, { tab, slot });
    }
    connection.changed.connect((_sender, { onlyBoard }) => (onlyBoard ? this.select("board") : this.refresh()), this);
    connection.tabRequested.connect((_sender, name) => this.select(name), this);
    this.select("board");
  }

  /** Return the element of a tab's content. */
  pane(name: TabName): HTMLElement {
    return (this.tabs.get(name) as { slot: Widget }).slot.node;
  }

  /** Add a last tab whose content the page itself draws. */
  addTask(slot: Widget): void {
    const tab = this.bar.node.appendChild(button(_("Task"), () => this.select("task")));
    BoxPanel.setStretch(slot, 1);
    this.tabs.set("task", { tab, slot });
  }

  select(selected: TabName | "task"): void {
    if (selected !== "task") this.used.add(selected);
    for (const [name, { tab, slot }] of this.tabs) {
      if (name === selected && !slot.parent) this.insertWidget(1, slot);
      tab.ariaPressed = String(name === selected);
      slot.setHidden(name !== selected);
    }
    this.refresh();
  }

  /** Show the board, and give the keyboard to its scene, to its picture, or else to its tab. */
  focusBoard(): void {
    this.select("board");
    this.tabs.get("board")?.tab.focus();
    this.pane("board").querySelector(".k8slab-view")?.dispatchEvent(new Event("k8slab-focus"));
  }

  private refresh(): void {
    const { onlyBoard = false } = this.connection.models;
    this.bar.setHidden(onlyBoard);
    for (const name of this.used) {
      if (!onlyBoard) this.connection.request(name);
      const slot = this.tabs.get(name)?.slot;
      if (slot instanceof WidgetSlot) slot.display(this.connection.models[name] ?? "");
    }
  }
}
