// The comm between a notebook and the dock in its kernel (`k8slab/widgets/dock.py`).

import { Notification } from "@jupyterlab/apputils";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import type { Kernel } from "@jupyterlab/services";
import { Signal } from "@lumino/signaling";
import { _ } from "../../i18n";
import { isOnHub } from "../hub/service";
import type { Block, Button } from "../workbench/practice-view";

const TARGET = "k8slab.dock";

export type TabName = "board" | "browser" | "chaos";

/** The model IDs of the kernel's docked widgets; empty where there is none yet. */
export interface Models {
  board: string;
  terminal: string;
  browser?: string;
  chaos?: string;
  /** Whether the lab has no other tabs. */
  onlyBoard?: boolean;
  /** The board's branch that the terminal and the browser show, if it is not the first. */
  branch?: string;
  /** Whether they may move to a branch. They may not if the learner's actions are recorded. */
  canFork?: boolean;
  /** How many labs this kernel's dock has shown. */
  labs: number;
}

/** A `%%recorded` cell, with the IDs of the notebook cell that ran before it and of the previous recorded cell. */
export interface RecordedCell {
  id: string;
  source: string;
  after: string;
  previous: string;
  /** Whether the notebook keeps its own version of the cell, which the kernel may not have read yet. */
  initial?: boolean;
}

/** A notebook's recorded cells. Logs of help and copies of files are no part of a kernel's state, and are in `stored`. */
export interface NotebookCells {
  cells: RecordedCell[];
  stored: Record<string, string>;
}

/** The kernel's answer to a notebook with newer work: the IDs of the cells that it does not know, and its own cells. */
export interface Conflict {
  unknown: string[];
  cells: RecordedCell[];
}

/** What the panel of an incident or an exam shows (`k8slab/widgets/practice.py`). */
export interface PracticePage {
  blocks: Block[];
  wide: boolean;
  board: boolean;
  /** The buttons that replace the workbench's own Start again. Only an exam has them. */
  toolbar: Button[] | null;
}

/** What a lesson's live cluster is, with the descriptions of its changes and of the experiments that were set aside. */
export interface LessonState {
  place: "lesson" | "experiment" | "earlier" | "challenge" | "stage";
  /** What is still missing, if the changes are about the open task. */
  progress: string;
  changes: string;
  kept: string[];
}

/** The source that repeats a task's solution from the terminal. With `runs`, the page runs the cell too. */
export interface TaskAnswer {
  task: string;
  original: string;
  source: string;
  runs: boolean;
}

/** A message from `k8slab/course/lessons/checkpoints/dock_bar.py`. It has one of these fields. */
export interface LessonMessage {
  state?: LessonState | null;
  answer?: TaskAnswer;
  /** The metadata that `checkpoints/stored_work.py` reads. */
  work?: object;
  explanation?: string;
  file?: string;
}

/** What a lesson's notebook has stored: its metadata `k8slab_work`, and the source of each task's cell. */
export interface LessonWork {
  work: object;
  tasks: Record<string, string>;
}

/** A step of a long action, or its end with the text of an error. */
type Progress = { progress: string } | { done: string };

const NONE: Models = { board: "", terminal: "", labs: 0 };

export class Connection {
  models = NONE;
  readonly changed = new Signal<this, Models>(this);
  /** Emitted when a command such as `minikube service` opens a tab. */
  readonly tabRequested = new Signal<this, TabName>(this);
  readonly recorded = new Signal<this, RecordedCell>(this);
  /** Emitted with the ID of the cell whose exam the learner has discarded. */
  readonly discarded = new Signal<this, string>(this);
  /** Emitted when the notebook has newer work than the kernel, and with null when that comm has ended. */
  readonly conflicted = new Signal<this, Conflict | null>(this);
  practice: PracticePage | null = null;
  readonly practiceChanged = new Signal<this, void>(this);
  readonly progressed = new Signal<this, Progress>(this);
  readonly lesson = new Signal<this, LessonMessage>(this);
  private storedCells: (() => NotebookCells) | null = null;
  private lessonWork: (() => LessonWork) | null = null;
  private comm: Kernel.IComm | null = null;
  private wanted = false;
  /** Whether the kernel closed the comm because it does not know the target. */
  private refused = false;

  constructor(private readonly panel: NotebookPanel) {
    const { sessionContext } = panel;
    sessionContext.kernelChanged.connect(this.reset, this);
    sessionContext.statusChanged.connect(this.onStatus, this);
    sessionContext.connectionStatusChanged.connect(this.onConnectionStatus, this);
    // A plain Python kernel accepts the comm only after a cell has loaded k8slab.
    NotebookActions.executed.connect(this.onExecuted, this);
    panel.disposed.connect(() => {
      Signal.clearData(this);
      if (this.comm && !this.comm.isDisposed && !sessionContext.isDisposed) this.comm.close();
    });
  }

