// The sandbox's panes: the board, the terminal, and tabs for the browser, the editor and the chaos experiments.

import { PaneMarks } from "../board/pane-marks";
import { _ } from "../i18n";
import type { KernelClient } from "../site/kernel-client";
import type { Cleanup } from "../site/widgets";
import { button, element } from "../terminal/dom";

const pane = (name: string) => element("div", { class: "k8slab-docked", "data-pane": name });

export class Panes {
  readonly node = element("div", { class: "k8slab-sandbox-panes" });
  private readonly places: Record<string, HTMLElement> = { board: pane("board"), terminal: pane("terminal") };
  private readonly tabs = new Map<string, HTMLElement>();
  private readonly shown = new Map<string, { id: string; cleanup: Cleanup }>();
  private readonly hasBoard = element("input", { type: "checkbox", checked: "" });
  private readonly marks: PaneMarks;
  onSelect?: () => unknown;
  private selected = "";

  constructor(editor?: HTMLElement) {
    const bar = element("div", { class: "k8slab-sandbox-tabs" });
    const side = element("div", { class: "k8slab-sandbox-side" }, bar);
    const titles = { browser: _("Browser"), ...(editor && { editor: "YAML" }), chaos: _("Chaos") };
    for (const [name, title] of Object.entries(titles)) {
      this.tabs.set(name, bar.appendChild(button(title, () => this.select(name))));
      this.places[name] = side.appendChild(name === "editor" && editor ? editor : pane(name));
    }
    this.node.append(side, this.places.board, this.places.terminal);
    const { board, browser, terminal } = this.places;
    // The kernel moves the browser and the terminal to the branch that the board shows.
    this.marks = new PaneMarks(board, [browser, terminal], (moment) => moment.fork());
    this.select("browser");
  }

  /** The names of the visible widgets. The kernel creates a tab's widget when it is first shown. */
  get wanted(): string[] {
    return ["board", "terminal", this.selected].filter((name) => name !== "editor");
  }

  select(selected: string): void {
    if (selected === "board") {
      if (!this.hasBoard.checked) this.hasBoard.click();
      return;
    }
    this.selected = selected;
    for (const [name, tab] of this.tabs) {
      tab.setAttribute("aria-pressed", String(name === selected));
      this.places[name].hidden = name !== selected;
    }
    this.onSelect?.();
  }

  /** Give the terminal or the board the keyboard, and show the board if it is hidden. */
  focus(area: "terminal" | "board"): void {
    if (area === "board") this.select("board");
    this.places[area].querySelector(".k8slab-terminal, .k8slab-view")?.dispatchEvent(new Event("k8slab-focus"));
  }

  /** Return a checkbox that hides the board, which makes room for an editor in the terminal. */
  boardToggle(): HTMLElement {
    const box = this.hasBoard;
    box.addEventListener("change", () => this.places.board.toggleAttribute("hidden", !box.checked));
    return element("label", {}, box, _("Board"));
  }

  /** Render the widgets whose model IDs have changed. `branch` is the one that the browser and the terminal show. */
  async show(kernel: KernelClient, models: Record<string, string>, branch: string): Promise<void> {
    this.marks.update(branch);
    for (const [name, id] of Object.entries(models)) {
      if (this.shown.get(name)?.id === id) continue;
      this.remove(name);
      const host = this.places[name].appendChild(element("div"));
      this.shown.set(name, { id, cleanup: await kernel.show(id, host) });
    }
  }

  clear(): void {
    for (const name of this.shown.keys()) this.remove(name);
    this.marks.clear();
  }

  private remove(name: string): void {
    this.shown.get(name)?.cleanup();
    for (const host of this.places[name].querySelectorAll(":scope > :not(.k8slab-pane-mark)")) host.remove();
    this.shown.delete(name);
  }
}
