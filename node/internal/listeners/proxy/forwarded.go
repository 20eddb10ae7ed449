package proxy

import (
	"errors"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

const (
	forwardedFor   = "X-Forwarded-For"
	forwardedHost  = "X-Forwarded-Host"
	forwardedProto = "X-Forwarded-Proto"
)

// Handler sets a request's RemoteAddr and Host from its X-Forwarded headers, if the request comes from a trusted proxy.
// If those headers are malformed, Handler calls `refuse` to respond. On a request from any other peer, Handler discards
// the X-Forwarded headers that the peer sent.
//
// The X-Forwarded-For header that the next handler receives depends on the peer:
//
//   - If a trusted proxy sent the header, it is reduced to the client's address.
//   - If a trusted proxy did not send the header, it stays absent.
//   - If the peer is not a trusted proxy, the header is set to the peer's own address.
//
// If no address is trusted, Handler changes nothing, for compatibility with existing deployments.
func (t Trusted) Handler(next http.Handler, refuse func(w http.ResponseWriter, r *http.Request, status int, text string)) http.Handler {
	if len(t) == 0 {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !t.IsProxy(r.RemoteAddr) {
			r.Header.Set(forwardedFor, parseAddress(r.RemoteAddr).String())
			r.Header.Del(forwardedHost)
			r.Header.Del(forwardedProto)
		} else if err := errors.Join(t.applyClient(r), applyHost(r)); err != nil {
			refuse(w, r, http.StatusBadRequest, err.Error())
			return
		}
		next.ServeHTTP(w, r)
	})
}

// applyClient finds the last address in X-Forwarded-For that is not a trusted proxy, and sets the request's RemoteAddr
// to that address. Earlier entries are ignored, because the client might have forged them.
func (t Trusted) applyClient(r *http.Request) error {
	hops := strings.FieldsFunc(strings.Join(r.Header.Values(forwardedFor), ","), func(c rune) bool { return c == ',' || c == ' ' || c == '\t' })
	for _, hop := range slices.Backward(hops) {
		address := parseAddress(hop)
		if !address.IsValid() {
			return errors.New("the proxy's X-Forwarded-For has an entry that is no IP address")
		}
		r.RemoteAddr = netip.AddrPortFrom(address, 0).String()
		r.Header.Set(forwardedFor, address.String())
		if !t.IsProxy(hop) {
			break
		}
	}
	return nil
}

func applyHost(r *http.Request) error {
	host, _, _ := strings.Cut(r.Header.Get(forwardedHost), ",") // each proxy in a chain may append its own value
	if host = strings.TrimSpace(host); host == "" {
		return nil
	}
	if u, err := url.Parse("//" + host); err != nil || u.Host != host || strings.ContainsAny(host, `<>"`) {
		return errors.New("the proxy's X-Forwarded-Host is no host or host:port")
	}
	r.Host = host
	return nil
}
