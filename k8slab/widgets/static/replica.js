// The cluster as the kernel tells it: Pods and nodes by slot, and which cell of its node each Pod sits in.
// The byte layout is that of k8slab/widgets/protocol.py.

export const NO_NODE = 0xffff;
export const NODE_GONE = 255;
export const READY = 1; // a node's state; 0 is not ready, 2 not heard of
export const CORDONED = 1;
export const CONTROL_PLANE = 2;
export const POWERED_OFF = 4;
export const RECORD_SIZE = 12;
const NODE_SIZE = 16;
const POD_SIZE = 12;
const NODE_RECORD = 0x80000000;
const SYSTEM = "kube-system";
const TERMINAL = new Set([7, 8]); // Succeeded, Failed: they ask for nothing any more

function linesOf(strings) {
  return strings && strings.byteLength ? new TextDecoder().decode(strings).split("\n") : [];
}

function grown(array, size) {
  if (size <= array.length) return array;
  const bigger = new array.constructor(Math.max(size, array.length * 2, 64));
  bigger.set(array);
  return bigger;
}

// Pods of one kind on one node. A Pod keeps its cell; a free cell is used again by the next that comes.
class Cells {
  constructor() {
    this.slots = [];
    this.used = 0;
  }
  // `before` is the cell that it had here once (-1: none): who looks back in time finds everything where it was.
  add(slot, before) {
    this.used += 1;
    let cell = before;
    if (cell < 0 || (this.slots[cell] ?? -1) !== -1) {
      const free = this.used <= this.slots.length ? this.slots.indexOf(-1) : -1;
      cell = free >= 0 ? free : this.slots.length;
    }
    while (this.slots.length <= cell) this.slots.push(-1);
    this.slots[cell] = slot;
    return cell;
  }
  remove(cell) {
    this.slots[cell] = -1;
    this.used -= 1;
    while (this.slots.length && this.slots[this.slots.length - 1] === -1) this.slots.pop();
  }
}

export class Replica {
  constructor() {
    this.version = 0;
    this.namespace = "";
    this.system = true;
    this.clear();
  }

  clear() {
    this.nodes = []; // by slot: {name, roles, taints, state, flags, cpu, memory, most, usedCpu, usedMemory, usage, count, own, theirs}
    this.order = null;
    this.pods = 0;
    this.node = new Uint16Array(0);
    this.state = new Uint8Array(0);
    this.reason = new Uint8Array(0);
    this.cell = new Int32Array(0);
    this.oldCell = new Int32Array(0);
    this.oldNode = new Uint16Array(0);
    this.size = new Uint32Array(0); // what it asks for: a row of `sizes`
    this.space = new Uint32Array(0); // its namespace: one of `spaces`
    this.theirs = new Uint8Array(0);
    this.names = [];
    this.apps = [];
    this.revisions = [];
    this.unnamed = 0; // so many of the first Pods have no names yet
    this.reasons = [""];
    this.sizes = [];
    this.spaces = [];
    this.spread = []; // how many Pods each namespace has
    this.waiting = new Cells();
    this.counts = new Int32Array(16);
    this.overloaded = new Set(); // the slots of overloaded Pods
    this.version += 1;
  }

  load(message, buffers) {
    this.clear();
    this.snapshot = message.seq;
    this.learn(message, buffers[0], buffers[1], buffers[2], true);
  }

  // New words, nodes and Pods; `placed` says whether the rows tell where Pods are (in a snapshot) or records will.
  // Returns how nodes look from now on, as [slot, before, after]: a snapshot's are put in place, others are not yet.
  learn({ reasons, sizes, spaces }, nodes, pods, strings, placed) {
    if (reasons) this.reasons.push(...reasons);
    if (sizes) this.sizes.push(...sizes);
    if (spaces) this.spaces.push(...spaces);
    while (this.spread.length < this.spaces.length) this.spread.push(0);
    const lines = linesOf(strings);
    let line = 0;
    const looks = [];
    for (let at = 0; nodes && at < nodes.byteLength; at += NODE_SIZE) looks.push(this.readNode(nodes, at, lines[line++], placed));
    if (pods && pods.byteLength) this.readPods(pods, lines.slice(line), placed);
    this.version += 1;
    return looks;
  }

