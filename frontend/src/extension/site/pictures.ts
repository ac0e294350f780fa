// Shows SVG pictures with any characters in the browser site. JupyterLite's own encoding accepts only Latin-1.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker } from "@jupyterlab/notebook";
import { forEachNotebook } from "../notebook/notebooks";

export const sitePicturesPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-pictures",
  description: "Shows SVG pictures with text in any language.",
  autoStart: true,
  requires: [INotebookTracker],
  activate({ serviceManager }, tracker: INotebookTracker) {
    forEachNotebook(tracker, ({ content: { rendermime }, context }) => {
      const { resolver } = rendermime;
      if (!resolver) return;
      const resolveUrl = resolver.resolveUrl.bind(resolver);
      resolver.resolveUrl = async (url, place) => {
        if (place?.attribute !== "src" || !/\.svg$/i.test(url) || !resolver.isLocal?.(url))
          return resolveUrl(url, place);
        const path = PathExt.resolve(PathExt.dirname(context.path), decodeURI(url));
        const { format, content } = await serviceManager.contents.get(path, { content: true });
        return `data:image/svg+xml${format === "base64" ? `;base64,${content}` : `,${encodeURIComponent(content)}`}`;
      };
    });
  },
};
