"""The commands that images with a shell bring along, by name. Which image has which: `k8slab.containers.packages`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.runtime.dialects import ASH, BASH, DASH
from k8slab.runtime.lazy_command import Argv, Command, commands_in

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

__all__ = ["BUILTINS", "COMMANDS", "SHELL_BUILTINS", "Command"]
_HERE = "k8slab.containers.shell"


def succeed(shell: Shell, argv: Argv) -> int:
    """`true`, and what has no effect here."""
    return 0


def fail(shell: Shell, argv: Argv) -> int:
    """`false`."""
    return 1


_QUIET = ": true bg disown history"
BUILTINS: dict[str, Command] = {
    **dict.fromkeys(_QUIET.split(), succeed),
    "false": fail,
    **commands_in(
        _HERE,
        {
            "condition": "[=test test",
            "control": """
                break=jump continue=jump return=jump exit=leave logout=leave exec=replace eval=evaluate .=source source
                command=without_functions builtin=without_functions type=kind_of trap
            """,
            "conveniences": "umask alias unalias shopt complete compopt ulimit",
            "declarations": "export readonly=export local declare=local typeset=local",
            "jobs": "wait jobs fg=foreground",
            "knowing": "hash=remember times compgen=complete enable",
            "output": "echo printf",
            "places": "caller cd pwd pushd=directory_stack popd=directory_stack dirs=directory_stack",
            "processes": "kill",
            "variables": "unset set=set_options shift read getopts let mapfile=map_file readarray=map_file",
        },
    ),
}
"""What bash does itself."""
_ONLY_BASH = frozenset(
    "caller compgen declare dirs enable typeset mapfile readarray shopt pushd popd disown builtin logout".split()
)
SHELL_BUILTINS: dict[str, dict[str, Command]] = {
    BASH: BUILTINS,
    ASH: {name: command for name, command in BUILTINS.items() if name not in _ONLY_BASH},
    DASH: {
        name: command for name, command in BUILTINS.items() if name not in (*_ONLY_BASH, "source", "let", "history")
    },
}
"""What each shell does itself."""

COMMANDS: dict[str, Command] = {
    **dict.fromkeys("true sync fsync clear reset".split(), succeed),
    "false": fail,
    **commands_in(
        _HERE,
        {
            "archives": "tar",
            "attributes": "stat",
            "awk": "awk mawk=awk gawk=awk",
            "blocks": "dd",
            "columns": """
                cut tr=translate sort uniq=unique fold fmt=fold shuf=shuffle column=columnate expand=expand_tabs
            """,
            "paging": "less=page more=page",
            "patching": "patch",
            "zipping": "zip=pack unzip=unpack zipinfo=unpack",
            "observing": "lsof=open_files pstree=tree pwdx=directories pmap=memory_map vmstat=statistics",
            "oddments": "pr=pages shred tsort=order dnsdomainname=domain",
            "comparing": "diff cmp=compare_bytes",
            "compression": """
                gzip gunzip=gzip zcat=gzip bzip2=gzip bunzip2=gzip bzcat=gzip xz=gzip unxz=gzip xzcat=gzip zgrep
            """,
            "condition": "[=test test [[=test",
            "control": "sh=nested bash=nested ash=nested dash=nested zsh=nested",
            "csplit": "csplit",
            "tree": "tree",
            "conversions": "iconv dos2unix=line_ends unix2dos=line_ends unexpand",
            "dates": "date sleep usleep=sleep cal=calendar",
            "devices": "mkfifo=make_fifo mknod=make_node umount=unmount swapon=swaps swapoff=swaps",
            "dumps": "od xxd hexdump hd=hexdump",
            "editors": "vi=edit vim=edit nano=edit ed=edit",
            "encoding": """
                base64 base32=base64 strings cksum=crc sum=block_sum b2sum=checksum md5sum=checksum sha1sum=checksum
                sha256sum=checksum sha512sum=checksum sha224sum=checksum sha384sum=checksum shasum
            """,
            "fetch": "wget=fetch curl=fetch getent=look_up nslookup=look_up dig=look_up host=look_up",
            "fileops": """
                link touch rm=remove unlink=remove rmdir=remove_directory mkdir=make_directory cp=copy mv=copy ln=link
                chmod=change_mode chown=change_owner chgrp=change_owner
            """,
            "making": "mktemp=make_temporary install",
            "filters": "cat head tail tac rev nl=number_lines wc tee",
            "find": "find xargs",
            "grep": "grep egrep=grep fgrep=grep",
            "hogs": "stress stress-ng=stress fallocate yes truncate",
            "inquiries": """
                getconf hostid locale who=logged_in users=logged_in w=logged_in logname=login_name last=last_logins
                logger=log ldd=libraries
            """,
            "installing": "apk apt apt-get=apt apt-cache=apt apt-mark=apt dpkg",
            "interpreters": "python python3=python perl",
            "joining": "paste join comm=common",
            "jq": "jq",
            "launching": "flock run-parts=run_parts nsenter unshare",
            "yq": "yq",
            "listing": "ls dir=ls du=disk_usage",
            "machine": """
                uname arch=uname nproc=processors lscpu=processor_table free uptime df=disk_free mount mountpoint
                hostname which stty tty=terminal sysctl=kernel_settings modprobe=load_modules
                dmesg=kernel_log
            """,
            "naming": "readlink realpath=readlink basename dirname",
            "network": """
                nc=connect ncat=connect telnet=connect ping ping6 netstat ss=netstat traceroute=trace socat
            """,
            "cards": "ip ifconfig=interfaces route=interfaces arp=interfaces ethtool",
            "ordering": "getopt",
            "output": "echo printf",
            "aging": "chage=change_aging",
            "people": """
                usermod=change_user gpasswd=change_members chpasswd=change_passwords
                passwd=change_password chsh=change_user chfn=change_user newgrp=become
                su=become runuser=become sudo=become gosu=become su-exec=become useradd=add_user adduser=add_user
                groupadd=add_group addgroup=add_group userdel=remove_user deluser=remove_user id=identify
                groupdel=remove_group delgroup=remove_group
                groups=own_groups whoami
            """,
            "places": "pwd",
            "census": "ps top",
            "processes": """
                busybox=applet kill pgrep pkill=pgrep pidof=pgrep killall=pgrep killall5=kill_everybody timeout watch
                nohup=with_words nice=with_words ionice=with_words setsid=with_words time=with_words stdbuf=with_words
                setpriv=with_words taskset=with_words chrt=with_words
                chroot=change_root
            """,
            "redhat": "yum dnf=yum microdnf=yum rpm",
            "schedule": "crond cron=crond crontab",
            "sed": "sed",
            "services": "service",
            "splitting": "split",
            "substitution": "envsubst",
            "units": "numfmt",
            "sums": "expr seq factor",
            "reckoning": "bc",
            "variables": "env=show_env printenv=show_env",
        },
    ),
}
"""By name, as found in PATH."""
