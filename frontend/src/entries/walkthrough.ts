export { default } from "../scene/widget";
