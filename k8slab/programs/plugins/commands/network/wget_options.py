"""The options of GNU wget 1.25: those that the lab accepts, and the others."""

from __future__ import annotations

from collections.abc import Collection

from k8slab.programs.plugins.commands.network.http_client import Options
from k8slab.programs.runtime.options import unsimulated_notice

NAMES = frozenset(
    """
    body-data ca-certificate connect-timeout directory-prefix dns-timeout header http-password http-user limit-rate
    max-redirect method output-document output-file password post-data post-file prefer-family progress read-timeout
    secure-protocol timeout tries user user-agent wait waitretry
    """.split()
)
"""The accepted options that take a value."""
_SWITCHES = frozenset(
    """
    auth-no-challenge cache check-certificate clobber content-on-error continue cookies directories dns-cache help
    host-directories hsts http-keep-alive https-only inet4-only parent passive-ftp proxy quiet random-wait
    retry-connrefused server-response show-progress spider timestamping use-server-timestamps verbose version
    """.split()
)
_UNSIMULATED = frozenset(
    """
    accept accept-regex adjust-extension append-output ask-password background backup-converted backups base
    bind-address body-file ca-directory certificate certificate-type ciphers compression config content-disposition
    convert-file-only convert-links crl-file cut-dirs debug default-page delete-after domains dont-remove-listing
    dot-style egd-file exclude-directories exclude-domains execute follow-ftp follow-tags force-directories force-html
    ftp-password ftp-user ftps-clear-data-connection ftps-fallback-to-ftp ftps-implicit ftps-resume-ssl glob hsts-file
    html-extension htmlify http-passwd if-modified-since ignore-case ignore-length ignore-tags include-directories
    inet6-only input-file iri keep-badhash keep-session-cookies level load-cookies local-encoding mirror netrc
    page-requisites pinnedpubkey preserve-permissions private-key private-key-type protocol-directories proxy-passwd
    proxy-password proxy-user quota random-file recursive referer regex-type reject reject-regex rejected-log relative
    remote-encoding remove-listing report-speed restrict-file-names retr-symlinks retry-on-host-error
    retry-on-http-error save-cookies save-headers span-hosts start-pos strict-comments trust-server-names unlink
    use-askpass warc-cdx warc-compression warc-dedup warc-digests warc-file warc-header warc-keep-log warc-max-size
    warc-tempdir xattr
    """.split()
)
LONG = NAMES | _UNSIMULATED | _SWITCHES | {f"no-{name}" for name in _SWITCHES}
_LETTERS, _UNSIMULATED_LETTERS = "4NOPSTUVYchnoqtvw", "6ABDEFHIKLQRXabdeiklmprx"
USAGE = "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options."


def completed(word: str, names: Collection[str]) -> str:
    """Complete an abbreviated long option, as getopt does. Any other word is returned unchanged."""
    name, equals, value = word[2:].partition("=")
    found = [each for each in names if each.startswith(name)] if word.startswith("--") else []
    return f"--{found[0]}{equals}{value}" if len(found) == 1 else word


def refusal(options: Options) -> str:
    """Return the error for the first option that the lab does not accept, or ""."""
    for word in options.typed:
        option = word.partition("=")[0]
        if not option.startswith("--"):
            if word[1] in _UNSIMULATED_LETTERS:
                return unsimulated_notice("wget", word)
            if word[1] not in _LETTERS:
                return f"wget: invalid option -- '{word[1]}'\n{USAGE}"
        elif option[2:].removeprefix("no-") in _UNSIMULATED:
            return unsimulated_notice("wget", option)
        elif option[2:] not in LONG:
            is_ambiguous = any(name.startswith(option[2:]) for name in LONG)
            error = f"option '{word}' is ambiguous" if is_ambiguous else f"unrecognized option '{word}'"
            return f"wget: {error}\n{USAGE}"
    return ""
