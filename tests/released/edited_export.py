"""Reads a CSV file that a released version has exported. Runs in `manage.py shell` of that installation."""

import json
from pathlib import Path

from django.conf import settings

from clustermgr.bulk.domain import export_ids
from clustermgr.bulk.forms.settings_sheet import SettingsSheet
from clustermgr.bulk.forms.upload import FileForm
from clusters.models import Cluster


def print_edits(path):
    """Print what an import finds, with one more setting in the digest than this version has."""
    settings.HISTORY_DAYS = 36_500  # the data has fixed dates
    export_ids.SHARED = ["notes", *export_ids.SHARED]
    form = FileForm(list(Cluster.objects.all()), {"text": Path(path).read_text("utf-8-sig")})
    assert form.is_valid(), form.errors
    sheet = SettingsSheet(form.content(), form.destination())
    notices = sorted(notice.code for found in sheet.notices.values() for notice in found)
    cells = sum(len(role.wishes) for roles in sheet.selection.values() for role in roles)
    print(json.dumps({"notices": notices, "cells": cells}))
