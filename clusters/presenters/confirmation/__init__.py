"""The block that dialogs, the drain, patching and forecasts share: answer, warnings, roles, notes and source."""
