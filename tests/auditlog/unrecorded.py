"""Fails every test in which a request changes something without an entry in the audit log.

`tests/settings.py` adds this middleware, so the tests of a new address also check its entry.
"""

import re

from django.db import connection
from django.db.models.signals import post_save

from clusters.audit.changes import RECORDED

WRITE = re.compile(r'\s*(?:INSERT(?: OR \w+)? INTO|UPDATE|DELETE FROM) "?(\w+)')
ENTRIES = "clusters_auditentry"
PERSONAL = {
    "django_session",
    "clusters_hiddencolumns",
    "clusters_savedquery",
    "clusters_factornotice",
    "clusters_firststeps",
}
BOOKKEEPING = {
    "clusters_apitoken",  # the time of its last use
    "clusters_bulkedit",  # each of its operations has an entry
    "clusters_inquiry",  # forecasts
    "clusters_ledger",  # locks
    "clusters_openidrenewal",
    "clusters_pairingcode",
    "clusters_refusalcount",
    "clusters_refusedsignin",
    "clusters_wrongtries",
    "django_admin_log",
    "vms_screenticket",  # its use has the entry
}
PROVIDER_FAULT = 'UPDATE "clusters_openidprovider" SET "problem" ='  # no setting
COMPARED = {*RECORDED, "clusters.OpenIdProvider"}
"""Saving these has an entry exactly if a value differs."""


def demand_entries(respond):
    def answer(request):
        if request.method in ("GET", "HEAD"):
            return respond(request)
        written, compared = set(), set()

        def watch(execute, sql, parameters, many, context):
            result = execute(sql, parameters, many, context)
            if sql.startswith(PROVIDER_FAULT):
                return result
            if (found := WRITE.match(sql)) and (context["cursor"].rowcount or "RETURNING" in sql):
                written.add(found[1])
            return result

        def saved(sender, created, **also):
            if sender._meta.label in COMPARED and not created:
                compared.add(sender._meta.db_table)

        post_save.connect(saved)
        try:
            with connection.execute_wrapper(watch):
                response = respond(request)
        finally:
            post_save.disconnect(saved)
        unrecorded = written - PERSONAL - BOOKKEEPING - compared
        assert ENTRIES in written or not unrecorded, f"{request.path} changed {unrecorded} without an audit entry"
        return response

    return answer
