"""Turns the tables of a Windows cluster into its state. Virtual machines are added by `hyperv`."""
