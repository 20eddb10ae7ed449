package wechat

import (
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/truncate"
)

// The kinds of errors, grouped by who can fix them.
var (
	ErrRejected      = errors.New("WeChat does not confirm the login")
	ErrRateLimited   = errors.New("WeChat limits the rate of logins")
	ErrMisconfigured = errors.New("the app's WeChat settings do not work")
	ErrUnavailable   = errors.New("WeChat cannot be reached")
)

var errNoSecret = fmt.Errorf("%w: no AppSecret is set for this platform (users.wechat.mini.secret, users.wechat.app.secret)", ErrMisconfigured)

const (
	codeUnauthorizedAPI = 48001
	maxMessage          = 200 // maximum length of an error text, in bytes
)

// apiError is an errcode of the API.
type apiError struct {
	kind error
	code int
	text string
}

func (e *apiError) Error() string { return e.text }
func (e *apiError) Unwrap() error { return e.kind }

func codeOf(err error) int {
	if e, ok := errors.AsType[*apiError](err); ok {
		return e.code
	}
	return 0
}

// isStaleToken reports whether err means that WeChat no longer accepts an access token.
func isStaleToken(err error) bool {
	code := codeOf(err)
	return code == 40001 || code == 40014 || code == 42001
}

// failure returns the error in a response. A successful response has no errcode, or errcode 0.
func (a response) failure() error {
	text := strings.Trim(string(a["errcode"]), `"`)
	if text == "" || text == "0" {
		return nil
	}
	code, err := strconv.Atoi(text)
	if err != nil {
		return fmt.Errorf("%w: its errcode is no number", ErrUnavailable)
	}
	e := &apiError{kind: ErrRejected, code: code}
	var advice string
	switch code {
	case -1:
		e.kind, advice = ErrUnavailable, "try again; "
	case 45009, 45011:
		e.kind, advice = ErrRateLimited, "try again in a minute; "
	case 40013, 40125, 41002, 41004:
		e.kind, advice = ErrMisconfigured, "check the AppID and the AppSecret; "
	case 40164:
		e.kind, advice = ErrMisconfigured, "add the nodes' addresses to the IP allowlist at WeChat; "
	case 40029:
		advice = "the code has expired, or is of another AppID; "
	case 40163:
		advice = "get a new code for each login; "
	}
	e.text = fmt.Sprintf("%v: %serrcode %d, %s", e.kind, advice, code, a.text("errmsg"))
	return e
}

// redact removes secrets from an error's text, and bounds the length of that text. The request's URL contains secrets,
// and a proxy might repeat the URL in its response.
func redact(err error, secrets ...string) error {
	if err == nil {
		return nil
	}
	e := &apiError{code: codeOf(err), text: err.Error()}
	for _, kind := range []error{ErrRejected, ErrRateLimited, ErrMisconfigured, ErrUnavailable} {
		if errors.Is(err, kind) {
			e.kind = kind
		}
	}
	for _, secret := range secrets {
		if len(secret) >= 8 { // real secrets have more than 8 bytes, and a short string would match ordinary words
			e.text = strings.NewReplacer(secret, "…", url.QueryEscape(secret), "…").Replace(e.text)
		}
	}
	e.text = truncate.UTF8(e.text, maxMessage)
	return e
}
