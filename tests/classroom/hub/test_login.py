"""The default login page asks for no password that would cross a network unencrypted."""

from contextlib import closing

import pytest

from tests.classroom.hub import real_hub

pytestmark = pytest.mark.skipif(not real_hub.IS_INSTALLED, reason=real_hub.MISSING)


class HubWithAccounts(real_hub.RealHub):
    def configure(self, config, settings, service_port):
        config.with_name("instructors.txt").write_text("")
        lines = (line for line in settings.splitlines(True) if "authenticator" not in line.lower())
        super().configure(config, "".join(lines), service_port)


def test_the_form_needs_https_or_a_browser_on_the_hubs_machine(tmp_path):
    with closing(HubWithAccounts(tmp_path)) as hub, real_hub.new_session() as session:

        def page(**headers):
            return session.get(f"{hub.url}hub/login", headers=headers)

        # Each request goes to the test's hub. The header says which name the browser has in its address bar.
        for host in ("hub.invalid:8000", "192.0.2.1"):
            refused = page(Host=host)
            assert refused.status_code == 403 and "ssl_cert" in refused.text and 'type="password"' not in refused.text
            assert 'type="password"' in page(Host=host, **{"X-Forwarded-Proto": "https"}).text
        for host in ("127.0.0.1:8000", "localhost:9000", "[::1]:8000"):
            assert 'type="password"' in page(Host=host).text
