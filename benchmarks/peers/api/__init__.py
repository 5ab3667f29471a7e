"""Django REST framework in the console's own server, as the peer in `bench_api.py`."""
