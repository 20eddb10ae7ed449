package leanrest

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"reflect"
	"strings"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/jsontext"
)

// request is a request that was let in.
type request struct {
	http     *http.Request
	route    *route
	host     Host
	door     *handler // for requests within this one
	app      cluster.App
	settings appsettings.Settings
	role     leansign.Role
	actor    audit.Actor // zero unless the role is Master
	query    url.Values  // and, of a request that reads or removes, what its body has
	body     []byte      // JSON, or empty

	sessionUser wire.UserID // the caller, on a route with needSession
	limited     wire.UserID // whose rate limits apply; empty: nobody's
	marks       hooks.Marks // that turn hooks off
	writeOnly   bool        // the caller may change conversations, and may not get them
	fileURLs    *legacyURLs // see [request.legacyURLs]
}

func (q *request) readBody() error {
	body, err := readAll(q.http)
	if err != nil {
		return err
	}
	if body, err = jsontext.Clean(body); err != nil {
		return wrong(codeJSON, "%v", err)
	}
	switch string(body) {
	case "null", "[]": // what some languages write for an object without anything in it
		return nil
	}
	if len(body) > 0 && body[0] != '{' {
		return wrong(codeJSON, "the body is no JSON object")
	}
	var whole struct{}
	if e, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(body, &whole)); ok && len(body) > 0 {
		return wrong(codeJSON, "the body is no JSON object: %v, at byte %d", e, e.Offset)
	}
	if jsontext.Depth(body) > maxNesting {
		return wrong(codeJSON, "lists and objects in the body are nested more than %d deep", maxNesting)
	}
	q.body = body
	return nil
}

func (q *request) ctx() context.Context { return q.http.Context() }

// decode reads the body.
func (q *request) decode(into any) error {
	if len(q.body) == 0 {
		return nil
	}
	return decode(q.body, into, "")
}

// decode reads JSON that has a name, if it is a part of the body.
func decode(text []byte, into any, name string) error {
	err := json.Unmarshal(text, into)
	if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		field := strings.Trim(name+"."+e.Field, ".")
		return wrong(codeJSON, "%s is of the wrong type: %s, want %s", field, e.Value, jsonType(e.Type.Kind()))
	}
	if err != nil {
		return wrong(codeJSON, "the body is not as it should be: %v", err)
	}
	return nil
}

// jsonType is what people who write JSON call a type.
func jsonType(k reflect.Kind) string {
	switch k {
	case reflect.String:
		return "string"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice, reflect.Array:
		return "array"
	case reflect.Map, reflect.Struct:
		return "object"
	default:
		return "number"
	}
}

// header is of a command that the app itself gives. Its token makes repetitions
// on the way to the shard harmless.
func (q *request) header() kernel.Header {
	return kernel.Header{App: q.app.ID, Token: kernel.Token{Random: randomText()}, Origin: kernel.Origin{Node: string(q.host.Self())}}
}

// change has something changed for the app.
func (q *request) change(c kernel.Command) (kernel.Result, error) {
	result, err := q.host.Change(q.ctx(), q.header(), c)
	if err == nil && result.Refusal != kernel.None {
		return result, refused(result.Refusal, result.Text)
	}
	return result, err
}

// randomText is 22 characters of base64url.
func randomText() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// users checks ids of users.
func users(name string, ids []string) ([]wire.UserID, error) {
	if len(ids) == 0 {
		return nil, wrong(codeMissing, "%s is missing", name)
	}
	list := make([]wire.UserID, len(ids))
	for i, id := range ids {
		if err := wire.ValidID(id); err != nil {
			return nil, wrong(codeOther, "%s: %q %v", name, id, err)
		}
		list[i] = wire.UserID(id)
	}
	return list, nil
}

// user checks the id of one user.
func user(name, id string) (wire.UserID, error) {
	if id == "" {
		return "", wrong(codeMissing, "%s is missing", name)
	}
	list, err := users(name, []string{id})
	if err != nil {
		return "", err
	}
	return list[0], nil
}
