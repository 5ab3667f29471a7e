"""Shows changes of planned work (silences) on open walls immediately."""

from contextlib import suppress
from functools import partial

from django.db import transaction

from clustermgr.alerts.models import Silence
from clusters.ledger import ledger, notify
from clusters.models import Ledger


def show_change(sender: object, instance: Silence, raw: bool = False, **also: object) -> None:
    """Receiver of signals about silences: update the open pages of the cluster after this transaction."""
    if not raw:  # `loaddata` must not change the rows that it loads
        transaction.on_commit(partial(_update_pages, instance.cluster_id))


def _update_pages(cluster_id: int) -> None:
    with suppress(Ledger.DoesNotExist), transaction.atomic():  # the cluster may be removed with its silences
        # Pages follow the number of the cluster, so it changes although nothing was observed.
        number = ledger.next_seq(cluster_id)
        transaction.on_commit(partial(notify.position_changed_from_thread, cluster_id, number))
