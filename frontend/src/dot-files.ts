// The URLs of a course's dot files in the browser site. `lite/dot_files.py` renames them, because some hosts drop them.

/** Return the URL under which the site in the folder `site` publishes a file: `.k8slab` is `dot.k8slab`. */
export function publishedUrl(url: string, site: string): string {
  const isCourseFile = url.startsWith(`${site}files/`) || url.startsWith(`${site}api/contents/`);
  return isCourseFile ? site + url.slice(site.length).replace(/\/\.(?!\.?\/)/g, "/dot.") : url;
}
