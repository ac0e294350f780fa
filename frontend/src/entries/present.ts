export { default } from "../presenter/slides";