  readNode(view, at, line, placed) {
    const node = this.nodeAt(view.getUint16(at, true));
    const [name, roles, taints] = line.split("\t");
    const before = node.newest ?? {}; // the board may show an earlier time
    const after = {
      roles, taints, cpu: view.getUint32(at + 4, true), memory: view.getUint32(at + 8, true), most: view.getUint16(at + 12, true),
    };
    if (placed) {
      node.state = view.getUint8(at + 2);
      node.flags = view.getUint8(at + 3);
    }
    if (placed || !node.name) this.dress(node.slot, after);
    node.name = name;
    node.newest = after;
    return [node.slot, before, after];
  }

  dress(slot, look) {
    Object.assign(this.nodes[slot], look);
    this.order = null;
    this.version += 1;
  }

  nodeAt(slot) {
    while (this.nodes.length <= slot) {
      this.nodes.push({
        slot: this.nodes.length, name: "", roles: "", taints: "", state: NODE_GONE, flags: 0, cpu: 0, memory: 0, most: 0,
        usedCpu: 0, usedMemory: 0, usage: null, count: 0, own: new Cells(), theirs: new Cells(),
      });
    }
    return this.nodes[slot];
  }

  makeRoom(pods) {
    for (const key of ["node", "state", "reason", "cell", "oldCell", "oldNode", "size", "space", "theirs"]) this[key] = grown(this[key], pods);
  }

  // Pods in columns; they get the slots after the last one, in the kernel too. The machines of browsers are
  // little-endian, as the columns are; a message's parts begin anywhere, so they are copied first.
  readPods(view, lines, placed) {
    const number = view.byteLength / POD_SIZE;
    const [first, last] = [this.pods, this.pods + number];
    this.makeRoom(last);
    const { buffer } = new Uint8Array(view.buffer, view.byteOffset, view.byteLength).slice();
    this.size.set(new Uint32Array(buffer, 0, number), first);
    this.space.set(new Uint32Array(buffer, 4 * number, number), first);
    this.node.set(new Uint16Array(buffer, 8 * number, number), first);
    this.state.set(new Uint8Array(buffer, 10 * number, number), first);
    this.reason.set(new Uint8Array(buffer, 11 * number, number), first);
    this.cell.fill(-1, first, last);
    this.oldCell.fill(-1, first, last);
    const system = this.spaces.indexOf(SYSTEM);
    for (let slot = first; slot < last; slot++) this.theirs[slot] = this.space[slot] === system ? 1 : 0;
    this.pods = last;
    this.call(first, lines.length ? lines : new Array(number).fill("\t"));
    if (!lines.length) this.unnamed = number;
    if (placed) for (let slot = first; slot < last; slot++) this.enter(slot);
  }

  call(first, lines) {
    lines.forEach((line, index) => ([this.names[first + index], this.apps[first + index], this.revisions[first + index]] = line.split("\t")));
  }

  // The names that the snapshot left out.
  name(message, [strings]) {
    if (message.of !== this.snapshot || !this.unnamed) return;
    this.names = [...this.names]; // whoever has looked for some looks again
    this.call(0, linesOf(strings));
    this.unnamed = 0;
    this.version += 1;
  }

  // One record forwards (`back` false) or backwards in time.
  apply(view, at, back) {
    const id = view.getUint32(at, true);
    const state = view.getUint8(at + (back ? 8 : 6));
    const extra = view.getUint8(at + (back ? 9 : 7));
    if (id >= NODE_RECORD) {
      const node = this.nodeAt((id - NODE_RECORD) & 0xffff);
      node.state = state;
      node.flags = extra;
      this.order = null;
    } else {
      this.move(id, view.getUint16(at + (back ? 10 : 4), true), state, extra);
    }
    this.version += 1;
  }

  move(slot, node, state, reason) {
    // A Pod that only changes its state keeps its cell.
    const stays = this.state[slot] && state && node === this.node[slot];
    if (stays) this.count(slot, -1);
    else this.leave(slot);
    this.node[slot] = node;
    this.state[slot] = state;
    this.reason[slot] = reason;
    if (stays) this.count(slot, 1);
    else this.enter(slot);
  }

