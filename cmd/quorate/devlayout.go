package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/BurntSushi/toml"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/textfile"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/web"
	"github.com/quorate/quorate/wire"
)

// devLayout is where a development cluster keeps what:
//
//	DIR/cluster.json       its id, app and secrets
//	DIR/profile.json       how other commands find it
//	DIR/ca.pem             its authority, with the key;  DIR/ca.crt without
//	DIR/n1/quorate.toml    the configuration of the first node
//	DIR/n1/node.pem        what it shows to nodes;  client.pem: to clients
//	DIR/n1/quorate.log     its log;  DIR/n1/data: everything else
type devLayout struct {
	devSecrets

	dir    string
	web    string // of files for browsers; empty: none
	ca     *transport.CA
	places []devPlace // of the storage nodes
	edges  []devPlace
}

// devAuthority is the file of its authority, certificate and key.
const devAuthority = "ca.pem"

// devPrefix is how the ids of development clusters begin.
const devPrefix = "dev-"

// devSecrets is what is made once.
type devSecrets struct {
	Cluster string `json:"cluster"`
	Nodes   int    `json:"nodes"`
	Shards  int    `json:"shards"`
	Zones   int    `json:"zones,omitempty"`
	Gossip  string `json:"gossip_key"`
	App     devApp `json:"app"`
}

type devApp struct {
	ID        string `json:"id"`
	Key       string `json:"key"`
	MasterKey string `json:"master_key"`
}

// devPlace is one node's place.
type devPlace struct {
	name, role, dir, config string

	client, peer, gossip, metrics string
}

// lockDev makes the directory and keeps others from running a cluster in it:
// they would write other configurations under the nodes. It ends with the file,
// or the process.
func lockDev(dir string) (*os.File, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the directory %s: %w", dir, err)
	}
	f, err := os.OpenFile(filepath.Join(dir, "lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the lock of %s: %w", dir, err)
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		_ = f.Close()
		return nil, fmt.Errorf("another \"quorate dev\" is running the cluster in %s: stop it, or choose another --dir", dir)
	}
	return f, nil
}

// prepareDev makes what is not there, and the configuration anew: ports and
// certificates may have changed.
func prepareDev(c *devCmd) (*devLayout, error) {
	l := &devLayout{dir: c.Dir, web: c.Web}
	if err := l.loadSecrets(c); err != nil {
		return nil, err
	}
	if l.Nodes != c.Nodes {
		return nil, misused("the cluster in %s has %d nodes, not %d: use --nodes %d, or another --dir", c.Dir, l.Nodes, c.Nodes, l.Nodes)
	}
	if err := l.openCA(); err != nil {
		return nil, err
	}
	for i := 1; i <= c.Nodes; i++ {
		l.places = append(l.places, c.place(fmt.Sprintf("n%d", i), node.RoleStorage, i))
	}
	for i := 1; i <= c.Edges; i++ {
		l.edges = append(l.edges, c.place(fmt.Sprintf("e%d", i), node.RoleEdge, c.Nodes+i))
	}
	for _, p := range l.places {
		if err := l.prepareNode(p); err != nil {
			return nil, fmt.Errorf("prepare node %s: %w", p.name, err)
		}
	}
	return l, nil
}

func (c *devCmd) place(name, role string, number int) devPlace {
	dir := filepath.Join(c.Dir, name)
	return devPlace{
		name: name, role: role, dir: dir, config: filepath.Join(dir, nodeConfig),
		client: portOf(c.Port, number, 0), peer: portOf(c.Port, number, 1), gossip: portOf(c.Port, number, 2), metrics: portOf(c.Port, number, 3),
	}
}

func (l *devLayout) issue(p devPlace) (*transport.KeyPair, error) {
	if p.role == node.RoleEdge {
		return l.ca.IssueEdge(wire.NodeID(p.name), 0)
	}
	return l.ca.IssueNode(wire.NodeID(p.name), nil, 0)
}

