export { startSandbox } from "../site/sandbox-page";
