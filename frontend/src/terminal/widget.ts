// The terminal widget: tabs, a clock, and the messages to and from the kernel.

import type { AnyModel } from "@anywidget/types";
import xtermCss from "@xterm/xterm/css/xterm.css";
import { keepCell, takePlace } from "../../../k8slab/widgets/static/host.js";
import { addStyle, loadBundle } from "../bundles";
import { _ } from "../i18n";
import { retry } from "../reconnect";
import { themeCss } from "../theme";
import { Clock } from "./clock";
import { button, containsFocus, element } from "./dom";
import { FileBar } from "./files";
import type { KernelMessage, TabUpdate, ViewMessage } from "./protocol";
import { LEAVING } from "./screen";
import { ScreenReaderSwitch } from "./screen-reader";
import { Tab } from "./tab";
import css from "./terminal.css";
import { isDarkPage, terminalTheme, watchTheme } from "./theme";

/** Typing is reported to the kernel at most this often. */
const USE_MILLISECONDS = 2000;

addStyle(xtermCss + themeCss(".k8slab-terminal", '[data-theme="dark"]') + css);

class TerminalView {
  private readonly id = Math.random().toString(36).slice(2);
  private readonly root = element("div", { class: "k8slab-terminal", "data-lm-suppress-shortcuts": "true" });
  private readonly tabList = element("div", { class: "k8slab-terminal-tabs", role: "group", "aria-label": _("Tabs") });
  private readonly panes = element("div", { class: "k8slab-terminal-panes", "data-jp-suppress-context-menu": "" });
  private readonly notice = element("div", { class: "k8slab-terminal-notice", role: "status" });
  private readonly clock = new Clock((message) => this.sendFromBar(message));
  private readonly files = new FileBar(this.root, (message) => this.sendFromBar({ ...message, tab: this.active }));
  private readonly tabs = new Map<number, Tab>();
  private readonly history: string[] = [];
  private readonly ending = new AbortController();
  private readonly reader = new ScreenReaderSwitch(() => this.applyScreenReader(), this.ending.signal);
  private active = 0;
  private connected = false;
  private lastUse = 0;
  private tabListKey = "";

  constructor(
    private readonly model: AnyModel,
    parent: HTMLElement,
  ) {
    const { root } = this;
    const { signal } = this.ending;
    const add = button("+", () => this.send({ k: "open" }), { title: _("New tab"), "aria-label": _("New tab") });
    const bar = element("div", { class: "k8slab-terminal-bar" }, this.tabList, add, this.files.toggle, this.clock.node);
    // The switch comes last, so that it is one Shift+Tab away from the prompt.
    bar.append(this.reader.node);
    const paused = element(
      "div",
      { class: "k8slab-terminal-paused" },
      _("Lab time is paused. Resume it, or skip ahead."),
    );
    const keys = element("div", { class: "k8slab-terminal-keys" }, _(LEAVING));
    root.append(bar, this.files.node, this.notice, this.panes, keys);
    this.panes.append(paused);
    root.hidden = true;
    root.classList.toggle("is-single-command", Boolean(model.get("command")));
    parent.append(root);
    keepCell(root);
    for (const name of ["keydown", "keypress", "keyup", "paste", "copy", "cut"]) {
      root.addEventListener(name, (event) => event.stopPropagation());
    }
    // The workbench sends these events: after a check it restarts the clock, and on opening it moves the focus here.
    root.addEventListener("k8slab-use", () => this.send({ k: "use" }));
    root.addEventListener("k8slab-focus", (event) => {
      const [tab, typed] = [this.tabs.get(this.active), (event as CustomEvent<string | undefined>).detail];
      tab?.focus();
      if (typed && root.contains(document.activeElement)) tab?.screen.terminal.input(typed);
    });
    const resizing = new ResizeObserver(() => this.tabs.get(this.active)?.screen.fit());
    resizing.observe(this.panes);
    signal.addEventListener("abort", () => resizing.disconnect());
    watchTheme(() => this.applyTheme(), signal);
    this.applyTheme();
    model.on("msg:custom", this.receive);
    model.on("change:screen_reader", this.followTrait);
    if (model.get("screen_reader")) this.followTrait();
    retry(
      () => this.send({ k: "hello" }),
      () => this.connected || signal.aborted,
    );
  }

  close(): void {
    this.ending.abort();
    this.model.off("msg:custom", this.receive);
    this.model.off("change:screen_reader", this.followTrait);
    for (const tab of this.tabs.values()) tab.dispose();
    this.root.remove();
    try {
      this.send({ k: "bye" });
    } catch {
      // The kernel is gone, so there is nobody to tell.
    }
  }

  private send(message: ViewMessage): void {
    this.model.send({ ...message, view: this.id });
  }

  private sendFromBar(message: ViewMessage): void {
    this.send(message);
    this.tabs.get(this.active)?.focus();
  }

