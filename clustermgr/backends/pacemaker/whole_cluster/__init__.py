"""Shutting a whole cluster down and starting it, and what is known while Pacemaker runs nowhere."""
