import { showReplay } from "../replay/page";
import type { Recording } from "../replay/recording";
import { unpack } from "../replay/unpack";

unpack<Recording>("recording").then(showReplay);
