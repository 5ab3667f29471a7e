"""Runs of the ready-made rehearsals, and recordings."""

from clustermgr.rehearsals.models.recording import Recording
from clustermgr.rehearsals.models.run import AcceptedLoss, DrillRun, NightlyDrill

__all__ = ("AcceptedLoss", "DrillRun", "NightlyDrill", "Recording")
