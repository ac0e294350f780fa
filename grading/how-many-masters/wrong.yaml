# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
one-is-enough:
  thought: If two of three fail, one is left, and one is enough.
  cells:
    masters: masters = 3
  points: 2
  told: more than half

half-is-enough:
  thought: Two of four are half of the members.
  cells:
    masters: masters = 4
  points: 2
  told: 2 of 4 members are left

one-spare:
  thought: One more node is safer.
  cells:
    masters: masters = 6
  points: 2
  told: but so do 5

main-room:
  thought: Most nodes belong in the best room.
  cells:
    rooms: rooms = [3, 1, 1]
  points: 2
  told: no room can hold more than two
