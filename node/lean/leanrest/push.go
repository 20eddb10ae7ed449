package leanrest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/node/push/announcement"
)

const (
	// maxPushData is what services take, in bytes.
	maxPushData = 4096
	// usualPushLife is how long a push is tried, and kept by services, that does not say it.
	usualPushLife = 7 * 24 * time.Hour
	// longestPushLife is what any service keeps one.
	longestPushLife = 30 * 24 * time.Hour
	// leastPushRate is how many devices a second a push goes to at least.
	leastPushRate = 1000

	pushBody = "data!:object push_time expiration_time expiration_interval:integer notification_id req_id prod topic apns_team_id _notificationChannel "
)

func pushRoutes() []route {
	const made, pages = "objectId createdAt", "skip:integer limit:page"
	return []route{
		{method: post, path: "/1.1/push", does: "Send a notice to the devices that match, now or later", need: needKey, may: whoPushes, body: pushBody + "where:object cql channels:strings flow_control:integer", answer: made, handle: pushToMatches},
		{method: post, path: "/1.1/push/devices", does: "Send a notice to devices that are named by their tokens", need: needMaster, body: pushBody + "device_type! device_ids!:strings vendor device_profile channel", answer: made, handle: pushToNamed},
		{method: get, path: "/1.1/notifications", does: "List the records of pushes, the newest first", need: needMaster, query: pages, answer: "results:objects", handle: listPushes},
		{method: get, path: "/1.1/notifications/{push}", does: "Say what has become of a push", need: needMaster, answer: pushAnswer, handle: getPush},
		{method: get, path: "/1.1/tables/Notifications/{push}", does: "Say what has become of a push", need: needKey, answer: pushAnswer, handle: getPush},
		{method: remove, path: "/1.1/notifications/{push}", does: "Remove the record of a push, and cancel what is left of it", need: needMaster, answer: "nothing", handle: removePush},
		{method: get, path: "/1.1/scheduledPushMessages", does: "List the pushes whose time has not come", need: needMaster, query: pages, answer: "results:objects", handle: listScheduled},
		{method: remove, path: "/1.1/scheduledPushMessages/{push}", does: "Cancel a scheduled push", need: needMaster, answer: "nothing", handle: removeScheduled},
	}
}

func (q *request) pushBook() announcement.Book {
	return announcement.Book{App: q.app.ID, Store: q.host.Objects(), Millis: q.host.Millis}
}

// pushToMatches sends a notice to the devices whose rows match.
func pushToMatches(q *request) (any, error) {
	if q.role != leansign.Master && !q.settings.Push.Clients {
		return nil, &failure{status: http.StatusForbidden, code: codeForbidden, text: "this wants the app's master key, or that the app sets push.clients"}
	}
	var body struct {
		Where    map[string]json.RawMessage `json:"where"`
		Channels []string                   `json:"channels"`
		CQL      string                     `json:"cql"`
	}
	if err := q.decode(&body); err != nil {
		return nil, err
	}
	if body.CQL != "" {
		if len(body.Where) > 0 {
			return nil, wrong(codeOther, "a push takes where or cql, not both")
		}
		var err error
		if body.Where, err = devicesByCQL(q, body.CQL); err != nil {
			return nil, err
		}
	}
	if body.Where == nil && body.Channels == nil {
		if err := q.checkPushAudience(); err != nil {
			return nil, err
		}
	}
	query, err := q.deviceQuery(body.Where, body.Channels)
	if err != nil {
		return nil, err
	}
	return q.storePush(announcement.Order{Where: query})
}

// checkPushAudience refuses a push that names no devices, and may have meant to: it cannot be taken back.
func (q *request) checkPushAudience() error {
	var said map[string]json.RawMessage
	err := q.decode(&said)
	for _, p := range parse(pushBody + "flow_control") {
		delete(said, p.name)
	}
	if len(said) > 0 {
		return wrong(codeOther, `%.40q names no devices: say channels or where, or "where":{} for all`, slices.Min(slices.Collect(maps.Keys(said))))
	}
	return err
}

// deviceQuery makes one query of what a request says about devices. An empty list of channels matches none.
func (q *request) deviceQuery(conditions map[string]json.RawMessage, channels []string) (json.RawMessage, error) {
	var all any = conditions
	switch in := map[string]any{"channels": map[string]any{"$in": channels}}; {
	case channels == nil && len(conditions) == 0:
		return nil, nil
	case len(conditions) == 0:
		all = in
	case channels != nil:
		all = map[string]any{"$and": []any{conditions, in}}
	}
	query, err := json.Marshal(all)
	if err != nil {
		return nil, err
	}
	visit := &classes.Visit{App: q.app.ID, By: data.Asker{Node: q.role == leansign.Master}, Users: q.settings.Users.Search, Contacts: q.settings.Users.Contacts}
	if query, err = q.door.classes.Resolve(q.ctx(), visit, classes.InstallationClass, query); err != nil {
		return nil, err
	}
	parsed, err := where.Parse(query)
	if err != nil {
		return nil, wrong(codeOther, "%v", err)
	}
	if parsed.Backtracks() { // a push searches in the background, where no budget would stop it
		return nil, wrong(codeOther, "a $regex of a push cannot use lookaround, backreferences or atomic groups: use $not or $and")
	}
	return query, nil
}

