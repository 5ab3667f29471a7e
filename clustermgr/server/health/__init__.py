"""The page that says to administrators which part of the console has a fault."""
