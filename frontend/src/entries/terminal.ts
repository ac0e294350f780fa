export { default } from "../terminal/widget";
