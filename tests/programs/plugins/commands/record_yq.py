"""Record real yq's output in `recordings/yq.json`: `python -m tests.programs.plugins.commands.record_yq`."""

import json
import subprocess
import tempfile
from pathlib import Path

RECORDING = Path(__file__).parent / "recordings" / "yq.json"

if __name__ == "__main__":
    recording = json.loads(RECORDING.read_text())
    recording["version"] = subprocess.check_output(["yq", "--version"], text=True).strip()
    for line in recording["lines"]:
        with tempfile.TemporaryDirectory() as folder:
            for name, text in recording["files"].items():
                Path(folder, name).write_text(text)
            done = subprocess.run(line, shell=True, cwd=folder, text=True, capture_output=True, input="", check=False)
        recording["lines"][line] = [done.returncode, done.stdout]
    RECORDING.write_text(json.dumps(recording, indent=1) + "\n")
