package loader

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/quorate/quorate/internal/fileurl"
	"github.com/quorate/quorate/internal/importer/merge"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
)

// The merge never sees a URL token that the import has added. So a row compares equal both to a
// file with a token and to one that an earlier release imported without, and neither URL changes.

// pendingToken stands in until a source has the key or the file needs a URL. It matches no URL.
const pendingToken = "pending"

// addURLToken gives a new file its token, and puts the file's token into a URL that leads to the nodes.
func addURLToken(s *data.Save, o *data.Object, changes merge.Values) error {
	u, ours := fileurl.Parse(object(changes).text(columnURL), s.ID)
	token, key := pendingToken, object(changes).text(files.ColumnKey)
	if o != nil {
		token = files.Secret(o, files.SecretURLToken)
	}
	if token == pendingToken {
		if key != "" || ours {
			token = cmp.Or(u.Token, tokenOfKey(key, s.ID))
		}
		if s.Secrets[files.SecretURLToken] = jsonOf(token); token == "" {
			s.Secrets[files.SecretURLToken] = json.RawMessage("null")
		}
	}
	if ours && u.Token == "" {
		changes[columnURL] = jsonOf(u.With(token))
	}
	return nil
}

// tokenOfKey derives a token from the key, which is what kept the file private at LeanCloud. A file
// from another cluster keeps its token, or stays a legacy file if it had none.
func tokenOfKey(key, id string) string {
	if u, fromCluster := fileurl.Parse(key, id); fromCluster {
		return u.Token
	}
	if key == "" || strings.HasPrefix(key, id) { // it is no secret
		return fileurl.NewToken()
	}
	return fileurl.DeriveToken(key, id)
}

// hideAddedToken undoes addURLToken for a comparison. A token that came from the source stays.
func hideAddedToken(id string, here, row object) {
	u, _ := fileurl.Parse(here.text(columnURL), id)
	if u.Token != "" && !strings.Contains(here.text(files.ColumnKey), u.Token) && !strings.Contains(row.text(columnURL), u.Token) {
		here[columnURL] = jsonOf(u.With(""))
	}
}

// chooseKey sees no conflict in a token that the source cluster has added since an earlier fetch.
func chooseKey(a, b json.RawMessage) (chosen json.RawMessage, conflict bool) {
	both := object{"a": a, "b": b}
	chosen, conflict = merge.Fuller(a, b)
	return chosen, conflict && fileurl.Strip(both.text("a")) != fileurl.Strip(both.text("b"))
}
