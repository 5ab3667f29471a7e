"""Runs nginx with the module nchan, which sends a published text to all websockets of a channel, for comparison."""

import shutil
import socket
import subprocess
import tempfile
import time
from http.client import HTTPConnection
from pathlib import Path

PROGRAM = shutil.which("nginx", path="/usr/sbin:/usr/local/sbin:/usr/bin")
MODULE = Path("/usr/lib/nginx/modules/ngx_nchan_module.so")
START_SECONDS = 30
SUBSCRIBE, PUBLISH = "/subscribe", "/publish"
CONFIGURATION = """
daemon off;
worker_processes 1;
pid nginx.pid;
error_log error.log;
load_module {module};
events {{ worker_connections 4096; }}
http {{
  access_log off;
  client_body_temp_path body; proxy_temp_path proxy;
  fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
  server {{
    listen 127.0.0.1:{port};
    location = {subscribe} {{ nchan_subscriber websocket; nchan_channel_id benchmark; }}
    location = {publish} {{ nchan_publisher http; nchan_channel_id benchmark; nchan_message_buffer_length 1; }}
  }}
}}
"""


def is_installed() -> bool:
    """Whether Debian's packages nginx and libnginx-mod-nchan are installed."""
    return PROGRAM is not None and MODULE.exists()


class Nchan:
    """A server with one worker process."""

    def __init__(self) -> None:
        assert PROGRAM is not None
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port: int = free.getsockname()[1]
        self._folder = Path(tempfile.mkdtemp(prefix="benchmark-"))
        file = self._folder / "nginx.conf"
        file.write_text(
            CONFIGURATION.format(module=MODULE, port=self.port, subscribe=SUBSCRIBE, publish=PUBLISH), encoding="ascii"
        )
        command = [PROGRAM, "-p", str(self._folder), "-c", str(file)]
        self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self._publisher = HTTPConnection("127.0.0.1", self.port, timeout=START_SECONDS)
        self._connect()

    def publish(self, text: str) -> float:
        """Send the text to all websockets. Return the time before."""
        began = time.time()
        self._publisher.request("POST", PUBLISH, text)
        self._publisher.getresponse().read()
        return began

    def stop(self) -> None:
        """Stop the server and delete its files."""
        self._publisher.close()
        self._process.terminate()
        self._process.wait(START_SECONDS)
        shutil.rmtree(self._folder, ignore_errors=True)

    def _connect(self) -> None:
        until = time.monotonic() + START_SECONDS
        while True:
            try:
                self._publisher.connect()
                return
            except ConnectionRefusedError:
                if time.monotonic() > until or self._process.poll() is not None:
                    self.stop()
                    raise
                time.sleep(0.05)
