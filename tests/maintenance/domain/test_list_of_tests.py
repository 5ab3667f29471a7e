"""The table of all validation tests."""

import pkgutil
from importlib import import_module

from clustermgr.maintenance.domain import validation
from clustermgr.maintenance.domain.validation import registry


def test_every_test_is_in_the_table_under_a_name_of_its_own():
    modules = [
        import_module(found.name) for found in pkgutil.iter_modules(validation.__path__, f"{validation.__name__}.")
    ]
    subjects = [module.TESTS for module in modules if isinstance(getattr(module, "TESTS", None), tuple)]
    assert sorted(test.name for tests in subjects for test in tests) == sorted(registry.TESTS)
