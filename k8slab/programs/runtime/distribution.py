"""The base distribution of an image, as shown in /etc/os-release and related files."""

from __future__ import annotations

import re
from functools import lru_cache

DEBIAN = {
    "trixie": "13", "bookworm": "12", "bullseye": "11", "buster": "10", "stretch": "9", "jessie": "8",
}  # fmt: skip
DEBIAN_POINT = {"13": "13.2", "12": "12.12", "11": "11.11", "10": "10.13", "9": "9.13", "8": "8.11"}
NGINX = ((29, "trixie"), (25, "bookworm"), (22, "bullseye"), (17, "buster"), (13, "stretch"), (0, "jessie"))
"""The Debian release of the official nginx images, by the first 1.x minor version that uses it."""
UBUNTU = {
    "questing": ("25.10", "25.10", "Questing Quokka"), "plucky": ("25.04", "25.04", "Plucky Puffin"),
    "oracular": ("24.10", "24.10", "Oracular Oriole"), "noble": ("24.04", "24.04.3 LTS", "Noble Numbat"),
    "jammy": ("22.04", "22.04.5 LTS", "Jammy Jellyfish"), "focal": ("20.04", "20.04.6 LTS", "Focal Fossa"),
    "bionic": ("18.04", "18.04.6 LTS", "Bionic Beaver"), "xenial": ("16.04", "16.04.7 LTS", "Xenial Xerus"),
    "trusty": ("14.04", "14.04.6 LTS", "Trusty Tahr"),
}  # fmt: skip
"""By code name: the version, its last point release, and its full name."""
ON_UBUNTU = frozenset(("ubuntu", "eclipse-temurin", "gradle", "mariadb", "maven", "mongo", "rabbitmq", "tomcat"))
ON_TRIXIE = frozenset(
    ("golang", "haproxy", "httpd", "memcached", "perl", "php", "postgres", "python", "ruby", "wordpress")
)
"""Official images that are built on Ubuntu, and on the newest Debian, where their tags name no other base."""
ALPINE = {"3.23": "3.23.0", "3.22": "3.22.2", "3.21": "3.21.5", "3.20": "3.20.8", "3.19": "3.19.9", "3.18": "3.18.12"}
ALPINE |= {"3.17": "3.17.10", "3.16": "3.16.9", "3.15": "3.15.11", "3.14": "3.14.10", "3.13": "3.13.12"}
ALPINE |= {"3.12": "3.12.12", "3.11": "3.11.13", "3.10": "3.10.9", "3.9": "3.9.6", "3.8": "3.8.5", "3.7": "3.7.3"}
FSTAB = "/dev/cdrom\t/media/cdrom\tiso9660\tnoauto,ro 0 0\n/dev/usbdisk\t/media/usb\tvfat\tnoauto,ro 0 0\n"
MOTD = """\
Welcome to Alpine!

The Alpine Wiki contains a large amount of how-to guides and general
information about administrating Alpine systems.
See <https://wiki.alpinelinux.org/>.

You can setup the system with the command: setup-alpine

You may change this message by editing /etc/motd.

"""
RED_HAT = {
    "fedora": ("Fedora Linux", "43", "Fedora Linux {} (Container Image)"),
    "centos": ("CentOS Linux", "8", "CentOS Linux {}"),
    "rockylinux": ("Rocky Linux", "9.3", "Rocky Linux {}"),
    "almalinux": ("AlmaLinux", "10.1", "AlmaLinux {}"),
    "amazonlinux": ("Amazon Linux", "2023", "Amazon Linux {}"),
    "oraclelinux": ("Oracle Linux Server", "9.6", "Oracle Linux Server {}"),
    "ubi7": ("Red Hat Enterprise Linux Server", "7.9", "Red Hat Enterprise Linux {}"),
    "ubi8": ("Red Hat Enterprise Linux", "8.10", "Red Hat Enterprise Linux {} (Ootpa)"),
    "ubi9": ("Red Hat Enterprise Linux", "9.6", "Red Hat Enterprise Linux {} (Plow)"),
    "ubi10": ("Red Hat Enterprise Linux", "10.0", "Red Hat Enterprise Linux {} (Coughlan)"),
}
"""For each repository: the distribution's name, its newest version and its pretty name."""
RELEASES = {
    ("centos", "7"): "7.9.2009 (Core)", ("centos", "8"): "8.4.2105", ("fedora", "43"): "43 (Forty Three)",
    ("rockylinux", "9"): "9.3 (Blue Onyx)", ("rockylinux", "9.3"): "9.3 (Blue Onyx)",
    ("rockylinux", "8"): "8.9 (Green Obsidian)", ("amazonlinux", "2023"): "2023 (Amazon Linux)",
    ("amazonlinux", "2"): "2 (Karoo)", ("ubi8", "8.10"): "8.10 (Ootpa)", ("ubi9", "9.6"): "9.6 (Plow)",
}  # fmt: skip
"""The version string in `/etc/*-release`, by distribution and version."""
LIKE = {
    "centos": "rhel fedora", "rocky": "rhel centos fedora", "almalinux": "rhel centos fedora", "amzn": "fedora",
    "ol": "fedora", "rhel": "fedora",
}  # fmt: skip
"""The ID_LIKE value of each distribution, by its ID."""


