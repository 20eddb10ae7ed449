package people

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/outbound"
)

// Asks posts a question to an app's server and returns what it answers.
type Asks func(ctx context.Context, server string, body []byte, signature string) (status int, answer []byte, err error)

// HeaderSignature is the header that proves to an app's server who asks: the time in
// milliseconds, a comma, and HMAC-SHA-256 of time, dot and body with the app's master key.
const HeaderSignature = "X-Quorate-Signature"

// ErrNoServer is returned when an app has not said which server helps its users.
var ErrNoServer = errors.New("the app names no server that could do this (users.webhook)")

// ErrServer says that an app's server did not answer as it must.
var ErrServer = errors.New("the app's server (users.webhook) does not answer")

// ask posts a question to the app's server.
func (p *People) ask(ctx context.Context, v *Visit, question map[string]any) (status int, answer []byte, err error) {
	if v.Settings.Webhook == "" || p.opts.Ask == nil {
		return 0, nil, ErrNoServer
	}
	question["app"] = v.App
	body, err := json.Marshal(question)
	if err != nil {
		return 0, nil, fmt.Errorf("write a question to the app's server: %w", err)
	}
	now := p.opts.Millis()
	status, answer, err = p.opts.Ask(ctx, v.Settings.Webhook, body, fmt.Sprintf("%d,%s", now, Sign(v.Secret, now, body)))
	if err == nil && status >= http.StatusInternalServerError {
		err = fmt.Errorf("it has answered with status %d", status)
	}
	if err != nil {
		p.opts.Logger.Warn("the server of an app (users.webhook) is of no help to its users", "app", v.App, "event", question["event"], "error", err)
		return 0, nil, fmt.Errorf("%w: %w", ErrServer, err)
	}
	return status, answer, nil
}

// Sign returns the signature of a question that was asked at a time.
func Sign(secret string, millis int64, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	_, _ = fmt.Fprintf(mac, "%d.%s", millis, body)
	return hex.EncodeToString(mac.Sum(nil))
}

const (
	askTimeout = 5 * time.Second
	maxAnswer  = 64 << 10
	maxAsked   = 64 // requests to one URL at the same time
)

// Servers asks servers that the dialer lets it ask. It follows no redirections, and takes
// answers of up to 64 KiB that come within 5 seconds.
func Servers(dialer *outbound.Dialer) Asks {
	asker := outbound.NewAsker(dialer, maxAnswer, 4)
	permits := keyedsem.New[string](maxAsked)
	return func(ctx context.Context, server string, body []byte, signature string) (int, []byte, error) {
		if !permits.TryAcquire(server) {
			return 0, nil, ErrBusy
		}
		defer permits.Release(server)
		ctx, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		return asker.Post(ctx, server, http.Header{HeaderSignature: {signature}}, body)
	}
}
