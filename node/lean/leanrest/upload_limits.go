package leanrest

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

const (
	// codeUploadRate is LeanCloud's "Upload files rate limit exceeded".
	codeUploadRate = 430

	// exemptParameter, in an upload URL, proves that the URL was requested with the master key.
	// Its value is an upload token for exemptPrefix followed by the file's id.
	exemptParameter, exemptPrefix = "exempt", "master-"
	// userParameter proves in the same way which user requested the URL.
	userParameter, userPrefix = "user", "user-"
)

// upload applies an app's limits to one request that stores a file.
type upload struct {
	contents *contentServer
	app      wire.AppID
	address  string
	settings appsettings.FileSettings

	ctx    context.Context    //nolint:containedctx // the request's, for reads of its body
	user   wire.UserID        // the user who is charged for the bytes; empty for none
	limits frontend.AppLimits // nil: the app has none
}

func (c *contentServer) upload(r *http.Request, app wire.AppID, settings appsettings.FileSettings, exempt bool) *upload {
	if exempt {
		settings.Uploads, settings.Bytes = appsettings.RateLimit{}, appsettings.RateLimit{}
	}
	return &upload{contents: c, app: app, address: clientAddress(r), settings: settings, ctx: r.Context(), limits: frontend.LimitsOf(c.host, app)}
}

func (q *request) newUpload() *upload {
	u := q.handler.contents.upload(q.http, q.app.ID, q.settings.Files, q.role == leansign.Master)
	u.user = q.limited
	return u
}

// uploadExemption returns the URL parameter that exempts a master key's upload from rate limits. It is needed because
// the PUT carries no key.
func (q *request) uploadExemption(id string, until time.Time) string {
	if q.role != leansign.Master {
		return ""
	}
	return "&" + exemptParameter + "=" + auth.IssueUpload(auth.Upload{App: q.app.ID, File: exemptPrefix + id, Until: until}, auth.KeysOf(&q.app))
}

// exempt reports whether the URL of a PUT has a valid exemption for a file.
func (c *contentServer) exempt(r *http.Request, app *cluster.App, id string) bool {
	token, err := auth.ReadUpload(app.ID, r.URL.Query().Get(exemptParameter), auth.KeysOf(app), time.UnixMilli(c.host.Millis()))
	return err == nil && token.File == exemptPrefix+id
}

// uploadUser returns the URL parameter that charges an upload's bytes to the request's user.
func (q *request) uploadUser(id string, until time.Time) string {
	if q.limited == "" || q.limited == anonymous(q.http) {
		return ""
	}
	proof := auth.IssueUpload(auth.Upload{App: q.app.ID, File: userPrefix + id + "/" + string(q.limited), Until: until}, auth.KeysOf(&q.app))
	return "&" + userParameter + "=" + proof
}

// uploadOfPut returns the limits of a PUT. Without proof of a user it counts as anonymous.
func (c *contentServer) uploadOfPut(r *http.Request, app *cluster.App, id string) *upload {
	exempt := c.exempt(r, app, id)
	u := c.upload(r, app.ID, appsettings.Parse(app.Settings).Files, exempt)
	if exempt {
		return u
	}
	u.user = anonymous(r)
	proof, err := auth.ReadUpload(app.ID, r.URL.Query().Get(userParameter), auth.KeysOf(app), time.UnixMilli(c.host.Millis()))
	if user, ok := strings.CutPrefix(proof.File, userPrefix+id+"/"); ok && err == nil {
		u.user = wire.UserID(user)
	}
	return u
}

// begin counts a new file against the upload rate. It refuses a file whose announced size exceeds a limit, before any
// content is sent.
func (u *upload) begin(size int64) error {
	if err := u.checkSize(size); err != nil {
		return err
	}
	return u.apply(u.contents.limits.Take, u.settings.Uploads, 1)
}

