// Keeps a widget connected to its kernel on a slow computer.

import type { AnyModel } from "@anywidget/types";

const FIRST_RETRY_MILLISECONDS = 1500;
const MAX_RETRY_MILLISECONDS = 30_000;

type Handler = (message: unknown) => Promise<void>;

/** The parts of ipywidgets' model that anywidget's interface leaves out. */
interface WidgetModel {
  comm?: { on_msg(handler: Handler): void; send(data: object, callbacks: object): unknown };
  _handle_comm_msg?: Handler;
  k8slabReconnected?: boolean;
}

/** Call `attempt` now, and again at growing intervals until `isDone`. `attempt` gets the number of earlier calls. */
export function retry(attempt: (count: number) => void, isDone: () => boolean, count = 0): void {
  if (isDone()) return;
  attempt(count);
  const delay = Math.min(FIRST_RETRY_MILLISECONDS * 1.5 ** count, MAX_RETRY_MILLISECONDS);
  setTimeout(() => retry(attempt, isDone, count + 1), delay);
}

/**
 * Restore the delivery of the kernel's messages, and ask for the state that the widget has missed.
 *
 * If a module takes over 2 seconds to load, anywidget still renders the widget, but rejects every message for it.
 * The fix uses private members of ipywidgets. If they are missing or have changed, the widget renders without it.
 */
export function reconnect(model: AnyModel): void {
  restoreHandler(model).catch(console.warn);
}

async function restoreHandler(model: AnyModel): Promise<void> {
  // Hosts without ipywidgets, such as marimo, have another kind of model and no time limit.
  if (!("create_view" in (model.widget_manager ?? {}))) return;
  // Backbone's `set` returns the model behind anywidget's proxy.
  const inner = (model.set as unknown as (values: object) => WidgetModel | undefined)({});
  const accepts = (handler: Handler) =>
    handler.call(inner, { content: { data: {} } }).then(
      () => true,
      () => false,
    );
  if (!inner?._handle_comm_msg || (await accepts(inner._handle_comm_msg))) return;
  const handler: Handler | undefined = Object.getPrototypeOf(Object.getPrototypeOf(inner))?._handle_comm_msg;
  // If ipywidgets' own handler rejects the message too, the cause is not anywidget's time limit.
  if (!handler || !(await accepts(handler)) || !inner.comm || inner.k8slabReconnected) return;
  inner.k8slabReconnected = true;
  inner.comm.on_msg(handler.bind(inner));
  inner.comm.send({ method: "request_state" }, {});
}

/** Return a widget that calls `reconnect` before it renders. */
export function reconnecting<Props extends { model: AnyModel }, Result>(widget: { render(props: Props): Result }) {
  return {
    render(props: Props): Result {
      reconnect(props.model);
      return widget.render(props);
    },
  };
}
