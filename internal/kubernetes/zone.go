// Package kubernetes reads the zone of a pod's machine from the Kubernetes API. Before version 1.35, a pod has no other
// way to learn it. One request does not justify the official client's size.
package kubernetes

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
)

const (
	// ServiceAccountDir is where Kubernetes mounts a pod's credentials.
	ServiceAccountDir = "/var/run/secrets/kubernetes.io/serviceaccount"

	zoneLabel    = "topology.kubernetes.io/zone"
	maxNodeBytes = 4 << 20
)

// NodeZone returns the zone label of a Kubernetes node. The directory credentials has the files of [ServiceAccountDir].
func NodeZone(ctx context.Context, credentials, node string) (string, error) {
	host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")
	if host == "" || port == "" {
		return "", errors.New("this is not a pod: KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set")
	}
	token, tokenErr := os.ReadFile(filepath.Join(credentials, "token"))
	ca, caErr := os.ReadFile(filepath.Join(credentials, "ca.crt"))
	if err := errors.Join(tokenErr, caErr); err != nil {
		return "", fmt.Errorf("read the service account's credentials: %w", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca) // with an empty pool, the handshake fails
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+net.JoinHostPort(host, port)+"/api/v1/nodes/"+url.PathEscape(node), http.NoBody)
	if err != nil {
		return "", err
	}
	request.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
	response, err := (&http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return "", fmt.Errorf("call the Kubernetes API: %w", err)
	}
	defer func() { _ = response.Body.Close() }()
	var body struct {
		Message  string `json:"message"` // of a refusal
		Metadata struct {
			Labels map[string]string `json:"labels"`
		} `json:"metadata"`
	}
	switch err := json.NewDecoder(io.LimitReader(response.Body, maxNodeBytes)).Decode(&body); {
	case response.StatusCode != http.StatusOK:
		return "", fmt.Errorf("the Kubernetes API responds with %s: %s", response.Status, body.Message)
	case err != nil:
		return "", fmt.Errorf("decode the response of the Kubernetes API: %w", err)
	case body.Metadata.Labels[zoneLabel] == "":
		return "", fmt.Errorf("it has no label %s", zoneLabel)
	}
	return body.Metadata.Labels[zoneLabel], nil
}
