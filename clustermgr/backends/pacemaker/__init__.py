"""The backend for Pacemaker clusters. It runs Pacemaker's own programs on the nodes.

`backend` connects the parts: `observing` runs programs and reads their output with `parsing`, `state` turns that into
items, `acting` carries out commands, and `forecasting` asks Pacemaker's scheduler. `parsing` and `state` do no I/O and
are tested with recordings of real clusters.
"""
