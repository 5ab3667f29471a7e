"""Extensions of Daphne's server. `choice` uses them only if the installed libraries are as they expect.

Only the files `…_internals.py` use inner parts of Daphne, Twisted and autobahn.
"""
