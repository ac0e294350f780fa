// The colours and labels by which the lines of different clients can be told apart.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Layout } from "./cards";
import type { Link } from "./model";

const COLOURS = ["blue", "purple", "green", "orange", "grey", "yellow"];
/** The lines of up to this many clients are easy to follow without labels. */
const FEW_CLIENTS = 2;

export function isCall(link: Link): boolean {
  return ["calls", "refers", "routes"].includes(link.kind);
}

/** Return the CSS colour of each client's lines. */
export function clientColours({ links }: Layout): Map<string, string> {
  const clients = [...new Set(links.filter(isCall).map((link) => link.source))];
  return new Map(clients.map((name, index) => [name, `var(--k8s-${COLOURS[index % COLOURS.length]}-line)`]));
}

/** Give each client's card the colour of its lines, and name the clients at each target, because they may be out of sight. */
export function labelClients(layout: Layout): void {
  const colours = clientColours(layout);
  if (colours.size <= FEW_CLIENTS) return;
  for (const [name, { element, cardElement }] of layout.boxes) {
    if (colours.has(name)) cardElement.style.borderLeft = `4px solid ${colours.get(name)}`;
    const labels = layout.links
      .filter((link) => link.target === name && isCall(link))
      .map(({ source }) => {
        const title = layout.boxes.get(source)?.card.boxes.find((box) => box.title)?.title;
        return el("span", { style: `--client: ${colours.get(source)}` }, title);
      });
    if (labels.length) element.append(el("div", { class: "k8slab-clients" }, _("Clients:"), ...labels));
  }
}