// pushToNamed sends a notice to tokens.
func pushToNamed(q *request) (any, error) {
	var body struct {
		Type    string   `json:"device_type"`
		Tokens  []string `json:"device_ids"`
		Vendor  string   `json:"vendor"`
		Profile string   `json:"device_profile"`
		Channel string   `json:"channel"`
	}
	if err := q.decode(&body); err != nil {
		return nil, err
	}
	if body.Type != "ios" && body.Type != "android" {
		return nil, wrong(codeOther, "device_type is %.40q, want ios or android", body.Type)
	}
	if n := len(body.Tokens); n == 0 || n > announcement.MaxDevices {
		return nil, wrong(codeOther, "device_ids has %d, want 1 to %d", n, announcement.MaxDevices)
	}
	to := announcement.Named{Type: body.Type, Vendor: body.Vendor, Profile: body.Profile, Tokens: body.Tokens}
	return q.storePush(announcement.Order{To: to, Channel: body.Channel})
}

// newPush is what all pushes say.
type newPush struct {
	Data    json.RawMessage `json:"data"`
	At      string          `json:"push_time"`
	Until   string          `json:"expiration_time"`
	Seconds float64         `json:"expiration_interval"`
	Name    string          `json:"notification_id"`
	Request string          `json:"req_id"`
	Prod    string          `json:"prod"`
	Topic   string          `json:"topic"`
	Team    string          `json:"apns_team_id"`
	Rate    int             `json:"flow_control"`
	Channel string          `json:"_notificationChannel"`
}

var pushID = regexp.MustCompile(`^[A-Za-z0-9_-]{0,64}$`)

func (p *newPush) check() error {
	var short bytes.Buffer
	switch err := json.Compact(&short, p.Data); {
	case err != nil || !bytes.HasPrefix(short.Bytes(), []byte(`{"`)):
		return wrong(codeMissing, `data is missing: want an object such as {"alert":"Hello"}`)
	case short.Len() > maxPushData:
		return wrong(codeOther, "data has %d bytes, want at most %d", short.Len(), maxPushData)
	case !pushID.MatchString(p.Name) || !pushID.MatchString(p.Request):
		return wrong(codeOther, "notification_id and req_id are up to 64 letters, digits, - and _")
	case !slices.Contains([]string{"", "dev", "prod"}, p.Prod):
		return wrong(codeOther, "prod is %.40q, want dev or prod", p.Prod)
	case p.Seconds < 0 || p.Rate < 0:
		return wrong(codeOther, "expiration_interval and flow_control cannot be negative")
	default:
		return nil
	}
}

// times says when it begins, 0 for now, and when it ends.
func (p *newPush) times(now int64) (at, until int64, err error) {
	if at, err = momentOf("push_time", p.At); err != nil {
		return 0, 0, err
	}
	if at <= now {
		at = 0
	}
	if until, err = momentOf("expiration_time", p.Until); err != nil {
		return 0, 0, err
	}
	if p.Until == "" {
		until = max(at, now) + int64(1000*min(cmp.Or(p.Seconds, usualPushLife.Seconds()), longestPushLife.Seconds()))
	}
	if until <= max(at, now) {
		return 0, 0, wrong(codeOther, "the push would expire before it is sent")
	}
	return at, until, nil
}

func momentOf(name, text string) (int64, error) {
	if text == "" {
		return 0, nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700"} {
		if t, err := time.Parse(layout, strings.Replace(text, " ", "T", 1)); err == nil {
			return t.UnixMilli(), nil
		}
	}
	return 0, wrong(codeOther, "%s is %.40q, want a time such as 2027-01-12T08:00:00.000Z", name, text)
}

// storePush completes an order that says whom it is for, and stores it.
func (q *request) storePush(o announcement.Order) (any, error) {
	var p newPush
	if err := q.decode(&p); err != nil {
		return nil, err
	}
	at, until, err := p.times(q.host.Millis())
	if err := cmp.Or(p.check(), err); err != nil {
		return nil, err
	}
	if kinds, _ := appsettings.PushServices(q.app.Settings); len(kinds) == 0 {
		return nil, wrong(codeOther, "the app has no push services yet: see quorate push set --help")
	}
	o.Name, o.Data, o.At, o.Until, o.Topic, o.Team, o.Channel = p.Name, p.Data, at, until, p.Topic, p.Team, cmp.Or(p.Channel, o.Channel)
	o.Sandbox = p.Prod == "dev" || p.Prod == "" && cmp.Or(q.http.Header.Get("X-LC-Prod"), "1") != "1"
	if p.Rate > 0 {
		o.Rate = max(p.Rate, leastPushRate)
	}
	r, err := q.pushBook().Add(q.ctx(), o, p.Request)
	if errors.Is(err, announcement.ErrFull) {
		return nil, &failure{status: http.StatusTooManyRequests, code: codeTooMany, text: err.Error(), after: time.Minute}
	}
	if err != nil {
		return nil, err
	}
	return map[string]any{"objectId": r.Name, "createdAt": leandoc.Time(r.Created)}, nil
}
