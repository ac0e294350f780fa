// The frames with pictures of clusters.

/** Keep each frame as high as its picture. A frame cannot do that itself, because it runs no script. */
export function fitPictures(): void {
  for (const frame of document.querySelectorAll<HTMLIFrameElement>("iframe.picture")) {
    const observer = new ResizeObserver(([body]) => {
      if (body?.contentRect.height) frame.style.height = `${Math.ceil(body.contentRect.height) + 2}px`;
    });
    const observe = () => frame.contentDocument?.body && observer.observe(frame.contentDocument.body);
    frame.addEventListener("load", observe);
    observe();
  }
}
