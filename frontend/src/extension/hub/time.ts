// Deadlines and the times of receipts, in the browser's time zone.

import { language } from "../../i18n";

const MINUTE = 60_000;

/** Format a time with the name of the browser's time zone, and with the conventions of the learner's region. */
export function localTime(time: string): string {
  const date = new Date(time);
  const region = new RegExp(`^${language()}-[A-Z]{2}$`);
  return date.toLocaleString(navigator.languages.find((one) => region.test(one)) ?? language(), {
    weekday: "short",
    year: date.getFullYear() === new Date().getFullYear() ? undefined : "numeric",
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "short",
  });
}

/** Tell whether a time in milliseconds is after a deadline. The deadline's own minute is still on time. */
export function isAfter(due: string | null, time: number): boolean {
  return due !== null && Math.floor(time / MINUTE) > Math.floor(Date.parse(due) / MINUTE);
}

/** The element `<k8slab-time datetime="…">` in the output of `exercise.hand_in()`. */
export class LocalTimeElement extends HTMLElement {
  connectedCallback(): void {
    this.textContent = localTime(this.getAttribute("datetime") ?? "");
  }
}
