"""Reading of the recording in a replay's page, in which compression would hide any text from a search."""

import base64
import json
import re
import zlib


def recording_of(page):
    packed = re.search(r'id="recording">([^<]*)<', page)[1]
    return json.loads(zlib.decompress(base64.b64decode(packed)))


def all_text(page):
    """Return the page, its recording and the board's binary messages as one text."""
    recording = recording_of(page)
    buffers = [each for part in recording["parts"] for _, encoded in part["messages"] for each in encoded]
    markup = re.sub(r"<script.*?</script>", "", page, flags=re.DOTALL)
    texts = [base64.b64decode(each).decode(errors="replace") for each in buffers]
    return "\n".join([markup, json.dumps(recording, ensure_ascii=False), *texts])
