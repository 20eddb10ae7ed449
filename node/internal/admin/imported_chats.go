package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/leancloud/importedchats"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
	"github.com/quorate/quorate/wire"
)

// importedPage is one page of the report on imported conversations. Only the first page has Support, which counts the
// nodes that are unreachable or too old to restrict who joins such conversations.
type importedPage struct {
	importedchats.Page
	importedchats.Support
}

// importedChats returns one page of the report on imported conversations.
func (h *AppStats) importedChats(rw http.ResponseWriter, r *http.Request) {
	var cursor importedchats.Request
	members, err := parseFlag(r, "members")
	if after := r.URL.Query().Get("after"); after != "" && (json.Unmarshal([]byte(after), &cursor) != nil || !cursor.Valid(callerID(r))) {
		err = wire.Errorf(wire.CodeInvalid, "", "%.100q is not the cursor of a page", after)
	}
	if err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	cursor.Members = members
	ctx, cancel := context.WithTimeout(r.Context(), changeTimeout)
	defer cancel()
	switch page, err := importedchats.Read(ctx, h.queries, callerID(r), cursor); {
	case errors.Is(err, cluster.ErrOldNodes):
		httpjson.Error(rw, http.StatusConflict, err)
	case err != nil:
		httpjson.Error(rw, http.StatusServiceUnavailable, fmt.Errorf("read the conversations: %w", err))
	default:
		response := importedPage{Page: page}
		if r.URL.Query().Get("after") == "" {
			response.Support = h.support(r.Context())
		}
		httpjson.Write(rw, http.StatusOK, response)
	}
}
