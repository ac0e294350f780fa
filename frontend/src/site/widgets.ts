// A small widget manager: it does what ipywidgets' manager does in a notebook, for the widgets of a plain page.

import { addStyle } from "../bundles";

const MODEL_PREFIX = "IPY_MODEL_";

type State = Record<string, unknown>;
type Listener = (...args: unknown[]) => void;
export type Cleanup = () => void;

/** A message of the Jupyter widget protocol. */
export interface CommMessage {
  method: string;
  state?: State;
  content?: State;
  buffer_paths?: never[];
}

interface WidgetModule {
  initialize?(props: { model: Model }): unknown;
  render(props: { model: Model; el: HTMLElement }): Cleanup | undefined | Promise<Cleanup | undefined>;
}

/** A widget's state, with the interface that anywidget gives to a front end. */
export class Model {
  private changed: State = {};
  private listeners: [string, Listener][] = [];

  constructor(
    private readonly state: State,
    private readonly post: (message: CommMessage) => void,
  ) {}

  get<Value>(name: string): Value | undefined {
    return this.state[name] as Value | undefined;
  }

  set(name: string, value: unknown): void {
    this.changed[name] = value;
    this.update({ [name]: value });
  }

  save_changes(): void {
    this.post({ method: "update", state: this.changed, buffer_paths: [] });
    this.changed = {};
  }

  send(content: State): void {
    this.post({ method: "custom", content });
  }

  on(names: string, listener: Listener): void {
    for (const name of names.split(" ")) this.listeners.push([name, listener]);
  }

  off(names?: string, listener?: Listener): void {
    this.listeners = this.listeners.filter(
      ([name, each]) => (names && !names.split(" ").includes(name)) || (listener && listener !== each),
    );
  }

  /** Handle a message from the kernel. */
  receive({ method, state, content }: CommMessage, buffers: DataView[]): void {
    if (method === "custom") this.emit("msg:custom", content, buffers);
    else if (method === "update") this.update(state ?? {});
  }

  private update(state: State): void {
    Object.assign(this.state, state);
    for (const [name, value] of Object.entries(state)) this.emit(`change:${name}`, this, value);
    this.emit("change", this);
  }

  private emit(name: string, ...args: unknown[]): void {
    for (const [each, listener] of [...this.listeners]) if (each === name) listener(...args);
  }
}

const modules = new Map<string, Promise<{ default: WidgetModule | (() => WidgetModule) }>>();
const styles = new Set<string>();

/** Render a widget or a box of widgets into an element. `find` looks up the models of children. */
export async function render(model: Model, el: HTMLElement, find?: (id: string) => Model): Promise<Cleanup> {
  const code = model.get<string>("_esm");
  if (code !== undefined) return renderModule(model, el, code);
  const cleanups: Cleanup[] = [];
  const close = () => {
    for (const cleanup of cleanups.splice(0)) cleanup();
  };
  const fill = async () => {
    close();
    el.replaceChildren();
    for (const child of model.get<string[]>("children") ?? []) {
      const place = el.appendChild(document.createElement("div"));
      if (find) cleanups.push(await render(find(child.slice(MODEL_PREFIX.length)), place, find));
    }
  };
  el.classList.add(...(model.get<string[]>("_dom_classes") ?? []));
  model.on("change:children", fill);
  await fill();
  return close;
}

async function renderModule(model: Model, el: HTMLElement, code: string): Promise<Cleanup> {
  const css = model.get<string>("_css");
  if (css && !styles.has(css)) {
    styles.add(css);
    addStyle(css);
  }
  const loading = modules.get(code) ?? import(/* webpackIgnore: true */ scriptUrl(code));
  modules.set(code, loading);
  const found = (await loading).default;
  const widget: WidgetModule = typeof found === "function" ? await found() : found;
  await widget.initialize?.({ model });
  return (await widget.render({ model, el })) ?? (() => {});
}

export function scriptUrl(code: string): string {
  return URL.createObjectURL(new Blob([code], { type: "text/javascript" }));
}
