"""A typo is evidence of intent; another environment, region, version or replica is not. Pairs are model-labelled."""

import pytest

from k8slab.explain.analysis.near_misses import is_misspelling, is_only_spelling

TYPOS = """wbe/web wb/web dbb/db biling-eu/billing-eu ordars/orders front-end/frontend db0/db-0 app-confg/app-config
orders-servce/orders-service data-db/db_Data myapp/my-app orders-svc/orders paymnets-v2/payments-v2"""
OTHERS = """payments-qa/payments orders-eu/orders-us orders-uk/orders-us api-v1/api-v2 db-0/db-1 db-12/db-21 db-ro/db-rw
shard-a/shard-b sharda/shardb us-east-1a/us-east-1b cart/card reader/leader internal-api/external-api
eu-to-us/us-to-eu paymentsqa/payments web/web2 encrypted/unencrypted"""


@pytest.mark.parametrize(("pairs", "expected"), [(TYPOS, True), (OTHERS, False)], ids=["typos", "others"])
def test_a_misspelling_is_told_from_another_name(pairs, expected):
    for one, other in (pair.split("/") for pair in pairs.split()):
        assert is_misspelling(one, other) == is_misspelling(other, one) == expected, (one, other)


def test_a_typo_of_two_names_is_evidence_for_neither():
    assert is_only_spelling("car", "cart", ["cart", "web"]) and not is_only_spelling("car", "cart", ["cart", "card"])
