//go:build linux

package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/netip"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// Each host has one TUN device. "quorate dev" listens only on 127.0.0.1, so the clients' host has no loopback device
// and routes that address over the link. The addresses that the nodes advertise to clients therefore also use the link.
const (
	deviceName = "link0"
	maxChanges = 200
	mtu        = 1500
)

func loopback() netip.Addr      { return netip.AddrFrom4([4]byte{127, 0, 0, 1}) }
func serverAddress() netip.Addr { return netip.AddrFrom4([4]byte{10, 77, 0, 1}) }

// clientAddress returns the clients' address after n changes.
func clientAddress(n int) netip.Addr { return netip.AddrFrom4([4]byte{10, 77, 0, byte(2 + n)}) } // n is at most maxChanges

// openDevice creates the TUN device of the calling thread's network namespace.
func openDevice(own, peer netip.Addr) (*os.File, error) {
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("open /dev/net/tun: %w", err)
	}
	request, err := unix.NewIfreq(deviceName)
	if err == nil {
		request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
		err = unix.IoctlIfreq(fd, unix.TUNSETIFF, request)
	}
	if err == nil {
		err = errors.Join(os.WriteFile("/proc/sys/net/ipv4/conf/all/route_localnet", []byte("1"), 0), setAddress(own, peer), bringUp(deviceName))
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("create a TUN device: %w", err), unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), deviceName), nil
}

// setAddress replaces the device's address. The device then routes to peer, or to its own /24 network if peer is zero.
func setAddress(own, peer netip.Addr) error {
	set := func(operation uint, address netip.Addr) error {
		return configure(deviceName, operation, func(r *unix.Ifreq) error { return r.SetInet4Addr(address.AsSlice()) })
	}
	if !peer.IsValid() {
		return errors.Join(set(unix.SIOCSIFADDR, own), set(unix.SIOCSIFNETMASK, netip.AddrFrom4([4]byte{255, 255, 255, 0})))
	}
	return errors.Join(set(unix.SIOCSIFADDR, own), set(unix.SIOCSIFDSTADDR, peer))
}

func bringUp(device string) error {
	return configure(device, unix.SIOCSIFFLAGS, func(r *unix.Ifreq) error {
		r.SetUint16(unix.IFF_UP)
		return nil
	})
}

func configure(device string, operation uint, fill func(*unix.Ifreq) error) error {
	request, err := unix.NewIfreq(device)
	if err != nil {
		return err
	}
	if err := fill(request); err != nil {
		return err
	}
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	return errors.Join(unix.IoctlIfreq(fd, operation, request), unix.Close(fd))
}

// connect passes packets between two devices, and returns a function that closes them.
func connect(a, b io.ReadWriteCloser, delay time.Duration, loss float64) (disconnect func()) {
	var relays sync.WaitGroup
	relays.Go(func() { relay(a, b, delay, loss) })
	relays.Go(func() { relay(b, a, delay, loss) })
	return func() {
		_, _ = a.Close(), b.Close()
		relays.Wait()
	}
}

// relay drops a share of the packets and delays the others, in order, until from is closed.
func relay(from io.Reader, to io.Writer, delay time.Duration, loss float64) {
	type packet struct {
		due  time.Time
		data []byte
	}
	const maxInFlight = 1 << 16
	inFlight := make(chan packet, maxInFlight)
	var writer sync.WaitGroup
	defer writer.Wait()
	defer close(inFlight)
	writer.Go(func() {
		for p := range inFlight {
			time.Sleep(time.Until(p.due))
			_, _ = to.Write(p.data) // a packet that the host refuses is lost
		}
	})
	for buf := make([]byte, mtu); ; {
		n, err := from.Read(buf)
		if err != nil {
			return
		}
		if rand.Float64() >= loss {
			inFlight <- packet{time.Now().Add(delay), bytes.Clone(buf[:n])}
		}
	}
}
