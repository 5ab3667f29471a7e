"""A VNC server (RFB 3.8, RFC 6143) inside the console, for hypervisors that only have pictures and keys.

It listens on no port: the websocket of the screen reads and writes its bytes.
"""