  /** Connect to the kernel now, and again after every restart. */
  open(): void {
    this.wanted = true;
    this.connect();
  }

  /** Ask the kernel to send the learner's terminal and board actions, if it knows all cells that the notebook has. */
  startRecording(storedCells = this.storedCells): void {
    this.storedCells = storedCells;
    if (storedCells) this.comm?.send({ open: "recording", ...(storedCells() as object) });
  }

  /** Ask the kernel for the work and the answers that a lesson's notebook lacks, now and after each reconnect. */
  syncLesson(lessonWork = this.lessonWork): void {
    this.lessonWork = lessonWork;
    if (lessonWork && !this.comm?.isDisposed) this.comm?.send({ open: "lesson", ...(lessonWork() as object) });
  }

  /** Replace the comm. The messages that are still on their way through the old one are ignored. */
  reopen(): void {
    const old = this.refused ? null : this.comm;
    this.reset();
    // Both comms share a subshell. If the old one closed first, JupyterLab would delete it under the new one.
    setTimeout(() => old && !old.isDisposed && old.close());
  }

  /** Ask the kernel for a widget, unless it exists. */
  request(name: TabName | "terminal"): void {
    if (this.models.board && !this.models[name]) this.comm?.send({ open: name });
  }

  /** Ask the kernel to replace a widget that this page cannot show. */
  renew(name: TabName | "terminal"): void {
    this.comm?.send({ renew: name, open: name });
  }

  /** Move the board, the browser and the terminal to a new branch that starts at a lab time, in microseconds. */
  fork(time: number): void {
    this.comm?.send({ fork: time });
  }

  /** Pass a click in the panel of an incident or an exam, or in the bar of a lesson, to the kernel. */
  act(verb: string, value: unknown): void {
    this.comm?.send({ verb, value: value as never });
  }

  private connect(): void {
    const kernel = this.panel.sessionContext.session?.kernel;
    if (!this.wanted || this.comm || !kernel || !["idle", "busy"].includes(kernel.status)) return;
    // JupyterLab gives comms only to the first connection to a kernel, which a tab that was closed early can keep.
    if (!kernel.handleComms) {
      this.wanted = false;
      Notification.warning(_("This notebook cannot show widgets. Save it and reload the page."), { autoClose: false });
      return;
    }
    const comm = kernel.createComm(TARGET);
    this.comm = comm;
    comm.onMsg = ({ content }) => {
      if (this.comm !== comm) return;
      const data = content.data as unknown as
        | Models
        | Progress
        | { recorded: RecordedCell[] }
        | { tab: TabName }
        | { lesson: LessonMessage }
        | { discarded: string }
        | { conflict: Conflict }
        | { practice: PracticePage | null };
      if ("recorded" in data) for (const cell of data.recorded) this.recorded.emit(cell);
      else if ("discarded" in data) this.discarded.emit(data.discarded);
      else if ("lesson" in data) this.lesson.emit(data.lesson);
      else if ("tab" in data) this.tabRequested.emit(data.tab);
      else if ("conflict" in data) this.conflicted.emit(data.conflict);
      else if ("practice" in data) this.showPractice(data.practice);
      else if ("board" in data) this.update(data);
      else this.progressed.emit(data);
    };
    comm.onClose = () => {
      if (this.comm === comm) this.refused = true;
    };
    comm.open({});
    this.startRecording();
    this.syncLesson();
  }

  private onExecuted(_: unknown, { notebook }: { notebook: unknown }): void {
    // The browser site's kernel can miss a comm that is opened while it starts, and does not close it.
    if (notebook !== this.panel.content || !this.wanted || this.models.board || this.practice) return;
    // A new comm would wait behind the queued cells, and a hand-in would lack the files that they store meanwhile.
    if (isOnHub() && this.comm && !this.refused) return;
    this.reopen();
  }

  private onStatus(_: unknown, status: Kernel.Status): void {
    if (["restarting", "autorestarting", "dead"].includes(status)) this.reset();
    else this.connect();
  }

  /** Ask for the recorded cells and the panel again, and unblock the panel: a broken websocket loses messages. */
  private onConnectionStatus(_: unknown, status: Kernel.ConnectionStatus): void {
    if (status !== "connected" || !this.comm || this.comm.isDisposed) return;
    this.startRecording();
    this.syncLesson();
    this.progressed.emit({ done: "" });
  }

  private reset(): void {
    this.comm = null;
    this.refused = false;
    this.conflicted.emit(null);
    this.lesson.emit({ state: null });
    this.update(NONE);
    this.showPractice(null);
    this.connect();
  }

  private showPractice(page: PracticePage | null): void {
    this.practice = page;
    this.practiceChanged.emit();
  }

  private update(models: Models): void {
    this.models = models;
    this.changed.emit(models);
  }
}
