package mailer

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/tokencache"
)

const (
	// MicrosoftScope is the OAuth scope for SMTP at Microsoft 365. It is the default for [OAuth.Scope].
	MicrosoftScope = "https://outlook.office365.com/.default"

	maxTokenResponse = 64 << 10
	// maxTokens bounds the cached access tokens of all apps. When the cache is full, it is cleared.
	maxTokens = 1000
	// A token is renewed renewBefore ahead of its expiry. Its lifetime is capped at maxTokenLife.
	renewBefore, maxTokenLife = 5 * time.Minute, time.Hour
)

// OAuth are client credentials (RFC 6749, section 4.4), for logging in with AUTH XOAUTH2.
type OAuth struct {
	URL    string // the token endpoint; empty if the app does not use OAuth
	Client string
	Secret string
	Scope  string // empty: [MicrosoftScope]
}

// CheckTokenURL accepts only HTTPS, since the client secret is sent there.
func CheckTokenURL(text string) error {
	if u, err := url.Parse(text); err != nil || u.Scheme != "https" || u.Hostname() == "" || u.User != nil {
		return errors.New("must be a URL such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token, without a password")
	}
	return nil
}

func newTokenCache(dial Dial, roots *x509.CertPool) *tokencache.Cache[OAuth] {
	client := &http.Client{
		Transport: &http.Transport{
			DialContext: dial, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
			DisableKeepAlives: true, MaxResponseHeaderBytes: maxTokenResponse,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return tokencache.New(func(ctx context.Context, o OAuth) (string, time.Duration, error) {
		return fetchToken(ctx, client, o)
	}, tokencache.Options{MaxTokens: maxTokens})
}

// fetchToken returns a new access token, and how long to use it.
func fetchToken(ctx context.Context, client *http.Client, o OAuth) (string, time.Duration, error) {
	form := url.Values{"grant_type": {"client_credentials"}, "client_id": {o.Client}, "client_secret": {o.Secret}, "scope": {cmp.Or(o.Scope, MicrosoftScope)}}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, o.URL, strings.NewReader(form.Encode()))
	if err != nil {
		return "", 0, err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := client.Do(request) // the dialer restricts which hosts can be reached
	if err != nil {
		return "", 0, err
	}
	defer func() { _ = response.Body.Close() }()
	var answer struct {
		Token       string      `json:"access_token"`
		Seconds     json.Number `json:"expires_in"` // some servers send the number as a string
		Error       string      `json:"error"`
		Description string      `json:"error_description"`
	}
	err = json.NewDecoder(io.LimitReader(response.Body, maxTokenResponse)).Decode(&answer)
	if err != nil || response.StatusCode != http.StatusOK || answer.Token == "" {
		return "", 0, fmt.Errorf("status %d: %s", response.StatusCode, cmp.Or(answer.Description, answer.Error, "the answer has no access token"))
	}
	seconds, _ := answer.Seconds.Int64() // without an expiry, the token is used only once
	ttl := time.Duration(min(max(seconds, 0), int64(maxTokenLife/time.Second))) * time.Second
	return answer.Token, ttl - renewBefore, nil
}
