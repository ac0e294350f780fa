// The list under a notebook's "Next steps". The notebook stores the order of the whole course, and the chosen track
// replaces it only on the screen, so that a change of track edits no notebook.

import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { isDownload, isSkipped } from "../../tracks";
import { type AnyStep, type Course, isFinished, isMilestone, isNotebook, readCourse } from "./outline";
import { link, stepAnchor } from "./parts";

/** Return a step's line in the words of the stored list, with `{link}` in place of its link. */
function lineOf(step: AnyStep): string {
  const values = { link: "{link}", minutes: step.minutes };
  if ("exercises" in step) return _("Next lesson: {link} ({minutes} min)", values);
  if (isMilestone(step)) return _("Milestone: {link} ({minutes} min)", values);
  if (isNotebook(step)) return _("Exercise: {link} ({minutes} min)", values);
  if (isDownload(step)) return _("Last step: {link} ({minutes} min)", values);
  return _("Practice: {link} ({minutes} min)", values);
}

/** Return the track's open steps after a notebook, up to the next lesson. Returns undefined to keep the stored list. */
function itemsAfter(course: Course, path: string): HTMLElement[] | undefined {
  if (!course.chosen?.track.steps.length) return undefined;
  const { steps, next } = course.chosen;
  const at = steps.findIndex((step) => isNotebook(step) && PathExt.join(course.root, step.path) === path);
  const later = at >= 0 ? steps.slice(at + 1) : next ? [next] : [];
  const open = later.filter((step) => !isFinished(step) && !isSkipped(step, course.records));
  const end = open.findIndex((step) => !isNotebook(step) || "exercises" in step);
  if (!open.length) return [element("li", {}, link(course, "start.ipynb", "", _("Finish your track")))];
  return open.slice(0, end < 0 ? undefined : end + 1).map((step) => {
    const [before, after] = lineOf(step).split("{link}");
    return element("li", {}, before, stepAnchor(course, step, "", step.title), after);
  });
}

/** Keep a list of next steps on the chosen track. `last` is its last item, which links to the home page. */
export function followTrack(contents: Contents.IManager, root: string, path: string, last: Element) {
  const list = last.parentElement as HTMLElement;
  list.classList.add("k8slab-next-steps");
  const stored = [...list.children].slice(0, -1);
  const draw = async () => {
    const course = await readCourse(contents, root).catch(() => undefined);
    const items = [...((course && itemsAfter(course, path)) ?? stored), last];
    const text = (nodes: Element[]) => nodes.map((node) => node.textContent).join();
    if (text(items) !== text([...list.children])) list.replaceChildren(...items);
  };
  // The learner can change the track while the notebook is open, so the list is drawn whenever it comes into view.
  const observer = new IntersectionObserver(draw);
  observer.observe(list);
  return observer;
}
