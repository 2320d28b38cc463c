"""Answers NTP requests at the given address. Unlike a packaged server, it cannot set this computer's clock."""
import socket
import struct
import sys
import time

SECONDS_1900_TO_1970 = 2208988800
VERSION_BITS, SERVER_MODE, STRATUM, PRECISION = 0x38, 4, 1, -20

server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind((sys.argv[1], 123))
while True:
    request, client = server.recvfrom(48)
    now = struct.pack("!Q", int((time.time() + SECONDS_1900_TO_1970) * 2**32) % 2**64)
    poll, sent = request[2], request[40:]
    header = struct.pack("!BBBb8x4s", request[0] & VERSION_BITS | SERVER_MODE, STRATUM, poll, PRECISION, b"LOCL")
    server.sendto(header + now + sent + now + now, client)
