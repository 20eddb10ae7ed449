// Package tokencache keeps the access tokens of outside services until they expire or are refused.
package tokencache

import (
	"context"
	"sync"
	"time"
)

// Options tune a [Cache].
type Options struct {
	// MaxTokens bounds the number of cached tokens. When the cache is full, it is cleared. Default 1.
	MaxTokens int
	// MinAge is how old a token must be before [Cache.Refused] drops it. If the service refuses a fresh token, fetching
	// another would not help.
	MinAge time.Duration
	// SingleFlight allows only one fetch at a time, so that concurrent callers share the fetched token. The limit
	// applies across all keys, so a slow fetch for one key delays the other keys too. The option therefore suits a
	// cache with a single key.
	SingleFlight bool
	// Now is the clock. Default [time.Now].
	Now func() time.Time
}

// Fetch gets a new token, and returns how long to cache it. If Fetch returns an error, the error is cached for the
// returned duration instead.
type Fetch[K comparable] func(ctx context.Context, key K) (token string, keep time.Duration, err error)

// Cache holds one token for each key. A key is a set of credentials. The methods of Cache may be called from any
// goroutine.
type Cache[K comparable] struct {
	Options

	fetch    Fetch[K]
	fetching chan struct{} // a cancelable lock; used only with SingleFlight

	mu      sync.Mutex
	entries map[K]*entry
}

// entry is the result of a fetch. It never changes.
type entry struct {
	token            string
	err              error
	fetched, expires time.Time
}

// New returns an empty cache.
func New[K comparable](fetch Fetch[K], opts Options) *Cache[K] {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	return &Cache[K]{Options: opts, fetch: fetch, fetching: make(chan struct{}, 1), entries: map[K]*entry{}}
}

// Get returns the cached token, or fetches one. If the fetch fails, Get returns its error. If ctx ends while Get waits
// for another caller's fetch, Get returns the cause of ctx.
func (c *Cache[K]) Get(ctx context.Context, key K) (string, error) {
	e := c.lookup(key)
	if e == nil && c.SingleFlight {
		select {
		case c.fetching <- struct{}{}:
			defer func() { <-c.fetching }()
		case <-ctx.Done():
			return "", context.Cause(ctx)
		}
		e = c.lookup(key)
	}
	if e != nil {
		return e.token, e.err
	}
	token, keep, err := c.fetch(ctx, key)
	if keep <= 0 || err != nil && ctx.Err() != nil { // do not cache one caller's timeout, which would make other callers fail too
		return token, err
	}
	now := c.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.entries) >= c.MaxTokens {
		clear(c.entries)
	}
	c.entries[key] = &entry{token: token, err: err, fetched: now, expires: now.Add(keep)}
	return token, err
}

// lookup returns nil if the entry is missing or has expired.
func (c *Cache[K]) lookup(key K) *entry {
	now := c.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if e := c.entries[key]; e != nil && now.Before(e.expires) {
		return e
	}
	delete(c.entries, key)
	return nil
}

// Refused drops a token that the service has refused, unless the token is younger than MinAge. It reports whether the
// token is gone from the cache. If so, a retry would not use the cached copy of that token.
func (c *Cache[K]) Refused(key K, token string) bool {
	now := c.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entries[key]
	if e == nil || e.token != token {
		return true
	}
	if age := max(now.Sub(e.fetched), 0); age < c.MinAge { // a wall clock can step back
		return false
	}
	delete(c.entries, key)
	return true
}
