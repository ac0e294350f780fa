// The colours of `k8slab/explain/views/theme.py`, for the parts of the front end that get no style sheet from the kernel.

/** The light and dark value of each colour token. The bundler inserts them. */
declare const THEME_COLOURS: Record<string, [string, string]>;
const COLOURS = THEME_COLOURS;

/** Return a token's colour in the light or dark theme. */
export function colour(token: string, dark: boolean): string {
  const pair = COLOURS[token];
  if (!pair) throw new RangeError(token);
  return pair[dark ? 1 : 0];
}

/** Return CSS that sets the `--k8s-*` variables on `selector`, with the dark values if it also matches `whenDark`. */
export function themeCss(selector: string, whenDark: string): string {
  const variables = (dark: boolean) => Object.keys(COLOURS).map((token) => `--k8s-${token}:${colour(token, dark)}`);
  return `${selector}{${variables(false).join(";")}}${selector}${whenDark}{${variables(true).join(";")}}`;
}
