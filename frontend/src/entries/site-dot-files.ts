// Lets JupyterLite's pages fetch a course's dot files. On a first visit, no service worker redirects them yet.

import { publishedUrl } from "../dot-files";

const { fetch } = window;
const site = new URL("..", location.href).href;

window.fetch = (asked, options) =>
  fetch(typeof asked === "string" ? publishedUrl(new URL(asked, location.href).href, site) : asked, options);
