// One tab of the terminal: it routes keys to the line editor, to the running program or to the text editor.

import type { Editor, EditorOptions } from "../editor/editor";
import { _ } from "../i18n";
import { retry } from "../reconnect";
import { containsFocus, element } from "./dom";
import { plainText, safeOutput, splitKeys } from "./escapes";
import { onUncomposedText } from "./input-method";
import type { EditRequest, FileReply, Mode, TabMessage, TabUpdate } from "./protocol";
import { Readline } from "./readline";
import { Screen } from "./screen";

const [ENTER, TAB, CTRL_C, CTRL_D, CTRL_L, CTRL_Z] = ["\r", "\t", "\x03", "\x04", "\x0c", "\x1a"];
const MAX_CANDIDATES = 200;
/** Chinese, Japanese and Korean characters with their punctuation, full-width forms, and emoji. */
const DOUBLE_WIDTH = /[\p{sc=Han}\u3000-\u30ff\uac00-\ud7a3\uff01-\uff60\p{Emoji_Presentation}]/gu;

/** A key, or pasted text in which a tab is a character and not a request to complete. */
type Input = string | { pasted: string };

/** The number of the last request in this page. The kernel uses it to recognize a request that is sent again. */
let lastRequest = 0;

export interface TabHost {
  history: string[];
  send(message: TabMessage & { request?: number }): void;
  /** Tell the kernel that the learner is typing, which keeps the clock running. */
  noteUse(): void;
  loadEditor(): Promise<{ openEditor(options: EditorOptions): Editor }>;
}

export class Tab {
  readonly node = element("div", { class: "k8slab-terminal-pane" });
  readonly screen: Screen;
  title = "";
  mode: Mode = "busy";
  /** The number of the newest request while the kernel has not answered it, and otherwise 0. */
  awaiting = 0;
  private readonly screenNode = element("div", { class: "k8slab-terminal-screen" });
  private readonly readline: Readline;
  private prompt = "";
  /** Input that has not been handled, because the kernel has not yet said what the last line started. */
  private inputs: Input[] = [];
  /** Lines that were typed while a command ran. They run after it. */
  private typedAhead: string[] = [];
  private editing: { number: number; editor?: Editor } | null = null;
  /** The editor's file request that the kernel has not answered. */
  private transferring: { request: number; resolve(reply: FileReply): void } | null = null;

  constructor(private readonly host: TabHost) {
    this.readline = new Readline(host.history);
    this.screen = new Screen(this.screenNode);
    this.node.append(this.screenNode);
    const { terminal } = this.screen;
    terminal.onData((data) => this.receive(splitKeys(data)));
    onUncomposedText(this.screenNode, (text) => terminal.input(text));
    terminal.onResize(() => this.sendSize());
    terminal.attachCustomKeyEventHandler((event) => !this.isBrowserKey(event));
    this.screenNode.addEventListener("paste", (event) => this.paste(event), true);
    // Two views of one tab can differ in size, and the one that the learner types in counts.
    this.screenNode.addEventListener("focusin", () => this.sendSize());
  }

  focus(): void {
    this.screen.fit();
    (this.editing?.editor ?? this.screen.terminal).focus();
  }

  dispose(): void {
    this.awaiting = 0;
    this.editing?.editor?.close();
    this.editing = null;
    this.screen.terminal.dispose();
    this.node.remove();
  }

  /** Apply an update from the kernel. `isAnswer` says that it answers this view's input. */
  update(update: TabUpdate, isAnswer: boolean): void {
    this.title = update.title;
    this.mode = update.mode;
    this.node.dataset.mode = update.mode;
    this.prompt = update.mode === "line" ? safeOutput(update.prompt) : "";
    if (isAnswer && update.request === this.awaiting) this.awaiting = 0;
    this.screen.write(safeOutput((isAnswer ? "" : (update.echo ?? "")) + update.output));
    void this.showEditor(update.edit);
    this.handleInputs();
  }

