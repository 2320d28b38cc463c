"""Answers like pcsd on a free port of the loopback address while a command runs.

Usage: pcsd-stand-in.py HOST COMMAND...  The file known-hosts names this server as HOST.
The answer to a request is the file pcsd/REQUEST. Without that file, the request is refused.
"""
import http.server
import json
import os
import ssl
import subprocess
import sys
import threading


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        path = os.path.join("pcsd", os.path.basename(self.path))
        self.send_response(200 if os.path.exists(path) else 400)
        self.end_headers()
        if os.path.exists(path):
            with open(path, "rb") as file:
                self.wfile.write(file.read())

    def log_message(self, *_):
        pass


request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pcsd -keyout key -out cert"
subprocess.run(request.split(), check=True, stderr=subprocess.DEVNULL)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("cert", "key")
server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
os.makedirs("pcsd", exist_ok=True)
open("pcsd/check_auth", "w").close()
with open("known-hosts", "w") as hosts:
    entry = {"token": "token", "dest_list": [{"addr": "127.0.0.1", "port": server.server_port}]}
    json.dump({"known_hosts": {sys.argv[1]: entry}}, hosts)
threading.Thread(target=server.serve_forever, daemon=True).start()
sys.exit(subprocess.call(sys.argv[2:]))
