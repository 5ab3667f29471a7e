"""Menus, dialogs and forecasts of actions, and the requests that they send."""
