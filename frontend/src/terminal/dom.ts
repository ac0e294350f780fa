// Helpers that build DOM elements. Strings always become text, never markup.

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Record<string, string> = {},
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

export function button(text: string, onClick: () => unknown, attributes: Record<string, string> = {}) {
  const node = element("button", { type: "button", ...attributes }, text);
  node.addEventListener("click", onClick);
  return node;
}

/** Tell whether the focus is inside a node. In a shadow DOM, `document.activeElement` is only the host. */
export function containsFocus(node: Node): boolean {
  return node.contains((node.getRootNode() as Document | ShadowRoot).activeElement ?? null);
}

/** Set a node's text only if it differs, because a screen reader gets an event for each change. */
export function setText(node: HTMLElement, text: string): void {
  if (node.textContent !== text) node.textContent = text;
}
