"""The manifest of the Unix and network commands."""

from k8slab.programs.runtime.plugin import Loader, Plugin

load = Loader(__package__)

PLUGIN = Plugin(
    commands=load.commands(
        {
            "network.connections": """
                nc=connect ncat=connect telnet=connect ping ping6 netstat ss=netstat traceroute=trace socat
            """,
            "network.fallback": """
                wget=fetch curl=fetch getent=look_up nslookup=look_up dig=look_up host=look_up
            """,
            "network.interfaces": "ip ifconfig=interfaces route=interfaces arp=interfaces ethtool",
            "unix.apt": "apk apt apt-get=apt apt-cache=apt apt-mark=apt dpkg",
            "unix.awk": "awk mawk=awk gawk=awk",
            "unix.bc": "bc",
            "unix.chage": "chage=change_aging",
            "unix.compressors": """
                gzip gunzip=gzip zcat=gzip bzip2=gzip bunzip2=gzip bzcat=gzip xz=gzip unxz=gzip xzcat=gzip zgrep
            """,
            "unix.coreutils_misc": "pr=pages shred tsort=order dnsdomainname=domain",
            "unix.cron": "crond cron=crond crontab",
            "unix.csplit": "csplit",
            "unix.date": "date sleep usleep=sleep cal=calendar",
            "unix.dd": "dd",
            "unix.devices": """
                mkfifo=make_fifo mknod=make_node umount=unmount swapon=swaps swapoff=swaps
            """,
            "unix.diff": "diff cmp=compare_bytes",
            "unix.editors": "vi=edit vim=edit nano=edit ed=edit",
            "unix.encoding": """
                base64 base32=base64 strings cksum=crc sum=block_sum b2sum=checksum md5sum=checksum sha1sum=checksum
                sha256sum=checksum sha512sum=checksum sha224sum=checksum sha384sum=checksum shasum
            """,
            "unix.envsubst": "envsubst",
            "unix.expr": "expr seq factor",
            "unix.fileops": """
                link touch rm=remove unlink=remove rmdir=remove_directory mkdir=make_directory cp=copy mv=copy ln=link
                chmod=change_mode chown=change_owner chgrp=change_owner
            """,
            "unix.filters": "cat head tail tac rev nl=number_lines wc tee",
            "unix.find": "find xargs",
            "unix.getopt_command": "getopt",
            "unix.grep": "grep egrep=grep fgrep=grep",
            "unix.hexdump": "od xxd hexdump hd=hexdump",
            "unix.iconv": "iconv dos2unix=line_ends unix2dos=line_ends unexpand",
            "unix.jq": "jq",
            "unix.launching": "flock run-parts=run_parts nsenter unshare",
            "unix.ls": "ls dir=ls du=disk_usage",
            "unix.mktemp": "mktemp=make_temporary install",
            "unix.numfmt": "numfmt",
            "unix.pagers": "less=page more=page",
            "unix.paste": "paste join comm=common",
            "unix.patch": "patch",
            "unix.path_names": "readlink realpath=readlink basename dirname",
            "unix.process_info": """
                lsof=open_files pstree=tree pwdx=directories pmap=memory_map vmstat=statistics
            """,
            "unix.processes": """
                busybox=applet kill pgrep pkill=pgrep pidof=pgrep killall=pgrep killall5=kill_everybody timeout watch
                nohup=with_words nice=with_words ionice=with_words setsid=with_words time=with_words stdbuf=with_words
                setpriv=with_words taskset=with_words chrt=with_words chroot=change_root
            """,
            "unix.ps_busybox": "ps top",
            "unix.sed": "sed",
            "unix.service": "service",
            "unix.split": "split",
            "unix.stat_command": "stat",
            "unix.stress": "stress stress-ng=stress fallocate yes truncate",
            "unix.system_info": """
                uname arch=uname nproc=processors lscpu=processor_table free uptime df=disk_free mount mountpoint
                hostname which stty tty=terminal sysctl=kernel_settings modprobe=load_modules dmesg=kernel_log
            """,
            "unix.system_queries": """
                getconf hostid locale who=logged_in users=logged_in w=logged_in logname=login_name last=last_logins
                logger=log ldd=libraries
            """,
            "unix.tar": "tar",
            "unix.text_tools": """
                cut tr=translate sort uniq=unique fold fmt=fold shuf=shuffle column=columnate expand=expand_tabs
            """,
            "unix.tree": "tree",
            "unix.user_management": """
                usermod=change_user gpasswd=change_members chpasswd=change_passwords passwd=change_password
                chsh=change_user chfn=change_user newgrp=become su=become runuser=become sudo=become gosu=become
                su-exec=become useradd=add_user adduser=add_user groupadd=add_group addgroup=add_group
                userdel=remove_user deluser=remove_user id=identify groupdel=remove_group delgroup=remove_group
                groups=own_groups whoami
            """,
            "unix.yq": "yq",
            "unix.yum": "yum dnf=yum microdnf=yum rpm",
            "unix.zip": "zip=pack unzip=unpack zipinfo=unpack",
        }
    ),
    packages={
        "aws": load.commands({"network.aws": "aws"}),
        "amicontained": load.commands({"unix.amicontained": "amicontained"}),
        "iperf3": load.commands({"network.iperf": "iperf3"}),
        "numactl": load.commands({"unix.processes": "numactl=with_words"}),
        "tcpdump": load.commands({"network.tcpdump": "tcpdump"}),
        "openssh": load.commands({"network.ssh": "ssh scp=ssh sftp=ssh"}),
        "busybox": load.commands(
            {"network.dns.nslookup": "nslookup=busybox", "network.httpd": "httpd", "network.wget": "wget=busybox"}
        ),
        "busybox-1.28": load.commands({"network.dns.nslookup": "nslookup=busybox_1_28"}),
        "libcap": load.commands({"unix.capsh": "capsh getpcaps=of_processes", "unix.getcap": "getcap setcap"}),
        "curl": load.commands({"network.curl": "curl"}),
        "curl-entrypoint": load.commands({"network.curl": "entrypoint.sh=entrypoint"}),
        "curl-7.59": load.commands({"network.curl": "curl=older"}),
        "dnsutils": load.commands(
            {"network.dns.dig": "dig", "network.dns.host": "host", "network.dns.nslookup": "nslookup=bind"}
        ),
        "dnsutils-9.9": load.commands({"network.dns.nslookup": "nslookup=older"}),
        "git": load.commands({"network.git": "git"}),
        "machine": load.commands({"unix.capsh": "capsh getpcaps=of_processes", "unix.getcap": "getcap setcap"}),
        "openssl": load.commands({"network.openssl.command": "openssl"}),
        "nmap": load.commands({"network.mtr": "nping", "network.nmap": "nmap"}),
        "mtr": load.commands({"network.mtr": "mtr"}),
        "fping": load.commands({"network.mtr": "fping"}),
        "wget": load.commands({"network.wget_gnu": "wget"}),
    },
    downloads={"releases": load("network.downloads:published")},
)
