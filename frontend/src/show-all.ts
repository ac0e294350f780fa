// The learner's choice between the guided view and the whole notebook. The site's preview reads it too.

const KEY = "k8slab:show-all";

/** Tell whether the learner has chosen to see all cells of lessons. */
export function prefersAll(): boolean {
  return localStorage.getItem(KEY) === "true";
}

export function setPrefersAll(value: boolean): void {
  localStorage.setItem(KEY, String(value));
}
