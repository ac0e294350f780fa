// The theme of a lesson's preview, which is shown before JupyterLab has read its settings.

const KEY = `k8slab-theme ${new URL("..", location.href).pathname}`;

const systemTheme = () => (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");

/** Return the theme that the learner has chosen in JupyterLab, or else the system's. */
export function previewTheme(): string {
  try {
    return localStorage.getItem(KEY) || systemTheme();
  } catch {
    return systemTheme();
  }
}

/** Store JupyterLab's theme for the next preview. */
export function rememberTheme(theme: "light" | "dark"): void {
  localStorage.setItem(KEY, theme === systemTheme() ? "" : theme);
}
