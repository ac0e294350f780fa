// Files that are chosen and sent with a button, or dropped anywhere on a page that takes them.

/** The server's limit, `MAX_UPLOAD_BYTES`. It closes the connection of a larger upload without a message. */
const MAX_BYTES = 2 ** 30;
const REFUSALS = "k8slab-refused-files";

/** Send such files one by one, and then show the page with them. */
export function acceptFiles(): void {
  const zone = document.querySelector<HTMLElement>("[data-upload]");
  const [input, status] = [zone?.querySelector("input"), zone?.querySelector("output")];
  const button = zone?.querySelector("button");
  if (!(zone && input && status && button)) return;
  const say = (text: string) => {
    status.textContent = text;
    if (text) zone.closest("details")?.setAttribute("open", "");
  };
  say(sessionStorage.getItem(REFUSALS) ?? "");
  sessionStorage.removeItem(REFUSALS);

  let isSending = false;
  const sendAll = async (files: File[]) => {
    isSending = true;
    const refusals: string[] = [];
    let next = "";
    // A second press of the button must not send the same files again.
    input.value = "";
    for (const file of files) {
      say(`Sending ${file.name}…`);
      try {
        next = await send(`${zone.dataset.upload}&preview=1&file=${encodeURIComponent(file.name)}`, file);
      } catch (error) {
        refusals.push((error as Error).message);
      }
    }
    isSending = Boolean(next);
    if (!next) return say(refusals.join(" "));
    sessionStorage.setItem(REFUSALS, refusals.join(" "));
    location.assign(next);
  };
  // Choosing a file must not load another page by itself (WCAG 3.2.2).
  input.addEventListener("change", () => say(input.files?.length ? "Not sent yet: press Upload." : ""));
  button.addEventListener("click", () => {
    if (input.files?.length) void sendAll([...input.files]);
    else if (!isSending) say("Choose a file first.");
  });
  for (const type of ["dragover", "dragleave", "drop"] as const) {
    document.addEventListener(type, (event) => {
      const isOtherInput = event.target !== input && (event.target as Element).matches?.("[type=file]");
      if (isOtherInput || !event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      zone.classList.toggle("is-over", type === "dragover");
      if (type === "drop") void sendAll([...event.dataTransfer.files]);
    });
  }
}

/** Send a file, and return the URL of the next page. */
async function send(url: string, file: File): Promise<string> {
  if (file.size > MAX_BYTES) throw new Error(`${file.name} is larger than 1 GiB: grade it with k8slab grade.`);
  const response = await fetch(url, { method: "POST", body: file }).catch(() => null);
  if (response?.headers.get("Content-Type") !== "application/octet-stream") {
    throw new Error(`${file.name} was not sent. If it is a folder, zip it; otherwise reload the page and try again.`);
  }
  if (!response.ok) throw new Error(await response.text());
  return response.text();
}
