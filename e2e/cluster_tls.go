package e2e

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// UseTLS restarts the nodes with TLS for HTTP and WebSocket, which "quorate dev" leaves off, and waits until they are
// healthy. [Cluster.HTTP] and commands then use HTTPS. It returns a TLS configuration for clients.
func (c *Cluster) UseTLS() *tls.Config {
	c.t.Helper()
	c.replaceIn(c.profile, "http://", "https://")
	for i := range c.Nodes {
		n := &c.Nodes[i]
		c.replaceIn(filepath.Join(n.Dir, "quorate.toml"), "plain_clients = true", "plain_clients = false")
		n.HTTP = strings.Replace(n.HTTP, "http://", "https://", 1)
		c.Kill(i)
	}
	for i := range c.Nodes {
		c.Restart(i)
	}
	trust := &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
	if pem, err := os.ReadFile(c.CA()); err != nil || !trust.RootCAs.AppendCertsFromPEM(pem) {
		c.t.Fatalf("read the CA in %s: %v", c.CA(), err)
	}
	for i := range c.Nodes {
		c.AwaitHealthy(i, trust)
	}
	return trust
}

// CA returns the path of the PEM file with the cluster's CA.
func (c *Cluster) CA() string { return filepath.Join(filepath.Dir(c.Nodes[0].Dir), "ca.crt") }

// AwaitHealthy waits up to a minute for a node's health check to pass. Pass a nil trust if TLS is off.
func (c *Cluster) AwaitHealthy(i int, trust *tls.Config) {
	c.t.Helper()
	web := http.Client{Transport: &http.Transport{TLSClientConfig: trust.Clone(), DisableKeepAlives: true}, Timeout: 10 * time.Second}
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		if response, err := web.Get(c.HTTP(i) + "/healthz"); err == nil { //nolint:noctx // the client has a timeout
			_ = response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return
			}
		}
	}
	c.t.Fatalf("%s is not healthy after a minute: %s", c.Nodes[i].Name, c.lastLine(i))
}

func (c *Cluster) replaceIn(path, from, to string) {
	c.t.Helper()
	text, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(path, bytes.ReplaceAll(text, []byte(from), []byte(to)), 0o600)
	}
	if err != nil {
		c.t.Fatal(err)
	}
}
