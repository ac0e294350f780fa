// What all views of one model share: the cluster as the kernel tells it, and the way to ask for something.
// The session keeps the state, so that a second view and a view shown again are never blank.

import { OverviewHistory } from "../../../frontend/src/board/overview";
import { UsageHistory } from "../../../frontend/src/board/usage";
import { _ } from "../../../frontend/src/i18n";
import { Replica } from "./replica.js";
import { Timeline } from "./timeline.js";
import { asViews } from "./host.js";

const MAX_EVENTS = 500;
const PATIENCE = 1500; // milliseconds until a snapshot is asked for again
const LONG = 20000; // the same where the kernel has heard, and works on a large one

export class Session {
  constructor(model) {
    this.model = model;
    this.replica = new Replica();
    this.timeline = new Timeline(this.replica);
    this.usage = new UsageHistory();
    this.overview = new OverviewHistory();
    this.events = [];
    this.seen = 0; // how many events there were
    this.views = new Set();
    this.places = new Set(); // of still pictures, where the kernel speaks another version
    this.detail = null;
    this.marks = [];
    this.stage = null; // the diagram of the mode that is shown
    this.drawing = null;
    this.told = null; // what the panel asked for
    this.curious = []; // what waits for the names of Pods
    this.counter = 0;
    this.replica.choose(model.get("namespace"), model.get("system"));
    model.on("msg:custom", (message, buffers) => this.receive(message, asViews(buffers)));
    for (const name of ["namespace", "system"]) {
      model.on(`change:${name}`, () => this.replica.choose(model.get("namespace"), model.get("system")));
    }
    for (const name of ["paused", "speed", "selected", "theme", "height", "namespace", "system", "mode", "branch", "mirror"]) {
      model.on(`change:${name}`, () => this.changed());
    }
    model.on("comm_live_update", () => this.lose(_("The kernel has stopped. To bring the board back, run the cell again.")));
    model.on("change:notice", () => this.views.forEach((view) => view.toast(model.get("notice"))));
    if (this.mismatch) model.send({ k: "picture" });
    else this.hello(0);
    this.leaving = () => this.views.size && model.send({ k: "bye" });
  }

  get mismatch() {
    return this.model.get("schema") !== LOOK.schema;
  }

  // Ask for everything; where custom messages do not get through, by a trait.
  hello(tries) {
    if (tries % 2) this.intend("hello");
    else this.model.send({ k: "hello", schema: LOOK.schema });
    this.expect(tries, PATIENCE);
  }

