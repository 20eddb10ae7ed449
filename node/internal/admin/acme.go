package admin

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/listeners/acme"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
)

// ACME reads and changes which names get public certificates, and from which CA.
type ACME struct{ meta *cluster.Meta }

// NewACME returns the handler.
func NewACME(meta *cluster.Meta) *ACME { return &ACME{meta: meta} }

func (h *ACME) get(rw http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), 2*time.Second)
	defer cancel()
	// A stale table without an account could lead the caller to choose another CA, so that case needs a successful
	// refresh. Any other status is useful even without a quorum.
	if err := h.meta.Refresh(ctx); err != nil && h.meta.Table().ACMEAccount().Directory == "" {
		unavailable(rw, err)
		return
	}
	httpjson.Write(rw, http.StatusOK, acme.Status(h.meta.Table()))
}

func (h *ACME) update(rw http.ResponseWriter, r *http.Request) {
	var change adminapi.ACMEChange
	if !httpjson.Read(rw, r, &change) {
		return
	}
	command, err := acme.Command(h.meta.Table(), &change)
	if err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	if proposeMeta(rw, r, h.meta, command) {
		httpjson.Write(rw, http.StatusOK, acme.Status(h.meta.Table()))
	}
}

// describeACME records the names and the CA's host.
func describeACME(body []byte, q *audit.Request) {
	fields("add", "remove", "renew", "agree_tos")(body, q)
	var account adminapi.ACMEAccount
	_ = json.Unmarshal(audit.Member(body, "account"), &account) // the handler reports a malformed body
	if u, err := url.Parse(account.Directory); err == nil && u.Host != "" {
		q.Target = q.Target.With("ca", u.Host)
	}
}
