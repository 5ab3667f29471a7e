"""Only one file for each library uses its inner parts. That file checks them, so that the library can be updated."""

import ast
from dataclasses import dataclass

import pytest

from tests.support.source_code import PRODUCT, imports, modules, within

WEB_SERVER = "clustermgr.server.web_server"


@dataclass(frozen=True)
class Library:
    """`public` are the imports for all files. `attributes` are inner parts whose names do not show that."""

    file: str
    public: str
    attributes: str = ""


LIBRARIES = {
    "daphne": Library(
        f"{WEB_SERVER}.daphne_internals",
        public="daphne.server.Server daphne.server.reactor",
        attributes="http_factory ws_factory check_timeouts serverClose handle_reply create_application",
    ),
    "twisted": Library(
        f"{WEB_SERVER}.twisted_internals",
        public="twisted.internet.defer twisted.internet.reactor",
        attributes="dataBuffer startedWriting chunked numberAccepts doRead lineLengthExceeded gotLength",
    ),
    "autobahn": Library(
        f"{WEB_SERVER}.autobahn_internals",
        public="autobahn.exception",
        attributes="sendData send_queue STATE_OPEN STATE_CONNECTING websocket_extensions_in_use payloadHybi",
    ),
    "allauth": Library(
        "clustermgr.accounts.services.factors.allauth_internals",
        public="allauth.account.adapter allauth.account.admin allauth.mfa.adapter allauth.mfa.admin allauth.mfa.models",
    ),
    "pypsrp": Library(
        "clustermgr.backends.windows.remoting.transport",
        public="pypsrp.complex_objects pypsrp.exceptions pypsrp.powershell pypsrp.serializer",
        attributes="handle_401 max_payload_size",
    ),
    "ninja": Library("", public="ninja.NinjaAPI ninja.Query ninja.errors ninja.security"),
}
DOCUMENTED = {"_meta", "_state", "_fields", "_asdict", "_replace"}  # of Django's models, and of named tuples


def other_modules(library):
    return [module for module in modules(*PRODUCT) if module.name != library.file]


def attributes(module):
    return [node for node in ast.walk(module.tree) if isinstance(node, ast.Attribute)]


@pytest.mark.slow
@pytest.mark.parametrize("name", LIBRARIES)
def test_other_files_import_only_public_parts(name):
    library = LIBRARIES[name]
    assert not [
        f"{module.at(node)}: imports {target}"
        for module in other_modules(library)
        for target, node in imports(module)
        if target.startswith(f"{name}.") and ("._" in target or not within(target, *library.public.split()))
    ]


@pytest.mark.slow
def test_no_file_names_a_module_of_these_libraries_in_a_text():
    """`import_module` would pass by the test above. The settings name apps and middleware."""
    assert not [
        f"{module.at(node)}: names {node.value}"
        for module in modules(*PRODUCT)
        if module.name != "clustermgr.settings" and any(f'"{name}.' in module.text for name in LIBRARIES)
        for node in ast.walk(module.tree)
        if isinstance(node, ast.Constant) and str(node.value).startswith(tuple(f"{name}." for name in LIBRARIES))
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", LIBRARIES)
def test_other_files_use_no_inner_attributes(name):
    inner = LIBRARIES[name].attributes.split()
    assert not [
        f"{module.at(node)}: uses {node.attr}"
        for module in other_modules(LIBRARIES[name])
        if any(attribute in module.text for attribute in inner)
        for node in attributes(module)
        if node.attr in inner
    ]


@pytest.mark.slow
def test_other_files_near_these_libraries_use_no_private_attributes():
    allowed = {library.file for library in LIBRARIES.values()}
    assert not [
        f"{module.at(node)}: uses {ast.unparse(node)}"
        for module in modules(*PRODUCT)
        if module.name not in allowed
        if within(module.name, WEB_SERVER) or any(within(target, *LIBRARIES) for target, _ in imports(module))
        for node in attributes(module)
        if node.attr.startswith("_") and not node.attr.endswith("__") and node.attr not in DOCUMENTED
        if ast.unparse(node.value) not in ("self", "cls")
    ]
