from tests.base.i18n.conftest import learners_copy  # noqa: F401
