package cluster

import (
	"bytes"
	"net"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// gossipNetwork carries gossip in memory. Unlike memberlist.MockNetwork, it does not block the
// sender when the receiver has shut down.
type gossipNetwork struct {
	ports sync.Map // *gossipPort, by address
	last  int      // port number
}

// gossipPort implements memberlist.Transport.
type gossipPort struct {
	ports   *sync.Map
	address *net.UDPAddr
	packets chan *memberlist.Packet
	streams chan net.Conn
}

func (n *gossipNetwork) listen() *gossipPort {
	n.last++
	p := &gossipPort{
		ports: &n.ports, address: &net.UDPAddr{IP: net.IP{127, 0, 0, 1}, Port: n.last},
		packets: make(chan *memberlist.Packet, 16), streams: make(chan net.Conn, 16),
	}
	n.ports.Store(p.address.String(), p)
	return p
}

func (p *gossipPort) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return p.address.IP, p.address.Port, nil
}

func (p *gossipPort) PacketCh() <-chan *memberlist.Packet { return p.packets }
func (p *gossipPort) StreamCh() <-chan net.Conn           { return p.streams }

func (p *gossipPort) Shutdown() error {
	p.ports.Delete(p.address.String())
	return nil
}

func (p *gossipPort) WriteTo(b []byte, address string) (time.Time, error) {
	if to, ok := p.ports.Load(address); ok {
		to.(*gossipPort).packets <- &memberlist.Packet{Buf: bytes.Clone(b), From: p.address, Timestamp: time.Now()}
	}
	return time.Now(), nil
}

func (p *gossipPort) DialTimeout(address string, _ time.Duration) (net.Conn, error) {
	to, ok := p.ports.Load(address)
	if !ok {
		return nil, net.ErrClosed
	}
	dialed, accepted := net.Pipe()
	to.(*gossipPort).streams <- accepted
	return dialed, nil
}
