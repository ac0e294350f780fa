// An xterm.js terminal that shows output with the line being edited below it.

import { FitAddon } from "@xterm/addon-fit";
import { Unicode11Addon } from "@xterm/addon-unicode11";
import { type ITheme, Terminal } from "@xterm/xterm";
import { _, N_ } from "../i18n";
import { firstCharacter, type Line } from "./readline";
import { announceNewOutput } from "./screen-reader";

/** Tab completes a command, so the terminal must name the key that moves the focus instead. */
export const LEAVING = N_("Press Shift+Tab to leave the terminal.");
const UNREADABLE = N_("To hear the output, press Shift+Tab and turn on the switch Screen reader.");
const TOO_LONG = N_("Only the first 20 lines are read aloud. For the others, press Shift+Tab and read on from there.");
const SCROLLBACK_LINES = 5000;
/** A hidden browser tab parses output slowly, so only this many characters may wait for it. */
const MAX_BACKLOG = 500_000;
/** The Chinese fonts come last, so that they draw only the characters that the others lack. */
const FONT =
  'ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC"';

/** A position relative to the start of a line that may wrap over several rows. */
interface Position {
  row: number;
  column: number;
}

/** A narrow terminal gets a smaller font, so that `kubectl get pods` fits on a line even in the dock. */
const usualFontSize = (width: number) => (width < 550 ? 10.25 : width < 600 ? 11 : width < 680 ? 12 : 13);

/** Return a terminal's font size. A layout can ask for a number of columns, each of which is about 0.62 em wide. */
function fontSize(host: HTMLElement): number {
  const columns = Number(getComputedStyle(host).getPropertyValue("--k8slab-terminal-columns"));
  const fitting = Math.floor((4 * host.clientWidth) / columns / 0.62) / 4;
  return Math.max(10.25, Math.min(usualFontSize(host.clientWidth), fitting));
}
const up = (rows: number) => (rows > 0 ? `\x1b[${rows}A` : "");
const toColumn = (column: number) => `\x1b[${column + 1}G`;
const expandTabs = (text: string) => text.replaceAll("\t", "    ");

/**
 * Screen writes in steps, and each step begins when xterm.js has parsed the one before it. A step can therefore read
 * the cursor's position, and this class needs no table of character widths and no model of wrapping.
 */
export class Screen {
  readonly terminal = new Terminal({
    allowProposedApi: true,
    convertEol: true,
    cursorInactiveStyle: "outline",
    fontFamily: FONT,
    fontSize: 13,
    lineHeight: 1.1,
    minimumContrastRatio: 4.5,
    scrollback: SCROLLBACK_LINES,
  });
  private readonly fitter = new FitAddon();
  private readonly steps: (() => string)[] = [];
  private writing = false;
  private backlog = "";
  private wanted: Line | null = null;
  private drawn: { line: Line; start: Position } | null = null;

  constructor(private readonly host: HTMLElement) {
    this.terminal.loadAddon(this.fitter);
    this.terminal.loadAddon(new Unicode11Addon());
    this.terminal.unicode.activeVersion = "11";
  }

  get isAlternate(): boolean {
    return this.terminal.buffer.active.type === "alternate";
  }

  set theme(theme: ITheme) {
    this.terminal.options.theme = theme;
  }

  /** Whether screen readers get the output. xterm.js then ignores text that arrives without a key, such as an emoji. */
  set isReadable(isReadable: boolean) {
    this.terminal.options.screenReaderMode = isReadable;
    this.prepareForScreenReader();
  }

  /** Write output above the line being edited. */
  write(text: string): void {
    this.backlog = (this.backlog + text).slice(-MAX_BACKLOG);
    this.run();
  }

  /** Show the line being edited, or none. */
  show(line: Line | null): void {
    this.wanted = line && { prompt: line.prompt, before: expandTabs(line.before), after: expandTabs(line.after) };
    this.run();
  }

  /** Turn the line being edited into output, followed by `ending`. */
  commit(line: Line, ending: string): void {
    this.wanted = null;
    this.write(`${line.prompt}${expandTabs(line.before + line.after)}${ending}`);
  }

