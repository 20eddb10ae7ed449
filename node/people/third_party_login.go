package people

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/data"
)

// anonymous is the platform of users without a name: an app makes up a long id, and who
// knows it is that user.
const anonymous = "anonymous"

// minAnonymous is how long such an id must be.
const minAnonymous = 16

// login is who somebody is at another platform.
type login struct {
	platform string
	data     json.RawMessage // as the app gets it back

	weChat bool   // its platform is one of users.wechat.*, and its unionid follows LeanCloud's rules
	alias  string // another confirmed id under which the platform's login may be stored
}

// hasThirdParty tells whether the draft has a login that is not anonymous.
func (d *draft) hasThirdParty() bool {
	return slices.ContainsFunc(d.logins, func(l *login) bool { return l.platform != anonymous })
}

// endAnonymous takes the anonymous login from the account, also if the client has sent it again.
func (d *draft) endAnonymous() {
	d.logins = slices.DeleteFunc(d.logins, func(l *login) bool { return l.platform == anonymous })
	d.left = append(d.left, anonymous)
}

// isResent tells whether a change only repeats a login of the account that cannot be verified
// again. SDKs for Java send all of authData with each new login, expired tokens included.
func (v *Visit) isResent(o *data.Object, l *login) bool {
	if _, weChat := v.Settings.WeChat.App(l.platform); !weChat && !strings.HasPrefix(l.platform, "_") {
		return false
	}
	var stored, sent any
	return json.Unmarshal(o.Secrets[secretThird+"."+l.platform], &stored) == nil && json.Unmarshal(l.data, &sent) == nil && reflect.DeepEqual(stored, sent)
}

var platforms = regexp.MustCompile(`^[A-Za-z0-9_]{1,64}$`)

// third reads logins elsewhere: of one platform, or an object with those of several.
func (d *draft) third(platform string, value json.RawMessage) error {
	if platform == "" {
		var all map[string]json.RawMessage
		if err := json.Unmarshal(value, &all); err != nil || all["__op"] != nil {
			return errors.New("want an object with the platforms' data")
		}
		for _, platform := range slices.Sorted(maps.Keys(all)) {
			if err := d.third(platform, all[platform]); err != nil {
				return err
			}
		}
		return nil
	}
	var one map[string]json.RawMessage
	switch err := json.Unmarshal(value, &one); {
	case !platforms.MatchString(platform):
		return fmt.Errorf("%q is no name of a platform", platform)
	case err != nil:
		return fmt.Errorf("the data of %s are no object", platform)
	case one == nil || textOf(one["__op"]) == "Delete":
		d.left = append(d.left, platform)
	default:
		d.logins = append(d.logins, &login{platform: platform, data: value})
	}
	return nil
}

// ids are what the data of a platform say about who it is. Their names count only as they
// are written here: the app's server checks no others.
type ids map[string]anyText

// anyText is a text, or a number that stands for one.
type anyText string

// UnmarshalJSON implements json.Unmarshaler.
func (t *anyText) UnmarshalJSON(b []byte) error {
	var text string
	if json.Unmarshal(b, &text) != nil && len(b) > 0 && strings.ContainsRune("0123456789", rune(b[0])) {
		text = string(b)
	}
	*t = anyText(text)
	return nil
}

// own is the id at the platform; all is how many different ones the data have.
func (i ids) own() (id string, all int) {
	for _, name := range []string{"id", "openid", "uid"} {
		if i[name] != "" && string(i[name]) != id {
			id, all = string(i[name]), all+1
		}
	}
	return id, all
}

// digests are by what an account is found that has the login, with the places where they
// stand.
func (l *login) digests() (map[string]string, error) {
	var i ids
	if err := json.Unmarshal(l.data, &i); err != nil {
		return nil, invalid("the data of %s: %w", l.platform, err)
	}
	all := map[string]string{}
	if id, _ := i.own(); id != "" {
		all[columnThirds+"."+l.platform] = digest(l.platform, id)
	}
	if platform, union := string(i["platform"]), string(i["unionid"]); union != "" && l.platform != anonymous && platforms.MatchString(platform) {
		all[columnThirds+"."+unionOf(platform)] = digest(unionOf(platform), union)
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%w: %s wants uid, openid or id", ErrNoThirdID, l.platform)
	}
	return all, nil
}

// link puts logins into the draft, after somebody has vouched for them, and takes out
// those that are over.
func (p *People) link(ctx context.Context, v *Visit, d *draft) error {
	if err := v.onAuthData(ctx, d); err != nil {
		return err
	}
	for _, platform := range d.left {
		d.unlink(platform)
	}
	for _, l := range d.logins {
		if err := p.vouch(ctx, v, l); err != nil {
			return err
		}
		if err := d.keep(l); err != nil {
			return err
		}
	}
	return nil
}

