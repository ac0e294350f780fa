export { default } from "../quiz/widget";
