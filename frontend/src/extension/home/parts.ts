// The building blocks of the home page.

import { PathExt } from "@jupyterlab/coreutils";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { isDownload, queryOf } from "../../tracks";
import { addressOf } from "../notebook/course-links";
import { type AnyStep, type Course, isNotebook } from "./outline";

export type Child = Node | string;

/** Return a link to a notebook of the course. `course-links.ts` opens it. */
export function link({ root }: Course, place: string, className: string, ...children: Child[]): HTMLElement {
  const path = PathExt.join(root, place);
  return element("a", { href: addressOf(path), "data-k8slab-path": path, class: className }, ...children);
}

/** Return a link that opens an incident or an exam. `practice-link.ts` opens it. */
export function practiceLink(values: object, className: string, ...children: Child[]): HTMLElement {
  return element("a", { href: `#${queryOf(values)}`, class: className }, ...children);
}

/** Return a link that opens a step of a track. */
export function stepAnchor(course: Course, step: AnyStep, className: string, ...children: Child[]): HTMLElement {
  if (isNotebook(step)) return link(course, step.path, className, ...children);
  if (isDownload(step)) return link(course, step.notebook, className, ...children);
  return practiceLink(step.link, className, ...children);
}

export const note = (...children: Child[]) => element("p", { class: "is-note" }, ...children);
export const percent = (share: number) => _("{percent} %", { percent: Math.floor(share * 100 + 1e-9) });

/** Return a bar that is filled to a share from 0 to 1. The text beside it gives the number. */
export function bar(share: number): HTMLElement {
  const filled = element("i", { style: `width: ${(share * 100).toFixed(1)}%` });
  return element("span", { class: "is-bar", "aria-hidden": "true" }, filled);
}

export function card(name: string, title: string, ...children: Child[]): HTMLElement {
  return element("section", { class: `is-card is-${name}` }, element("h2", {}, title), ...children);
}
