// The slider, choice or text field with which the user gives a deciding field another value.

import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { FieldControl } from "./alternatives";

/** The milliseconds for which a slider must rest, so that a series of key presses tries only its last value. */
const REST = 350;

export interface ValueInput {
  element: HTMLElement;
  /** Show a value without trying it. */
  set(value: string): void;
}

/** Return the input for a control. `attempt` is called with each value that the user has settled on. */
export function valueInput(control: FieldControl, label: string, attempt: (value: string) => void): ValueInput {
  return { slider, choice, text }[control.kind](control.values, label, attempt);
}

/** Return a value as it is shown. In YAML, `null` stands for a field that is left out. */
function valueText(value: string): string {
  return value === "null" ? _("not set") : value;
}

function slider(values: string[], label: string, attempt: (value: string) => void): ValueInput {
  const input: HTMLInputElement = el("input", { type: "range", min: 0, max: values.length - 1, "aria-label": label });
  const shown: HTMLElement = el("b", { "aria-hidden": "true" });
  shown.style.minWidth = `${Math.max(...values.map((value) => valueText(value).length)) + 1}ch`;
  let timer = 0;
  const showValue = () => {
    clearTimeout(timer);
    shown.textContent = input.ariaValueText = valueText(values[input.valueAsNumber]);
  };
  input.addEventListener("input", showValue);
  input.addEventListener("change", () => {
    timer = window.setTimeout(() => input.isConnected && attempt(values[input.valueAsNumber]), REST);
  });
  const set = (value: string) => {
    input.valueAsNumber = Math.max(0, values.indexOf(value));
    showValue();
  };
  return { element: el("div", { class: "k8slab-value" }, input, shown), set };
}

function choice(values: string[], label: string, attempt: (value: string) => void): ValueInput {
  const buttons: HTMLElement[] = values.map((value) => button(valueText(value), "", () => attempt(value), undefined));
  const set = (value: string) => {
    for (const [index, one] of buttons.entries()) one.ariaPressed = String(values[index] === value);
  };
  return {
    element: el("div", { class: "k8slab-value is-choice", role: "group", "aria-label": label }, ...buttons),
    set,
  };
}

function text(_values: string[], label: string, attempt: (value: string) => void): ValueInput {
  const plain = { spellcheck: "false", autocomplete: "off", autocapitalize: "off" };
  const input: HTMLInputElement = el("input", { type: "text", "aria-label": label, ...plain });
  input.addEventListener("keydown", (event) => {
    const isModified = event.shiftKey || event.ctrlKey || event.metaKey || event.altKey;
    if (event.key === "Enter" && !event.isComposing && !isModified) attempt(input.value);
  });
  const submit = button(_("Try"), "", () => attempt(input.value), undefined);
  const set = (value: string) => {
    input.value = value;
  };
  return { element: el("div", { class: "k8slab-value" }, input, submit), set };
}
