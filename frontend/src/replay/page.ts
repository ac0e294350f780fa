// The page of a replay: the board, below a scenario's slides or a lab's commands. It fills its window or frame.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { addStyle } from "../bundles";
import { fitFrame } from "./frame";
import type { Recording } from "./recording";
import css from "./replay.css";
import { SlideDeck } from "./slide-deck";
import { Source } from "./source";
import { Steps } from "./steps";

export function showReplay(recording: Recording): void {
  const { options, parts } = recording;
  const main = document.querySelector("main") as HTMLElement;
  const [slides, board]: HTMLElement[] = [el("div", {}), el("div", {})];
  const hasSlides = Boolean(parts[0].page);
  addStyle(css);
  main.className = hasSlides ? "k8slab-replay k8slab-stage" : "k8slab-replay";
  main.classList.toggle("has-one-namespace", Boolean(options.namespace));
  main.classList.toggle("has-no-full-screen", !document.fullscreenEnabled);
  main.classList.toggle("has-no-details", options.details === false);
  main.dataset.theme = options.theme;
  fitFrame(main, options.height);
  main.append(hasSlides ? slides : "", el("div", { class: "k8slab-docked" }, board));

  const source = new Source(recording, board);
  const steps = hasSlides ? new Steps(recording, source, slides) : null;
  if (!steps) {
    // Play is the first stop of the keyboard, although the commands are drawn above it.
    main.append(source.log.element);
    source.showLab();
    if (!options.paused && !matchMedia("(prefers-reduced-motion: reduce)").matches) source.play();
  }
  // A frame must not take the keyboard from the page around it.
  if (steps && parent === window) slides.focus({ preventScroll: true });
  new SlideDeck(source, steps);
}
