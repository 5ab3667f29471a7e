"""What a single virtual machine adds to the form "Properties", which is then the dialog "Settings"."""
