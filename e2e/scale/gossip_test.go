package scale

import (
	"bytes"
	"fmt"
	"net"
	"net/netip"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/quorate/quorate/transport"
)

// gossipTransport is memberlist's UDP and TCP on the network in memory.
type gossipTransport struct {
	network *network
	self    string
	address *net.UDPAddr
	packets chan *memberlist.Packet
	streams chan net.Conn
	closed  chan struct{}
}

func (n *network) listenForGossip(name string) *gossipTransport {
	g := &gossipTransport{
		network: n, self: name, address: net.UDPAddrFromAddrPort(netip.MustParseAddrPort(name + gossipPort)),
		packets: make(chan *memberlist.Packet, 256), // a socket's buffer
		streams: make(chan net.Conn), closed: make(chan struct{}),
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.hosts[name].gossip = g
	return g
}

func (g *gossipTransport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return g.address.IP, g.address.Port, nil
}

func (g *gossipTransport) PacketCh() <-chan *memberlist.Packet { return g.packets }
func (g *gossipTransport) StreamCh() <-chan net.Conn           { return g.streams }

func (g *gossipTransport) Shutdown() error {
	close(g.closed)
	g.network.mu.Lock()
	defer g.network.mu.Unlock()
	g.network.mu.hosts[g.self].gossip = nil
	return nil
}

func (g *gossipTransport) WriteTo(b []byte, address string) (time.Time, error) {
	from, to := g.network.host(g.self), g.network.host(address)
	if to.gossip != nil && from.partition == to.partition {
		record(from.meter, to.meter, kindGossip, amount{messages: 1, packets: 1, bytes: int64(len(b)) + udpHeaderBytes})
		select {
		case to.gossip.packets <- &memberlist.Packet{Buf: bytes.Clone(b), From: g.address, Timestamp: time.Now()}:
		default:
		}
	}
	return time.Now(), nil
}

func (g *gossipTransport) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	from, to := g.network.host(g.self), g.network.host(address)
	if from.partition != to.partition {
		select {
		case <-time.After(timeout):
		case <-g.closed:
		}
		return nil, fmt.Errorf("dial %s: no answer", address)
	}
	if to.gossip == nil {
		return nil, fmt.Errorf("dial %s: %w", address, transport.ErrRefused)
	}
	dialed, accepted := net.Pipe()
	select {
	case to.gossip.streams <- gossipConn{accepted, to.meter, from.meter}:
		return gossipConn{dialed, from.meter, to.meter}, nil
	case <-to.gossip.closed:
		return nil, fmt.Errorf("dial %s: %w", address, transport.ErrRefused)
	}
}

type gossipConn struct {
	net.Conn

	from, to *meter
}

func (c gossipConn) Write(b []byte) (int, error) {
	record(c.from, c.to, kindGossip, amount{messages: 1, bytes: int64(len(b))}.plus(tcpHeaders(len(b))))
	return c.Conn.Write(b)
}
