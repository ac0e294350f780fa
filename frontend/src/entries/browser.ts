export { default } from "../browser/widget";
