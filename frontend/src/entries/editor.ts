export { openEditor } from "../editor/editor";
