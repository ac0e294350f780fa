"""Precomputed primes for the RSA keys that users generate in a lab.

Finding 2048-bit primes takes many seconds in Python. Each prime here starts from a hash of its index, and a table
stores the distance to the next prime. Anyone can compute them, so they are only for lessons and must never protect a
real secret.
"""

from __future__ import annotations

from hashlib import shake_256

TABLE = {
    1024: """
        202 164 217 97 170 130 96 245 219 498 155 451 177 130 96 279 59 277 848 856 85 31 1173 156 85 32 102 296
        317 373 1124 175 85 418 357 564 54 230 710 1061 57 392 260 762 47 671 62 133 227 36 1563 223 192 130 3
        592 114 129 584 401 73 623 796 114 333 91 261 484 517 14 109 146 101 10 125 186 194 73 375 164 123 671
        556 573 42 169 188 236 113 133 328 501 10 115 170 437 436 758 185 40 617 83 478 200 44 854 372 435 1865
        0 0 100 11 5 554 694 432 1138 62 528 62 192 560 514 43 54 73 253
    """,
    1536: """
        50 114 288 633 195 5 1796 649 799 294 133 421 189 738 52 812 318 97 412 474 978 398 1360 523 190 43 1013
        227 343 185 134 39 271 645 65 1589 483 370 234 388 301 61 489 356 288 680 371 1038 149 14 65 464 461 89
        577 1205 254 315 348 1321 140 283 271 942 287 86 352 42 1280 181 212 19 1439 316 6 645 100 206 493 1309
        141 206 218 126 747 73 268 298 729 213 41 277 923 423 65 1321 747 623 155 554 513 426 204 497 1012 1554
        1397 299 1075 1394 499 115 410 898 160 0 852 432 540 248 40 321 1033 446 1057 68 588 525
    """,
    2048: """
        611 523 1925 15 85 642 406 2428 559 1195 1475 306 585 184 1477 1117 670 79 1544 623 397 208 359 796 750
        1625 117 3788 234 1410 171 92 3021 884 264 560 306 917 44 617 566 308 433 366 1606 642 390 59 383 479
        233 3395 394 332 200 1131 314 259 618 1278 278 1849 262 708 668 368 89 69 637 1487 70 702 576 940 101
        1167 817 1118 789 234 81 1683 166 810 939 342 263 405 125 451 1327 469 831 500 1693 120 1415 151 119 254
        1408 261 314 444 107 2552 100 290 13 1090 649 189 351 911 1046 2042 578 718 465 45 191 272 852 1078 34
        537 2037 1863
    """,
}
"""For each size in bits, half the distance from each index's hash to the next prime that is suitable for a key."""
DISTANCES = {bits: tuple(map(int, text.split())) for bits, text in TABLE.items()}


def start(bits: int, number: int) -> int:
    """Return the starting point of the search for a prime: an odd number with its two highest bits set."""
    found = int.from_bytes(shake_256(f"{bits}/{number}".encode()).digest(bits // 8), "big")
    return found | 3 << (bits - 2) | 1


def prime(bits: int, number: int) -> int:
    """Return the precomputed prime with the given size and index.

    >>> prime(1024, 0).bit_length()
    1024
    """
    return start(bits, number) + 2 * DISTANCES[bits][number]
