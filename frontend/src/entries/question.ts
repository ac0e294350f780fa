export { default } from "../../../k8slab/widgets/static/question.js";
