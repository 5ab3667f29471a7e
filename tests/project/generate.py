"""Writes every committed file that is generated from the code: `make generate`. Tests fail while one is outdated."""

import os

import django


def main():
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clustermgr.settings")
    django.setup()
    from tests.clients.powershell import listing
    from tests.clusters.api import committed_schema
    from tests.clusters.domain import state_tables
    from tests.clusters.pages.lists import column_styles
    from tests.project import parity_tables
    from tests.support.source_code import ROOT

    committed_schema.write()
    parity_tables.write()
    files = {ROOT / "docs/reference/states.md": state_tables.document(), column_styles.FILE: column_styles.styles()}
    for path, text in (files | listing.files()).items():
        path.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
