"""The form "Properties", which for virtual machines is the dialog "Settings"."""
