from tests.backends.windows.lab_fixture import winlab  # noqa: F401
