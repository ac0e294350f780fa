export { default } from "../board/view";
