// The link with which a learner sends an incident or an exam to somebody else. `practice-link.ts` opens it.

import { PageConfig } from "@jupyterlab/coreutils";
import { _ } from "../../i18n";
import type { Entry } from "../../next-step";
import { button, element } from "../../terminal/dom";
import { queryOf } from "../../tracks";
import { sitePage } from "../notebook/notebooks";
import type { Practice } from "./practice-link";

const COPIED_MILLISECONDS = 4000;

/** Return the values that open the incident of a record. `Draw.code` in the kernel has the same encoding. */
export function incidentOf({ seed, level, draw }: Entry): Practice | undefined {
  const json = JSON.stringify(draw);
  // Only an instructor's own faults can have other characters in their names, and a link cannot open those.
  if (typeof seed !== "number" || !json || /[^ -~]/.test(json)) return undefined;
  const code = btoa(json).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return { practice: "incident", seed, level: Number(level), draw: code };
}

/** Tell whether a link's `draw` is complete. The kernel checks its contents. */
export function isDraw(code: string): boolean {
  try {
    return /^[\w-]{1,600}$/.test(code) && "faults" in JSON.parse(atob(code.replaceAll("-", "+").replaceAll("_", "/")));
  } catch {
    return false;
  }
}

/** Return the button that copies a link. Only the browser site has an address that other people can open. */
export function copyButton(practice?: Practice | null): HTMLElement[] {
  if (!practice || !sitePage()) return [];
  const link = `${new URL("tree/index.html", new URL(PageConfig.getBaseUrl(), location.href))}?${queryOf(practice)}`;
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link);
      node.textContent = _("Copied");
      setTimeout(() => node.replaceChildren(_("Copy link")), COPIED_MILLISECONDS);
    } catch {
      // Pages without HTTPS have no clipboard. A dialog would wait behind the finish page, which is a dialog too.
      const field = element("input", { readonly: "", value: link });
      node.replaceWith(element("label", {}, _("Copy this link:"), " ", field));
      field.focus();
      field.select();
    }
  };
  const title = _("The link opens the same tasks, without your work.");
  const node = button(_("Copy link"), copy, { title, "aria-live": "polite" });
  return [node];
}
