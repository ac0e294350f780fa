// Reading of the compressed data in a replay's page. `k8slab/notebook/export/page.py` writes it.

export function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return bytes;
}

/** Return the JSON value that is packed in the element with this ID. */
export async function unpack<Value>(id: string): Promise<Value> {
  const packed = bytesOf(document.getElementById(id)?.textContent ?? "");
  // WebKit reads a Blob through a request, which the page's policy forbids.
  const stream = new Response(packed).body?.pipeThrough(new DecompressionStream("deflate"));
  return new Response(stream).json();
}
