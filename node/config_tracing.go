package node

import (
	"errors"
	"fmt"
	"net/url"
)

// Tracing configures the export of OpenTelemetry traces.
type Tracing struct {
	Endpoint string `toml:"endpoint,omitempty" default:"none" help:"The URL of an OpenTelemetry collector that accepts OTLP over HTTP, such as http://127.0.0.1:4318. Without it tracing is off."`
	OneIn    int    `toml:"one_in,omitzero" default:"1" help:"Trace one in this many messages. Use the same number on all nodes."`
}

func (t Tracing) validate() error {
	if t.OneIn < 0 {
		return fmt.Errorf("tracing.one_in is %d, expected 1 or more", t.OneIn)
	}
	if t.Endpoint == "" {
		return nil
	}
	u, err := url.Parse(t.Endpoint)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || u.User != nil || u.RawQuery != "" {
		return errors.New("tracing.endpoint must be a URL such as http://127.0.0.1:4318; put credentials into OTEL_EXPORTER_OTLP_HEADERS")
	}
	return nil
}
