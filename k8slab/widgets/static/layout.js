// The four levels of detail (named chips, icons, small squares, a density map), and the layout of the last two.

export const CHIPS = "chips";
export const TILES = "tiles";
export const SQUARES = "squares";
export const DENSITY = "density";

const MAX_TILES = 3000;
const MAX_SQUARES = 20000;
const CHIP_PODS = 14;
const CHIP_NODES = 24;

export const M = { margin: 14, gap: 12 };

// The level of detail; `before` is the last one: a board at the edge must not jump to and fro.
export function detail(replica, before) {
  const total = replica.total();
  if (total > MAX_SQUARES) return DENSITY;
  const nodes = replica.list();
  if (total > MAX_TILES || nodes.length > 150) return SQUARES;
  const busiest = nodes.reduce((most, node) => Math.max(most, node.own.used), 0);
  const slack = before === CHIPS ? 4 : 0;
  return busiest <= CHIP_PODS + slack && nodes.length <= CHIP_NODES ? CHIPS : TILES;
}

// Very many nodes: each a block of squares, all equally large, in reading order.
export function blocks(replica, width, lod) {
  const nodes = replica.list();
  let most = 1;
  for (const node of nodes) most = Math.max(most, node.own.slots.length + node.theirs.slots.length);
  const columns = Math.max(1, Math.ceil(Math.sqrt(most * 1.3)));
  const rows = Math.ceil(most / columns);
  const size = lod === SQUARES ? (nodes.length > 600 ? 5 : 7) : densitySize(nodes.length, columns, rows, width);
  const gap = size >= 5 ? 1 : 0;
  const edge = size >= 5 ? 4 : 1;
  const w = columns * (size + gap) - gap + 2 * edge;
  const h = rows * (size + gap) - gap + 2 * edge;
  const space = size >= 5 ? 6 : 2;
  const inRow = Math.max(1, Math.floor((width - 2 * M.margin + space) / (w + space)));
  const out = { lod, width, cards: [], byNode: new Map(), size, gap, edge, columns, w, h };
  const wide = Math.max(1, Math.floor((width - 2 * M.margin) / (size + gap)));
  const waitingHeight = replica.waiting.slots.length ? Math.ceil(replica.waiting.slots.length / wide) * (size + gap) + 26 : 26;
  const top = M.margin + waitingHeight + M.gap;
  nodes.forEach((node, index) => {
    const row = Math.floor(index / inRow);
    const place = { node, x: M.margin + (index - row * inRow) * (w + space), y: top + row * (h + space), w, h };
    out.cards.push(place);
    out.byNode.set(node.slot, place);
  });
  out.height = top + Math.ceil(nodes.length / inRow) * (h + space) + M.margin;
  const step = size + gap;
  // Call `dot(slot, x, y)` for each of a node's Pods, without making an object for each: there are very many.
  out.each = (card, slots, first, dot) => {
    for (let cell = 0; cell < slots.length; cell++) {
      if (slots[cell] < 0) continue;
      const index = first + cell;
      const row = Math.floor(index / columns);
      dot(slots[cell], card.x + edge + (index - row * columns) * step, card.y + edge + row * step);
    }
  };
  out.place = (slot) => {
    const cell = replica.cell[slot];
    if (cell < 0 || !replica.state[slot]) return null;
    const node = replica.node[slot];
    if (node === 0xffff) return { x: M.margin + (cell % wide) * step, y: M.margin + 22 + Math.floor(cell / wide) * step, w: size, h: size };
    const card = out.byNode.get(node);
    if (!card) return null;
    const index = replica.theirs[slot] ? card.node.own.slots.length + cell : cell;
    const row = Math.floor(index / columns);
    return { x: card.x + edge + (index - row * columns) * step, y: card.y + edge + row * step, w: size, h: size };
  };
  return out;
}

// The largest square with which everything is seen at once, about as high as a screen.
function densitySize(nodes, columns, rows, width) {
  for (let size = 4; size > 1; size--) {
    const inRow = Math.max(1, Math.floor(width / (columns * size + 4)));
    if (Math.ceil(nodes / inRow) * (rows * size + 4) <= 640) return size;
  }
  return 2;
}

// What is at a point of the board: {kind: "pod"|"node", slot} or null.
export function hit(replica, plan, x, y) {
  for (const card of plan.cards) {
    if (x < card.x || y < card.y || x > card.x + card.w || y > card.y + card.h) continue;
    const slot = inCells(replica, plan, [...card.node.own.slots, ...card.node.theirs.slots], x, y);
    return slot >= 0 ? { kind: "pod", slot } : { kind: "node", slot: card.node.slot };
  }
  const slot = inCells(replica, plan, replica.waiting.slots, x, y);
  return slot >= 0 ? { kind: "pod", slot } : null;
}

function inCells(replica, plan, slots, x, y) {
  for (const slot of slots) {
    const place = slot >= 0 && plan.place(slot);
    if (place && x >= place.x && y >= place.y && x <= place.x + place.w && y <= place.y + place.h) return slot;
  }
  return -1;
}
