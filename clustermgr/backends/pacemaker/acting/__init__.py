"""Commands of the console as changes to a Pacemaker cluster, followed until they have ended."""
