"""A home router's NAT for UDP, with address-and-port-dependent filtering (RFC 4787). Other protocols do not pass."""

import struct

UDP = 17


def rewrite(packet, address_at, port_at, endpoint):
    data = bytearray(packet)
    data[address_at : address_at + 4], data[port_at : port_at + 2] = endpoint
    data[10:12] = data[26:28] = b"\0\0"  # Over IPv4, UDP's checksum may be left out.
    total = sum(struct.unpack("!10H", data[:20]))
    while total > 0xFFFF:
        total = (total & 0xFFFF) + (total >> 16)
    data[10:12] = struct.pack("!H", ~total & 0xFFFF)
    return bytes(data)


def is_plain_udp(packet):
    return packet[0] == 0x45 and packet[9] == UDP and len(packet) >= 28


class Nat:
    """A "cone" NAT keeps one public port per socket; a "symmetric" one takes a random one per destination."""

    def __init__(self, kind, address, random):
        self.symmetric = kind == "symmetric"
        self.address = address
        self.unused = random.sample(range(1024, 65536), 65536 - 1024)
        self.ports = {}
        self.flows = {}

    def outbound(self, packet):
        if not is_plain_udp(packet) or not self.unused:
            return None
        inside, remote = (packet[12:16], packet[20:22]), (packet[16:20], packet[22:24])
        key = (inside, remote if self.symmetric else None)
        if key not in self.ports:
            self.ports[key] = struct.pack("!H", self.unused.pop())
        self.flows[self.ports[key], remote] = inside
        return rewrite(packet, 12, 20, (self.address, self.ports[key]))

    def inbound(self, packet):
        if not is_plain_udp(packet) or packet[16:20] != self.address:
            return None
        inside = self.flows.get((packet[22:24], (packet[12:16], packet[20:22])))
        return inside and rewrite(packet, 16, 22, inside)
