export { default } from "../../../k8slab/widgets/static/view.js";