// beginWithToken counts a file whose content follows in a PUT. If the PUT goes straight to a bucket,
// no node sees its bytes, and the size that the client has announced is counted instead.
func (u *upload) beginWithToken(metaData json.RawMessage, toBucket bool) error {
	var meta struct {
		Size json.Number `json:"size"`
	}
	_ = json.Unmarshal(metaData, &meta) // the size is optional
	size, _ := meta.Size.Int64()
	if err := u.begin(size); err != nil || !toBucket {
		return err
	}
	return u.takeBytes(size)
}

// beginPut counts a repeated PUT as a new file, because it writes another copy to disk. The first PUT was counted when
// its token was issued. A PUT is a repeat if the content has already arrived, or if this node has seen a PUT for the
// file within the last hour.
func (u *upload) beginPut(id string, arrived bool, size int64) error {
	if u.settings.Uploads.Off() {
		return nil
	}
	once := ratelimit.Request{Limit: ratelimit.Limit{Name: "first PUT", Address: 1}, App: string(u.app), Address: id, Amount: 1}
	if !arrived && u.contents.limits.Take(once) == nil {
		return nil
	}
	return u.begin(size)
}

// checkSize checks an announced size against the limits, without consuming them. A size below 1 means unknown.
func (u *upload) checkSize(size int64) error {
	if size > int64(u.settings.MaxBytes) {
		return tooLarge(u.settings.MaxBytes)
	}
	if u.limits != nil && size > 0 {
		if err := u.limits.Check(u.bytes(size)); err != nil {
			return limitFailure(err, codeUploadRate)
		}
	}
	return u.apply(u.contents.limits.Check, u.settings.Bytes, size)
}

// bytes returns the charge for n bytes against the user's limit. Unlike the app, the user never gets a refund for bytes
// that have arrived.
func (u *upload) bytes(n int64) frontend.Use {
	return frontend.Use{User: u.user, Class: ratelimit.UploadBytes, Amount: n}
}

func (u *upload) takeBytes(n int64) error {
	if u.limits != nil && n > 0 {
		if err := u.limits.Take(u.ctx, u.bytes(n)); err != nil {
			return limitFailure(err, codeUploadRate)
		}
	}
	return u.apply(u.contents.limits.Take, u.settings.Bytes, n)
}

// refundBytes refunds to the app the bytes of a file that was not stored.
func (u *upload) refundBytes(n int64) { u.contents.limits.Refund(u.request(u.settings.Bytes, n)) }

func (u *upload) request(limit appsettings.RateLimit, amount int64) ratelimit.Request {
	return ratelimit.Request{Limit: limit.Limit, App: string(u.app), Address: u.address, Amount: amount}
}

func (u *upload) apply(op func(ratelimit.Request) *ratelimit.ExceededError, limit appsettings.RateLimit, amount int64) error {
	if amount <= 0 {
		return nil
	}
	r := u.request(limit, amount)
	refusal := op(r)
	if refusal == nil {
		return nil
	}
	refusal.Log(u.contents.logger, r)
	if refusal.After == 0 {
		return &failure{status: http.StatusRequestEntityTooLarge, code: codeTooLarge, text: refusal.Error()}
	}
	return &failure{status: http.StatusTooManyRequests, code: codeUploadRate, text: "too many uploads: " + refusal.Error(), after: refusal.After}
}

// uploadBody counts bytes as they arrive, since a request need not announce its length.
type uploadBody struct {
	io.Reader

	upload  *upload
	size    int64
	refusal error // kept here because a store may not wrap the errors of its reader
}

// Read implements io.Reader.
func (b *uploadBody) Read(p []byte) (int, error) {
	if b.refusal != nil {
		return 0, b.refusal
	}
	n, err := b.Reader.Read(p)
	if b.refusal = b.upload.takeBytes(int64(n)); b.refusal != nil {
		return 0, b.refusal
	}
	b.size += int64(n)
	return n, err
}
