# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
small-room-first:
  thought: The order of the rooms does not matter.
  cells:
    rooms: rooms = [1, 2, 2]

tuple-and-formula:
  thought: A cluster that tolerates f failures needs 2f + 1 members.
  cells:
    masters: masters = 2 * 2 + 1
    rooms: rooms = 2, 1, 2

quoted:
  thought: I put my answers in quotes, as in other answer cells.
  cells:
    masters: masters = "5"
    rooms: rooms = "2, 1, 2"
