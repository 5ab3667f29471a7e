"""The time, the state and the hardware of a simulated cluster, and how they are saved."""
