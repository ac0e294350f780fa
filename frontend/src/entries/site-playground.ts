export { Playground } from "../site/playground";
