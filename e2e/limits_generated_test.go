//go:build e2e

package e2e

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path"
	"strings"
	"time"
)

// generatedRoutes lists the routes that are most expensive with their largest parameters, each with
// the outcome of that request. The request is generated from the route's OpenAPI description.
const generatedRoutes = "testdata/limits.routes"

// apiSchema is what the test reads of a schema of OpenAPI.
type apiSchema struct {
	Ref        string `json:"$ref"`
	Properties map[string]apiSchema
	Required   []string
	Maximum    int
	MaxItems   int
}

// apiRoute is the parameters of one route.
type apiRoute struct {
	Parameters []struct {
		Name, In string
		Required bool
		Schema   apiSchema
	}
	RequestBody struct {
		Content map[string]struct{ Schema apiSchema }
	}

	body apiSchema
}

// routes returns the routes of both documents that the node serves.
func (l *limitsRun) routes() map[string]apiRoute {
	all := map[string]apiRoute{}
	for _, at := range []string{"/1.2/openapi.json", "/v1/openapi.json"} {
		var document struct {
			Paths      map[string]map[string]apiRoute
			Components struct{ Schemas map[string]apiSchema }
		}
		if err := json.Unmarshal([]byte(l.do(call{path: at})[4:]), &document); err != nil || len(document.Paths) == 0 {
			l.t.Fatalf("read %s: %v", at, err)
		}
		for at, methods := range document.Paths {
			for method, r := range methods {
				if r.body = r.RequestBody.Content["application/json"].Schema; r.body.Ref != "" {
					r.body = document.Components.Schemas[path.Base(r.body.Ref)]
				}
				all[strings.ToUpper(method)+" "+at] = r
			}
		}
	}
	return all
}

// generatedCases reads lines of "METHOD PATH | OUTCOME | JSON". The JSON is optional. Its members
// replace generated parameters, and a null leaves one out.
func (l *limitsRun) generatedCases(routes map[string]apiRoute) (cases []limitCase) {
	for line := range strings.Lines(string(sure(os.ReadFile(generatedRoutes)))) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		fields := append(strings.Split(line, " | "), "{}")
		route, known := routes[fields[0]]
		var given map[string]any
		if !known || len(fields) < 3 || json.Unmarshal([]byte(fields[2]), &given) != nil {
			l.t.Fatalf("%s: no such route, or a malformed line: %s", generatedRoutes, line)
		}
		cases = append(cases, limitCase{fields[0], "largest", fields[1], l.builds(func() call {
			g := generator{limitsRun: l, route: route, given: given}
			g.method, g.path, _ = strings.Cut(fields[0], " ")
			if operation, ok := strings.CutPrefix(g.path, "/v1/"); ok {
				return g.nativeCall(operation)
			}
			return g.restCall()
		})})
	}
	return cases
}

// generator makes the largest request of a route. What reads gets the seeded data, and what writes
// gets a conversation, message or object of its own.
type generator struct {
	*limitsRun

	method, path string
	route        apiRoute
	given        map[string]any
	target       string         // the conversation
	message      map[string]any // in it
}

func (g *generator) restCall() call {
	c := call{method: g.method, path: g.path, master: true, header: map[string]string{"X-LC-Session": g.session}}
	query, body := url.Values{}, map[string]any{}
	for _, p := range g.route.Parameters {
		if p.In == "path" {
			c.path = strings.Replace(c.path, "{"+p.Name+"}", url.PathEscape(g.pathValue(p.Name, &c)), 1)
		} else if v := g.value(p.Name, p.Schema, p.Required); v != nil {
			query.Set(p.Name, fmt.Sprint(v))
		}
	}
	for name, schema := range g.route.body.Properties {
		if v := g.value(name, schema, true); v != nil {
			body[name] = v
		}
	}
	if c.path += "?" + query.Encode(); len(body) > 0 {
		c.body = jsonOf(body)
	}
	if g.method == http.MethodDelete && strings.HasSuffix(g.path, "{id}/blacklists") {
		g.must(call{method: http.MethodPost, path: c.path, body: c.body, master: true})
	}
	if g.given["session"] == true {
		s, token := g.openSocket()
		c.header["X-LC-IM-Session-Token"] = token
		_ = s.Close()
	}
	return c
}

func (g *generator) family() string {
	for family, words := range map[string][]string{
		"chatrooms": {"chatrooms", "transient_group"}, "service-conversations": {"service-conversations", "broadcast", "subscri"},
	} {
		for _, word := range words {
			if strings.Contains(g.path, word) {
				return family
			}
		}
	}
	return "conversations"
}

func (g *generator) conversationID() string {
	switch family := g.family(); {
	case g.target != "":
	case g.method == http.MethodGet:
		g.target = map[string]string{"conversations": g.conversation, "chatrooms": g.room, "service-conversations": g.service}[family]
	case g.given["empty"] == true:
		g.target = g.newConversation(family, nil)
	default:
		g.target = g.newConversation(family, longIDs("m", 499))
	}
	return g.target
}