HOME = {
    "/root/.bashrc": "# ~/.bashrc: executed by bash(1) for non-login shells.\n\n# export LS_OPTIONS='--color=auto'\n",
    "/root/.profile": "# ~/.profile: executed by Bourne-compatible login shells.\n\n"
    'if [ "$BASH" ]; then\n  if [ -f ~/.bashrc ]; then\n    . ~/.bashrc\n  fi\nfi\n\nmesg n 2> /dev/null || true\n',
}
"""The initial files in root's home directory."""
CRONTAB = """\
# do daily/weekly/monthly maintenance
# min\thour\tday\tmonth\tweekday\tcommand
*/15\t*\t*\t*\t*\trun-parts /etc/periodic/15min
0\t*\t*\t*\t*\trun-parts /etc/periodic/hourly
0\t2\t*\t*\t*\trun-parts /etc/periodic/daily
0\t3\t*\t*\t6\trun-parts /etc/periodic/weekly
0\t5\t1\t*\t*\trun-parts /etc/periodic/monthly

"""
"""Alpine's default crontab."""


@lru_cache(maxsize=256)
def files_of(image: str, busybox: bool, apk: bool) -> dict[str, str]:
    """Return the files that identify an image's distribution, by path. The busybox image has none.

    Args:
        image: the image's name and tag, as in the Pod spec.
        busybox: whether the image uses BusyBox's tools.
        apk: whether it has Alpine's package manager.
    """
    repository, _, tag = image.partition("@")[0].rpartition("/")[2].partition(":")
    base = next((word for word in (repository, *image.split("/")) if word.partition("-")[0] in RED_HAT), "")
    if base:
        return _red_hat(base.partition("-")[0], tag)
    if busybox:
        return _alpine(tag if repository == "alpine" else tag.rpartition("alpine")[2]) if apk else {}
    if is_oracle(repository, tag):
        return _red_hat("oraclelinux", "7.9" if tag.startswith("5") else "")
    if repository in ON_UBUNTU or any(name in tag for name in (*UBUNTU, "ubuntu")):
        return _ubuntu(tag if "ubuntu" in image else re.sub(r"[\d.]", "", tag))
    usual = _under_nginx(tag) if repository == "nginx" else "trixie" if repository in ON_TRIXIE else "bookworm"
    return _debian(tag if repository == "debian" else next((name for name in DEBIAN if name in tag), usual))


def is_oracle(repository: str, tag: str) -> bool:
    """Return whether an image is based on Oracle Linux, as MySQL's images are."""
    return repository == "mysql" and "debian" not in tag and not tag.startswith(("5.5", "5.6"))


def _under_nginx(tag: str) -> str:
    """Return the Debian release on which an nginx tag is based."""
    found = re.match(r"1\.(\d+)", tag)
    minor = int(found[1]) if found else 28 if tag.startswith("stable") else 29
    return next(name for since, name in NGINX if minor >= since)


def _alpine(tag: str) -> dict[str, str]:
    found = re.match(r"(\d+\.\d+)(\.\d+)?", tag)
    version = (found[0] if found[2] else ALPINE.get(found[1], f"{found[1]}.0")) if found else ALPINE["3.23"]
    text = (
        f'NAME="Alpine Linux"\nID=alpine\nVERSION_ID={version}\n'
        f'PRETTY_NAME="Alpine Linux v{version.rpartition(".")[0]}"\nHOME_URL="https://alpinelinux.org/"\n'
    )
    return {
        "/etc/os-release": text,
        "/etc/alpine-release": f"{version}\n",
        "/etc/fstab": FSTAB,
        "/etc/motd": MOTD,
        "/etc/crontabs/root": CRONTAB,
        **{f"/etc/periodic/{often}/": "" for often in ("15min", "hourly", "daily", "weekly", "monthly")},
    }