func (l *devLayout) loadSecrets(c *devCmd) error {
	path := filepath.Join(l.dir, "cluster.json")
	text, err := os.ReadFile(path)
	switch {
	case err == nil:
		if err := json.Unmarshal(textfile.Decode(text), &l.devSecrets); err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		return nil
	case !errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("read the cluster's secrets: %w", err)
	}
	app, err := cluster.NewApp(rand.Reader, "dev")
	if err != nil {
		return fmt.Errorf("create an app: %w", err)
	}
	l.devSecrets = devSecrets{
		Cluster: devPrefix + strings.ToLower(rand.Text()[:10]), Nodes: c.Nodes, Shards: c.Shards, Zones: c.Zones,
		Gossip: node.NewGossip().Key,
		App:    devApp{ID: string(app.ID), Key: string(app.Key), MasterKey: string(app.MasterKey)},
	}
	if text, err = json.MarshalIndent(l.devSecrets, "", "  "); err != nil {
		return fmt.Errorf("encode the cluster's secrets: %w", err)
	}
	return writeSecret(path, append(text, '\n'))
}

func (l *devLayout) openCA() error {
	path := filepath.Join(l.dir, devAuthority)
	pair, err := transport.LoadKeyPair(path)
	switch {
	case err == nil:
		l.ca, err = transport.OpenCA(pair, clock.System)
	case errors.Is(err, fs.ErrNotExist):
		if l.ca, err = transport.NewCA(l.Cluster, clock.System); err == nil {
			err = l.ca.Pair().Store(path)
		}
	}
	if err != nil {
		return fmt.Errorf("open the cluster's CA: %w", err)
	}
	return writeSecret(filepath.Join(l.dir, "ca.crt"), l.ca.Pair().CertPEM())
}

func (l *devLayout) prepareNode(p devPlace) error {
	if err := os.MkdirAll(p.dir, 0o700); err != nil {
		return fmt.Errorf("make its directory: %w", err)
	}
	own, err := l.issue(p)
	if err != nil {
		return err
	}
	if err := own.Store(filepath.Join(p.dir, "node.pem")); err != nil {
		return err
	}
	shown, err := l.ca.IssueServer([]string{"localhost", "127.0.0.1", "::1"}, 0)
	if err != nil {
		return err
	}
	if err := shown.Store(filepath.Join(p.dir, "client.pem")); err != nil {
		return err
	}
	var text bytes.Buffer
	text.WriteString("# Generated by \"quorate dev\", which overwrites it at every start.\n")
	if err := toml.NewEncoder(&text).Encode(l.config(p)); err != nil {
		return fmt.Errorf("encode its configuration: %w", err)
	}
	return writeSecret(p.config, text.Bytes())
}

func (l *devLayout) config(p devPlace) node.Config {
	storage := node.DefaultStorage()
	storage.ReservePercent = 1 // of a large disk that is nearly full there is enough for a trial
	cfg := node.Config{
		Cluster: l.Cluster, Node: wire.NodeID(p.name), Dir: "data", SharedMachine: true, Web: l.web, Webhooks: []string{"127.0.0.1", "localhost"},
		Listen: node.Listen{Client: p.client, Peer: p.peer, Gossip: p.gossip, Metrics: p.metrics},
		TLS:    node.TLS{CA: "../ca.crt", Authority: "../" + devAuthority, Node: "node.pem", Client: "client.pem", PlainClients: true},
		Gossip: node.Gossip{Key: l.Gossip}, Storage: storage,
		Bootstrap: node.Bootstrap{Shards: l.Shards, Apps: []node.BootstrapApp{
			{
				ID: wire.AppID(l.App.ID), Name: "dev", Key: l.App.Key, MasterKey: l.App.MasterKey,
				Settings: map[string]string{"leanmessage.enabled": "on"}, // so that SDKs can be tried at once
			},
		}},
	}
	for i, o := range l.places {
		n := node.BootstrapNode{ID: wire.NodeID(o.name), Peer: o.peer, Gossip: o.gossip, HTTP: o.client, QUIC: o.client}
		if l.Zones > 0 {
			n.Zone = fmt.Sprint("z", i%l.Zones+1)
		}
		cfg.Bootstrap.Nodes = append(cfg.Bootstrap.Nodes, n)
	}
	if p.role == node.RoleEdge {
		cfg.Role, cfg.TLS.Authority, cfg.Gossip = p.role, "", node.Gossip{}
		cfg.Bootstrap = node.Bootstrap{Nodes: append(cfg.Bootstrap.Nodes, node.BootstrapNode{ID: cfg.Node, Peer: p.peer, HTTP: p.client, QUIC: p.client})}
	}
	return cfg
}

