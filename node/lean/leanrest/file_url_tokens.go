package leanrest

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/fileurl"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Anybody may see a file's id in an object that refers to it. So a download needs the token in
// the file's URL, which only the readers of the file's own object are shown.

// authorize refuses a download whose URL lacks the file's token, as if the file did not exist.
func (c *contents) authorize(r *http.Request, object *data.Object, at files.Place) error {
	asked, byID := fileurl.Parse(r.URL.Path, at.ID)
	if !byID { // it was found by its key, under one of the app's domains
		return nil
	}
	own := files.Secret(object, files.SecretURLToken)
	stored, _ := parseURLColumn(object.Columns["url"], at.ID) // another cluster may have made its token
	if asked.Token != "" && (auth.SameSecret(asked.Token, own) || auth.SameSecret(asked.Token, stored.Token)) {
		return nil
	}
	ctx, cancel := context.WithTimeout(r.Context(), requestTimeout)
	defer cancel()
	app, _, err := c.host.App(ctx, at.App)
	if err != nil {
		return err
	}
	exports := func(master string) bool {
		return master != "" && auth.SameSecret(r.URL.Query().Get(fileurl.ExportParameter), fileurl.ExportToken(master, string(at.App), at.ID))
	}
	if own == "" && appsettings.Parse(app.Settings).Files.IDURLs || slices.ContainsFunc(auth.KeysOf(&app).MasterKeys(), exports) {
		return nil
	}
	if own != "" || asked.Token == "" {
		return data.ErrNotFound
	}
	token, err := (&legacyURLs{objects: c.host.Objects(), app: at.App}).token(ctx, at.ID)
	if err == nil && !auth.SameSecret(asked.Token, token) {
		return data.ErrNotFound
	}
	return err
}

func parseURLColumn(column json.RawMessage, id string) (fileurl.URL, bool) {
	var text string
	_ = json.Unmarshal(column, &text) // it may be absent
	return fileurl.Parse(text, id)
}

// The object that holds an app's seed for the tokens of legacy files, as a secret. No route serves its class.
const seedClass, seedName = "_FileURL", "seed"

// legacyURLs gives tokens to legacy files once their id URLs are turned off. The tokens are derived
// from one random seed for each app, so no file has to be rewritten and the app's keys may change.
// It serves one request.
type legacyURLs struct {
	objects data.Store
	app     wire.AppID
	idURLs  bool   // the setting files.id-urls
	seed    string // read on first use
}

func (q *request) legacyURLs() *legacyURLs {
	if q.fileURLs == nil {
		q.fileURLs = &legacyURLs{objects: q.host.Objects(), app: q.app.ID, idURLs: q.settings.Files.IDURLs}
	}
	return q.fileURLs
}

func (l *legacyURLs) token(ctx context.Context, id string) (string, error) {
	if l.seed == "" {
		at, by := data.Place{App: l.app, Class: seedClass, ID: seedName}, data.Asker{Node: true}
		o, err := l.objects.Get(ctx, at, by)
		if errors.Is(err, data.ErrNotFound) {
			secrets := map[string]json.RawMessage{seedName: json.RawMessage(jsonText(randomText()))}
			_, err = l.objects.Save(ctx, &data.Save{Place: at, By: by, Mode: data.Create, Secrets: secrets, Token: kernel.Token{Random: randomText()}})
			if err == nil || errors.Is(err, data.ErrExists) {
				o, err = l.objects.Get(ctx, at, by)
			}
		}
		if err != nil {
			return "", err
		}
		if err := json.Unmarshal(o.Secrets[seedName], &l.seed); err != nil {
			return "", err
		}
	}
	return fileurl.DeriveToken(l.seed, id), nil
}

// addToken replaces an id URL that no longer works, in the document of a file.
func (l *legacyURLs) addToken(ctx context.Context, document map[string]any) error {
	if l.idURLs {
		return nil
	}
	id, _ := document["objectId"].(string)
	column, _ := document["url"].(json.RawMessage)
	u, ours := parseURLColumn(column, id)
	if !ours || u.Token != "" {
		return nil
	}
	token, err := l.token(ctx, id)
	if err == nil {
		document["url"] = json.RawMessage(jsonText(u.With(token)))
	}
	return err
}
