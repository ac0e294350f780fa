// Says that the site needs HTTPS. Without a secure context browsers offer no service worker, digests or locks.

import { button, element } from "../terminal/dom";

/** `lite/https_notice.py` passes these. */
declare const SETTINGS: {
  style: string;
  texts: Record<string, { title: string; reason: string; link: string; dismiss: string }>;
};

function showNotice(): void {
  const [folder] = (new URLSearchParams(location.search).get("path") ?? "").split("/");
  const lang = [folder, document.documentElement.lang].find((code) => Object.hasOwn(SETTINGS.texts, code)) ?? "en";
  const { title, reason, link, dismiss } = SETTINGS.texts[lang];
  const style =
    "font:inherit;color:inherit;background:none;border:0;padding:0;text-decoration:underline;cursor:pointer";
  const notice: HTMLElement = element(
    "div",
    { id: "k8slab-https", role: "alert", lang, style: SETTINGS.style },
    element("span", {}, element("strong", {}, title), " ", reason),
    element("a", { href: location.href.replace(/^http:/, "https:"), style }, link),
    button(dismiss, () => notice.remove(), { style }),
  );
  document.body.prepend(notice);
}

if (!isSecureContext) document.addEventListener("DOMContentLoaded", showNotice);
