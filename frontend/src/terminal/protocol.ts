// The messages between the terminal widget and `k8slab/widgets/shell.py`.

/** What the shell expects next. `k8slab/notebook/terminal/shell_session.py` describes each mode. */
export type Mode = "line" | "busy" | "keys" | "edit" | "closed";

export interface EditRequest {
  /** Distinguishes an editor that reopens from the one before it. */
  number: number;
  name: string;
  /** The text as it was last saved. */
  text: string;
  /** The unsaved text, if a page was reloaded during the edit. */
  draft: string | null;
  keys: "vim" | "nano";
}

/** A request of vim's `:r FILE` or `:w FILE`. */
export type FileRequest = { k: "read"; name: string } | { k: "write"; name: string; text: string; force: boolean };

export interface FileReply {
  error: string;
  /** The content of a file that was read. */
  text?: string;
}

/** A request to copy a file between the computer and the node. `data` is in base64. */
export type TransferRequest = { k: "upload"; name: string; data: string } | { k: "download"; name: string };

export interface TransferReply {
  name: string;
  /** A confirmation, or the reason for a failure. */
  text?: string;
  failed?: boolean;
  data?: string;
}

export interface TabUpdate {
  tab: number;
  title: string;
  output: string;
  mode: Mode;
  prompt: string;
  edit: EditRequest | null;
  /** The view whose input this update answers. That view has already shown `echo`. */
  view?: string;
  echo?: string;
  /** The number that the view gave to that input; 0 if it gave none. */
  request?: number;
}

export interface ClockState {
  /** Lab time in microseconds. */
  time: number;
  playing: boolean;
  /** The learner paused the clock, so typing does not start it. */
  held: boolean;
}

export type KernelMessage =
  | { k: "state"; view: string; tabs: TabUpdate[]; history: string[] }
  | ({ k: "update" } & TabUpdate)
  | ({ k: "clock" } & ClockState)
  | { k: "completion"; tab: number; view: string; word: string; candidates: string[] }
  | ({ k: "saved"; tab: number; view: string; request: number } & FileReply)
  | ({ k: "transferred"; view: string } & TransferReply)
  | { k: "error"; text: string };

export type TabMessage =
  | { k: "line"; text: string }
  | { k: "keys"; text: string }
  | { k: "interrupt"; text: string }
  | { k: "eof" }
  | { k: "resize"; columns: number; rows: number }
  | { k: "complete"; before: string; after: string }
  | { k: "draft"; text: string }
  | { k: "save"; text: string }
  | FileRequest
  | TransferRequest
  | { k: "finish" }
  | { k: "close" };

export type ViewMessage =
  | (TabMessage & { tab: number; request?: number })
  | { k: "hello" | "bye" | "open" | "use" | "play" | "pause" }
  | { k: "skip"; seconds: number };
