"""Sends the stored messages as the service does."""

from asgiref.sync import async_to_sync

from clustermgr.alerts.services.delivery import Delivery


@async_to_sync
async def deliver():
    """Send everything that is due now."""
    delivery = Delivery()
    while await delivery.start_due():
        await delivery.finish()
