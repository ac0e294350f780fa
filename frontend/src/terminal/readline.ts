// Line editing with the keys of GNU Readline. It runs in the page, so a key needs no trip to the kernel.

import { isControlKey } from "./escapes";

const MAX_HISTORY = 500;
const graphemes = new Intl.Segmenter();

/** The line as it is displayed. */
export interface Line {
  prompt: string;
  before: string;
  after: string;
}

export function firstCharacter(text: string): string {
  return graphemes.segment(text).containing(0)?.segment ?? "";
}

function lastCharacter(text: string): string {
  return graphemes.segment(text).containing(text.length - 1)?.segment ?? "";
}

const ctrl = (letter: string) => String.fromCharCode(letter.charCodeAt(0) - 96);
const alt = (key: string) => `\x1b${key}`;

const BINDINGS = {
  left: [ctrl("b"), "\x1b[D", "\x1bOD"],
  right: [ctrl("f"), "\x1b[C", "\x1bOC"],
  wordLeft: [alt("b"), "\x1b[1;5D", "\x1b[1;3D"],
  wordRight: [alt("f"), "\x1b[1;5C", "\x1b[1;3C"],
  home: [ctrl("a"), "\x1b[H", "\x1bOH"],
  end: [ctrl("e"), "\x1b[F", "\x1bOF"],
  backspace: ["\x7f", ctrl("h")],
  delete: [ctrl("d"), "\x1b[3~"],
  killToEnd: [ctrl("k")],
  killToStart: [ctrl("u")],
  killArgument: [ctrl("w")],
  killWordLeft: [alt("\x7f")],
  killWordRight: [alt("d"), "\x1b[3;5~"],
  yank: [ctrl("y")],
  transpose: [ctrl("t")],
  undo: ["\x1f"],
  previous: [ctrl("p"), "\x1b[A", "\x1bOA"],
  next: [ctrl("n"), "\x1b[B", "\x1bOB"],
  lastArgument: [alt("."), alt("_")],
  search: [ctrl("r")],
  abort: [ctrl("g")],
};
type Action = keyof typeof BINDINGS;

const ACTIONS = new Map(
  Object.entries(BINDINGS).flatMap(([action, keys]) => keys.map((key) => [key, action as Action] as const)),
);

interface Search {
  query: string;
  failed: boolean;
  /** The line before the search began, for Ctrl-G. */
  original: string;
}

export class Readline {
  before = "";
  after = "";
  private killed = "";
  private undone: [string, string][] = [];
  /** The history entry that is shown, or null for the new line. */
  private position: number | null = null;
  private draft = "";
  private search: Search | null = null;
  private lastAction: Action | undefined;
  private recalled = { age: 0, text: "" };

  /** `history` is shared by all tabs. */
  constructor(private readonly history: string[]) {}

  get text(): string {
    return this.before + this.after;
  }

  line(prompt: string): Line {
    const { search, before, after } = this;
    if (!search) return { prompt, before, after };
    return { prompt: `(${search.failed ? "failed " : ""}reverse-i-search)\`${search.query}': `, before, after };
  }

  /** Return the line and begin a new one. */
  take(): string {
    const text = this.text;
    this.show("");
    this.position = this.search = null;
    this.undone = [];
    return text;
  }

  /** Add a line to the history, unless it is blank or repeats the last one. */
  remember(text: string): void {
    if (text.trim() && text !== this.history.at(-1)) this.history.push(text);
    if (this.history.length > MAX_HISTORY) this.history.shift();
  }

  endSearch(): void {
    this.search = null;
  }

  insert(text: string): void {
    if (this.search) this.find(this.search, this.search.query + text, 0);
    else this.before += text;
  }

  press(key: string): void {
    const action = ACTIONS.get(key);
    if (!isControlKey(key)) {
      if (this.lastAction || !this.undone.length) this.undone.push([this.before, this.after]);
      this.insert(key);
    } else if (!this.search || !this.pressInSearch(this.search, action)) {
      const previous: [string, string] = [this.before, this.after];
      if (action) this.perform(action);
      if (action !== "undo" && previous.join("") !== this.text) this.undone.push(previous);
    }
    this.lastAction = action;
  }

