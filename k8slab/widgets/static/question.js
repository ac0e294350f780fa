// A question with choices. A click chooses; the choice can change until the answer is shown.

import { announce, liveRegion, spokenText } from "../../../frontend/src/announce";
import { _ } from "../../../frontend/src/i18n";
import { keepCell, passOn, takePlace } from "./host.js";

const ARROWS = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

/** Text with `code` spans, as nodes: what people write stays text. */
function marked(text) {
  const holder = document.createDocumentFragment();
  text.split(/(`[^`]+`)/).forEach((part) => {
    const isCode = part.length > 2 && part.startsWith("`") && part.endsWith("`");
    const node = document.createElement(isCode ? "code" : "span");
    node.textContent = isCode ? part.slice(1, -1) : part;
    if (part) holder.append(node);
  });
  return holder;
}

function render({ model, el }) {
  const group = `k8slab-question-${model.model_id || Math.random()}`;
  const radios = () => [...el.querySelectorAll("input:enabled")];
  let drawn = "";

  function choice(text, number) {
    const right = model.get("right");
    const chosen = model.get("chosen") === number;
    const row = document.createElement("label");
    row.className = "choice";
    if (chosen) row.classList.add("chosen");
    if (right) row.classList.add(number === right ? "right" : "other");
    if (right) row.dataset.verdict = number === right ? _("✓ correct answer") : _("✗ your prediction");
    const radio = document.createElement("input");
    Object.assign(radio, { type: "radio", name: group, checked: chosen, disabled: right > 0 });
    radio.addEventListener("change", () => {
      model.set("chosen", number);
      model.save_changes();
    });
    const words = document.createElement("span");
    words.append(marked(text));
    row.append(radio, words);
    const note = model.get("notes")[number - 1];
    if (right && note && (chosen || number === right)) {
      const why = document.createElement("div");
      why.className = "why";
      why.append(marked(note));
      words.append(why);
    }
    return row;
  }

  function draw() {
    const focused = el.matches(":focus-within");
    const place = radios().findIndex((radio) => radio.matches(":focus"));
    const head = document.createElement("p");
    const lead = document.createElement("b");
    lead.textContent = model.get("lead") ? `${model.get("lead")} ` : _("Predict. ");
    head.append(lead, marked(model.get("question")));
    const list = document.createElement("div");
    list.setAttribute("role", "radiogroup");
    list.setAttribute("aria-label", head.textContent);
    list.append(...model.get("choices").map((text, index) => choice(text, index + 1)));
    const status = document.createElement("p");
    status.className = "status";
    status.textContent = model.get("status");
    if (model.get("action")) {
      const button = document.createElement("button");
      button.textContent = model.get("action");
      button.addEventListener("click", () => model.send({}));
      status.classList.add("next");
      status.append(" ", button);
    }
    // A screen reader repeats the question whenever the choice that has the focus is replaced.
    const asked = JSON.stringify([head.textContent, model.get("choices"), model.get("right"), model.get("notes")]);
    const before = el.querySelector(".status");
    if (asked === drawn) {
      radios().forEach((radio, index) => {
        radio.checked = model.get("chosen") === index + 1;
        radio.parentElement.classList.toggle("chosen", radio.checked);
      });
      el.querySelector("style")?.remove();
      before.replaceWith(status);
    } else el.replaceChildren(head, list, status);
    drawn = asked;
    if (model.get("right")) Object.assign(el, { role: "group", ariaLabel: _("Answer") });
    if (before && model.get("action") && before.textContent !== status.textContent) announce(model.get("status"));
    takePlace(el, model.get("kept"));
    if (focused) (radios()[place] ?? el.querySelector("input:checked:enabled") ?? el).focus({ preventScroll: true });
  }

  // The arrow keys only move the focus, because a review question shows its answer at the first choice.
  function press(event) {
    if (passOn(event, el) || event.altKey || event.ctrlKey || event.metaKey) return;
    const all = radios();
    const place = all.indexOf(event.target);
    if (place < 0 || !(event.key in ARROWS || event.key === "Enter")) return;
    event.preventDefault();
    if (event.key === "Enter") event.target.click();
    else all.at((place + ARROWS[event.key]) % all.length).focus();
  }

  function tell() {
    if (!model.get("right")) return;
    draw();
    const rows = [...el.querySelectorAll(".choice.chosen, .choice.right")];
    announce(rows.map((row) => `${row.dataset.verdict}: ${spokenText(row)}`).join(" "));
  }

  liveRegion();
  el.classList.add("k8slab-question");
  el.tabIndex = -1;
  el.dataset.lmSuppressShortcuts = "true"; // arrow keys choose here; JupyterLab would go to another cell
  el.addEventListener("keydown", press);
  const letCell = keepCell(el);
  model.on("change", draw);
  model.on("change:right", tell);
  draw();
  return () => {
    model.off("change", draw);
    model.off("change:right", tell);
    el.removeEventListener("keydown", press);
    letCell();
  };
}

export default { render };
