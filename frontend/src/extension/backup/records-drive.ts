// Access to a course's hidden folder `.k8slab` on a server without `allow_hidden` (`k8slab/kernel/records_api.py`).

import { PageConfig } from "@jupyterlab/coreutils";
import { type Contents, Drive } from "@jupyterlab/services";
import { sitePage } from "../notebook/notebooks";

const apiEndpoint = PageConfig.getOption("k8slabRecords");
const drive = apiEndpoint === "k8slab/contents" ? new Drive({ apiEndpoint }) : undefined;

/** Tell whether the server lacks k8slab's extension, so that it may be hiding the records. */
export const lacksRecordsApi = () => !apiEndpoint && !sitePage();

/** Return the drive for a path that the contents API hides, and undefined for any other path. */
export const recordsDrive = (path: string) => (path.split("/").includes(".k8slab") ? drive : undefined);

/** List a folder, including its `.k8slab`. */
export async function listFolder(contents: Contents.IManager, path: string): Promise<Contents.IModel[]> {
  const source = drive && !contents.driveName(path) ? drive : contents;
  return (await source.get(path, { content: true })).content;
}
