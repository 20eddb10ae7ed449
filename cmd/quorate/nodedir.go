package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/BurntSushi/toml"

	"github.com/quorate/quorate/internal/fileowner"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// A node created by "cluster init" or "serve --join" keeps everything in one directory:
//
//	DIR/quorate.toml    the configuration; written last, and never rewritten
//	DIR/ca.pem          the cluster's CA certificate with its key
//	DIR/ca.crt          the CA certificate alone
//	DIR/node.pem        the certificate for peers, which the node issues itself
//	DIR/client.pem      the certificate for clients, which the node issues itself
//	DIR/log, state …    the data
//
// An edge node, which only serves clients, has neither ca.pem nor data. Storage nodes issue its certificates.
const (
	nodeConfig        = "quorate.toml"
	nodeProfile       = "profile.json"
	caCertificate     = "ca.crt"
	nodeCertificate   = "node.pem"
	clientCertificate = "client.pem"
)

const defaultPort = 7400

// locationFlags holds a new node's name, address and zone.
type locationFlags struct {
	Name wire.NodeID `help:"The new node's name. Default: the next of n1, n2, …, or for an edge of e1, e2, …"`
	Host string      `help:"The name or address at which nodes and clients reach this machine. With it, the node listens on all addresses."`
	Port int         `placeholder:"P" help:"The client port. Peers use P+1, gossip P+2, and metrics P+3 on loopback. Default: 7400. Without --host, all ports are on loopback."`
	Zone string      `help:"The node's failure domain, such as a rack. Replicas are spread across zones."`

	public publicNode // the public domain and port; set only by "quorate up"
}

func (w locationFlags) check(ctx context.Context) error {
	if w.Port < 0 || w.Port > 65532 {
		return misused("--port must be a port with three free ports above it")
	}
	if strings.ContainsAny(w.Host, " /") || strings.Contains(w.Host, ":") && net.ParseIP(w.Host) == nil {
		return misused("--host must be a name or an address, without a scheme or a port")
	}
	for offset := range 4 {
		l, err := new(net.ListenConfig).Listen(ctx, "tcp", w.address("127.0.0.1", offset))
		if err != nil {
			return fmt.Errorf("%w: choose other ports with --port", err)
		}
		_ = l.Close()
	}
	return nil
}

// address returns host:port for the port at the given offset from --port.
func (w locationFlags) address(host string, offset int) string {
	return net.JoinHostPort(host, strconv.Itoa(cmp.Or(w.Port, defaultPort)+offset))
}

func (w locationFlags) loopback() bool {
	return w.Host == "" || w.Host == "localhost" || net.ParseIP(w.Host).IsLoopback()
}

// listenHost returns the host to listen on, or "" if the node listens on all addresses.
func (w locationFlags) listenHost() string {
	if w.loopback() {
		return cmp.Or(w.Host, "127.0.0.1")
	}
	return ""
}

// advertised returns the node's name, zone and addresses as peers and clients see them.
func (w locationFlags) advertised() node.BootstrapNode {
	host := cmp.Or(w.Host, "127.0.0.1")
	clients := w.address(host, 0)
	if w.public.domain != "" {
		clients = net.JoinHostPort(w.public.domain, w.public.port)
	}
	return node.BootstrapNode{ID: w.Name, Zone: w.Zone, HTTP: clients, QUIC: clients, Peer: w.address(host, 1), Gossip: w.address(host, 2)}
}

// writeWithCA is like writeFiles for a storage node, which also gets the CA's certificate and key. The node trusts
// only that CA, unless trusted lists others too.
func (w locationFlags) writeWithCA(dir string, cfg node.Config, authority *transport.KeyPair, trusted []byte) error {
	withKey, err := authority.MarshalPEM()
	if err != nil {
		return err
	}
	if trusted == nil {
		trusted = authority.CertPEM()
	}
	cfg.TLS.Authority = "ca.pem"
	return w.writeFiles(dir, cfg, map[string][]byte{cfg.TLS.Authority: withKey, caCertificate: trusted})
}

// writeFiles completes cfg with the listen addresses and file names. It writes the certificates into dir, and then the
// configuration.
func (w locationFlags) writeFiles(dir string, cfg node.Config, certificates map[string][]byte) error {
	host := w.listenHost()
	cfg.Dir, cfg.SharedMachine = ".", w.loopback()
	cfg.Listen.Client, cfg.Listen.Peer, cfg.Listen.Gossip, cfg.Listen.Metrics = w.address(host, 0), w.address(host, 1), w.address(host, 2), w.address("127.0.0.1", 3)
	w.public.configure(&cfg, host)
	cfg.TLS.CA, cfg.TLS.Node, cfg.TLS.Client = caCertificate, nodeCertificate, clientCertificate
	if err := cfg.Validate(); err != nil && !validWithEnvironment(cfg) {
		return misused("%v", err)
	}
	text := bytes.NewBufferString("# This node's configuration. Changes take effect at its next start. See docs/reference/configuration.md.\n")
	err := toml.NewEncoder(text).Encode(cfg)
	for name, content := range certificates {
		err = errors.Join(err, writeSecret(filepath.Join(dir, name), content))
	}
	if err != nil {
		return err
	}
	return writeSecret(filepath.Join(dir, nodeConfig), text.Bytes())
}

// makeNodeDir creates the directory of a new node. It refuses a directory that already holds a node.
func makeNodeDir(dir string) error {
	for _, name := range []string{nodeConfig, "log", "state", "meta"} {
		if exists(filepath.Join(dir, name)) {
			return fmt.Errorf("%s already holds a node (%s exists): start that node, or choose another --dir", dir, name)
		}
	}
	return fileowner.MkdirAll(dir)
}
