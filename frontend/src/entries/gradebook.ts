// The script of the gradebook's pages, which the server renders.

import { liveRegion } from "../announce";
import { enhanceForms, focusResult } from "../gradebook/forms";
import { listenToKeys } from "../gradebook/keys";
import { enhanceMarkerName } from "../gradebook/marker-name";
import { fitPictures } from "../gradebook/pictures";
import { followProgress, returnToSection } from "../gradebook/progress";
import { followSending, localizeTimes } from "../gradebook/sending";
import { acceptFiles } from "../gradebook/uploads";

liveRegion();
enhanceForms();
focusResult();
enhanceMarkerName();
listenToKeys();
fitPictures();
acceptFiles();
returnToSection();
void followProgress();
localizeTimes(document);
void followSending();
