"""Forecasts by Pacemaker's own scheduler."""
