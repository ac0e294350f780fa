// One line puts a running cluster into any page:
//   <script src="https://…/k8slab.js" data-scenario="self-healing"></script>
// data-scenario also takes the URL of your own scenario, and data-lab that of a saved lab. Both are relative to the page.
// What it needs (Python, the lab) is loaded from the folder of this script once the place is seen. Clusters of one page
// share one worker. data-theme="light" or "dark" chooses where the page's letters do not tell; data-start="click" waits.
// data-language="zh" on the first cluster that starts sets the language for all of them.

(() => {
  const script = document.currentScript;
  const { scenario = "self-healing", lab, theme, start = "seen", language } = script.dataset;
  const host = document.createElement("div");
  host.className = "k8slab-embed";
  host.style.cssText = "min-height:120px;margin:1em 0;text-align:start";
  script.after(host);

  const say = (text, role = "status") => {
    const line = document.createElement("p");
    line.setAttribute("role", role);
    line.style.cssText = "margin:0;padding:1.2em;border:1px solid #8886;border-radius:8px;font:15px/1.5 system-ui,sans-serif";
    line.style.cssText += ";white-space:pre-wrap;overflow-wrap:anywhere";
    line.textContent = text;
    host.replaceChildren(line);
    return line;
  };

  /** Bright letters stand on a dark page, whatever the system's theme is. */
  const themeOfPage = () => {
    const [red, green, blue] = getComputedStyle(host).color.match(/[\d.]+/g).map(Number);
    return 0.3 * red + 0.6 * green + 0.1 * blue > 128 ? "dark" : "light";
  };

  const begin = () => {
    if (typeof WebAssembly !== "object") return say("The cluster runs in this page, which needs a browser with WebAssembly.", "alert");
    if (location.protocol === "file:") {
      return say("The cluster cannot start in a page that was opened from a file. Open the page through a web server.", "alert");
    }
    say("Starting the cluster. The first start takes a few seconds…");
    const base = new URL(".", script.src).href;
    const stage = new URL("static/embed/stage.js?v=@version@", base);
    window.k8slabStage = window.k8slabStage || import(stage).then((found) => found.open(base, language));
    window.k8slabStage
      .then((stage) => stage.play(host, lab || scenario, theme || themeOfPage(), lab ? true : undefined))
      .catch((error) => say(`The cluster could not start: ${error.message || error}`, "alert"));
  };

  if (start === "click") {
    const button = document.createElement("button");
    button.textContent = "Start the cluster";
    button.style.cssText = "font:16px system-ui,sans-serif;padding:.6em 1.2em;cursor:pointer";
    button.onclick = begin;
    host.replaceChildren(button);
    return;
  }
  const seen = new IntersectionObserver(([entry]) => {
    if (entry.isIntersecting) {
      seen.disconnect();
      begin();
    }
  });
  seen.observe(host);
})();
