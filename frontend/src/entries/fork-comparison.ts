export { default } from "../fork-comparison/widget";
