"""The state of the simulator as the tables of the module WsfcConsole."""
