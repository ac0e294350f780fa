"""Files of packets that other programs than the lab's tcpdump wrote."""

import struct

import pytest

from k8slab.programs.plugins.commands.network.pcap import ETHERNET, opening
from k8slab.programs.plugins.commands.network.tcpdump import tcpdump
from tests.programs.runtime.sandbox import Sandbox

SYN = bytes.fromhex("04d20050 00000005 00000000 6002 0064 0000 0000 020405b4")
REPLY = bytes.fromhex(
    "0035 03e7 0037 0000  0007 8180 0001 0001 0000 0000  03777777 03616263 026465 00 0001 0001"
    "c00c 0001 0001 0000001e 0004 01020304"
)
ASKED = bytes.fromhex("03e7 0035 0032 0000  0007 0100 0001 0000 0000 0001  03616263 00 0001 0001 00 0029 04d0") + bytes(
    6
)
TIME = bytes.fromhex("007b 007b 0038 0000") + bytes(48)


def frame(load, protocol, kind="0800"):
    head = struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(load), 1, 0x4000, 64, protocol, 0)
    return bytes(12) + bytes.fromhex(kind) + head + bytes([10, 0, 0, 1, 10, 0, 0, 2]) + load


def read(*frames, cut=0):
    data = opening(ETHERNET) + b"".join(struct.pack("<IIII", 1, 1, len(each), len(each)) + each for each in frames)
    files = {"/p": data[: len(data) - cut].decode("utf-8", "surrogateescape")}
    return Sandbox(files).run(tcpdump, "tcpdump", "-tnr", "/p")


@pytest.mark.parametrize(
    ("load", "protocol", "line"),
    [
        (SYN, 6, "10.0.0.1.1234 > 10.0.0.2.80: Flags [S], seq 5, win 100, options [mss 1460], length 0"),
        (REPLY, 17, "10.0.0.1.53 > 10.0.0.2.999: 7 1/0/0 A 1.2.3.4 (44)"),
        (ASKED, 17, "10.0.0.1.999 > 10.0.0.2.53: 7+ [1au] A? abc. (32)"),
        (TIME, 17, "10.0.0.1.123 > 10.0.0.2.123: UDP, length 48"),
    ],
)
def test_packets_are_told_as_they_are(load, protocol, line):
    code, said = read(frame(load, protocol))
    assert (code, said.splitlines()[-1]) == (0, f"IP {line}")


def test_other_packets_are_left_out_and_counted():
    code, said = read(frame(bytes(28), 0, "0806"), frame(bytes(8), 1), frame(SYN[:6], 6), frame(SYN, 6))
    assert code == 0 and said.count("IP 10.") == 1 and "skipped 3 " in said


@pytest.mark.parametrize(
    ("cut", "refusal"),
    [(1, "tried to read 58 captured bytes, only got 57"), (60, "tried to read 16 header bytes, only got 14")],
)
def test_a_file_that_ends_too_early_is_refused(cut, refusal):
    code, said = read(frame(SYN, 6), cut=cut)
    assert code == 1 and said.endswith(f"tcpdump: pcap_loop: truncated dump file; {refusal}\n")