// forDemo is what the demo chat knows of the cluster.
func (l *devLayout) forDemo() web.Cluster {
	c := web.Cluster{App: wire.AppID(l.App.ID), Key: l.App.Key, SigningKey: l.App.MasterKey} // the key may be public
	serving := l.places
	if len(l.edges) > 0 {
		serving = l.edges
	}
	for _, p := range serving {
		c.Nodes = append(c.Nodes, p.client)
	}
	return c
}

// ownProfile is the file with the cluster's own profile.
func (l *devLayout) ownProfile() string { return filepath.Join(l.dir, "profile.json") }

// renewKeys takes the newest keys of the app that are known and good. "app key new
// --use" puts them into a profile, of which there are two, and the nodes know which
// keys were withdrawn.
func (l *devLayout) renewKeys(ctx context.Context, say func(format string, args ...any)) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	known := []profile{l.profile()}
	for _, path := range []string{l.ownProfile(), commonProfile()} {
		if p, err := readProfile(path); err == nil && p.App == l.App.ID { // what is wrong with it is said when it is written
			known = append(known, p)
		}
	}
	for _, p := range known {
		asks := l.profile()
		if asks.MasterKey = p.MasterKey; asks.MasterKey == "" {
			continue
		}
		var good struct{ Keys []node.AppKey }
		err := asks.ask(ctx, question{method: http.MethodGet, path: "/v1/app/keys"}, &good)
		switch {
		case errors.As(err, new(*refusedError)):
			continue // it was withdrawn
		case err != nil:
			return fmt.Errorf("list the app's valid keys: %w", err)
		}
		for _, k := range slices.Backward(good.Keys) { // the newest last
			if k.Signing { // a profile may have one in place of the app key
				continue
			}
			for _, p := range known {
				switch k.ID {
				case cluster.Secret(p.Key).ID().String():
					l.App.Key = p.Key
				case cluster.Secret(p.MasterKey).ID().String():
					l.App.MasterKey = p.MasterKey
				}
			}
		}
		return nil
	}
	say("The app's master key was revoked, and the new one is not in %s: add it there.", l.ownProfile())
	return nil
}

// commonProfile is the file of the profile that all commands use; empty: there is no
// place for it.
func commonProfile() string {
	path, _ := ownProfilePath()
	return path
}

// storeProfile writes the profile that the other commands use, unless a person has
// made the one that is there. It returns the file to name in QUORATE_PROFILE; empty:
// there is no need to.
func (l *devLayout) storeProfile(say func(format string, args ...any)) (name string, err error) {
	p := l.profile()
	if err := p.storeIn(l.ownProfile()); err != nil {
		return "", err
	}
	path := commonProfile()
	if path == "" {
		return l.ownProfile(), nil
	}
	there, err := readProfile(path)
	switch {
	case err == nil && !there.isEmpty() && !there.isDev():
		return l.ownProfile(), nil
	case err != nil: // it may hold a person's keys all the same
		if os.Rename(path, path+".damaged") != nil {
			return l.ownProfile(), nil //nolint:nilerr // nothing else can be done about it
		}
		say("%v: it was renamed to %s.damaged, and a new profile was written", err, path)
	}
	return "", p.storeIn(path)
}

// profile is what the other commands use.
func (l *devLayout) profile() profile {
	p := profile{App: l.App.ID, Key: l.App.Key, MasterKey: l.App.MasterKey, CA: string(l.ca.Pair().CertPEM())}
	for _, o := range l.places {
		p.Servers = append(p.Servers, "http://"+o.client)
	}
	return p
}
