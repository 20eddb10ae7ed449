package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"syscall"

	"github.com/quorate/quorate/node"
)

// publicNode is the address at which clients reach a node created by "quorate up". Other nodes use an IP address
// instead of the domain, because the domain may later resolve to several nodes.
type publicNode struct {
	domain, port   string
	httpChallenges bool // the node also listens on port 80
}

// configure sets the node's public listen addresses on host. The zero publicNode changes nothing.
func (p publicNode) configure(cfg *node.Config, host string) {
	if p.domain != "" {
		cfg.Listen.Client, cfg.ChatPage = net.JoinHostPort(host, p.port), true
	}
	if p.httpChallenges {
		cfg.Listen.HTTP = net.JoinHostPort(host, "80")
	}
}

// checkPublicPorts returns an error if the node could not listen on one of its public ports.
func (w locationFlags) checkPublicPorts(ctx context.Context) error {
	var cfg node.Config
	w.public.configure(&cfg, w.listenHost())
	release := func(socket io.Closer, err error) error {
		if err != nil {
			return err
		}
		return socket.Close()
	}
	var lc net.ListenConfig
	err := cmp.Or(release(lc.Listen(ctx, "tcp", cfg.Listen.Client)), release(lc.ListenPacket(ctx, "udp", cfg.Listen.Client)))
	if err == nil && cfg.Listen.HTTP != "" {
		err = release(lc.Listen(ctx, "tcp", cfg.Listen.HTTP))
	}
	if errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf(`%w: stop the program that has the port ("ss -lntup" names it), or see "quorate cluster init --plain-clients" to run behind it`, err)
	}
	return err
}

// lookupFunc has the signature of [net.Resolver.LookupNetIP].
type lookupFunc func(ctx context.Context, network, host string) ([]netip.Addr, error)

// peerHost checks that the domains resolve, and returns the address at which other nodes reach this machine.
func (c *upCmd) peerHost(ctx context.Context, e *env, lookup lookupFunc) (string, error) {
	if c.SkipDNSCheck {
		if c.Host == "" {
			return "", misused("--skip-dns-check needs --host")
		}
		return c.Host, nil
	}
	var addresses []netip.Addr // after the loop, the addresses of the first domain
	for _, name := range slices.Backward(c.Domain) {
		var err error
		if addresses, err = lookup(ctx, "ip", name); err != nil {
			return "", fmt.Errorf("%w.\nCreate an A or AAAA record for %s with this machine's public address, wait until it resolves, and repeat this command", err, name)
		}
	}
	if c.Host != "" {
		return c.Host, nil
	}
	for i := range addresses {
		addresses[i] = addresses[i].Unmap()
	}
	addresses = slices.DeleteFunc(addresses, netip.Addr.IsLoopback)
	slices.SortFunc(addresses, netip.Addr.Compare) // IPv4 first
	var private netip.Addr
	for _, address := range addresses {
		source := sourceAddress(address)
		if source == address {
			return address.String(), nil
		}
		private = cmp.Or(private, source)
	}
	if !private.IsValid() {
		return "", misused("%s resolves to a loopback or unreachable address here, perhaps through /etc/hosts: add --host with the address at which other nodes reach this machine", c.Domain[0])
	}
	e.say("%s resolves to %v, but this machine has %s. That is right behind NAT or a load balancer; otherwise correct the DNS record. Other nodes will use %[3]s.", c.Domain[0], addresses, private)
	return private.String(), nil
}

// sourceAddress returns the local address from which this machine would reach the destination, or zero if there is no
// route. It sends no packet.
func sourceAddress(destination netip.Addr) netip.Addr {
	conn, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(netip.AddrPortFrom(destination, httpsPort)))
	if err != nil {
		return netip.Addr{}
	}
	defer func() { _ = conn.Close() }()
	source, _ := netip.ParseAddrPort(conn.LocalAddr().String())
	return source.Addr()
}
