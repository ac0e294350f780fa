export { default } from "../../../k8slab/widgets/static/present.js";
