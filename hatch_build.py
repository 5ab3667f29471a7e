"""Adds the documents and noVNC to the wheel. Without a network, noVNC is missing, and the build says how to install it
later.
"""

import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class FilesHook(BuildHookInterface):
    """Called by hatchling before it collects the files of the wheel."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        docs = Path(self.root) / "docs"
        pages = list(docs.glob("*/*.md"))
        if not pages:
            raise FileNotFoundError(f"{docs} has no manual, which Help and the search need.")
        for document in (*pages, *docs.glob("screenshots/*.png")):
            build_data["force_include"][str(document)] = f"clustermgr/docs/{document.parent.name}/{document.name}"
        sys.path.insert(0, self.root)
        from clustermgr.server import novnc

        static = Path(self.root) / "static"
        try:
            if not novnc.is_installed(static):
                novnc.install(static)
        except novnc.NotInstalled as error:
            self.app.display_warning(f"The wheel lacks noVNC, which `clustermgr installnovnc` installs: {error}")