  expect(tries, patience) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      if (this.timeline.seq >= 0) return;
      if (tries < 7) this.hello(tries + 1);
      else this.lose(_("The kernel is not responding. To bring the board back, run the cell again."));
    }, patience);
  }

  // Nobody answers any more: say so instead of looking alive. A later answer takes it back.
  lose(text) {
    this.lost = text;
    this.changed();
    this.views.forEach((view) => view.showLoss());
  }

  receive(message, buffers) {
    clearTimeout(this.waiting);
    if (this.lost) this.lose("");
    if (message.k === "picture") {
      this.picture = message.html;
      this.places.forEach((place) => (place.innerHTML = message.html));
    } else if (message.k === "heard") {
      if (this.timeline.seq < 0) this.expect(0, LONG);
    } else if (message.k === "detail") {
      this.detail = message;
    } else if (message.k === "marks") {
      this.marks = message.marks;
    } else if (message.k === "stage") {
      if (message.past !== this.timeline.live) this.stage = message;
    } else if (message.k === "drawing") {
      this.drawing = message;
    } else if (message.k === "fly") {
      this.views.forEach((view) => view.fly(message));
    } else if (message.k === "told") {
      this.told = message;
    } else if (message.k === "seek") {
      this.seekTime(message.t ?? Infinity);
    } else if (message.k === "usage") {
      this.usage.take(message);
    } else if (message.k === "names") {
      this.replica.name(message, buffers);
      if (!this.replica.unnamed) this.curious.splice(0).forEach((then) => then());
    } else if (message.k === "snap" || message.k === "d") {
      // The whole history follows, possibly that of another lab.
      if (message.k === "snap" && message.history) Object.assign(this, { events: [], marks: [], detail: null, seen: this.seen + 1 });
      const { seq } = this.timeline;
      if (!this.timeline.take(message, buffers)) this.model.send({ k: "resync" });
      if (this.timeline.seq !== seq && message.k === "snap") Object.assign(this, { usage: new UsageHistory(), overview: new OverviewHistory() });
      if (this.timeline.seq !== seq && message.facts) this.overview.take(message.facts, this.timeline.start);
      if (this.timeline.seq !== seq && message.usage) this.usage.take(message.usage);
      if (message.ev) this.events.push(...message.ev);
      this.seen += message.ev ? message.ev.length : 0;
      if (this.events.length > 2 * MAX_EVENTS) this.events = this.events.slice(-MAX_EVENTS);
    }
    this.changed();
  }

  // Do something that needs the names of Pods: those of a large cluster are not there before somebody asks.
  named(then = () => {}) {
    const { unnamed, snapshot } = this.replica;
    if (!unnamed) return then();
    this.curious.push(then);
    if (this.asked !== snapshot) this.model.send({ k: "names" });
    this.asked = snapshot;
  }

  intend(verb, target = "", args = {}) {
    this.counter += 1;
    // Unique over several tabs too: the trait must change for the kernel to see it.
    this.model.set("intent", { n: `${Date.now()}.${this.counter}`, verb, target, args });
    this.model.save_changes();
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => this.lose(_("The kernel has not responded yet. It may be busy. If you restarted it, run the cell again.")), PATIENCE * 3);
  }

  select(target) {
    const same = this.model.get("selected") === target;
    if (!same) {
      this.told = this.detail = null;
      this.model.set("selected", target);
      this.model.save_changes();
    }
    if (this.told?.what === "compare") this.told = null;
    this.changed();
    this.reportClick(target);
  }

  reportClick(target) {
    if (target) this.model.send({ k: "click", target });
  }

  // Look at another time; the kernel draws the diagrams of the past, but not for each step of a finger that slides.
  seek(cursor) {
    this.timeline.seek(cursor);
    this.look();
  }

  seekTime(time) {
    this.timeline.seekTime(time);
    this.look();
  }

  look() {
    this.changed();
    if (this.looking) return;
    this.looking = setTimeout(() => {
      this.looking = 0;
      this.model.send({ k: "look", t: this.timeline.live ? null : this.timeline.time });
      // What the panel tells is of this time too; until it is there, the older answer stays.
      if (this.question) this.model.send({ ...this.question, ...this.when() });
    }, 120);
  }

  ask(target, what, typed = "") {
    this.told = null;
    const question = { k: "tell", target, what, typed };
    this.question = what && what !== "shell" && what !== "diagnosis" && what !== "compare" ? question : null;
    if (what) this.model.send({ ...question, ...this.when() });
  }

  when() {
    return { t: Math.round(this.timeline.time), past: !this.timeline.live };
  }

  // Give the replica the usage of the time that is shown, and return whether that changed it.
  showUsage() {
    if (this.usage.hasOverload && this.replica.unnamed && this.asked !== this.replica.snapshot) this.named();
    return this.usage.show(this.replica, this.timeline.time);
  }

  changed() {
    this.showUsage();
    this.views.forEach((view) => view.request());
  }

  add(view) {
    if (this.left) this.hello(0);
    this.left = false;
    this.views.add(view);
    window.addEventListener("pagehide", this.leaving);
  }

  close() {
    clearTimeout(this.timer);
    clearTimeout(this.waiting);
    window.removeEventListener("pagehide", this.leaving);
  }

  remove(view) {
    this.views.delete(view);
    if (!this.views.size) {
      this.left = true;
      window.removeEventListener("pagehide", this.leaving);
      this.model.send({ k: "bye" });
    }
  }
}
