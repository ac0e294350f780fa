import gzip
import zlib

from k8slab.programs.runtime import portable_gzip


def test_the_data_is_the_same_with_the_zlib_of_windows(monkeypatch):
    on_linux = zlib.compress(b"release", wbits=31)
    monkeypatch.setattr(zlib, "compress", lambda *arguments: on_linux[:9] + b"\x0a" + on_linux[10:])
    packed = portable_gzip.compress(b"release")
    assert packed[:10] == bytes.fromhex("1f8b0800000000000003")  # RFC 1952: no flags, no time stamp, Unix
    assert gzip.decompress(packed) == b"release"
