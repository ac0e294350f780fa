export { default } from "../../../k8slab/widgets/static/members.js";
