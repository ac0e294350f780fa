// The requests of **What if…?** to the kernel. `k8slab/widgets/open_scene.py` answers them.

import type { Alternative, FieldControl } from "./alternatives";

/** Without a value, it asks for the field's control. */
export interface Request {
  step: number;
  target: string;
  value?: string;
}

export interface Reply {
  control?: FieldControl;
  alternative?: Alternative;
}

/** A function that sends a request. It calls `then` with the reply, unless another request has followed. */
export type Ask = (request: Request, then: (reply: Reply) => void) => void;

const VERB = "what-if";

export class KernelRequests {
  private awaited: { id: string; then: (reply: Reply) => void } | undefined;

  constructor(private readonly intend: (verb: string, args: object) => void) {}

  readonly ask: Ask = (request, then) => {
    // Every view of the widget gets the reply, also in other tabs.
    const id = Math.random().toString(36).slice(2);
    this.awaited = { id, then };
    this.intend(VERB, { ...request, id });
  };

  /** Handle a custom message of the widget. */
  readonly receive = (message: Reply & { k?: string; id?: string }): void => {
    if (message.k === VERB && message.id === this.awaited?.id) this.awaited?.then(message);
  };
}