  private readonly receive = (message: KernelMessage): void => {
    if (message.k === "state" && (message.view === this.id ? !this.connected : !message.view)) {
      this.reset(message.tabs, message.history);
    } else if (!this.connected) return;
    else if (message.k === "update") this.update(message);
    else if (message.k === "clock") this.clock.show(message);
    else if (message.k === "error") this.notice.textContent = message.text;
    else if (message.k === "transferred" && message.view === this.id) this.files.receive(message);
    else if (message.k === "completion" && message.view === this.id) {
      this.tabs.get(message.tab)?.complete(message.word, message.candidates);
    } else if (message.k === "saved" && message.view === this.id) this.tabs.get(message.tab)?.saved(message);
  };

  /** Replace all tabs: at the start, after a page reload, and when the widget gets another lab. */
  private reset(tabs: TabUpdate[], history: string[]): void {
    const hadFocus = containsFocus(this.panes);
    if (!this.connected) takePlace(this.root, this.model.get("kept"));
    this.connected = true;
    this.notice.textContent = "";
    this.history.splice(0, Infinity, ...history);
    for (const tab of this.tabs.values()) tab.dispose();
    this.tabs.clear();
    this.active = tabs.at(-1)?.tab ?? 0;
    for (const { tab } of tabs) this.addTab(tab);
    for (const update of tabs) this.update(update);
    if (hadFocus || this.model.get("command")) this.tabs.get(this.active)?.focus();
    this.root.dispatchEvent(new Event("k8slab-ready", { bubbles: true }));
  }

  private update(update: TabUpdate): void {
    const isAnswer = update.view === this.id;
    const isNew = !this.tabs.has(update.tab);
    const tab = this.tabs.get(update.tab) ?? this.addTab(update.tab);
    let takesFocus = isNew && isAnswer;
    // The second answer to a repeated request must not remove the error that followed the first.
    if (isAnswer && (!update.request || update.request === tab.awaiting)) this.notice.textContent = "";
    if (takesFocus) this.active = update.tab;
    tab.update(update, isAnswer);
    if (update.mode === "closed" && !this.model.get("command")) {
      takesFocus = containsFocus(this.root);
      tab.dispose();
      this.tabs.delete(update.tab);
    }
    if (!this.tabs.has(this.active)) this.active = [...this.tabs.keys()].at(-1) ?? 0;
    this.showTabs();
    if (takesFocus) this.tabs.get(this.active)?.focus();
  }

  private addTab(number: number): Tab {
    const tab = new Tab({
      history: this.history,
      send: (message) => this.send({ ...message, tab: number }),
      noteUse: () => this.noteUse(),
      loadEditor: () => loadBundle(this.model, "editor"),
    });
    tab.screen.theme = terminalTheme(isDarkPage());
    this.tabs.set(number, tab);
    this.panes.append(tab.node);
    this.applyScreenReader();
    return tab;
  }

  private noteUse(): void {
    if (Date.now() - this.lastUse < USE_MILLISECONDS) return;
    this.lastUse = Date.now();
    this.send({ k: "use" });
  }

  private showTabs(): void {
    const key = JSON.stringify([this.active, [...this.tabs].map(([number, tab]) => [number, tab.title])]);
    if (key === this.tabListKey) return;
    this.tabListKey = key;
    this.tabList.replaceChildren(...[...this.tabs].map(([number, tab], index) => this.tabLabel(number, tab, index)));
    for (const [number, tab] of this.tabs) tab.node.hidden = number !== this.active;
    this.tabs.get(this.active)?.screen.fit();
  }

  private tabLabel(number: number, tab: Tab, index: number): HTMLElement {
    const name = this.tabs.size > 1 ? `${index + 1}: ${tab.title}` : tab.title;
    const select = () => {
      this.active = number;
      this.showTabs();
      tab.focus();
    };
    const isActive = number === this.active;
    const label = element("span", { class: isActive ? "is-active" : "" });
    label.append(button(name, select, { "aria-current": String(isActive), title: name }));
    if (isActive && this.tabs.size > 1) {
      const close = () => this.send({ k: "close", tab: number });
      label.append(button("×", close, { title: _("Close tab"), "aria-label": _("Close tab") }));
    }
    return label;
  }

  private readonly followTrait = (): void => {
    this.reader.isOn = this.model.get("screen_reader");
    this.applyScreenReader();
  };

  private applyScreenReader(): void {
    for (const tab of this.tabs.values()) tab.screen.isReadable = this.reader.isOn;
  }

  private applyTheme(): void {
    const theme = isDarkPage() ? "dark" : "light";
    if (this.root.dataset.theme === theme) return;
    this.root.dataset.theme = theme;
    for (const tab of this.tabs.values()) tab.screen.theme = terminalTheme(theme === "dark");
  }
}

export default () => ({
  render({ model, el }: { model: AnyModel; el: HTMLElement }) {
    const view = new TerminalView(model, el);
    return () => view.close();
  },
});