  private perform(action: Action): void {
    const { before, after } = this;
    const [last, first] = [lastCharacter(before), firstCharacter(after)];
    const wordLeft = /[\p{L}\p{N}]*[^\p{L}\p{N}]*$/u.exec(before)?.[0].length ?? 0;
    const wordRight = /^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(after)?.[0].length ?? 0;
    const actions: Record<Action, () => unknown> = {
      left: () => this.move(-last.length),
      right: () => this.move(first.length),
      wordLeft: () => this.move(-wordLeft),
      wordRight: () => this.move(wordRight),
      home: () => this.move(-before.length),
      end: () => this.move(after.length),
      backspace: () => this.remove(-last.length),
      delete: () => this.remove(first.length),
      killToEnd: () => this.kill(after.length),
      killToStart: () => this.kill(-before.length),
      killArgument: () => this.kill(-(/\S*\s*$/.exec(before)?.[0].length ?? 0)),
      killWordLeft: () => this.kill(-wordLeft),
      killWordRight: () => this.kill(wordRight),
      yank: () => this.insert(this.killed),
      transpose: () => this.transpose(),
      undo: () => ([this.before, this.after] = this.undone.pop() ?? [before, after]),
      previous: () => this.recall(-1),
      next: () => this.recall(1),
      lastArgument: () => this.insertLastArgument(),
      search: () => (this.search = { query: "", failed: false, original: this.text }),
      abort: () => {},
    };
    actions[action]();
  }

  private show(text: string, cursor = text.length): void {
    this.before = text.slice(0, cursor);
    this.after = text.slice(cursor);
  }

  private move(distance: number): void {
    this.show(this.text, this.before.length + distance);
  }

  /** Remove text after the cursor, or before it if `length` is negative, and return it. */
  private remove(length: number): string {
    const { text } = this;
    const [from, to] = [this.before.length + Math.min(length, 0), this.before.length + Math.max(length, 0)];
    this.show(text.slice(0, from) + text.slice(to), from);
    return text.slice(from, to);
  }

  /** Remove text for Ctrl-Y to insert. Consecutive kills accumulate. */
  private kill(length: number): void {
    if (!length) return;
    const earlier = this.lastAction?.startsWith("kill") ? this.killed : "";
    this.killed = length < 0 ? this.remove(length) + earlier : earlier + this.remove(length);
  }

  private transpose(): void {
    if (!this.before || firstCharacter(this.text) === this.text) return;
    this.move(firstCharacter(this.after).length);
    const second = this.remove(-lastCharacter(this.before).length);
    this.insert(second + this.remove(-lastCharacter(this.before).length));
  }

  private recall(step: number): void {
    const position = (this.position ?? this.history.length) + step;
    if (position < 0 || position > this.history.length) return;
    if (this.position === null) this.draft = this.text;
    this.position = position < this.history.length ? position : null;
    this.show(this.history[position] ?? this.draft);
  }

  /** Insert the last word of the previous line. Pressed again, the key goes one line further back. */
  private insertLastArgument(): void {
    const repeated = this.lastAction === "lastArgument";
    const age = repeated ? this.recalled.age + 1 : 1;
    const text = this.history.at(-age)?.trim().split(/\s+/).at(-1) ?? "";
    if (repeated) this.remove(-this.recalled.text.length);
    this.recalled = { age, text };
    this.insert(text);
  }

  /** Handle a control key during Ctrl-R. Returns false if the key ends the search and has its usual effect. */
  private pressInSearch(search: Search, action: Action | undefined): boolean {
    if (action === "search") this.find(search, search.query, 1);
    else if (action === "backspace") {
      this.position = null;
      this.find(search, search.query.slice(0, -lastCharacter(search.query).length), 0);
    } else {
      this.search = null;
      if (action !== "abort") return false;
      this.position = null;
      this.show(search.original);
    }
    return true;
  }

  /** Show the newest history entry that contains `query`, starting `skip` entries before the one that is shown. */
  private find(search: Search, query: string, skip: number): void {
    search.query = query;
    search.failed = false;
    if (!query) return;
    const newest = (this.position ?? this.history.length) - skip;
    const found = this.history.findLastIndex(
      (entry, index) => index <= newest && entry.includes(query) && !(skip && entry === this.text),
    );
    search.failed = found < 0;
    if (search.failed) return;
    if (this.position === null) this.draft = search.original;
    this.position = found;
    this.show(this.history[found], this.history[found].lastIndexOf(query));
  }
}