  /** Insert what all candidates have in common, or list them if that adds nothing. */
  complete(word: string, found: string[]): void {
    const candidates = found.map(plainText).sort();
    const common = candidates.reduce(commonPrefix, candidates[0] ?? "");
    const { readline } = this;
    if (candidates.length === 1 || common.length > word.length) {
      const space = candidates.length === 1 && !/[/= ]$/.test(common) && !readline.after.startsWith(" ") ? " " : "";
      readline.before = readline.before.slice(0, readline.before.length - word.length) + common + space;
    } else if (candidates.length) {
      this.screen.commit(readline.line(this.prompt), `\n${columns(candidates, this.screen.terminal.cols)}`);
    }
  }

  saved(reply: FileReply & { request: number }): void {
    if (reply.request !== this.transferring?.request) return;
    this.transferring.resolve(reply);
    this.transferring = null;
  }

  private sendSize(): void {
    this.host.send({ k: "resize", columns: this.screen.terminal.cols, rows: this.screen.terminal.rows });
  }

  /** Tell whether the browser handles a key: copying, pasting, and Shift-Tab, which leaves the terminal. */
  private isBrowserKey(event: KeyboardEvent): boolean {
    const { terminal } = this.screen;
    const key = event.key.toLowerCase();
    if (key === "tab") return event.shiftKey;
    if (!event.ctrlKey || event.altKey) return false;
    if (key !== "c" || !(event.shiftKey || terminal.hasSelection())) return key === "v";
    if (event.type === "keydown") {
      event.preventDefault();
      // The Clipboard API is missing on pages that are served without HTTPS.
      document.execCommand("copy");
      terminal.clearSelection();
    }
    return true;
  }

