// The tabs of the dock and the workbench: the board, the browser and the chaos test.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { BoxPanel, Widget } from "@lumino/widgets";
import { _, N_ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { courseMetadata } from "../notebook/notebooks";
import type { Connection, TabName } from "./connection";
import { WidgetSlot } from "./slot";

const WAITING = N_("Run the notebook's first code cell (Shift+Enter). The cluster will appear here.");
const STARTING = N_("Start the lesson (Shift+Enter). The cluster will appear here.");
const TITLES: [TabName, string][] = [
  ["board", N_("Cluster")],
  ["browser", N_("Browser")],
  ["chaos", N_("Chaos")],
];

export class DockTabs extends BoxPanel {
  private readonly tabs = new Map<TabName, { tab: HTMLElement; slot: WidgetSlot }>();
  /** The kernel creates a tab's widget only when the tab is first selected. */
  private readonly used = new Set<TabName>();
  private readonly bar: Widget;

  constructor(
    notebook: NotebookPanel,
    private readonly connection: Connection,
  ) {
    super({ spacing: 0 });
    const bar = element("div", { class: "k8slab-dock-tabs", role: "group", "aria-label": _("Tabs") });
    this.bar = new Widget({ node: bar });
    this.addWidget(this.bar);
    for (const [name, title] of TITLES) {
      const tab = bar.appendChild(button(_(title), () => this.select(name)));
      const slot = new WidgetSlot(notebook, _(courseMetadata(notebook).lesson ? STARTING : WAITING));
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
    return (this.tabs.get(name) as { slot: WidgetSlot }).slot.node;
  }

  select(selected: TabName): void {
    this.used.add(selected);
    for (const [name, { tab, slot }] of this.tabs) {
      if (name === selected && !slot.parent) this.addWidget(slot);
      tab.ariaPressed = String(name === selected);
      slot.setHidden(name !== selected);
    }
    this.refresh();
  }

  private refresh(): void {
    const { onlyBoard = false } = this.connection.models;
    this.bar.setHidden(onlyBoard);
    for (const name of this.used) {
      if (!onlyBoard) this.connection.request(name);
      this.tabs.get(name)?.slot.display(this.connection.models[name] ?? "");
    }
  }
}