func (d *draft) unlink(platform string) {
	d.remove(columnThirds + "." + platform)
	d.secrets[secretThird+"."+platform] = json.RawMessage("null")
}

// keep notes a login that somebody has vouched for.
func (d *draft) keep(l *login) error {
	digests, err := l.digests()
	if err != nil {
		return err
	}
	union := l.union()
	for _, place := range slices.Sorted(maps.Keys(digests)) {
		if place == union.place() && (l.weChat && !union.main || d.brought && union.secondary) {
			continue // several accounts can have this unionid, and only the main one is found by it
		}
		if !d.has(place) { // logins of one person at two apps of a platform share one
			d.claim(place, digests[place])
		}
	}
	d.secrets[secretThird+"."+l.platform] = l.data
	if l.weChat && union.main {
		d.secrets[union.secret()] = json.RawMessage(`{"uid":` + string(jsonOf(union.id)) + `}`)
	}
	return nil
}

// vouch checks a login elsewhere as the app wants it.
func (p *People) vouch(ctx context.Context, v *Visit, l *login) error {
	app, weChat := v.Settings.WeChat.App(l.platform)
	switch {
	case weChat:
		return p.verifyWithWeChat(ctx, v, app, l)
	case l.platform == anonymous:
		var i ids
		err := json.Unmarshal(l.data, &i)
		if id, _ := i.own(); err != nil || len(id) < minAnonymous {
			return invalid("the id of an anonymous user wants %d characters or more", minAnonymous)
		}
		return nil
	case strings.HasPrefix(l.platform, "_") && !v.By.Node:
		return invalid("%s is no platform", l.platform)
	case v.By.Node:
		return nil
	case v.Settings.ThirdParty == appsettings.ThirdPartyTrusted:
		return v.mayTrust(l)
	case v.Settings.ThirdParty != appsettings.ThirdPartyAsked:
		return ErrThirdClosed
	}
	status, answer, err := p.ask(ctx, v, map[string]any{"event": "login", "platform": l.platform, "authData": l.data})
	if err != nil {
		return err
	}
	if status != http.StatusOK {
		return ErrThirdParty
	}
	var better struct {
		Data json.RawMessage `json:"authData"`
	}
	if json.Unmarshal(answer, &better) == nil && len(better.Data) > 0 && better.Data[0] == '{' {
		l.data = better.Data
		return nil
	}
	return l.narrow()
}

// narrow leaves in a login what the app's server has checked if it says only that it holds:
// one id. Nobody need know that a unionid is one, too.
func (l *login) narrow() error {
	var i ids
	if err := json.Unmarshal(l.data, &i); err != nil {
		return invalid("the data of %s: %w", l.platform, err)
	}
	if _, all := i.own(); all > 1 {
		return invalid("the data of %s have several ids: send the one that the app's server checks", l.platform)
	}
	if _, ok := i["unionid"]; !ok {
		return nil
	}
	var rest map[string]json.RawMessage
	err := json.Unmarshal(l.data, &rest)
	delete(rest, "unionid")
	if err == nil {
		l.data, err = json.Marshal(rest)
	}
	return err
}

// known returns the account of a login, if there is one: that of the app's own id before that
// of an id that apps share. WeChat logins have an order of their own, and go first.
func (p *People) known(ctx context.Context, v *Visit, d *draft) (*data.Object, error) {
	for _, l := range d.logins {
		if !l.weChat {
			continue
		}
		if o, err := p.weChatAccount(ctx, v, l); !errors.Is(err, ErrNoUser) {
			return o, err
		}
	}
	places := d.digests()
	slices.SortStableFunc(places, func(a, b string) int {
		switch {
		case shared(a) == shared(b):
			return 0
		case shared(b):
			return -1
		default:
			return 1
		}
	})
	for _, place := range places {
		o, err := p.holder(ctx, v, place, d.textAt(place))
		if !errors.Is(err, ErrNoUser) {
			return o, err
		}
	}
	return nil, nil
}

// digests are the places of those in the draft.
func (d *draft) digests() []string {
	return slices.DeleteFunc(slices.Clone(d.unique), func(place string) bool { return !strings.HasPrefix(place, columnThirds+".") })
}

func (d *draft) textAt(place string) string {
	for _, change := range d.changes {
		if change.Path == place {
			return textOf(change.Value)
		}
	}
	return ""
}
