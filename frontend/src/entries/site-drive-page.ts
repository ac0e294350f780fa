export { copyFilesToKernels } from "../site/drive/page";