  /** Move what is on the screen into the scrollback, as Ctrl-L does. */
  clear(): void {
    this.steps.push(
      () => this.erase(),
      () => `${"\n".repeat(this.terminal.rows - 1)}\x1b[H\x1b[J`,
    );
    this.run();
  }

  /** Fit the terminal to its element. The line being edited is redrawn, because xterm.js does not reflow it. */
  fit(): void {
    if (!this.host.clientWidth || !this.host.clientHeight) return;
    if (!this.terminal.element) {
      this.terminal.open(this.host);
      this.prepareForScreenReader();
    }
    this.terminal.options.fontSize = fontSize(this.host);
    const size = this.fitter.proposeDimensions();
    if (!size || (size.cols === this.terminal.cols && size.rows === this.terminal.rows)) return;
    this.steps.push(
      () => this.erase(),
      () => {
        this.fitter.fit();
        return "";
      },
    );
    this.run();
  }

  private prepareForScreenReader(): void {
    Terminal.strings.tooMuchOutput = _(TOO_LONG);
    announceNewOutput(this.terminal.element);
    const { textarea, options } = this.terminal;
    textarea?.setAttribute("aria-description", _(options.screenReaderMode ? LEAVING : UNREADABLE));
  }

  private run(): void {
    while (!this.writing && (this.steps.length || this.plan())) {
      const text = this.steps.shift()?.();
      if (!text) continue;
      this.writing = true;
      this.terminal.write(text, () => {
        this.writing = false;
        this.run();
      });
    }
  }

  /** Queue the steps that bring the screen up to date. Returns false if it is up to date. */
  private plan(): boolean {
    const { wanted, drawn, backlog } = this;
    this.backlog = "";
    const shown = drawn && !drawn.line.after ? drawn.line.prompt + drawn.line.before : "";
    // An entered line stays as it is, because a screen reader would speak it again if it were redrawn.
    if (shown && backlog.startsWith(shown)) {
      this.drawn = null;
      this.steps.push(() => backlog.slice(shown.length));
    } else if (backlog || (drawn && !wanted)) this.steps.push(() => this.erase() + backlog);
    else if (!wanted || (this.isAlternate && !wanted.prompt)) return false;
    else if (!drawn) this.draw(wanted);
    else if (JSON.stringify(wanted) === JSON.stringify(drawn.line)) return false;
    else if (isAppended(drawn.line, wanted)) {
      const added = wanted.before.slice(drawn.line.before.length);
      drawn.line = wanted;
      this.steps.push(() => added);
    } else this.steps.push(() => this.erase());
    return true;
  }

  private erase(): string {
    const start = this.drawn?.start;
    const isEmpty = !this.drawn || !Object.values(this.drawn.line).some(Boolean);
    this.drawn = null;
    return start && !isEmpty ? `${this.moveTo(start)}\x1b[J` : "";
  }

  private draw(line: Line): void {
    const next = firstCharacter(line.after);
    let cursor: Position;
    this.steps.push(
      // A prompt starts on a new row, even after output that has no final newline.
      () => (line.prompt && this.cursor().column ? "\r\n" : ""),
      () => {
        this.drawn = { line, start: this.cursor() };
        return line.prompt + line.before + next;
      },
    );
    if (!next) return;
    this.steps.push(
      () => {
        cursor = this.startOfLastCharacter();
        return line.after.slice(next.length);
      },
      () => this.moveTo(cursor),
    );
  }

  private moveTo(position: Position): string {
    return up(this.cursor().row - position.row) + toColumn(position.column);
  }

  private cursor(): Position {
    const buffer = this.terminal.buffer.active;
    let row = 0;
    while (buffer.getLine(buffer.baseY + buffer.cursorY - row)?.isWrapped) row += 1;
    return { row, column: buffer.cursorX };
  }

  private startOfLastCharacter(): Position {
    const buffer = this.terminal.buffer.active;
    const { row, column } = this.cursor();
    // The second cell of a wide character has the width 0.
    const isWide =
      buffer
        .getLine(buffer.baseY + buffer.cursorY)
        ?.getCell(column - 1)
        ?.getWidth() === 0;
    return { row, column: column - (isWide ? 2 : 1) };
  }
}

function isAppended(old: Line, line: Line): boolean {
  return old.prompt === line.prompt && !old.after && !line.after && line.before.startsWith(old.before);
}
