"""Kernels that start as forks of one spare kernel process, so that no lesson waits for imports."""

import os
import time
from multiprocessing.context import ForkServerProcess
from multiprocessing.forkserver import set_forkserver_preload

from k8slab.kernel.spare_kernel import run_kernel


class ForkedKernel(ForkServerProcess):
    """A replacement for jupyter_client's `launch_kernel`, with what its provisioner needs of a `Popen`."""

    stdin = stdout = stderr = None

    def __init__(self, command, env, cwd=None, **_options):
        super().__init__(args=(command[command.index("ipykernel_launcher") + 1 :], str(cwd or os.getcwd()), env))
        set_forkserver_preload(["tests.notebooks.preloaded", __name__])
        self.start()
        # The provisioner sends signals to the kernel's process group, which must not be that of pytest.
        while os.getpgid(self.pid) != self.pid:
            time.sleep(0.01)

    def run(self):
        os.setsid()
        run_kernel(*self._args)

    def poll(self):
        return self.exitcode

    def wait(self):
        self.join()
        return self.exitcode
