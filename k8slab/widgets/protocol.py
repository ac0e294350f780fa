"""The binary protocol from the kernel to the live cluster view: a snapshot, then deltas. The deltas are reversible.

All numbers are little-endian. A message is a small JSON part and buffers:

``{"k": "snap", "seq", "t", "reasons", "sizes", "spaces"}``   buffers: nodes, pods, strings
``{"k": "d", "seq", "t", "reasons", "sizes", "spaces", "ev", "missed", "node_times"}``
    buffers: records, marks, nodes, pods, strings; ``node_times`` has the lab time from which each node row holds
``{"k": "names", "of"}``   buffers: strings; of the Pods in the snapshot with the number ``of``

* node, 16 bytes: u16 slot, u8 state, u8 flags, u32 CPU (millicores), u32 memory (MiB), u16 Pod capacity, u16 0
* pods, in columns (first all sizes, then all namespaces, ...): u32 size, u32 namespace, u16 node, u8 state, u8 reason;
  they take the next free slots
* record, 12 bytes: u32 pod slot, u16 node, u8 state, u8 reason, u8 old state, u8 old reason, u16 old node; if the
  slot's highest bit is set, the record is about a node: the states are the node's, and the reasons are its flags
* mark, 16 bytes: f64 lab time (microseconds), u32 cumulative number of records, u32 0; one mark for each instant in the
  message
* strings: UTF-8 lines, one for each node (``name\\troles\\ttaints``), then one for each Pod
  (``name\\tapp\\trevision``); a snapshot of more than ``MAX_NAMED`` Pods omits the Pod lines, which the front
  end requests when it needs them

``reasons`` lists the status words that were not sent before, in the order of their codes; code 0 means no reason.
``sizes`` (CPU, memory) and ``spaces`` (namespaces) are similar lists, starting at code 0. A change message lists only
new Pods, whose states follow in the records. Both kinds of message may have ``usage``, which `usage.py` describes,
and ``facts``: a list of ``[time, key, fact or null]`` in time order, from `explain/views/board/overview.py`.
"""

from __future__ import annotations

from struct import Struct

SCHEMA = 2

NODE = Struct("<HBBIIHH")
POD_COLUMNS = "IIHBB"
RECORD = Struct("<IHBBBBH")
MARK = Struct("<dII")

#: The node slot of an unscheduled Pod.
NO_NODE = 0xFFFF
#: The bit in a record's slot that marks a node record.
NODE_RECORD = 0x8000_0000
#: The state of a node that does not exist.
NODE_GONE = 255

CORDONED, CONTROL_PLANE, POWERED_OFF = 1, 2, 4

MAX_EVENTS = 200
MAX_NODES = NO_NODE - 1
MAX_REASONS = 255
#: The maximum number of Pods whose names a snapshot includes. With more, names are not legible on the board.
MAX_NAMED = 3000
