// The button that leads from an incident or an exam to the next step of the track, or to its finish page.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { isDownload } from "../../tracks";
import { showFinish } from "../home/finish";
import { isNotebook, readCourse } from "../home/outline";
import { readSaved, unfinishedAttempt } from "../home/practice";
import { FOLDER, leavePractice, openPractice, showNotebook } from "./practice-link";

/** Open what the home page's Continue would open. `link` leads from the notebook to the home page. */
export async function continueTrack(app: JupyterFrontEnd, panel: NotebookPanel, link: string): Promise<void> {
  const { contents } = app.serviceManager;
  const home = PathExt.join(PathExt.dirname(panel.context.path), decodeURIComponent(link));
  const root = PathExt.dirname(home);
  const [course, saved] = await Promise.all([readCourse(contents, root), readSaved(contents, root)]);
  const next = course?.chosen?.next;
  await leavePractice(panel, async () => {
    if (!next) {
      await showNotebook(app, home);
      if (course) void showFinish(contents, course);
      return;
    }
    if (isNotebook(next)) return showNotebook(app, PathExt.join(root, next.path));
    if (isDownload(next)) return showNotebook(app, PathExt.join(root, next.notebook));
    const attempt = unfinishedAttempt(course, saved, next);
    // A learner who has given up on this incident gets a new one.
    if (attempt && PathExt.join(root, attempt) !== panel.context.path)
      return showNotebook(app, PathExt.join(root, attempt));
    return openPractice(app, next.link, PathExt.join(root, FOLDER));
  });
}