func (g *generator) sent() map[string]any {
	switch {
	case g.message != nil:
	case strings.Contains(g.path, "broadcast"):
		body := map[string]any{"from_client": limitsOwner, "conv_id": g.conversationID(), "message": largestMessage()}
		g.message = g.must(call{method: http.MethodPost, path: "/1.2/rtm/broadcasts", body: jsonOf(body), master: true})
	default:
		g.message = g.say(g.family(), g.conversationID())
	}
	return g.message
}

func (g *generator) pathValue(name string, c *call) string {
	switch {
	case name == "id" && strings.Contains(g.path, "/users/"):
		var id string
		id, c.header["X-LC-Session"] = g.newUser()
		return id
	case name == "id" && strings.Contains(strings.ToLower(g.path), "file"):
		return g.create("/1.1/files", 1, `{"url":"http://127.0.0.1/a","metaData":{"list":`+denseList(120<<10)+`}}`)[0]
	case name == "id":
		return g.conversationID()
	case name == "info":
		return g.conversationID() + hex.EncodeToString([]byte(longIDs("m", 1)[0]))
	case name == "push":
		later := time.Now().Add(time.Hour).UTC().Format("2006-01-02T15:04:05.000Z")
		return g.create("/1.1/push", 1, `{"data":{"alert":"hello"},"push_time":"`+later+`"}`)[0]
	default:
		return fmt.Sprint(cmp.Or(g.value(name, apiSchema{}, true), "123456"))
	}
}

// value returns the largest value of a parameter; nil: it is left out. Parameters that narrow a
// read are left out unless they are required.
func (g *generator) value(name string, schema apiSchema, required bool) any {
	if v, given := g.given[name]; given {
		if v != "largest" {
			return v
		}
		required = true
	}
	switch name {
	case "limit":
		return cmp.Or(schema.Maximum, 1000)
	case "count", "fetchWhenSave":
		return true
	case "where":
		return `{"$nor":[` + slowRegex("attr.text", 990) + `]}`
	}
	if !required {
		return nil
	}
	switch name {
	case "conv_id", "conv-id", "convid", "gid", "cid":
		return g.conversationID()
	case "mid", "msgid", "msg_id", "msg-id":
		return g.sent()["msg-id"]
	case "timestamp":
		return g.sent()["timestamp"]
	case "client_ids", "m", "to_clients", "to_peers", "mention_client_ids", "peers":
		return longIDs("m", min(cmp.Or(schema.MaxItems, 20), 499))
	}
	return map[string]any{
		"from_client": limitsOwner, "from_peer": limitsOwner, "from": limitsOwner, "client": limitsOwner, "client_id": limitsOwner, "clientId": longIDs("m", 1)[0],
		"message": largestMessage()[:3500], "data": largestMessage(), "role": "Manager", "ttl": 3600, "class": "Wide", "session_token": g.session,
		"attr": map[string]any{"list": json.RawMessage(denseList(16_000))}, "metaData": map[string]any{"list": json.RawMessage(denseList(120 << 10))},
		"url": "http://127.0.0.1/a", "name": "a", "username": "user1", "password": limitsPassword, "old_password": limitsPassword, "new_password": strings.Repeat("p", 1024),
		"mobilePhoneNumber": "+8613800000000", "email": "ann@example.com", "code": "123456", "smsCode": "123456", "device_ids": longIDs("d", 500),
	}[name]
}

func (g *generator) nativeCall(operation string) call {
	user, reads := limitsOwner, strings.HasPrefix(operation, "get_") || strings.HasPrefix(operation, "list_") ||
		strings.HasPrefix(operation, "search_") || operation == "history" || operation == "read_log"
	if as, given := g.given["as"].(string); given {
		user = as
	}
	fields, body := g.route.body.Properties, map[string]any{}
	messages := g.groupMessages
	if _, has := fields["conversation"]; has && !reads {
		g.target = g.newGroup(longIDs("m", map[bool]int{true: 1, false: 199}[g.given["empty"] == true]))
		messages = []string{g.sayInGroup(g.target)}
	}
	group := cmp.Or(g.target, g.group)
	for name, v := range map[string]any{
		"conversation": group, "log": map[string]any{"conversation": group}, "id": messages[0], "ids": messages[:min(len(messages), 100)], "limit": 1000,
		"conversations": g.conversations[:100], "user": longIDs("m", 1)[0], "users": longIDs("m", 199), "members": longIDs("m", 499), "emoji": "x",
		"body": []byte(largestMessage()), "mentions": longIDs("m", 1), "changes": extensions(20), "add": g.conversations[:100], "name": g.unique("name"),
		"properties": map[string]any{"list": json.RawMessage(denseList(16_000))}, "set": map[string]any{"list": json.RawMessage(denseList(500))},
		"file_ids": longIDs("f", 100),
	} {
		if _, has := fields[name]; has {
			body[name] = v
		}
	}
	for name, v := range g.given {
		if count, ok := v.(float64); ok {
			if all, listed := body[name].([]string); listed && name != "members" {
				v = all[:int(count)]
			}
		}
		if _, has := fields[name]; has {
			body[name] = v
		}
	}
	return native(operation, user, body)
}
