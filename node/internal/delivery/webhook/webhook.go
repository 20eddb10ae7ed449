package webhook

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/outbound"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	patience  = 15 * time.Second // for one event, with the way of both bodies
	maxAnswer = 64 << 10         // of which nothing is read but the status
	atOnce    = 64               // events of an app on their way from this node
)

// Webhook is the server of an app, as an outlet.
type Webhook struct {
	Settings appsettings.EventSettings

	signer outbound.Signer
	types  []string
	asker  *outbound.Asker
	wall   clock.Wall
	turns  chan struct{}
}

// New returns the webhook of an app. The dialer says where it may be.
func New(s appsettings.EventSettings, dialer *outbound.Dialer, wall clock.Wall) (*Webhook, error) {
	w := &Webhook{
		Settings: s, types: strings.Fields(s.Types), asker: outbound.NewAsker(dialer, maxAnswer, atOnce), wall: wall, turns: make(chan struct{}, atOnce),
	}
	var err error
	w.signer, err = outbound.NewSigner(s.Secret)
	return w, err
}

// wants reports whether the app has chosen the type of an entry's event.
func (w *Webhook) wants(e *state.Entry) bool {
	name, optional := eventsink.TypeOf(e)
	if optional {
		return slices.Contains(w.types, name) || slices.Contains(w.types, peopleevent.SinkName)
	}
	return len(w.types) == 0 || slices.Contains(w.types, name) || slices.Contains(w.types, eventsink.AllDefaults)
}

// Name implements [eventsink.Sink].
func (*Webhook) Name() string { return "events" }

// Tell implements [eventsink.Sink].
func (w *Webhook) Tell(ctx context.Context, app wire.AppID, id wire.ConversationID, entries []*state.Entry) (int, error) {
	for i, e := range entries {
		if !w.wants(e) {
			continue
		}
		body, err := encode(app, id, e)
		if err != nil {
			return i, err
		}
		if body == nil {
			continue
		}
		if err := w.Post(ctx, ID(app, id, e.Offset), body); err != nil {
			return i, err
		}
	}
	return len(entries), nil
}

// Post posts an event, and says why the server has not taken it.
func (w *Webhook) Post(ctx context.Context, id string, body []byte) error {
	select {
	case w.turns <- struct{}{}:
		defer func() { <-w.turns }()
	case <-ctx.Done():
		return ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	header := http.Header{}
	w.signer.Sign(header, id, w.wall.Millis()/1000, body)
	status, _, err := w.asker.Post(ctx, w.Settings.URL, header, body)
	if status == 0 {
		return err
	}
	return verdict(status) // whatever else it has said
}

// verdict says what a status means: most refusals are about this very event, and will be
// the same the next time.
func verdict(status int) error {
	switch {
	case status >= 200 && status < 300:
		return nil
	case status == http.StatusRequestTimeout, status == http.StatusTooEarly, status == http.StatusTooManyRequests,
		status == http.StatusUnauthorized, status == http.StatusForbidden, status == http.StatusNotFound, status < 400, status >= 500:
		return fmt.Errorf("the server has answered with status %d", status)
	default:
		return fmt.Errorf("%w with status %d", eventsink.ErrRefused, status)
	}
}
