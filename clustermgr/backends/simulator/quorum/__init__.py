"""The votes and the witness of a simulated cluster."""