def _debian(tag: str) -> dict[str, str]:
    word = re.split(r"[-.]", tag)[0]
    version = word if word in DEBIAN_POINT else DEBIAN.get(word, "13")
    name = next(name for name, number in DEBIAN.items() if number == version)
    text = (
        f'PRETTY_NAME="Debian GNU/Linux {version} ({name})"\nNAME="Debian GNU/Linux"\nVERSION_ID="{version}"\n'
        f'VERSION="{version} ({name})"\nVERSION_CODENAME={name}\n'
        + (f"DEBIAN_VERSION_FULL={DEBIAN_POINT[version]}\n" if int(version) > 12 else "")
        + 'ID=debian\nHOME_URL="https://www.debian.org/"\nSUPPORT_URL="https://www.debian.org/support"\n'
        'BUG_REPORT_URL="https://bugs.debian.org/"\n'
    )
    return {
        "/etc/os-release": text,
        "/etc/debian_version": f"{DEBIAN_POINT[version]}\n",
        "/etc/issue": f"Debian GNU/Linux {version} \\n \\l\n\n",
        **HOME,
    }


def _ubuntu(tag: str) -> dict[str, str]:
    name = next((name for name, (number, *_) in UBUNTU.items() if name in tag or number in tag), "noble")
    version, full, title = UBUNTU[name]
    pages = (
        'HOME_URL="https://www.ubuntu.com/"\nSUPPORT_URL="https://help.ubuntu.com/"\n'
        'BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"\n'
        'PRIVACY_POLICY_URL="https://www.ubuntu.com/legal/terms-and-policies/privacy-policy"\n'
    )
    shown, told = f'PRETTY_NAME="Ubuntu {full}"\n', f'VERSION="{full} ({title})"\n'
    if version < "22":
        text = (
            f'NAME="Ubuntu"\n{told}ID=ubuntu\nID_LIKE=debian\n{shown}VERSION_ID="{version}"\n{pages}'
            f"VERSION_CODENAME={name}\nUBUNTU_CODENAME={name}\n"
        )
    else:
        text = (
            f'{shown}NAME="Ubuntu"\nVERSION_ID="{version}"\n{told}VERSION_CODENAME={name}\nID=ubuntu\nID_LIKE=debian\n'
            f"{pages}UBUNTU_CODENAME={name}\n" + "LOGO=ubuntu-logo\n" * (version > "24")
        )
    short = (
        f'DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE={version}\nDISTRIB_CODENAME={name}\nDISTRIB_DESCRIPTION="Ubuntu {full}"\n'
    )
    return {"/etc/os-release": text, "/etc/lsb-release": short, "/etc/issue": f"Ubuntu {full} \\n \\l\n\n", **HOME}


def _red_hat(repository: str, tag: str) -> dict[str, str]:
    name, newest, title = RED_HAT[repository]
    found = re.match(r"\d+(\.\d+)?", tag)
    version = found[0] if found else newest
    own = {"rockylinux": "rocky", "amazonlinux": "amzn", "oraclelinux": "ol"}.get(repository, repository)
    own = "rhel" if repository.startswith("ubi") else own
    release = RELEASES.get((repository, version), version)
    called = version if repository == "amazonlinux" else re.sub(r"(\d)\.\d+\.\d+", r"\1", release)
    number = called.partition(" ")[0]
    shown = title.format(number if "(" in title else called)
    like = f'ID_LIKE="{LIKE[own]}"\n' if own in LIKE else ""
    text = f'NAME="{name}"\nVERSION="{called}"\nID="{own}"\n{like}VERSION_ID="{number}"\nPRETTY_NAME="{shown}"\n'
    told = f"{'Fedora' if repository == 'fedora' else name} release {RELEASES.get((repository, version), version)}\n"
    known = {
        "fedora": ["fedora", "redhat"],
        "centos": ["centos", "redhat"],
        "amazonlinux": [],
        "oraclelinux": ["oracle", "redhat"],
    }
    places = ["system", *known.get(repository, ["redhat"] if own == "rhel" else [own, "redhat"])]
    return {"/etc/os-release": text, **{f"/etc/{place}-release": told for place in places}}
