// Package oslimit reads the operating system's limits on the process: memory, open files and UDP buffers.
package oslimit

import (
	"net"
	"syscall"
)

const (
	// reservedFiles is how many file descriptors a node may need besides its clients' sockets. It covers two Pebble
	// stores with 1,000 open SSTables each, and the connections to the node's peers.
	reservedFiles = 2500
	// EnoughFiles is the recommended minimum for the limit on open files. Operators are warned if the limit is lower.
	EnoughFiles = 16 << 10
	// QUICBuffer is the size in bytes that quic-go requests for the buffers of a UDP socket.
	QUICBuffer = 7 << 20
)

// OpenFiles returns how many files this process is allowed to have open. The Go runtime has already raised this soft
// limit to the hard limit.
func OpenFiles() uint64 {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		return 1024 // the lowest common limit
	}
	return limit.Cur
}

// MaxClients returns how many client sockets fit into a limit of open files.
func MaxClients(openFiles uint64) int {
	return int(min(openFiles-min(reservedFiles, openFiles/2), 1<<30))
}

// UDPBuffers returns the buffer sizes of a UDP socket. A size that cannot be read
// is returned as [QUICBuffer], so that it causes no warning.
func UDPBuffers(conn net.PacketConn) (receive, send int) {
	return bufferSize(conn, syscall.SO_RCVBUF), bufferSize(conn, syscall.SO_SNDBUF)
}

func bufferSize(conn net.PacketConn, option int) int {
	size := QUICBuffer
	raw, err := conn.(*net.UDPConn).SyscallConn()
	if err != nil {
		return size
	}
	_ = raw.Control(func(fd uintptr) {
		if n, err := syscall.GetsockoptInt(int(fd), syscall.SOL_SOCKET, option); err == nil {
			size = n
		}
	})
	return size
}
