export { acceptFileCopy } from "../site/drive/worker";
