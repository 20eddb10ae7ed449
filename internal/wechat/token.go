package wechat

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

const (
	maxTokens   = 4096
	tokenMargin = 60 // seconds before its expiry at which a token is replaced
)

// fetchToken returns the access token of a WeChat mini program, and how long to use it. It calls the endpoint
// /cgi-bin/stable_token, because each call of /cgi-bin/token would invalidate the token that the app's own servers
// hold.
func (c *Client) fetchToken(ctx context.Context, app App) (string, time.Duration, error) {
	if app.Secret == "" {
		return "", 0, errNoSecret
	}
	body, _ := json.Marshal(map[string]string{"grant_type": "client_credential", "appid": app.ID, "secret": app.Secret}) // strings never fail
	a, err := readResponse(c.http.Post(ctx, app.API+"/cgi-bin/stable_token", http.Header{}, body))
	if err != nil {
		return "", 0, redact(err, app.Secret)
	}
	var seconds int64
	if json.Unmarshal(a["expires_in"], &seconds) != nil || a.text("access_token") == "" {
		return "", 0, fmt.Errorf("%w: its answer has no access token", ErrUnavailable)
	}
	return a.text("access_token"), time.Duration(seconds-tokenMargin) * time.Second, nil
}
