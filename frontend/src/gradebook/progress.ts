// The progress bar of a run of the grader, which grades or makes questions.

import { announce } from "../announce";
import { hasEdits } from "./forms";

/** Go to the section that has started a run. The browser would restore the position that the shorter page had. */
export function returnToSection(): void {
  const section = document.getElementById(location.hash.slice(1));
  if (!section?.matches(".questions")) return;
  history.scrollRestoration = "manual";
  section.focus();
  section.scrollIntoView();
}

/** Update the bar until the run ends. Then show its results, unless that would discard typed text. */
export async function followProgress(): Promise<void> {
  const box = document.querySelector<HTMLElement>("[data-progress]");
  const [bar, label] = [box?.querySelector("progress"), box?.querySelector("span")];
  if (!(box?.dataset.progress && bar && label)) return;
  const { activity, verb } = box.dataset;
  for (;;) {
    try {
      const progress: [number, number] | null = await (await fetch(box.dataset.progress)).json();
      if (!progress) break;
      const [done, total] = progress;
      if (total) [bar.max, bar.value] = [total, done];
      label.textContent = total
        ? `${verb} ${done} of ${total}. You can leave this page.`
        : `${activity} is about to start.`;
    } catch {
      const problem = `The gradebook does not answer. ${activity} resumes when it next starts.`;
      if (label.textContent !== problem) announce(problem);
      label.textContent = problem;
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
  bar.remove();
  label.textContent = `${activity} has ended. Save your changes to see the results.`;
  // A page with an action in its URL shows a refused form, whose text is not saved either.
  if (!hasEdits() && !new URLSearchParams(location.search).has("action")) location.reload();
  else announce(label.textContent);
}