  private paste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const lines = (event.clipboardData?.getData("text/plain") ?? "").split(/\r\n?|\n/);
    this.screen.terminal.scrollToBottom();
    this.receive(lines.flatMap((line) => [ENTER, { pasted: plainText(line) }]).slice(1));
  }

  private receive(inputs: Input[]): void {
    if (inputs.includes(CTRL_C) && (this.awaiting || this.mode === "busy")) {
      // Ctrl-C overtakes and discards the input that is waiting.
      this.inputs = [];
      this.typedAhead = [];
      this.submit({ k: "interrupt", text: "" }, "^C\n");
      return;
    }
    this.inputs = this.inputs.concat(inputs);
    this.handleInputs();
    this.host.noteUse();
  }

  private handleInputs(): void {
    if (this.mode !== "busy" && this.typedAhead.length) {
      const lines = this.typedAhead.splice(0).flatMap((pasted) => [{ pasted }, ENTER]);
      this.inputs = [...lines, { pasted: this.readline.take() }, ...this.inputs];
    }
    while (!this.awaiting) {
      const input = this.inputs.shift();
      if (input === undefined) break;
      if (this.mode === "keys") this.request({ k: "keys", text: typeof input === "string" ? input : input.pasted });
      else if (this.mode === "line" || this.mode === "busy") this.editLine(input);
    }
    if (this.awaiting) return;
    this.screen.show(this.mode === "line" || this.mode === "busy" ? this.readline.line(this.prompt) : null);
  }

  private editLine(input: Input): void {
    const { readline } = this;
    if (typeof input !== "string") readline.insert(input.pasted);
    else if (input === ENTER || input === "\n") this.enter();
    else if (input === CTRL_C) this.submit({ k: "interrupt", text: readline.text }, "^C\n");
    else if (input === CTRL_D && !readline.text) this.submit({ k: "eof" }, this.prompt ? "\n" : "");
    else if (input === CTRL_L) this.screen.clear();
    else if (input === CTRL_Z) this.refuseSuspending();
    else if (input === TAB && this.prompt) {
      readline.endSearch();
      this.screen.show(readline.line(this.prompt));
      this.request({ k: "complete", before: readline.before, after: readline.after });
    } else if (input === TAB) readline.insert(TAB);
    else readline.press(input);
  }

  private refuseSuspending(): void {
    const notice = _("k8slab: Ctrl-Z is not simulated. Stop the command with Ctrl-C, or open another tab.");
    if (!this.screen.isAlternate) this.screen.write(`^Z\n${notice}\n`);
  }

  private enter(): void {
    const { text } = this.readline;
    if (this.mode === "busy") {
      this.typedAhead.push(text);
      this.commit("\n");
      return;
    }
    if (this.prompt) this.readline.remember(text);
    this.submit({ k: "line", text }, "\n");
  }

  private commit(ending: string): void {
    const line = { prompt: this.awaiting ? "" : this.prompt, before: this.readline.take(), after: "" };
    if (line.prompt || !this.screen.isAlternate) this.screen.commit(line, ending);
  }

  private submit(message: TabMessage, ending: string): void {
    this.commit(ending);
    this.request(message);
  }

  /**
   * Send a message until the kernel answers, because a broken connection can lose it. Further input waits.
   * With `after`, the message is first sent when that promise has resolved.
   */
  private request(message: TabMessage, after?: Promise<unknown>): void {
    const request = ++lastRequest;
    this.awaiting = request;
    const send = () =>
      retry(
        () => this.host.send({ ...message, request }),
        () => this.awaiting !== request,
      );
    if (after) void after.then(send);
    else send();
  }

  /** Send an editor's file request until the kernel answers. It ends with its editor, so no other file gets the text. */
  private transfer(message: TabMessage, editing: Tab["editing"]): Promise<FileReply> {
    const request = ++lastRequest;
    const closed = { request, error: "the editor has been closed" };
    return new Promise((resolve) => {
      this.transferring?.resolve(closed);
      this.transferring = { request, resolve };
      retry(
        () => (this.editing === editing ? this.host.send({ ...message, request }) : this.saved(closed)),
        () => this.transferring?.request !== request,
      );
    });
  }

  private async showEditor(request: EditRequest | null): Promise<void> {
    if (this.editing?.number === request?.number) return;
    const editing: Tab["editing"] = request && { number: request.number };
    const hadFocus = containsFocus(this.node);
    this.editing?.editor?.close();
    this.editing = editing;
    this.screenNode.inert = false;
    if (hadFocus) this.focus();
    if (!request || !editing) return;
    const { openEditor } = await this.host.loadEditor();
    if (this.editing !== editing) return;
    const takesFocus = containsFocus(this.node);
    // Each file request waits for the one before it, so that a lost save is not overtaken.
    let last = Promise.resolve<FileReply>({ error: "" });
    const transfer = (message: TabMessage) => {
      last = last.then(() => this.transfer(message, editing));
      return last;
    };
    editing.editor = openEditor({
      ...request,
      parent: this.node,
      changed: (text) => {
        this.host.send({ k: "draft", text });
        this.host.noteUse();
      },
      save: async (text) => (await transfer({ k: "save", text })).error,
      transfer,
      quit: () => {
        // The keys that follow `:wq` belong to the shell, even before the kernel has answered.
        this.request({ k: "finish" }, last);
        editing.editor?.close();
        editing.editor = undefined;
        this.screenNode.inert = false;
        this.focus();
      },
    });
    if (takesFocus) editing.editor.focus();
    this.screenNode.inert = true;
  }
}

function commonPrefix(first: string, second: string): string {
  let length = 0;
  while (length < first.length && first[length] === second[length]) length += 1;
  return first.slice(0, length);
}

/** Return the number of terminal columns that a text takes. */
function displayWidth(text: string): number {
  return [...text].length + (text.match(DOUBLE_WIDTH)?.length ?? 0);
}

/** Lay out completions in columns as bash does, with only the last part of each path. */
function columns(candidates: string[], width: number): string {
  const names = candidates.slice(0, MAX_CANDIDATES).map((name) => name.replace(/^.*\/(?=.)/, ""));
  const cell = Math.max(...names.map(displayWidth)) + 2;
  const rows = Math.ceil(names.length / Math.max(1, Math.floor(width / cell)));
  const lines = Array.from({ length: rows }, () => "");
  names.forEach((name, index) => {
    lines[index % rows] += name + " ".repeat(cell - displayWidth(name));
  });
  if (candidates.length > names.length) lines.push(_("... and {n} more", { n: candidates.length - names.length }));
  return lines.map((line) => `${line.trimEnd()}\n`).join("");
}
