"""A user at a ShellSession, who plays the lab's clock as the widget does."""

from k8slab.notebook.terminal.shell_session import ShellSession

FRAME = 0.1


class User:
    def __init__(self, lab, node=None):
        self.lab, self.session = lab, ShellSession(lab, node)
        self.last = self.session.poll()

    def poll(self):
        before = self.lab.clock.now
        self.last = self.session.poll()
        assert self.lab.clock.now == before
        return self.last.output

    def watch(self, seconds):
        """Return the output of the next seconds, or until the command needs the user."""
        output = self.poll()
        for _ in range(round(seconds / FRAME)):
            if self.last.mode != "busy":
                break
            self.lab.run(FRAME)
            output += self.poll()
        return output

    def type(self, line, seconds=60):
        before = self.lab.clock.now
        self.session.send_line(line)
        assert self.lab.clock.now == before
        return self.watch(seconds)

    def interrupt(self):
        self.session.interrupt()
        return self.watch(2)

    def edit(self, old, new):
        """Replace a text in the open editor, save and leave."""
        assert old in self.last.edit.text
        self.session.finish_edit(self.last.edit.text.replace(old, new))
        return self.watch(5)
