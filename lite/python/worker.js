// The worker that early.js starts: Python first, then what JupyterLite runs in a kernel's worker.
import "./pyodide.js?v=@version@";
import { PyodideComlinkKernel } from "@worker@";
import { acceptFileCopy } from "./drive-worker.js?v=@version@";

acceptFileCopy(PyodideComlinkKernel);
