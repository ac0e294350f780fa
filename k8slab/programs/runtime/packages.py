"""Packages of an image: the commands that `exec`, probes, hooks and scripts find in it.

One table lists the commands of each package, and another the packages of each image. An image may list its `packages`
itself; otherwise they follow from its name. Tags with `alpine` have BusyBox, and most others are Debian without process
and network tools, like slim images.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from functools import lru_cache
from types import MappingProxyType

from k8slab.programs.runtime.distribution import is_oracle
from k8slab.programs.runtime.plugin import Command
from k8slab.programs.runtime.registry import plugins

INSTALLED = "/var/lib/dpkg/installed"
"""The directory that has one file for each package installed in a running container."""
AT_ROOT = frozenset(("agnhost", "hey", "docker-entrypoint.sh", "entrypoint.sh", "stress"))
"""Commands that images have in their root directory."""
PACKAGES: dict[str, str] = {
    "busybox": """
        busybox [ [[ arch arp arping ascii ash awk base32 base64 basename bc bunzip2 bzcat bzip2 cal cat chgrp
        addgroup adduser delgroup deluser modprobe
        chmod chown chroot clear cmp comm cp cpio crond crontab cut date dc dd df diff dirname dmesg
        dnsdomainname dos2unix du echo egrep env expand expr factor fallocate false fgrep find flock fold free
        fsync getopt getty grep groups gunzip gzip halt hd head hexdump hostid hostname httpd id ifconfig
        inotifyd install ip ipcalc kill killall killall5 less link ln logger login logname ls lsof lzcat lzma
        md5sum mesg mkdir mkfifo mknod mkpasswd mktemp more mount mountpoint mv nc netstat nice nl nohup nologin
        nproc nsenter nslookup od paste patch pgrep pidof ping ping6 pivot_root pkill pmap poweroff printenv
        printf ps pstree pwd pwdx readlink realpath reboot renice reset resize rev rm rmdir route run-parts sed
        seq setpriv setsid sh sha1sum sha256sum sha3sum sha512sum shred shuf sleep sort split stat strings stty
        su sum sync sysctl tac tail tar tee telnet test time timeout top touch tr traceroute traceroute6 true
        tree truncate ts tty ttysize umount uname unexpand uniq unix2dos unlink unlzma unshare unxz unzip uptime
        swapon swapoff taskset ionice last w usleep uudecode uuencode vi watch wc wget which who whoami xargs xxd xz
        xzcat yes zcat
    """,
    "coreutils": """
        [ arch b2sum base32 base64 basename cat chgrp chmod chown chroot cksum comm cp csplit cut date dd df dir dirname
        du echo env expand expr factor false fmt fold groups head hostid id install join link ln logname ls md5sum mkdir
        mkfifo mknod mktemp mv nice nl nohup nproc numfmt od paste pathchk pr printenv printf pwd readlink realpath rm
        rmdir seq sha1sum sha224sum sha256sum sha384sum sha512sum shred shuf sleep sort split stat stdbuf stty sum
        sync tac tail tee test timeout touch tr true truncate tsort tty uname unexpand uniq unlink users vdir wc who
        whoami yes
    """,
    "bash": "bash",
    "dash": "sh dash",
    "findutils": "find xargs",
    "grep": "grep egrep fgrep",
    "sed": "sed",
    "awk": "awk mawk",
    "gzip": "gzip gunzip zcat zgrep",
    "bzip2": "bzip2 bunzip2 bzcat",
    "xz-utils": "xz unxz xzcat",
    "tar": "tar",
    "diffutils": "cmp diff",
    "debian": """
        which run-parts hostname getent getconf ldd iconv locale su mount umount mountpoint more dmesg flock getopt
        lscpu nsenter unshare setsid chroot pidof perl clear tput reset fallocate swapon swapoff taskset chrt ionice
        setpriv last mesg service chage usermod gpasswd chpasswd chsh chfn newgrp apt apt-get apt-cache apt-mark dpkg
        adduser addgroup useradd groupadd groupdel userdel passwd login logger rev runuser shasum
    """,
    "redhat": """
        sh which hostname getent getconf ldd su mount umount mountpoint more dmesg flock getopt lscpu nsenter unshare
        runuser setsid pidof clear tput reset useradd groupadd passwd logger rpm yum dnf microdnf
    """,
    "patch": "patch",
    "zip": "zip",
    "unzip": "unzip zipinfo",
    "zsh": "zsh",
    "procps": "ps top free uptime pgrep pkill watch sysctl vmstat kill w pmap pwdx",
    "psmisc": "killall pstree",
    "lsof": "lsof",
    "cron": "cron crontab",
    "iproute2": "ip ss",
    "net-tools": "ifconfig netstat route arp",
    "ping": "ping ping6",
    "dnsutils": "nslookup dig host",
    "netcat": "nc ncat",
    "socat": "socat",
    "ethtool": "ethtool",
    "curl": "curl",
    "wget": "wget",
    "envsubst": "envsubst gettext",
    "openssl": "openssl",
    "sudo": "sudo",
    "gosu": "gosu",
    "jq": "jq",
    "yq": "yq",
    "vim": "vi vim xxd",
    "xxd": "xxd",
    "bsdextrautils": "hexdump hd column",
    "binutils": "strings",
    "less": "less",
    "nano": "nano",
    "apk": "apk getconf getent iconv ldd",
    "bc": "bc",
    "tree": "tree",
    "python": "python python3 pip pip3",
    "perl": "perl shasum",
    "telnet": "telnet",
    "tcpdump": "tcpdump",
    "stress": "stress",
    "stress-ng": "stress-ng",
}
"""The commands of each package, in addition to those in the plug-ins' manifests."""

_GNU = ("coreutils", "bash", "dash", "findutils", "grep", "sed", "awk", "gzip", "tar", "diffutils", "debian")
_TOOLS = ("procps", "curl", "wget", "openssl", "perl", "python", "git", "bzip2", "xz-utils")
PARTS = {
    "iputils-ping": "ping", "iputils": "ping", "inetutils-ping": "ping", "bind-tools": "dnsutils",
    "bind9-dnsutils": "dnsutils", "bind9-host": "dnsutils", "netcat-openbsd": "netcat", "netcat-traditional": "netcat",
    "nmap-ncat": "netcat", "gettext-base": "envsubst", "vim-tiny": "vim", "python3": "python", "ca-certificates": "",
    "tzdata": "", "busybox-extras": "telnet", "nc": "netcat", "bind-utils": "dnsutils", "procps-ng": "procps",
    "iproute": "iproute2", "vim-enhanced": "vim", "inetutils-telnet": "telnet", "apt-transport-https": "", "gnupg": "",
    "gawk": "awk", "lsb-release": "", "openssl-client": "openssl", "apparmor-utils": "", "apparmor-profiles": "",
    "libcap2-bin": "libcap", "libcap-utils": "libcap", "mtr-tiny": "mtr", "openssh-client": "openssh",
    "openssh-clients": "openssh", "openssh-client-default": "openssh", "ssh": "openssh",
}  # fmt: skip
"""Maps distributions' package names to the names used here; empty means that it provides no command."""
FAMILIES = (
    (re.compile(r"npm|yarn|nodejs-\w+"), "node"), (re.compile(r"php\d*(\.\d)?(-cli)?"), "php"),
    (re.compile(r"postgresql-?\d+(\.\d)?(-client)?"), "postgres"), (re.compile(r"python3?-pip|py3-pip"), "python"),
    (re.compile(r"ruby(-full|\d[.\d]*)"), "ruby"),
    (re.compile(r"openjdk-?\d+-jdk(-headless)?|openjdk\d+"), "jdk"), (re.compile(r"openjdk-?\d+-jre.*"), "jre"),
    (re.compile(r"(openjdk|default-j|lib|linux-|php\d*(\.\d)?-|py3-|python3-|fonts?-|apache2|golang|ruby-).+"), ""),
)  # fmt: skip
"""Patterns of package name families, each with the package that represents it here."""
_SPLIT = re.compile(r"([^-]+(?:-[^-]+)?)-(dev|devel|libs|doc|common|static|dbg|openrc|bash-completion|connector-\w+)")
"""Matches split-off packages such as `-dev`, which exist if their main package does and provide no command."""
OTHERS = frozenset(
    """
    ack acl age aide anacron ansible ant apg apparmor apt-file apt-utils aptitude aria2 arp-scan arping arptables at
    atop attr auditd autoconf automake autossh awscli axel azure-cli bash-completion bat bats bind9 bind9-utils
    bind9utils bison blktrace bmon bonnie++ borgbackup bpfcc-tools bpftrace bridge-utils bsdgames bsdmainutils
    btop btrfs-progs buildah busybox-static bvi byobu caddy ceph-common certbot chkrootkit chrony cifs-utils clamav
    clamav-daemon clang cmake cmatrix collectl composer conntrack conntrack-tools containerd containerd.io cowsay
    cpanminus cpio cpuid cri-o cri-tools cronie crun crunch cryptsetup dbus dcron debootstrap devscripts dialog dirb
    dirmngr dmidecode dnf-plugins-core dnsmasq dnsperf dnstop doas docker docker-buildx-plugin docker-ce docker-ce-cli
    docker-cli docker-cli-compose docker-compose docker-compose-plugin docker-compose-v2 docker.io dos2unix dosfstools
    dpkg-dev dselect dstat duf dumb-init duplicity e2fsprogs easy-rsa ebtables ed elfutils elinks elixir emacs emacs-nox
    entr equivs erlang etcd-client etcd-server exa expect eza fail2ban fakeroot falco fastfetch fd fd-find fdisk ffmpeg
    figlet file fio firewalld fish flex fluent-bit fortune fortune-mod ftp fuse3 fzf gcompat gdb gdisk geoip-bin gettext
    ghc ghostscript git-lfs glances glibc glusterfs-client gnu-libiconv gnupg1 gnupg2 gnuplot gobuster gpg gpg-agent
    graphicsmagick hashcat hdparm helm hexedit hping3 html2text htop httpie hwloc hydra icu-data-full iftop
    imagemagick incron inetutils-ping inetutils-tools inetutils-traceroute influxdb-client inotify-tools ioping iotop
    iotop-c iperf iproute2-tc ipset iptables iptables-persistent iptraf-ng iputils-arping iputils-clockdiff
    iputils-tracepath ipvsadm iscsi-initiator-utils iw jmeter joe john jpegoptim k9s kafkacat kcat keepalived kmod
    knot-dnsutils krb5-user kubeadm kubectx kubelet kubernetes-cni kustomize ldap-utils ldnsutils lftp lighttpd links
    links2 lldpd llvm lm-sensors locales logrotate lolcat lshw ltrace lua5.3 lua5.4 luajit lvm2 lynis lynx lz4 lzop
    mailutils makepasswd man-db mariadb-server masscan mawk mc mdadm memcached memtester mercurial micro minisign mkcert
    mariadb systemctl zlib
    monitoring-plugins moreutils mosh mosquitto mosquitto-clients msmtp multipath-tools musl musl-dev musl-locales mutt
    mycli mysql-server ncat ncdu ncftp ndisc6 neofetch neovim netdiscover netfilter-persistent nethogs nfs-common
    nfs-kernel-server nfs-utils nftables nginx-extras nginx-full nginx-light ngrep ninja-build nload nmon ntfs-3g ntp
    ntpdate nvme-cli nyancat octave open-iscsi openldap-clients openssh openssh-client openssh-client-default
    openssh-keygen openssh-server openssh-sftp-server openvpn oping optipng p7zip p7zip-full packer pandoc parallel
    parted pass passwd patchelf pbzip2 pciutils pdftk percona-toolkit perf perl-dbi perl-utils pgcli pigz pinentry-tty
    pipx pkg-config pkgconf podman policycoreutils poppler-utils postfix postgresql postgresql-contrib privoxy
    prometheus-node-exporter proxychains proxychains4 pssh pv pwgen qemu-guest-agent qemu-kvm qpdf quota r-base
    rabbitmq-server radvd rclone redis-server resolvconf restic rfkill ripgrep rkhunter rpcbind rsync rsyslog rubygems
    runc runit s3cmd s3fs s6 s6-overlay samba samba-client scala screen screenfetch selinux-utils sendmail shadow
    shellcheck siege silversearcher-ag skopeo sl slapd slurm smartmontools smbclient snapd snmp snmpd snmptrapd
    software-properties-common sops sox speedtest-cli sqlite sqlite-libs sqlite3 sqlmap squid sshfs sshpass sshuttle
    ssmtp sssd stern stow strongswan stunnel stunnel4 su-exec subversion supervisor swaks sysbench sysdig syslog-ng
    sysstat systemd systemd-sysv systemd-timesyncd systemtap tcpflow tcpreplay tcptraceroute telnetd texlive tftp tig
    tini tinyproxy tmux tnftp toilet tor torsocks traceroute tripwire tshark tuned udev ufw uidmap
    unattended-upgrades unbound unrar unrar-free usbutils util-linux util-linux-misc uuid-runtime uuidgen vagrant
    valgrind varnish vim-nox vlan vnstat vsftpd w3m watchman wavemon webp wfuzz wget2 whiptail whois winbind wireguard
    wireguard-tools wireless-tools wireshark wireshark-common wkhtmltopdf wput xfsprogs xmlstarlet xz yamllint yum-utils
    zabbix-agent zlib1g-dev zookeeperd zstd
    """.split()
)
"""Packages that exist and can be installed, but provide nothing that is simulated."""

BASES: dict[str, tuple[str, ...]] = {
    "distroless": ("distroless",),
    "busybox": ("busybox",),
    "alpine": ("busybox", "apk"),
    "debian": _GNU,
    "ubuntu": (*_GNU, "procps"),
    "redhat": (*(part for part in _GNU if part not in ("dash", "debian")), "redhat", "curl"),
    "full": (*_GNU, *_TOOLS),
    "workbench": (
        *_GNU,
        *_TOOLS,
        "iproute2",
        "net-tools",
        "ping",
        "dnsutils",
        "netcat",
        "socat",
        "ethtool",
        "jq",
        "vim",
        "bsdextrautils",
        "nmap",
        "mtr",
        "fping",
        "netfilter",
        "iperf3",
        "tcpdump",
        "apache2-utils",
    ),
}
"""The packages of each base image."""

EXTRAS: dict[str, tuple[str, ...]] = {
    "busybox": ("busybox",),
    "alpine": ("alpine",),
    "kubectl": ("debian", "kubectl", "curl", "jq", "yq"),
    "k8s-kubectl": ("alpine", "kubectl", "curl"),
    "helm-kubectl": ("alpine", "kubectl", "curl", "jq", "yq"),
    "k8s": ("alpine", "kubectl", "curl", "jq", "yq"),
    "machine": (
        "ubuntu",
        "procps",
        "iproute2",
        "net-tools",
        "ping",
        "curl",
        "wget",
        "openssl",
        "envsubst",
        "vim",
        "jq",
        "yq",
        "bzip2",
        "xz-utils",
        "bsdextrautils",
        "binutils",
        "less",
        "lsof",
        "dnsutils",
        "netcat",
        "tcpdump",
        "telnet",
        "git",
        "python",
        "sudo",
        "nano",
        "strace",
        "psmisc",
        "database-clients",
        "cron",
        "machine",
    ),
    "ubuntu": ("ubuntu",),
    "centos": ("redhat", "procps", "ping"),
    **dict.fromkeys(("rockylinux", "almalinux", "fedora", "amazonlinux"), ("redhat", "procps")),
    "bash": ("alpine", "bash"),
    "podinfo": ("alpine", "curl", "netcat"),
    "iperf3": ("debian", "iperf3"),
    "bitnami": ("debian", "curl", "procps"),
    "etcd": ("etcd",),
    "influxdb": ("curl", "bash"),
    "traefik": ("alpine",),
    "caddy": ("alpine", "curl"),
    "registry": ("alpine",),
    "alertmanager": ("busybox",),
    "node-exporter": ("busybox",),
    "grafana": ("alpine", "curl", "bash"),
    "haproxy-alpine": ("alpine",),
    "python": ("full", "python"),
    "perl": ("full", "perl"),
    "curl": ("alpine", "curl", "curl-entrypoint"),
    "curlimages": ("alpine", "curl", "curl-entrypoint"),
    "radial": ("busybox", "curl"),
    "cirros": ("busybox", "curl"),
    "jessie-dnsutils": (
        "debian",
        "dnsutils",
        "dnsutils-9.9",
        "net-tools",
        "iproute2",
        "ping",
        "netcat",
        "curl",
        "wget",
    ),
    "dnstools": ("alpine", "bash", "dnsutils", "curl", "jq", "tcpdump"),
    "dnsutils": ("debian", "dnsutils", "dnsutils-9.9", "net-tools", "iproute2", "ping", "netcat", "curl", "wget"),
    "busyboxplus": ("busybox", "busybox-1.28", "curl"),
    "kube-proxy": ("debian", "netfilter"),
    "kindnetd": ("debian", "netfilter"),
    "webapp-color": ("alpine", "python"),
    "netshoot": ("alpine", "bash", "zsh", "workbench"),
    "network-multitool": ("alpine", "bash", "workbench"),
    "toolbox": ("workbench",),
    "nettools": ("workbench",),
    "stress": ("debian", "stress"),
    "stress-ng": ("alpine", "stress-ng"),
}
"""The packages of images, by the last part of the repository name or its owner.

The default base is Debian or Alpine.
"""


STAND_IN = (
    "debian",
    "apk",
    *_TOOLS,
    "bash",
    "procps",
    "iproute2",
    "net-tools",
    "ping",
    "dnsutils",
    "netcat",
    "telnet",
    "jq",
    "vim",
    "bsdextrautils",
    "envsubst",
    "bc",
)
"""The packages of an unknown image, chosen to cover what its users' scripts may call."""


RARE = (
    "stress stress-ng hey wrk apache2-utils kubectl yq git aws nmap socat tcpdump mtr iperf3 fping strace perl sudo "
    "zip unzip openssl lsof psmisc ethtool"
).split()
"""Tools that an unknown image has only if its name or its Pod's commands mention them."""
_WORKBENCH = re.compile(r"[\w./-]*(tool|util|debug|shoot|swiss)[\w.-]*(:\S+)?(\s|$)")
"""Matches the names of debugging and toolbox images."""


def tools_in(called: str) -> tuple[str, ...]:
    """Return the extra tools to give an unknown image, based on its name and its container's command.

    >>> tools_in("someone/stress:v1 ab -n 10 http://web")
    ('stress', 'apache2-utils')
    >>> "nmap" in tools_in("someone/nettools")
    True
    """
    words = {*re.findall(r"[\w+]+(?:-ng)?", called)}
    every = _WORKBENCH.match(called) is not None
    return tuple(tool for tool in RARE if every or not words.isdisjoint((tool, *commands_of((tool,)))))


STARTED_BY_BASH = frozenset(("postgres", "rabbitmq", "wordpress", "ghost", "redmine"))
"""Official images whose entrypoints need bash, so that they have it on Alpine too."""


@lru_cache(maxsize=512)
def packages_of(name: str, named: tuple[str, ...] = ()) -> tuple[str, ...]:
    """Return the packages of an image, based on its name. `named` are those that the image lists itself.

    >>> packages_of("docker.io/library/busybox:1.36")
    ('busybox',)
    >>> packages_of("docker.io/library/nginx:1.27-alpine")
    ('busybox', 'apk', 'nginx', 'curl', 'envsubst', 'openssl')
    """
    repository, _, tag = name.partition("@")[0].rpartition("/")[2].partition(":")
    owner = name.rpartition("/")[0].rpartition("/")[2]
    known = {**EXTRAS, **plugins().image_packages}
    words = named or known.get(repository) or known.get(owner) or ()
    if "alpine" in tag or "busybox" in tag:
        words = ("alpine", *(word for word in words if word not in BASES), *["bash"] * (repository in STARTED_BY_BASH))
    elif not any(word in BASES for word in words):
        words = ("redhat" if is_oracle(repository, tag) and owner in ("", "library") else "debian", *words)
    found = dict.fromkeys(package for word in words for package in BASES.get(word, (word,)))
    if repository == "mongo" and re.match(r"[345]\b", tag):
        found["mongo"] = None
    if repository == "busybox" and (re.match(r"1\.(1\d|2[0-8])\b", tag) or re.search(r"k8s\.|google.containers", name)):
        found["busybox-1.28"] = None
    if repository == "nginx" and re.match(r"1\.(\d|1[0-7])\b", tag):
        found.pop("curl", None)
    if repository == "nginx" and re.match(r"1\.([789]|1[01])\b", tag) and "alpine" not in tag:
        found["procps"] = None  # Debian's images had it until 2017
    if repository == "netshoot":
        found.pop("procps", None)  # its ps is BusyBox's, which shows all users' processes by default
    if "slim" in tag and "full" in words:
        found = dict.fromkeys(package for package in found if package not in _TOOLS or package == repository)
    return tuple(found)


def added(files: Collection[str]) -> Mapping[str, Command]:
    """Return the commands of the packages installed in a running container, given its files."""
    found = (path[len(INSTALLED) + 1 :] for path in files if path.startswith(INSTALLED + "/"))
    return commands_of(tuple(sorted(part for package in found for part in (package, *parts(package)))))


def parts(name: str) -> tuple[str, ...]:
    """Return the simulated packages that correspond to a distribution's package."""
    own = name if name in PACKAGES or name in plugins().packages else _family(name) or name
    return tuple(PARTS.get(name, plugins().package_aliases.get(name, own)).split())


def exists(name: str) -> bool:
    """Return whether a distribution has a package of this name."""
    tables = (PARTS, PACKAGES, OTHERS, plugins().packages, plugins().package_aliases)
    if any(name in table for table in tables) or _family(name) is not None:
        return True
    split = _SPLIT.fullmatch(name)
    return split is not None and exists(split[1])


def _family(name: str) -> str | None:
    """Return the package that represents a name's family: None without a family, "" if it has no command."""
    return next((part for form, part in FAMILIES if form.fullmatch(name)), None)


@lru_cache(maxsize=256)
def commands_of(packages: tuple[str, ...]) -> Mapping[str, Command]:
    """Return the commands that these packages provide, by name."""
    found: dict[str, Command] = {}
    base = plugins().commands
    for package in packages:
        found.update((name, base[name]) for name in PACKAGES.get(package, "").split() if name in base)
        found.update(plugins().packages.get(package, {}))
    return MappingProxyType(found)


def anywhere(name: str) -> Command | None:
    """Return the named command from any package, or None if no package has it."""
    # A node has its own versions of many commands, so its package comes last.
    packages = sorted(plugins().packages.items(), key=lambda item: (item[0] == "machine", item[0]))
    return next((found[name] for _, found in packages if name in found), plugins().commands.get(name))