  leave(slot) {
    if (!this.state[slot]) return;
    this.count(slot, -1);
    if (this.cell[slot] < 0) return;
    this.cells(slot).remove(this.cell[slot]);
    this.oldNode[slot] = this.node[slot];
    this.oldCell[slot] = this.cell[slot];
    this.cell[slot] = -1;
  }

  enter(slot) {
    if (!this.state[slot]) return;
    this.count(slot, 1);
    const before = this.oldNode[slot] === this.node[slot] ? this.oldCell[slot] : -1;
    this.cell[slot] = this.visible(slot) ? this.cells(slot).add(slot, before) : -1;
  }

  count(slot, sign) {
    if (this.node[slot] !== NO_NODE) {
      const node = this.nodeAt(this.node[slot]);
      node.count += sign;
      this.request(node, slot, sign);
    }
    if (!this.theirs[slot] && this.spaceOf(slot)) this.counts[this.state[slot]] += sign;
    this.spread[this.space[slot]] += sign;
  }

  request(node, slot, sign) {
    if (TERMINAL.has(this.state[slot])) return;
    const [cpu, memory] = this.sizes[this.size[slot]];
    node.usedCpu += sign * cpu;
    node.usedMemory += sign * memory;
  }

  // The namespaces that have Pods.
  namespaces() {
    return this.spaces.filter((_, code) => this.spread[code] > 0);
  }

  spaceOf(slot) {
    return this.spaces[this.space[slot]];
  }

  cells(slot) {
    if (this.node[slot] === NO_NODE) return this.waiting;
    const node = this.nodeAt(this.node[slot]);
    return this.theirs[slot] ? node.theirs : node.own;
  }

  visible(slot) {
    if (this.theirs[slot] && !this.system) return false;
    return !this.namespace || this.spaceOf(slot) === this.namespace;
  }

  // Show only some Pods: all cells are given out anew.
  choose(namespace, system) {
    if (namespace === this.namespace && system === this.system) return;
    this.namespace = namespace;
    this.system = system;
    this.waiting = new Cells();
    for (const node of this.nodes) {
      node.own = new Cells();
      node.theirs = new Cells();
    }
    for (let slot = 0; slot < this.pods; slot++) {
      if (!this.state[slot]) continue;
      this.cell[slot] = this.visible(slot) ? this.cells(slot).add(slot, -1) : -1;
      this.oldCell[slot] = -1;
    }
    this.version += 1;
  }

  // The nodes that are there: control planes first, then by name as people count (worker-2 before worker-10).
  list() {
    if (!this.order) {
      const key = (node) => (node.flags & CONTROL_PLANE ? 0 : 1);
      const order = new Intl.Collator("en", { numeric: true });
      this.order = this.nodes
        .filter((node) => node.name && node.state !== NODE_GONE)
        .sort((a, b) => key(a) - key(b) || order.compare(a.name, b.name));
    }
    return this.order;
  }

  podsOf(node) {
    return [...node.own.slots.toSorted((a, b) => a - b), ...node.theirs.slots].filter((slot) => slot >= 0);
  }

  target(slot) {
    return `pod/${this.spaceOf(slot)}/${this.names[slot]}`;
  }

  suffix(slot) {
    const name = this.names[slot];
    const app = this.apps[slot];
    return name === app || name === `${app}-${this.nodes[this.node[slot]]?.name}` ? "" : name.slice(name.lastIndexOf("-") + 1);
  }

  reasonOf(slot) {
    return this.reasons[this.reason[slot]] || "";
  }

  // What is shown in total: Pods that have a cell.
  total() {
    let number = this.waiting.used;
    for (const node of this.nodes) number += node.own.used + node.theirs.used;
    return number;
  }

  find(target) {
    const [kind, ...rest] = target.split("/");
    if (kind === "node") {
      const node = this.nodes.find((each) => each.name === rest[0] && each.state !== NODE_GONE);
      return node ? { kind, slot: node.slot } : null;
    }
    for (let slot = this.pods - 1; slot >= 0; slot--) {
      if (this.state[slot] && this.names[slot] === rest[1] && this.spaceOf(slot) === rest[0]) return { kind: "pod", slot };
    }
    return null;
  }
}
