// Keeps the keyboard focus when the element that has it is replaced.

const CONTROLS = "a[href], button, input, select, textarea, summary, [tabindex='0']";

/**
 * Change the content of `part`. If that drops the focus, the control that now has the same position gets it, or else
 * `fallback`, which must be focusable. Without this, a screen reader would start again at the top of the page.
 */
export function keepingFocus(part: HTMLElement, fallback: HTMLElement, change: () => void): void {
  const controls = () => [...part.querySelectorAll<HTMLElement>(CONTROLS)];
  const focused = part.querySelector<HTMLElement>(":focus");
  const position = focused ? controls().indexOf(focused) : -1;
  change();
  if (!focused || (focused.isConnected && focused.checkVisibility() && !focused.closest("[inert], :disabled"))) return;
  const successor = controls()[position];
  successor?.focus({ preventScroll: true });
  if (successor === focused || !successor?.matches(":focus")) fallback.focus({ preventScroll: true });
}
